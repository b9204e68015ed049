//===- Cycles.cpp - The loops and recursions of a project -----------------===//
// SPDX-License-Identifier: Apache-2.0

#include "engines/loops/analysis/Cycles.h"
#include "driver/support/StringUtils.h"
#include "llvm/ADT/SCCIterator.h"
#include "llvm/IR/CFG.h"

using namespace llvm;

namespace transver::loops {

namespace {
struct CallNode {
  const Function *F = nullptr;
  std::vector<CallNode *> Callees;
};
struct CallTraits {
  using NodeRef = CallNode *;
  using ChildIteratorType = std::vector<CallNode *>::iterator;
  static NodeRef getEntryNode(NodeRef N) { return N; }
  static auto child_begin(NodeRef N) {
    return N->Callees.begin();
  } // NOLINT(readability-identifier-naming)
  static auto child_end(NodeRef N) {
    return N->Callees.end();
  } // NOLINT(readability-identifier-naming)
};
} // namespace

constexpr size_t MaxChains = 32, MaxChainLength = 4;

CycleIndex::CycleIndex(Program &P, Effects &Writes) : P(P), Writes(Writes) {
  for (const Function *F : P.Functions)
    for (const CallBase *Call : P.graphOf(*F).Calls)
      Callees[F].set_union(Writes.targetsOf(*Call));
  for (const bool IsDirect : {true, false})
    findRecursions(IsDirect);
}

bool CycleIndex::addChains(const Function &From, const Functions &Among,
                           std::vector<const CallBase *> &Stack, Cycle &C) {
  if (P.graphOf(From).Unsupported || Stack.size() == MaxChainLength)
    return false;
  for (const CallBase *Call : P.graphOf(From).Calls) {
    const Function *Callee = P.targetOf(*Call);
    if (!Among.count(Callee))
      continue;
    Stack.push_back(Call);
    if (Callee == C.F)
      C.Chains.push_back(Stack);
    else if (!addChains(*Callee, Among, Stack, C))
      return false;
    Stack.pop_back();
  }
  return C.Chains.size() <= MaxChains;
}

void CycleIndex::findRecursions(bool IsDirect) {
  std::map<const Function *, CallNode> Nodes;
  CallNode Root;
  for (const Function *F : P.Functions) {
    CallNode &Node = *Root.Callees.emplace_back(&Nodes[F]);
    Node.F = F;
    for (const CallBase *Call : P.graphOf(*F).Calls)
      for (const Function *Callee : Writes.targetsOf(*Call))
        if (!IsDirect || Callee == P.targetOf(*Call))
          Node.Callees.push_back(&Nodes[Callee]);
  }
  for (auto It = scc_iterator<CallNode *, CallTraits>::begin(&Root);
       !It.isAtEnd(); ++It) {
    if (!It.hasCycle())
      continue;
    Functions Component;
    std::vector<std::string> Names;
    for (const CallNode *Node : reverse(*It)) {
      Component.insert(Node->F);
      Names.push_back(Node->F->getName().str() + "()");
    }
    std::optional<LoopQuestion> Found;
    for (const Function *F : Component) {
      const std::vector<const CallBase *> &Calls = P.graphOf(*F).Calls;
      const auto Call = find_if(Calls, [&](const CallBase *Each) {
        return any_of(Writes.targetsOf(*Each), [&](const Function *Callee) {
          return Component.count(Callee) &&
                 IsDirect == (Callee == P.targetOf(*Each));
        });
      });
      if (Call == Calls.end())
        continue;
      LoopQuestion Q = {{F}, {}};
      std::vector<const CallBase *> Stack;
      const bool IsSupported = IsDirect && addChains(*F, Component, Stack, Q.C);
      Q.Result.IsRecursion = true;
      Q.Result.Where = noteAt(
          **Call,
          IsSupported
              ? ""
              : abbreviateList(Names) +
                    (IsDirect ? " call each other in too many ways"
                              : " may recurse through a function pointer"));
      Q.Result.LastLine = Q.Result.Where.Line;
      if (IsSupported || !Found)
        Found = std::move(Q);
      if (IsSupported)
        break;
    }
    if (Found)
      Recursions.emplace(Found->C.F, std::move(*Found));
  }
}

static LoopResult locate(const Loop &L) {
  LoopResult R;
  const BasicBlock *First = L.getHeader();
  R.Where = noteAt(First->front(), "");
  for (const BasicBlock *B : predecessors(First)) {
    const MDNode *Id =
        L.contains(B) ? B->getTerminator()->getMetadata(LLVMContext::MD_loop)
                      : nullptr;
    if (const auto *Keyword = Id && Id->getNumOperands() > 1
                                  ? dyn_cast<DILocation>(Id->getOperand(1))
                                  : nullptr)
      R.Where = {Keyword->getFilename().str(), Keyword->getLine(),
                 Keyword->getColumn(), ""};
  }
  R.LastLine = R.Where.Line;
  for (const BasicBlock *B : L.blocks())
    if (const LoopNote End = noteAt(*B->getTerminator(), "");
        End.File == R.Where.File)
      R.LastLine = std::max(R.LastLine, End.Line);
  return R;
}

std::vector<LoopQuestion> CycleIndex::questionsOf(const Function &F) {
  std::vector<LoopQuestion> All;
  const FlowGraph &G = P.graphOf(F);
  for (const Loop *L : G.Loops.getLoopsInPreorder()) {
    All.push_back({{&F, L}, locate(*L)});
    if (G.Unsupported && (!G.HasOnlySetjmp || L->contains(G.Unsupported)))
      All.back().Result.Where.Text = describeJump(*G.Unsupported);
  }
  append_range(All, make_second_range(make_range(Recursions.equal_range(&F))));
  return All;
}

} // namespace transver::loops
