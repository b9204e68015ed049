//===- ContractedRun.cpp - Running a contracted condition -----------------===//
// SPDX-License-Identifier: Apache-2.0
//
// A contracted condition lists only branches. The program stays synchronized
// with it as long as each branch of the program is the one that the current
// state lists. A statement between branches only has to occur among the edges
// that were contracted there.
//
// CPAchecker may omit a branch whose outcomes both lead to the same location.
// Such a branch is skipped. If it is unclear whether it was omitted, the path
// continues in two states and is covered only if it is covered in both.
//
//===----------------------------------------------------------------------===//

#include "reduce/residual/Residual.h"
#include "support/Compat.h"
#include "llvm/ADT/STLExtras.h"

namespace transver {
namespace {

using Move = Step::Move;

/// Returns true if the edge label \p Label is the comparison `Left Operator
/// Right` or, if \p Holds is false, its negation `!(...)`. Exactly one of
/// \p Left and \p Right must be null. That operand matches any text, since
/// CPAchecker renames the variables in it.
bool isComparison(llvm::StringRef Label, const std::string *Left,
                  llvm::StringRef Operator, const std::string *Right,
                  bool Holds) {
  if (!Holds) {
    if (!compat::startsWith(Label, "!(") || Label.back() != ')')
      return false;
    Label = Label.drop_front(2).drop_back();
  }
  size_t At = Left ? Label.find(Operator) : Label.rfind(Operator);
  if (At == llvm::StringRef::npos)
    return false;
  llvm::StringRef Constant =
      Left ? Label.take_front(At) : Label.drop_front(At + Operator.size());
  while (compat::startsWith(Constant, "(") && Constant.back() == ')')
    Constant = Constant.drop_front().drop_back();
  return Constant.rtrim("uUlL") == *(Left ? Left : Right);
}

/// Returns true if \p Label states that a function pointer equals the function
/// \p Name or, if \p Holds is false, that it does not.
bool isTarget(llvm::StringRef Label, llvm::StringRef Name, bool Holds) {
  std::string End = ("==(&" + Name + (Holds ? ")" : "))")).str();
  return compat::endsWith(Label, End) &&
         Holds != compat::startsWith(Label, "!(");
}

} // namespace

/// Takes the transition \p T from the automaton state \p M, and returns the id
/// of the resulting state set, or Cut if \p T leads to an accepting state.
ConditionRun::Id ConditionRun::take(const ConditionTransition &T, Member M) {
  Used.insert(&T);
  if (!T.IsTrue || T.To == ResidualState)
    return Residual;
  if (C.States[T.To].IsAccepting)
    return Cut;
  M.Count = countAfter(T, M.Count);
  M.State = T.To;
  return C.canAccept(T.To) ? intern({M}) : Residual;
}

/// Takes the branch transition of the automaton state \p M that satisfies
/// \p Is. If there is none, but a transition for the opposite outcome satisfies
/// \p Other, takes CPAchecker's default transition. Returns None if neither
/// outcome has a transition.
ConditionRun::Id ConditionRun::choose(
    const Member &M, llvm::function_ref<bool(const ConditionTransition &)> Is,
    llvm::function_ref<bool(const ConditionTransition &)> Other) {
  const ConditionTransition *CatchAll = nullptr;
  bool HasOther = false;
  for (const ConditionTransition &T : C.States[M.State].Transitions) {
    if (T.When->K == Trigger::Kind::Equal && C.Threshold != 0 &&
        M.Count == C.Threshold)
      // CPAchecker stopped exploring the path after this many branches.
      return Residual;
    if (T.IsCatchAll)
      CatchAll = &T;
    if (!T.Label.IsBranch)
      continue;
    if (Is(T))
      return take(T, M);
    HasOther |= Other(T);
  }
  if (!HasOther)
    return None;
  return CatchAll && CatchAll->IsTrue ? take(*CatchAll, M) : Residual;
}

ConditionRun::Id ConditionRun::branch(const Member &M, const Step &S) {
  auto IsOneOf = [](const CPAcheckerCFA::Ids &Ids) {
    return [&Ids](const ConditionTransition &T) {
      return llvm::is_contained(Ids, T.Text);
    };
  };
  auto IsValue = [&](const std::string *Left, const char *Operator,
                     const std::string *Right, bool Holds) {
    return [=](const ConditionTransition &T) {
      return isComparison(C.Texts[T.Text], Left, Operator, Right, Holds);
    };
  };
  if (S.M == Move::Branches)
    return choose(M, IsOneOf(*S.Outcome.Label), IsOneOf(*S.Outcome.Other));
  return choose(M, IsValue(nullptr, "==", &S.Value, S.IsEqual),
                IsValue(nullptr, "==", &S.Value, !S.IsEqual));
}

/// Advances the automaton state \p M over the step \p S for a GNU case range,
/// and appends the possible results to \p Into. CPAchecker tests a range with
/// two branches, of which the second is reached only if the first holds.
void ConditionRun::range(const Member &M, const Step &S,
                         llvm::SmallVectorImpl<Id> &Into) {
  auto Compared = [&](const Member &From, bool IsFirst, bool Holds) {
    auto Is = [&](bool Outcome) {
      return [&, Outcome](const ConditionTransition &T) {
        return IsFirst ? isComparison(C.Texts[T.Text], &S.Value, "<=", nullptr,
                                      Outcome)
                       : isComparison(C.Texts[T.Text], nullptr, "<=", &S.Last,
                                      Outcome);
      };
    };
    return choose(From, Is(Holds), Is(!Holds));
  };
  if (S.M == Move::OutOfRange)
    Into.push_back(Compared(M, true, false));
  Id Above = Compared(M, true, true);
  if (Above != None && Above != Residual && Above != Cut)
    Above = Compared(Sets[Above].front(), false, S.M == Move::InRange);
  Into.push_back(Above);
}

/// Advances the automaton state \p M over the branches with which CPAchecker
/// resolves an indirect call. \p Callee is the function that the call entered,
/// or null if the call entered no function of the translation unit.
ConditionRun::Id
ConditionRun::resolveIndirectCall(Member M, const clang::FunctionDecl *Callee) {
  M.Call = Calling::No;
  for (size_t Left = C.States.size(); Left; --Left) {
    // CPAchecker compares the pointer with one function after another.
    Id Next = None;
    for (const ConditionTransition &T : C.States[M.State].Transitions) {
      if (!T.Label.IsBranch)
        continue;
      llvm::StringRef Label = C.Texts[T.Text];
      if (Callee && isTarget(Label, Callee->getName(), true))
        return take(T, M);
      size_t At = Label.rfind("==(&");
      if (At != llvm::StringRef::npos && compat::startsWith(Label, "!("))
        Next = take(T, M);
    }
    if (Next == None)
      return Callee ? Id(Residual) : intern({M});
    if (Next == Residual || Next == Cut)
      return Next;
    M = Sets[Next].front();
  }
  return Residual;
}

void ConditionRun::move(Id From, const Step &S, const EdgeSteps &In,
                        llvm::SmallVectorImpl<Id> &Into) {
  const Member M = Sets[From].front();
  Member To = M;
  switch (S.M) {
  case Move::None:
    break;
  case Move::Passes:
    for (const ConditionTransition &T : C.States[M.State].Transitions)
      if (!T.Label.IsBranch && T.Text)
        for (const CPAcheckerCFA::EnclosingText *A = S.In; A; A = A->Outer)
          if (llvm::is_contained(A->Text, T.Text))
            return Into.push_back(take(T, M));
    for (const CPAcheckerCFA::EnclosingText *A = S.In; A; A = A->Outer)
      if (A->IsPrinted || llvm::any_of(A->Text, [&](unsigned Text) {
            return C.Passed.count({M.State, Text});
          }))
        return Into.push_back(From);
    [[fallthrough]];
  case Move::Unknown:
    Unlisted.try_emplace(M.State, &In);
    return Into.push_back(Residual);
  case Move::Branches:
  case Move::Equals:
  case Move::InRange:
  case Move::OutOfRange: {
    size_t Before = Into.size();
    if (S.M == Move::Branches || S.M == Move::Equals)
      Into.push_back(branch(M, S));
    else
      range(M, S, Into);
    bool IsLeftOut =
        S.HasNoEffect &&
        (Into.back() == None ||
         C.Passed.count({M.State, C.Texts.find("skipped unnecessary edges")}));
    for (size_t I = Before; I < Into.size(); ++I)
      if (Into[I] == None) {
        if (!IsLeftOut)
          Unlisted.try_emplace(M.State, &In);
        Into[I] = IsLeftOut ? From : Residual;
      } else if (IsLeftOut) {
        Into.push_back(From);
        break;
      }
    return;
  }
  case Move::Calls:
    To.Call = S.IsByPointer ? Calling::ByPointer : Calling::ByName;
    break;
  case Move::Enters:
    // A function entry that no call in the program precedes is a callback from
    // external code. The rest of the path then counts as unverified.
    if (M.Call == Calling::No)
      return Into.push_back(Residual);
    if (M.Call == Calling::ByPointer)
      return Into.push_back(resolveIndirectCall(M, S.Callee));
    To.Call = Calling::No;
    break;
  case Move::Returns:
    if (M.Call == Calling::ByPointer)
      return Into.push_back(resolveIndirectCall(M, nullptr));
    To.Call = Calling::No;
    break;
  }
  Into.push_back(To == M ? From : intern({To}));
}

} // namespace transver
