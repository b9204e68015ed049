"""Checks one engine, or the real C library, against boundary-calls.txt.

usage: boundary-calls.py library CLANG
       boundary-calls.py ENGINE TRANSVER

A program divides by zero if the fact of a row holds. An engine that proves the division unreachable therefore excludes
what the real library does. The programs are written to the current directory.
"""

import collections
import json
import pathlib
import re
import subprocess
import sys

Row = collections.namedtuple("Row", "name statements fact")
TABLE = pathlib.Path(__file__).with_suffix(".txt").read_text().splitlines()
ROWS = [Row(*map(str.strip, line.split(" | "))) for line in TABLE if line and not line.startswith("#")]
INVALID = [row for row in ROWS if row.fact.startswith("violates ")]
VALID = [row for row in ROWS if row not in INVALID]

PRELUDE = """#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
long used;
void *escaped;
#define use(value) (used = (value))
#define escape(pointer) (escaped = (pointer))
"""
# Work limits. Every violation in the table occurs in one of the first executions.
LIMITS = {"libfuzzer": ["--max-runs", "1000"]}

engine, tool = sys.argv[1:]
failures = []


def run(*command):
    return subprocess.run(command, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)


def expect(name, pattern, output):
    if not re.search(pattern, output, re.MULTILINE):
        failures.append(f"{engine}, {name}: expected /{pattern}/ in:\n{output}")


def write(name, *lines):
    pathlib.Path(name + ".c").write_text(PRELUDE + "\n".join(lines) + "\n")
    return name + ".c"


def check(file, *options):
    return run(tool, "check", "--cross-check=no", "--engine", engine, "--timelimit", "10m", *LIMITS.get(engine, []), *options, file,
               "--", "-w").stdout


def returning_fact(row, name=None):
    return f"int {name or row.name}(void) {{ {row.statements} return {row.fact}; }}"


def dividing(row, name=None):
    """Returns a function that runs the row, and divides by zero if it is valid and its fact holds."""
    divide = f"int zero = 0; if ({row.fact}) return 1 / zero;" if row in VALID else ""
    return f"int {name or row.name}(void) {{ {row.statements} {divide} return 0; }}"


def all_facts(then):
    """Writes a program that runs all valid rows, and executes `then` if all facts hold."""
    facts = " && ".join(row.name + "()" for row in VALID)
    return write("all", *map(returning_fact, VALID), f"int main(void) {{ int zero = 0; if ({facts}) {then} return 0; }}")


def property_of(row):
    return "division-by-zero" if row in VALID else row.fact.split()[1]


def check_library():
    cases = [f'if (!strcmp(argv[1], "{row.name}")) return printf("%d", !!{row.name}()), 0;' for row in ROWS]
    source = write("real", *map(returning_fact, VALID), *map(dividing, INVALID),
                   "int main(int argc, char **argv) {", *cases, "}")
    subprocess.run([tool, "-w", "-fno-builtin", source, "-o", "real"], check=True)
    subprocess.run([tool, "-w", "-fno-builtin", "-fsanitize=address", source, "-o", "sanitized"], check=True)
    sanitized = ["env", "ASAN_OPTIONS=symbolize=0:detect_leaks=0", "./sanitized"]
    for row in VALID:
        expect(row.name, r"\A1\Z", run("./real", row.name).stdout)
        expect(row.name, r"\A1\Z", run(*sanitized, row.name).stdout)
    for row in INVALID:
        expect(row.name, "ERROR: AddressSanitizer", run(*sanitized, row.name).stdout)


def check_static_analyses():
    """The interval analysis must keep every division, and no invalid row may be proved."""
    calls = " ".join(row.name + "();" for row in VALID)
    source = write("all", *map(dividing, VALID), f"int main(void) {{ {calls} }}")
    subprocess.run([tool, "transform", "--models", "yes", "--value-analysis=yes", "--property", "division-by-zero",
                    "--report", "report.json", source, "-o", "all.i", "--", "-w"], check=True)
    report = json.loads(pathlib.Path("report.json").read_text())
    kept = {o["line"] for a in report["automata"] for o in a["operations"] if o["outcome"] == "woven"}
    for line, row in enumerate(VALID, PRELUDE.count("\n") + 1):
        if line not in kept:
            failures.append(f"{engine}, {row.name}: the division by zero was discharged")
    for row in INVALID:
        expect(row.name, "^unknown", check(write(row.name, dividing(row, "main")), "--property", property_of(row)))


def check_shapes():
    """The engine only proves, so each row that it must not prove needs its own program."""
    expect("valid calls", "^true", check(all_facts("return 1;"), "--property", "valid-deref", "--property", "valid-free"))
    for row in ROWS:
        expect(row.name, "^unknown", check(write(row.name, dividing(row, "main")), "--property", property_of(row)))


def check_preconditions():
    source = write("all", *map(dividing, ROWS), *(returning_fact(row, row.name + "_valid") for row in VALID))
    output = check(source, "--functions", "--property", "division-by-zero", "--property", "memory-safety")
    for row in VALID:
        expect(row.name, f": {row.name}_valid: proved", output)
    for row in ROWS:
        expect(row.name, f": {row.name}: (FOUND|open: copying a string within one object)", output)


def check_bug_finder():
    """One violation shows that the engine allows all facts."""
    expect("valid calls", "^false", check(all_facts("return 1 / zero;"), "--property", "division-by-zero"))
    for row in INVALID:
        expect(row.name, "^false", check(write(row.name, dividing(row, "main")), "--property", property_of(row)))


{"library": check_library, "none": check_static_analyses, "shapes": check_shapes,
 "preconditions": check_preconditions}.get(engine, check_bug_finder)()
sys.exit("\n".join(failures) or None)
