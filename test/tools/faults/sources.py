"""Makes pairs of programs: one that an execution shows to be faulty, and a nearly equal one without a known fault."""

import dataclasses
import itertools

import harness
from . import mutation, oracle

SEQUENTIAL = ["none", "shapes", "cbmc", "invariants", "ranking", "slice", "explore", "states", "preconditions"]
PROVERS = SEQUENTIAL + ["sequentialize"]
FLAGS = {"-fwrapv": 0.35, "-funsigned-char": 0.2, "-m32": 0.2, "-fshort-enums": 0.05}
# A sanitizer enlarges stack frames, so its stack overflow need not be the program's.
UNUSABLE = (None, "crash", "stack-overflow")


@dataclasses.dataclass(frozen=True)
class Pair:
    correct: str
    faulty: str
    violated: str
    failing: tuple  # The input that shows the fault.
    flags: tuple
    provers: tuple
    sanitizer: str = "address"
    has_main: bool = False


def choose_flags(draw, allowed):
    return tuple(flag for flag, chance in FLAGS.items() if draw.random() < chance and flag in allowed)


def plant(text, probe, value):
    """Returns the program with an error where the operand of one probe has the value."""
    literal = "(-9223372036854775807LL - 1)" if value == -2**63 else f"{value}LL"
    indices = itertools.count()
    return "void reach_error();\n" + oracle.MARKER.sub(
        lambda match: f"(long long)({match[2]}) == {literal} ? reach_error() : (void)0"
        if match[1] == "PROBE" and next(indices) == probe else match[0], text)


def planted(text, extremes, count, draw):
    """Yields errors at the extreme values of probes. The correct program tests for the next value beyond."""
    # A constant is both extremes.
    distinct = list({each[:2]: each for each in extremes}.values())
    for probe, value, failing, step in draw.sample(distinct, min(count, len(distinct))):
        if -2**63 <= value + step < 2**63:
            yield plant(text, probe, value + step), plant(text, probe, value), "unreach-call", failing


def from_template(template, judge, allowed, draw, folder):
    """Walks from a random variant to one that runs cleanly, and pairs that with its faulty neighbors."""
    sanitizer, may_hang = template.keys.get("sanitizer", "address"), "hangs" in template.keys
    flags = choose_flags(draw, allowed - ({"-m32"} if sanitizer != "address" or may_hang else set()))
    variant = template.choose(draw)
    for _ in range(5):
        neighbors = template.neighbors(variant, draw)
        variants = [variant] + draw.sample(neighbors, min(24, len(neighbors)))
        texts = [template.render(each) for each in variants]
        try:
            program = judge.sanitize(texts, flags, sanitizer, folder, max_blocks=200_000 if may_hang else 5_000)
        except harness.Skip as why:
            raise harness.Fail(f"a template {why}")
        seen = judge.observe(program, oracle.PAIRS[:5] if sanitizer == "thread" else oracle.PAIRS, sanitizer == "address")
        rank = lambda each: (bool(each.violated), bool(may_hang and each.unfinished and max(map(abs, each.unfinished)) < 1000))
        best = min(range(len(seen)), key=lambda index: rank(seen[index]))
        if best == 0 and not any(rank(seen[0])):
            break
        variant = variants[best] if best else template.choose(draw)
    else:
        raise harness.Skip("no variant runs cleanly")
    found = [(texts[0], text, each.violated, each.failing) for text, each in zip(texts, seen) if each.violated not in UNUSABLE]
    for text, each in [(text, each) for text, each in zip(texts, seen) if not each.violated][:3]:
        found += planted(text, each.extremes, 2, draw)
    if may_hang:
        # Without a sanitizer, an execution continues after an overflow.
        suspects = [(text, each.failing if each.violated == "no-overflow" else each.unfinished) for text, each in zip(texts, seen)]
        suspects = [each for each in suspects if each[1] and each[1] != suspects[0][1]]
        found += [(texts[0], text, "termination", pair) for text, pair in suspects[:6] if judge.hangs(text, flags, pair, folder)]
    provers = template.keys["provers"].split(",") if "provers" in template.keys else SEQUENTIAL
    return [Pair(*each, flags, tuple(provers), sanitizer) for each in found]


def from_program(text, flags, judge, draw, folder, tries=6):
    """Pairs a whole program with planted errors and with mutants."""
    inputs = [(0, 0), (1, 0), *draw.sample(oracle.PAIRS, 3)] if "__VERIFIER_nondet" in text else [(0, 0)]

    def observe(text):
        # Each input needs a new process. The C library keeps allocations of its own, so leaks are not counted.
        program = judge.sanitize([text], flags, "address", folder, max_blocks=1_000_000)
        return [judge.observe(program, [pair], finds_leaks=False, seconds=20)[0] for pair in inputs]

    probed = mutation.with_probes(text)
    runs = observe(probed)
    if any(run.violated for run in runs):
        raise harness.Skip("does not run cleanly")
    extremes = sorted((each for run in runs for each in run.extremes), key=lambda each: each[1] * each[3])
    found = list(planted(probed, {(each[0], each[3]): each for each in extremes}.values(), tries, draw))
    for mutant in itertools.islice(mutation.mutants(text, draw), tries):
        try:
            for run, original in zip(observe(mutant), runs):
                if run.unfinished and not original.unfinished and judge.hangs(mutant, flags, run.unfinished, folder):
                    run.violated, run.failing = "termination", run.unfinished
                if run.violated not in UNUSABLE:
                    found.append((text, mutant, run.violated, run.failing))
                    break
        except harness.Skip:
            continue
    provers = tuple(prover for prover in SEQUENTIAL if prover != "preconditions")
    return [Pair(*each, flags, provers, has_main=True) for each in found]
