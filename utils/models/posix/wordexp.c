/* SPDX-License-Identifier: Apache-2.0 */
/* <wordexp.h>. The caller must release the words with wordfree(). */
#include "models.h"
#include <stdlib.h>
#include <wordexp.h>

int wordexp(const char *__restrict text, wordexp_t *__restrict to, int flags) {
  BEYOND(1, the_number_and_size_of_expanded_words);
  READS_STRING(text);
  if (!(flags & WRDE_APPEND)) {
    to->we_wordc = 0;
    to->we_wordv = 0;
    to->we_offs = flags & WRDE_DOOFFS ? to->we_offs : 0;
  }
  if (__VERIFIER_nondet_bool())
    return (int)__model_within(WRDE_NOSPACE, WRDE_SYNTAX);
  do {
    char **all = realloc(to->we_wordv, (to->we_offs + to->we_wordc + 2) * sizeof *all),
         *word = malloc(4096);
    if (all)
      to->we_wordv = all;
    if (!all || !word) {
      free(word);
      return WRDE_NOSPACE;
    }
    for (size_t i = 0; to->we_wordc == 0 && i < to->we_offs; i++)
      all[i] = 0;
    __model_text(word, 4096);
    all[to->we_offs + to->we_wordc++] = word;
    all[to->we_offs + to->we_wordc] = 0;
  } while (__VERIFIER_nondet_bool());
  return 0;
}
void wordfree(wordexp_t *w) {
  for (size_t i = 0; i < w->we_wordc; i++)
    free(w->we_wordv[w->we_offs + i]);
  free(w->we_wordv);
  w->we_wordv = 0;
}
