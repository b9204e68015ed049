"""Tests a rule on a program that runs against the real library.

usage: faults.py TRANSVER CLANG RULE PROGRAM OUTPUT [LINKER-FLAG]...

The program must obey the rule if its argument is 0, and violate it for each N that it compares the variable `fault`
with. Each of its first objects is tracked in turn, and then all at once by the monitor."""
import os
import pathlib
import re
import subprocess
import sys

transver, clang, rule, program, output, *flags = sys.argv[1:]
subprocess.run([transver, "transform", "--automaton", rule, program, "-o", output + ".i"], check=True)
RUNTIME = """
#include <stdlib.h>
_Bool __VERIFIER_nondet_bool(void) { static int calls; return calls++ == atoi(getenv("CHOICE")); }
void reach_error(void) { _Exit(42); }
"""
subprocess.run([clang, "-w", output + ".i", "-x", "c", "-", "-o", output, *flags], input=RUNTIME, text=True, check=True)
subprocess.run([transver + "-cc", "--automaton", rule, "-w", program, "-o", output + ".monitor", *flags], check=True)
for fault in ["0", *re.findall(r"fault [!=]= (\d+)", pathlib.Path(program).read_text())]:
    statuses = {subprocess.run([output, fault], env=dict(os.environ, CHOICE=str(choice)), timeout=600).returncode
                for choice in range(4)}
    if statuses != {0} if fault == "0" else 42 not in statuses:
        sys.exit(f"fault {fault}: exit statuses {statuses}")
    report = subprocess.run([output + ".monitor", fault], capture_output=True, text=True, timeout=600).stderr
    if ("SUMMARY:" in report) == (fault == "0"):
        sys.exit(f"fault {fault}: the monitor prints {report!r}")
