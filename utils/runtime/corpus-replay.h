/* Replays a fuzzer's corpus under a sanitizer. Part of fuzz.c. */
#ifndef TRANSVER_CORPUS_REPLAY_H
#define TRANSVER_CORPUS_REPLAY_H

extern void __sanitizer_set_death_callback(void (*call)(void));
static void on_sanitizer_report(void) {
  candidate_kind = "crash";
  reach_error();
}
/* Extends the time limits when a sanitizer starts its report, which is slow. */
void __sanitizer_on_print(const char *text) {
  enum { REPORT_MILLISECONDS = 900 };
  static int has_begun;
  (void)text;
  if (has_begun++)
    return;
  set_timer(ITIMER_PROF, REPORT_MILLISECONDS);
  set_timer(ITIMER_REAL, 10 * REPORT_MILLISECONDS);
}
/* Runs the input with the given time limit and returns the exit status. */
static int outcome(const unsigned char *data, size_t size, long milliseconds) {
  static char directory[] = "run-XXXXXX";
  int status;
  if (directory[4] == 'X' && !mkdtemp(directory))
    return 0;
  const pid_t child = fork();
  if (child == 0) {
    const int null = open("/dev/null", O_RDWR);
    for (int file = 0; file < 3; file++)
      dup2(null, file);
    setpgid(0, 0);
    run_milliseconds = milliseconds;
    __sanitizer_set_death_callback(on_sanitizer_report);
    unpack(&now, data, size);
    if (chdir(directory))
      _exit(2);
    run_once(data, size);
  }
  while (child > 0 && waitpid(child, &status, 0) < 0)
    ;
  if (child > 0)
    kill(-child, SIGKILL); /* kill any processes that the child started */
  empty(directory);
  return child > 0 && WIFEXITED(status) ? WEXITSTATUS(status) : 0;
}
/* Returns whether the input causes a violation, in which case the execution has written its input
 * files. A fault often shows in only one corpus entry, so a timeout is retried with more time; but
 * only a few times, because some executions never end. */
static int fails(const unsigned char *data, size_t size) {
  static int chances = 3;
  int status = outcome(data, size, MILLISECONDS);
  if (status == RETRY_STATUS && chances-- > 0)
    status = outcome(data, size, 5 * MILLISECONDS);
  return status == FOUND_STATUS;
}
/* Returns whether a file in the directory causes a violation, and minimizes that input. */
static int one_fails(const char *directory) {
  static unsigned char input[65536];
  DIR *all = opendir(directory);
  for (struct dirent *each; all && (each = readdir(all));) {
    const int file = openat(dirfd(all), each->d_name, O_RDONLY);
    const ssize_t size = file < 0 ? -1 : read(file, input, sizeof input);
    close(file);
    if (size > 0 && fails(input, (size_t)size)) {
      minimize(input, (size_t)size, fails);
      return 1;
    }
  }
  return 0;
}
int main(int count, char **directories) {
  /* A fuzzer starts with the empty input but does not store it in the corpus. */
  if (fails((const unsigned char *)"", 0))
    return FOUND_STATUS;
  for (int i = 1; i < count; i++)
    if (one_fails(directories[i]))
      return FOUND_STATUS;
  return 0;
}

#endif
