"""Tests that each listed command line is still accepted. The parser reads a line up to `--help`.

usage: accepted.py TRANSVER FILE...
"""

import shlex
import subprocess
import sys
from pathlib import Path

transver, *files = sys.argv[1:]
rejected = []
for file in files:
    for line in Path(file).read_text().splitlines():
        words = shlex.split(line.removeprefix("transver ").partition(" -- ")[0])
        done = subprocess.run([transver, *words, "--help"], capture_output=True, text=True, check=False)
        if done.returncode:
            rejected.append(f"{line}\n  {done.stderr}")
sys.exit("".join(rejected) or 0)
