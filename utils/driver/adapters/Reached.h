//===- Reached.h - Reachable external symbols -------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A program often contains many functions that it never calls, and their
// callees are irrelevant to its executions. With -ffunction-sections, each
// function has its own section, whose relocations name the symbols it uses.
// This traverses them from main, like a linker's garbage collection.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_ADAPTERS_REACHED_H
#define TRANSVER_DRIVER_ADAPTERS_REACHED_H

#include "llvm/ADT/StringRef.h"
#include "llvm/Support/Error.h"
#include <set>
#include <string>

namespace transver {

/// Returns the undefined symbols of the object file \p Path that are reachable
/// from a constructor, a destructor, or a function whose name ends in `main`.
llvm::Expected<std::set<std::string>>
findReachableExternals(llvm::StringRef Path);

} // namespace transver

#endif
