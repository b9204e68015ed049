//===- BlockSets.cpp - ADD, REMOVE, KEEP, HAS, WITHIN and LOST ------------===//
// SPDX-License-Identifier: Apache-2.0

#include "weave/ghost/Blocks.h"
#include "weave/write/Explain.h"

using namespace clang;

namespace transver {

/// True if \p E can be passed as an address or a size without a cast.
static bool isUnsignedNumber(const CExpr &E) {
  return E.K == CExpr::Kind::Number || isBlock(E, "BASE") ||
         isBlock(E, "ADDRESS") || isBlock(E, "SIZE");
}

/// Translates an operation on a set of allocations to a call of the C function
/// that implements it. Addresses are passed as integers, except that ADD
/// receives a pointer.
static Code expandSetOperation(Firing &F, const CExpr &Call) {
  const StringRef Keyword = Call.Operands[0]->Text,
                  Set = Call.Operands[1]->Text;
  const Code Function = F.Unit.BlockSets->function(F.S.Automaton, Set, Keyword);
  if (Function.empty())
    return "(void)0";
  const Code Event = emitBlockSetEvent(F, Call);
  // If the operation is implemented by the verifier's own test of pointer
  // validity, omit the base pointer argument, which that test does not take.
  const bool IsKnown = Function.text() == ValidMemory;
  Codes Arguments;
  for (const auto &Each : llvm::drop_begin(Call.Operands, IsKnown ? 3 : 2)) {
    const bool TakesPointer =
        Arguments.empty() && (IsKnown || Keyword == "ADD");
    const Code Value = F.expression(*Each);
    Arguments.push_back(!TakesPointer && F.Unit.isForReader() &&
                                isUnsignedNumber(*Each)
                            ? Value
                            : c::cast(!TakesPointer ? F.Unit.AddressType
                                      : IsKnown     ? "const void *"
                                                    : "void *",
                                      c::primary(Value)));
  }
  const Code Whole = c::call(Function, Arguments);
  return Event.empty() ? Whole : c::parens(c::list({Event, Whole}));
}

Code expandADD(Firing &F, const CExpr &Call) {
  return expandSetOperation(F, Call);
}
Code expandREMOVE(Firing &F, const CExpr &Call) {
  return expandSetOperation(F, Call);
}
Code expandKEEP(Firing &F, const CExpr &Call) {
  return expandSetOperation(F, Call);
}
Code expandHAS(Firing &F, const CExpr &Call) {
  return expandSetOperation(F, Call);
}
Code expandWITHIN(Firing &F, const CExpr &Call) {
  return expandSetOperation(F, Call);
}
Code expandLOST(Firing &F, const CExpr &Call) {
  return expandSetOperation(F, Call);
}

} // namespace transver
