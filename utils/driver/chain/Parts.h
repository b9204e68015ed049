//===- Parts.h - Joining the verdicts on a program's parts ------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_DRIVER_CHAIN_PARTS_H
#define TRANSVER_DRIVER_CHAIN_PARTS_H

#include "llvm/ADT/ArrayRef.h"
#include <string>

namespace transver {

/// Prints the verdict that follows from the results of `check --part I/N --json` in
/// \p Files. Returns the exit status.
int joinParts(llvm::ArrayRef<std::string> Files);

} // namespace transver

#endif
