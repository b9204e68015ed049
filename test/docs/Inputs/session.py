"""Runs the commands in a Markdown file, in one new directory, and compares their output with the file.

usage: session.py FILE.md[#SESSION] BIN-DIRECTORY

A session lasts from the line `<!-- session: SESSION -->` to the next such line.

A block marked `<!-- file: NAME -->` is written to that file, up to its first command. In an indented block, a line
`$ COMMAND` is a command, and the lines up to the next command are its standard output and error. The line `...`
matches any lines, `…` any part of a line, and a duration (`0.31 s`) any other duration. The output of a command
without such lines is not compared. A command must succeed unless it prints its status with `echo $?`.
"""
import os
import pathlib
import re
import subprocess
import sys
import tempfile

# Replaces the default time limit, which a slow machine could reach, by the limits of the test suite.
# Job files and their directory accept no limits: they use those given to --write-work.
WRAPPER = """#!/usr/bin/env bash
[[ $1 != check || $2 == *.work || -d $2 ]] || set -- check $TRANSVER_TEST_LIMITS "${{@:2}}"
exec {bin}/transver "$@"
"""


def blocks(lines):
    """Returns the indented blocks, each with its file name or None."""
    name, block, found = None, [], []
    for line in lines + ["end"]:
        if line.startswith("    ") or (block and not line.strip()):
            block.append(line[4:])
            continue
        if block:
            found.append((name, "\n".join(block).rstrip() + "\n"))
            name, block = None, []
        marker = re.match(r"<!-- file: (\S+) -->$", line)
        if marker:
            name = marker[1]
    return found


def pattern(expected):
    """Returns a regular expression for the expected output of a command."""
    parts = []
    for line in expected.splitlines():
        if line == "...":
            parts.append(r"(.*\n)*?")
        else:
            parts.append(re.sub(r"\d+\\\.\d+\\ s", r"\\d+\\.\\d+\\ s", re.escape(line)).replace("…", ".*") + r"\n")
    return "".join(parts)


def main():
    page, _, session = sys.argv[1].partition("#")
    text = pathlib.Path(page).read_text()
    if session:
        text = text.split(f"<!-- session: {session} -->")[1].split("<!-- session: ")[0]
    commands = 0
    with tempfile.TemporaryDirectory() as folder, tempfile.TemporaryDirectory() as wrappers:
        wrapper = pathlib.Path(wrappers, "transver")
        wrapper.write_text(WRAPPER.format(bin=sys.argv[2]))
        wrapper.chmod(0o755)
        environment = dict(os.environ, PATH=":".join([wrappers, sys.argv[2], os.environ["PATH"]]))
        for name, block in blocks(text.split("\n")):
            if name:
                # Commands may follow in the same block.
                file, *rest = re.split(r"^(?=\$ )", block, maxsplit=1, flags=re.M)
                pathlib.Path(folder, name).write_text(file.rstrip() + "\n")
                block = "".join(rest)
            parts = re.split(r"^\$ (.*)\n", block, flags=re.M)
            for command, expected in zip(parts[1::2], parts[2::2]):
                commands += 1
                done = subprocess.run(["bash", "-c", command], cwd=folder, env=environment, text=True,
                                      stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
                if expected.strip() and not re.fullmatch(pattern(expected.rstrip("\n") + "\n"), done.stdout):
                    sys.exit(f"$ {command}\nprints\n{done.stdout}instead of\n{expected}")
                if not expected.strip() and done.returncode:
                    sys.exit(f"$ {command}\nfails with {done.returncode}:\n{done.stdout}")
    if not commands:
        sys.exit("the file has no commands")


main()
