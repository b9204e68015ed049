//===- CStatements.cpp - Parsing operations and patterns ------------------===//
// SPDX-License-Identifier: Apache-2.0
//
// Operations can be woven into any expression, so they must not contain loops,
// jumps or declarations. Each of these has a specific diagnostic.
//
//===----------------------------------------------------------------------===//

#include "automaton/CParser.h"
#include "llvm/ADT/StringSwitch.h"

using namespace llvm;

namespace transver {

namespace {

/// Returns the error for a statement that starts with Keyword, or an empty string
/// if it is allowed.
StringRef refusal(StringRef Keyword) {
  return StringSwitch<StringRef>(Keyword)
      .Cases("while", "for", "do", "an operation cannot contain a loop")
      .Cases("goto", "break", "continue", "return",
             "an operation cannot contain a jump")
      .Cases("switch", "case", "default",
             "an operation cannot contain a switch; use if and else")
      .Cases("asm", "__asm__", "__asm", "an operation cannot contain assembly")
      .Case("else", "'else' without 'if'")
      .Default("");
}

} // namespace

/// Returns true if a declaration starts here: two identifiers in a row, or text
/// of the form `T *x =`.
static bool startsDeclaration(CParser &P) {
  if (startsType(P.L.token()))
    return true;
  if (!P.L.token().is(Token::Kind::Word))
    return false;
  Lexer Ahead = P.L;
  Ahead.advance();
  bool Stars = Ahead.token().isPunct("*");
  while (Ahead.token().isPunct("*"))
    Ahead.advance();
  bool Declared = Ahead.token().is(Token::Kind::Word) ||
                  Ahead.token().is(Token::Kind::Capture) ||
                  Ahead.token().is(Token::Kind::Any);
  if (!Stars || !Declared)
    return Declared;
  Ahead.advance();
  return Ahead.token().isPunct("=");
}

static bool refuseStatement(CParser &P) {
  const Token &T = P.L.token();
  StringRef Reason = T.is(Token::Kind::Word) ? refusal(T.Text) : "";
  if (Reason.empty() && T.is(Token::Kind::Word)) {
    // A word followed by a colon can only be a label.
    Lexer Ahead = P.L;
    Ahead.advance();
    if (Ahead.token().isPunct(":"))
      Reason = "an operation cannot contain a label";
    else if (startsDeclaration(P))
      Reason =
          "an operation cannot contain a declaration; declare an automaton "
          "variable with LOCAL";
  }
  if (Reason.empty())
    return false;
  P.Diags.error(T.Range, Reason);
  return true;
}

static std::unique_ptr<CStmt> parseStatement(CParser &P);

static bool isNullStatement(const CStmt &S) {
  return S.K == CStmt::Kind::Expression && !S.Expr;
}

/// Parses a statement and appends it to \p Block, unless it is a null statement.
static bool parseBlockItem(CParser &P, CStmt &Block) {
  std::unique_ptr<CStmt> S = parseStatement(P);
  if (!S)
    return false;
  if (!isNullStatement(*S))
    Block.Children.push_back(std::move(S));
  return true;
}

static std::unique_ptr<CStmt> parseBlock(CParser &P) {
  TextRange Begin = P.L.token().Range;
  auto Block = std::make_unique<CStmt>(CStmt::Kind::Block, Begin);
  P.L.advance();
  while (!P.L.skipPunct("}")) {
    if (P.L.token().is(Token::Kind::Eof))
      return P.unexpected("'}' to match '{'");
    if (!parseBlockItem(P, *Block))
      return nullptr;
  }
  Block->Range = P.since(Begin);
  return Block;
}

static bool parseBranch(CParser &P, CStmt &If) {
  if (P.L.token().is(Token::Kind::Eof))
    return P.unexpected("a statement");
  std::unique_ptr<CStmt> Branch = parseStatement(P);
  if (!Branch)
    return false;
  // Represent an empty branch as an empty block, to avoid null expressions.
  if (isNullStatement(*Branch))
    Branch->K = CStmt::Kind::Block;
  If.Children.push_back(std::move(Branch));
  return true;
}

static std::unique_ptr<CStmt> parseIf(CParser &P) {
  TextRange Begin = P.L.token().Range;
  auto S = std::make_unique<CStmt>(CStmt::Kind::If, Begin);
  P.L.advance();
  if (!P.expectPunct("("))
    return nullptr;
  S->Expr = P.parseExpression();
  if (!S->Expr || !P.expectPunct(")", "(") || !parseBranch(P, *S) ||
      (P.L.skipWord("else") && !parseBranch(P, *S)))
    return nullptr;
  S->Range = P.since(Begin);
  return S;
}

static std::unique_ptr<CStmt> parseStatement(CParser &P) {
  CParser::Nesting Guard(P);
  if (Guard.tooDeep())
    return nullptr;
  if (P.L.token().isPunct("{"))
    return parseBlock(P);
  if (P.L.token().isWord("if"))
    return parseIf(P);
  if (refuseStatement(P))
    return nullptr;
  TextRange Begin = P.L.token().Range;
  auto S = std::make_unique<CStmt>(CStmt::Kind::Expression, Begin);
  if (!P.L.token().isPunct(";")) {
    S->Expr = P.parseExpression();
    if (!S->Expr)
      return nullptr;
  }
  S->Range = P.since(Begin);
  // The last semicolon in `DO {...}` may be omitted.
  if (P.L.token().is(Token::Kind::Eof))
    return S;
  return P.expectPunct(";") ? std::move(S) : nullptr;
}

std::unique_ptr<CStmt> parseStatements(CParser &P, TextRange Body) {
  auto Block = std::make_unique<CStmt>(CStmt::Kind::Block, Body);
  while (!P.L.token().is(Token::Kind::Eof))
    if (!parseBlockItem(P, *Block))
      return nullptr;
  return Block;
}

/// Parses a pattern such as `int x = $1` or `struct S *$1`. All words but the
/// last are the type.
static bool parseDeclaration(CParser &P, CPattern &Pattern) {
  Pattern.K = CPattern::Kind::Declaration;
  std::vector<Token> Type;
  for (;;) {
    const Token T = P.L.token();
    P.L.advance();
    bool Ends = !P.L.token().is(Token::Kind::Word) &&
                !P.L.token().isPunct("*") &&
                !P.L.token().is(Token::Kind::Capture) &&
                !P.L.token().is(Token::Kind::Any) && !P.L.token().isPunct("(");
    bool CanBeName = (T.is(Token::Kind::Word) && !isTypeKeyword(T.Text)) ||
                     T.is(Token::Kind::Capture) || T.is(Token::Kind::Any);
    if (CanBeName && !Type.empty() && (Ends || !T.is(Token::Kind::Word))) {
      CExpr::Kind K = T.is(Token::Kind::Word)      ? CExpr::Kind::Name
                      : T.is(Token::Kind::Capture) ? CExpr::Kind::Capture
                                                   : CExpr::Kind::Any;
      Pattern.Expr = P.make(K, T.Range, T.Text);
      if (!Pattern.Expr)
        return false;
      Pattern.Expr->Number = T.Number;
      break;
    }
    if ((!T.is(Token::Kind::Word) && !T.isPunct("*")) ||
        P.L.token().is(Token::Kind::Eof))
      return P.unexpected("the declared name");
    Type.push_back(T);
  }
  Pattern.Text = joinTokens(Type);
  if (P.L.token().isPunct("[") || P.L.token().isPunct("(") ||
      P.L.token().isPunct(","))
    return P.Diags.error(
        P.L.token().Range,
        "a declaration in a pattern must declare a single variable, "
        "not an array or a function");
  if (!P.L.skipPunct("="))
    return true;
  Pattern.Init = P.parseAssignment();
  return Pattern.Init != nullptr;
}

bool parsePattern(CParser &P, CPattern &Pattern) {
  if (P.L.token().is(Token::Kind::Eof))
    return P.Diags.error(Pattern.Range, "the pattern is empty");
  if (P.L.skipWord("return")) {
    Pattern.K = CPattern::Kind::Return;
    bool Bare = P.L.token().isPunct(";") || P.L.token().is(Token::Kind::Eof);
    if (!Bare && !(Pattern.Expr = P.parseExpression()))
      return false;
  } else if (startsDeclaration(P)) {
    if (!parseDeclaration(P, Pattern))
      return false;
  } else if (!(Pattern.Expr = P.parseExpression())) {
    return false;
  }
  P.L.skipPunct(";");
  if (P.L.token().is(Token::Kind::Eof))
    return true;
  if (P.L.token().is(Token::Kind::Bad))
    return false;
  return P.Diags.error(P.L.token().Range,
                       "a pattern can match only one operation; unexpected '" +
                           P.L.token().Text + "' after it");
}

} // namespace transver
