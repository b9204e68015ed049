// Reads an HTTP request from standard input and prints what it requests.
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

struct request {
  char method[8];
  char path[128];
  long length;
};

static int parse_line(char *line, struct request *r) {
  char *path = strchr(line, ' ');
  if (!path)
    return 0;
  *path++ = '\0';
  char *version = strchr(path, ' ');
  *version++ = '\0'; // FLAW null-dereference
  if (strncmp(version, "HTTP/1.", 7) != 0)
    return 0;
  if (strlen(line) >= sizeof r->method || strlen(path) >= sizeof r->path)
    return 0;
  strcpy(r->method, line);
  strcpy(r->path, path);
  return 1;
}

static void parse_header(const char *line, struct request *r) {
  if (strncasecmp(line, "Content-Length:", 15) == 0)
    r->length = strtol(line + 15, NULL, 10);
}

int main(void) {
  char line[256];
  struct request r = {"", "", 0};
  if (!fgets(line, sizeof line, stdin) || !parse_line(line, &r)) {
    puts("HTTP/1.1 400 Bad Request\r\n\r");
    return 1;
  }
  while (fgets(line, sizeof line, stdin)) {
    if (strcmp(line, "\r\n") == 0 || strcmp(line, "\n") == 0)
      break;
    parse_header(line, &r);
  }
  printf("%s of %s with %ld bytes\n", r.method, r.path, r.length);
  return 0;
}
