/* SPDX-License-Identifier: Apache-2.0 */
/* <unistd.h> */
#include "models.h"
#include "files.h"
#include <limits.h>
#include <stdlib.h>
#include <unistd.h>

/* File descriptors. The lowest closed descriptor is reused first. Closed descriptors below 32 are
 * tracked exactly, and one higher one is remembered. Once descriptors are untracked
 * (__model_has_gaps), a verifier may choose any; a native execution ignores that choice. */
static int last_file = 2, closed_high;
static unsigned closed_files;
static unsigned bit_of_file(int file) {
  return file >= 0 && file < 32 && file <= last_file ? 1u << file : 0;
}
int __model_descriptor(void) {
  enum { max_files = 1 << 20 };
  if (last_file >= max_files || __VERIFIER_nondet_bool())
    return __model_fail(-1);
  const int next = (int)__model_within(last_file + 1, max_files);
  GUESSES(1);
  /* A nonzero guess is the chosen descriptor plus 1, and 0 selects the lowest free one. */
  const int guess = (int)__model_within(0, max_files);
  GUESSES(0);
#ifndef __MODEL_RUNS
  if (__model_has_gaps && guess)
    return guess - 1;
  /* The program may have been started without a standard stream. */
  static unsigned known_to_be_open;
  if (guess && guess <= 3 && !((known_to_be_open | closed_files) >> (guess - 1) & 1))
    return known_to_be_open |= (1u << guess) - 1, guess - 1;
  known_to_be_open = 7;
#endif
  (void)guess;
  if (closed_files) {
    const unsigned least = closed_files & ~(closed_files - 1);
    closed_files ^= least;
    return (least & 0xaaaaaaaa ? 1 : 0) | (least & 0xcccccccc ? 2 : 0) |
           (least & 0xf0f0f0f0 ? 4 : 0) | (least & 0xff00ff00 ? 8 : 0) |
           (least & 0xffff0000 ? 16 : 0);
  }
  if (closed_high) {
    const int high = closed_high;
    closed_high = 0;
    return high;
  }
  return last_file = next;
}
int close(int file) {
  if (__model_is_none(file))
    return -1;
  closed_files |= bit_of_file(file); /* The descriptor is released even if close() fails. */
  if (file >= 32 && file <= last_file) {
    __model_has_gaps |= closed_high != 0;
    closed_high = file;
  }
  return __model_status();
}
static ssize_t take(int file, void *to, size_t size) {
  if (__model_is_none(file))
    return -1;
  const ssize_t got = __model_take(to, size);
  IF_NATIVE(if (got >= 0) {
    const long available = got || !size ? got : __transver_rest(FD_KEY(file), 0);
    return __transver_reads(to, FD_KEY(file), available < (long)size ? available : (long)size);
  })
  return got;
}
ssize_t read(int file, void *to, size_t size) { return take(file, to, size); }
ssize_t __read_chk(int file, void *to, size_t size, size_t capacity) {
  return take(file, to, size);
}
static ssize_t take_from(int file, void *to, size_t size, long offset) {
  IF_NATIVE(const long at = __transver_at(FD_KEY(file)); __transver_seek(FD_KEY(file), offset);
            const ssize_t got = take(file, to, size); __transver_seek(FD_KEY(file), at); return got)
  return take(file, to, size);
}
ssize_t pread(int file, void *to, size_t size, off_t offset) {
  return take_from(file, to, size, offset);
}
ssize_t pread64(int file, void *to, size_t size, __off64_t offset) {
  return take_from(file, to, size, (long)offset);
}
ssize_t readlink(const char *__restrict path, char *__restrict to, size_t size) {
  return READS_STRING(path), __model_take(to, size);
}
ssize_t readlinkat(int directory, const char *__restrict path, char *__restrict to, size_t size) {
  return READS_STRING(path), __model_take(to, size);
}
ssize_t write(int file, const void *from, size_t size) {
  const ssize_t done =
      (__model_reads(from, size), __model_is_none(file) ? -1 : __model_count(size));
  IF_NATIVE(if (done > 0 && file > 2) __transver_writes(FD_KEY(file), from, done))
  return done;
}
ssize_t pwrite(int file, const void *from, size_t size, off_t offset) {
  return __model_reads(from, size), __model_count(size);
}
ssize_t pwrite64(int file, const void *from, size_t size, __off64_t offset) {
  return __model_reads(from, size), __model_count(size);
}
unsigned sleep(unsigned seconds) {
  unsigned left = __VERIFIER_nondet_uint();
  MAY_SET_ERRNO();
  return left < seconds ? left : seconds;
}
int usleep(useconds_t time) { return __model_status(); }

static off_t seek(int file, off_t offset, int whence) {
  if (__model_is_none(file) || __VERIFIER_nondet_bool())
    return __model_fail(-1);
  const long to = __model_within(0, LONG_MAX);
#ifdef __MODEL_RUNS
  if (HAS_FILES) {
    const void *key = FD_KEY(file);
    long from = whence == SEEK_SET ? 0 : __transver_at(key);
    if (whence == SEEK_END)
      from += __transver_rest(key, to > from + offset ? to - from - offset : 0);
    if (from + offset < 0)
      return __model_fail(-1);
    __transver_seek(key, from + offset);
    return from + offset;
  }
#endif
  return to;
}
off_t lseek(int file, off_t offset, int whence) { return seek(file, offset, whence); }
__off64_t lseek64(int file, __off64_t offset, int whence) {
  return seek(file, (off_t)offset, whence);
}
int unlink(const char *path) {
  const int result = (READS_STRING(path), __model_status());
  IF_NATIVE(if (result == 0) __transver_renames(path, 0))
  return result;
}
ON_PATH(rmdir)
ON_PATH(chdir)
ON_PATH(chroot)
ON_PATH(access, int mode)
ON_PATH(euidaccess, int mode)
ON_PATH(chown, uid_t user, gid_t group)
ON_PATH(lchown, uid_t user, gid_t group)
ON_PATH(truncate, off_t size)
ON_PATH(truncate64, __off64_t size)
AT_PATH(unlinkat, int flags)
AT_PATH(faccessat, int mode, int flags)
AT_PATH(fchownat, uid_t user, gid_t group, int flags)
int link(const char *from, const char *to) {
  return READS_STRING(from), READS_STRING(to), __model_status();
}
int symlink(const char *from, const char *to) {
  return READS_STRING(from), READS_STRING(to), __model_status();
}
int linkat(int directory, const char *from, int other, const char *to, int flags) {
  return READS_STRING(from), READS_STRING(to), __model_status();
}
int symlinkat(const char *from, int directory, const char *to) {
  return READS_STRING(from), READS_STRING(to), __model_status();
}
STATUS(fchown, int file, uid_t user, gid_t group)
STATUS(fchdir, int file)
STATUS(ftruncate, int file, off_t size)
STATUS(ftruncate64, int file, __off64_t size)
STATUS(fsync, int file)
STATUS(fdatasync, int file)
void closefrom(int first) { __model_has_gaps = 1; }
int close_range(unsigned first, unsigned last, int flags) {
  return __model_has_gaps = 1, __model_status();
}
void sync(void) {}
int isatty(int file) { return (void)file, __VERIFIER_nondet_bool() ? 1 : __model_fail(0); }

/* Makes NEW, if it is valid, a duplicate of FILE. */
static int duplicate(int file, int new) {
  closed_files &= ~bit_of_file(new);
  closed_high = new == closed_high ? 0 : closed_high;
  IF_NATIVE(if (new > 2 || new == 0) __transver_is_also(FD_KEY(new), FD_KEY(file)))
  return new;
}
int dup(int file) { return duplicate(file, __model_descriptor()); }
int dup3(int file, int other, int flags) {
  return __VERIFIER_nondet_bool() ? __model_fail(-1) : duplicate(file, other);
}
int dup2(int file, int other) {
  return __VERIFIER_nondet_bool() ? __model_fail(-1) : duplicate(file, other);
}
static int connect_ends(int ends[2]) {
  if (__VERIFIER_nondet_bool())
    return __model_fail(-1);
  const int from = __model_descriptor(), to = from < 0 ? -1 : __model_descriptor();
  if (to < 0)
    return -1;
  ends[0] = from;
  ends[1] = to;
  IF_NATIVE(if (from > 2 && to > 2) __transver_connects(FD_KEY(from), FD_KEY(to)))
  return 0;
}
int pipe(int ends[2]) { return connect_ends(ends); }
int pipe2(int ends[2], int flags) { return connect_ends(ends); }

/* Linux's limit for process IDs. */
enum { max_processes = 1 << 22 };
static pid_t this_process; /* 0 until getpid() is called */
pid_t getpid(void) {
  if (!this_process)
    this_process = (pid_t)__model_within(1, max_processes);
  return this_process;
}
_Bool __model_is_this(int process) { return process && process == this_process; }
static void be_another_process(void) {
  const pid_t before = this_process;
  if (before) {
    this_process = (pid_t)__model_within(1, max_processes - 1);
    this_process += this_process >= before;
  }
}
pid_t getppid(void) { return __model_natural(); }
static _Bool have_ids_changed;
/* User and group IDs are constant until the program sets one of them. */
static unsigned id_of(int which) {
  static unsigned ids[4];
  static _Bool are_known[4];
  if (have_ids_changed || !are_known[which])
    ids[which] = __VERIFIER_nondet_uint();
  are_known[which] = 1;
  return ids[which];
}
uid_t getuid(void) { return id_of(0); }
uid_t geteuid(void) { return id_of(1); }
gid_t getgid(void) { return id_of(2); }
gid_t getegid(void) { return id_of(3); }
/* Execution continues nondeterministically as the parent or as the child. */
static pid_t fork_process(void) {
  if (__VERIFIER_nondet_bool())
    return __model_fail(-1);
  const pid_t child = __model_natural();
  if (!child)
    be_another_process();
  return child;
}
pid_t fork(void) { return fork_process(); }
unsigned alarm(unsigned seconds) { return (void)seconds, __VERIFIER_nondet_uint(); }
int gethostname(char *to, size_t size) {
  if (size == 0 ||
      __VERIFIER_nondet_bool()) /* a name that does not fit is truncated, without a terminator */
    return __model_bytes(to, size > 64 ? 0 : size), __model_fail(-1);
  const size_t length = (size_t)__model_within(0, size > 64 ? 64 : (long)size - 1);
  __model_bytes(to, length);
  to[length] = 0;
  return 0;
}
char *getcwd(char *to, size_t size) {
  const _Bool fails = (to && size < 2) || __VERIFIER_nondet_bool();
  /* glibc assembles a path that is too long for the kernel at the end of the buffer. */
  if (to && (fails || size > PATH_MAX))
    __model_may_use(to, size);
  if (fails)
    return __model_nothing();
  if (!size || size > PATH_MAX)
    MAY_SET_ERRNO();
  const size_t length = (size_t)__model_within(
      1, size < 2 || size > MAX_PATH_LENGTH ? MAX_PATH_LENGTH : (long)size - 1);
  if (!to &&
      !(to = malloc(size < 2 ? length + 1 : size))) /* given a null buffer, glibc allocates one */
    return 0;
  __model_bytes(to, length);
  to[0] = '/';
  to[length] = 0;
  return to;
}
/* The result may be the value of PWD, which need not be absolute. */
char *get_current_dir_name(void) {
  return MAY_SET_ERRNO(), __VERIFIER_nondet_bool() ? __model_nothing() : NEW_PATH();
}

/* Process attributes. */
pid_t gettid(void) { return (pid_t)__model_within(1, max_processes); }
/* The ID is 0 if the group leader is outside the PID namespace, as in a container. */
static pid_t group(void) { return __model_number(); }
pid_t getpgrp(void) { return __model_natural(); }
pid_t getpgid(pid_t process) { return group(); }
pid_t getsid(pid_t process) { return group(); }
pid_t setsid(void) { return group(); }
pid_t tcgetpgrp(int file) { return group(); }
STATUS(setpgid, pid_t process, pid_t group)
STATUS(setpgrp, void)
STATUS(tcsetpgrp, int file, pid_t group)
#define CHANGES_IDS(name, ...) \
  int name(__VA_ARGS__) { return have_ids_changed = 1, __model_status(); }
CHANGES_IDS(setuid, uid_t id)
CHANGES_IDS(setgid, gid_t id)
CHANGES_IDS(seteuid, uid_t id)
CHANGES_IDS(setegid, gid_t id)
CHANGES_IDS(setreuid, uid_t real, uid_t now)
CHANGES_IDS(setregid, gid_t real, gid_t now)
CHANGES_IDS(setresuid, uid_t real, uid_t now, uid_t saved)
CHANGES_IDS(setresgid, gid_t real, gid_t now, gid_t saved)
int getgroups(int size, gid_t to[]) {
  const int count = (int)__model_within(0, 65536);
  if (size < 0 || (size && count > size) || __VERIFIER_nondet_bool())
    return __model_fail(-1);
  if (size)
    __model_bytes(to, (size_t)count * sizeof *to);
  return count;
}
int nice(int more) {
  return __VERIFIER_nondet_bool() ? __model_fail(-1) : (int)__model_within(-20, 19);
}
int daemon(int keeps_directory, int keeps_files) { return be_another_process(), __model_status(); }
int pause(void) {
  __model_took();
  __model_await_signal();
  errno = EINTR;
  return -1;
}

/* A successful exec ends this program. */
static int replaced(void) {
  if (__VERIFIER_nondet_bool())
    return __model_fail(-1);
  _exit(0);
}
static void reads_argument(const char *word) {
  if (word)
    READS_STRING(word);
}
/* Reads an array of strings up to its null pointer. */
static void reads_strings(char *const *strings) {
  for (; strings && *strings; strings++)
    READS_STRING(*strings);
}
int execv(const char *path, char *const argv[]) {
  return READS_STRING(path), reads_strings(argv), replaced();
}
int execvp(const char *path, char *const argv[]) {
  return READS_STRING(path), reads_strings(argv), replaced();
}
int execve(const char *path, char *const argv[], char *const variables[]) {
  return READS_STRING(path), reads_strings(argv), reads_strings(variables), replaced();
}
int execvpe(const char *path, char *const argv[], char *const variables[]) {
  return READS_STRING(path), reads_strings(argv), reads_strings(variables), replaced();
}
int fexecve(int file, char *const argv[], char *const variables[]) {
  return reads_strings(argv), reads_strings(variables), replaced();
}
int execl(const char *path, const char *word, ...) {
  return READS_STRING(path), reads_argument(word), replaced();
}
int execlp(const char *path, const char *word, ...) {
  return READS_STRING(path), reads_argument(word), replaced();
}
int execle(const char *path, const char *word, ...) {
  return READS_STRING(path), reads_argument(word), replaced();
}

/* System configuration. */
int getpagesize(void) { return 4096; }
int getdtablesize(void) { return __model_natural(); }
static long limit(void) {
  return MAY_SET_ERRNO(),
         __VERIFIER_nondet_bool() ? __model_fail(-1) : __model_within(-1, LONG_MAX);
}
long sysconf(int name) {
  switch (name) {
  case _SC_PAGESIZE:
    return 4096;
  case _SC_CLK_TCK:
    return 100;
#ifdef _SC_NPROCESSORS_ONLN
  case _SC_NPROCESSORS_ONLN:
  case _SC_NPROCESSORS_CONF:
    return __model_within(1, 1 << 16);
#endif
  default:
    return limit();
  }
}
long pathconf(const char *path, int name) { return READS_STRING(path), limit(); }
long fpathconf(int file, int name) { return limit(); }
long gethostid(void) { return MAY_SET_ERRNO(), __VERIFIER_nondet_int(); }
/* These return an error number. The search may leave other names in the buffer. */
static int name_into(char *to, size_t size) {
  __model_may_use(to, size), MAY_SET_ERRNO();
  const int why = __model_natural();
  if (!why && size)
    __model_text(to, size);
  return why || size ? why : ERANGE;
}
int getlogin_r(char *to, size_t size) { return name_into(to, size); }
int ttyname_r(int file, char *to, size_t size) { return name_into(to, size); }
static char *any_name(void) {
  /* The real function overwrites its previous result. */
  __attribute__((unused)) static _Bool was_called;
  BEYOND(was_called, a_second_name_of_a_terminal_or_login);
  was_called = 1;
  return MAY_SET_ERRNO(), __VERIFIER_nondet_bool() ? 0 : __model_any_text();
}
char *getlogin(void) { return any_name(); }
char *ttyname(int file) { return any_name(); }
int getentropy(void *to, size_t size) {
  if (size > 256 || __VERIFIER_nondet_bool())
    return __model_fail(-1);
  __model_bytes(to, size);
  return 0;
}
