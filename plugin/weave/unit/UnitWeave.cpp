//===- UnitWeave.cpp - State shared by all parts of the weave -------------===//
// SPDX-License-Identifier: Apache-2.0

#include "weave/unit/UnitWeave.h"
#include "clang/AST/Decl.h"

using namespace clang;

namespace transver {

Code PrimitiveEmitter::error(const Code &Where) const {
  if (NamesViolations)
    return c::error(Where);
  return c::error(IsNative ? c::call("__transver_violation", Where)
                           : c::call(ReachError));
}

Code PrimitiveEmitter::choice() const {
  return c::choice(
      c::call(IsNative ? ChooseFunction : "__VERIFIER_nondet_bool"));
}

Code PrimitiveEmitter::stop() const {
  return c::withUse(c::UsesStop, Stop.empty() ? c::assume(0) : Stop);
}

TokenIndex findExternalDeclStart(const TokenBuffer &Tokens, TokenIndex At) {
  // Attributes may precede the start of the AST's source range, so search back
  // to the `;` or `}` that ends the previous declaration.
  while (At > 0 && !Tokens[At - 1].isOneOf(tok::semi, tok::r_brace))
    --At;
  return At;
}

std::string declareValue(QualType Type, StringRef Name, UnitWeave &Unit) {
  std::string Text = Unit.Fresh.renamed(declare(Type, Name, Unit.Context));
  if (const TagDecl *Tag = tagless(Type)) {
    // Clang prints a type without a tag as `struct (unnamed) *t`, which is not
    // valid C. Give the type a tag and use that.
    size_t Open = std::min(Text.find("(unnamed"), Text.find("(anonymous"));
    size_t Close = Text.find(')', Open);
    if (Close != std::string::npos)
      Text.replace(Open, Close + 1 - Open,
                   Unit.Fresh.nameTag(*Tag, Unit.Edits));
  }
  return Text;
}

Code lengthFunction(UnitWeave &Unit, StringRef Stem, const Code &Character,
                    const Code &Extra) {
  const Code Size = typeName(Unit.Context.getSizeType(), Unit.Context);
  return Unit.Shared.function(
      Stem, Size, c::quote("const $0 *s", Character),
      Unit.unroll(
          c::statements(Unit.Opts.mayUseMacros()
                            ? "{ $0 i, n = 0; for (;;) for (i = 0; i < 16; "
                              "i++) { if (!s[n]) return $1; n++; } }"
                            : "{ $0 n = 0; while (s[n]) n++; return $1; }",
                        Size, c::list({"n", Extra}, " + ")),
          16));
}

} // namespace transver
