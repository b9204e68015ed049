/* Files, directories, descriptors and mappings. */

#define OPENS(name, ...) CASE(name) { use_up_descriptors(), out_status(F(name)(__VA_ARGS__)); }

/* Opening and closing */
BOTH(open, file_path(), O_RDONLY) BOTH(open64, new_path(), O_CREAT | O_WRONLY, 0600) BOTH(openat, AT_FDCWD, file_path(), O_RDWR) BOTH(openat64, open_directory(), ".", O_RDONLY)
BOTH(creat, new_path(), 0600) BOTH(creat64, file_path(), 0600) BOTH(__open_2, file_path(), 0) BOTH(__open64_2, file_path(), 0) BOTH(__openat_2, AT_FDCWD, file_path(), 0)
BOTH(__openat64_2, AT_FDCWD, file_path(), 0) BOTH(close, open_file()) BOTH(dup, open_file()) BOTH(dup2, open_file(), 50) BOTH(dup3, open_file(), 50, O_CLOEXEC)
TELLS(close_range, 999, OR_BAD(999, 0), 0) CALLS(closefrom, 999)
CASE(pipe) { int ends[2] = {-1, -1}; use_up_descriptors(), out_status(F(pipe)(ends)), out(ends[0]), out(ends[1]); }
CASE(pipe2) { int ends[2] = {-1, -1}; out_status(F(pipe2)(ends, OR_BAD(O_NONBLOCK, -1))), out(ends[0]), out(ends[1]); }
/* A closed descriptor is used again, unless another function has taken it. */
CASE(reuse) {
  int ends[2];
  const int first = F(open)(".", O_RDONLY), second = F(open)(".", O_RDONLY);
  out(first), out(second), out(F(close)(first));
  if (round_number == 1)
    out(F(socketpair)(AF_UNIX, SOCK_STREAM, 0, ends));
  else if (round_number == 2)
    out(F(fopen)(".", "r") != 0);
  else if (round_number == 3)
    out(F(dup2)(second, first));
  const int third = F(open)(".", O_RDONLY);
  out(third + 1), out(third); /* The model chooses the former. */
}
CASE(fcntl) {
  const int commands[] = {F_GETFL, F_DUPFD, F_GETOWN, F_SETFD}, result = F(fcntl)(open_file(), commands[round_number], 40);
  out_status(result), out(result + 1);
}
CASE(fcntl64) {
  const int commands[] = {F_GETLK, F_SETLK, F_OFD_GETLK, F_GETOWN_EX};
  struct flock *lock = (struct flock *)block();
  lock->l_type = F_WRLCK;
  out_status(F(fcntl64)(open_file(), commands[round_number], lock));
}
BOTH(flock, open_file(), LOCK_EX)

/* Transfers */
BOTH(read, source(), TO, 5) BOTH(__read_chk, source(), TO, 2, 9) BOTH(pread, source(), TO, 5, 1) BOTH(pread64, source(), TO, 5, 0)
BOTH(write, sink(), "abcde", 5) BOTH(pwrite, sink(), "abcde", 5, 4093) BOTH(pwrite64, sink(), "abcde", 5, 0)
CASE(readv) { char *to = TO; out_status(F(readv)(source(), (struct iovec[]){{to, 2}, {to + 5, 3}}, 2)); }
BOTH(writev, sink(), (struct iovec[]){{"ab", 2}, {"cde", 3}}, 2)
BOTH(lseek, source(), within(-2, 9), (int)within(0, 2)) BOTH(lseek64, open_file(), 1l << 33, SEEK_SET)
BOTH(truncate, file_path(), 2) BOTH(truncate64, file_path(), 20) BOTH(ftruncate, open_file(), 2) BOTH(ftruncate64, open_file(), 20) BOTH(fsync, open_file()) BOTH(fdatasync, open_file())
TELLS(posix_fadvise, source(), 0, 0, POSIX_FADV_SEQUENTIAL) TELLS(posix_fadvise64, source(), 0, 0, 0) TELLS(posix_fallocate, open_file(), 0, 99) TELLS(posix_fallocate64, open_file(), 0, 99)
/* The real one would wait for all disks of the machine. It has no result. */
CASE(sync) { if (IS_MODEL) F(sync)(); }
CASE(ioctl) {
  const unsigned long requests[] = {FIONREAD, TIOCGWINSZ, TCGETS, TIOCGPGRP};
  out_status(F(ioctl)(round_number ? open_terminal() : source(), requests[round_number], TO));
}
CASE(interface_flags) { struct ifreq *request = (struct ifreq *)strcpy(block(), "lo"); out(F(ioctl)(new_socket(), SIOCGIFFLAGS, request)); }

/* Names */
BOTH(unlink, file_path()) BOTH(unlinkat, AT_FDCWD, file_path(), 0) BOTH(remove, round_number % 2 ? file_path() : directory_path()) BOTH(rename, file_path(), new_path())
BOTH(renameat, AT_FDCWD, file_path(), AT_FDCWD, new_path()) BOTH(link, file_path(), new_path()) BOTH(linkat, AT_FDCWD, file_path(), AT_FDCWD, new_path(), 0)
BOTH(symlink, "a", new_path()) BOTH(symlinkat, "a", AT_FDCWD, new_path()) BOTH(readlink, link_path(), TO, round_number ? 5000 : 3) BOTH(readlinkat, AT_FDCWD, link_path(), TO, 9)
BOTH(mkdir, new_path(), 0700) BOTH(mkdirat, open_directory(), "a", 0700) BOTH(rmdir, directory_path()) BOTH(mkfifo, new_path(), 0600) BOTH(mknod, new_path(), S_IFIFO | 0600, 0)
BOTH(chdir, directory_path()) BOTH(fchdir, open_directory()) TELLS(chroot, directory_path())
CASE(getcwd) {
  const size_t sizes[] = {2, PATH_MAX, PATH_MAX + 99, block_size};
  char *to = TO;
  out_success(F(getcwd)(to, sizes[round_number]) == to);
}
CASE(new_directory_name) { char *new = F(getcwd)(0, round_number % 2 * 3); out_success(new), out_text(new), free(new); }
CASE(get_current_dir_name) { char *new = F(get_current_dir_name)(); out_text(new), free(new); }
#define RESOLVES(name, ...) CASE(name) { char *to = TO; const _Bool is_there = out_success(F(name)(OR_BAD(round_number ? file_path() : "/usr/..", "/missing"), to, ##__VA_ARGS__)); out(is_there ? (long)strlen(to) - 1 : 0); }
RESOLVES(realpath) RESOLVES(__realpath_chk, PATH_MAX)
CASE(canonicalize_file_name) { char *new = F(canonicalize_file_name)(file_path()); out_success(new), out_text(new), free(new); }

/* Temporary files. The letters of their names are random. */
#define TEMPORARY(name, suffix, result)                                        \
  CASE(name) {                                                                 \
    char path[20] = {0};                                                       \
    strcat(strcpy(path, OR_BAD("XXXXXX", round_number % 2 ? "no/XXXXXX" : "XX.XXXX")), suffix); \
    const size_t length = strlen(path);                                        \
    result, out(!*path || strlen(path) == length), out(!*path || !strcmp(path + length - strlen(suffix), suffix)), out(!*path || path[2] == '.'); \
  }
#define MAKES_FILE(name, suffix, ...) TEMPORARY(name, suffix, out_status(F(name)(path, ##__VA_ARGS__)))
MAKES_FILE(mkstemp, "") MAKES_FILE(mkostemp, "", O_CLOEXEC) MAKES_FILE(mkstemps, ".c", 2) MAKES_FILE(mkostemps, ".c", 2, 0)
MAKES_FILE(mkstemp64, "") MAKES_FILE(mkostemp64, "", O_CLOEXEC) MAKES_FILE(mkstemps64, ".c", 2) MAKES_FILE(mkostemps64, ".c", 2, 0)
TEMPORARY(mkdtemp, "", out_success(F(mkdtemp)(path) == path)) TEMPORARY(mktemp, "", out_success(*F(mktemp)(path)))
GIVES_TEXT(tmpnam, round_number ? TO : 0) CASE(tempnam) { char *new = F(tempnam)(directory_path(), "a"); out_text(new), free(new); }

/* Attributes */
BOTH(stat, file_path(), TO) BOTH(lstat, link_path(), TO) BOTH(fstat, source(), TO) BOTH(fstatat, AT_FDCWD, directory_path(), TO, 0)
BOTH(stat64, file_path(), TO) BOTH(lstat64, link_path(), TO) BOTH(fstat64, connection(), TO) BOTH(fstatat64, open_directory(), ".", TO, 0)
BOTH(statvfs, file_path(), TO) BOTH(fstatvfs, source(), TO) BOTH(statfs, file_path(), TO) BOTH(fstatfs, source(), TO)
BOTH(statvfs64, file_path(), TO) BOTH(fstatvfs64, source(), TO) BOTH(statfs64, file_path(), TO) BOTH(fstatfs64, source(), TO)
BOTH(access, file_path(), R_OK) BOTH(euidaccess, file_path(), R_OK) BOTH(faccessat, AT_FDCWD, file_path(), W_OK, 0)
BOTH(chmod, file_path(), 0600) BOTH(fchmod, open_file(), 0600) BOTH(fchmodat, AT_FDCWD, file_path(), 0600, 0) CASE(umask) { out(F(umask)((mode_t)number())), out(F(umask)(022)); }
BOTH(chown, file_path(), -1, -1) BOTH(lchown, link_path(), -1, -1) BOTH(fchown, open_file(), -1, -1) BOTH(fchownat, AT_FDCWD, file_path(), -1, -1, 0)
BOTH(utime, file_path(), 0) BOTH(utimes, file_path(), 0) BOTH(lutimes, link_path(), 0) BOTH(futimes, open_file(), 0) BOTH(utimensat, AT_FDCWD, file_path(), 0, 0) BOTH(futimens, open_file(), 0)
BOTH(pathconf, file_path(), round_number ? _PC_NAME_MAX : _PC_LINK_MAX) BOTH(fpathconf, open_file(), round_number ? _PC_NAME_MAX : _PC_SYMLINK_MAX)
CASE(device_numbers) { const dev_t d = (dev_t)number(); out(F(gnu_dev_major)(d)), out(F(gnu_dev_minor)(d)), out((long)F(gnu_dev_makedev)((unsigned)number(), (unsigned)number())); }

/* Directories */
#ifndef HAS_ENTRIES
#define HAS_ENTRIES
/* Returns a directory with a file whose name is as long as possible. */
static const char *filled_directory(void) {
  return PATH(const char *name = directory_path(); const int d = open(name, O_RDONLY); close(openat(d, long_name(NAME_MAX), O_CREAT, 0600)), close(d); name);
}
static void out_entry(const void *from) {
  const struct dirent *entry = from;
  out(entry != 0);
  if (entry)
    out_bytes(entry, offsetof(struct dirent, d_name) + strlen(entry->d_name) + 1);
}
#endif
#define LISTS(name, opening, next)                                             \
  CASE(name) {                                                                 \
    DIR *d = opening;                                                          \
    if (!out_success(d))                                                       \
      return;                                                                  \
    for (int i = 0; i < 4; i++)                                                \
      out_entry(next);                                                         \
    out(F(closedir)(d));                                                       \
  }
LISTS(readdir, F(opendir)(filled_directory()), F(readdir)(d)) LISTS(readdir64, F(fdopendir)(open_directory()), F(readdir64)(d))
LISTS(readdir_r, F(opendir)(filled_directory()), ({ static struct dirent entry, *found; out(F(readdir_r)(d, &entry, &found)); found; }))
CASE(directory_positions) {
  DIR *d = F(opendir)(".");
  out(d != 0), out(F(dirfd)(d) + 1), out(F(readdir)(d) != 0);
  const long at = F(telldir)(d);
  out(at), F(rewinddir)(d), F(seekdir)(d, at), out(F(closedir)(d));
}
#define SCANS(name, type, order)                                               \
  CASE(name) {                                                                 \
    struct type **all = 0;                                                     \
    const long count = out_status(F(name)(directory_path(), &all, 0, 0));      \
    for (int i = 0; i < count; i++)                                            \
      out_entry(all[i]);                                                       \
    if (count > 0)                                                             \
      out(F(order)((const struct type **)all, (const struct type **)all + 1)); \
  }
SCANS(scandir, dirent, alphasort) SCANS(scandir64, dirent64, alphasort64)
#define GLOBS(name, type, release)                                             \
  CASE(name) {                                                                 \
    type found = {.gl_offs = 2};                                               \
    const int flags[] = {0, GLOB_NOCHECK, GLOB_DOOFFS, GLOB_MARK};             \
    const int error = F(name)((char *)REALLY(char *all; asprintf(&all, "%s/*", filled_directory()); all), flags[round_number], 0, &found); \
    out(error);                                                                \
    if (out_success(!error))                                                   \
      out((long)found.gl_pathc), out(found.gl_flags), out_text(found.gl_pathv[found.gl_offs]), F(release)(&found); \
  }
GLOBS(glob, glob_t, globfree) GLOBS(glob64, glob64_t, globfree64)

/* Mappings. The rest of the last page belongs to the file too. */
CASE(mmap) {
  char *new = F(mmap)(0, 2, PROT_READ, MAP_PRIVATE, open_file(), 0);
  if (out_success(new != MAP_FAILED))
    out_bytes(new, 4096), out(F(munmap)(new, 2));
}
CASE(mmap64) {
  char *new = F(mmap64)(0, OR_BAD(50, 0), PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
  if (out_success(new != MAP_FAILED))
    out(new[4095]), new[49] = 7, out((new = F(mremap)(new, 50, 5000, MREMAP_MAYMOVE)) != MAP_FAILED), out_bytes(new, 8192), out(F(munmap)(new, 5000));
}
#define PAGE ((char *)REALLY(mmap(0, 4096, PROT_READ, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0)) + OR_BAD(0, 1))
BOTH(munmap, PAGE, 9) BOTH(mprotect, PAGE, 9, PROT_NONE) BOTH(msync, PAGE, 9, MS_SYNC) BOTH(madvise, PAGE, 9, MADV_RANDOM)

/* Terminals */
TELLS(isatty, round_number ? open_terminal() : open_file()) GIVES_TEXT(ttyname, open_terminal()) TELLS(ttyname_r, open_terminal(), TO, round_number ? 99 : 5)
TELLS(tcgetattr, open_terminal(), TO) TELLS(tcsetattr, open_terminal(), TCSANOW, &(struct termios){.c_cflag = CS8 | CREAD | B9600}) TELLS(tcflush, open_terminal(), TCIFLUSH)
TELLS(tcdrain, open_terminal()) TELLS(tcgetpgrp, open_terminal()) TELLS(tcsetpgrp, open_terminal(), getpgrp())
#define SETS_SPEED(name)                                                       \
  CASE(name) {                                                                 \
    struct termios t = {0};                                                    \
    out(F(name)(&t, OR_BAD(round_number ? B115200 : B0, -2))), out(t.c_cflag), out(t.c_iflag), out(t.c_ispeed), out(t.c_ospeed), out(F(cfgetispeed)(&t)), out(F(cfgetospeed)(&t)); \
  }
SETS_SPEED(cfsetospeed) SETS_SPEED(cfsetispeed) SETS_SPEED(cfsetspeed) CALLS(cfmakeraw, memset(TO, (int)number(), sizeof(struct termios)))

#undef RESOLVES
#undef TEMPORARY
#undef MAKES_FILE
#undef LISTS
#undef SCANS
#undef GLOBS
#undef PAGE
#undef SETS_SPEED
