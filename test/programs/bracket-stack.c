// Checks whether the brackets in its input are balanced.
#include <stdio.h>

#define DEPTH 50

int main(void) {
  char open[DEPTH];
  int depth = 0, line = 1, c;
  while ((c = getchar()) != EOF) {
    if (c == '\n') {
      line++;
    } else if (c == '(' || c == '[' || c == '{') {
      if (depth == DEPTH) {
        printf("line %d: too deep\n", line);
        return 2;
      }
      open[depth++] = (char)c;
    } else if (c == ')' || c == ']' || c == '}') {
      char wanted = c == ')' ? '(' : c == ']' ? '[' : '{';
      if (open[--depth] != wanted) { // FLAW valid-deref
        printf("line %d: '%c' closes nothing\n", line, c);
        return 1;
      }
    }
  }
  if (depth > 0)
    printf("%d are still open\n", depth);
  return depth > 0;
}
