/* SPDX-License-Identifier: Apache-2.0 */
/* <mqueue.h>. mq_notify() has no model because it may start threads. */
#include "models.h"
#include <mqueue.h>

mqd_t mq_open(const char *name, int flags, ...) { return READS_STRING(name), __model_descriptor(); }
STATUS(mq_close, mqd_t queue)
int mq_unlink(const char *name) { return READS_STRING(name), __model_status(); }
static int send(const char *from, size_t size) {
  return __model_reads(from, size), __model_took(), __model_status();
}
int mq_send(mqd_t queue, const char *from, size_t size, unsigned priority) {
  return send(from, size);
}
int mq_timedsend(mqd_t queue, const char *from, size_t size, unsigned priority,
                 const struct timespec *until) {
  return (void)*until, send(from, size);
}
static ssize_t receive(char *to, size_t size, unsigned *priority) {
  const ssize_t got = __model_take(to, size);
  if (got >= 0 && priority)
    *priority = (unsigned)__model_within(0, 32767);
  return got;
}
ssize_t mq_receive(mqd_t queue, char *to, size_t size, unsigned *priority) {
  return receive(to, size, priority);
}
ssize_t mq_timedreceive(mqd_t queue, char *__restrict to, size_t size,
                        unsigned *__restrict priority, const struct timespec *__restrict until) {
  return (void)*until, receive(to, size, priority);
}
static int get_attributes(struct mq_attr *to) {
  if (__VERIFIER_nondet_bool())
    return __model_fail(-1);
  if (to) {
    __model_bytes(to, sizeof *to);
    to->mq_maxmsg = __model_within(1, 65536), to->mq_msgsize = __model_within(1, 1 << 24),
    to->mq_curmsgs = __model_within(0, to->mq_maxmsg);
  }
  return 0;
}
int mq_getattr(mqd_t queue, struct mq_attr *to) { return get_attributes(to); }
int mq_setattr(mqd_t queue, const struct mq_attr *__restrict from, struct mq_attr *__restrict old) {
  return (void)*from, get_attributes(old);
}
