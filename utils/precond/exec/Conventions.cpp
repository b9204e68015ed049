//===- Conventions.cpp - What functions rely on without saying ------------===//

#include "precond/exec/Conventions.h"
#include "precond/memory/TermPrinter.h"

using namespace llvm;

namespace transver::precond {

static void forbid(SymbolicExecutor &M, Ref When, const Twine &Reason) {
  if (M.For != ExecutionMode::Proof || !M.Where || !M.Where->then(When))
    return;
  M.Done.MayBreakConvention = true;
  M.markUnsupported(Reason, When);
}

/// Returns the condition that the function has ended the lifetime of \p O.
/// Possible aliases of freed objects do not count.
static Ref hasEnded(const SymbolicExecutor &M, const Object &O) {
  std::vector<Ref> Ways = {truth(O.K == Object::Local)};
  for (const Event &E : M.Store.Events)
    if (E.K == Event::Free && E.Of == &O)
      Ways.push_back(E.Where->given(M.Where));
  return any(Ways);
}

/// Checks the scalar members of the struct \p Type at \p Offset in \p Block.
static void checkMembers(SymbolicExecutor &M, Object &Block, CType Type,
                         Int Offset, Ref When) {
  if (!isStructure(Type))
    return;
  for (const DINode *Element :
       cast<DICompositeType>(plain(Type))->getElements()) {
    const auto *Field = dyn_cast<DIDerivedType>(Element);
    if (!Field || Field->isBitField())
      continue;
    const CType Own = plain(Field->getBaseType());
    const Int At = Offset + Field->getOffsetInBits() / 8;
    if (isRecord(Own))
      checkMembers(M, Block, Own, At, When);
    else if (plain(elementOf(Own)) == Own && sizeOf(Own) && sizeOf(Own) <= 8)
      forbid(M,
             all({When, M.Store
                            .read(&Block, number(At),
                                  {sizeOf(Own), isPointer(Own)}, M.Where)
                            .Uninit}),
             "the member '" + Field->getName() +
                 "' of a new object may be left uninitialized");
  }
}

/// Checks a \p Pointer that the caller can reach through \p Name if \p When holds.
static void checkVisible(SymbolicExecutor &M, const SymValue &Pointer, Ref When,
                         const Twine &Name) {
  for (const SymValue &Member : Pointer.Members)
    checkVisible(M, Member, When, Name);
  for (const Target &T : Pointer.Targets) {
    if (!T.Of || Pointer.Number)
      continue;
    if (M.Q.Checks.count(MayAccessInvalid))
      forbid(
          M, all({When, T.If, hasEnded(M, *T.Of)}),
          Name + " may point to " +
              (T.Of->K == Object::Local ? "a local variable" : "freed memory") +
              " after the return");
    if (T.Of->K == Object::Block && M.Q.Checks.count(MayReadUninit))
      for (const auto &[Type, Offset] : T.Of->Views)
        checkMembers(M, *T.Of, Type, Offset, all({When, T.If}));
  }
}

void checkStateOnReturn(SymbolicExecutor &M, const SymValue &Result) {
  if (!M.Where || M.For != ExecutionMode::Proof || M.Entry.getName() == "main")
    return;
  auto Places = M.Store.placesOf([&](const Event &E) {
    const auto IsSuspect = [&](const Target &T) {
      return T.Of && (T.Of->K == Object::Block || !isFalse(hasEnded(M, *T.Of)));
    };
    return any_of(E.Value.Targets, IsSuspect) ? E.Offset : nullptr;
  });
  for (const Event &E : M.Store.Events)
    if (E.K == Event::Free && E.Of && E.Of->Parent && !E.Of->Birth &&
        !E.IsRecursiveCall)
      Places.emplace_back(const_cast<Object *>(E.Of->Parent), E.Of->Offset);
  // These reads must not add preconditions.
  const auto Disjoint = M.Store.AssumedDisjoint;
  checkVisible(M, Result, truth(true), "the result");
  const Int Size = M.Layout.getPointerSize();
  for (const auto &[Holder, Offset] : Places)
    if (Holder->K == Object::Block ||
        (Holder->isShared() && Holder->IsInput && !Holder->Birth))
      checkVisible(M, M.Store.read(Holder, Offset, {Size, true}, M.Where),
                   negate(hasEnded(M, *Holder)),
                   Holder->IsInput ? toSource(*Holder, Offset, Size, true)
                                   : "a member of a new object");
  M.Store.AssumedDisjoint = Disjoint;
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
    if (const Ref IsFreed = hasEnded(M, *O.Parent);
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
