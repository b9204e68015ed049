//===- InvariantExport.h - Loop invariants as C expressions -----*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Collects the invariants and transition invariants that an analysis has
// proved, expressed in the program's variable names, so that they can be
// written to a witness and validated by another tool:
//
//     i >= 0 && i <= 10          i > \at(i, AnyPrev)
//
// They hold at the loop head, just before the condition is evaluated. `\at`
// refers to any earlier visit of the head, including visits during earlier
// iterations of an enclosing loop. So for each enclosing loop the export also
// lists the variables that are unchanged since that loop's head.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_SUPPORT_INVARIANTEXPORT_H
#define TRANSVER_SUPPORT_INVARIANTEXPORT_H

#include "shared/Reported.h"
#include "clang/AST/ASTContext.h"
#include "llvm/ADT/MapVector.h"
#include "llvm/ADT/StringMap.h"

namespace transver {

/// The `while`, `for` and `do` loops of the user's functions. Facts about other
/// statements are ignored.
class LoopHeads {
public:
  explicit LoopHeads(const clang::ASTContext &Context);

  /// Returns true if V is visible under its name at the head of Loop.
  bool names(const clang::Stmt *Loop, const clang::VarDecl &V) const;
  /// Sets the transition invariant for one entry into Loop, a relation over the
  /// variables Of. IsMonotone means that the loop never moves them in the
  /// opposite direction.
  void setTransitionInvariant(const clang::Stmt *Loop, std::string Relation,
                              llvm::ArrayRef<const clang::VarDecl *> Of,
                              bool IsMonotone);
  /// Returns true if the transition invariant may depend on V's value at the
  /// head.
  bool transitionDependsOn(const clang::Stmt *Loop,
                           const clang::VarDecl &V) const;
  /// Adds an invariant, unless Condition is empty. IsSupport marks a supporting
  /// invariant of the transition invariant.
  void addInvariant(const clang::Stmt *Loop, std::string Condition,
                    bool IsSupport = false);

  /// Returns all loops in the form of the report.
  std::vector<reported::Loop> toReport() const;

private:
  struct Head {
    const clang::FunctionDecl *Function;
    llvm::StringMap<const clang::NamedDecl *> Locals;
    /// Each enclosing loop, with the statement of its body that contains this
    /// loop.
    std::vector<std::pair<const clang::Stmt *, const clang::Stmt *>> Around;
    bool IsReentered = false; ///< a `goto` may enter the loop again
    std::vector<std::string> Invariants = {}, Supports = {};
    std::string Transition = {};
    std::vector<const clang::VarDecl *> Monotone = {}, DependsOn = {};
  };
  class Finder;

  std::vector<std::string> kept(const clang::Stmt *Outer,
                                const clang::Stmt *UpTo,
                                const clang::Stmt *Inner) const;

  const clang::ASTContext &Context;
  llvm::MapVector<const clang::Stmt *, Head> All;
};

/// Returns `\at(LValue, AnyPrev)`.
std::string earlier(llvm::StringRef LValue);

/// Returns the condition `Low <= V <= High`, without the bounds that V's type
/// implies.
std::string boundsOf(const clang::VarDecl &V, __int128 Low, __int128 High);

} // namespace transver

#endif
