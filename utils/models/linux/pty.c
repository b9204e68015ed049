/* SPDX-License-Identifier: Apache-2.0 */
/* Pseudo-terminals of <pty.h> and <utmp.h>. */
#include "models.h"
#include <pty.h>
#include <utmp.h>

static int open_two(int *ours, int *theirs, char *name) {
  const int first = __model_descriptor(), second = first < 0 ? -1 : __model_descriptor();
  if (second < 0)
    return -1;
  *ours = first;
  *theirs = second;
  if (name)
    __model_text(name, 32);
  return 0;
}
int openpty(int *ours, int *theirs, char *name, const struct termios *how,
            const struct winsize *size) {
  return open_two(ours, theirs, name);
}
pid_t forkpty(int *ours, char *name, const struct termios *how, const struct winsize *size) {
  int theirs;
  return open_two(ours, &theirs, name) ? -1 : __model_child();
}
STATUS(login_tty, int file)
