"""Checks a source tree against the include order of docs/contributing.md, and against the size limits.

usage: layering.py DIRECTORY < ORDER
       layering.py --directory-sizes DIRECTORY

ORDER lists layers, lowest first. A layer is a subdirectory with everything below it, or a top-level file with its
header; `*` stands for the other top-level files. A file may include only its own layer and lower ones.
With --directory-sizes, only the number of source files per directory is checked.
"""
import collections
import re
import sys
from pathlib import Path

MAX_LINES = 700
MAX_FILES = 40
MAX_FUNCTION_LINES = 120
sizes_only = sys.argv[1] == "--directory-sizes"
arguments = sys.argv[2:] if sizes_only else sys.argv[1:]
top = Path(arguments[0]).resolve()
order = [] if sizes_only else sys.stdin.read().split()
sources = sorted(file for file in top.rglob("*") if file.suffix in (".c", ".cpp", ".def", ".h"))


def layer(file):
    path = file.relative_to(top)
    if path.parent == Path("."):
        return file.stem if file.stem in order else "*"
    return next((str(parent) for parent in path.parents if str(parent) in order), None)


def long_functions(lines):
    """Yields the line of each long function whose comment does not say "long because". Relies on clang-format."""
    for indent in ("", "  "):
        start = 0
        for number, line in enumerate(lines):
            if re.match(indent + r"\w.*[^:]$", line):
                start = number
            elif line == indent + "}" and number - start >= MAX_FUNCTION_LINES:
                if "long because" not in " ".join(lines[max(0, start - 6):start]).lower():
                    yield start + 1


def violations(file):
    text = file.read_text()
    for line in long_functions(text.splitlines()):
        yield f"has a function of more than {MAX_FUNCTION_LINES} lines at line {line}"
    if text.count("\n") > MAX_LINES:
        yield f"has more than {MAX_LINES} lines"
    if layer(file) not in order:
        yield "is in no layer"
        return
    higher = order[order.index(layer(file)) + 1:]
    for name in re.findall(r'^ *# *include *["<](.*?)[">]', text, re.M):
        candidates = (file.parent / name, top / name, top.parent / name)
        included = next((each.resolve() for each in candidates if each.is_file()), None)
        if included and top in included.parents and layer(included) in higher:
            yield f"includes {name}"


found = [f"{file.relative_to(top)} {violation}" for file in sources if not sizes_only for violation in violations(file)]
found += [f"{directory.relative_to(top)} has more than {MAX_FILES} source files"
          for directory, count in collections.Counter(file.parent for file in sources).items() if count > MAX_FILES]
print(*found, sep="\n")
sys.exit(bool(found))
