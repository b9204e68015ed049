# SPDX-License-Identifier: Apache-2.0
"""Repeats the experiment of "Reducer-Based Construction of Conditional Verifiers" (ICSE 2018).

usage: measure reducers --cpachecker PATH [OPTION]... (FILE.set | FILE.yml | FOLDER)...

Draws SV-COMP tasks for unreach-call from each path in turn, until CPAchecker's predicate analysis has timed out on N of
them. Its condition yields several residual programs: one for each of our reducers, and CPAchecker's own. Plain
CBMC checks each, and libFuzzer tests those of the unsafe tasks. `identity` is the original program, so its column is
also that of each tool alone. Programs that are equal byte for byte share one run.

The output directory keeps the conditions, the programs and the results. Repeating the command resumes an interrupted
run. Exits with status 1 if a verdict is wrong, or if one of our reducers fails.
"""
import concurrent.futures
import contextlib
import hashlib
import json
import os
import pathlib
import re
import resource
import shutil
import time

import chains
import harness

PROPERTY = "CHECK( init(main()), LTL(G ! call(reach_error())) )\n"
THEIRS = "CPAchecker"  # the column of CPAchecker's own reducer
ERROR_FUNCTION = '\nvoid reach_error() { __assert_fail("0", "", 0, "reach_error"); }\n'


def remembered(file, compute):
    """Returns compute(), or what an earlier call has stored in the file."""
    if not file.exists():
        file.with_suffix(".new").write_text(json.dumps(compute()))
        file.with_suffix(".new").rename(file)
    return json.loads(file.read_text())


class Experiment:
    """The runs on one task."""

    def __init__(self, args, task):
        self.args, self.task, self.transver = args, task, harness.Tools(args.build).transver
        # The name of a task may reveal its verdict, so the tools do not get it.
        self.folder = args.o / hashlib.sha256(task.file.read_bytes()).hexdigest()[:12]
        self.folder.mkdir(parents=True, exist_ok=True)
        self.program = shutil.copy(task.file, self.folder / f"task{task.file.suffix}")
        self.condition = self.folder / "AssumptionAutomaton.txt"
        # CPAchecker's residual programs nest thousands of blocks. For these, main() also raises the stack limit.
        self.target = ["--", "-w", "-fbracket-depth=100000", *["-m32"] * task.is32]

    def run(self, command, grace=0, **options):
        """Runs the command. Its process group is killed `grace` seconds after the time limit."""
        return harness.run(["timeout", "-s", "KILL", self.args.seconds + grace, *command], timeout=None, **options)

    def cpachecker(self, configuration, *settings):
        """Runs a configuration that comes with CPAchecker, and returns its output."""
        config = self.args.cpachecker.resolve().parents[1] / "config"
        settings = [f"limits.time.cpu={self.args.seconds}s", "cpa.arg.export=false", "report.export=false", *settings]
        done = self.run([self.args.cpachecker, "--config", config / configuration, "--32" if self.task.is32 else "--64",
                         "--spec", config / "specification/sv-comp-reachability.spc", "--heap", "6000M", "--stack", "100M",
                         "--disable-java-assertions", "--output-path", self.folder,
                         *(word for setting in settings for word in ("--option", setting)), self.program], grace=60)
        (self.folder / f"{pathlib.Path(configuration).stem}.log").write_text(done.out + done.err)
        return done.out + done.err

    def first_verifier(self):
        """Returns "finished", "unfinished" (it has run out of time, and there is a condition) or "failed"."""
        def analyze():
            output = self.cpachecker("components/predicateAnalysis-generate-cmc-condition.properties",
                                     "cpa.predicate.enableMemoryAssignmentFunctions=true")
            text = self.condition.read_text(errors="replace") if self.condition.exists() else ""
            # With this configuration, TRUE means only that the condition describes what is left.
            if "Verification result: FALSE" in output or "\nINITIAL STATE __TRUE;" in text:
                return "finished"
            # CPAchecker also writes a condition if it stops at unsupported code.
            has_timed_out = re.search(r"CPU-time limit of \d+s has elapsed", output)
            return "unfinished" if has_timed_out and text.rstrip().endswith("END AUTOMATON") else "failed"
        return remembered(self.folder / "first.json", analyze)

    def reduce(self, reducer):
        """Returns the path of a residual program, or None if the reducer fails."""
        residual = self.folder / f"{reducer}{self.task.file.suffix}"
        if reducer != THEIRS:
            done = self.run([self.transver, "reduce", "--reducer", reducer, "--condition", self.condition, self.program,
                             "-o", residual, *self.target])
            (self.folder / f"{reducer}.log").write_text(done.err)
            return None if done.status else residual

        def generate():
            self.cpachecker("residualProgramGenerator.properties", f"residualprogram.file={residual}",
                            f"AssumptionAutomaton.cpa.automaton.inputFile={self.condition}",
                            "cpa.arg.export.code.handleTargetStates=VERIFIERERROR")
            if residual.exists():
                # CPAchecker 4.1 assigns to temporaries that it declares const. It also drops the body of reach_error().
                text = re.sub(r"^( *)const (?=[\w *]*(__tmp_|__CPAchecker_TMP_))", r"\1", residual.read_text(), flags=re.M)
                residual.write_text(text + ERROR_FUNCTION)
            return residual.exists()
        return residual if remembered(self.folder / "generated.json", generate) else None

    def cbmc(self, program):
        done = self.run([harness.ROOT / "test/dev/measuring/bin/cbmc", "--propertyfile", self.args.o / "unreach-call.prp",
                         *["--32"] * self.task.is32, program])
        found = re.search(r"^(TRUE|FALSE)$", done.out, re.M)
        return found[1].lower() if found else "error" if done.status == 1 else "unknown"

    def libfuzzer(self, program):
        return harness.verdict(self.run([self.transver, "check", "--engine", "libfuzzer", "--property", "unreach-call", "-j", 1,
                                         "--timelimit", f"{self.args.seconds}s", program, *self.target], grace=30,
                                        env=dict(os.environ, XDG_CACHE_HOME=str(program.with_suffix(".cache")))))

    def decide(self, tool, program):
        """Returns the verdict of the tool, which is a method of this class, and its seconds."""
        def measure():
            start = time.monotonic()
            return getattr(self, tool)(program), time.monotonic() - start
        digest = hashlib.sha256(program.read_bytes()).hexdigest()[:12]
        return remembered(self.folder / f"{tool}-{digest}.json", measure)

    def second_verifiers(self, reducers):
        """Returns the size of each residual program, and the result of each tool on it."""
        programs = {reducer: self.reduce(reducer) for reducer in reducers}
        tools = ["cbmc", "libfuzzer"] if self.task.expected == "false" else ["cbmc"]
        return ({reducer: program.stat().st_size for reducer, program in programs.items() if program},
                {tool: {reducer: self.decide(tool, program) if program else ("no program", 0)
                        for reducer, program in programs.items()} for tool in tools})


def select(pool, args):
    """Returns the Experiments on the first N tasks that the predicate analysis does not finish."""
    def analyze(task):
        experiment = Experiment(args, task)
        return experiment, experiment.first_verifier()

    outcomes, chosen = [], []
    # Closing the iterator cancels the tasks that have not started.
    with contextlib.closing(pool.map(analyze, chains.in_turn(args.paths, args.seed))) as results:
        for experiment, outcome in results:
            outcomes.append(outcome)
            chosen += [experiment] * (outcome == "unfinished")
            if len(chosen) == args.n:
                break
    print(f"Of {len(outcomes)} tasks, the predicate analysis finishes {outcomes.count('finished')}, fails on "
          f"{outcomes.count('failed')}, and leaves a condition for {len(chosen)}.\n", flush=True)
    return chosen


def main():
    parser = harness.parser(__doc__)
    parser.add_argument("--cpachecker", type=pathlib.Path, required=True, help="its bin/cpachecker")
    parser.add_argument("--reducers", default="product,ghost", help="in addition to identity and CPAchecker's (product,ghost)")
    parser.add_argument("--seconds", type=int, default=60, help="for each run of each tool (60)")
    parser.add_argument("-n", type=int, default=40, help="unfinished tasks (40)")
    parser.add_argument("--seed", type=int, default=1, help="seed for drawing the tasks (1)")
    parser.add_argument("-j", type=int, default=1, help="parallel jobs (1)")
    parser.add_argument("-o", type=pathlib.Path, default="reducers", help="output directory (reducers)")
    parser.add_argument("paths", nargs="+", type=pathlib.Path)
    args = parser.parse_args()
    args.o = args.o.resolve() / f"{args.seconds}s"
    args.o.mkdir(parents=True, exist_ok=True)
    (args.o / "unreach-call.prp").write_text(PROPERTY)
    os.environ.setdefault("TRANSVER_CBMC", shutil.which("cbmc") or str(pathlib.Path(args.build, "lib/transver/cbmc/cbmc")))
    if resource.getrlimit(resource.RLIMIT_STACK)[1] == resource.RLIM_INFINITY:
        resource.setrlimit(resource.RLIMIT_STACK, (256 << 20, resource.RLIM_INFINITY))
    reducers = ["identity", *args.reducers.split(","), THEIRS]

    rows, has_failed = [], False
    with concurrent.futures.ThreadPoolExecutor(args.j) as pool:
        chosen = select(pool, args)
        print("| Task | Expected | Tool | " + " | ".join(reducers) + " |\n|---|---|---|" + "---|" * len(reducers))
        for experiment, (sizes, results) in zip(chosen, pool.map(lambda each: each.second_verifiers(reducers), chosen)):
            task = experiment.task
            has_failed |= bool(set(reducers) - {THEIRS} - set(sizes))
            for tool, row in results.items():
                cells = [f"{verdict}, {seconds:.0f} s, {sizes[reducer] // 1000} kB" if reducer in sizes else verdict
                         for reducer, (verdict, seconds) in row.items()]
                print(f"| {task.name} ({experiment.folder.name}) | {task.expected} | {tool} | {' | '.join(cells)} |", flush=True)
                rows.append((tool, task.expected, {reducer: verdict for reducer, (verdict, _) in row.items()}))

    print("\n| Tool | Tasks | Result | " + " | ".join(reducers) + " |\n|---|---:|---|" + "---:|" * len(reducers))
    for tool in "cbmc", "libfuzzer":
        own = [(expected, verdicts) for name, expected, verdicts in rows if name == tool]
        for result in "correct", "wrong", "unknown", "error", "no program":
            counts = {reducer: sum(classify(verdicts[reducer], expected) == result for expected, verdicts in own)
                      for reducer in reducers}
            print(f"| {tool} | {len(own)} | {result} | {' | '.join(map(str, counts.values()))} |")
            has_failed |= result == "wrong" and any(counts.values())
    return has_failed


def classify(verdict, expected):
    return "correct" if verdict == expected else "wrong" if verdict in ("true", "false") else verdict
