//===- Escape.cpp - Objects that are passed to unknown functions ----------===//
// SPDX-License-Identifier: Apache-2.0

#include "engines/precond/exec/Conventions.h"
#include "engines/precond/memory/TermPrinter.h"
#include "llvm/IR/Constants.h"

using namespace llvm;

namespace transver::precond {
namespace {

/// An object whose pointers a callee can follow, and whether the callee gets
/// the object itself rather than a copy.
using Reached = PointerIntPair<Object *, 1, bool>;

bool isAtOrBelow(const Object *O, const Object *Root) {
  return O && (O == Root || isAtOrBelow(O->Parent, Root) ||
               isAtOrBelow(O->First, Root));
}

/// A pointer cast from an integer may be used to write anywhere.
void rejectUnknown(SymbolicExecutor &M, const SymValue &Pointer) {
  for (const Target &T : Pointer.Targets)
    if (!T.Of && T.IsUnknown)
      M.markUnsupported(
          "a pointer with an unknown target is passed to a function", T.If);
}

void addMentioned(Memory &Store, const Constant &C, SetVector<Reached> &All) {
  if (const auto *G = dyn_cast<GlobalValue>(&C))
    All.insert({Store.objectOf(*G), true});
  else
    for (const Value *Each : C.operands())
      if (const auto *Part = dyn_cast<Constant>(Each))
        addMentioned(Store, *Part, All);
}

/// Returns \p Root and the objects that the function or a constant initializer
/// has made reachable from it.
SetVector<Reached> reachedFrom(SymbolicExecutor &M, Object *Root) {
  SetVector<Reached> All;
  All.insert({Root, true});
  for (size_t Next = 0; Next < All.size(); ++Next) {
    const Object *O = All[Next].getPointer();
    if (const auto *V = dyn_cast_or_null<GlobalVariable>(O->Symbol);
        V && O->K == Object::Fixed)
      addMentioned(M.Store, *V->getInitializer(), All);
    for (const Event &E : M.Store.Events) {
      const bool IsInside = isAtOrBelow(E.Of, O);
      if (IsInside && E.K == Event::Copy &&
          (!E.From.Of->isShared() || mayHoldPointer(E.From.Of->Type)))
        All.insert({E.From.Of, false});
      if (E.K != Event::Store)
        continue;
      if (E.Of == O)
        rejectUnknown(M, E.Value);
      // For shared objects elsewhere, see Memory::AssumedUnreachable.
      for (const Target &T : E.Value.Targets)
        if (T.Of &&
            (IsInside || (E.Of->isShared() && O->isShared() &&
                          !T.Of->isShared() && T.Of->K != Object::Fixed)))
          All.insert({T.Of, true});
    }
  }
  return All;
}

/// Reports the ways in which \p O is not yet, or no longer, fit for use.
void inspectPassed(SymbolicExecutor &M, Object &O, bool IsWritten) {
  const Inspection Direct(M.Store, Memory::EventFilter::Direct);
  const Scalar Pointer = {M.Layout.getPointerSize(), true};
  for (const auto &[Holder, Offset] : getPointerSlots(M)) {
    if (!isAtOrBelow(Holder, &O))
      continue;
    const Inspection Certain(M.Store, Memory::EventFilter::Certain);
    for (const Target &T :
         M.Store.read(Holder, Offset, Pointer, M.Where).Targets)
      if (T.Of)
        M.assume(
            all({T.If, negate(isFreed(M, *Holder)),
                 any({truth(!isInScope(*T.Of, M.At)), mayBeFreed(M, *T.Of)})}),
            "undefined functions do not use the freed or expired ",
            describe(*T.Of));
  }
  if (O.K == Object::LibraryOwned || !M.Store.mayBeUninit(O) ||
      !M.isCheckEnabled(MayReadUninit))
    return;
  std::vector<Leaf> Leaves = leavesOf(O.Type, number(0));
  if (Leaves.empty())
    Leaves.push_back({"", nullptr, symbol(0, O.Capacity->High)});
  std::vector<Ref> Ways;
  for (const Leaf &L : Leaves)
    Ways.push_back(all({less(L.Offset, O.Capacity),
                        M.Store.read(&O, L.Offset, {1}, M.Where).Uninit}));
  M.assume(any(Ways),
           IsWritten
               ? "undefined functions initialize whatever is read of "
               : "undefined functions read only what has been written of ",
           describe(O));
}

} // namespace

void SymbolicExecutor::escape(const SymValue &Pointer, bool MayWrite) {
  if (MayWrite)
    rejectUnknown(*this, Pointer);
  forEachTarget(Pointer, [&](const Target &T) {
    std::vector<Event> Writes;
    for (const Reached Each : reachedFrom(*this, T.Of)) {
      Object *O = Each.getPointer();
      const bool IsItself = Each.getInt();
      if (isa_and_nonnull<Function>(O->Symbol))
        markUnsupported("'" + O->Name + "' may be called back");
      if (O->K == Object::Fixed)
        continue;
      // `const` protects an object, but not the targets of its pointers.
      const bool IsWritten = IsItself && (MayWrite || O != T.Of);
      if (IsItself) {
        if (For == ExecutionMode::Proof)
          inspectPassed(*this, *O, IsWritten);
        O->EscapePaths.push_back(Where);
        Escaped.insert(O);
      }
      Event Written = {Event::Havoc, Where, O, number(0),
                       IsWritten ? nullptr : number(0)};
      Written.IsDeep = true;
      Written.Does = Event::Initializes;
      if (IsWritten || (plain(O->Type) && mayHoldPointer(O->Type)))
        Writes.push_back(Written);
    }
    append_range(Store.Events, Writes);
  });
}

void SymbolicExecutor::assumeNotIntoDead(const Object &O, Ref When) {
  if (O.K != Object::Foreign || O.IsInput || !Where)
    return;
  for (const Object *Own : Escaped)
    if (!Own->isShared() && Own->Birth <= O.Birth)
      assume(
          all({When, any({truth(!isInScope(*Own, At)), isFreed(*this, *Own)})}),
          "no pointer from an undefined function points into ", describe(*Own));
}

} // namespace transver::precond
