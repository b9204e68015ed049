//===- Transitions.cpp - Parsing triggers and transitions -----------------===//
// SPDX-License-Identifier: Apache-2.0

#include "automaton/AutomatonParser.h"
#include "automaton/Regex.h"
#include "llvm/ADT/StringSwitch.h"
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
const StringRef TestWords[] = {
#define TEST(WORD, KIND) #WORD,
#include "automaton/TypeTests.def"
};
const StringRef AfterTriggerWords[] = {"WHERE", "BEFORE", "AFTER"};

/// Parses the trigger and the type test of one transition, limiting their size.
class TriggerParser {
public:
  explicit TriggerParser(AutomatonReader &In) : In(In) {}
  std::unique_ptr<Trigger> parseTriggerOr();
  std::unique_ptr<TypeTest> parseTypeTest(bool InAnd);

private:
  std::unique_ptr<Trigger> parseTriggerAnd();
  std::unique_ptr<Trigger> parseTriggerUnary();
  std::unique_ptr<Trigger> combine(Trigger::Kind K,
                                   std::unique_ptr<Trigger> Left,
                                   std::unique_ptr<Trigger> Right);
  std::unique_ptr<TypeTest> parseTypeTestUnary();
  /// Reports an error and returns true if the depth limit is reached.
  bool isTooDeep() {
    if (Depth == MaxTriggerDepth)
      In.Diags.error(In.token().Range, "nested too deeply; the limit is " +
                                           Twine(MaxTriggerDepth) + " levels");
    return Depth == MaxTriggerDepth;
  }

  AutomatonReader &In;
  unsigned Depth = 0, Nodes = 0, Tests = 0;
  bool SawAnd = false; ///< the last parseTriggerAnd() consumed a top-level `&&`
};

} // namespace

//===----------------------------------------------------------------------===//
// Triggers without operands
//===----------------------------------------------------------------------===//

static bool parseRegex(AutomatonReader &In, std::string &Text,
                       std::string &Spelling) {
  TextRange Open = In.token().Range, Body;
  if (!In.L.scanRegex(Body)) {
    In.Diags.error(Open, "expected ']' to match this '['");
    return false;
  }
  Spelling = In.L.text(Body).str();
  Text = In.Current->usesCPAcheckerSemantics() ? unescapeRegex(Spelling)
                                               : Spelling;
  std::string Problem = checkRegex(Text);
  if (Problem.empty())
    return true;
  In.Diags.error(Body, "invalid regular expression: " + Problem);
  return false;
}

/// Parses `MATCH "text"` or `MATCH [regex]`.
static std::unique_ptr<Trigger> parseMatchText(AutomatonReader &In,
                                               TextRange Begin) {
  if (In.isPunct("[")) {
    std::string Regex, Spelling;
    if (!parseRegex(In, Regex, Spelling))
      return nullptr;
    auto T = std::make_unique<Trigger>(Trigger::Kind::Regex, In.since(Begin));
    T->Text = std::move(Regex);
    T->Other = std::move(Spelling);
    T->IsRegex = true;
    return T;
  }
  std::string Text = unescape(withoutQuotes(In.token().Text));
  In.advance();
  auto T = std::make_unique<Trigger>(Trigger::Kind::Text, In.since(Begin));
  T->Text = std::move(Text);
  return T;
}

/// Parses `MATCH LABEL` or `MATCH FUNCTIONCALL`, followed by a name that may be
/// quoted. LABEL also takes a `[regex]`.
static std::unique_ptr<Trigger> parseMatchLabel(AutomatonReader &In,
                                                TextRange Begin) {
  auto K =
      In.isWord("LABEL") ? Trigger::Kind::Label : Trigger::Kind::FunctionCall;
  In.advance();
  std::string Text, Spelling;
  bool IsRegex = false;
  if (In.is(Token::Kind::Word)) {
    Text = In.token().Text.str();
    In.advance();
  } else if (In.is(Token::Kind::String)) {
    Text = unescape(withoutQuotes(In.token().Text));
    In.advance();
  } else if (In.isPunct("[") && K == Trigger::Kind::Label) {
    IsRegex = true;
    if (!parseRegex(In, Text, Spelling))
      return nullptr;
  } else {
    In.expected(K == Trigger::Kind::Label ? "the name of a label"
                                          : "the name of a function");
    return nullptr;
  }
  auto T = std::make_unique<Trigger>(K, In.since(Begin));
  T->Text = std::move(Text);
  T->Other = std::move(Spelling);
  T->IsRegex = IsRegex;
  return T;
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
  if (In.is(Token::Kind::String) || In.isPunct("["))
    return parseMatchText(In, Begin);
  if (In.skipPunct("!")) {
    if (!In.expectWord("cond"))
      return nullptr;
    return std::make_unique<Trigger>(Trigger::Kind::NotCond, In.since(Begin));
  }
  if (In.isPunct(".")) {
    TextRange Dot = In.token().Range;
    In.advance();
    if (!In.isPunct("*") || In.token().SpaceBefore) {
      In.Diags.error(Dot, "expected '.*'", ".*");
      return nullptr;
    }
    In.advance();
    return std::make_unique<Trigger>(Trigger::Kind::AnyText, In.since(Begin));
  }
  if (!In.is(Token::Kind::Word)) {
    In.expected("a pattern");
    return nullptr;
  }
  if (In.isWord("LABEL") || In.isWord("FUNCTIONCALL"))
    return parseMatchLabel(In, Begin);
  if (refuseQuery(In))
    return nullptr;
  StringRef Word = In.token().Text;
  const std::optional<Trigger::Kind> K =
      StringSwitch<std::optional<Trigger::Kind>>(Word)
          .Case("ENTRY", Trigger::Kind::Entry)
          .Case("EXIT", Trigger::Kind::Exit)
          .Case("FUNCTION_ENTRY", Trigger::Kind::FunctionEntry)
          .Case("FUNCTION_EXIT", Trigger::Kind::FunctionExit)
          .Case("cond", Trigger::Kind::Cond)
          .Case("BRANCH", Trigger::Kind::Branch)
          .Case("STATEMENT", Trigger::Kind::Statement)
          .Case("true", Trigger::Kind::True)
          .Case("OTHERWISE", Trigger::Kind::True)
          .Case("ASSERT", Trigger::Kind::False)
          .Default(std::nullopt);
  if (!K) {
    if (Word == "TRUE" || Word == "FALSE")
      In.Diags.error(Begin,
                     "'" + Word + "' is a trigger by itself; remove 'MATCH'");
    else
      In.unknownWord("trigger", MatchWords);
    return nullptr;
  }
  if (Word == "OTHERWISE" && !In.Current->States.back().UseFirst) {
    In.Diags.error(
        In.token().Range,
        "'MATCH OTHERWISE' can only appear in a state with USEFIRST");
    return nullptr;
  }
  if (Word == "ASSERT")
    In.Diags.warning({Begin.Buffer, Begin.Begin, In.token().Range.End},
                     "'MATCH ASSERT' never matches in a C program");
  In.advance();
  return std::make_unique<Trigger>(*K, In.since(Begin));
}

static std::unique_ptr<Trigger> parseCoversLines(AutomatonReader &In) {
  TextRange Begin = In.token().Range;
  In.advance();
  if (!In.expectPunct("("))
    return nullptr;
  std::vector<unsigned> Lines;
  for (; In.is(Token::Kind::Number); In.advance()) {
    unsigned Line;
    if (In.token().Text.getAsInteger(10, Line) || Line == 0) {
      In.Diags.error(In.token().Range, "expected the number of a line");
      return nullptr;
    }
    Lines.push_back(Line);
  }
  if (Lines.empty() || !In.isPunct(")")) {
    In.expected(Lines.empty() ? "the number of a line" : "')'");
    return nullptr;
  }
  In.advance();
  auto T =
      std::make_unique<Trigger>(Trigger::Kind::CoversLines, In.since(Begin));
  T->Lines = std::move(Lines);
  return T;
}

/// Parses `PLACE "file:line:column"`, `HOLDS` or `FAILS` in a condition
/// automaton.
static std::unique_ptr<Trigger> parsePlace(AutomatonReader &In) {
  TextRange Begin = In.token().Range;
  if (In.Current->K != Automaton::Kind::Condition) {
    In.Diags.error(Begin, "'" + In.token().Text +
                              "' can only appear in a CONDITION automaton");
    return nullptr;
  }
  if (!In.isWord("PLACE")) {
    auto K = In.isWord("HOLDS") ? Trigger::Kind::Holds : Trigger::Kind::Fails;
    In.advance();
    return std::make_unique<Trigger>(K, Begin);
  }
  In.advance();
  if (!In.is(Token::Kind::String)) {
    In.expected("a location, as in \"file.c:12:7\"");
    return nullptr;
  }
  auto T = std::make_unique<Trigger>(Trigger::Kind::Place, Begin);
  T->Text = unescape(withoutQuotes(In.token().Text));
  StringRef File, Number;
  std::tie(File, Number) = StringRef(T->Text).rsplit(':');
  unsigned Line = 0;
  if (File.empty() || Number.getAsInteger(10, Line) || Line == 0) {
    In.Diags.error(In.token().Range, "a location must be \"file:line\" or "
                                     "\"file:line:column\"");
    return nullptr;
  }
  In.advance();
  T->Range = In.since(Begin);
  return T;
}

/// Parses a comparison of two variables, such as CPAchecker's `branchingCount
/// == branchingThreshold`.
static std::unique_ptr<Trigger> parseEqual(AutomatonReader &In) {
  TextRange Begin = In.token().Range;
  auto T = std::make_unique<Trigger>(Trigger::Kind::Equal, Begin);
  auto Variable = [&](std::string &Name) {
    if (In.is(Token::Kind::Word))
      for (const Local &V : In.Current->Locals)
        if (V.Name == In.token().Text)
          Name = V.Name;
    if (!Name.empty()) {
      In.advance();
      return true;
    }
    In.Diags.error(In.token().Range,
                   "'" + In.token().Text + "' is not an automaton variable");
    return false;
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

std::unique_ptr<Trigger>
TriggerParser::combine(Trigger::Kind K, std::unique_ptr<Trigger> Left,
                       std::unique_ptr<Trigger> Right) {
  if (!Left || !Right)
    return nullptr;
  if (++Nodes > MaxTriggerNodes) {
    In.Diags.error(Right->Range, "the trigger is too long");
    return nullptr;
  }
  auto T = std::make_unique<Trigger>(K, In.since(Left->Range));
  T->Operands.push_back(std::move(Left));
  T->Operands.push_back(std::move(Right));
  return T;
}

std::unique_ptr<Trigger> TriggerParser::parseTriggerOr() {
  std::unique_ptr<Trigger> Left = parseTriggerAnd();
  while (Left && In.isPunct("||")) {
    In.advance();
    std::unique_ptr<Trigger> Right = parseTriggerAnd();
    // CPAchecker gives `&&` and `||` the same precedence, unlike C. Require
    // parentheses wherever the two readings differ.
    if (Right && SawAnd) {
      In.Diags.error(Right->Range, "'&&' after '||' needs parentheses");
      return nullptr;
    }
    Left = combine(Trigger::Kind::Or, std::move(Left), std::move(Right));
  }
  return Left;
}

std::unique_ptr<Trigger> TriggerParser::parseTriggerAnd() {
  std::unique_ptr<Trigger> Left = parseTriggerUnary();
  bool Chain = Left && In.isPunct("&&");
  while (Left && In.isPunct("&&")) {
    In.advance();
    Left = combine(Trigger::Kind::And, std::move(Left), parseTriggerUnary());
  }
  SawAnd = Chain;
  return Left;
}

std::unique_ptr<Trigger> TriggerParser::parseTriggerUnary() {
  TextRange Begin = In.token().Range;
  if (In.isPunct("!") || (In.isPunct("(") && !isOperandInParentheses(In))) {
    if (isTooDeep())
      return nullptr;
    bool IsNot = In.isPunct("!");
    In.advance();
    ++Depth;
    std::unique_ptr<Trigger> Operand =
        IsNot ? parseTriggerUnary() : parseTriggerOr();
    --Depth;
    if (!Operand || !IsNot)
      return Operand && In.expectPunct(")") ? std::move(Operand) : nullptr;
    auto T = std::make_unique<Trigger>(Trigger::Kind::Not, In.since(Begin));
    T->Operands.push_back(std::move(Operand));
    return T;
  }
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
    if (In.isPunct("==") || In.isPunct("!=")) {
      In.Diags.error(In.token().Range,
                     "triggers cannot be compared; use '!', '&&' and '||'");
      return nullptr;
    }
    return std::make_unique<Trigger>(K, Begin);
  }
  if (In.isWord("CHECK"))
    return parseCheck(In);
  if (refuseQuery(In))
    return nullptr;
  if (startsTest(In)) {
    std::unique_ptr<Trigger> T = parseTest(In);
    if (!T || ++Tests <= MaxTriggerTests)
      return T;
    In.Diags.error(T->Range,
                   "too many variable tests in this trigger (maximum " +
                       Twine(MaxTriggerTests) + ")");
    return nullptr;
  }
  if (In.is(Token::Kind::Word) &&
      !nearestWord(In.token().Text, {"MATCH", "COVERS_LINES"}).empty()) {
    In.unknownWord("keyword", {"MATCH", "COVERS_LINES"});
    return nullptr;
  }
  In.expected("a trigger");
  return nullptr;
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

static std::unique_ptr<TypeTest> parseWidth(AutomatonReader &In) {
  auto T = std::make_unique<TypeTest>(TypeTest::Kind::Width, In.token().Range);
  if (!parseCapture(In, *T))
    return nullptr;
  unsigned Precedence =
      In.is(Token::Kind::Punct) ? binaryPrecedence(In.token().Text) : 0;
  if (Precedence != binaryPrecedence("==") &&
      Precedence != binaryPrecedence("<")) {
    In.expected("a comparison after WIDTH");
    return nullptr;
  }
  T->Op = In.token().Text.str();
  In.advance();
  if (!In.is(Token::Kind::Number) ||
      In.token().Text.getAsInteger(10, T->Value)) {
    In.expected("a number of bits");
    return nullptr;
  }
  In.advance();
  T->Range = In.since(T->Range);
  return T;
}

/// Parses a type test: a conjunction (`&&`) if \p InAnd is set, otherwise a
/// disjunction (`||`) of conjunctions.
std::unique_ptr<TypeTest> TriggerParser::parseTypeTest(bool InAnd) {
  StringRef Op = InAnd ? "&&" : "||";
  auto Operand = [&] {
    return InAnd ? parseTypeTestUnary() : parseTypeTest(/*InAnd=*/true);
  };
  std::unique_ptr<TypeTest> Left = Operand();
  while (Left && In.isPunct(Op)) {
    In.advance();
    std::unique_ptr<TypeTest> Right = Operand();
    if (!Right)
      return nullptr;
    if (++Nodes > MaxTriggerNodes) {
      In.Diags.error(Right->Range, "the type test is too long");
      return nullptr;
    }
    auto T = std::make_unique<TypeTest>(InAnd ? TypeTest::Kind::And
                                              : TypeTest::Kind::Or,
                                        In.since(Left->Range));
    T->Operands.push_back(std::move(Left));
    T->Operands.push_back(std::move(Right));
    Left = std::move(T);
  }
  return Left;
}

std::unique_ptr<TypeTest> TriggerParser::parseTypeTestUnary() {
  TextRange Begin = In.token().Range;
  if (In.isPunct("!") || In.isPunct("(")) {
    if (isTooDeep())
      return nullptr;
    bool IsNot = In.isPunct("!");
    In.advance();
    ++Depth;
    std::unique_ptr<TypeTest> Inner =
        IsNot ? parseTypeTestUnary() : parseTypeTest(false);
    --Depth;
    if (!Inner || !IsNot)
      return Inner && In.expectPunct(")") ? std::move(Inner) : nullptr;
    auto T = std::make_unique<TypeTest>(TypeTest::Kind::Not, In.since(Begin));
    T->Operands.push_back(std::move(Inner));
    return T;
  }
  if (!In.is(Token::Kind::Word)) {
    In.expected("a type test, as in 'SIGNED($0)'");
    return nullptr;
  }
  if (In.isWord("WIDTH"))
    return parseWidth(In);
  const std::optional<TypeTest::Kind> K =
      StringSwitch<std::optional<TypeTest::Kind>>(In.token().Text)
#define TEST(WORD, KIND) .Case(#WORD, TypeTest::Kind::KIND)
#include "automaton/TypeTests.def"
          .Default(std::nullopt);
  if (!K) {
    In.unknownWord("type test", TestWords);
    return nullptr;
  }
  auto T = std::make_unique<TypeTest>(*K, Begin);
  if (!parseCapture(In, *T))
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
  if (In.isWord("WHERE")) {
    In.advance();
    T.Where = Triggers.parseTypeTest(/*InAnd=*/false);
    if (!T.Where)
      return false;
  }
  if (In.isWord("BEFORE") || In.isWord("AFTER")) {
    T.Place = In.isWord("BEFORE") ? Placement::Before : Placement::After;
    In.advance();
  }
  if (!In.isPunct("->")) {
    if (In.is(Token::Kind::Word) &&
        !nearestWord(In.token().Text, AfterTriggerWords).empty())
      return In.unknownWord("keyword", AfterTriggerWords);
    return In.expected("'->'");
  }
  In.advance();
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
