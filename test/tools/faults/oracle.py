"""Finds the faults of programs by executing them under sanitizers and the hang monitor. No prover is involved."""

import dataclasses
import itertools
import pathlib
import re
import threading

import harness
import provers

VALUES = [0, 1, 2, 3, 4, 5, 6, 7, 8, -1, -2, -3, 31, 32, 127, 128, -128, 255, 256, 32767, -32768, 65535,
          2**31 - 2, 2**31 - 1, -2**31, 1 - 2**31, 2**32 - 1, 2**63 - 1, -2**63]
# Small pairs come first, so that a fault is shown with the simplest input.
PAIRS = sorted(itertools.product(VALUES, repeat=2), key=lambda pair: max(map(abs, pair)))
SANITIZERS = {"address": provers.ADDRESS + ",null,shift-base", "memory": "memory", "thread": "thread"}
REPORTS = [("reach_error is called", "unreach-call"), ("ThreadSanitizer: data race", "data-race"),
           ("(load of|store to|within) null pointer", "null-dereference"), ("left shift of", "no-overflow"),
           # If `c <<= 31` overflows int, the sanitizer blames the amount, for the width of c.
           (r"shift exponent ([12]?\d|3[01]) is too large", "no-overflow"),
           *provers.REPORTS]
MARKER = re.compile(r"\b(PROBE|PAUSE|INCREMENT)\((.*?)\)(?=;)")
PRELUDE = """void runner_probe(int, long long), runner_pause(void);
#define RUNNER_PROBE(index, e) (__builtin_classify_type(e) == 1 ? \\
  runner_probe(index, __builtin_choose_expr(__builtin_classify_type(e) == 1, (e), 0)) : (void)0)
"""
# What the markers become: {0} is the operand, and {1} the number of a probe.
FOR_PROVERS = {"PROBE": "(void)({0})", "PAUSE": "(void)0", "INCREMENT": "({0})++"}
FOR_EXECUTION = {"PROBE": "RUNNER_PROBE({1}, {0})", "PAUSE": "({0}) ? runner_pause() : (void)0",
                 "INCREMENT": "({{ int runner_old = {0}; runner_pause(); {0} = runner_old + 1; }})"}
FOR_SAVING = {"PROBE": "(void)({0})", "PAUSE": "PAUSE({0})", "INCREMENT": "INCREMENT({0})"}


def expand(text, formats=FOR_PROVERS):
    indices = itertools.count()
    return MARKER.sub(lambda match: formats[match[1]].format(match[2], next(indices) if match[1] == "PROBE" else None), text)


@dataclasses.dataclass
class Observation:
    """What the executions of one program have shown. An input is a pair of numbers."""
    violated: str = None  # A property, or "crash" if the failure belongs to none.
    failing: tuple = None
    unfinished: tuple = None  # An input on which the program ran for too long.
    extremes: list = dataclasses.field(default_factory=list)  # (probe, value, input, -1 for least or 1 for greatest)


class Oracle:
    def __init__(self, tools, shared):
        self.tools, self.shared, self.lock = tools, shared, threading.Lock()

    def runner(self, flags):
        flags = [flag for flag in flags if flag in ("-m32", "-fsanitize=memory")]
        path = self.shared / ("runner" + "".join(flags) + ".o")
        with self.lock:
            if not path.exists():
                harness.must([self.tools.clang, "-c", "-O1", *flags, pathlib.Path(__file__).with_name("runner.c"), "-o", path])
        return path

    def build(self, compiler, texts, flags, folder, max_blocks):
        """Builds one executable from programs that define `test`, or from one that defines `main`."""
        source, program = folder / "executed.c", folder / "executed"
        texts = [expand(text, FOR_EXECUTION) for text in texts]
        if re.search(r"\bmain\s*\(", texts[0]):
            texts = ["#define main runner_main\n" + texts[0] + "\nstatic void test_0(long long a, long long b) "
                     '{ ((void (*)(int, char **))main)(1, (char *[]){(char[]){"a"}, 0}); }\n']
        else:
            texts = [re.sub(r"\b(g_\w+|test)\b", rf"\1_{index}", text) for index, text in enumerate(texts)]
        table = "".join(f"test_{index}, " for index in range(len(texts)))
        source.write_text(PRELUDE + "".join(texts) + f"const long runner_max_blocks = {max_blocks};\n"
                          f"void (*const runner_programs[])(long long, long long) = {{{table}0}};\n", encoding="utf-8")
        built = harness.run([*compiler, "-w", *flags, source, self.runner(flags), "-lm", "-o", program])
        if built is None or built.status:
            raise harness.Skip("does not compile: " + (built.err[:300] if built else "timeout"))
        return program

    def sanitize(self, texts, flags, sanitizer, folder, max_blocks):
        flags = [*flags, f"-fsanitize={SANITIZERS[sanitizer]}", "-fno-sanitize-recover=all"]
        if "-fwrapv" in flags:
            flags.append("-fno-sanitize=signed-integer-overflow,shift-base")
        if sanitizer != "thread":
            flags.append("-fsanitize-coverage=trace-pc,no-prune")
        if sanitizer == "address" and "-m32" not in flags:
            flags += provers.link_flags(self.tools.clang)
        return self.build([self.tools.clang], texts, flags, folder, max_blocks)

    @staticmethod
    def observe(program, pairs, finds_leaks, seconds=300):
        """Returns an Observation for each program in an executable from sanitize()."""
        done = provers.run_sandboxed(program, seconds, arguments=itertools.chain(*pairs))
        if done is None or "\n@end " not in done.err:
            raise harness.Skip("does not run")
        pair_at = lambda index: pairs[int(index) // 2] if 0 < int(index) < 2 * len(pairs) else None
        observations = []
        for log, failing, unfinished, leak in re.findall(r"(.*?)\n@end (\d+) (\d+) (\d+)", done.err, re.S):
            seen = Observation(unfinished=pair_at(unfinished))
            if int(failing):
                seen.violated = next((name for pattern, name in REPORTS if re.search(pattern, log)), "crash")
                seen.failing = pair_at(failing)
            elif int(leak) and finds_leaks:
                seen.violated, seen.failing = "valid-memtrack", pair_at(leak)
            for probe, least, first, greatest, second in map(str.split, re.findall(r"^@probe (.*)", log, re.M)):
                seen.extremes += [(int(probe), int(least), pair_at(first), -1),
                                  (int(probe), int(greatest), pair_at(second), 1)]
            observations.append(seen)
        return observations

    def hangs(self, texts, pairs, flags, folder):
        """Tells for each program whether the hang monitor reports an infinite loop on its pair. A slow machine misses some."""
        if "-m32" in flags or not texts:
            return [False] * len(texts)
        compiler = [self.tools.transver.with_name("transver-cc"), "--property", "termination"]
        program = self.build(compiler, [expand(text) for text in texts], flags, folder, 0)
        done = provers.run_sandboxed(program, 300, arguments=itertools.chain(*pairs), needs=self.tools.plugin.parent)
        if done is None:
            raise harness.Skip("does not run")
        return ["ERROR: TransVer: infinite" in log for log in done.err.split("\n@end ")[:len(texts)]]
