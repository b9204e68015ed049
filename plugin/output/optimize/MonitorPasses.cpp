//===- MonitorPasses.cpp - LLVM passes for monitors -----------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "output/optimize/MonitorPasses.h"
#include "llvm/IR/IRBuilder.h"
#include "llvm/IR/Module.h"
#include "llvm/Passes/PassBuilder.h"
#include <map>

using namespace llvm;

namespace transver {
namespace {

/// Returns the calls that report a violation (weave/runtime/native.c).
std::vector<CallInst *> failuresIn(Module &M) {
  std::vector<CallInst *> Calls;
  if (Function *Fails = M.getFunction("__transver_fails");
      Fails && Fails->hasWeakLinkage())
    for (User *U : Fails->users())
      if (auto *Call = dyn_cast<CallInst>(U);
          Call && Call->getCalledFunction() == Fails)
        Calls.push_back(Call);
  return Calls;
}

/// The calls are not `willreturn`, so an operation that may trap stays behind
/// its check.
struct DescribeFailures : PassInfoMixin<DescribeFailures> {
  PreservedAnalyses run(Module &M, ModuleAnalysisManager &) {
    const std::vector<CallInst *> Calls = failuresIn(M);
    // The program's own handler may use the program's variables.
    if (const Function *Handler = M.getFunction("reach_error");
        Calls.empty() || (Handler && Handler->isStrongDefinitionForLinker()))
      return PreservedAnalyses::all();
    for (CallInst *Call : Calls) {
      Call->setOnlyAccessesInaccessibleMemory();
      Call->addFnAttr(Attribute::NoMerge);
      Call->addFnAttr(Attribute::get(M.getContext(), "call-inline-cost", "5"));
    }
    return PreservedAnalyses::none();
  }
};

/// Returns a function that passes its argument and \p Message to \p Fails, and
/// preserves the general-purpose registers.
Function *createThunk(Function &Fails, Constant *Message) {
  LLVMContext &Context = Fails.getContext();
  Function *Thunk = Function::Create(
      FunctionType::get(Type::getVoidTy(Context), {Fails.getArg(0)->getType()},
                        false),
      Function::InternalLinkage, Fails.getName() + ".thunk", Fails.getParent());
  Thunk->addFnAttrs(AttrBuilder(Context, Fails.getAttributes().getFnAttrs()));
  Thunk->setCallingConv(CallingConv::PreserveMost);
  IRBuilder<> B(BasicBlock::Create(Context, "", Thunk));
  B.CreateCall(&Fails, {Thunk->getArg(0), Message});
  B.CreateRetVoid();
  return Thunk;
}

/// Routes the calls through thunks, so that they take no registers from the code
/// around them.
struct OutlineFailures : PassInfoMixin<OutlineFailures> {
  PreservedAnalyses run(Module &M, ModuleAnalysisManager &) {
    if (const Triple Target(M.getTargetTriple());
        Target.getArch() != Triple::x86_64 || Target.isX32() ||
        !Target.isOSBinFormatELF())
      return PreservedAnalyses::all();
    std::map<Constant *, Function *> Thunks;
    for (CallInst *Call : failuresIn(M)) {
      auto *Message = dyn_cast<Constant>(Call->getArgOperand(1));
      if (!Message)
        continue;
      Function *&Thunk = Thunks[Message];
      if (!Thunk)
        Thunk = createThunk(*Call->getCalledFunction(), Message);
      CallInst *New =
          IRBuilder<>(Call).CreateCall(Thunk, Call->getArgOperand(0));
      New->setCallingConv(Thunk->getCallingConv());
      New->setTailCallKind(CallInst::TCK_NoTail);
      New->addFnAttr(Attribute::Cold);
      New->addFnAttr(Attribute::NoMerge);
      Call->eraseFromParent();
    }
    return Thunks.empty() ? PreservedAnalyses::all()
                          : PreservedAnalyses::none();
  }
};

} // namespace

void addMonitorPasses(PassBuilder &Passes) {
  Passes.registerPipelineStartEPCallback(
      [](ModulePassManager &Manager, OptimizationLevel Level) {
        if (Level != OptimizationLevel::O0)
          Manager.addPass(DescribeFailures());
      });
  Passes.registerOptimizerLastEPCallback(
      [](ModulePassManager &Manager, OptimizationLevel Level, auto...) {
        if (Level != OptimizationLevel::O0)
          Manager.addPass(OutlineFailures());
      });
}

} // namespace transver
