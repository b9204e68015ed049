//===- CountLoops.cpp - The hang detector's instrumentation ---------------===//
// SPDX-License-Identifier: Apache-2.0
//
// An LLVM pass plugin for x86 that gives each loop a counter
// (runtime/hangs/hangs.h), and adds the markers of Markers.h. It runs after the
// optimizer and the sanitizers, so it hinders neither, and a fuzzer sees no
// additional edges.
//
// A counter is one piece of inline assembly whose slow path preserves all
// registers. Blocks are not split, and leaf functions stay leaves.
//
//===----------------------------------------------------------------------===//

#include "hangs/pass/Markers.h"
#include "hangs/pass/SourceLoops.h"
#include "runtime/hangs/hangs.h"
#include "llvm/ADT/SetVector.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Analysis/CycleAnalysis.h"
#include "llvm/Analysis/LoopInfo.h"
#include "llvm/Analysis/ScalarEvolution.h"
#include "llvm/Analysis/TargetLibraryInfo.h"
#include "llvm/Analysis/ValueTracking.h"
#include "llvm/IR/DebugInfoMetadata.h"
#include "llvm/IR/Dominators.h"
#include "llvm/IR/IRBuilder.h"
#include "llvm/IR/InlineAsm.h"
#include "llvm/IR/InstIterator.h"
#include "llvm/IR/IntrinsicInst.h"
#include "llvm/IR/Module.h"
#include "llvm/Passes/PassBuilder.h"
#include "llvm/Support/DJB.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/Path.h"
#include "llvm/Support/Regex.h"
#include "llvm/Transforms/Utils/PromoteMemToReg.h"
#include <dlfcn.h>
#if __has_include("llvm/Plugins/PassPlugin.h")
#include "llvm/Plugins/PassPlugin.h"
#else
#include "llvm/Passes/PassPlugin.h"
#endif

using namespace llvm;
using namespace transver::hangs;

namespace {

/// The iterations before the first call of the runtime. Those of a loop without
/// calls and inner loops are short.
constexpr unsigned FirstTick = 128, FirstLeafTick = 8192;

/// Returns \p Text in a form that needs no escaping in inline assembly.
std::string quoteForAssembly(StringRef Text) {
  std::string Quoted = "\"";
  for (const unsigned char C : Text)
    if (isAlnum(C) || StringRef("/.:_-").contains(C))
      Quoted += C;
    else
      Quoted +=
          {'\\', char('0' + C / 64), char('0' + C / 8 % 8), char('0' + C % 8)};
  return Quoted + '"';
}

CallInst *insertAssembly(IRBuilder<> &B, const Twine &Text,
                         StringRef Constraints = "", Value *Operand = nullptr) {
  SmallVector<Type *, 1> Types;
  SmallVector<Value *, 1> Operands;
  if (Operand) {
    Types.push_back(Operand->getType());
    Operands.push_back(Operand);
  }
  Type *Result = Constraints.contains('=') ? B.getInt32Ty() : B.getVoidTy();
  CallInst *Call = B.CreateCall(
      InlineAsm::get(FunctionType::get(Result, Types, false), Text.str(),
                     Constraints, /*hasSideEffects=*/true),
      Operands);
  if (Constraints.contains('*'))
    Call->addParamAttr(0, Attribute::get(B.getContext(), Attribute::ElementType,
                                         B.getInt32Ty()));
  Call->setDoesNotThrow();
  return Call;
}

void markLoad(Instruction &Load, Value *Pointer, unsigned Prefix) {
  IRBuilder<> B(&Load);
  insertAssembly(
      B, ".byte " + Twine(Prefix) + "; nopl $0", "*m",
      B.CreatePointerCast(
          Pointer,
          PointerType::get(B.getInt32Ty(),
                           Pointer->getType()->getPointerAddressSpace())));
}

bool hasCall(const BasicBlock *Block) {
  return any_of(*Block, [](const Instruction &I) {
    const auto *Call = dyn_cast<CallBase>(&I);
    return Call && (isa<MemIntrinsic>(I) ||
                    (!isa<IntrinsicInst>(I) && !Call->isInlineAsm()));
  });
}

/// Returns true if all paths from \p Block soon end in a call such as abort().
/// The analyzer must see which call that is.
bool neverReturns(const BasicBlock &Block, unsigned Depth = 4) {
  return isa<UnreachableInst>(Block.getTerminator()) ||
         (Depth && isa<BranchInst>(Block.getTerminator()) &&
          all_of(successors(&Block), [&](const BasicBlock *Next) {
            return neverReturns(*Next, Depth - 1);
          }));
}

/// Code from before C11 shares plain variables with the help of barriers.
bool isBarrier(const Instruction &I) {
  const auto *Call = dyn_cast<CallInst>(&I);
  if (!Call)
    return isa<FenceInst>(I);
  if (const auto *Assembly = dyn_cast<InlineAsm>(Call->getCalledOperand()))
    return Assembly->hasSideEffects();
  const StringRef Name = Call->getCalledOperand()->getName();
  return isa<IntrinsicInst>(I) &&
         (Name.contains("fence") || Name.contains("pause"));
}

/// Returns true if \p I loads or stores a variable whose address is not taken.
bool accessesLocal(const Instruction &I) {
  const auto *Local =
      dyn_cast_or_null<AllocaInst>(getLoadStorePointerOperand(&I));
  return Local && isAllocaPromotable(Local);
}

/// Returns true if \p Callee neither calls the program nor writes its memory, and
/// adds what it reads to \p Loads. Sanitizers have already added their code.
bool onlyReads(Function *Callee, SmallVectorImpl<LoadInst *> &Loads) {
  if (!Callee || Callee->isDeclaration())
    return Callee && Callee->doesNotAccessMemory();
  for (Instruction &I : instructions(*Callee)) {
    if (auto *Load = dyn_cast<LoadInst>(&I); Load && !accessesLocal(I))
      Loads.push_back(Load);
    if (const auto *Call = dyn_cast<CallBase>(&I);
        Call && !isa<IntrinsicInst>(I) && !Call->isInlineAsm() &&
        Call->getCalledOperand()->getName().take_front(2) != "__")
      return false;
    if (isa<StoreInst>(I) && !I.getMetadata("nosanitize") &&
        !isa<AllocaInst, IntToPtrInst>(getUnderlyingObject(I.getOperand(1))))
      return false;
  }
  return true;
}

/// Returns true if the value of \p Load flows back into its own variable.
bool updatesItself(LoadInst &Load) {
  SetVector<Value *> Reached;
  Reached.insert(&Load);
  for (size_t Index = 0; Index < std::min<size_t>(Reached.size(), 200); ++Index)
    for (User *U : Reached[Index]->users()) {
      auto *Store = dyn_cast<StoreInst>(U);
      Reached.insert(Store && isa<AllocaInst>(Store->getPointerOperand())
                         ? Store->getPointerOperand()
                         : U);
    }
  return Reached.count(Load.getPointerOperand());
}

/// Returns true if \p Block calls one of \p Sleepers.
bool maySleep(const BasicBlock &Block,
              const DenseSet<const Function *> &Sleepers) {
  return any_of(Block, [&](const Instruction &I) {
    const auto *Call = dyn_cast<CallBase>(&I);
    return Call && Sleepers.count(Call->getCalledFunction());
  });
}

/// Returns the functions that probably sleep, by their names, and their callers
/// up to two levels. The guess only decides how soon a loop is examined.
DenseSet<const Function *> findSleepers(const Module &M) {
  const Regex Names("sleep|delay|^p?(poll|select)$|^epoll_p?wait$",
                    Regex::IgnoreCase);
  DenseSet<const Function *> Sleepers;
  for (const Function &F : M)
    if (F.isDeclaration() && Names.match(F.getName()))
      Sleepers.insert(&F);
  for (unsigned Level = 0; Level < 2; ++Level)
    for (const Function *Callee : DenseSet<const Function *>(Sleepers))
      for (const User *U : Callee->users())
        if (const auto *Call = dyn_cast<CallBase>(U))
          Sleepers.insert(Call->getFunction());
  return Sleepers;
}

/// What the instrumentation of a module's functions has in common.
struct ModuleFacts {
  SourceLoops Source;
  SetVector<LoadInst *> Polls; ///< These are marked last.
  DenseSet<Function *> Instrumented;
  DenseSet<const Function *> Sleepers;
};

class FunctionInstrumenter {
public:
  FunctionInstrumenter(Function &F, FunctionAnalysisManager &Analyses,
                       ModuleFacts &Facts)
      : F(F), Analyses(Analyses), Facts(Facts),
        Outside(djbHash(F.getName()) << marker::LoopBits), Last(Outside) {}

  void run() {
    Cycles.compute(F);
    for (const Cycle *C : Cycles.toplevel_cycles())
      plan(*C);
    markInstructions();
    SmallVector<AllocaInst *, 8> Counters;
    for (const CountedLoop &L : Loops)
      if (AllocaInst *Counter = count(L); L.IsLeaf)
        Counters.push_back(Counter);
    for (BasicBlock *Block : Exits) {
      const Cycle *Around = Cycles.getCycle(Block);
      IRBuilder<> B(&*Block->getFirstInsertionPt());
      insertAssembly(B, ".byte 15, 31, " + Twine(unsigned(marker::Exit)) +
                            "; .long " +
                            Twine(Around ? Numbers[Around] : Outside));
    }
    markEntry();
    if (!F.hasOptNone() && !Counters.empty())
      PromoteMemToReg(Counters, Analyses.getResult<DominatorTreeAnalysis>(F));
  }

private:
  struct CountedLoop {
    const Cycle *C;
    LoopOrigin Origin;
    uint32_t First, Last;
    bool IsBounded, IsLeaf, MaySleep = false;
  };

  bool contains(const Cycle &C, const BasicBlock *Block) const {
    return C.contains(Cycles.getCycle(Block));
  }

  bool isBounded(const Cycle &C) {
    if (F.hasOptNone() || !C.isReducible())
      return false;
    const Loop *L =
        Analyses.getResult<LoopAnalysis>(F).getLoopFor(C.getHeader());
    return L && L->getHeader() == C.getHeader() &&
           !isa<SCEVCouldNotCompute>(
               Analyses.getResult<ScalarEvolutionAnalysis>(F)
                   .getSymbolicMaxBackedgeTakenCount(L));
  }

  void plan(const Cycle &C) {
    const uint32_t First = Numbers[&C] = ++Last;
    for (const Cycle *Inner : C.children())
      plan(*Inner);
    const bool IsLeaf = First == Last && none_of(C.blocks(), hasCall),
               IsBounded = isBounded(C);
    // Other bounded loops are counted only to explain a slow execution.
    if (IsBounded && IsLeaf)
      return;
    Loops.push_back(
        {&C, Facts.Source.originOf(C, Cycles), First, Last, IsBounded, IsLeaf,
         !IsBounded && any_of(C.blocks(), [&](const BasicBlock *Block) {
           return maySleep(*Block, Facts.Sleepers);
         })});
    for (BasicBlock *Block : C.blocks())
      for (BasicBlock *Next : successors(Block)) {
        if (contains(C, Next))
          continue;
        if ((!succ_empty(Next) && !neverReturns(*Next)) ||
            (isa<ReturnInst>(Next->getTerminator()) && hasCall(Next)))
          Exits.insert(Next);
        Loops.back().Origin.HasExit |= isOrdinaryExit(*Next);
        if (!IsBounded && isa<BranchInst, SwitchInst>(Block->getTerminator()))
          findPolls(Block->getTerminator()->getOperand(0), C);
      }
  }

  /// Records the loads from which \p Condition is computed, unless it depends
  /// on a position: a local variable that \p C updates from its previous value.
  /// Examples are `while (!job->done)` and `while (sum(counts) < total)`.
  void findPolls(Value *Condition, const Cycle &C) {
    constexpr size_t MaxValues = 200;
    SetVector<Value *> Slice;
    SmallVector<LoadInst *, 4> Loads;
    const DominatorTree &Tree = Analyses.getResult<DominatorTreeAnalysis>(F);
    // As in `if (flag) done = 1;`.
    const auto AddGuard = [&](const BasicBlock *Block) {
      if (const BasicBlock *Before = Block->getSinglePredecessor();
          Before && isa<BranchInst, SwitchInst>(Before->getTerminator()))
        Slice.insert(Before->getTerminator()->getOperand(0));
    };
    Slice.insert(Condition);
    for (size_t Index = 0; Index < Slice.size(); ++Index) {
      auto *I = dyn_cast<Instruction>(Slice[Index]);
      if (!I || !contains(C, I->getParent()))
        continue;
      if (Index > MaxValues ||
          (isa<PHINode>(I) && is_contained(C.entries(), I->getParent())))
        return;
      Slice.insert(I->op_begin(), I->op_end());
      if (auto *Call = dyn_cast<CallBase>(I);
          Call && !onlyReads(Call->getCalledFunction(), Loads))
        return;
      if (!accessesLocal(*I)) {
        if (auto *Load = dyn_cast<LoadInst>(I))
          Loads.push_back(Load);
        continue;
      }
      Value *Local = getLoadStorePointerOperand(I);
      bool IsWritten = false, IsReset = false;
      for (User *U : Local->users())
        if (auto *Store = dyn_cast<StoreInst>(U);
            Store && contains(C, Store->getParent())) {
          Slice.insert(Store->getValueOperand());
          AddGuard(Store->getParent());
          IsWritten = true;
          IsReset |= Tree.dominates(Store, I);
        }
      if (IsWritten && !IsReset && updatesItself(*cast<LoadInst>(I)))
        return;
    }
    Facts.Polls.insert(Loads.begin(), Loads.end());
  }

  AllocaInst *createCounter() {
    IRBuilder<> B(&F.getEntryBlock().front());
    return B.CreateAlloca(B.getInt32Ty());
  }

  /// Returns a block through which each iteration passes once. Many loops, such
  /// as hash lookups, usually end before they reach their latch.
  BasicBlock *countingBlock(const Cycle &C) const {
    SmallSetVector<BasicBlock *, 2> Latches;
    for (BasicBlock *Before : predecessors(C.getHeader()))
      if (contains(C, Before))
        Latches.insert(Before);
    return !F.hasOptNone() && Latches.size() == 1 &&
                   Cycles.getCycle(Latches[0]) == &C
               ? Latches[0]
               : C.getHeader();
  }

  AllocaInst *count(const CountedLoop &L) {
    AllocaInst *Counter = createCounter();
    for (BasicBlock *Entry : L.C->entries())
      for (BasicBlock *Before : predecessors(Entry))
        if (IRBuilder<> B(Before->getTerminator()); !contains(*L.C, Before))
          B.CreateStore(B.getInt32((L.IsLeaf     ? FirstLeafTick
                                    : L.MaySleep ? 0
                                                 : FirstTick) *
                                   HangCounterStep),
                        Counter, /*isVolatile=*/!L.IsLeaf);
    insertTick(&*countingBlock(*L.C)->getFirstInsertionPt(), Counter, L);
    return Counter;
  }

  void insertTick(Instruction *Before, Value *Counter, const CountedLoop &L) {
    IRBuilder<> B(Before);
    std::string Location = F.getParent()->getSourceFileName() + ":0:0";
    if (const DILocation *At = L.Origin.Location) {
      B.SetCurrentDebugLocation(At);
      Location = (At->getFilename() + ":" + Twine(At->getLine()) + ":" +
                  Twine(At->getColumn()) + L.Origin.Merged)
                     .str();
    }
    const bool Is64 = F.getParent()->getDataLayout().getPointerSize() == 8;
    const StringRef Stack = Is64 ? "(%rsp), %rsp" : "(%esp), %esp",
                    Word = Is64 ? "${0:q}" : "$0";
    // Only a short iteration is worth a register.
    std::string Text;
    raw_string_ostream(Text)
        // Many Intel processors do not cache a jump at a 32-byte boundary.
        << ".p2align 5,, " << (L.IsLeaf ? 13 : 14) << "; .byte "
        << unsigned(marker::HeadPrefix) << "; subl $$"
        << unsigned(HangCounterStep) << (L.IsLeaf ? ", $0" : ", $1")
        << "; jb .Ltick${:uid}\n"
        << ".Lhead${:uid}: .subsection 1\n"
        << ".Ltick${:uid}: " << (L.IsLeaf ? "" : "movl $1, $0; ") << "lea -128"
        << Stack << "; push " << Word << "; call __transver_tick; .byte 0xeb, "
        << sizeof(HangLoop) << "; .long .Lhead${:uid} - ., .Lwhere${:uid} - ., "
        << L.First << ", " << L.Last << "; .byte " << unsigned(L.IsBounded)
        << ", " << unsigned(L.Origin.HasExit) << ", " << unsigned(L.MaySleep)
        << ", " << unsigned(L.Origin.IsRecursion) << "; pop " << Word
        << "; lea 128" << Stack << (L.IsLeaf ? "" : "; movl $0, $1")
        << "; jmp .Lhead${:uid}; .previous\n"
        << ".pushsection .rodata.str1.1, \"aMS\", @progbits, 1\n"
        << ".Lwhere${:uid}: .asciz " << quoteForAssembly(Location)
        << "; .popsection";
    if (L.IsLeaf)
      B.CreateStore(insertAssembly(B, Text, "=r,0,~{flags}",
                                   B.CreateLoad(B.getInt32Ty(), Counter)),
                    Counter);
    else
      insertAssembly(B, Text, "=&r,=*m,~{flags}", Counter);
  }

  /// Returns true if \p Call may become a jump that closes a cycle of functions.
  bool mayCloseCycle(CallInst &Call) const {
    Function *Callee = Call.getCalledFunction();
    if (LibFunc Known;
        !Call.isTailCall() || Call.isInlineAsm() ||
        Facts.Instrumented.count(Callee) ||
        (Callee && (Callee->isIntrinsic() ||
                    Analyses.getResult<TargetLibraryAnalysis>(F).getLibFunc(
                        *Callee, Known))))
      return false;
    const Instruction *Next = Call.getNextNode();
    for (unsigned Steps = 0; Steps < 16 && !isa<ReturnInst>(Next); ++Steps)
      if (Next->isDebugOrPseudoInst() || Next->isLifetimeStartOrEnd() ||
          isa<PHINode, CastInst>(Next))
        Next = Next->getNextNode();
      else if (isa<BranchInst>(Next) && Next->getNumSuccessors() == 1)
        Next = &Next->getSuccessor(0)->front();
    return isa<ReturnInst>(Next);
  }

  /// Such a cycle has no frame for a counter, and never exhausts the stack.
  void countTailCall(CallInst &Call) {
    constexpr StringRef Name = "__transver_tail_calls";
    IRBuilder<> B(&Call);
    GlobalVariable *Counter = F.getParent()->getNamedGlobal(Name);
    if (!Counter) {
      Counter =
          new GlobalVariable(*F.getParent(), B.getInt32Ty(), false,
                             GlobalValue::LinkOnceAnyLinkage, B.getInt32(0),
                             Name, nullptr, GlobalValue::LocalDynamicTLSModel);
      Counter->setVisibility(GlobalValue::HiddenVisibility);
      Counter->setComdat(F.getParent()->getOrInsertComdat(Name));
    }
    insertTick(&Call, Counter,
               {nullptr,
                {Call.getDebugLoc(), "", false, /*IsRecursion=*/true},
                0,
                0,
                false,
                false});
    insertAssembly(B,
                   ".byte 15, 31, " + Twine(unsigned(marker::Entry)) + ", 0");
  }

  void markInstructions() {
    for (Instruction &I : make_early_inc_range(instructions(F))) {
      if (auto *Load = dyn_cast<LoadInst>(&I); Load && !Load->isSimple())
        markLoad(I, Load->getPointerOperand(), marker::VolatilePrefix);
      else if (isa<AtomicRMWInst, AtomicCmpXchgInst>(I))
        markLoad(I, I.getOperand(0), marker::VolatilePrefix);
      else if (IRBuilder<> B(&I); isBarrier(I))
        insertAssembly(B, ".byte " + Twine(unsigned(marker::PollPrefix)) +
                              "; nopl 0");
      auto *Call = dyn_cast<CallInst>(&I);
      if (!Call)
        continue;
      // Inline assembly may implement an atomic operation.
      if (Call->isInlineAsm())
        for (Value *Operand : Call->args())
          if (Operand->getType()->isPointerTy())
            markLoad(I, Operand, marker::VolatilePrefix);
      if (mayCloseCycle(*Call))
        countTailCall(*Call);
      // longjmp() forms a loop whose head follows setjmp().
      if (Call->canReturnTwice()) {
        AllocaInst *Counter = createCounter();
        IRBuilder<> B(Call);
        B.CreateStore(B.getInt32(FirstTick * HangCounterStep), Counter, true);
        insertTick(
            Call->getNextNode(), Counter,
            {nullptr, {Call->getDebugLoc()}, Outside, Last, false, false});
      }
    }
  }

  void markEntry() {
    constexpr unsigned ArgumentRegisters = 6;
    unsigned Widths = 0, Count = 0;
    for (const Argument &A : F.args())
      if (A.getType()->isIntOrPtrTy() && !A.hasByValAttr() &&
          Count < ArgumentRegisters)
        Widths |= (A.getType()->isPointerTy() || A.getType()->isIntegerTy(64))
                  << Count++;
    IRBuilder<> B(&F.getEntryBlock().front());
    B.SetCurrentDebugLocation({});
    insertAssembly(B, ".byte 15, 31, " + Twine(unsigned(marker::Entry)) + ", " +
                          Twine(Widths | 1 << Count));
  }

  Function &F;
  FunctionAnalysisManager &Analyses;
  ModuleFacts &Facts;
  CycleInfo Cycles;
  const uint32_t Outside; ///< The number of the code outside of all loops.
  uint32_t Last;
  DenseMap<const Cycle *, uint32_t> Numbers;
  std::vector<CountedLoop> Loops;
  SetVector<BasicBlock *> Exits;
};

/// Loads the runtime as a shared library if another command than transver-cc
/// links the program. The runtime's object file displaces this section group.
constexpr const char *RuntimeLoader = R"(
  .weak __transver_tick; .hidden __transver_tick
  .weakref __transver_dlopen, dlopen; .weakref __transver_dlsym, dlsym
  .weakref __transver_is_static, _dl_non_dynamic_init
  .pushsection .text.__transver_tick, "axG", @progbits, __transver_tick, comdat
__transver_tick:
.Ltransver_forward:
  jmp *.Ltransver_target(%rip)
.Ltransver_idle:
  movl $-1, 8(%rsp); ret
.Ltransver_load:
  push %rax
  lea __transver_tick(%rip), %rax; lea .Ltransver_forward(%rip), %rcx
  cmp %rax, %rcx; jne 2f
  cmpq $0, __transver_is_static@GOTPCREL(%rip); jne 1f
  mov __transver_dlopen@GOTPCREL(%rip), %rax; test %rax, %rax; jz 1f
  lea .Ltransver_library(%rip), %rdi; mov $2, %esi; call *%rax
  test %rax, %rax; jz 1f
  mov %rax, %rdi; lea .Ltransver_symbol(%rip), %rsi
  call *__transver_dlsym@GOTPCREL(%rip)
  lea __transver_analyzer(%rip), %rdi; call *%rax
  mov %rax, .Ltransver_target(%rip); jmp 2f
1: mov $1, %eax; mov $2, %edi; lea 3f(%rip), %rsi; mov $(4f - 3f), %edx; syscall
2: pop %rax; ret
3: .ascii "transver: warning: hangs are not detected; link with transver-cc\n"
4:
  .section .init_array, "awG", @init_array, __transver_tick, comdat
  .balign 8; .quad .Ltransver_load
  .section .data.__transver_tick, "awG", @progbits, __transver_tick, comdat
  .balign 8
.Ltransver_target: .quad .Ltransver_idle
.Ltransver_symbol: .asciz "__transver_attach"
.Ltransver_library: .asciz )";

/// Returns the path of the file \p Name beside this plugin.
std::string quotedSibling(StringRef Name) {
  Dl_info Self;
  SmallString<128> Path;
  if (dladdr(reinterpret_cast<void *>(&quotedSibling), &Self) &&
      sys::fs::real_path(Self.dli_fname, Path))
    Path = Self.dli_fname;
  return quoteForAssembly((sys::path::parent_path(Path) + "/" + Name).str());
}

void addSupportCode(Module &M) {
  // Link-time optimization concatenates the assembly of all modules.
  std::string Text = R"(.att_syntax
.ifndef __transver_analyzer
  .weak __transver_analyzer; .hidden __transver_analyzer
  .pushsection .rodata.__transver_analyzer, "aG", @progbits, __transver_analyzer, comdat
__transver_analyzer: .asciz )" +
                     quotedSibling("transver-hang-analyzer") +
                     "\n.popsection\n";
  if (M.getDataLayout().getPointerSize() == 8)
    Text += RuntimeLoader + quotedSibling("libtransver_hangs.so") +
            "\n.popsection\n";
  else
    Text += ".hidden __transver_tick\n";
  M.appendModuleInlineAsm(Text + ".endif");
}

struct RecordLoops : PassInfoMixin<RecordLoops> {
  std::shared_ptr<ModuleFacts> Facts;
  PreservedAnalyses run(Module &M, ModuleAnalysisManager &) {
    Facts->Source.record(M);
    return PreservedAnalyses::all();
  }
};

struct CountLoops : PassInfoMixin<CountLoops> {
  std::shared_ptr<ModuleFacts> Facts;
  PreservedAnalyses run(Module &M, ModuleAnalysisManager &Analyses) {
    if (StringRef(M.getModuleInlineAsm()).contains("__transver_analyzer"))
      return PreservedAnalyses::all();
    auto &Inner =
        Analyses.getResult<FunctionAnalysisManagerModuleProxy>(M).getManager();
    // Not every sanitizer invalidates what it has changed.
    Inner.clear();
    Facts->Sleepers = findSleepers(M);
    for (Function &F : M)
      if (!F.isDeclaration() && !F.hasFnAttribute(Attribute::Naked) &&
          !F.hasFnAttribute(Attribute::DisableSanitizerInstrumentation)) {
        FunctionInstrumenter(F, Inner, *Facts).run();
        Facts->Instrumented.insert(&F);
        Inner.clear(F, F.getName());
      }
    for (LoadInst *Load : Facts->Polls)
      if (Load->isSimple())
        markLoad(*Load, Load->getPointerOperand(), marker::PollPrefix);
    addSupportCode(M);
    return PreservedAnalyses::none();
  }
  static bool isRequired() { return true; }
};

void registerPass(PassBuilder &Passes) {
  // Clang registers the sanitizers after loading plugins, and before it builds
  // the pipeline.
  Passes.registerPipelineStartEPCallback(
      [&Passes](ModulePassManager &First, auto) {
        const auto Facts = std::make_shared<ModuleFacts>();
        First.addPass(RecordLoops{{}, Facts});
        Passes.registerOptimizerLastEPCallback(
            [Facts](ModulePassManager &Last, auto...) {
              Last.addPass(CountLoops{{}, Facts});
            });
      });
}

} // namespace

extern "C" PassPluginLibraryInfo llvmGetPassPluginInfo() {
  return {LLVM_PLUGIN_API_VERSION, "transver-hangs", "", registerPass};
}
