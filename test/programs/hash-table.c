// A dictionary: "key=value" stores, "key" looks up.
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define BUCKETS 64

struct item {
  char *key, *value;
  struct item *next;
};

static struct item *table[BUCKETS];

static unsigned hash(const char *s) {
  unsigned h = 5381;
  while (*s)
    h = h * 33 + (unsigned char)*s++;
  return h % BUCKETS;
}

static struct item *find(const char *key) {
  for (struct item *i = table[hash(key)]; i; i = i->next)
    if (strcmp(i->key, key) == 0)
      return i;
  return NULL;
}

static char *copy(const char *s) {
  char *c = malloc(strlen(s) + 1); // FLAW valid-memtrack
  if (!c)
    exit(1);
  return strcpy(c, s);
}

static void store(const char *key, const char *value) {
  struct item *i = find(key);
  if (i) {
    i->value = copy(value);
    return;
  }
  i = malloc(sizeof *i);
  if (!i)
    exit(1);
  i->key = copy(key);
  i->value = copy(value);
  i->next = table[hash(key)];
  table[hash(key)] = i;
}

int main(void) {
  char line[100];
  while (fgets(line, sizeof line, stdin)) {
    line[strcspn(line, "\n")] = '\0';
    char *equals = strchr(line, '=');
    if (equals) {
      *equals = '\0';
      store(line, equals + 1);
    } else {
      struct item *i = find(line);
      puts(i ? i->value : "?");
    }
  }
  return 0;
}
