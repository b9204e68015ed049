// Each list node stores the lengths of its own arrays.
// RUN: %judge %s
// REQUIRES: msan
// proved: memory-safety memory-cleanup uninitialized termination
// flaw 1: valid-deref
// flaw 2: uninitialized
// input: 1 2 0 3 4 5 6 0
#include <stdio.h>
#include <stdlib.h>
struct group {
  int *marks, count, room;
  struct group *next;
};
int main(void) {
  struct group *all = NULL;
  for (int mark; scanf("%d", &mark) == 1;) {
    if (!mark || !all) {
      struct group *new = calloc(1, sizeof *new);
      new->next = all, all = new;
    }
    if (all->count == all->room + (FLAW == 1 && all->room) && all->room < 1000) {
      all->room = 2 * all->room + 2;
      all->marks = realloc(all->marks, all->room * sizeof(int));
    }
    if (all->count < all->room + (FLAW == 1))
      all->marks[all->count++] = mark;
  }
  for (struct group *next; all; all = next) {
    for (int i = 0; i < (FLAW == 2 ? all->room : all->count); i++)
      if (all->marks[i] > 3)
        putchar('*');
    next = all->next;
    free(all->marks), free(all);
  }
}
