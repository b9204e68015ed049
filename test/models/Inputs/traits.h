// Tests a trait of a library function by observing calls of it in a new
// process. traits.py generates the calls, with the arguments defined here.
#include <fcntl.h>
#include <stdarg.h>
#include <stdio_ext.h>
#include <sys/mman.h>
#include <sys/wait.h>

enum {
  COUNT = 8,
  SLOTS = 8,
  SLOT_SIZE = 512,
  GUARD = 64,
  MAX_MEMORY = 8 << 20
};

/// What the test itself changes. It is in a shared mapping, which snapshots omit.
static struct {
  _Alignas(16) char arguments[SLOTS][SLOT_SIZE];
  char initial[SLOTS][SLOT_SIZE], memory[2][MAX_MEMORY];
  /// How many bytes of each argument the function may write.
  size_t writable[SLOTS];
  int next_slot;
  /// Selects one of two sets of arguments, with different values and addresses.
  int variant;
  _Complex long double result;
  const char *failure;
} *test;
#define variant test->variant
#define RECORD(value) (test->result = (value))
#define INT ((int *)object(sizeof(int)))

static void (*function)(va_list);
static enum { NOTHING, OBJECTS, ARRAYS } may_write;
static int has_guard_pages, connection, peer;
static FILE *streams[2];

static void require(int condition, const char *failure) {
  if (condition)
    return;
  test->failure = failure;
  _exit(1);
}

/// Returns COUNT nonzero bytes that an inaccessible page follows.
static void *before_guard_page(void) {
  const size_t page = getpagesize();
  char *pages =
      mmap(0, 2 * page, PROT_NONE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
  mprotect(pages, page, PROT_READ | PROT_WRITE);
  return memset(pages + page - COUNT, 'a', COUNT);
}

/// Returns a copy of `value` between guard bytes. `element` is the size of what
/// the parameter points to, or 0 if that is const.
static void *argument(const void *value, size_t size, size_t element) {
  if (has_guard_pages)
    return before_guard_page();
  const int slot = test->next_slot++;
  if (element && may_write != NOTHING)
    test->writable[slot] =
        may_write == ARRAYS ? SLOT_SIZE - 2 * GUARD : element;
  memcpy(test->initial[slot] + GUARD, value, size);
  return memcpy(test->arguments[slot] + GUARD, value, size);
}

static void *text(size_t element) {
  return argument(element ? "xy 1z" : variant ? "12 ab" : "34 cd", 6, element);
}
static void *wide(size_t element) {
  return argument(element   ? L"xy 1z"
                  : variant ? L"12 ab"
                            : L"34 cd",
                  6 * sizeof(wchar_t), element);
}
static void *object(size_t element) {
  const int value[64] = {1 + variant};
  return argument(value, element ? element : sizeof value, element);
}
static FILE *stream(void) { return streams[variant]; }

/// Calls the function with new arguments, and checks its writes to them.
static long double call(int which, ...) {
  variant = which;
  test->next_slot = which * SLOTS / 2;
  memset(test->arguments, 0x5a, sizeof test->arguments);
  memset(test->initial, 0x5a, sizeof test->initial);
  memset(test->writable, 0, sizeof test->writable);
  va_list list;
  va_start(list, which);
  errno = 0;
  function(list);
  va_end(list);
  for (int slot = 0; slot < SLOTS; slot++)
    memcpy(test->initial[slot] + GUARD, test->arguments[slot] + GUARD,
           test->writable[slot]);
  require(!memcmp(test->initial, test->arguments, sizeof test->initial),
          "writes too much");
  return test->result;
}

/// Copies all private writable memory except the stack, and returns its size.
static size_t snapshot(char *into) {
  char maps[1 << 15] = "", access[5], *rest = maps;
  const int file = open("/proc/self/maps", O_RDONLY);
  for (ssize_t at = 0, count;
       (count = read(file, maps + at, sizeof maps - 1 - at)) > 0;)
    at += count;
  close(file);
  size_t size = 0, from, to;
  for (char *line; *(line = strsep(&rest, "\n"));) {
    sscanf(line, "%zx-%zx %4s", &from, &to, access);
    if (strcmp(access, "rw-p") || strstr(line, "[stack]"))
      continue;
    require(size + to - from <= MAX_MEMORY, "uses too much memory");
    errno = 0;
    memcpy(into + size, (void *)from, to - from);
    size += to - from;
  }
  return size;
}

/// Like call(), and checks that no other memory changes. An earlier call must
/// have triggered the library's lazy initialization.
static long double call_without_effect(int which) {
  __fpurge(stdout);
  const size_t size = snapshot(test->memory[0]);
  call(which);
  __fpurge(stdout);
  require(snapshot(test->memory[1]) == size &&
              !memcmp(test->memory[0], test->memory[1], size),
          "changes hidden state");
  return test->result;
}

/// The position in the file that all standard streams share.
static off_t position(void) { return lseek(0, 0, SEEK_CUR); }

static int is_same(long double a, long double b) {
  return a == b || (a != a && b != b);
}

static void keeps_no_state(void) {
  for (int i = 0; i < 2; i++)
    getc(streams[i] = fdopen(0, "r+"));
  call(0);
  call_without_effect(1);
  require(position() == 0, "moves a file position");
  const _Complex long double first = test->result;
  char written[sizeof test->arguments];
  memcpy(written, test->arguments, sizeof written);
  // Output is no part of a loop's state, so it must make no difference.
  putc('a', stream());
  call(1);
  require(is_same(creall(first), creall(test->result)) &&
              is_same(cimagl(first), cimagl(test->result)) &&
              !memcmp(written, test->arguments, sizeof written),
          "does not repeat its result");
}

static void stateless(void) {
  may_write = OBJECTS;
  keeps_no_state();
}

static void stateless_fills_array(void) {
  may_write = ARRAYS;
  keeps_no_state();
}

static void only_outputs(void) {
  streams[0] = stdout;
  call(0);
  __fpurge(stdout);
  const long double first = call(0);
  require(call_without_effect(0) == first, "does not repeat its result");
}

/// Checks a function whose result has the sign `at_end` only at the end of the file.
static void reads(int at_end) {
  streams[0] = streams[1] = stdin;
  pwrite(0, "1", 1, 0);
  write(peer, "1", 1);
  close(peer);
  may_write = ARRAYS;
  require(call(0) > 0, "returns a wrong result");
  // pread() does not advance to the end.
  ftruncate(0, 0);
  may_write = NOTHING;
  const off_t end = position();
  const long double result = call(0);
  require((result > 0) - (result < 0) == at_end, "returns a wrong result");
  require(call_without_effect(1) == result, "does not repeat its result");
  require(position() == end, "moves a file position");
}

static void end_of_file_is_negative(void) { reads(-1); }
static void end_of_file_is_zero(void) { reads(0); }

static void tests_end_of_file(void) {
  streams[0] = stdin;
  require(!call(0) && getchar() == EOF && call_without_effect(0),
          "returns a wrong result");
}

static void accesses_at_most_arg_3(void) {
  has_guard_pages = 1;
  call(0);
}

/// Runs `trait` on `caller`. If it fails, prints why and returns 1.
static int check(const char *entry, void (*trait)(void),
                 void (*caller)(va_list)) {
  if (!test)
    test = mmap(0, sizeof *test, PROT_READ | PROT_WRITE,
                MAP_SHARED | MAP_ANONYMOUS, -1, 0);
  test->failure = "crashes";
  function = caller;
  if (!fork()) {
    int file = memfd_create("file", 0), ends[2];
    for (int i = 0; i < 3; i++)
      dup2(file, i);
    socketpair(AF_UNIX, SOCK_STREAM, 0, ends);
    connection = ends[0];
    peer = ends[1];
    trait();
    _exit(0);
  }
  int status;
  wait(&status);
  if (status)
    dprintf(1, "%s %s\n", entry, test->failure);
  return status != 0;
}
