//===- Parameters.h - What a parameter stands for ---------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// The only word lists for lengths, indices and end pointers. The harness
// generator also sees how a parameter is used, and so accepts a weak hint. The
// admissible preconditions of a function rest on strong hints alone.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_HARNESS_API_PARAMETERS_H
#define TRANSVER_HARNESS_API_PARAMETERS_H

#include "llvm/ADT/StringRef.h"

namespace transver::api {

enum class Hint { None, Weak, Strong };

/// Classifies an integer parameter by its \p Name and the name of its type.
Hint suggestsLength(llvm::StringRef Name, llvm::StringRef TypeName);
/// Returns true if an integer called \p Name looks like an index or an offset.
bool suggestsIndex(llvm::StringRef Name);
/// Classifies a pointer called \p Name as the end of a range.
Hint suggestsEnd(llvm::StringRef Name);

} // namespace transver::api

#endif
