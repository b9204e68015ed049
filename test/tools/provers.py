"""Compares provers with sanitizers: a property that an execution violates must not be proved."""

import functools
import os
import re
import shutil

import harness

# `none` is the static analyses alone.
PROVERS = ["none", "shapes", "cbmc", "invariants"]
ADDRESS = ("address,signed-integer-overflow,integer-divide-by-zero,shift-exponent,array-bounds,alignment,"
           "float-cast-overflow,unreachable,builtin")
OPERANDS = "pointer-overflow,array-bounds,nonnull-attribute,null,bool,function,vla-bound"
MEMORY = "memory"
# What a sanitizer reports, and the property that this violates. The first match counts.
REPORTS = [
    ("stack-overflow", "stack-overflow"),
    ("outside the range of representable", "float-conversion"),
    ("signed integer overflow|cannot be represented", "no-overflow"),
    ("division by zero", "division-by-zero"),
    ("shift exponent", "shift"),
    ("misaligned address", "alignment"),
    ("unreachable program point|passing zero to", "builtins"),
    ("attempting (double-)?free", "valid-free"),
    (r"out of bounds for type|AddressSanitizer: \S*(buffer-|use-after|SEGV|BUS|param)", "valid-deref"),
    ("detected memory leaks", "valid-memtrack"),
    ("use-of-uninitialized-value", "uninitialized"),
    ("Assertion .* failed", "assert"),
]
OPTIONS = "symbolize=0:allocator_may_return_null=1:detect_stack_use_after_return=1:hard_rss_limit_mb=2000"


def run_sandboxed(program, seconds, text="", arguments=(), needs="/usr"):
    """Runs a program in an empty directory, without network or write access. Returns None on timeout.

    The directory `needs` stays visible even if it is below /tmp."""
    environment = dict(os.environ, ASAN_OPTIONS=OPTIONS, MSAN_OPTIONS="symbolize=0", UBSAN_OPTIONS="symbolize=0",
                       TSAN_OPTIONS="symbolize=0:halt_on_error=1", TRANSVER_OPTIONS="symbolizer=")
    return harness.run(["bwrap", "--ro-bind", "/", "/", "--dev", "/dev", "--proc", "/proc", "--tmpfs", "/tmp",
                        "--ro-bind", needs, needs,
                        "--ro-bind", program, "/tmp/program", "--chdir", "/tmp", "--unshare-all", "--die-with-parent",
                        "sh", "-c", 'ulimit -s 8192; ulimit -f 200000; exec ./program "$@" >/dev/null', "sh", *arguments],
                       seconds, env=environment, stdin=None, input=text.encode())


@functools.cache
def link_flags(clang):
    """Returns flags that link AddressSanitizer quickly. Its static runtime takes longer to link than a program to compile."""
    runtime = harness.must([clang, f"-print-file-name=libclang_rt.asan-{os.uname().machine}.so"]).out.strip()
    # run_sandboxed hides /tmp.
    if not os.path.exists(runtime) or runtime.startswith("/tmp/") or not shutil.which("ld.gold"):
        return []
    return ["-shared-libasan", "-fuse-ld=gold", f"-Wl,-rpath,{os.path.dirname(runtime)}"]


def observe(tools, source, sanitizer, folder, seconds, text="", flags=()):
    """Runs a program under a sanitizer. Returns the violated property, "crash", "timeout", or None for a clean run."""
    program = folder / "sanitized"
    built = harness.run([tools.clang, "-w", f"-fsanitize={sanitizer}", "-fno-sanitize-recover=all", *flags, source,
                         *["-fno-sanitize=signed-integer-overflow"] * ("-fwrapv" in flags),
                         *(link_flags(tools.clang) if sanitizer == ADDRESS and "-m32" not in flags else []), "-lm", "-o", program])
    if built is None or built.status:
        raise harness.Skip("does not compile")
    done = run_sandboxed(program, seconds, text)
    if done is None:
        return "timeout"
    if done.err.startswith("bwrap:"):
        raise harness.Fail(done.err)
    for pattern, violated in REPORTS:
        if re.search(pattern, done.err[:20000]):
            return violated
    return "crash" if "Sanitizer" in done.err or 128 < done.status < 160 else None


def ask(tools, source, name, prover, timelimit, flags=()):
    """Returns the verdict of one prover, after the static analyses, on the property `name`."""
    done = harness.run([tools.transver, "check", "--cross-check=no", "--malloc=never-fails", "--plugin-arg", "value-analysis=yes", "--engine", prover,
                        "--timelimit", timelimit, "--max-unwind", 32, "--property", name, source, "--", "-w", *flags],
                       timeout=None)
    if done.status not in (0, 1, 2):
        raise harness.Fail(f"{prover}: exit status {done.status}\n{done.err[-1000:]}")
    return harness.verdict(done)
