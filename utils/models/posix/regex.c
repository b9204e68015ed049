/* SPDX-License-Identifier: Apache-2.0 */
/* <regex.h> and <fnmatch.h>. Matching is nondeterministic; a native execution calls the real
 * functions. */
#include "models.h"
#include <fnmatch.h>
#include <limits.h>
#include <regex.h>
#include <stdlib.h>

/* A compiled pattern owns an allocation until regfree(). In a native execution, its first element
 * holds the real library's pointer. The second is null if the pattern reports no ranges. */
#define BLOCK(r) (*(void ***)(r))
REAL(regcomp)
REAL(regexec)
REAL(regerror)
REAL(regfree)
REAL(fnmatch)
static int failed(int least) { return (int)__model_within(least, 16); }
static int compile(regex_t *to) {
  __model_bytes(to, sizeof *to);
  to->re_nsub = (size_t)__model_natural();
  return failed(0);
}
int regcomp(regex_t *__restrict to, const char *__restrict pattern, int flags) {
  READS_STRING(pattern);
  void **block = malloc(2 * sizeof *block);
  const int error =
      block ? COMPUTED(regcomp, (to, pattern, flags), compile(GUESS_AT(to))) : REG_ESPACE;
  if (error)
    free(block), block = 0;
#ifdef __MODEL_RUNS
  else
    *block = BLOCK(to);
#endif
  if (block)
    block[1] = flags & REG_NOSUB ? 0 : "";
  BLOCK(to) = block;
  return error;
}
#ifdef __MODEL_RUNS
static regex_t real_pattern(const regex_t *r) {
  regex_t own = *r;
  BLOCK(&own) = BLOCK(r) ? *BLOCK(r) : 0;
  return own;
}
#define REAL_PATTERN(r) (&(regex_t[]){real_pattern(r)}[0])
#endif
/* Fails, or reports arbitrary ranges within the string. */
static int match(const char *text, size_t count, regmatch_t *to) {
  if (__VERIFIER_nondet_bool())
    return failed(1);
  long length = 0;
  while (count && text[length])
    length++;
  for (size_t i = 0; i < count; i++) {
    to[i].rm_so = (regoff_t)__model_within(i ? -1 : 0, length);
    to[i].rm_eo = to[i].rm_so < 0 ? -1 : (regoff_t)__model_within(to[i].rm_so, length);
  }
  return 0;
}
int regexec(const regex_t *__restrict with, const char *__restrict text, size_t count,
            regmatch_t *__restrict to, int flags) {
  BEYOND(flags > (REG_NOTBOL | REG_NOTEOL), matching_a_range_with_REG_STARTEND);
  return READS_STRING(text), COMPUTED(regexec, (REAL_PATTERN(with), text, count, to, flags),
                                      match(text, BLOCK(with)[1] ? count : 0, to));
}
static size_t print(char *to, size_t size) {
  if (size)
    __model_text(to, size < 256 ? size : 256);
  return (size_t)__model_within(1, 256);
}
size_t regerror(int error, const regex_t *__restrict of, char *__restrict to, size_t size) {
  BEYOND(error < 0 || error > 16, an_invalid_code_for_regerror); /* glibc aborts */
  return COMPUTED(regerror, (error, of, to, size), print(to, size));
}
void regfree(regex_t *r) {
#ifdef __MODEL_RUNS
  __model_real_regfree(REAL_PATTERN(r));
#endif
  free(BLOCK(r));
  BLOCK(r) = 0;
}
int fnmatch(const char *pattern, const char *text, int flags) {
  return READS_STRING(pattern), READS_STRING(text),
         COMPUTED(fnmatch, (pattern, text, flags), (int)__model_within(-1, FNM_NOMATCH));
}
