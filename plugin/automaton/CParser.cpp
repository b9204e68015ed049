//===- CParser.cpp - C expressions inside automata ------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "automaton/CParser.h"
#include "llvm/ADT/StringSwitch.h"

using namespace llvm;

namespace transver {

namespace {

constexpr unsigned MaxDepth = 256;
/// The maximum number of expression nodes. This also bounds the depth of a long
/// chain such as `a + b + c + ...`, which is parsed without recursion and so is
/// not limited by MaxDepth.
constexpr unsigned MaxNodes = 4096;

/// Returns true if T can start an operand but cannot continue an expression, so
/// that a preceding `(name)` must be a cast.
bool startsCastOperand(const Token &T) {
  switch (T.K) {
  case Token::Kind::Word:
    return !isActionKeyword(T.Text);
  case Token::Kind::Number:
  case Token::Kind::Char:
  case Token::Kind::String:
  case Token::Kind::Capture:
    return true;
  case Token::Kind::Punct:
    return T.Text == "!" || T.Text == "~";
  default:
    return false;
  }
}

} // namespace

bool isTypeQualifier(StringRef Word) {
  return StringSwitch<bool>(Word)
      .Cases("const", "volatile", "restrict", "_Atomic", "__const",
             "__volatile__", true)
      .Cases("__restrict", "__extension__", "_Thread_local", "__thread",
             "_Alignas", true)
      .Cases("__attribute__", "static", "extern", "register", "auto", "typedef",
             true)
      .Cases("inline", "_Noreturn", true)
      .Default(false);
}

bool isTypeKeyword(StringRef Word) {
  if (isTypeQualifier(Word))
    return true;
  return StringSwitch<bool>(Word)
      .Cases("void", "char", "short", "int", "long", "float", "double", true)
      .Cases("signed", "unsigned", "__signed__", "_Bool", "bool", "_Complex",
             true)
      .Cases("__int128", "_BitInt", "_Float16", "__float128", "_Float128", true)
      .Cases("_Decimal32", "_Decimal64", "_Decimal128", true)
      .Cases("struct", "union", "enum", "typeof", "__typeof__", "__typeof",
             true)
      .Default(false);
}

bool isTruthValue(const CExpr &E) {
  switch (E.K) {
  case CExpr::Kind::Binary:
    return E.Text == "&&" || E.Text == "||" ||
           binaryPrecedence(E.Text) == binaryPrecedence("==") ||
           binaryPrecedence(E.Text) == binaryPrecedence("<");
  case CExpr::Kind::Prefix:
    return E.Text == "!";
  case CExpr::Kind::Number:
    return E.Text == "0" || E.Text == "1";
  case CExpr::Kind::Call:
    return E.Operands[0]->Text == "FITS" || E.Operands[0]->Text == "DIFFERS";
  default:
    return E.K == CExpr::Kind::Element || E.K == CExpr::Kind::Empty;
  }
}

bool isActionKeyword(StringRef Word) {
  return StringSwitch<bool>(Word)
      .Cases("ASSERT", "ASSUME", "DO", "PRINT", "PRINTONCE", "DOUBT", "MODIFY",
             "SPLIT", true)
      .Cases("GOTO", "ERROR", "STOP", "BREAK", "MATCH", "END", "STATE", true)
      .Default(false);
}

BlockSubject getBlockSubject(StringRef Word) {
  return StringSwitch<BlockSubject>(Word)
#define BLOCK(WORD, ARGUMENTS, ABOUT) .Case(#WORD, BlockSubject::ABOUT)
#include "automaton/BuildingBlocks.def"
      .Default(BlockSubject::Other);
}

bool isAssignmentOperator(StringRef Op) {
  return StringSwitch<bool>(Op)
      .Cases("=", "*=", "/=", "%=", "+=", "-=", true)
      .Cases("<<=", ">>=", "&=", "^=", "|=", true)
      .Default(false);
}

unsigned binaryPrecedence(StringRef Op) {
  if (isAssignmentOperator(Op))
    return 2;
  return StringSwitch<unsigned>(Op)
      .Case(",", 1)
      .Case("?", 3)
      .Case("||", 4)
      .Case("&&", 5)
      .Case("|", 6)
      .Case("^", 7)
      .Case("&", 8)
      .Cases("==", "!=", 9)
      .Cases("<", ">", "<=", ">=", 10)
      .Cases("<<", ">>", 11)
      .Cases("+", "-", 12)
      .Cases("*", "/", "%", 13)
      .Default(0);
}

std::string joinTokens(ArrayRef<Token> Tokens) {
  std::string Result;
  for (const Token &T : Tokens) {
    if (!Result.empty() && T.SpaceBefore)
      Result += ' ';
    Result += T.Text;
  }
  return Result;
}

bool CParser::Nesting::tooDeep() const {
  if (P.Depth <= MaxDepth)
    return false;
  P.Diags.error(P.L.token().Range, "nested too deeply; the limit is " +
                                       Twine(MaxDepth) + " levels");
  return true;
}

TextRange CParser::since(TextRange Begin) const {
  return {Begin.Buffer, Begin.Begin, L.endOfPrevious().End};
}

std::unique_ptr<CExpr> CParser::make(CExpr::Kind K, TextRange Range,
                                     StringRef Text, ExprPtr First,
                                     ExprPtr Second) {
  if (++Nodes > MaxNodes)
    return Diags.error(Range, "the expression is too long; the limit is " +
                                  Twine(MaxNodes) + " operands and operators");
  auto E = std::make_unique<CExpr>(K, Range);
  E->Text = Text.str();
  if (First)
    E->Operands.push_back(std::move(First));
  if (Second)
    E->Operands.push_back(std::move(Second));
  return E;
}

std::unique_ptr<CExpr> CParser::makeBinary(StringRef Op, ExprPtr Left,
                                           ExprPtr Right) {
  TextRange Range = {Left->Range.Buffer, Left->Range.Begin, Right->Range.End};
  return make(CExpr::Kind::Binary, Range, Op, std::move(Left),
              std::move(Right));
}

ParseFailure CParser::unexpected(StringRef Expected) {
  const Token &T = L.token();
  if (T.is(Token::Kind::Bad))
    return {}; // The lexer has reported the error.
  if (T.is(Token::Kind::Eof))
    return Diags.error(L.endOfPrevious(), "expected " + Expected);
  return Diags.error(T.Range,
                     "expected " + Expected + " before '" + T.Text + "'");
}

bool CParser::expectPunct(StringRef P, StringRef Opened) {
  if (L.skipPunct(P))
    return true;
  return unexpected(Opened.empty()
                        ? ("'" + P + "'").str()
                        : ("'" + P + "' to match '" + Opened + "'").str());
}

bool CParser::expectEnd() {
  return L.token().is(Token::Kind::Eof) || unexpected("an operator");
}

std::unique_ptr<CExpr> CParser::parseExpression() { return parseBinary(1); }

std::unique_ptr<CExpr> CParser::parseWholeExpression() {
  ExprPtr E = parseExpression();
  return E && expectEnd() ? std::move(E) : nullptr;
}

std::unique_ptr<CExpr> CParser::parseTest() {
  ArrowEnds = true;
  ExprPtr E = parseBinary(binaryPrecedence("|"));
  ArrowEnds = false;
  return E;
}

std::unique_ptr<CExpr> CParser::parseConditions(bool AssignmentsCompare) {
  ExprPtr All;
  do {
    ExprPtr E = parseExpression();
    if (E && AssignmentsCompare && E->K == CExpr::Kind::Binary &&
        E->Text == "=")
      E->Text = "==";
    if (E && All)
      E = makeBinary("&&", std::move(All), std::move(E));
    if (!E)
      return nullptr;
    All = std::move(E);
  } while (L.skipPunct(";") && !L.token().is(Token::Kind::Eof));
  return expectEnd() ? std::move(All) : nullptr;
}

std::unique_ptr<CExpr> CParser::parseBinary(unsigned MinPrecedence) {
  Nesting Guard(*this);
  if (Guard.tooDeep())
    return nullptr;
  ExprPtr Left = parseUnary();
  while (Left) {
    const Token &T = L.token();
    unsigned Precedence =
        T.is(Token::Kind::Punct) ? binaryPrecedence(T.Text) : 0;
    if (Precedence == 0 || Precedence < MinPrecedence)
      return Left;
    StringRef Op = T.Text;
    L.advance();
    if (Op == "?") {
      Left = parseConditionalTail(std::move(Left));
      continue;
    }
    // Assignments associate to the right, all others to the left.
    ExprPtr Right =
        parseBinary(isAssignmentOperator(Op) ? Precedence : Precedence + 1);
    if (!Right)
      return nullptr;
    Left = makeBinary(Op, std::move(Left), std::move(Right));
  }
  return Left;
}

std::unique_ptr<CExpr> CParser::parseConditionalTail(ExprPtr Condition) {
  ExprPtr Middle;
  if (!L.token().isPunct(":") && !(Middle = parseExpression()))
    return nullptr;
  if (!expectPunct(":", "?"))
    return nullptr;
  ExprPtr Else = parseBinary(3);
  if (!Else)
    return nullptr;
  TextRange Range = {Condition->Range.Buffer, Condition->Range.Begin,
                     Else->Range.End};
  ExprPtr E = make(CExpr::Kind::Conditional, Range, "?:", std::move(Condition),
                   std::move(Middle));
  if (E)
    E->Operands.push_back(std::move(Else));
  return E;
}

std::unique_ptr<CExpr> CParser::parseUnary() {
  const Token &T = L.token();
  TextRange Begin = T.Range;
  if (T.isWord("sizeof"))
    return parseSizeof();
  bool IsPrefix = T.is(Token::Kind::Punct) &&
                  StringSwitch<bool>(T.Text)
                      .Cases("+", "-", "!", "~", "*", "&", "++", "--", true)
                      .Default(false);
  if (!IsPrefix)
    return parsePostfix();
  Nesting Guard(*this);
  if (Guard.tooDeep())
    return nullptr;
  StringRef Op = T.Text;
  L.advance();
  return parsePrefixed(CExpr::Kind::Prefix, Begin, Op);
}

std::unique_ptr<CExpr> CParser::parsePrefixed(CExpr::Kind K, TextRange Begin,
                                              StringRef Text) {
  ExprPtr Operand = parseUnary();
  return Operand ? make(K, since(Begin), Text, std::move(Operand)) : nullptr;
}

std::unique_ptr<CExpr> CParser::parseSizeof() {
  Nesting Guard(*this);
  if (Guard.tooDeep())
    return nullptr;
  TextRange Begin = L.token().Range;
  L.advance();
  if (L.token().isPunct("(")) {
    // The token after the parenthesis distinguishes a type from an expression.
    Lexer Saved = L;
    L.advance();
    if (startsType(L.token())) {
      std::string Type;
      if (!parseTypeName(Type) || !expectPunct(")", "("))
        return nullptr;
      return make(CExpr::Kind::SizeofType, since(Begin), Type);
    }
    L = Saved;
  }
  return parsePrefixed(CExpr::Kind::Prefix, Begin, "sizeof");
}

std::unique_ptr<CExpr> CParser::parsePostfix() {
  ExprPtr E = parsePrimary();
  while (E) {
    const Token &T = L.token();
    StringRef Op = T.is(Token::Kind::Punct) ? T.Text : "";
    TextRange Begin = E->Range;
    if (Op == "(") {
      E = parseArguments(std::move(E));
    } else if (Op == "[") {
      L.advance();
      ExprPtr Index = parseExpression();
      if (!Index || !expectPunct("]", "["))
        return nullptr;
      E = make(CExpr::Kind::Subscript, since(Begin), "", std::move(E),
               std::move(Index));
    } else if (Op == "." || (Op == "->" && !ArrowEnds)) {
      L.advance();
      if (!L.token().is(Token::Kind::Word) &&
          !(L.token().is(Token::Kind::Any) && M == Mode::Pattern))
        return unexpected("the name of a member");
      std::string Name = L.token().Text.str();
      L.advance();
      E = make(CExpr::Kind::Member, since(Begin), Op, std::move(E));
      if (E)
        E->MemberName = std::move(Name);
    } else if (Op == "++" || Op == "--") {
      L.advance();
      E = make(CExpr::Kind::Postfix, since(Begin), Op, std::move(E));
    } else {
      break;
    }
  }
  return E;
}

std::unique_ptr<CExpr> CParser::parseArguments(ExprPtr Callee) {
  TextRange Begin = Callee->Range;
  ExprPtr Call = make(CExpr::Kind::Call, Begin, "", std::move(Callee));
  if (!Call)
    return nullptr;
  L.advance();
  while (!L.token().isPunct(")")) {
    ExprPtr Argument = parseAssignment();
    if (!Argument)
      return nullptr;
    Call->Operands.push_back(std::move(Argument));
    if (!L.skipPunct(","))
      break;
    if (L.token().isPunct(")"))
      return unexpected("an argument");
  }
  if (!expectPunct(")", "("))
    return nullptr;
  Call->Range = since(Begin);
  return Call;
}

std::unique_ptr<CExpr> CParser::parsePrimary() {
  const Token T = L.token();
  ExprPtr E;
  switch (T.K) {
  case Token::Kind::Capture:
    if ((E = make(CExpr::Kind::Capture, T.Range, T.Text)))
      E->Number = T.Number;
    break;
  case Token::Kind::Any:
    if (M == Mode::Operation)
      return Diags.error(T.Range, "'$?' can only appear in a pattern");
    E = make(CExpr::Kind::Any, T.Range, T.Text);
    break;
  case Token::Kind::Word:
    if (isTypeKeyword(T.Text))
      return unexpected("an expression");
    if (T.InAutomaton)
      DollarNames.push_back({T.Range, T.Text.str()});
    // Translate `true` and `false` to 1 and 0, since the program may not
    // include <stdbool.h>.
    if (M == Mode::Operation && (T.Text == "true" || T.Text == "TRUE"))
      E = make(CExpr::Kind::Number, T.Range, "1");
    else if (M == Mode::Operation && (T.Text == "false" || T.Text == "FALSE"))
      E = make(CExpr::Kind::Number, T.Range, "0");
    else
      E = make(CExpr::Kind::Name, T.Range, T.Text);
    break;
  case Token::Kind::Number:
  case Token::Kind::Char:
    if (const std::string Problem = checkConstant(T.Text); !Problem.empty())
      return Diags.error(T.Range, Problem);
    E = make(CExpr::Kind::Number, T.Range, T.Text);
    break;
  case Token::Kind::String: {
    std::string Text;
    for (; L.token().is(Token::Kind::String); L.advance()) {
      if (const std::string Problem = checkConstant(L.token().Text);
          !Problem.empty())
        return Diags.error(L.token().Range, Problem);
      Text += (Text.empty() ? "" : " ") + L.token().Text.str();
    }
    return make(CExpr::Kind::String, since(T.Range), Text);
  }
  case Token::Kind::Punct:
    if (T.Text == "(")
      return parseParenthesized();
    return unexpected("an expression");
  case Token::Kind::Eof:
  case Token::Kind::Bad:
    return unexpected("an expression");
  }
  if (E)
    L.advance();
  return E;
}

/// Parses `(e)` or `(type)e`. Rejects compound literals and statement
/// expressions.
std::unique_ptr<CExpr> CParser::parseParenthesized() {
  TextRange Begin = L.token().Range;
  StringRef Rest = L.lookahead();
  L.advance();
  if (L.token().isPunct("{"))
    return Diags.error(L.token().Range,
                       "a statement expression cannot be used here");
  // Without a symbol table, a cast to a typedef name is recognized in two
  // forms: `(T *)x`, since only a type can end in `*`, and `(T)x` where x can
  // only start an operand.
  bool IsType = startsType(L.token());
  if (!IsType && L.token().is(Token::Kind::Word)) {
    StringRef Inside =
        Rest.take_until([](char C) { return C == ')' || C == '('; });
    IsType = Rest.substr(Inside.size(), 1) == ")" &&
             Inside.rtrim().take_back() == "*";
  }
  if (!IsType && L.token().is(Token::Kind::Word)) {
    Lexer Ahead = L;
    Ahead.advance();
    IsType = Ahead.skipPunct(")") && startsCastOperand(Ahead.token());
  }
  if (!IsType) {
    ExprPtr E = parseExpression();
    if (!E || !expectPunct(")", "("))
      return nullptr;
    E->Parenthesized = true;
    return E;
  }

  std::string Type;
  if (!parseTypeName(Type) || !expectPunct(")", "("))
    return nullptr;
  if (L.token().isPunct("{"))
    return Diags.error(L.token().Range,
                       "a compound literal cannot be used here");
  Nesting Guard(*this);
  if (Guard.tooDeep())
    return nullptr;
  return parsePrefixed(CExpr::Kind::Cast, Begin, Type);
}

/// Collects the tokens up to the `)` that closes the type. Rejects only tokens
/// that cannot occur in a type; the compiler checks the rest.
bool CParser::parseTypeName(std::string &Spelling) {
  std::vector<Token> Tokens;
  unsigned Open = 0;
  for (; !L.token().is(Token::Kind::Eof); L.advance()) {
    const Token &T = L.token();
    if (T.isPunct(")") && Open == 0)
      break;
    if (T.isPunct("(") || T.isPunct("["))
      ++Open;
    else if ((T.isPunct(")") || T.isPunct("]")) && Open > 0)
      --Open;
    else if (!T.is(Token::Kind::Word) && !T.is(Token::Kind::Number) &&
             !T.isPunct("*") && !T.isPunct(",") && !T.isPunct("..."))
      return unexpected("')' at the end of a type");
    Tokens.push_back(T);
  }
  Spelling = joinTokens(Tokens);
  return true;
}

} // namespace transver
