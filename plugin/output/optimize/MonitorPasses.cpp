//===- MonitorPasses.cpp - LLVM passes for monitors -----------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "output/optimize/MonitorPasses.h"
#include "output/optimize/AccessChecks.h"
#include "output/optimize/RuntimeCalls.h"
#include "shared/BoundsCache.h"
#include "llvm/ADT/SetVector.h"
#include "llvm/IR/IRBuilder.h"
#include "llvm/IR/InlineAsm.h"
#include "llvm/Passes/PassBuilder.h"
#include "llvm/Transforms/Utils/PromoteMemToReg.h"
#include <map>

using namespace llvm;

namespace transver {
namespace {

using runtime::callsOf;

/// Returns the pointer that was converted to the integer \p Address, or null.
Value *pointerOf(Value *Address) {
  auto *Cast = dyn_cast<PtrToIntOperator>(Address);
  return Cast ? Cast->getPointerOperand()->stripPointerCasts() : nullptr;
}

/// The calls are not `willreturn`, so an operation that may trap stays behind
/// its check.
void describeEffects(Module &M) {
  // The program's own handler may use the program's variables.
  if (const Function *Handler = M.getFunction("reach_error");
      Handler && Handler->isStrongDefinitionForLinker())
    return;
  for (StringRef Name : {runtime::Fails, runtime::CheckMember,
                         runtime::CheckElement, runtime::Push, runtime::Pop})
    for (CallInst *Call : callsOf(M, Name)) {
      Call->setOnlyAccessesInaccessibleMemory();
      Call->addFnAttr(Attribute::NoMerge);
      Call->addFnAttr(Attribute::get(M.getContext(), "call-inline-cost", "5"));
    }
}

/// The bounds cache has no entry for a granule in which an object starts late.
void alignRegisteredVariables(Module &M) {
  const Align Granule(1 << BoundsGranuleBits);
  for (CallInst *Call : callsOf(M, runtime::RegisterLocal))
    if (auto *V =
            dyn_cast_or_null<AllocaInst>(pointerOf(Call->getArgOperand(1))))
      V->setAlignment(std::max(V->getAlign(), Granule));
  for (CallInst *Call : callsOf(M, runtime::RegisterStatic))
    if (auto *V =
            dyn_cast_or_null<GlobalVariable>(pointerOf(Call->getArgOperand(0)));
        V && !V->hasSection() && !V->hasImplicitSection())
      V->setAlignment(
          MaybeAlign(std::max(V->getAlign().valueOrOne(), Granule)));
}

/// Redirects the reads of \p Root to a copy that can live in a register.
/// \p Declared follows the variable's declaration.
void writeThrough(AllocaInst &Root, Instruction &Declared) {
  bool IsInitialized = false;
  Instruction *Copy = IRBuilder<>(&Root).Insert(Root.clone());
  Root.setMetadata(runtime::LeakRoot, MDNode::get(Root.getContext(), {}));
  for (User *U : make_early_inc_range(Root.users()))
    if (auto *Store = dyn_cast<StoreInst>(U)) {
      IRBuilder<>(Store).CreateStore(Store->getValueOperand(), Copy);
      Store->setVolatile(true);
      IsInitialized |= Store->getParent() == Declared.getParent() &&
                       Store->comesBefore(&Declared);
    } else if (isa<LoadInst>(U)) {
      U->replaceUsesOfWith(&Root, Copy);
    }
  // The optimizer would delete the checks of an undefined value.
  if (IRBuilder<> B(&Declared); !IsInitialized)
    B.CreateStore(
        B.CreateLoad(Root.getAllocatedType(), &Root, /*isVolatile=*/true),
        Copy);
}

/// Leak detection needs the variables that may hold pointers in memory, so the
/// woven code lets their addresses escape. It suffices to keep their stores.
void promoteLeakRoots(Module &M) {
  SetVector<Function *> Changed;
  for (CallInst *Call : callsOf(M, runtime::KeepInMemory)) {
    auto *Cast = dyn_cast<PtrToIntInst>(Call->getArgOperand(0));
    auto *Root = Cast ? dyn_cast<AllocaInst>(Cast->getOperand(0)) : nullptr;
    if (!Root || !Cast->hasOneUse() || !Root->isStaticAlloca() ||
        Call->getFunction()->callsFunctionThatReturnsTwice())
      continue;
    Cast->setOperand(0, Constant::getNullValue(Root->getType()));
    if (!isAllocaPromotable(Root)) {
      Cast->setOperand(0, Root);
      continue;
    }
    Changed.insert(Call->getFunction());
    Call->replaceAllUsesWith(Constant::getNullValue(Call->getType()));
    writeThrough(*Root, *Call);
    Call->eraseFromParent();
  }
  // A tail call would release the frame with the roots too early.
  for (Function *F : Changed)
    for (BasicBlock &Block : *F)
      if (isa<ReturnInst>(Block.getTerminator()) &&
          !Block.getTerminatingMustTailCall()) {
        IRBuilder<> B(Block.getTerminator());
        CallInst *Barrier =
            B.CreateCall(InlineAsm::get(FunctionType::get(B.getVoidTy(), false),
                                        "", "", /*hasSideEffects=*/true));
        Barrier->setOnlyAccessesInaccessibleMemory();
        Barrier->setDoesNotThrow();
      }
}

/// Returns a function that calls \p Callee and preserves the general-purpose
/// registers. It has a parameter for each of the \p Arguments that is null.
Function *createThunk(Function &Callee, std::vector<Value *> Arguments) {
  SmallVector<Type *, 4> Types;
  for (const Argument &A : Callee.args())
    if (!Arguments[A.getArgNo()])
      Types.push_back(A.getType());
  LLVMContext &Context = Callee.getContext();
  Function *Thunk = Function::Create(
      FunctionType::get(Type::getVoidTy(Context), Types, false),
      Function::InternalLinkage, Callee.getName() + ".thunk",
      Callee.getParent());
  Thunk->addFnAttrs(AttrBuilder(Context, Callee.getAttributes().getFnAttrs()));
  Thunk->setCallingConv(CallingConv::PreserveMost);
  Argument *Next = Thunk->arg_begin();
  for (Value *&V : Arguments)
    if (!V)
      V = Next++;
  IRBuilder<> B(BasicBlock::Create(Context, "", Thunk));
  B.CreateCall(&Callee, Arguments);
  B.CreateRetVoid();
  return Thunk;
}

/// Routes the rarely executed calls of \p Name through thunks, so that they do
/// not take registers from the code around them. Constant arguments at the
/// positions \p Common move into the thunks.
void callThroughThunks(Module &M, StringRef Name, ArrayRef<unsigned> Common) {
  std::map<std::vector<Value *>, Function *> Thunks;
  for (CallInst *Call : callsOf(M, Name)) {
    std::vector<Value *> Bound, Passed;
    for (Use &A : Call->args()) {
      const bool Binds =
          isa<Constant>(A) && is_contained(Common, A.getOperandNo());
      Bound.push_back(Binds ? A.get() : nullptr);
      if (!Binds)
        Passed.push_back(A);
    }
    Function *&Thunk = Thunks[Bound];
    if (!Thunk)
      Thunk = createThunk(*Call->getCalledFunction(), Bound);
    CallInst *New = IRBuilder<>(Call).CreateCall(Thunk, Passed);
    New->setCallingConv(Thunk->getCallingConv());
    New->setTailCallKind(CallInst::TCK_NoTail);
    New->addFnAttr(Attribute::Cold);
    New->addFnAttr(Attribute::NoMerge);
    Call->eraseFromParent();
  }
}

bool hasMonitor(const Module &M) {
  const Function *Fails = M.getFunction(runtime::Fails);
  return Fails && Fails->hasWeakLinkage();
}

struct PrepareMonitors : PassInfoMixin<PrepareMonitors> {
  PreservedAnalyses run(Module &M, ModuleAnalysisManager &) {
    if (!hasMonitor(M))
      return PreservedAnalyses::all();
    describeEffects(M);
    alignRegisteredVariables(M);
    promoteLeakRoots(M);
    return PreservedAnalyses::none();
  }
};

struct LowerMonitors : PassInfoMixin<LowerMonitors> {
  PreservedAnalyses run(Module &M, ModuleAnalysisManager &) {
    if (!hasMonitor(M) || M.getDataLayout().getPointerSizeInBits() != 64)
      return PreservedAnalyses::all();
    addFastPaths(M);
    if (const Triple Target(M.getTargetTriple());
        Target.getArch() == Triple::x86_64 && Target.isOSBinFormatELF()) {
      callThroughThunks(M, runtime::Fails, {/*message*/ 1});
      for (StringRef Name : {runtime::CheckMember, runtime::CheckElement})
        callThroughThunks(M, Name, {/*size*/ 2, /*message*/ 4});
    }
    return PreservedAnalyses::none();
  }
};

} // namespace

void addMonitorPasses(PassBuilder &Passes) {
  Passes.registerPipelineStartEPCallback(
      [](ModulePassManager &Manager, OptimizationLevel Level) {
        if (Level != OptimizationLevel::O0)
          Manager.addPass(PrepareMonitors());
      });
  Passes.registerOptimizerLastEPCallback(
      [](ModulePassManager &Manager, OptimizationLevel Level, auto...) {
        if (Level != OptimizationLevel::O0)
          Manager.addPass(LowerMonitors());
      });
}

} // namespace transver
