/* SPDX-License-Identifier: Apache-2.0 */
#include "stacks.h"
#include <fcntl.h>
#include <link.h>
#include <spawn.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>
#include <unwind.h>

struct unwinding {
  uintptr_t first, addresses[MAX_FRAMES];
  unsigned count, limit;
};

static _Unwind_Reason_Code add_frame(struct _Unwind_Context *context, void *data) {
  struct unwinding *state = data;
  int is_exact;
  const uintptr_t address = _Unwind_GetIPInfo(context, &is_exact);
  if (address && (state->count || address == state->first))
    state->addresses[state->count++] = address - !is_exact;
  return state->count < state->limit ? _URC_NO_REASON : _URC_END_OF_STACK;
}

struct stack *store_stack(const char *where, const uintptr_t *addresses, unsigned count) {
  enum { BUCKETS = 1 << 14 };
  static struct stack *table[BUCKETS];
  uint64_t hash = mix(0, (uintptr_t)where);
  for (unsigned i = 0; i < count; i++)
    hash = mix(hash, addresses[i]);
  struct stack **link = &table[hash % BUCKETS];
  for (; *link; link = &(*link)->next)
    if ((*link)->hash == hash)
      return *link;
  const size_t size = count * sizeof(uintptr_t);
  *link = allocate(sizeof **link + size);
  **link = (struct stack){0, hash, copy_text(where, strlen(where)), 0, count};
  memcpy((*link)->addresses, addresses, size);
  return *link;
}

struct stack *record_stack(const char *where, const void *caller, unsigned limit) {
  struct unwinding state;
  state.first = (uintptr_t)caller, state.count = 0, state.limit = limit;
  if (limit)
    _Unwind_Backtrace(add_frame, &state);
  return store_stack(where, state.addresses, state.count);
}

static int find_module(struct dl_phdr_info *module, size_t size, void *data) {
  static char program[4096];
  struct symbol *symbol = data;
  const uintptr_t offset = symbol->address - module->dlpi_addr;
  (void)size;
  for (const ElfW(Phdr) *part = module->dlpi_phdr; part < module->dlpi_phdr + module->dlpi_phnum;
       part++) {
    if (part->p_type != PT_LOAD || offset - part->p_vaddr >= part->p_memsz)
      continue;
    symbol->offset = offset;
    if (*module->dlpi_name)
      symbol->module = copy_text(module->dlpi_name, strlen(module->dlpi_name));
    else if (*program || readlink("/proc/self/exe", program, sizeof program - 1) > 0)
      symbol->module = program;
    return 1;
  }
  return 0;
}

struct symbol *symbol_at(uintptr_t address) {
  enum { BUCKETS = 256 };
  static struct symbol *table[BUCKETS];
  struct symbol **link = &table[address % BUCKETS];
  for (; *link; link = &(*link)->next)
    if ((*link)->address == address)
      return *link;
  *link = allocate(sizeof **link);
  **link = (struct symbol){0, address, address, "", 0};
  dl_iterate_phdr(find_module, *link);
  return *link;
}

/* Runs the symbolizer and returns its output, which is empty after a failure. */
static char *run_symbolizer(char **arguments) {
  static char output[1 << 16], *no_environment[1];
  const char *program = settings.symbolizer                      ? settings.symbolizer
                        : access(TRANSVER_SYMBOLIZER, X_OK) == 0 ? TRANSVER_SYMBOLIZER
                                                                 : "llvm-symbolizer";
  size_t length = 0;
  int ends[2];
  if (*program && pipe2(ends, O_CLOEXEC) == 0) {
    posix_spawn_file_actions_t actions;
    pid_t child;
    posix_spawn_file_actions_init(&actions);
    posix_spawn_file_actions_adddup2(&actions, ends[1], 1);
    posix_spawn_file_actions_addopen(&actions, 2, "/dev/null", O_WRONLY, 0);
    const int runs = posix_spawnp(&child, program, &actions, 0, arguments, no_environment) == 0;
    posix_spawn_file_actions_destroy(&actions);
    close(ends[1]);
    for (ssize_t count; (count = read(ends[0], output + length, sizeof output - 1 - length));)
      if (count > 0)
        length += count;
      else if (errno != EINTR)
        break;
    close(ends[0]);
    while (runs && waitpid(child, 0, 0) < 0 && errno == EINTR)
      ;
  }
  output[length] = 0;
  return output;
}

/* Consumes a line of the symbolizer's output. Returns a copy, or "" for an unknown name. */
static const char *take_name(char **output) {
  const char *line = strsep(output, "\n");
  return line && *line != '?' ? copy_text(line, strlen(line)) : "";
}

void symbolize(const struct stack *stack) {
  static char queries[MAX_FRAMES][1024], *arguments[MAX_FRAMES + 2] = {"llvm-symbolizer"};
  struct frame *unknown[MAX_FRAMES];
  unsigned count = 0;
  for (unsigned i = 0; i < stack->count; i++) {
    struct symbol *symbol = symbol_at(stack->addresses[i]);
    if (symbol->frames)
      continue;
    symbol->frames = allocate(sizeof(struct frame));
    *symbol->frames = (struct frame){0, "", ""};
    if (!*symbol->module)
      continue;
    snprintf(queries[count], sizeof *queries, "\"%.990s\" 0x%lx", symbol->module,
             (unsigned long)symbol->offset);
    arguments[count + 1] = queries[count];
    unknown[count++] = symbol->frames;
  }
  arguments[count + 1] = 0;
  /* Each answer has two lines per frame, and ends with an empty line. */
  char *output = count ? run_symbolizer(arguments) : 0;
  for (unsigned i = 0; i < count; i++, strsep(&output, "\n"))
    for (struct frame *frame = unknown[i];; frame = frame->caller = allocate(sizeof *frame)) {
      frame->function = take_name(&output);
      frame->location = take_name(&output);
      if (!output || *output == '\n')
        break;
    }
}

int is_generated(const struct frame *frame) {
  static const char *const prefixes[] = {"__transver", "__asan", "__interceptor_",
                                         "___interceptor_"};
  for (size_t i = 0; i < sizeof prefixes / sizeof *prefixes; i++)
    if (strncmp(frame->function, prefixes[i], strlen(prefixes[i])) == 0)
      return 1;
  return !!strstr(frame->location, "compiler-rt/");
}
