# SPDX-License-Identifier: Apache-2.0
"""Measures which past commits of a project fail the job for pull requests.

usage: measure changes [OPTION]... FOLDER [--fixes COMMIT...] [--harmless COMMIT...]

Run it in the project's Git work tree, which must have no uncommitted changes. FOLDER has the compile_commands.json.
A fix is reverted on top of HEAD, and should fail the job. A harmless commit is reverted and then applied again, and
should pass. A run is interrupted at its first error. The work tree is restored afterwards.

Your cache is used, so warm it with `transver check -p FOLDER`. Before that, commit the removal of the fixes' regression
tests, or they become seeds.
"""
import contextlib
import os
import pathlib
import re
import shlex
import signal
import subprocess
import tempfile
import time

import harness


def git(*words, **options):
    settings = ["user.name=measure", "user.email=measure@invalid", "commit.gpgsign=false", f"core.hooksPath={os.devnull}"]
    return harness.must(["git", *(word for setting in settings for word in ("-c", setting)), *words], **options).out


@contextlib.contextmanager
def pull_request(commit, paths, is_fix):
    """Makes HEAD the base commit, and the work tree the pull request."""
    patch = git("diff-tree", "--patch", "--binary", f"{commit}^", commit, "--", *paths, text=False)
    head = git("rev-parse", "HEAD").strip()
    branch = git("branch", "--show-current").strip()
    git("checkout", "--detach")
    try:
        git("apply", "--reverse", "--index", "-C1", stdin=None, input=patch)
        if not is_fix:
            git("commit", "--message", "Base")
            git("read-tree", "-m", "-u", "HEAD", head)
        yield
    finally:
        git("checkout", "--force", branch or head)


def check(command):
    """Returns the result of the command, and the first error that it prints."""
    out, error = "", ""
    with tempfile.TemporaryFile("w+", errors="replace") as err:
        with subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=err, text=True,
                              errors="replace") as process:
            for line in process.stdout:
                out += line
                if not error and re.match(r"\S+ error: .*\]$", line):
                    error = line.strip()
                    process.send_signal(signal.SIGINT)
        err.seek(0)
        return harness.Result(process.returncode, out, err.read()), error


def main():
    parser = harness.parser(__doc__)
    parser.add_argument("--fixes", nargs="+", default=[], metavar="COMMIT")
    parser.add_argument("--harmless", nargs="+", default=[], metavar="COMMIT")
    parser.add_argument("--only", action="append", default=[], metavar="PATH", help="use only this part of each commit")
    parser.add_argument("--options", type=shlex.split, default="--timelimit 2m", help="for `check` ('--timelimit 2m')")
    parser.add_argument("--prepare", type=shlex.split, metavar="COMMAND", help="builds what is generated, before each run")
    parser.add_argument("folder", type=pathlib.Path)
    args = parser.parse_args()
    os.environ.pop("TRANSVER_VERIFY")
    if git("status", "--porcelain", "--untracked-files=no"):
        raise harness.Fail("the work tree has uncommitted changes")
    command = [harness.Tools(args.build).transver, "check", "-p", args.folder, "--changed-since", "HEAD", *args.options]
    print("| Commit | Kind | Job | Time | Fuzzing | First error |\n|---|---|---|---:|---:|---|")
    for is_fix, commits in (True, args.fixes), (False, args.harmless):
        for commit in commits:
            with pull_request(commit, args.only, is_fix):
                if args.prepare:
                    harness.must(args.prepare)
                start = time.monotonic()
                done, error = check(command)
                seconds = time.monotonic() - start
            if not error and harness.verdict(done) == "error":
                raise harness.Fail(f"{commit}: {shlex.join(map(str, command))}\n{done.err}")
            job = "fails" if error or harness.verdict(done) == "false" else "passes"
            fuzzed = re.search(r"^fuzzed for ([0-9.]+) s", done.out, re.M)
            share = f"{float(fuzzed[1]) / seconds:.0%}" if fuzzed and not error else ""
            kind = "reverted fix" if is_fix else "harmless"
            print(f"| {commit} | {kind} | {job} | {seconds:.0f} s | {share} | {error} |", flush=True)
