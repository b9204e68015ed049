// Prints the path of a program's settings, and whether they exist.
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

static char *join(const char *folder, const char *name) {
  size_t length = strlen(folder); // FLAW valid-deref
  char *path = malloc(length + strlen(name) + 2);
  if (!path)
    return NULL;
  memcpy(path, folder, length);
  path[length] = '/';
  strcpy(path + length + 1, name);
  return path;
}

int main(void) {
  struct stat info;
  char *path = getenv("MYTOOL_CONFIG");
  if (path) {
    puts(path);
    return 0;
  }
  path = join(getenv("HOME"), ".mytoolrc");
  if (!path)
    return 1;
  printf("%s%s\n", path, stat(path, &info) == 0 ? "" : " (missing)");
  free(path);
  return 0;
}
