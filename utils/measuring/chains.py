"""Measures what a chain decides that its engines alone do not.

usage: measure chains [OPTION]... [FILE|FOLDER]... [-- CLANG-FLAG...]

Each case (as those of `measure cases`; test/chain/Inputs unless others are named) is given to the chain of --chain,
--runs times; to the same chain with `--reducer identity`, once; to each engine of --alone by itself, once; and so to
each --command. Each has --seconds of time. The output is a Markdown table of verdicts with the processor's seconds, all
processes together. The exit status is 1 if a verdict is wrong or an error, or if the chain's runs do not agree.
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
    """The verdict of the command, and the seconds of the processor."""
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
                        help="a column of a verifier that is run as by `check --engine-command`")
    parser.add_argument("--seconds", type=int, default=60)
    parser.add_argument("--runs", type=int, default=3)
    parser.add_argument("-j", type=int, default=1, help=f"how many at the same time, of {os.cpu_count()} cores (1)")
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
    # (Processes, since each counts the time of its children.)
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
