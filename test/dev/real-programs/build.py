# SPDX-License-Identifier: Apache-2.0
"""Builds real programs with their own build systems and CC=transver-cc, and runs their own tests.

The programs are listed in test/dev/real-programs/packages.txt and drawn.txt. Each is first built with plain Clang; this
baseline is cached until its entry, the flags or Clang change. For each property, the script then checks that
configuration gives the same results, the build succeeds without new warnings, the binaries contain monitors, and the
tests behave as in the baseline. It also compares the CPU time of the builds. Violations, including those in programs
that the build runs, are listed but do not count as differences (TRANSVER_OPTIONS=halt=0).

With --sanitize, builds with plain Clang and the given sanitizer instead and lists its reports, as a cross-check of
the monitors.

CFLAGS (default: -g -O2), CPPFLAGS and LDFLAGS are passed from the environment to the builds.
"""
import collections
import hashlib
import itertools
import json
import os
import pathlib
import re
import resource
import shutil
import subprocess
import sys
import tempfile

import harness

HERE = harness.ROOT / "test/dev/real-programs"
# The default commands for each build system. The build step includes the test programs.
SYSTEMS = {
    "autotools": dict(prepare="autoreconf -fi", configure="./configure --disable-dependency-tracking $OPTIONS",
                      build="make -s -j$JOBS && make -s -j$JOBS check TESTS=", test="make -s check"),
    # Equal time stamps keep make from regenerating the files of a release.
    "autoconf": dict(prepare="if [ -x configure ]; then find . -exec touch -h -d 2020-01-01 {} +; else autoreconf -fi; fi",
                     configure="enable_static=no enable_dependency_tracking=no ./configure $OPTIONS",
                     build="make -s -j$JOBS", test="make -s check"),
    "configure": dict(configure="./configure $OPTIONS", build="make -s -j$JOBS", test="make -s check"),
    "cmake": dict(configure="cmake -G Ninja -S . -B _build $OPTIONS", build="ninja -C _build -j$JOBS",
                  test="cd _build && ctest -V"),
    "meson": dict(configure="meson setup --buildtype=plain _build $OPTIONS", build="ninja -C _build -j$JOBS",
                  test="meson test -C _build --no-rebuild --num-processes 1 -t 10 -v",
                  varies="^>>> .*"),  # the environment of a test, in any order
    "make": dict(build='make -s -j$JOBS CC="$CC" $OPTIONS', test='make -s CC="$CC" $OPTIONS test'),
}
KEYS = ("needs", "prepare", "configure", "build", "test", "varies")

Run = collections.namedtuple("Run", "seconds status found warnings printed monitors places")

# Matches reports from monitors and sanitizers, but not compiler diagnostics.
SIGN = r"^(\S+?:\d+:\d+: (?!warning: |note: |error: |fatal error: )[\w-]+.*|SUMMARY: \w+Sanitizer.*)$"


def read_table(name):
    return parse_table((HERE / name).read_text(), HERE / name)


def parse_table(text, origin):
    table = {}
    for number, line in enumerate(text.splitlines(), 1):
        if not line.strip() or line.lstrip().startswith("#"):
            continue
        first = re.fullmatch(r"(\S+) +(\w+) *(.*)", line)
        more = re.fullmatch(r" +(\w+): *(.*)", line)
        if first and first[2] in SYSTEMS:
            entry = table[first[1]] = {**dict.fromkeys(KEYS, ""), **SYSTEMS[first[2]], "options": first[3]}
        elif more and more[1] in KEYS and table:
            entry[more[1]] = more[2]
        else:
            sys.exit(f"{origin}:{number}: neither 'NAME {'|'.join(SYSTEMS)}' nor '  {'|'.join(KEYS)}: TEXT'")
    return table


def shell(command, folder, env, timeout):
    """Runs a command in its own session, so that a timeout kills all of its processes."""
    before = resource.getrusage(resource.RUSAGE_CHILDREN)
    with tempfile.TemporaryFile() as log:
        child = subprocess.Popen(["bash", "-c", command], cwd=folder, env=env, stdin=subprocess.DEVNULL, stdout=log,
                                 stderr=subprocess.STDOUT, start_new_session=True)
        try:
            status = child.wait(timeout)
        except subprocess.TimeoutExpired:
            os.killpg(child.pid, 9)
            child.wait()
            raise harness.Fail(f"ran out of time: {command}")
        after = resource.getrusage(resource.RUSAGE_CHILDREN)
        seconds = after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime
        log.seek(0)
        return status, log.read().decode(errors="replace"), seconds


def step(what, entry, folder, env, args):
    """Runs a command of an entry, which must succeed. Returns its output and its time in seconds."""
    status, text, seconds = shell(entry[what], folder, env, args.timeout)
    if status:
        needs = f" (it needs Debian's {entry['needs']})" if entry["needs"] else ""
        raise harness.Fail(f"{what} failed with {env.get('CC')}{needs}:\n{text[-3000:]}")
    return text, seconds


def outcome(text, folder, env, told=""):
    """Returns the output lines without monitor reports and without the parts that vary between runs."""
    # A report may appear in the middle of an output line, and ctest prefixes each line with the test number.
    for line in [*map(re.escape, sorted(set(told.splitlines()) - {""}, key=len, reverse=True)), r"transver: \d+ violations?"]:
        text = re.sub(rf"(?m)^(\d+: )?{line}\n|{line}\n(\d+: )?", "", text)
    for compiler in env["CC"], env["CC"].split()[0], env["TRANSVER_CLANG"]:
        text = text.replace(compiler, "CC")
    text = text.replace(str(folder), "FOLDER")
    varying = r" *\d+\.\d+s?\b|/tmp/\S+|pid \d+|0x[57][0-9a-f]{11}\b|MALLOC_PERTURB_=\d+"
    return [re.sub(varying, "#", line) for line in text.splitlines()]


def files(folder, pattern):
    return sorted(path for path in folder.rglob(pattern) if path.is_file() and not path.is_symlink())


def monitors(folder):
    """Counts the violation locations and the checks of the sanitizers in the programs and shared libraries under `folder`."""
    places = set()
    for path in files(folder, "*"):
        with open(path, "rb") as file:
            head = file.read(18)
            if head[:4] == b"\x7fELF" and head[16] in (2, 3) and "CMakeFiles" not in path.parts:
                places.update(re.findall(rb"(?<=\0)[!-~]+:\d+:\d+(?:: [\w-]+)?(?=\0|\n|: )|__asan_report_\w+|__tsan_read\d+", file.read()))
    return len(places)


def once(entry, source, kept, compiler, env, args):
    """Configures, builds and tests."""
    folder = kept.parent / "program"  # always the same path, since programs embed and print it
    shutil.rmtree(folder, ignore_errors=True)  # left over from a failed build
    shutil.copytree(source, folder, symlinks=True)
    told = kept.with_name(kept.name + ".told")
    told.mkdir()
    env = dict(env, CC=compiler, OPTIONS=entry["options"])
    headers = set(files(folder, "*.h"))
    found = step("configure", entry, folder, env, args)[0]
    found += "".join(path.read_text(errors="replace") for path in files(folder, "*.h") if path not in headers)
    # Collect reports only from here on, since configure tests overflow on purpose. Use a file, since tests may hide output.
    env["TRANSVER_OPTIONS"] += f":brief=1:origin_frames=0:report={told}/monitors"
    for name in ("ASAN_OPTIONS", "UBSAN_OPTIONS", "TSAN_OPTIONS"):
        env[name] = f"log_path={told}/sanitizer:" + env.get(name, "")
    built, seconds = step("build", entry, folder, env, args)
    status, text, _ = shell(entry["test"], folder, env, args.timeout)
    for result in files(folder, "*.trs"):  # Automake redirects test output to a .log file
        text += result.with_suffix(".log").read_text(errors="replace")
    said = "".join(path.read_text(errors="replace") for path in files(told, "*"))
    run = Run(seconds, status, outcome(found, folder, env),
              sorted(set(re.findall(r"warning: .*", built.replace(str(folder), "FOLDER")))),
              outcome(text, folder, env, "" if args.sanitize else said), monitors(folder),
              collections.Counter(re.findall(SIGN, said.replace(f"{folder}/", ""), re.M)))
    if not args.keep:
        shutil.rmtree(folder)
    else:
        folder.rename(kept)
        kept.with_name(kept.name + ".txt").write_text("\n".join(run.found + run.warnings + run.printed) + "\n")
    return run


def cached(name, *parts):
    """Returns a cache path keyed by `parts`, next to the downloads of `utils/real get`."""
    home = os.environ.get("XDG_CACHE_HOME") or pathlib.Path.home() / ".cache"
    folder = pathlib.Path(os.environ.get("TRANSVER_CACHE") or f"{home}/transver") / "build-real"
    folder.mkdir(parents=True, exist_ok=True)
    return folder / f"{name}-{hashlib.sha256(json.dumps(parts).encode()).hexdigest()[:12]}"


def prepared(name, entry, env, args):
    """Returns the source directory after running the entry's `prepare` command."""
    source = harness.real_program(name)
    if not entry["prepare"]:
        return source
    folder = cached(name, entry["prepare"])
    if not folder.exists():
        with tempfile.TemporaryDirectory(dir=folder.parent) as work:
            copy = shutil.copytree(source, pathlib.Path(work) / name, symlinks=True)
            step("prepare", entry, copy, env, args)
            copy.rename(folder)
    return folder


def plain_run(name, entry, source, work, clang, env, args):
    flags = [env.get(variable) for variable in ("CFLAGS", "CPPFLAGS", "LDFLAGS")]
    file = cached(name + "-plain", dict(entry, varies=""), flags, args.j, harness.must([clang, "--version"]).out)
    if file.exists() and not args.again:
        return Run(*json.loads(file.read_text()))
    # Give CC several words, as in the instrumented build, because some configure scripts comment on that.
    run = once(entry, source, work / "plain", f"{clang} --driver-mode=gcc", env, args)
    file.write_text(json.dumps(run))
    return run


def differences(plain, woven, varies, limit):
    if woven.status != plain.status:
        yield f"the tests' exit status is {woven.status}"
    for who, old, new in (("configuring", plain.found, woven.found), ("a test", plain.printed, woven.printed)):
        if varies:
            old, new = ([re.sub(varies, "#", line) for line in lines] for lines in (old, new))
        # AddressSanitizer cannot be linked statically, which libtool finds out.
        old, new = ([line for line in lines if "static flag -static works" not in line] for lines in (old, new))
        if old != new:
            old, new = next(pair for pair in itertools.zip_longest(old, new) if pair[0] != pair[1])
            yield f"{who} prints {new!r} for {old!r}"
    for warning in sorted(set(woven.warnings) - set(plain.warnings)):
        yield f"a new {warning}"
    if woven.monitors <= plain.monitors:
        yield "nothing that was linked has a monitor"
    if woven.seconds > limit * plain.seconds:
        yield f"the build takes more than {limit} times as long"


def environment(tools, args):
    env = dict(os.environ, LC_ALL="C", TZ="UTC", TRANSVER_CLANG=str(tools.clang), TRANSVER_OPTIONS=args.options,
               CXX=f"{tools.clang} --driver-mode=g++", JOBS=str(args.j), REAL=str(HERE))
    env.pop("TRANSVER_PROPERTY", None)
    env.setdefault("LSAN_OPTIONS", "exitcode=0")
    env.setdefault("TSAN_OPTIONS", "exitcode=0")
    env.setdefault("CMAKE_POLICY_VERSION_MINIMUM", "3.5")  # CMake 4 rejects older projects otherwise
    env.setdefault("CFLAGS", "-g -O2")
    return env


def main():
    table = {**read_table("packages.txt"), **read_table("drawn.txt")}
    parser = harness.parser(__doc__)
    parser.add_argument("-j", type=int, default=1, help="jobs of make (1)")
    parser.add_argument("--property", action="append", help="default: no-overflow, memory-cleanup and termination")
    parser.add_argument("--sanitize", help="-fsanitize= of plain clang, instead of monitors")
    parser.add_argument("--options", default="halt=0", help="TRANSVER_OPTIONS of the tests (halt=0)")
    parser.add_argument("--limit", type=float, default=2.5, help="maximum slowdown factor of the build (2.5)")
    parser.add_argument("--timeout", type=int, default=1800, help="seconds for one step (1800)")
    parser.add_argument("--keep", type=pathlib.Path, help="build in this directory and keep the results")
    parser.add_argument("--again", action="store_true", help="rebuild the baseline even if it is cached")
    parser.add_argument("--needs", action="store_true", help="only print the Debian packages that the programs need")
    parser.add_argument("programs", nargs="*", help="default: all in packages.txt and drawn.txt")
    args = parser.parse_args()
    for name in args.programs:
        if name not in table:
            parser.error(f"'{name}' is in neither packages.txt nor drawn.txt in {HERE}")
    if args.needs:
        print(*sorted({need for name in args.programs or table for need in table[name]["needs"].split()}))
        return 0
    tools = harness.Tools(args.build)
    compiler = tools.transver.parent / "transver-cc"
    env = environment(tools, args)
    failed = 0
    for name in args.programs or table:
        entry = table[name]
        work = pathlib.Path(tempfile.mkdtemp(prefix=name + ".", dir=args.keep)).resolve()
        try:
            source = prepared(name, entry, env, args)
            if args.sanitize:
                said = once(entry, source, work / "sanitizers", f"{tools.clang} -fsanitize={args.sanitize}", env, args)
                print(f"{name}: the tests' exit status is {said.status}; the sanitizers say {sum(said.places.values())} times:"
                      + "".join(f"\n  {count} times {place}" for place, count in said.places.most_common()), flush=True)
                continue
            plain = plain_run(name, entry, source, work, str(tools.clang), env, args)
            print(f"{name}: plain clang builds in {plain.seconds:.1f} s, the tests print {len(plain.printed)} lines, "
                  f"their exit status is {plain.status}", flush=True)
            for prop in args.property or ["no-overflow", "memory-cleanup", "termination"]:
                command = f"{compiler} --property {prop}"
                try:
                    woven = once(entry, source, work / prop, command, env, args)
                except harness.Fail as why:
                    failed += 1
                    print(f"failed: {name} with {prop}: {why}", flush=True)
                    continue
                faults = list(differences(plain, woven, entry["varies"], args.limit))
                failed += bool(faults)
                print(f"{'failed' if faults else 'passed'}: {name} with {prop}: built in {woven.seconds:.1f} s, "
                      f"{woven.seconds / plain.seconds:.2f} times as long; {woven.monitors} monitors, "
                      f"{sum(woven.places.values())} violations" + "".join(f"\n  {fault}" for fault in faults)
                      + "".join(f"\n  {count} times {place}" for place, count in woven.places.most_common(20)), flush=True)
        except harness.Fail as why:
            failed += 1
            print(f"failed: {name}: {why}", flush=True)
        finally:
            if not args.keep:
                shutil.rmtree(work)
    print(f"{failed} failed")
    return failed > 0
