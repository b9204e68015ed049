// Runs program_main() on many inputs, and prints how each execution ends.
#include <setjmp.h>
#include <stdio.h>

static jmp_buf End;
static unsigned Seed;
static int IsFirst;

int program_main(void);

int __VERIFIER_nondet_int(void) {
  static const int Firsts[] = {7, 101, 2000, -9, 3, 50};
  Seed = Seed * 1103515245u + 12345u;
  int Any = (int)(Seed >> 16 & 15) - 4;
  int Value = IsFirst ? Firsts[(Seed >> 20) % 6] : Any;
  IsFirst = 0;
  return Value;
}

static void end(const char *How) {
  printf(" %s\n", How);
  longjmp(End, 1);
}
void reach_error(void) { end("error"); }
void cut(void) { end("cut"); }
void __VERIFIER_assume(int Holds) {
  if (!Holds)
    end("assume");
}

int main(void) {
  for (unsigned Run = 0; Run < 500; ++Run) {
    Seed = Run * 2654435761u;
    IsFirst = 1;
    printf("%u", Run);
    if (!setjmp(End))
      printf(" %d\n", program_main());
  }
  return 0;
}
