//===- Actions.cpp - What stands behind the arrow of a transition ---------===//

#include "automaton/AutomatonParser.h"
#include "llvm/ADT/StringSwitch.h"

using namespace llvm;

namespace transver {
namespace {

const StringRef ActionWords[] = {"ASSERT", "ASSUME", "DO",   "PRINT", "DOUBT",
                                 "GOTO",   "ERROR",  "STOP", "BREAK", "GOAL"};

} // namespace

bool AutomatonParser::parseActions(Transition &T) {
  if (!parseActionsAsWritten(T))
    return false;
  if (!Current->isOfCPAchecker())
    return true;
  // CPAchecker writes assumptions first and evaluates them last: they speak of
  // the variables that the transition leaves behind.
  std::vector<Action> Written = std::exchange(T.Actions, {});
  for (const bool IsAssumed : {false, true})
    for (Action &A : Written)
      if ((A.K == Action::Kind::Assume) == IsAssumed)
        T.Actions.push_back(std::move(A));
  return true;
}

bool AutomatonParser::parseActionsAsWritten(Transition &T) {
  for (;;) {
    if (!token().is(Kind::Word))
      return true;
    if (refuseQuery())
      return false;
    int K = StringSwitch<int>(token().Text)
                .Case("ASSERT", static_cast<int>(Action::Kind::Assert))
                .Case("ASSUME", static_cast<int>(Action::Kind::Assume))
                .Case("DO", static_cast<int>(Action::Kind::Do))
                .Case("PRINT", static_cast<int>(Action::Kind::Print))
                .Case("PRINTONCE", static_cast<int>(Action::Kind::Print))
                .Case("DOUBT", static_cast<int>(Action::Kind::Doubt))
                .Default(-1);
    if (K < 0)
      return true;
    Action A;
    A.K = static_cast<Action::Kind>(K);
    A.Range = token().Range;
    L.advance();
    // What is wrong between braces does not hide what comes after them.
    bool Braces = token().isPunct("{");
    bool Ok =
        A.K == Action::Kind::Do      ? parseDo(A)
        : A.K == Action::Kind::Print ? parsePrint(A)
        : A.K == Action::Kind::Doubt
            ? token().is(Kind::String) || expected("the doubt as a string")
            : parseCondition(A);
    if (!Ok && (!Braces || token().isPunct("{")))
      return false;
    if ((A.K == Action::Kind::Assert || A.K == Action::Kind::Doubt) &&
        token().is(Kind::String)) {
      A.MessageRange = token().Range;
      A.Message = unescape(withoutQuotes(token().Text));
      L.advance();
    }
    if (A.K == Action::Kind::Doubt && token().isWord("TEXTS")) {
      A.IfTexts = true;
      L.advance();
    }
    A.Range = since(A.Range);
    if (Ok)
      T.Actions.push_back(std::move(A));
  }
}

/// The condition of ASSERT or ASSUME, with or without braces.
bool AutomatonParser::parseCondition(Action &A) {
  if (!token().isPunct("{")) {
    if (refuseQuery())
      return false;
    if (token().isWord("MATCH")) {
      Diags.error(token().Range,
                  "an assertion is a C expression; it cannot match");
      return false;
    }
    TextRange Begin = token().Range;
    CParser P(L, Diags, CParser::Mode::Operation);
    A.Expr = P.parseExpression();
    if (!A.Expr)
      return false;
    A.Text = L.text(since(Begin)).str();
    Pending.Dollars.insert(Pending.Dollars.end(), P.dollarNames().begin(),
                           P.dollarNames().end());
    return true;
  }
  TextRange Body;
  if (!scanBraces(Body))
    return false;
  A.Text = L.text(Body).trim().str();
  DiagnosticSink::Mark M = Diags.mark();
  Lexer Part(L.source(), Diags, Body);
  CParser P(Part, Diags, CParser::Mode::Operation);
  // CPAchecker's ASSUME is a block of conditions, its ASSERT is one.
  A.Expr = A.K == Action::Kind::Assume
               ? P.parseConditions(Current->isOfCPAchecker() &&
                                   !Options.UndefinedStateIsResidual)
               : P.parseWholeExpression();
  if (A.Expr)
    Pending.Dollars.insert(Pending.Dollars.end(), P.dollarNames().begin(),
                           P.dollarNames().end());
  if (A.Expr || A.K != Action::Kind::Assume ||
      (Current->K != Automaton::Kind::Observer &&
       Current->K != Automaton::Kind::Condition))
    return A.Expr != nullptr;
  // The formulas in condition files are a verifier's own text. They are never
  // evaluated; what matters is that they are not `true`.
  Diags.rollback(M);
  if (!Options.UndefinedStateIsResidual &&
      Current->K != Automaton::Kind::Condition)
    Diags.warning(Body,
                  "the assumption is not a C expression; it is kept as text");
  return true;
}

bool AutomatonParser::parseDo(Action &A) {
  if (token().isPunct("{")) {
    TextRange Body;
    if (!scanBraces(Body))
      return false;
    A.Text = L.text(Body).trim().str();
    Lexer Part(L.source(), Diags, Body);
    CParser P(Part, Diags, CParser::Mode::Operation);
    A.Body = P.parseStatements(Body);
    Pending.Dollars.insert(Pending.Dollars.end(), P.dollarNames().begin(),
                           P.dollarNames().end());
    return A.Body != nullptr;
  }
  TextRange Begin = token().Range;
  CParser P(L, Diags, CParser::Mode::Operation);
  std::unique_ptr<CExpr> E = P.parseAssignment();
  if (!E)
    return false;
  Pending.Dollars.insert(Pending.Dollars.end(), P.dollarNames().begin(),
                         P.dollarNames().end());
  TextRange Range = since(Begin);
  A.Text = L.text(Range).str();
  A.Body = std::make_unique<CStmt>(CStmt::Kind::Block, Range);
  A.Body->Children.push_back(
      std::make_unique<CStmt>(CStmt::Kind::Expression, Range));
  A.Body->Children.back()->Expr = std::move(E);
  return true;
}

/// The words up to the next action or target. They have no effect on the
/// program.
bool AutomatonParser::parsePrint(Action &A) {
  std::vector<Token> Words;
  while (!token().is(Kind::Eof) && !token().isPunct(";") &&
         !(token().is(Kind::Word) && isActionKeyword(token().Text))) {
    if (token().is(Kind::Bad))
      return false;
    Words.push_back(token());
    L.advance();
  }
  if (Words.empty())
    return expected("what to print");
  A.Text = joinTokens(Words);
  return true;
}

bool AutomatonParser::parseTarget(Transition &T, unsigned StateIndex,
                                  unsigned TransitionIndex) {
  T.TargetRange = token().Range;
  if (token().isWord("GOTO")) {
    L.advance();
    if (!token().is(Kind::Word))
      return expected("the name of a state");
    T.To = Transition::Target::State;
    Pending.Gotos.push_back(
        {StateIndex, TransitionIndex, token().Range, token().Text.str()});
    L.advance();
  } else if (token().isWord("ERROR")) {
    T.To = Transition::Target::Error;
    L.advance();
    if (token().isPunct("(")) {
      L.advance();
      if (!token().is(Kind::String))
        return expected("the message as a string");
      T.ErrorMessage = unescape(withoutQuotes(token().Text));
      L.advance();
      if (!expectPunct(")"))
        return false;
    }
  } else if (token().isWord("GOAL")) {
    T.To = Transition::Target::Goal;
    L.advance();
  } else if (token().isWord("STOP") || token().isWord("BREAK")) {
    T.To = token().isWord("STOP") ? Transition::Target::Stop
                                  : Transition::Target::Break;
    L.advance();
  } else {
    if (token().is(Kind::Word) &&
        !nearestWord(token().Text, ActionWords).empty())
      return unknownWord("keyword", ActionWords);
    return expected("'GOTO', 'ERROR', 'GOAL', 'STOP' or 'BREAK'");
  }
  T.TargetRange = since(T.TargetRange);
  return true;
}

} // namespace transver
