// A tree of words that is built, pruned and freed recursively.
// RUN: %judge %s
// REQUIRES: msan
// proved: memory-safety memory-cleanup uninitialized no-overflow termination
// flaw 1: valid-memtrack
// flaw 2: valid-deref
// input: m c x a d b -
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
struct tree {
  char *word;
  struct tree *left, *right;
};
static struct tree *with(struct tree *t, const char *word) {
  if (!t) {
    t = calloc(1, sizeof *t);
    t->word = strdup(word);
  } else if (strcmp(word, t->word) < 0) {
    t->left = with(t->left, word);
  } else {
    t->right = with(t->right, word);
  }
  return t;
}
static struct tree *without_first(struct tree *t) {
  if (t->left) {
    t->left = without_first(t->left);
    return t;
  }
  struct tree *rest = FLAW == 1 ? NULL : t->right;
  free(t->word);
  free(t);
  return rest;
}
static void release(struct tree *t) {
  if (!t)
    return;
  release(t->left);
  if (FLAW == 2)
    free(t->word);
  puts(t->word);
  release(t->right);
  if (FLAW != 2)
    free(t->word);
  free(t);
}
int main(void) {
  struct tree *all = NULL;
  for (char word[20]; scanf("%19s", word) == 1;)
    all = word[0] == '-' && all ? without_first(all) : with(all, word);
  release(all);
}
