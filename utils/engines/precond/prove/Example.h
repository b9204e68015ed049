//===- Example.h - Test harnesses for failing checks ------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_ENGINES_PRECOND_PROVE_EXAMPLE_H
#define TRANSVER_ENGINES_PRECOND_PROVE_EXAMPLE_H

#include "engines/precond/exec/SymbolicExecutor.h"
#include "engines/precond/prove/ProofContext.h"
#include "llvm/Support/JSON.h"

namespace transver::precond {

/// Builds a call of the executed function from a solver model that satisfies
/// the known preconditions, reaches \p Check and satisfies \p Fails. In the
/// result, `main` is C code to append to the translation unit, and `inputs`
/// lists the input values for display. Returns an empty object if no call is
/// found.
llvm::json::Object buildExampleCall(ProofContext &K, SymbolicExecutor &M,
                                    const Step &Check, Ref Fails);

} // namespace transver::precond

#endif
