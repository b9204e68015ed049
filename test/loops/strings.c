// The string functions relate their results to the characters.
// RUN: %expect %s
#include <arpa/inet.h>
#include <string.h>
void words(const char *p) { while (*p) p += strspn(p, " ,"), p += strcspn(p, " ,"); } // proved-if: is terminated
void other_set(const char *p) { while (*p) p += strspn(p, " "), p += strcspn(p, " ,"); } // unknown
void slashes(const char *p) { while ((p = strchr(p, '/'))) p += *p == '/'; } // proved
void same_slash(const char *p) { while ((p = strchr(p, '/'))) p += *p == '.'; } // unknown
void compares(const char *p) { while (memcmp(p, "ab", 2)) p++; } // proved
void compares_nothing(const char *p) { while (!memcmp(p, "ab", 0)) p++; } // unknown
void swaps_twice(const unsigned short *p) { while (ntohs(*p)) p += ntohs(*p); } // proved

char *output;
static void emit(void) { *output++ = 0; }
static void clear(unsigned char *p) { *p = 0; }
void rereads(const unsigned char *p) { for (; *p; p += *p) emit(); } // holds-if: no call modifies the const data `*p`
void not_const(unsigned char *p) { for (; *p; p += *p) emit(); } // unknown
void casts(const unsigned char *p) { for (; *p; p += *p) clear((unsigned char *)p); } // unknown
