//===- Memory.h - What a unit does to texts and blocks ----------*- C++ -*-===//
//
// What has to be known of a program as a whole before something is known of a text
// or a block of memory at one place of it (Extents.h): who releases memory, whether
// characters are written as something else, what the library may write later.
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

/// What is known of a unit as a whole that matters for texts and blocks.
struct MemoryRules {
  /// No pointer to characters becomes one to something else.
  bool KeepsTypes = false;
  /// The library may write to a buffer that it was given before.
  bool KeepsBuffers = true;
  /// Functions with a body that may release memory, canonical.
  llvm::DenseSet<const clang::FunctionDecl *> MayFree;
  /// Those that may write to more than their own variables.
  llvm::DenseSet<const clang::FunctionDecl *> MayWrite;
  /// Other code may run between two operations, or assembler: nothing is known.
  bool IsOpen = true;
};

MemoryRules memoryRulesOf(UnitCFAs &Unit);

/// Whether a function of the library may release a block that the program has.
bool mayRelease(const clang::FunctionDecl &F);

/// The arrays in Body, canonical, of which no pointer is left anywhere: elements are
/// used, and functions of the library that keep nothing get them.
llvm::DenseSet<const clang::VarDecl *> privateArrays(clang::Stmt *Body);

/// The function that Call calls if the library has it, also if the world's body is
/// here; null if the program has one of its own, or nobody knows.
const clang::FunctionDecl *libraryCallee(const clang::CallExpr &Call);
bool isCallOf(const clang::Expr *E, Trait T);
/// The argument of Call that its result does not exceed; null if there is none.
const clang::Expr *resultLimitOf(const clang::CallExpr &Call);

/// The array variable that decays there; null if there is none.
const clang::VarDecl *decayedArray(const clang::Expr *E);

/// Whether the lvalue is a part of a union.
bool isInUnion(const clang::Expr *LValue);

/// The bytes of what a pointer of type T counts in.
uint64_t pointeeSizeOf(clang::QualType T, const clang::ASTContext &Context);

/// E without parentheses and the casts that keep a pointer and what it counts in.
const clang::Expr *asPointer(const clang::Expr *E,
                             const clang::ASTContext &Context);

} // namespace transver

#endif
