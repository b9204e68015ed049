//===- StatementText.h - Source text of specialized statements --*- C++ -*-===//
//
// Produces the text of a statement or condition for one entry state. It
// consists of the original tokens, with calls redirected to specialized
// functions and with cuts inserted. A cut within an expression is placed after
// the operands of the covered step and before the step itself.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_REDUCE_UNFOLD_STATEMENTTEXT_H
#define TRANSVER_REDUCE_UNFOLD_STATEMENTTEXT_H

#include "reduce/unfold/Evaluation.h"
#include "reduce/unfold/ResidualCode.h"
#include "reduce/unfold/Unfold.h"

namespace transver {

/// Returns true if S may be evaluated twice, or not at all, without changing
/// the behavior.
bool isPure(const clang::Stmt *S);

class StatementText {
public:
  /// Result records any failure, and whether the output calls the function that
  /// ends a path.
  StatementText(const TokenBuffer &Tokens, Ranges &RangeOf,
                const UnfoldNames &Names, Unfolded &Result)
      : Tokens(Tokens), RangeOf(RangeOf), Names(Names), Result(Result) {}

  /// Returns a statement that ends the path.
  ResidualCode cut();
  /// Returns the definition of the label L.
  static ResidualCode label(CodeLabel L);
  /// Returns a statement that is not in the original program.
  static ResidualCode added(const Code &Statement,
                            ResidualCode::Kind K = ResidualCode::Kind::Text);
  /// Returns the tokens of R with the edits that V requires, or unchanged if V
  /// is null.
  Code evaluated(TokenRange R, const Evaluation *V);
  /// Substitutes evaluated(R, V) for `$0` in Form. The result is attributed to
  /// the line of Around if given, and otherwise to that of R.
  ResidualCode text(TokenRange R, const Evaluation *V, const char *Form = "$0",
                    const clang::Stmt *Around = nullptr);
  /// Sets the head of Into, such as `while (...)`, to Form with Cond
  /// substituted, on the line of Whole.
  void header(ResidualCode &Into, const clang::Stmt *Whole,
              const clang::Expr *Cond, const Evaluation &V, const char *Form);
  /// Returns an `if` statement on Cond with empty branches.
  ResidualCode branch(const clang::Expr *Cond, const clang::Stmt *Whole,
                      const Evaluation &V);
  /// Returns the line marker of S.
  Code lineOf(const clang::Stmt *S) { return c::lineOf(RangeOf.of(S).Begin); }
  Code tokens(const clang::Stmt *S);
  /// Appends expressions to Steps that evaluate and discard the operands of E,
  /// which preserves their run-time errors. Returns false if an operand has
  /// side effects.
  bool operandsOf(const Edge &E, Codes &Steps);
  /// Records why the function cannot be unfolded. Only the first problem is
  /// kept.
  void reportProblem(const char *Reason, clang::SourceLocation At);

private:
  struct TokenEdit {
    TokenRange R;
    Code Template; ///< The replacement. Its hole stands for the tokens of R.
  };
  Code edited(TokenRange R, std::vector<TokenEdit> Edits);
  /// Returns the token edits that V requires.
  std::vector<TokenEdit> editsOf(const Evaluation &V);

  const TokenBuffer &Tokens;
  Ranges &RangeOf;
  const UnfoldNames &Names;
  Unfolded &Result;
};

} // namespace transver

#endif
