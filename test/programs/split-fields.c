// Prints the fields of lines like those of /etc/passwd, one per line.
#include <stdio.h>
#include <string.h>

#define MAX_FIELDS 8

static int split(char *line, char *fields[]) {
  int n = 0;
  fields[n++] = line;
  for (char *p = line; *p; p++) {
    if (*p != ':')
      continue;
    *p = '\0';
    if (n > MAX_FIELDS)
      break;
    fields[n++] = p + 1; // FLAW valid-deref
  }
  return n;
}

int main(void) {
  char line[512];
  char *fields[MAX_FIELDS];
  while (fgets(line, sizeof line, stdin)) {
    line[strcspn(line, "\n")] = '\0';
    int n = split(line, fields);
    for (int i = 0; i < n; i++)
      printf("%d: %s\n", i + 1, fields[i]);
  }
  return 0;
}
