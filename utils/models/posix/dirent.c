/* SPDX-License-Identifier: Apache-2.0 */
/* <dirent.h> */
#include "models.h"
#include <dirent.h>
#include <stdlib.h>

/* The model of DIR, allocated by opendir() and freed by closedir(). */
struct directory {
  struct dirent entry, other; /* a result may or may not be where the previous one was */
  int file; /* 0 until dirfd() is called */
};

static DIR *open_directory(void) {
  struct directory *f =
      __VERIFIER_nondet_bool() ? __model_nothing() : malloc(sizeof(struct directory));
  __model_has_gaps = 1;
  if (f)
    f->file = 0;
  return (DIR *)f;
}
/* Havocs ENTRY, leaving a nonempty, terminated name. */
static void fill(struct dirent *entry) {
  __model_bytes(entry, sizeof *entry);
  if (!entry->d_name[0])
    entry->d_name[0] = '.';
  entry->d_name[sizeof entry->d_name - 1] = 0;
}
static struct dirent *next(DIR *d) {
  struct directory *f = (struct directory *)d;
  (void)*(char *)f;
  if (__VERIFIER_nondet_bool())
    return __VERIFIER_nondet_bool() ? __model_nothing() : 0;
#ifdef __MODEL_COPIES_ENTRIES /* A real entry ends after its name. */
  BEYOND(1, a_copy_of_a_whole_directory_entry);
#endif
  __model_took();
  if (__VERIFIER_nondet_bool())
    return fill(&f->other), &f->other;
  return fill(&f->entry), &f->entry;
}
struct dirent *readdir(DIR *d) { return next(d); }
/* Returns the error number instead of setting errno. */
int readdir_r(DIR *__restrict d, struct dirent *__restrict to, struct dirent **__restrict result) {
  (void)*(char *)d;
  *result = 0;
  if (__VERIFIER_nondet_bool())
    return __model_natural();
  __model_took();
  fill(to);
  *result = to;
  return 0;
}
DIR *opendir(const char *path) { return READS_STRING(path), open_directory(); }
DIR *fdopendir(int file) { return open_directory(); }
int dirfd(DIR *d) {
  struct directory *f = (struct directory *)d;
  if (!f->file)
    f->file = __model_descriptor();
  return f->file;
}
long telldir(DIR *d) { return (void)*(char *)d, __VERIFIER_nondet_long(); }
void seekdir(DIR *d, long at) { (void)*(char *)d; }
/* The caller must free the entries and the array. */
static int scan(const char *path, struct dirent ***to, int (*is_kept)(const struct dirent *),
                int (*compare)(const struct dirent **, const struct dirent **)) {
  BEYOND(1, the_size_of_the_entries_from_scandir);
  READS_STRING(path);
  if (__VERIFIER_nondet_bool())
    return __model_fail(-1);
  int count = 0;
  struct dirent **all = 0;
  while (__VERIFIER_nondet_bool()) {
    struct dirent *entry = malloc(sizeof *entry), **more;
    if (!entry)
      break;
    fill(entry);
    if ((is_kept && !is_kept(entry)) || !(more = realloc(all, (size_t)(count + 1) * sizeof *all))) {
      free(entry);
      continue;
    }
    all = more;
    int i = count++;
    for (; i > 0 && compare &&
           compare((const struct dirent **)&all[i - 1], (const struct dirent **)&entry) > 0;
         i--)
      all[i] = all[i - 1];
    all[i] = entry;
  }
  *to = all;
  return count;
}
int scandir(const char *__restrict path, struct dirent ***__restrict to,
            int (*is_kept)(const struct dirent *),
            int (*compare)(const struct dirent **, const struct dirent **)) {
  return scan(path, to, is_kept, compare);
}
static int compare_names(const char *x, const char *y) {
  for (; *x && *x == *y; x++, y++)
    ;
  return __model_sign((unsigned char)*x - (unsigned char)*y);
}
int alphasort(const struct dirent **a, const struct dirent **b) {
  return compare_names((*a)->d_name, (*b)->d_name);
}
#ifdef __MODEL_LARGE
struct dirent64 *readdir64(DIR *d) { return (struct dirent64 *)next(d); }
int scandir64(const char *__restrict path, struct dirent64 ***__restrict to,
              int (*is_kept)(const struct dirent64 *),
              int (*compare)(const struct dirent64 **, const struct dirent64 **)) {
  return scan(path, (struct dirent ***)to, (int (*)(const struct dirent *))is_kept,
              (int (*)(const struct dirent **, const struct dirent **))compare);
}
int alphasort64(const struct dirent64 **a, const struct dirent64 **b) {
  return compare_names((*a)->d_name, (*b)->d_name);
}
#endif
void rewinddir(DIR *d) { (void)*(char *)d; }
int closedir(DIR *d) {
  free(d);
  return __model_status();
}
