# SPDX-License-Identifier: Apache-2.0
"""Draws a random sample of Debian's source packages, and prints it in the format of packages.txt.

The candidates are selected from apt's indexes, without downloading them. A candidate

- is not in packages.txt, is built for any architecture, and has at most 1 MB of compressed sources;
- has 1 to 120 C files and none in another compiled language;
- has a file for Meson, CMake, Autoconf or make in its top directory, and files that are named like tests;
- needs no -dev package except those of a few common libraries, and is no extension of another language.

They are tried in the order of the SHA-256 of "SEED NAME": first those with at most 40 C files, then the others, and in
each group those that need Autoconf last. One is accepted if its build files declare tests, and the default commands of
its build system build it and pass the tests with plain Clang.
TransVer has no part in the choice. Rejections are printed to standard error.

This runs the build scripts of arbitrary packages; use a container.
"""
import collections
import hashlib
import pathlib
import re
import subprocess
import sys
import tempfile

import build
import harness

MAX_BYTES, FEW_C_FILES, MAX_C_FILES = 1_000_000, 40, 120
COMMON = r"(autotools|dpkg|zlib1g|uuid|linux-libc|lib(c6?|bz2|lzma|ssl|gmp|ncursesw?5?|readline|expat1|png|jpeg|x11|xml2))-dev"
EXTENSION = r"dh-(python|lua|ocaml|r|php|octave|elpa|dkms|golang|sequence-.*)|gem2deb|python3-(all|setuptools)|default-jdk|postgresql.*"
OTHER_LANGUAGES = (".cc", ".cpp", ".cxx", ".C", ".f", ".f90", ".go", ".rs", ".ml", ".hs", ".vala", ".xs")
TEST_PATH = r"(?i)(^|/)(t|tests?|testsuite|checks?)/|(^|/)tests?\.(c|sh)$"
TARGET = r"^(check|tests?) *:"
# In order of preference: the file in the top directory, the build system, and the files and text that declare tests.
RECIPES = [
    ("meson.build", "meson", "meson.build", r"^\s*test *\("),
    ("CMakeLists.txt", "cmake", "CMakeLists.txt", r"(?i)^\s*add_test *\("),
    ("Makefile.am", "autoconf", "Makefile.am", r"^\s*(TESTS\s*\+?=|check(-local)? *:)"),
    ("configure", "autoconf", "Makefile.in", TARGET),
    ("configure.ac", "autoconf", "Makefile.in", TARGET),
    *((name, "make", name, TARGET) for name in ("GNUmakefile", "makefile", "Makefile")),
]


def index(name):
    """Yields the lines of one of apt's indexes."""
    path = harness.must([build.HERE / "get", "--index", name]).out.strip()
    with subprocess.Popen(["/usr/lib/apt/apt-helper", "cat-file", path], stdout=subprocess.PIPE, errors="replace") as cat:
        yield from cat.stdout


def candidates():
    """Maps the name of each candidate to a rank of its cost: whether it has many files, and whether it needs Autoconf."""
    small = set()
    for stanza in "".join(index("Sources")).strip().split("\n\n"):
        fields = dict(re.findall(r"^(\S+): ?(.*(?:\n .*)*)", stanza, re.M))
        needs = re.findall(r"(?:^|, )([\w.+-]+)", fields.get("Build-Depends", ""))
        if ({"any", "linux-any"} & set(fields["Architecture"].split())
                and sum(map(int, fields["Files"].split()[1::3])) <= MAX_BYTES
                and all(re.fullmatch(COMMON, need) for need in needs if need.endswith("-dev"))
                and not any(re.fullmatch(EXTENSION, need) for need in needs)):
            small.add(fields["Package"])
    contents = collections.defaultdict(list)
    for line in index("Contents-source"):
        path, _, names = line[:-1].rpartition("\t")
        for name in names.split(","):
            if name in small and not path.startswith(("debian/", ".")):
                contents[name].append(path)
    return {name: (count > FEW_C_FILES, next(system for top, system, *_ in RECIPES if top in paths) == "autoconf")
            for name, paths in contents.items()
            if 1 <= (count := sum(path.endswith(".c") for path in paths)) <= MAX_C_FILES
            and not any(path.endswith(OTHER_LANGUAGES) for path in paths)
            and any(recipe[0] in paths for recipe in RECIPES)
            and any(re.search(TEST_PATH, path) for path in paths)}


def download(name):
    try:
        return harness.real_program(name)
    except harness.Fail as why:
        raise harness.Fail("cannot be downloaded") from why


def recipe(name, source):
    """Returns the entry for the first build system of the package that declares tests."""
    for top, system, pattern, declaration in RECIPES:
        if not (source / top).is_file():
            continue
        if declaration != TARGET:
            if any(re.search(declaration, file.read_text(errors="replace"), re.M) for file in build.files(source, pattern)):
                return f"{name} {system}"
        # Automake generates a target `check` even if there are no tests.
        elif (source / pattern).is_file() and not (source / "Makefile.am").exists():
            if targets := re.findall(TARGET, (source / pattern).read_text(errors="replace"), re.M):
                command, default = build.SYSTEMS[system]["test"].rsplit(" ", 1)
                return f"{name} {system}" + ("" if default in targets else f"\n  test: {command} {targets[0]}")
    raise harness.Fail("declares no tests")


def main():
    parser = harness.parser(__doc__)
    parser.add_argument("--seed", type=int, default=1, help="determines the order of the candidates (1)")
    parser.add_argument("-n", type=int, default=60, help="how many packages to accept (60)")
    parser.add_argument("--skip", type=int, default=0, help="continue after this many candidates (0)")
    parser.add_argument("--timeout", type=int, default=30, help="seconds for one step (30)")
    parser.set_defaults(j=1, again=False, keep=None, sanitize=None, options="halt=0")
    args = parser.parse_args()
    tools = harness.Tools(args.build)
    env = build.environment(tools, args)
    cost = candidates()
    names = sorted(cost.keys() - build.read_table("packages.txt").keys(),
                   key=lambda name: (cost[name], hashlib.sha256(f"{args.seed} {name}".encode()).digest()))
    accepted = 0
    for number, name in enumerate(names[args.skip:], args.skip + 1):
        if accepted == args.n:
            break
        try:
            text = recipe(name, download(name))
            entry = build.parse_table(text, name)[name]
            source = build.prepared(name, entry, env, args)
            with tempfile.TemporaryDirectory() as work:
                if build.plain_run(name, entry, source, pathlib.Path(work), str(tools.clang), env, args).status:
                    raise harness.Fail("its tests fail")
        except harness.Fail as why:
            print(f"{number} of {len(names)}: {name}: {str(why).splitlines()[0].rstrip(':')}", file=sys.stderr)
            continue
        accepted += 1
        print(text, flush=True)
    return accepted < args.n
