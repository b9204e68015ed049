# SPDX-License-Identifier: Apache-2.0
"""Implements `evaluate --validator`: validates the witnesses of `transver check` with CPAchecker.

A witness is *confirmed* if the validator reaches the same verdict, *rejected* if it reaches the opposite one, and
*unconfirmed* otherwise. It counts as *unsupported* only with evidence that the witness is not at fault:

- the validator reports that it cannot parse the program or validate the property;
- it fails in the same way without a witness, or with its own witness for the same program and format;
- the target is a condition, which CPAchecker's source code documents as unsupported; or
- it cannot confirm a minimal correct witness with the same feature (FEATURES), but confirms one without it.
"""

import collections
import functools
import hashlib
import json
import random
import re
import resource
import shutil

import harness

SPECIFICATIONS = {"unreach-call": "unreach-call", "no-overflow": "no-overflow", "memory-safety": "valid-memsafety",
                  "memory-cleanup": "valid-memcleanup", "termination": "termination"}
OUTCOMES = ["confirmed", "unconfirmed", "rejected", "unsupported", "none written"]
FORMATS = {"graphml": "GraphML", "yml": "YAML"}
# Verifier test suites contain much pre-C99 code.
OLD_C = ["-w", "-std=gnu11", "-Wno-error=implicit-function-declaration", "-Wno-error=implicit-int",
         "-Wno-error=int-conversion", "-Wno-error=incompatible-function-pointer-types"]
CANNOT = r"Parsing failed.*|Unsupported (?:C )?feature.*|Unrecognized C code.*|Verifying .* is not supported.*|Unknown and unhandled function.*|Unhandled __VERIFIER_nondet_X.*"
ERROR = r"^(?:Error: |Exception in thread ).*?(?= line \d| \(|$)"

# Features of termination witnesses, each with a body for `main` that has a loop in line 2, and invariants by line.
FALLS = r"x < \at(x, AnyPrev)"
PLAIN = ("int x = __VERIFIER_nondet_int();\nwhile (x > 0) x--;", [(2, FALLS)])
FEATURES = {
    "an invariant beside the transition invariant": (
        "int x = __VERIFIER_nondet_int(), y = 1;\nwhile (x > 0) x -= y;", [(2, FALLS), (2, "y == 1")]),
    "a loop within a loop": (
        "int x = __VERIFIER_nondet_int(), y;\nwhile (x > 0) { y = --x;\nwhile (y > 0) y--; }",
        [(2, FALLS), (3, FALLS + r" || y < \at(y, AnyPrev)")]),
    "an earlier value of what is no variable": (
        "int x = __VERIFIER_nondet_int(), *p = &x;\nwhile (*p > 0) --*p;", [(2, r"*p < \at(*p, AnyPrev)")]),
    "an earlier value of a name that is declared twice": (
        "{ int x = 1; } int x = __VERIFIER_nondet_int();\nwhile (x > 0) x--;", [(2, FALLS)]),
}


def decide(task, folder, tools, limit):
    """Returns whether `transver check` reaches the expected verdict. Leaves the program and witnesses in `folder`."""
    flags = [*OLD_C, *(["-m32"] if task.is32 else [])]
    # As in SV-COMP, both tools read one preprocessed file.
    if harness.run([tools.clang, "-E", "-P", "-xc", *flags, task.file, "-o", folder / "program.i"]).status:
        return False
    # glibc declares these names for Clang, but CPAchecker treats them as keywords.
    program = folder / "program.i"
    program.write_bytes(re.sub(rb"typedef [a-z ]+ _Float\w+;", b"", program.read_bytes()))

    def check(name, *words):
        done = harness.run([tools.transver, "check", "--timelimit", f"{limit}s", "--property", name, *words,
                            "program.i", "--", *flags], 2 * limit + 30, cwd=folder)
        return done or harness.Result(2, "", "")
    # Validators assume wrap-around, and SV-COMP's termination tasks are free of overflows, so skip tasks with one.
    if task.property == "termination" and check("no-overflow").status == 1:
        return False
    done = check(task.property, *(word for form in FORMATS for word in ("--witness", f"witness.{form}")))
    (folder / "check.log").write_text(f"{task.file}\n{done.out}")
    return done.status == ["true", "false"].index(task.expected)


def ask(args, task, folder, log, *words):
    """Runs CPAchecker and returns its verdict (or "") and its output."""
    def limit():  # CPAchecker's configurations override its time limit option.
        resource.setrlimit(resource.RLIMIT_CPU, (args.validator_limit, args.validator_limit))
    validator = args.validator.resolve()
    done = harness.run([validator, "--spec", validator.parents[1] / f"config/properties/{SPECIFICATIONS[task.property]}.prp",
                        "--32" if task.is32 else "--64", *words, "program.i"], 20 * args.validator_limit, cwd=folder,
                       preexec_fn=limit)
    text = done.out + done.err if done else ""
    (folder / log).write_text(text)
    found = re.search(r"^Verification result: (TRUE|FALSE)", text, re.M)
    return found[1].lower() if found else "", text


def validate(args, task, folder, witness):
    return ask(args, task, folder, witness.name + ".log", "--witnessValidation", "--no-output-files", "--witness", witness)


def targets_condition(folder):
    """Returns whether the target of the YAML witness is the condition of a statement."""
    found = re.search(r'"target".*?line: (\d+)\s*column: (\d+)', (folder / "witness.yml").read_text(), re.S)
    lines = (folder / "program.i").read_text(errors="replace").split("\n")
    return found and re.search(r"\b(if|while|switch)\s*\(\s*$|\bfor\s*\([^;]*;\s*$",
                               lines[int(found[1]) - 1][:int(found[2]) - 1])


def features_of(folder, tools):
    """Returns the FEATURES that the YAML witness uses."""
    witness, program = (folder / "witness.yml").read_text(), folder / "program.i"
    earlier = set(re.findall(r"\\at\((.*?), AnyPrev\)", witness))
    tree = harness.run([tools.clang, "-fsyntax-only", "-Xclang", "-ast-dump", *OLD_C, program]).out
    used = collections.Counter(re.findall(r"VarDecl .* used (\w+) '", tree))
    # In the AST dump, children are indented further than their parent.
    nested = re.search(r"^([ |`]*)[|`]-(?:While|For)Stmt.*\n(?:\1[ |] .*\n)*?\1[ |] [ |`]*-(?:While|For)Stmt", tree, re.M)
    has = ['"loop_invariant"' in witness, nested,
           any(not name.isidentifier() for name in earlier), any(used[name] > 1 for name in earlier)]
    return [name for name, does in zip(FEATURES, has) if does]


def write_probe(folder, body, invariants):
    """Writes a minimal program and witness that use a feature."""
    folder.mkdir(parents=True, exist_ok=True)
    program = f"int __VERIFIER_nondet_int(void); int main(void) {{ {body} }}\n"
    (folder / "program.i").write_text(program)
    task = {"input_files": ["program.i"], "input_file_hashes": {"program.i": hashlib.sha256(program.encode()).hexdigest()},
            "specification": "CHECK( init(main()), LTL(F end) )", "data_model": "LP64", "language": "C"}
    content = [{"invariant": {
        "type": "loop_transition_invariant" if "AnyPrev" in value else "loop_invariant", "value": value,
        "format": "ext_c_expression" if "AnyPrev" in value else "c_expression",
        "location": {"file_name": "program.i", "line": line, "column": 1, "function": "main"}}} for line, value in invariants]
    (folder / "witness.yml").write_text(json.dumps([{"entry_type": "invariant_set", "content": content, "metadata": {
        "format_version": "2.1", "uuid": "00000000-0000-4000-8000-000000000000", "creation_time": "2026-01-01T00:00:00Z",
        "producer": {"name": "TransVer", "version": "0"}, "task": task}}], indent=1))


def lacking(args, task):
    """Returns the FEATURES that the validator lacks, or none if it cannot even confirm PLAIN."""
    @functools.cache
    def confirms(feature):
        folder = (args.o / "features" / feature.replace(" ", "-")).resolve()
        write_probe(folder, *FEATURES.get(feature, PLAIN))
        return validate(args, task._replace(is32=False), folder, folder / "witness.yml")[0] == "true"
    return [feature for feature in FEATURES if confirms("plain") and not confirms(feature)]


def excuse(args, task, folder, form, verdict, said):
    """Returns why the validator could not confirm any witness in this format, or None without evidence."""
    if found := re.search(CANNOT, said):
        return "it says: " + found[0][:120]
    # (AutomatonWitnessViolationV2d0Parser.handleTarget: "we only deal with statements as targets")
    graph = folder / "witness.graphml.log"
    if form == "yml" and graph.exists() and "Verification result: FALSE" in graph.read_text() and targets_condition(folder):
        return "it finds no target in a condition, and confirms the same run in GraphML"
    own = folder / "own"
    if not (folder / "own.log").exists():
        ask(args, task, folder, "own.log", "--output-path", own, "--option", "counterexample.export.compressWitness=false")
    alone = (folder / "own.log").read_text()
    found = re.search(r"^Verification result: (TRUE|FALSE)", alone, re.M)
    if not found:
        error = re.search(ERROR, said, re.M)
        return f"it says without a witness, too: {error[0][:120]}" if error and error[0] in alone else None
    if found[1].lower() != task.expected:
        return f"it says {found[1]} without a witness, too"
    theirs = sorted(own.glob(("Counterexample.*." if task.expected == "false" else "witness*.") + form))
    if theirs and validate(args, task, folder, theirs[0])[0] == verdict:
        return "it says the same of its own witness"
    return None


def judge(args, task, folder, form, missing=()):
    """Returns the outcome and an explanation. `missing` lists the witness features that the validator lacks."""
    witness = folder / f"witness.{form}"
    if not witness.exists():
        return "none written", ""
    verdict, said = validate(args, task, folder, witness)
    if verdict == task.expected:
        return "confirmed", ""
    if missing and not verdict:
        return "unsupported", "it confirms no witness with " + missing[0]
    if why := excuse(args, task, folder, form, verdict, said):
        return "unsupported", f"{why} (of ours: {verdict.upper() or 'no verdict'})"
    crash = re.search(r"^Exception in thread \S+ (.{,120})", said, re.M)
    return ("rejected", "") if verdict else ("unconfirmed", f"it ends with {crash[1]}" if crash else "no verdict")


def has_content(folder):
    """Returns whether the witness has an invariant or an input. Otherwise the validator does all the work."""
    return any(re.search(r'^ *value: "(?!true"|1")|key="assumption"', witness.read_text(), re.M)
               for form in FORMATS for witness in folder.glob(f"witness.{form}"))


def measure(tasks, properties, tools, args):
    table = ["| property | verdict | drawn | with invariants or inputs | format | " + " | ".join(OUTCOMES) + " |",
             "|---|---|---:|---:|---|" + "---:|" * len(OUTCOMES)]
    details = []
    for name, expected in ((name, expected) for name in properties for expected in ("true", "false")):
        some = [task for task in tasks if (task.property, task.expected) == (name, expected)]
        random.Random(args.seed).shuffle(some)
        # GraphML has neither invariants nor cycles.
        forms = list(FORMATS) if expected == "false" and name != "termination" else ["yml"]
        lacks = lacking(args, some[0]) if some and (name, expected) == ("termination", "true") else []
        counts, drawn, filled = collections.Counter(), 0, 0
        for task in some:
            if drawn == args.n:
                break
            folder = (args.o / f"{name}-{expected}-{drawn + 1}").resolve()
            shutil.rmtree(folder, ignore_errors=True)
            folder.mkdir(parents=True)
            if not decide(task, folder, tools, args.timelimit):
                shutil.rmtree(folder)
                continue
            drawn += 1
            filled += has_content(folder)
            missing = [each for each in features_of(folder, tools) if each in lacks] if lacks else []
            for form in forms:
                outcome, why = judge(args, task, folder, form, missing)
                counts[form, outcome] += 1
                line = f"- {folder.name} (`{task.name}`), {FORMATS[form]}: {outcome}" + (f", {why}" if why else "")
                print(line, flush=True)
                if outcome != "confirmed":
                    details.append(line)
        table += [(f"| {name} | {expected} | {drawn} | {filled} " if form == forms[0] else "| | | | ") +
                  f"| {FORMATS[form]} | " + " | ".join(str(counts[form, outcome]) for outcome in OUTCOMES) + " |"
                  for form in forms]
    args.o.mkdir(parents=True, exist_ok=True)
    (args.o / "witnesses.md").write_text("\n".join([f"Seed {args.seed}; {args.validator_limit} s of CPU time for each "
                                                    "validation.", "", *table, "", *details, ""]))
    print(args.o / "witnesses.md")
