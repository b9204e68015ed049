/* SPDX-License-Identifier: Apache-2.0 */
/* <arpa/inet.h> and <netinet/in.h> */
#include "models.h"
#include <arpa/inet.h>

#undef htons
#undef htonl
#undef ntohs
#undef ntohl
#if __BYTE_ORDER__ == __ORDER_LITTLE_ENDIAN__
static uint16_t swap16(uint16_t n) { return (uint16_t)(n << 8 | n >> 8); }
static uint32_t swap32(uint32_t n) {
  return n << 24 | (n & 0xff00) << 8 | (n >> 8 & 0xff00) | n >> 24;
}
#else
static uint16_t swap16(uint16_t n) { return n; }
static uint32_t swap32(uint32_t n) { return n; }
#endif
uint16_t htons(uint16_t n) { return swap16(n); }
uint16_t ntohs(uint16_t n) { return swap16(n); }
uint32_t htonl(uint32_t n) { return swap32(n); }
uint32_t ntohl(uint32_t n) { return swap32(n); }

REAL(inet_ntoa)
REAL(inet_pton)
REAL(inet_ntop)
static _Bool is_digit(char c) { return c >= '0' && c <= '9'; }
/* Parses up to four numbers in C syntax. The last one fills the remaining bytes. */
static _Bool read_address(const char *s, struct in_addr *to) {
  const int before = errno;
  uint32_t whole = 0;
  for (int shift = 24;; shift -= 8, s++) {
    if (!is_digit(*s))
      return 0;
    char *end;
    errno = 0;
    const unsigned long long part = __model_unsigned(s, &end, 0, 0xffffffff);
    const _Bool is_large = errno != 0;
    errno = before;
    s = end;
    if (is_large || (*s != '.' && part >> (shift + 8)))
      return 0;
    if (*s != '.') {
      whole |= (uint32_t)part;
      break;
    }
    if (part > 255 || shift == 0)
      return 0;
    whole |= (uint32_t)part << shift;
  }
  if (*s && *s != ' ' && (*s < '\t' || *s > '\r'))
    return 0;
  if (to)
    to->s_addr = swap32(whole);
  return 1;
}
in_addr_t inet_addr(const char *text) {
  struct in_addr address;
  return read_address(text, &address) ? address.s_addr : INADDR_NONE;
}
int inet_aton(const char *text, struct in_addr *to) { return read_address(text, to); }
static char *print_address(void) {
  static char text[16];
  __model_bytes(text, sizeof text - 1);
  return text;
}
char *inet_ntoa(struct in_addr address) {
  return (void)address, COMPUTED(inet_ntoa, (address), print_address());
}
/* Parses four decimal numbers without leading zeros. */
static _Bool read_four(const char *s, unsigned char *to) {
  unsigned char all[4];
  for (int i = 0; i < 4; i++) {
    if ((i && *s++ != '.') || !is_digit(*s))
      return 0;
    int value = *s++ - '0';
    if (value && is_digit(*s)) {
      value = value * 10 + *s++ - '0';
      if (is_digit(*s))
        value = value * 10 + *s++ - '0';
    }
    if (value > 255)
      return 0;
    all[i] = (unsigned char)value;
  }
  for (int j = 0; !*s && j < 4; j++)
    to[j] = all[j];
  return !*s;
}
static int read_any_address(int family, unsigned char *to) {
  if (family != AF_INET6)
    return __model_fail(-1);
  if (__VERIFIER_nondet_bool())
    return 0;
  __model_bytes(to, 16);
  return 1;
}
int inet_pton(int family, const char *__restrict text, void *__restrict to) {
  if (family == AF_INET)
    return read_four(text, to);
  return READS_STRING(text), COMPUTED(inet_pton, (family, text, to), read_any_address(family, to));
}
static const char *print_any_address(char *to, socklen_t size) {
  if (size < 2 || __VERIFIER_nondet_bool()) {
    __model_fail(0);
    return 0;
  }
  const size_t length =
      (size_t)__model_within(1, size > INET6_ADDRSTRLEN ? INET6_ADDRSTRLEN - 1 : (long)size - 1);
  __model_bytes(to, length);
  to[length] = 0;
  return to;
}
const char *inet_ntop(int family, const void *__restrict address, char *__restrict to,
                      socklen_t size) {
  __model_reads(address, family == AF_INET ? 4 : family == AF_INET6 ? 16 : 0);
  return COMPUTED(inet_ntop, (family, address, to, size), print_any_address(to, size));
}
