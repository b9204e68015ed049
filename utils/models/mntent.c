/* <mntent.h>. An entry is stored in static memory, or in the caller's buffer for getmntent_r(). */
#include "models.h"
#include <mntent.h>

FILE *setmntent(const char *path, const char *mode) { return IS_TEXT(path), IS_TEXT(mode), __world_stream(path, mode); }
int endmntent(FILE *f) {
  if (f)
    __world_stream_ends(f);
  return 1;
}
/* The four strings of the entry share the SIZE bytes at STRINGS. */
static struct mntent *entry(FILE *f, struct mntent *to, char *texts, size_t size) {
  (void)*(char *)f;
  const size_t room = size / 4;
  if (!room || __VERIFIER_nondet_bool())
    return 0;
  for (int i = 0; i < 4; i++)
    __world_text(texts + i * room, room);
  *to = (struct mntent){texts, texts + room, texts + 2 * room, texts + 3 * room, __VERIFIER_nondet_int(), __VERIFIER_nondet_int()};
  return to;
}
struct mntent *getmntent(FILE *f) {
  static struct mntent now;
  static char texts[4 * 4096];
  return entry(f, &now, texts, sizeof texts);
}
struct mntent *getmntent_r(FILE *__restrict f, struct mntent *__restrict to, char *__restrict texts, int size) {
  return entry(f, to, texts, (size_t)size);
}
int addmntent(FILE *__restrict f, const struct mntent *__restrict new) {
  IS_TEXT(new->mnt_fsname), IS_TEXT(new->mnt_dir), IS_TEXT(new->mnt_type), IS_TEXT(new->mnt_opts);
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
