//===- Alignment.cpp - ALIGNMENT ------------------------------------------===//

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

} // namespace transver
