# SPDX-License-Identifier: Apache-2.0
"""Measures the output of the property termination on zlib, Lua, libyaml and sqlite3.c.

With each file transformed separately, it counts the loops that get a check, and those whose check has no caveat. A loop
with a counter cannot hang, so the share is also given for the other loops alone. It also reports the growth of the
median file, and the new lines of more than 160 characters.
"""
import collections
import pathlib
import re
import statistics
import tempfile

import harness

YAML = ['-DYAML_VERSION_STRING="0"', *(f"-DYAML_VERSION_{part}=0" for part in ("MAJOR", "MINOR", "PATCH"))]
PROJECTS = {"zlib": ("*.c", ["-DHAVE_UNISTD_H"]), "lua": ("src/*.c", ["-DLUA_USE_POSIX"]),
            "libyaml": ("src/*.c", YAML), "sqlite": ("sqlite3.c", [])}
MAX_COLUMNS = 160


def measure(tools, name, output, verbose):
    source = harness.real_program(name)
    pattern, flags = PROJECTS[name]
    files = [file for file in sorted(source.glob(pattern)) if file.name != "luac.c"]

    def transform(file, *words):
        plugin = tools.with_plugin("termination", "verify=yes", f"output={output}", *words)
        return harness.must([*plugin, "-fsyntax-only", "-fno-caret-diagnostics", f"-I{source}/include", *flags, file], 900).err

    lines, size, too_long, remarks = [], [], 0, ""
    for file in files:
        remarks += transform(file, "remarks=all")
        old, new = file.read_bytes(), output.read_bytes()
        lines.append(new.count(b"\n") / old.count(b"\n") - 1)
        size.append(len(new) / len(old) - 1)
        too_long += sum(len(line) > MAX_COLUMNS for line in set(new.splitlines()) - set(old.splitlines()))
    checked = re.findall(r"remark: transver: the state of this loop .*", remarks)
    unchecked = re.findall(r"remark: transver: this loop is not checked: (.*)", remarks)
    complete, loops = sum("no missed violations" in line for line in checked), len(checked) + len(unchecked)
    counted = sum("the state is a counter" in line for line in checked)
    print(f"| {name} | {loops} | {len(checked) / loops:.0%} | {complete / loops:.0%} | {loops - counted} "
          f"| {(len(checked) - counted) / (loops - counted):.0%} | {statistics.median(lines):.0%} | {statistics.median(size):.0%} | {too_long} |", flush=True)
    for reason, count in collections.Counter(re.sub("'.*'", "F", text) for text in unchecked).most_common() if verbose else []:
        print(f"    {count:4} {reason}")
    return lines


def main():
    parser = harness.parser(__doc__)
    parser.add_argument("projects", nargs="*", metavar="PROJECT", help=f"{', '.join(PROJECTS)} (all)")
    parser.add_argument("-v", action="store_true", help="list why loops get no check")
    args = parser.parse_args()
    if unknown := set(args.projects) - set(PROJECTS):
        parser.error(f"unknown project '{unknown.pop()}'")
    print("| | loops | with a check | without a caveat | loops without a counter | with a check | more lines | more bytes | long lines |")
    print("|---" + "|---:" * 8 + "|")
    with tempfile.TemporaryDirectory() as work:
        growth = []
        for name in args.projects or PROJECTS:
            growth += measure(harness.Tools(args.build), name, pathlib.Path(work, "output.c"), args.v)
    print(f"\nThe median of all {len(growth)} files has {statistics.median(growth):.0%} more lines.")
