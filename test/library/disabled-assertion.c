// An assertion states a precondition even if the build disables it.
// RUN: %open %fuzz %s 2>&1 | %FileCheck %s --implicit-check-not=error: --implicit-check-not=warning:
// CHECK: 0 violated, {{.*}} 0 never reached
#include <stdlib.h>
#define ITEM_ASSERT(condition)

struct item { const char *text; };

struct item *item_new_null(void) { return calloc(1, sizeof(struct item)); }
struct item *item_new_text(void) { struct item *i = item_new_null(); i->text = "a"; return i; }
int item_is_text(const struct item *i) { return i->text != NULL; }
char item_initial(const struct item *i) {
  ITEM_ASSERT(item_is_text(i));
  return i->text[0];
}
void item_free(struct item *i) { free(i); }
