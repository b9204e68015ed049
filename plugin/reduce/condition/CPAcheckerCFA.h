//===- CPAcheckerCFA.h - The edges that CPAchecker makes of a function -*- C++ -*-===//
//
// CPAchecker's automaton of a function differs from ours, and its conditions
// name its edges by the text of the source that they were made of. That text is
// often not the one of the operation:
//
//   if (a > 0 && b)      both atoms have the text of the whole condition,
//                        negated for the outcome with which it fails
//   y = a && b;          each operand is a condition with its own text; the
//                        value goes to a temporary
//   if ((a && b) == c)   so here, and then the temporary is compared: a third
//                        branch, with the text of the whole
//   if (k ? a : b)       also two branches: the choice, and the temporary
//
// A Mirror walks over a function as CPAchecker's CFAFunctionBuilder does, and
// says for each outcome of a condition of ours which branches it passes there.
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

class Mirror {
public:
  /// The numbers of one text in a condition's table, in each of its spellings.
  using Ids = llvm::SmallVector<unsigned, 2>;
  /// One outcome of one of CPAchecker's branches: what its label can be, and
  /// that of the other outcome.
  struct Outcome {
    const Ids *Label, *Other;
  };
  /// Whose text the edges around an operation can have, from the inside out.
  struct Around {
    Ids Text;
    const Around *Outer = nullptr;
    /// CPAchecker prints the operation anew, so any text is possible.
    bool IsPrinted = false;
  };
  /// Gives all spellings of a part of the source, canonical.
  using Spell =
      llvm::function_ref<void(const clang::Stmt *, std::vector<std::string> &)>;

  Mirror(const clang::FunctionDecl &F, clang::ASTContext &Context,
         const TextTable &Texts, Spell Spelled);

  /// The branches that CPAchecker passes where Atom, which our automaton tests,
  /// has the outcome Truth. False if it is in doubt.
  bool outcomes(const clang::Expr *Atom, bool Truth,
                llvm::SmallVectorImpl<Outcome> &Into) const;
  /// Null if nothing is known of Node.
  const Around *around(const clang::Stmt *Node) const {
    return Arounds.lookup(Node);
  }
  /// CPAchecker evaluates what Node belongs to in another order.
  bool isOutOfOrder(const clang::Stmt *Node) const {
    return OutOfOrder.count(Node);
  }

private:
  struct Leaf;
  /// An outcome that follows: the value of a condition is tested again.
  struct Next {
    const Leaf *L = nullptr;
    bool Truth = false;
  };
  /// A condition with a text of its own.
  struct Root {
    Ids Holds, Fails;
    Next Then[2];
  };
  /// A part of it that is neither `&&`, `||` nor `!`.
  struct Leaf {
    const Root *Of;
    bool IsNegated;
    bool Ends[2]; ///< which outcomes decide the whole condition
    bool IsConstant = false;
  };

  void statement(const clang::Stmt *S);
  void value(const clang::Expr *E, const Around *In);
  void children(const clang::Stmt *S, const Around *In);
  void note(const clang::Stmt *Node, const Around *In) { Arounds[Node] = In; }
  Root *root(const clang::Expr *E);
  const Around *around(const clang::Stmt *Text, const Around *Outer,
                       bool IsPrinted = false);
  void wholeCondition(const clang::Expr *E, Next IfTrue, Next IfFalse);
  void condition(const clang::Expr *E, const Root *R, const Around *In,
                 bool IsNegated, bool TrueEnds, bool FalseEnds);
  void tested(const clang::Expr *E, Next IfTrue, Next IfFalse,
              const Around *In);

  clang::ASTContext &Context;
  const TextTable &Texts;
  Spell Spelled;
  std::deque<Root> Roots;
  std::deque<Leaf> Leaves;
  std::deque<Around> Places;
  /// What follows where an atom holds and where it does not.
  llvm::DenseMap<const clang::Expr *, std::pair<Next, Next>> Atoms;
  llvm::DenseMap<const clang::Stmt *, const Around *> Arounds;
  llvm::DenseSet<const clang::Stmt *> OutOfOrder;
  unsigned Swapped = 0; ///< depth of operands in another order
};

/// Whether evaluating S branches or enters a function, so that it matters when
/// that happens.
bool canBranch(const clang::Stmt *S);

/// The value of E as CPAchecker computes it before it branches; none if it
/// takes E for a condition that can have either outcome.
std::optional<llvm::APSInt> foldedValue(const clang::Expr *E,
                                        const clang::ASTContext &Context);

} // namespace transver

#endif
