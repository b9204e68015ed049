//===- Callbacks.h - Functions that a harness passes to a library -*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A callback must be consistent, or the library is not to blame: comparisons
// are a total order, equal elements have equal hashes, and allocators allocate.
// Elements are identified by their first byte, since their size is unknown.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_HARNESS_API_CALLBACKS_H
#define TRANSVER_HARNESS_API_CALLBACKS_H

#include "harness/api/Harness.h"

namespace transver::api {

/// Adds to \p H a function that can be passed for the function pointer \p
/// Callback, and returns its name. \p Siblings are the parameters or members
/// that \p Callback is one of.
std::string defineCallback(const Variable &Callback,
                           llvm::ArrayRef<Variable> Siblings, Harness &H);

/// Likewise for the statements \p Body, in which the parameters are p1, p2 and so
/// on. \p Purpose becomes part of the name.
std::string addCallback(const Type &Signature, llvm::StringRef Purpose,
                        llvm::StringRef Body, Harness &H);

/// Returns true if \p Code needs the data that callback_feed() provides.
inline bool readsInput(llvm::StringRef Code) {
  return Code.contains("callback_consume") || Code.contains("callback_input");
}

} // namespace transver::api

#endif
