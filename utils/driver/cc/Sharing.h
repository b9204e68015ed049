//===- Sharing.h - Sharing state between shared libraries -------*- C++ -*-===//
//
// The automata keep their state in weak symbols, which the dynamic linker
// unifies. If it cannot see them, each library has its own state, and memory
// that one library allocates and another frees causes a false alarm. This
// happens with dlopen(), -Bsymbolic and version scripts.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_CC_SHARING_H
#define TRANSVER_DRIVER_CC_SHARING_H

#include "llvm/ADT/ArrayRef.h"
#include <string>
#include <vector>

namespace transver {

/// Returns true if an automaton named in the plugin options \p PluginArgs has state.
bool keepsState(llvm::ArrayRef<std::string> PluginArgs);

/// Returns true if an automaton named in the plugin options \p PluginArgs
/// queries the heap allocator. The program must then be linked with TransVer's
/// allocator.
bool monitorsHeap(llvm::ArrayRef<std::string> PluginArgs);

/// Modifies the link command \p Command so that the state symbols are exported
/// and preemptible. Returns false after an error.
bool shareState(std::vector<std::string> &Command);

} // namespace transver

#endif
