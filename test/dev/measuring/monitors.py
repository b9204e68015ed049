# SPDX-License-Identifier: Apache-2.0
"""The parts `monitors` and `termination` of `measure bench`: real programs with monitors and with sanitizers."""
import concurrent.futures
import os
import statistics
import subprocess

import harness

# The name of each build, and its sanitizer or property.
BUILDS = {"plain": [], "UBSan": ["-fsanitize=signed-integer-overflow"], "no-overflow": ["--property=no-overflow"],
          "ASan": ["-fsanitize=address"], "memory-safety": ["--property=memory-safety"]}
GROUPS = (("plain", "UBSan", "no-overflow"), ("ASan", "memory-safety"))
RATIOS = (("no-overflow", "plain"), ("no-overflow", "UBSan"), ("memory-safety", "ASan"))


def workloads():
    """Returns, by name, the arguments for the compiler and for the program."""
    zlib, lua, sqlite, tests = map(harness.real_program, ("zlib", "lua", "sqlite", "sqlite3"))
    ours = harness.ROOT / "test/dev/real-programs"
    return {
        "zlib": ([f"-I{zlib}", *sorted(zlib.glob("[!g]*.c")), ours / "roundtrip.c"], [sqlite / "sqlite3.c"]),
        "Lua": (["-DLUA_USE_POSIX", *sorted(file for file in lua.glob("src/*.c") if file.name != "luac.c")],
                [ours / "workload.lua"]),
        "SQLite": (["-DSQLITE_THREADSAFE=0", "-DSQLITE_OMIT_LOAD_EXTENSION", f"-I{sqlite}", sqlite / "sqlite3.c",
                    tests / "test/speedtest1.c"], ["--size", "25", ":memory:"]),
    }


def build(tools, name, sources, program):
    flags = BUILDS[name]
    compiler = tools.transver.with_name("transver-cc") if f"--property={name}" in flags else tools.clang
    harness.must([compiler, *flags, "-O2", "-w", *sources, "-lm", "-o", program], 1800)
    return program


def cpu(usage):
    return usage.ru_utime + usage.ru_stime


def together(commands):
    """Returns the resource usage of each command. They share one core, so changes in its speed affect all alike."""
    core = min(os.sched_getaffinity(0))
    processes = [subprocess.Popen(command, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL,
                                  preexec_fn=lambda: os.sched_setaffinity(0, {core})) for command in commands]
    usages = []
    for process in processes:
        _, status, usage = os.wait4(process.pid, 0)
        process.returncode = os.waitstatus_to_exitcode(status)
        if process.returncode:
            raise harness.Fail(f"exit status {process.returncode}: {process.args[0]}")
        usages.append(usage)
    return usages


def compare(tools, args, folder):
    """Returns the head and the rows of a table."""
    print("### Monitors and sanitizers at -O2\n")
    rows = []
    for title, (sources, arguments) in workloads().items():
        with concurrent.futures.ThreadPoolExecutor(len(os.sched_getaffinity(0))) as pool:
            built = {name: pool.submit(build, tools, name, sources, folder / f"{title}-{name}") for name in BUILDS}
        runs = [{} for _ in range(args.runs)]
        for run in runs:
            for group in GROUPS:
                run.update(zip(group, map(cpu, together([[built[name].result(), *arguments] for name in group]))))
        rows.append([title, *(f"{statistics.median(run[name] for run in runs):.2f} s" for name in BUILDS),
                     *(f"{statistics.median(run[ours] / run[other] for run in runs):.2f}" for ours, other in RATIOS)])
    return ["program", *BUILDS, *(f"{ours} to {other}" for ours, other in RATIOS)], rows


def hang_detector(tools, args, folder):
    """Yields each workload with its ratios of build time, run time and peak memory. They include the analyzer."""
    compilers = {folder / "plain": [tools.clang],
                 folder / "monitored": [tools.transver.with_name("transver-cc"), "--property=termination"]}
    programs = workloads()
    programs["zlib under libFuzzer"] = (
        ["-fsanitize=fuzzer", *programs["zlib"][0][:-1], harness.ROOT / "test/dev/real-programs/fuzz-inflate.c"],
        ["-seed=1", "-runs=20000"])
    for title, (sources, arguments) in programs.items():
        plain, monitored = together([[*compiler, "-O2", "-w", *sources, "-lm", "-o", program]
                                     for program, compiler in compilers.items()])
        runs = [together([[program, *arguments] for program in compilers]) for _ in range(args.runs)]
        yield (title, cpu(monitored) / cpu(plain), statistics.median(cpu(new) / cpu(old) for old, new in runs),
               statistics.median(new.ru_maxrss / old.ru_maxrss for old, new in runs))
