"""The part `monitors` of `measure bench`: real programs with monitors and with sanitizers."""
import concurrent.futures
import os

import harness

# The name of each build, and its sanitizer or property.
BUILDS = {"plain": [], "UBSan": ["-fsanitize=signed-integer-overflow"], "no-overflow": ["--property=no-overflow"],
          "ASan": ["-fsanitize=address"], "memory-safety": ["--property=memory-safety"]}
RATIOS = (("no-overflow", "plain"), ("no-overflow", "UBSan"), ("memory-safety", "ASan"))


def workloads():
    """Returns, by name, the arguments for the compiler and for the program."""
    zlib, lua, sqlite, tests = map(harness.real_program, ("zlib", "lua", "sqlite", "sqlite3"))
    ours = harness.ROOT / "utils/real-programs"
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


def compare(tools, args, folder, in_turn):
    """Returns the head and the rows of a table. `in_turn` measures a list of commands."""
    print("### Monitors and sanitizers at -O2\n")
    rows = []
    for title, (sources, arguments) in workloads().items():
        with concurrent.futures.ThreadPoolExecutor(len(os.sched_getaffinity(0))) as pool:
            programs = list(pool.map(lambda name: build(tools, name, sources, folder / f"{title}-{name}"), BUILDS))
        measured = in_turn([[program, *arguments] for program in programs], args.runs)
        seconds = {name: time for name, (time, _) in zip(BUILDS, measured)}
        rows.append([title, *(f"{time:.2f} s" for time in seconds.values()),
                     *(f"{seconds[ours] / seconds[other]:.2f}" for ours, other in RATIOS)])
    return ["program", *BUILDS, *(f"{ours} to {other}" for ours, other in RATIOS)], rows
