//===- LibraryCalls.h - What a library call reads and writes ----*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Applies the library table (automata/library.txt) to one call, for the
// analyses that select the state of a loop. The table says that a function has
// no state of its own; its prototype and its format say which memory it uses.
//
// The result over-approximates the accesses to the program's memory, except for
// errno. The contents of a FILE are not the program's memory.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_EFFECTS_LIBRARYCALLS_H
#define TRANSVER_ANALYSIS_EFFECTS_LIBRARYCALLS_H

#include "support/Library.h"
#include "clang/AST/Expr.h"

namespace transver {

/// Memory that a library function may read, and if IsWrite also write.
struct LibraryAccess {
  enum class Size {
    Object,     ///< The object that the pointer points to.
    Counted,    ///< As many bytes as the third argument gives.
    String,     ///< Up to the null terminator.
    Everything, ///< Any memory. There is no pointer.
    Unknown
  };
  /// The argument, or null for the pointers in a va_list.
  const clang::Expr *Pointer;
  Size Extent;
  bool IsWrite;
};

/// Returns the effect of \p Call, a direct call of a library function. Unlike
/// for externalOf(), a stateless function counts as External::Pure although it
/// may write through its arguments.
External effectOfLibraryCall(const clang::CallExpr &Call);

/// Returns the accesses of \p Call, which is not External::Stateful or is a
/// read at the end of its file.
llvm::SmallVector<LibraryAccess, 2>
accessesOfLibraryCall(const clang::CallExpr &Call);

/// True if \p Call reads input, and its result shows the end of the file.
bool reportsEndOfFile(const clang::CallExpr &Call);

/// True if \p F is a library function that the table describes and that a
/// system header defines inline, as glibc does when optimizing.
bool isInlineLibraryFunction(const clang::FunctionDecl &F);

/// Returns the callee if \p E is the call that yields the address of errno.
const clang::FunctionDecl *errnoFunction(const clang::Expr &E);

/// True if \p T is `va_list`, or the type to which that decays.
bool isArgumentList(clang::QualType T, const clang::ASTContext &Context);

} // namespace transver

#endif
