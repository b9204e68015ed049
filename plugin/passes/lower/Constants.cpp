//===- Constants.cpp - Literals with the values that Clang gives them -----===//
// SPDX-License-Identifier: Apache-2.0
//
// A verifier is trusted only with plain literals. Any other is printed from its
// value in the AST, in a form that leaves nothing to interpret.
//
//===----------------------------------------------------------------------===//

#include "passes/lower/Pass.h"
#include "support/Types.h"
#include "clang/Basic/CharInfo.h"
#include "llvm/ADT/StringExtras.h"

using namespace clang;

namespace transver {

/// Returns true if \p Text has no prefix, only ASCII, and only the common
/// escapes.
static bool isPlainLiteral(StringRef Text) {
  for (size_t I = 0; I + 2 < Text.size(); ++I) {
    if (Text[I] != '\\')
      continue;
    const char Escaped = Text[++I];
    if (!StringRef("nrt\\'\"").contains(Escaped) &&
        (Escaped != '0' || isDigit(Text[I + 1])))
      return false;
  }
  return !isLetter(Text.front()) && llvm::isASCII(Text) && !Text.contains("??");
}

/// Respells \p E using only plain characters and numeric escapes.
static Code spellString(const StringLiteral &E) {
  const char *Form = E.isWide()    ? "L\"$0\""
                     : E.isUTF16() ? "u\"$0\""
                     : E.isUTF32() ? "U\"$0\""
                                   : "\"$0\"";
  Codes Literals;
  std::string Text;    // The contents of the current literal.
  bool IsOpen = false; // True if Text ends in a numeric escape sequence.
  for (unsigned I = 0; I < E.getLength(); ++I) {
    const uint32_t C = E.getCodeUnit(I);
    const bool IsPlain = C >= ' ' && C < 127 && !strchr("\"\\?", int(C));
    if (IsOpen && (!IsPlain || isHexDigit(char(C))))
      Literals.push_back(c::quote(Form, std::exchange(Text, {})));
    if (IsPlain)
      Text += char(C);
    else if (E.getCharByteWidth() == 1)
      Text +=
          {'\\', char('0' + C / 64), char('0' + C / 8 % 8), char('0' + C % 8)};
    else
      Text += "\\x" + llvm::utohexstr(C);
    IsOpen = !IsPlain;
  }
  Literals.push_back(c::quote(Form, Text));
  return c::list(Literals, " ");
}

Code spellLongDouble(const llvm::APFloat &Value) {
  char Digits[64];
  Value.convertToHexString(Digits, 0, false,
                           llvm::APFloat::rmNearestTiesToEven);
  return c::parens(std::string(Digits) + "L");
}

Code respellLiteral(const Expr &E, const TokenBuffer &Tokens,
                    ASTContext &Context) {
  if (!isa<StringLiteral, CharacterLiteral, FloatingLiteral, IntegerLiteral>(
          E) ||
      (isa<IntegerLiteral>(E) && cast<IntegerLiteral>(E).getValue().isIntN(31)))
    return {};
  const TokenRange Range = Tokens.rangeOf(E.getSourceRange());
  // `__func__` has a literal that is not in the source.
  if (Range.empty() || !Tokens[Range.Begin].isLiteral())
    return {};
  const std::string Text = Tokens.text(Range);
  if (const auto *String = dyn_cast<StringLiteral>(&E))
    return String->getCharByteWidth() == 1 && isPlainLiteral(Text)
               ? Code()
               : spellString(*String);
  if (const auto *Real = dyn_cast<FloatingLiteral>(&E))
    return E.getType() == Context.LongDoubleTy && Real->getValue().isFinite() &&
                   llvm::toLower(Text.back()) == 'l' &&
                   !StringRef(Text).contains('i')
               ? spellLongDouble(Real->getValue())
               : Code();
  const std::string Type = typeName(bare(E.getType(), Context), Context);
  if (const auto *Character = dyn_cast<CharacterLiteral>(&E))
    return isPlainLiteral(Text) && Text.size() == (Text[1] == '\\' ? 4u : 3u)
               ? Code()
               : c::quote("(($0)$1)", Type, int(Character->getValue()));
  // Whether a large decimal number is unsigned depends on the dialect.
  return E.getType()->isUnsignedIntegerType() && Text[0] != '0' &&
                 !StringRef(Text).contains_insensitive('u')
             ? c::quote("(($0)$1)", Type, Text + "u")
             : Code();
}

} // namespace transver
