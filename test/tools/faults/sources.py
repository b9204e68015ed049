"""Makes pairs of programs: one that an execution shows to be faulty, and a nearly equal one without a known fault."""

import dataclasses
import itertools

import harness
from . import mutation, oracle

SEQUENTIAL = ["none", "shapes", "cbmc", "invariants", "ranking", "slice", "explore", "states", "preconditions"]
PROVERS = SEQUENTIAL + ["sequentialize"]
FLAGS = {"-fwrapv": 0.35, "-funsigned-char": 0.2, "-m32": 0.2, "-fshort-enums": 0.05}
SCHEDULES = [(0, 0), (0, 1), (1, 0), (1, 1)]  # The inputs of a program with threads select its pauses.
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


def plant(text, probe, value, step):
    """Returns the program with an error where the operand of one probe has the value, or one beyond it in the direction `step`."""
    literal = "(-9223372036854775807LL - 1)" if value == -2**63 else f"{value}LL"
    indices = itertools.count()
    return "void reach_error();\n" + oracle.MARKER.sub(
        lambda match: f"(long long)({match[2]}) {'<=' if step < 0 else '>='} {literal} ? reach_error() : (void)0"
        if match[1] == "PROBE" and next(indices) == probe else match[0], text)


def planted(text, extremes, count, draw, neighbors=()):
    """Yields errors at the extreme values of probes. The correct program tests for the next value beyond.

    `neighbors` has the texts and extremes of similar programs. Those that reach this next value are faulty too."""
    for probe, value, failing, step in draw.sample(list(extremes), min(count, len(extremes))):
        if not -2**63 <= value + step < 2**63:
            continue
        correct = plant(text, probe, value + step, step)
        yield correct, plant(text, probe, value, step), "unreach-call", failing
        for other, reached in neighbors:
            yield from ((correct, plant(other, probe, value + step, step), "unreach-call", each[2]) for each in reached
                        if each[0] == probe and each[3] == step and (each[1] - value) * step > 0)


def explore(template, judge, flags, draw, folder):
    """Executes random variants, and then the neighbors of some that run cleanly. Returns {variant: Observation}."""
    inputs = SCHEDULES if "pthread_create" in template.text else oracle.PAIRS
    if template.may_hang:
        inputs = [pair for pair in inputs if -1 <= pair[1] <= 3]
    seen, variants = {}, [template.choose(draw) for _ in range(16)]
    for _ in range(2):
        variants = [each for each in dict.fromkeys(variants) if each not in seen]
        if not variants:
            break
        try:
            program = judge.sanitize([template.render(each) for each in variants], flags, template.sanitizer, folder,
                                     max_blocks=20_000 if template.may_hang else 5_000)
        except harness.Skip as why:
            raise harness.Fail(f"the template {template.name} {why}")
        seen.update(zip(variants, judge.observe(program, inputs, finds_leaks=inputs is not SCHEDULES and template.sanitizer == "address")))
        best = sorted(seen, key=lambda each: (bool(seen[each].violated), template.may_hang and bool(seen[each].unfinished)))
        neighbors = [template.neighbors(each, draw) for each in best[:6]]
        variants = [each for group in neighbors for each in draw.sample(group, min(20, len(group)))][:64]
    return seen


def from_template(template, judge, allowed, draw, folder):
    """Pairs variants that run cleanly with their faulty neighbors, and with planted errors."""
    template = template.derive(draw)
    flags = choose_flags(draw, allowed - ({"-m32"} if template.sanitizer != "address" or template.may_hang else set()))
    seen = explore(template, judge, flags, draw, folder)
    texts = {each: template.render(each) for each in seen}
    # A leak does not end an execution.
    clean = [each for each in seen if seen[each].violated in (None, "valid-memtrack")]
    edges = [(good, bad) for good in clean for bad in seen if sum(x != y for x, y in zip(good, bad)) == 1]
    found = [(texts[good], texts[bad], seen[bad].violated, seen[bad].failing) for good, bad in edges
             if seen[bad].violated not in (*UNUSABLE, seen[good].violated)]
    for each in clean:
        neighbors = [(texts[other], seen[other].extremes) for good, other in edges if good == each and other in clean]
        found += planted(texts[each], seen[each].extremes, 2 + len(neighbors) // 2, draw, neighbors)
    if template.may_hang:
        # Without a sanitizer, an execution continues after an overflow.
        suspect = {each: run.failing if run.violated == "no-overflow" else run.unfinished for each, run in seen.items()}
        edges = [(good, bad) for good, bad in edges if suspect[bad] not in (None, suspect[good])]
        asked = list(dict.fromkeys(bad for _, bad in edges))[:12]
        hangs = dict(zip(asked, judge.hangs([texts[each] for each in asked], [suspect[each] for each in asked], flags, folder)))
        found += [(texts[good], texts[bad], "termination", suspect[bad]) for good, bad in edges if hangs.get(bad)]
    return [Pair(*each, flags, template.provers or tuple(SEQUENTIAL), template.sanitizer) for each in found]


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
                if run.unfinished and not original.unfinished and judge.hangs([mutant], [run.unfinished], flags, folder)[0]:
                    run.violated, run.failing = "termination", run.unfinished
                if run.violated not in UNUSABLE:
                    found.append((text, mutant, run.violated, run.failing))
                    break
        except harness.Skip:
            continue
    provers = tuple(prover for prover in SEQUENTIAL if prover != "preconditions")
    return [Pair(*each, flags, provers, has_main=True) for each in found]
