#!/usr/bin/env python3
"""Generates random functions, and calls each proved one, under the sanitizers, with many small arguments that satisfy
its printed preconditions. An error or a call that does not terminate indicates a wrong proof."""

import argparse
import json
import os
import pathlib
import random
import re
import subprocess
import sys

NUMBERS = ["n", "k", "u", "i", "j", "b->used"]


class Writer:
    def __init__(self, chance):
        self.chance = chance

    def pick(self, *choices):
        return self.chance.choice(choices)

    def number(self, depth=0):
        if depth > 1 or self.chance.random() < 0.6:
            return self.pick(*NUMBERS, "i", "i", "n", "0", "1", "2", "3", "7")
        a, b = self.number(depth + 1), self.number(depth + 1)
        return self.pick(f"({a} + {b})", f"({a} - {b})", f"({a} + 1)", f"({a} - 1)", f"({a} / 2)", f"(2 * {a})",
                         f"({a} & 3)", f"({a} % 4)", f"({a} < {b} ? {a} : {b})", f"(unsigned char){a}", f"({a} >> 1)",
                         f"({a} / {self.pick(*NUMBERS)})", f"(1 << {self.pick(*NUMBERS)})", f"(int){a}")

    def place(self):
        index = self.number(1) if self.chance.random() < 0.7 else self.number()
        return self.pick(f"a[{index}]", f"a[{index}]", f"own[{index}]", f"s[{index}]", f"b->items[{index}]", "*p",
                         "b->used", "*a", f"b->few[{index}]")

    def value(self):
        return self.number() if self.chance.random() < 0.7 else self.place()

    def test(self):
        simple = f"{self.value()} {self.pick('<', '<', '<=', '!=', '==', '>')} {self.number()}"
        return self.pick(simple, simple, simple, "a", "!b", f"{simple} && {self.number()}", self.place())

    def block(self, depth):
        return "{ " + " ".join(self.statement(depth + 1) for _ in range(self.chance.randint(1, 3))) + " }"

    def statement(self, depth=0):
        kind = self.chance.random()
        if depth < 2 and kind < 0.25:
            i = "ij"[depth]
            head = self.pick(f"for ({i} = 0; {i} < {self.number()}; {i}++)", f"for ({i} = 0; {i} < n; {i}++)",
                             f"for ({i} = {self.number()}; {i} > 0; {i}--)", f"for ({i} = 0; {i} != k; {i}++)",
                             f"for ({i} = 0; s[{i}]; {i}++)", "for (; u; u--)", "for (p = a; p < a + n; p++)",
                             f"for ({i} = k; {i} <= n; {i} += 2)", "while (b->used < n)", "for (; *s; s++)")
            return f"{head} {self.block(depth)}"
        if depth < 3 and kind < 0.42:
            return f"if ({self.test()}) {self.block(depth)}" + self.pick("", f" else {self.block(depth)}")
        return self.pick(f"{self.place()} = {self.value()};", f"{self.place()} = {self.value()};",
                         f"{self.pick(*NUMBERS)} = {self.value()};", f"{self.pick(*NUMBERS, 'p')}++;",
                         f"r ^= {self.value()};", f"if ({self.test()}) return r;", f"p = {self.pick('a', 'own', 'b->items')};",
                         f"memset({self.pick('a', 'own', 'p')}, 0, {self.number(1)});", "r ^= strlen(s);",
                         f"r ^= at({self.pick('a', 'own', 'p')}, {self.number()});")

    def function(self, name):
        body = " ".join(self.statement() for _ in range(self.chance.randint(1, 3)))
        return (f"int {name}(int *a, char *s, struct box *b, int n, int k, unsigned u) "
                f"{{ int own[4] = {{1, 2, 3}}, *p = own, i = 0, j = 1, r = 0; {body} return r; }}\n")


def as_c(need):
    """Translates a precondition into C for the generated caller; returns None if that is not possible."""
    if need == "no two pointers to the same object":
        return "1"
    if "->items[" in need or "few[" in need or need.endswith("fits into int") and re.search(r"\*[as]\b", need):
        return None
    need = re.sub(r"(.*) fits into int", r"(\1) == (int)(\1)", need)
    for words, code in [(r"(\d+) or more", r"\1 <= the number of"), (r"a string at s", "length < size"),
                        (r"strlen\(s\)", "length"), (r"(\d+) << ", r"(__int128)\1 << "), (r"the number of (elements|bytes) before [\w>-]+", "0"),
                        (r"the number of (elements|bytes) at s\b", "size"), (r"the number of elements at b\b(?!-)", "1"),
                        (r"the number of bytes at b\b(?!-)", "(long)sizeof *b"),
                        (r"the number of elements at [\w>-]+", "count"), (r"the number of bytes at [\w>-]+", "(4 * count)")]:
        need = re.sub(words, code, need)
    # Preconditions refer to mathematical integers.
    return re.sub(r"(?<![\w>*])(n|k|u|b->used)\b(?!\[)", r"((long)\1)", need)


CALLER = r"""
#include <limits.h>
#include <stdint.h>
#include <stdio.h>
#include <unistd.h>
static int any(void) { return rand() % 12 ? rand() % 9 - 2 : (int[]){INT_MAX, INT_MIN, 40, 90}[rand() % 4]; }
static int *numbers(long count) {
  int *all = malloc(count * sizeof *all);
  while (count--)
    all[count] = any();
  return all;
}
#define CALLS(f, needs) \
  for (int turn = 0; turn < 400; turn++) { \
    const long count = 1 + rand() % 8, size = 1 + rand() % 8, length = rand() % (size + 1); \
    struct box *b = rand() % 8 ? malloc(sizeof *b) : NULL; \
    int *a = rand() % 8 ? numbers(count) : NULL, n = any(), k = any(); \
    unsigned u = rand() % 9; \
    char *s = rand() % 8 ? memset(malloc(size), 1 + rand() % 3, size) : NULL; \
    if (s && length < size) s[length] = 0; \
    if (b) *b = (struct box){rand() % 8 ? numbers(count) : NULL, any(), {any(), any()}}; \
    if (sigsetjmp(unknown, 0)) continue; \
    is_testing = 1; \
    const int keeps = needs; \
    is_testing = 0; \
    if (keeps && n < 300 && k < 300 && n > -300 && k > -300 && (!b || (b->used < 300 && b->used > -300) || !LOOPS_##f)) \
      current = #f, alarm(20), calls++, f(a, s, b, n, k, u); \
    else if (keeps && !LOOPS_##f) \
      current = #f, calls++, f(a, s, b, n, k, u); \
  }
#include <setjmp.h>
#include <signal.h>
static sigjmp_buf unknown;
static volatile int is_testing;
static const char *volatile current;
static long calls;
/* A precondition that cannot be evaluated counts as violated. */
static void fault(int number) {
  if (is_testing)
    siglongjmp(unknown, 1);
  fprintf(stderr, "wrong proof: %s\n", current);
  _exit(1);
}
void __asan_on_error(void) { if (!is_testing) fault(0); }
const char *__asan_default_options(void) { return "detect_leaks=0:handle_segv=0:handle_sigfpe=0:handle_sigill=0"; }
__attribute__((no_sanitize("address", "undefined"))) int main(void) {
  for (int i = 0; i < 5; i++)
    sigaction((int[]){SIGSEGV, SIGILL, SIGFPE, SIGALRM, SIGTRAP}[i], &(struct sigaction){.sa_handler = fault, .sa_flags = SA_NODEFER}, 0);
"""


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("transver")
    parser.add_argument("clang")
    parser.add_argument("folder", type=pathlib.Path)
    parser.add_argument("-n", type=int, default=150)
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--preconditions", default="any")
    parser.add_argument("--min-proved", type=int, default=20)
    args = parser.parse_args()
    args.folder.mkdir(parents=True, exist_ok=True)
    os.chdir(args.folder)
    writer = Writer(random.Random(args.seed))
    functions = {f"f{number}": writer.function(f"f{number}") for number in range(args.n)}
    pathlib.Path("functions.c").write_text(
        "#include <stdlib.h>\n#include <string.h>\nstruct box { int *items; int used; int few[2]; };\n"
        "static int at(const int *all, long i) { return all[i]; }\n" + "".join(functions.values()))
    subprocess.run([args.transver, "check", "--engine", "preconditions", "--preconditions", args.preconditions,
                    "--malloc", "never-fails", "--timelimit", "10m", "--max-unwind", "6", "--max-refinements", "4", "--max-runs", "200",
                    "--property", "valid-deref", "--property", "no-overflow", "--property", "division-by-zero", "-j", "1", "--json", "all.json",
                    "functions.c"], stdout=subprocess.DEVNULL, env={**os.environ, "XDG_CACHE_HOME": os.path.abspath("cache")})
    answers = {a["function"]: a for a in json.loads(pathlib.Path("all.json").read_text()) if a["function"] in functions}
    failed = [name for name, a in answers.items() if "has failed" in a.get("what", "")]
    calls = []
    for name, answer in answers.items():
        needs = [as_c(need) for need in answer.get("preconditions", "1").split("; ")]
        if answer["verdict"] == "proved" and None not in needs:
            loops = int(bool(re.search(r"\b(for|while)\b", functions[name])))
            calls.append(f"#define LOOPS_{name} {loops}\n  CALLS({name}, {' && '.join(f'({need})' for need in needs)})\n")
    pathlib.Path("calls.c").write_text('#include "functions.c"\n' + CALLER + "".join(calls) +
                                       '  printf("%ld calls\\n", calls);\n}\n')
    subprocess.run([args.clang, "-w", "-g", "-fsanitize=address,signed-integer-overflow,shift,array-bounds",
                    "-fsanitize-trap=undefined", "calls.c", "-o", "calls"], check=True)
    run = subprocess.run(["./calls"], capture_output=True, text=True)
    print(len(calls), "of", args.n, "functions are proved and called;", run.stdout.strip())
    for name in failed + re.findall(r"wrong proof: (\w+)", run.stderr):
        print(functions[name], answers[name])
    return bool(run.returncode or failed or len(calls) < args.min_proved)


if __name__ == "__main__":
    sys.exit(main())
