//===- Nondet.cpp - NONDET and BELOW --------------------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "weave/ghost/Shadows.h"
#include "weave/write/Monitor.h"

using namespace clang;

namespace transver {

Code expandNONDET(Firing &F, const CExpr &Call) {
  const Instance *Inst = F.shadowed();
  if (!Inst)
    return emitChoice(F);
  if (!llvm::is_contained(F.SaveConditions, &Call))
    return c::parens(F.Unit.Shadow->choice());
  return c::choice(Inst->Choice.empty() ? F.Unit.Shadow->choice()
                                        : Inst->Choice);
}

Code expandBELOW(Firing &F, const CExpr &Call) {
  const Code Limit = F.expression(*Call.Operands[1]);
  return Limit.text() == "1"
             ? "0"
             : c::parens(c::withUse(
                   c::UsesNumber,
                   c::quote("__VERIFIER_nondet_ulong() % ($0)", Limit)));
}

} // namespace transver
