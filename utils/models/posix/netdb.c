/* SPDX-License-Identifier: Apache-2.0 */
/* <netdb.h>. The caller must release the result of getaddrinfo() with freeaddrinfo(). */
#include "models.h"
#include <netdb.h>
#include <stdlib.h>

/* Returns one of the EAI_ codes. */
static int failure(void) {
  const int why = __VERIFIER_nondet_int();
  return why < 0 ? why : -1;
}

int getaddrinfo(const char *__restrict host, const char *__restrict service,
                const struct addrinfo *__restrict hints, struct addrinfo **__restrict to) {
  if (host)
    READS_STRING(host);
  if (service)
    READS_STRING(service);
  MAY_SET_ERRNO();
  if (__VERIFIER_nondet_bool())
    return failure();
  struct addrinfo *first = 0;
  do {
    struct addrinfo *a = malloc(sizeof *a + sizeof(struct sockaddr_storage));
    if (!a)
      break;
    *a = (struct addrinfo){.ai_next = first, .ai_addr = (struct sockaddr *)(a + 1)};
    a->ai_flags = hints ? hints->ai_flags : AI_V4MAPPED | AI_ADDRCONFIG;
    a->ai_family = hints && hints->ai_family  ? hints->ai_family
                   : __VERIFIER_nondet_bool() ? AF_INET
                                              : AF_INET6;
    a->ai_socktype = hints && hints->ai_socktype ? hints->ai_socktype : (int)__model_within(1, 6);
    a->ai_protocol = __model_natural();
    a->ai_addrlen = a->ai_family == AF_INET ? 16 : 28;
    __model_bytes(a->ai_addr, sizeof(struct sockaddr_storage));
    a->ai_addr->sa_family = (sa_family_t)a->ai_family;
    first = a;
  } while (__VERIFIER_nondet_bool());
  if (!first)
    return EAI_MEMORY;
  if (hints && hints->ai_flags & AI_CANONNAME)
    first->ai_canonname = __model_any_text();
  *to = first;
  return 0;
}
void freeaddrinfo(struct addrinfo *a) {
  while (a) {
    struct addrinfo *next = a->ai_next;
    if (a->ai_canonname)
      __model_release(a->ai_canonname);
    free(a);
    a = next;
  }
}
/* Error messages are implementation-defined, so the string is arbitrary. */
static char *message(void) {
  static char words[64];
  __model_text(words, sizeof words);
  return words;
}
REAL(gai_strerror)
REAL(hstrerror)
const char *gai_strerror(int error) { return COMPUTED(gai_strerror, (error), message()); }
#undef h_errno
int h_errno;
int *__h_errno_location(void) { return &h_errno; }
const char *hstrerror(int error) { return COMPUTED(hstrerror, (error), message()); }
void herror(const char *s) { COMPLAINS(); }

/* The entry is stored in static memory. */
static struct hostent *host(void) {
  enum { max = 48 };
  static char all[max][4], *addresses[max + 1], *aliases[1];
  static struct hostent entry;
  MAY_SET_ERRNO();
  h_errno = (int)__model_within(-1, 4);
  /* The real function overwrites its previous result. */
  __attribute__((unused)) static _Bool was_called;
  BEYOND(was_called, a_second_entry_of_a_host);
  was_called = 1;
  char *const name = __VERIFIER_nondet_bool() ? 0 : __model_any_text();
  if (!name)
    return 0;
  HAS_SHORT_LISTS();
  const long count = __model_within(1, max);
  __model_bytes(all, sizeof all);
  for (long i = 0; i < count; i++)
    addresses[i] = all[i];
  addresses[count] = 0;
  entry = (struct hostent){name, aliases, AF_INET, sizeof *all, addresses};
  return &entry;
}
struct hostent *gethostbyname(const char *name) { return READS_STRING(name), host(); }
/* Without these two, CBMC would use its own models, whose entries are empty. */
struct hostent *gethostent(void) {
  BEYOND(1, listing_hosts);
  return host();
}
struct hostent *gethostbyaddr(const void *address, socklen_t size, int family) {
  BEYOND(1, finding_a_host_by_its_address);
  return __model_reads(address, size), host();
}
int getnameinfo(const struct sockaddr *__restrict address, socklen_t size, char *__restrict host,
                socklen_t host_size, char *__restrict service, socklen_t service_size, int flags) {
  __model_reads(address, size);
  MAY_SET_ERRNO();
  if (__VERIFIER_nondet_bool()) { /* A name that does not fit may be left without a terminator. */
    __model_may_use(host, host ? host_size : 0);
    __model_may_use(service, service ? service_size : 0);
    return failure();
  }
  if (host && host_size)
    __model_text(host, host_size);
  if (service && service_size)
    __model_text(service, service_size);
  return 0;
}
