// An exhausted stack is reported with its cycle of calls. It violates termination only if the recursion is infinite.
// RUN: for level in -O0 -O2; do %monitored -g $level %s -o %t && %python %S/Inputs/ways.py %s %t || exit; done
// RUN: %monitored -g -fsanitize=address %s -o %t && %python %S/Inputs/ways.py %s %t
#include "Inputs/ways.h"

#define RUNS(call) { keep(call); } OPAQUE
long ring(int), deeper(int, int), ping(int), down(long), consume(long *), on_stack(int *), worker(int);

CASE(ring) RUNS(ring(0))
long ring(int at) { return keep(ring((at + 1) % 3)); } // error: infinite recursion: the arguments repeat.*cycle of 3 calls

CASE(depth) RUNS(deeper(5, 0))
long deeper(int at, int depth) { return at ? keep(deeper(at, depth + 1)) : depth; } // error: arguments that decide it repeat

CASE(tail_calls) RUNS(ping(1))
long pong(int n) { return ping(n); } OPAQUE long ping(int n) { return pong(n); } // error: infinite recursion

CASE(local_variable) RUNS(on_stack(&one))
long on_stack(int *p) { int copy = *p; return copy ? on_stack(&copy) : 0; } // error: infinite recursion

CASE(finite) RUNS(down(1e9))
long down(long n) { return n ? keep(down(n - 1)) : 0; } // error: arguments do not repeat.*SUMMARY: TransVer: stack-overflow

CASE(finite_in_memory) RUNS(consume(&(long){1e9}))
long consume(long *n) { return --*n ? keep(consume(n)) : 0; } // error: but other state changes.*TransVer: stack-overflow

long guarded(char *base), even(long);
CASE(stack_guard) RUNS(guarded(__builtin_frame_address(0)))
long guarded(char *base) { return base - (char *)__builtin_frame_address(0) < 1 << 30 ? keep(guarded(base)) : 0; } // error: TransVer: stack-overflow

#ifdef __OPTIMIZE__
#define DEPTH 100000000
#else
#define DEPTH 100
#endif
CASE(finite_tail_calls) RUNS(even(DEPTH))
long odd(long n) { return n ? even(n - 1) : 0; } OPAQUE long even(long n) { return n ? odd(n - 1) : 1; }

static void *start(void *unused) { return (void *)worker(1); }
CASE(thread) RUNS((pthread_create(&(pthread_t){0}, 0, start, 0), pause()))
long worker(int n) { return keep(worker(n)); } // error: infinite recursion

// Each level has its own copy of the name, and reads a file.
long load(const char *), find_end(int *);
CASE(fresh_allocations) RUNS(load("/dev/null"))
long load(const char *name) {
  char *copy = strdup(name);
  FILE *file = fopen(copy, "r");
  return file && getc(file) == EOF && !fclose(file) ? keep(load(copy)) : 0; // error: infinite recursion
}

long count_down(const long *);
CASE(finite_in_fresh_allocations) RUNS(count_down(&(long){1e9}))
long count_down(const long *outer) {
  long *left = malloc(sizeof *left);
  return (*left = *outer - 1) ? keep(count_down(left)) : 0; // error: TransVer: stack-overflow
}

CASE(tail_call_after_loop) { keep(find_end(&zero)); } __attribute__((noinline))
long find_end(int *at) {
  while (packet[*at])
    ++*at;
  if (*at >= 60)
    return 0;
  return find_end(at); // error: infinite recursion
}
