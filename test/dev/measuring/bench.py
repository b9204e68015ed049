# SPDX-License-Identifier: Apache-2.0
"""Measures TransVer's overhead and prints Markdown tables.

transform     wall time and memory for sqlite3.c with default options, relative to clang -fsyntax-only, and their targets
instructions  the same as instruction counts from valgrind, which do not depend on machine load
linear        whether the ratio of times grows with the size of a generated program
run           instrumented programs at -O2, compared with -fsanitize=signed-integer-overflow
monitors      zlib, Lua and SQLite's speed test with monitors, compared with the sanitizers
termination   the same programs and a fuzz target with the hang detector, compared with plain builds
shadows       CBMC's time for termination with shadow=live and shadow=all
latency       the time until `check` has reported an easy violation, compared with plain CBMC and libFuzzer
answers       how many default properties `check` decides in 15 seconds
rerun         a second `check` of an unchanged project, compared with the first

Times are medians of --runs runs; memory is the peak resident set size. Transformed programs are written below the
build directory, because the temporary directory may not be on a disk.
"""
import collections
import os
import pathlib
import re
import statistics
import subprocess
import sys
import tempfile
import time

import harness
import monitors
from answers import answers, latency
from rerun import rerun

KERNELS = ("matrix", "sort", "scan", "mod", "grid")
# The targets for transforming, as multiples of what clang -fsyntax-only needs.
TIME_TARGETS = {"no-overflow": 1.5, "termination": 2, "memory-cleanup": 1.5, "memory-safety": 2, "data-race": 2}
MEMORY_TARGET = 1.5
GROWTH_TARGET = 1.2  # of the time ratio with the size of the input; 1 is linear, and the rest allows for noise

Usage = collections.namedtuple("Usage", "wall cpu memory")  # seconds, seconds, and the peak resident set size in MiB


def measure(command, stdin=None):
    """Returns the Usage of a command and its children."""
    with open(stdin or os.devnull) as given:
        begin = time.monotonic()
        process = subprocess.Popen([str(word) for word in command], stdin=given, stdout=subprocess.DEVNULL,
                                   stderr=subprocess.PIPE)
        error = process.stderr.read()
        _, status, usage = os.wait4(process.pid, 0)
        wall = time.monotonic() - begin
        process.returncode = os.waitstatus_to_exitcode(status)
    if process.returncode:
        sys.exit(f"exit status {process.returncode}: {' '.join(map(str, command))}\n{error.decode()[-2000:]}")
    return Usage(wall, usage.ru_utime + usage.ru_stime, usage.ru_maxrss / 1024)


def in_turn(commands, runs):
    """Runs the commands alternately, `runs` times each. Returns the median CPU time and peak memory of each."""
    seen = [[] for _ in commands]
    for _ in range(runs):
        for command, measured in zip(commands, seen):
            measured.append(measure(*command) if isinstance(command, tuple) else measure(command))
    return [(statistics.median(run.cpu for run in one), max(run.memory for run in one)) for one in seen]


def table(head, rows):
    print("| " + " | ".join(head) + " |")
    print("|" + "|".join(" --- " if i == 0 else " ---: " for i in range(len(head))) + "|")
    for row in rows:
        print("| " + " | ".join(row) + " |")
    print(flush=True)


def against(ratio, target):
    """Returns two table cells: a ratio, and its upper limit if it has one."""
    return [f"{ratio:.2f}", f"{target} {'met' if round(ratio, 2) <= target else 'MISSED'}" if target else ""]


def relative(base, command, runs):
    """Returns the median Usage of a command, and its ratios to that of `base`.

    The speed of a machine drifts, so each run is compared with the runs of `base` before and after it."""
    bases, own = [measure(base)], []
    for _ in range(runs):
        own.append(measure(command))
        bases.append(measure(base))
    ratios = [[2 * one / (before + after) for one, before, after in zip(*three)] for three in zip(own, bases, bases[1:])]
    return [Usage(*map(statistics.median, zip(*rows))) for rows in (own, ratios)]


def real(name):
    return harness.real_program(name)


def transformations(tools, args, folder):
    """Returns the input file and, by name, the commands that parse it and instrument it for each property."""
    file = pathlib.Path(args.file) if args.file else real("sqlite") / "sqlite3.c"
    flags = ["-fsyntax-only", file]
    commands = {"clang -fsyntax-only": [tools.clang, *flags]}
    for name in args.properties:
        commands[name] = [*tools.with_plugin(*name.split("+"), f"output={folder}/woven.c"), *flags]
    return file, commands


def transform(tools, args, folder):
    file, commands = transformations(tools, args, folder)
    print(f"### Transforming {file.name}, relative to clang -fsyntax-only\n")
    base, rows = commands.pop("clang -fsyntax-only"), []
    for name, plugin in commands.items():
        ways, target = {"plugin": plugin}, None if args.file else TIME_TARGETS.get(name)
        if "+" not in name:
            ways["transver transform"] = [tools.transver, "transform", "--property", name, file, "-o", folder / "woven.c"]
        for way, command in ways.items():
            used, ratio = relative(base, command, args.runs)
            rows.append([f"{name}, {way}", f"{used.wall:.2f} s", *against(ratio.wall, target), f"{ratio.cpu:.2f}",
                         f"{used.memory:.0f} MiB", *against(ratio.memory, target and MEMORY_TARGET)])
    table(["", "wall time", "ratio", "target", "ratio of CPU time", "memory", "ratio", "target"], rows)


def instructions(tools, args, folder):
    file, commands = transformations(tools, args, folder)
    print(f"### Instructions for transforming {file.name}\n")
    rows, base = [], None
    for name, command in commands.items():
        done = harness.must(["valgrind", "--tool=cachegrind", "--cache-sim=no", "--cachegrind-out-file=/dev/null",
                             *command], 900)
        count = int(re.search(r"I +refs: +([0-9,]+)", done.err)[1].replace(",", ""))
        base = base or count
        rows.append([name, f"{count / 1e6:.0f} M", f"{count / base:.2f}"])
    table(["", "instructions", "ratio"], rows)


FUNCTION = """struct s_NAME { int a, b[8]; long c; };
static int g_NAME = NUMBER;
int NAME(struct s_NAME *s, int n, long m)
{
  int i, sum = g_NAME;
  for (i = 0; i < n; i++) {
    sum += s->b[i % 8] * (n - i);
    if (sum > 1000 && m < 5)
      sum -= s->a << 2;
    else if (s->c)
      m = m * 3 + sum / (n + 1);
  }
  switch (sum % 4) {
  case 0:
    s->a++;
    break;
  case 1:
    s->c += m - 1;
  default:
    sum = -sum;
  }
  while (n-- > 0 || sum < 0)
    sum = sum * 2 + n;
  return sum + (int)m;
}
"""


def generated(lines):
    """Generates a program with this many lines."""
    for number in range(lines // FUNCTION.count("\n")):
        yield FUNCTION.replace("NAME", f"f{number}").replace("NUMBER", str(number))


def linear(tools, args, folder):
    print("### Transforming generated programs, relative to clang -fsyntax-only\n")
    files = {lines: folder / f"lines{lines}.c" for lines in (50000, 200000)}
    for lines, file in files.items():
        file.write_text("".join(generated(lines)))
    rows = []
    for name in args.properties:
        plugin = tools.with_plugin(*name.split("+"), f"output={folder}/woven.c")
        small, large = (relative([tools.clang, "-fsyntax-only", file], [*plugin, "-fsyntax-only", file], (args.runs + 1) // 2)[1].wall
                        for file in files.values())
        rows.append([name, f"{small:.2f}", f"{large:.2f}", *against(large / small, GROWTH_TARGET)])
    table(["", *(f"{lines:,} lines" for lines in files), "growth", "target"], rows)


def builds(tools, args, folder, name, files, flags):
    """Builds the program plain, with UBSan, and instrumented via object code and via source."""
    ways = {"plain": None, "UBSan": None, "object": None, "text": None}
    for way in ways:
        objects = []
        for file in files:
            out = folder / f"{name}-{way}-{file.stem}.o"
            command, source, given = [tools.clang], file, flags
            if way == "UBSan":
                command.append("-fsanitize=signed-integer-overflow")
            elif way == "object":
                command = tools.with_plugin(args.property, "emit=object")
            elif way == "text":
                source, given = out.with_suffix(".c"), []
                harness.must([*tools.with_plugin(args.property, "profile=native", f"output={source}"), "-w",
                              "-fsyntax-only", *flags, file])
            harness.must([*command, "-w", "-O2", *given, "-c", source, "-o", out], 900)
            objects.append(out)
        ways[way] = folder / f"{name}-{way}"
        link = ["-fsanitize=signed-integer-overflow"] if way == "UBSan" else []
        harness.must([tools.clang, *link, *objects, "-lm", "-o", ways[way]])
    return ways


def run(tools, args, folder):
    print("### Running at -O2\n")
    rows = []

    def add(title, ways, words, stdin=None):
        plain, ubsan, as_object, text = (seconds for seconds, _ in in_turn(
            [([path, *words], stdin) for path in ways.values()], args.runs))
        rows.append([title, f"{plain:.2f} s", f"{ubsan:.2f} s", f"{as_object:.2f} s", f"{as_object / ubsan:.2f}",
                     f"{text:.2f} s", f"{text / ubsan:.2f}"])

    for kind in ("int", "long"):
        ways = builds(tools, args, folder, f"kernels-{kind}", [harness.ROOT / "test/dev/real-programs/kernels.c"], [f"-DT={kind}"])
        for kernel in KERNELS:
            add(f"{kernel}, {kind}", ways, [kernel])
    source = real("sqlite")
    ways = builds(tools, args, folder, "sqlite", [source / "sqlite3.c", harness.ROOT / "test/dev/real-programs/sqlrun.c"],
                  ["-DSQLITE_THREADSAFE=0", "-DSQLITE_OMIT_LOAD_EXTENSION", f"-I{source}"])
    script = folder / "script.sql"
    script.write_text("CREATE TABLE t(a INTEGER PRIMARY KEY, b INT, c TEXT); CREATE INDEX i ON t(c, b);\n"
                      "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 150000)\n"
                      "INSERT INTO t SELECT i, i * 7919 % 10007, printf('%x', i * 104729 % 65537) FROM n;\n"
                      "SELECT b % 100, count(*), sum(a * b % 97), max(c) FROM t GROUP BY 1 ORDER BY 3;\n"
                      "SELECT count(*) FROM t x JOIN t y ON x.c = y.c AND x.b < y.b;\n"
                      "UPDATE t SET b = b + 1 WHERE a % 3 = 0; DELETE FROM t WHERE b % 5 = 2; PRAGMA integrity_check;\n"
                      "SELECT sum(length(c)), group_concat(substr(c, 2, 1), '') FROM (SELECT c FROM t ORDER BY b, c LIMIT 50000);\n")
    add("sqlite", ways, [], script)
    table(["program", "plain", "UBSan", "emit=object", "to UBSan", "text", "to UBSan"], rows)


def termination(tools, args, folder):
    print("### The hang detector at -O2, relative to the plain program\n")
    table(["program", "build time", "target", "run time", "target", "peak memory", "target"],
          ([title, *against(build, 1.3), *against(run, 1.1), *against(memory, 1.1)]
           for title, build, run, memory in monitors.hang_detector(tools, args, folder)))


HARNESS = """void reach_error(void) { __CPROVER_assert(0, "reach_error"); }
void __VERIFIER_assume(int c) { __CPROVER_assume(c); }
"""


def shadows(tools, args, folder):
    """Measures how much time CBMC saves if only the variables that affect termination are recorded.

    Uses the termination cases and programs generated by compare-termination."""
    print("### CBMC on termination: shadows of what decides, and of all that a loop uses\n")
    cbmc = harness.must([harness.ROOT / "utils/get-engines"]).out.strip().splitlines()[-1]
    (folder / "harness.c").write_text(HARNESS)
    sources = {"cases": sorted((harness.ROOT / "test/cases/termination").glob("*.c"))[::4]}
    generator = harness.load(harness.ROOT / "test/tools/compare-termination")
    sources["random programs"] = []
    for seed in range(1, 41):
        program = generator.Program(seed)
        file = folder / f"random{seed}.c"
        file.write_text(program.lasso() if seed % 2 else program.terminating())
        sources["random programs"].append(file)
    rows = []
    for name, files in sources.items():
        spent, decided, both = {"live": 0.0, "all": 0.0}, {"live": 0, "all": 0}, 0
        for file in files:
            times = {}
            for kind in spent:
                text = folder / f"{kind}.c"
                done = harness.run([tools.transver, "transform", "--property", "termination", "--shadow", kind, file,
                                    "-o", text])
                if not done or done.status:
                    continue
                begin = time.monotonic()
                done = harness.run([cbmc, "--no-standard-checks", "--unwinding-assertions", "--object-bits", "11",
                                    "--unwind", "12", text, folder / "harness.c"], 20)
                seconds = time.monotonic() - begin
                if done and ("reach_error: FAILURE" in done.out or "VERIFICATION SUCCESSFUL" in done.out):
                    times[kind] = seconds
                    decided[kind] += 1
            if len(times) == 2:
                both += 1
                for kind in spent:
                    spent[kind] += times[kind]
        rows.append([name, str(len(files)), str(decided["live"]), str(decided["all"]), f"{spent['live']:.1f} s",
                     f"{spent['all']:.1f} s", f"{spent['all'] / max(spent['live'], 1e-9):.2f}"])
    table(["programs", "number", "decided, live", "decided, all", "time, live", "time, all", "ratio"], rows)


def main():
    parser = harness.parser(__doc__)
    parser.add_argument("--property",
                        help="transform accepts a list with options, e.g. shift,cover-branches+goal=1,mutex+skip=remark")
    parser.add_argument("--runs", type=int, default=5, help="runs per command (default: 5)")
    parser.add_argument("--file", help="input for transform (default: sqlite3.c)")
    parser.add_argument("--programs", type=pathlib.Path, default=harness.ROOT / "test/programs",
                        help="for answers, a folder with one program per C file (default: test/programs)")
    usual = ["transform", "linear", "monitors", "termination", "latency", "answers", "rerun"]
    parser.add_argument("parts", nargs="*", default=usual, help=f"see above (default: {', '.join(usual)})")
    args = parser.parse_args()
    args.properties = args.property.split(",") if args.property else list(TIME_TARGETS)
    args.property = args.properties[0]
    del os.environ["TRANSVER_VERIFY"]  # The module harness turns it on, for tests.
    tools = harness.Tools(args.build)
    parts = dict(transform=transform, instructions=instructions, linear=linear, run=run, termination=termination, shadows=shadows,
                 monitors=lambda *given: table(*monitors.compare(*given)), latency=latency, answers=answers, rerun=rerun)
    for part in args.parts:
        if part not in parts:
            parser.error(f"there is no part '{part}': " + ", ".join(parts))
        with tempfile.TemporaryDirectory(dir=os.path.abspath(args.build) if part in ("transform", "linear") else None) as name:
            parts[part](tools, args, pathlib.Path(name))
