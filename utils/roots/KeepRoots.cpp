//===- KeepRoots.cpp - Keeping variables visible to LeakSanitizer ---------===//
// SPDX-License-Identifier: Apache-2.0
//
// An optimizer drops a variable after its last use. If the program then calls exit(), LeakSanitizer reports the block to which the variable points. This pass runs first, and gives such variables a copy in memory that the optimizer must keep.
//
// It changes only the functions that may be active at an exit. It does not know other units, so every call of one counts as an exit. An integer counts only if a converted pointer is assigned to it.
//
//===----------------------------------------------------------------------===//

#include "llvm/ADT/SetVector.h"
#include "llvm/Analysis/TargetLibraryInfo.h"
#include "llvm/IR/IRBuilder.h"
#include "llvm/IR/InlineAsm.h"
#include "llvm/IR/InstIterator.h"
#include "llvm/IR/Module.h"
#include "llvm/Passes/PassBuilder.h"
#include "llvm/Transforms/Utils/PromoteMemToReg.h"
#if __has_include("llvm/Plugins/PassPlugin.h")
#include "llvm/Plugins/PassPlugin.h"
#else
#include "llvm/Passes/PassPlugin.h"
#endif

using namespace llvm;

namespace {

/// Returns true if \p Call may exit the program without passing through a function of this unit.
bool mayExit(const CallBase &Call, const TargetLibraryInfo &Library) {
  const Function *F = Call.getCalledFunction();
  if (!F)
    return !Call.isInlineAsm() ||
           !cast<InlineAsm>(Call.getCalledOperand())->getAsmString().empty();
  LibFunc Known;
  return !F->isIntrinsic() && !F->hasExactDefinition() &&
         (F->doesNotReturn() || !Library.getLibFunc(*F, Known) ||
          Known == LibFunc_qsort);
}

bool containsPointer(Type *T) {
  return T->isPointerTy() || any_of(T->subtypes(), containsPointer);
}

bool mayHoldPointer(const AllocaInst &Variable) {
  return containsPointer(Variable.getAllocatedType()) ||
         any_of(Variable.users(), [](const User *U) {
           const auto *Store = dyn_cast<StoreInst>(U);
           return Store && isa<PtrToIntInst>(Store->getValueOperand());
         });
}

/// Returns true for the store of `p++` or `p += n`, after which the old value keeps the same block alive.
bool onlyAdvances(const StoreInst &Store) {
  const auto *Step = dyn_cast<GetElementPtrInst>(Store.getValueOperand());
  const auto *Old =
      Step ? dyn_cast<LoadInst>(Step->getPointerOperand()) : nullptr;
  return Old && Old->getPointerOperand() == Store.getPointerOperand();
}

void keep(AllocaInst &Variable, Instruction &AfterVariables,
          ArrayRef<Instruction *> Returns) {
  if (!isAllocaPromotable(&Variable)) {
    IRBuilder<> B(&AfterVariables);
    B.CreateCall(InlineAsm::get(FunctionType::get(B.getVoidTy(),
                                                  {Variable.getType()}, false),
                                "", "r", /*hasSideEffects=*/true),
                 &Variable);
    return;
  }
  Instruction *Copy = IRBuilder<>(&Variable).Insert(Variable.clone());
  for (User *U : Variable.users())
    if (auto *Store = dyn_cast<StoreInst>(U); Store && !onlyAdvances(*Store))
      IRBuilder<>(Store).CreateStore(Store->getValueOperand(), Copy,
                                     /*isVolatile=*/true);
  // A stale copy would hide a leak.
  for (Instruction *Return : Returns)
    IRBuilder<>(Return).CreateStore(
        Constant::getNullValue(Variable.getAllocatedType()), Copy,
        /*isVolatile=*/true);
}

struct KeepRoots : PassInfoMixin<KeepRoots> {
  PreservedAnalyses run(Module &M, ModuleAnalysisManager &Analyses) {
    auto &OfFunctions =
        Analyses.getResult<FunctionAnalysisManagerModuleProxy>(M).getManager();
    SetVector<Function *> Active;
    for (Function &F : M)
      for (const Instruction &I : instructions(F))
        if (const auto *Call = dyn_cast<CallBase>(&I);
            Call &&
            mayExit(*Call, OfFunctions.getResult<TargetLibraryAnalysis>(F)))
          Active.insert(&F);
    for (size_t I = 0; I < Active.size(); ++I)
      for (User *U : Active[I]->users())
        if (auto *Call = dyn_cast<CallBase>(U))
          Active.insert(Call->getFunction());

    for (Function *F : Active) {
      std::vector<AllocaInst *> Variables;
      auto Next = F->getEntryBlock().begin();
      for (; isa<AllocaInst>(Next); ++Next)
        Variables.push_back(cast<AllocaInst>(Next));
      std::vector<Instruction *> Returns;
      for (BasicBlock &Block : *F)
        if (isa<ReturnInst>(Block.getTerminator()) &&
            !Block.getTerminatingMustTailCall())
          Returns.push_back(Block.getTerminator());
      for (AllocaInst *V : Variables)
        if (mayHoldPointer(*V))
          keep(*V, *Next, Returns);
    }
    return Active.empty() ? PreservedAnalyses::all()
                          : PreservedAnalyses::none();
  }
};

} // namespace

extern "C" PassPluginLibraryInfo llvmGetPassPluginInfo() {
  return {LLVM_PLUGIN_API_VERSION, "transver-roots", "",
          [](PassBuilder &Passes) {
            Passes.registerPipelineStartEPCallback(
                [](ModulePassManager &First, OptimizationLevel Level) {
                  if (Level != OptimizationLevel::O0)
                    First.addPass(KeepRoots());
                });
          }};
}
