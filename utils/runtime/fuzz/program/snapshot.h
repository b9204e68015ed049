/* SPDX-License-Identifier: Apache-2.0 */
/* Snapshots of a program's writable memory: its variables (sections.h), the C library's variables,
 * the heap, and thread-local storage. */
#ifndef TRANSVER_SNAPSHOT_H
#define TRANSVER_SNAPSHOT_H

#include <link.h>
#include <malloc.h>
#include <stdio.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

/* Copying more than this is no faster than forking. */
enum { MAX_KEPT = 4 << 20, MAX_REGIONS = 16 };

extern char __start_transver_data[] __attribute__((weak));
extern char __stop_transver_data[] __attribute__((weak));
extern char __start_transver_bss[] __attribute__((weak));
extern char __stop_transver_bss[] __attribute__((weak));

struct memory {
  struct {
    char *at;
    size_t size;
  } regions[MAX_REGIONS];
  unsigned count;
  size_t size;
  char *copy; /* all regions, concatenated */
};

static void add_region(struct memory *m, char *begin, char *end) {
  if (!begin || end <= begin || m->count == MAX_REGIONS)
    return;
  m->regions[m->count].at = begin;
  m->regions[m->count++].size = (size_t)(end - begin);
  m->size += (size_t)(end - begin);
}

/* Adds the C library's writable segments and this thread's thread-local storage. */
static int add_variables(struct dl_phdr_info *info, size_t size, void *m) {
  (void)size;
  const int is_library = strstr(info->dlpi_name, "/libc.so") || strstr(info->dlpi_name, "/libc-");
  char *base = (char *)info->dlpi_addr, *constant = 0;
  for (unsigned i = 0; i < info->dlpi_phnum; i++)
    if (info->dlpi_phdr[i].p_type == PT_GNU_RELRO)
      constant = base + info->dlpi_phdr[i].p_vaddr + info->dlpi_phdr[i].p_memsz;
  constant = (char *)((size_t)constant & -(size_t)4096);
  for (unsigned i = 0; i < info->dlpi_phnum; i++) {
    const size_t length = info->dlpi_phdr[i].p_memsz;
    if (info->dlpi_phdr[i].p_type == PT_TLS) {
      char *begin = info->dlpi_tls_data;
      add_region(m, begin, begin ? begin + length : 0);
    } else if (is_library && info->dlpi_phdr[i].p_type == PT_LOAD &&
               info->dlpi_phdr[i].p_flags & PF_W) {
      char *begin = base + info->dlpi_phdr[i].p_vaddr;
      add_region(m, begin < constant ? constant : begin, begin + length);
    }
  }
  return 0;
}

/* Finds the current regions. Call mallopt(M_MMAP_MAX, 0) first, so that large allocations are
 * part of the heap. */
static void find_memory(struct memory *m) {
  char line[512], *heap = 0;
  unsigned long begin, end;
  m->count = 0;
  m->size = 0;
  add_region(m, __start_transver_data, __stop_transver_data);
  add_region(m, __start_transver_bss, __stop_transver_bss);
  dl_iterate_phdr(add_variables, m);
  FILE *maps = fopen("/proc/self/maps", "r");
  while (maps && fgets(line, sizeof line, maps)) {
    if (sscanf(line, "%lx-%lx rw-p", &begin, &end) != 2)
      continue;
    if (strstr(line, "[heap]"))
      heap = (char *)begin;
  }
  if (maps)
    fclose(maps);
  add_region(m, heap, sbrk(0));
}

static void *(*copy_region)(void *, const void *, size_t) = memcpy;

/* Copies the regions. Returns 0 if they are too large. */
static int copy_memory(struct memory *m) {
  if (m->size > MAX_KEPT)
    return 0;
  if (!m->copy) {
    char *capacity = mmap(0, MAX_KEPT, PROT_READ | PROT_WRITE,
                          MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
    if (capacity == MAP_FAILED)
      return 0;
    m->copy = capacity;
  }
  char *copy = m->copy;
  for (unsigned i = 0; i < m->count; copy += m->regions[i++].size)
    copy_region(copy, m->regions[i].at, m->regions[i].size);
  return 1;
}

#endif
