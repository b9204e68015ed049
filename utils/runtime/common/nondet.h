/* SPDX-License-Identifier: Apache-2.0 */
/* The functions __VERIFIER_nondet_NAME(), which every runtime that executes a program must define
 * (plugin/shared/Nondet.def). Each list applies DEFINE to a name and its type. The runtimes treat
 * `bool`, `float` and `double` separately.
 *
 * A .def file would become their source file, by whose name the driver skips their frames. */
#ifndef TRANSVER_NONDET_H
#define TRANSVER_NONDET_H

#include <stddef.h>

#ifdef __SIZEOF_INT128__
#define WIDE_INTEGERS(DEFINE) DEFINE(int128, __int128) DEFINE(uint128, unsigned __int128)
#else
#define WIDE_INTEGERS(DEFINE)
#endif

#define NONDET_INTEGERS(DEFINE)         \
  DEFINE(char, char)                    \
  DEFINE(schar, signed char)            \
  DEFINE(uchar, unsigned char)          \
  DEFINE(u8, unsigned char)             \
  DEFINE(short, short)                  \
  DEFINE(ushort, unsigned short)        \
  DEFINE(u16, unsigned short)           \
  DEFINE(int, int)                      \
  DEFINE(uint, unsigned)                \
  DEFINE(u32, unsigned)                 \
  DEFINE(unsigned, unsigned)            \
  DEFINE(long, long)                    \
  DEFINE(ulong, unsigned long)          \
  DEFINE(longlong, long long)           \
  DEFINE(ulonglong, unsigned long long) \
  DEFINE(u64, unsigned long long)       \
  DEFINE(size_t, size_t)                \
  DEFINE(loff_t, long long)             \
  DEFINE(sector_t, unsigned long)       \
  WIDE_INTEGERS(DEFINE)

#define NONDET_POINTERS(DEFINE) DEFINE(pointer, void *) DEFINE(charp, char *) DEFINE(pchar, char *)

#define IS_UNSIGNED(type) ((type)~0 > 0)

/* At most 64 bits are chosen, because a replay reads no more. */
#define EXTENDED(type, bits) \
  (IS_UNSIGNED(type) ? (type)(unsigned long long)(bits) : (type)(long long)(bits))
#define CHOSEN_SIZE(type) (sizeof(type) < 8 ? sizeof(type) : 8)

#endif
