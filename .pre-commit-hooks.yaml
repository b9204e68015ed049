# Hook definition for the pre-commit framework. TransVer must be installed separately; see docs/projects.md.
- id: transver
  name: transver
  description: Stops a commit that adds an overflow, a memory error or another violation to a C program.
  entry: transver check --staged
  language: system
  pass_filenames: false
  always_run: true
