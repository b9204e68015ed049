# SPDX-License-Identifier: Apache-2.0
"""The part `rerun` of bench.py: a second `transver check` of an unchanged project whose functions are all decided."""
import json
import os
import re
import statistics
import subprocess
import sys
import time

UNIT = """#include <stdlib.h>
#include <string.h>
unsigned sum_N(const unsigned char *data, size_t size) {
  unsigned sum = N;
  for (size_t i = 0; i < size; i++)
    sum = sum * 31 + data[i];
  return sum;
}
size_t count_N(const char *text, char wanted) {
  size_t count = 0;
  for (; *text; text++)
    count += *text == wanted;
  return count;
}
int clamp_N(int value) { return value < 0 ? 0 : value > 100 ? 100 : value; }
int scale_N(int value) { return clamp_N(value) * 255 / 100; }
char last_N(const char *text) { return *text ? text[strlen(text) - 1] : 0; }
"""
BUG = "unsigned share(unsigned people) { return 100 / people; }\n"
PROJECTS = {"1 file, all proved": (1, ""), "8 files, all proved": (8, ""), "8 files, one bug": (8, BUG)}


def check(tools, project, cache):
    """Returns the wall time and the output of one run, without the fuzzer's speed."""
    begin = time.monotonic()
    done = subprocess.run([tools.transver, "check", "-p", "."], cwd=project, capture_output=True, text=True,
                          env=dict(os.environ, XDG_CACHE_HOME=str(cache)))
    if done.returncode not in (0, 1):
        sys.exit(f"the project is not decided:\n{done.stdout}{done.stderr}")
    return time.monotonic() - begin, re.sub(r"^fuzzed for .* executions, ", "", done.stdout, flags=re.M)


def rerun(tools, args, folder):
    print("### A second run on an unchanged project (wall time)\n")
    print("| project | first | second | ratio |\n| --- | ---: | ---: | ---: |")
    for number, (name, (units, extra)) in enumerate(PROJECTS.items()):
        project = folder / str(number)
        project.mkdir()
        for unit in range(units):
            (project / f"unit{unit}.c").write_text(UNIT.replace("N", str(unit)) + ("" if unit else extra))
        (project / "compile_commands.json").write_text(json.dumps(
            [{"directory": str(project), "file": f"unit{unit}.c", "command": f"cc -c unit{unit}.c"} for unit in range(units)]))
        times = []
        for run in range(args.runs):
            seconds, outputs = zip(*(check(tools, project, folder / f"cache{number}-{run}") for _ in range(2)))
            if outputs[0] != outputs[1]:
                sys.exit("the second run has other results:\n" + "\n".join(outputs))
            times.append(seconds)
        first, second = map(statistics.median, zip(*times))
        print(f"| {name} | {first:.2f} s | {second:.2f} s | {second / first:.3f} |", flush=True)
    print()
