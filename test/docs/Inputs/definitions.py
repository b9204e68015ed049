"""Prints the types with external linkage that two files define, which no linker diagnoses. Relies on clang-format.

usage: definitions.py DIRECTORY
"""
import collections
import re
import sys
from pathlib import Path

files = collections.defaultdict(set)
for file in Path(sys.argv[1]).rglob("*"):
    if file.suffix not in (".cpp", ".h"):
        continue
    namespaces = []
    for line in file.read_text().splitlines():
        if opening := re.fullmatch(r"namespace ?([\w:]*) \{", line):
            namespaces.append(opening[1])
        elif line.startswith("} // namespace"):
            namespaces.pop()
        elif definition := re.match(r"(?:struct|class|union|enum class|enum) (\w+)(?: final)?( : | \{|$)", line):
            if "" not in namespaces:
                files["::".join([*namespaces, definition[1]])].add(str(file))
errors = [f"{name} is defined in {' and '.join(sorted(where))}" for name, where in files.items() if len(where) > 1]
print(*errors, sep="\n")
sys.exit(bool(errors))
