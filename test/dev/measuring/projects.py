# SPDX-License-Identifier: Apache-2.0
"""Measures `check -p` on whole projects: when fuzzing starts, and the memory, coverage and errors.

usage: measure projects [OPTION]... FOLDER...

Each folder has a compile_commands.json, and is checked with an empty cache. The baseline is `gcc -O1` on the checked
units, without linking. Memory is the proportional set size of all processes, sampled every 2 s. For a second start, a
variable is temporarily appended to the largest unit. The outputs follow the table, since only a reader can tell which
errors are false.
"""
import collections
import contextlib
import json
import os
import pathlib
import pty
import re
import select
import shlex
import signal
import subprocess
import tempfile
import termios
import time

import harness
import loops

# The times are in seconds from the start, and None if the event did not occur.
Run = collections.namedtuple("Run", "output first_output fuzzes_after seconds megabytes")


def megabytes(root):
    """Returns the memory of a process and its descendants."""
    children = collections.defaultdict(list)
    for stat in pathlib.Path("/proc").glob("[0-9]*/stat"):
        with contextlib.suppress(OSError):
            children[int(stat.read_bytes().rsplit(b")", 1)[1].split()[1])].append(int(stat.parent.name))
    family, kilobytes = [root], 0
    for process in family:
        family += children[process]
        with contextlib.suppress(OSError):
            sizes = pathlib.Path(f"/proc/{process}/smaps_rollup").read_text()
            kilobytes += sum(map(int, re.findall(r"^Pss: +(\d+)", sizes, re.M)))
    return kilobytes // 1024


def watch(command, cache, until_fuzzing=False):
    """Returns the Run of a command."""
    # Only a terminal gets the status line, which shows when fuzzing starts.
    screen, terminal = pty.openpty()
    termios.tcsetwinsize(terminal, (50, 250))
    start, shown, first_output, fuzzes_after, samples = time.monotonic(), b"", None, None, []
    with subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=terminal, stderr=terminal,
                          env=dict(os.environ, TERM="xterm", NO_COLOR="1", XDG_CACHE_HOME=cache)) as process:
        os.close(terminal)
        with contextlib.suppress(OSError):  # Reading fails once the terminal is closed.
            while True:
                if time.monotonic() - start > 2 * len(samples):
                    samples.append(megabytes(process.pid))
                if select.select([screen], [], [], 1)[0]:
                    shown += os.read(screen, 4096)
                    first_output = first_output or time.monotonic() - start
                    if not fuzzes_after and re.search(rb"libfuzzer: \d", shown[-8192:]):
                        fuzzes_after = time.monotonic() - start
                        if until_fuzzing:
                            process.send_signal(signal.SIGINT)
    seconds = time.monotonic() - start
    os.close(screen)
    lines = re.sub(r"\x1b\[[0-9;]*[A-Za-z]", "", shown.decode(errors="replace")).split("\r\n")
    return Run("\n".join(line.split("\r")[-1] for line in lines), first_output, fuzzes_after, seconds, max(samples))


@contextlib.contextmanager
def edited(units):
    """Changes the largest of the units, and restores it afterwards."""
    path = max((pathlib.Path(unit["directory"], unit["file"]) for unit in units), key=lambda path: path.stat().st_size)
    text = path.read_bytes()
    try:
        path.write_bytes(text + b"\nint edited_for_measurement;\n")
        yield
    finally:
        path.write_bytes(text)


def measure(tools, folder, options, work, cache):
    """Prints the project's row, and returns the output of its check."""
    report = pathlib.Path(work, "report.json")
    command = [tools.transver, "check", "-p", folder, *options, "--json", report]
    run = watch(command, cache)
    if not report.exists():
        raise harness.Fail(f"no report from {shlex.join(map(str, command))}\n{run.output}")
    units = loops.checked_units(folder, json.loads(report.read_text()))
    baseline = loops.time_build(units, "gcc", "-O1", "-c", "-o", os.devnull)
    with edited(units):
        restart = watch(command, cache, until_fuzzing=True).fuzzes_after
    coverage = re.search(r"^fuzzed for .* (\d+ of \d+) lines", run.output, re.M)
    errors = re.findall(r"^\S+ error: .*\]$|^\S+ \S+ violated: .*", run.output, re.M)
    times = (f"{seconds:.1f} s" if seconds else "never" for seconds in (run.first_output, baseline, run.fuzzes_after, restart, run.seconds))
    print(f"| {folder} | {' | '.join(times)} | {run.megabytes:,} MB | {coverage[1] if coverage else 0} | {len(errors)} |", flush=True)
    return run.output


def main():
    parser = harness.parser(__doc__)
    parser.add_argument("--options", type=shlex.split, default=[], help="for `check`, such as '--property termination'")
    parser.add_argument("--cache", type=pathlib.Path, help="a new directory to keep the cache in, as for `measure changes`")
    parser.add_argument("folders", nargs="+", type=pathlib.Path)
    args = parser.parse_args()
    if args.cache and args.cache.exists():
        raise harness.Fail(f"{args.cache} exists, so the cache would not be empty")
    tools = harness.Tools(args.build)
    os.environ.pop("TRANSVER_VERIFY")
    print("| Project | First output | `gcc -O1` | Fuzzing starts | After an edit | Total | Memory | Lines covered | Errors |")
    print("|---|" + "---:|" * 8)
    outputs = []
    for folder in args.folders:
        with tempfile.TemporaryDirectory() as work:
            outputs.append(measure(tools, folder, args.options, work, args.cache.resolve() if args.cache else work))
    print("", *outputs, sep="\n")
