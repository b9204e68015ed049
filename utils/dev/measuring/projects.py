# SPDX-License-Identifier: Apache-2.0
"""Measures `check -p` on whole projects: when fuzzing starts, and the memory, coverage and errors.

usage: measure projects [OPTION]... FOLDER...

Each folder has a compile_commands.json, and is checked with an empty cache. The baseline is `gcc -O1` on the checked
units, without linking. Memory is the proportional set size of all processes, sampled every 2 s. The errors are listed
after the table, since only a reader can tell the false ones.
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
import subprocess
import tempfile
import termios
import time

import harness
import loops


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


def watch(command, cache):
    """Returns the command's output, the seconds until it fuzzes (or None), and its peak memory."""
    # Only a terminal gets the status line, which shows when fuzzing starts.
    screen, terminal = pty.openpty()
    termios.tcsetwinsize(terminal, (50, 250))
    start, shown, fuzzes_after, samples = time.monotonic(), b"", None, []
    with subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=terminal, stderr=terminal,
                          env=dict(os.environ, TERM="xterm", NO_COLOR="1", XDG_CACHE_HOME=cache)) as process:
        os.close(terminal)
        with contextlib.suppress(OSError):  # Reading fails once the terminal is closed.
            while True:
                if time.monotonic() - start > 2 * len(samples):
                    samples.append(megabytes(process.pid))
                if select.select([screen], [], [], 1)[0]:
                    shown += os.read(screen, 4096)
                    if not fuzzes_after and re.search(rb"libfuzzer: \d", shown[-8192:]):
                        fuzzes_after = time.monotonic() - start
    os.close(screen)
    lines = re.sub(r"\x1b\[[0-9;]*[A-Za-z]", "", shown.decode(errors="replace")).split("\r\n")
    return "\n".join(line.split("\r")[-1] for line in lines), fuzzes_after, max(samples)


def measure(tools, folder, options, work, cache):
    """Prints the project's row, and returns its errors."""
    report = pathlib.Path(work, "report.json")
    command = [tools.transver, "check", "-p", folder, *options, "--json", report]
    output, fuzzes_after, memory = watch(command, cache)
    if not report.exists():
        raise harness.Fail(f"no report from {shlex.join(map(str, command))}\n{output}")
    units = loops.checked_units(folder, json.loads(report.read_text()))
    baseline = loops.time_build(units, "gcc", "-O1", "-c", "-o", os.devnull)
    coverage = re.search(r"^fuzzed for .* (\d+ of \d+) lines", output, re.M)
    errors = re.findall(r"^\S+ error: .*\]$|^\S+ \S+ violated: .*", output, re.M)
    start = f"{fuzzes_after:.1f} s" if fuzzes_after else "never"
    print(f"| {folder} | {baseline:.1f} s | {start} | {memory:,} MB | {coverage[1] if coverage else 0} | {len(errors)} |", flush=True)
    return errors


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
    print("| Project | `gcc -O1` | Fuzzing starts | Memory | Lines covered | Errors |")
    print("|---|" + "---:|" * 5)
    errors = []
    for folder in args.folders:
        with tempfile.TemporaryDirectory() as work:
            errors += measure(tools, folder, args.options, work, args.cache.resolve() if args.cache else work)
    print("", *errors, sep="\n")
