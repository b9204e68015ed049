//===- NotedValues.cpp - Bounds, widened and written down -----------------===//

#include "analysis/value/NotedValues.h"

using namespace clang;
using llvm::APInt;

namespace transver {

void noteValue(const Expr *E, const Edge &Where, const Valuation &Values,
               const ValueState &S, const Extents *Sizes, bool InModel,
               KnownValues &Known) {
  for (;;) {
    E = E->IgnoreParens();
    if (const auto *Cast = dyn_cast<CastExpr>(E))
      E = Cast->getSubExpr();
    else if (const auto *Full = dyn_cast<FullExpr>(E))
      E = Full->getSubExpr();
    else
      break;
  }
  const bool IsCall = isa<CallExpr>(E);
  if (!IsCall && !Values.isFollowed(E))
    return;
  Range Value = IsCall ? Values.valueOf(E, S) : Values.heldBy(E, S);
  if (IsCall && Sizes && E->getType()->isIntegerType())
    Value.High = std::min(Value.High, Sizes->most(*E, Where));
  constexpr unsigned Bits = Interval::IntervalBits;
  const auto As512 = [](Wide Value) {
    const uint64_t Words[] = {uint64_t(Value), uint64_t(Value >> 64)};
    return APInt(128, Words).sext(Bits);
  };
  const Interval Now = {As512(Value.Low), As512(Value.High)};
  if (E->getType()->isPointerType()) {
    // (A later state may know less of it.)
    if (Value.IsText && Value.Low > 0 && !Known.Of.count(E))
      (InModel && E->getType()->getPointeeType().isConstQualified()
           ? Known.InModel
           : Known.Texts)
          .insert(E);
    else if (!Value.IsText || Value.Low <= 0)
      Known.Texts.erase(E), Known.InModel.erase(E);
    uint64_t &Room = Known.Room.try_emplace(E, Value.Room).first->second;
    Room = std::min(Room, Value.Room);
  }
  auto [At, IsNew] = Known.Of.try_emplace(E, Now);
  if (!IsNew) {
    if (Now.Low.slt(At->second.Low))
      At->second.Low = Now.Low;
    if (Now.High.sgt(At->second.High))
      At->second.High = Now.High;
  }
}

void noteOperands(const Edge &E, const Valuation &Values, const ValueState &S,
                  const Extents *Sizes, bool InModel, KnownValues &Known) {
  if (E.Op.K == Operation::Kind::Return || !E.Op.Node)
    return;
  if (const auto *Operation = dyn_cast<Expr>(E.Op.Node))
    for (const Stmt *Child : Operation->children())
      if (const auto *Operand = dyn_cast_or_null<Expr>(Child))
        noteValue(Operand, E, Values, S, Sizes, InModel, Known);
}

Wide widened(ArrayRef<Wide> Steps, Wide Bound, bool Up) {
  const auto At = std::lower_bound(Steps.begin(), Steps.end(), Bound);
  if (Up)
    return At == Steps.end() ? AnyValue.High : *At;
  if (At != Steps.end() && *At == Bound)
    return Bound;
  return At == Steps.begin() ? AnyValue.Low : *std::prev(At);
}

std::vector<Wide> stepsOf(ArrayRef<Wide> Constants) {
  std::vector<Wide> Steps = {-1, 0, 1};
  for (Wide Value : Constants)
    for (int Near : {-1, 0, 1})
      Steps.insert(Steps.end(), {Value + Near, -Value + Near});
  for (unsigned Width : {8, 16, 32, 64})
    for (unsigned Bits : {Width - 1, Width})
      Steps.insert(Steps.end(), {((Wide)1 << Bits) - 1, -((Wide)1 << Bits)});
  llvm::sort(Steps);
  Steps.erase(std::unique(Steps.begin(), Steps.end()), Steps.end());
  return Steps;
}

} // namespace transver
