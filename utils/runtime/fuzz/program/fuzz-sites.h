/* SPDX-License-Identifier: Apache-2.0 */
/* Lets fuzzing continue after a failure. Part of fuzz.c.
 *
 * A site identifies a failure within one executable. It is `PLACE:CALLER`, two code offsets, or a
 * word for a kind of crash. TRANSVER_KNOWN lists the sites, or just their places, that the driver
 * has seen, with a space on both sides of each. A failure there only ends the execution. */
#ifndef TRANSVER_FUZZ_SITES_H
#define TRANSVER_FUZZ_SITES_H

static const char *known_sites; /* null if fuzzing ends at the first failure */
static char site[MAX_SITE];

static int is_listed(int length) {
  char word[MAX_SITE + 2];
  snprintf(word, sizeof word, " %.*s ", length, site);
  for (const char *next = known_sites; *next; next++) {
    int same = 0; /* not strstr(), whose arguments would guide the mutator */
    while (word[same] && word[same] == next[same])
      same++;
    if (!word[same])
      return 1;
  }
  return 0;
}

/* Returns whether a failure at `site` counts. While an input is minimized, only its own does. */
static int is_new_site(void) {
#ifndef TRANSVER_AFL
  if (!known_sites)
    return 1;
  if (*shared->site)
    return strcmp(site, shared->site) == 0;
  if (is_listed(MAX_SITE) || is_listed((int)strcspn(site, ":")))
    return 0;
  if (!is_persistent)
    memcpy(shared->site, site, sizeof site);
#endif
  return 1;
}

/* Sets `site` for a call of the function whose frame is FRAME. */
static void set_call_site(void *const *frame) {
  if (!known_sites)
    return;
  void *const *outer = frame[0];
  /* The program may have overwritten its stack. */
  const char *caller = outer > frame && (char *)(outer + 2) < stack_begin ? outer[1] : site;
  const unsigned long distance = (unsigned long)(site - caller);
  snprintf(site, sizeof site, "%lx:%lx", (unsigned long)(site - (char *)frame[1]),
           distance < 1ul << 30 ? distance : 0);
}

/* Sets `site` to the first word of TEXT. */
static void set_named_site(const char *text) {
  snprintf(site, sizeof site, "%.*s", (int)strcspn(text, " :\n"), text);
}

#endif
