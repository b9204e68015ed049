//===- Memory.h - Unit-wide facts about memory ------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// The flow-insensitive facts that the buffer-bounds analysis (BufferBounds.h)
// needs about a whole unit: which calls may free or write memory, and whether
// the library retains pointers to buffers. The effects of functions are
// over-approximated and propagated over the call graph.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_VALUE_MEMORY_H
#define TRANSVER_ANALYSIS_VALUE_MEMORY_H

#include "support/Library.h"
#include "clang/AST/ASTContext.h"
#include "clang/AST/Expr.h"
#include "llvm/ADT/DenseSet.h"

namespace transver {

class UnitCFAs;

/// Facts about how a whole translation unit uses memory. The default values are
/// the conservative ones.
struct MemoryRules {
  /// The written variables (canonical declarations) into which no pointer
  /// points.
  llvm::DenseSet<const clang::VarDecl *> Unaddressed;
  /// The library may write to a buffer that was passed in an earlier call.
  bool KeepsBuffers = true;
  /// The functions (canonical declarations) whose call may run code of the
  /// program that frees memory. A library function is included if one of its
  /// callbacks frees memory, but not merely because it does so itself.
  llvm::DenseSet<const clang::FunctionDecl *> MayFree;
  /// The functions whose call may run code of the program that could modify a
  /// string, that is, write anything but a non-character scalar variable.
  /// Library functions are treated as in MayFree.
  llvm::DenseSet<const clang::FunctionDecl *> MayWrite;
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

/// Returns the canonical arrays in Body that do not escape: they are only
/// subscripted, or passed to library functions that retain no pointer.
llvm::DenseSet<const clang::VarDecl *> privateArrays(clang::Stmt *Body);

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

/// Returns the size in bytes of the pointee of T: 1 for `void *`, 0 if T is not
/// a pointer.
uint64_t pointeeSizeOf(clang::QualType T, const clang::ASTContext &Context);

/// Strips parentheses, and pointer casts that preserve the size of the pointee.
const clang::Expr *asPointer(const clang::Expr *E,
                             const clang::ASTContext &Context);

} // namespace transver

#endif
