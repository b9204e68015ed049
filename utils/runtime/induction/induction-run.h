/* SPDX-License-Identifier: Apache-2.0 */
/* The prelude of a sketch (plugin/shared/sketch) that is executed many times with small random
 * inputs to sample reachable states. The samples only guide invariant inference: a wrong one costs
 * time but cannot cause a wrong proof.
 *
 * An output line is a letter, a location number and the values of that location's terms. A line
 * with a single character ends an execution: `.` for a normal end, `e` for the error, and `!` for
 * the step limit or an overflow. __transver_places, __transver_most (the maximum number of values
 * per location) and __transver_constants must be defined first. No header is included, because the
 * program has its own declarations. */
typedef long long __transver_wide;

int __transver_fork(void) __asm__("fork");
int __transver_wait(int *) __asm__("wait");
void __transver_exit(int) __asm__("_exit");
long __transver_write(int, const void *, unsigned long) __asm__("write");
unsigned __transver_ualarm(unsigned, unsigned) __asm__("ualarm");
void *__transver_calloc(unsigned long, unsigned long) __asm__("calloc");

static unsigned long long __transver_seed;
static long __transver_steps; /* steps remaining in this execution */
static unsigned __transver_run; /* index of this execution */
static unsigned __transver_room; /* remaining output lines */

static unsigned __transver_below(unsigned n) {
  __transver_seed = __transver_seed * 6364136223846793005ull + 1442695040888963407ull;
  return (unsigned)(__transver_seed >> 33) % n;
}

/* The distribution varies between executions, because some programs need many positive inputs and
 * others loop until an input is 0. */
static long long __transver_number(void) {
  static const unsigned sizes[] = {2, 4, 7, 12, 30, 100, 1500};
  const unsigned count = sizeof __transver_constants / sizeof *__transver_constants;
  long long value = __transver_below(sizes[__transver_run % 7]);
  if (__transver_run % 5 > 2 && !__transver_below(3))
    value = __transver_constants[__transver_below(count)] + __transver_below(3) - 1;
  else if (__transver_run % 4 == 1 && !__transver_below(3))
    value = 0;
  else if (__transver_run % 4 == 2 && value < 1)
    value = 1;
  return __transver_run % 3 == 0 && !__transver_below(3) ? -value : value;
}

static char __transver_text[1 << 18];
static unsigned __transver_used;
static struct {
  long long values[__transver_most + 1];
  unsigned count, times;
} __transver_last[__transver_places][2];

static void __transver_digits(unsigned long long value) {
  if (value > 9)
    __transver_digits(value / 10);
  __transver_text[__transver_used++] = (char)('0' + value % 10);
}

static void __transver_line_of(char what, unsigned place, unsigned count, const long long *values) {
  unsigned i;
  if (__transver_used + 22 * count + 20 > sizeof __transver_text)
    return;
  __transver_text[__transver_used++] = what;
  __transver_digits(place);
  for (i = 0; i < count; i++) {
    __transver_text[__transver_used++] = ' ';
    __transver_digits((unsigned long long)values[i]);
  }
  __transver_text[__transver_used++] = '\n';
}

static void __transver_end_run(char how) {
  unsigned place, pair;
  for (place = 0; place < __transver_places; place++)
    for (pair = 0; pair < 2; pair++)
      if (__transver_last[place][pair].count)
        __transver_line_of("cp"[pair], place, __transver_last[place][pair].count,
                           __transver_last[place][pair].values);
  __transver_text[__transver_used++] = how;
  __transver_text[__transver_used++] = '\n';
  __transver_write(1, __transver_text, __transver_used);
  __transver_exit(__transver_steps < 0);
}

/* Prints the first states at a location, then a decreasing fraction of them, and the last one. */
static void __transver_tell(char what, unsigned place, unsigned count, const long long *values) {
  const unsigned times = ++__transver_last[place][what == 'p'].times;
  const int tells = __transver_room && (times < 10 || __transver_below(times) < 3);
  __transver_last[place][what == 'p'].count = tells ? 0 : count;
  if (tells)
    __transver_room--, __transver_line_of(what, place, count, values);
  else
    __builtin_memcpy(__transver_last[place][what == 'p'].values, values, count * sizeof *values);
  if (--__transver_steps < 0)
    __transver_end_run('!');
}

/* Fills uninitialized memory with small random values. */
static void *__transver_paint(void *block, unsigned long size) {
  unsigned long i;
  for (i = 0; block && i < size / sizeof(int) && i < 64; i++)
    ((int *)block)[i] = (int)__transver_number();
  return block;
}
static void *__transver_block_of(unsigned long size) {
  return __transver_paint(__transver_calloc(size + 256, 1), size + 256);
}

__attribute__((destructor)) static void __transver_returned(void) { __transver_end_run('.'); }

__attribute__((constructor)) static void __transver_all_runs(void) {
  int status = 0, slow = 0, cut = 0;
  for (; __transver_run < 105 && slow < 2; __transver_run++) {
    __transver_seed = __transver_run * 0x9e3779b97f4a7c15ull + 1;
    __transver_room = 300;
    /* If every execution so far hit the step limit, let one run long enough to leave a long loop.
     */
    __transver_steps = cut == 20 && __transver_run == 20 ? 4000000 : 3000;
    if (!__transver_fork()) {
      __transver_ualarm(200000, 0);
      return;
    }
    __transver_wait(&status);
    cut += status == 1 << 8;
    slow += status == 14; /* the execution timed out (SIGALRM) */
  }
  __transver_exit(0);
}

static long long __transver_inputs = 1ll << 50;
static int __transver_inside, __transver_other;
#define __transver_index ((long)(__transver_run % 11))
#define __transver_element(index) (index)
#define __transver_any_bool() (__transver_below(2 + __transver_run % 4) != 0)
#define __transver_any_char() ((char)__transver_number())
#define __transver_any_schar() ((signed char)__transver_number())
#define __transver_any_uchar() ((unsigned char)__transver_number())
#define __transver_any_short() ((short)__transver_number())
#define __transver_any_ushort() ((unsigned short)__transver_number())
#define __transver_any_int() ((int)__transver_number())
#define __transver_any_uint() ((unsigned)__transver_number())
#define __transver_any_long() ((long)__transver_number())
#define __transver_any_ulong() ((unsigned long)__transver_number())
#define __transver_any_longlong() __transver_number()
#define __transver_any_ulonglong() ((unsigned long long)__transver_number())
#define __transver_any_float() ((float)__transver_number())
#define __transver_any_double() ((double)__transver_number())
#define __transver_any_pointer() (__transver_any_bool() ? __transver_block_of(0) : (void *)0)
#define __transver_any_address() __transver_any_pointer()
#define __transver_any_older() __transver_any_pointer()
#define __transver_new() __transver_block_of(0)
#define __transver_any_memory(p, n) ((void)__transver_paint(p, n))
#define __transver_some(n) (n)
#define __builtin_alloca(n) __transver_block_of(n)
#define __CPROVER_rw_ok(p, n) ((p) != 0)
#define __CPROVER_assume(c) \
  ((c) ? (void)0 : __transver_end_run(__builtin_strstr(#c, "_overflows") ? '!' : '.'))
#define __CPROVER_assert(c, name) ((c) || *name != 'e' ? (void)0 : __transver_end_run('e'))
