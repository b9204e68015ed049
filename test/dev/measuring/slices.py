# SPDX-License-Identifier: Apache-2.0
"""Measures the size of slices, and compares CBMC on slices with CBMC on the whole program.

usage: measure slices [OPTION]... (FILE.set | FOLDER)...

Draws SV-COMP tasks in equal shares from the given sets or folders, instruments each without library models, and
slices it. Sizes are shares of its statements; a task that is not sliced in a minute counts as 100 %.

`check --engine cbmc` gets --seconds for the task, and a third of that for each of the three slices. The slicer's time is
not counted. Slices for memory safety are not verified, as in `check`: the verdict on the whole program stands for them.
Exits with status 1 if a verdict is wrong.
"""
import collections
import pathlib
import re
import statistics
import tempfile

import chains
import harness

PROPERTIES = ("unreach-call", "no-overflow", "memory-safety")
KINDS = {"depth 1": ["--slice-depth", "1"], "depth 8": ["--slice-depth", "8"], "exact": []}

# `shares` has a number for each of KINDS. `whole` and `sliced` are verdicts.
Row = collections.namedtuple("Row", "property expected shares whole sliced")


def measure(transver, expected, question, seconds, folder):
    def cbmc(limit, *arguments):
        return harness.verdict(harness.run([transver, "check", "--engine", "cbmc", "--timelimit", f"{limit}s", *arguments]))

    property, flags = question[1], question[question.index("--"):]
    whole = cbmc(seconds, *question)
    sliced, shares = whole if property == "memory-safety" else "unknown", []
    woven, output = folder / "woven.i", folder / "slice.i"
    harness.must([transver, "transform", "--value-analysis=yes", "-o", woven, *question])
    for kind, options in KINDS.items():
        done = harness.run([transver, "reduce", "--slice", "--stats", *options, "-o", output, woven, *flags], timeout=60)
        if done and done.status:
            raise harness.Fail(done.err)
        counts = dict(re.findall(r"statements in the (\w+): (\d+)", done.err)) if done else {}
        shares.append(int(counts["slice"]) / max(1, int(counts["program"])) if done else 1)
        if done and sliced == "unknown" and property != "memory-safety":
            verdict = cbmc(round(seconds / len(KINDS), 1), "--property", "unreach-call", output, *flags)
            if verdict == "true" or (verdict, kind) == ("false", "exact"):
                sliced = verdict
    return Row(property, expected, shares, whole, sliced)


def print_row(name, shares, whole, sliced):
    print("|", " | ".join([name, *(f"{100 * share:.0f} %" for share in shares), str(whole), str(sliced)]), "|", flush=True)


def main():
    parser = harness.parser(__doc__)
    parser.add_argument("-n", type=int, default=60, help="number of tasks (60)")
    parser.add_argument("--seed", type=int, default=1, help="seed for drawing the tasks (1)")
    parser.add_argument("--seconds", type=int, default=60, help="CBMC's time for each task (60)")
    parser.add_argument("paths", nargs="+", type=pathlib.Path)
    args = parser.parse_args()
    transver = harness.Tools(args.build).transver
    print("| task |", " | ".join(KINDS), "| CBMC on the program | CBMC on slices |\n|---|---:|---:|---:|---|---|")
    rows = []
    with tempfile.TemporaryDirectory() as folder:
        for name, expected, question in chains.draw(args.paths, args.n, args.seed, PROPERTIES):
            row = measure(transver, expected, question, args.seconds, pathlib.Path(folder))
            print_row(f"`{name}`, {row.property}, {expected}", row.shares, row.whole, row.sliced)
            rows.append(row)
    for name in (*PROPERTIES, "all"):
        if group := [row for row in rows if name in ("all", row.property)]:
            print_row(f"{name}: medians and correct verdicts of {len(group)}",
                      map(statistics.median, zip(*(row.shares for row in group))),
                      sum(row.whole == row.expected for row in group), sum(row.sliced == row.expected for row in group))
    return any({"true", "false"} <= {row.expected, row.whole, row.sliced} for row in rows)
