# SPDX-License-Identifier: Apache-2.0
"""Repeats the papers' main comparison under BenchExec.

usage: measure papers [OPTION]... (FILE.set | FILE.yml | FOLDER)... [-- BENCHEXEC-OPTION...]

Draws N of the given SV-COMP tasks for each of termination, no-overflow and memory-cleanup. CBMC and CPAchecker check
each with their own analysis, and with their reachability analysis on the output of `transver tasks` (the papers'
suffix -R). `transver check` checks it too. All answers are compared with the original task's expected verdict.

The output directory receives comparison.md with the tables, a quantile plot per property, and BenchExec's results.
Repeating the command keeps the finished columns, so it resumes an interrupted run or adds a verifier.
"""
import collections
import json
import os
import pathlib
import random
import shutil
import subprocess
import sys
from xml.etree import ElementTree

import evaluate
import harness

FORMULAS = {"termination": "F end", "no-overflow": "G ! overflow", "memory-cleanup": "G valid-memcleanup"}
COLORS = ["#f59e0b", "#c2410c", "#1d4ed8", "#86c98a", "#15803d"]

# `profile` is the dialect of the transformed tasks, or None for the original tasks.
Column = collections.namedtuple("Column", "name module directory options profile")


def definitions(paths):
    """Yields the task definitions that the sets, directories and files denote."""
    for path in paths:
        if not path.exists():
            raise harness.Fail(f"'{path}' does not exist")
        if path.suffix == ".set":
            for pattern in filter(None, (line.partition("#")[0].strip() for line in path.read_text().splitlines())):
                yield from path.parent.glob(pattern)
        else:
            yield from path.rglob("*.yml") if path.is_dir() else [path]


def write_tasks(tasks, property, folder):
    """Writes the tasks as 0.yml, 1.yml and so on, because their names may reveal their verdicts."""
    (folder / "tasks").mkdir(parents=True)
    (folder / "tasks" / f"{property}.prp").write_text(f"CHECK( init(main()), LTL({FORMULAS[property]}) )\n")
    for number, task in enumerate(tasks):
        shutil.copy(task.file, folder / f"tasks/{number}{task.file.suffix}")
        (folder / f"tasks/{number}.yml").write_text(
            f"format_version: '2.0'\ninput_files: {number}{task.file.suffix}\n"
            f"properties:\n  - property_file: {property}.prp\n    expected_verdict: {task.expected}\n"
            f"options:\n  language: C\n  data_model: {'ILP32' if task.is32 else 'LP64'}\n")


def read_results(column, folder):
    """Returns the results by task number, or None if BenchExec has not finished the column."""
    for file in folder.glob(f"results/{column.name}.*.xml"):
        root = ElementTree.parse(file).getroot()
        if root.get("error"):
            continue
        results = {}
        for run in root.iter("run"):
            values = {each.get("title"): each.get("value") for each in run.iter("column")}
            number = int(os.path.basename(run.get("name")).partition(".")[0])
            results[number] = evaluate.Result(values["status"].partition("(")[0], float(values.get("cputime", "0s")[:-1]))
        return results
    return None


def run_column(column, property, folder, tools, options):
    """Runs BenchExec and returns the results. A task that cannot be transformed has none."""
    tasks, specification = "tasks", f"tasks/{property}.prp"
    if column.profile:
        tasks, specification = f"{column.name}/tasks", f"{column.name}/unreach-call.prp"
        subprocess.run([tools.transver, "tasks", "--profile", column.profile, "tasks", "-o", column.name], cwd=folder)
        if not any(folder.glob(tasks + "/*.yml")):
            return {}
    root = ElementTree.Element("benchmark", tool=column.module)
    for option in column.options:
        ElementTree.SubElement(root, "option", name=option)
    ElementTree.SubElement(root, "rundefinition")
    ElementTree.SubElement(root, "propertyfile").text = specification
    ElementTree.SubElement(ElementTree.SubElement(root, "tasks"), "include").text = tasks + "/*.yml"
    ElementTree.ElementTree(root).write(folder / f"{column.name}.xml")
    subprocess.run(["benchexec", f"{column.name}.xml", "--tool-directory", column.directory, "--no-compress-results", *options],
                   cwd=folder)
    results = read_results(column, folder)
    if results is None:
        raise harness.Fail(f"BenchExec did not finish '{folder / column.name}.xml'")
    return results


def table(tasks, results):
    """Yields the lines of a table of verdicts, and of a list of the wrong ones."""
    yield "| | correct | proofs | alarms | wrong proofs | wrong alarms | undecided |"
    yield "|---|---:|---:|---:|---:|---:|---:|"
    safe = sum(task.expected == "true" for task in tasks)
    yield f"| tasks | {len(tasks)} | {safe} | {len(tasks) - safe} | | | |"
    for name, runs in results.items():
        count = collections.Counter((run.verdict, run.verdict == tasks[number].expected) for number, run in runs.items())
        cells = [count[verdict, correct] for correct in (True, False) for verdict in ("true", "false")]
        yield f"| {name} | {sum(cells[:2])} | {' | '.join(map(str, cells))} | {len(tasks) - sum(cells)} |"
    yield ""
    for name, runs in results.items():
        for number, run in sorted(runs.items()):
            if {run.verdict, tasks[number].expected} == {"true", "false"}:
                yield f"- {name} wrongly answers {run.verdict} for task {number}, `{tasks[number].name}`"


def quantile_plot(property, tasks, results):
    lines = []
    for runs, color in zip(results.values(), COLORS):
        times = sorted(run.seconds for number, run in runs.items() if run.verdict == tasks[number].expected)
        lines.append(([(n / len(tasks), evaluate.height_of(time, top=3)) for n, time in enumerate(times, 1)], color))
    ends = [(*points[-1], color) for points, color in lines if points]
    return evaluate.plot(property, "n-th fastest correct result, from 0 to ", "CPU time", ends, lines, len(tasks), top=3,
                         legend=[(f"{name} ({len(points)})", color) for name, (points, color) in zip(results, lines)])


def find_columns(args, tools):
    """Returns the columns for the installed verifiers, and sets the environment variables that they need."""
    if not shutil.which("benchexec"):
        raise harness.Fail("cannot find benchexec; run 'pip install benchexec'")
    os.environ["PYTHONPATH"] = os.pathsep.join(filter(None, [str(harness.ROOT / "utils/packaging/benchexec"), os.getenv("PYTHONPATH")]))
    # BenchExec's container has another home directory.
    os.environ["TRANSVER_CBMC"] = os.path.abspath(
        os.getenv("TRANSVER_CBMC") or harness.must([harness.ROOT / "utils/get-engines"]).out.strip())
    wrapper = harness.ROOT / "test/dev/measuring/bin"
    columns = [Column("CBMC", "cbmc", wrapper, [], None), Column("CBMC-R", "cbmc", wrapper, [], "cbmc"),
               Column("TransVer", "toolinfo.transver", tools.transver.parents[1], ["--no-witness"], None)]
    if not args.cpachecker:
        print("measure papers: skipping CPAchecker; see --cpachecker", file=sys.stderr)
        return columns
    if not os.path.isfile(args.cpachecker):
        raise harness.Fail(f"'{args.cpachecker}' is not a file")
    # Without a configuration, CPAchecker selects its analysis by the property.
    cpachecker = "cpachecker", pathlib.Path(args.cpachecker).resolve().parents[1], ["--benchmark", "--heap", "10000M"]
    return [*columns, Column("CPAchecker", *cpachecker, None), Column("CPAchecker-R", *cpachecker, "cpachecker")]


def main():
    parser = harness.parser(__doc__)
    parser.add_argument("-n", type=int, default=100, help="tasks for each property (100)")
    parser.add_argument("--seed", type=int, default=1, help="seed for drawing the tasks (1)")
    parser.add_argument("--timelimit", type=int, default=900, help="CPU seconds for each run (900, as in the papers)")
    parser.add_argument("--property", action="append", choices=FORMULAS, help="only these")
    parser.add_argument("--column", action="append", help="only these, such as CBMC-R")
    parser.add_argument("--cpachecker", default=os.getenv("TRANSVER_CPACHECKER") or shutil.which("cpachecker"),
                        help="bin/cpachecker of a CPAchecker")
    parser.add_argument("-o", type=pathlib.Path, default=pathlib.Path("comparison"), help="the output directory (comparison)")
    parser.add_argument("paths", nargs="+", type=pathlib.Path)
    end = sys.argv.index("--") if "--" in sys.argv else len(sys.argv)
    args = parser.parse_args(sys.argv[1:end])
    options = ["--timelimit", f"{args.timelimit}s", "--memorylimit", "15GB", "--limitCores", "2", *sys.argv[end + 1:]]
    tools = harness.Tools(args.build)
    columns = find_columns(args, tools)
    if unknown := set(args.column or []) - {column.name for column in columns}:
        raise harness.Fail(f"no column '{unknown.pop()}'; there are {', '.join(column.name for column in columns)}")
    columns = [column for column in columns if not args.column or column.name in args.column]
    candidates = collections.defaultdict(list)
    for task in evaluate.tasks_of(sorted(set(definitions(args.paths))), args.property or FORMULAS):
        candidates[task.property].append(task)
    if not candidates:
        raise harness.Fail("no task has an expected verdict for these properties")

    lines = [f"Seed {args.seed}; BenchExec's options: `{' '.join(options)}`. The times of -R exclude the transformation."]
    for property, tasks in sorted(candidates.items()):
        tasks = random.Random(args.seed).sample(tasks, min(args.n, len(tasks)))
        folder = args.o / property
        stamp = folder / "settings.json"
        settings = json.dumps({"timelimit": args.timelimit, "tasks": [str(task.file.resolve()) for task in tasks]}, indent=1)
        if not folder.exists():
            write_tasks(tasks, property, folder)
            stamp.write_text(settings)
        elif not stamp.exists() or stamp.read_text() != settings:
            raise harness.Fail(f"'{folder}' holds another experiment; specify a new directory with -o")
        results = {column.name: read_results(column, folder) or run_column(column, property, folder, tools, options)
                   for column in columns}
        (args.o / f"{property}-quantile.svg").write_text(quantile_plot(property, tasks, results))
        lines += ["", f"### {property}", "", f"![quantile plot for {property}]({property}-quantile.svg)", "", *table(tasks, results)]
    (args.o / "comparison.md").write_text("\n".join(lines) + "\n")
    print(args.o / "comparison.md")
