//===- CallTargets.cpp - The targets of calls through pointers ------------===//
// SPDX-License-Identifier: Apache-2.0
//
// A field-based call graph (Feldthaus et al., ICSE 2013): all instances of a struct member
// are one variable. A function whose address goes anywhere else may be the target of every
// call of a matching type. Punned structs can hide a target, so each such call also counts as
// a call of foreign code.
//
//===----------------------------------------------------------------------===//

#include "engines/loops/analysis/Effects.h"
#include "shared/LibraryTable.h"
#include "llvm/IR/InstIterator.h"
#include "llvm/IR/IntrinsicInst.h"
#include "llvm/IR/Operator.h"

using namespace llvm;

namespace transver::loops {

/// Returns true if \p F is used other than by calls, or to make Clang emit it.
static bool isAddressTaken(const Value &F) {
  return any_of(F.uses(), [](const Use &U) {
    const User *By = U.getUser();
    if (const auto *Call = dyn_cast<CallBase>(By))
      return !Call->isCallee(&U);
    if (isa<ConstantExpr>(By))
      return isAddressTaken(*By);
    return !isa<BlockAddress>(By) &&
           !By->getName().contains("__transver_keeps_");
  });
}

/// Follows the addresses of functions forward. A slot is an alias class that is a struct member or a global variable.
class Effects::PointerFlow {
public:
  explicit PointerFlow(Effects &E) : E(E) {
    for (const Function *F : E.P.Functions)
      for (const Instruction &I : instructions(*F)) {
        if (!isa<LoadInst>(I) || !I.getType()->isPointerTy())
          continue;
        const AliasClasses Slots = slotsOf(*I.getOperand(0));
        if (Slots.empty())
          PlainLoads.push_back(&I);
        for (const unsigned Slot : Slots)
          Loads[Slot].push_back(&I);
      }
  }

  /// Adds the calls whose callee may be one of \p Sources. Returns false if one gets out of sight.
  bool trace(ArrayRef<const Value *> Sources,
             std::vector<const CallBase *> &Calls) {
    Reached = {Sources.begin(), Sources.end()};
    Filled.clear();
    bool IsComplete = true;
    for (size_t I = 0; I < Reached.size(); ++I)
      for (const Use &U : Reached[I]->uses()) {
        if (const auto *Call = dyn_cast<CallBase>(U.getUser());
            Call && Call->isCallee(&U))
          Calls.push_back(Call);
        else
          IsComplete &= follow(U);
      }
    return IsComplete;
  }

  std::vector<const Value *> PlainLoads; ///< They may read any slot.

private:
  AliasClasses slotsOf(const Value &Pointer) {
    const Location &L = E.locate(Pointer, Pointer.getType());
    AliasClasses Slots;
    if (L.IsMember) {
      Slots.set(L.Class);
    } else if (isa<GlobalVariable>(L.Base)) {
      Slots = L.Modifies;
      Slots.reset(L.Class);
    }
    return Slots;
  }

  bool storeIn(const AliasClasses &Slots) {
    for (const unsigned Slot : Slots)
      if (Filled.test_and_set(Slot))
        Reached.set_union(Loads[Slot]);
    return !Slots.empty();
  }

  bool follow(const Use &U) {
    const User *By = U.getUser();
    const unsigned N = U.getOperandNo();
    if (isa<BitCastOperator, PHINode, SelectInst, ConstantArray>(By))
      return Reached.insert(By), true;
    if (isa<StoreInst>(By) && N == 0)
      return storeIn(slotsOf(*By->getOperand(1)));
    if (isa<GlobalVariable>(By))
      return By->getName().contains("__transver_keeps_") ||
             storeIn(slotsOf(*By));
    if (const auto *Record = dyn_cast<ConstantStruct>(By)) {
      AliasClasses Slots;
      if (Record->getType()->hasName() &&
          Record->getType()->getName().take_front(6) == "struct")
        Slots.set(E.memberClass(*Record->getType(), N));
      return storeIn(Slots);
    }
    const Function *Callee = E.P.targetOf(*By);
    if (Callee && !Callee->isDeclaration() && N < Callee->arg_size())
      return Reached.insert(Callee->getArg(N)), true;
    return isa<ICmpInst, BlockAddress>(By);
  }

  Effects &E;
  DenseMap<unsigned, std::vector<const Value *>> Loads; ///< By slot.
  AliasClasses Filled; ///< The slots whose loads are in Reached.
  SetVector<const Value *> Reached;
};

void Effects::traceFunctionPointers() {
  PointerFlow Flow(*this);
  for (const std::unique_ptr<Module> &Unit : P.Units.units())
    for (const Function &F : *Unit) {
      const auto *Own =
          isAddressTaken(F) ? dyn_cast<Function>(&P.Units.resolve(F)) : nullptr;
      if (!Own || Own->isDeclaration())
        continue;
      AddressTaken.insert(Own);
      std::vector<const CallBase *> Calls;
      // An address that no indirect call gets is probably read through another type.
      if (!Flow.trace({&F}, Calls) || all_of(Calls, [&](const CallBase *Call) {
            return P.targetOf(*Call);
          }))
        Untraced.insert(Own);
      for (const CallBase *Call : Calls) {
        Flows.insert({Own, Call});
        Resolved.insert(Call);
      }
    }
  std::vector<const CallBase *> Calls;
  Flow.trace(Flow.PlainLoads, Calls);
  Opaque.insert(Calls.begin(), Calls.end());
}

/// Returns true if a pointer of the C type \p Declared may point to \p F.
static bool hasSignature(const Function &F, const DISubroutineType &Declared) {
  if (!F.getSubprogram())
    return true;
  for (const auto [A, B] : zip(F.getSubprogram()->getType()->getTypeArray(),
                               Declared.getTypeArray()))
    if (plain(pointeeOf(A)) && plain(pointeeOf(B)) &&
        recordName(pointeeOf(A)) != recordName(pointeeOf(B)))
      return false;
  return true;
}

const std::vector<const Function *> &Effects::targetsOf(const CallBase &Call) {
  const auto [At, IsNew] = Targets.try_emplace(&Call);
  std::vector<const Function *> &All = At->second;
  if (!IsNew || Call.isInlineAsm() || isa<IntrinsicInst>(Call))
    return All;
  const Function *Callee = P.targetOf(Call);
  if (Callee && !Callee->isDeclaration())
    return All = {Callee};
  const auto AddPointees = [&](const Value &Pointer) {
    if (const auto *Named = dyn_cast<Function>(skipCopies(&Pointer))) {
      if (const auto *F = dyn_cast<Function>(&P.Units.resolve(*Named));
          F && !F->isDeclaration())
        All.push_back(F);
      return;
    }
    const auto *Declared = dyn_cast_or_null<DISubroutineType>(
        plain(pointeeOf(P.spell(Pointer, 5).Type)));
    if (Callee && !Declared)
      return;
    const size_t Count = Callee ? Declared->getTypeArray().size() - 1
                                : Call.getFunctionType()->getNumParams();
    copy_if(AddressTaken, std::back_inserter(All), [&](const Function *F) {
      return F->arg_size() == Count &&
             (Callee || !Resolved.count(&Call) || mayReach(*F, Call)) &&
             (!Declared || hasSignature(*F, *Declared)) &&
             (Callee || all_of(F->args(), [&](const Argument &A) {
                return A.getType()->isPointerTy() ==
                       Call.getArgOperand(A.getArgNo())
                           ->getType()
                           ->isPointerTy();
              }));
    });
  };
  if (!Callee)
    AddPointees(*Call.getCalledOperand());
  else
    for (const Value *Each : Call.args())
      if (Each->getType()->isPointerTy())
        for (const Value *Base : basesOf(*Each))
          AddPointees(isa<Function>(Base) || !P.isVariable(*Each) ? *Base
                                                                  : *Each);
  if (Callee && has(Callee->getName(), Trait::TakesHandlerInStruct))
    copy_if(AddressTaken, std::back_inserter(All), [](const Function *F) {
      return F->arg_size() % 2 && F->getArg(0)->getType()->isIntegerTy() &&
             F->getReturnType()->isVoidTy();
    });
  return All;
}

std::vector<const CallBase *> Effects::allCallsOf(const Function &F) const {
  std::vector<const CallBase *> Calls;
  if (F.hasLocalLinkage() && !AddressTaken.count(&F))
    for (const User *U : F.users()) {
      if (isa<ConstantExpr>(U))
        return {};
      if (const auto *Call = dyn_cast<CallBase>(U))
        Calls.push_back(Call);
    }
  return Calls;
}

} // namespace transver::loops
