"""usage: judge.py TRANSVER CLANG FILE|DIRECTORY...

Runs the engine `shapes` on programs whose first lines state the expected results:

    // proved: PROPERTY...    proved for the correct program, with FLAW defined as 0
    // flaw N: PROPERTY       not proved with FLAW defined as N, and violated by an execution
    // trap: PROPERTY         violated by the program, and not proved
    // input: TEXT            standard input of the executions, with `\\n` for a newline
    // arguments: ARG...      their command-line arguments
    // flags: FLAG...         compiler flags
    // options: OPTION...     options of `check` for a trap
"""
import pathlib
import re
import subprocess
import sys
import tempfile

transver, clang, *names = sys.argv[1:]


def ask(file, properties, flags, options=()):
    words = [word for name in properties for word in ("--property", name)]
    done = subprocess.run([transver, "check", "--cross-check=no", "--malloc=never-fails", "--engine", "shapes", "--timelimit", "5m", *words, *options, file, "--", "-w", *flags],
                          capture_output=True, text=True)
    return done.returncode, done.stdout + done.stderr


def goes_wrong(file, name, flags, keys):
    """Returns whether an execution fails under a sanitizer or does not terminate."""
    with tempfile.TemporaryDirectory() as folder:
        checks = "memory" if name == "uninitialized" else "address,undefined"
        subprocess.run([clang, "-w", f"-fsanitize={checks}", "-fno-sanitize-recover=all", *flags, file, "-o", f"{folder}/a"], check=True)
        try:
            return subprocess.run([f"{folder}/a", *keys.get("arguments", "").split()], cwd=folder,
                                  env={"LSAN_OPTIONS": "use_stacks=0:use_registers=0"},
                                  input=keys.get("input", "").replace("\\n", "\n").encode(), stdout=subprocess.DEVNULL,
                                  stderr=subprocess.DEVNULL, timeout=1 if name == "termination" else 60).returncode != 0
        except subprocess.TimeoutExpired:
            return True


def faults(file):
    keys = dict(re.findall(r"^// ([a-z]+(?: \d+)?): (.*)$", file.read_text(), re.M))
    flags = keys.get("flags", "").split()
    if "trap" in keys:
        status, said = ask(file, [keys["trap"]], flags, keys.get("options", "").split())
        if status != 2 or " failed: " in said:
            yield f"a violation is not left open:\n{said}"
        return
    status, said = ask(file, keys["proved"].split(), [*flags, "-DFLAW=0"])
    if status != 0:
        yield f"not proved:\n{said}"
    if goes_wrong(file, "memory-safety", [*flags, "-DFLAW=0"], keys):
        yield "a run goes wrong"
    for key, name in keys.items():
        if key.startswith("flaw "):
            flawed = [*flags, "-DFLAW=" + key.split()[1]]
            status, said = ask(file, [name], flawed)
            if status != 2 or " failed: " in said:
                yield f"{key} is not left open:\n{said}"
            if not goes_wrong(file, name, flawed, keys):
                yield f"{key} does not show in a run"


files = [file for name in map(pathlib.Path, names) for file in (sorted(name.glob("*.c")) if name.is_dir() else [name])]
found = [f"{file.name}: {fault}" for file in files for fault in faults(file)]
print(*found, sep="\n")
sys.exit(bool(found) or not files)
