"""Measures which cases a chain of engines decides that the individual engines do not.

usage: measure chains [OPTION]... [FILE|FOLDER]... [-- CLANG-FLAG...]

Each case (see `measure cases`; default: test/chain/Inputs) is run --runs times with --chain, and once each with
the same chain and `--reducer identity`, with every engine in --alone, and with every --command. Each run is limited
to --seconds. Prints a Markdown table of verdicts and total CPU seconds. Exits with status 1 if a verdict is wrong,
a run fails, or the runs of the chain disagree.
"""
import concurrent.futures
import os
import pathlib
import resource
import sys

import harness


def processor():
    used = resource.getrusage(resource.RUSAGE_CHILDREN)
    return used.ru_utime + used.ru_stime


def ask(command):
    """Runs the command and returns its verdict and CPU seconds."""
    begin = processor()
    verdict = harness.verdict(harness.run(command, timeout=1200))
    return verdict, processor() - begin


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
    parser.add_argument("-j", type=int, default=1, help=f"parallel jobs (default: 1; {os.cpu_count()} cores available)")
    parser.add_argument("files", nargs="*", type=pathlib.Path)
    args = parser.parse_args(words[:words.index("--")])
    transver = harness.Tools(args.build).transver
    cases = harness.c_files(args.files or [harness.ROOT / "test/chain/Inputs"])
    limit = ["--timelimit", f"{args.seconds}s"]
    chain = [transver, *harness.chain(args.chain), *limit]
    columns = [(f"chain, run {run + 1}", chain) for run in range(args.runs)]
    columns.append(("chain, identity", [*chain, "--reducer", "identity"]))
    columns += [(engine, [transver, "check", *limit, "--engine", engine]) for engine in args.alone.split(",") if engine]
    columns += [(name, [transver, "check", *limit, "--engine-command", command])
                for name, command in (each.split("=", 1) for each in args.command)]
    print("| program | verdict | " + " | ".join(name for name, _ in columns) + " |")
    print("| --- | --- |" + " --- |" * len(columns), flush=True)
    fault = False
    solved = [0] * len(columns)
    # Use processes, not threads, because the CPU time of children is accounted per process.
    with concurrent.futures.ProcessPoolExecutor(args.j) as pool:
        asked = []
        for case in cases:
            keys = harness.header(case)
            question = harness.question(case, keys)
            question += flags if "--" in question else ["--", *flags]
            asked.append((case, keys["verdict"], [pool.submit(ask, [*command, *question]) for _, command in columns]))
        for case, expected, coming in asked:
            answers = [each.result() for each in coming]
            wrong = any(verdict not in (expected, "unknown", "error") for verdict, _ in answers)
            fault |= wrong or "error" in dict(answers) or len({verdict for verdict, _ in answers[:args.runs]}) > 1
            solved = [count + (verdict == expected) for count, (verdict, _) in zip(solved, answers)]
            print(f"| `{case.name}` | {expected} | "
                  + " | ".join(f"{verdict} {seconds:.0f} s" for verdict, seconds in answers)
                  + " |" + (" WRONG" if wrong else ""), flush=True)
    print(f"| solved, of {len(cases)} | | " + " | ".join(map(str, solved)) + " |")
    return fault
