"""Compares the traits for termination in a library table with the C library.

usage: traits.py calls CLANG TABLE          calls each function with such a trait (see traits.h), and prints the wrong ones
       traits.py unclassified CLANG TABLE   prints the functions of ISO C that have neither such a trait nor an effect
"""
import pathlib
import re
import subprocess
import sys

ISO = """assert complex ctype errno fenv inttypes locale math setjmp signal stdatomic stdio stdlib string threads time uchar
    wchar wctype"""
POSIX = "arpa/inet err fnmatch langinfo netdb pthread sys/select sys/sysmacros sys/uio unistd"
# Declares the names of optimized builds, but lets no optimizer remove a call.
FLAGS = ["-w", "-fno-builtin", "-D_GNU_SOURCE", "-D__OPTIMIZE__", "-U__NO_INLINE__", "-D_FORTIFY_SOURCE=2"]
EFFECTS = "pure output ends allocates frees resizes fills copies-string jumps".split()
TRAITS = """stateless stateless-fills-array only-outputs end-of-file-is-negative end-of-file-is-zero tests-end-of-file
    accesses-at-most-arg-3""".split()

# Arguments by the type of the parameter. The first pattern that matches applies.
BY_TYPE = {
    r".*va_list.*": "list",
    r"(__)?FILE \*": "stream()",
    r"const (char|void) \*": "text(0)",
    r"(char|void) \*": "text(1)",
    r"const wchar_t \*": "wide(0)",
    r"wchar_t \*": "wide(sizeof(wchar_t))",
    r"const .*[^*]\*": "object(0)",
    r".*\*": "object(sizeof *({})0)",
    r"size_t|ssize_t": "COUNT",
    r"wctype_t": 'wctype("alpha")',
    r"wctrans_t": 'wctrans("toupper")',
    r".*(float|double)": "0.25 + variant",
    r".*": "10 + variant",
}
# Arguments by the name of the function, where the types do not tell. `_` stands for the argument from BY_TYPE.
BY_NAME = {
    r"scanf": '"%d", INT',
    r"[fs]scanf": '_, "%d", INT',
    r"wscanf": 'L"%d", INT',
    r"[fs]wscanf": '_, L"%d", INT',
    r"(__)?read(_.*)?|write|v?dprintf": "0",
    r"(__)?pread.*": "0, _, _, 0",
    r"recv|__recv_alias": "connection, _, _, 0",
    r"__recv_chk_warn": "connection, _, _, _, 0",
    r"readv": "0, &(struct iovec){text(1),COUNT}, 1",
    r"(__)?fread.*_chk_warn": "_, _, 1",
    r"(__)?fread.*": "_, 1",
    r"__fget.*_chk_warn": "_, 64",
    r"rawmemchr": "_, 0",
    r"inet_ntop": "AF_INET, _, _, 32",
    r"inet_pton": 'AF_INET, "1.2.3.4"',
    r"getline|getdelim": "&(char*){text(1)}, &(size_t){64}",
    r"strsep": '&(char*){text(0)}, " "',
    # Builtins, which no header declares.
    r"fpclassify": "0, 1, 2, 3, 4, 0.25 + variant",
    r"is(greater|less|unordered).*|complex": "0.25 + variant, 1.0",
    r"signbitl": "0.25L - variant",
    r"(parity|clrsb|bitreverse).*|unpredictable|classify_type": "variant",
    r"rotate.*": "variant, 3",
    r"assume_aligned|dynamic_object_size|prefetch": "text(0), 1",
    r"memcpy_inline": "text(1), text(0), COUNT",
    r"[su]?(add|sub|mul)_overflow": "variant, 3, INT",
    r".*[^u]ll_overflow": "variant, 3, object(sizeof(long long))",
    r".*l_overflow": "variant, 3, object(sizeof(long))",
}
VOID_BUILTINS = "prefetch", "memcpy_inline"


def lookup(patterns, key):
    return next((value for pattern, value in patterns.items() if re.fullmatch(pattern, key)), "")


def includes(headers):
    return "".join(f"#include <{name}.h>\n" for name in headers.split())


def declarations(clang, headers, flags):
    """Returns the result type and the parameter types of each function that the headers declare."""
    dump = subprocess.check_output([clang, *flags, "-fsyntax-only", "-Xclang", "-ast-dump", "-xc", "-"],
                                   input=includes(headers), text=True)
    found = re.findall(r"^.-FunctionDecl [^'\n]* (\w+) '([^'(]*)\(([^')]*)", re.sub(r"(__)?restrict", "", dump), re.M)
    # A later declaration may be a fortified overload, with other qualifiers.
    return {name: (result.strip(), [each for each in parameters.split(", ") if each not in ("void", "...")])
            for name, result, parameters in reversed(found)}


def call(name, declared):
    """Returns a statement that calls the function and records its result."""
    callee = next((each for each in (name, f"__{name}_chk") if each in declared), f"__builtin_{name}")
    result, types = declared.get(callee, ("void" if name in VOID_BUILTINS else "", []))
    arguments = [lookup(BY_TYPE, each).format(each) for each in types]
    for index, given in enumerate(filter(None, lookup(BY_NAME, name).split(", "))):
        if given != "_":
            arguments[index:index + 1] = [given]
    value = f"({callee})({', '.join(arguments)})"
    if result == "void":
        return value
    return f"RECORD({'(uintptr_t)' * ('*' in result or name in ('assume_aligned', 'wctrans'))}{value}{'.quot' * ('div_t' in result)})"


def main():
    command, clang, file = sys.argv[1:]
    text = re.sub("#.*", "", pathlib.Path(file).read_text())
    entries = [(kind, name) for kind, names in re.findall(r"^(\S+):(.*(?:\n .*)*)", text, re.M) for name in names.split()]
    if command == "unclassified":
        known = {name for kind, name in entries if kind in EFFECTS + TRAITS[:-1]}
        names = declarations(clang, ISO, ["-std=c17"]).keys() - known
        print(*sorted(name for name in names if not name.startswith("__")), sep="\n")
        return 0
    declared = declarations(clang, f"{ISO} {POSIX}", FLAGS)
    program, checks = includes(f"{ISO} {POSIX} traits"), ""
    for number, (kind, name) in enumerate(entries):
        # The aliases in fortified headers vary with the version of glibc.
        if kind in TRAITS and (name in declared or not name.endswith(("_alias", "_warn", "_nulldst"))):
            program += f"static void call{number}(va_list list) {{ {call(name, declared)}; }}\n"
            checks += f'  failed |= check("{kind}: {name}", {kind.replace("-", "_")}, call{number});\n'
    pathlib.Path("calls.c").write_text(f"{program}int main(void) {{\n  int failed = 0;\n{checks}  return failed;\n}}\n")
    subprocess.run([clang, *FLAGS, "-I", pathlib.Path(__file__).parent, "calls.c", "-Wl,-z,now", "-lm", "-pthread", "-o", "calls"],
                   check=True)
    # With restartable sequences, the kernel writes the number of the current core into the memory of the process.
    # A function that frees its temporary blocks would still reorder the allocator's lists of small blocks.
    tunables = "glibc.pthread.rseq=0:glibc.malloc.tcache_count=0:glibc.malloc.mxfast=0"
    return subprocess.call(["./calls"], env={"GLIBC_TUNABLES": tunables})


sys.exit(main())
