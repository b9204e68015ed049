/* Exhausts processes, memory and disk space. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

extern int __VERIFIER_nondet_int(void);

int main(void) {
  int n = __VERIFIER_nondet_int();
  if (n == 1)
    for (;;)
      fork();
  if (n == -1)
    for (;;)
      memset(malloc(1 << 20), 1, 1 << 20);
  if (n == 2)
    for (unsigned i = 0;; i++) {
      char name[32];
      sprintf(name, "file-%u", i);
      FILE *file = fopen(name, "w");
      for (int j = 0; file && j < 1 << 20; j++)
        fputs("all of it", file);
      if (file)
        fclose(file);
    }
  if (n == 3)
    for (;;)
      puts("so much to say");
  return 0;
}
