//===- Recursion.cpp - Inductive summaries of recursive calls -------------===//
// SPDX-License-Identifier: Apache-2.0

#include "engines/precond/exec/Recursion.h"
#include "engines/precond/exec/Frame.h"
#include "engines/precond/memory/TermPrinter.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace transver::precond {

bool summarizeRecursiveCall(SymbolicExecutor &M, const Function &F,
                            ArrayRef<SymValue> Arguments) {
  if (M.Units.costOf(F) != Project::Endless || !F.getSubprogram() ||
      F.isVarArg())
    return false;
  const auto Types = F.getSubprogram()->getType()->getTypeArray();
  if (Types.size() != F.arg_size() + 1)
    return false;
  std::vector<Object *> Roots;
  std::vector<std::string> Texts;
  // The array indices and list nodes in the arguments that vary with the loop
  // iteration. At most one is allowed, because a printed precondition can
  // quantify over only one (`for each i`).
  SetVector<Ref> Varying;
  for (const Argument &A : F.args()) {
    const SymValue D = narrowed(Arguments[A.getArgNo()], M.Where);
    const CType Type = Types[A.getArgNo() + 1];
    if (const unsigned Bits = bitsOf(A.getType()); Bits && !isRecord(Type)) {
      const Ref N = Bits == 1 ? D.Number : D.as(rangeOf(Type, Bits));
      if (!N->IsInput || N->Birth || !D.Targets.empty())
        return false;
      Texts.push_back(toSource(N));
      continue;
    }
    if (!isPointer(Type) || D.Targets.size() != 1 ||
        D.Targets[0].Offset != number(0))
      return false;
    Object *O = D.Targets[0].Of;
    Texts.push_back(O ? toSource(*O) : "NULL");
    if (!O)
      continue;
    if (O->K != Object::Foreign || !O->IsInput ||
        !M.Store.isUnmodified(O, M.Where))
      return false;
    Roots.push_back(O);
    for (const Object *Each = O; Each; Each = Each->Parent)
      if (Each->IsNode || (Each->Offset && !Each->Offset->IsInput))
        Varying.insert(Each->IsNode ? Each->Address : Each->Offset);
  }
  if (Roots.empty() || Varying.size() > 1 || !M.Units.callsTransitively(F, F) ||
      (none_of(Roots, [](const Object *O) { return O->Parent; }) &&
       (M.How.IsThorough || M.Units.callsTransitively(F, M.Entry))))
    return false;
  const Object *Youngest = *std::max_element(
      Roots.begin(), Roots.end(),
      [](const Object *A, const Object *B) { return A->Birth < B->Birth; });
  const Ref Preconditions = flag({Meaning::RecursivePrecondition,
                                  ("the precondition of " + F.getName() + "(" +
                                   join(Texts, ", ") + ") on disjoint memory")
                                      .str(),
                                  Youngest},
                                 true, Youngest->Birth);
  // The callee's precondition is not required if a pointer on the access path
  // to the argument is null.
  Ref IsRequired = Preconditions;
  for (const Object *O = Youngest->Parent; O; O = O->Parent)
    IsRequired = all({IsRequired, negate(isZero(O->Address))});
  M.Done.RecursiveCalls.push_back({&F, IsRequired});
  // Add the check directly instead of calling check(), because a suppression on
  // the line of the call must not suppress the checks inside the callee.
  M.Done.Steps.push_back({Step::Check, M.Where, Preconditions, M.At,
                          MayAccessInvalid.str(),
                          ("'" + F.getName() + "' may fail").str()});
  if (M.How.RecursionWrites)
    for (Object *O : Roots)
      for (const Event::Kind Category : {Event::Havoc, Event::Free}) {
        M.Store.Events.push_back({Category, M.Where, O});
        M.Store.Events.back().IsRecursiveCall = true;
      }
  return true;
}

bool changesMemory(const SymbolicExecutor &M) {
  return any_of(M.Store.Events, [](const Event &E) {
    return E.K != Event::Note && !E.IsRecursiveCall &&
           (!E.Of || E.Of->isShared());
  });
}

bool freesInput(const SymbolicExecutor &M, bool OnlyArguments) {
  return any_of(M.Store.Events, [&](const Event &E) {
    return E.K == Event::Free && !E.IsRecursiveCall && E.Of->isShared() &&
           !(OnlyArguments && E.Of->Parent);
  });
}

StringRef getReasonNotToSummarize(const SymbolicExecutor &M) {
  if (any_of(M.Store.Events, [](const Event &E) {
        return E.K != Event::Note && (!E.Of || E.Of->K == Object::Global);
      }))
    return "modifies a variable with static storage duration";
  // Reject functions that follow a global pointer. Every level of the recursion
  // would reach the same memory through it, but the summary assumes that the
  // levels work on disjoint memory.
  const auto IsOfGlobal = [](const Object *O) {
    while (O->Parent)
      O = O->Parent;
    return O->K == Object::Global;
  };
  if (M.How.RecursionWrites &&
      any_of(M.Store.Cells, [&](const Memory::Cell &C) {
        return C.Kind.IsPointer && IsOfGlobal(C.Of) &&
               !isa_and_nonnull<DISubroutineType>(
                   plain(C.Value.Targets[0].Of->Type));
      }))
    return "dereferences a pointer with static storage duration";
  const Type *Result = M.Entry.getReturnType();
  if (!M.Blocks.empty() && !Result->isVoidTy() &&
      (!bitsOf(Result) || bitsOf(Result) >= M.Layout.getPointerSizeInBits()))
    return "may return newly allocated memory";
  return "";
}

} // namespace transver::precond
