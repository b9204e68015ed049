/* SPDX-License-Identifier: Apache-2.0 */
/* <termios.h> */
#include "models.h"
#include <termios.h>

FILLS(tcgetattr, int file, struct termios *to)
READS_FROM(tcsetattr, int file, int when, const struct termios *from)
STATUS(tcflush, int file, int which)
STATUS(tcdrain, int file)
/* Versions of glibc keep a speed in different members, among them the flags. */
speed_t cfgetospeed(const struct termios *t) { return (void)t->c_cflag, __VERIFIER_nondet_uint(); }
speed_t cfgetispeed(const struct termios *t) { return (void)t->c_cflag, __VERIFIER_nondet_uint(); }
static int set_speed(struct termios *t) {
  t->c_cflag ^= __VERIFIER_nondet_uint() & (CBAUD | CIBAUD);
  t->c_iflag ^= __VERIFIER_nondet_uint() & 1u << 31; /* marks an input speed of 0 */
  t->c_ispeed = __VERIFIER_nondet_uint(), t->c_ospeed = __VERIFIER_nondet_uint();
  return __model_status();
}
int cfsetospeed(struct termios *t, speed_t speed) { return set_speed(t); }
int cfsetispeed(struct termios *t, speed_t speed) { return set_speed(t); }
int cfsetspeed(struct termios *t, speed_t speed) { return set_speed(t); }
void cfmakeraw(struct termios *t) {
  t->c_iflag &= ~(tcflag_t)(IGNBRK | BRKINT | PARMRK | ISTRIP | INLCR | IGNCR | ICRNL | IXON);
  t->c_oflag &= ~(tcflag_t)OPOST;
  t->c_lflag &= ~(tcflag_t)(ECHO | ECHONL | ICANON | ISIG | IEXTEN);
  t->c_cflag = (t->c_cflag & ~(tcflag_t)(CSIZE | PARENB)) | CS8;
  t->c_cc[VMIN] = 1;
  t->c_cc[VTIME] = 0;
}
