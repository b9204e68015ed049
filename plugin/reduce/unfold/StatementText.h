//===- StatementText.h - Source text of specialized statements --*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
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

/// Returns true if \p S may be evaluated twice, or not at all, without changing
/// the behavior.
bool isPure(const clang::Stmt *S);

class StatementText {
public:
  /// The object records in \p Result any failure, and whether the generated
  /// code calls the function that ends an already verified path.
  StatementText(const TokenBuffer &Tokens, Ranges &RangeOf,
                const UnfoldNames &Names, Unfolded &Result)
      : Tokens(Tokens), RangeOf(RangeOf), Names(Names), Result(Result) {}

  /// Returns a statement that ends an already verified path.
  ResidualCode cut();
  /// Returns the tokens of \p R, edited as the evaluation \p V requires: calls
  /// are redirected to specialized functions, and already verified paths are
  /// ended. If \p V is null, the tokens are unchanged.
  Code evaluated(TokenRange R, const Evaluation *V);
  /// Returns the statement obtained by substituting the result of evaluated()
  /// for `$0` in \p Form. The statement is attributed to the source line of
  /// \p Around if that is given, and otherwise to the line of \p R.
  ResidualCode text(TokenRange R, const Evaluation *V, const char *Form = "$0",
                    const clang::Stmt *Around = nullptr);
  /// Sets the header of the statement \p Into to \p Form, such as `while ($0)`,
  /// with the edited condition \p Cond substituted for `$0`. The header is
  /// attributed to the source line of \p Whole.
  void header(ResidualCode &Into, const clang::Stmt *Whole,
              const clang::Expr *Cond, const Evaluation &V, const char *Form);
  /// Returns an `if` statement on \p Cond with empty branches.
  ResidualCode branch(const clang::Expr *Cond, const clang::Stmt *Whole,
                      const Evaluation &V);
  /// Returns the line marker of \p S.
  Code lineOf(const clang::Stmt *S) { return c::lineOf(RangeOf.of(S).Begin); }
  Code tokens(const clang::Stmt *S);
  /// Appends expressions to \p Steps that evaluate and discard the operands of
  /// \p E, which preserves their run-time errors. Returns false if an operand
  /// has side effects.
  bool operandsOf(const Edge &E, Codes &Steps);
  /// Records why the function cannot be unfolded. Only the first problem is
  /// kept.
  void reportProblem(const char *Reason, clang::SourceLocation At);

private:
  struct TokenEdit {
    TokenRange R;
    /// The code that replaces the tokens in R. A hole in this code is filled
    /// with those tokens.
    Code Template;
  };
  Code edited(TokenRange R, std::vector<TokenEdit> Edits);
  /// Returns the token edits that \p V requires.
  std::vector<TokenEdit> editsOf(const Evaluation &V);

  const TokenBuffer &Tokens;
  Ranges &RangeOf;
  const UnfoldNames &Names;
  Unfolded &Result;
};

} // namespace transver

#endif
