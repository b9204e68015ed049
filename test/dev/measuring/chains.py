# SPDX-License-Identifier: Apache-2.0
"""Measures which cases a chain of engines decides that the individual engines do not.

usage: measure chains [OPTION]... [FILE|FOLDER|FILE.set]... [-- CLANG-FLAG...]

Each case (as in test/cases; default: test/chain/Inputs) is run --runs times with --chain, and once each with
the same chain and `--reducer identity`, with every engine in --alone, and with every --command. Each run is limited
to --seconds. Prints a Markdown table of verdicts and total CPU seconds. Exits with status 1 if a verdict is wrong,
a run fails, or the runs of the chain disagree.

With -n, the cases are SV-COMP tasks for unreach-call, drawn in equal shares from the given sets or folders.

The cases that only the chain decides are run again with only conditions and with only slices, to show which helped.
"""
import concurrent.futures
import itertools
import os
import pathlib
import random
import resource
import sys

import evaluate
import harness
import papers


def processor():
    used = resource.getrusage(resource.RUSAGE_CHILDREN)
    return used.ru_utime + used.ru_stime


def ask(command):
    """Runs the command and returns its verdict and CPU seconds."""
    begin = processor()
    verdict = harness.verdict(harness.run(command, timeout=1200))
    return verdict, processor() - begin


def in_turn(paths, seed, properties=("unreach-call",)):
    """Returns the tasks of the paths in random order, taking one from each path in turn."""
    groups = [list(evaluate.tasks_of(sorted(set(papers.definitions([path]))), properties)) for path in paths]
    for group in groups:
        random.Random(seed).shuffle(group)
    tasks = [task for turn in itertools.zip_longest(*groups) for task in turn if task]
    if not tasks:
        raise harness.Fail("no task has an expected verdict for " + " or ".join(properties))
    return tasks


def draw(paths, count, seed, properties=("unreach-call",)):
    """Returns the name, expected verdict and arguments of the first `count` tasks of in_turn()."""
    return [(task.name, task.expected, ["--property", task.property, task.file, "--", *["-m32"] * task.is32])
            for task in in_turn(paths, seed, properties)[:count]]


def print_table(pool, cases, columns):
    """Runs each column's command on each case. Returns the verdicts of each case."""
    print("| program | verdict | " + " | ".join(name for name, _ in columns) + " |")
    print("| --- | --- |" + " --- |" * len(columns), flush=True)
    asked = [[pool.submit(ask, [*command, *question]) for _, command in columns] for _, _, question in cases]
    rows, solved = [], [0] * len(columns)
    for (name, expected, _), coming in zip(cases, asked):
        answers = [each.result() for each in coming]
        rows.append([verdict for verdict, _ in answers])
        solved = [count + (verdict == expected) for count, verdict in zip(solved, rows[-1])]
        wrong = set(rows[-1]) - {expected, "unknown", "error"}
        print(f"| `{name}` | {expected} | " + " | ".join(f"{verdict} {seconds:.0f} s" for verdict, seconds in answers)
              + " |" + (" WRONG" if wrong else ""), flush=True)
    print(f"| solved, of {len(cases)} | | " + " | ".join(map(str, solved)) + " |")
    return rows


def main():
    words = sys.argv[1:] + ["--"]
    flags = words[words.index("--") + 1:-1]
    parser = harness.parser(__doc__)
    parser.add_argument("--chain", default="frama-c,cbmc", help="ENGINE[:TIME],...")
    parser.add_argument("--alone", default="frama-c,cbmc,explore,libfuzzer")
    parser.add_argument("--command", action="append", default=[], metavar="NAME=COMMAND",
                        help="add a column for a verifier, run as with `check --engine-command`")
    parser.add_argument("--seconds", type=int, default=60)
    parser.add_argument("--runs", type=int, default=3)
    parser.add_argument("-n", type=int, help="draw this many SV-COMP tasks")
    parser.add_argument("--seed", type=int, default=1, help="seed for drawing the tasks (1)")
    parser.add_argument("-j", type=int, default=1, help=f"parallel jobs (default: 1; {os.cpu_count()} cores available)")
    parser.add_argument("files", nargs="*", type=pathlib.Path)
    args = parser.parse_args(words[:words.index("--")])
    transver = harness.Tools(args.build).transver
    if args.n:
        cases = draw(args.files, args.n, args.seed)
    else:
        cases = [(case.name, harness.header(case)["verdict"], harness.question(case, harness.header(case)))
                 for case in harness.c_files(args.files or [harness.ROOT / "test/chain/Inputs"])]
    for _, _, question in cases:
        question += flags if "--" in question else ["--", *flags]
    limit = ["--timelimit", f"{args.seconds}s"]
    chain = [transver, *harness.chain(args.chain), *limit]
    columns = [(f"chain, run {run + 1}", chain) for run in range(args.runs)]
    columns.append(("chain, identity", [*chain, "--reducer", "identity"]))
    columns += [(engine, [transver, "check", *limit, "--engine", engine]) for engine in args.alone.split(",") if engine]
    columns += [(name, [transver, "check", *limit, "--engine-command", command])
                for name, command in (each.split("=", 1) for each in args.command)]
    # Use processes, not threads, because the CPU time of children is accounted per process.
    with concurrent.futures.ProcessPoolExecutor(args.j) as pool:
        results = list(zip(cases, print_table(pool, cases, columns)))
        unstable = any(len(set(row[:args.runs])) > 1 for _, row in results)
        gains = [case for case, row in results if set(row[:args.runs]) == {case[1]} and case[1] not in row[args.runs:]]
        print(f"\nDecided only by the chain: {len(gains)}\n")
        if gains:
            results += zip(gains, print_table(pool, gains, [("conditions only", [*chain, "--reducer", "product"]),
                                                            ("slices only", [*chain, "--reducer", "slice"])]))
    return unstable or any(set(row) - {expected, "unknown"} for (_, expected, _), row in results)
