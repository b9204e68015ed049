//===- Project.cpp - The LLVM modules of a project ------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "engines/precond/ir/Project.h"
#include "llvm/ADT/PostOrderIterator.h"
#include "llvm/Bitcode/BitcodeReader.h"
#include "llvm/Config/llvm-config.h"
#include "llvm/IR/CFG.h"
#include "llvm/IR/DebugInfo.h"
#include "llvm/IR/InstIterator.h"
#include "llvm/IR/IntrinsicInst.h"
#include "llvm/IR/Operator.h"

using namespace llvm;

namespace transver::precond {

/// Returns true if \p A is a scalar that is only loaded and stored as a whole.
static bool isVariable(const AllocaInst &A) {
  const Type *Own = A.getAllocatedType();
  return !A.isArrayAllocation() && (Own->isIntegerTy() || Own->isPointerTy()) &&
         all_of(A.users(), [&](const User *U) {
           if (const auto *Load = dyn_cast<LoadInst>(U))
             return Load->getType() == Own && !Load->isVolatile();
           const auto *Store = dyn_cast<StoreInst>(U);
           return Store && Store->getValueOperand() != &A &&
                  Store->getValueOperand()->getType() == Own;
         });
}

Body::Body(const Function &F)
    : Dominators(const_cast<Function &>(F)), Loops(Dominators) {
  append_range(Order, ReversePostOrderTraversal<const Function *>(&F));
  for (const BasicBlock *B : Order)
    Places.insert({B, Places.size()});
  for (const Instruction &I : instructions(F)) {
    if (const auto *A = dyn_cast<AllocaInst>(&I); A && isVariable(*A)) {
      Variables[A] = Numbered.size();
      Numbered.push_back(A);
    }
    const auto Declare = [&](const auto &D) {
      Names[D.getVariableLocationOp(0)] = D.getVariable();
      Declared.insert(
          Declarations.emplace_back(&I, D.getVariableLocationOp(0)));
    };
#if LLVM_VERSION_MAJOR >= 19
    for (const DbgVariableRecord &D : filterDbgVars(I.getDbgRecordRange()))
      Declare(D);
#endif
    if (const auto *D = dyn_cast<DbgVariableIntrinsic>(&I))
      Declare(*D);
  }
}

bool Body::isDeclaredIn(const Value *Variable, const Loop &L) const {
  return any_of(Declared, [&](const auto &Each) {
    return Each.second == Variable && L.contains(Each.first);
  });
}

Error Project::add(MemoryBufferRef Bitcode) {
  Expected<std::unique_ptr<Module>> Unit = parseBitcodeFile(Bitcode, Context);
  if (!Unit)
    return Unit.takeError();
  for (const GlobalValue &G : (*Unit)->global_values())
    if (!G.hasLocalLinkage())
      ByName[G.getName()].push_back(&G);
  Units.push_back(std::move(*Unit));
  // Index the struct types now, so that the forked processes share the result.
  recordsOf(*Units.back());
  return Error::success();
}

const GlobalValue &Project::resolve(const GlobalValue &G) const {
  if (const auto *Alias = dyn_cast<GlobalAlias>(&G))
    return *Alias->getAliaseeObject();
  if (G.hasLocalLinkage() || (!G.isDeclaration() && !G.isWeakForLinker()))
    return G;
  const std::vector<const GlobalValue *> &All =
      ByName.find(G.getName())->second;
  const auto Rank = [&](const GlobalValue *Each) {
    return Each->isDeclaration()     ? 0
           : isLibrary(*Each)        ? 1
           : Each->isWeakForLinker() ? 2
                                     : 3;
  };
  const GlobalValue *Best =
      *std::max_element(All.begin(), All.end(),
                        [&](auto *A, auto *B) { return Rank(A) < Rank(B); });
  // If the symbol has several strong definitions, the build must contain
  // several programs. It is unknown which program this module belongs to, so
  // treat the symbol as undefined.
  if (count_if(All, [&](auto *Each) { return Rank(Each) == 3; }) > 1) {
    const auto Declaration =
        find_if(All, [&](auto *Each) { return !Rank(Each); });
    return Declaration == All.end() ? G : **Declaration;
  }
  return isa<GlobalAlias>(Best) ? resolve(*Best) : *Best;
}

const Body &Project::bodyOf(const Function &F) {
  return Bodies.try_emplace(&F, F).first->second;
}

static bool isOnlyRead(const Value &Address) {
  return all_of(Address.users(), [](const User *U) {
    if (const auto *Load = dyn_cast<LoadInst>(U))
      return !Load->isVolatile();
    return (isa<GEPOperator>(U) || isa<BitCastOperator>(U)) && isOnlyRead(*U);
  });
}

bool Project::isConstant(const GlobalVariable &V) const {
  if (!V.hasDefinitiveInitializer() || V.isConstant())
    return V.hasDefinitiveInitializer();
  if (V.hasLocalLinkage())
    return isOnlyRead(V);
  // A variable with external linkage may be written by code that is not among
  // the loaded modules, unless it belongs to the library models.
  return isLibrary(V) &&
         all_of(ByName.find(V.getName())->second,
                [](const GlobalValue *Each) { return isOnlyRead(*Each); });
}

const StringMap<CType> &Project::recordsOf(const Module &In) {
  auto [Known, IsNew] = Records.try_emplace(&In);
  if (IsNew) {
    DebugInfoFinder Finder;
    Finder.processModule(In);
    for (CType Each : Finder.types())
      if (isRecord(Each) && sizeOf(Each) && !Each->getName().empty())
        Known->second.insert(
            {(Each == plain(Each) ? "" : "typedef ") + Each->getName().str(),
             Each});
  }
  return Known->second;
}

CType Project::typeOf(const StructType &T, const Module &In) {
  // IR struct names have the form `struct.name` or `struct.name.12`.
  const StringRef Name =
      T.hasName() ? T.getName().split('.').second.split('.').first : "";
  if (const CType Tagged = recordsOf(In).lookup(Name))
    return Tagged;
  const CType Other = recordsOf(In).lookup(("typedef " + Name).str());
  return Other && plain(Other)->getName().empty() ? Other : nullptr;
}

CType Project::named(CType T, const Module &In) {
  if (isRecord(T) && nameOf(T).back() == ' ')
    for (const auto &Each : recordsOf(In))
      if (plain(Each.second) == plain(T))
        return Each.second;
  return T;
}

CType Project::completed(CType T) {
  if (!isRecord(T) || sizeOf(T))
    return T;
  CType Found = nullptr;
  for (const std::unique_ptr<Module> &Unit : Units)
    if (const CType Own = recordsOf(*Unit).lookup(plain(T)->getName())) {
      if (Found && sizeOf(Found) != sizeOf(Own))
        return T; // Conflicting definitions belong to different programs.
      Found = Own;
    }
  return Found ? Found : T;
}

SetVector<const Module *> Project::reachedBy(const Function &F) const {
  SetVector<const Module *> Reached;
  SetVector<const Constant *> Named;
  const auto Name = [&](const User &U) {
    for (const Value *Each : U.operands())
      if (const auto *G = dyn_cast_or_null<GlobalValue>(Each))
        Named.insert(&resolve(*G));
      else if (isa_and_nonnull<Constant>(Each) && !isa<ConstantData>(Each))
        Named.insert(cast<Constant>(Each));
  };
  Named.insert(&F);
  for (size_t I = 0; I < Named.size(); ++I) {
    const Constant *Next = Named[I];
    if (const auto *G = dyn_cast<GlobalValue>(Next); G && !G->isDeclaration())
      Reached.insert(G->getParent());
    Name(*Next);
    if (const auto *Code = dyn_cast<Function>(Next))
      for_each(instructions(*Code), Name);
  }
  return Reached;
}

const Function *Project::calledBy(const Instruction &I) const {
  const auto *Call = dyn_cast<CallBase>(&I);
  const Function *Named = Call ? calleeOf(*Call) : nullptr;
  return Named ? dyn_cast<Function>(&resolve(*Named)) : nullptr;
}

uint64_t Project::costOf(const Function &F) {
  if (auto [Known, IsNew] = Costs.try_emplace(&F, Endless); !IsNew)
    return Known->second;
  uint64_t Cost = 0;
  for (const Instruction &I : instructions(F)) {
    Cost += !isa<DbgInfoIntrinsic>(I);
    if (const Function *Callee = calledBy(I))
      Cost += costOf(*Callee);
  }
  return Costs[&F] = std::min(Cost, Endless);
}

bool Project::callsTransitively(const Function &From, const Function &To) {
  SetVector<const Function *> Called;
  const auto AddCallees = [&](const Function &F) {
    for (const Instruction &I : instructions(F))
      if (const Function *Callee = calledBy(I))
        Called.insert(Callee);
  };
  AddCallees(From);
  for (size_t I = 0; I < Called.size() && !Called.count(&To); ++I)
    AddCallees(*Called[I]);
  return Called.count(&To);
}

static bool convertsPointer(const User &U) {
  const auto IsConversion = [](const Value *V) {
    return isa<PtrToIntOperator>(V);
  };
  if (Operator::getOpcode(&U) == Instruction::Sub &&
      all_of(U.operand_values(), IsConversion))
    return false;
  return any_of(U.operand_values(), [&](const Value *V) {
    return IsConversion(V) || (isa<ConstantExpr, ConstantAggregate>(V) &&
                               convertsPointer(*cast<User>(V)));
  });
}

bool Project::exposesAddresses(const Function &F) {
  const auto [Known, IsNew] = Exposing.try_emplace(&F);
  if (IsNew)
    Known->second = any_of(reachedBy(F), [&](const Module *Unit) {
      return Unit != Units.back().get() &&
             (any_of(Unit->globals(), convertsPointer) ||
              any_of(*Unit, [](const Function &Each) {
                return any_of(instructions(Each), convertsPointer);
              }));
    });
  return Known->second;
}

bool Project::neverReturns(const Function &F) {
  if (F.doesNotReturn() || F.isDeclaration())
    return F.doesNotReturn();
  if (auto [Known, IsNew] = Fatal.try_emplace(&F, false); !IsNew)
    return Known->second;
  const auto Ends = [&](const Instruction &I) {
    const Function *Callee = calledBy(I);
    return Callee && neverReturns(*Callee);
  };
  SetVector<const BasicBlock *> Reached;
  Reached.insert(&F.getEntryBlock());
  // Set once a path ends in a call that never returns. An infinite loop alone
  // does not make the function noreturn.
  bool IsEnded = false;
  for (size_t I = 0; I < Reached.size(); ++I) {
    const BasicBlock *B = Reached[I];
    if (any_of(*B, Ends))
      IsEnded = true;
    else if (isa<ReturnInst>(B->getTerminator()))
      return false;
    else
      Reached.insert(succ_begin(B), succ_end(B));
  }
  return Fatal[&F] = IsEnded;
}

const Function *calleeOf(const CallBase &Call) {
  return dyn_cast<Function>(
      Call.getCalledOperand()->stripPointerCastsAndAliases());
}

} // namespace transver::precond
