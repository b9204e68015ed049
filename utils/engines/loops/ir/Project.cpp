//===- Project.cpp - The LLVM modules of a project ------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "engines/loops/ir/Project.h"
#include "llvm/ADT/SetVector.h"
#include "llvm/Bitcode/BitcodeReader.h"
#include "llvm/IR/CFG.h"
#include "llvm/IR/DebugInfo.h"
#include "llvm/IR/Operator.h"

using namespace llvm;

namespace transver::loops {

Error Project::add(MemoryBufferRef Bitcode) {
  Expected<std::unique_ptr<Module>> Unit = parseBitcodeFile(Bitcode, Context);
  if (!Unit)
    return Unit.takeError();
  for (const GlobalValue &G : (*Unit)->global_values())
    if (!G.hasLocalLinkage())
      ByName[G.getName()].push_back(&G);
  for (const Function &F : **Unit)
    if (F.hasWeakAnyLinkage())
      Replacements.getOrInsertFunction(F.getName(), F.getFunctionType());
  DebugInfoFinder Finder;
  Finder.processModule(**Unit);
  for (CType Each : Finder.types())
    if (isRecord(Each) && sizeOf(Each) && !Each->getName().empty())
      Records[Unit->get()].insert(
          {(Each == plain(Each) ? "" : "typedef ") + Each->getName().str(),
           Each});
  Units.push_back(std::move(*Unit));
  return Error::success();
}

const GlobalValue &Project::resolve(const GlobalValue &G) const {
  if (const auto *Alias = dyn_cast<GlobalAlias>(&G))
    return *Alias->getAliaseeObject();
  if (G.hasLocalLinkage() || (!G.isDeclaration() && !G.isWeakForLinker()))
    return G; // NOLINT(bugprone-return-const-ref-from-parameter)
  const std::vector<const GlobalValue *> &All =
      ByName.find(G.getName())->second;
  const auto Rank = [&](const GlobalValue *Each) {
    return Each->isDeclaration() ? 0 : Each->isWeakForLinker() ? 1 : 2;
  };
  const GlobalValue *Best =
      *std::max_element(All.begin(), All.end(),
                        [&](auto *A, auto *B) { return Rank(A) < Rank(B); });
  // If the symbol has several strong definitions, the build must contain
  // several programs. It is unknown which program this module belongs to, so
  // treat the symbol as undefined.
  if (count_if(All, [&](auto *Each) { return Rank(Each) == 2; }) > 1) {
    const auto Declaration =
        find_if(All, [&](auto *Each) { return !Rank(Each); });
    return Declaration == All.end() ? G : **Declaration;
  }
  // The program that uses a library may replace its weak functions.
  if (const Function *Unknown = Replacements.getFunction(G.getName());
      Unknown && Rank(Best) == 1 && !ByName.count("main"))
    return *Unknown;
  return isa<GlobalAlias>(Best) ? resolve(*Best) : *Best;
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
  // Code that is not among the modules may write a variable with external linkage.
  return V.hasLocalLinkage() && isOnlyRead(V);
}

CType Project::typeOf(const StructType &T, const Module &In) {
  const StringRef Name = recordName(T);
  if (const CType Tagged = Records[&In].lookup(Name))
    return Tagged;
  const CType Other = Records[&In].lookup(("typedef " + Name).str());
  return Other && plain(Other)->getName().empty() ? Other : nullptr;
}

const Function *Project::targetOf(const Value &Call) const {
  const Function *Named =
      isa<CallBase>(Call) ? calleeOf(cast<CallBase>(Call)) : nullptr;
  return !Named || Named->isIntrinsic() ? Named
                                        : dyn_cast<Function>(&resolve(*Named));
}

bool Project::neverReturns(const Function &F) {
  if (F.doesNotReturn() || F.isDeclaration())
    return F.doesNotReturn();
  if (auto [Known, IsNew] = Fatal.try_emplace(&F, false); !IsNew)
    return Known->second;
  const auto Ends = [&](const Instruction &I) {
    const Function *Callee = targetOf(I);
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

} // namespace transver::loops
