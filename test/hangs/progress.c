// What looks like a mere counter or buffer ends these loops. A timer stops each after it has been examined.
// SLOW: a warning comes only after most of a second.
// RUN: for level in -O0 -O2; do %monitored -g $level %s -lm -o %t && %python %S/Inputs/ways.py %s %t || exit; done
#include "Inputs/ways.h"
#include <fenv.h>

static void *stop(void *unused) { await_examination(getpid()), _exit(0); }
__attribute__((constructor)) static void start(void) { pthread_create(&(pthread_t){0}, 0, stop, 0); }
double product;
#define LATE 40000000000

OPAQUE void attempt(long *attempts) { if (++*attempts == LATE) exit(0); }
CASE(callee_exits) {
  for (long attempts = 0;;)
    attempt(&attempts);
}
CASE(sets_flag) {
  int done = 0;
  for (long n = 0; !done;)
    if (keep(n++) == LATE)
      done = keep(1);
}
CASE(selects_pointer) {
  int done = 0, other;
  for (long n = 0; !done;)
    *(int *)keep((long)(n++ == LATE ? &done : &other)) = 1;
}
static _Thread_local long of_thread;
CASE(thread_local) {
  while (keep(of_thread++) < LATE)
    ;
}
CASE(descriptor_position) {
  for (int file = fileno(tmpfile()); write(file, "a", 1) == 1 && lseek(file, 0, SEEK_CUR) < LATE;)
    ;
}
CASE(floating_point) {
  for (double x = 0; x < LATE; x += one)
    keep(0);
}
CASE(temporary_allocations) {
  for (long n = 0; keep(n) < LATE; n++)
    free((void *)keep((long)malloc(8)));
}
CASE(floating_point_flags) {
  for (double x = 1; !fetestexcept(FE_OVERFLOW);)
    product = x *= 1.000000001;
}
CASE(library_state) {
  while (rand() || rand())
    ;
}
CASE(output_position) {
  for (FILE *file = tmpfile(); ftell(file) < LATE;)
    fprintf(file, "%d", zero);
}
CASE(output_size) {
  for (long size = 0; size < LATE;)
    size += printf("%d", zero);
}
CASE(input_position) {
  const int file = fileno(tmpfile());
  keep(ftruncate(file, 1 << 27));
  for (char byte; read(file, &byte, 1) == 1;)
    ;
}
CASE(reads_its_buffer) {
  long *items = calloc(2, sizeof *items);
  for (long n = 1; items[n - 1] < 60000000; n++)
    items = realloc(items, (n + 1) * sizeof *items), items[n] = n, keep(strtol("12345678", 0, 10));
}
