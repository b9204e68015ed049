/* SPDX-License-Identifier: Apache-2.0 */
/* The functions of <complex.h> for the element type T. OF(name) adds the type's suffix. */

static T _Complex OF(any)(void) {
  T _Complex value;
  __VERIFIER_nondet_memory(&value, sizeof value);
  return value;
}
static T OF(between)(T low, T high) {
  T value;
  __VERIFIER_nondet_memory(&value, sizeof value);
  return value >= low && value <= high ? value : low;
}

T OF(creal)(T _Complex z) { return __real__ z; }
T OF(cimag)(T _Complex z) { return __imag__ z; }
T _Complex OF(conj)(T _Complex z) {
  __imag__ z = -__imag__ z;
  return z;
}

#define REAL_OF(name) REAL(name)
#define COMPUTED_BY(name, arguments, guess) COMPUTED(name, arguments, guess)
#define COMPUTES(name) \
  REAL_OF(OF(name))    \
  T _Complex OF(name)(T _Complex z) { return COMPUTED_BY(OF(name), (z), OF(any)()); }
COMPUTES(cproj)
COMPUTES(csqrt)
COMPUTES(cexp)
COMPUTES(clog)
COMPUTES(csin)
COMPUTES(ccos)
COMPUTES(ctan)
COMPUTES(casin)
COMPUTES(cacos)
COMPUTES(catan)
COMPUTES(csinh)
COMPUTES(ccosh)
COMPUTES(ctanh)
COMPUTES(casinh)
COMPUTES(cacosh)
COMPUTES(catanh)
REAL_OF(OF(cpow))
REAL_OF(OF(cabs))
REAL_OF(OF(carg))
T _Complex OF(cpow)(T _Complex x, T _Complex y) { return COMPUTED_BY(OF(cpow), (x, y), OF(any)()); }
T OF(cabs)(T _Complex z) {
  return COMPUTED_BY(OF(cabs), (z),
                     __real__ z != __real__ z || __imag__ z != __imag__ z
                         ? __real__ z + __imag__ z
                         : OF(between)(0, (T)__builtin_inf()));
}
T OF(carg)(T _Complex z) {
  return COMPUTED_BY(OF(carg), (z),
                     __real__ z != __real__ z || __imag__ z != __imag__ z
                         ? __real__ z + __imag__ z
                         : OF(between)((T)-3.1416, (T)3.1416));
}

#undef COMPUTES
#undef REAL_OF
#undef COMPUTED_BY
#undef T
#undef OF
