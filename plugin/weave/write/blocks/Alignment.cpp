//===- Alignment.cpp - ALIGNMENT and ALIGNED ------------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "analysis/effects/PointerAlignment.h"
#include "weave/write/Firing.h"

using namespace clang;

namespace transver {

Code expandALIGNMENT(Firing &F, const CExpr &Call) {
  const CExpr &Of = *Call.Operands[1];
  const Expr *E = Of.K == CExpr::Kind::Capture ? F.bound(Of.Number).E : nullptr;
  if (!E)
    return F.problem("ALIGNMENT requires a captured expression");
  const QualType Type = E->getType();
  if (Type->isIncompleteType() || Type->isFunctionType())
    return 1;
  return F.Context.getTypeAlignInChars(Type).getQuantity();
}

Code expandALIGNED(Firing &F, const CExpr &Call) {
  const Expr *E = F.bound(Call.Operands[1]->Number).E;
  if (!E || !E->getType()->isPointerType())
    return F.problem("ALIGNED requires a captured pointer");
  return c::parens(c::quote("(($0)$1 & $2) == 0", F.Unit.AddressType,
                            F.expression(*Call.Operands[1]),
                            getPointeeAlignment(E->getType(), F.Context) - 1));
}

} // namespace transver
