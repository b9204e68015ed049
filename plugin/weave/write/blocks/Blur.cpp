//===- Blur.cpp - BLUR ----------------------------------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "shared/code/Fixed.h"
#include "weave/write/Firing.h"

namespace transver {

static constexpr c::Fixed BlurC{
#include "transver/blur.inc"
};

Code expandBLUR(Firing &F, const CExpr &Call) {
  UnitWeave &Unit = F.Unit;
  if (Unit.Opts.Prof != Profile::CBMC)
    return "(void)0";
  // CBMC treats an undefined function named `nondet_*` as nondeterministic. Its
  // results are not extracted from the trace as program inputs.
  const c::Substitution Substitutions[] = {{"WORD", Unit.AddressType},
                                           {"VALID", ValidMemory},
                                           {"BYTE", "nondet_transver_byte"}};
  Unit.Shared.line(BlurC.lines("declarations", Substitutions));
  const Code Function = Unit.Shared.function(
      "blur", "void", "unsigned char *end", BlurC.body("blur", Substitutions));
  return c::call(
      Function,
      c::cast("unsigned char *", c::primary(F.expression(*Call.Operands[1]))));
}

} // namespace transver
