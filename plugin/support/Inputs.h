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

/// The scanf family. Most analyses approximate these functions as writing
/// arbitrary values through their arguments.
inline const llvm::StringRef FormattedInput[] = {
    "scanf",           "fscanf",         "__isoc99_scanf",
    "__isoc99_fscanf", "__isoc23_scanf", "__isoc23_fscanf"};

/// The prefix of scanf functions specialized to one format
/// (passes/link/ScanfCalls.h). The original name and a number follow it.
constexpr char ByFormat[] = "__model_by_format_";

/// The generated function that calls a signal's handler
/// (passes/link/Signals.h).
constexpr char CallOfHandlers[] = "__model_call_handler";

/// The function that library models call after consuming or waiting for input
/// (utils/models/models.h).
constexpr char InputTaken[] = "__model_took";

} // namespace transver

#endif
