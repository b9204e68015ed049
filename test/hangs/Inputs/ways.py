"""Runs each case of a program, and compares the hang detector's answer with the comment on the line of the loop.

usage: ways.py SOURCE PROGRAM [CASE]...

A case is a function `CASE(name)` (ways.h). It must be reported at the line with the comment `// error` or `// warning`,
with the text that follows in the comment. A case without such a comment must end without a report.
"""
import re
import resource
import subprocess
import sys
import threading

source, program, *selected = sys.argv[1:]
cases = {}
for number, line in enumerate(open(source), 1):
    if start := re.match(r"CASE\((\w+)\)", line):
        cases[name := start[1]] = None
    if comment := re.search(r"// (error|warning)(?:: (.*))?", line):
        cases[name] = rf"(?s):{number}:\d+: [\w-]+(: warning)?\n==\d+=={comment[1].upper()}: .*{comment[2] or ''}"
resource.setrlimit(resource.RLIMIT_CPU, (30, 30))  # Only a failing case reaches this.
resource.setrlimit(resource.RLIMIT_CORE, (0, 0))
failed = 0
for name in selected or cases:
    run = subprocess.Popen([program, name], stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, stderr=subprocess.PIPE,
                           text=True, errors="replace")
    report = ""
    limit = threading.Timer(120, run.kill)  # A failing case may sleep.
    limit.start()
    for line in run.stderr:
        report += line
        if "The program continues" in line and "WARNING" in (cases[name] or "WARNING"):
            run.kill()
            break
    status = run.wait()
    limit.cancel()
    expected = cases[name]
    if not (re.search(expected, report) and ("SUMMARY" in report) == ("ERROR" in expected) if expected
            else status == 0 and not report):
        failed += 1
        print(f"{name}: exit status {status}, expected {expected or 'no report'}\n{report}", flush=True)
sys.exit(failed > 0 or not cases)
