/* SPDX-License-Identifier: Apache-2.0 */
/* <netdb.h>. The caller must release the result of getaddrinfo() with freeaddrinfo(). */
#include "models.h"
#include <ifaddrs.h>
#include <net/if.h>
#include <netdb.h>
#include <stdlib.h>

static char *name(void) {
  static char text[256];
  __model_text(text, sizeof text);
  return text;
}

int getaddrinfo(const char *__restrict host, const char *__restrict service,
                const struct addrinfo *__restrict hints, struct addrinfo **__restrict to) {
  if (host)
    READS_STRING(host);
  if (service)
    READS_STRING(service);
  struct addrinfo *first = 0;
  do {
    struct addrinfo *a = malloc(sizeof *a + sizeof(struct sockaddr_storage));
    if (!a)
      break;
    *a = (struct addrinfo){.ai_next = first, .ai_addr = (struct sockaddr *)(a + 1)};
    a->ai_family = hints && hints->ai_family  ? hints->ai_family
                   : __VERIFIER_nondet_bool() ? AF_INET
                                              : AF_INET6;
    a->ai_socktype = hints && hints->ai_socktype ? hints->ai_socktype : (int)__model_within(1, 3);
    a->ai_protocol = __model_natural();
    a->ai_addrlen = a->ai_family == AF_INET ? 16 : 28;
    __model_bytes(a->ai_addr, sizeof(struct sockaddr_storage));
    a->ai_addr->sa_family = (sa_family_t)a->ai_family;
    /* Only the head of the list keeps a canonical name. */
    if (hints && hints->ai_flags & AI_CANONNAME)
      a->ai_canonname = name();
    if (first)
      first->ai_canonname = 0;
    first = a;
  } while (__VERIFIER_nondet_bool());
  if (!first) {
    const int why = __VERIFIER_nondet_int();
    return why ? why : -1;
  }
  *to = first;
  return 0;
}
void freeaddrinfo(struct addrinfo *a) {
  while (a) {
    struct addrinfo *next = a->ai_next;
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
void herror(const char *s) {}

/* Entries are stored in static memory, or in the caller's buffer for the `_r` functions. */
static char **aliases(void) {
  static char *none[1];
  HAS_SHORT_LISTS();
  return none;
}
static struct hostent *host(int family) {
  enum { max = 48 };
  static char all[max][16], *addresses[max + 1];
  static struct hostent entry;
  if (__VERIFIER_nondet_bool()) {
    h_errno = (int)__model_within(1, 4);
    return 0;
  }
  const long count = __model_within(1, max);
  __model_bytes(all, sizeof all);
  for (long i = 0; i < count; i++)
    addresses[i] = all[i];
  addresses[count] = 0;
  entry = (struct hostent){name(), aliases(), family, family == AF_INET6 ? 16 : 4, addresses};
  return &entry;
}
struct hostent *gethostbyname(const char *name) { return READS_STRING(name), host(AF_INET); }
struct hostent *gethostbyname2(const char *name, int family) {
  return READS_STRING(name), host(family);
}
struct hostent *gethostbyaddr(const void *address, socklen_t size, int family) {
  return host(family);
}
struct hostent *gethostent(void) { return host(AF_INET); }
void sethostent(int stays) {}
void endhostent(void) {}
static struct servent *service(void) {
  static struct servent entry;
  if (__VERIFIER_nondet_bool())
    return 0;
  entry = (struct servent){name(), aliases(), (int)__model_within(0, 65535),
                           (char *)(__VERIFIER_nondet_bool() ? "tcp" : "udp")};
  return &entry;
}
struct servent *getservbyname(const char *name, const char *protocol) {
  return READS_STRING(name), service();
}
struct servent *getservbyport(int port, const char *protocol) { return service(); }
struct servent *getservent(void) { return service(); }
void setservent(int stays) {}
void endservent(void) {}
static struct protoent *protocol(void) {
  static struct protoent entry;
  if (__VERIFIER_nondet_bool())
    return 0;
  entry = (struct protoent){name(), aliases(), (int)__model_within(0, 255)};
  return &entry;
}
struct protoent *getprotobyname(const char *name) { return READS_STRING(name), protocol(); }
struct protoent *getprotobynumber(int number) { return protocol(); }
struct protoent *getprotoent(void) { return protocol(); }
void setprotoent(int stays) {}
void endprotoent(void) {}
static struct netent *net(void) {
  static struct netent entry;
  if (__VERIFIER_nondet_bool())
    return 0;
  entry = (struct netent){name(), aliases(), AF_INET, __VERIFIER_nondet_uint()};
  return &entry;
}
struct netent *getnetbyname(const char *name) { return READS_STRING(name), net(); }
struct netent *getnetbyaddr(uint32_t address, int family) { return net(); }
struct netent *getnetent(void) { return net(); }
void setnetent(int stays) {}
void endnetent(void) {}

/* STRINGS is a buffer of SIZE bytes for everything that the entry points to. */
static int host_into(int family, struct hostent *to, char *strings, size_t size,
                     struct hostent **result, int *why) {
  const size_t addresses = 2 * sizeof(char *) + 16, rest = (size_t)strings % sizeof(char *),
               begin = rest ? sizeof(char *) - rest : 0;
  *result = 0;
  *why = 0;
  if (size < addresses + begin + 1 || __VERIFIER_nondet_bool()) {
    *why = (int)__model_within(-1, 4);
    return size < addresses + begin + 1 ? ERANGE : __model_natural();
  }
  char **all = (char **)(strings + begin), *address = (char *)(all + 2);
  __model_bytes(address, 16);
  all[0] = address, all[1] = 0;
  __model_text(address + 16, size - addresses - begin);
  *to = (struct hostent){address + 16, aliases(), family, family == AF_INET6 ? 16 : 4, all};
  *result = to;
  return 0;
}
int gethostbyname_r(const char *__restrict name, struct hostent *__restrict to,
                    char *__restrict strings, size_t size, struct hostent **__restrict result,
                    int *__restrict why) {
  return READS_STRING(name), host_into(AF_INET, to, strings, size, result, why);
}
int gethostbyname2_r(const char *__restrict name, int family, struct hostent *__restrict to,
                     char *__restrict strings, size_t size, struct hostent **__restrict result,
                     int *__restrict why) {
  return READS_STRING(name), host_into(family, to, strings, size, result, why);
}
int gethostbyaddr_r(const void *__restrict address, socklen_t length, int family,
                    struct hostent *__restrict to, char *__restrict strings, size_t size,
                    struct hostent **__restrict result, int *__restrict why) {
  return __model_reads(address, length), host_into(family, to, strings, size, result, why);
}
#define ENTRY_INTO(type, ...)                           \
  *result = 0;                                          \
  if (size < 1 || __VERIFIER_nondet_bool())             \
    return size < 1 ? ERANGE : __model_natural();       \
  __model_text(strings, size);                          \
  *to = (struct type){strings, aliases(), __VA_ARGS__}; \
  *result = to;                                         \
  return 0
static int service_into(struct servent *to, char *strings, size_t size, struct servent **result) {
  ENTRY_INTO(servent, (int)__model_within(0, 65535),
             (char *)(__VERIFIER_nondet_bool() ? "tcp" : "udp"));
}
int getservbyname_r(const char *__restrict name, const char *__restrict protocol,
                    struct servent *__restrict to, char *__restrict strings, size_t size,
                    struct servent **__restrict result) {
  return READS_STRING(name), service_into(to, strings, size, result);
}
int getservbyport_r(int port, const char *__restrict protocol, struct servent *__restrict to,
                    char *__restrict strings, size_t size, struct servent **__restrict result) {
  return service_into(to, strings, size, result);
}
static int protocol_into(struct protoent *to, char *strings, size_t size,
                         struct protoent **result) {
  ENTRY_INTO(protoent, (int)__model_within(0, 255));
}
int getprotobyname_r(const char *__restrict name, struct protoent *__restrict to,
                     char *__restrict strings, size_t size, struct protoent **__restrict result) {
  return READS_STRING(name), protocol_into(to, strings, size, result);
}
int getprotobynumber_r(int number, struct protoent *__restrict to, char *__restrict strings,
                       size_t size, struct protoent **__restrict result) {
  return protocol_into(to, strings, size, result);
}
int innetgr(const char *group, const char *host, const char *user, const char *domain) {
  return __VERIFIER_nondet_bool();
}
int getnameinfo(const struct sockaddr *__restrict address, socklen_t size, char *__restrict host,
                socklen_t host_size, char *__restrict service, socklen_t service_size, int flags) {
  __model_reads(address, size);
  if (host && host_size)
    __model_text(host, host_size < 1025 ? host_size : 1025);
  if (service && service_size)
    __model_text(service, service_size < 32 ? service_size : 32);
  return __VERIFIER_nondet_bool() ? (int)__model_within(-12, -1) : 0;
}

/* <net/if.h> and <ifaddrs.h> */
struct if_nameindex *if_nameindex(void) {
  enum { max = 16 };
  const long count = __model_within(0, max);
  struct if_nameindex *all = __VERIFIER_nondet_bool()
                                 ? __model_nothing()
                                 : malloc((size_t)(count + 1) * sizeof *all + IF_NAMESIZE);
  if (!all)
    return 0;
  BEYOND(count > 1, more_than_one_network_interface);
  char *text = (char *)(all + count + 1);
  __model_text(text, IF_NAMESIZE);
  for (long i = 0; i < count; i++)
    all[i] = (struct if_nameindex){(unsigned)i + 1, text};
  all[count] = (struct if_nameindex){0, 0};
  return all;
}
void if_freenameindex(struct if_nameindex *all) { free(all); }
unsigned if_nametoindex(const char *name) {
  const int index = __model_natural();
  return READS_STRING(name), (unsigned)(index ? index : __model_fail(0));
}
char *if_indextoname(unsigned index, char *to) {
  if (__VERIFIER_nondet_bool())
    return __model_nothing();
  __model_text(to, IF_NAMESIZE);
  return to;
}
int getifaddrs(struct ifaddrs **to) {
  struct ifaddrs *first = 0;
  if (__VERIFIER_nondet_bool())
    return __model_fail(-1);
  while (__VERIFIER_nondet_bool()) {
    struct ifaddrs *a = malloc(sizeof *a + sizeof(struct sockaddr_storage) + IF_NAMESIZE);
    if (!a)
      break;
    struct sockaddr *address = (struct sockaddr *)(a + 1);
    *a = (struct ifaddrs){.ifa_next = first,
                          .ifa_name = (char *)address + sizeof(struct sockaddr_storage),
                          .ifa_flags = __VERIFIER_nondet_uint()};
    __model_text(a->ifa_name, IF_NAMESIZE);
    __model_bytes(address, sizeof(struct sockaddr_storage));
    a->ifa_addr = __VERIFIER_nondet_bool() ? address : 0;
    a->ifa_netmask = __VERIFIER_nondet_bool() ? address : 0;
    first = a;
  }
  *to = first;
  return 0;
}
void freeifaddrs(struct ifaddrs *a) {
  while (a) {
    struct ifaddrs *next = a->ifa_next;
    free(a);
    a = next;
  }
}
