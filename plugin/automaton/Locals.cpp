//===- Locals.cpp - Declarations of an automaton's variables --------------===//
// SPDX-License-Identifier: Apache-2.0

#include "automaton/AutomatonParser.h"
#include "llvm/ADT/StringSwitch.h"

using namespace llvm;

namespace transver {

/// Returns true if an automaton variable may have the storage class \p Storage.
/// An automaton FOR EACH FUNCTION allows only `auto`, one FOR EACH LOOP allows
/// none, and all others allow only thread-local storage.
static bool canHaveOwn(StringRef Storage, Automaton::Each ForEach) {
  return ForEach == Automaton::Each::Function
             ? Storage == "auto"
             : ForEach != Automaton::Each::Loop && isPerThread(Storage);
}

/// Splits the declaration \p Tokens into the variable's name and the text
/// before and after it, and stores them in \p Variable. The name is the first
/// word that is not a type keyword, a tag or a typedef name. \p Whole is the
/// range of the LOCAL.
static bool splitDeclaration(AutomatonReader &In, ArrayRef<Token> Tokens,
                             TextRange Whole, Local &Variable) {
  bool TypeSeen = false;
  size_t I = 0;
  auto SkipParentheses = [&] {
    unsigned Open = 0;
    while (I + 1 < Tokens.size()) {
      const Token &Next = Tokens[I + 1];
      if (Open == 0 && !Next.isPunct("("))
        return;
      Open += Next.isPunct("(");
      Open -= Next.isPunct(")");
      ++I;
      if (Open == 0)
        return;
    }
  };
  for (; I < Tokens.size(); ++I) {
    const Token &T = Tokens[I];
    if (T.isPunct("*") || (T.isPunct("(") && TypeSeen))
      continue;
    if (!T.is(Token::Kind::Word))
      break;
    if (I == 0 && In.Current && canHaveOwn(T.Text, In.Current->ForEach)) {
      Variable.Storage = T.Text.str();
      continue;
    }
    bool Storage = StringSwitch<bool>(T.Text)
                       .Cases("static", "extern", "register", "auto", "typedef",
                              "inline", true)
                       .Default(isPerThread(T.Text));
    if (Storage)
      return In.Diags.error(T.Range,
                            "an automaton variable cannot be '" + T.Text + "'");
    if (T.Text == "struct" || T.Text == "union" || T.Text == "enum") {
      TypeSeen = true;
      ++I; // Skip the tag name.
      if (I < Tokens.size() &&
          (Tokens[I].isPunct("{") ||
           (I + 1 < Tokens.size() && Tokens[I + 1].isPunct("{"))))
        return In.Diags.error(
            Tokens[I].Range,
            "a LOCAL cannot define a type; use a type of the program");
    } else if (isTypeKeyword(T.Text)) {
      TypeSeen |= !isTypeQualifier(T.Text);
      bool Argument = T.Text == "_Atomic" || hasPrefix(T.Text, "typeof") ||
                      hasPrefix(T.Text, "__typeof") || T.Text == "_BitInt" ||
                      T.Text == "_Alignas" || T.Text == "__attribute__";
      if (Argument) {
        TypeSeen |= T.Text == "_Atomic" && I + 1 < Tokens.size() &&
                    Tokens[I + 1].isPunct("(");
        SkipParentheses();
      }
    } else if (!TypeSeen) {
      TypeSeen = true; // The word is a typedef name.
    } else {
      break;
    }
  }
  if (I >= Tokens.size() || !Tokens[I].is(Token::Kind::Word))
    return In.Diags.error(
        Whole,
        "expected the declaration of a variable, as in 'LOCAL int n = 0;'");
  const Token &Name = Tokens[I];
  Variable.Range = Name.Range;
  Variable.Name = Name.Text.str();
  Variable.Prefix =
      joinTokens(Tokens.take_front(I).drop_front(!Variable.Storage.empty()));
  if (Name.SpaceBefore)
    Variable.Prefix += ' ';
  ArrayRef<Token> Rest = Tokens.drop_front(I + 1);
  Variable.Suffix = joinTokens(Rest);
  if (Rest.empty() || Rest.front().isPunct("[") || Rest.front().isPunct(")"))
    return true;
  return In.Diags.error(Rest.front().Range,
                        Rest.front().isPunct("(")
                            ? "an automaton variable cannot be a function"
                            : "unexpected '" + Rest.front().Text.str() +
                                  "' after the name of the variable");
}

bool parseLocal(AutomatonReader &In) {
  TextRange Begin = In.token().Range;
  In.advance();
  if (In.isWord("set")) {
    // Look ahead for the `<` of a set declaration, since `set` may also be a
    // typedef name in the program.
    Lexer Ahead = In.L;
    Ahead.advance();
    if (Ahead.token().is(Token::Kind::Word))
      Ahead.advance();
    if (Ahead.token().isPunct("<"))
      return parseSet(In);
  }
  std::vector<Token> Tokens;
  size_t Equals = 0; // the index of the `=` at the outermost level, 0 if none
  unsigned Open = 0;
  while (!In.is(Token::Kind::Eof) && !(In.isPunct(";") && Open == 0)) {
    // A keyword that starts a declaration or a state means that the `;` is
    // missing.
    if (In.atItemStart() && !Tokens.empty())
      break;
    if (In.is(Token::Kind::Bad))
      return false;
    if (In.isPunct("(") || In.isPunct("[") || In.isPunct("{"))
      ++Open;
    else if (Open > 0 &&
             (In.isPunct(")") || In.isPunct("]") || In.isPunct("}")))
      --Open;
    else if (In.isPunct("=") && Open == 0 && Equals == 0)
      Equals = Tokens.size();
    else if (In.isPunct(",") && Open == 0 && Equals == 0 && !Tokens.empty())
      return In.error("a LOCAL can declare only one variable");
    Tokens.push_back(In.token());
    In.advance();
  }
  if (!In.expectPunct(";"))
    return false;

  ArrayRef<Token> All(Tokens);
  ArrayRef<Token> Declaration = Equals ? All.take_front(Equals) : All;
  Local Variable;
  if (Declaration.empty())
    return In.Diags.error(Begin, "expected a declaration after LOCAL");
  if (!splitDeclaration(In, Declaration, In.since(Begin), Variable))
    return false;
  if (Equals) {
    if (Equals + 1 == Tokens.size())
      return In.Diags.error(Tokens[Equals].Range, "expected a value after '='");
    ArrayRef<Token> Init = All.drop_front(Equals + 1);
    Variable.Init = joinTokens(Init);
    if (!Init.front().isPunct("{") &&
        Init.front().Range.Buffer == Init.back().Range.Buffer) {
      Lexer Part(In.L.source(), In.Diags,
                 {Init.front().Range.Buffer, Init.front().Range.Begin,
                  Init.back().Range.End});
      CParser P(Part, In.Diags, CParser::Mode::Operation);
      std::unique_ptr<CExpr> Value = P.parseAssignment();
      if (!Value)
        return false;
      if (!Part.token().is(Token::Kind::Eof))
        return In.Diags.error(Part.token().Range, "unexpected '" +
                                                      Part.token().Text +
                                                      "' after the value");
      // Normalize constants, since CPAchecker's TRUE and FALSE are not C.
      if (Value->K == CExpr::Kind::Number)
        Variable.Init = Value->Text;
      In.Pending.Initializers.push_back(std::move(Value));
    }
  }
  In.Current->Locals.push_back(std::move(Variable));
  return true;
}

} // namespace transver
