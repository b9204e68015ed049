//===- Search.cpp - Asking the loop prover for clauses --------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "passes/modular/Search.h"
#include "passes/induction/SearchTool.h"
#include "passes/modular/Printer.h"
#include "shared/sketch/ClauseProtocol.h"

using namespace clang;

namespace transver::modular {
namespace {

/// How many calls away a summary or a precondition may be.
constexpr unsigned MaxSummaryDepth = 8, MaxCallerDepth = 3;
constexpr size_t FewLoops = 4, MaxSummarizedSize = 600;

void forEachCycle(Function &F, llvm::function_ref<void(Cycle &)> Visit) {
  llvm::for_each(F.Loops, Visit);
  if (F.IsRecursive)
    Visit(F.Recursion);
}

void forEachClause(Program &P, llvm::function_ref<void(Clause &)> Visit) {
  for (Function *F : P.Functions) {
    Visit(F->SmallArrays);
    llvm::for_each(F->Requires, Visit);
    llvm::for_each(F->Ensures, Visit);
    for (Cycle &L : F->Loops)
      llvm::for_each(L.Invariants, Visit);
  }
}

bool isGiven(const Clause &C) { return C.From != Clause::Guess; }

class Planner {
public:
  explicit Planner(Program &P) : P(P) {
    for (Function *F : P.Functions)
      for (const Node &N : F->Code.Nodes)
        if (N.Is == Node::Invoke)
          Callers[F->Code.Calls[N.Index].Callee].insert(F);
  }

  /// Level 0 has measures alone, 1 adds invariants and summaries, and 2 the rest.
  Round plan(unsigned Level) {
    R = {};
    R.HasSmallArrays = Level > 1;
    Depths.clear();
    for (Function *F : P.Functions) {
      if (llvm::any_of(F->Component,
                       [](const Function *Each) { return Each->IsOpaque; }) ||
          (Level > 1 && !hasMoreToTry(*F)))
        continue;
      bool IsOpen = false;
      forEachCycle(*F, [&](Cycle &L) {
        const bool IsAnnotated = llvm::any_of(
            llvm::concat<Clause>(L.Measures, L.Invariants), isGiven);
        if (L.IsRanked || L.IsIrregular || L.IsIntended ||
            (Level ? !L.IsPromising : IsAnnotated))
          return;
        IsOpen = true;
        for (const Function *Member : F->Component)
          R.Measured.insert(L.Head ? &L : &Member->Recursion);
        if (Level)
          addInvariants(*F, &L, Level);
      });
      if (!IsOpen)
        continue;
      check(*F);
      if (Level)
        summarizeCallees(*F, MaxSummaryDepth);
      if (Level > 1) {
        constrain(*F, MaxCallerDepth);
        for (const Function *Callee : F->Callees)
          if (R.Summarized.count(Callee))
            constrain(*Callee, 1);
      }
    }
    return R;
  }

private:
  /// A recursion is ranked by all of its calls together.
  void check(const Function &F) {
    R.Checked.insert(F.Component.begin(), F.Component.end());
  }

  static bool hasMoreToTry(const Function &F) {
    return !F.IsOpen ||
           (F.Loops.size() > FewLoops && F.Loops.size() <= 2 * FewLoops) ||
           llvm::any_of(F.Code.Nodes, [&](const Node &N) {
             return N.Is == Node::Invoke
                        ? !F.Code.Calls[N.Index].Callee->IsOpen
                        : N.Is == Node::Assume &&
                              F.Code.Assumptions[N.Index].NeedsSmallArrays;
           });
  }

  /// Of a function with many loops, only those in a nest with \p Open get candidates.
  void addInvariants(const Function &F, const Cycle *Open, unsigned Level) {
    const auto Contains = [&](const Cycle *Outer, const Cycle *Inner) {
      return Outer->Head &&
             llvm::is_contained(Inner->Outer, Outer - F.Loops.data());
    };
    for (const Cycle &L : F.Loops)
      if (F.Loops.size() <= Level * FewLoops ||
          (Open && (&L == Open || Contains(&L, Open) || Contains(Open, &L))))
        R.WithInvariants.insert(&L);
  }

  void summarizeCallees(const Function &F, unsigned Depth) {
    if (Depths[&F] >= Depth)
      return;
    Depths[&F] = Depth;
    for (const Node &N : F.Code.Nodes) {
      if (N.Is != Node::Invoke)
        continue;
      const Call &Site = F.Code.Calls[N.Index];
      const auto Matters = [&](const std::optional<unsigned> &I) {
        return I && F.Code.Places[*I].IsTracked;
      };
      if (Site.Callee->IsInlined) {
        summarizeCallees(*Site.Callee, Depth);
      } else if (Matters(Site.Result) ||
                 (Site.Callee->Face.MayStop && !Site.Result) ||
                 llvm::any_of(Site.Cells, [&](const Call::Cell &C) {
                   return Matters(C.Target);
                 })) {
        if (Site.Callee->Code.Size > MaxSummarizedSize)
          continue;
        check(*Site.Callee);
        addInvariants(*Site.Callee, nullptr, 2);
        R.Summarized.insert(Site.Callee);
        summarizeCallees(*Site.Callee, Depth - 1);
      }
    }
  }

  void constrain(const Function &F, unsigned Depth) {
    if (Depth && !F.IsOpen && !F.IsInlined && R.Constrained.insert(&F).second)
      checkCallers(F, Depth);
  }

  void checkCallers(const Function &F, unsigned Depth) {
    for (const Function *Caller : Callers[&F]) {
      if (Caller->IsInlined)
        checkCallers(*Caller, Depth);
      if (Caller->IsInlined && !Caller->IsOpen)
        continue;
      check(*Caller);
      addInvariants(*Caller, nullptr, 1);
      summarizeCallees(*Caller, 2);
      constrain(*Caller, Depth - 1);
    }
  }

  Program &P;
  Round R;
  std::map<const Function *, llvm::SetVector<const Function *>> Callers;
  llvm::DenseMap<const Function *, unsigned> Depths;
};

llvm::Error ask(Program &P, const Round &R) {
  constexpr unsigned MaxSeconds = 300;
  const std::string Text = Printer(P, &R, "").print();
  SearchTool Prover;
  ClauseRequest Request{
      Prover.write("clauses.c", writePrologue(P, Text, Reader::Search) + Text),
      {}};
  forEachClause(P, [&](Clause &C) {
    if (C.From == Clause::Annotation && !C.IsChosen)
      Request.Wanted.push_back(C.Id);
  });
  Expected<std::string> Written =
      Prover.run("transver-loop-prover",
                 {"--choose", Prover.write("request", serialize(Request)),
                  Prover.answerFile()},
                 MaxSeconds);
  if (!Written)
    return Written.takeError();
  const ClauseAnswer Answer =
      deserialize<ClauseAnswer>(*Written).value_or(ClauseAnswer());
  const llvm::DenseSet<unsigned> Chosen(Answer.Chosen.begin(),
                                        Answer.Chosen.end());
  forEachClause(P, [&](Clause &C) { C.IsChosen |= Chosen.count(C.Id); });
  const std::map<unsigned, std::vector<unsigned>> Rankings(
      Answer.Rankings.begin(), Answer.Rankings.end());
  for (Function *F : P.Functions)
    forEachCycle(*F, [&](Cycle &L) {
      if (const auto Found = Rankings.find(L.Id); Found != Rankings.end())
        L.IsRanked = true, L.Ranking = Found->second;
    });
  return llvm::Error::success();
}

void keepBestGuess(Cycle &L) {
  for (unsigned I = 0; I < L.Measures.size(); ++I)
    if (isGiven(L.Measures[I]))
      L.Ranking.push_back(I);
  if (L.Ranking.empty() && !L.Measures.empty())
    L.Ranking = {0};
  for (Clause &C : L.Invariants)
    C.IsChosen |= isGiven(C);
}

} // namespace

llvm::Error chooseClauses(Program &P) {
  Planner Rounds(P);
  llvm::Error Failure = llvm::Error::success();
  for (unsigned Level = 0; !Failure && Level < 3; ++Level)
    if (const Round R = Rounds.plan(Level); !R.Checked.empty())
      Failure = ask(P, R);
  for (Function *F : P.Functions)
    forEachCycle(*F, [](Cycle &L) {
      if (!L.IsRanked)
        keepBestGuess(L);
    });
  return Failure;
}

} // namespace transver::modular
