/* SPDX-License-Identifier: Apache-2.0 */
#include "standard-error.h"
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

static struct {
  struct stat file;
  char paths[2][256]; /* its name, and the parent's descriptor, which may be the same pipe */
} first_error;

__attribute__((constructor(101))) static void note_standard_error(void) {
  const int error = errno;
  if (fstat(STDERR_FILENO, &first_error.file) == 0 &&
      readlink("/proc/self/fd/2", first_error.paths[0], sizeof *first_error.paths - 1) > 0)
    snprintf(first_error.paths[1], sizeof *first_error.paths, "/proc/%d/fd/2", (int)getppid());
  /* A daemon also leaves the directory to which the name of the report is relative. */
  const char *options = getenv("TRANSVER_OPTIONS");
  if (options && strstr(options, "report="))
    read_options();
  char path[sizeof runtime.report];
  if (*runtime.report && *runtime.report != '/' && getcwd(path, sizeof path) &&
      strlen(path) + 1 + strlen(runtime.report) < sizeof path)
    strcpy(runtime.report, strcat(strcat(path, "/"), runtime.report));
  errno = error;
}

static int is_same_file(const struct stat *a, const struct stat *b) {
  return a->st_dev == b->st_dev && a->st_ino == b->st_ino;
}

/* Prints LINE on the standard error with which the program has started, if that can be reached. */
static int print_on_first_error(const char *line) {
  struct stat now;
  if (fstat(STDERR_FILENO, &now) == 0 && is_same_file(&now, &first_error.file))
    return fprintf(stderr, "%s\n", line), 1;
  for (int i = 0; i < 2; i++) {
    if (stat(first_error.paths[i], &now) || !is_same_file(&now, &first_error.file))
      continue;
    const int file =
        open(first_error.paths[i], O_WRONLY | O_APPEND | O_NONBLOCK | O_NOCTTY | O_CLOEXEC);
    if (file >= 0)
      return dprintf(file, "%s\n", line), close(file), 1;
  }
  return 0;
}

/* A violation also goes to a new descriptor 2 that looks like a log: a terminal, a pipe, or the
 * file of the standard output. A test that expects the program to die reads it there. */
void print_error_line(const char *line) {
  struct stat now = {0}, output;
  const int is_log =
      fstat(STDERR_FILENO, &now) == 0 &&
      (S_ISFIFO(now.st_mode) || isatty(STDERR_FILENO) ||
       (fstat(STDOUT_FILENO, &output) == 0 && S_ISREG(now.st_mode) && is_same_file(&now, &output)));
  if (is_log || (!print_on_first_error(line) && !S_ISREG(now.st_mode)))
    fprintf(stderr, "%s\n", line);
}

void print_warning(const char *line) {
  read_options();
  if (*runtime.report)
    report(line);
  else
    print_on_first_error(line);
}
