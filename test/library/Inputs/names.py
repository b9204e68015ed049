"""Prints the string literals in C++ sources that name a function of the library table, and fails if there are any.

usage: names.py TABLE ROOT

A literal names a function if it is a list of identifiers or patterns, most of which are in the table. Messages and
fragments of generated code thus do not count.
"""

import re
import sys
from collections.abc import Iterator
from pathlib import Path

EXIT_HANDLERS = "atexit|on_exit|at_quick_exit|quick_exit"
# The files that may name functions, and the names. Everything else asks the table.
ALLOWED = {
    # Implementations, bound to their names.
    "plugin/passes/link/Companion.cpp": EXIT_HANDLERS,
    "plugin/passes/lower/ExitHandlers.cpp": EXIT_HANDLERS,
    "plugin/passes/threads/Facts.cpp": "pthread_create",
    "utils/driver/adapters/Fuzzers.cpp": "fgets|sscanf",
    "utils/engines/shapes/transfer/Primitives.cpp": ".*",
    "utils/hangs/machine/": ".*",
    "utils/hangs/report/IdleCalls.cpp": "select",
    "utils/harness/api/PlanHarness.cpp": "strto.*",
    # Emitters of calls and declarations.
    "plugin/passes/link/AllocationFailures.cpp": "__errno_location",
    "plugin/weave/": EXIT_HANDLERS + "|calloc|realloc|strdup|strlen|wcslen|getenv|_exit|sigaction",
    # Words in the names of the user's functions, from which a harness guesses their roles.
    "utils/harness/": "realloc|memmove|fclose|getchar|recv",
}
AMBIGUOUS = re.compile(
    r"""
    # Ordinary words, and names of attributes, formats, instructions and commands.
    abort|abs|access|assert|assume|clone|div|error|exit|free|index|link|log|nan|open|pause|read|remove|rewind|round|send
    |signal|times?|write|(in|de)flate|assume_aligned|malloc|printf|scanf|fma|prlimit
    # Variables, ways to end that generated code uses throughout, and the interfaces of verifiers and our runtime.
    |errno|opt(arg|err|ind)|stdin|_Exit|__assert_fail|reach_error|__(VERIFIER|CPROVER|model|transver)_.*
    """,
    re.VERBOSE,
)
# Comments and character literals are matched so that their quotes start no string.
TOKEN = re.compile(r"""//[^\n]*|/\*.*?\*/|R"(\w*)\(.*?\)\1"|'(?:\\.|[^'\\])'|"((?:\\.|[^"\\\n])*)["]""", re.DOTALL)


def named_functions(text: str, table: set[str]) -> Iterator[tuple[int, str]]:
    for token in TOKEN.finditer(text):
        if not re.fullmatch(r"[\w* ]+", token[2] or ""):
            continue
        words = token[2].split()
        if 2 * sum(word in table or "*" in word for word in words) > len(words):
            for word in words:
                if word in table and not AMBIGUOUS.fullmatch(word):
                    yield text.count("\n", 0, token.start()) + 1, word


def main() -> bool:
    entries = re.sub(r"#.*|^[\w-]+:", "", Path(sys.argv[1]).read_text(), flags=re.MULTILINE)
    table = {word for word in entries.split() if "*" not in word}
    root = Path(sys.argv[2])
    found = False
    for file in sorted([*root.glob("plugin/**/*"), *root.glob("utils/**/*")]):
        path = file.relative_to(root).as_posix()
        if file.suffix not in (".cpp", ".h") or path.startswith(("utils/models/", "utils/runtime/")):
            continue
        allowed = "|".join(names for prefix, names in ALLOWED.items() if path.startswith(prefix))
        for line, name in named_functions(file.read_text(), table):
            if not re.fullmatch(allowed, name):
                print(f"{path}:{line}: '{name}' should be looked up in automata/library.txt")
                found = True
    return found


if __name__ == "__main__":
    sys.exit(main())
