//===- Strings.cpp - STRLEN and WCSLEN ------------------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "weave/write/Firing.h"

using namespace clang;

namespace transver {

Code expandSTRLEN(Firing &F, const CExpr &Call) {
  const Code Function = lengthFunction(F.Unit, "strlen", "char");
  return c::call(Function, F.expression(*Call.Operands[1]));
}

Code expandWCSLEN(Firing &F, const CExpr &Call) {
  const Code Function = lengthFunction(
      F.Unit, "wcslen", typeName(F.Context.getWideCharType(), F.Context));
  return c::call(Function, F.expression(*Call.Operands[1]));
}

} // namespace transver
