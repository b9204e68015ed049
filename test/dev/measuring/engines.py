# SPDX-License-Identifier: Apache-2.0
"""Measures what each engine contributes to the portfolio.

usage: measure engines [--build DIR] --log FILE check ARGUMENT...
       measure engines --log FILE

The first form stands in for `transver` in a benchmark script: it runs `transver check ARGUMENT...`, and has the same
output and exit status. If there is a verdict, it runs the check again without the engine that delivered it, and
appends both results to FILE. The static analyses count as an engine; they are left out with --plugin-arg value-analysis=no.

The second form prints FILE as a Markdown table.
"""
import argparse
import collections
import json
import pathlib
import subprocess
import sys
import tempfile
import time

import harness

STATIC = "static analyses"


def check(transver, options, arguments):
    """Runs one check. Returns the process, the engine that decided or None, and the wall time."""
    with tempfile.TemporaryDirectory() as directory:
        result = pathlib.Path(directory, "result.json")
        start = time.monotonic()
        done = subprocess.run([transver, "check", "--json", result, *options, *arguments], capture_output=True)
        seconds = time.monotonic() - start
        if done.returncode not in (0, 1):
            return done, None, seconds
        return done, json.loads(result.read_text()).get("engine", STATIC).split(":")[0], seconds


def record(transver, arguments, log):
    done, winner, seconds = check(transver, [], arguments)
    entry = {"arguments": arguments, "status": done.returncode, "winner": winner, "seconds": seconds}
    if winner:
        without = ["--plugin-arg=value-analysis=no"] if winner == STATIC else [
            "--plugin-arg=value-analysis=yes", "--engine", f"auto,no-{winner}"]
        again, entry["substitute"], entry["secondsWithout"] = check(transver, without, arguments)
        if again.returncode not in (0, 1, 2):
            raise harness.Fail(again.stderr.decode(errors="replace"))
    with log.open("a") as file:
        print(json.dumps(entry), file=file)
    sys.stdout.buffer.write(done.stdout)
    sys.stderr.buffer.write(done.stderr)
    return done.returncode


def print_table(log):
    entries = [json.loads(line) for line in log.read_text().splitlines()]
    wins = collections.defaultdict(list)
    for entry in entries:
        if entry["winner"] == STATIC and "--property" in entry["arguments"]:
            # Each property has its own analysis.
            wins[f"{STATIC} of {entry['arguments'][entry['arguments'].index('--property') + 1]}"].append(entry)
        elif entry["winner"]:
            wins[entry["winner"]].append(entry)
    print("| engine | first to decide | lost without it | seconds for the rest, with it | without it |")
    print("|---|---:|---:|---:|---:|")
    for engine, won in sorted(wins.items(), key=lambda item: -len(item[1])):
        rest = [entry for entry in won if entry["substitute"]]
        print(f"| {engine} | {len(won)} | {len(won) - len(rest)} | {sum(each['seconds'] for each in rest):.1f} | "
              f"{sum(each['secondsWithout'] for each in rest):.1f} |")
    print(f"\n{sum(map(len, wins.values()))} of {len(entries)} programs were decided.")


def main():
    parser = harness.parser(__doc__)
    parser.add_argument("--log", type=pathlib.Path, required=True)
    parser.add_argument("command", nargs=argparse.REMAINDER)
    args = parser.parse_args()
    if not args.command:
        return print_table(args.log)
    if args.command[0] != "check":
        parser.error("the command must be 'check'")
    return record(harness.Tools(args.build).transver, args.command[1:], args.log)
