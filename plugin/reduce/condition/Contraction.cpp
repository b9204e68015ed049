//===- Contraction.cpp - CPAchecker's conditions from branch to branch ----===//
//
// Between two branches control cannot but go on, so the edges there tell
// nothing about which path is taken. They are contracted: what remains are the
// states that list outcomes of a condition. The texts that were passed are kept
// (Condition::Passed), to notice a program that is another.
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

  /// The state behind the declarations and the entry of main.
  bool skipPrelude(const StringSet<> &Declared) {
    unsigned At = C.Initial;
    for (unsigned Steps = 0; Steps <= C.States.size(); ++Steps) {
      const ConditionTransition *T = onlyWay(At);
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
      if (const ConditionTransition *T = onlyWay(I)) {
        C.States[I].IsStraight = true;
        if (endOf(I) != ResidualState)
          C.Passed.insert({endOf(I), T->Text});
        continue;
      }
      std::vector<ConditionTransition> &All = C.States[I].Transitions;
      for (ConditionTransition &T : All)
        T.To = endOf(T.To);
      // What is not listed can only be the other outcome of a condition.
      if (llvm::count_if(All, isListed) != 1)
        llvm::erase_if(
            All, [](const ConditionTransition &T) { return T.IsCatchAll; });
    }
  }

private:
  static constexpr unsigned Unknown = ~0u - 1;

  static bool isListed(const ConditionTransition &T) { return T.Text != 0; }

  /// The transition by which control leaves state I, whatever happens; null if
  /// there is a choice, or what follows is covered.
  const ConditionTransition *onlyWay(unsigned I) const {
    const ConditionTransition *Only = nullptr;
    for (const ConditionTransition &T : C.States[I].Transitions) {
      if (!isListed(T))
        continue;
      if (T.Label.IsBranch || (Only && Only->Text != T.Text))
        return nullptr;
      // Of an assumption, the outcome that ends there is covered.
      if (!isCovered(T))
        Only = &T;
    }
    return Only;
  }
  bool isCovered(const ConditionTransition &T) const {
    return T.IsTrue && T.To != ResidualState && C.States[T.To].IsAccepting;
  }

  /// The first state from I on in which there is a choice.
  unsigned endOf(unsigned I) {
    SmallVector<unsigned, 16> Way;
    unsigned End = I;
    while (End != ResidualState && Ends[End] == Unknown) {
      const ConditionTransition *T =
          C.States[End].IsAccepting ? nullptr : onlyWay(End);
      if (!T) {
        Ends[End] = End;
        break;
      }
      Ends[End] = ResidualState; // of a circle without a way out
      Way.push_back(End);
      End = T->IsTrue ? T->To : ResidualState;
    }
    if (End != ResidualState)
      End = Ends[End];
    for (unsigned Passed : Way)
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
