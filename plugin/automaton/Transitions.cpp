//===- Transitions.cpp - Parsing triggers and transitions -----------------===//
// SPDX-License-Identifier: Apache-2.0

#include "automaton/AutomatonParser.h"
#include "automaton/Keywords.h"
#include "automaton/Regex.h"
#include <optional>

using namespace llvm;

namespace transver {

namespace {

constexpr unsigned MaxTriggerDepth = 256;
/// The maximum number of operators in a trigger. This bounds the depth of the
/// tree for a long chain of `||` or `&&`.
constexpr unsigned MaxTriggerNodes = 4096;
/// The maximum number of tests of automaton variables in one trigger. These
/// tests are evaluated at run time, so the product construction must
/// distinguish the combinations of their outcomes.
constexpr unsigned MaxTriggerTests = 12;

const StringRef MatchWords[] = {"LABEL",  "FUNCTIONCALL",   "ENTRY",
                                "EXIT",   "FUNCTION_ENTRY", "FUNCTION_EXIT",
                                "cond",   "true",           "OTHERWISE",
                                "ASSERT", "BRANCH",         "STATEMENT"};
const StringRef AfterTriggerWords[] = {"WHERE", "BEFORE", "AFTER"};

/// Parses the trigger and the type test of one transition, limiting their size.
class TriggerParser {
public:
  explicit TriggerParser(AutomatonReader &In) : In(In) {}
  std::unique_ptr<Trigger> parseTriggerOr();
  std::unique_ptr<TypeTest> parseTypeTestOr();

private:
  std::unique_ptr<Trigger> parseTriggerAnd();
  std::unique_ptr<Trigger> parseTriggerUnary();
  std::unique_ptr<TypeTest> parseTypeTestAnd();
  std::unique_ptr<TypeTest> parseTypeTestUnary();

  /// Joins two triggers or type tests with `&&` or `||`. \p Right may be null.
  template <typename Tree>
  std::unique_ptr<Tree> combine(typename Tree::Kind K,
                                std::unique_ptr<Tree> Left,
                                std::unique_ptr<Tree> Right) {
    if (!Right)
      return nullptr;
    if (++Nodes > MaxTriggerNodes)
      return In.Diags.error(Right->Range, std::is_same_v<Tree, Trigger>
                                              ? "the trigger is too long"
                                              : "the type test is too long");
    auto T = std::make_unique<Tree>(K, In.since(Left->Range));
    T->Operands.push_back(std::move(Left));
    T->Operands.push_back(std::move(Right));
    return T;
  }

  /// Parses `!` followed by a \p Unary, or a \p Disjunction in parentheses.
  template <typename Tree>
  std::unique_ptr<Tree>
  parseNested(std::unique_ptr<Tree> (TriggerParser::*Unary)(),
              std::unique_ptr<Tree> (TriggerParser::*Disjunction)()) {
    if (Depth == MaxTriggerDepth)
      return In.error("nested too deeply; the limit is " +
                      Twine(MaxTriggerDepth) + " levels");
    const Token First = In.token();
    In.advance();
    ++Depth;
    std::unique_ptr<Tree> Operand =
        (this->*(First.isPunct("!") ? Unary : Disjunction))();
    --Depth;
    if (!Operand || First.isPunct("("))
      return Operand && In.expectPunct(")") ? std::move(Operand) : nullptr;
    auto T = std::make_unique<Tree>(Tree::Kind::Not, In.since(First.Range));
    T->Operands.push_back(std::move(Operand));
    return T;
  }

  AutomatonReader &In;
  unsigned Depth = 0, Nodes = 0, Tests = 0;
  bool SawAnd = false; ///< the last parseTriggerAnd() consumed a top-level `&&`
};

} // namespace

//===----------------------------------------------------------------------===//
// Triggers without operands
//===----------------------------------------------------------------------===//

/// Parses the word, string or `[regex]` with which the trigger at \p Begin ends.
static std::unique_ptr<Trigger>
parseMatchText(AutomatonReader &In, Trigger::Kind K, TextRange Begin) {
  auto T = std::make_unique<Trigger>(K, Begin);
  T->IsRegex = In.isPunct("[");
  if (T->IsRegex) {
    TextRange Body;
    if (!In.L.scanRegex(Body))
      return In.error("expected ']' to match this '['");
    T->Other = In.L.text(Body).str();
    T->Text = In.Current->usesCPAcheckerSemantics() ? unescapeRegex(T->Other)
                                                    : T->Other;
    if (const std::string Problem = checkRegex(T->Text); !Problem.empty())
      return In.Diags.error(Body, "invalid regular expression: " + Problem);
  } else {
    T->Text = In.takeText();
  }
  T->Range = In.since(Begin);
  return T;
}

/// Parses `MATCH LABEL` or `MATCH FUNCTIONCALL`, followed by a name that may be
/// quoted. LABEL also takes a `[regex]`.
static std::unique_ptr<Trigger> parseMatchLabel(AutomatonReader &In,
                                                TextRange Begin) {
  const bool IsLabel = In.isWord("LABEL");
  In.advance();
  if (!In.is(Token::Kind::Word) && !In.is(Token::Kind::String) &&
      !(IsLabel && In.isPunct("[")))
    return In.expected(IsLabel ? "the name of a label"
                               : "the name of a function");
  return parseMatchText(
      In, IsLabel ? Trigger::Kind::Label : Trigger::Kind::FunctionCall, Begin);
}

static std::unique_ptr<Trigger> parseMatch(AutomatonReader &In) {
  TextRange Begin = In.token().Range;
  In.advance();
  if (In.isPunct("{")) {
    TextRange Body;
    if (!In.scanBraces(Body))
      return nullptr;
    auto T = std::make_unique<Trigger>(Trigger::Kind::Pattern, In.since(Begin));
    T->Pattern.Range = Body;
    T->Pattern.Text = In.L.text(Body).trim().str();
    Lexer Part(In.L.source(), In.Diags, Body);
    CParser P(Part, In.Diags, CParser::Mode::Pattern);
    return parsePattern(P, T->Pattern) ? std::move(T) : nullptr;
  }
  if (In.is(Token::Kind::String))
    return parseMatchText(In, Trigger::Kind::Text, Begin);
  if (In.isPunct("["))
    return parseMatchText(In, Trigger::Kind::Regex, Begin);
  if (In.skipPunct("!")) {
    if (!In.expectWord("cond"))
      return nullptr;
    return std::make_unique<Trigger>(Trigger::Kind::NotCond, In.since(Begin));
  }
  if (In.isPunct(".")) {
    TextRange Dot = In.token().Range;
    In.advance();
    if (In.token().SpaceBefore || !In.skipPunct("*"))
      return In.Diags.error(Dot, "expected '.*'", ".*");
    return std::make_unique<Trigger>(Trigger::Kind::AnyText, In.since(Begin));
  }
  if (!In.is(Token::Kind::Word))
    return In.expected("a pattern");
  if (In.isWord("LABEL") || In.isWord("FUNCTIONCALL"))
    return parseMatchLabel(In, Begin);
  if (refuseQuery(In))
    return nullptr;
  StringRef Word = In.token().Text;
  if (Word == "TRUE" || Word == "FALSE")
    return In.Diags.error(
        Begin, "'" + Word + "' is a trigger by itself; remove 'MATCH'");
  const auto *Found =
      find_if(PlainMatches, [&](const auto &Row) { return Row.first == Word; });
  if (Found == std::end(PlainMatches))
    return In.unknownWord("trigger", MatchWords);
  if (Word == "OTHERWISE" && !In.Current->States.back().UseFirst)
    return In.error(
        "'MATCH OTHERWISE' can only appear in a state with USEFIRST");
  if (Word == "ASSERT")
    In.Diags.warning({Begin.Buffer, Begin.Begin, In.token().Range.End},
                     "'MATCH ASSERT' never matches in a C program");
  In.advance();
  return std::make_unique<Trigger>(Found->second, In.since(Begin));
}

static std::unique_ptr<Trigger> parseCoversLines(AutomatonReader &In) {
  TextRange Begin = In.token().Range;
  In.advance();
  if (!In.expectPunct("("))
    return nullptr;
  std::vector<unsigned> Lines;
  for (; In.is(Token::Kind::Number); In.advance()) {
    unsigned Line;
    if (In.token().Text.getAsInteger(10, Line) || Line == 0)
      return In.error("expected the number of a line");
    Lines.push_back(Line);
  }
  if (Lines.empty())
    return In.expected("the number of a line");
  if (!In.expectPunct(")"))
    return nullptr;
  auto T =
      std::make_unique<Trigger>(Trigger::Kind::CoversLines, In.since(Begin));
  T->Lines = std::move(Lines);
  return T;
}

/// Parses `PLACE "file:line:column"`, `HOLDS` or `FAILS` in a condition
/// automaton.
static std::unique_ptr<Trigger> parsePlace(AutomatonReader &In) {
  TextRange Begin = In.token().Range;
  if (In.Current->K != Automaton::Kind::Condition)
    return In.error("'" + In.token().Text +
                    "' can only appear in a CONDITION automaton");
  if (In.skipWord("HOLDS"))
    return std::make_unique<Trigger>(Trigger::Kind::Holds, Begin);
  if (In.skipWord("FAILS"))
    return std::make_unique<Trigger>(Trigger::Kind::Fails, Begin);
  In.advance();
  if (!In.is(Token::Kind::String))
    return In.expected("a location, as in \"file.c:12:7\"");
  auto T = std::make_unique<Trigger>(Trigger::Kind::Place, Begin);
  T->Text = unescape(withoutQuotes(In.token().Text));
  const auto [File, Number] = StringRef(T->Text).rsplit(':');
  unsigned Line = 0;
  if (File.empty() || Number.getAsInteger(10, Line) || Line == 0)
    return In.error("a location must be \"file:line\" or \"file:line:column\"");
  In.advance();
  T->Range = In.since(Begin);
  return T;
}

/// Parses a comparison of two variables, such as CPAchecker's `branchingCount
/// == branchingThreshold`.
static std::unique_ptr<Trigger> parseEqual(AutomatonReader &In) {
  TextRange Begin = In.token().Range;
  auto T = std::make_unique<Trigger>(Trigger::Kind::Equal, Begin);
  auto Variable = [&](std::string &Name) -> bool {
    if (!findNamed(In.Current->Locals, In.token().Text))
      return In.error("'" + In.token().Text + "' is not an automaton variable");
    Name = In.takeText();
    return true;
  };
  if (!Variable(T->Text))
    return nullptr;
  In.advance(); // Skip `==`.
  if (!Variable(T->Other))
    return nullptr;
  T->Range = In.since(Begin);
  return T;
}

//===----------------------------------------------------------------------===//
// Triggers
//===----------------------------------------------------------------------===//

std::unique_ptr<Trigger> TriggerParser::parseTriggerOr() {
  std::unique_ptr<Trigger> Left = parseTriggerAnd();
  while (Left && In.skipPunct("||")) {
    std::unique_ptr<Trigger> Right = parseTriggerAnd();
    // CPAchecker gives `&&` and `||` the same precedence, unlike C. Require
    // parentheses wherever the two readings differ.
    if (Right && SawAnd)
      return In.Diags.error(Right->Range, "'&&' after '||' needs parentheses");
    Left = combine(Trigger::Kind::Or, std::move(Left), std::move(Right));
  }
  return Left;
}

std::unique_ptr<Trigger> TriggerParser::parseTriggerAnd() {
  std::unique_ptr<Trigger> Left = parseTriggerUnary();
  bool Chain = Left && In.isPunct("&&");
  while (Left && In.skipPunct("&&"))
    Left = combine(Trigger::Kind::And, std::move(Left), parseTriggerUnary());
  SawAnd = Chain;
  return Left;
}

std::unique_ptr<Trigger> TriggerParser::parseTriggerUnary() {
  TextRange Begin = In.token().Range;
  if (In.isPunct("!") || (In.isPunct("(") && !isOperandInParentheses(In)))
    return parseNested(&TriggerParser::parseTriggerUnary,
                       &TriggerParser::parseTriggerOr);
  if (In.isWord("MATCH"))
    return parseMatch(In);
  if (In.isWord("COVERS_LINES"))
    return parseCoversLines(In);
  if (In.isWord("PLACE") || In.isWord("HOLDS") || In.isWord("FAILS"))
    return parsePlace(In);
  if (In.Options.UndefinedStateIsResidual && In.is(Token::Kind::Word) &&
      hasPrefix(In.L.lookahead().ltrim(), "=="))
    return parseEqual(In);
  if (const bool IsTrue = In.isWord("TRUE") || In.isWord("true");
      IsTrue || In.isWord("FALSE") || In.isWord("false")) {
    auto K = IsTrue ? Trigger::Kind::True : Trigger::Kind::False;
    In.advance();
    if (In.isPunct("==") || In.isPunct("!="))
      return In.error("triggers cannot be compared; use '!', '&&' and '||'");
    return std::make_unique<Trigger>(K, Begin);
  }
  if (In.isWord("CHECK"))
    return parseCheck(In);
  if (refuseQuery(In))
    return nullptr;
  if (!startsTest(In))
    return In.expected("a trigger", {"MATCH", "COVERS_LINES"});
  std::unique_ptr<Trigger> T = parseTest(In);
  if (T && ++Tests > MaxTriggerTests)
    return In.Diags.error(T->Range,
                          "too many variable tests in this trigger (maximum " +
                              Twine(MaxTriggerTests) + ")");
  return T;
}

//===----------------------------------------------------------------------===//
// Type tests
//===----------------------------------------------------------------------===//

/// Parses the keyword of a type test and its `($n)`.
static bool parseCapture(AutomatonReader &In, TypeTest &T) {
  In.advance();
  if (!In.expectPunct("("))
    return false;
  if (!In.is(Token::Kind::Capture))
    return In.expected("a capture, as in '$0'");
  T.Capture = In.token().Number;
  In.advance();
  return In.expectPunct(")");
}

/// Parses the `<= 32` of a WIDTH test.
static bool parseWidthBound(AutomatonReader &In, TypeTest &T) {
  const unsigned Precedence = binaryPrecedence(In.token().Text);
  if (Precedence != binaryPrecedence("==") &&
      Precedence != binaryPrecedence("<"))
    return In.expected("a comparison after WIDTH");
  T.Op = In.token().Text.str();
  In.advance();
  if (!In.is(Token::Kind::Number) || In.token().Text.getAsInteger(10, T.Value))
    return In.expected("a number of bits");
  In.advance();
  return true;
}

std::unique_ptr<TypeTest> TriggerParser::parseTypeTestOr() {
  std::unique_ptr<TypeTest> Left = parseTypeTestAnd();
  while (Left && In.skipPunct("||"))
    Left = combine(TypeTest::Kind::Or, std::move(Left), parseTypeTestAnd());
  return Left;
}

std::unique_ptr<TypeTest> TriggerParser::parseTypeTestAnd() {
  std::unique_ptr<TypeTest> Left = parseTypeTestUnary();
  while (Left && In.skipPunct("&&"))
    Left = combine(TypeTest::Kind::And, std::move(Left), parseTypeTestUnary());
  return Left;
}

std::unique_ptr<TypeTest> TriggerParser::parseTypeTestUnary() {
  TextRange Begin = In.token().Range;
  if (In.isPunct("!") || In.isPunct("("))
    return parseNested(&TriggerParser::parseTypeTestUnary,
                       &TriggerParser::parseTypeTestOr);
  if (!In.is(Token::Kind::Word))
    return In.expected("a type test, as in 'SIGNED($0)'");
  const std::optional<unsigned> K = In.indexIn(TestWords);
  if (!K)
    return In.unknownWord("type test", TestWords);
  auto T = std::make_unique<TypeTest>(TypeTest::Kind(*K), Begin);
  if (!parseCapture(In, *T) ||
      (T->K == TypeTest::Kind::Width && !parseWidthBound(In, *T)))
    return nullptr;
  T->Range = In.since(Begin);
  return T;
}

//===----------------------------------------------------------------------===//
// Transitions
//===----------------------------------------------------------------------===//

bool parseTransition(AutomatonReader &In, State &S) {
  Transition T;
  TextRange Begin = In.token().Range;
  TriggerParser Triggers(In);
  T.When = Triggers.parseTriggerOr();
  if (!T.When)
    return false;
  if (In.skipWord("WHERE")) {
    T.Where = Triggers.parseTypeTestOr();
    if (!T.Where)
      return false;
  }
  if (In.isWord("BEFORE") || In.isWord("AFTER")) {
    T.Place = In.isWord("BEFORE") ? Placement::Before : Placement::After;
    In.advance();
  }
  if (!In.skipPunct("->"))
    return In.expected("'->'", AfterTriggerWords);
  unsigned StateIndex = &S - In.Current->States.data();
  if (!parseActions(In, T) ||
      !parseTarget(In, T, StateIndex, S.Transitions.size()))
    return false;
  T.Range = In.since(Begin);
  S.Transitions.push_back(std::move(T));
  // After a missing `;`, a new line can still be parsed as the next transition.
  return In.expectPunct(";") || In.L.startsLine();
}

} // namespace transver
