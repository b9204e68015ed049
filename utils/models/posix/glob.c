/* SPDX-License-Identifier: Apache-2.0 */
/* <glob.h> */
#include "models.h"
#include <glob.h>
#include <stdlib.h>

static int find(const char *pattern, int flags, glob_t *to) {
  READS_STRING(pattern);
  BEYOND(flags & 1 << 9 /* GLOB_ALTDIRFUNC */, the_directory_callbacks_of_glob);
  MAY_SET_ERRNO();
  if (!(flags & GLOB_APPEND)) {
    to->gl_pathc = 0;
    to->gl_pathv = 0;
    to->gl_offs = flags & GLOB_DOOFFS ? to->gl_offs : 0;
  }
  if (__VERIFIER_nondet_bool())
    return (int)__model_within(GLOB_NOSPACE, GLOB_NOMATCH);
#ifdef __GLIBC__
  GUESSES(1);
  to->gl_flags = __VERIFIER_nondet_bool() ? flags | 1 << 8 /* GLOB_MAGCHAR */ : flags;
  GUESSES(0);
#endif
  do {
    char **all = realloc(to->gl_pathv, (to->gl_offs + to->gl_pathc + 2) * sizeof *all),
         *path = NEW_PATH();
    if (all)
      to->gl_pathv = all;
    if (!all || !path) {
      free(path);
      return GLOB_NOSPACE;
    }
    for (size_t i = 0; to->gl_pathc == 0 && i < to->gl_offs; i++)
      all[i] = 0;
    all[to->gl_offs + to->gl_pathc++] = path;
    all[to->gl_offs + to->gl_pathc] = 0;
  } while (__VERIFIER_nondet_bool());
  return 0;
}
int glob(const char *__restrict pattern, int flags, int (*failed)(const char *, int),
         glob_t *__restrict to) {
  BEYOND(failed, the_error_callback_of_glob);
  return find(pattern, flags, to);
}
static void release(glob_t *g) {
  for (size_t i = 0; g->gl_pathv && i < g->gl_pathc; i++)
    free(g->gl_pathv[g->gl_offs + i]);
  free(g->gl_pathv);
  g->gl_pathv = 0; /* glibc leaves gl_pathc unchanged */
}
void globfree(glob_t *g) { release(g); }
#ifdef __MODEL_LARGE
int glob64(const char *__restrict pattern, int flags, int (*failed)(const char *, int),
           glob64_t *__restrict to) {
  BEYOND(failed, the_error_callback_of_glob);
  return find(pattern, flags, (glob_t *)to);
}
void globfree64(glob64_t *g) { release((glob_t *)g); }
#endif
