# SPDX-License-Identifier: Apache-2.0
"""BenchExec's tool-info module for `transver check`.

Add the parent of this directory to PYTHONPATH and use `tool="toolinfo.transver"` in the benchmark definition
(transver.xml). BenchExec resolves a name without a dot only among its own modules.
"""
import os
import pathlib
import re

import benchexec.result as result
from benchexec.tools.sv_benchmarks_util import ILP32, LP64, get_data_model_from_task
from benchexec.tools.template import BaseTool2

VIOLATIONS = {
    "false(unreach-call)": result.RESULT_FALSE_REACH,
    "false(termination)": result.RESULT_FALSE_TERMINATION,
    "false(no-overflow)": result.RESULT_FALSE_OVERFLOW,
    "false(data-race)": result.RESULT_FALSE_DATARACE,
    "false(memory-cleanup)": result.RESULT_FALSE_MEMCLEANUP,
    "false(valid-deref)": result.RESULT_FALSE_DEREF,
    "false(valid-free)": result.RESULT_FALSE_FREE,
    "false(valid-memtrack)": result.RESULT_FALSE_MEMTRACK,
}


def witness_files(task):
    """Returns the witnesses to ask for. Formats 2.0 and 2.1 (YAML) cover neither leaks nor violations with threads."""
    formulas = pathlib.Path(task.property_file).read_text()
    if re.search("valid-memcleanup|data-race", formulas):
        return ["witness.graphml"]
    if "valid-memtrack" in formulas or any(b"pthread_create" in pathlib.Path(file).read_bytes() for file in task.input_files):
        return ["witness.graphml", "witness.yml"]
    return ["witness.yml"]


def time_limit(rlimits):
    """Returns the wall-clock seconds for the engines, or None. A tenth is reserved for the replay and the witness."""
    limits = [rlimits.walltime] if rlimits.walltime else []
    if rlimits.cputime:
        # In a long run, typically two engines remain: a verifier and a fuzzer.
        limits.append(rlimits.cputime / min(2, rlimits.cpu_cores or len(os.sched_getaffinity(0))))
    return 0.9 * min(limits) if limits else None


class Tool(BaseTool2):
    """Tool info for TransVer.

    The options are those of `transver check`. `--timelimit`, `--memlimit` and `--witness` replace the module's choices.
    The module's own option `--no-witness` asks for no witness.
    """

    REQUIRED_PATHS = ["bin", "usr"]  # in the competition archive

    def executable(self, tool_locator):
        return tool_locator.find_executable("transver", subdir="bin")

    def program_files(self, executable):
        return self._program_files_from_executable(executable, self.REQUIRED_PATHS, parent_dir=True)

    def name(self):
        return "TransVer"

    def version(self, executable):
        return self._version_from_tool(executable, line_prefix="transver ").split(" ")[0]

    def cmdline(self, executable, options, task, rlimits):
        end = options.index("--") if "--" in options else len(options)
        words = [executable, "check", *(option for option in options[:end] if option != "--no-witness")]
        if task.input_files[0].endswith(".work"):  # the file specifies the properties and the time limit
            return [*words, task.single_input_file]
        given = {option.partition("=")[0] for option in options[:end]}
        if task.property_file:
            words += ["--property", task.property_file]
            if not given & {"--witness", "--no-witness"}:
                for file in witness_files(task):
                    words += ["--witness", file]
        if "--malloc" not in given:
            words += ["--malloc", "never-fails"]
        if "--timelimit" not in given and time_limit(rlimits):
            words += ["--timelimit", f"{time_limit(rlimits):g}s"]
        if "--memlimit" not in given and rlimits.memory:
            # BenchExec kills all engines if one exceeds the limit. As for the time, assume that two remain.
            words += ["--memlimit", f"{rlimits.memory // 2 >> 20}M"]
        model = get_data_model_from_task(task, {ILP32: "-m32", LP64: "-m64"})
        return [*words, *task.input_files, "--", "-w", *([model] if model == "-m32" else []), *options[end + 1:]]

    def determine_result(self, run):
        for line in run.output:
            line = re.sub(r"^violated\(", "false(", line)  # if the property is not given as a file
            counts = re.match(r"\d+ functions?: \d+ proved, (\d+) violated, (\d+) unknown", line)
            if counts:
                line = "false()" if int(counts[1]) else "unknown" if int(counts[2]) else "true"
            if line in ("true", "proved"):
                return result.RESULT_TRUE_PROP
            if line.startswith("false("):
                part = re.search(r"^  violated formula: G (\S+)$", run.output.text, re.M)
                return VIOLATIONS.get(f"false({part[1]})" if part else line, result.RESULT_FALSE_PROP)
            if line == "unknown":
                return result.RESULT_UNKNOWN
        return result.RESULT_ERROR

    def get_value_from_output(self, output, identifier):
        """The column `engine` is the engine that decided."""
        found = re.search(r"^  (?:proved|found) by (\S+)", output.text, re.M)
        return found[1] if found and identifier == "engine" else None
