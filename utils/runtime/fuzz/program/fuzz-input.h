/* SPDX-License-Identifier: Apache-2.0 */
/* Decodes the fuzzer's bytes into arguments, environment variables, standard input and files,
 * which the real C library then reads.
 *
 * An input consists of these fields:
 *
 *   header   number of arguments; number of variables, whether files are missing, and whether
 *            the text is a single part that may contain the byte PART; length of the choices
 *   choices  the bytes from which __VERIFIER_nondet_*() take their values
 *   strings  the arguments and variable values, each null-terminated
 *   text     standard input, then the contents of each file that the program opens
 *            below the current directory, separated by the byte PART
 *
 * The mutator (mutate.h) respects the fields. It inserts numbers, lines, the program's string
 * literals (listed in the file TRANSVER_WORDS) and text that matches its formats. */
#ifndef TRANSVER_FUZZ_INPUT_H
#define TRANSVER_FUZZ_INPUT_H

#include <ctype.h>
#include <errno.h>
#include <fcntl.h>
#include <ftw.h>
#include <poll.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/select.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

enum {
  MAX_STRINGS = 7,
  MAX_VARIABLES = 3,
  MAX_FILES = 8,
  MAX_CHOICES = 255,
  MAX_TEXT = 10000, /* more than BUFSIZ */
  PART = 0x1d,
  HEADER = 3
};

/* Weak, because the program may define these functions itself. */
#define WEAK __attribute__((weak))

/*===-- Fields -------------------------------------------------------------===*/

struct field {
  unsigned size;
  char text[MAX_TEXT];
};
static struct fields {
  unsigned arguments, variables, are_missing, is_single_part;
  struct field choices, strings[MAX_STRINGS + MAX_VARIABLES], text;
} now;

static void set_field(struct field *field, const void *text, size_t size) {
  field->size = size < MAX_TEXT ? (unsigned)size : MAX_TEXT - 1;
  memcpy(field->text, text, field->size);
  field->text[field->size] = 0;
}

static void unpack(struct fields *f, const unsigned char *data, size_t size) {
  const unsigned char *end = data + size;
  f->arguments = size > 0 ? data[0] % (MAX_STRINGS + 1) : 0;
  f->variables = size > 1 ? data[1] % (MAX_VARIABLES + 1) : 0;
  f->are_missing = size > 1 && data[1] >= 128;
  f->is_single_part = size > 1 && (data[1] & 64);
  size_t choices = size > 2 ? data[2] : 0;
  data += size < HEADER ? size : HEADER;
  if (choices > (size_t)(end - data))
    choices = (size_t)(end - data);
  set_field(&f->choices, data, choices);
  data += choices;
  for (unsigned i = 0; i < f->arguments + f->variables; i++) {
    size_t length = strnlen((const char *)data, (size_t)(end - data));
    set_field(&f->strings[i], data, length);
    data += length + (data + length < end);
  }
  set_field(&f->text, data, (size_t)(end - data));
}

/* Encodes F into DATA. Returns the size, or 0 if it exceeds CAPACITY. */
static size_t pack(const struct fields *f, unsigned char *data, size_t capacity) {
  unsigned strings = f->arguments + f->variables;
  size_t size = HEADER + f->choices.size + f->text.size;
  for (unsigned i = 0; i < strings; i++)
    size += f->strings[i].size + 1;
  if (size > capacity)
    return 0;
  *data++ = (unsigned char)f->arguments;
  *data++ =
      (unsigned char)(f->variables + (f->are_missing ? 128 : 0) + (f->is_single_part ? 64 : 0));
  *data++ = (unsigned char)f->choices.size;
  memcpy(data, f->choices.text, f->choices.size);
  data += f->choices.size;
  for (unsigned i = 0; i < strings; i++) {
    memcpy(data, f->strings[i].text, f->strings[i].size);
    data += f->strings[i].size;
    *data++ = 0;
  }
  memcpy(data, f->text.text, f->text.size);
  return size;
}

/*===-- Library wrappers ---------------------------------------------------===*/

/* Defined by the harness: records that the execution asked for more environment variables. */
static void wants_variables(void);

static struct {
  char *names[MAX_FILES];
  unsigned files;
  char *variables[MAX_VARIABLES];
  unsigned count;
} requested;
static int has_files; /* the working directory may need cleaning */

/* Returns part I of the input's `text` field, whose parts are separated by the byte PART, or the
 * last part if there are fewer. */
static const char *part(unsigned i, size_t *size) {
  const char *at = now.text.text, *end = at + now.text.size, *next = 0;
  while (!now.is_single_part && (next = memchr(at, PART, (size_t)(end - at))) && i--)
    at = next + 1;
  *size = (size_t)((next ? next : end) - at);
#ifdef TRANSVER_INPUT_SIZE
  if (*size > TRANSVER_INPUT_SIZE)
    *size = TRANSVER_INPUT_SIZE;
#endif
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
  if (now.are_missing || requested.files == MAX_FILES || !name || !*name || *name == '/' ||
      strstr(name, "..") || strlen(name) > 250 || name[strlen(name) - 1] == '/' ||
      access(name, F_OK) == 0)
    return;
  make_directories(name);
  const char *text = part(requested.files + 1, &size);
  write_file(name, text, size);
  if (access(name, F_OK) == 0)
    requested.names[requested.files++] = strdup(name);
}

static void note_mode(const char *mode) {
  if (mode && (*mode != 'r' || strchr(mode, '+')))
    has_files = 1;
}
WEAK FILE *transver_fopen(const char *name, const char *mode) {
  note_mode(mode);
  if (mode && (*mode == 'r' || *mode == 'a'))
    provide(name);
  return fopen(name, mode);
}
WEAK FILE *transver_freopen(const char *name, const char *mode, FILE *file) {
  note_mode(mode);
  if (mode && (*mode == 'r' || *mode == 'a'))
    provide(name);
  return freopen(name, mode, file);
}
WEAK int transver_open(const char *name, int flags, ...) {
  va_list more;
  va_start(more, flags);
  int mode = flags & O_CREAT ? va_arg(more, int) : 0;
  if (flags & (O_CREAT | O_WRONLY | O_RDWR))
    has_files = 1;
  va_end(more);
  /* A file that the program would create exists only if the input has a separate part for it. */
  size_t size;
  if (!(flags & O_CREAT) || ((flags & (O_ACCMODE | O_TRUNC | O_EXCL)) == O_RDWR &&
                             part(requested.files + 1, &size) != part(requested.files, &size)))
    provide(name);
  return open(name, flags, mode);
}
WEAK int transver_access(const char *name, int mode) {
  provide(name);
  return access(name, mode);
}
WEAK int transver_stat(const char *name, void *into) {
  provide(name);
  return stat(name, into);
}
WEAK int transver_lstat(const char *name, void *into) {
  provide(name);
  return lstat(name, into);
}

static void note_variable(char *text) {
  if (text && requested.count < MAX_VARIABLES)
    requested.variables[requested.count++] = text;
}

WEAK char *transver_getenv(const char *name) {
  static const char *const usual[] = {"HOME", "PATH", "LC_ALL", "TMPDIR"};
  size_t length = strlen(name);
  int is_usual = 0;
  for (unsigned i = 0; i < sizeof usual / sizeof *usual; i++)
    is_usual |= strcmp(name, usual[i]) == 0;
  for (unsigned i = 0; i < requested.count; i++)
    is_usual &= strncmp(requested.variables[i], name, length) != 0 ||
                (requested.variables[i][length] != '=' && requested.variables[i][length] != 0);
  if (is_usual && now.are_missing) {
    unsetenv(name);
    note_variable(strdup(name));
    return 0;
  }
  int is_open = length && !strchr(name, '=') && (is_usual || !getenv(name));
  if (is_open && requested.count == now.variables)
    wants_variables();
  if (is_open && requested.count < now.variables) {
    struct field *value = &now.strings[now.arguments + requested.count];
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
WEAK unsigned transver_sleep(unsigned seconds) {
  (void)seconds;
  return 0;
}
WEAK int transver_usleep(unsigned microseconds) {
  (void)microseconds;
  return 0;
}

WEAK int transver_nanosleep(const struct timespec *time, struct timespec *left) {
  (void)time, (void)left;
  return 0;
}
/* Nothing becomes ready later, since an execution is alone. */
WEAK int transver_select(int count, fd_set *in, fd_set *out, fd_set *errors, struct timeval *time) {
  return select(count, in, out, errors, time ? &(struct timeval){0} : 0);
}
WEAK int transver_pselect(int count, fd_set *in, fd_set *out, fd_set *errors,
                          const struct timespec *time, const sigset_t *mask) {
  return pselect(count, in, out, errors, time ? &(struct timespec){0} : 0, mask);
}
WEAK int transver_poll(struct pollfd *files, nfds_t count, int milliseconds) {
  return poll(files, count, milliseconds > 0 ? 0 : milliseconds);
}

/* Sets up standard input from `now` and returns argv. Stores argc in *COUNT. */
static char **take(int *count) {
  size_t size;
  static char name[] = "program";
  static char *words[MAX_STRINGS + 2] = {name};
  for (unsigned i = 0; i < now.arguments; i++)
    words[i + 1] = now.strings[i].text;
  *count = (int)now.arguments + 1;
  words[*count] = 0;
  int input = memfd_create("input", 0);
  const char *text = part(0, &size);
  if (input >= 0 && write(input, text, size) == (ssize_t)size) {
    lseek(input, 0, SEEK_SET);
    dup2(input, 0);
    close(input);
  }
  return words;
}

/* Returns how much of its standard input the program has consumed, or -1 if it closed it. */
static long input_position(void) {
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
static void empty(const char *directory) { nftw(directory, remove_one, 8, FTW_DEPTH | FTW_PHYS); }

/* Writes the input to the directory that TRANSVER_GIVEN names: the files `arguments` and
 * `variables` (null-terminated strings; a variable is NAME=VALUE, or NAME if it is unset), the
 * file `input`, and the directory `files`. */
static void write_given(void) {
  const char *directory = getenv("TRANSVER_GIVEN");
  static char path[4096], strings[MAX_STRINGS * MAX_TEXT];
  size_t size = 0;
  if (!directory)
    return;
  mkdir(directory, 0755);
  empty(directory);
  for (unsigned i = 0; i < now.arguments; i++, size++) {
    memcpy(strings + size, now.strings[i].text, now.strings[i].size);
    strings[size += now.strings[i].size] = 0;
  }
  snprintf(path, sizeof path, "%s/arguments", directory);
  write_file(path, strings, size);
  size = 0;
  for (unsigned i = 0; i < requested.count; i++) {
    size_t length = strlen(requested.variables[i]) + 1;
    if (size + length <= sizeof strings)
      memcpy(strings + size, requested.variables[i], length), size += length;
  }
  snprintf(path, sizeof path, "%s/variables", directory);
  write_file(path, strings, size);
  const char *text = part(0, &size);
  if (lseek(0, 0, SEEK_CUR) == 0)
    size = 0; /* the program never read its standard input */
  snprintf(path, sizeof path, "%s/input", directory);
  write_file(path, text, size);
  for (unsigned i = 0; i < requested.files; i++) {
    snprintf(path, sizeof path, "%s/files/%s", directory, requested.names[i]);
    make_directories(path);
    text = part(i + 1, &size);
    write_file(path, text, size);
  }
}

#endif
