/* SPDX-License-Identifier: Apache-2.0 */
/* <pwd.h> and <grp.h>. Entries are stored in static memory, or in the caller's buffer for the `_r`
 * functions. */
#include "models.h"
#include <grp.h>
#include <pwd.h>

enum { longest = 4096 };
/* Fills CAPACITY bytes at TO with an arbitrary string, without a loop. */
static char *text(char *to, size_t capacity) {
  /* This name makes the verdict state the assumption that user and group entries are short. */
  enum { __model_short_entries };
  __model_bytes(to, capacity - 1);
  to[capacity - 1] = 0;
  return to;
}
#define STATIC_STRING()        \
  ({                           \
    static char kept[longest]; \
    text(kept, longest);       \
  })
/* A macro, because each function has an entry and strings of its own. A search that fails
 * overwrites them too, and is no error, so errno may be 0. */
#define RETURN_USER()                                                                              \
  static struct passwd entry;                                                                      \
  MAY_SET_ERRNO();                                                                                 \
  entry = (struct passwd){.pw_uid = __VERIFIER_nondet_uint(), .pw_gid = __VERIFIER_nondet_uint()}; \
  entry.pw_name = STATIC_STRING(), entry.pw_passwd = STATIC_STRING();                              \
  entry.pw_gecos = STATIC_STRING(), entry.pw_dir = STATIC_STRING();                                \
  entry.pw_shell = STATIC_STRING();                                                                \
  return __VERIFIER_nondet_bool() ? 0 : &entry
struct passwd *getpwnam(const char *name) {
  READS_STRING(name);
  RETURN_USER();
}
struct passwd *getpwuid(uid_t id) { RETURN_USER(); }
static int user_into(struct passwd *to, char *strings, size_t size, struct passwd **result) {
  *result = 0;
  MAY_SET_ERRNO();
  if (size < 5 || __VERIFIER_nondet_bool()) { /* The search leaves other entries behind. */
    __model_may_use(to, sizeof *to), __model_may_use(strings, size);
    return __model_natural();
  }
  const size_t capacity = size / 5;
  *to = (struct passwd){.pw_uid = __VERIFIER_nondet_uint(), .pw_gid = __VERIFIER_nondet_uint()};
  to->pw_name = text(strings, capacity), to->pw_passwd = text(strings + capacity, capacity),
  to->pw_gecos = text(strings + 2 * capacity, capacity);
  to->pw_dir = text(strings + 3 * capacity, capacity),
  to->pw_shell = text(strings + 4 * capacity, capacity);
  *result = to;
  return 0;
}
int getpwnam_r(const char *__restrict name, struct passwd *__restrict to, char *__restrict strings,
               size_t size, struct passwd **__restrict result) {
  return READS_STRING(name), user_into(to, strings, size, result);
}
int getpwuid_r(uid_t id, struct passwd *__restrict to, char *__restrict strings, size_t size,
               struct passwd **__restrict result) {
  return user_into(to, strings, size, result);
}

#define RETURN_GROUP()                                                           \
  static struct group entry;                                                     \
  static char *members[3];                                                       \
  MAY_SET_ERRNO();                                                               \
  HAS_SHORT_LISTS();                                                             \
  members[0] = __VERIFIER_nondet_bool() ? STATIC_STRING() : 0;                   \
  members[1] = members[0] && __VERIFIER_nondet_bool() ? STATIC_STRING() : 0;     \
  entry = (struct group){.gr_gid = __VERIFIER_nondet_uint(), .gr_mem = members}; \
  entry.gr_name = STATIC_STRING(), entry.gr_passwd = STATIC_STRING();            \
  return __VERIFIER_nondet_bool() ? 0 : &entry
struct group *getgrnam(const char *name) {
  READS_STRING(name);
  RETURN_GROUP();
}
struct group *getgrgid(gid_t id) { RETURN_GROUP(); }
int getgrouplist(const char *name, gid_t first, gid_t *to, int *size) {
  READS_STRING(name), MAY_SET_ERRNO();
  const int count = (int)__model_within(1, 65536), capacity = *size;
  *size = count;
  if (capacity > 0)
    __model_bytes(to, (size_t)(count < capacity ? count : capacity) * sizeof *to);
  return count > capacity ? -1 : count;
}
int initgroups(const char *name, gid_t first) {
  return READS_STRING(name), MAY_SET_ERRNO(), __model_status();
}
int setgroups(size_t count, const gid_t *from) {
  return __model_reads(from, count * sizeof *from), __model_status();
}
