"""Helpers for these scripts, utils/measure and utils/real: build tools, cases, random programs and the summary."""

import argparse
import concurrent.futures
import importlib.machinery
import importlib.util
import os
import pathlib
import random
import re
import shutil
import subprocess
import sys
import tempfile

ROOT = pathlib.Path(__file__).resolve().parents[2]
PLUGIN_ARG = ["-Xclang", "-plugin-arg-transver", "-Xclang"]
os.environ.setdefault("TRANSVER_VERIFY", "yes")  # The plugin checks that its output compiles.


class Skip(Exception):
    """Raised if a program is unusable as a test, for example because it does not terminate."""


class Fail(Exception):
    """Raised if a program exposes a bug."""


class Result:
    def __init__(self, status, out, err):
        self.status, self.out, self.err = status, out, err


def run(command, timeout=300, text=True, **options):
    """Runs a command; returns a Result, or None on timeout."""
    options.setdefault("stdin", subprocess.DEVNULL)
    try:
        done = subprocess.run([str(word) for word in command], stdout=subprocess.PIPE, stderr=subprocess.PIPE,
                              timeout=timeout, **options)
    except subprocess.TimeoutExpired:
        return None
    decode = (lambda data: data.decode(errors="replace")) if text else (lambda data: data)
    return Result(done.returncode, decode(done.stdout), done.stderr.decode(errors="replace"))


def must(command, timeout=300, **options):
    """Runs a command that must succeed."""
    done = run(command, timeout, **options)
    if done is None:
        raise Fail("ran out of time: " + " ".join(map(str, command)))
    if done.status:
        raise Fail(f"exit status {done.status}: {' '.join(map(str, command))}\n{done.err[-2000:]}")
    return done


def header(path):
    """Returns the `// key: value` lines at the top of a case (see test/caseformat.py)."""
    keys = {}
    for line in path.read_text(errors="replace").splitlines():
        found = re.match(r"// ([a-z]+): *(.*)", line)
        if not found:
            break
        keys[found[1]] = found[2].strip()
    return keys


def c_files(paths):
    """Returns the given files, and the C files under the given directories."""
    return [file for path in paths for file in (sorted(path.rglob("*.c")) if path.is_dir() else [path])]


def chain(engines):
    """Returns the arguments of `transver chain` for ENGINE,ENGINE..."""
    first, *others = engines.split(",")
    return ["chain", "--first", first] + [word for engine in others for word in ("--then", engine)]


LABELS = ("true", "false", "unknown")  # of cases and tasks, by the exit status of `check`


def verdict(done):
    """Returns the outcome of `transver check` or `chain`: true, false, unknown, error or hangs."""
    return "hangs" if done is None else "error" if done.status > 2 or done.status < 0 or not done.out else LABELS[done.status]


def question(case, keys):
    """Returns the trailing arguments of `transver check` or `chain` for a case."""
    words = ["--automaton", case.parent / keys["automaton"]] if "automaton" in keys else [
        "--property", keys.get("property", case.parent.name)]
    flags = ["--", "-m32"] if keys.get("model") == "ILP32" else []
    return [*words, *keys.get("flags", "").split(), case, *flags]


class Tools:
    """The plugin and driver of a build, and the clang that they were built for."""

    def __init__(self, build):
        build = pathlib.Path(build).resolve()
        config = build / "include/transver/Config.h"
        if not config.exists():
            sys.exit(f"{build} is no build of TransVer")
        self.clang = os.environ.get("TRANSVER_CLANG") or re.search(r'CLANG_PATH "(.*)"', config.read_text())[1]
        self.plugin = build / "lib/libtransver.so"
        self.transver = build / "bin/transver"

    def with_plugin(self, *words):
        """Returns a clang command that loads the plugin with the given options."""
        command = [self.clang, f"-fplugin={self.plugin}"]
        for word in words:
            command += PLUGIN_ARG + [word]
        return command


def load(path):
    """Imports a script as a module."""
    loader = importlib.machinery.SourceFileLoader(path.stem.replace("-", "_"), str(path))
    module = sys.modules[loader.name] = importlib.util.module_from_spec(importlib.util.spec_from_loader(loader.name, loader))
    loader.exec_module(module)
    return module


def dispatch(description, folder, commands):
    """Implements a tool with subcommands: runs main() of the file in the directory that the first argument names."""
    tool, word = pathlib.Path(sys.argv[0]).name, "".join(sys.argv[1:2])
    if word not in commands:
        asks = word in ("-h", "--help")
        print(description.strip(), file=sys.stdout if asks else sys.stderr)
        sys.exit(0 if asks else 2)
    sys.argv[:2] = [f"{tool} {word}"]
    sys.path.insert(0, str(folder))
    try:
        sys.exit(load(folder / f"{word}.py").main())
    except Fail as why:
        sys.exit(f"{sys.argv[0]}: {why}")


def cache():
    """Returns the directory of downloads."""
    usual = pathlib.Path(os.getenv("XDG_CACHE_HOME") or pathlib.Path.home() / ".cache", "transver")
    return pathlib.Path(os.getenv("TRANSVER_CACHE") or usual).resolve()


def real_program(name):
    """Returns the program's source directory, downloading the sources if necessary."""
    return pathlib.Path(must([ROOT / "test/dev/real-programs/get", name]).out.strip())


def parser(description):
    """Returns an argument parser with --build."""
    made = argparse.ArgumentParser(description=description, formatter_class=argparse.RawDescriptionHelpFormatter)
    made.add_argument("--build", default=ROOT / "build", help="the build's folder (build)")
    return made


def arguments(description, count):
    """Returns an argument parser with the options common to all random testing scripts."""
    made = parser(description)
    made.add_argument("-n", type=int, default=count, help=f"how many programs ({count})")
    made.add_argument("--seed", type=int, default=1, help="seed of the first program (1)")
    made.add_argument("-j", type=int, default=os.cpu_count(), help="how many at the same time")
    made.add_argument("--keep", type=pathlib.Path, help="put what fails into this folder")
    made.add_argument("-v", action="store_true", help="tell what passed and was skipped, too")
    return made


def csmith_include():
    for folder in ("/usr/include/csmith", "/usr/local/include/csmith", "/usr/include"):
        if os.path.exists(folder + "/csmith.h"):
            return folder
    sys.exit("csmith.h was not found (Debian: libcsmith-dev)")


def csmith(seed, folder, *flags):
    """Generates a random program in the directory. The seed also selects its language features."""
    draw = random.Random(seed)
    features = ["bitfields", "packed-struct", "comma-operators", "embedded-assigns", "volatiles", "unions", "jumps",
                "inline-function", "math64", "unary-plus-operator"]
    flags = [*flags, "--concise", "--max-funcs", str(draw.randint(1, 6))]
    flags += [("--" if draw.random() < 0.7 else "--no-") + feature for feature in features]
    if "--no-unions" not in flags and draw.random() < 0.3:
        flags.append("--float")
    path = folder / f"seed{seed}.c"
    made = run(["csmith", "--seed", seed, *flags, "-o", path], timeout=30, cwd=folder)
    if made is None or made.status or not path.exists():
        raise Skip("csmith made no program")
    # Csmith passes floats to this function as characters, which Clang 22 rejects.
    path.write_text(re.sub(r"(transparent_crc_bytes ?\()&", r"\1(char *)&", path.read_text()))
    return path


def check_all(items, check, args, may_skip=True):
    """Calls check(item, folder) for each item in a separate directory, prints the failures and a summary, and
    returns an exit status."""

    def one(item):
        with tempfile.TemporaryDirectory() as name:
            folder = pathlib.Path(name)
            try:
                check(item, folder)
                return item, "passed", ""
            except Skip as why:
                return item, "skipped" if may_skip else "failed", str(why)
            except Fail as why:
                if args.keep:
                    place = args.keep / re.sub(r"\W+", "-", str(item)).strip("-")
                    shutil.copytree(folder, place, dirs_exist_ok=True)
                    return item, "failed", f"{why}\n(kept in {place})"
                return item, "failed", str(why)

    counts = dict(passed=0, failed=0, skipped=0)
    with concurrent.futures.ThreadPoolExecutor(args.j) as pool:
        for item, kind, why in pool.map(one, items):
            counts[kind] += 1
            if kind == "failed" or args.v:
                print(f"{kind}: {item}: {why}".rstrip(": "), flush=True)
    print("{passed} passed, {failed} failed, {skipped} skipped".format(**counts))
    return counts["failed"] > 0 or counts["passed"] == 0
