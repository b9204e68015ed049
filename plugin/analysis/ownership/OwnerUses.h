//===- OwnerUses.h - Which variables may own blocks -------------*- C++ -*-===//
//
// What Owners.h has to know of the text of a function before it follows it: which
// variables may own a block, which ones free it or pass it on, and who gets what a call
// returns.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_OWNERSHIP_OWNERUSES_H
#define TRANSVER_ANALYSIS_OWNERSHIP_OWNERUSES_H

#include "clang/AST/Decl.h"
#include "clang/AST/Expr.h"
#include "llvm/ADT/DenseMap.h"
#include "llvm/ADT/DenseSet.h"
#include "llvm/ADT/SetVector.h"
#include <vector>

namespace transver {

/// What a call does to blocks by its name; else its body says it.
enum class HeapEffect { None, Allocates, Frees, Resizes, ResizesAt1 };
HeapEffect heapEffectOf(const clang::CallExpr &Call);

/// The body that Call enters and that has to be looked at; null if there is none.
const clang::FunctionDecl *enteredBody(const clang::CallExpr &Call);

/// E, a pointer, without the casts that keep where it leads.
const clang::Expr *stripPointerCasts(const clang::Expr *E);

/// The variable of which E, a pointer, is the value; canonical, or null.
const clang::VarDecl *pointerVariable(const clang::Expr *E);

/// All variables are canonical.
struct OwnerUses {
  /// Pointers that the function has or names.
  llvm::SetVector<const clang::VarDecl *> Variables;
  /// Those that somebody may write otherwise than by their names.
  llvm::DenseSet<const clang::VarDecl *> Untrackable;
  /// Those whose block is freed or resized here; those, and what is returned.
  llvm::DenseSet<const clang::VarDecl *> Freed, Released;
  /// Those whose value is passed to a parameter.
  std::vector<std::pair<const clang::VarDecl *, const clang::VarDecl *>> Passed;
  /// Calls whose result a variable gets, or the caller.
  llvm::DenseSet<const clang::CallExpr *> Consumed;
  llvm::SetVector<const clang::FunctionDecl *> Calls; ///< bodies
  llvm::SetVector<const clang::FunctionDecl *>
      AddressTakenFunctions; ///< named otherwise
  bool TakesExternalAddress =
      false; ///< functions without a body are named so, too
  void addAddressTaken(const clang::FunctionDecl &F);

  /// Whether V has its value still where Call stands.
  bool isInScope(const clang::VarDecl *V, const clang::CallExpr *Call) const;
  std::vector<unsigned> Outer; ///< of each block of text, the one around it
  llvm::DenseMap<const void *, unsigned> ScopeOf; ///< of variables and calls
};

OwnerUses collectOwnerUses(const clang::FunctionDecl &F);

/// Of the initialiser of a variable of file scope.
OwnerUses collectOwnerUses(const clang::Expr &Initializer);

} // namespace transver

#endif
