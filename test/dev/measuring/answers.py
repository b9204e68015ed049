# SPDX-License-Identifier: Apache-2.0
"""The parts `latency` and `answers` of bench.py: how soon `transver check` answers, and how often."""
import json
import os
import re
import shutil
import statistics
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


def found_by_cbmc(tools):
    """Yields the time of plain CBMC, and the arguments of `check`, for the overflows that CBMC finds in a second."""
    cbmc = shutil.which("cbmc") or tools.plugin.parent / "transver/cbmc/cbmc"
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
    for name, found in ("CBMC", found_by_cbmc(tools)), ("libFuzzer", found_by_libfuzzer(tools, folder)):
        rows = []
        for plain, words in found:
            ours, done = check(tools, "--timelimit", "15s", *words)
            ours = ours if done and done.status == 1 else float("inf")
            rows.append((plain, ours, ours / (2 * plain + 0.5)))
        plain, ours, ratio = map(statistics.median, zip(*rows))
        print(f"| {name} | {len(rows)} | {plain:.2f} s | {ours:.2f} s | {ratio:.2f} | 1 |", flush=True)
    print()


def answers(tools, args, folder):
    print("### The default properties, with 15 seconds per program\n")
    print("| program | proved | violated | unknown | time |\n| --- |" + " ---: |" * 4)
    totals = [0, 0, 0]
    for program in sorted(args.programs.resolve().glob("*.c")):
        report = folder / f"{program.stem}.json"
        seconds, _ = check(tools, "--timelimit", "15s", "--json", report, program)
        kinds = {}
        for result in json.loads(report.read_text())["properties"]:
            kinds.setdefault(result["finds"], set()).add(result["verdict"])
        counts = [sum(kind == {"proved"} for kind in kinds.values()), sum("violated" in kind for kind in kinds.values())]
        counts.append(len(kinds) - sum(counts))
        totals = [a + b for a, b in zip(totals, counts)]
        print("|", " | ".join(map(str, [program.name, *counts, f"{seconds:.1f} s"])), "|", flush=True)
    print("| total |", " | ".join(map(str, totals)), "| |\n")
