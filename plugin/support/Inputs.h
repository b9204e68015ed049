//===- Inputs.h - Names of input functions ----------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_SUPPORT_INPUTS_H
#define TRANSVER_SUPPORT_INPUTS_H

#include "clang/AST/Type.h"
#include "llvm/ADT/StringRef.h"

namespace transver {

/// Returns the suffix of the `__VERIFIER_nondet_` function for T, or an empty
/// string if there is none.
llvm::StringRef inputName(clang::QualType T);

/// The generated function that calls a signal's handler
/// (passes/link/Signals.h).
constexpr char CallOfHandlers[] = "__model_call_handler";

/// The function that library models call after consuming or waiting for input
/// (utils/models/models.h).
constexpr char InputTaken[] = "__model_took";

} // namespace transver

#endif
