/* SPDX-License-Identifier: Apache-2.0 */
/* <getopt.h>, and getopt() of <unistd.h>. Like glibc, the model permutes the arguments so that
 * options come before operands. */
#include "models.h"
#include <getopt.h>

char *optarg;
int optind = 1, opterr = 1, optopt = '?';
static int last_invalid; /* every call copies this to optopt */
static const char *rest; /* unread letters of a group such as `-abc` */

CHECKED_AT_CALL static const char *find(const char *letters, char letter) {
  for (;; letters++)
    if (*letters == letter || !*letters)
      return letters;
}

CHECKED_AT_CALL static _Bool is_option(const char *arg) { return arg[0] == '-' && arg[1]; }

/* find_option() moves the next option to index optind, and returns false if there is none. */
#if defined __MODEL_RUNS || defined __MODEL_OBSERVES_PERMUTATION
/* The operands that were skipped have the indices [first, last). */
static int first = 1, last = 1;
/* Moves the options that followed the skipped operands in front of them. */
CHECKED_AT_CALL static void exchange(char **argv) {
  for (; last < optind; first++, last++) {
    char *option = argv[last];
    for (int i = last; i > first; i--)
      argv[i] = argv[i - 1];
    argv[first] = option;
  }
}
CHECKED_AT_CALL static _Bool find_option(int count, char **argv) {
#ifdef __MODEL_OBSERVES_PERMUTATION
  /* If POSIXLY_CORRECT is set, the first operand ends the options. */
  if (optind < count && !is_option(argv[optind]) && __model_rarely())
    return 0;
#endif
  if (last > optind || first > optind)
    first = last = optind;
  if (first != last && last != optind)
    exchange(argv);
  else if (last != optind)
    first = optind;
  while (optind < count && !is_option(argv[optind]))
    optind++;
  last = optind;
  if (optind < count && argv[optind][1] == '-' && !argv[optind][2]) {
    optind++;
    if (first != last)
      exchange(argv);
    else
      first = optind;
    last = optind = count;
  }
  if (optind < count)
    return 1;
  if (first != last)
    optind = first;
  return 0;
}
#else
CHECKED_AT_CALL static void exchange(char **a, char **b) {
  char *const was = *a;
  *a = *b;
  *b = was;
}
/* Swaps any later option, and the argument after it, to index optind. The order of the other
 * arguments is irrelevant, since they are arbitrary. */
CHECKED_AT_CALL static _Bool find_option(int count, char **argv) {
  if (optind >= count || !argv[optind])
    return 0;
  if (is_option(argv[optind]))
    return 1;
  const int next = (int)__model_within(optind, count - 1);
  if (!is_option(argv[next]))
    return 0;
  exchange(&argv[optind], &argv[next]);
  if (next > optind + 1 && next + 1 < count)
    exchange(&argv[optind + 1], &argv[next + 1]);
  return 1;
}
#endif

/* Returns 0 if an option is next, -1 at the end, and 1 if an operand is returned in optarg. */
CHECKED_AT_CALL static int next_argument(int count, char **argv, const char *letters) {
  if (optind == 0)
    optind = 1;
  if (*letters != '+' && *letters != '-')
    return find_option(count, argv) ? 0 : -1;
  if (optind >= count || !argv[optind])
    return -1;
  if (is_option(argv[optind]))
    return 0;
  if (*letters == '+')
    return -1;
  optarg = argv[optind++];
  return 1;
}

CHECKED_AT_CALL static int one_letter(int count, char *const *argv, const char *letters) {
  if (!rest || !*rest) {
    if (argv[optind][1] == '-' && !argv[optind][2]) {
      optind++;
      return -1;
    }
    rest = argv[optind] + 1;
  }
  const char letter = *rest++, *found = letter == ':' ? "" : find(letters, letter);
  last_invalid = optopt = *found ? optopt : letter;
  if (*found && found[1] == ':') {
    if (*rest || found[2] == ':') {
      optarg = *rest ? (char *)rest : 0;
    } else if (++optind < count) {
      optarg = argv[optind];
    } else {
      rest = 0;
      last_invalid = optopt = letter;
      return *letters == ':' ? ':' : '?';
    }
    rest = 0;
  }
  if (!rest || !*rest) {
    rest = 0;
    optind++;
  }
  return *found ? letter : '?';
}

/* Returns 2 if ARG, up to any `=`, equals NAME, 1 if it is a prefix of NAME, and otherwise 0. */
CHECKED_AT_CALL static int match_quality(const char *arg, const char *name) {
  while (*arg && *arg != '=')
    if (*arg++ != *name++)
      return 0;
  return *name ? 1 : 2;
}
/* Returns the index of the option that ARG names or uniquely abbreviates, or -1. */
CHECKED_AT_CALL static int option_of(const char *arg, const struct option *names) {
  int first = -1;
  _Bool are_several = 0;
  for (int i = 0; names[i].name; i++) {
    const int like = match_quality(arg, names[i].name);
    if (like == 2)
      return i;
    if (like && first < 0)
      first = i;
    else if (like)
      are_several |= names[i].has_arg != names[first].has_arg ||
                     names[i].flag != names[first].flag || names[i].val != names[first].val;
  }
  return are_several ? -1 : first;
}

CHECKED_AT_CALL static int any(int count, char *const *argv, const char *letters,
                               const struct option *names, int *which) {
  optarg = 0;
  optopt = last_invalid;
  if (optind == 0)
    rest = 0;
  const int found = rest && *rest ? 0 : next_argument(count, (char **)argv, letters);
  if (found)
    return found;
  if (*letters == '+' || *letters == '-')
    letters++;
  if ((rest && *rest) || !names || argv[optind][1] != '-' || !argv[optind][2])
    return one_letter(count, argv, letters);
  const char *arg = argv[optind++] + 2;
  const int i = option_of(arg, names);
  last_invalid = optopt = i < 0 ? 0 : optopt;
  if (i < 0)
    return '?';
  while (*arg && *arg != '=')
    arg++;
  if (*arg ? names[i].has_arg == no_argument
           : names[i].has_arg == required_argument && optind >= count) {
    last_invalid = optopt = names[i].val;
    return !*arg && *letters == ':' ? ':' : '?';
  }
  if (*arg)
    optarg = (char *)arg + 1;
  else if (names[i].has_arg == required_argument)
    optarg = argv[optind++];
  if (which)
    *which = i;
  if (!names[i].flag)
    return names[i].val;
  *names[i].flag = names[i].val;
  return 0;
}

int getopt(int count, char *const *argv, const char *letters) {
  return (void)*letters, (void)argv[count], any(count, argv, letters, 0, 0);
}
int getopt_long(int count, char *const *argv, const char *letters, const struct option *names,
                int *which) {
  return (void)*letters, (void)argv[count], any(count, argv, letters, names, which);
}
int getopt_long_only(int count, char *const *argv, const char *letters, const struct option *names,
                     int *which) {
  BEYOND(count > 1, long_options_with_one_dash);
  return (void)*letters, (void)argv[count], any(count, argv, letters, names, which);
}
