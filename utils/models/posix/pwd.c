/* SPDX-License-Identifier: Apache-2.0 */
/* <pwd.h>, <grp.h> and <shadow.h>. Entries are stored in static memory, or in the caller's buffer
 * for the `_r` functions. */
#include "models.h"
#include <grp.h>
#include <pwd.h>
#include <shadow.h>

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
static struct passwd *user(void) {
  static struct passwd entry;
  if (__VERIFIER_nondet_bool())
    return __model_nothing();
  entry = (struct passwd){.pw_uid = __VERIFIER_nondet_uint(), .pw_gid = __VERIFIER_nondet_uint()};
  entry.pw_name = STATIC_STRING(), entry.pw_passwd = STATIC_STRING(),
  entry.pw_gecos = STATIC_STRING(), entry.pw_dir = STATIC_STRING(),
  entry.pw_shell = STATIC_STRING();
  return &entry;
}
struct passwd *getpwnam(const char *name) { return READS_STRING(name), user(); }
struct passwd *getpwuid(uid_t id) { return user(); }
struct passwd *getpwent(void) { return user(); }
struct passwd *fgetpwent(FILE *f) { return user(); }
void setpwent(void) {}
void endpwent(void) {}
static int user_into(struct passwd *to, char *strings, size_t size, struct passwd **result) {
  *result = 0;
  if (size < 5 || __VERIFIER_nondet_bool())
    return size < 5 ? ERANGE : __model_natural();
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

static struct group *group(void) {
  static struct group entry;
  static char *members[3];
  if (__VERIFIER_nondet_bool())
    return __model_nothing();
  HAS_SHORT_LISTS();
  members[0] = __VERIFIER_nondet_bool() ? STATIC_STRING() : 0;
  members[1] = members[0] && __VERIFIER_nondet_bool() ? STATIC_STRING() : 0;
  entry = (struct group){.gr_gid = __VERIFIER_nondet_uint(), .gr_mem = members};
  entry.gr_name = STATIC_STRING(), entry.gr_passwd = STATIC_STRING();
  return &entry;
}
struct group *getgrnam(const char *name) { return READS_STRING(name), group(); }
struct group *getgrgid(gid_t id) { return group(); }
struct group *getgrent(void) { return group(); }
struct group *fgetgrent(FILE *f) { return group(); }
void setgrent(void) {}
void endgrent(void) {}
static int group_into(struct group *to, char *strings, size_t size, struct group **result) {
  *result = 0;
  /* Reserve three pointers for the member list, and one for alignment padding. */
  const size_t pointers = 4 * sizeof(char *);
  if (size < pointers + 4 || __VERIFIER_nondet_bool())
    return size < pointers + 4 ? ERANGE : __model_natural();
  HAS_SHORT_LISTS();
  const size_t rest = (size_t)strings % sizeof(char *), begin = rest ? sizeof(char *) - rest : 0;
  const size_t capacity = (size - pointers) / 4;
  char **members = (char **)(strings + begin), *at = strings + begin + 3 * sizeof(char *);
  *to = (struct group){.gr_gid = __VERIFIER_nondet_uint(), .gr_mem = members};
  to->gr_name = text(at, capacity), to->gr_passwd = text(at + capacity, capacity);
  members[0] = __VERIFIER_nondet_bool() ? text(at + 2 * capacity, capacity) : 0;
  members[1] = members[0] && __VERIFIER_nondet_bool() ? text(at + 3 * capacity, capacity) : 0;
  members[2] = 0;
  *result = to;
  return 0;
}
int getgrnam_r(const char *__restrict name, struct group *__restrict to, char *__restrict strings,
               size_t size, struct group **__restrict result) {
  return READS_STRING(name), group_into(to, strings, size, result);
}
int getgrgid_r(gid_t id, struct group *__restrict to, char *__restrict strings, size_t size,
               struct group **__restrict result) {
  return group_into(to, strings, size, result);
}
int getgrouplist(const char *name, gid_t first, gid_t *to, int *size) {
  READS_STRING(name);
  const int count = (int)__model_within(1, 65536), capacity = *size;
  *size = count;
  if (capacity > 0)
    __model_bytes(to, (size_t)(count < capacity ? count : capacity) * sizeof *to);
  return count > capacity ? -1 : count;
}
ON_PATH(initgroups, gid_t first)
STATUS(setgroups, size_t size, const gid_t *from)

static struct spwd *shadow(void) {
  static struct spwd entry;
  if (__VERIFIER_nondet_bool())
    return __model_nothing();
  __model_bytes(&entry, sizeof entry);
  entry.sp_namp = STATIC_STRING(), entry.sp_pwdp = STATIC_STRING();
  return &entry;
}
struct spwd *getspnam(const char *name) { return READS_STRING(name), shadow(); }
struct spwd *getspent(void) { return shadow(); }
struct spwd *fgetspent(FILE *f) { return shadow(); }
void setspent(void) {}
void endspent(void) {}
int getspnam_r(const char *name, struct spwd *to, char *strings, size_t size,
               struct spwd **result) {
  READS_STRING(name);
  *result = 0;
  if (size < 2 || __VERIFIER_nondet_bool())
    return size < 2 ? ERANGE : __model_natural();
  __model_bytes(to, sizeof *to);
  to->sp_namp = text(strings, size / 2), to->sp_pwdp = text(strings + size / 2, size / 2);
  *result = to;
  return 0;
}
int lckpwdf(void) { return __model_status(); }
int ulckpwdf(void) { return __model_status(); }
/* Functions that write an entry to a stream. */
#define WRITES_ENTRY(name, type, text)                                    \
  int name(const struct type *entry, FILE *f) {                           \
    return READS_STRING(entry->text), (void)*(char *)f, __model_status(); \
  }
WRITES_ENTRY(putpwent, passwd, pw_name)
WRITES_ENTRY(putgrent, group, gr_name)
WRITES_ENTRY(putspent, spwd, sp_namp)

/* The list of login shells, from <unistd.h>. */
char *getusershell(void) { return __VERIFIER_nondet_bool() ? 0 : STATIC_STRING(); }
void setusershell(void) {}
void endusershell(void) {}
