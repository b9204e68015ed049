/* SPDX-License-Identifier: Apache-2.0 */
/* Clang's <stdint.h> makes the fast integer types as narrow as possible. This wrapper takes them
 * from the predefined macros instead, as GCC does (utils/driver/support/Toolchain.cpp). */
#ifndef __TRANSVER_STDINT_H
#define __TRANSVER_STDINT_H

#define int_fast8_t __clang_int_fast8_t
#define uint_fast8_t __clang_uint_fast8_t
#define int_fast16_t __clang_int_fast16_t
#define uint_fast16_t __clang_uint_fast16_t
#define int_fast32_t __clang_int_fast32_t
#define uint_fast32_t __clang_uint_fast32_t
#include_next <stdint.h>

#undef int_fast8_t
typedef __INT_FAST8_TYPE__ int_fast8_t;
#undef INT_FAST8_MAX
#define INT_FAST8_MAX __INT_FAST8_MAX__
#undef INT_FAST8_MIN
#define INT_FAST8_MIN (-INT_FAST8_MAX - 1)

#undef uint_fast8_t
typedef __UINT_FAST8_TYPE__ uint_fast8_t;
#undef UINT_FAST8_MAX
#define UINT_FAST8_MAX __UINT_FAST8_MAX__

#undef int_fast16_t
typedef __INT_FAST16_TYPE__ int_fast16_t;
#undef INT_FAST16_MAX
#define INT_FAST16_MAX __INT_FAST16_MAX__
#undef INT_FAST16_MIN
#define INT_FAST16_MIN (-INT_FAST16_MAX - 1)

#undef uint_fast16_t
typedef __UINT_FAST16_TYPE__ uint_fast16_t;
#undef UINT_FAST16_MAX
#define UINT_FAST16_MAX __UINT_FAST16_MAX__

#undef int_fast32_t
typedef __INT_FAST32_TYPE__ int_fast32_t;
#undef INT_FAST32_MAX
#define INT_FAST32_MAX __INT_FAST32_MAX__
#undef INT_FAST32_MIN
#define INT_FAST32_MIN (-INT_FAST32_MAX - 1)

#undef uint_fast32_t
typedef __UINT_FAST32_TYPE__ uint_fast32_t;
#undef UINT_FAST32_MAX
#define UINT_FAST32_MAX __UINT_FAST32_MAX__

#endif
