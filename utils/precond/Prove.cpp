//===- Prove.cpp - What one function needs, and whether that suffices -----===//

#include "Prove.h"
#include "Abduce.h"
#include "Descent.h"
#include "Faults.h"
#include "Invariants.h"
#include "TermPrinter.h"
#include "SimplifyPreconditions.h"
#include "llvm/ADT/MapVector.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace transver::precond {
namespace {

/// How often the steps are gone through, each time with the needs that are known by then.
constexpr unsigned MaxPasses = 8;
/// Branches of callees, for one check.
constexpr unsigned MaxAvoided = 4;

class Prover {
public:
  Prover(Project &Units, const Question &Q, const Function &F, Manner How,
         Deadline Until)
      : M(Units, Q, F, How, Until, Aim::Proof), Until(Until) {
    execute(M);
  }

  /// Proves the function, and all that it descends into.
  void runWithDescents();
  /// Looks for weaker needs of what is proved, until Latest; whether it has found some.
  bool sharpen(Deadline Latest);
  json::Object answer();
  bool isProved() const { return !Open; }
  size_t countNeeds() const { return K ? K->Needs.size() : 0; }

  Machine M;
  /// Some descent changes memory, which the manner does not allow for.
  bool IsTooHopeful = false;

private:
  void run();
  /// Goes through the steps, with the needs that are Known to begin with.
  void pass(std::vector<Need> Known);
  void check(const Step &S);
  bool avoid(const Step &S, bool IsDoomed);
  void checkEnd(const Step &S);
  void needFirstRound(const Step &S);
  bool hasBase();
  void dropSpare();

  Deadline Until;
  bool IsExact = false; ///< as in Knowledge
  std::unique_ptr<Knowledge> K;
  std::optional<json::Object> Open; ///< the first thing that is
  /// What was needed when the first loop was entered.
  Ref NeededAtLoop = nullptr;
  /// For each condition, the paths on which it has been checked.
  DenseMap<Ref, std::vector<const Path *>> Checked;
};

/// Asks for what S needs in the first rounds of its loops: the others may keep that.
void Prover::needFirstRound(const Step &S) {
  const auto First = [&](Ref T) {
    return rewrite(T, [&](Ref Each) { return K->Entries.lookup(Each); });
  };
  Step Early = S;
  Early.Where = Path::start();
  for (Ref Literal : S.Where->literals())
    if (!(Early.Where = Early.Where->then(First(Literal))))
      return;
  Early.Condition = First(S.Condition);
  if (Early.Condition != S.Condition)
    abduce(*K, Early);
  // An index that goes round a ring keeps it only if there is room for all of the ring.
  for (const Step &Loop : ArrayRef<Step>(M.Done.Steps.data(), &S))
    if (Loop.What == Step::Begin && &S < &Loop + Loop.Loop->Length)
      if (const Ref Room = aroundRing(*Loop.Loop, S.Condition))
        abduce(*K, {Step::Check, Loop.Where, Room, S.At, S.Word, S.Else});
}

/// Asks callers to keep callees from the branches on which S fails; whether that suffices.
bool Prover::avoid(const Step &S, bool IsDoomed) {
  for (unsigned Count = 0; Count < MaxAvoided; ++Count) {
    std::optional<Step> Instead = branchOfCallee(*K, M.Done, S);
    if (!Instead && IsDoomed)
      Instead = nullPassedOn(S);
    if (!Instead || abduce(*K, *Instead) != Abduced::Needs)
      return false;
    if (K->excludes({S.Where->Condition, negate(S.Condition)}))
      return true;
  }
  return false;
}

void Prover::check(const Step &S) {
  std::vector<const Path *> &Before = Checked[S.Condition];
  if (any_of(Before, [&](const Path *P) { return S.Where->beginsWith(P); }))
    return;
  Before.push_back(S.Where);
  const Solver::Answer Fails =
      K->ask({S.Where->Condition, negate(S.Condition)});
  if (Fails == Solver::NotKnown)
    Open = told(S.At, S.Word, "it is too hard to see whether " + S.Else);
  else if (Fails == Solver::Possible) {
    const bool IsDoomed = !S.IsOwn && K->isDoomed(S);
    if (S.IsOwn || ((IsDoomed || passesTooMuch(*K, S) ||
                     abduce(*K, S) != Abduced::Needs) &&
                    !avoid(S, IsDoomed)))
      Open = told(S.At, S.Word,
                  (IsDoomed ? "if it comes there, " : "perhaps ") + S.Else);
  }
  if (!Open)
    K->assume(S.Where, S.Condition);
  else if (!S.IsOwn)
    needFirstRound(S);
}

void Prover::checkEnd(const Step &S) {
  const Round &R = *S.Loop;
  if (!R.Back || !R.HasToEnd || isRanked(*K, R))
    return;
  const auto Suffices = [&](Ref Holds) {
    return abduce(*K, {Step::Check, R.Back, Holds, S.At, MayDiverge.str(),
                       "a loop does not end"}) == Abduced::Needs;
  };
  const auto Rests = find_if(K->Lemmas, [&](const Lemma &L) {
    return !isTrue(L.Requires) && L.Holds->Birth >= R.Birth;
  });
  if (const Ref Requires = Rests == K->Lemmas.end() ? nullptr : Rests->Requires;
      Requires && isRanked(*K, R, Requires) && Suffices(Requires))
    return;
  if (none_of(waysToEnd(R), Suffices))
    Open = told(S.At, MayDiverge, "perhaps a loop does not end");
}

void Prover::pass(std::vector<Need> Known) {
  K = std::make_unique<Knowledge>(Until);
  K->IsExact = IsExact;
  K->S.assume(implies(K->Switches[0], allOf(Known)));
  K->Needs = std::move(Known);
  Open.reset();
  Checked.clear();
  NeededAtLoop = nullptr;
  const ArrayRef<Step> Steps = M.Done.Steps;
  Invariants Loops(*K, Steps);
  for (size_t I = 0; I < Steps.size() && !Open; ++I) {
    const Step &S = Steps[I];
    switch (S.What) {
    case Step::Fact:
      K->learn({S.Where, S.Condition});
      break;
    case Step::Check:
      check(S);
      break;
    case Step::Doubt:
      if (!K->excludes({S.Where->Condition, negate(S.Condition)}))
        Open = told(S.At, "", S.Else);
      break;
    case Step::Begin:
      if (!NeededAtLoop)
        NeededAtLoop = allOf(K->Needs);
      Loops.enter(I);
      break;
    case Step::End:
      checkEnd(S);
      break;
    }
  }
}

void Prover::run() {
  if (const std::optional<Step> &Why = M.Done.Abandoned) {
    Open = told(Why->At, "", Why->Else);
    return;
  }
  pass({});
  // Invariants may rest on needs that only the rounds show.
  for (unsigned Count = 1; Count < MaxPasses && Open && NeededAtLoop &&
                           NeededAtLoop != allOf(K->Needs) && !K->S.isLate();
       ++Count)
    pass(K->Needs);
  if (std::vector<Need> Fewer = K->Needs; !Open && dropHasty(Fewer, Until)) {
    std::unique_ptr<Knowledge> Proof = std::move(K);
    pass(Fewer);
    if (std::exchange(Open, std::nullopt))
      K = std::move(Proof);
  }
  if (Open && K->S.isLate())
    Open = told(nullptr, "", "out of time");
  if (isProved() && !K->Needs.empty() && M.Done.Returns &&
      K->excludes({M.Done.Returns->Condition}))
    Open = told(nullptr, "", "no call that keeps its needs returns");
}

/// Leaves out each need of room that the proof can do without, if there are others for its object:
/// they may have been found later.
void Prover::dropSpare() {
  const auto RoomOf = [](const Need &N) {
    Ref Room = nullptr;
    visit(N.Holds, [&](Ref T) { Room = plays(T, Meaning::Room) ? T : Room; });
    return Room;
  };
  simplify(K->Needs, Until);
  for (const Need &Spare : std::vector<Need>(K->Needs)) {
    std::vector<Need> Fewer = K->Needs;
    erase_if(Fewer, [&](const Need &N) { return N.Holds == Spare.Holds; });
    if (!RoomOf(Spare) || Fewer.size() == K->Needs.size() ||
        none_of(Fewer,
                [&](const Need &N) { return RoomOf(N) == RoomOf(Spare); }))
      continue;
    std::unique_ptr<Knowledge> Proof = std::move(K);
    pass(Fewer);
    if (std::exchange(Open, std::nullopt) || K->Needs.size() > Fewer.size())
      K = std::move(Proof);
  }
}

bool Prover::sharpen(Deadline Latest) {
  // (That a recursion has an end was shown with the needs as they are.)
  if (K->Needs.empty() || !M.Done.Descents.empty())
    return false;
  const std::unique_ptr<Knowledge> Rough = std::move(K);
  Until = halfWayTo(Latest);
  simplify(Rough->Needs, Until);
  IsExact = true;
  run();
  if (Open)
    return false;
  if (!M.Done.Rounds.empty())
    dropSpare();
  Until = Latest;
  std::optional<std::vector<Need>> Weaker =
      between(Rough->Needs, K->Needs, !M.Done.Rounds.empty(), Until);
  if (Weaker)
    K->Needs = std::move(*Weaker);
  return bool(Weaker);
}

/// Whether a call can keep the needs without keeping those of a descent.
bool Prover::hasBase() {
  std::vector<Ref> None = {M.Done.Returns ? M.Done.Returns->Condition
                                          : truth(false)};
  for (const auto &[Callee, Needs] : M.Done.Descents)
    None.push_back(negate(Needs));
  return K->ask(None) == Solver::Possible;
}

void Prover::runWithDescents() {
  std::deque<Prover> Others;
  SetVector<Prover *> Called;
  const auto Add = [&](const Prover &Caller) {
    for (const Function *F : make_first_range(Caller.M.Done.Descents))
      if (none_of(Called, [&](Prover *P) { return &P->M.Entry == F; }))
        Called.insert(F == &M.Entry ? this
                                    : &Others.emplace_back(M.Units, M.Q, *F,
                                                           M.How, M.Until));
  };
  if (!M.Done.Abandoned)
    Add(*this);
  for (size_t I = 0; I < Called.size(); ++I)
    Add(*Called[I]);
  IsTooHopeful = !M.How.DescentsChange &&
                 any_of(Called, [](Prover *P) { return changesMemory(P->M); });
  if (IsTooHopeful)
    return;
  run();
  for (Prover *P : Called) {
    if (Open)
      return;
    if (P != this)
      P->run();
    const StringRef Why = P->Open         ? "is open"
                          : !P->hasBase() ? "may never come to an end"
                                          : whyNoDescent(P->M);
    if (!Why.empty())
      Open = told(
          nullptr, "",
          ("'" + P->M.Entry.getName() + "' is recursive, and " + Why).str());
    M.Done.Assumes.insert(P->M.Done.Assumes.begin(), P->M.Done.Assumes.end());
    M.Done.GuessesCallee |= P->M.Done.GuessesCallee;
    M.Done.Unknown.insert(P->M.Done.Unknown.begin(), P->M.Done.Unknown.end());
  }
}

json::Object Prover::answer() {
  std::vector<Need> Own;
  if (Open)
    M.Store.TakenApart.clear();
  else
    Own = K->Needs;
  simplify(Own, Until);
  json::Array Needs;
  for (const Need &N : Own) {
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
        json::Object Each = told(nullptr, MayAccessInvalid, "one changes the other");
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
      {"preconditions", std::move(Needs)},
      {"open", Open ? json::Array{json::Object(*Open)} : json::Array()},
      {"assumes", json::Array(M.Done.Assumes)},
      {"guessesCallee", M.Done.GuessesCallee},
      {"unknown", json::Array(M.Done.Unknown)},
      {"ignored", std::move(Ignored)}};
}

/// The prover that has tried F in that manner; it notes in How what descents do.
std::unique_ptr<Prover> attempt(Project &Units, const Question &Q,
                                const Function &F, Manner &How,
                                Deadline Until) {
  auto P = std::make_unique<Prover>(Units, Q, F, How, Until);
  P->runWithDescents();
  if (!P->IsTooHopeful)
    return P;
  How.DescentsChange = true;
  return attempt(Units, Q, F, How, Until);
}

} // namespace

void prove(Project &Units, const Question &Q, const Function &F, Deadline Until,
           function_ref<void(json::Object)> Tell) {
  const Deadline Half = halfWayTo(Until);
  Manner How;
  std::unique_ptr<Prover> First = attempt(Units, Q, F, How, Half);
  if (!First->isProved() && !First->M.Done.Abandoned &&
      (!First->M.LongLoops.empty() || !First->M.Done.Descents.empty())) {
    How.IsThorough = true;
    if (auto Second = attempt(Units, Q, F, How, Half); Second->isProved())
      First = std::move(Second);
  }
  const bool TakesApart = !First->M.Store.TakenApart.empty();
  json::Object Answer = First->answer();
  Tell(Answer);
  if (!First->isProved()) {
    Answer["suspects"] = json::Array();
    return findSuspects(Units, Q, F, Until, [&](json::Object Suspect) {
      Answer.getArray("suspects")->push_back(std::move(Suspect));
      Tell(Answer);
    });
  }
  // That objects do not overlap is asked only if it is of use.
  for (const Apart Fewer : {Apart::None, Apart::AllButBytes}) {
    if (!TakesApart)
      break;
    How.Taken = Fewer;
    std::unique_ptr<Prover> Again = attempt(Units, Q, F, How, Until);
    if (Again->isProved() && Again->countNeeds() <= First->countNeeds()) {
      First = std::move(Again);
      Tell(First->answer());
      break;
    }
  }
  if (First->sharpen(halfWayTo(Until)))
    Tell(First->answer());
}

} // namespace transver::precond
