/* SPDX-License-Identifier: Apache-2.0 */
#include "environment.h"
#include "program.h"
#include "progress.h"
#include <errno.h>
#include <fcntl.h>
#include <ftw.h>
#include <limits.h>
#include <poll.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/select.h>
#include <sys/stat.h>
#include <unistd.h>

enum { MAX_FILES = 8 };

struct fields tv_fields;

static struct {
  char *names[MAX_FILES];
  unsigned files;
  char *variables[MAX_VARIABLES];
  unsigned count;
} requested;
static char directory[PATH_MAX]; /* empty if executions run in the current one */
static int has_files; /* the directory may need cleaning */

const char *tv_text_part(unsigned i, size_t *size) {
  const char *at = tv_fields.text.text, *end = at + tv_fields.text.size, *next = 0;
  while (!tv_fields.is_single_part && (next = memchr(at, PART, (size_t)(end - at))) && i--)
    at = next + 1;
  *size = (size_t)((next ? next : end) - at);
  if (*size > tv_fuzzed.input_size)
    *size = tv_fuzzed.input_size;
  return at;
}

static void write_file(const char *name, const char *text, size_t size) {
  has_files = 1;
  int file = open(name, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0644);
  while (file >= 0 && size > 0) {
    ssize_t done = write(file, text, size);
    if (done <= 0)
      break;
    text += done;
    size -= (size_t)done;
  }
  if (file >= 0)
    close(file);
}

/* Creates the parent directories of NAME. */
static void make_directories(const char *name) {
  char path[4096];
  snprintf(path, sizeof path, "%s", name);
  for (char *at = path + 1; (at = strchr(at, '/')); *at++ = '/') {
    *at = 0;
    mkdir(path, 0755);
  }
}

/* Creates the file NAME from the next part of the text, just before the program opens it. */
static void provide(const char *name) {
  size_t size;
  if (tv_fields.are_missing || requested.files == MAX_FILES || !name || !*name || *name == '/' ||
      strstr(name, "..") || strlen(name) > 250 || name[strlen(name) - 1] == '/' ||
      access(name, F_OK) == 0)
    return;
  make_directories(name);
  const char *text = tv_text_part(requested.files + 1, &size);
  write_file(name, text, size);
  if (access(name, F_OK) == 0)
    requested.names[requested.files++] = strdup(name);
}

/*===-- Library wrappers ---------------------------------------------------===*/

static void note_mode(const char *mode) {
  if (mode && (*mode != 'r' || strchr(mode, '+')))
    has_files = 1;
}
API FILE *transver_fopen(const char *name, const char *mode) {
  note_mode(mode);
  if (mode && (*mode == 'r' || *mode == 'a'))
    provide(name);
  return fopen(name, mode);
}
API FILE *transver_freopen(const char *name, const char *mode, FILE *file) {
  note_mode(mode);
  if (mode && (*mode == 'r' || *mode == 'a'))
    provide(name);
  return freopen(name, mode, file);
}
API int transver_open(const char *name, int flags, ...) {
  va_list more;
  va_start(more, flags);
  int mode = flags & O_CREAT ? va_arg(more, int) : 0;
  if (flags & (O_CREAT | O_WRONLY | O_RDWR))
    has_files = 1;
  va_end(more);
  /* A file that the program would create exists only if the input has a separate part for it. */
  size_t size;
  if (!(flags & O_CREAT) ||
      ((flags & (O_ACCMODE | O_TRUNC | O_EXCL)) == O_RDWR &&
       tv_text_part(requested.files + 1, &size) != tv_text_part(requested.files, &size)))
    provide(name);
  return open(name, flags, mode);
}
API int transver_access(const char *name, int mode) {
  provide(name);
  return access(name, mode);
}
API int transver_stat(const char *name, void *into) {
  provide(name);
  return stat(name, into);
}
API int transver_lstat(const char *name, void *into) {
  provide(name);
  return lstat(name, into);
}

static void note_variable(char *text) {
  if (text && requested.count < MAX_VARIABLES)
    requested.variables[requested.count++] = text;
}

API char *transver_getenv(const char *name) {
  static const char *const usual[] = {"HOME", "PATH", "LC_ALL", "TMPDIR"};
  size_t length = strlen(name);
  int is_usual = 0;
  for (unsigned i = 0; i < sizeof usual / sizeof *usual; i++)
    is_usual |= strcmp(name, usual[i]) == 0;
  for (unsigned i = 0; i < requested.count; i++)
    is_usual &= strncmp(requested.variables[i], name, length) != 0 ||
                (requested.variables[i][length] != '=' && requested.variables[i][length] != 0);
  if (is_usual && tv_fields.are_missing) {
    unsetenv(name);
    note_variable(strdup(name));
    return 0;
  }
  int is_open = length && !strchr(name, '=') && (is_usual || !getenv(name));
  if (is_open && requested.count == tv_fields.variables)
    tv_shared->wants_variables = 1;
  if (is_open && requested.count < tv_fields.variables) {
    struct field *value = &tv_fields.strings[tv_fields.arguments + requested.count];
    char *both = malloc(length + value->size + 2);
    if (both) {
      sprintf(both, "%s=%s", name, value->text);
      note_variable(both);
      setenv(name, value->text, 1);
    }
  }
  return getenv(name);
}

/* Sleeping would only slow down fuzzing. */
API unsigned transver_sleep(unsigned seconds) {
  (void)seconds;
  return 0;
}
API int transver_usleep(unsigned microseconds) {
  (void)microseconds;
  return 0;
}

API int transver_nanosleep(const struct timespec *time, struct timespec *left) {
  (void)time, (void)left;
  return 0;
}
/* Nothing becomes ready later, since an execution is alone. */
API int transver_select(int count, fd_set *in, fd_set *out, fd_set *errors, struct timeval *time) {
  return select(count, in, out, errors, time ? &(struct timeval){0} : 0);
}
API int transver_pselect(int count, fd_set *in, fd_set *out, fd_set *errors,
                         const struct timespec *time, const sigset_t *mask) {
  return pselect(count, in, out, errors, time ? &(struct timespec){0} : 0, mask);
}
API int transver_poll(struct pollfd *files, nfds_t count, int milliseconds) {
  return poll(files, count, milliseconds > 0 ? 0 : milliseconds);
}

/*===-- Starting and ending an execution -----------------------------------===*/

char **tv_enter_environment(int *count) {
  if (*directory && chdir(directory))
    _exit(2);
  size_t size;
  static char name[] = "program";
  static char *words[MAX_STRINGS + 2] = {name};
  for (unsigned i = 0; i < tv_fields.arguments; i++)
    words[i + 1] = tv_fields.strings[i].text;
  *count = (int)tv_fields.arguments + 1;
  words[*count] = 0;
  int input = memfd_create("input", 0);
  const char *text = tv_text_part(0, &size);
  if (input >= 0 && write(input, text, size) == (ssize_t)size) {
    lseek(input, 0, SEEK_SET);
    dup2(input, 0);
    close(input);
  }
  return words;
}

int tv_has_opened_file(void) { return requested.files != 0; }

long tv_input_position(void) {
  const int error = errno;
  const long position = ftell(stdin);
  errno = error;
  return position;
}

static int remove_one(const char *name, const struct stat *info, int what, struct FTW *at) {
  (void)info, (void)what;
  return at->level ? remove(name) : 0;
}
/* Removes the contents of a directory. */
static void empty(const char *path) { nftw(path, remove_one, 8, FTW_DEPTH | FTW_PHYS); }

int tv_create_directory(void) {
  static char name[] = "run-XXXXXX";
  return mkdtemp(name) && realpath(name, directory);
}

void tv_empty_directory(void) { empty(directory); }

void tv_leave_environment(void) {
  tv_shared->has_read = requested.files || lseek(0, 0, SEEK_CUR) > 0;
  tv_shared->reads |= tv_shared->has_read;
  tv_shared->uses_files |= has_files;
}

void tv_reset_environment(void) {
  memset(&requested, 0, sizeof requested);
  if (has_files)
    tv_empty_directory();
  has_files = 0;
}

void tv_write_environment(void) {
  const char *given = getenv("TRANSVER_GIVEN");
  static char path[4096], strings[MAX_STRINGS * MAX_TEXT];
  size_t size = 0;
  if (!given)
    return;
  mkdir(given, 0755);
  empty(given);
  for (unsigned i = 0; i < tv_fields.arguments; i++, size++) {
    memcpy(strings + size, tv_fields.strings[i].text, tv_fields.strings[i].size);
    strings[size += tv_fields.strings[i].size] = 0;
  }
  snprintf(path, sizeof path, "%s/arguments", given);
  write_file(path, strings, size);
  size = 0;
  for (unsigned i = 0; i < requested.count; i++) {
    size_t length = strlen(requested.variables[i]) + 1;
    if (size + length <= sizeof strings)
      memcpy(strings + size, requested.variables[i], length), size += length;
  }
  snprintf(path, sizeof path, "%s/variables", given);
  write_file(path, strings, size);
  const char *text = tv_text_part(0, &size);
  if (lseek(0, 0, SEEK_CUR) == 0)
    size = 0; /* the program never read its standard input */
  snprintf(path, sizeof path, "%s/input", given);
  write_file(path, text, size);
  for (unsigned i = 0; i < requested.files; i++) {
    snprintf(path, sizeof path, "%s/files/%s", given, requested.names[i]);
    make_directories(path);
    text = tv_text_part(i + 1, &size);
    write_file(path, text, size);
  }
}
