"""The parts `latency` and `answers` of bench.py: how soon `transver check` answers, and how often."""
import json
import os
import pathlib
import re
import shutil
import statistics
import subprocess
import tempfile
import time

import harness

SANITIZERS = ["-w", "-g", "-fsanitize=address,undefined", "-fno-sanitize-recover=all"]
# What a user would write to fuzz a program's standard input.
FUZZ_TARGET = """#undef main
#include <setjmp.h>
#include <stdio.h>
int program_main(int, char **);
static jmp_buf end;
void program_exit(int status) { longjmp(end, 1); }
int LLVMFuzzerTestOneInput(char *data, size_t size) {
  stdin = fmemopen(data, size, "r");
  if (!setjmp(end))
    program_main(1, (char *[]){"program", 0});
  return fclose(stdin), 0;
}
"""


def sandbox(folder):
    """Returns the prefix for a command that may write only to the folder."""
    return ["bwrap", "--ro-bind", "/", "/", "--dev", "/dev", "--proc", "/proc", "--bind", folder, folder, "--chdir", folder,
            "--unshare-all", "--cap-drop", "ALL", "--die-with-parent", "--new-session"]


def timed(command, seconds, **options):
    """Returns the wall time of a command, and its result, which is None after a timeout."""
    begin = time.monotonic()
    done = harness.run(command, seconds, **options)
    return time.monotonic() - begin, done


def check(tools, *words):
    """Like timed(), for `transver check` with an empty cache."""
    with tempfile.TemporaryDirectory() as cache:
        return timed([tools.transver, "check", *words], 120,
                     env=dict(os.environ, XDG_CACHE_HOME=cache))


def found_by_cbmc():
    """Yields the time of plain CBMC, and the arguments of `check`, for the overflows that CBMC finds in a second."""
    cbmc = shutil.which("cbmc") or harness.cache() / "cbmc/cbmc"
    for case in sorted((harness.ROOT / "test/cases/no-overflow").glob("*.c")):
        keys = harness.header(case)
        if keys.get("verdict") == "false" and keys.get("model") != "ILP32":
            seconds, done = timed([cbmc, "--no-standard-checks", "--signed-overflow-check", "--unwind", "12", case], 1)
            if done and re.search(r"overflow.*FAILURE", done.out):
                yield seconds, ["--property", "no-overflow", case]


def found_by_libfuzzer(tools, folder):
    """Likewise for libFuzzer, with its compilation, and the seeded bugs of test/programs."""
    (folder / "target.c").write_text(FUZZ_TARGET)
    for program in sorted((harness.ROOT / "test/programs").glob("*.c")):
        if flaw := re.search(r"// FLAW (\S+)", program.read_text()):
            building, _ = timed([tools.clang, *SANITIZERS, "-fsanitize=fuzzer", "-Dmain=program_main", "-Dexit=program_exit",
                                 program, folder / "target.c", "-o", folder / program.stem], 60)
            fuzzing, done = timed([*sandbox(folder), folder / program.stem, "-seed=1", "-close_fd_mask=3"], 1)
            if done and "SUMMARY" in done.err:
                yield building + fuzzing, ["--property", flaw[1], program]


def latency(tools, args, folder):
    print("### The time until `check` has exited, for violations that a plain tool finds in a second (medians)\n")
    print("| tool | programs | tool | check | check / (2 × tool + 0.5 s) | target |\n| --- | ---: | ---: | ---: | ---: | ---: |")
    for name, found in ("CBMC", found_by_cbmc()), ("libFuzzer", found_by_libfuzzer(tools, folder)):
        rows = []
        for plain, words in found:
            ours, done = check(tools, "--timelimit", "15s", *words)
            ours = ours if done and done.status == 1 else float("inf")
            rows.append((plain, ours, ours / (2 * plain + 0.5)))
        plain, ours, ratio = map(statistics.median, zip(*rows))
        print(f"| {name} | {len(rows)} | {plain:.2f} s | {ours:.2f} s | {ratio:.2f} | 1 |", flush=True)
    print()


def faults_of_afl(tools, program, seconds, folder):
    """Returns the lines at which plain AFL++ makes a sanitizer report. A file NAME.args holds the program's arguments."""
    (folder / "seeds").mkdir(parents=True)
    (folder / "seeds/one").write_text("1\n")
    words = program.with_suffix(".args").read_text().split() if program.with_suffix(".args").exists() else []
    harness.must(["afl-clang-fast", *SANITIZERS, program, "-lm", "-o", folder / "program"])
    harness.run([*sandbox(folder), "env", "AFL_NO_UI=1", "AFL_SKIP_CPUFREQ=1", "AFL_I_DONT_CARE_ABOUT_MISSING_CRASHES=1",
                 "afl-fuzz", "-V", seconds, "-i", "seeds", "-o", "out", "--", "./program", *words], seconds + 30)
    lines = set()
    for crash in [folder / "seeds/one", *folder.glob("out/default/crashes/id*")]:
        with open(crash) as given:
            log = subprocess.run(
                ["timeout", "2", *sandbox(folder), "./program", *(crash if word == "@@" else word for word in words)],
                stdin=given, stdout=subprocess.DEVNULL, stderr=subprocess.PIPE, text=True, errors="replace",
                env={"ASAN_OPTIONS": "detect_leaks=0", "PATH": f"{pathlib.Path(tools.clang).parent}:{os.defpath}"}).stderr
        lines.update(map(int, re.findall(re.escape(program.name) + r":(\d+)", log)[:1]))
    return lines


def answers(tools, args, folder):
    print("### The default properties, with 15 seconds per program\n")
    print("| program | proved | violated | unknown | time | faults of AFL++ | missed |\n| --- |" + " ---: |" * 6)
    totals = [0, 0, 0]
    for program in sorted(args.programs.resolve().glob("*.c")):
        report = folder / f"{program.stem}.json"
        seconds, _ = check(tools, "--timelimit", "15s", "--json", report, program)
        kinds, lines = {}, set()
        for result in json.loads(report.read_text())["properties"]:
            kinds.setdefault(result["finds"], set()).add(result["verdict"])
            lines.update(event.get("line") for each in [result, *result.get("more_violations", [])]
                         for event in each.get("counterexample", [])[-1:])
        counts = [sum(kind == {"proved"} for kind in kinds.values()), sum("violated" in kind for kind in kinds.values())]
        counts.append(len(kinds) - sum(counts))
        totals = [a + b for a, b in zip(totals, counts)]
        faults = faults_of_afl(tools, program, args.afl, folder / program.stem) if args.afl else None
        cells = ["", ""] if faults is None else [len(faults), len(faults - lines)]
        print("|", " | ".join(map(str, [program.name, *counts, f"{seconds:.1f} s", *cells])), "|", flush=True)
    print("| total |", " | ".join(map(str, totals)), "| | | |\n")
