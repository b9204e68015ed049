//===- Tests.cpp - Tests of variables in triggers -------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "automaton/AutomatonParser.h"
#include "automaton/Headers.h"

using namespace llvm;

namespace transver {

/// Returns true if the current `(` starts an operand of a test, as in `(n + 1)
/// * 2 == m`, rather than a nested trigger.
bool isOperandInParentheses(AutomatonReader &In) {
  DiagnosticSink::Mark M = In.Diags.mark();
  Lexer Ahead = In.L;
  unsigned Open = 0;
  do {
    if (Ahead.token().isWord("MATCH") || Ahead.token().isWord("TRUE") ||
        Ahead.token().isWord("FALSE"))
      break; // a regular expression may follow, which cannot be tokenized
    Open += Ahead.token().isPunct("(");
    Open -= Ahead.token().isPunct(")");
    Ahead.advance();
  } while (Open > 0 && !Ahead.token().is(Token::Kind::Eof) &&
           !Ahead.token().isPunct(";"));
  In.Diags.rollback(M);
  const Token &Next = Ahead.token();
  return Open == 0 && Next.is(Token::Kind::Punct) &&
         binaryPrecedence(Next.Text) >= binaryPrecedence("|");
}

/// Returns true if a test of variables starts at the current token.
bool startsTest(const AutomatonReader &In) {
  const Token &T = In.token();
  if (T.is(Token::Kind::Number) || T.is(Token::Kind::Capture) ||
      T.isPunct("(") || T.isPunct("-"))
    return true;
  if (!T.is(Token::Kind::Word))
    return false;
  StringRef Next = In.L.lookahead().ltrim();
  // A macro that is applied to a capture or a variable, as in `S_ISDIR($1)`.
  if (looksLikeMacro(T.Text) && Next.consume_front("(")) {
    const StringRef Argument = Next.substr(0, Next.find_first_of(",)")).trim();
    return hasPrefix(Argument, "$") || findNamed(In.Current->Locals, Argument);
  }
  return T.InAutomaton || findNamed(In.Current->Locals, T.Text) ||
         findNamed(In.Current->ElementSets, T.Text) || hasPrefix(Next, "==") ||
         hasPrefix(Next, "!=") || hasPrefix(Next, "[") || hasPrefix(Next, ".");
}

/// Parses a test of automaton variables, such as `n == 3` or `held[$1]`.
std::unique_ptr<Trigger> parseTest(AutomatonReader &In) {
  TextRange Begin = In.token().Range;
  CParser P(In.L, In.Diags, CParser::Mode::Operation);
  auto T = std::make_unique<Trigger>(Trigger::Kind::Test, Begin);
  T->Expr = P.parseTest();
  if (!T->Expr)
    return nullptr;
  T->Range = In.since(Begin);
  In.noteDollars(P);
  return T;
}

} // namespace transver
