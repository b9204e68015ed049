//===- ReturnState.cpp - What a function hands to its caller --------------===//
// SPDX-License-Identifier: Apache-2.0
//
// One walk visits the result and every object that outlives the call. Each
// pointer on the way must lead to a live, whole and initialized object.
//
//===----------------------------------------------------------------------===//

#include "engines/precond/exec/Conventions.h"
#include "engines/precond/memory/TermPrinter.h"
#include "llvm/ADT/MapVector.h"

using namespace llvm;

namespace transver::precond {
namespace {

/// The maximum number of possible aliases of a freed object that are named.
constexpr size_t MaxAliases = 6;

/// A place in which the caller finds a pointer or an object if When holds.
struct OutputLocation {
  std::string Name;
  CType Type; ///< The type of the object, if known.
  Ref When;
};

class ReturnWalk {
public:
  explicit ReturnWalk(SymbolicExecutor &M)
      : M(M), Pointer{M.Layout.getPointerSize(), true},
        Slots(getPointerSlots(M)) {}
  void run(const SymValue &Result);

private:
  void visitObject(Object &O, CType Type, const std::string &Name);
  void visitSlot(Object &O, Ref Offset, const OutputLocation &H);
  void visitPointer(const SymValue &Value, const OutputLocation &H);
  void checkAlive(const Object &O, const OutputLocation &H);
  void checkUnknown(const SymValue &Value, const OutputLocation &H);
  void checkExtent(const Target &T, const OutputLocation &H);
  void checkLeaves(Object &O, Ref Offset, const OutputLocation &H,
                   bool IsRequired);
  void checkContents(Object &O, const OutputLocation &H, bool IsRequired);
  void checkRepeatedWrite(size_t Index, Ref Offset, OutputLocation H);
  void checkRepeatedFree(const Event &Free);
  void noteAliases(const Target &T, const OutputLocation &H);
  void reportAliases();

  Ref happened(const Event &E) const {
    return (E.RepeatedOn ? E.RepeatedOn : E.Where)->given(M.Where);
  }
  bool hasEvent(const Object &O, function_ref<bool(const Event &)> Is) const {
    return any_of(M.Store.Events,
                  [&](const Event &E) { return E.Of == &O && Is(E); });
  }

  SymbolicExecutor &M;
  const Scalar Pointer;
  const SetVector<std::pair<Object *, Ref>> Slots;
  const bool ChecksAccess = M.Q.Checks.count(MayAccessInvalid);
  std::set<const Object *> Visited;
  /// For each freed object of the caller, the condition under which it is
  /// freed, and the places that may still point into it.
  struct FreedObject {
    Ref When = truth(false);
    std::map<std::string, std::vector<Ref>> Aliases;
  };
  MapVector<Object *, FreedObject> Freed;
};

void ReturnWalk::checkAlive(const Object &O, const OutputLocation &H) {
  if (!ChecksAccess)
    return;
  if (O.K == Object::Local)
    return forbid(M, H.When,
                  H.Name + " may point to a local variable after the return");
  forbid(M, all({H.When, mayBeFreed(M, O)}),
         H.Name + " may point to freed memory after the return");
}

/// Checks a \p Value that the function has computed, if its target is unknown.
void ReturnWalk::checkUnknown(const SymValue &Value, const OutputLocation &H) {
  for (const Target &T : Value.Targets) {
    if (T.Of || !T.IsUnknown || Value.Number || !ChecksAccess)
      continue;
    const Ref When = all({H.When, T.If, negate(isZero(T.Offset))});
    visit(T.Offset, [&](Ref Part) {
      if (hasRole(Part, Meaning::Address))
        checkAlive(*Part->Means->Of, {H.Name, H.Type, When});
    });
    M.assume(When, "callers do not rely on the untracked pointer in ", H.Name);
  }
}

void ReturnWalk::checkExtent(const Target &T, const OutputLocation &H) {
  const Object &O = *T.Of;
  const bool IsAtStart = T.Offset == number(0);
  if (!ChecksAccess || isa_and_nonnull<Function>(O.Symbol))
    return;
  if ((O.IsReadOnly || O.K == Object::Fixed) && H.Type &&
      !isConst(elementOf(H.Type)))
    M.assume(H.When, "callers do not write to the constant at ", H.Name);
  if (IsAtStart && (!sizeOf(H.Type) || (O.isShared() && !O.IsInput)))
    return;
  const Ref End = add(T.Offset, std::max<Int>(sizeOf(H.Type), 1));
  const Ref IsOutside = all(
      {H.When, negate(isZero(add(O.Address, T.Offset))),
       any({less(O.Capacity, End), less(add(T.Offset, O.Before), number(0))})});
  // Other pointers may be limits, cursors at their limit or empty arrays.
  if (O.Capacity->isConstant() &&
      (IsAtStart || (isRecord(H.Type) && H.Name == "the result")))
    forbid(M, IsOutside,
           H.Name + " may not point to a whole " + nameOf(H.Type));
  else
    M.assume(IsOutside, "callers check the bounds before they dereference ",
             H.Name);
}

/// Checks that the element at \p Offset in \p O is initialized. Unless that
/// \p IsRequired, the element may be spare room.
void ReturnWalk::checkLeaves(Object &O, Ref Offset, const OutputLocation &H,
                             bool IsRequired) {
  if (!M.Q.Checks.count(MayReadUninit))
    return;
  std::map<std::string, std::vector<Ref>> Spare;
  for (const Leaf &L : leavesOf(H.Type, Offset)) {
    const Int Size = L.Type && sizeOf(L.Type) <= 8 ? sizeOf(L.Type) : 1;
    const Ref IsUninit =
        all({H.When, atMost(add(L.Offset, Size), O.Capacity),
             M.Store.read(&O, L.Offset, {Size, isPointer(L.Type)}, M.Where)
                 .Uninit});
    const std::string Part = !IsRequired ? "the elements at "
                             : !L.Name.empty()
                                 ? "the member '" + L.Name.str() + "' of "
                             : L.Type ? "the object at "
                                      : "the union in ";
    if (IsRequired && !L.IsOptional)
      forbid(M, IsUninit, Part + H.Name + " may be left uninitialized");
    else
      Spare[Part].push_back(IsUninit);
  }
  for (const auto &[Part, Ways] : Spare)
    M.assume(any(Ways), "callers read only what has been written of ",
             Part + H.Name);
}

/// Checks that all elements of \p O are initialized. \p IsRequired applies to
/// the first one.
void ReturnWalk::checkContents(Object &O, const OutputLocation &H,
                               bool IsRequired) {
  checkLeaves(O, number(0), H, IsRequired);
  const Int Size = sizeOf(H.Type);
  if (Size && O.Capacity->High >= 2 * Size && !isFlexible(H.Type))
    checkLeaves(O, times(symbol(1, O.Capacity->High / Size), Size), H, false);
}

/// Records the freed objects into which the types allow \p T to point.
void ReturnWalk::noteAliases(const Target &T, const OutputLocation &H) {
  const CType Type = elementOf(T.Of->Type ? T.Of->Type : H.Type);
  if (T.Of->K != Object::Foreign ||
      isa_and_nonnull<DISubroutineType>(plain(Type)))
    return;
  for (auto &[O, Its] : Freed) {
    if (O == T.Of || (plain(Type) && plain(O->Type) &&
                      !contains(O->Type, Type) && !contains(Type, O->Type)))
      continue;
    // A function that tests the two pointers for equality has dealt with it.
    const Ref IsSame = isZero(distance(T, {nullptr, O, number(0)}));
    bool IsTested = false;
    if (isRecord(Type) && !O->Birth)
      visit(all({H.When, Its.When}), [&](Ref C) { IsTested |= C == IsSame; });
    Its.Aliases[H.Name].push_back(all({H.When, negate(isZero(T.Of->Address)),
                                       IsTested ? IsSame : truth(true)}));
  }
}

void ReturnWalk::reportAliases() {
  for (const auto &[O, Its] : Freed) {
    if (Its.Aliases.size() > MaxAliases) {
      M.assume(Its.When, "no other pointer is left pointing into the freed ",
               toSource(*O));
      continue;
    }
    for (const auto &[Name, Ways] : Its.Aliases)
      M.assume(all({Its.When, any(Ways)}),
               "no pointer into the freed " + toSource(*O) + " is left in ",
               Name);
  }
}

void ReturnWalk::visitPointer(const SymValue &Value, const OutputLocation &H) {
  for (const Target &T : Value.Targets) {
    const OutputLocation Own = {H.Name, M.Units.completed(H.Type),
                                all({H.When, T.If, negate(Value.Uninit)})};
    if (!T.Of || Value.Number || !M.Where->then(Own.When))
      continue;
    Object &O = *T.Of;
    checkAlive(O, Own);
    checkExtent(T, Own);
    noteAliases(T, Own);
    M.assumeNotIntoDead(O, Own.When);
    if (O.K != Object::Block)
      continue;
    bool IsSingle =
        O.Capacity == number(sizeOf(Own.Type)) || isFlexible(Own.Type);
    for (const auto &[Type, Offset] : O.Views)
      if (isStructure(Type) && !Offset && T.Offset == number(0) &&
          isSame(Type, Own.Type))
        IsSingle = true;
      else if (isStructure(Type))
        checkLeaves(O, number(Offset), {H.Name, Type, Own.When}, true);
    if (T.Offset != number(0)) {
      checkLeaves(O, T.Offset, Own, false);
      continue;
    }
    checkContents(O, Own, IsSingle && sizeOf(Own.Type) > 1);
    visitObject(O, Own.Type, H.Name);
  }
}

/// Checks the pointer that earlier iterations wrote to \p Offset by the event
/// \p Index. The conditions within those iterations are unknown.
void ReturnWalk::checkRepeatedWrite(size_t Index, Ref Offset,
                                    OutputLocation H) {
  const Event &E = M.Store.Events[Index];
  H.When = all({H.When, happened(E)});
  SymValue Value = narrowed(
      M.Store.read(E.Of, Offset, Pointer, E.Where, Index + 1), E.Where);
  for (Target &T : Value.Targets) {
    T.If = truth(true);
    if (!T.Of)
      continue;
    if (ChecksAccess && hasEvent(*T.Of, [&](const Event &Free) {
          return freesItsObject(M, Free) && Free.RepeatedOn &&
                 !isFalse(Free.Where->given(E.Where));
        }))
      forbid(M, H.When, H.Name + " may point to freed memory after the return");
    if (!T.Offset->IsInput || T.Offset->Birth)
      T.Offset = symbol(T.Offset->Low, T.Offset->High);
  }
  Value.Uninit = truth(false);
  checkUnknown(Value, H);
  visitPointer(Value, H);
}

/// Checks the places from which earlier iterations took what they freed.
void ReturnWalk::checkRepeatedFree(const Event &Free) {
  const Object &O = *Free.Of, *Holder = O.Parent ? O.Parent : O.LeftIn;
  if (!Holder || !O.Birth || Holder->K == Object::Local)
    return;
  // Which elements of an array are in use is up to its count, or to the caller
  // if the array is a parameter.
  const Ref Offset = O.Parent ? O.Offset : O.LeftAt;
  bool MayBeUnused =
      !Holder->Parent && !Holder->Symbol && !isRecord(Holder->Type);
  for (const Event &E : M.Store.Events) {
    if (!E.Of || E.IsEarlier || E.K == Event::Note)
      continue;
    const bool Clears =
        E.K == Event::Store && E.Offset == Offset &&
        none_of(E.Value.Targets, [&](const Target &T) { return T.Of == &O; });
    if (E.Of == Holder && (Clears || freesItsObject(M, E)) && E.RepeatedOn &&
        isTrue(E.Where->given(Free.Where)))
      return;
    MayBeUnused |= E.K != Event::Havoc &&
                   (E.Of == Holder->Parent || (E.Of->Symbol && E.Of->IsInput) ||
                    toSource(*E.Of) == toSource(*Holder));
  }
  const Ref When =
      all({happened(Free), negate(isFreed(M, *Holder)),
           Holder->Birth ? truth(true) : negate(isZero(Holder->Address))});
  if (MayBeUnused)
    M.assume(When, "callers do not use the freed ", toSource(O));
  else
    forbid(M, When,
           toSource(O) + " may point to freed memory after the return");
}

void ReturnWalk::visitSlot(Object &O, Ref Offset, const OutputLocation &H) {
  const SymValue Value = M.Store.read(&O, Offset, Pointer, M.Where);
  visitPointer(Value, H);
  Ref IsUnknown = truth(false);
  for (const Target &T : Value.Targets)
    if (!T.Of && T.IsUnknown)
      IsUnknown = all({H.When, T.If, negate(isZero(T.Offset))});
  for (size_t I = 0; I < M.Store.Events.size(); ++I) {
    const Event &E = M.Store.Events[I];
    if (E.Of == &O && E.RepeatedOn &&
        (E.K == Event::Copy || (E.K == Event::Store && E.Offset == Offset)))
      checkRepeatedWrite(I, Offset, H);
    if (E.Of == &O && E.IsRaw && ChecksAccess)
      forbid(M,
             all({IsUnknown, happened(E),
                  less(E.Offset, add(Offset, Pointer.Size)),
                  less(Offset, add(E.Offset, E.Size))}),
             H.Name + " may be overwritten with bytes that are no pointer");
  }
  const Inspection Certain(M.Store, Memory::EventFilter::Certain);
  const SymValue Kept = M.Store.read(&O, Offset, Pointer, M.Where);
  if (!hasEvent(O, [](const Event &E) {
        return E.RepeatedOn && !E.Value.Targets.empty();
      }))
    checkUnknown(Kept, H);
  for (const Target &T : Kept.Targets)
    if (T.Of)
      checkAlive(*T.Of,
                 {H.Name, H.Type, all({H.When, T.If, negate(Kept.Uninit)})});
}

void ReturnWalk::visitObject(Object &O, CType Type, const std::string &Name) {
  if (!Visited.insert(&O).second ||
      (O.Symbol && M.Units.isLibrary(*O.Symbol)) ||
      (plain(Type) && plain(Type)->getName() == "_IO_FILE"))
    return;
  Ref When = negate(isFreed(M, O));
  if (!O.Birth)
    When = all({When, negate(isZero(O.Address))});
  if (O.MadeOn)
    When = all({When, O.MadeOn->given(M.Where)});
  if (!M.Where->then(When))
    return;
  // The summary of a loop does not tell whether its copies were initialized.
  if (O.isShared() &&
      hasEvent(O, [&](const Event &E) { return M.Store.mayDeinitialize(E); }))
    checkContents(O, {Name, Type, When},
                  sizeOf(Type) > 1 && !hasEvent(O, [](const Event &E) {
                    return E.Does == Event::MayDeinitialize ||
                           (E.K == Event::Copy && !E.Size->isConstant());
                  }));
  SetVector<Ref> Offsets;
  for (const auto &[Holder, Offset] : Slots)
    if (Holder == &O)
      Offsets.insert(Offset);
  // An object that was freed by another name is reported if it can be reached,
  // so its members need no assumptions.
  bool MayHoldAlias = !Freed.empty() && !O.Birth;
  for (const Object *Above = &O; Above; Above = Above->Parent)
    MayHoldAlias &=
        !isFalse(isFreed(M, *Above)) || isFalse(mayBeFreed(M, *Above));
  auto Layouts = O.Views;
  Layouts.push_back({Type, 0});
  // Pointers that the function never mentions suffer only from these events.
  if (MayHoldAlias || hasEvent(O, [](const Event &E) {
        return E.IsRaw || E.K == Event::Copy || E.K == Event::Fill;
      }))
    for (const auto &[Each, Begin] : Layouts)
      for (const Leaf &L : leavesOf(Each, number(Begin)))
        if (isPointer(L.Type))
          Offsets.insert(L.Offset);
  for (Ref Offset : Offsets) {
    Member Slot = memberAt(O, Offset, Pointer.Size, true);
    if (!Slot.IsFound)
      Slot = memberAt(Type, true, Offset, Pointer.Size, true);
    const StringRef Last = Slot.Way.empty() ? "" : Slot.Way.back().first;
    visitSlot(O, Offset,
              {O.IsInput      ? toSource(O, Offset, Pointer.Size, true)
               : Last.empty() ? "an element of " + Name
                              : "the member '" + Last.str() + "' of " + Name,
               pointeeOf(Slot.Type), When});
  }
}

void ReturnWalk::run(const SymValue &Result) {
  SetVector<Object *> Known;
  for (const Event &E : M.Store.Events) {
    if (E.Of)
      Known.insert(E.Of);
    if (!ChecksAccess || !freesItsObject(M, E) || !E.Of->isShared() ||
        E.IsEarlier)
      continue;
    Ref &When = Freed[E.Of].When;
    When = any({When, happened(E)});
    if (E.RepeatedOn)
      checkRepeatedFree(E);
  }
  for (const Memory::Cell &C : M.Store.Cells) {
    Known.insert(C.Of);
    if (C.Kind.IsPointer)
      Known.insert(C.Value.Targets[0].Of);
  }
  for (const auto &[Holder, Offset] : Slots)
    Known.insert(Holder);
  const auto Types = M.Entry.getSubprogram()->getType()->getTypeArray();
  const CType Type = Types.size() ? Types[0] : nullptr;
  Int Offset = 0;
  for (const SymValue &Part : Result.Members.empty()
                                  ? ArrayRef<SymValue>(Result)
                                  : ArrayRef<SymValue>(Result.Members)) {
    const OutputLocation H = {
        "the result",
        pointeeOf(
            memberAt(Type, false, number(Offset), Pointer.Size, true).Type),
        truth(true)};
    checkUnknown(Part, H);
    visitPointer(Part, H);
    Offset += Pointer.Size;
  }
  for (const Argument &A : M.Entry.args())
    for (const Target &T : M.Arguments[A.getArgNo()].Targets)
      if (A.hasStructRetAttr())
        visitObject(*T.Of, Type, "the result");
      else
        Known.insert(T.Of);
  for (Object *O : Known)
    if (O->isShared())
      visitObject(*O, O->Type, toSource(*O));
  for (Object *O : M.Blocks)
    visitObject(*O, nullptr, "a new object");
  reportAliases();
}

} // namespace

void checkStateOnReturn(SymbolicExecutor &M, const SymValue &Result) {
  if (!M.Where || M.For != ExecutionMode::Proof || M.Entry.getName() == "main")
    return;
  const Inspection Direct(M.Store, Memory::EventFilter::Direct);
  // The function does not depend on the inputs that only the walk reads.
  const size_t Inputs = M.Store.Cells.size();
  ReturnWalk(M).run(Result);
  M.Store.Cells.resize(Inputs);
}

} // namespace transver::precond
