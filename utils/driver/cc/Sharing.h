//===- Sharing.h - Sharing state between shared libraries -------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// The automata keep their state in weak symbols, which the dynamic linker
// unifies. If it cannot see them, each library has its own state, and memory
// that one library allocates and another frees causes a false alarm. This
// happens with dlopen(), -Bsymbolic and version scripts.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_CC_SHARING_H
#define TRANSVER_DRIVER_CC_SHARING_H

#include <string>
#include <vector>

namespace transver {

/// Modifies the link command \p Command so that the state symbols are exported
/// and preemptible. Returns false after an error.
bool shareState(std::vector<std::string> &Command);

} // namespace transver

#endif
