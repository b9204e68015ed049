/* SPDX-License-Identifier: Apache-2.0 */
/* <resolv.h>. DNS responses are arbitrary. */
#include "models.h"
#include <netinet/in.h>
#include <arpa/nameser.h>
#include <resolv.h>

static int answered(unsigned char *to, int size) {
  if (size < 0 || __VERIFIER_nondet_bool())
    return __model_fail(-1);
  const int length = (int)__model_within(0, 65535); /* the response may be truncated */
  __model_bytes(to, (size_t)(length < size ? length : size));
  __model_took();
  return length;
}
int __res_init(void) { return __model_status(); }
int res_query(const char *name, int class, int kind, unsigned char *to, int size) {
  return READS_STRING(name), answered(to, size);
}
int res_search(const char *name, int class, int kind, unsigned char *to, int size) {
  return READS_STRING(name), answered(to, size);
}
int res_querydomain(const char *name, const char *domain, int class, int kind, unsigned char *to,
                    int size) {
  return READS_STRING(name), READS_STRING(domain), answered(to, size);
}
int res_send(const unsigned char *from, int from_size, unsigned char *to, int size) {
  return __model_reads(from, (size_t)from_size), answered(to, size);
}
int res_mkquery(int what, const char *name, int class, int kind, const unsigned char *data,
                int length, const unsigned char *none, unsigned char *to, int size) {
  return READS_STRING(name),
         size < 0 || __VERIFIER_nondet_bool() ? -1 : (int)__model_take(to, (size_t)size);
}
/* Returns the size of the compressed name at AT in a message that ends at END, or -1. */
static int name_size(const unsigned char *at, const unsigned char *end) {
  return at >= end || __VERIFIER_nondet_bool() ? __model_fail(-1)
                                               : (int)__model_within(1, end - at);
}
int dn_expand(const unsigned char *message, const unsigned char *end, const unsigned char *at,
              char *to, int size) {
  const int length = name_size(at, end);
  if (length < 0 || size < 1)
    return -1;
  __model_text(to, (size_t)size);
  return length;
}
int dn_skipname(const unsigned char *at, const unsigned char *end) { return name_size(at, end); }
int dn_comp(const char *name, unsigned char *to, int size, unsigned char **known,
            unsigned char **last) {
  READS_STRING(name);
  if (size < 1 || __VERIFIER_nondet_bool())
    return -1;
  const int length = (int)__model_within(1, size);
  __model_bytes(to, (size_t)length);
  return length;
}
