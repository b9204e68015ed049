// An index into the last array of a struct is checked, so that its consequences give no further errors.
// RUN: %not %fuzz %s | grep error: | %FileCheck %s --implicit-check-not=error:
// CHECK: error: index -

#include <stdlib.h>

/* Callers do not see the members. */
struct menu {
  void *spare;
  long version;
  unsigned *keys[256];
};

static unsigned **slot(struct menu *m, const char *name) { return &m->keys[*name]; }

struct menu *menu_new(void) {
  struct menu *m = calloc(1, sizeof *m);
  if (m)
    m->version = 1;
  return m;
}

void menu_bind(struct menu *m, const char *name) {
  unsigned **key = slot(m, name);
  if (*key || (*key = calloc(1, sizeof **key)))
    ++**key;
}

unsigned menu_uses(struct menu *m, const char *name) { return *slot(m, name) ? **slot(m, name) : 0; }

void menu_free(struct menu *m) {
  for (int i = 0; i < 256; i++)
    free(m->keys[i]);
  free(m);
}
