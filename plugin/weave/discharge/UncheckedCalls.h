//===- UncheckedCalls.h - Calls whose faults go unnoticed -------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A call can fail in ways that no assertion observes: printf() reads an argument
// that is not there, a function returns without a value, read() waits for a pipe
// that only the program itself could fill. These queries find such calls in the
// reachable code of the program, so that the affected property is not proved.
//
// They are syntactic and over-approximate. Each returns the reason with its
// location, or an empty string.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_DISCHARGE_UNCHECKEDCALLS_H
#define TRANSVER_WEAVE_DISCHARGE_UNCHECKEDCALLS_H

#include "support/Fits.h"
#include "support/Locations.h"
#include "clang/AST/Expr.h"
#include <string>
#include <vector>

namespace transver {

class UncheckedCalls {
public:
  /// \p IsOpen means that other units of the program are instrumented too.
  explicit UncheckedCalls(clang::ASTContext &Context, bool IsOpen = false);

  /// Returns true if \p F may end the program although automata see no exit.
  static bool isHiddenExit(const clang::FunctionDecl &F);

  /// Finds a call that may access invalid memory through its variadic
  /// arguments, or jump into a function that has returned.
  LocatedReason findInvalidAccess() const;
  /// Finds a pointer argument that the callee's library model does not use.
  LocatedReason findIgnoredPointer() const;
  /// Finds a string of the library that the program keeps, and may misuse. \p MayWrite returns whether any read-only string may be written.
  LocatedReason
  findKeptLibraryString(llvm::function_ref<bool()> MayWrite) const;
  /// Finds a call that may read a missing argument, or whose missing result may
  /// be used.
  LocatedReason findMissingValue() const;
  /// Finds a function that may break the promise of a noreturn or nonnull attribute.
  LocatedReason findUncheckedAttribute() const;
  /// Finds a call in an array size of a parameter, which is outside of any
  /// function body.
  LocatedReason findCallInParameter() const;
  /// Finds a variable-length array whose length may not be positive. \p Known
  /// may be null.
  /// Looks at array variables, or with \p InTypes at all other uses of such types.
  LocatedReason findEmptyArray(const KnownValues *Known, bool InTypes) const;
  /// Finds a write or an offset whose extent the assertions do not limit enough.
  LocatedReason findUncheckedExtent() const;
  /// Finds a call that may block forever, whatever the environment does.
  LocatedReason findBlockingCall() const;
  /// Finds a call that may end the program although automata see no exit.
  LocatedReason findHiddenExit() const;
  /// Finds a function whose name satisfies \p IsObserved, and which the library may
  /// call or look up, as in `atexit(reach_error)`.
  LocatedReason
  findCallback(llvm::function_ref<bool(llvm::StringRef)> IsObserved) const;

private:
  LocatedReason findOverlappingCopy() const;
  /// Returns \p Reason with the location of \p E, or nothing if \p E is null.
  LocatedReason at(const clang::Expr *E, const llvm::Twine &Reason) const {
    return E ? LocatedReason(Reason, E->getExprLoc(), Context) : "";
  }

  clang::ASTContext &Context;
  std::vector<const clang::FunctionDecl *> Functions;
  /// The direct calls of functions that the program does not define.
  std::vector<const clang::CallExpr *> LibraryCalls;
  /// The references to functions other than as a callee.
  std::vector<const clang::DeclRefExpr *> FunctionAddresses;
  /// The canonical declarations of the functions whose result may be used.
  llvm::DenseSet<const clang::Decl *> ResultIsUsed;
};

} // namespace transver

#endif
