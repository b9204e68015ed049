# SPDX-License-Identifier: Apache-2.0
"""Measures which past commits of a project fail the job for pull requests.

usage: measure changes [OPTION]... FOLDER [--fixes COMMIT...] [--harmless COMMIT...]

Run it in the project's Git work tree, which must have no uncommitted changes. FOLDER has the compile_commands.json.
A fix is reverted on top of HEAD, and should fail the job. A harmless commit is reverted and then applied again, and
should pass. The work tree is restored afterwards.

Your cache is used, so warm it with `transver check -p FOLDER`. Before that, commit the removal of the fixes' regression
tests, or they become seeds.
"""
import contextlib
import os
import pathlib
import shlex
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


def main():
    parser = harness.parser(__doc__)
    parser.add_argument("--fixes", nargs="+", default=[], metavar="COMMIT")
    parser.add_argument("--harmless", nargs="+", default=[], metavar="COMMIT")
    parser.add_argument("--only", action="append", default=[], metavar="PATH", help="use only this part of each commit")
    parser.add_argument("--options", type=shlex.split, default="--timelimit 2m", help="for `check` ('--timelimit 2m')")
    parser.add_argument("folder", type=pathlib.Path)
    args = parser.parse_args()
    os.environ.pop("TRANSVER_VERIFY")
    if git("status", "--porcelain", "--untracked-files=no"):
        raise harness.Fail("the work tree has uncommitted changes")
    command = [harness.Tools(args.build).transver, "check", "-p", args.folder, "--changed-since", "HEAD", *args.options]
    print("| Commit | Kind | Job | Time |\n|---|---|---|---:|")
    for is_fix, commits in (True, args.fixes), (False, args.harmless):
        for commit in commits:
            with pull_request(commit, args.only, is_fix):
                start = time.monotonic()
                done = harness.run(command, None)
                seconds = time.monotonic() - start
            if harness.verdict(done) == "error":
                raise harness.Fail(f"{commit}: {shlex.join(map(str, command))}\n{done.err}")
            job = "fails" if harness.verdict(done) == "false" else "passes"
            print(f"| {commit} | {'reverted fix' if is_fix else 'harmless'} | {job} | {seconds:.0f} s |", flush=True)
