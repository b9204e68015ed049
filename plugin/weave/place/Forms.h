//===- Forms.h - Operands that are used twice -------------------*- C++ -*-===//
//
// A check and the operation that it checks both need the operands, which the program evaluates
// once. So an expression becomes a form: some steps, and then its value.
//
//     (t2 = f(), t1 = i++, check(a[t1], t2),   a[t1] += t2)
//
// An operand that can be evaluated twice keeps its tokens; any other is held in a temporary.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_PLACE_FORMS_H
#define TRANSVER_WEAVE_PLACE_FORMS_H

#include "weave/place/Temporaries.h"

namespace transver {

/// An expression as a sequence of side computations and a value.
struct Form {
  Codes Steps;
  Code Value; ///< may be nothing, where it is void
  Code whole() const { return c::sequence({c::sequence(Steps), Value}); }
};

class Forms {
public:
  Forms(Operands &Program, BlockTemporaries &Temps)
      : Program(Program), Unit(Program.Unit), Temps(Temps) {}

  /// E as repeatable text: its own tokens, or a temporary that a new one of Steps
  /// assigns.
  Code hold(const clang::Expr *E, Use U, bool MustHold, Codes &Steps);
  Code holdLValue(const clang::Expr *E, Use U, bool MustHold, Codes &Steps);

  /// Puts F in the place of E, from where a parent may still take it over.
  void place(const clang::Expr *E, const Form &F);
  bool isPlaced(const clang::Expr *E) const { return Placed.count(E); }
  /// Something else is around E now: its form and its checks stay where they are.
  void seal(const clang::Expr *E) {
    Placed.erase(E);
    ChecksIn.erase(E);
  }

  /// Makes the checks in Parts, which E is made of, those in E.
  void passChecks(const clang::Expr *E,
                  llvm::ArrayRef<const clang::Expr *> Parts);

  /// Of an expression that is woven but not replaced: the checks of form C in
  /// it, in order.
  llvm::DenseMap<const clang::Expr *, Codes> ChecksIn;
  /// What stands in parentheses of its own.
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
