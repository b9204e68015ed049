/* SPDX-License-Identifier: Apache-2.0 */
/* Runs a nondeterministic automaton by an on-the-fly subset construction.
 *
 * A configuration is a state with values for the variables. At each operation (a step), the
 * instrumented code runs its transitions in a loop (plugin/weave/write/Monitor.h). Each iteration
 * (a run) gets a configuration in the ghost variables, and a sequence of choices. The results form
 * the next set. An automaton that chooses one object thus has a configuration for each object.
 *
 * To make the cost of a step independent of the number of objects, configurations that differ only
 * in one variable, the key, form a group, and one member runs for all. The code announces each
 * value that it compares the key with, and the member with that key leaves the group to run on its
 * own. The other members would have taken the same path, so they share the result. Any other use
 * of the key, a choice or a failure restricts the result to the member that ran. */
#include "reports.h"
#include "standard-error.h"
#include <stdarg.h>
#include <string.h>

enum { MAX_VARIABLES = 64, MAX_GROUPS = 1 << 14, MAX_CHOICES = 64 };

/* The roles of ghost variables. A common variable has the same value in all configurations. */
enum { KEY = 'k', DEPENDENT = 'd', COMMON = 'c' };

struct member {
  struct member *next, **link; /* the list of its group */
  struct member *next_in_bucket;
  struct group *group;
  unsigned long key; /* complemented, so that leak detectors do not take it for a pointer */
  struct stack *origin, *change;
};

struct group {
  struct group *next, *next_in_bucket, **bucket;
  struct member *members;
  size_t count;
  unsigned char values[]; /* of the dependent variables */
};

struct configurations {
  struct group *groups;
  unsigned long initial_key;
  unsigned char *initial_values;
  uint64_t layout; /* a hash of the roles and sizes of the variables */
  unsigned char common[]; /* the common variables at the start of the step */
};

static struct {
  struct configurations *set; /* its groups are the results so far */
  struct group *pending; /* the groups that have not run */
  struct group *group; /* the group that runs, represented by its first member */
  size_t result_count;
  struct variable {
    int role;
    void *address;
    size_t size;
  } variables[MAX_VARIABLES], key;
  unsigned variable_count;
  size_t values_size;
  char choices[MAX_CHOICES];
  unsigned choices_made, choices_fixed;
  int is_individual, is_discarded, saved_errno;
  struct violation violation;
  struct finding *general; /* a finding that does not concern a chosen object */
} step;
static __thread volatile sig_atomic_t is_in_step;

/* All members, hashed by group and key. */
static struct member **member_table;
static size_t member_buckets, member_count;

static struct member **find_member(const struct group *group, unsigned long key) {
  struct member **link = &member_table[mix(mix(0, (uintptr_t)group), key) & (member_buckets - 1)];
  while (*link && ((*link)->group != group || (*link)->key != key))
    link = &(*link)->next_in_bucket;
  return link;
}

static void grow_member_table(void) {
  struct member **old = member_table;
  const size_t count = member_buckets;
  member_buckets = count ? 2 * count : 256;
  member_table = allocate(member_buckets * sizeof *old);
  for (size_t i = 0; i < count; i++)
    for (struct member *member; (member = old[i]);) {
      old[i] = member->next_in_bucket;
      member->next_in_bucket = 0;
      *find_member(member->group, member->key) = member;
    }
  if (old)
    release(old, count * sizeof *old);
}

/* Adds MEMBER to GROUP, or frees it if the group has its key. */
static void add_member(struct group *group, struct member *member) {
  if (member_count == member_buckets)
    grow_member_table();
  struct member **place = find_member(group, member->key);
  if (*place) {
    release(member, sizeof *member);
    return;
  }
  *place = member;
  member->next_in_bucket = 0;
  member->group = group;
  if ((member->next = group->members))
    member->next->link = &member->next;
  *(member->link = &group->members) = member;
  group->count++, member_count++;
}

static struct member *take_member(struct member *member) {
  *find_member(member->group, member->key) = member->next_in_bucket;
  if ((*member->link = member->next))
    member->next->link = member->link;
  member->group->count--, member_count--;
  return member;
}

static struct group *new_group(struct member *member) {
  struct group *group = allocate(sizeof *group + step.values_size);
  add_member(group, member);
  return group;
}
static void release_group(struct group *group) { release(group, sizeof *group + step.values_size); }

/* Copy the variables with ROLE to and from BYTES. */
static void save_variables(int role, unsigned char *bytes) {
  for (struct variable *v = step.variables; v < step.variables + step.variable_count; v++)
    if (v->role == role)
      memcpy(bytes, v->address, v->size), bytes += v->size;
}
static void load_variables(int role, const unsigned char *bytes) {
  for (struct variable *v = step.variables; v < step.variables + step.variable_count; v++)
    if (v->role == role)
      memcpy(v->address, bytes, v->size), bytes += v->size;
}

/* Returns the part of WORD that has the width of the key. */
static void *low_bytes(unsigned long *word) {
  return (char *)word + (__BYTE_ORDER__ == __ORDER_BIG_ENDIAN__ ? sizeof *word - step.key.size : 0);
}
static unsigned long key_at(const void *address) {
  unsigned long value = 0;
  memcpy(low_bytes(&value), address, step.key.size);
  return ~value;
}
static void load_key(unsigned long key) {
  key = ~key;
  memcpy(step.key.address, low_bytes(&key), step.key.size);
}

/* Adds GROUP to the results. Of two groups with equal values, the smaller joins the larger and
 * remains in the list, empty, until the step ends. */
static void add_result(struct group *group) {
  enum { BUCKETS = 1 << 12 };
  static struct group *table[BUCKETS];
  uint64_t hash = 0;
  for (size_t i = 0; i < step.values_size; i++)
    hash = mix(hash, group->values[i]);
  struct group **link = group->bucket = &table[hash % BUCKETS];
  while (*link && memcmp((*link)->values, group->values, step.values_size) != 0)
    link = &(*link)->next_in_bucket;
  struct group *equal = *link;
  if (equal && equal->count >= group->count) {
    while (group->members)
      add_member(equal, take_member(group->members));
    release_group(group);
    return;
  }
  while (equal && equal->members)
    add_member(group, take_member(equal->members));
  step.result_count += !equal;
  group->next_in_bucket = equal ? equal->next_in_bucket : 0;
  *link = group;
  group->next = step.set->groups;
  step.set->groups = group;
}

/* Returns a group of one, with the configuration in the ghost variables. */
static struct group *save_configuration(void) {
  struct member *member = allocate(sizeof *member);
  member->key = key_at(step.key.address);
  struct group *group = new_group(member);
  save_variables(DEPENDENT, group->values);
  return group;
}

static void add_individual_result(void) {
  struct group *group = save_configuration();
  struct member *old = step.group->members, *member = group->members;
  const int has_new_key = member->key != old->key;
  const int has_changed =
      has_new_key || memcmp(group->values, step.group->values, step.values_size) != 0;
  const int has_object = member->key != step.set->initial_key ||
                         memcmp(group->values, step.set->initial_values, step.values_size) != 0;
  if (has_object && (has_new_key || (has_changed && step.choices_made))) {
    member->origin =
        record_stack(step.violation.where, step.violation.caller, settings.origin_frames);
  } else if (has_object && old->origin) {
    member->origin = old->origin;
    member->change = has_changed ? record_stack(step.violation.where, 0, 0) : old->change;
  }
  add_result(group);
}

static void warn_untracked(const char *where, const char *reason) {
  char line[1024];
  snprintf(line, sizeof line, "transver: warning: objects are no longer tracked: %s, at %s", reason,
           where);
  print_warning(line);
}

/* Violations are reported last, because the program's reach_error() may not return. */
static void end_step(void) {
  for (struct group **link = &step.set->groups, *group; (group = *link);) {
    *group->bucket = 0;
    if (group->members)
      link = &group->next;
    else
      *link = group->next, release_group(group);
  }
  const int is_too_large = step.result_count > MAX_GROUPS, error = step.saved_errno;
  if (is_too_large)
    step.set->groups = 0;
  load_key(step.set->initial_key);
  const struct violation violation = step.violation;
  for (struct finding *finding = violation.findings; finding; finding = finding->next)
    if (finding->origin) {
      finding->origin->finding = 0;
      if (step.general && step.general->message == finding->message)
        finding->count = 0;
    }
  unlock();
  is_in_step = 0;
  if (is_too_large)
    warn_untracked(violation.where, "the automaton has too many configurations");
  if (violation.findings && !is_abandoned) {
    raise_violation(violation);
    lock();
    for (struct finding *finding = violation.findings, *next; finding; finding = next)
      next = finding->next, release(finding, sizeof *finding);
    unlock();
  }
  errno = error;
}

/* Loads the next configuration. Returns 0 and ends the step if there is none. */
static int start_run(void) {
  if (!step.group && (step.group = step.pending))
    step.pending = step.group->next;
  if (!step.group) {
    end_step();
    return 0;
  }
  load_variables(COMMON, step.set->common);
  load_variables(DEPENDENT, step.group->values);
  load_key(step.group->members->key);
  step.choices_made = step.is_individual = step.is_discarded = 0;
  return 1;
}

/* Begins a step of the automaton whose configurations are *SET. The role, address and size of each
 * ghost variable follow, and then 0. Returns whether there is a first run. */
API int __transver_step_begin(void **set, const char *where, ...) {
  if (is_in_step && !is_abandoned) {
    is_abandoned = 1;
    warn_untracked(where, "a signal handler interrupted the monitor");
  }
  if (!runtime.is_read)
    lock(), read_options(), unlock();
  is_in_step = 1;
  lock();
  if (is_abandoned) {
    unlock();
    return 0;
  }
  step.saved_errno = errno;
  step.violation = (struct violation){.where = where};
  step.general = 0;
  step.key = (struct variable){KEY, &step, 0};
  step.variable_count = step.values_size = step.result_count = 0;
  size_t common_size = 0;
  uint64_t layout = 0;
  va_list arguments;
  va_start(arguments, where);
  for (struct variable v; (v.role = va_arg(arguments, int));) {
    v.address = va_arg(arguments, void *);
    v.size = va_arg(arguments, size_t);
    if (v.role == KEY && v.size <= sizeof(unsigned long))
      step.key = v;
    else if (v.role == COMMON)
      common_size += v.size;
    else
      v.role = DEPENDENT, step.values_size += v.size;
    step.variables[step.variable_count++] = v;
    layout = mix(layout, v.size << 8 | v.role);
  }
  va_end(arguments);
  if (!(step.set = *set)) {
    *set = step.set = allocate(sizeof *step.set + common_size);
    step.set->groups = save_configuration();
    step.set->initial_key = key_at(step.key.address);
    save_variables(DEPENDENT, step.set->initial_values = allocate(step.values_size + 1));
    step.set->layout = layout;
  }
  if (step.set->layout != layout) {
    is_abandoned = 1;
    unlock();
    warn_untracked(where, "the units have different versions of the automaton");
    return 0;
  }
  save_variables(COMMON, step.set->common);
  step.pending = step.set->groups;
  step.set->groups = 0;
  return start_run();
}

/* Ends a run. Returns whether there is another. */
API int __transver_step_next(void) {
  struct group *group = step.group;
  step.violation.caller = __builtin_return_address(0);
  if (!step.is_individual) {
    save_variables(DEPENDENT, group->values);
    add_result(group);
    step.group = 0;
    return start_run();
  }
  if (!step.is_discarded)
    add_individual_result();
  /* Backtrack to the last choice that was false. */
  step.choices_fixed = step.choices_made;
  while (step.choices_fixed && step.choices[step.choices_fixed - 1])
    step.choices_fixed--;
  if (step.choices_fixed)
    step.choices[step.choices_fixed - 1] = 1;
  else
    release(take_member(group->members), sizeof(struct member));
  if (!group->members)
    release_group(group), step.group = 0;
  return start_run();
}

API int __transver_step_choose(void) {
  step.is_individual = 1;
  if (step.choices_made == MAX_CHOICES) {
    step.result_count += MAX_GROUPS;
    return 0;
  }
  if (step.choices_made >= step.choices_fixed)
    step.choices[step.choices_made] = 0;
  return step.choices[step.choices_made++];
}

/* Discards the result of this run. */
API int __transver_step_discard(void) { return step.is_individual = step.is_discarded = 1; }

API void __transver_step_uses_key(void) { step.is_individual = 1; }

API void __transver_step_compares_key(unsigned long value) {
  struct member *member =
      step.is_individual ? 0 : *find_member(step.group, key_at(low_bytes(&value)));
  if (member == step.group->members) {
    step.is_individual = 1;
  } else if (member) {
    struct group *group = new_group(take_member(member));
    memcpy(group->values, step.group->values, step.values_size);
    group->next = step.pending;
    step.pending = group;
  }
}

/* Records that a check has failed in this run. Returns whether to skip the remaining actions,
 * which may rely on the check, because the program is about to halt. */
API int __transver_step_fails(const char *where, const char *message, const char *key) {
  const struct member *member = step.group->members;
  struct finding **known = member->origin ? &member->origin->finding : &step.general;
  (void)where;
  step.is_individual = 1;
  if (!*known || (*known)->message != message) {
    *known = allocate(sizeof **known);
    **known =
        (struct finding){step.violation.findings, message, key, member->origin, member->change, 1};
    step.violation.findings = *known;
  } else if (member->origin && !step.choices_fixed) {
    ++(*known)->count;
  }
  return !runtime.continues && !has_suppressions();
}
