//===- ReplayFile.h - The inputs of an execution, as text -------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A replay file has one line for each call of an input function. The runtime library reads it (runtime/replay/transver_rt.c).
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_ADAPTERS_REPLAYFILE_H
#define TRANSVER_DRIVER_ADAPTERS_REPLAYFILE_H

#include "llvm/ADT/ArrayRef.h"
#include "llvm/ADT/StringRef.h"
#include <string>

namespace transver {

/// The type and value that one call of __VERIFIER_nondet_*() returns, as in one
/// line of a replay file. Type may also be `@NAME`, which stands for
/// __VERIFIER_nondet_NAME. In that case all inputs of the execution use this
/// form, and their order matters only among the inputs of the same function.
struct Input {
  std::string Type, Value;
};

/// Returns the result type of `__VERIFIER_nondet_<Name>`, or an empty string if
/// it is unknown.
llvm::StringRef typeOfNondet(llvm::StringRef Name);

/// readInput() parses one line `TYPE VALUE` of a replay file. replayText()
/// returns the contents of a replay file that lists \p Inputs.
Input readInput(llvm::StringRef Line);
std::string replayText(llvm::ArrayRef<Input> Inputs);
/// Formats a value for a replay file from its binary digits \p Bits, ignoring
/// separators. A Boolean is read from \p Text instead.
std::string valueFromBits(llvm::StringRef Type, llvm::StringRef Text,
                          llvm::StringRef Bits);

} // namespace transver

#endif
