// An array of lines that is doubled when it is full, sorted, and compacted.
// RUN: %judge %s
// REQUIRES: msan
// proved: memory-safety memory-cleanup uninitialized termination
// flaw 1: valid-deref
// flaw 2: valid-memtrack
// flaw 3: valid-free
// input: e\nd\nc\nb\na\n
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
static int compare(const void *a, const void *b) {
  return strcmp(*(char *const *)a, *(char *const *)b);
}
int main(void) {
  char **lines = NULL, *line = NULL;
  size_t count = 0, room = 0, size = 0;
  while (getline(&line, &size, stdin) != -1) {
    if (count == room + (FLAW == 1 && room)) {
      char **more = realloc(lines, (2 * room + 2) * sizeof *more);
      if (!more)
        break;
      lines = more, room = 2 * room + 2;
    }
    lines[count++] = strdup(line);
  }
  free(line);
  if (count > 2) {
    qsort(lines, count, sizeof *lines, compare);
    if (FLAW != 2)
      free(lines[1]);
    memmove(lines + 1, lines + 2, (count - 2) * sizeof *lines);
    count -= FLAW != 3;
  }
  for (size_t i = 0; i < count; i++)
    free(lines[i]);
  free(lines);
}
