/* SPDX-License-Identifier: Apache-2.0 */
/* <termios.h> */
#include "models.h"
#include <termios.h>

FILLS(tcgetattr, int file, struct termios *to)
READS_FROM(tcsetattr, int file, int when, const struct termios *from)
STATUS(tcflush, int file, int which)
STATUS(tcdrain, int file)
STATUS(tcflow, int file, int how)
STATUS(tcsendbreak, int file, int time)
pid_t tcgetsid(int file) { return __model_number(); }
speed_t cfgetospeed(const struct termios *t) { return t->c_ospeed; }
speed_t cfgetispeed(const struct termios *t) { return t->c_ispeed; }
int cfsetospeed(struct termios *t, speed_t speed) {
  t->c_ospeed = speed;
  return __model_status();
}
int cfsetispeed(struct termios *t, speed_t speed) {
  t->c_ispeed = speed;
  return __model_status();
}
int cfsetspeed(struct termios *t, speed_t speed) {
  t->c_ispeed = t->c_ospeed = speed;
  return __model_status();
}
void cfmakeraw(struct termios *t) {
  t->c_iflag &= ~(tcflag_t)(IGNBRK | BRKINT | PARMRK | ISTRIP | INLCR | IGNCR | ICRNL | IXON);
  t->c_oflag &= ~(tcflag_t)OPOST;
  t->c_lflag &= ~(tcflag_t)(ECHO | ECHONL | ICANON | ISIG | IEXTEN);
  t->c_cflag = (t->c_cflag & ~(tcflag_t)(CSIZE | PARENB)) | CS8;
  t->c_cc[VMIN] = 1;
  t->c_cc[VTIME] = 0;
}
