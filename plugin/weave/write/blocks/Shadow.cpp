//===- Shadow.cpp - SAVE, DIFFERS and nondeterministic choices ------------===//
// SPDX-License-Identifier: Apache-2.0

#include "weave/ghost/Shadows.h"
#include "weave/write/Monitor.h"

using namespace clang;

namespace transver {

Code expandSAVE(Firing &F, const CExpr &) {
  return F.shadowed()
             ? c::sequence(F.shadowed()->Save)
             : F.problem("the building block 'SAVE' cannot be used here");
}

Code expandDIFFERS(Firing &F, const CExpr &) {
  if (!F.shadowed())
    return F.problem("the building block 'DIFFERS' cannot be used here");
  const Codes &Any = F.shadowed()->Differs;
  return c::parens(Any.empty() ? "0" : c::list(Any, " || "));
}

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
