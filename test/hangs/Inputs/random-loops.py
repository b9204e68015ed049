"""Prints a program with COUNT loops, in each of which a counter reaches the exit by a random chain of detours.

usage: random-loops.py COUNT SEED

`program N LIMIT` runs loop N until the counter reaches LIMIT. With -DCUT, the last link of each chain is missing.
"""
import random
import sys

random.seed(int(sys.argv[2]))
# Each sets Y to 1 if X is 1, and leaves it 0 while X is 0. S is a suffix for its own variables.
DETOURS = [
    "if (X) Y = 1;", "Y = X ? keep(1) : 0;", "Y = table[X];", "Y = functions[X]();", "Y = X * 0.5 > 0.25;",
    "Y = (long double)X > 0;", "switch (X * 3) { case 3: Y = 1; case 1: keep(0); case 2: keep(1); case 4: keep(2); }",
    "for (int i = 0; i < X; i++) Y = keep(1);", "long aS[2] = {0}; aS[X] = 1; Y = aS[1];",
    "*(long *)keep((long)(X ? &Y : &unused)) = 1;", "memcpy(&Y, &table[1], X);", "memset(&Y, X, keep(1));",
    'char tS[24]; snprintf(tS, 24, "%ld", X); Y = atoi(tS);', "char tS[2] = {X}; Y = strlen(tS);",
    "long *pS = (long *)keep((long)calloc(2, 8)); pS[X] = 1; Y = pS[1]; free(pS);",
    "static char *pS; pS = realloc(pS, 2 + n % 3); pS[1] = 0; pS[X] = 1; keep(0); Y = pS[1];",
    "static long *pS; long *qS = malloc(8); *qS = X; if (pS) Y = *pS; free(pS); pS = qS;",
    "static char *pS; if (X) pS = malloc(1); keep(0); Y = pS != 0;",
    "static char *pS; free(pS); pS = malloc(9); Y = (char *)keep((long)(pS + X)) != pS;",
    "static long aS, bS; Y = bS, bS = aS, aS = X;", "static struct { unsigned a : 7, b : 3; } sS; sS.a++, sS.b = X; keep(0); Y = sS.b;",
    "Y = keep(X + 255) >> 8;", "if ((X | keep(0)) && (X & keep(1))) Y = keep(1);", "Y = (unsigned char)keep(X | n << 8);", 'Y = printf("%.*s", (int)X, "a");']

print("""#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include "hangs.h"
__attribute__((weak)) long keep(long value) { return value; }
static long no(void) { return 0; }
static long yes(void) { return 1; }
long table[] = {0, 1}, (*functions[])(void) = {no, yes}, unused, limit;
#ifdef CUT
#define DECIDES(value) (unused = value, keep(0))
#else
#define DECIDES(value) value
#endif""")
count = int(sys.argv[1])
for number in range(count):
    chain = [DETOURS[number % len(DETOURS)], *random.sample(DETOURS, number // len(DETOURS) % 3)]
    random.shuffle(chain)
    print(f"static void loop{number}(void) {{\n  long v0, v1 = 0, v2 = 0, v3 = 0;")
    print(f"  for (long n = 0; !DECIDES(v{len(chain)}); n++) {{\n    v0 = keep(n) >= limit;")
    for step, detour in enumerate(chain):
        print("   ", detour.replace("X", f"v{step}").replace("Y", f"v{step + 1}").replace("S", str(step)))
    print("  }\n}")
print("""void __transver_on_hang(const struct HangReply *reply) { _Exit(reply->Verdict == HangInfinite ? 1 : 2); }
int main(int count, char **words) {
  __transver_hang_settings = (struct HangSettings){.is_test = 1, .describes_progress = 1};
  limit = atol(words[2]);
  (void (*[])(void)){%s}[atoi(words[1])]();
}""" % ", ".join(f"loop{number}" for number in range(count)))
