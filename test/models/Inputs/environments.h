/* The environments in which each case runs, and the files, pipes and sockets that it gets there.
 *
 * Only the run with the C library creates anything. The runs with the models get the same names and descriptors from a record. No
 * case needs privileges or a network, and none depends on how long a call takes. */

static enum {
  ordinary,
  closed, /* The descriptors 0 to 2 are closed. */
  failing, /* Files are missing, descriptors invalid, peers gone, and resources used up. */
  slow, /* Transfers are short, would block, or are interrupted by a signal. */
  oversized, /* The working directory, the host name and variables are very long, and TZ is odd. */
  environment_count
} environment;
static const char *const environment_names[] = {"ordinary", "closed", "failing", "slow", "oversized"};
static unsigned round_number; /* from 0 to 3; selects among the variants of an environment */
static unsigned child_number;
#define OR_BAD(good, bad) (environment == failing ? (bad) : (good))

/* Executes its statements only in the run with the C library, without changing errno. Yields the value of the last in all runs. */
static long facts[most_outputs];
#define REALLY(...)                                                            \
  ({                                                                           \
    const unsigned fact = now->fact_count++;                                   \
    if (IS_REAL) {                                                             \
      const int old_errno = errno;                                             \
      facts[fact] = (long)({ __VA_ARGS__; });                                  \
      now->fact_count = fact + 1, errno = old_errno;                           \
    }                                                                          \
    facts[fact];                                                               \
  })

/* A va_list of the arguments. On x86-64, it is built as if they had all been passed on the stack, where each takes eight bytes. */
#if !defined __x86_64__
#error "LIST needs the layout of va_list"
#endif
#define LIST(...) LIST_OF(__VA_ARGS__, 0, 0)
#define LIST_OF(a, b, ...) ((va_list){{48, 304, (long[]){(long)(a), (long)(b)}, 0}})

/* Returns the exit status of CHILD, as a shell does. */
static int status_of(pid_t child) {
  int status = 0;
  while (waitpid(child, &status, 0) < 0 && errno == EINTR)
    ;
  return WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status);
}
/* Records the status with which CALL ends the program, or that it returns. The real function runs in a child. */
enum { goes_on = 99 };
static sigjmp_buf *ending;
#define OUT_ENDING(call)                                                       \
  ({                                                                           \
    sigjmp_buf here;                                                           \
    volatile long status = REALLY(const pid_t child = fork(); if (!child) (call), _exit(goes_on); status_of(child)); \
    if (!IS_REAL) {                                                            \
      const int jump = sigsetjmp(here, 0);                                     \
      if (!jump)                                                               \
        ending = &here, (call);                                                \
      ending = 0, status = jump ? jump - 256 : goes_on;                        \
    }                                                                          \
    out(status);                                                               \
  })

/* Returns a name that has LENGTH characters in the environment `oversized`. */
enum { longest_name = 9999 };
static char letters[longest_name + 1];
static const char *long_name(int length) { return letters + longest_name - (environment == oversized ? length : 5); }

/* Interruptions */

static void wake_up(int number) { (void)number; }
/* Interrupts every call that blocks, until the round ends. */
static void start_interrupting(void) {
  REALLY(sigaction(SIGALRM, &(struct sigaction){.sa_handler = wake_up}, 0); setitimer(ITIMER_REAL, &(struct itimerval){{0, 2000}, {0, 2000}}, 0));
}
/* Does so in the environment `slow`, and returns true there. */
static _Bool interrupts(void) {
  if (environment == slow)
    start_interrupting();
  return environment == slow;
}
/* A time that is long only if a signal interrupts it. */
static struct timespec *nap(void) {
  static struct timespec time;
  return time = (struct timespec){interrupts() ? 3600 : 0, OR_BAD(1, -1)}, &time;
}
/* Makes a transfer on FILE that would block fail, with EINTR or EAGAIN. */
static int impatient(int file) {
  fcntl(file, F_SETFL, round_number % 2 ? 0 : O_NONBLOCK);
  return start_interrupting(), file;
}

/* Resource limits */

static struct rlimit most_files, largest_file;
/* In the environment `failing`, leaves no descriptor for the rest of the round. */
static void use_up_descriptors(void) { REALLY(OR_BAD(0, setrlimit(RLIMIT_NOFILE, &(struct rlimit){0, most_files.rlim_max}))); }

/* Files */

#define CONTENTS "12 ab\ncd"
static char *unused_name(void) {
  static unsigned count;
  char *name = 0;
  asprintf(&name, "%u.%u", child_number, count++);
  return name;
}
static char *file_with(const char *contents) {
  char *name = unused_name();
  const int file = creat(name, 0700);
  write(file, contents, strlen(contents)), close(file);
  return name;
}
#define PATH(...) ((const char *)REALLY(OR_BAD(({ __VA_ARGS__; }), round_number % 2 ? letters : "missing/file")))
static const char *new_path(void) { return PATH(unused_name()); }
static const char *file_path(void) { return PATH(file_with(CONTENTS)); }
static const char *directory_path(void) { return PATH(char *name = unused_name(); mkdir(name, 0700); name); }
static const char *link_path(void) { return PATH(char *name = unused_name(); symlink(long_name(999), name); name); }

enum { not_open = 77 };
#define DESCRIPTOR(...) ((int)REALLY(OR_BAD(({ __VA_ARGS__; }), round_number % 2 ? -1 : not_open)))
static int open_file(void) { return DESCRIPTOR(open(file_with(CONTENTS), O_RDWR)); }
static int open_directory(void) { return DESCRIPTOR(open(directory_path(), O_RDONLY)); }
/* A machine need not have pseudo-terminals. */
static int open_terminal(void) { return DESCRIPTOR(const int other = posix_openpt(O_RDWR | O_NOCTTY); unlockpt(other) ? -1 : open(ptsname(other), O_RDWR | O_NOCTTY)); }

/* Returns a descriptor that delivers CONTENTS, and then ends or stalls, or one that cannot be read. */
static int make_source(const char *contents) {
  int ends[2];
  if (environment != slow)
    return open(OR_BAD(file_with(contents), "."), O_RDONLY);
  pipe(ends), write(ends[1], contents, strlen(contents));
  return impatient(ends[0]);
}
static int source(void) { return DESCRIPTOR(make_source(round_number < 2 ? "abc" : "")); }

/* Returns a descriptor that accepts all output, only three bytes, or none because it is a full or broken pipe. */
static int make_sink(void) {
  int ends[2];
  if (environment == failing)
    return pipe(ends), close(ends[0]), ends[1];
  if (environment == slow && round_number < 2) {
    pipe2(ends, O_NONBLOCK);
    while (write(ends[1], letters, 4096) > 0)
      ;
    return impatient(ends[1]);
  }
  const int file = open(unused_name(), O_RDWR | O_CREAT, 0600);
  if (environment == slow)
    lseek(file, 4093, SEEK_SET), setrlimit(RLIMIT_FSIZE, &(struct rlimit){4096, largest_file.rlim_max});
  return file;
}
static int sink(void) { return (int)REALLY(environment == failing && round_number == 3 ? not_open : make_sink()); }

/* Sockets */

/* Returns a connected socket. Its peer has sent a message and a descriptor, or is gone, or stalls. */
static int make_connection(void) {
  int ends[2];
  socketpair(AF_UNIX, round_number < 2 ? SOCK_STREAM : SOCK_SEQPACKET, 0, ends);
  if (environment == failing)
    return close(ends[1]), ends[0];
  if (environment == slow) {
    while (send(ends[0], letters, longest_name, MSG_DONTWAIT) > 0)
      ;
    return impatient(ends[0]);
  }
  struct cmsghdr passed[2] = {{.cmsg_len = CMSG_LEN(sizeof(int)), .cmsg_level = SOL_SOCKET, .cmsg_type = SCM_RIGHTS}};
  memcpy(CMSG_DATA(passed), &ends[1], sizeof(int));
  sendmsg(ends[1], &(struct msghdr){.msg_iov = &(struct iovec){CONTENTS, 8}, .msg_iovlen = 1, .msg_control = passed, .msg_controllen = CMSG_SPACE(sizeof(int))}, 0);
  return ends[0];
}
static int connection(void) { return (int)REALLY(environment == failing && round_number == 3 ? not_open : make_connection()); }
static int new_socket(void) { return DESCRIPTOR(socket(AF_UNIX, SOCK_STREAM, 0)); }
static struct sockaddr *new_address(void) {
  return (struct sockaddr *)REALLY(struct sockaddr_un *to = calloc(1, sizeof *to); to->sun_family = AF_UNIX; strcpy(to->sun_path, unused_name()); to);
}
/* Returns a socket that listens at ADDRESS. */
static int listener(const struct sockaddr *address) {
  return DESCRIPTOR(const int s = new_socket(); bind(s, address, sizeof(struct sockaddr_un)); listen(s, 5); s);
}
/* Likewise, with a client that waits, except in the environment `slow`. */
static int busy_listener(void) {
  const struct sockaddr *address = new_address();
  return DESCRIPTOR(const int s = listener(address); environment == slow ? impatient(s) : (connect(new_socket(), address, sizeof(struct sockaddr_un)), s));
}

/* Entering an environment */

/* Moves a descriptor of the test itself to a number that no case uses. */
static int out_of_the_way(int file) {
  const int moved = fcntl(file, F_DUPFD_CLOEXEC, 200);
  return close(file), moved;
}

static int deep_directory; /* Its path is longer than PATH_MAX. */
static void prepare_environments(void) {
  memset(letters, 'n', longest_name);
  getrlimit(RLIMIT_NOFILE, &most_files), getrlimit(RLIMIT_FSIZE, &largest_file);
  deep_directory = open(".", O_RDONLY);
  for (int i = 0; i < 25; i++) {
    const char *name = letters + longest_name - 200;
    mkdirat(deep_directory, name, 0700);
    const int next = openat(deep_directory, name, O_RDONLY);
    close(deep_directory), deep_directory = next;
  }
  deep_directory = out_of_the_way(deep_directory);
  /* The parent process may have blocked or ignored signals. */
  sigset_t none;
  sigemptyset(&none), sigprocmask(SIG_SETMASK, &none, 0);
  for (int number = 1; number < 32; number++)
    signal(number, number == SIGPIPE || number == SIGXFSZ ? SIG_IGN : SIG_DFL);
  clearenv(), setenv("PATH", "/usr/bin:/bin", 1), setenv("HOME", "/", 1), setenv("TZ", "UTC0", 1);
}

static void enter_environment(void) {
  const int null = open("/dev/null", O_RDWR);
  dup2(null, 0), dup2(null, 1), dup2(null, 2), close(null);
  if (environment != oversized)
    return;
  fchdir(deep_directory);
  setenv("HOME", letters, 1), setenv("PWD", ".", 1), setenv("POSIXLY_CORRECT", "", 1), setenv("LC_CTYPE", "C.UTF-8", 1);
}
/* Gives this process a long host name of its own, if the machine allows namespaces. */
static void lengthen_host_name(void) { REALLY(environment == oversized && !unshare(CLONE_NEWUSER | CLONE_NEWUTS) && sethostname(letters, 64)); }

static void begin_round(uint64_t number) {
  static const char *const zones[] = {"AAA-24:59:59BBB,0/-99,J365/99", "AAA+24:59:59", ":no/such/zone", "AAA-0:00:01BBB,M3.5.0,M10.5.0"};
  round_number = number % 4;
  if (environment == closed)
    close(0), close(1), close(2);
  if (environment == oversized)
    setenv("TZ", zones[round_number], 1), tzset();
}
static void end_round(void) {
  setitimer(ITIMER_REAL, &(struct itimerval){0}, 0);
  setrlimit(RLIMIT_NOFILE, &most_files), setrlimit(RLIMIT_FSIZE, &largest_file);
}
