// case: A loop extends the file that it reads.
// property: termination
// provers: shapes
// RUN: %faulty %s
#include <stdio.h>
int main(void) {
  FILE *out = fopen("log", "w"), *in = fopen("log", "r");
  if (in && out)
    do {
      fputc(1, out);
      fflush(out);
    } while (fgetc(in) != EOF);
}
