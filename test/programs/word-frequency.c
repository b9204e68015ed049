// Counts how often each word occurs, using a search tree, and prints the words in order.
#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

struct word {
  char *text;
  unsigned long count;
  struct word *left, *right;
};

static struct word *note(struct word *tree, const char *text) {
  if (!tree) {
    tree = calloc(1, sizeof *tree);
    if (!tree || !(tree->text = strdup(text))) {
      fprintf(stderr, "no memory left\n");
      exit(1);
    }
  }
  int order = strcmp(text, tree->text);
  if (order < 0)
    tree->left = note(tree->left, text);
  else if (order > 0)
    tree->right = note(tree->right, text);
  else
    tree->count++;
  return tree;
}

static void print(const struct word *tree) {
  if (!tree)
    return;
  print(tree->left);
  printf("%6lu %s\n", tree->count, tree->text);
  print(tree->right);
}

static void destroy(struct word *tree) {
  if (!tree)
    return;
  destroy(tree->left);
  destroy(tree->right);
  free(tree->text);
  free(tree);
}

int main(void) {
  struct word *tree = NULL;
  char word[64];
  size_t n = 0;
  int c;
  do {
    c = getchar();
    if (c != EOF && isalpha(c)) {
      if (n < sizeof word - 1)
        word[n++] = tolower(c);
    } else if (n > 0) {
      word[n] = '\0';
      tree = note(tree, word);
      n = 0;
    }
  } while (c != EOF);
  print(tree);
  destroy(tree);
  return 0;
}
