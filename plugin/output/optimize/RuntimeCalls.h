//===- RuntimeCalls.h - Calls of the monitors' runtime ----------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_OUTPUT_OPTIMIZE_RUNTIMECALLS_H
#define TRANSVER_OUTPUT_OPTIMIZE_RUNTIMECALLS_H

#include "llvm/IR/Instructions.h"
#include "llvm/IR/Module.h"

namespace transver::runtime {

/// Symbols of weave/runtime/native.c and weave/runtime/watched.c.
constexpr llvm::StringLiteral Fails = "__transver_fails",
                              CheckMember = "__transver_watched_WITHIN_member",
                              CheckElement =
                                  "__transver_watched_WITHIN_element",
                              BoundsCache = "__transver_memory_cache",
                              Push = "__transver_memory_push",
                              Pop = "__transver_memory_pop",
                              RegisterLocal = "__transver_watched_push",
                              RegisterStatic = "__transver_watched_static",
                              KeepInMemory = "__transver_watched_stays";

/// The metadata of a variable that is in memory only for leak detection.
constexpr llvm::StringLiteral LeakRoot = "transver.root";

/// Returns true if \p V is a direct call of the function \p Name.
inline bool isCallOf(const llvm::Value &V, llvm::StringRef Name) {
  const auto *Call = llvm::dyn_cast<llvm::CallInst>(&V);
  return Call && Call->getCalledFunction() &&
         Call->getCalledFunction()->getName() == Name;
}

/// Returns the direct calls of the function \p Name.
inline std::vector<llvm::CallInst *> callsOf(llvm::Module &M,
                                             llvm::StringRef Name) {
  std::vector<llvm::CallInst *> Calls;
  if (llvm::Function *F = M.getFunction(Name))
    for (llvm::User *U : F->users())
      if (isCallOf(*U, Name))
        Calls.push_back(llvm::cast<llvm::CallInst>(U));
  return Calls;
}

} // namespace transver::runtime

#endif
