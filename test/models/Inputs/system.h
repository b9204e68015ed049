/* Processes, signals, users, clocks and the machine. */

/* Memory */
CASE(allocation) {
  void *p = 0;
  out(F(posix_memalign)(&p, 16, 5)), free(p), out(F(posix_memalign)(&p, 3, 5));
  p = F(aligned_alloc)(16, 32), out(p != 0), free(p), p = F(reallocarray)(0, 3, 4), out(p != 0), free(p), out(F(reallocarray)(0, (size_t)-1, 4) != 0);
}
CASE(more_blocks) { void *p = F(valloc)(5); out(p != 0), free(p), p = F(pvalloc)(5), out(p != 0), free(p), p = F(memalign)(16, 5), out(p != 0), free(p); }
CASE(malloc_usable_size) { void *p = malloc(5); out((long)F(malloc_usable_size)(0)), out((long)F(malloc_usable_size)(p)), free(p); } TELLS(mallopt, M_MXFAST, OR_BAD(0, 9999))

/* Processes */
TELLS(getpid) TELLS(getppid) TELLS(gettid) TELLS(getpgrp) BOTH(getpgid, OR_BAD(0, -1)) BOTH(getsid, OR_BAD(0, -1)) BOTH(setpgid, 0, OR_BAD(0, -1)) BOTH(setsid) TELLS(setpgrp)
CASE(fork) { const pid_t child = F(fork)(); REALLY(if (!child) _exit(0); status_of(child)); out(child); }
/* The real function returns in another process, which reports through a pipe. */
CASE(daemon) {
  const pid_t before = F(getpid)();
  const long is_new = REALLY(int ends[2]; _Bool differs = 0; pipe(ends); const pid_t child = fork();
                             if (!child) differs = !daemon(1, 1) && getpid() != before, write(ends[1], &differs, 1), _exit(0);
                             read(ends[0], &differs, 1), status_of(child); differs);
  out(IS_MODEL ? !F(daemon)(1, 1) && F(getpid)() != before : is_new);
}
#ifndef HAS_CHILD
#define HAS_CHILD
/* Starts a child that exits or is killed. In the environment `slow` it stays until this process ends, and in `failing` there is none. */
static void start_child(void) {
  REALLY(int ends[2]; pipe(ends); if (environment != failing && !fork()) close(ends[1]), interrupts() ? (end_round(), read(ends[0], ends, 1)) : round_number % 2 && raise(SIGKILL), _exit(255); interrupts());
}
#endif
CASE(wait) { int status = 0; start_child(), out_status(F(wait)(&status)), out(status); }
CASE(waitpid) { int status = 0; start_child(), out_status(F(waitpid)(-1, &status, environment == slow && round_number ? WNOHANG : 0)), out(status); }
#define SHELL OR_BAD("/bin/sh", "missing")
#define WORDS ((char *[]){"sh", "-c", ":", 0})
#define NO_VARIABLES ((char *[]){0})
#define EXECUTES(name, ...) CASE(name) { if (environment == failing) out(F(name)(__VA_ARGS__)); else if (!round_number) OUT_ENDING(F(name)(__VA_ARGS__)); }
EXECUTES(execv, SHELL, WORDS) EXECUTES(execvp, SHELL, WORDS) EXECUTES(execve, SHELL, WORDS, NO_VARIABLES) EXECUTES(execvpe, SHELL, WORDS, NO_VARIABLES)
EXECUTES(execl, SHELL, "sh", "-c", ":", NULL) EXECUTES(execlp, SHELL, "sh", "-c", ":", NULL) EXECUTES(execle, SHELL, "sh", "-c", ":", NULL, NO_VARIABLES)
EXECUTES(fexecve, IS_MODEL ? OR_BAD(3, not_open) : OR_BAD(open(SHELL, O_RDONLY), not_open), WORDS, NO_VARIABLES)
TELLS(system, round_number == 0 ? 0 : round_number == 1 ? "exit 3" : "kill -9 $$")
#define SPAWNS(name)                                                           \
  CASE(name) {                                                                 \
    posix_spawn_file_actions_t files;                                          \
    pid_t child = 0;                                                           \
    out(F(posix_spawn_file_actions_init)(&files)), out(F(posix_spawn_file_actions_addclose)(&files, OR_BAD(0, -1))), out(F(posix_spawn_file_actions_addchdir_np)(&files, ".")); \
    out(F(posix_spawn_file_actions_addopen)(&files, 1, "/dev/null", O_WRONLY, 0)), out(F(posix_spawn_file_actions_adddup2)(&files, 1, 2)); \
    const int error = F(name)(&child, SHELL, &files, 0, WORDS, NO_VARIABLES);  \
    out_success(!error), out(error), out(child), out(F(posix_spawn_file_actions_destroy)(&files)), REALLY(child && status_of(child)); \
  }
SPAWNS(posix_spawn) SPAWNS(posix_spawnp)

/* Resources */
TELLS(nice, (int)within(0, 1)) TELLS(getpriority, OR_BAD(PRIO_PROCESS, -1), 0) BOTH(setpriority, OR_BAD(PRIO_PROCESS, -1), 0, 19) BOTH(getrusage, OR_BAD(RUSAGE_SELF, 9), TO) TELLS(sched_yield)
BOTH(getrlimit, OR_BAD(RLIMIT_NOFILE, -1), TO) BOTH(getrlimit64, OR_BAD(RLIMIT_STACK, -1), TO)
BOTH(setrlimit, RLIMIT_CORE, &(struct rlimit){OR_BAD(0, 1), 0}) BOTH(setrlimit64, RLIMIT_CORE, &(struct rlimit64){OR_BAD(0, 1), 0})
CASE(prctl) { out(F(prctl)(PR_SET_NAME, long_name(99))), out_status(F(prctl)(OR_BAD(round_number ? PR_GET_NAME : PR_GET_PDEATHSIG, -1), TO)); }
TELLS(semctl, -1, 0, GETVAL) /* a model limit */
TELLS(__sched_cpucount, 8, TO) CASE(processors) { cpu_set_t *set = F(__sched_cpualloc)(9); out(set != 0), F(__sched_cpufree)(set); }

/* Signals. Each goes to this process alone. */
#ifndef HAS_CATCHER
#define HAS_CATCHER
static int caught;
static void catch_it(int number) { caught = number; }
/* Returns a set with SIGUSR1, which is pending unless the wait is to be interrupted. */
static sigset_t *pending_set(void) {
  static sigset_t set;
  sigemptyset(&set), sigaddset(&set, SIGUSR1);
  return REALLY(sigprocmask(SIG_BLOCK, &set, 0); interrupts() || raise(SIGUSR1)), &set;
}
#endif
CASE(signal) {
  const int numbers[] = {SIGUSR1, SIGCHLD, SIGWINCH, SIGKILL, SIGSTOP, 0, 33, 65, -1}, it = numbers[draw() % 9];
  caught = 0;
  if (out_success(F(signal)(it, catch_it) != SIG_ERR))
    out(F(raise)(it)), out(caught), out(F(signal)(it, SIG_IGN) == catch_it), out(F(raise)(it)), out(F(signal)(it, SIG_DFL) == SIG_IGN);
}
CASE(sigaction) {
  const struct sigaction next = {.sa_handler = catch_it, .sa_flags = draw() % 2 ? (int)SA_RESETHAND : 0};
  struct sigaction old;
  caught = 0;
  out(F(sigaction)(SIGUSR1, &next, &old)), out(old.sa_handler == SIG_DFL), out(F(raise)(SIGUSR1)), out(caught);
  out(F(sigaction)(SIGUSR1, 0, &old)), out(old.sa_handler == SIG_DFL), out_bytes(&(struct sigaction){.sa_flags = old.sa_flags}, sizeof old), out(F(signal)(SIGUSR1, SIG_DFL) == catch_it);
  out(F(sigaction)(SIGKILL, 0, &old)), out(F(sigaction)(SIGKILL, &next, 0)), out(ERRNO), out(F(raise)(0)), out(F(raise)(-1)), out(F(raise)(SIGCHLD));
}
CASE(other_signals) {
  out(F(bsd_signal)(SIGUSR2, SIG_IGN) == SIG_DFL), out(F(sysv_signal)(SIGUSR2, SIG_DFL) == SIG_IGN), out(F(ssignal)(SIGUSR2, SIG_DFL) == SIG_DFL);
}
CASE(raise) { OUT_ENDING(F(raise)(round_number % 2 ? SIGTERM : SIGURG)); }
CASE(kill) { caught = 0, F(signal)(SIGUSR1, catch_it), out_status(F(kill)(F(getpid)(), OR_BAD(SIGUSR1, -1))), out(caught); }
BOTH(killpg, (pid_t)REALLY(setpgid(0, 0); getpid()), OR_BAD(0, -1)) BOTH(sigqueue, getpid(), OR_BAD(SIGURG, -1), (union sigval){0})
CASE(signal_sets) {
  sigset_t *set = (sigset_t *)block();
  const int number = OR_BAD(SIGINT, 0);
  sigset_t full;
  out(F(sigemptyset)(set)), out(F(sigfillset)(&full)), out_status(F(sigaddset)(set, number)), out(F(sigismember)(set, number)), out(F(sigdelset)(&full, number));
}
BOTH(sigprocmask, OR_BAD(SIG_BLOCK, 99), &(sigset_t){0}, TO) BOTH(sigaltstack, &(stack_t){letters, OR_BAD(SS_DISABLE, 99), 0}, TO) CASE(sigpending) { pending_set(), out(F(sigpending)(TO)); }
CASE(sigwait) { int number = 0; const sigset_t *set = pending_set(); REALLY(raise(SIGUSR1)), out(F(sigwait)(set, &number)), out(number); }
BOTH(sigwaitinfo, pending_set(), TO) BOTH(sigtimedwait, pending_set(), TO, nap()) TELLS(__libc_current_sigrtmin) TELLS(__libc_current_sigrtmax)
CASE(pause) { start_interrupting(), out(F(pause)()); } CASE(sigsuspend) { start_interrupting(), out(F(sigsuspend)(&(sigset_t){0})); }

/* Users. The IDs stay as they are. */
TELLS(getuid) TELLS(geteuid) TELLS(getgid) TELLS(getegid) BOTH(setuid, OR_BAD(getuid(), -1u)) BOTH(setgid, OR_BAD(getgid(), -1u)) BOTH(seteuid, OR_BAD(geteuid(), -1u))
BOTH(setegid, OR_BAD(getegid(), -1u)) TELLS(setreuid, -1, geteuid()) TELLS(setregid, -1, getegid()) TELLS(setresuid, -1, geteuid(), -1) TELLS(setresgid, -1, getegid(), -1)
BOTH(getgroups, OR_BAD(round_number * 999, -1), TO) TELLS(setgroups, OR_BAD(1, 1u << 17), (gid_t *)REALLY(calloc(1 << 17, sizeof(gid_t)))) TELLS(initgroups, "root", 0)
CASE(getgrouplist) { int size = OR_BAD(50, 0); out_status(F(getgrouplist)("root", 0, TO, &size)), out(size); }
#ifndef HAS_USERS
#define HAS_USERS
static void out_user(const struct passwd *p) {
  if (out_success(p))
    out(p->pw_uid), out(p->pw_gid), out_text(p->pw_name), out_text(p->pw_passwd), out_text(p->pw_gecos), out_text(p->pw_dir), out_text(p->pw_shell);
}
static void out_group(const struct group *g) {
  if (out_success(g))
    out(g->gr_gid), out_text(g->gr_name), out_text(g->gr_passwd), out_text(g->gr_mem[0]);
}
#endif
#define NAME OR_BAD("root", "no such name")
#define ID OR_BAD(0, 1234567)
CASE(getpwnam) { out_user(F(getpwnam)(NAME)); } CASE(getpwuid) { out_user(F(getpwuid)(ID)); } CASE(getgrnam) { out_group(F(getgrnam)(NAME)); } CASE(getgrgid) { out_group(F(getgrgid)(ID)); }
#define USER_INTO(name, key) CASE(name) { struct passwd entry, *result = 0; char texts[4096]; out(F(name)(key, &entry, texts, round_number ? sizeof texts : 9, &result)), out_user(result); }
USER_INTO(getpwnam_r, NAME) USER_INTO(getpwuid_r, ID)
/* Another user's entry is left in the buffer. */
CASE(missing_user) { struct passwd *result; out(F(getpwnam_r)("no such name", TO, TO, 999, &result)), out(result != 0); }
GIVES_TEXT(getlogin) TELLS(getlogin_r, TO, OR_BAD(90, 1))
/* The file of login records is the test's own. */
CASE(getutent) {
  REALLY(char *name = unused_name(); const int file = creat(name, 0600); OR_BAD(write(file, letters, sizeof(struct utmp)), unlink(name)); close(file); utmpname(name));
  F(setutent)();
  const struct utmp *record = F(getutent)();
  if (out_success(record))
    out_bytes(record, sizeof *record), out(F(getutent)() != 0);
  F(endutent)();
}

/* The machine */
TELLS(getpagesize) TELLS(getdtablesize) TELLS(sysinfo, TO) TELLS(get_nprocs) BOTH(getentropy, TO, OR_BAD(9, 257)) BOTH(getrandom, TO, 9, OR_BAD(0, -1))
CASE(sysconf) { const int names[] = {_SC_PAGESIZE, _SC_CLK_TCK, _SC_NPROCESSORS_ONLN, _SC_OPEN_MAX}; out_status(F(sysconf)(OR_BAD(names[round_number], -1))); }
CASE(uname) { lengthen_host_name(), out(F(uname)(TO)); } CASE(gethostname) { lengthen_host_name(), out_status(F(gethostname)(TO, round_number == 0 ? 1 : round_number == 1 ? 64 : 99)); }
/* The real one may ask a name server. The model allows every 32-bit result. */
CASE(gethostid) { const int id = (int)draw(); out(IS_MODEL ? F(gethostid)() : id); }
CASE(getloadavg) { double all[3] = {0}; use_up_descriptors(), out(F(getloadavg)(all, (int)round_number)), out_double(all[0]), out_double(all[1]), out_double(all[2]); }

/* Clocks */
#define OUT_TIME(t) out((t).tv_sec), out((t).tv_nsec)
TELLS(clock) CASE(time) { time_t now; out(F(time)(&now)), out(now); } CASE(times) { struct tms t; out(F(times)(&t)), out(t.tms_utime), out(t.tms_cstime); }
CASE(clock_gettime) { struct timespec t = {0}; out_status(F(clock_gettime)(OR_BAD(within(0, 7), 99), &t)), OUT_TIME(t); }
CASE(clock_getres) { struct timespec t = {0}; out_status(F(clock_getres)(OR_BAD(within(0, 7), 99), &t)), OUT_TIME(t); }
CASE(timespec_get) { struct timespec t = {0}; out_success(F(timespec_get)(&t, OR_BAD(TIME_UTC, 99))), OUT_TIME(t); }
CASE(gettimeofday) { struct timeval t; out(F(gettimeofday)(&t, TO)), out(t.tv_sec), out(t.tv_usec); }
CASE(nanosleep) { struct timespec left = {0}; out_status(F(nanosleep)(nap(), &left)), OUT_TIME(left); }
CASE(clock_nanosleep) { struct timespec left = {0}; out(F(clock_nanosleep)(CLOCK_MONOTONIC, 0, nap(), &left)), OUT_TIME(left); }
TELLS(sleep, interrupts() ? 3600 : 0) BOTH(usleep, interrupts() ? 3600000000 : 1) CASE(alarm) { out(F(alarm)(3600)), out(F(alarm)(0)); }
BOTH(getitimer, OR_BAD(ITIMER_REAL, 9), TO) BOTH(setitimer, OR_BAD(ITIMER_REAL, 9), &(struct itimerval){.it_value = {3600, 0}}, TO)

/* Dates */
#ifndef HAS_DATES
#define HAS_DATES
/* Returns a time near the epoch, before it, up to the year 9999, or one whose year is no int. */
static time_t *moment(void) {
  static time_t time;
  const time_t all[] = {within(0, 4000000000), within(0, 9999), within(-9000000000, 0), within(0, 253402300799)};
  return time = OR_BAD(all[draw() % 4], LONG_MAX), &time;
}
static void out_date(const struct tm *t) {
  if (!out_success(t))
    return;
  out(t->tm_gmtoff), out(t->tm_year), out(t->tm_mon), out(t->tm_mday), out(t->tm_wday), out(t->tm_yday), out(t->tm_hour), out(t->tm_min), out(t->tm_sec), out(t->tm_isdst), out_text(t->tm_zone);
}
/* Returns a date whose members may be out of range. */
static struct tm *odd_date(void) {
  static struct tm date;
  return date = (struct tm){.tm_sec = (int)within(0, 99), .tm_mday = (int)within(1, 99), .tm_mon = OR_BAD(1, INT_MAX), .tm_year = OR_BAD((int)within(-1900, 200), INT_MAX), .tm_isdst = -1}, &date;
}
#endif
CASE(gmtime) { out_date(F(gmtime)(moment())); } CASE(gmtime_r) { struct tm t; out_date(F(gmtime_r)(moment(), &t)); }
CASE(localtime) { out_date(F(localtime)(moment())); } CASE(localtime_r) { struct tm t; out_date(F(localtime_r)(moment(), &t)); }
#define NORMALIZES(name) CASE(name) { struct tm *t = odd_date(); const time_t result = F(name)(t); out(result), out_date(result == -1 ? 0 : t); }
NORMALIZES(mktime) NORMALIZES(timegm) CASE(difftime) { out_double(F(difftime)(number(), number())); }
GIVES_TEXT(asctime, odd_date()) GIVES_TEXT(asctime_r, odd_date(), TO) GIVES_TEXT(ctime, moment()) GIVES_TEXT(ctime_r, moment(), TO)
CASE(strftime) { const size_t length = F(strftime)(TO, OR_BAD(9999, 5), round_number ? "%c %Z %s" : "%999d", odd_date()); out_success(length), out((long)length); }
CASE(strptime) { struct tm t = {0}; char *s = text(5, "0123"); out_place(F(strptime)(s, "%d", &t), s); }
CASE(tzname) { F(tzset)(), out_text((*V(tzname))[0]), out_text((*V(tzname))[1]); }

/* The system log. The mask keeps the messages from being sent. */
#define LOGS(name, ...) CASE(name) { REALLY(setlogmask(LOG_MASK(LOG_EMERG))), F(name)(LOG_DEBUG, __VA_ARGS__); }
LOGS(syslog, "%d", 5) LOGS(__syslog_chk, 0, "%d", 5) LOGS(vsyslog, "%d", LIST(5)) LOGS(__vsyslog_chk, 0, "%d", LIST(5))
CALLS(openlog, "a", 0, 0) CALLS(closelog) TELLS(setlogmask, (int)within(0, 255))

#undef SHELL
#undef WORDS
#undef NO_VARIABLES
#undef EXECUTES
#undef SPAWNS
#undef NAME
#undef ID
#undef USER_INTO
#undef OUT_TIME
#undef NORMALIZES
#undef LOGS
