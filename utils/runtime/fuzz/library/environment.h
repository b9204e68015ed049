/* SPDX-License-Identifier: Apache-2.0 */
/* Restores the state of the C library and of the process after an execution, so that a program's
 * main() can run many times. This protects the fuzzer. It is the sandbox that protects the system.
 */

static FILE **open_streams; /* The GNU C library's list, the latest first. */
static int null_device, first_descriptor;

/* Unlike tmpfile(), this works when a program has filled the file system. */
static FILE *memory_file(void) { return fdopen(memfd_create("input", 0), "w+"); }

static int is_standard(FILE *file) { return file == stdin || file == stdout || file == stderr; }

int __real_close(int), __real_fclose(FILE *);
int __wrap_close(int descriptor) {
  return tv_in_call && 0 <= descriptor && descriptor < first_descriptor ? 0
                                                                        : __real_close(descriptor);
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

static void save_environment(void) {
  open_streams = dlsym(RTLD_NEXT, "_IO_list_all");
  null_device = open("/dev/null", O_RDWR);
  first_descriptor = null_device + 1;
  /* A timeout may abandon printf() while it takes or releases the stream's lock. */
  for (FILE *file = *open_streams; file; file = file->_chain)
    __fsetlocking(file, FSETLOCKING_BYCALLER);
  atexit(on_process_exit);
  signal(SIGPIPE, SIG_IGN);
  signal(SIGXFSZ, SIG_IGN);
}

/* Closes the streams that are newer than LATEST, and the descriptors. */
static void restore_environment(FILE *latest) {
  for (FILE *file = *open_streams, *next; file && file != latest; file = next) {
    next = file->_chain;
    if (is_standard(file) || file == trace || (unsigned)fileno(file) < (unsigned)first_descriptor)
      continue;
    __fsetlocking(file, FSETLOCKING_BYCALLER);
    __fpurge(file);
    fclose(file);
  }
  tv_file_count = 0;
#ifdef SYS_close_range
  syscall(SYS_close_range, trace ? fileno(trace) + 1 : first_descriptor, ~0u, 0);
#endif
  if (mode != CampaignPrograms)
    return;
  dup2(null_device, STDOUT_FILENO);
  __fpurge(stdin);
  clearerr(stdin);
  clearerr(stdout);
  /* This also makes getopt() forget a pointer into the old arguments. */
  optind = 0;
  getopt(1, (char *[]){"", NULL}, "");
}
