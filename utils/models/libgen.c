/* <libgen.h>. Both write into the path, where it ends for them. */
#include "models.h"
#include <libgen.h>

/* Where the slashes before END begin, and where the name before END does. */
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
  if (end == path) /* two slashes may have a meaning of their own */
    end += name - path == 2 ? 2 : 1;
  *end = 0;
  return path;
}
