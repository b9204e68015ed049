//===- Forms.h - Evaluating operands once for two uses ----------*- C++ -*-===//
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

  /// Returns a spelling of \p E that can be repeated: its own tokens, or a
  /// temporary whose assignment is appended to \p Steps. \p MustHold forces a
  /// temporary unless \p E is a constant.
  Code hold(const clang::Expr *E, Use U, bool MustHold, Codes &Steps);
  Code holdLValue(const clang::Expr *E, Use U, bool MustHold, Codes &Steps);

  /// Replaces \p E by \p F. The parent expression may later merge \p F into its
  /// own form.
  void place(const clang::Expr *E, const Form &F);
  bool isPlaced(const clang::Expr *E) const { return Placed.count(E); }
  /// Prevents the temporaries and checks inside \p E from being moved out into
  /// the parent expression, because other code now wraps \p E.
  void seal(const clang::Expr *E) {
    Placed.erase(E);
    ChecksIn.erase(E);
  }

  /// Sets the hoistable checks of \p E to those of its subexpressions \p Parts.
  void passChecks(const clang::Expr *E,
                  llvm::ArrayRef<const clang::Expr *> Parts);

  /// For each expression that keeps its tokens and only has checks prepended,
  /// as in `(check(a, b), a + b)`: those checks, in evaluation order.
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
