/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps the code under test from ending the process or closing its files, which no reset could
 * undo. This protects the fuzzer. It is the sandbox that protects the system. */

static int null_device = -1;

/* Unlike tmpfile(), this works when a program has filled the file system. */
static FILE *memory_file(void) { return fdopen(memfd_create("input", 0), "w+"); }

static int is_standard(FILE *file) { return file == stdin || file == stdout || file == stderr; }

int __real_close(int), __real_fclose(FILE *);
int __wrap_close(int descriptor) {
  return tv_in_call && 0 <= descriptor && descriptor <= null_device ? 0 : __real_close(descriptor);
}
int __wrap_fclose(FILE *file) { return tv_in_call && is_standard(file) ? 0 : __real_fclose(file); }

/* Catches the calls of exit() that the linker cannot redirect, such as that in err(). */
static void on_process_exit(void) {
  if (!tv_in_call)
    return;
  tv_in_call = 0;
  atexit(on_process_exit);
  end_execution();
}

static void protect_process(void) {
  null_device = open("/dev/null", O_RDWR);
  if (!tv_save_state(mode == CampaignPrograms ? TV_RESET_STANDARD_IO : TV_RESET_STREAMS,
                     null_device)) {
    perror("transver: cannot save the variables");
    _exit(EXIT_FAILURE);
  }
  atexit(on_process_exit);
  signal(SIGPIPE, SIG_IGN);
  signal(SIGXFSZ, SIG_IGN);
}
