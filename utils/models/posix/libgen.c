/* SPDX-License-Identifier: Apache-2.0 */
/* <libgen.h>. Both functions may write a terminator into the path. */
#include "models.h"
#include <libgen.h>

/* These return the start of the slashes, or of the name, that precede END. */
static char *before_slashes(char *path, char *end) {
  while (end > path && end[-1] == '/')
    end--;
  return end;
}
static char *before_name(char *path, char *end) {
  while (end > path && end[-1] != '/')
    end--;
  return end;
}
static char *end_of(char *s) {
  while (*s)
    s++;
  return s;
}

char *__xpg_basename(char *path) {
  if (!path || !*path)
    return (char *)".";
  char *all = end_of(path), *end = before_slashes(path, all);
  if (end == path)
    return all - 1;
  if (end < all)
    *end = 0;
  return before_name(path, end);
}
char *dirname(char *path) {
  char *end = path ? before_slashes(path, end_of(path)) : 0;
  char *name = end == path ? end_of(path ? path : (char *)"") : before_name(path, end);
  if (!path || name == path)
    return (char *)".";
  end = before_slashes(path, name);
  if (end == path) /* POSIX lets two leading slashes have a special meaning */
    end += name - path == 2 ? 2 : 1;
  *end = 0;
  return path;
}
