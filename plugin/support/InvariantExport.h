//===- InvariantExport.h - What a proof says of loops, as C -----*- C++ -*-===//
//
// An analysis that proves something knows what holds at the head of each loop, and
// what moves on from round to round. Another tool can check that, if it is told in the
// program's own names: as the invariants and transition invariants of a witness,
//
//     i >= 0 && i <= 10          i > \at(i, AnyPrev)
//
// The head is where the condition is about to be evaluated. `\at` looks back to any
// earlier visit, also one in an earlier round of a loop around this one; so of each loop
// it is told what those have left as it was since their own heads.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_SUPPORT_INVARIANTEXPORT_H
#define TRANSVER_SUPPORT_INVARIANTEXPORT_H

#include "shared/Reported.h"
#include "clang/AST/ASTContext.h"
#include "llvm/ADT/MapVector.h"
#include "llvm/ADT/StringMap.h"

namespace transver {

/// The `while`, `for` and `do` of the user's functions. What is said of other
/// statements is dropped.
class LoopHeads {
public:
  explicit LoopHeads(const clang::ASTContext &Context);

  /// Whether the name of V means V at the head of Loop.
  bool names(const clang::Stmt *Loop, const clang::VarDecl &V) const;
  /// Sets the transition invariant of one entry of Loop, which speaks of the variables Of.
  /// IsMonotone: nothing in the loop ever moves these back.
  void setTransitionInvariant(const clang::Stmt *Loop, std::string Relation,
                llvm::ArrayRef<const clang::VarDecl *> Of, bool IsMonotone);
  /// Whether that may rest on what V is at the head.
  bool transitionDependsOn(const clang::Stmt *Loop, const clang::VarDecl &V) const;
  /// Adds a condition that holds there, unless it is empty. IsSupport: it is one of those
  /// that the transition invariant needs.
  void addInvariant(const clang::Stmt *Loop, std::string Condition,
                bool IsSupport = false);

  /// All of it, for a report.
  std::vector<reported::Loop> toReport() const;

private:
  struct Head {
    const clang::FunctionDecl *Function;
    llvm::StringMap<const clang::NamedDecl *> Locals;
    /// Each loop around it, with the statement of its body that this one is in.
    std::vector<std::pair<const clang::Stmt *, const clang::Stmt *>> Around;
    bool IsReentered = false; ///< by a `goto`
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

/// `\at(x, AnyPrev)`
std::string earlier(llvm::StringRef LValue);

/// That the integer V lies between these, as far as its type does not say so.
std::string boundsOf(const clang::VarDecl &V, __int128 Low, __int128 High);

} // namespace transver

#endif
