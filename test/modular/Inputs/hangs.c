// Each function named hang_* runs forever for some arguments, so none may be proved.

#define _GNU_SOURCE
#include <errno.h>
#include <getopt.h>
#include <math.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <time.h>
#include <unistd.h>
#include <wchar.h>

union registers {
  struct { int low[2], count; } named;
  int all[3];
};
// With i == 2, all[i] is `count`, although low[i] starts at the same offset.
void hang_union_views(union registers *r, int i) {
  if (i < 2)
    r->named.low[i] = 0;
  while (r->all[i] > 0) {
    r->all[i]--;
    r->named.count = 5;
  }
}

typedef int v4 __attribute__((vector_size(16)));
static union { v4 lanes; int first; } vector;
void hang_vector_lane(void) {
  for (vector.first = 0; vector.first < 9; vector.first++)
    vector.lanes[0] = 0;
}

static union { _Complex int z; int first; } pair;
void hang_complex_part(void) {
  for (pair.first = 0; pair.first < 9; pair.first++)
    __real__ pair.z = 0;
}

static int ticks;
static void clear(int *p) { *p = 0; }
static void tick_and_clear(int *p) { ticks++, *p = 0; }
void hang_static_as_argument(void) {
  while (ticks < 9)
    tick_and_clear(&ticks);
}

static int level;
static int *const levels[] = {&level};
void hang_static_in_table(void) {
  for (level = 0; level < 9; level++)
    *levels[0] = 0;
}

static int assembled;
void hang_assembly_output(void) {
  for (assembled = 0; assembled < 9; assembled++)
    __asm__("" : "=r"(assembled) : "0"(0));
}

static void transfer(int *from, int *to) { --*from, ++*to; }
void hang_same_argument_twice(int n) {
  while (n > 0)
    transfer(&n, &n);
}

static void drain(int *from, int *to) {
  while (*from > 0)
    transfer(from, to);
}
void hang_same_element(int *a, int i, int j) { drain(&a[i], &a[j]); }

struct item { int count, link; };
static void reset_owner(int *link) { ((struct item *)(link - 1))->count = 0; }
void hang_container_of(void) {
  for (struct item it = {0, 0}; it.count < 9; it.count++)
    reset_owner(&it.link);
}

static int *identity(int *p) { return p; }
void hang_returned_address(void) {
  for (int i = 0; i < 9; i++)
    clear(identity(&i));
}

struct cursor { int *at; };
static void reset_cursor(struct cursor c) { *c.at = 0; }
void hang_struct_by_value(void) {
  for (int i = 0; i < 9; i++)
    reset_cursor((struct cursor){&i});
}

static void clear_variadic(int n, ...) {
  va_list list;
  va_start(list, n);
  *va_arg(list, int *) = 0;
  va_end(list);
}
void hang_variadic(void) {
  for (int i = 0; i < 9; i++)
    clear_variadic(1, &i);
}

static void scan(const char *format, ...) {
  va_list list;
  va_start(list, format);
  vsscanf("0", format, list);
  va_end(list);
}
void hang_vsscanf(void) {
  for (int i = 0; i < 9; i++)
    scan("%d", &i);
}

void hang_overflow_builtin(int step) {
  for (int i = 0; i < 9; i++)
    __builtin_add_overflow(i, step, &i);
}

void hang_sync_builtin(void) {
  for (int i = 0; i < 9; i++)
    __sync_fetch_and_sub(&i, 1);
}

void hang_wmemset(void) {
  wchar_t text[4];
  for (text[3] = 0; text[3] < 9; text[3]++)
    wmemset(text, 0, 4);
}

void hang_strncat(void) {
  char text[8] = "abc";
  for (text[4] = 0; text[4] < 9; text[4]++)
    text[3] = 0, strncat(text, "d", 1);
}

void hang_strtol_without_digits(char *s) {
  while (*s)
    strtol(s, &s, 10);
}

void hang_strchr_in_place(const char *s) {
  while ((s = strchr(s, ',')))
    ;
}

void hang_wcstombs_measure(const wchar_t *s) {
  while (wcstombs(0, s, 0) == 3)
    ;
}

// MSG_TRUNC yields the length of the datagram, not of the buffer.
void hang_recv_truncated(int fd, char *buffer) {
  while (recv(fd, buffer, 1, MSG_PEEK | MSG_TRUNC) > 1)
    ;
}

void hang_ungetc(FILE *f) {
  for (int c; (c = getc(f)) != EOF;)
    ungetc(c, f);
}

void hang_pread(int fd, char *buffer) {
  while (pread(fd, buffer, 1, 0) > 0)
    ;
}

void hang_fscanf_mismatch(FILE *f) {
  for (int n; fscanf(f, "%d", &n) != EOF;)
    ;
}

void hang_fgets_without_room(FILE *f, char *line, int size) {
  while (fgets(line, size, f))
    ;
}

// `e` may point to errno.
void hang_errno_by_math(int *e, double x) {
  for (*e = 40; *e < 50; ++*e)
    sqrt(x);
}

void hang_stream_buffer(FILE *f, char *buffer) {
  setvbuf(f, buffer, _IOFBF, 256);
  for (buffer[0] = 0; buffer[0] < 9; buffer[0]++)
    putc(0, f), fflush(f);
}

static int compare_and_reset(const void *a, const void *b) { return ticks = 0; }
void hang_qsort_callback(int *a) {
  for (ticks = 0; ticks < 9; ticks++)
    qsort(a, 2, sizeof *a, compare_and_reset);
}

struct empty {};
void hang_empty_struct(struct empty *p, struct empty *end) {
  while (p < end)
    p++;
}

void hang_bitint_counter(void) {
  for (unsigned _BitInt(3) i = 0; i < 8; i++)
    ;
}

void hang_narrow_counter(unsigned n) {
  for (unsigned char i = 0; i < n; i++)
    ;
}

struct flags { unsigned low : 3, high : 5; };
void hang_bit_field(struct flags *f) {
  for (f->low = 0; f->low < 8; f->low++)
    ;
}

void hang_bit_field_in_union(void) {
  union { struct flags bits; unsigned char byte; } u;
  for (u.byte = 0; u.byte < 99; u.byte++)
    u.bits.high = 0;
}

void hang_arithmetic_shift(int n) {
  while (n)
    n >>= 1;
}

void hang_float_step(int n) {
  for (int i = 0; i < n; i += 0.5)
    ;
}

static const int steps[8] = {[0] = 1, [7] = 2};
void hang_table_hole(unsigned n) {
  for (unsigned char i = 0; i < 99;)
    i += steps[n % 8];
}

static int refill(int *n) { return *n = 5, 0; }
static int sum(int a, int b) { return a + b; }
// One order of evaluation hangs.
void hang_order_of_operands(int n) {
  while (n > 0)
    n = sum(n, refill(&n)) - 1;
}

static int leave(void) { exit(0); }
static int spin(int n) {
  while (n)
    ;
  return 0;
}
void hang_before_exit(int n) { sum(leave(), spin(n)); }

void hang_continue_in_switch(int n, int kind) {
  while (n > 0) {
    switch (kind) {
    case 1 ... 3:
      continue;
    default:
      break;
    }
    n--;
  }
}

void hang_crossing_gotos(int n) {
first:
  n--;
second:
  if (n > 5)
    goto first;
  n++;
  if (n > 0)
    goto second;
}

void hang_skipped_declaration(void) {
  int first = 1;
again:
  if (!first)
    goto test;
  int seen = 1;
  first = 0;
test:
  if (seen)
    goto again;
}

void hang_statement_expression(int n) {
  while (n > 0)
    n -= ({
      if (n == 3)
        continue;
      1;
    });
}

// The operand of typeof is evaluated if its type has a variable length.
void hang_typeof_operand(int n) {
  int rows[1][n], (*p)[n] = rows;
  for (int i = 0; i < 9; i++) {
    __typeof__(*(i = 0, p)) copy;
  }
}

static void release(int **p) { **p = 0; }
void hang_cleanup(void) {
  for (int i = 0; i < 9; i++) {
    int *guard __attribute__((cleanup(release))) = &i;
  }
}

static int is_odd(unsigned n);
static int is_even(unsigned n) { return n == 0 || is_odd(n - 1); }
static int is_odd(unsigned n) { return n != 0 && is_even(n + 1); }
int hang_mutual_recursion(unsigned n) { return is_even(n); }

void hang_recursion_with_aliases(int *from, int *to) {
  if (*from > 0)
    --*from, ++*to, hang_recursion_with_aliases(from, to);
}

void hang_recursion_with_static(void) {
  static int depth;
  if (depth++ < 3)
    depth--, hang_recursion_with_static();
}

static void stride(int n, int step) {
  while (n > 0)
    n -= step;
}
void hang_second_caller(int n) { stride(n, 1), stride(n, n > 7); }

struct node { struct node *next; int count; };
static void advance(struct node **at, struct node *old) {
  old->count--;
  *at = old->next;
}
void hang_redirected_cell(struct node *p) {
  while (p->count > 0)
    advance(&p, p), p->next->count = 2;
}

void hang_changed_index(int *a, int i) {
  while (a[i] > 0)
    a[i]--, i ^= 1, a[i] = 2;
}

void hang_jump_into_loop(int n) {
  switch (n & 1) {
  case 0:
    do {
      n++;
    case 1:
      n--;
    } while (n > 0);
  }
}

struct packet { char head[4]; int count; };
void hang_byte_view(struct packet *p, int i) {
  if (i < 4)
    p->head[i] = 0;
  while (((char *)p)[i] > 0)
    ((char *)p)[i]--, p->count = 0x05050505;
}

typedef int swizzled __attribute__((ext_vector_type(4)));
static union { swizzled v; int first; } point;
void hang_swizzle(void) {
  for (point.first = 0; point.first < 9; point.first++)
    point.v.x = 0;
}

void hang_recvfrom_truncated(int fd, char *buffer) {
  while (recvfrom(fd, buffer, 1, MSG_PEEK | MSG_TRUNC, 0, 0) > 1)
    ;
}

// The caller may have got both from open_memstream().
void hang_memory_stream(FILE *f, size_t *size) {
  for (*size = 0; *size < 9; ++*size)
    fflush(f);
}

void hang_errno_by_strtol(const char *s) {
  int *error = &errno;
  *error = 0;
  strtol(s, 0, 10);
  while (*error)
    ;
}

void hang_errno_by_malloc(size_t size) {
  int *error = &errno;
  *error = 0;
  void *block = malloc(size);
  while (*error)
    ;
  free(block);
}

void hang_call_in_typeof(int n) {
  int rows[1][n];
  __typeof__(rows[spin(n)]) row;
}

void hang_bound_in_result_type(int n) { int (*(*f)(void))[spin(n) + 1]; }

static struct node *current;
static int peek(void) { return current->count; }
static int drop(void) { return current->count = 0; }
static int step(void) { return current = current->next, 0; }
// GCC evaluates the last argument first.
void hang_read_of_moved_cell(struct node *p) {
  current = p, current->count = 0;
  for (int seen = sum(peek(), step()); seen;)
    ;
}
void hang_write_of_moved_cell(struct node *p) {
  current = p;
  sum(step(), drop());
  while (peek())
    ;
}

void hang_choice_of_matrices(int n, int first) {
  int a[2], b[2];
  for (a[0] = 0; a[0] < 9; a[0]++)
    (*(first ? (int (*)[n])a : (int (*)[n])b))[0] = 0;
}

void hang_getopt_long_back(int argc, char **argv, struct option *all) {
  while (getopt_long(argc, argv, "a", all, 0) > 0)
    optind--;
}

void hang_printed_address(void) {
  char text[32];
  void *p;
  int i;
  snprintf(text, sizeof text, "%p", (void *)&i);
  sscanf(text, "%p", &p);
  for (i = 0; i < 9; i++)
    *(int *)p = 0;
}

void hang_errno_byte(const char *s) {
  char *bytes = (char *)&errno;
  for (bytes[1] = 0; bytes[1] < 9; bytes[1]++)
    strtol(s, 0, 10);
}

void hang_unselected_class(int n) {
  while (n > 0)
    __builtin_fpclassify(n--, 0, 0, 0, 0, 1.0);
}

static int tally __attribute__((section("tallies")));
extern int __start_tallies[];
void hang_section_symbol(void) {
  for (tally = 0; tally < 9; tally++)
    __start_tallies[0] = 0;
}
void hang_section_pointer(int *start) {
  for (tally = 0; tally < 9; tally++)
    *start = 0;
}

void hang_second_name_of_environ(char **list) {
  __environ = 0;
  environ = list;
  while (__environ)
    ;
}

// The store would be invalid, but it never happens.
static int four[4];
static int waits_if_large(unsigned i) {
  while (i >= 4)
    ;
  return 0;
}
void hang_before_store(unsigned i) { four[i] = waits_if_large(i); }
static int waits_if_null(int *p) {
  while (!p)
    ;
  return 0;
}
void hang_before_null_store(int *p) { *p = waits_if_null(p); }

long long strtoq(const char *, char **, int);
void hang_end_pointer_of_alias(void) {
  char text[2] = "a", *end;
  strtoq(text, &end, 10);
  for (text[0] = 0; text[0] < 9; text[0]++)
    *end = 0;
}

void hang_time_zone(time_t now) {
  struct tm parts;
  daylight = 7;
  gmtime_r(&now, &parts);
  while (daylight != 7)
    ;
}

// This hangs only if GCC compiles it.
struct three_bits {
  unsigned narrow : 3;
};
void hang_promoted_bit_field(struct three_bits *p) {
  while (p->narrow++ - 8 < 0)
    ;
}

// Only an invalid access ends these.
void hang_no_exit(int *p) {
  for (;; p++)
    *p = 0;
}
void hang_fixed_exit(int *p, int n) {
  while (n)
    *p++ = 0;
}
