//===- ConditionRun.cpp - Running a condition over program steps ----------===//
// SPDX-License-Identifier: Apache-2.0

#include "reduce/residual/Residual.h"
#include "llvm/ADT/Sequence.h"
#include "llvm/ADT/SetVector.h"

namespace transver {

/// The maximum number of state sets that the subset construction may create.
static constexpr size_t MaxSets = 200000;

ConditionRun::ConditionRun(const Condition &C, ProgramSteps &Steps)
    : C(C), Steps(Steps) {
  Sets.emplace_back();
  Index[{}] = Residual;
  if (C.Initial == ResidualState)
    return;
  if (C.States[C.Initial].IsAccepting)
    Initial = Cut;
  else if (C.canAccept(C.Initial))
    Initial = intern({{C.Initial, C.reachesCatchAll(C.Initial), 0}});
}

ConditionRun::Id ConditionRun::intern(Set S) {
  llvm::sort(S);
  S.erase(std::unique(S.begin(), S.end()), S.end());
  auto Found = Index.find(S);
  if (Found != Index.end())
    return Found->second;
  if (Sets.size() >= MaxSets) {
    TooMany = true;
    return Residual;
  }
  Id New = Sets.size();
  Sets.push_back(S);
  Index[std::move(S)] = New;
  return New;
}

/// Returns the indices, in ascending order, of those transitions of the
/// automaton state \p From that may match one of the program steps in \p In.
static llvm::SmallVector<unsigned, 8> candidatesOf(const ConditionState &From,
                                                   const EdgeSteps &In) {
  if (!From.ByLine)
    return llvm::to_vector<8>(llvm::seq<unsigned>(0, From.Transitions.size()));
  const clang::SourceManager &SM =
      In.C->Function->getASTContext().getSourceManager();
  llvm::SmallSetVector<unsigned, 4> Lines;
  Lines.insert(0);
  ProgramSteps::forEachPlace(In, [&](clang::SourceLocation Loc) {
    Lines.insert(SM.getPresumedLineNumber(Loc));
  });
  llvm::SmallVector<unsigned, 8> All;
  for (unsigned Line : Lines)
    if (const auto Found = From.ByLine->find(Line); Found != From.ByLine->end())
      llvm::append_range(All, Found->second);
  llvm::sort(All);
  return All;
}

bool ConditionRun::step(const Member &M, const Step &S, const EdgeSteps &In,
                        Set &Into) {
  const ConditionState &From = C.States[M.State];
  bool Listed = false;
  for (unsigned Candidate : candidatesOf(From, In)) {
    const ConditionTransition &T = From.Transitions[Candidate];
    bool Everything = T.When->K == Trigger::Kind::True;
    if (T.When->K == Trigger::Kind::Equal) {
      // This transition compares CPAchecker's branch counter with its
      // threshold. Once the threshold is reached, CPAchecker stopped exploring,
      // so the path is not verified.
      if (S.IsOptional || C.Threshold == 0 || M.Count != C.Threshold)
        continue;
      return false;
    }
    if (T.IsCatchAll) {
      if (S.IsOptional || Listed)
        continue;
      // CPAchecker's default transition declares the edges without a transition
      // of their own as verified. A program step is known to be such an edge
      // only if the opposite outcome of its branch has a transition.
      bool Known =
          S.IsBranch && M.Matched && !From.IsInner &&
          llvm::any_of(From.Transitions, [&](const ConditionTransition &Other) {
            return ProgramSteps::isSibling(Other, S);
          });
      if (Known && T.IsTrue) {
        Used.insert(&T);
        return true;
      }
      Unlisted.try_emplace(M.State, &In);
      return false;
    }
    if (!Steps.matches(T, S, In))
      continue;
    Listed = true;
    Used.insert(&T);
    if (T.IsTrue && T.To != ResidualState) {
      if (C.States[T.To].IsAccepting)
        return true;
      if (C.canAccept(T.To))
        Into.push_back({T.To,
                        M.Matched && !Everything && C.reachesCatchAll(T.To),
                        countAfter(T, M.Count)});
    }
    if (From.UseFirst)
      return false;
  }
  if (Listed)
    return false;
  if (S.IsOptional)
    Into.push_back(M);
  else
    Unlisted.try_emplace(M.State, &In);
  return false;
}

ConditionRun::Id ConditionRun::step(Id From, const Step &S,
                                    const EdgeSteps &In) {
  Set Next;
  for (const Member &M : Sets[From])
    if (step(M, S, In, Next))
      return Cut;
  return intern(std::move(Next));
}

unsigned ConditionRun::countAfter(const ConditionTransition &T,
                                  unsigned Count) const {
  if (T.Counter == ConditionTransition::Count::Increment)
    return std::min(Count + 1, C.Threshold);
  return T.Counter == ConditionTransition::Count::Reset ? 0 : Count;
}

llvm::SmallVector<ConditionRun::Id, 2>
ConditionRun::after(Id From, const EdgeSteps &Edge) {
  llvm::SmallVector<Id, 2> Reached = {From};
  for (const Step &S : Edge.Steps)
    for (Id D : std::exchange(Reached, {}))
      if (D == Residual || D == Cut)
        Reached.push_back(D);
      else if (C.IsContracted)
        move(D, S, Edge, Reached);
      else
        Reached.push_back(step(D, S, Edge));
  return Reached;
}

std::string ConditionRun::describe(Id State) const {
  if (State == Cut)
    return "cut";
  std::string Text;
  for (const Member &M : Sets[State])
    Text += (Text.empty() ? "" : ", ") + C.States[M.State].Name +
            (M.Count ? "#" + std::to_string(M.Count) : "");
  return Text.empty() ? "residual" : Text;
}

} // namespace transver
