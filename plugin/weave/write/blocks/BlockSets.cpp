//===- BlockSets.cpp - ADD, REMOVE, KEEP, HAS, WITHIN and LOST ------------===//

#include "weave/ghost/Blocks.h"
#include "weave/write/Explain.h"

using namespace clang;

namespace transver {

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
  for (const auto &Each : llvm::drop_begin(Call.Operands, IsKnown ? 3 : 2))
    Arguments.push_back(c::cast(!Arguments.empty() ? F.Unit.AddressType
                                : IsKnown          ? "const void *"
                                : Keyword == "ADD" ? "void *"
                                                   : F.Unit.AddressType,
                                c::primary(F.expression(*Each))));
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
