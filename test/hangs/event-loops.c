// A loop whose system calls cannot change is an error. One that only never blocks is a warning. One that waits is neither.
// SLOW: a warning comes only after most of a second.
// RUN: %monitored -g -O0 %s -o %t && %python %S/Inputs/ways.py %s %t
// RUN: %monitored -g -O2 %s -o %t && %python %S/Inputs/ways.py %s %t hangup socket_end writable_socket retries_with_sleep
// RUN: %monitored -g -O1 -fsanitize=address %s -o %t && %python %S/Inputs/ways.py %s %t hangup writable_socket
#include "Inputs/ways.h"
#include <netinet/in.h>
#include <poll.h>
#include <sys/epoll.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/signalfd.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/wait.h>

static int ends[2];
static char byte;
static volatile sig_atomic_t stop;
static void set_stop(int number) { stop = number; }
static int pipe_without_writer(void) { return keep(pipe2(ends, O_CLOEXEC)), close(ends[1]), ends[0]; }
static int local_socket(void) { return socketpair(AF_UNIX, SOCK_STREAM, 0, ends), ends[0]; }
/* Returns a listening socket to which ends[1] is connected. */
static int listener(void) {
  struct sockaddr_in at = {AF_INET, 0, {htonl(INADDR_LOOPBACK)}};
  const int result = socket(AF_INET, SOCK_STREAM, 0);
  bind(result, (struct sockaddr *)&at, sizeof at), listen(result, 1);
  getsockname(result, (struct sockaddr *)&at, &(socklen_t){sizeof at});
  connect(ends[1] = socket(AF_INET, SOCK_STREAM, 0), (struct sockaddr *)&at, sizeof at);
  return result;
}
static int watch(int descriptor, unsigned events) {
  const int poller = epoll_create1(EPOLL_CLOEXEC);
  return epoll_ctl(poller, EPOLL_CTL_ADD, descriptor, &(struct epoll_event){events}), poller;
}
static struct epoll_event event;
#define IN_CHILD(action) if (!fork()) await_examination(getppid()), action, _exit(0)
#define FOR_A_WHILE for (const time_t end = time(0) + 60; time(0) < end;)

CASE(hangup) {
  struct pollfd p = {pipe_without_writer(), POLLIN};
  while (poll(&p, 1, -1) > 0 && !(p.revents & POLLIN)); // error: poll\(\) returns POLLHUP for descriptor 3 \(a pipe without a writer\), and the loop does not read or close it
}
CASE(closed_descriptor) {
  struct pollfd p = {3, POLLIN};
  while (ppoll(&p, 1, &(struct timespec){1}, 0) > 0 && !(p.revents & POLLIN)); // error: POLLNVAL for descriptor 3 \(not open\)
}
CASE(epoll_hangup) {
  const int poller = watch(pipe_without_writer(), EPOLLIN);
  while (epoll_wait(poller, &event, 1, -1) == 1 && !(event.events & EPOLLIN)); // error: EPOLLHUP for descriptor 3
}
CASE(socket_end) {
  const int peer = accept(listener(), 0, 0);
  fd_set set = {0};
  for (close(ends[1]); FD_SET(peer, &set), select(peer + 1, &set, 0, 0, 0) > 0;) // error: recv\(\) returns 0 .*connected to 127.0.0.1 port
    if (recv(peer, &byte, 1, 0) > 0) break;
}
CASE(broken_pipe) {
  signal(SIGPIPE, SIG_IGN), keep(pipe(ends)), close(ends[0]);
  while (write(ends[1], "", 1) != 1); // error: EPIPE .*a pipe without a reader
}
CASE(terminal) {
  const int master = posix_openpt(O_RDWR), slave = (unlockpt(master), open(ptsname(master), O_RDWR | O_NOCTTY));
  for (close(master); read(slave, &byte, 1) != 1;); // error: which has hung up
}
CASE(no_child) {
  while (waitpid(-1, 0, WNOHANG)); // error: waitpid\(\) fails with ECHILD
}
CASE(no_free_descriptor) {
  const int server = listener();
  for (setrlimit(RLIMIT_NOFILE, &(struct rlimit){16, 16}); dup(0) >= 0;);
  while (accept(server, 0, 0) < 0); // error: accept\(\) fails with EMFILE .*a listening socket on 127.0.0.1
}
CASE(invalid_time) {
  struct timespec time = {0, 2000000000};
  while (nanosleep(&time, &time)); // error: EINVAL
}
CASE(retries_with_sleep) {
  for (pipe_without_writer(); read(ends[0], &byte, 1) != 1;) usleep(50000); // error: read\(\) returns 0
}
CASE(nobody_sets_the_flag) {
  for (signal(SIGUSR1, set_stop); !zero;) usleep(200000); // error: its sleep changes nothing
}

CASE(sleeps_until_reset) {
  const int peer = accept(listener(), 0, 0);
  for (shutdown(ends[1], SHUT_WR); recv(peer, &byte, 1, 0) >= 0;) usleep(50000); // warning: unless the peer resets the connection
}
CASE(sleeps_until_limit_rises) {
  const int server = listener();
  for (setrlimit(RLIMIT_NOFILE, &(struct rlimit){16, 16}); dup(0) >= 0;);
  while (accept(server, 0, 0) < 0) usleep(50000); // warning: unless its limit of descriptors is raised
}
CASE(worker_sleeps_until_killed) {
  if (fork()) wait(0);
  else for (prctl(PR_SET_PDEATHSIG, SIGKILL); !zero;) usleep(50000); // warning: unless its parent kills it
}
CASE(writable_socket) {
  const int poller = watch(local_socket(), EPOLLIN | EPOLLOUT);
  FOR_A_WHILE epoll_wait(poller, &event, 1, 100); // warning: EPOLLOUT for descriptor 3 \(a local socket\), and the loop writes nothing
}
CASE(hangup_beside_live_descriptor) {
  struct pollfd p[] = {{pipe_without_writer(), POLLIN}, {local_socket(), POLLIN}};
  while (poll(p, 2, -1) > 0 && !p[1].revents); // warning: busy loop: poll\(\) returns POLLHUP for descriptor 3
}
CASE(hangup_until_signal) {
  struct pollfd p = {pipe_without_writer(), POLLIN};
  for (signal(SIGTERM, set_stop); !stop;) poll(&p, 1, -1); // warning: POLLHUP
}
CASE(half_closed_socket) {
  struct pollfd p = {local_socket(), POLLIN};
  for (shutdown(ends[1], SHUT_WR); poll(&p, 1, -1) > 0 && !(p.revents & POLLHUP);); // warning: POLLIN
}
CASE(expired_timer) {
  struct pollfd p = {local_socket(), POLLIN};
  for (const time_t due = time(0); !p.revents;) poll(&p, 1, due > time(0) ? 1000 : 0); // warning: a timeout of zero
}
CASE(spins_after_working) {
  struct pollfd p = {local_socket(), POLLIN};
  FOR_A_WHILE { // warning: read\(\) returns 0
    if (clock() < CLOCKS_PER_SEC) keep(write(ends[1], "", 1));
    else if (!zero) zero = !close(ends[1]);
    if (poll(&p, 1, -1) > 0) keep(read(ends[0], &byte, 1));
  }
}
CASE(without_privileges) {
  struct pollfd p = {pipe_without_writer(), POLLIN};
  for (prctl(PR_SET_DUMPABLE, 0); poll(&p, 1, -1) > 0 && !(p.revents & POLLIN);); // error: POLLHUP
}

CASE(busy_poll) {
  struct pollfd p = {local_socket(), POLLIN};
  IN_CHILD(keep(write(ends[1], "", 1)));
  while (!poll(&p, 1, 0));
}
CASE(busy_copy) {
  struct pollfd p = {open("/dev/null", O_WRONLY), POLLOUT};
  while (clock() < CLOCKS_PER_SEC) poll(&p, 1, -1), keep(write(p.fd, "", 1));
}
CASE(counts_its_retries) {
  int tries = 0;
  for (pipe_without_writer(); read(ends[0], &byte, 1) != 1 && ++tries < 60;) usleep(20000);
}
CASE(sleeps_until_deadline) {
  for (const time_t end = time(0) + 2; time(0) < end;) keep(read(0, &byte, 1)), usleep(20000);
}
static void ignore(int number) {}
CASE(sleeps_until_signal) {
  if (signal(SIGUSR1, ignore), !fork()) for (sleep(2); !kill(getppid(), SIGUSR1) && ++zero < 5;) usleep(1000);
  else while (!usleep(20000));
}
CASE(sleeps_until_file_exists) {
  char name[] = "/tmp/transver-XXXXXX";
  close(mkstemp(name));
  if (!fork()) usleep(1200000), unlink(name), _exit(0);
  while (!access(name, F_OK)) usleep(20000);
}
CASE(keeps_edge_and_error) {
  const int peer = accept(listener(), 0, 0), poller = watch(peer, EPOLLIN | EPOLLET), idle = watch(-1, 0);
  setsockopt(ends[1], SOL_SOCKET, SO_LINGER, &(struct linger){1, 0}, sizeof(struct linger)), close(ends[1]);
  struct pollfd p[] = {{idle, POLLIN}, {peer, 0}};
  for (long count = 0; poll(p, 2, 0) >= 0 && (++count < 1000000000 && clock() < CLOCKS_PER_SEC););
  if (epoll_wait(poller, &event, 1, 0) != 1 || read(peer, &byte, 1) != -1 || errno != ECONNRESET) abort();
}
CASE(timeout_runs_down) {
  const int peer = local_socket();
  fd_set set = {0};
  for (struct timeval time = {0, 1000}; FD_SET(peer, &set), !select(peer + 1, &set, 0, 0, &time);); // warning: select\(\) has a timeout of zero
}
CASE(unread_signal) {
  sigset_t all;
  sigfillset(&all), sigdelset(&all, SIGXCPU), sigprocmask(SIG_BLOCK, &all, 0), raise(SIGUSR1);
  struct pollfd p = {signalfd(-1, &all, 0), POLLIN};
  while (poll(&p, 1, -1) > 0); // warning: signalfd
}
CASE(heartbeat) {
  while (!zero) printf("alive at %ld\n", (long)time(0)), usleep(50000); // warning: unless the process is killed
}
CASE(endless_sleep) {
  if (fork()) wait(0);
  else for (alarm(2); !zero;) usleep(50000);
}
static int status = -1;
static void reap(int number) { wait(&status); }
CASE(handler_gets_status) {
  if (signal(SIGCHLD, reap), !fork()) usleep(1500000), _exit(0);
  while (status == -1) usleep(50000);
}
static void *compute(void *unused) {
  while (clock() < 2 * CLOCKS_PER_SEC);
  return stop = 1, unused;
}
CASE(close_takes_effect) {
  for (pthread_create(&(pthread_t){0}, 0, compute, 0); !stop; close(ends[0])) {
    keep(pipe2(ends, O_NONBLOCK)), usleep(100), close(ends[1]);
    if (read(ends[0], &byte, 1)) abort();
  }
}
