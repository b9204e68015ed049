//===- StatementText.h - Statements of the product as text ------*- C++ -*-===//
//
// The text of a statement or condition that is evaluated in one state: its own
// tokens, with specialised functions in the place of those that it calls, and
// with cuts where the path ends within it. A cut within an expression stands
// behind the operands of the covered step and before the step.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_REDUCE_UNFOLD_STATEMENTTEXT_H
#define TRANSVER_REDUCE_UNFOLD_STATEMENTTEXT_H

#include "reduce/unfold/Evaluation.h"
#include "reduce/unfold/ResidualCode.h"
#include "reduce/unfold/Unfold.h"

namespace transver {

/// Whether evaluating S twice, or not at all, changes nothing.
bool isPure(const clang::Stmt *S);

class StatementText {
public:
  /// Problems and the use of cuts are noted in Result.
  StatementText(const TokenBuffer &Tokens, Ranges &RangeOf,
                const UnfoldNames &Names, Unfolded &Result)
      : Tokens(Tokens), RangeOf(RangeOf), Names(Names), Result(Result) {}

  /// The end of a path.
  ResidualCode cut();
  /// A label.
  static ResidualCode label(CodeLabel L);
  /// A statement that the program has not.
  static ResidualCode added(const Code &Statement,
                            ResidualCode::Kind K = ResidualCode::Kind::Text);
  /// The tokens of R as V evaluates them (null: as they are).
  Code evaluated(TokenRange R, const Evaluation *V);
  /// The same as `$0` of Form, on their own line or on that of Around.
  ResidualCode text(TokenRange R, const Evaluation *V, const char *Form = "$0",
                    const clang::Stmt *Around = nullptr);
  /// Gives Into its head, `while (…)` or its like: Cond in Form, on the line of Whole.
  void header(ResidualCode &Into, const clang::Stmt *Whole,
              const clang::Expr *Cond, const Evaluation &V, const char *Form);
  /// `if (…)` with the condition in both senses.
  ResidualCode branch(const clang::Expr *Cond, const clang::Stmt *Whole,
                      const Evaluation &V);
  /// The line of S.
  Code lineOf(const clang::Stmt *S) { return c::lineOf(RangeOf.of(S).Begin); }
  Code tokens(const clang::Stmt *S);
  /// Appends the operands of a step to Steps, evaluated for nothing but what
  /// goes wrong in them. False if they have effects.
  bool operandsOf(const Edge &E, Codes &Steps);
  /// Notes the first problem.
  void problem(const char *Why, clang::SourceLocation At);

private:
  struct TokenEdit {
    TokenRange R;
    Code Template; ///< its hole is what R is without it
  };
  Code edited(TokenRange R, std::vector<TokenEdit> Edits);
  /// The edits of an evaluation within its text.
  std::vector<TokenEdit> editsOf(const Evaluation &V);

  const TokenBuffer &Tokens;
  Ranges &RangeOf;
  const UnfoldNames &Names;
  Unfolded &Result;
};

} // namespace transver

#endif
