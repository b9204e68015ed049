//===- Shadow.cpp - SAVE and DIFFERS --------------------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "weave/unit/Instance.h"
#include "weave/write/Firing.h"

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

} // namespace transver
