/* Numbers. */

/* A typical number, or a special value. */
#ifndef HAS_SAMPLE
#define HAS_SAMPLE
static double sample(void) {
  const double special[] = {0, -0.0, 1, -1, 0.5, -0.5, 1e300, -1e300, 1e-310, INFINITY, -INFINITY, NAN, 2.5, -3.5, 1e18};
  return draw() % 3 ? (double)within(-200, 200) / 8 : special[draw() % 15];
}
#endif
/* There is one NaN here. */
#define OUT(value)                                                             \
  ({                                                                           \
    const __typeof__(value) it = (value);                                      \
    *(__typeof__(value) *)block() = it == it ? it : 0;                         \
    out_double((double)it);                                                    \
  })
#define FOR_EACH_TYPE(EACH, name) EACH(name, double) EACH(name##f, float) EACH(name##l, long double)
#define ONE(name, type) CASE(name) { const type x = (type)sample(); OUT(F(name)(x)); }
#define TWO(name, type) CASE(name) { const type x = (type)sample(), y = (type)sample(); OUT(F(name)(x, y)); }
#define WHOLE(name, type) CASE(name) { const type x = (type)sample(); out((long)F(name)(x)); }
#define CLASS(name, type) CASE(name) { const type x = (type)sample(); out(!!F(name)(x)); }
FOR_EACH_TYPE(ONE, fabs) FOR_EACH_TYPE(ONE, trunc) FOR_EACH_TYPE(ONE, floor) FOR_EACH_TYPE(ONE, ceil) FOR_EACH_TYPE(ONE, round)
FOR_EACH_TYPE(ONE, rint) FOR_EACH_TYPE(ONE, nearbyint) FOR_EACH_TYPE(ONE, sqrt) FOR_EACH_TYPE(ONE, cbrt)
FOR_EACH_TYPE(ONE, sin) FOR_EACH_TYPE(ONE, cos) FOR_EACH_TYPE(ONE, tan) FOR_EACH_TYPE(ONE, asin) FOR_EACH_TYPE(ONE, acos) FOR_EACH_TYPE(ONE, atan)
FOR_EACH_TYPE(ONE, sinh) FOR_EACH_TYPE(ONE, cosh) FOR_EACH_TYPE(ONE, tanh) FOR_EACH_TYPE(ONE, asinh) FOR_EACH_TYPE(ONE, acosh) FOR_EACH_TYPE(ONE, atanh)
FOR_EACH_TYPE(ONE, exp) FOR_EACH_TYPE(ONE, exp2) FOR_EACH_TYPE(ONE, expm1) FOR_EACH_TYPE(ONE, log) FOR_EACH_TYPE(ONE, log2) FOR_EACH_TYPE(ONE, log10)
FOR_EACH_TYPE(ONE, log1p) FOR_EACH_TYPE(ONE, logb) FOR_EACH_TYPE(ONE, erf) FOR_EACH_TYPE(ONE, erfc) FOR_EACH_TYPE(ONE, tgamma)
FOR_EACH_TYPE(TWO, copysign) FOR_EACH_TYPE(TWO, pow) FOR_EACH_TYPE(TWO, atan2) FOR_EACH_TYPE(TWO, hypot) FOR_EACH_TYPE(TWO, fmod) FOR_EACH_TYPE(TWO, remainder)
FOR_EACH_TYPE(TWO, fmin) FOR_EACH_TYPE(TWO, fmax) FOR_EACH_TYPE(TWO, fdim) FOR_EACH_TYPE(TWO, nextafter) FOR_EACH_TYPE(TWO, nexttoward)
FOR_EACH_TYPE(WHOLE, ilogb)
FOR_EACH_TYPE(CLASS, __isnan) FOR_EACH_TYPE(CLASS, __isinf) FOR_EACH_TYPE(CLASS, __finite) FOR_EACH_TYPE(CLASS, __signbit) FOR_EACH_TYPE(CLASS, __fpclassify)
#define ROUNDED(name, type) CASE(name) { const type x = (type)sample(); out((long)F(name)(x)); }
FOR_EACH_TYPE(ROUNDED, lround) FOR_EACH_TYPE(ROUNDED, llround) FOR_EACH_TYPE(ROUNDED, lrint) FOR_EACH_TYPE(ROUNDED, llrint)
#define GAMMA(name, type) CASE(name) { const type x = (type)sample(); OUT(F(name)(x)), out(x != x || *V(signgam) > 0); }
FOR_EACH_TYPE(GAMMA, lgamma)
#define THREE(name, type) CASE(name) { const type x = (type)sample(), y = (type)sample(), z = (type)sample(); OUT(F(name)(x, y, z)); }
FOR_EACH_TYPE(THREE, fma)
#define SCALED(name, type) CASE(name) { const type x = (type)sample(); OUT(F(name)(x, (int)within(-2000, 2000))); }
FOR_EACH_TYPE(SCALED, ldexp) FOR_EACH_TYPE(SCALED, scalbn) FOR_EACH_TYPE(SCALED, scalbln)
#define SPLIT(name, type) CASE(name) { const type x = (type)sample(); int n = 0; OUT(F(name)(x, &n)), out(n); }
FOR_EACH_TYPE(SPLIT, frexp)
#define QUOTIENT(name, type) CASE(name) { const type x = (type)sample(); int n = 0; OUT(F(name)(x, (type)sample(), &n)), out(n); }
FOR_EACH_TYPE(QUOTIENT, remquo)
#define PARTS(name, type) CASE(name) { const type x = (type)sample(); type whole = 0; OUT(F(name)(x, &whole)), OUT(whole); }
FOR_EACH_TYPE(PARTS, modf)
#define TAGGED(name, type) CASE(name) { const type x = F(name)(""); out(x != x); }
FOR_EACH_TYPE(TAGGED, nan)
#define PAIR(name, type) CASE(name) { type sine, cosine; F(name)((type)sample(), &sine, &cosine); OUT(sine), OUT(cosine); }
FOR_EACH_TYPE(PAIR, sincos)

CASE(exceptions) {
  out(F(feclearexcept)(FE_ALL_EXCEPT)), out(F(feraiseexcept)(FE_INEXACT)), out(F(fetestexcept)(FE_ALL_EXCEPT));
  fexcept_t flags;
  fenv_t all;
  out(F(fegetexceptflag)(&flags, FE_ALL_EXCEPT)), out(F(fesetexceptflag)(&flags, FE_ALL_EXCEPT)), out(F(fegetenv)(&all)), out(F(feholdexcept)(&all));
  out(F(fesetenv)(&all)), out(F(feupdateenv)(FE_DFL_ENV));
}
CASE(whole_numbers) {
  const long a = number(), b = within(1, 99);
  out(F(abs)((int)within(-99, 99))), out(F(labs)(b)), out(F(llabs)(-b)), out(F(imaxabs)(-b));
  out(F(div)((int)b, 7).rem), out(F(ldiv)(a, b).quot), out(F(lldiv)(a, b).rem), out(F(imaxdiv)(a, b).quot);
}

#undef OUT
#undef FOR_EACH_TYPE
#undef ONE
#undef TWO
#undef WHOLE
#undef CLASS
#undef ROUNDED
#undef GAMMA
#undef THREE
#undef SCALED
#undef SPLIT
#undef QUOTIENT
#undef PARTS
#undef TAGGED
#undef PAIR
