/* SPDX-License-Identifier: Apache-2.0 */
/* The functions of <math.h> for the type T. OF(name) adds the type's suffix. T_MIN and T_MAX are
 * the smallest normal and the largest finite value. Every value from T_INTEGRAL on is an integer.
 */

static T OF(any)(void) {
  T value;
  ANY(value);
  return value;
}
static T OF(between)(T low, T high) {
  const T value = OF(any)();
  return value >= low && value <= high ? value : low;
}
/* copysign(). CBMC treats __builtin_copysign as nondeterministic, and its copysign() loses the
 * sign of zero. */
static T OF(signed_as)(T x, T y) { return !__builtin_signbit(x) == !__builtin_signbit(y) ? x : -x; }
static T OF(magnitude)(T x) { return __builtin_signbit(x) ? -x : x; }
/* Returns a value with the sign of X and any magnitude in [LOW, HIGH]. */
static T OF(with_sign_of)(T x, T low, T high) {
  const T size = OF(magnitude)(OF(any)());
  return OF(signed_as)(size >= low && size <= high ? size : low, x);
}
static T OF(truncate_to_zero)(T x) {
  return x > -T_INTEGRAL && x < T_INTEGRAL ? OF(signed_as)((T)(long long)x, x) : x;
}
/* Rounds to the nearest integer. Ties go to even if IS_EVEN, and otherwise away from zero. */
static T OF(nearest)(T x, _Bool is_even) {
  const T whole = OF(truncate_to_zero)(x), rest = OF(magnitude)(x - whole);
  return rest > (T)0.5 || (rest == (T)0.5 && (!is_even || (long long)whole % 2))
             ? whole + OF(signed_as)(1, x)
             : whole;
}
/* Rounds in the current rounding mode. __MODEL_ROUNDS is defined if the program may change it. */
static T OF(rounded)(T x) {
#ifdef __MODEL_ROUNDS
  const T whole = OF(truncate_to_zero)(x);
  const int now = fegetround();
  if (whole != x && now != FE_TONEAREST)
    return now == (__builtin_signbit(x) ? FE_DOWNWARD : FE_UPWARD) ? whole + OF(signed_as)(1, x)
                                                                   : whole;
#endif
  return OF(nearest)(x, 1);
}
static _Bool OF(is_finite)(T x) { return x - x == 0; }

/* Returns VALUE, the result for the arguments X and Y, and sets errno on a domain error, overflow
 * or underflow. */
static T OF(with_errno)(T value, T x, T y) {
  if (value != value) {
    if (x == x && y == y)
      errno = EDOM;
  } else if (OF(is_finite)(x) && OF(is_finite)(y) &&
             (!OF(is_finite)(value) ||
              ((x != 0 || y != 0) && OF(magnitude)(value) < T_MIN && __VERIFIER_nondet_bool()))) {
    errno = ERANGE;
  }
  return value;
}

#define COMPUTES(name, ...) \
  REAL_OF(OF(name))         \
  T OF(name)(T x) { return COMPUTED_BY(OF(name), (x), OF(with_errno)(__VA_ARGS__, x, x)); }
#define COMPUTES_2(name, ...) \
  REAL_OF(OF(name))           \
  T OF(name)(T x, T y) { return COMPUTED_BY(OF(name), (x, y), OF(with_errno)(__VA_ARGS__, x, y)); }
#define NOT_A_NUMBER ((T)NAN)
#define BETWEEN OF(between)
#define LARGE ((T)HUGE_VAL)
#define LIKE_X(low, high) OF(with_sign_of)(x, low, high)
#define AS_X(size) OF(signed_as)(size, x)
#define SIZE OF(magnitude)(x)

T OF(fabs)(T x) { return SIZE; }
T OF(copysign)(T x, T y) { return OF(signed_as)(x, y); }
T OF(trunc)(T x) { return OF(truncate_to_zero)(x); }
T OF(floor)(T x) {
  return OF(truncate_to_zero)(x) > x ? OF(truncate_to_zero)(x) - 1 : OF(truncate_to_zero)(x);
}
T OF(ceil)(T x) {
  return OF(truncate_to_zero)(x) < x ? AS_X(OF(truncate_to_zero)(x) + 1) : OF(truncate_to_zero)(x);
}
T OF(round)(T x) { return OF(nearest)(x, 0); }
REAL_OF(OF(rint))
REAL_OF(OF(nearbyint))
T OF(rint)(T x) { return COMPUTED_BY(OF(rint), (x), OF(rounded)(x)); }
T OF(nearbyint)(T x) { return COMPUTED_BY(OF(nearbyint), (x), OF(rounded)(x)); }

/* Converts to an integer. The result is arbitrary if X is out of range. */
static long long OF(to_integer)(T x, long long low) {
  return x >= (T)low && x < -(T)low ? (long long)x : __VERIFIER_nondet_longlong();
}
long OF(lround)(T x) { return (long)OF(to_integer)(OF(nearest)(x, 0), LONG_MIN); }
long long OF(llround)(T x) { return OF(to_integer)(OF(nearest)(x, 0), LLONG_MIN); }
REAL_OF(OF(lrint))
REAL_OF(OF(llrint))
long OF(lrint)(T x) {
  return COMPUTED_BY(OF(lrint), (x), (long)OF(to_integer)(OF(rounded)(x), LONG_MIN));
}
long long OF(llrint)(T x) {
  return COMPUTED_BY(OF(llrint), (x), OF(to_integer)(OF(rounded)(x), LLONG_MIN));
}

COMPUTES(sqrt, x == 0 || x != x ? x : x < 0 ? NOT_A_NUMBER : x < 1 ? BETWEEN(x, 1) : BETWEEN(1, x))
COMPUTES(cbrt, x == 0 || !OF(is_finite)(x) ? x : SIZE < 1 ? LIKE_X(SIZE, 1) : LIKE_X(1, SIZE))
COMPUTES(sin, !OF(is_finite)(x) ? NOT_A_NUMBER : x == 0 ? x : BETWEEN(-1, 1))
COMPUTES(cos, !OF(is_finite)(x) ? NOT_A_NUMBER : BETWEEN(-1, 1))
COMPUTES(tan, !OF(is_finite)(x) ? NOT_A_NUMBER : x == 0 ? x : OF(any)())
COMPUTES(asin, !(x >= -1 && x <= 1) ? NOT_A_NUMBER : BETWEEN((T)-1.5708, (T)1.5708))
COMPUTES(acos, !(x >= -1 && x <= 1) ? NOT_A_NUMBER : BETWEEN(0, (T)3.1416))
COMPUTES(atan, x != x ? x : BETWEEN((T)-1.5708, (T)1.5708))
COMPUTES(sinh, x == 0 || x != x ? x : LIKE_X(0, LARGE))
COMPUTES(cosh, x != x ? x : BETWEEN(1, LARGE))
COMPUTES(tanh, x != x ? x : LIKE_X(0, 1))
COMPUTES(asinh, x != x ? x : LIKE_X(0, SIZE))
COMPUTES(acosh, !(x >= 1) ? NOT_A_NUMBER : BETWEEN(0, x))
COMPUTES(atanh, !(x >= -1 && x <= 1) ? NOT_A_NUMBER : SIZE == 1 ? AS_X(LARGE) : LIKE_X(SIZE, 64))
COMPUTES(exp, x != x ? x : x < 0 ? BETWEEN(0, 1) : BETWEEN(1, LARGE))
COMPUTES(exp2, x != x ? x : x < 0 ? BETWEEN(0, 1) : BETWEEN(1, LARGE))
COMPUTES(expm1, x != x || x == 0 ? x : x < 0 ? BETWEEN(-1, 0) : BETWEEN(x, LARGE))
COMPUTES(log, x != x || x < 0 ? NOT_A_NUMBER
              : x == 0        ? -LARGE
              : x < 1         ? BETWEEN(-11400, 0)
                              : BETWEEN(0, x))
COMPUTES(log2, x != x || x < 0 ? NOT_A_NUMBER
               : x == 0        ? -LARGE
               : x < 1         ? BETWEEN(-16446, 0)
                               : BETWEEN(0, x))
COMPUTES(log10, x != x || x < 0 ? NOT_A_NUMBER
                : x == 0        ? -LARGE
                : x < 1         ? BETWEEN(-4952, 0)
                                : BETWEEN(0, x))
COMPUTES(log1p, x != x || x < -1 ? NOT_A_NUMBER
                : x == -1        ? -LARGE
                : x < 0          ? BETWEEN(-64, 0)
                                 : BETWEEN(0, x))
COMPUTES(erf, x != x ? x : LIKE_X(0, 1))
COMPUTES(erfc, x != x ? x : BETWEEN(0, 2))
COMPUTES(tgamma, x != x || (x < 0 && OF(truncate_to_zero)(x) == x) ? NOT_A_NUMBER
                 : x == 0                                          ? AS_X(LARGE)
                                                                   : OF(any)())
REAL_OF(OF(logb))
T OF(logb)(T x) {
  return COMPUTED_BY(OF(logb), (x),
                     x != x              ? x
                     : x == 0            ? -LARGE
                     : !OF(is_finite)(x) ? LARGE
                                         : OF(truncate_to_zero)(BETWEEN(-16446, 16384)));
}
REAL_OF(OF(lgamma))
T OF(lgamma)(T x) {
  return COMPUTED_BY(
      OF(lgamma), (x),
      (signgam = __VERIFIER_nondet_bool() ? 1 : -1, OF(with_errno)(x != x ? x : OF(any)(), x, x)));
}
void OF(sincos)(T x, T *sine, T *cosine) {
  *sine = COMPUTED_BY(OF(sin), (x),
                      OF(with_errno)(!OF(is_finite)(x) ? NOT_A_NUMBER : BETWEEN(-1, 1), x, x));
  *cosine = COMPUTED_BY(OF(cos), (x), !OF(is_finite)(x) ? NOT_A_NUMBER : BETWEEN(-1, 1));
}

COMPUTES_2(pow, y == 0 || x == 1                                            ? 1
                : x != x || y != y                                          ? x + y
                : x < 0 && OF(is_finite)(x) && OF(truncate_to_zero)(y) != y ? NOT_A_NUMBER
                : x > 0 || (x == 0 && y > 0)                                ? BETWEEN(0, LARGE)
                                                                            : OF(any)())
COMPUTES_2(atan2, x != x || y != y ? NOT_A_NUMBER : BETWEEN((T)-3.1416, (T)3.1416))
COMPUTES_2(hypot, SIZE == LARGE || OF(magnitude)(y) == LARGE ? LARGE
                  : x != x || y != y                         ? NOT_A_NUMBER
                                     : BETWEEN(SIZE > OF(magnitude)(y) ? SIZE : OF(magnitude)(y),
                                               SIZE + OF(magnitude)(y)))
/* The remainder of x / y, or NaN if it is undefined. */
#define REMAINDER(max, rest) \
  x != x || y != y || !OF(is_finite)(x) || y == 0 ? NOT_A_NUMBER : SIZE < (max) ? x : rest
COMPUTES_2(fmod, REMAINDER(OF(magnitude)(y), LIKE_X(0, OF(magnitude)(y))))
#define IEEE_REMAINDER \
  REMAINDER(OF(magnitude)(y) / 2, BETWEEN(-OF(magnitude)(y) / 2, OF(magnitude)(y) / 2))
COMPUTES_2(remainder, IEEE_REMAINDER)
REAL_OF(OF(remquo))
T OF(remquo)(T x, T y, int *times) {
  return COMPUTED_BY(OF(remquo), (x, y, times),
                     (*GUESS_AT(times) = __VERIFIER_nondet_int(), MAY_SET_ERRNO(), IEEE_REMAINDER));
}
/* fmin() and fmax() may return either of 0 and -0. */
static _Bool OF(takes_second)(T x, T y) {
  return x != x || (x == 0 && y == 0 && __VERIFIER_nondet_bool());
}
T OF(fmin)(T x, T y) { return y < x || OF(takes_second)(x, y) ? y : x; }
T OF(fmax)(T x, T y) { return y > x || OF(takes_second)(x, y) ? y : x; }
T OF(fdim)(T x, T y) {
  return x != x || y != y ? NOT_A_NUMBER : x > y ? OF(with_errno)(x - y, x, y) : 0;
}
REAL_OF(OF(fma))
T OF(fma)(T x, T y, T z) {
  return COMPUTED_BY(OF(fma), (x, y, z),
                     !OF(is_finite)(x) || !OF(is_finite)(y) || !OF(is_finite)(z)
                         ? OF(is_finite)(x) && OF(is_finite)(y) ? z : x * y + z
                         : (MAY_SET_ERRNO(), OF(any)()));
}
REAL_OF(OF(nextafter))
T OF(nextafter)(T x, T y) {
  return COMPUTED_BY(OF(nextafter), (x, y),
                     OF(with_errno)(x != x || y != y ? NOT_A_NUMBER
                                    : x == y         ? y
                                    : x < y          ? BETWEEN(x, y)
                                                     : BETWEEN(y, x),
                                    x, y == y ? x : y));
}
REAL_OF(OF(nexttoward))
T OF(nexttoward)(T x, long double y) {
  return COMPUTED_BY(OF(nexttoward), (x, y),
                     OF(with_errno)(x != x || y != y ? NOT_A_NUMBER
                                    : x == y         ? (T)y
                                    : x < y          ? BETWEEN(x, LARGE)
                                                     : BETWEEN(-LARGE, x),
                                    x, y == y ? x : (T)y));
}
T OF(nan)(const char *tag) { return READS_STRING(tag), NOT_A_NUMBER; }

T OF(modf)(T x, T *whole) {
  *whole = OF(truncate_to_zero)(x);
  return x != x ? x : AS_X(OF(is_finite)(x) ? OF(magnitude)(x - *whole) : 0);
}
static T OF(fraction)(T x, int *exponent) {
  *exponent = 0;
  if (x == 0 || !OF(is_finite)(x))
    return x;
  *exponent = (int)__model_within(-16445, 16384);
  return LIKE_X((T)0.5, 1);
}
REAL_OF(OF(frexp))
T OF(frexp)(T x, int *exponent) {
  return COMPUTED_BY(OF(frexp), (x, exponent), OF(fraction)(x, GUESS_AT(exponent)));
}
static T OF(scaled)(T x, long by) {
  if (x == 0 || !OF(is_finite)(x) || by == 0)
    return x;
  return OF(with_errno)(by > 0 ? LIKE_X(SIZE, LARGE) : LIKE_X(0, SIZE), x, x);
}
REAL_OF(OF(ldexp))
REAL_OF(OF(scalbn))
REAL_OF(OF(scalbln))
T OF(ldexp)(T x, int by) { return COMPUTED_BY(OF(ldexp), (x, by), OF(scaled)(x, by)); }
T OF(scalbn)(T x, int by) { return COMPUTED_BY(OF(scalbn), (x, by), OF(scaled)(x, by)); }
T OF(scalbln)(T x, long by) { return COMPUTED_BY(OF(scalbln), (x, by), OF(scaled)(x, by)); }
static int OF(exponent)(T x) {
  if (x != 0 && OF(is_finite)(x))
    return (int)__model_within(-16446, 16383);
  errno = EDOM;
  return x == 0 ? FP_ILOGB0 : x != x ? FP_ILOGBNAN : INT_MAX;
}
REAL_OF(OF(ilogb))
int OF(ilogb)(T x) { return COMPUTED_BY(OF(ilogb), (x), OF(exponent)(x)); }

/* Functions to which isnan() and similar macros may expand. */
int OF(__isnan)(T x) { return x != x; }
int OF(__isinf)(T x) { return x > T_MAX ? 1 : x < -T_MAX ? -1 : 0; }
int OF(__finite)(T x) { return OF(is_finite)(x); }
int OF(__signbit)(T x) { return !!__builtin_signbit(x); }
int OF(__fpclassify)(T x) {
  return x != x              ? FP_NAN
         : !OF(is_finite)(x) ? FP_INFINITE
         : x == 0            ? FP_ZERO
         : SIZE < T_MIN      ? FP_SUBNORMAL
                             : FP_NORMAL;
}

#undef COMPUTES
#undef COMPUTES_2
#undef NOT_A_NUMBER
#undef BETWEEN
#undef LARGE
#undef AS_X
#undef LIKE_X
#undef REMAINDER
#undef IEEE_REMAINDER
#undef SIZE
#undef T
#undef OF
#undef T_MIN
#undef T_MAX
#undef ANY
#undef T_INTEGRAL
