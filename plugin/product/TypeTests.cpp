//===- TypeTests.cpp - Evaluation of WHERE clauses ------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "product/Match.h"
#include "support/ast/LValue.h"

#include "product/Access.h"
#include "product/ArrayMembers.h"
#include "product/Product.h"
#include "support/Convert.h"
#include "support/Fits.h"
#include "support/ModelCode.h"
#include <optional>

using namespace clang;

namespace transver {

/// Evaluates a comparison such as `WIDTH($1) >= 32` for \p Type.
static bool testWidth(const TypeTest &Test, QualType Type,
                      const ASTContext &Context) {
  if (Type->isIncompleteType() || Type->isFunctionType())
    return false;
  unsigned Width = Type->isIntegralOrEnumerationType()
                       ? Context.getIntWidth(Type)
                       : Context.getTypeSize(Type);
  StringRef Op = Test.Op;
  return Op == "=="   ? Width == Test.Value
         : Op == "!=" ? Width != Test.Value
         : Op == "<"  ? Width < Test.Value
         : Op == "<=" ? Width <= Test.Value
         : Op == ">"  ? Width > Test.Value
                      : Width >= Test.Value;
}

bool testTypes(const TypeTest &Test, const Bindings &Bound, UnitCFAs &Unit) {
  ASTContext &Context = Unit.Context;
  using Kind = TypeTest::Kind;
  auto Operand = [&](unsigned I) {
    return testTypes(*Test.Operands[I], Bound, Unit);
  };
  switch (Test.K) {
  case Kind::Not:
    return !Operand(0);
  case Kind::And:
    return Operand(0) && Operand(1);
  case Kind::Or:
    return Operand(0) || Operand(1);
  default:
    break;
  }
  if (Test.Capture >= Bound.size() ||
      (!Bound[Test.Capture].E && !Bound[Test.Capture].Variable))
    return false;
  // The most frequent tests do not need the type.
  const Expr *Captured = Bound[Test.Capture].E;
  switch (Test.K) {
  case Kind::Used:
    return !Bound[Test.Capture].IsDiscarded;
  case Kind::Access:
    return !Bound[Test.Capture].IsPlaceOnly;
  case Kind::Indirect:
    return Captured && Captured->isLValue() && isIndirect(Captured);
  case Kind::Overlays:
    return Captured && Unit.typePunning().mayOverlapPointer(Captured);
  case Kind::Trailing:
    return Captured && isTrailing(stripForMatching(Captured));
  case Kind::Constant:
    return Captured && isa<IntegerLiteral>(Captured->IgnoreParenCasts());
  case Kind::PassesMember: {
    const auto *Call = Captured
                           ? dyn_cast<CallExpr>(Captured->IgnoreParenImpCasts())
                           : nullptr;
    return Call && passesMember(*Call, Context);
  }
  case Kind::Model:
    return Captured && isInLibraryModel(*Captured, Context);
  case Kind::Defined:
  case Kind::Library: {
    const auto *Call = Captured
                           ? dyn_cast<CallExpr>(Captured->IgnoreParenImpCasts())
                           : nullptr;
    if (!Call)
      return Test.K == Kind::Library && Captured &&
             isInLibraryModel(*Captured, Context);
    const FunctionDecl *F = Call->getDirectCallee(), *Body = nullptr;
    const bool IsDefined =
        F && F->hasBody(Body) &&
        !Context.getSourceManager().isInSystemHeader(Body->getLocation());
    // A model is both defined and part of the library.
    return (Body && isModelCode(*Body)) ||
           IsDefined == (Test.K == Kind::Defined);
  }
  default:
    break;
  }
  QualType Type = typeOfCapture(Test.Capture, Bound, Context);
  if (Type.isNull())
    return false;
  switch (Test.K) {
  case Kind::Signed:
    return Type->isSignedIntegerOrEnumerationType();
  case Kind::Unsigned:
    return Type->isUnsignedIntegerOrEnumerationType();
  case Kind::Integer:
    return Type->isIntegralOrEnumerationType();
  case Kind::Floating:
    // A conversion is classified by the type that it converts from.
    if (Conversion C;
        Bound[Test.Capture].IsConversion && getConversion(Captured, Context, C))
      Type = C.From;
    return Type->isRealFloatingType();
  case Kind::Pointer:
    return Type->isAnyPointerType();
  case Kind::Atomic:
    return Type->isAtomicType();
  case Kind::Volatile:
    return Type.isVolatileQualified();
  case Kind::Automatic: {
    const VarDecl *V =
        Captured && Captured->isLValue() ? variableOf(Captured) : nullptr;
    return V && V->hasLocalStorage() && !isa<ParmVarDecl>(V);
  }
  case Kind::Shared: {
    if (!Captured || !Captured->isLValue())
      return false;
    const VarDecl *V = variableOf(Captured);
    if (!V)
      return !isa<CompoundLiteralExpr, StringLiteral>(Captured->IgnoreParens());
    bool OfThread =
        V->hasLocalStorage() || V->getTLSKind() != VarDecl::TLS_None;
    return !OfThread || Unit.isAddressTaken(V);
  }
  case Kind::Bitfield:
    return Captured && Captured->getSourceBitField();
  case Kind::Array:
  case Kind::Function: {
    if (!Captured)
      return false;
    QualType Named = stripForMatching(Captured)->getType();
    return Test.K == Kind::Array
               ? Named->isArrayType()
               : Named->isFunctionType() ||
                     Named->isSpecificPlaceholderType(BuiltinType::BuiltinFn);
  }
  case Kind::Width:
    return testWidth(Test, Type, Context);
  default:
    return false;
  }
}

} // namespace transver
