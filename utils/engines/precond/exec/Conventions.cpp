//===- Conventions.cpp - What functions rely on without saying ------------===//
// SPDX-License-Identifier: Apache-2.0

#include "engines/precond/exec/Conventions.h"
#include "engines/precond/memory/TermPrinter.h"

using namespace llvm;

namespace transver::precond {

void forbid(SymbolicExecutor &M, Ref When, const Twine &Reason) {
  if (M.For != ExecutionMode::Proof || !M.Where || !M.Where->then(When))
    return;
  M.Done.MayBreakConvention = true;
  M.markUnsupported(Reason, When);
}

bool freesItsObject(const SymbolicExecutor &M, const Event &E) {
  return E.K == Event::Free &&
         (!E.IsRecursiveCall || M.How.RecursionFreesArguments);
}

Ref isFreed(const SymbolicExecutor &M, const Object &O) {
  std::vector<Ref> Ways;
  for (const Event &E : M.Store.Events)
    if (E.Of == &O && freesItsObject(M, E) && !E.IsEachAnother)
      Ways.push_back(E.Where->given(M.Where));
  return any(Ways);
}

static bool mayStartAt(const Object &Node, const Object &O) {
  return any_of(Node.Starts, [&](const Object *Start) {
    return Start == &O || mayStartAt(*Start, O);
  });
}

/// Returns true if the function stores the successor of \p Node, as it does to
/// unlink the node. The first node then counts only as a possible alias.
static bool isUnlinked(const SymbolicExecutor &M, const Object &Node) {
  return any_of(M.Store.Events, [&](const Event &E) {
    return E.K == Event::Store && E.Of->isShared() &&
           any_of(E.Value.Targets, [&](const Target &T) {
             return T.Of && T.Of->Parent == &Node &&
                    isSame(T.Of->Type, Node.Type);
           });
  });
}

Ref mayBeFreed(const SymbolicExecutor &M, const Object &O) {
  std::vector<Ref> Ways = {isFreed(M, O)};
  const Target Own = {nullptr, const_cast<Object *>(&O), number(0)};
  for (const Event &E : M.Store.Events)
    if (O.K == Object::Foreign && E.Of != &O && freesItsObject(M, E) &&
        ((mayStartAt(*E.Of, O) && !isUnlinked(M, *E.Of)) ||
         E.Where->has(isZero(distance(Own, {nullptr, E.Of, number(0)})))))
      Ways.push_back(E.Where->given(M.Where));
  return all({any(Ways), negate(isZero(O.Address))});
}

SetVector<std::pair<Object *, Ref>> getPointerSlots(SymbolicExecutor &M) {
  // Copies of copies can double the number of locations again and again.
  constexpr size_t MaxSlots = 1024;
  SetVector<std::pair<Object *, Ref>> Slots;
  for (const Memory::Cell &C : M.Store.Cells)
    if (C.Kind.IsPointer && !isFalse(mayBeFreed(M, *C.Value.Targets[0].Of)))
      Slots.insert({C.Of, C.Offset});
  for (const Event &E : M.Store.Events)
    if (E.K == Event::Free && E.Of->LeftIn)
      Slots.insert({const_cast<Object *>(E.Of->LeftIn), E.Of->LeftAt});
  for (const Event &E : M.Store.Events) {
    if (E.K == Event::Store && !E.Value.Targets.empty())
      Slots.insert({E.Of, E.Offset});
    if (E.K != Event::Copy)
      continue;
    if (Slots.size() > MaxSlots) {
      forbid(M, truth(true), "too many pointers are copied");
      return {};
    }
    for (size_t I = 0, Count = Slots.size(); I < Count; ++I)
      if (const Ref Within = subtract(Slots[I].second, E.From.Offset);
          Slots[I].first == E.From.Of && Within->High >= 0 &&
          !isTrue(atMost(E.Size, Within)))
        Slots.insert({E.Of, add(E.Offset, Within)});
  }
  return Slots;
}

/// If \p Literal bounds the address of \p O from above by that of another
/// object, returns that object.
static const Object *upperLimitOf(Ref Literal, const Object &O) {
  const bool IsNegated = Literal->Kind == Op::Not;
  const Ref Comparison = IsNegated ? (*Literal)[0] : Literal;
  if (Comparison->Kind != Op::AtMost)
    return nullptr;
  const Object *Lower = nullptr, *Upper = nullptr;
  for (const auto &[Part, Factor] : partsOf((*Comparison)[0]))
    if (hasRole(Part, Meaning::Address) || hasRole(Part, Meaning::Index))
      ((Factor > 0) != IsNegated ? Lower : Upper) = Part->Means->Of;
  return Lower == &O ? Upper : nullptr;
}

void checkConventionalAccess(SymbolicExecutor &M, const Target &T, Ref Size) {
  const Object &O = *T.Of;
  if (O.K != Object::Foreign || !O.IsInput || !M.Where ||
      M.For != ExecutionMode::Proof)
    return;
  // A struct and its buffer are often parts of one allocation.
  if (O.Parent && O.Parent->K == Object::Foreign)
    if (const Ref IsFreed = isFreed(M, *O.Parent);
        !isFalse(IsFreed) && !isRecord(O.Type))
      forbid(M, IsFreed,
             toSource(O) + " may point into " + toSource(*O.Parent) +
                 ", which has been freed");
  // Only the first element is assumed to exist; others need a precondition.
  if (!T.Offset->isConstant() || !Size->isConstant() ||
      T.Offset->Constant < 0 || T.Offset->Constant >= O.Capacity->Low)
    return;
  // The comparison with a limit may come later; see resolveCursors().
  M.Done.Steps.push_back({Step::Assumption, M.Where});
  M.Done.Steps.back().Into = &O;
  for (Ref Literal : M.Where->literals())
    if (const Object *End = upperLimitOf(Literal, O);
        End && End->K == Object::Foreign)
      forbid(
          M,
          isZero(distance({T.If, T.Of, number(0)},
                          {truth(true), const_cast<Object *>(End), number(0)})),
          toSource(O) + " is accessed although it may equal its limit " +
              toSource(*End));
}

void noteComparison(SymbolicExecutor &M, const SymValue &A, const SymValue &B,
                    bool IsRelational) {
  // Structs are tested for equality to identify them, not to bound them.
  const auto MayBeCursor = [&](const Object *O) {
    return O && O->K == Object::Foreign && O->IsInput &&
           (IsRelational || !isRecord(O->Type));
  };
  for (const Target &X : A.Targets)
    for (const Target &Y : B.Targets)
      if (X.Of != Y.Of && MayBeCursor(X.Of) && MayBeCursor(Y.Of)) {
        M.Limits.insert({X.Of, Y.Of});
        M.Limits.insert({Y.Of, X.Of});
      }
}

void resolveCursors(SymbolicExecutor &M) {
  for (const auto &[Cursor, Limit] : M.Limits)
    for (Step &S : M.Done.Steps) {
      if (S.K != Step::Assumption || S.Into != Cursor)
        continue;
      const Ref Left =
          distance({nullptr, Cursor, number(0)}, {nullptr, Limit, number(0)});
      S.Condition = all({S.Condition, negate(isZero(Left))});
      S.Message =
          toSource(*Cursor) + " points to an element even if it equals ";
      S.Subject += (S.Subject.empty() ? "" : ", ") + toSource(*Limit);
    }
}

void requireDisjoint(SymbolicExecutor &M, const Target &To, const Target &From,
                     bool NeedsRestrict) {
  if (!To.Of || !From.Of || To.Of == From.Of || !To.Of->IsInput ||
      !From.Of->IsInput ||
      (To.Of->K != Object::Foreign && From.Of->K != Object::Foreign))
    return;
  unsigned Parameters = 0;
  for (const Argument &A : M.Entry.args())
    for (const Target &T : M.Arguments[A.getArgNo()].Targets)
      if (T.Of == To.Of || T.Of == From.Of) {
        if (A.hasNoAliasAttr() || A.hasByValAttr() || A.hasStructRetAttr())
          return;
        Parameters += !isRecord(T.Of->Type);
      }
  // No precondition can tell two elements apart that are both printed as a[i].
  if (toSource(*To.Of) == toSource(*From.Of))
    forbid(M, all({To.If, From.If}),
           "the source and destination of a copy may be the same " +
               toSource(*To.Of));
  else if (Parameters == 2 && NeedsRestrict)
    forbid(M, all({To.If, From.If}),
           "the source and destination of a copy may overlap; declare '" +
               To.Of->Name + "' restrict if they must not");
  else
    M.Store.AssumedDisjoint.insert({To.Of, From.Of});
}

} // namespace transver::precond
