/* SPDX-License-Identifier: Apache-2.0 */
/* <dlfcn.h>. dlsym() has no model, because the contents of a loaded library are unknown. */
#include "models.h"
#include <dlfcn.h>

static char library;
void *dlopen(const char *path, int flags) {
  BEYOND(1, dynamically_loaded_libraries);
  if (path)
    READS_STRING(path);
  return __VERIFIER_nondet_bool() ? __model_nothing() : &library;
}
int dlclose(void *l) { return (void)*(char *)l, __VERIFIER_nondet_int(); }
char *dlerror(void) {
  static char text[256];
  if (__VERIFIER_nondet_bool())
    return 0;
  __model_text(text, sizeof text);
  return text;
}
#ifdef __USE_GNU
int dladdr(const void *address, Dl_info *to) {
  static char file[256], name[256], object;
  if (__VERIFIER_nondet_bool())
    return 0;
  __model_text(file, sizeof file);
  __model_text(name, sizeof name);
  const _Bool has_name = __VERIFIER_nondet_bool();
  *to = (Dl_info){file, &library, has_name ? name : 0, has_name ? &object : 0};
  return 1;
}
#endif
