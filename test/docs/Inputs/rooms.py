"""Prints each #include below a folder that goes against an order of its rooms, and each file that is too long.

usage: rooms.py FOLDER < ORDER

A room is a sub-folder with all below it, or a file at the top with its header; `*` is the other files there.
"""
import re
import sys
from pathlib import Path

MOST_LINES = 600
top = Path(sys.argv[1]).resolve()
order = sys.stdin.read().split()


def room(file):
    first, *rest = file.relative_to(top).parts
    return first if rest else file.stem if file.stem in order else "*"


def faults(file):
    lines = file.read_text().splitlines()
    if len(lines) > MOST_LINES:
        yield f"has {len(lines)} lines"
    if room(file) not in order:
        yield "is in no room"
        return
    later = order[order.index(room(file)) + 1:]
    for name in re.findall(r'^ *# *include *["<](.*?)[">]', "\n".join(lines), re.M):
        found = next((each.resolve() for each in (file.parent / name, top / name) if each.is_file()), None)
        if found and top in found.parents and room(found) in later:
            yield f"includes {name}"


found = [f"{file.relative_to(top)} {fault}" for file in sorted(top.rglob("*.*")) for fault in faults(file)]
print(*found, sep="\n")
sys.exit(bool(found))
