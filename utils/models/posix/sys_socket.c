/* SPDX-License-Identifier: Apache-2.0 */
/* <sys/socket.h> */
#include "models.h"
#include <limits.h>
#include <sys/socket.h>

int socket(int domain, int type, int protocol) {
  /* This name makes the verdict state the assumption that no operation on a socket blocks forever.
   */
  enum { __model_peers_respond };
  return (void)domain, (void)type, (void)protocol, __model_descriptor();
}
int bind(int s, const struct sockaddr *address, socklen_t size) {
  return __model_reads(address, size), __model_status();
}
int listen(int s, int max) { return (void)s, (void)max, __model_status(); }
int connect(int s, const struct sockaddr *address, socklen_t size) {
  return __model_reads(address, size), __model_status();
}
/* Writes an arbitrary address, truncated to *SIZE bytes, and stores its full length in *SIZE. */
static void address(struct sockaddr *to, socklen_t *size) {
  if (!to)
    return;
  const socklen_t length = (socklen_t)__model_within(0, sizeof(struct sockaddr_storage));
  __model_bytes(to, length < *size ? length : *size);
  *size = length;
}
static int accepted(struct sockaddr *to, socklen_t *size) {
  const int result = __model_descriptor();
  if (result >= 0)
    __model_took(), address(to, size);
  return result;
}
int accept(int s, struct sockaddr *__restrict to, socklen_t *__restrict size) {
  return accepted(to, size);
}
int accept4(int s, struct sockaddr *__restrict to, socklen_t *__restrict size, int flags) {
  return accepted(to, size);
}
static int named(struct sockaddr *to, socklen_t *size) {
  if (__VERIFIER_nondet_bool())
    return __model_fail(-1);
  address(to, size);
  return 0;
}
int getsockname(int s, struct sockaddr *__restrict to, socklen_t *__restrict size) {
  return named(to, size);
}
int getpeername(int s, struct sockaddr *__restrict to, socklen_t *__restrict size) {
  return named(to, size);
}
int shutdown(int s, int how) { return (void)s, (void)how, __model_status(); }

/* With MSG_TRUNC, the result is the length of the message even if that exceeds SIZE. */
static ssize_t take_message(void *to, size_t size, int flags) {
  const long got = __model_take(to, size);
  return flags & MSG_TRUNC && got >= 0 && (size_t)got == size ? __model_within(got, INT_MAX) : got;
}
ssize_t recv(int s, void *to, size_t size, int flags) { return take_message(to, size, flags); }
ssize_t __recv_chk(int s, void *to, size_t size, size_t capacity, int flags) {
  return take_message(to, size, flags);
}
ssize_t recvfrom(int s, void *__restrict to, size_t size, int flags,
                 struct sockaddr *__restrict from, socklen_t *__restrict from_size) {
  const ssize_t got = take_message(to, size, flags);
  if (got >= 0)
    address(from, from_size);
  return got;
}
ssize_t send(int s, const void *from, size_t size, int flags) {
  return __model_reads(from, size), __model_count(size);
}
ssize_t sendto(int s, const void *from, size_t size, int flags, const struct sockaddr *to,
               socklen_t to_size) {
  if (to)
    __model_reads(to, to_size);
  return __model_reads(from, size), __model_count(size);
}
/* Fills the buffers of M in order. */
static ssize_t receive(struct msghdr *m) {
  size_t capacity = 0;
  for (size_t i = 0; i < m->msg_iovlen; i++)
    capacity += m->msg_iov[i].iov_len;
  const ssize_t got = __model_count(capacity);
  if (got < 0)
    return got;
  size_t left = (size_t)got;
  if (left)
    __model_took();
  for (size_t j = 0; j < m->msg_iovlen && left; j++) {
    const size_t size = m->msg_iov[j].iov_len < left ? m->msg_iov[j].iov_len : left;
    __model_bytes(m->msg_iov[j].iov_base, size);
    left -= size;
  }
  if (m->msg_name)
    address(m->msg_name, &m->msg_namelen);
  /* The message may carry arbitrary ancillary data. */
  if (m->msg_control && m->msg_controllen >= sizeof(struct cmsghdr) && __VERIFIER_nondet_bool()) {
    struct cmsghdr *with = m->msg_control;
    __model_has_gaps = 1; /* It may pass descriptors. */
    m->msg_controllen = (size_t)__model_within(sizeof *with, (long)m->msg_controllen);
    __model_bytes(with, m->msg_controllen);
    with->cmsg_len = (size_t)__model_within(sizeof *with, (long)m->msg_controllen);
  } else {
    m->msg_controllen = 0;
  }
  m->msg_flags = __model_natural();
  return got;
}
ssize_t recvmsg(int s, struct msghdr *m, int flags) {
  const ssize_t got = receive(m);
  return flags & MSG_TRUNC && got >= 0 ? __model_within(got, INT_MAX) : got;
}
static ssize_t deliver(const struct msghdr *m) {
  size_t size = 0;
  for (size_t i = 0; i < m->msg_iovlen; i++) {
    __model_reads(m->msg_iov[i].iov_base, m->msg_iov[i].iov_len);
    size += m->msg_iov[i].iov_len;
  }
  return __model_count(size);
}
ssize_t sendmsg(int s, const struct msghdr *m, int flags) { return deliver(m); }
struct cmsghdr *__cmsg_nxthdr(struct msghdr *m, struct cmsghdr *c) {
  const size_t align = sizeof(size_t) - 1, size = (c->cmsg_len + align) & ~align;
  const size_t left = (size_t)((char *)m->msg_control + m->msg_controllen - (char *)c);
  if (c->cmsg_len < sizeof *c || size + sizeof *c > left)
    return 0;
  /* Some glibc versions also check that the next header fits. */
  struct cmsghdr *next = (struct cmsghdr *)((char *)c + size);
  return next->cmsg_len > left - size && __VERIFIER_nondet_bool() ? 0 : next;
}
int getsockopt(int s, int level, int name, void *__restrict to, socklen_t *__restrict size) {
  if (__VERIFIER_nondet_bool()) /* Some options then store the size that they need. */
    return (void)*size, __model_may_use(size, sizeof *size), __model_fail(-1);
  const socklen_t length = (socklen_t)__model_within(0, *size);
  __model_bytes(to, length);
  *size = length;
  return 0;
}
int socketpair(int domain, int type, int protocol, int ends[2]) {
  if (__VERIFIER_nondet_bool()) /* Linux stores the descriptors before it creates the sockets. */
    return __model_may_use(ends, 2 * sizeof *ends), __model_fail(-1);
  __model_has_gaps = 1;
  ends[0] = __model_natural();
  ends[1] = __model_natural();
  return 0;
}
int setsockopt(int s, int level, int name, const void *value, socklen_t size) {
  return (value ? __model_reads(value, size) : (void)0), __model_status();
}
