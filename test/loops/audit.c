// The audit notices a ranking function that does not decrease, here because an assumption is false.
// RUN: rm -rf %t* && %python %tools/audit-loops --build %build %t.a %s && %clang %t.a -o %t
// RUN: %t 2>&1 | %FileCheck %s --implicit-check-not=violated
// RUN: %t overlap 2>&1 | %FileCheck %s --check-prefixes=CHECK,OVERLAP
// CHECK: audit.c:[[@LINE+4]]: audited
// OVERLAP: audit.c:[[@LINE+3]]: violated
struct state { unsigned char left; };
void drain(struct state *s, unsigned char *out, volatile int *fuel) {
  while (s->left && --*fuel)
    s->left--, *out = 9;
}

int main(int count, char **words) {
  struct state s[2] = {{9}};
  drain(s, (unsigned char *)s + (count < 2), &(int){20});
}
