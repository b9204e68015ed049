# The lit configuration of TransVer's tests.
#
# RUN lines are executed by bash. Substitutions, in addition to lit's own:
#   %clang        the clang that the plugin was built for
#   %plugin       the flag that loads the plugin
#   %plugin-text, %transform, %reduce
#                 write the preprocessed form, in which a test's own CHECK comments cannot match, and leave
#                 reach_error to the test's oracle
#   %arg          the flags that precede one plugin option:  %arg no-overflow %arg output=-
#   %plugin-cfa   the plugin, dumping the CFA
#   %transver     the driver;  %transver-cc  the compiler wrapper
#   %check, %chain  `transver check` and `transver chain` with the limits described below
#   %explore      Inputs/explore, which executes a C file exhaustively:  %explore --expect false %t.c
#   %llvm-major, %llvm-prefix   the version and the directory of the LLVM in use
#   %FileCheck, %split-file, %not, %python
#   %cases, %utils, %tools, %automata, %build   directories
#
# Features for REQUIRES:
#   llvm-N, since-llvm-N   the version in use
#   sanitized           TransVer is built with sanitizers, and so sets no memory limits
#   other-clangs        other versions of Clang are installed;  %other-clangs  lists them
#   m32, x86-64, msan, lto      programs built with -m32, -fsanitize=memory or -flto run on this machine
#   tsan                        likewise for -fsanitize=thread
#   qemu-arm, qemu-aarch64, qemu-riscv64   the emulator, and the linker and C library for that target, are installed
#   arm-none-eabi-gcc, bear   the program is installed
#   sandbox             bubblewrap works
#   landlock            the kernel has Landlock, and the sandbox that uses it is built
#   sqlite3, zlib       the library is installed, with its header
#   cbmc, frama-c, afl  the engine is installed
#   benchexec           the Python package is installed
#   csmith, gcc, ccache, distcc, meson, cmake, ninja, autoreconf, npm, chromium   the program is installed
#
# No test may depend on the speed of the machine. %check has a time limit that only a hang reaches, and stops
# fuzzers after 20,000 executions. A test names its engine. If it expects `unknown`, it also limits the engine's
# work with --max-runs, --max-unwind or --max-refinements. The cross-check is off, so that it hides no wrong proof.
#
# A test that takes more than ten seconds has a line `SLOW: why it is worth that`. `utils/check` skips these
# tests; `utils/check --all` and CI run them.

import ctypes
import glob
import importlib.util
import os
import platform
import shutil
import subprocess
import sys
import tempfile

sys.path.insert(0, os.path.dirname(__file__))
import slowformat

config.name = "TransVer"
config.test_format = slowformat.ShTest(execute_external=True)
config.suffixes = [".c", ".i", ".h", ".test", ".ia", ".spc"]
config.excludes = ["Inputs", "dev", "tools", "unit", "CMakeLists.txt"]
config.test_source_root = os.path.dirname(__file__)

root = os.path.dirname(config.test_source_root)
tools = config.llvm_tools_dir
clang = os.path.join(tools, "clang")
plugin = "-fplugin=" + os.path.join(config.build_dir, "lib", "libtransver.so")
arg = "-Xclang -plugin-arg-transver -Xclang"
# See tools/static-clang. The directories that test the integration with Clang load installed-clang.cfg.py.
config.clang = config.static_clang or clang
if config.static_clang:
    config.environment["TRANSVER_CLANG"] = config.static_clang
# Compiled harnesses and parsed models, shared by hundreds of tests.
oracles = os.path.join(config.build_dir, "test", "oracles")
os.makedirs(oracles, exist_ok=True)
config.oracles = oracles
config.transver = os.path.join(config.build_dir, "bin", "transver")

limits = "--timelimit %s --max-runs 20000" % lit_config.params.get("timelimit", "10m")
config.environment["TRANSVER_TEST_LIMITS"] = limits  # For scripts that run `transver check`.

# Longer names first: each is replaced wherever it occurs.
config.substitutions += [
    ("%plugin-cfa", f"{plugin} {arg} dump-cfa"),
    ("%plugin-text", f"{plugin} {arg} form=preprocessed {arg} standalone=no"),
    ("%plugin", plugin),
    ("%transform", f"{config.transver} transform --form preprocessed --standalone no"),
    ("%reduce", f"{config.transver} reduce --form preprocessed --standalone no"),
    ("%arg", arg),
    ("%clang", config.clang),
    ("%check", f"{config.transver} check {limits} --cross-check=no"),
    ("%chain", f"{config.transver} chain {limits}"),
    ("%transver-cc", config.transver + "-cc"),
    ("%transver", config.transver),
    ("%explore", f"env CC={config.clang} EXPLORE_CACHE={oracles} {config.test_source_root}/Inputs/explore"),
    ("%FileCheck", os.path.join(config.test_tools_dir, "FileCheck")),
    ("%split-file", os.path.join(config.test_tools_dir, "split-file")),
    ("%not", os.path.join(config.test_tools_dir, "not")),
    ("%llvm-major", config.llvm_major),
    ("%llvm-prefix", os.path.dirname(tools)),
    ("%python", sys.executable),
    ("%cases", os.path.join(config.test_source_root, "cases")),
    ("%utils", os.path.join(root, "utils")),
    ("%tools", os.path.join(config.test_source_root, "tools")),
    ("%build", config.build_dir),
    ("%automata", os.path.join(root, "automata")),
]

config.environment["LC_ALL"] = "C"
config.environment["TRANSVER_VERIFY"] = "yes"  # The plugin checks that its output compiles.
if "HOME" in os.environ:
    config.environment["HOME"] = os.environ["HOME"]


def runs(flags, condition):
    """Returns whether a program built with these flags runs here, and evaluates the C condition to zero."""
    with tempfile.TemporaryDirectory() as folder:
        source, program = os.path.join(folder, "a.c"), os.path.join(folder, "a")
        with open(source, "w") as file:
            file.write("#include <stdlib.h>\nint main(void) { exit(%s); }\n" % condition)
        built = subprocess.run([clang, *flags.split(), source, "-o", program], stderr=subprocess.DEVNULL)
        try:
            return built.returncode == 0 and subprocess.run([program]).returncode == 0
        except OSError:
            return False  # a kernel without 32-bit programs can still link them


config.available_features.add("llvm-" + config.llvm_major)
config.available_features.update(f"since-llvm-{major}" for major in range(14, int(config.llvm_major) + 1))
other_clangs = [path for path in sorted(glob.glob("/usr/lib/llvm-*/bin/clang")) if f"-{config.llvm_major}/" not in path]
if other_clangs:
    config.available_features.add("other-clangs")
    config.substitutions.append(("%other-clangs", " ".join(other_clangs)))
if config.sanitized:
    config.available_features.add("sanitized")
if runs("-m32", "sizeof(long) != 4"):
    config.available_features.add("m32")
if runs("-m32 -fsanitize=undefined", "0"):  # conda-forge has no 32-bit sanitizer runtimes
    config.available_features.add("m32-sanitizers")
if platform.machine() == "x86_64":
    config.available_features.add("x86-64")
if runs("-flto", "0"):
    config.available_features.add("lto")
if runs("-fsanitize=memory", "0"):
    config.available_features.add("msan")
if runs("-fsanitize=thread", "0"):
    config.available_features.add("tsan")
if shutil.which("csmith") and any(map(os.path.exists, ("/usr/include/csmith/csmith.h", "/usr/include/csmith.h"))):
    config.available_features.add("csmith")
for tool in ("gcc", "ccache", "distcc", "meson", "cmake", "ninja", "autoreconf", "arm-none-eabi-gcc", "bear"):
    if shutil.which(tool):
        config.available_features.add(tool)
for triple in ("arm-linux-gnueabihf", "aarch64-linux-gnu", "riscv64-linux-gnu"):
    qemu = "qemu-" + triple.split("-")[0]
    if shutil.which(qemu) and shutil.which(triple + "-ld") and os.path.exists(f"/usr/{triple}/lib/libc.a"):
        config.available_features.add(qemu)
cache = os.environ.get("TRANSVER_CACHE") or os.path.join(
    os.environ.get("XDG_CACHE_HOME") or os.path.expanduser("~/.cache"), "transver")
config.environment["TRANSVER_CACHE"] = cache  # Only downloads; slowformat.py sets XDG_CACHE_HOME.
cbmc = shutil.which("cbmc") or os.path.join(config.build_dir, "lib", "transver", "cbmc", "cbmc")
if os.access(cbmc, os.X_OK):
    config.available_features.add("cbmc")
    config.substitutions.append(("%program_cbmc", cbmc))
if shutil.which("frama-c"):
    config.available_features.add("frama-c")
if shutil.which("afl-fuzz"):
    config.available_features.add("afl")
if shutil.which("bwrap") and subprocess.run(
        ["bwrap", "--unshare-pid", "--unshare-net", "--ro-bind", "/", "/", "--proc", "/proc", "true"],
        stderr=subprocess.DEVNULL).returncode == 0:
    config.available_features.add("sandbox")
# System call 444 with these arguments returns the version of Landlock.
if ctypes.CDLL(None).syscall(444, None, None, 1) > 0 and os.path.exists(os.path.join(config.build_dir, "lib", "transver-sandbox")):
    config.available_features.add("landlock")
if os.environ.get("TRANSVER_SANDBOX") == "landlock":
    config.environment["TRANSVER_SANDBOX"] = "landlock"
for library in "sqlite3", "zlib":
    if subprocess.run([clang, "-E", "-include", library + ".h", "-xc", os.devnull], capture_output=True).returncode == 0:
        config.available_features.add(library)
if any(map(shutil.which, ("chromium", "chromium-browser", "google-chrome"))):
    config.available_features.add("chromium")
if importlib.util.find_spec("benchexec"):
    config.available_features.add("benchexec")
if all(shutil.which(name, path=os.environ["PATH"] + ":/usr/sbin") for name in ("sbatch", "slurmctld", "slurmd", "munged")):
    config.available_features.add("slurm")
if shutil.which("npm"):
    config.available_features.add("npm")
