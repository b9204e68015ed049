/* SPDX-License-Identifier: Apache-2.0 */
/* <ftw.h>. The callback receives arbitrary files until it returns a nonzero value. */
#include "models.h"
#include <ftw.h>

static char name[4096];
static struct stat status;
/* Havocs `name` (nonempty) and `status`, and returns the length of the name. */
static long find_file(void) {
  BEYOND(1, the_lifetime_of_the_names_that_ftw_passes);
  const long length = __model_within(1, sizeof name - 1);
  __model_bytes(name, (size_t)length);
  name[length] = 0;
  if (!name[0])
    name[0] = '/';
  __model_bytes(&status, sizeof status);
  if (status.st_size < 0)
    status.st_size = 0;
  long end = 0;
  while (name[end])
    end++;
  return end;
}
int ftw(const char *path, int (*call)(const char *, const struct stat *, int), int max) {
  READS_STRING(path);
  while (__VERIFIER_nondet_bool()) {
    find_file();
    const int result = call(name, &status, (int)__model_within(FTW_F, FTW_NS));
    if (result)
      return result;
  }
  return __model_status();
}
#ifdef __USE_XOPEN_EXTENDED
int nftw(const char *path, int (*call)(const char *, const struct stat *, int, struct FTW *),
         int max, int flags) {
  READS_STRING(path);
  while (__VERIFIER_nondet_bool()) {
    const long end = find_file();
    struct FTW at = {.base = (int)__model_within(0, end - 1),
                     .level = (int)__model_within(0, 2048)};
    const int result = call(name, &status, (int)__model_within(FTW_F, FTW_SLN), &at);
    if (result)
      return result;
  }
  return __model_status();
}
#endif
