# SPDX-License-Identifier: Apache-2.0
"""Checks that each built-in property, as a monitor, reports a fault that is planted in Jansson.

For each property, builds the library with CMake and CC=transver-cc, runs its test suite, and lists the reports for you
to review. It then edits one line, rebuilds, and expects a new report from the same suite.
"""
import os
import pathlib
import re
import shutil
import subprocess
import tempfile

import harness

OPEN = 'fp = fopen(path, "rb");'  # in json_load_file(), which the tests call with a missing file
LEAK = ("jsonp_free(lex->value.string.val);", "")
OVERRUN = ("jsonp_malloc(lex->saved_text.length + 1)", "jsonp_malloc(lex->saved_text.length - 2)")


def added(code):
    """Returns an edit that adds `code` where `path` is a file name and `flags` is 0."""
    return OPEN, f"{OPEN} {{ {code} }}"


# For each property, a snippet of src/load.c and its replacement.
FAULTS = {
    "alignment": added("int words[2] = {0}; flags = *(int *)((char *)words + 1);"),
    "array-bounds": added("char seen[2] = {0}; flags = seen[flags + 2];"),
    "assert": ("assert(str[0] == 'u');", "assert(str[0] == 'U');"),
    "builtins": added("flags = __builtin_ctz(flags);"),
    "conversion": added("char size = strlen(path) * 512;"),
    "data-race": added("pthread_t t; pthread_create(&t, 0, race, 0); usleep(9999); race(0); pthread_join(t, 0);"),
    "division-by-zero": added("flags = 100 / flags;"),
    "errors": added("reach_error();"),
    "file-handle": added('FILE *log = fopen("/dev/null", "w"); if (fp) fclose(log);'),
    "float-conversion": ("lex->value.real = doubleval;", "lex->value.real = (int)doubleval;"),
    "lock": added("lock(); if (fp) unlock();"),
    "memory-cleanup": LEAK,
    "memory-safety": OVERRUN,
    "mutex": added("static pthread_mutex_t m; pthread_mutex_lock(&m); if (fp) pthread_mutex_unlock(&m);"),
    "no-overflow": ("value <<= 4;", "value *= 65536;"),
    "null-dereference": added("flags = *(char *)fp;"),
    "shift": ("value <<= 4;", "value <<= 8 * i;"),
    "stack-overflow": added("if (!fp) json_load_file(path, flags, error);"),
    "termination": added("while (*path) if (*path == '/') path++;"),
    "uninitialized": ("int32_t value = 0;", "int32_t value;"),
    "unreach-call": added("reach_error();"),
    "unsigned-overflow": added("flags -= 1;"),
    "valid-deref": OVERRUN,
    "valid-free": added("jsonp_free((void *)path);"),
    "valid-memtrack": LEAK,
    "valid-operands": added("char seen[2]; path = seen + (flags + 3);"),
}
PRELUDE = """#include <pthread.h>
#include <unistd.h>
static void lock(void) {}
static void unlock(void) {}
static void *race(void *unused) { static volatile int count; count++; return unused; }
void reach_error(void);
#line 1
"""


def reports(folder, halt):
    """Builds and tests. Returns CTest's summary and the first lines of the reports."""
    harness.must(["ninja", "-j1", "-C", folder])
    log = folder / "reports"
    for path in folder.glob("reports*"):
        path.unlink()
    env = dict(os.environ, TRANSVER_OPTIONS=f"halt={halt:d}:brief=1:report={log}", TSAN_OPTIONS=f"log_path={log}")
    printed = subprocess.run(["ctest", "--timeout", "60"], cwd=folder, env=env, capture_output=True, text=True).stdout
    text = "".join(path.read_text().replace(f"{folder.parent}/", "") for path in folder.glob("reports*"))
    return re.search(r"\d+% tests passed.*", printed)[0], set(re.findall(r"(?m)^(?:\S+:\d+:\d+|SUMMARY): .*", text))


def main():
    parser = harness.parser(__doc__)
    parser.add_argument("properties", nargs="*", help="default: all of " + ", ".join(FAULTS))
    args = parser.parse_args()
    if set(args.properties) - set(FAULTS):
        parser.error("no fault is defined for " + ", ".join(set(args.properties) - set(FAULTS)))
    compiler = harness.Tools(args.build).transver.parent / "transver-cc"
    missed = 0
    with tempfile.TemporaryDirectory() as work:
        source = shutil.copytree(harness.real_program("jansson"), pathlib.Path(work) / "jansson")
        folder, file = source / "_build", source / "src/load.c"
        original = file.read_text()
        os.environ.update(CC=str(compiler), CFLAGS="-g -pthread", TRANSVER_PROPERTY="none")
        harness.must(["cmake", "-G", "Ninja", "-S", source, "-B", folder, "-DJANSSON_BUILD_DOCS=OFF"])
        for name in args.properties or FAULTS:
            os.environ["TRANSVER_PROPERTY"] = name
            harness.must(["ninja", "-C", folder, "clean"])
            file.write_text(original)
            summary, before = reports(folder, halt=False)
            file.write_text(PRELUDE + original.replace(*FAULTS[name]))
            new = reports(folder, halt=not before)[1] - before
            missed += not new
            print(f"{name}: {summary}; {len(before)} reports", *sorted(before),
                  f"planted: {min(new, default='MISSED')}", sep="\n  ", flush=True)
    return missed > 0
