//===- Temporaries.cpp - Temporaries in the program's blocks --------------===//
// SPDX-License-Identifier: Apache-2.0

#include "weave/place/Temporaries.h"
#include "clang/AST/ExprCXX.h"

using namespace clang;

namespace transver {

bool isLiteralConstant(const Expr *E) {
  E = E->IgnoreParenImpCasts();
  if (const auto *Ref = dyn_cast<DeclRefExpr>(E))
    return isa<EnumConstantDecl, FunctionDecl>(Ref->getDecl());
  if (const auto *U = dyn_cast<UnaryOperator>(E))
    return (U->getOpcode() == UO_Minus || U->getOpcode() == UO_Plus) &&
           isLiteralConstant(U->getSubExpr());
  return isa<IntegerLiteral, CharacterLiteral, CXXBoolLiteralExpr,
             FloatingLiteral, clang::StringLiteral>(E);
}

/// Returns a word for the value of \p E, to be used in a variable's name.
static std::string describeHeldValue(const Expr *E) {
  E = E->IgnoreParenCasts();
  const auto *Call = dyn_cast<CallExpr>(E);
  const auto *Named = dyn_cast_or_null<NamedDecl>(
      Call ? Call->getCalleeDecl() : E->getReferencedDeclOfCallee());
  if (!Named || !Named->getIdentifier())
    return Call ? "result" : "operand";
  return Named->getName().str() + (Call ? "_result" : "_value");
}

Code BlockTemporaries::temporary(QualType Type, Use U, StringRef Purpose) {
  const std::string Name = Unit.Fresh.local(
      (Unit.Opts.IsReadable ? Purpose.str() : "t") + std::to_string(++Count));
  if (!U.hasBlock())
    return Name;
  const TypeDecl *Named = namedBy(Type);
  TokenRange Statement = Unit.RangeOf.of(U.F->TempOwner->S);
  Code Declared;
  if (Named && Named->getIdentifier() &&
      isUnnameableBefore(*Named, Statement)) {
    // The type's name cannot be used before the statement, so try the canonical
    // type. If that cannot be named there either, add a typedef next to the
    // type's definition.
    QualType Plain = Context.getCanonicalType(Type);
    Named = namedBy(Plain);
    Declared = !Named || !isUnnameableBefore(*Named, Statement)
                   ? declareValue(Plain, Name, Unit)
                   : c::list({typedefOf(Type), Name}, " ");
  } else {
    Declared = declareValue(Type, Name, Unit);
  }
  U.F->TempOwner->Temps.push_back(c::statement(Declared));
  return Name;
}

/// Returns the `;` that ends the block-scope declaration containing token \p
/// At.
static TokenIndex endOfDeclaration(TokenIndex At, const TokenBuffer &Tokens) {
  for (int Depth = 0; At < Tokens.size() && Depth >= 0; ++At) {
    Depth += Tokens[At].isOneOf(tok::l_brace, tok::l_paren, tok::l_square);
    Depth -= Tokens[At].isOneOf(tok::r_brace, tok::r_paren, tok::r_square);
    if (!Depth && Tokens[At].is(tok::semi))
      return At;
  }
  return Tokens.size();
}

Code BlockTemporaries::typedefOf(QualType Type) {
  const auto Declare = [&](StringRef Name) {
    return declareValue(Type, Name, Unit);
  };
  if (isVisibleAtFileScope(Type))
    return Unit.Shared.type(Declare);
  Code &Name = Typedefs[Declare("type")];
  if (Name.empty()) {
    Name = Unit.Fresh.fresh("type");
    Unit.Edits.insertAfter(
        endOfDeclaration(Unit.Tokens.indexOf(definitionOf(Type)), Unit.Tokens),
        c::statements(" typedef $0;", Declare(Name.text())));
  }
  return Name;
}

bool BlockTemporaries::isUnnameableBefore(const TypeDecl &Named,
                                          TokenRange Statement) const {
  const TypeDecl *Definition = &Named;
  if (const auto *Tag = dyn_cast<TagDecl>(&Named)) {
    if (const TypedefNameDecl *Name = Tag->getTypedefNameForAnonDecl())
      return isUnnameableBefore(*Name, Statement);
    if (Tag->getDefinition())
      Definition = Tag->getDefinition();
  }
  TokenIndex At = Unit.Tokens.indexOf(Definition->getLocation());
  if (At >= Statement.Begin && At < Statement.End)
    return true;
  if (!Locals)
    Locals.emplace(Program.F, Unit.RangeOf, Unit.Tokens);
  return Named.getIdentifier() &&
         Locals->isShadowed(&Named, At, Statement.Begin);
}

HeldValue BlockTemporaries::keep(const Expr *E, QualType Type, Use U) {
  Type = writtenType(E, Type);
  // A struct with const members cannot be assigned, so initialize a compound
  // literal and keep a pointer to it.
  const auto *Record = Type->getAs<RecordType>();
  if (Record && Record->hasConstFields() && !tagless(Type)) {
    const QualType Plain = Type.getUnqualifiedType();
    const Code Name = temporary(Context.getPointerType(Plain), U, "address");
    return {c::quote("(*$0)", Name),
            c::assign(Name, c::quote("($0[1]){($1)}", typeName(Plain, Context),
                                     c::hole(0))),
            /*IsPointer=*/true};
  }
  const Code Name = temporary(Type, U, describeHeldValue(E));
  // Without parentheses, `t = a, b` would store `a`.
  return {Name,
          c::assign(Name, isComma(*E) ? c::parens(c::hole(0)) : c::hole(0))};
}

bool BlockTemporaries::canDeclare(QualType Type, Use U) const {
  if (!U.hasBlock() || Type->isVariablyModifiedType())
    return false;
  if (Type->isArithmeticType() && !Type->isEnumeralType())
    return true;
  const TagDecl *Tag = tagless(Type);
  if (!isNameable(Type) && !Tag)
    return false;
  std::string Text = declare(Type, "t", Context);
  if (!Tag && (StringRef(Text).contains("(unnamed") ||
               StringRef(Text).contains("(anonymous")))
    return false; // For example, an unnamed type in a function's parameters.
  // Temporaries are declared before the statement, so their type must not be
  // one that the statement itself defines.
  TokenRange Statement = Unit.RangeOf.of(U.F->TempOwner->S);
  if (Tag) {
    if (Tag->getDefinition())
      Tag = Tag->getDefinition();
    TokenIndex Defined = Unit.Tokens.indexOf(Tag->getInnerLocStart());
    return Defined < Statement.Begin ||
           (Defined >= Statement.End && Defined < Unit.Tokens.size());
  }
  const TypeDecl *Named = namedBy(Type);
  if (!Named || !isUnnameableBefore(*Named, Statement) ||
      isVisibleAtFileScope(Type))
    return true;
  Named = namedBy(Context.getCanonicalType(Type));
  if (!Named || !isUnnameableBefore(*Named, Statement))
    return true;
  TokenIndex Defined = Unit.Tokens.indexOf(definitionOf(Type));
  return Defined < Statement.Begin &&
         endOfDeclaration(Defined, Unit.Tokens) < Statement.Begin;
}

bool BlockTemporaries::canHoldParts(const Expr *E, Use U) const {
  auto Value = [&](const Expr *X) {
    return Program.isRepeatable(X) || isLiteralConstant(X) ||
           canDeclare(decayed(X->getType(), Context), U);
  };
  const Expr *Bare = E->IgnoreParens();
  if (Program.isRepeatable(E) || isa<DeclRefExpr>(Bare))
    return true;
  if (const auto *Unary = dyn_cast<UnaryOperator>(Bare))
    return Unary->getOpcode() == UO_Deref ? Value(Unary->getSubExpr())
                                          : canHold(Unary->getSubExpr(), U);
  if (const auto *Subscript = dyn_cast<ArraySubscriptExpr>(Bare)) {
    const Expr *Array = stripWithoutTokens(Subscript->getBase());
    bool IsArray = Array->getType()->isArrayType() && Array->isLValue();
    return (IsArray ? canHold(Array, U) : Value(Subscript->getBase())) &&
           Value(Subscript->getIdx());
  }
  if (const auto *Member = dyn_cast<MemberExpr>(Bare))
    return Member->isArrow() ? Value(Member->getBase())
                             : canHold(Member->getBase(), U);
  return canDeclare(Context.getPointerType(E->getType()), U);
}

bool BlockTemporaries::canHold(const Expr *E, Use U) const {
  return canHoldParts(E, U) || hasHoldableAddress(E, U);
}

bool BlockTemporaries::hasHoldableAddress(const Expr *E, Use U) const {
  // Saving the address helps for an element of a variable-length array (VLA):
  // the type of a pointer to the VLA cannot be written again for a temporary,
  // but the type of a pointer to an element can. Vector elements are excluded,
  // because they have no address.
  const Expr *Bare = E->IgnoreParens();
  const auto *Unary = dyn_cast<UnaryOperator>(Bare);
  return ((Unary && Unary->getOpcode() == UO_Deref) ||
          isa<ArraySubscriptExpr>(Bare)) &&
         E->getObjectKind() == OK_Ordinary && !E->getType()->isArrayType() &&
         canDeclare(Context.getPointerType(E->getType()), U);
}

} // namespace transver
