"""Runs `transver check` on cases with known verdicts, and reports which engine decided each.

usage: measure cases [--build FOLDER] [--engine E | --chain E,E...] [--timelimit T] [-j N] [-v] [FILE|FOLDER]...

With --chain, runs `transver chain` with the given sequence of engines instead.

A case is a C file that starts with `// key: value` lines, as in test/cases. The keys are `verdict`, and
`property` or `automaton`; the property defaults to the name of the directory. Prints a Markdown table, and
exits with status 1 if a verdict is wrong.
"""
import collections
import concurrent.futures
import pathlib
import re
import sys
import time

import harness


def check(case, keys, args, tools):
    command = [tools.transver, "check", "--engine", args.engine]
    if args.chain:
        command = [tools.transver, *harness.chain(args.chain)]
    command += ["--timelimit", args.timelimit, *harness.question(case, keys)]
    begin = time.monotonic()
    done = harness.run(command, timeout=600)
    if done is None:
        return "hangs", "", time.monotonic() - begin, ""
    found = re.search(r"(?:proved|found) by (\S+) in", done.out)
    return harness.verdict(done), found[1] if found else "", time.monotonic() - begin, done.out + done.err


def main():
    parser = harness.parser(__doc__)
    parser.add_argument("--engine", default="auto")
    parser.add_argument("--chain")
    parser.add_argument("--timelimit", default="10s")
    parser.add_argument("-j", type=int, default=1)
    parser.add_argument("-v", action="store_true", help="print the output for each undecided or wrong case")
    parser.add_argument("files", nargs="*", type=pathlib.Path)
    args = parser.parse_args()
    tools = harness.Tools(args.build)
    cases = []
    for case in harness.c_files(args.files or [harness.ROOT / "test/cases"]):
        keys = harness.header(case)
        if keys.get("verdict") in ("true", "false") and "condition" not in keys:
            cases.append((case, keys))
    rows = collections.defaultdict(collections.Counter)
    wrong = 0
    with concurrent.futures.ThreadPoolExecutor(args.j) as pool:
        for (case, keys), (verdict, engine, seconds, text) in zip(
                cases, pool.map(lambda c: check(*c, args, tools), cases)):
            row = rows[case.parent.name]
            row["cases"] += 1
            row["seconds"] += seconds
            if verdict == keys["verdict"]:
                row["right"] += 1
                row[f"{verdict} by {engine}"] += 1
            elif verdict in ("true", "false"):
                wrong += 1
                print(f"WRONG: {case}: expected {keys['verdict']}, got {verdict} by {engine}", file=sys.stderr, flush=True)
            else:
                row[verdict] += 1
            if verdict == "false" and "not confirmed" in text:
                row["not confirmed"] += 1
            if args.v and (verdict != keys["verdict"] or "not confirmed" in text):
                print(f"{case}: expected {keys['verdict']}: {text.strip()}\n", file=sys.stderr, flush=True)
    columns = sorted({key for row in rows.values() for key in row} - {"cases", "right", "seconds"})
    print("| folder | cases | decided rightly | " + " | ".join(columns) + " | seconds per case |")
    print("|---|---|---|" + "---|" * (len(columns) + 1))
    for folder, row in rows.items():
        print(f"| {folder} | {row['cases']} | {100 * row['right'] / row['cases']:.0f} % | "
              + " | ".join(str(row[column] or "") for column in columns) + f" | {row['seconds'] / row['cases']:.1f} |")
    return wrong > 0
