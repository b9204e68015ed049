//===- Contraction.cpp - Contraction of CPAchecker's conditions -----------===//
// SPDX-License-Identifier: Apache-2.0
//
// The edges between two branches do not distinguish paths. Contraction bypasses
// them and leaves only the states that list branch outcomes. The labels of the
// bypassed edges are kept in Condition::Passed, to detect a condition that was
// generated for another program.
//
//===----------------------------------------------------------------------===//

#include "reduce/condition/Condition.h"
#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace transver {
namespace {

class Contractor {
public:
  explicit Contractor(Condition &C) : C(C), Ends(C.States.size(), Unknown) {}

  /// Advances the initial state past the global declarations and the entry of
  /// main. Returns false if they do not match the program.
  bool skipPrelude(const StringSet<> &Declared) {
    unsigned At = C.Initial;
    for (unsigned Steps = 0; Steps <= C.States.size(); ++Steps) {
      const ConditionTransition *T = onlyTransition(At);
      if (!T || T->To == ResidualState)
        return false;
      StringRef Text = C.Texts[T->Text];
      At = T->To;
      if (Text.empty() || Text == "INIT GLOBAL VARS" ||
          Text == "Function start dummy edge") {
        if (Steps == 0)
          continue;
        C.Initial = At;
        return true;
      }
      if (!Declared.count(Text))
        return false;
    }
    return false;
  }

  void contract() {
    C.Initial = endOf(C.Initial);
    for (unsigned I = 0; I < C.States.size(); ++I) {
      if (const ConditionTransition *T = onlyTransition(I)) {
        C.States[I].IsStraight = true;
        if (endOf(I) != ResidualState)
          C.Passed.insert({endOf(I), T->Text});
        continue;
      }
      std::vector<ConditionTransition> &All = C.States[I].Transitions;
      for (ConditionTransition &T : All)
        T.To = endOf(T.To);
      // Keep CPAchecker's default transition only if the state has exactly one
      // labeled transition. The default transition then stands for the opposite
      // outcome of that branch.
      if (llvm::count_if(All, isListed) != 1)
        llvm::erase_if(
            All, [](const ConditionTransition &T) { return T.IsCatchAll; });
    }
  }

private:
  static constexpr unsigned Unknown = ~0u - 1;

  static bool isListed(const ConditionTransition &T) { return T.Text != 0; }

  /// Returns the only transition by which a path that is not yet verified can
  /// leave the automaton state \p I. Returns null if the state branches or has
  /// no such transition.
  const ConditionTransition *onlyTransition(unsigned I) const {
    const ConditionTransition *Only = nullptr;
    for (const ConditionTransition &T : C.States[I].Transitions) {
      if (!isListed(T))
        continue;
      if (T.Label.IsBranch || (Only && Only->Text != T.Text))
        return nullptr;
      // Ignore the failing outcome of an assumption: that path is already
      // verified.
      if (!isCovered(T))
        Only = &T;
    }
    return Only;
  }
  bool isCovered(const ConditionTransition &T) const {
    return T.IsTrue && T.To != ResidualState && C.States[T.To].IsAccepting;
  }

  /// Follows the non-branching transitions from the automaton state \p I, and
  /// returns the first branching or accepting state reached, or ResidualState.
  unsigned endOf(unsigned I) {
    SmallVector<unsigned, 16> Visited;
    unsigned End = I;
    while (End != ResidualState && Ends[End] == Unknown) {
      const ConditionTransition *T =
          C.States[End].IsAccepting ? nullptr : onlyTransition(End);
      if (!T) {
        Ends[End] = End;
        break;
      }
      // Store a provisional result, which becomes final if the non-branching
      // states form a cycle.
      Ends[End] = ResidualState;
      Visited.push_back(End);
      End = T->IsTrue ? T->To : ResidualState;
    }
    if (End != ResidualState)
      End = Ends[End];
    for (unsigned Passed : Visited)
      Ends[Passed] = End;
    return End;
  }

  Condition &C;
  std::vector<unsigned> Ends;
};

} // namespace

bool contract(Condition &C, const StringSet<> &Declared) {
  Contractor Work(C);
  if (!Work.skipPrelude(Declared)) {
    C.Initial = ResidualState;
    return false;
  }
  Work.contract();
  return true;
}

} // namespace transver
