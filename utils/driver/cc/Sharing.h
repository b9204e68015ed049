//===- Sharing.h - One state for a program and its libraries ----*- C++ -*-===//
//
// The state of automata is in weak symbols, which the dynamic linker joins.
// Where it does not see them, each library has a state of its own, and a block
// that one allocates and another frees is a false alarm. That is so for what a
// program loads later, under -Bsymbolic, and under a version script.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_CC_SHARING_H
#define TRANSVER_DRIVER_CC_SHARING_H

#include "llvm/ADT/ArrayRef.h"
#include <string>
#include <vector>

namespace transver {

/// Whether an automaton that the plugin's Words name remembers something.
bool keepsState(llvm::ArrayRef<std::string> Words);

/// Whether one asks the program's allocator, which then has to be ours.
bool monitorsHeap(llvm::ArrayRef<std::string> Words);

/// Changes Command, which makes clang link, so that the symbols of the state
/// are exported and may be another file's. False after an error.
bool shareState(std::vector<std::string> &Command);

} // namespace transver

#endif
