//===- Forms.h - Evaluating operands once for two uses ----------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A check and the checked operation both need the operands, which must be
// evaluated only once. The expression is therefore rewritten to a *form*: a
// sequence of steps followed by a value.
//
//     (t2 = f(), t1 = i++, check(a[t1], t2),   a[t1] += t2)
//
// An operand that can safely be evaluated twice keeps its tokens. Any other
// operand is *held*: stored in a temporary.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_PLACE_FORMS_H
#define TRANSVER_WEAVE_PLACE_FORMS_H

#include "weave/place/Temporaries.h"

namespace transver {

/// An expression written as a sequence of steps followed by its value.
struct Form {
  Codes Steps;
  Code Value; ///< May be empty for a void expression.
  Code whole() const { return c::sequence({c::sequence(Steps), Value}); }
};

/// Rewrites the expressions of one function to comma expressions (Form), and
/// flattens nested ones.
class Forms {
public:
  Forms(Operands &Program, BlockTemporaries &Temps)
      : Program(Program), Unit(Program.Unit), Temps(Temps) {}

  /// Returns code for the value of \p E that can be evaluated several times:
  /// either the tokens of \p E, or a temporary whose assignment is appended to
  /// \p Steps. \p MustHold forces a temporary unless \p E is a constant.
  Code hold(const clang::Expr *E, Use U, bool MustHold, Codes &Steps);
  Code holdLValue(const clang::Expr *E, Use U, bool MustHold, Codes &Steps);

  /// Replaces \p E in the output by the comma expression \p F. The parent
  /// expression may later merge the steps of \p F into its own comma
  /// expression.
  void place(const clang::Expr *E, const Form &F);
  bool isPlaced(const clang::Expr *E) const { return Placed.count(E); }
  /// Prevents the temporaries and checks inside \p E from being moved out into
  /// the parent expression, because other code now wraps \p E.
  void seal(const clang::Expr *E) {
    Placed.erase(E);
    ChecksIn.erase(E);
  }

  /// Records in ChecksIn that \p E contains the checks of its subexpressions \p
  /// Parts, so that the checks can later be moved in front of \p E.
  void passChecks(const clang::Expr *E,
                  llvm::ArrayRef<const clang::Expr *> Parts);

  /// Maps an instrumented expression to the checks inside it, in evaluation
  /// order. Contains only expressions whose output consists of checks followed
  /// by the original tokens, as in `(check(a, b), a + b)`.
  llvm::DenseMap<const clang::Expr *, Codes> ChecksIn;
  /// Expressions that are already parenthesized in the source.
  llvm::DenseSet<const clang::Expr *> InParens;

private:
  Code holdAddress(const clang::Expr *E, Use U, Codes &Steps);

  struct Placement {
    Code Steps, Value, Edit;
  };

  Operands &Program;
  UnitWeave &Unit;
  BlockTemporaries &Temps;
  llvm::DenseMap<const clang::Expr *, Placement> Placed;
};

} // namespace transver

#endif
