"""Mutation testing of the provers.

Changes one token or statement of each given program at a time. A mutant counts if a sanitizer shows that it violates a
property that some prover proves for the original. Each such prover is then asked about the mutant, alone and without
the cross-check; `true` is a wrong proof. The exit status is 1 if there is one. Programs run without input.
"""
import collections
import functools
import itertools
import pathlib
import random
import re

import harness
import provers

SWAPS = {"<": "<=", ">": ">=", "<=": "<", ">=": ">", "==": "!=", "!=": "==", "&&": "||", "||": "&&",
         "+": "-", "-": "+", "++": "--", "--": "++", "+=": "*=", "/": "*", "%": "/", ">>": "<<"}
NOT_CODE = re.compile(r'/\*.*?\*/|//[^\n]*|"(?:\\.|[^"\\])*"|\'(?:\\.|[^\'\\])*\'|^[ \t]*#[^\n]*', re.S | re.M)
NUMBER = r"(?<![\w.])(0|[1-9]\d*)(?![\w.])"
INDEX = r"\[([^\[\]\n]+)\]"
FREE = r"\b(free\s*\([^;]*\));"
# Name -> (pattern, replacement for its first group). A replacement is a format or a dictionary.
OPERATORS = {
    "operator": (r"([-+<>=!&|/%]+)", SWAPS),
    "bound": (r"(?:for|while)\s*\([^<>\n]*[^-<>]([<>])[^=<>]", SWAPS),
    "larger": (NUMBER, "({0} + 1)"),
    "smaller": (NUMBER, "({0} - 1)"),
    "next-index": (INDEX, "({0}) + 1"),
    "previous-index": (INDEX, "({0}) - 1"),
    "extreme": (r"[-+*/%=<>,(] *" + NUMBER, "2147483647"),
    "divisor": (r"[/%] *(\w+)\b(?![(\[.-])", "({0} - 1)"),
    "size": (r"alloc\s*\([^;]*(\));", " - 1)"),
    "no-statement": (r"^\s*([\w*(][^;{}\s]*\s*(?:[-+]?=|\(|\+\+|--)[^;{}\n]*);\s*$", ""),
    "no-initializer": (r"\b(?:int|long|char|size_t|unsigned|double|float)[ *]+\w+(?:\[\w+\])?(\s*=[^;,\n]+)[;,]", ""),
    "no-guard": (r"\bif\s*(\()", "(0 && "),
    "no-free": (FREE, ""),
    "free-twice": (FREE, "{0}, {0}"),
}
# A sanitizer's report may be the consequence of another fault: an invalid free() can crash, and an uninitialized pointer
# is misaligned. The proof of the reported property is wrong only if those are excluded too.
CAUSES = {"valid-deref": ["valid-free", "valid-operands"], "alignment": ["valid-deref"], "no-overflow": ["shift"]}
SANITIZERS = {"no-initializer": [provers.MEMORY], "no-statement": [provers.ADDRESS, provers.MEMORY]}


def mutants(text, draw):
    """Yields (operator, line, mutant) in random order, taking the operators in turn."""
    code = NOT_CODE.sub(lambda match: re.sub(r"[^\n]", " ", match[0]), text)
    groups = []
    for name, (pattern, new) in OPERATORS.items():
        places = [(name, new, *match.span(1)) for match in re.finditer(pattern, code, re.M)
                  if isinstance(new, str) or match[1] in new]
        groups.append(draw.sample(places, len(places)))
    draw.shuffle(groups)
    for name, new, begin, end in filter(None, itertools.chain(*itertools.zip_longest(*groups))):
        old = text[begin:end]
        yield name, text.count("\n", 0, begin) + 1, text[:begin] + (
            new.format(old) if isinstance(new, str) else new[old]) + text[end:]


def main():
    parser = harness.arguments(__doc__, 2000)
    parser.add_argument("--tries", type=int, default=12, help="mutations of each program (12)")
    parser.add_argument("--provers", default=",".join(provers.PROVERS))
    parser.add_argument("--timelimit", default="3s", help="for each prover and program (3s)")
    parser.add_argument("--run-limit", type=float, default=1, help="seconds for each execution (1)")
    parser.add_argument("paths", nargs="+", type=pathlib.Path, help="C files, or directories of them")
    args = parser.parse_args()
    tools = harness.Tools(args.build)
    faults, verdicts = [], []

    def fault_of(source, sanitizers, folder):
        try:
            return next(filter(None, (provers.observe(tools, source, each, folder, args.run_limit)
                                      for each in sanitizers)), None)
        except harness.Skip:
            return "crash"

    @functools.cache
    def provers_of(source, name):
        return [prover for prover in args.provers.split(",")
                if provers.ask(tools, source, name, prover, args.timelimit) == "true"]

    def check(source, folder):
        if len(faults) >= args.n or fault_of(source, [provers.ADDRESS], folder):
            raise harness.Skip("is not needed, or does not run cleanly")
        text = source.read_text(errors="replace")
        for operator, line, changed in itertools.islice(mutants(text, random.Random(f"{args.seed} {text}")), args.tries):
            mutant = folder / "mutant.c"
            mutant.write_text(changed)
            name = fault_of(mutant, SANITIZERS.get(operator, [provers.ADDRESS]), folder)
            # A sanitizer enlarges stack frames, so its stack overflow need not be the program's.
            if name in (None, "crash", "timeout", "stack-overflow") or not provers_of(source, name):
                continue
            faults.append(name)
            for prover in provers_of(source, name):
                verdict = provers.ask(tools, mutant, name, prover, args.timelimit)
                causes = [cause for cause in CAUSES.get(name, []) if verdict == "true" and prover in provers_of(source, cause)
                          and provers.ask(tools, mutant, cause, prover, args.timelimit) != "true"]
                if causes:
                    verdict = "other"
                    print(f"review: {source}:{line}: '{operator}': {prover} proves {name}, but not {causes[0]}", flush=True)
                verdicts.append((prover, verdict))
                if verdict == "true":
                    raise harness.Fail(f"{prover} proves {name} for the mutant '{operator}' in line {line}")

    sources = harness.c_files(args.paths)
    status = harness.check_all(random.Random(args.seed).sample(sources, len(sources)), check, args)
    print(f"{len(faults)} faulty mutants:", ", ".join(f"{n} {name}" for name, n in collections.Counter(faults).most_common()))
    for (prover, verdict), count in sorted(collections.Counter(verdicts).items()):
        print(f"{prover:12}{verdict:9}{count}")
    return status or not faults
