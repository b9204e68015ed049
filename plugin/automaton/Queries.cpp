//===- Queries.cpp - What an automaton asks CPAchecker's analyses ---------===//
//
// In CPAchecker an automaton runs beside other analyses, and may ask them. One
// of them knows only where control is, and so does a program. What the others
// know is their abstraction of many runs.
//
//===----------------------------------------------------------------------===//

#include "automaton/AutomatonParser.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace transver {

static constexpr StringLiteral NoAbstractState =
    ", and a program has no abstract state";

/// `CHECK(analysis, "question")`, `CHECK(analysis("question"))`,
/// `CHECK("question")`, `CHECK(IS_TARGET_STATE)`; the same of EVAL and MODIFY.
bool AutomatonParser::parseQuery(Query &Q) {
  TextRange Begin = token().Range;
  Q.Word = token().Text;
  L.advance();
  if (!expectPunct("("))
    return false;
  if (token().is(Kind::Word)) {
    Q.Analysis = token().Text;
    L.advance();
  }
  if (Q.Analysis != "IS_TARGET_STATE") {
    const bool IsNested = !Q.Analysis.empty() && token().isPunct("(");
    if (!Q.Analysis.empty() && !expectPunct(IsNested ? "(" : ","))
      return false;
    if (!token().is(Kind::String))
      return expected("the query as a string");
    Q.Question = withoutQuotes(token().Text);
    L.advance();
    if (IsNested && !expectPunct(")"))
      return false;
  }
  if (!expectPunct(")"))
    return false;
  Q.Range = since(Begin);
  return true;
}

void AutomatonParser::refuse(const Query &Q) {
  const std::string Word = ("'" + Q.Word + "' ").str();
  const std::string Question = ("\"" + Q.Question + "\"").str();
  StringRef Name = Q.Analysis;
  if (Q.Word == "MODIFY") {
    Diags.error(Q.Range, Word + "changes the state of the analysis '" + Name +
                             "'" + NoAbstractState);
  } else if (Name == "location") {
    Diags.error(Q.Range, Word + "asks for " + Question +
                             " of a node of CPAchecker's control-flow "
                             "automaton, which a program does not have");
    Diags.note(Q.Range, "a trigger that is woven can CHECK \"functionName\" "
                        "and \"label\"; lines are named by COVERS_LINES");
  } else if (Name == "IS_TARGET_STATE") {
    Diags.error(Q.Range, Word +
                             "asks whether another analysis is in a target "
                             "state" +
                             NoAbstractState);
  } else if (Name.consume_front("AutomatonAnalysis_")) {
    Diags.error(Q.Range, Word + "asks the automaton '" + Name + "' for " +
                             Question + ", and woven automata see only the " +
                             "program");
  } else {
    Diags.error(Q.Range, Word + "asks " +
                             (Name.empty() ? "all other analyses"
                                           : "the analysis '" + Name + "'") +
                             " for " + Question + NoAbstractState);
    Diags.note(Q.Range, "'transver automata' lists the properties that are "
                        "asked of the program itself");
  }
}

/// What only queries another analysis of CPAchecker, which does not exist here.
bool AutomatonParser::refuseQuery() {
  if (token().isWord("CHECK") || token().isWord("EVAL") ||
      token().isWord("MODIFY")) {
    if (Query Q; parseQuery(Q))
      refuse(Q);
    return true;
  }
  if (!token().isWord("SPLIT") && !token().isWord("IS_TARGET_STATE") &&
      !token().isWord("PROGRAM"))
    return false;
  StringRef Name = token().isWord("PROGRAM") ? "PROGRAM-EXIT" : token().Text;
  Diags.error(token().Range,
              "'" + Name +
                  "' queries another analysis, which a program cannot do");
  return true;
}

/// `CHECK(location, "functionName==f")` and `CHECK(location, "label==l")`.
std::unique_ptr<Trigger> AutomatonParser::parseCheck() {
  Query Q;
  if (!parseQuery(Q))
    return nullptr;
  StringRef Key = Q.Question.split("==").first.trim();
  StringRef Name = Q.Question.split("==").second.trim();
  const bool IsLabel = Key.equals_insensitive("label");
  if (Q.Analysis != "location" || Options.UndefinedStateIsResidual ||
      Current->K == Automaton::Kind::Condition ||
      !(IsLabel || Key.equals_insensitive("functionName"))) {
    refuse(Q);
    return nullptr;
  }
  if (Name.empty() ||
      !all_of(Name, [](char C) { return isAlnum(C) || C == '_'; })) {
    Diags.error(Q.Range, "expected '==' and a name behind '" + Key + "'");
    return nullptr;
  }
  auto T = std::make_unique<Trigger>(
      IsLabel ? Trigger::Kind::Label : Trigger::Kind::Place, Q.Range);
  (IsLabel ? T->Text : T->Other) = Name.str();
  return T;
}

} // namespace transver
