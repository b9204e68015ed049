//===- Prove.cpp - What one function needs, and whether that suffices -----===//

#include "Prove.h"
#include "Abduce.h"
#include "Faults.h"
#include "Invariants.h"
#include "Phrase.h"
#include "llvm/ADT/MapVector.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace transver::needs {
namespace {

class Prover {
public:
  Prover(Project &Units, const Question &Q, const Function &F, Apart Taken,
         Deadline Until)
      : M(Units, Q, F, Taken, Until, Aim::Proof), K(Until) {
    execute(M);
    if (const std::optional<Step> &Why = M.Done.Abandoned)
      Open = told(Why->At, "", Why->Else);
    else
      run();
  }

  json::Object answer();
  bool isProved() const { return !Open; }
  size_t countNeeds() const { return K.Needs.size(); }
  bool takesApart() const { return !M.Store.TakenApart.empty(); }

private:
  void run();
  void check(const Step &S);
  void checkEnd(const Step &S);

  Machine M;
  Knowledge K;
  std::optional<json::Object> Open; ///< the first thing that is
  /// For each condition, the paths on which it has been checked.
  DenseMap<Ref, std::vector<const Path *>> Checked;
};

void Prover::check(const Step &S) {
  std::vector<const Path *> &Before = Checked[S.Condition];
  if (any_of(Before, [&](const Path *P) { return S.Where->beginsWith(P); }))
    return;
  Before.push_back(S.Where);
  const Solver::Answer Fails = K.ask({S.Where->Condition, negate(S.Condition)});
  if (Fails == Solver::NotKnown)
    Open = told(S.At, S.Word, "it is too hard to see whether " + S.Else);
  else if (Fails == Solver::Possible && !S.IsOwn && K.isDoomed(S))
    Open = told(S.At, S.Word, "if it comes there, " + S.Else);
  else if (Fails == Solver::Possible &&
           (S.IsOwn || passesTooMuch(K, S) || abduce(K, S) != Abduced::Needs))
    Open = told(S.At, S.Word, "perhaps " + S.Else);
  K.assume(S.Where, S.Condition);
}

void Prover::checkEnd(const Step &S) {
  const Round &R = *S.Loop;
  if (!R.Back || !R.HasToEnd || isRanked(K, R))
    return;
  const auto Suffices = [&](Ref Holds) {
    return abduce(K, {Step::Check, R.Back, Holds, S.At, MayNotEnd.str(),
                      "a loop does not end"}) == Abduced::Needs;
  };
  const auto Rests = find_if(K.Lemmas, [&](const Lemma &L) {
    return !isTrue(L.Requires) && L.Holds->Birth >= R.Birth;
  });
  if (const Ref Requires = Rests == K.Lemmas.end() ? nullptr : Rests->Requires;
      Requires && isRanked(K, R, Requires) && Suffices(Requires))
    return;
  if (none_of(waysToEnd(R), Suffices))
    Open = told(S.At, MayNotEnd, "perhaps a loop does not end");
}

void Prover::run() {
  const ArrayRef<Step> Steps = M.Done.Steps;
  Invariants Loops(K, Steps);
  for (size_t I = 0; I < Steps.size() && !Open; ++I) {
    const Step &S = Steps[I];
    switch (S.What) {
    case Step::Fact:
      K.learn({S.Where, S.Condition});
      break;
    case Step::Check:
      check(S);
      break;
    case Step::Doubt:
      if (!K.excludes({S.Where->Condition, negate(S.Condition)}))
        Open = told(S.At, "", S.Else);
      break;
    case Step::Begin:
      Loops.enter(I);
      break;
    case Step::End:
      checkEnd(S);
      break;
    }
  }
  if (Open && K.S.isLate())
    Open = told(nullptr, "", "out of time");
  if (isProved() && !K.Needs.empty() && M.Done.Returns &&
      K.excludes({M.Done.Returns->Condition}))
    Open = told(nullptr, "", "no call that keeps its needs returns");
}

json::Object Prover::answer() {
  if (Open) {
    K.Needs.clear();
    M.Store.TakenApart.clear();
  }
  simplify(K.Needs, M.Until);
  json::Array Needs;
  for (const Need &N : K.Needs) {
    json::Object Each = told(N.At, N.Word, N.Else);
    Each["condition"] = json::fixUTF8(
        phrase(N.Holds) + (N.If.empty() ? "" : " if " + phrase(all(N.If))) +
        forEach(N.condition()));
    Needs.push_back(std::move(Each));
  }
  MapVector<const Object *, SetVector<StringRef>> Apart;
  StringSet<> Names;
  for (const auto &[Changed, Other] : M.Store.TakenApart)
    Apart[Changed].insert(Names.insert(phrase(*Other)).first->getKey());
  StringSet<> Said;
  for (auto &[Changed, Others] : Apart) {
    const std::string Name = phrase(*Changed);
    std::vector<std::string> Texts;
    if (Others.remove(Name))
      Texts.push_back("another " + Name + " in each round");
    if (!Others.empty())
      Texts.push_back(Name + " apart from " + join(Others, ", "));
    for (const std::string &Text : Texts)
      if (Said.insert(Text).second) {
        json::Object Each = told(nullptr, MayMisuse, "one changes the other");
        Each["condition"] = json::fixUTF8(Text);
        Needs.push_back(std::move(Each));
      }
  }
  json::Array Ignored;
  for (const Instruction *I : M.Done.Ignored)
    if (I->getFunction() == &M.Entry && I->getDebugLoc())
      Ignored.push_back(I->getDebugLoc().getLine());
  return json::Object{
      {"proved", isProved()},
      {"needs", std::move(Needs)},
      {"open", Open ? json::Array{json::Object(*Open)} : json::Array()},
      {"assumes", json::Array(M.Done.Assumes)},
      {"unknown", json::Array(M.Done.Unknown)},
      {"ignored", std::move(Ignored)}};
}

} // namespace

void prove(Project &Units, const Question &Q, const Function &F, Deadline Until,
           function_ref<void(json::Object)> Tell) {
  const Deadline Now = std::chrono::steady_clock::now();
  Prover First(Units, Q, F, Apart::All, Now + (Until - Now) / 3);
  const size_t Count = First.countNeeds();
  json::Object Answer = First.answer();
  Tell(Answer);
  if (!First.isProved()) {
    Answer["suspects"] = json::Array();
    return findSuspects(Units, Q, F, Until, [&](json::Object Suspect) {
      Answer.getArray("suspects")->push_back(std::move(Suspect));
      Tell(Answer);
    });
  }
  if (!First.takesApart())
    return;
  // That objects do not overlap is asked only if it is of use.
  for (const Apart Fewer : {Apart::None, Apart::AllButBytes}) {
    Prover Again(Units, Q, F, Fewer, Until);
    if (Again.isProved() && Again.countNeeds() <= Count)
      return Tell(Again.answer());
  }
}

} // namespace transver::needs
