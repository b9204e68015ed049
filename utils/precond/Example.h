//===- Example.h - A call that comes to a failing check ---------*- C++ -*-===//

#ifndef TRANSVER_PRECOND_EXAMPLE_H
#define TRANSVER_PRECOND_EXAMPLE_H

#include "Knowledge.h"
#include "SymbolicExecutor.h"
#include "llvm/Support/JSON.h"

namespace transver::precond {

/// A call of the function of M that keeps the needs which are known, and for which control comes to Check and Fails holds, as far as the
/// solver sees: `main` is C that stands behind the unit and makes it, `inputs` are its values
/// for a reader. Empty if there is none.
llvm::json::Object exampleOf(Knowledge &K, Machine &M, const Step &Check,
                             Ref Fails);

} // namespace transver::precond

#endif
