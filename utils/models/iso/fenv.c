/* SPDX-License-Identifier: Apache-2.0 */
/* <fenv.h>. Floating-point exception flags are not tracked, so any may be set. The engine
 * implements fesetround() and fegetround(); a saved environment stores the rounding mode. */
#include "models.h"
#include <fenv.h>

REAL(feclearexcept)
REAL(feraiseexcept)
REAL(fetestexcept)
REAL(fegetexceptflag)
REAL(fesetexceptflag)
REAL(fegetenv)
REAL(feholdexcept)
static int failed(void) { return __VERIFIER_nondet_bool(); }
static int saved(void *to, size_t size) {
  __model_bytes(to, size);
  return failed();
}
int feclearexcept(int which) { return COMPUTED(feclearexcept, (which), failed()); }
int feraiseexcept(int which) { return COMPUTED(feraiseexcept, (which), failed()); }
int fetestexcept(int which) {
  return COMPUTED(fetestexcept, (which), __VERIFIER_nondet_int() & which & FE_ALL_EXCEPT);
}
int fegetexceptflag(fexcept_t *to, int which) {
  return COMPUTED(fegetexceptflag, (to, which), saved(GUESS_AT(to), sizeof *to));
}
int fesetexceptflag(const fexcept_t *from, int which) {
  return COMPUTED(fesetexceptflag, (from, which), ((void)*from, failed()));
}
#ifdef __MODEL_RUNS
REAL(fesetenv)
REAL(feupdateenv)
int fegetenv(fenv_t *to) { return __model_real_fegetenv(to); }
int feholdexcept(fenv_t *to) { return __model_real_feholdexcept(to); }
int fesetenv(const fenv_t *from) { return __model_real_fesetenv(from); }
int feupdateenv(const fenv_t *from) { return __model_real_feupdateenv(from); }
#else
static int save(fenv_t *to) {
  __model_bytes(to, sizeof *to);
  *(int *)to = fegetround();
  return failed();
}
static int restore(const fenv_t *from) {
  return fesetround(from == FE_DFL_ENV ? FE_TONEAREST : *(const int *)from) || failed();
}
int fegetenv(fenv_t *to) { return save(to); }
int feholdexcept(fenv_t *to) { return save(to); }
int fesetenv(const fenv_t *from) { return restore(from); }
int feupdateenv(const fenv_t *from) { return restore(from); }
#endif
