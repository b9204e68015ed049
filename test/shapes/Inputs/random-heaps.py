#!/usr/bin/env python3
"""Compares the claims of the engine 'shapes' about random C programs with their executions.

Each program applies operations to a data structure as directed by its input, and then frees it. Two in three
are mutated, so only executing them under AddressSanitizer shows whether they are correct. A program is
  wrong   if an execution refutes a claim or the analyzer fails (the program is kept), otherwise
  flawed  if an execution has an invalid access or free, leaks, hangs or calls reach_error(), otherwise
  proved  if memory safety is claimed, and otherwise open.
Termination and unreach-call are checked if an execution refutes them, and for one in eight other programs.
The exit status is 1 if any program is wrong or too few are proved. '--seed N -n 1' repeats program N.

usage: random-heaps.py --transver PATH --clang PATH [--seed N] [-n COUNT]
                       [--proved-at-least N] [--keep DIRECTORY]
"""
import argparse
import collections
import random
import re
import subprocess
import sys
import tempfile
from pathlib import Path

PROPERTIES = ("memory-safety", "termination", "unreach-call")
PRELUDE = """#include <stdlib.h>
#include <string.h>
extern int __VERIFIER_nondet_int(void);
extern void reach_error(void);
#define nondet __VERIFIER_nondet_int
#define check(c) ((c) ? (void)0 : reach_error())
#define NEW(p) node *p = malloc(sizeof *p)
typedef struct node node;
"""

# A program has every 'top' and 'init', the first 'op' and some others, and one 'end'. `x ...` is included if the
# feature x is selected. There are no globals, so any block that main does not free is leaked.
TEMPLATES = {
    "list": """
top: struct node { node *next; int key; `s char *name;` };
     static void drop(node *p) { `s free(p->name);` free(p); }
init: node *head = NULL; `t node *tail = NULL;` `c int size = 0;`
op: NEW(p); p->key = k; `s p->name = strdup("ab");` p->next = head; `t if (!head) tail = p;`
    head = p; `c size++;`
op: `t NEW(p); p->key = k; p->next = NULL; if (tail) { tail->next = p; } else { head = p; }
    tail = p;` `t,s p->name = NULL;` `t,c size++;`
op: if (head != NULL) { node *p = head; head = p->next; drop(p); `t if (!head) tail = NULL;`
    `c size--;` }
op: node **at = &head; `t node *last = NULL;` while (*at && (*at)->key != k) { `t last = *at;`
    at = &(*at)->next; } if (*at) { node *p = *at; *at = p->next; `t if (p == tail) tail = last;`
    drop(p); `c size--;` }
op: node *r = NULL; `t tail = head;` while (head != NULL) { node *p = head; head = p->next;
    p->next = r; r = p; } head = r;
op: `c node *p = head; for (int i = 0; i < size; i++) { p = p->next; } check(p == NULL);`
op: for (node *p = head; p; p = p->next) { `s free(p->name); p->name = strdup("c");`
    `t if (p->next == NULL) check(p == tail);` }
end: while (head != NULL) { node *p = head->next; drop(head); head = p; }
end: for (node *p = head, *q; p; p = q) { q = p->next; drop(p); `c size--;` } `c check(size == 0);`
""", "doubly": """
top: struct node { node *next, *prev; int key; };
init: node *head = NULL, *tail = NULL;
op: NEW(p); p->key = k; p->prev = NULL; p->next = head;
    if (head != NULL) { head->prev = p; } else { tail = p; } head = p;
op: if (tail != NULL) { NEW(p); p->key = k; p->next = NULL; p->prev = tail; tail->next = p;
    tail = p; }
op: node *p = head; while (p && p->key != k) { p = p->next; }
    if (p) { if (p->prev) { p->prev->next = p->next; } else { head = p->next; }
    if (p->next) { p->next->prev = p->prev; } else { tail = p->prev; } free(p); }
op: if (head != tail) { tail = tail->prev; free(tail->next); tail->next = NULL; }
op: for (node *p = tail; p != head; p = p->prev) { check(p->prev->next == p); }
end: while (head != NULL) { node *p = head; head = p->next; free(p); }
end: while (tail != NULL) { node *p = tail->prev; free(tail); tail = p; }
""", "ring": """
top: struct node { node *next, *prev; int key; };
     static void put(node *a, node *p) { p->next = a->next; p->prev = a; a->next->prev = p;
     a->next = p; } static void cut(node *p) { p->prev->next = p->next; p->next->prev = p->prev; }
init: node local, *s = &local; `s s = malloc(sizeof *s);` s->next = s; s->prev = s;
op: NEW(p); p->key = k; put(s`t ->prev`, p);
op: if (s->next != s) { node *p = s->next; cut(p); free(p); }
op: if (s->prev != s) { node *p = s->prev; cut(p); put(s, p); }
op: for (node *p = s->next, *q; p != s; p = q) { q = p->next; if (p->key < k) { cut(p); free(p); } }
op: for (node *p = s->prev; p != s; p = p->prev) { check(p->next->prev == p); }
end: while (s->next != s) { node *p = s->next; cut(p); free(p); } `s free(s);`
end: node *p = s->prev; while (p != s) { node *q = p->prev; free(p); p = q; } `s free(s);`
""", "tree": """
top: struct node { node *left, *right; int key; };
     static node *add(node *t, int k) { if (t == NULL) { t = calloc(1, sizeof *t); t->key = k; }
     else if (k < t->key) { t->left = add(t->left, k); } else { t->right = add(t->right, k); }
     return t; } static void clear(node *t) { if (t) { clear(t->left); clear(t->right); free(t); } }
init: node *root = NULL;
op: node **at = &root; `t while (*at) { at = k < (*at)->key ? &(*at)->left : &(*at)->right; }`
    *at = add(*at, k);
op: node **at = &root; if (root != NULL) { while ((*at)->left) { at = &(*at)->left; }
    node *p = *at; *at = p->right; free(p); }
op: node *p = root; while (p && p->key != k) { p = k < p->key ? p->left : p->right; }
    if (p != NULL) { check(p->key == k); clear(p->left); p->left = NULL; }
op: if (root && root->left) { node *p = root->left; root->left = p->right; p->right = root;
    root = p; }
end: clear(root);
end: while (root != NULL) { node *p = root->left; if (p) { root->left = p->right; p->right = root; }
     else { p = root->right; free(root); } root = p; }
""", "vector": """
init: int size = 0, room = 2; int *a = malloc(room * sizeof *a);
op: if (size == room) { room = room `t * 2` + 1; a = realloc(a, room * sizeof *a); } a[size] = k;
    size++;
op: if (size > 0) { size--; a[size] = 0; }
op: if (k >= 0 && k < size) { memmove(a + k, a + k + 1, (size - k - 1) * sizeof *a); size--; }
op: for (int i = 1; i < size; i++) { if (a[i - 1] < a[i]) a[i] = a[i - 1]; }
op: if (size > 0) { room = size; a = realloc(a, room * sizeof *a); }
end: check(size <= room); free(a);
""", "strings": """
init: char *local[4], **a = local; `s a = malloc(4 * sizeof *a);` int size = 0;
op: if (size < 4) { a[size] = strdup("ab"); size++; }
op: if (k >= 0 && k < size) { free(a[k]); for (int i = k; i < size - 1; i++) { a[i] = a[i + 1]; }
    size--; }
op: if (k >= 0 && k < size) { char *p = malloc(strlen(a[k]) + 1); strcpy(p, a[k]); free(a[k]);
    a[k] = p; }
op: if (size > 1) { char *p = a[0]; a[0] = a[size - 1]; a[size - 1] = p; }
end: for (int i = 0; i < size; i++) { free(a[i]); } `s free(a);`
end: while (size > 0) { size--; free(a[size]); } `s free(a);`
""", "text": """
init: char local[6], *s = local; `s s = malloc(6);` int size = 0; s[0] = 0;
op: if (size < 5) { s[size] = k > 0 ? 'a' : ' '; size++; s[size] = 0; }
op: while (size > 0 && s[size - 1] == ' ') { size--; } s[size] = 0;
op: if (k >= 0 && k < size) { for (int i = k; i < size; i++) { s[i] = s[i + 1]; } size--; }
op: if (size + 2 < 6) { strcat(s, "b "); size += 2; }
op: char *p = malloc(size + 1); strcpy(p, s); free(p);
op: int i = 0; while (s[i] != 0) { i++; } check(i == size);
end: `c check(s[size] == 0);` `s free(s);`
"""}

EXCHANGES = [(" < ", " <= "), (" > ", " >= "), (" == ", " != "), (" + 1", " - 1"), (" + 1", ""),
             (" - 1", ""), ("->next", "->prev"), ("->left", "->right")]
STATEMENT = r"^ +(?![ }]).*;\n"
MUTATIONS = [(STATEMENT, ""), (f"({STATEMENT})({STATEMENT})", r"\2\1"),
             (r"\b\d+\b", lambda m: str(int(m[0]) + 1)), (r"\b\d+\b", lambda m: str(int(m[0]) - 1))]
MUTATIONS += 2 * MUTATIONS[:2]  # weighted, or the many substitutions would crowd them out
MUTATIONS += [(re.escape(a), b) for pair in EXCHANGES for a, b in (pair, pair[::-1]) if a]

HARNESS = r"""
#include <sanitizer/allocator_interface.h>
#include <sanitizer/asan_interface.h>
#include <dlfcn.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>
static long steps;
static void refute(const char *property) { puts(property); fflush(stdout); _exit(0); }
void reach_error(void) { refute("unreach-call"); }
/* Steps, unlike seconds, do not depend on the load of the machine. */
void __sanitizer_cov_trace_pc(void) { if (++steps > 200000) refute("termination"); }
int __VERIFIER_nondet_int(void) { return rand() % 4 ? rand() % 8 : rand() % 48 - 8; }
const char *__asan_default_options(void) { return "symbolize=0:detect_leaks=0"; }
void __asan_on_error(void) {
  const char *what = __asan_get_report_description();
  /* The analyzer assumes unlimited memory, and an overlap is not an invalid access. */
  if (strstr(what, "too-big") || strstr(what, "out-of-memory") || strstr(what, "overlap")) _exit(0);
  refute(strcmp(what, "stack-overflow") ? "memory-safety" : "termination");
}
int main(int argc, char **argv) {
  int (*program)(void) = NULL, status;
  void *library = dlopen(argv[argc - 1], RTLD_NOW);
  if (!library || !(program = dlsym(library, "main"))) return 1;
  /* A fork costs far more than a run, and a run that passes leaves nothing behind. */
  for (int batch = 0; batch < 8; batch++) {
    if (fork() == 0) {
      srand(batch + 1);
      size_t before = __sanitizer_get_current_allocated_bytes();
      for (int run = 0; run < 100; run++, steps = 0) {
        program();
        if (__sanitizer_get_current_allocated_bytes() != before) refute("memory-safety");
      }
      _exit(0);
    }
    if (wait(&status) < 0 || status != 0) return 1;
  }
}
"""


def lay_out(code):
    """Formats one statement per line, which the mutations rely on."""
    lines, depth = [], 0
    for piece in re.findall(r"for \(.*?\) \{|\};?|[^;{} ][^;{}]*[;{]", " ".join(code.split())):
        depth -= piece.startswith("}")
        lines.append("  " * depth + piece + "\n")
        depth += piece.endswith("{")
    return "".join(lines)


def generate(rng):
    """Returns the name of a template and a program generated from it."""
    name = rng.choice(list(TEMPLATES))
    features = {feature for feature in "cst" if rng.random() < 0.5}
    text = re.sub(r"`(\S+) ([^`]*)`", lambda m: m[2] if set(m[1].split(",")) <= features else "",
                  TEMPLATES[name])
    parts = collections.defaultdict(list)
    for kind, code in re.findall(r"^(\w+):(.*(?:\n .*)*)", text, re.M):
        parts[kind].append(code)
    first, *others = filter(str.strip, parts["op"])
    chosen = [first] + rng.sample(others, rng.randint(1, 3))
    cases = " else ".join(f"if (op == {i}) {{ {code} }}" for i, code in enumerate(chosen))
    rounds = rng.choice(["nondet() % 16", "nondet() % 16", "nondet()", "3"])
    code = lay_out(f"""{"".join(parts["top"])} int main(void) {{ {"".join(parts["init"])}
        for (int n = {rounds}; n > 0; n--) {{ int op = nondet() % {len(chosen)}, k = nondet();
        {cases} }} {rng.choice(parts["end"])} return 0; }}""")
    for _ in range(rng.choice([0, 0, 1, 1, 1, 2])):
        pattern, new = rng.choice([m for m in MUTATIONS if re.search(m[0], code, re.M)])
        at = rng.choice(list(re.finditer(f"(?={pattern})", code, re.M))).start()
        code = code[:at] + re.sub(pattern, new, code[at:], count=1, flags=re.M)
    return name, PRELUDE + code


def run(*command, check=False):
    return subprocess.run(["timeout", "120", *command], capture_output=True, text=True, check=check)


def judge(args, source, harness, ask_all):
    """Returns the program's classification and the analyzer's wrong claims about it."""
    library = source.with_suffix(".so")  # avoids linking the sanitizer runtime each time
    if run(args.clang, "-fsanitize=address", "-fsanitize-coverage=trace-pc,no-prune",
           "-ftrivial-auto-var-init=pattern", "-Werror=return-type", "-Werror=division-by-zero",
           "-shared", "-fPIC", source, "-o", library).returncode:
        return "skipped", []
    refuted = set(run(harness, library, check=True).stdout.split())
    claimed, faults = set(), []
    for name in PROPERTIES if ask_all else sorted(refuted | {"memory-safety"}):
        status = run(args.transver, "check", "--cross-check=no", "--engine", "shapes", "--timelimit", "10m",
                     "--property", name, source).returncode
        if status == 0:
            claimed.add(name)
        elif status != 2:
            faults.append(f"exit status {status} for {name}")
    faults += [f"a run refutes the claim of {name}" for name in sorted(claimed & refuted)]
    if faults or refuted:
        return "wrong" if faults else "flawed", faults
    return "proved" if "memory-safety" in claimed else "open", []


def main():
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("--transver", required=True, metavar="PATH")
    parser.add_argument("--clang", required=True, metavar="PATH")
    parser.add_argument("--seed", type=int, default=1, metavar="N", help="of the first program")
    parser.add_argument("-n", type=int, default=100, metavar="COUNT")
    parser.add_argument("--proved-at-least", type=int, default=0, metavar="N")
    parser.add_argument("--keep", type=Path, metavar="FOLDER", help="for the wrong programs")
    args = parser.parse_args()
    counts = dict.fromkeys(["proved", "flawed", "open", "wrong", "skipped"], 0)
    with tempfile.TemporaryDirectory() as folder:
        source, harness = Path(folder, "program.c"), Path(folder, "harness")
        source.write_text(HARNESS)
        run(args.clang, "-fsanitize=address", "-rdynamic", source, "-o", harness, check=True)
        for seed in range(args.seed, args.seed + args.n):
            name, code = generate(random.Random(seed))
            source.write_text(code)
            verdict, faults = judge(args, source, harness, ask_all=seed % 8 == 0)
            counts[verdict] += 1
            if faults:
                args.keep = args.keep or Path(tempfile.mkdtemp(prefix="random-heaps-"))
                args.keep.mkdir(parents=True, exist_ok=True)
                kept = args.keep / f"{name}-{seed}.c"
                kept.write_text(code)
                print(f"seed {seed}: {'; '.join(faults)}: {kept}", flush=True)
    print(", ".join(f"{count} {verdict}" for verdict, count in counts.items()))
    return int(counts["wrong"] > 0 or counts["proved"] < args.proved_at_least)


if __name__ == "__main__":
    sys.exit(main())
