# SPDX-License-Identifier: Apache-2.0
"""Compares an engine's built-in checks with the same engine on the transformed program.

usage: measure evaluate [--build FOLDER] [--timelimit T] [-o FOLDER] [-j N] [--engine E]... [--property P]... [FILE|FOLDER]...
       measure evaluate --validator CPACHECKER [-n N] [--seed K] [--validator-limit T] ... [FILE|FOLDER]...

Each task is checked by CBMC's and Frama-C's own checks for the property, and by the same engine on the
transformed program (transver check). A task is a C file with a header as in test/cases (`verdict`, `property`)
or an SV-COMP task definition (.yml). The output directory receives evaluation.md, with the tables and all
disagreements, and two SVG plots per engine.

With --validator, CPAchecker validates the witnesses of `transver check` instead: N proofs and N violations per
property, sampled with the seed. The output directory receives witnesses.md and each program, witness and log.
"""
import collections
import concurrent.futures
import math
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import time

import harness
import witnesses

# The engines' built-in checks.
CBMC = {"no-overflow": ["--signed-overflow-check"], "memory-cleanup": ["--memory-cleanup-check"],
        "unsigned-overflow": ["--unsigned-overflow-check"], "division-by-zero": ["--div-by-zero-check"],
        "shift": ["--undefined-shift-check"], "array-bounds": ["--bounds-check"],
        "valid-deref": ["--pointer-check", "--bounds-check"]}
# Eva proves a program only if it raises no alarm of any kind. It cannot report a definite violation.
FRAMA_C = {"no-overflow": [], "division-by-zero": [], "shift": [], "array-bounds": [], "valid-deref": [],
           "unsigned-overflow": ["-warn-unsigned-overflow"]}
PROPERTIES = [*CBMC, "termination"]
BOUNDS = ["2", "5", "12", "36", "110", "330", "1000"]  # the unwinding bounds of transver check
COLORS = {"by itself": "#c2410c", "transformed": "#1d4ed8"}

Task = collections.namedtuple("Task", "file name property expected is32")
Result = collections.namedtuple("Result", "verdict seconds")


def tasks_of(paths, properties):
    for path in paths:
        for file in sorted(path.rglob("*")) if path.is_dir() else [path]:
            if file.suffix == ".c":
                keys = harness.header(file)
                name = keys.get("property", file.parent.name)
                if keys.get("verdict") in ("true", "false") and name in properties and "flags" not in keys:
                    yield Task(file, f"{file.parent.name}/{file.stem}", name, keys["verdict"],
                               keys.get("model") == "ILP32")
            elif file.suffix == ".yml":
                text = file.read_text()
                inputs = re.search(r"^input_files:\s*[\s\-]*['\"]?([^'\"\n]+)", text, re.M)
                for name, verdict in re.findall(r"property_file:\s*\S*?([\w-]+)\.prp['\"]?\n\s*expected_verdict:\s*(true|false)", text):
                    name = {"valid-memsafety": "memory-safety", "valid-memcleanup": "memory-cleanup"}.get(name, name)
                    if inputs and name in properties:
                        yield Task(file.parent / inputs[1].strip(), file.stem, name, verdict, "ILP32" in text)


def run(command, limit):
    """Returns the result of a command, or None on timeout, and its wall-clock seconds."""
    begin = time.monotonic()
    try:
        done = subprocess.run([str(word) for word in command], stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                              stderr=subprocess.STDOUT, text=True, errors="replace", timeout=max(limit, 0.1))
    except subprocess.TimeoutExpired:
        return None, time.monotonic() - begin
    return done, time.monotonic() - begin


def cbmc_itself(task, engine, limit, folder):
    if task.property not in CBMC:
        return None
    stubs = folder / "stubs.c"
    stubs.write_text("void __VERIFIER_assume(int c) { __CPROVER_assume(c); }\n")
    spent = 0.0
    for bound in BOUNDS:
        done, seconds = run([engine, "--no-standard-checks", *CBMC[task.property], "--unwinding-assertions",
                             "--object-bits", "11", *(["--32"] if task.is32 else []), "--unwind", bound, task.file, stubs],
                            limit - spent)
        spent += seconds
        if done is None:
            return Result("unknown", spent)
        failures = re.findall(r"^\[(\S+)\] .*: FAILURE$", done.stdout, re.M)
        if any(".unwind." not in name and ".recursion" not in name for name in failures):
            return Result("false", spent)
        if "VERIFICATION SUCCESSFUL" in done.stdout:
            return Result("true", spent)
        if "VERIFICATION FAILED" not in done.stdout:
            return Result("unknown", spent)
    return Result("unknown", spent)


def frama_c_itself(task, engine, limit, folder):
    if task.property not in FRAMA_C:
        return None
    done, seconds = run([engine, "-eva", "-eva-precision", "5", "-machdep", "gcc_x86_32" if task.is32 else "gcc_x86_64",
                         "-eva-no-alloc-returns-null", *FRAMA_C[task.property], task.file], limit)
    if done is None or done.returncode:
        return Result("unknown", seconds)
    return Result("true" if "0 alarms generated" in done.stdout else "unknown", seconds)


def transformed(engine):
    def check(task, tools, limit):
        done, seconds = run([tools.transver, "check", "--engine", engine, "--timelimit", f"{limit}s", "--property",
                             task.property, task.file, *(["--", "-m32"] if task.is32 else [])], limit + 30)
        found = re.search(r"^(proved|violated|unknown)\b", done.stdout if done else "", re.M)  # Clang's warnings may come first
        return Result(harness.LABELS[done.returncode] if found and 0 <= done.returncode < 3 else "unknown", seconds)
    return check


def plot(title, x_label, y_label, marks, lines, largest_x, top=2, legend=()):
    """Returns an SVG plot with a logarithmic time axis up to 10**top. Points are (x, y, color), in fractions of the plot area."""
    width, height, left, low = 480, 360, 60, 40
    def at(x, y):
        return f"{left + x * (width - left - 20):.1f}", f"{height - low - y * (height - low - 30):.1f}"
    out = [f'<svg xmlns="http://www.w3.org/2000/svg" width="{width}" height="{height}" font-family="sans-serif" font-size="11">',
           f'<rect width="{width}" height="{height}" fill="white"/>',
           f'<text x="{width / 2}" y="16" text-anchor="middle" font-size="13">{title}</text>']
    for power in range(-2, top + 1):
        x, y = at(0, (power + 2) / (top + 2))
        end, _ = at(1, 0)
        out.append(f'<line x1="{x}" y1="{y}" x2="{end}" y2="{y}" stroke="#ddd"/>')
        out.append(f'<text x="{float(x) - 4}" y="{float(y) + 4}" text-anchor="end">{10 ** power:g} s</text>')
    for points, color in lines:
        out.append('<polyline fill="none" stroke="%s" stroke-width="1.5" points="%s"/>'
                   % (color, " ".join(",".join(at(x, y)) for x, y in points)))
    for row, (name, color) in enumerate(legend):
        out.append(f'<text x="{left + 8}" y="{44 + 14 * row}" fill="{color}">{name}</text>')
    for x, y, color in marks:
        px, py = at(x, y)
        out.append(f'<circle cx="{px}" cy="{py}" r="3" fill="none" stroke="{color}"/>')
    out.append(f'<text x="{width / 2}" y="{height - 8}" text-anchor="middle">{x_label}{largest_x}</text>')
    out.append(f'<text x="14" y="{height / 2}" text-anchor="middle" transform="rotate(-90 14 {height / 2})">{y_label}</text>')
    return "\n".join(out) + "\n</svg>\n"


def height_of(seconds, top=2):
    return (min(max(math.log10(max(seconds, 0.01)), -2), top) + 2) / (top + 2)


def quantiles(name, results, tasks):
    lines = []
    largest = max(len(tasks), 1)
    for way in COLORS:
        right = sorted(results[task][way].seconds for task in tasks
                       if results[task][way] and results[task][way].verdict == task.expected)
        lines.append(([(i / largest, height_of(s)) for i, s in enumerate(right)], COLORS[way]))
    return plot(f"{name}: time of the n-th fastest right answer (orange by itself, blue transformed)", "n, of ",
                "time", [], lines, str(largest))


def scatter(name, results, tasks):
    marks = [(height_of(results[t]["by itself"].seconds), height_of(results[t]["transformed"].seconds), "#1d4ed8")
             for t in tasks if results[t]["by itself"]]
    return plot(f"{name}: each task", "time by itself (0.01 s to 100 s)", "time transformed", marks,
                [([(0, 0), (1, 1)], "#999")], "")


def table(results, properties):
    """Yields a table of verdicts per property, for the built-in check and for the transformed program."""
    yield "| property | tasks | | right true | right false | wrong true | wrong false | unknown | time |"
    yield "|---|---:|---|---:|---:|---:|---:|---:|---:|"
    for property in properties:
        chosen = [task for task in results if task.property == property]
        for way in COLORS if chosen else ():
            given = [(task, results[task][way]) for task in chosen if results[task][way]]
            start = f"| {property} | {len(chosen)} " if way == "by itself" else "| | "
            if not given:
                yield start + f"| {way} | has no such check | | | | | |"
                continue
            count = collections.Counter((r.verdict, r.verdict == task.expected) for task, r in given)
            yield (start + f"| {way} | {count['true', True]} | {count['false', True]} | {count['true', False]} | "
                   f"{count['false', False]} | {count['unknown', False]} | {sum(r.seconds for _, r in given):.0f} s |")


def main():
    parser = harness.parser(__doc__)
    parser.add_argument("--timelimit", type=int, default=10, help="seconds for each run")
    parser.add_argument("--property", action="append", help=f"only these ({', '.join(PROPERTIES)})")
    parser.add_argument("--engine", action="append", help="only these (cbmc, frama-c)")
    parser.add_argument("--validator", type=pathlib.Path, help="bin/cpachecker of a CPAchecker")
    parser.add_argument("--validator-limit", type=int, default=90, help="CPU seconds per validator run (90, as in SV-COMP for violations)")
    parser.add_argument("-n", type=int, default=10, help="witnesses of each property and verdict (10)")
    parser.add_argument("--seed", type=int, default=1, help="seed for sampling the witnesses (1)")
    parser.add_argument("-o", type=pathlib.Path, default=pathlib.Path("evaluation"))
    parser.add_argument("-j", type=int, default=1)
    parser.add_argument("paths", nargs="*", type=pathlib.Path)
    args = parser.parse_args()
    tools = harness.Tools(args.build)
    properties = args.property or (list(witnesses.SPECIFICATIONS) if args.validator else PROPERTIES)
    tasks = list(tasks_of(args.paths or [harness.ROOT / "test/cases"], properties))
    if args.validator:
        return witnesses.measure(tasks, properties, tools, args)
    engines = {}
    for name, word, itself in (("cbmc", "TRANSVER_CBMC", cbmc_itself), ("frama-c", "TRANSVER_FRAMA_C", frama_c_itself)):
        if args.engine and name not in args.engine:
            continue
        path = os.environ.get(word) or shutil.which(name)
        if name == "cbmc" and not path:
            done = subprocess.run([harness.ROOT / "utils/get-engines"], stdout=subprocess.PIPE, text=True)
            path = done.stdout.strip() if done.returncode == 0 else None
        if path:
            engines[name] = (path, itself)
        else:
            print(f"evaluate: {name} is not here", file=sys.stderr)
    args.o.mkdir(parents=True, exist_ok=True)
    lines = [f"{len(tasks)} tasks, {args.timelimit} s for each run. *Wrong* is a verdict that is not the expected one.", ""]
    for name, (path, itself) in engines.items():
        def both(task):
            with tempfile.TemporaryDirectory() as folder:
                return {"by itself": itself(task, path, args.timelimit, pathlib.Path(folder)),
                        "transformed": transformed(name)(task, tools, args.timelimit)}
        with concurrent.futures.ThreadPoolExecutor(args.j) as pool:
            results = dict(zip(tasks, pool.map(both, tasks)))
        lines += [f"## {name}", "", *table(results, properties), ""]
        comparable = [task for task in tasks if results[task]["by itself"]]
        for kind, draw in (("quantile", quantiles), ("scatter", scatter)):
            (args.o / f"{name}-{kind}.svg").write_text(draw(name, results, comparable))
            lines.append(f"![{kind} plot of {name}]({name}-{kind}.svg)")
        lines += ["", "Where the verdicts differ:", ""]
        for task in comparable:
            a, b = results[task]["by itself"], results[task]["transformed"]
            if a.verdict != b.verdict:
                lines.append(f"- `{task.name}`, expected {task.expected}: {a.verdict} by itself, {b.verdict} transformed")
        lines.append("")
    (args.o / "evaluation.md").write_text("\n".join(lines))
    print(args.o / "evaluation.md")
