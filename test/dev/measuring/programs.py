# SPDX-License-Identifier: Apache-2.0
"""Runs `transver check` on small, realistic programs and reports the outcome for each.

usage: measure programs [--build FOLDER] [--timelimit T] [-j N] [-v] [--property P]... [--proved N] [NAME.c|FOLDER]...

The programs are in test/programs. Half of them have one bug, on the line marked `// FLAW PROPERTY`; the others
are correct. The outcomes are:

  found   the bug was found on its line, and the printed command reproduces it in the original program
  proved  the program is correct, and all requested properties were proved
  open    neither; the tool's explanation follows
  wrong   a violation was reported on another line

Exits with status 1 if an outcome is wrong; with --proved N, also if a bug is missed or fewer than N are proved.
"""
import collections
import concurrent.futures
import json
import pathlib
import re
import tempfile
import time

import harness


def flaw_of(program):
    """Returns the line and property of the seeded bug, or None."""
    for number, line in enumerate(program.read_text().splitlines(), 1):
        if found := re.search(r"// FLAW (\S+)", line):
            return number, found[1]
    return None


def places(violation):
    """Returns the lines that a violation refers to."""
    events = violation.get("counterexample", [])[-1:]
    return ({place["line"] for event in events for place in [event, *event.get("notes", [])] if "line" in place} |
            {int(line) for event in events for line in re.findall(r"\.c:(\d+) ", event.get("text", ""))})


def shows(command, folder):
    """Returns whether the reproducer `… -o /tmp/NAME && … /tmp/NAME …` fails, reports an error, or times out."""
    done = harness.run(["bash", "-c", command.replace("/tmp/", f"{folder}/")], timeout=10)
    return done is None or done.status != 0 or "runtime error:" in done.err


def judge(program, args, tools):
    flaw = flaw_of(program)
    begin = time.monotonic()
    verdicts, said = [], ""
    with tempfile.TemporaryDirectory() as folder:
        for name in args.property or [flaw[1] if flaw else "no-overflow"]:
            result = pathlib.Path(folder, name + ".json")
            done = harness.run([tools.transver, "check", "--property", name, "--timelimit", args.timelimit,
                                "--json", result, *args.check_option, program], timeout=3600)
            said += done.out + done.err if done else "hangs\n"
            verdicts.append(json.loads(result.read_text()) if result.exists() else {"verdict": "error"})
        violations = [v for v in verdicts if v["verdict"].startswith("violated")]
        found = [v for v in violations if flaw and flaw[0] in places(v)]
        is_shown = any(shows(v.get("command", "true"), folder) for v in found)
    if found:
        word = "found" if is_shown else "open"
    elif violations:
        word = "wrong"
    elif not flaw and all(v["verdict"] == "proved" for v in verdicts):
        word = "proved"
    else:
        word = "open"
    return word, time.monotonic() - begin, said


def main():
    parser = harness.parser(__doc__)
    parser.add_argument("--timelimit", default="20s")
    parser.add_argument("--check-option", action="append", default=[], help="passed on to `transver check`")
    parser.add_argument("-j", type=int, default=1)
    parser.add_argument("-v", action="store_true", help="print the output for each program")
    parser.add_argument("--property", action="append", help="property to check (default: that of the seeded bug)")
    parser.add_argument("--proved", type=int)
    parser.add_argument("files", nargs="*", type=pathlib.Path)
    args = parser.parse_args()
    tools = harness.Tools(args.build)
    programs = []
    for path in args.files or [harness.ROOT / "test/programs"]:
        programs += sorted(path.glob("*.c")) if path.is_dir() else [path]
    counts = collections.Counter()
    with concurrent.futures.ThreadPoolExecutor(args.j) as pool:
        for program, (word, seconds, said) in zip(programs, pool.map(lambda p: judge(p, args, tools), programs)):
            flaw = flaw_of(program)
            counts[word] += 1
            print(f"{word:7} {seconds:5.1f} s  {program.name:20} {flaw[1] if flaw else ''}".rstrip(), flush=True)
            if args.v or word == "wrong":
                print("".join("    " + line + "\n" for line in said.splitlines()), end="", flush=True)
    print(", ".join(f"{counts[word]} {word}" for word in ("found", "proved", "open", "wrong")))
    flaws = sum(flaw_of(program) is not None for program in programs)
    return counts["wrong"] > 0 or (args.proved is not None and
                                   (counts["found"] < flaws or counts["proved"] < args.proved))
