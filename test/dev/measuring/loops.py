# SPDX-License-Identifier: Apache-2.0
"""Measures how many loops of a project are proved to terminate, and what that costs.

usage: measure loops [OPTION]... FOLDER...

Each folder has a compile_commands.json. The baselines get the units that `check` has analyzed, with their -I, -D, -U
and -std flags. LLVM's ScalarEvolution "bounds" a loop if it knows a maximal trip count. It counts the loops of the IR.
"""
import concurrent.futures
import json
import os
import pathlib
import shlex
import tempfile
import time

import harness

PASSES = "sroa,early-cse,simplifycfg,instcombine<no-verify-fixpoint>,loop-mssa(loop-rotate,licm),print<scalar-evolution>"


def timed(action):
    start = time.monotonic()
    action()
    return time.monotonic() - start


def in_parallel(action, units):
    with concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
        return list(pool.map(action, units))


def compile_unit(unit, *command):
    words = unit.get("arguments") or shlex.split(unit["command"])
    flags = [word for word in words if word.startswith(("-I", "-D", "-U", "-std"))]
    lenient = ["-Wno-implicit-function-declaration", "-Wno-int-conversion", "-Wno-incompatible-pointer-types"]
    return harness.must([*command, *flags, *lenient, unit["file"]], cwd=unit["directory"], text=False)


def time_build(units, *command):
    return timed(lambda: in_parallel(lambda unit: compile_unit(unit, *command), units))


def checked_units(folder, functions):
    """Returns the entries of the folder's compilation database that define the functions of a JSON report."""
    files = {os.path.realpath(function["file"]) for function in functions}
    return {path: unit for unit in json.loads((folder / "compile_commands.json").read_text())
            if (path := os.path.realpath(os.path.join(unit["directory"], unit["file"]))) in files}.values()


def scalar_evolution(tools, unit):
    """Returns the numbers of loops with and without a maximal trip count."""
    code = compile_unit(unit, tools.clang, "-O1", "-Xclang", "-disable-llvm-passes", "-Xclang", "-disable-lifetime-markers",
                        "-fno-finite-loops", "-emit-llvm", "-c", "-o", "-").out
    text = harness.must([pathlib.Path(tools.clang).with_name("opt"), "-disable-output", f"-passes={PASSES}",
                         "-scalar-evolution-classify-expressions=0"], stdin=None, input=code).err
    return text.count("constant max backedge-taken count is"), text.count("Unpredictable constant max")


def measure(tools, folder, work):
    """Returns counts and seconds, which can be added over projects."""
    report = pathlib.Path(work, "report.json")
    command = [tools.transver, "check", "-p", folder, "--property", "termination", "--engine", "loops", "--timelimit", "60m",
               "--cross-check", "no"]
    seconds = timed(lambda: harness.run([*command, "--json", report], None, env=dict(os.environ, XDG_CACHE_HOME=work)))
    if not report.exists():
        raise harness.Fail("no report from " + shlex.join(map(str, command)))
    functions = json.loads(report.read_text())
    verdicts = list({(loop["file"], loop["line"], loop["column"]): loop["verdict"]
                     for function in functions for loop in function.get("loops", []) if loop["kind"] == "loop"}.values())
    units = checked_units(folder, functions)
    bounded, unbounded = map(sum, zip(*in_parallel(lambda unit: scalar_evolution(tools, unit), units)))
    return dict(loops=len(verdicts), proved=sum(word.startswith("proved") for word in verdicts), conditional=verdicts.count("holds-if"),
                bounded=bounded, ir_loops=bounded + unbounded, check=seconds,
                build=time_build(units, "gcc", "-O2", "-c", "-o", os.devnull),
                parse=time_build(units, tools.clang, "-fsyntax-only"),
                plugin=time_build(units, *tools.with_plugin("diagnose-loops=unknown"), "-fsyntax-only"))


def print_row(name, row):
    shares = [f"{100 * row[part] / max(1, row[whole]):.0f} %"
              for part, whole in (("proved", "loops"), ("conditional", "loops"), ("bounded", "ir_loops"))]
    print(f"| {name} | {row['loops']:,} | {' | '.join(shares)} | {row['check'] / row['build']:.1f} | "
          f"{row['plugin'] / row['parse']:.1f} |", flush=True)


def main():
    parser = harness.parser(__doc__)
    parser.add_argument("folders", nargs="+", type=pathlib.Path)
    args = parser.parse_args()
    tools = harness.Tools(args.build)
    os.environ.pop("TRANSVER_VERIFY")
    print("| Project | Loops | Proved | Conditional | ScalarEvolution | Time / `gcc -O2` | Plugin / `-fsyntax-only` |")
    print("|---|" + "---:|" * 6)
    rows = []
    for folder in args.folders:
        with tempfile.TemporaryDirectory() as work:
            rows.append(measure(tools, folder, work))
        print_row(folder, rows[-1])
    print_row("All", {key: sum(row[key] for row in rows) for key in rows[0]})
