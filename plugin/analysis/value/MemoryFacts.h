//===- MemoryFacts.h - Unit-wide facts about memory -------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// The flow-insensitive facts that the interval analysis needs about a whole unit:
// which calls may free memory, and whether the library retains pointers to buffers.
// The effects of functions are over-approximated and propagated over the call graph.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_VALUE_MEMORYFACTS_H
#define TRANSVER_ANALYSIS_VALUE_MEMORYFACTS_H

#include "support/Library.h"
#include "clang/AST/ASTContext.h"
#include "clang/AST/Expr.h"
#include "llvm/ADT/DenseSet.h"

namespace transver {

class UnitCFAs;

/// Facts about how a whole translation unit uses memory. The default values are
/// the conservative ones.
struct MemoryRules {
  /// The library may write to a buffer that was passed in an earlier call.
  bool KeepsBuffers = true;
  /// The functions (canonical declarations) whose call may run code of the
  /// program that frees memory. A library function is included if one of its
  /// callbacks frees memory, but not merely because it does so itself.
  llvm::DenseSet<const clang::FunctionDecl *> MayFree;
  /// The unit has assembly, atomics, cleanup functions, threads, signal
  /// handlers or longjmp. No fact about memory then survives from one operation
  /// to the next.
  bool IsOpen = true;
  /// Signal handlers are the only reason for IsOpen.
  bool HasOnlyHandlers = false;
};

MemoryRules memoryRulesOf(UnitCFAs &Unit);

/// True if the library function F may free one of the program's allocations.
bool mayRelease(const clang::FunctionDecl &F);

/// Returns the callee if it is a library function, with or without a model.
/// Returns null for the program's own functions and for indirect calls.
const clang::FunctionDecl *libraryCallee(const clang::CallExpr &Call);
bool isCallOf(const clang::Expr *E, Trait T);
/// Returns the argument that is an upper bound on the result of \p Call, such
/// as n in `read(fd, buf, n)`, or null if there is none.
const clang::Expr *resultLimitOf(const clang::CallExpr &Call);

/// Returns the array variable that decays to the pointer E, or null.
const clang::VarDecl *decayedArray(const clang::Expr *E);

/// True if the lvalue is a part of a union.
bool isInUnion(const clang::Expr *LValue);

} // namespace transver

#endif
