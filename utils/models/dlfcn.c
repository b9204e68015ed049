/* <dlfcn.h>: libraries that are opened by their names. What is in them nobody knows, so
 * dlsym() has no body. */
#include "models.h"
#include <dlfcn.h>

static char library;
void *dlopen(const char *path, int flags) {
  if (path)
    IS_TEXT(path);
  return __VERIFIER_nondet_bool() ? __world_nothing() : &library;
}
int dlclose(void *l) { return (void)*(char *)l, __VERIFIER_nondet_int(); }
/* What went wrong since it was asked for the last time. */
char *dlerror(void) {
  static char text[256];
  if (__VERIFIER_nondet_bool())
    return 0;
  __world_text(text, sizeof text);
  return text;
}
#ifdef __USE_GNU
int dladdr(const void *address, Dl_info *to) {
  static char file[256], name[256], object;
  if (__VERIFIER_nondet_bool())
    return 0;
  __world_text(file, sizeof file);
  __world_text(name, sizeof name);
  const _Bool has_name = __VERIFIER_nondet_bool();
  *to = (Dl_info){file, &library, has_name ? name : 0, has_name ? &object : 0};
  return 1;
}
#endif
