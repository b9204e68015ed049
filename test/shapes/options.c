// Options, any number of arguments, files, and a printf-like function.
// RUN: %judge %s
// REQUIRES: msan
// proved: memory-safety memory-cleanup uninitialized no-overflow termination division-by-zero
// flaw 1: valid-deref
// flaw 2: valid-deref
// flaw 3: division-by-zero
// arguments: -q -n 0 /dev/null abcdefghijkl
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>
static void tell(const char *format, ...) {
  va_list list;
  va_start(list, format);
  vfprintf(stderr, format, list);
  va_end(list);
}
int main(int argc, char **argv) {
  int each = 1;
  for (int option; (option = getopt(argc, argv, "qn:")) != -1;)
    if (option == 'n' || (FLAW == 1 && option == 'q'))
      each = atoi(optarg);
  if (each < 1 - (FLAW == 3))
    each = 1;
  for (int i = optind; i < argc; i++) {
    char name[12];
    sprintf(name, FLAW == 2 ? "%.12s" : "%.11s", argv[i]);
    FILE *in = fopen(argv[i], "r");
    if (!in) {
      tell("no %s\n", name);
      continue;
    }
    int count = 0;
    while (getc(in) != EOF)
      count++;
    printf("%d\n", count / each);
    fclose(in);
  }
}
