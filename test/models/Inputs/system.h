/* System interfaces, called with arguments that have no external effect. */

#define TELLS(name, ...) CASE(name) { ERRNO = 0; out((long)F(name)(__VA_ARGS__)), out(ERRNO); }
#define IS_THERE(name, ...) CASE(name) { out(F(name)(__VA_ARGS__) != 0); }
#define CALLS(name, ...) CASE(name) { F(name)(__VA_ARGS__); }
#define NO "/no/such/file"
#define TO ((void *)block())

/* Files */
TELLS(creat, NO, 0) TELLS(openat, -1, NO, 0) TELLS(fcntl, -1, F_GETFD) TELLS(__open_2, NO, 0) TELLS(__openat_2, -1, NO, 0)
TELLS(posix_fadvise, -1, 0, 0, 0) TELLS(posix_fallocate, -1, 0, 1) TELLS(fallocate, -1, 0, 0, 1) TELLS(splice, -1, 0, -1, 0, 1, 0) TELLS(tee, -1, -1, 1, 0)
TELLS(__read_chk, -1, TO, 5, 9) TELLS(read, -1, TO, 5) TELLS(write, -1, "ab", 2) TELLS(pread, -1, TO, 5, 0) TELLS(pwrite, -1, "ab", 2, 0)
TELLS(copy_file_range, -1, 0, -1, 0, 1, 0) TELLS(lseek, -1, 0, SEEK_SET) TELLS(readlink, "/proc/self/exe", TO, 9) TELLS(readlinkat, -1, NO, TO, 9)
TELLS(rmdir, NO) TELLS(chdir, NO) TELLS(chroot, NO) TELLS(eaccess, "/", 0) TELLS(euidaccess, NO, 0) TELLS(faccessat, AT_FDCWD, "/", 0, 0)
TELLS(chown, NO, 1, 1) TELLS(lchown, NO, 1, 1) TELLS(fchown, -1, 1, 1) TELLS(fchownat, -1, NO, 1, 1, 0) TELLS(truncate, NO, 0) TELLS(ftruncate, -1, 0)
TELLS(link, NO, NO) TELLS(symlink, NO, "/proc/none") TELLS(linkat, -1, NO, -1, NO, 0) TELLS(symlinkat, NO, -1, "no") TELLS(unlinkat, -1, NO, 0)
TELLS(fchdir, -1) TELLS(fsync, -1) TELLS(fdatasync, -1) TELLS(syncfs, -1) TELLS(lockf, -1, F_TEST, 0) TELLS(close_range, 99999, 99999, 0)
TELLS(isatty, -1) TELLS(dup, -1) TELLS(dup2, -1, 5) TELLS(dup3, -1, 5, 0) TELLS(pathconf, "/", _PC_NAME_MAX) TELLS(fpathconf, -1, _PC_NAME_MAX)
TELLS(chmod, NO, 0) TELLS(lchmod, NO, 0) TELLS(fchmod, -1, 0) TELLS(fchmodat, -1, NO, 0, 0) TELLS(mkdir, NO, 0) TELLS(mkdirat, -1, NO, 0)
TELLS(mkfifo, NO, 0) TELLS(mkfifoat, -1, NO, 0) TELLS(mknod, NO, 0, 0) TELLS(mknodat, -1, NO, 0, 0) TELLS(utimensat, -1, NO, 0, 0) TELLS(futimens, -1, 0)
TELLS(stat, "/", TO) TELLS(lstat, NO, TO) TELLS(fstat, 0, TO) TELLS(fstatat, AT_FDCWD, "/", TO, 0) TELLS(statx, AT_FDCWD, "/", 0, 0, TO)
TELLS(umask, 022) TELLS(utime, NO, 0) TELLS(utimes, NO, 0) TELLS(lutimes, NO, 0) TELLS(futimes, -1, 0) TELLS(flock, -1, 0) TELLS(remove, NO) TELLS(rename, NO, NO)
TELLS(renameat, -1, NO, -1, NO) TELLS(sendfile, -1, -1, 0, 1) TELLS(statvfs, "/", TO) TELLS(fstatvfs, -1, TO) TELLS(statfs, "/", TO) TELLS(fstatfs, -1, TO)
TELLS(getxattr, "/", "user.no", TO, 9) TELLS(lgetxattr, NO, "user.no", TO, 9) TELLS(fgetxattr, -1, "user.no", TO, 9) TELLS(listxattr, NO, TO, 9) TELLS(llistxattr, NO, TO, 9)
TELLS(flistxattr, -1, TO, 9) TELLS(setxattr, NO, "user.no", "", 0, 0) TELLS(lsetxattr, NO, "user.no", "", 0, 0) TELLS(fsetxattr, -1, "user.no", "", 0, 0)
TELLS(removexattr, NO, "user.no") TELLS(lremovexattr, NO, "user.no") TELLS(fremovexattr, -1, "user.no") TELLS(mount, NO, NO, 0, 0, 0) TELLS(umount, NO) TELLS(umount2, NO, 0)
TELLS(ioctl, -1, TIOCGWINSZ, TO) TELLS(mkstemp, (char[]){"/no/such/XXXXXX"}) TELLS(mkostemp, (char[]){"/no/such/XXXXXX"}, 0) TELLS(mkstemps, (char[]){"/no/such/XXXXXX.c"}, 2)
TELLS(mkostemps, (char[]){"/no/such/XXXXXX.c"}, 2, 0) IS_THERE(mkdtemp, (char[]){"/no/such/XXXXXX"}) IS_THERE(mktemp, (char[]){"/no/such/XXXXXX"})
IS_THERE(realpath, "/proc/..", TO) IS_THERE(canonicalize_file_name, NO) IS_THERE(__realpath_chk, "/", TO, 4096) IS_THERE(get_current_dir_name)
CASE(pipe) { int ends[2]; const int result = F(pipe)(ends); out(result); if (!IS_MODEL) close(ends[0]), close(ends[1]); }
CASE(pipe2) { int ends[2]; const int result = F(pipe2)(ends, 0); out(result); if (!IS_MODEL) close(ends[0]), close(ends[1]); }
CASE(folders) {
  DIR *d = F(opendir)("/proc/self");
  out(d != 0), out(F(dirfd)(d) >= 0), out(F(readdir)(d) != 0), F(rewinddir)(d), out(F(telldir)(d) >= 0), F(seekdir)(d, 0), out(F(closedir)(d));
  out(F(fdopendir)(-1) != 0);
}
CASE(scandir) {
  struct dirent **all = 0;
  const int count = F(scandir)("/proc/self/task", &all, 0, F(alphasort));
  out(count > 0);
  for (int i = 0; i < count; i++)
    free(all[i]);
  free(all);
}
CASE(glob) {
  glob_t found = {0};
  out(F(glob)("/pro[c]", 0, 0, &found)), out((long)found.gl_pathc), out_text(found.gl_pathv[0]), F(globfree)(&found);
}
CASE(readv) { char *to = block(); struct iovec pieces[] = {{to, 2}, {to + 5, 3}}; ERRNO = 0; out(F(readv)(-1, pieces, 2)), out(F(preadv)(-1, pieces, 2, 0)), out(ERRNO); }
CASE(writev) { struct iovec pieces[] = {{(char *)"ab", 2}, {(char *)"c", 1}}; ERRNO = 0; out(F(writev)(-1, pieces, 2)), out(F(pwritev)(-1, pieces, 2, 0)), out(ERRNO); }

/* Memory */
CASE(mmap) {
  char *new = F(mmap)(0, 50, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
  out(new != MAP_FAILED), out(new[49]), out(F(munmap)(new, 50));
}
CASE(mmap64) {
  char *new = F(mmap64)(0, 50, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
  out(new != MAP_FAILED), out(new[49]), out((new = F(mremap)(new, 50, 5000, MREMAP_MAYMOVE)) != MAP_FAILED), out(new[49]), out(F(munmap)(new, 5000));
}
TELLS(mprotect, 0, 0, 0) TELLS(msync, 0, 0, MS_SYNC) TELLS(madvise, 0, 0, 0) TELLS(posix_madvise, 0, 0, 0) TELLS(mlock, block(), 0) TELLS(munlock, block(), 0) TELLS(mlockall, 0)
TELLS(munlockall) TELLS(mincore, 0, 0, TO) TELLS(shm_open, "/no/such", 0, 0) TELLS(shm_unlink, "/no/such") TELLS(memfd_create, "m", ~0u) TELLS(brk, 0)
CASE(allocation) {
  void *p = 0;
  out(F(posix_memalign)(&p, 16, 5)), free(p), out(F(posix_memalign)(&p, 3, 5));
  p = F(aligned_alloc)(16, 32), out(p != 0), free(p), p = F(reallocarray)(0, 3, 4), out(p != 0), free(p), out(F(reallocarray)(0, (size_t)-1, 4) != 0);
}

/* Sockets and name resolution */
TELLS(socket, -1, 0, 0) TELLS(bind, -1, 0, 0) TELLS(listen, -1, 0) TELLS(connect, -1, 0, 0) TELLS(accept, -1, 0, 0) TELLS(accept4, -1, 0, 0, 0) TELLS(shutdown, -1, 0)
TELLS(recv, -1, TO, 9, 0) TELLS(__recv_chk, -1, TO, 9, 9, 0) TELLS(recvfrom, -1, TO, 9, 0, 0, 0) TELLS(send, -1, "ab", 2, 0) TELLS(sendto, -1, "ab", 2, 0, 0, 0)
TELLS(setsockopt, -1, 0, 0, 0, 0)
CASE(socket_names) { socklen_t size = 16; ERRNO = 0; out(F(getsockname)(-1, TO, &size)), out(F(getpeername)(-1, TO, &size)), out(F(getsockopt)(-1, 0, 0, TO, &size)), out(ERRNO); }
CASE(socketpair) { int ends[2]; ERRNO = 0; out(F(socketpair)(-1, 0, 0, ends)), out(ERRNO); }
CASE(messages) { struct iovec piece = {TO, 5}; struct msghdr m = {.msg_iov = &piece, .msg_iovlen = 1}; ERRNO = 0; out(F(recvmsg)(-1, &m, 0)), out(F(sendmsg)(-1, &m, 0)), out(ERRNO); }
CASE(addresses) {
  struct in_addr a = {0};
  out(F(inet_aton)("1.2.3.4", &a)), out(a.s_addr);
  out(F(ntohs)((uint16_t)number()));
}
CASE(address_texts) {
  struct in_addr a = {0};
  char *s = text(12, "0123.. 9x");
  out(F(inet_aton)(s, &a)), out(a.s_addr), out(F(inet_addr)(s)), out(F(inet_pton)(AF_INET, s, &a)), out(a.s_addr);
}
CASE(inet_network) { out(F(inet_network)("1.2.3.4")); } CASE(inet_makeaddr) { out(F(inet_makeaddr)(10, 5).s_addr); }
CASE(inet_lnaof) { const struct in_addr a = {0x0403020a}; out(F(inet_lnaof)(a)); } CASE(inet_netof) { const struct in_addr a = {0x0403020a}; out(F(inet_netof)(a)); }
CASE(inet_pton) { out(F(inet_pton)(AF_INET, "1.2.3.4", TO)), out(F(inet_pton)(AF_INET, "1.2", TO)); }
CASE(inet_ntop) { char *to = block(); out(F(inet_ntop)(AF_INET, "\1\2\3\4", to, 30) == to); }
CASE(inet_ntoa) { const struct in_addr a = {0x04030201}; out_text(F(inet_ntoa)(a)); }
CASE(getaddrinfo) {
  const struct addrinfo hints = {.ai_flags = AI_NUMERICHOST | AI_PASSIVE, .ai_family = AF_INET, .ai_socktype = SOCK_STREAM};
  struct addrinfo *to = 0;
  out(F(getaddrinfo)("127.0.0.1", "80", &hints, &to)), out(to->ai_family), out(to->ai_next != 0), F(freeaddrinfo)(to);
}
IS_THERE(gai_strerror, 1) IS_THERE(hstrerror, 1) CALLS(sethostent, 0) CALLS(endhostent) CALLS(setservent, 0) CALLS(endservent) CALLS(setprotoent, 0) CALLS(endprotoent)
IS_THERE(getservbyname, "no-such", "tcp") IS_THERE(getservbyport, 1, "no-such") IS_THERE(getprotobyname, "no-such") IS_THERE(getprotobynumber, 9999)
IS_THERE(__h_errno_location) TELLS(if_nametoindex, "no-such") CASE(if_indextoname) { out(F(if_indextoname)(9999, TO) != 0); }
CASE(getifaddrs) { struct ifaddrs *all = 0; const int result = F(getifaddrs)(&all); out(result), F(freeifaddrs)(all); }
CASE(getnameinfo) {
  const struct sockaddr_in a = {.sin_family = AF_INET, .sin_addr = {0x0100007f}};
  out(F(getnameinfo)((const void *)&a, sizeof a, TO, 50, 0, 0, NI_NUMERICHOST));
}

/* Events */
TELLS(select, 0, 0, 0, 0, (&(struct timeval){0, 0})) TELLS(pselect, 0, 0, 0, 0, (&(struct timespec){0, 0}), 0) TELLS(__fdelt_chk, 70)
TELLS(poll, 0, 0, 0) TELLS(__poll_chk, 0, 0, 0, 0) TELLS(ppoll, 0, 0, (&(struct timespec){0, 0}), 0)
CASE(poll_file) { struct pollfd f = {-1, POLLIN, 7}; out(F(poll)(&f, 1, 0)), out(f.revents); }
CASE(select_file) { fd_set files; FD_ZERO(&files); FD_SET(0, &files); out(F(select)(1, 0, &files, 0, &(struct timeval){0, 0}) >= 0); }
TELLS(epoll_create, -1) TELLS(epoll_create1, ~0) TELLS(epoll_wait, -1, TO, 1, 0) TELLS(epoll_pwait, -1, TO, 1, 0, 0) TELLS(eventfd, 0, ~0) TELLS(eventfd_write, -1, 1)
TELLS(inotify_init1, ~0) TELLS(inotify_add_watch, -1, NO, 0) TELLS(inotify_rm_watch, -1, 1) TELLS(signalfd, -1, 0, 0) TELLS(timerfd_create, -1, 0) TELLS(timerfd_gettime, -1, TO)
TELLS(timerfd_settime, -1, 0, (&(struct itimerspec){0}), 0)
CASE(epoll_ctl) { struct epoll_event e = {0}; ERRNO = 0; out(F(epoll_ctl)(-1, EPOLL_CTL_ADD, 0, &e)), out(ERRNO); }
CASE(inotify_init) { const int file = F(inotify_init)(); out(file >= 0); if (!IS_MODEL) close(file); }
CASE(eventfd_read) { eventfd_t value; ERRNO = 0; out(F(eventfd_read)(-1, &value)), out(ERRNO); }

/* Processes, users and signals */
TELLS(getpid) TELLS(getppid) TELLS(gettid) TELLS(getuid) TELLS(geteuid) TELLS(getgid) TELLS(getegid) TELLS(getpgrp) TELLS(getpgid, 0) TELLS(getsid, 0) TELLS(tcgetpgrp, -1)
TELLS(setpgid, -1, -1) TELLS(setpgrp) TELLS(tcsetpgrp, -1, 1) TELLS(setuid, getuid()) TELLS(setgid, getgid()) TELLS(seteuid, geteuid()) TELLS(setegid, getegid())
TELLS(setreuid, (uid_t)-1, (uid_t)-1) TELLS(setregid, (gid_t)-1, (gid_t)-1) TELLS(setresuid, (uid_t)-1, (uid_t)-1, (uid_t)-1) TELLS(setresgid, (gid_t)-1, (gid_t)-1, (gid_t)-1)
CASE(ids) { uid_t a, b, c; out(F(getresuid)(&a, &b, &c)), out(a), out(F(getresgid)(&a, &b, &c)), out(a); }
TELLS(getgroups, 0, 0) TELLS(nice, 0) TELLS(alarm, 0) TELLS(ualarm, 0, 0) TELLS(execv, NO, (char *[]){0}) TELLS(execvp, NO, (char *[]){0}) TELLS(execve, NO, (char *[]){0}, 0) TELLS(execvpe, NO, (char *[]){0}, 0)
TELLS(fexecve, -1, (char *[]){0}, 0) TELLS(execl, NO, "a", (char *)0) TELLS(execlp, NO, "a", (char *)0) TELLS(execle, NO, "a", (char *)0, (char **)0) TELLS(system, 0)
TELLS(wait, 0) TELLS(waitpid, -1, 0, 0) TELLS(wait3, 0, 0, 0) TELLS(wait4, -1, 0, 0, 0) TELLS(waitid, P_ALL, 0, TO, WEXITED) TELLS(kill, getpid(), 0) TELLS(killpg, getpgrp(), 0)
TELLS(sigqueue, -1, 0, (union sigval){0}) TELLS(siginterrupt, SIGUSR1, 0) TELLS(sigaltstack, 0, 0) TELLS(sigpending, TO) TELLS(__libc_current_sigrtmin) TELLS(__libc_current_sigrtmax)
TELLS(sigprocmask, SIG_BLOCK, 0, TO)
CASE(signal_sets) {
  sigset_t set;
  out(F(sigemptyset)(&set)), out(F(sigfillset)(&set)), out(F(sigaddset)(&set, SIGINT)), out(F(sigdelset)(&set, SIGINT)), out(F(sigismember)(&set, SIGINT));
}
#ifndef HAS_CATCHER
#define HAS_CATCHER
static int caught;
static void catch_it(int number) { caught = number; }
#endif
CASE(signal) {
  const int numbers[] = {SIGUSR1, SIGCHLD, SIGWINCH, SIGKILL, SIGSTOP, 0, 33, 65, -1}, it = numbers[draw() % 9];
  caught = 0, ERRNO = 0;
  const _Bool is_there = F(signal)(it, catch_it) != SIG_ERR;
  out(is_there), out(ERRNO);
  if (is_there)
    out(F(raise)(it)), out(caught), out(F(signal)(it, SIG_IGN) == catch_it), out(F(raise)(it)), out(F(signal)(it, SIG_DFL) == SIG_IGN);
}
CASE(sigaction) {
  const struct sigaction next = {.sa_handler = catch_it, .sa_flags = draw() % 2 ? (int)SA_RESETHAND : 0};
  struct sigaction old;
  caught = 0, ERRNO = 0;
  out(F(sigaction)(SIGUSR1, &next, &old)), out(old.sa_handler == SIG_DFL), out(F(raise)(SIGUSR1)), out(caught);
  out(F(sigaction)(SIGUSR1, 0, &old)), out(old.sa_handler == SIG_DFL), out(F(signal)(SIGUSR1, SIG_DFL) == catch_it);
  out(F(sigaction)(SIGKILL, &next, 0)), out(ERRNO), out(F(raise)(0)), out(F(raise)(-1)), out(F(raise)(SIGCHLD));
}
CASE(other_signals) {
  out(F(bsd_signal)(SIGUSR2, SIG_IGN) == SIG_DFL), out(F(sysv_signal)(SIGUSR2, SIG_DFL) == SIG_IGN), out(F(ssignal)(SIGUSR2, SIG_DFL) == SIG_DFL);
}
CASE(sigtimedwait) { sigset_t set; sigemptyset(&set), ERRNO = 0; out(F(sigtimedwait)(&set, 0, &(struct timespec){0, 0})), out(ERRNO); }
TELLS(getpriority, 0, 0) TELLS(setpriority, -1, 0, 0) TELLS(getrlimit, RLIMIT_NOFILE, TO) TELLS(setrlimit, -1, 0) TELLS(getrusage, RUSAGE_SELF, TO) TELLS(prlimit, 0, RLIMIT_NOFILE, 0, TO)
TELLS(sched_yield) TELLS(sched_get_priority_max, 0) TELLS(sched_get_priority_min, 0) TELLS(sched_getaffinity, 0, 128, TO) TELLS(sched_setaffinity, 0, 0, 0) TELLS(sched_getscheduler, 0)
TELLS(sched_setscheduler, -1, -1, 0) TELLS(sched_getparam, 0, TO) TELLS(sched_setparam, -1, 0) CASE(sched_getcpu) { out(F(sched_getcpu)() >= 0); }
TELLS(__sched_cpucount, 8, TO) TELLS(getentropy, TO, 9) TELLS(getrandom, TO, 9, 0) TELLS(get_nprocs) TELLS(get_nprocs_conf) CASE(getauxval) { out((long)F(getauxval)(6)); }
IS_THERE(getpwnam, "no such user") IS_THERE(getpwuid, 0) IS_THERE(getgrnam, "no such group") IS_THERE(getgrgid, 0) IS_THERE(getspnam, "no such user")
CALLS(setpwent) CALLS(endpwent) CALLS(setgrent) CALLS(endgrent) TELLS(initgroups, "root", -1) TELLS(setgroups, 1u << 30, 0)
CASE(getpwuid_r) { struct passwd entry, *result = 0; char texts[500]; out(F(getpwuid_r)(0, &entry, texts, 500, &result)), out(result != 0); }
CASE(getpwnam_r) { struct passwd entry, *result = 0; char texts[500]; out(F(getpwnam_r)("root", &entry, texts, 500, &result)), out(result != 0); }
CASE(getgrgid_r) { struct group entry, *result = 0; char texts[500]; out(F(getgrgid_r)(0, &entry, texts, 500, &result)), out(result != 0); }
CASE(getgrnam_r) { struct group entry, *result = 0; char texts[500]; out(F(getgrnam_r)("root", &entry, texts, 500, &result)), out(result != 0); }
CASE(getgrouplist) { gid_t all[50]; int size = 50; out(F(getgrouplist)("root", 0, all, &size) == size); }

/* The machine and its clocks */
TELLS(getpagesize) TELLS(gethostid) TELLS(sysconf, _SC_OPEN_MAX) TELLS(getdtablesize) TELLS(confstr, _CS_PATH, 0, 0) TELLS(uname, TO) TELLS(sysinfo, TO) TELLS(setdomainname, "a", 99999) TELLS(sethostname, "a", 99999)
TELLS(gethostname, TO, 90) TELLS(getdomainname, TO, 90) IS_THERE(ttyname, -1) TELLS(ttyname_r, -1, TO, 9) IS_THERE(getlogin) CASE(getlogin_r) { out(F(getlogin_r)(TO, 90) != 0); }
TELLS(clock) TELLS(clock_settime, -1, (&(struct timespec){0})) TELLS(clock_nanosleep, 0, 0, (&(struct timespec){0}), 0) TELLS(nanosleep, (&(struct timespec){0}), 0)
TELLS(adjtime, 0, TO) TELLS(getitimer, ITIMER_REAL, TO) TELLS(setitimer, -1, 0, TO) CALLS(tzset) TELLS(sleep, 0) TELLS(usleep, 0)
CASE(clocks) { struct timespec t; out(F(clock_gettime)(0, &t)), out(t.tv_sec), out(t.tv_nsec), out(F(clock_getres)(0, &t)), out(t.tv_nsec); }
CASE(timespec_get) { struct timespec t; out(F(timespec_get)(&t, TIME_UTC)), out(t.tv_nsec); } CASE(gettimeofday) { struct timeval t; out(F(gettimeofday)(&t, 0)), out(t.tv_usec); }
CASE(time_now) { time_t now; out(F(time)(&now)), out(now); } CASE(times) { struct tms t; out(F(times)(&t)); }
CASE(getloadavg) { double all[3]; out(F(getloadavg)(all, 3)); }
CASE(dates) {
  const time_t then = 86400 * within(0, 20000);
  struct tm t;
  out(F(gmtime_r)(&then, &t) == &t), out(t.tm_mon), out(F(difftime)(then, 0) == (double)then);
}
CASE(localtime) { const time_t then = 86400; out(F(localtime)(&then)->tm_hour); } CASE(localtime_r) { const time_t then = 86400; struct tm t; out(F(localtime_r)(&then, &t)->tm_mday); }
CASE(mktime) { struct tm t = {.tm_mday = 40}; out(F(mktime)(&t)), out(t.tm_mon); } CASE(timegm) { struct tm t = {.tm_mday = 40}; out(F(timegm)(&t)), out(t.tm_mon); }
CASE(asctime) { const struct tm t = {.tm_mday = 4}; out_text(F(asctime)(&t)); } CASE(asctime_r) { const struct tm t = {.tm_mday = 4}; out(F(asctime_r)(&t, TO) != 0); }
CASE(ctime) { const time_t then = 0; out_text(F(ctime)(&then)); } CASE(ctime_r) { const time_t then = 0; out(F(ctime_r)(&then, TO) != 0); }
CASE(strftime) { const struct tm t = {.tm_mday = 4}; out((long)F(strftime)(TO, 40, "%d.%m.", &t)); }
CASE(strptime) { struct tm t = {0}; char *s = text(5, "0123"); out_place(F(strptime)(s, "%d", &t), s); }

/* Terminals */
TELLS(tcgetattr, -1, TO) TELLS(tcsetattr, -1, 0, (&(struct termios){0})) TELLS(tcflush, -1, 0) TELLS(tcdrain, -1) TELLS(tcflow, -1, 0) TELLS(tcsendbreak, -1, 0) TELLS(tcgetsid, -1)
CASE(speeds) {
  struct termios t = {0};
  out(F(cfsetospeed)(&t, B9600)), out(F(cfgetospeed)(&t)), out(F(cfsetispeed)(&t, B9600)), out(F(cfgetispeed)(&t)), out(F(cfsetspeed)(&t, B9600)), F(cfmakeraw)(&t), out(t.c_lflag), out(t.c_oflag);
}
TELLS(posix_openpt, -1) TELLS(grantpt, -1) TELLS(unlockpt, -1) IS_THERE(ptsname, -1)

/* Messages */
CALLS(openlog, "a", 0, 0) CALLS(closelog) TELLS(setlogmask, 0)
CASE(translations) {
  const char *one = "one", *many = "many";
  out_text(F(gettext)(one)), out_text(F(dgettext)(0, one)), out_text(F(dcgettext)(0, one, LC_MESSAGES));
  out_text(F(ngettext)(one, many, 1)), out_text(F(dngettext)(0, one, many, 2)), out_text(F(dcngettext)(0, one, many, 3, LC_MESSAGES));
}
IS_THERE(textdomain, "none") IS_THERE(bindtextdomain, "none", "/") IS_THERE(bind_textdomain_codeset, "none", "UTF-8") CASE(nl_langinfo) { out_text(F(nl_langinfo)(CODESET)); }
IS_THERE(setlocale, LC_ALL, "no such place") CASE(localeconv) { out_text(F(localeconv)()->decimal_point); }
CASE(locales) { locale_t l = F(newlocale)(LC_ALL_MASK, "C", 0); out(l != 0), l = F(duplocale)(l), out(l != 0), out(F(uselocale)(0) != 0), F(freelocale)(l); }
CASE(iconv) {
  iconv_t c = F(iconv_open)("UTF-8", "ASCII");
  char from[] = "ab", to[9] = "", *from_at = from, *to_at = to;
  size_t from_size = 2, to_size = 9;
  out(c != (iconv_t)-1), out((long)F(iconv)(c, &from_at, &from_size, &to_at, &to_size)), out((long)from_size), out(to_at - to), out(F(iconv_close)(c));
}
IS_THERE(strerror, 1) IS_THERE(strsignal, 1) IS_THERE(sigabbrev_np, 1) IS_THERE(sigdescr_np, 1) IS_THERE(strerrorname_np, 1) IS_THERE(strerrordesc_np, 1) CASE(__xpg_strerror_r) { out(F(__xpg_strerror_r)(1, TO, 90)); }

/* Threads and their locks */
CASE(locks) {
  mtx_t m;
  cnd_t c;
  out(F(mtx_init)(&m, mtx_plain)), out(F(mtx_trylock)(&m)), out(F(mtx_trylock)(&m)), out(F(mtx_unlock)(&m)), out(F(mtx_lock)(&m)), out(F(mtx_unlock)(&m)), F(mtx_destroy)(&m);
  out(F(cnd_init)(&c)), out(F(cnd_signal)(&c)), out(F(cnd_broadcast)(&c)), F(cnd_destroy)(&c);
}
CASE(timed_locks) {
  mtx_t m;
  cnd_t c;
  const struct timespec past = {0, 0};
  mtx_init(&m, mtx_timed), cnd_init(&c), out(F(mtx_timedlock)(&m, &past)), out(F(cnd_timedwait)(&c, &m, &past));
}
#ifndef HAS_JOB
#define HAS_JOB
static int job(void *p) { return *(int *)p + 1; }
static unsigned calls;
static void once(void) { calls++; }
#endif
CASE(threads) {
  thrd_t t;
  int value = (int)within(0, 9), result = 0;
  out(F(thrd_create)(&t, job, &value)), out(F(thrd_join)(t, &result)), out(result), out(F(thrd_equal)(F(thrd_current)(), thrd_current()));
  out(F(thrd_create)(&t, job, &value)), out(F(thrd_detach)(t)), F(thrd_yield)(), out(F(thrd_sleep)(&(struct timespec){0}, 0));
}
CASE(variables_of_threads) { tss_t key; int value; out(F(tss_create)(&key, 0)), out(F(tss_set)(key, &value)), out(F(tss_get)(key) == &value), F(tss_delete)(key); }
CASE(call_once) { once_flag flag = ONCE_FLAG_INIT; calls = 0; F(call_once)(&flag, once), F(call_once)(&flag, once), out(calls); }
CASE(barriers) { pthread_barrier_t b; out(F(pthread_barrier_init)(&b, 0, 0)), out(F(pthread_barrier_init)(&b, 0, 1)), out(F(pthread_barrier_wait)(&b)), out(F(pthread_barrier_wait)(&b)), out(F(pthread_barrier_destroy)(&b)); }
CASE(readers_and_writers) {
  pthread_rwlock_t l;
  const struct timespec past = {1, 0};
  out(F(pthread_rwlock_init)(&l, 0)), out(F(pthread_rwlock_rdlock)(&l)), out(F(pthread_rwlock_tryrdlock)(&l)), out(F(pthread_rwlock_timedrdlock)(&l, &past));
  for (int i = 0; i < 3; i++)
    out(F(pthread_rwlock_trywrlock)(&l)), out(F(pthread_rwlock_timedwrlock)(&l, &past)), out(F(pthread_rwlock_unlock)(&l));
  out(F(pthread_rwlock_wrlock)(&l)), out(F(pthread_rwlock_tryrdlock)(&l)), out(F(pthread_rwlock_unlock)(&l)), out(F(pthread_rwlock_destroy)(&l));
}
CASE(pthread_once) { pthread_once_t flag = PTHREAD_ONCE_INIT; calls = 0; out(F(pthread_once)(&flag, once)), out(F(pthread_once)(&flag, once)), out(calls); }
CASE(attributes) {
  pthread_attr_t a;
  out(F(pthread_attr_init)(&a)), out(F(pthread_attr_setdetachstate)(&a, PTHREAD_CREATE_JOINABLE)), out(F(pthread_attr_setstacksize)(&a, 1 << 20)), out(F(pthread_attr_setstack)(&a, 0, 1));
  out(F(pthread_attr_setguardsize)(&a, 0)), out(F(pthread_attr_setscope)(&a, PTHREAD_SCOPE_SYSTEM)), out(F(pthread_attr_setinheritsched)(&a, PTHREAD_INHERIT_SCHED));
}
CASE(more_of_posix_spawn) {
  posix_spawnattr_t how;
  posix_spawn_file_actions_t files;
  posix_spawnattr_init(&how), posix_spawn_file_actions_init(&files);
  out(F(posix_spawnattr_setschedpolicy)(&how, 0)), out(F(posix_spawnattr_setschedparam)(&how, &(struct sched_param){0})), out(F(posix_spawn_file_actions_addchdir_np)(&files, "/"));
}
CASE(more_attributes) {
  pthread_attr_t a;
  pthread_attr_init(&a);
  int state;
  size_t size;
  out(F(pthread_attr_setschedpolicy)(&a, SCHED_OTHER)), out(F(pthread_attr_setschedparam)(&a, &(struct sched_param){0}));
  out(F(pthread_attr_getdetachstate)(&a, &state)), out(F(pthread_attr_getstacksize)(&a, &size)), out(F(pthread_attr_destroy)(&a));
}
CASE(attributes_of_locks) {
  pthread_condattr_t c;
  pthread_rwlockattr_t l;
  out(F(pthread_condattr_init)(&c)), out(F(pthread_condattr_setclock)(&c, CLOCK_MONOTONIC)), out(F(pthread_condattr_setpshared)(&c, 0)), out(F(pthread_condattr_destroy)(&c));
  out(F(pthread_rwlockattr_init)(&l)), out(F(pthread_rwlockattr_destroy)(&l));
}
CASE(this_thread) {
  out(F(pthread_setname_np)(pthread_self(), "models")), out(F(pthread_setcancelstate)(0, 0)), out(F(pthread_setcanceltype)(0, 0)), out(F(pthread_sigmask)(SIG_BLOCK, 0, 0));
  out(F(pthread_setschedparam)(pthread_self(), -1, &(struct sched_param){0}));
}
CASE(pthread_getname_np) { out(F(pthread_getname_np)(pthread_self(), TO, 20)); }

/* Large files, by names of their own */
IS_THERE(fopen64, NO, "r") TELLS(open64, NO, 0) TELLS(openat64, -1, NO, 0) TELLS(creat64, NO, 0) TELLS(lseek64, -1, 0, SEEK_SET) TELLS(pread64, -1, TO, 5, 0)
TELLS(pwrite64, -1, "ab", 2, 0) TELLS(truncate64, NO, 0) TELLS(ftruncate64, -1, 0)
CASE(tmpfile64) { FILE *f = F(tmpfile64)(); out(f != 0); if (f) out(F(fseeko64)(f, 0, SEEK_SET)), out(F(ftello64)(f)), F(fclose)(f); }

/* Callbacks, other programs, and shared resources */
#ifndef HAS_WALKS
#define HAS_WALKS
static int see(const char *path, const struct stat *about, int kind) { return (void)about, (void)kind, path[0] == '/' ? 7 : 8; }
static int see_more(const char *path, const struct stat *about, int kind, struct FTW *at) { return (void)about, path[at->base] ? 7 + kind : -9; }
#endif
CASE(ftw) { out(F(ftw)("/proc/self/task", see, 5)); } CASE(nftw) { out(F(nftw)("/proc/self/task", see_more, 5, FTW_PHYS)); }
CASE(readdir_r) { DIR *d = F(opendir)("/proc/self"); struct dirent entry, *found = 0; out(F(readdir_r)(d, &entry, &found)), out(found == &entry), F(closedir)(d); }
CASE(wordexp) { wordexp_t w; out(F(wordexp)("ab", &w, 0)), out((long)w.we_wordc), out_text(w.we_wordv[0]), F(wordfree)(&w); }
CASE(posix_spawn) {
  posix_spawn_file_actions_t files;
  posix_spawnattr_t how;
  sigset_t none;
  sigemptyset(&none);
  char *words[] = {(char *)"no", 0};
  out(F(posix_spawn_file_actions_init)(&files)), out(F(posix_spawn_file_actions_addclose)(&files, 0)), out(F(posix_spawn_file_actions_adddup2)(&files, 1, 2));
  out(F(posix_spawn_file_actions_addopen)(&files, 1, NO, 0, 0)), out(F(posix_spawnattr_init)(&how)), out(F(posix_spawnattr_setflags)(&how, 0));
  out(F(posix_spawnattr_setpgroup)(&how, 0)), out(F(posix_spawnattr_setsigmask)(&how, &none)), out(F(posix_spawnattr_setsigdefault)(&how, &none));
  out(F(posix_spawnattr_destroy)(&how)), out(F(posix_spawn_file_actions_destroy)(&files));
  out(F(posix_spawn)(0, NO, 0, 0, words, 0)), out(F(posix_spawnp)(0, NO, 0, 0, words, 0));
}
CALLS(setutxent) CALLS(endutxent) IS_THERE(getutxid, (&(struct utmpx){.ut_type = 99})) IS_THERE(getutxline, (&(struct utmpx){.ut_line = "no"})) IS_THERE(pututxline, (&(struct utmpx){.ut_type = 99}))
TELLS(ftok, "/", 1) TELLS(msgget, 77, 0) TELLS(msgsnd, -1, "12345678a", 1, 0) TELLS(msgrcv, -1, TO, 9, 0, 0) TELLS(msgctl, -1, IPC_STAT, TO) TELLS(semget, 77, 1, 0) TELLS(semop, -1, TO, 1)
IS_THERE(strerror_r, 1, TO, 90) IS_THERE(getpwent) IS_THERE(getgrent) IS_THERE(getservent) IS_THERE(getprotoent) IS_THERE(gethostent) IS_THERE(getutxent)
IS_THERE(fgetpwent, F(fmemopen)((char *)"a:x:1:1::/:/b\n", 14, "r")) IS_THERE(fgetgrent, F(fmemopen)((char *)"a:x:1:b\n", 8, "r"))
CASE(fork) { const pid_t child = F(fork)(); if (!IS_MODEL && child == 0) _exit(0); if (!IS_MODEL) waitpid(child, 0, 0); out(child > 0); }
CASE(signal_waits) {
  sigset_t set;
  int number = 0;
  sigemptyset(&set), sigaddset(&set, SIGUSR1), sigprocmask(SIG_BLOCK, &set, 0);
  if (!IS_MODEL)
    raise(SIGUSR1);
  out(F(sigwait)(&set, &number)), out(number);
  if (!IS_MODEL)
    raise(SIGUSR1);
  out(F(sigwaitinfo)(&set, 0));
  sigprocmask(SIG_UNBLOCK, &set, 0);
}

/* Large files, by more names */
TELLS(stat64, "/", TO) TELLS(lstat64, NO, TO) TELLS(fstat64, 0, TO) TELLS(fstatat64, AT_FDCWD, "/", TO, 0) TELLS(fcntl64, -1, F_GETFD) TELLS(__open64_2, NO, 0) TELLS(__openat64_2, -1, NO, 0)
TELLS(posix_fadvise64, -1, 0, 0, 0) TELLS(posix_fallocate64, -1, 0, 1) TELLS(fallocate64, -1, 0, 0, 1) TELLS(sync_file_range, -1, 0, 0, 0) TELLS(readahead, -1, 0, 1) TELLS(lockf64, -1, F_TEST, 0)
TELLS(getrlimit64, RLIMIT_NOFILE, TO) TELLS(setrlimit64, -1, 0) TELLS(prlimit64, 0, RLIMIT_NOFILE, 0, TO) TELLS(statvfs64, "/", TO) TELLS(fstatvfs64, -1, TO) TELLS(statfs64, "/", TO) TELLS(fstatfs64, -1, TO)
TELLS(mkstemp64, (char[]){"/no/such/XXXXXX"}) TELLS(mkostemp64, (char[]){"/no/such/XXXXXX"}, 0) TELLS(mkstemps64, (char[]){"/no/such/XXXXXX.c"}, 2) TELLS(mkostemps64, (char[]){"/no/such/XXXXXX.c"}, 2, 0)
TELLS(sendfile64, -1, -1, 0, 1) TELLS(renameat2, -1, NO, -1, NO, 0) TELLS(preadv64, -1, 0, 0, 0) TELLS(pwritev64, -1, 0, 0, 0)
IS_THERE(freopen64, NO, "r", F(tmpfile)())
CASE(positions) { FILE *f = F(tmpfile)(); fpos64_t at; out(F(fgetpos64)(f, &at)), out(F(fsetpos64)(f, &at)), F(fclose)(f); }
CASE(glob64) { glob64_t found = {0}; out(F(glob64)("/pro[c]", 0, 0, &found)), out((long)found.gl_pathc), F(globfree64)(&found); }
CASE(folders64) {
  DIR *d = F(opendir)("/proc/self");
  struct dirent64 **all = 0;
  out(F(readdir64)(d) != 0), F(closedir)(d);
  const int count = F(scandir64)("/proc/self/task", &all, 0, F(alphasort64));
  out(count > 0);
  for (int i = 0; i < count; i++)
    free(all[i]);
  free(all);
}
CASE(versions) {
  struct dirent a = {.d_name = "a9"}, b = {.d_name = "a10"};
  struct dirent64 c = {.d_name = "a9"}, d = {.d_name = "a10"};
  const struct dirent *x = &a, *y = &b;
  const struct dirent64 *z = &c, *w = &d;
  out_sign(F(versionsort)(&x, &y)), out_sign(F(versionsort64)(&z, &w)), out(F(versionsort)(&x, &x));
}

/* Libraries, their memory management, and the program's location */
IS_THERE(dlopen, "no such library", RTLD_NOW) IS_THERE(dlerror)
CASE(dlclose) { void *l = F(dlopen)(0, RTLD_NOW); out(l != 0), out(F(dlclose)(l)); } CASE(dladdr) { Dl_info about; out(F(dladdr)((void *)1, &about)); }
CASE(mallinfo) { out(F(mallinfo)().arena >= 0); } TELLS(mallopt, 77, 0) TELLS(malloc_trim, 0)
#ifndef HAS_CALLERS
#define HAS_CALLERS
static void out_addresses(int (*f)(void **, int), char **(*g)(void *const *, int)) {
  void *at[9];
  const int count = f(at, 9);
  char **names = g(at, count);
  out(count), out(names != 0), free(names);
}
#endif
CASE(backtrace) { out_addresses(F(backtrace), F(backtrace_symbols)), F(backtrace_symbols_fd)(0, 0, -1); }
CASE(more_blocks) { void *p = F(valloc)(5); out(p != 0), free(p), p = F(pvalloc)(5), out(p != 0), free(p), p = F(memalign)(16, 5), out(p != 0), free(p); }

/* File systems */
CASE(mounts) {
  FILE *f = F(setmntent)("/proc/self/mounts", "r");
  struct mntent *m = F(getmntent)(f), entry;
  char texts[999];
  out(m != 0), out(F(getmntent_r)(f, &entry, texts, sizeof texts) == &entry), out(F(endmntent)(f));
}
CASE(addmntent) {
  const struct mntent m = {(char *)"a", (char *)"/", (char *)"b", (char *)"c", 0, 0};
  FILE *f = F(tmpfile)();
  out(F(addmntent)(f, &m)), F(fclose)(f);
}
CASE(hasmntopt) { struct mntent m = {.mnt_opts = text(12, "ab=,")}; out_place(F(hasmntopt)(&m, draw() % 2 ? "a" : "ab"), m.mnt_opts); }
TELLS(swapon, NO, 0) TELLS(swapoff, NO) TELLS(acct, NO) TELLS(setns, -1, 0) TELLS(unshare, 0) TELLS(personality, 0xffffffff) TELLS(prctl, PR_GET_NAME, TO) TELLS(klogctl, 77, 0, 0) TELLS(ulimit, 2)
TELLS(adjtimex, TO) TELLS(ntp_adjtime, TO)
CASE(device_numbers) { const dev_t d = (dev_t)number(); out(F(gnu_dev_major)(d)), out(F(gnu_dev_minor)(d)), out((long)F(gnu_dev_makedev)((unsigned)number(), (unsigned)number())); }
CASE(processors) { cpu_set_t *set = F(__sched_cpualloc)(9); out(set != 0), F(__sched_cpufree)(set); } CASE(sched_rr_get_interval) { struct timespec t; out(F(sched_rr_get_interval)(0, &t)); }

/* Users and terminals */
IS_THERE(fgetspent, F(fmemopen)((char *)"a:x:::::::\n", 11, "r")) CASE(getspent) { F(setspent)(), out(F(getspent)() != 0), F(endspent)(); }
CASE(putpwent) {
  struct passwd user = {.pw_name = (char *)"a", .pw_passwd = (char *)"", .pw_gecos = (char *)"", .pw_dir = (char *)"/", .pw_shell = (char *)""};
  struct spwd shadow = {.sp_namp = (char *)"a", .sp_pwdp = (char *)""};
  struct group group = {.gr_name = (char *)"a", .gr_passwd = (char *)""};
  FILE *f = F(tmpfile)();
  out(F(putpwent)(&user, f)), out(F(putspent)(&shadow, f)), out(F(putgrent)(&group, f)), F(fclose)(f);
}
CASE(getspnam_r) { struct spwd entry, *result = 0; char texts[500]; out(F(getspnam_r)("root", &entry, texts, 500, &result) != 0), out(result != 0); }
CASE(getusershell) { F(setusershell)(), out(F(getusershell)() != 0), F(endusershell)(); } CALLS(setutent) CALLS(endutent) IS_THERE(getutent) TELLS(utmpname, "/proc/none")
IS_THERE(getutid, (&(struct utmp){.ut_type = 99})) IS_THERE(getutline, (&(struct utmp){.ut_line = "no"})) IS_THERE(pututline, (&(struct utmp){.ut_type = 99}))
TELLS(login_tty, -1) TELLS(getpt) CASE(ptsname_r) { out(F(ptsname_r)(-1, TO, 9) != 0); }
CASE(openpty) { int a, b; const int result = F(openpty)(&a, &b, 0, 0, 0); out(result); if (!IS_MODEL && !result) close(a), close(b); }

/* Resources shared between processes */
TELLS(shmget, 77, 0, 0) TELLS(shmctl, -1, IPC_STAT, TO) TELLS(semctl, -1, 0, GETVAL) TELLS(shmdt, 0) CASE(shmat) { out((long)F(shmat)(-1, 0, 0)); }
TELLS(mq_open, "/no-such", O_RDONLY) TELLS(mq_close, -1) TELLS(mq_unlink, "/no-such") TELLS(mq_send, -1, "ab", 2, 0) TELLS(mq_receive, -1, TO, 9, 0) TELLS(mq_getattr, -1, TO)
TELLS(mq_timedsend, -1, "ab", 2, 0, (&(struct timespec){0})) TELLS(mq_timedreceive, -1, TO, 9, 0, (&(struct timespec){0})) TELLS(mq_setattr, -1, TO, 0)
CASE(semaphores) {
  sem_t s;
  int value = -1;
  const unsigned first = (unsigned)within(1, 2);
  ERRNO = 0;
  out(F(sem_init)(&s, 0, first)), out(F(sem_wait)(&s)), out(F(sem_trywait)(&s)), out(ERRNO), out(F(sem_post)(&s)), out(F(sem_getvalue)(&s, &value)), out(value);
  out(F(sem_timedwait)(&s, &(struct timespec){0})), out(F(sem_destroy)(&s)), out(F(sem_init)(&s, 0, ~0u)), out(ERRNO);
}
CASE(sem_clockwait) { sem_t s; F(sem_init)(&s, 0, 0), ERRNO = 0, out(F(sem_clockwait)(&s, CLOCK_MONOTONIC, &(struct timespec){0})), out(ERRNO); }
CASE(sem_open) { out(F(sem_open)("/no-such", 0) != SEM_FAILED), out(F(sem_unlink)("/no-such")); } CASE(sem_close) { sem_t *s = F(sem_open)("/models", O_CREAT, 0600, 1); if (s != SEM_FAILED) F(sem_close)(s), F(sem_unlink)("/models"); }
CASE(pthread_cond_timedwait) {
  pthread_mutex_t m = PTHREAD_MUTEX_INITIALIZER;
  pthread_cond_t c = PTHREAD_COND_INITIALIZER;
  pthread_mutex_lock(&m);
  out(F(pthread_cond_timedwait)(&c, &m, &(struct timespec){0})), out(F(pthread_cond_timedwait)(&c, &m, &(struct timespec){0, -1}));
  out(F(pthread_cond_clockwait)(&c, &m, CLOCK_MONOTONIC, &(struct timespec){0})), out(pthread_mutex_unlock(&m));
}
CASE(malloc_usable_size) { void *p = malloc(5); out(F(malloc_usable_size)(0)), out(F(malloc_usable_size)(p) > 0), free(p); }
CASE(kinds_of_locks) {
  pthread_mutexattr_t a;
  int kind;
  out(F(pthread_mutexattr_init)(&a)), out(F(pthread_mutexattr_settype)(&a, PTHREAD_MUTEX_NORMAL)), out(F(pthread_mutexattr_gettype)(&a, &kind)), out(kind), out(F(pthread_mutexattr_settype)(&a, 99));
  out(F(pthread_mutexattr_setpshared)(&a, 0)), out(F(pthread_mutexattr_setprotocol)(&a, 0)), out(F(pthread_mutexattr_destroy)(&a));
}

/* Timers */
TELLS(timer_gettime, 0, TO) TELLS(timer_settime, 0, 0, TO, 0) TELLS(timer_delete, 0) TELLS(timer_getoverrun, 0) CASE(clock_getcpuclockid) { clockid_t id; out(F(clock_getcpuclockid)(0, &id)); }
CASE(tzname) { F(tzset)(), out((*V(tzname))[0] != 0), out((*V(tzname))[1] != 0); }

/* The net */
TELLS(sockatmark, -1) TELLS(recvmmsg, -1, TO, 1, 0, 0) TELLS(sendmmsg, -1, TO, 1, 0)
CASE(__cmsg_nxthdr) {
  char *to = block();
  const size_t first = (size_t)within(16, 40), second = (size_t)within(0, 40);
  memcpy(to, &first, sizeof first), memcpy(to + ((first + 7) & ~7ul), &second, sizeof second);
  struct msghdr m = {.msg_control = to, .msg_controllen = (size_t)within(0, 90)};
  out_place(F(__cmsg_nxthdr)(&m, (struct cmsghdr *)to), to);
}
CASE(if_nameindex) { struct if_nameindex *all = F(if_nameindex)(); out(all != 0), F(if_freenameindex)(all); }
IS_THERE(getnetbyname, "no-such") IS_THERE(getnetbyaddr, 1, AF_INET) CASE(getnetent) { F(setnetent)(0), F(getnetent)(), F(endnetent)(); } TELLS(innetgr, "no-such", "a", "b", "c")
#define OF_NET(name, type, ...) CASE(name) { struct type entry, *result = 0; char texts[500]; F(name)(__VA_ARGS__, &entry, texts, 500, &result), out(result != 0); }
OF_NET(getservbyname_r, servent, "no-such", "tcp") OF_NET(getservbyport_r, servent, 1, "no-such") OF_NET(getprotobyname_r, protoent, "no-such") OF_NET(getprotobynumber_r, protoent, 9999)
#define OF_HOST(name, ...) CASE(name) { struct hostent entry, *result = 0; char texts[500]; int why; out(F(name)(__VA_ARGS__, &entry, texts, 500, &result, &why)), out(entry.h_length); }
OF_HOST(gethostbyname_r, "127.0.0.1") OF_HOST(gethostbyname2_r, "127.0.0.1", AF_INET)
CASE(names_in_messages) {
  unsigned char message[] = "\3abc\0\0";
  char *to = block();
  out(F(dn_expand)(message, message + 6, message, to, 90)), out(F(dn_skipname)(message, message + 6)), out(F(dn_comp)("abc", TO, 90, 0, 0));
}

/* Not called: what would change the machine or the tests' process (daemon setsid sync settimeofday closefrom reboot vhangup login logout logwtmp updwtmp updwtmpx lckpwdf
 * ulckpwdf), waits for somebody
 * (pause sigsuspend cnd_wait getpass), ends it (err errx verr verrx thrd_exit) or begins another one (vfork forkpty), or asks a server (gethostbyname gethostbyname2
 * gethostbyaddr gethostbyaddr_r __res_init res_query res_search res_querydomain res_send res_mkquery). Some write where the tests cannot stop them: syslog __syslog_chk vsyslog __vsyslog_chk herror psiginfo malloc_stats. Variables: h_errno
 * error_message_count error_one_per_line error_print_progname. */

#undef OF_NET
#undef OF_HOST
#undef TELLS
#undef IS_THERE
#undef CALLS
#undef NO
#undef TO
