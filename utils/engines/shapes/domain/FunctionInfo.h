//===- FunctionInfo.h - Static facts about one function ---------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Holds the control-flow automaton of a function, the layout of its frames, and
// the liveness and scopes of its variables. Dropping dead pointers from states
// reduces the number of distinct shapes.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ENGINES_SHAPES_DOMAIN_FUNCTIONINFO_H
#define TRANSVER_ENGINES_SHAPES_DOMAIN_FUNCTIONINFO_H

#include "cfa/CFA.h"
#include "clang/AST/ParentMap.h"
#include "llvm/ADT/DenseSet.h"
#include <optional>

namespace transver::shape {

/// Determines which expressions of a function are evaluated by a separate CFA
/// edge, and whether the value of an expression is used.
class ValueUses {
public:
  explicit ValueUses(const CFA &C);

  /// Returns true if a CFA edge evaluates \p E. Otherwise \p E is evaluated as
  /// part of the operation that uses its value.
  bool hasEdge(const clang::Stmt *E) const { return Computed.count(E); }
  bool isUsed(const clang::Expr *E) const;
  /// Returns true if the value of an enclosing expression depends on the
  /// outcome of the condition E.
  bool decidesValue(const clang::Expr *E) const;

  const clang::ParentMap Parents;

private:
  llvm::DenseSet<const clang::Stmt *> Computed;
};

class FunctionInfo {
public:
  /// Computes the information for the function \p F, which must have a body.
  FunctionInfo(const clang::FunctionDecl &F, clang::ASTContext &Context);

  const clang::FunctionDecl &Function;
  const bool IsLibrary;
  const std::unique_ptr<CFA> Automaton;
  const ValueUses Uses;

  bool HasLabels = false, HasVLAs = false;

  // The slot numbers of a stack frame. Variables and compound literals are
  // numbered from 0. They are followed by the return value, the variadic
  // arguments, the alloca blocks, the saved values of candidate ranking
  // functions (Ghosts), and the values of subexpressions.
  static constexpr unsigned Result = 1 << 20, VarArgs = Result + 1,
                            Allocas = Result + 2, Ghosts = 2 << 20,
                            Values = 3 << 20;
  /// Returns the slot of a VarDecl or CompoundLiteralExpr, or nothing if it
  /// does not belong to this function.
  std::optional<unsigned> variable(const void *Declared) const;
  const clang::VarDecl *variableAt(unsigned Slot) const {
    return Slot < Variables.size() ? Variables[Slot].Decl : nullptr;
  }
  /// Returns the frame slot that holds the value of \p E. If \p AsCondition is
  /// set, returns the slot that records which branch was taken on the condition
  /// \p E.
  unsigned slotOf(const clang::Expr *E, bool AsCondition = false) const {
    return Values + 2 * Extents.lookup(E).first + AsCondition;
  }

  const llvm::BitVector &liveAt(LocationId At) const { return Live[At]; }
  bool isLive(unsigned Slot, LocationId At) const {
    return Slot >= Variables.size() || Live[At][Slot];
  }
  /// Returns true if the variable in \p Slot is in scope inside the statement
  /// \p S. If \p IsBefore is set, \p S is a loop, and the scope at its head is
  /// tested instead.
  bool isInScope(unsigned Slot, const clang::Stmt *S, bool IsBefore) const;
  /// Returns true if the variable is assigned only constants.
  bool isFlag(unsigned Slot) const {
    return Slot < Variables.size() && Variables[Slot].IsFlag;
  }

  struct Loop {
    llvm::BitVector Region;    ///< The locations in the loop.
    llvm::BitVector Mentioned; ///< The variables that the loop mentions.
  };
  /// The loops of the function, keyed by loop head.
  std::map<LocationId, Loop> Loops;
  /// The integer literals used as array subscripts.
  llvm::SmallVector<uint64_t, 2> Indices;
  /// The worklist priority of each location, lowest first: reverse postorder,
  /// except that a loop precedes the code after it and a loop head comes after
  /// its body.
  std::vector<unsigned> Order;

private:
  struct Variable {
    const clang::VarDecl *Decl;
    const clang::Stmt *Scope;
    bool IsFlag;
  };

  void walk(const clang::Stmt *S, const clang::Stmt *Scope);
  void collectUses(const clang::Stmt *S, bool IsOperation,
                   llvm::BitVector &Used) const;
  void computeLiveness(std::vector<llvm::BitVector> &Used);

  std::vector<Variable> Variables;
  llvm::DenseMap<const void *, unsigned> Slots;
  /// For each statement, its preorder number and that of its last descendant.
  llvm::DenseMap<const clang::Stmt *, std::pair<unsigned, unsigned>> Extents;
  std::vector<llvm::BitVector> Live;
};

/// Strips parentheses and ConstantExpr wrappers.
inline const clang::Expr *stripParens(const clang::Expr *E) {
  for (;;) {
    E = E->IgnoreParens();
    const auto *Constant = llvm::dyn_cast<clang::ConstantExpr>(E);
    if (!Constant)
      return E;
    E = Constant->getSubExpr();
  }
}

} // namespace transver::shape

#endif
