//===- CPAcheckerCFA.h - Model of CPAchecker's CFA --------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// CPAchecker builds a different CFA than we do, and its conditions identify
// edges by their source text. That text often differs from the text of the
// operation:
//
//    if (a > 0 && b)      Both atoms carry the text of the whole condition,
//                         negated on the outcome that makes it false.
//    y = a && b;          Each operand is a condition with its own text, and
//                         the value is stored in a temporary.
//    if ((a && b) == c)   Likewise; comparing the temporary is a third branch,
//                         with the text of the whole condition.
//    if (k ? a : b)       Two branches: one on k, one on the temporary.
//
// CPAcheckerCFA traverses a function as CPAchecker's CFAFunctionBuilder does,
// and maps each branch outcome of our CFA to the sequence of CPAchecker's
// branches that corresponds to it.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_REDUCE_CONDITION_CPACHECKERCFA_H
#define TRANSVER_REDUCE_CONDITION_CPACHECKERCFA_H

#include "reduce/condition/Condition.h"
#include "clang/AST/ASTContext.h"
#include "clang/AST/Decl.h"
#include "clang/AST/Expr.h"
#include "llvm/ADT/DenseMap.h"
#include "llvm/ADT/STLFunctionalExtras.h"
#include <deque>
#include <optional>

namespace transver {

class CPAcheckerCFA {
public:
  /// The possible spellings of one piece of source, as ids of interned strings
  /// (see TextTable).
  using Ids = llvm::SmallVector<unsigned, 2>;
  /// One outcome of a branch in CPAchecker's CFA. Label holds the possible edge
  /// labels of this outcome, and Other those of the opposite outcome.
  struct Outcome {
    const Ids *Label, *Other;
  };
  /// The labels that CPAchecker's edges for an operation may carry, as a list
  /// from the innermost enclosing construct outward.
  struct EnclosingText {
    Ids Text;
    const EnclosingText *Outer = nullptr;
    /// True if CPAchecker pretty-prints the operation instead of quoting the
    /// source, so that the edge label cannot be predicted.
    bool IsPrinted = false;
  };
  /// A callback that returns all spellings of a statement, normalized by
  /// canonicalText().
  using SpellingFn =
      llvm::function_ref<std::vector<std::string>(const clang::Stmt *)>;

  CPAcheckerCFA(const clang::FunctionDecl &F, clang::ASTContext &Context,
                const TextTable &Texts, SpellingFn GetSpellings);

  /// Appends the CPAchecker branches that are taken when the atomic condition
  /// \p Atom evaluates to \p Truth. Returns false if they are unknown.
  bool getOutcomes(const clang::Expr *Atom, bool Truth,
                   llvm::SmallVectorImpl<Outcome> &Into) const;
  /// Returns the labels that CPAchecker may give the edge for \p Node, or null
  /// if \p Node was not visited.
  const EnclosingText *enclosingText(const clang::Stmt *Node) const {
    return EnclosingTexts.lookup(Node);
  }
  /// Returns true if \p Node is part of an expression whose operands CPAchecker
  /// evaluates in a different order than TransVer's CFA does.
  bool isOutOfOrder(const clang::Stmt *Node) const {
    return OutOfOrder.count(Node);
  }

private:
  struct Leaf;
  /// The outcome Truth of CPAchecker's branch on the operand L. It is used
  /// where CPAchecker branches again on a value that an earlier branch has
  /// determined. L is null if no such branch follows.
  struct Next {
    const Leaf *L = nullptr;
    bool Truth = false;
  };
  /// A branch condition whose source text CPAchecker uses as an edge label.
  struct Root {
    Ids Holds, Fails;
    Next Then[2];
  };
  /// An operand of a branch condition (Root) that is not itself built with
  /// `&&`, `||` or `!`.
  struct Leaf {
    const Root *Parent;
    bool IsNegated;
    /// Ends[B] is true if the truth value B of this operand decides the value
    /// of the whole branch condition.
    bool Ends[2];
    bool IsConstant = false;
  };

  void visitStatement(const clang::Stmt *S);
  void visitValue(const clang::Expr *E, const EnclosingText *In);
  void visitChildren(const clang::Stmt *S, const EnclosingText *In);
  Root *addRoot(const clang::Expr *E);
  const EnclosingText *enclosingText(const clang::Stmt *Text,
                                     const EnclosingText *Outer,
                                     bool IsPrinted = false);
  /// Returns the labels of \p Operand, which CPAchecker pretty-prints.
  const EnclosingText *printed(const clang::Expr *Operand,
                               const EnclosingText *In) {
    return enclosingText(Operand, In, /*IsPrinted=*/true);
  }
  void visitCommon(const clang::Expr *E, Next IfTrue, const EnclosingText *In);
  void visitWholeCondition(const clang::Expr *E, Next IfTrue, Next IfFalse);
  void visitCondition(const clang::Expr *E, const Root *R,
                      const EnclosingText *In, bool IsNegated, bool TrueEnds,
                      bool FalseEnds);
  void visitTested(const clang::Expr *E, Next IfTrue, Next IfFalse,
                   const EnclosingText *In);

  clang::ASTContext &Context;
  const TextTable &Texts;
  SpellingFn GetSpellings;
  std::deque<Root> Roots;
  std::deque<Leaf> Leaves;
  std::deque<EnclosingText> TextStorage;
  /// Maps each atomic branch condition to the first branch outcome that
  /// CPAchecker takes when the condition is true, and the first one when it is
  /// false.
  llvm::DenseMap<const clang::Expr *, std::pair<Next, Next>> Atoms;
  llvm::DenseMap<const clang::Stmt *, const EnclosingText *> EnclosingTexts;
  llvm::DenseSet<const clang::Stmt *> OutOfOrder;
  /// The number of operators around the current expression whose operands
  /// CPAchecker evaluates in a different order than TransVer's CFA does.
  unsigned Swapped = 0;
};

/// Returns true if evaluating \p S may branch or enter a function. A condition
/// automaton can then observe the order in which \p S and other operands are
/// evaluated.
bool canBranch(const clang::Stmt *S);

/// Returns the value that CPAchecker's constant folding computes for \p E.
/// Returns no value if CPAchecker cannot fold \p E and would therefore branch
/// on it.
std::optional<llvm::APSInt> foldedValue(const clang::Expr *E,
                                        const clang::ASTContext &Context);

} // namespace transver

#endif
