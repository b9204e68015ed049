//===- Queries.cpp - CPAchecker's queries to other analyses ---------------===//
// SPDX-License-Identifier: Apache-2.0
//
// In CPAchecker an automaton runs alongside other analyses and can query them.
// Queries about the control location can be woven. All others concern an
// abstract state, which a program does not have, and are rejected.
//
//===----------------------------------------------------------------------===//

#include "automaton/AutomatonParser.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace transver {

static constexpr StringLiteral NoAbstractState =
    ", but an instrumented program has no abstract state";

namespace {
struct Query {
  TextRange Range;
  StringRef Word, Analysis, Question;
};
} // namespace

/// Parses `CHECK(analysis, "query")`, `CHECK(analysis("query"))`,
/// `CHECK("query")` or `CHECK(IS_TARGET_STATE)`, and likewise EVAL and MODIFY.
static bool parseQuery(AutomatonReader &In, Query &Q) {
  TextRange Begin = In.token().Range;
  Q.Word = In.token().Text;
  In.advance();
  if (!In.expectPunct("("))
    return false;
  if (In.is(Token::Kind::Word)) {
    Q.Analysis = In.token().Text;
    In.advance();
  }
  if (Q.Analysis != "IS_TARGET_STATE") {
    const bool IsNested = !Q.Analysis.empty() && In.isPunct("(");
    if (!Q.Analysis.empty() && !In.expectPunct(IsNested ? "(" : ","))
      return false;
    if (!In.is(Token::Kind::String))
      return In.expected("the query as a string");
    Q.Question = withoutQuotes(In.token().Text);
    In.advance();
    if (IsNested && !In.expectPunct(")"))
      return false;
  }
  if (!In.expectPunct(")"))
    return false;
  Q.Range = In.since(Begin);
  return true;
}

static void refuse(AutomatonReader &In, const Query &Q) {
  const std::string Word = ("'" + Q.Word + "' ").str();
  const std::string Question = ("\"" + Q.Question + "\"").str();
  StringRef Name = Q.Analysis;
  if (Q.Word == "MODIFY") {
    In.Diags.error(Q.Range, Word + "changes the state of the analysis '" +
                                Name + "'" + NoAbstractState);
  } else if (Name == "location") {
    In.Diags.error(Q.Range, Word + "queries " + Question +
                                " of a node of CPAchecker's control-flow "
                                "automaton, which a program does not have");
    In.Diags.note(Q.Range, "a woven trigger can CHECK \"functionName\" "
                           "and \"label\"; use COVERS_LINES to match lines");
  } else if (Name == "IS_TARGET_STATE") {
    In.Diags.error(Q.Range,
                   Word +
                       "queries whether another analysis is in a target "
                       "state" +
                       NoAbstractState);
  } else if (Name.consume_front("AutomatonAnalysis_")) {
    In.Diags.error(
        Q.Range, Word + "queries the automaton '" + Name + "' for " + Question +
                     ", but a woven automaton can observe only the " +
                     "program");
  } else {
    In.Diags.error(Q.Range, Word + "queries " +
                                (Name.empty() ? "all other analyses"
                                              : "the analysis '" + Name + "'") +
                                " for " + Question + NoAbstractState);
    In.Diags.note(Q.Range, "'transver automata' lists the properties that can "
                           "be checked on the program itself");
  }
}

bool refuseQuery(AutomatonReader &In) {
  if (In.isWord("CHECK") || In.isWord("EVAL") || In.isWord("MODIFY")) {
    if (Query Q; parseQuery(In, Q))
      refuse(In, Q);
    return true;
  }
  if (!In.isWord("SPLIT") && !In.isWord("IS_TARGET_STATE") &&
      !In.isWord("PROGRAM"))
    return false;
  StringRef Name = In.isWord("PROGRAM") ? "PROGRAM-EXIT" : In.token().Text;
  In.error("'" + Name +
           "' queries another analysis, which an "
           "instrumented program cannot do");
  return true;
}

/// Parses `CHECK(location, "functionName==f")` or `CHECK(location,
/// "label==l")`.
std::unique_ptr<Trigger> parseCheck(AutomatonReader &In) {
  Query Q;
  if (!parseQuery(In, Q))
    return nullptr;
  StringRef Key = Q.Question.split("==").first.trim();
  StringRef Name = Q.Question.split("==").second.trim();
  const bool IsLabel = Key.equals_insensitive("label");
  if (Q.Analysis != "location" || In.Options.UndefinedStateIsResidual ||
      In.Current->K == Automaton::Kind::Condition ||
      !(IsLabel || Key.equals_insensitive("functionName"))) {
    refuse(In, Q);
    return nullptr;
  }
  if (Name.empty() ||
      !all_of(Name, [](char C) { return isAlnum(C) || C == '_'; }))
    return In.Diags.error(Q.Range,
                          "expected '==' and a name after '" + Key + "'");
  auto T = std::make_unique<Trigger>(
      IsLabel ? Trigger::Kind::Label : Trigger::Kind::Place, Q.Range);
  (IsLabel ? T->Text : T->Other) = Name.str();
  return T;
}

} // namespace transver
