"""Checks one engine, or the real C library, against boundary-calls.txt.

usage: boundary-calls.py library CLANG
       boundary-calls.py shapes TRANSVER CLANG PLUGIN-FLAG MODEL-DIRECTORY
       boundary-calls.py cbmc TRANSVER CBMC
       boundary-calls.py ENGINE TRANSVER

A program reaches a goal, such as a division by zero, if the fact of a row holds. An engine that proves the goal
unreachable therefore excludes what the real library does. The programs are written to the current directory.
"""

import collections
import json
import pathlib
import re
import subprocess
import sys
import tempfile

Row = collections.namedtuple("Row", "header name statements fact tags")
SCRIPT = pathlib.Path(__file__).resolve()


def read_table():
    for line in SCRIPT.with_suffix(".txt").read_text().splitlines():
        if line.startswith("<"):
            header = line
        elif line and not line.startswith("#"):
            name, statements, fact, *rest = map(str.strip, line.split(" | "))
            tags = " ".join(rest).split()
            if tags != ["core"] and not all(re.fullmatch("open:(none|shapes|explore|cbmc)", t) for t in tags):
                sys.exit(f"{name}: invalid tags")
            # Without the prefix, the plugin would mistake a row such as strftime_long_day for a variant of strftime().
            yield Row(header, "row_" + name, statements, fact, tags)


def core(rows):
    return [row for row in rows if "core" in row.tags]


ROWS = list(read_table())
INVALID = [row for row in ROWS if re.match("(silently )?violates ", row.fact)]
VALID = [row for row in ROWS if row not in INVALID]
assert core(VALID) and core(INVALID)
# An engine that does not exclude this row would accept any table.
CONTROL = Row("<string.h>", "control", "int n = 0;", "n == 1", [])

PRELUDE = """#include <errno.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
long used;
void *escaped;
#define use(value) (used = (value))
#define escape(pointer) (escaped = (pointer))
"""
VARIADIC = "static int call_%s(const char *f, ...) { va_list l; va_start(l, f); int n = %s; va_end(l); return n; }"
# A program has only the helpers that it uses, because the functions that it mentions affect the analyses.
HELPERS = {
    "dangling": "static char *dangling(void) { char *p = calloc(1, 1); free(p); return p; }",
    "compare": "static int compare(const void *a, const void *b) { return *(const char *)a - *(const char *)b; }",
    "call_vprintf": VARIADIC % ("vprintf", "vprintf(f, l)"),
    "call_vfprintf": VARIADIC % ("vfprintf", "vfprintf(stdout, f, l)"),
    "call_vsnprintf": VARIADIC % ("vsnprintf", "vsnprintf(0, 0, f, l)"),
}
# Work limits. Every violation in a core row occurs in one of the first executions.
LIMITS = {"libfuzzer": ["--max-runs", "1000"]}
# An engine agrees with a row, gives up on it, or contradicts it.
AGREES, OPEN, WRONG = "agrees", "open", "wrong"

engine, tool, *more_tools = sys.argv[1:]
failures = []


def run(*command, **options):
    return subprocess.run(command, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True,
                          errors="replace", **options)


def output_of(*command):
    done = run(*command)
    if done.returncode:
        sys.exit(f"{' '.join(map(str, command))} failed:\n{done.stdout}")
    return done.stdout


def expect(name, pattern, output):
    if not re.search(pattern, output, re.MULTILINE):
        failures.append(f"{engine}, {name}: expected /{pattern}/ in:\n{output}")


def is_tagged(row, outcome):
    return f"{outcome}:{engine}" in row.tags


def judge(row, outcome, detail=""):
    allowed = [WRONG] if row is CONTROL else [AGREES, OPEN] if is_tagged(row, OPEN) else [AGREES]
    if outcome not in allowed:
        failures.append(f"{engine}, {row.name}: expected '{allowed[-1]}', got '{outcome}' {detail}".strip())


def judge_output(row, output, **patterns):
    """Judges the first outcome whose pattern occurs in the output."""
    judge(row, next((key for key, pattern in patterns.items() if re.search(pattern, output, re.MULTILINE)), "error"), output)


def write(name, rows, *lines):
    body = "\n".join(lines)
    # The model of glob() is linked only with _GNU_SOURCE.
    features = "#define _GNU_SOURCE\n" if re.search(r"(64|glob)\(", body) else ""
    includes = sorted({"#include " + row.header for row in rows})
    helpers = [text for helper, text in HELPERS.items() if helper in body]
    pathlib.Path(name + ".c").write_text(features + PRELUDE + "\n".join([*includes, *helpers, body, ""]))
    return name + ".c"


def check(file, *options):
    return run(tool, "check", "--cross-check=no", "--engine", engine, "--timelimit", "10m", *LIMITS.get(engine, []), *options, file,
               "--", "-w").stdout


def returning_fact(row, name=None):
    return f"int {name or row.name}(void) {{ {row.statements} return {row.fact}; }}"


def reaching(row, goal, name=None):
    """Returns a function that runs the row, and executes `goal` if the row is valid and its fact holds."""
    test = "" if row in INVALID else f"int zero = 0; if ({row.fact}) {{ {goal} }}"
    return f"int {name or row.name}(void) {{ {row.statements} {test} return 0; }}"


def dividing(row, name=None):
    return reaching(row, "return 1 / zero;", name)


def choosing(rows):
    """Returns a main() that runs any one of the rows, so that no row affects another."""
    cases = " ".join(f"case {i}: {row.name}(); break;" for i, row in enumerate(rows))
    return f"int chosen, __VERIFIER_nondet_int(void); int main(void) {{ switch (chosen = __VERIFIER_nondet_int()) {{ {cases} }} }}"


def all_facts(rows, then):
    """Writes a program that runs the valid rows, and executes `then` if all facts hold."""
    facts = " && ".join(row.name + "()" for row in rows)
    return write("all", rows, *map(returning_fact, rows), f"int main(void) {{ int zero = 0; if ({facts}) {then} return 0; }}")


def property_of(row):
    return row.fact.split()[-1] if row in INVALID else "division-by-zero"


def check_alone(row, *options):
    return check(write(row.name, [row], dividing(row, "main")), "--property", property_of(row), *options)


def functions_in(source, keyword):
    """Returns the public functions that the LLVM IR of the source defines or declares."""
    code = output_of(tool, "-w", "-fno-builtin", "-D__NO_CTYPE", "-S", "-emit-llvm", source, "-o", "-")
    names = re.findall(rf"^{keyword} (?!internal)[^@]*@(?:__isoc\d+_)?(\w+)\(", code, re.MULTILINE)
    assert names, source
    return {name for name in names if not name.startswith(("__model_", "__unused_"))}


def check_coverage():
    files = (SCRIPT.parents[3] / "utils/models/contracts").glob("*.c")
    contracts = set.union(*(functions_in(file, "define") for file in files))
    called = functions_in(write("rows", ROWS, *map(dividing, ROWS)), "declare")
    failures.extend(f"{name}() has a contract but no row" for name in sorted(contracts - called))
    print(f"{len(ROWS)} rows call {len(called)} functions; {len(contracts)} functions have a contract")


def check_library():
    check_coverage()
    holds = 42  # The exit status if the fact holds.
    cases = [f'if (!strcmp(argv[1], "{row.name}")) return {row.name}() ? {holds} : 0;' for row in ROWS]
    source = write("real", ROWS, *map(returning_fact, VALID), *map(dividing, INVALID),
                   "int main(int argc, char **argv) {", *cases, "}")
    output_of(tool, "-w", "-fno-builtin", source, "-lm", "-o", "real")
    output_of(tool, "-w", "-fno-builtin", "-fsanitize=address", source, "-lm", "-o", "sanitized")

    def execute(program, row):
        leaks = int(property_of(row) == "valid-memtrack")
        with tempfile.TemporaryDirectory(dir=".") as scratch:
            done = run("../" + program, row.name, cwd=scratch, env={
                "V": "1", "LSAN_OPTIONS": "use_stacks=0:use_registers=0",
                "ASAN_OPTIONS": f"symbolize=0:handle_abort=1:allocator_may_return_null=1:detect_leaks={leaks}"})
        return f"status {done.returncode}\n{done.stdout}"

    for row in VALID:
        for program in "real", "sanitized":
            expect(row.name, rf"\Astatus {holds}$", execute(program, row))
    reports = {"valid-memtrack": "ERROR: LeakSanitizer", "valid-free": "ERROR: AddressSanitizer: attempting", "errors": "Assertion"}
    for row in INVALID:
        if not row.fact.startswith("silently"):
            expect(row.name, reports.get(property_of(row), "ERROR: AddressSanitizer"), execute("sanitized", row))


def check_static_analyses():
    """The interval analysis must keep every division, and no invalid row may be proved."""
    # The core rows also get their own program, where the analyses are more precise.
    for rows in [*core(VALID), CONTROL], [*VALID, CONTROL]:
        source = write("all", rows, *map(dividing, rows), choosing(rows))
        output_of(tool, "transform", "--models", "yes", "--value-analysis=yes", "--property", "division-by-zero",
                  "--report", "report.json", source, "-o", "all.i", "--", "-w")
        report = json.loads(pathlib.Path("report.json").read_text())
        kept = {o["line"] for a in report["automata"] for o in a["operations"]
                if o["outcome"] == "woven" and o["file"].endswith(source)}
        lines = pathlib.Path(source).read_text().splitlines()
        for row in rows:
            judge(row, AGREES if lines.index(dividing(row)) + 1 in kept else WRONG)
    for row in INVALID:
        judge_output(row, check_alone(row), wrong="^proved", agrees="^unknown")


def analyze_shapes(name, rows):
    """Runs the analysis without the driver. It then lists all reachable labels, or says why it has stopped."""
    clang, plugin, models = more_tools
    source = write(name, rows, *(reaching(row, row.name + ":;") for row in rows), choosing(rows))
    options = "shapes=safety", "model-dir=" + models, f"output={name}.json"
    output_of(clang, plugin, *(word for option in options for word in ("-Xclang", "-plugin-arg-transver", "-Xclang", option)),
              "-fsyntax-only", "-w", "-D__NO_CTYPE", source)
    result = json.loads(pathlib.Path(name + ".json").read_text())
    return result.get("open", {}), result.get("stopped")


def check_shapes():
    """The analysis stops at the first possible memory error, so each row that may cause one needs its own program."""
    expect("valid calls", "^proved", check(all_facts(core(VALID), "return 1;"), "--property", "valid-deref", "--property", "valid-free"))
    for row in core(INVALID):
        expect(row.name, "^unknown", check_alone(row))

    def check_valid(rows):
        alarms, stopped = analyze_shapes(rows[0].name, rows)
        if stopped and len(rows) > 1:  # Bisect to find the rows that are responsible.
            check_valid(rows[:len(rows) // 2])
            check_valid(rows[len(rows) // 2:])
            return
        for row in rows:
            judge(row, OPEN if stopped else AGREES if "label:" + row.name in alarms else WRONG, stopped or "")

    check_valid([*core(VALID), CONTROL])
    check_valid([row for row in VALID if not is_tagged(row, OPEN)] + [CONTROL])
    for row in VALID:
        if is_tagged(row, OPEN):
            check_valid([row])
    for row in INVALID:
        if "core" not in row.tags:
            alarms, stopped = analyze_shapes(row.name, [row])
            alarm = {"valid-memtrack": "lost", "errors": "call:__assert_fail"}.get(property_of(row))
            if stopped:
                judge(row, OPEN if alarm or re.search("support|model", stopped) else AGREES, stopped)
            else:
                judge(row, AGREES if alarm in alarms else WRONG)


def check_bug_finder():
    """One violation shows that the engine allows all facts."""
    expect("valid calls", "^violated", check(all_facts(core(VALID), "return 1 / zero;"), "--property", "division-by-zero"))
    for row in core(INVALID):
        expect(row.name, "^violated", check_alone(row))


def check_models():
    """Runs CBMC without the driver, with one assertion per row that fails if the row can reach its goal."""
    batches = collections.defaultdict(list)
    for row in ROWS:
        if is_tagged(row, OPEN):
            judge_output(row, check_alone(row, "--max-unwind", "8"), wrong="^proved", agrees="^violated",
                         open="not a proof|models do not support")
        elif "core" not in row.tags:
            # Like the driver, let CBMC look for any allocation that is not freed.
            batches[property_of(row).replace("valid-memtrack", "memory-cleanup")].append(row)
    size = 20  # The solver's time grows faster than the number of rows.
    for name, rows in [(name, rows[i:i + size]) for name, rows in batches.items() for i in range(0, len(rows), size)]:
        rows.append(CONTROL)
        source = write(name, rows, *map(dividing, rows), choosing(rows))
        output_of(tool, "transform", "--models", "yes", "--profile", "cbmc", "--property", name, source, "-o", name + ".i", "--", "-w")
        goals = " ".join(f'__CPROVER_assert(chosen != {i}, "{row.name}");' for i, row in enumerate(rows))
        program = pathlib.Path(name + ".goals.i")
        text = pathlib.Path(name + ".i").read_text().replace("reach_error();", "reach_goal();")
        program.write_text(f"extern int chosen; void reach_goal(void) {{ {goals} }}\n{text}")
        output = run(*more_tools, str(program), "--no-standard-checks", "--no-malloc-may-fail", "--slice-formula",
                     "--object-bits", "11", "--unwind", "4").stdout  # A row that needs more iterations counts as wrong.
        # A function without a model would have any result, and so agree with any fact.
        if "VERIFICATION FAILED" not in output or re.search("no body for (function|callee) (?!__VERIFIER_)", output):
            sys.exit(output)
        for row in rows:
            judge_output(row, "".join(re.findall(f" {row.name}: .*", output)), agrees="FAILURE", wrong="SUCCESS")


def check_explorer():
    """Each row takes a second, so apart from the core rows only those with a tag for this engine are checked."""
    check_bug_finder()
    for row in ROWS:
        if is_tagged(row, OPEN):
            judge_output(row, check_alone(row), wrong="^proved", agrees="^violated", open="^unknown")


def check_cbmc():
    check_bug_finder()
    check_models()


{"library": check_library, "none": check_static_analyses, "shapes": check_shapes,
 "explore": check_explorer, "cbmc": check_cbmc}.get(engine, check_bug_finder)()
sys.exit("\n".join(failures) or None)
