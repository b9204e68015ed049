/* SPDX-License-Identifier: Apache-2.0 */
#include "reset.h"
#include <dlfcn.h>
#include <link.h>
#include <malloc.h>
#include <stdint.h>
#include <stdio_ext.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <unistd.h>

/* Restoring more than this is no faster than forking. */
enum { MAX_COPIED = 4 << 20, MAX_PAGED = 64 << 20 };
enum { MAX_REGIONS = 16, MIN_PAGES = 32, RELEASE_PERIOD = 128 };

extern __attribute__((weak)) char __start_transver_data[], __stop_transver_data[],
    __start_transver_bss[], __stop_transver_bss[];
const struct tv_section tv_sections[2] = {{__start_transver_data, __stop_transver_data},
                                          {__start_transver_bss, __stop_transver_bss}};

static enum tv_reset_scope scope;
static int null_device;
static char *heap_end;
static FILE **open_streams; /* The GNU C library's list, the latest first. */

/* MemorySanitizer's memcpy() also restores which bytes are initialized. */
static void *(*copy)(void *, const void *, size_t) = memcpy;

/*--- Memory ---*/

/* The memory that is restored as a whole. */
static struct region {
  char *begin;
  size_t size;
} regions[MAX_REGIONS], *regions_end = regions;
static char *initial; /* All regions, concatenated. */
static size_t initial_size;

/* The whole pages of transver_bss, if there are many. */
static struct {
  char *begin, *initial;
  size_t size, count;
  unsigned char *is_resident, *is_zero;
} pages;

static void add_region(char *begin, char *end) {
  if (!begin || end <= begin || regions_end == regions + MAX_REGIONS)
    return;
  *regions_end++ = (struct region){begin, end - begin};
  initial_size += end - begin;
}

static void add_sections(void) {
  const struct tv_section zeroed = tv_sections[1];
  pages.size = sysconf(_SC_PAGESIZE);
  pages.begin = zeroed.begin;
  if ((size_t)(zeroed.end - zeroed.begin) >= MIN_PAGES * pages.size) {
    pages.begin += -(uintptr_t)pages.begin % pages.size;
    pages.count = (zeroed.end - pages.begin) / pages.size;
  }
  add_region(tv_sections[0].begin, tv_sections[0].end);
  add_region(zeroed.begin, pages.begin);
  add_region(pages.begin + pages.count * pages.size, zeroed.end);
}

/* Adds the C library's writable segments and this thread's thread-local storage. */
static int add_segments(struct dl_phdr_info *info, size_t size, void *unused) {
  (void)size, (void)unused;
  const int is_library = strstr(info->dlpi_name, "/libc.so") || strstr(info->dlpi_name, "/libc-");
  char *base = (char *)info->dlpi_addr, *constant = NULL;
  for (unsigned i = 0; i < info->dlpi_phnum; i++)
    if (info->dlpi_phdr[i].p_type == PT_GNU_RELRO)
      constant = base + info->dlpi_phdr[i].p_vaddr + info->dlpi_phdr[i].p_memsz;
  constant = (char *)((uintptr_t)constant & -pages.size);
  for (unsigned i = 0; i < info->dlpi_phnum; i++) {
    const ElfW(Phdr) *segment = &info->dlpi_phdr[i];
    if (segment->p_type == PT_TLS && info->dlpi_tls_data) {
      add_region(info->dlpi_tls_data, (char *)info->dlpi_tls_data + segment->p_memsz);
    } else if (is_library && segment->p_type == PT_LOAD && segment->p_flags & PF_W) {
      char *begin = base + segment->p_vaddr;
      add_region(begin < constant ? constant : begin, begin + segment->p_memsz);
    }
  }
  return 0;
}

static void add_heap(void) {
  char line[512];
  unsigned long heap = 0;
  mallopt(M_MMAP_MAX, 0); /* Large blocks must be part of the heap too. */
  free(calloc(1, 1)); /* The heap must exist. */
  FILE *maps = fopen("/proc/self/maps", "r");
  while (maps && fgets(line, sizeof line, maps))
    if (strstr(line, "[heap]"))
      sscanf(line, "%lx", &heap);
  if (maps)
    fclose(maps);
  add_region((char *)heap, heap_end = sbrk(0));
}

static int is_zero(const char *page) {
  uintptr_t bits = 0;
  for (size_t i = 0; i < pages.size / sizeof bits; i++)
    bits |= ((const uintptr_t *)page)[i];
  return !bits;
}

static void restore_page(size_t page) {
  copy(pages.begin + page * pages.size, pages.initial + page * pages.size, pages.size);
}

/* Leaves only the pages resident that are not initially zero. */
static void release_pages(void) {
  if (madvise(pages.begin, pages.count * pages.size, MADV_DONTNEED))
    return;
  for (size_t page = 0; page < pages.count; page++)
    if (!pages.is_zero[page])
      restore_page(page);
}

/* Returns 0 if there is no memory for the copy. */
static int save_memory(void) {
  pages.initial = mmap(NULL, pages.count * (pages.size + 2) + initial_size + 1,
                       PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
  if (pages.initial == MAP_FAILED)
    return 0;
  char *next = initial = pages.initial + pages.count * pages.size;
  for (const struct region *r = regions; r < regions_end; next += r++->size)
    copy(next, r->begin, r->size);
  pages.is_resident = (unsigned char *)next;
  pages.is_zero = pages.is_resident + pages.count;
  for (size_t page = 0; page < pages.count; page++)
    if (!(pages.is_zero[page] = is_zero(pages.begin + page * pages.size)))
      copy(pages.initial + page * pages.size, pages.begin + page * pages.size, pages.size);
  release_pages();
  return 1;
}

static void restore_pages(void) {
  static unsigned calls;
  if (mincore(pages.begin, pages.count * pages.size, pages.is_resident))
    memset(pages.is_resident, 1, pages.count);
  for (size_t page = 0; page < pages.count; page++)
    if (pages.is_resident[page] & 1)
      restore_page(page);
  /* Releasing the pages each time would cost more in page faults than it saves. It also resets a
   * page that was swapped out during an execution. */
  if (++calls % RELEASE_PERIOD == 0)
    release_pages();
}

static void restore_memory(void) {
  if (pages.count)
    restore_pages();
  const char *next = initial;
  for (const struct region *r = regions; r < regions_end; next += r++->size)
    copy(r->begin, next, r->size);
  if (heap_end)
    (void)!brk(heap_end);
}

/*--- Files ---*/

FILE *tv_latest_stream(void) { return *open_streams; }

static void close_streams(FILE *latest, FILE *own) {
  for (FILE *file = *open_streams, *next; file && file != latest; file = next) {
    next = file->_chain;
    if (file == stdin || file == stdout || file == stderr || file == own ||
        (unsigned)fileno(file) <= (unsigned)null_device)
      continue;
    __fsetlocking(file, FSETLOCKING_BYCALLER);
    __fpurge(file);
    fclose(file);
  }
}

static void reset_standard_io(void) {
  dup2(null_device, STDOUT_FILENO);
  __fpurge(stdin);
  clearerr(stdin);
  clearerr(stdout);
  /* This also makes getopt() forget a pointer into the old arguments. */
  optind = 0;
  getopt(1, (char *[]){"", NULL}, "");
}

/*--- The whole state ---*/

__attribute__((weak)) void __asan_init(void);

int tv_save_state(enum tv_reset_scope wanted_scope, int null_descriptor) {
  scope = wanted_scope;
  null_device = null_descriptor;
  /* AddressSanitizer's memcpy() rejects the red zones between variables. */
  if (__asan_init && !(copy = (void *(*)(void *, const void *, size_t))dlsym(RTLD_NEXT, "memmove")))
    return 0;
  add_sections();
  if (scope == TV_RESET_C_LIBRARY) {
    dl_iterate_phdr(add_segments, NULL);
    add_heap();
    return initial_size <= MAX_COPIED && pages.count * pages.size <= MAX_PAGED && save_memory();
  }
  open_streams = dlsym(RTLD_NEXT, "_IO_list_all");
  /* A timeout may abandon printf() while it takes or releases the stream's lock. */
  for (FILE *file = *open_streams; file; file = file->_chain)
    __fsetlocking(file, FSETLOCKING_BYCALLER);
  return save_memory();
}

void tv_restore_state(FILE *latest, FILE *own) {
  if (scope != TV_RESET_C_LIBRARY)
    close_streams(latest, own);
#ifdef SYS_close_range
  syscall(SYS_close_range, (own ? fileno(own) : null_device) + 1, ~0u, 0);
#endif
  if (scope == TV_RESET_STANDARD_IO)
    reset_standard_io();
  restore_memory();
}
