/* <getopt.h>, and getopt() of <unistd.h>. Like glibc, the model permutes the arguments so that
 * options come before operands. */
#include "models.h"
#include <getopt.h>

char *optarg;
int optind = 1, opterr = 1, optopt;
static const char *rest; /* unread letters of a group such as `-abc` */

JUDGED_BY_CALL static const char *find(const char *letters, char letter) {
  for (;; letters++)
    if (*letters == letter || !*letters)
      return letters;
}

JUDGED_BY_CALL static _Bool is_option(const char *word) { return word[0] == '-' && word[1]; }

/* find_option() moves the next option to index optind, and returns false if there is none. */
#ifdef __WORLD_RUNS
/* The operands that were skipped have the indices [first, behind). */
static int first = 1, behind = 1;
/* Moves the options that followed the skipped operands in front of them. */
JUDGED_BY_CALL static void exchange(char **words) {
  for (; behind < optind; first++, behind++) {
    char *option = words[behind];
    for (int i = behind; i > first; i--)
      words[i] = words[i - 1];
    words[first] = option;
  }
}
JUDGED_BY_CALL static _Bool find_option(int count, char **words) {
  if (behind > optind || first > optind)
    first = behind = optind;
  if (first != behind && behind != optind)
    exchange(words);
  else if (behind != optind)
    first = optind;
  while (optind < count && !is_option(words[optind]))
    optind++;
  behind = optind;
  if (optind < count && words[optind][1] == '-' && !words[optind][2]) {
    optind++;
    if (first != behind)
      exchange(words);
    else
      first = optind;
    behind = optind = count;
  }
  if (optind < count)
    return 1;
  if (first != behind)
    optind = first;
  return 0;
}
#else
JUDGED_BY_CALL static void exchange(char **a, char **b) {
  char *const was = *a;
  *a = *b;
  *b = was;
}
/* Swaps any later option, and the argument after it, to index optind. The order of the other
 * arguments is irrelevant, since they are arbitrary. */
JUDGED_BY_CALL static _Bool find_option(int count, char **words) {
  if (optind >= count || !words[optind])
    return 0;
  if (is_option(words[optind]))
    return 1;
  const int next = (int)__world_within(optind, count - 1);
  if (!is_option(words[next]))
    return 0;
  exchange(&words[optind], &words[next]);
  if (next > optind + 1 && next + 1 < count)
    exchange(&words[optind + 1], &words[next + 1]);
  return 1;
}
#endif

/* Returns 0 if an option is next, -1 at the end, and 1 if an operand is returned in optarg. */
JUDGED_BY_CALL static int next_word(int count, char **words, const char *letters) {
  if (optind == 0)
    optind = 1;
  if (*letters != '+' && *letters != '-')
    return find_option(count, words) ? 0 : -1;
  if (optind >= count || !words[optind])
    return -1;
  if (is_option(words[optind]))
    return 0;
  if (*letters == '+')
    return -1;
  optarg = words[optind++];
  return 1;
}

JUDGED_BY_CALL static int one_letter(int count, char *const *words, const char *letters) {
  if (!rest || !*rest) {
    if (words[optind][1] == '-' && !words[optind][2]) {
      optind++;
      return -1;
    }
    rest = words[optind] + 1;
  }
  const char letter = *rest++, *found = letter == ':' ? "" : find(letters, letter);
  optopt = letter;
  optarg = 0;
  if (*found && found[1] == ':') {
    if (*rest || found[2] == ':') {
      optarg = *rest ? (char *)rest : 0;
    } else if (++optind < count) {
      optarg = words[optind];
    } else {
      rest = 0;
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

/* Returns 2 if WORD, up to any `=`, equals NAME, 1 if it is a prefix of NAME, and otherwise 0. */
JUDGED_BY_CALL static int likeness(const char *word, const char *name) {
  while (*word && *word != '=')
    if (*word++ != *name++)
      return 0;
  return *name ? 1 : 2;
}
/* Returns the index of the option that WORD names or uniquely abbreviates, or -1. */
JUDGED_BY_CALL static int option_of(const char *word, const struct option *names) {
  int first = -1;
  _Bool are_several = 0;
  for (int i = 0; names[i].name; i++) {
    const int like = likeness(word, names[i].name);
    if (like == 2)
      return i;
    if (like && first < 0)
      first = i;
    else if (like)
      are_several |= names[i].has_arg != names[first].has_arg || names[i].flag != names[first].flag || names[i].val != names[first].val;
  }
  return are_several ? -1 : first;
}

JUDGED_BY_CALL static int any(int count, char *const *words, const char *letters, const struct option *names, int *which) {
  const int found = rest && *rest ? 0 : next_word(count, (char **)words, letters);
  if (found)
    return found;
  if (*letters == '+' || *letters == '-')
    letters++;
  if ((rest && *rest) || !names || words[optind][1] != '-' || !words[optind][2])
    return one_letter(count, words, letters);
  const char *word = words[optind++] + 2;
  optarg = 0;
  const int i = option_of(word, names);
  optopt = i < 0 ? 0 : optopt;
  if (i < 0)
    return '?';
  while (*word && *word != '=')
    word++;
  if (*word ? names[i].has_arg == no_argument : names[i].has_arg == required_argument && optind >= count) {
    optopt = names[i].val;
    return !*word && *letters == ':' ? ':' : '?';
  }
  if (*word)
    optarg = (char *)word + 1;
  else if (names[i].has_arg == required_argument)
    optarg = words[optind++];
  if (which)
    *which = i;
  if (!names[i].flag)
    return names[i].val;
  *names[i].flag = names[i].val;
  return 0;
}

int getopt(int count, char *const *words, const char *letters) {
  return (void)*letters, (void)words[count], any(count, words, letters, 0, 0);
}
int getopt_long(int count, char *const *words, const char *letters, const struct option *names, int *which) {
  return (void)*letters, (void)words[count], any(count, words, letters, names, which);
}
int getopt_long_only(int count, char *const *words, const char *letters, const struct option *names, int *which) {
  BEYOND(count > 1, long_options_with_one_dash);
  return (void)*letters, (void)words[count], any(count, words, letters, names, which);
}
