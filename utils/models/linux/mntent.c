/* SPDX-License-Identifier: Apache-2.0 */
/* <mntent.h>. An entry is stored in static memory, or in the caller's buffer for getmntent_r(). */
#include "models.h"
#include <mntent.h>

FILE *setmntent(const char *path, const char *mode) {
  return READS_STRING(path), READS_STRING(mode), __model_stream(path, mode);
}
int endmntent(FILE *f) {
  if (f)
    __model_stream_ends(f);
  return 1;
}
/* The four strings of the entry share the SIZE bytes at STRINGS. */
static struct mntent *entry(FILE *f, struct mntent *to, char *strings, size_t size) {
  (void)*(char *)f;
  const size_t capacity = size / 4;
  if (!capacity || __VERIFIER_nondet_bool())
    return 0;
  for (int i = 0; i < 4; i++)
    __model_text(strings + i * capacity, capacity);
  *to = (struct mntent){strings,
                        strings + capacity,
                        strings + 2 * capacity,
                        strings + 3 * capacity,
                        __VERIFIER_nondet_int(),
                        __VERIFIER_nondet_int()};
  return to;
}
struct mntent *getmntent(FILE *f) {
  static struct mntent now;
  static char strings[4 * 4096];
  return entry(f, &now, strings, sizeof strings);
}
struct mntent *getmntent_r(FILE *__restrict f, struct mntent *__restrict to,
                           char *__restrict strings, int size) {
  return entry(f, to, strings, (size_t)size);
}
int addmntent(FILE *__restrict f, const struct mntent *__restrict new) {
  READS_STRING(new->mnt_fsname), READS_STRING(new->mnt_dir), READS_STRING(new->mnt_type),
      READS_STRING(new->mnt_opts);
  return (void)*(char *)f, __VERIFIER_nondet_bool();
}
/* Finds WORD, optionally followed by `=VALUE`, in the comma-separated options. */
char *hasmntopt(const struct mntent *in, const char *word) {
  for (char *s = in->mnt_opts;; s++) {
    size_t i = 0;
    while (word[i] && s[i] == word[i])
      i++;
    if (!word[i] && (!s[i] || s[i] == ',' || s[i] == '='))
      return s;
    while (*s && *s != ',')
      s++;
    if (!*s)
      return 0;
  }
}
