//===- Actions.cpp - Parsing actions and targets --------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "automaton/AutomatonParser.h"
#include "automaton/Keywords.h"
#include "llvm/ADT/StringSwitch.h"
#include <optional>

using namespace llvm;

namespace transver {

static const StringRef ActionWords[] = {"ASSERT", "ASSUME", "DO",    "PRINT",
                                        "DOUBT",  "GOTO",   "ERROR", "STOP",
                                        "BREAK",  "GOAL"};

/// Parses the condition of ASSERT or ASSUME, with or without braces.
static bool parseCondition(AutomatonReader &In, Action &A) {
  if (!In.isPunct("{")) {
    if (refuseQuery(In))
      return false;
    if (In.isWord("MATCH"))
      return In.error(
          "an assertion must be a C expression and cannot contain 'MATCH'");
    TextRange Begin = In.token().Range;
    CParser P(In.L, In.Diags, CParser::Mode::Operation);
    A.Expr = P.parseExpression();
    if (!A.Expr)
      return false;
    A.Text = In.L.text(In.since(Begin)).str();
    In.noteDollars(P);
    return true;
  }
  TextRange Body;
  if (!In.scanBraces(Body))
    return false;
  A.Text = In.L.text(Body).trim().str();
  DiagnosticSink::Mark M = In.Diags.mark();
  Lexer Part(In.L.source(), In.Diags, Body);
  CParser P(Part, In.Diags, CParser::Mode::Operation);
  // In CPAchecker, ASSUME takes a list of conditions and ASSERT a single one.
  A.Expr = A.K == Action::Kind::Assume
               ? P.parseConditions(In.Current->usesCPAcheckerSemantics() &&
                                   !In.Options.UndefinedStateIsResidual)
               : P.parseWholeExpression();
  if (A.Expr)
    In.noteDollars(P);
  if (A.Expr || A.K != Action::Kind::Assume ||
      (In.Current->K != Automaton::Kind::Observer &&
       In.Current->K != Automaton::Kind::Condition))
    return A.Expr != nullptr;
  // In a condition file, an assumption may use the verifier's own syntax
  // instead of C, so discard the parse errors. Such an assumption is never
  // evaluated; it only matters that it is not `true`.
  In.Diags.rollback(M);
  if (!In.Options.UndefinedStateIsResidual &&
      In.Current->K != Automaton::Kind::Condition)
    In.Diags.warning(
        Body, "the assumption is not a C expression; it is kept as text");
  return true;
}

static bool parseDo(AutomatonReader &In, Action &A) {
  if (In.isPunct("{")) {
    TextRange Body;
    if (!In.scanBraces(Body))
      return false;
    A.Text = In.L.text(Body).trim().str();
    Lexer Part(In.L.source(), In.Diags, Body);
    CParser P(Part, In.Diags, CParser::Mode::Operation);
    A.Body = parseStatements(P, Body);
    In.noteDollars(P);
    return A.Body != nullptr;
  }
  TextRange Begin = In.token().Range;
  CParser P(In.L, In.Diags, CParser::Mode::Operation);
  std::unique_ptr<CExpr> E = P.parseAssignment();
  if (!E)
    return false;
  In.noteDollars(P);
  TextRange Range = In.since(Begin);
  A.Text = In.L.text(Range).str();
  A.Body = std::make_unique<CStmt>(CStmt::Kind::Block, Range);
  A.Body->Children.push_back(
      std::make_unique<CStmt>(CStmt::Kind::Expression, Range));
  A.Body->Children.back()->Expr = std::move(E);
  return true;
}

/// Parses the argument of a PRINT action, which extends up to the next action
/// or target. PRINT has no effect on the program.
static bool parsePrint(AutomatonReader &In, Action &A) {
  std::vector<Token> Tokens;
  while (!In.is(Token::Kind::Eof) && !In.isPunct(";") &&
         !(In.is(Token::Kind::Word) && isActionKeyword(In.token().Text))) {
    if (In.is(Token::Kind::Bad))
      return false;
    Tokens.push_back(In.token());
    In.advance();
  }
  if (Tokens.empty())
    return In.expected("text to print");
  A.Text = joinTokens(Tokens);
  return true;
}

static bool parseActionsAsWritten(AutomatonReader &In, Transition &T) {
  for (;;) {
    if (!In.is(Token::Kind::Word))
      return true;
    if (refuseQuery(In))
      return false;
    const std::optional<Action::Kind> K =
        StringSwitch<std::optional<Action::Kind>>(In.token().Text)
            .Case("ASSERT", Action::Kind::Assert)
            .Case("ASSUME", Action::Kind::Assume)
            .Case("DO", Action::Kind::Do)
            .Case("PRINT", Action::Kind::Print)
            .Case("PRINTONCE", Action::Kind::Print)
            .Case("DOUBT", Action::Kind::Caveat)
            .Default(std::nullopt);
    if (!K)
      return true;
    Action A;
    A.K = *K;
    A.Range = In.token().Range;
    In.advance();
    // If the action's argument is in braces, parsing can recover from an error
    // in it by continuing after the closing brace.
    bool Braces = In.isPunct("{");
    bool Ok = A.K == Action::Kind::Do      ? parseDo(In, A)
              : A.K == Action::Kind::Print ? parsePrint(In, A)
              : A.K == Action::Kind::Caveat
                  ? In.is(Token::Kind::String) ||
                        In.expected("the caveat as a string")
                  : parseCondition(In, A);
    if (!Ok && (!Braces || In.isPunct("{")))
      return false;
    if ((A.K == Action::Kind::Assert || A.K == Action::Kind::Caveat) &&
        In.is(Token::Kind::String)) {
      A.MessageRange = In.token().Range;
      A.Message = In.takeText();
    }
    A.IfNonString = A.K == Action::Kind::Caveat && In.skipWord("TEXTS");
    A.Range = In.since(A.Range);
    if (Ok)
      T.Actions.push_back(std::move(A));
  }
}

bool parseActions(AutomatonReader &In, Transition &T) {
  if (!parseActionsAsWritten(In, T))
    return false;
  if (!In.Current->usesCPAcheckerSemantics())
    return true;
  // CPAchecker evaluates assumptions last, on the updated variables, even
  // though they are written first.
  std::vector<Action> Written = std::exchange(T.Actions, {});
  for (const bool IsAssumed : {false, true})
    for (Action &A : Written)
      if ((A.K == Action::Kind::Assume) == IsAssumed)
        T.Actions.push_back(std::move(A));
  return true;
}

bool parseTarget(AutomatonReader &In, Transition &T, unsigned StateIndex,
                 unsigned TransitionIndex) {
  T.TargetRange = In.token().Range;
  const std::optional<unsigned> To = In.indexIn(TargetWords);
  if (!To)
    return In.expected("'GOTO', 'ERROR', 'GOAL', 'STOP' or 'BREAK'",
                       ActionWords);
  T.To = Transition::Target(*To);
  In.advance();
  if (T.To == Transition::Target::State) {
    if (!In.is(Token::Kind::Word))
      return In.expected("the name of a state");
    In.Pending.Gotos.push_back(
        {StateIndex, TransitionIndex, In.token().Range, In.token().Text.str()});
    In.advance();
  } else if (T.To == Transition::Target::Error && In.skipPunct("(")) {
    if (!In.is(Token::Kind::String))
      return In.expected("the message as a string");
    T.ErrorMessage = In.takeText();
    if (!In.expectPunct(")"))
      return false;
  }
  T.TargetRange = In.since(T.TargetRange);
  return true;
}

} // namespace transver
