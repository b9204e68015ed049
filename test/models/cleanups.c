// Cleanups lowered to calls run at the same points and in the same order as with the compiler.
// RUN: %clang %s -o %t.plain && %t.plain > %t.expected
// RUN: %transform --models yes --property unreach-call %s -o %t.c
// RUN: %clang -w %t.c -o %t && %t | diff %t.expected -
// The attribute remains only where a name is shadowed.
// RUN: test $(grep -c 'cleanup *(' %t.c) = 1
extern int __tell(const char *, ...) __asm__("printf");
static void gone(int *p) { __tell("%d ", *p), *p = -1; }
#define KEPT __attribute__((cleanup(gone))) int

static int jumps(int way) {
  KEPT a = 1, b = 2;
again:;
  KEPT c = 3;
  for (KEPT i = 0; i < 3; i++) {
    KEPT d = 4;
    switch (way) {
    case 0: {
      KEPT e = 5;
      break;
    }
    case 1:
      continue;
    case 2:
      goto out;
    case 3:
      way = 4;
      goto again;
    }
    if (way == 4)
      break;
    else if (way == 5)
      return a, d + i;
  }
  do {
    KEPT f = 6;
    if (way)
      continue;
  } while (0);
out:
  return b;
}
static void hidden(void) {
  KEPT a = 7;
  {
    int a = 8;
    if (a)
      return;
  }
}
int main(void) {
  KEPT last = 9;
  for (int way = 0; way < 6; way++)
    __tell("= %d\n", jumps(way));
  hidden();
}
