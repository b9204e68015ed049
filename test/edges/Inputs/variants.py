"""Saves the text files of variants.test in generated ways, and compares the results."""

import random
import re
import subprocess
import sys
from pathlib import Path

TRANSFORM = "transver transform a.c -o - "
TASKS = "rm -rf o && transver tasks all.set -o o > /dev/null && cat o/*.c"
# The file, the name under which it is read, and a command that depends on it.
KINDS = [
    ("rule.ia", "rule.ia", TRANSFORM + "--automaton rule.ia"),
    ("other.ia", "other.ia", TRANSFORM + "--automaton rule.ia"),
    ("p.prp", "p.prp", TRANSFORM + "--property p.prp"),
    ("candidates", "candidates", TRANSFORM + "--property termination --loop-abstraction induction --candidates candidates"),
    ("library", "library", TRANSFORM + "--property termination --library library"),
    ("all.set", "all.set", TASKS),
    ("t.yml", "t.yml", TASKS),
    ("database", "compile_commands.json", TRANSFORM + "--property no-overflow -p ."),
    ("suppressions", "suppressions", "TRANSVER_OPTIONS=suppressions=suppressions ./monitored"),
    ("rules", ".transver", TRANSFORM + "--property no-overflow"),
]
rng = random.Random(1)


def save(text, name):
    if name != "t.yml":  # Indentation has a meaning in YAML.
        text = re.sub(r"(?m)^(?=.)", lambda _: rng.choice(["", "  ", "\t", "\n"]), text)
        text = re.sub(r"(?<=\w) (?=\w)", lambda _: rng.choice([" ", "\t", "  "]), text)
    text = re.sub(r"\n", lambda _: rng.choice(["\n", " \n"]), text)
    text = rng.choice([text, text.rstrip()]).replace("\n", rng.choice(["\n", "\r\n", "\r"]))
    return text.encode(rng.choice(["utf-8", "utf-8-sig"] + ["utf-16"] * (name != "suppressions")))


def result(command):
    done = subprocess.run(command, shell=True, capture_output=True, check=False)
    return done.returncode, re.sub(rb"\s+", b" ", done.stdout), done.stderr


subprocess.run("transver-cc --property no-overflow b.c -o monitored", shell=True, check=True)
for file, name, command in KINDS:
    clean = Path(file).read_text()
    Path(name).write_text(clean)
    expected = result(command)
    assert expected[0] == 0, (command, expected)
    for _ in range(8):
        Path(name).write_bytes(save(clean, name))
        if (got := result(command)) != expected:
            sys.exit(f"{name}: {Path(name).read_bytes()!r}\n{got}\n{expected}")
    Path(name).write_text("")
    assert result(command) != expected, f"{name} has no effect"
    Path(name).write_text(clean)
