/* SPDX-License-Identifier: Apache-2.0 */
/* Logs comparisons so that the mutator can satisfy them (input-to-state correspondence, as
 * in Redqueen).
 *
 * If a program compares the input word "dep" with "deposit", substituting "deposit" probably
 * reaches new code. The driver (adapters/Fuzzers.cpp) links the functions that compare, search and
 * parse strings with --wrap. Each wrapper records the string that it saw and what would have
 * matched. The mutator (mutate.h) finds the former in the input and substitutes the latter.
 *
 * Bytes that the wrapped function may not read are read in plain loops, which no sanitizer checks.
 */
#ifndef TRANSVER_COMPARE_LOG_H
#define TRANSVER_COMPARE_LOG_H

#include <ctype.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

enum { MAX_ENTRIES = 1024, MAX_ENTRY_TEXT = 40, MAX_ENTRIES_PER_RUN = 300, RECENT_ENTRIES = 64 };
enum { INTEGER_SITES = 251 };

/* How to change the string that was seen: replace it with the text, append the text, replace it
 * with a number, or replace it with input that matches the text as a format. */
enum compare_kind { WANTS_TEXT, WANTS_MORE, WANTS_NUMBER, WANTS_FORMAT };

/* A hash table of entries; a collision overwrites the older entry. */
struct compare_log {
  /* The numbers of occupied slots and of entries that the last execution recorded. */
  unsigned count, in_run;
  unsigned short taken[MAX_ENTRIES], last[RECENT_ENTRIES];
  struct log_entry {
    unsigned char kind, is_taken, seen_size, text_size;
    char seen[MAX_ENTRY_TEXT], text[MAX_ENTRY_TEXT];
  } all[MAX_ENTRIES];
  /* The operands of the last execution's integer comparisons, by a hash of their location. */
  uint64_t integers[INTEGER_SITES][2];
};

/* Where the current execution records entries, or null. */
static struct compare_log *compare_log;

static void log_entry(enum compare_kind kind, const char *seen, size_t seen_size, const char *text,
                      size_t text_size) {
  if (!compare_log || compare_log->in_run >= MAX_ENTRIES_PER_RUN || !seen_size ||
      seen_size > MAX_ENTRY_TEXT || text_size > MAX_ENTRY_TEXT)
    return;
  uint32_t hash = kind;
  for (size_t i = 0; i < seen_size; i++)
    hash = (hash ^ (unsigned char)seen[i]) * 16777619u;
  for (size_t i = 0; i < text_size; i++)
    hash = (hash ^ (unsigned char)text[i]) * 16777619u;
  const unsigned place = (hash ^ hash >> 16) % MAX_ENTRIES;
  struct log_entry *into = &compare_log->all[place];
  compare_log->last[compare_log->in_run++ % RECENT_ENTRIES] = (unsigned short)place;
  if (!into->is_taken && compare_log->count < MAX_ENTRIES)
    compare_log->taken[compare_log->count++] = (unsigned short)place;
  *into = (struct log_entry){kind, 1, (unsigned char)seen_size, (unsigned char)text_size, "", ""};
  while (seen_size--)
    into->seen[seen_size] = seen[seen_size];
  while (text_size--)
    into->text[text_size] = text[text_size];
}

/* Records a mismatch in both directions, since either string may come from the input. */
static void differ(const char *a, size_t a_size, const char *b, size_t b_size) {
  log_entry(WANTS_TEXT, a, a_size, b, b_size);
  log_entry(WANTS_TEXT, b, b_size, a, a_size);
}
static size_t begin_of(const char *text, size_t max) {
  size_t size = 0;
  while (size < max && size <= MAX_ENTRY_TEXT && text[size])
    size++;
  return size;
}

/* Wrappers for --wrap. */
#define COMPARES(name)                                    \
  int __real_##name(const char *, const char *);          \
  int __wrap_##name(const char *a, const char *b) {       \
    const int order = __real_##name(a, b);                \
    if (order && compare_log)                             \
      differ(a, begin_of(a, ~0ul), b, begin_of(b, ~0ul)); \
    return order;                                         \
  }
#define COMPARES_PART(name, type)                                \
  int __real_##name(const type *, const type *, size_t);         \
  int __wrap_##name(const type *a, const type *b, size_t size) { \
    const int order = __real_##name(a, b, size);                 \
    if (order && compare_log)                                    \
      differ(a, begin_of(a, size), b, begin_of(b, size));        \
    return order;                                                \
  }
COMPARES(strcmp)
COMPARES(strcasecmp)
COMPARES_PART(strncmp, char)
COMPARES_PART(strncasecmp, char)
COMPARES_PART(memcmp, void)
COMPARES_PART(bcmp, void)

static void at_comparison_limit(void);

/* libFuzzer's own table mixes the operands of many executions, and the checks of the
 * instrumentation crowd out those that come from the input. */
#define TRACES(name, type)                                                                         \
  void __real___sanitizer_cov_trace_##name(type, type);                                            \
  void __wrap___sanitizer_cov_trace_##name(type a, type b) {                                       \
    if (compare_log) {                                                                             \
      uint64_t *operands =                                                                         \
          compare_log->integers[(unsigned)((char *)__builtin_return_address(0) - (char *)differ) % \
                                INTEGER_SITES];                                                    \
      operands[0] = a;                                                                             \
      operands[1] = b;                                                                             \
      if (++comparisons > max_comparisons)                                                         \
        at_comparison_limit();                                                                     \
    }                                                                                              \
    __real___sanitizer_cov_trace_##name(a, b);                                                     \
  }
TRACES(const_cmp1, uint8_t)
TRACES(const_cmp4, uint32_t)
TRACES(const_cmp8, uint64_t)
TRACES(cmp4, uint32_t)
TRACES(cmp8, uint64_t)

/* Records that OTHER should be appended to the first line of TEXT. */
static void log_missing_suffix(const char *text, const char *other, size_t size) {
  if (compare_log)
    log_entry(WANTS_MORE, text, strcspn(text, "\n"), other, size);
}

#define FINDS_LETTER(name)                                \
  char *__real_##name(const char *, int);                 \
  char *__wrap_##name(const char *text, int letter) {     \
    char *found = __real_##name(text, letter);            \
    if (!found)                                           \
      log_missing_suffix(text, &(char){(char)letter}, 1); \
    return found;                                         \
  }
#define FINDS_TEXT(name, is_text)                                                  \
  char *__real_##name(const char *, const char *);                                 \
  char *__wrap_##name(const char *text, const char *other) {                       \
    char *found = __real_##name(text, other);                                      \
    if (!found)                                                                    \
      log_missing_suffix(text, other, is_text ? begin_of(other, ~0ul) : !!*other); \
    return found;                                                                  \
  }
FINDS_LETTER(strchr)
FINDS_LETTER(strrchr)
FINDS_TEXT(strstr, 1)
FINDS_TEXT(strcasestr, 1)
FINDS_TEXT(strpbrk, 0)

/* Wrappers for tokenizers. If the string has no separator, they suggest that the mutator append
 * one. */
#define CUTS(name, parameters, arguments, text)            \
  char *__real_##name parameters;                          \
  char *__wrap_##name parameters {                         \
    if (text && !__real_strpbrk(text, separators))         \
      log_missing_suffix(text, separators, !!*separators); \
    return __real_##name arguments;                        \
  }
CUTS(strtok, (char *from, const char *separators), (from, separators), from)
CUTS(strtok_r, (char *from, const char *separators, char **rest), (from, separators, rest), from)
CUTS(strsep, (char **from, const char *separators), (from, separators), *from)

static void log_number(const char *text) {
  if (!compare_log)
    return;
  while (*text == ' ' || *text == '\t' || *text == '\n')
    text++;
  size_t size = text[0] != 0;
  while (isxdigit((unsigned char)text[size]) || text[size] == '.' || text[size] == 'x')
    size++;
  log_entry(WANTS_NUMBER, text, size, "", 0);
}
#define READS_NUMBER(name, type)         \
  type __real_##name(const char *);      \
  type __wrap_##name(const char *text) { \
    log_number(text);                    \
    return __real_##name(text);          \
  }
#define READS_NUMBER_TO(name, type)                  \
  type __real_##name(const char *, char **);         \
  type __wrap_##name(const char *text, char **end) { \
    log_number(text);                                \
    return __real_##name(text, end);                 \
  }
#define READS_NUMBER_OF(name, type)                                                            \
  type __real_##name(const char *, char **, int) __attribute__((weak)); /* libc may lack it */ \
  type __wrap_##name(const char *text, char **end, int base) {                                 \
    log_number(text);                                                                          \
    return __real_##name(text, end, base);                                                     \
  }
READS_NUMBER(atoi, int)
READS_NUMBER(atol, long)
READS_NUMBER(atoll, long long)
READS_NUMBER(atof, double)
READS_NUMBER_TO(strtod, double)
READS_NUMBER_OF(strtol, long)
READS_NUMBER_OF(strtoll, long long)
READS_NUMBER_OF(strtoul, unsigned long)
READS_NUMBER_OF(strtoull, unsigned long long)
READS_NUMBER_OF(__isoc23_strtol, long)
READS_NUMBER_OF(__isoc23_strtoll, long long)
READS_NUMBER_OF(__isoc23_strtoul, unsigned long)
READS_NUMBER_OF(__isoc23_strtoull, unsigned long long)

#define READS_FORMAT(version)                                                                \
  int scan_string_##version(const char *, const char *, va_list) __asm__(#version "vsscanf") \
      __attribute__((weak));                                                                 \
  int __wrap_##version##sscanf(const char *text, const char *format, ...) {                  \
    va_list into;                                                                            \
    va_start(into, format);                                                                  \
    if (compare_log)                                                                         \
      log_entry(WANTS_FORMAT, text, begin_of(text, ~0ul), format, begin_of(format, ~0ul));   \
    const int count = scan_string_##version(text, format, into);                             \
    va_end(into);                                                                            \
    return count;                                                                            \
  }
READS_FORMAT()
READS_FORMAT(__isoc99_)
READS_FORMAT(__isoc23_)

/* Suggests that the mutator replace TEXT with an IPv4 address, whatever the address family. */
static void log_address(const char *text) {
  if (compare_log)
    log_entry(WANTS_FORMAT, text, begin_of(text, ~0ul), "%u.%u.%u.%u", 11);
}
int __real_inet_pton(int, const char *, void *);
int __wrap_inet_pton(int family, const char *text, void *into) {
  log_address(text);
  return __real_inet_pton(family, text, into);
}
int __real_inet_aton(const char *, void *);
int __wrap_inet_aton(const char *text, void *into) {
  log_address(text);
  return __real_inet_aton(text, into);
}
char *__real_strptime(const char *, const char *, void *);
char *__wrap_strptime(const char *text, const char *format, void *into) {
  if (compare_log)
    log_entry(WANTS_FORMAT, text, begin_of(text, ~0ul), format, begin_of(format, ~0ul));
  return __real_strptime(text, format, into);
}

#endif
