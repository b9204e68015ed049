//===- Memory.h - Unit-wide facts about memory ------------------*- C++ -*-===//
//
// The flow-insensitive facts that the buffer-bounds analysis (BufferBounds.h)
// needs about a whole unit: which calls may free or write memory, whether
// characters may be written through another type, and whether the library
// retains pointers to buffers. The effects of functions are over-approximated
// and propagated over the call graph.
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

/// The unit-wide facts. The defaults make no guarantees.
struct MemoryRules {
  /// No character pointer is converted to a pointer to another type, or vice
  /// versa.
  bool KeepsTypes = false;
  /// The library may write to a buffer that was passed in an earlier call.
  bool KeepsBuffers = true;
  /// The canonical functions that may run code of the program which frees
  /// memory. For a library function, this covers its callbacks but not its own
  /// effect.
  llvm::DenseSet<const clang::FunctionDecl *> MayFree;
  /// Like MayFree, for code that writes anything other than a non-character
  /// scalar variable.
  llvm::DenseSet<const clang::FunctionDecl *> MayWrite;
  /// The unit has assembly, atomics, cleanup functions, threads, signal
  /// handlers or longjmp. No fact about memory then survives from one operation
  /// to the next.
  bool IsOpen = true;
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
/// Returns the argument that bounds the result of Call, as the size does for
/// `read`, or null.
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
