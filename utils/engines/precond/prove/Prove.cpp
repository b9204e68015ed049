//===- Prove.cpp - Precondition inference for one function ----------------===//
// SPDX-License-Identifier: Apache-2.0

#include "engines/precond/prove/Prove.h"
#include "engines/precond/exec/Recursion.h"
#include "engines/precond/memory/TermPrinter.h"
#include "engines/precond/prove/Abduce.h"
#include "engines/precond/prove/Admissibility.h"
#include "engines/precond/prove/Faults.h"
#include "engines/precond/prove/Invariants.h"
#include "engines/precond/prove/SimplifyPreconditions.h"
#include "llvm/ADT/MapVector.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace transver::precond {
namespace {

/// The maximum number of passes over the trace. Each starts with the
/// preconditions of the previous one.
constexpr unsigned MaxPasses = 8;
/// The maximum number of branches in callees that preconditions may exclude in
/// order to prove one check.
constexpr unsigned MaxAvoided = 4;

class Prover {
public:
  Prover(Project &Units, const AnalysisOptions &Q, const Function &F,
         Strategy How, Deadline Until)
      : M(Units, Q, F, How, Until, ExecutionMode::Proof), Until(Until) {
    execute(M);
  }

  /// Proves the function and all callees whose recursive calls were summarized.
  void runWithRecursiveCallees();
  /// After a successful proof, searches for weaker preconditions until the
  /// deadline \p Latest. Returns true if weaker ones were found.
  bool weakenPreconditions(Deadline Latest);
  /// Repeats the last successful proof, starting from the conventions.
  /// Abduction may have chosen an inadmissible precondition although they
  /// suffice. Returns true if the proof succeeds.
  bool retryWithConventions(Deadline Latest);
  json::Object answer();
  bool isProved() const { return !Open; }
  size_t countPreconditions() const { return K ? K->Preconditions.size() : 0; }

  SymbolicExecutor M;
  /// Set if a recursive callee that was summarized as read-only turns out to
  /// modify memory. The proof attempt must then be repeated with
  /// Strategy::RecursionWrites.
  bool NeedsRecursionWrites = false;
  /// The value of Strategy::RecursionFreesArguments for that attempt.
  bool CalleeFreesArguments = false;

private:
  void run(std::vector<Precondition> Known = {});
  /// Processes the trace once, starting with the preconditions \p Known.
  void pass(std::vector<Precondition> Known);
  void check(const Step &S);
  bool avoid(const Step &S, bool AlwaysFails);
  void checkEnd(const Step &S);
  void abduceForFirstIteration(const Step &S);
  bool hasBaseCase();
  void dropRedundantBounds();
  std::vector<std::string> getNeededAssumptions() const;

  Deadline Until;
  /// Whether newly inferred preconditions keep all their premises, instead of
  /// only a few simple ones.
  bool IsExact = false;
  std::unique_ptr<ProofContext> K;
  std::optional<json::Object> Open; ///< The first unproved step, if any.
  /// The conventions that bear on the last answer, if it has inadmissible
  /// preconditions.
  std::vector<Precondition> Conventions;
  /// The conjunction of the preconditions when the first loop was entered.
  Ref PreconditionAtLoop = nullptr;
  /// For each condition, the paths on which it has been checked.
  DenseMap<Ref, std::vector<const Path *>> Checked;
};

/// Abduces a precondition for \p S in the first iteration of its loops. The
/// next pass may then find an invariant that covers the other iterations.
void Prover::abduceForFirstIteration(const Step &S) {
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
  // A cyclic index stays in bounds only if the whole ring buffer is allocated.
  for (const Step &Loop : ArrayRef<Step>(M.Done.Steps.data(), &S))
    if (Loop.K == Step::Begin && &S < &Loop + Loop.Loop->Length)
      if (const Ref Capacity = instantiateForRingIndex(*Loop.Loop, S.Condition))
        abduce(*K,
               {Step::Check, Loop.Where, Capacity, S.At, S.CheckId, S.Message});
}

/// Abduces preconditions that exclude the callee branches on which \p S fails.
/// Returns true if S then holds.
bool Prover::avoid(const Step &S, bool AlwaysFails) {
  for (unsigned Count = 0; Count < MaxAvoided; ++Count) {
    std::optional<Step> Instead = findAvoidableBranch(*K, M.Done, S);
    if (!Instead && AlwaysFails)
      Instead = findForwardedNull(S);
    if (!Instead || abduce(*K, *Instead) != Abduced::Found)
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
      K->checkSat({S.Where->Condition, negate(S.Condition)});
  if (Fails == Solver::Undecided)
    Open = makeFinding(S.At, S.CheckId,
                       "the solver cannot decide whether " + S.Message);
  else if (Fails == Solver::Sat) {
    const bool AlwaysFails = !S.IsOwn && K->alwaysFails(S);
    if (S.IsOwn || ((AlwaysFails || findOversizedConstant(*K, S) ||
                     abduce(*K, S) != Abduced::Found) &&
                    !avoid(S, AlwaysFails)))
      Open = makeFinding(S.At, S.CheckId,
                         (AlwaysFails ? "whenever this is reached, "
                                      : "possible violation: ") +
                             S.Message);
  }
  if (!Open)
    K->assume(S.Where, S.Condition);
  else if (!S.IsOwn)
    abduceForFirstIteration(S);
}

void Prover::checkEnd(const Step &S) {
  const Iteration &R = *S.Loop;
  if (!R.Back || !R.MustTerminate || isRanked(*K, R))
    return;
  const auto Suffices = [&](Ref Holds) {
    return abduce(*K, {Step::Check, R.Back, Holds, S.At, MayDiverge.str(),
                       "a loop does not terminate"}) == Abduced::Found;
  };
  const auto Rests = find_if(K->Lemmas, [&](const Lemma &L) {
    return !isTrue(L.Requires) && L.Holds->Birth >= R.Birth;
  });
  if (const Ref Requires = Rests == K->Lemmas.end() ? nullptr : Rests->Requires;
      Requires && isRanked(*K, R, Requires) && Suffices(Requires))
    return;
  if (none_of(getTerminationConditions(R), Suffices))
    Open = makeFinding(S.At, MayDiverge,
                       "possible violation: a loop does not terminate");
}

void Prover::pass(std::vector<Precondition> Known) {
  K = std::make_unique<ProofContext>(Until);
  K->IsExact = IsExact;
  K->S.assume(implies(K->Switches[0], allOf(Known)));
  K->Preconditions = std::move(Known);
  Open.reset();
  Checked.clear();
  PreconditionAtLoop = nullptr;
  const ArrayRef<Step> Steps = M.Done.Steps;
  Invariants Loops(*K, Steps);
  for (size_t I = 0; I < Steps.size() && !Open; ++I) {
    const Step &S = Steps[I];
    switch (S.K) {
    case Step::Fact:
      K->learn({S.Where, S.Condition});
      break;
    case Step::Check:
      check(S);
      break;
    case Step::Unsupported:
      if (!K->excludes({S.Where->Condition, negate(S.Condition)}))
        Open = makeFinding(S.At, "", S.Message);
      break;
    case Step::Assumption:
      if (!isTrue(S.Condition) &&
          ((isFalse(S.Condition) && !S.Where->Depth) ||
           !K->excludes({S.Where->Condition, negate(S.Condition)})))
        K->Assumed[S.Message].insert(S.Subject);
      break;
    case Step::Begin:
      if (!PreconditionAtLoop)
        PreconditionAtLoop = allOf(K->Preconditions);
      Loops.enter(I);
      break;
    case Step::End:
      checkEnd(S);
      break;
    }
  }
}

void Prover::run(std::vector<Precondition> Known) {
  if (const std::optional<Step> &Reason = M.Done.Abandoned) {
    Open = makeFinding(Reason->At, "", Reason->Message);
    return;
  }
  pass(std::move(Known));
  // Repeat the pass while it finds new preconditions after the first loop was
  // entered, because the loop invariants may depend on those preconditions.
  for (unsigned Count = 1;
       Count < MaxPasses && Open && PreconditionAtLoop &&
       PreconditionAtLoop != allOf(K->Preconditions) && !K->S.isPastDeadline();
       ++Count)
    pass(K->Preconditions);
  if (std::vector<Precondition> Fewer = K->Preconditions;
      !Open && dropOvergeneralized(Fewer, Until)) {
    std::unique_ptr<ProofContext> Proof = std::move(K);
    pass(Fewer);
    if (std::exchange(Open, std::nullopt))
      K = std::move(Proof);
  }
  if (Open && K->S.isPastDeadline())
    Open = makeFinding(nullptr, "", "out of time");
  if (isProved() && !K->Preconditions.empty() && M.Done.Returns &&
      K->excludes({M.Done.Returns->Condition}))
    Open = makeFinding(
        nullptr, "",
        "no call that satisfies the inferred preconditions returns");
}

/// If several preconditions bound the size of the same object, removes each one
/// without which the proof still succeeds. A bound that was inferred later may
/// have made an earlier one redundant.
void Prover::dropRedundantBounds() {
  const auto CapacityOf = [](const Precondition &N) {
    Ref Capacity = nullptr;
    visit(N.Holds, [&](Ref T) {
      Capacity = hasRole(T, Meaning::Capacity) ? T : Capacity;
    });
    return Capacity;
  };
  simplify(K->Preconditions, Until);
  for (const Precondition &Spare :
       std::vector<Precondition>(K->Preconditions)) {
    std::vector<Precondition> Fewer = K->Preconditions;
    erase_if(Fewer,
             [&](const Precondition &N) { return N.Holds == Spare.Holds; });
    if (!CapacityOf(Spare) || Fewer.size() == K->Preconditions.size() ||
        none_of(Fewer, [&](const Precondition &N) {
          return CapacityOf(N) == CapacityOf(Spare);
        }))
      continue;
    std::unique_ptr<ProofContext> Proof = std::move(K);
    pass(Fewer);
    if (std::exchange(Open, std::nullopt) ||
        K->Preconditions.size() > Fewer.size())
      K = std::move(Proof);
  }
}

bool Prover::weakenPreconditions(Deadline Latest) {
  // Do not weaken the preconditions if recursive calls were summarized, because
  // the existence of a base case was shown only for the current preconditions.
  if (K->Preconditions.empty() || !M.Done.RecursiveCalls.empty())
    return false;
  const std::unique_ptr<ProofContext> Rough = std::move(K);
  Until = halfWayTo(Latest);
  simplify(Rough->Preconditions, Until);
  IsExact = true;
  run();
  if (Open)
    return false;
  if (!M.Done.Iterations.empty())
    dropRedundantBounds();
  Until = Latest;
  std::optional<std::vector<Precondition>> Weaker =
      combinePreconditions(Rough->Preconditions, K->Preconditions,
                           !M.Done.Iterations.empty(), Until);
  if (Weaker)
    K->Preconditions = std::move(*Weaker);
  return bool(Weaker);
}

bool Prover::retryWithConventions(Deadline Latest) {
  if (Conventions.empty() || !M.Done.RecursiveCalls.empty())
    return false;
  Until = halfWayTo(Latest);
  IsExact = true;
  run(Conventions);
  Until = Latest;
  return isProved();
}

/// Returns true if some returning call satisfies the preconditions without
/// relying on the precondition of a recursive call.
bool Prover::hasBaseCase() {
  std::vector<Ref> None = {M.Done.Returns ? M.Done.Returns->Condition
                                          : truth(false)};
  for (const auto &[Callee, Preconditions] : M.Done.RecursiveCalls)
    None.push_back(negate(Preconditions));
  return K->checkSat(None) == Solver::Sat;
}

std::vector<std::string> Prover::getNeededAssumptions() const {
  std::vector<std::string> Texts;
  if (!Open)
    for (const auto &[Message, Subjects] : K->Assumed)
      Texts.push_back(
          json::fixUTF8("assuming that " + Message + join(Subjects, ", ")));
  return Texts;
}

void Prover::runWithRecursiveCallees() {
  std::deque<Prover> Others;
  SetVector<Prover *> Called;
  const auto Add = [&](const Prover &Caller) {
    for (const Function *F : make_first_range(Caller.M.Done.RecursiveCalls))
      if (none_of(Called, [&](Prover *P) { return &P->M.Entry == F; }))
        Called.insert(F == &M.Entry ? this
                                    : &Others.emplace_back(M.Units, M.Q, *F,
                                                           M.How, M.Until));
  };
  if (!M.Done.Abandoned)
    Add(*this);
  for (size_t I = 0; I < Called.size(); ++I)
    Add(*Called[I]);
  NeedsRecursionWrites =
      !M.How.RecursionWrites &&
      any_of(Called, [](Prover *P) { return changesMemory(P->M); });
  CalleeFreesArguments = any_of(Called, [](Prover *P) {
    return freesInput(P->M, /*OnlyArguments=*/true);
  });
  if (NeedsRecursionWrites)
    return;
  run();
  for (Prover *P : Called) {
    if (Open)
      return;
    if (P != this)
      P->run();
    const StringRef Reason = P->Open ? "is not proved"
                             : !P->hasBaseCase()
                                 ? "may have no base case"
                                 : getReasonNotToSummarize(P->M);
    // The summary does not say where the callee stores its allocations.
    if (!P->M.Blocks.empty() && changesMemory(P->M) &&
        M.Q.Checks.count(MayLeak) &&
        (CalleeFreesArguments ||
         (P != this && freesInput(M, /*OnlyArguments=*/false))))
      Open = makeFinding(nullptr, "",
                         ("the blocks that '" + P->M.Entry.getName() +
                          "' allocates may be reachable only from freed memory")
                             .str());
    if (!Reason.empty())
      Open = makeFinding(
          nullptr, "",
          ("'" + P->M.Entry.getName() + "' is recursive, and " + Reason).str());
    M.Done.Assumes.insert(P->M.Done.Assumes.begin(), P->M.Done.Assumes.end());
    if (P != this)
      for (const std::string &Text : P->getNeededAssumptions())
        M.Done.Assumes.insert(Text + " (in " + P->M.Entry.getName().str() +
                              "())");
    M.Done.GuessesCallee |= P->M.Done.GuessesCallee;
    M.Done.Unknown.insert(P->M.Done.Unknown.begin(), P->M.Done.Unknown.end());
  }
}

/// Returns the locations of the requested checks in the analyzed function. A
/// check in a callee counts for the call.
json::Array checkSites(const SymbolicExecutor &M) {
  json::Array Sites;
  DenseSet<const DILocation *> Seen;
  for (const Step &S : M.Done.Steps) {
    if (!S.At ||
        !(S.K == Step::End ? S.Loop->MustTerminate
                           : S.K == Step::Check && M.Q.Checks.count(S.CheckId)))
      continue;
    const Instruction *Own = S.At->outermost()->At;
    const DILocation *Place = Own->getDebugLoc().get();
    if (Own->getFunction() == &M.Entry && Place && Place->getLine() &&
        Seen.insert(Place).second)
      Sites.push_back(
          json::Object{{"file", json::fixUTF8(Place->getFilename())},
                       {"line", Place->getLine()},
                       {"column", Place->getColumn()}});
  }
  return Sites;
}

json::Object Prover::answer() {
  std::vector<Precondition> Own;
  if (Open)
    M.Store.AssumedDisjoint.clear();
  else
    Own = K->Preconditions;
  simplify(Own, Until);
  std::optional<Admissibility> Rules;
  // A proof that used up its time must still be classified.
  if (M.Q.Public)
    Rules.emplace(M, Own,
                  std::max(Until, std::chrono::steady_clock::now() +
                                      std::chrono::seconds(1)));
  Conventions.clear();
  json::Array Preconditions;
  for (const Precondition &N : Own) {
    json::Object Each = makeFinding(N.At, N.CheckId, N.Message);
    Each["condition"] = json::fixUTF8(
        toSource(N.Holds) + (N.If.empty() ? "" : " if " + toSource(all(N.If))) +
        printQuantifier(implies(all(N.If), N.Holds)));
    if (Rules && !Rules->admits(N)) {
      Each["inadmissible"] = true;
      Conventions = Rules->conventions();
    }
    Preconditions.push_back(std::move(Each));
  }
  MapVector<const Object *, SetVector<StringRef>> Disjointness;
  StringSet<> Names;
  for (const auto &[Written, Other] : M.Store.AssumedDisjoint)
    Disjointness[Written].insert(
        Names.insert(toSource(*Other)).first->getKey());
  StringSet<> Printed, Inadmissible;
  for (const auto &[Written, Other] : M.Store.AssumedDisjoint)
    if (Rules && !Rules->admitsDisjoint(*Written, *Other))
      Inadmissible.insert(toSource(*Written));
  for (auto &[Written, Others] : Disjointness) {
    const std::string Name = toSource(*Written);
    std::vector<std::string> Texts;
    if (Others.remove(Name))
      Texts.push_back("another " + Name + " in each iteration");
    if (!Others.empty())
      Texts.push_back(Name + " apart from " + join(Others, ", "));
    for (const std::string &Text : Texts)
      if (Printed.insert(Text).second) {
        json::Object Each =
            makeFinding(nullptr, MayAccessInvalid,
                        "a write through one pointer changes the other object");
        Each["condition"] = json::fixUTF8(Text);
        if (Inadmissible.count(Name))
          Each["inadmissible"] = true;
        Preconditions.push_back(std::move(Each));
      }
  }
  std::vector<std::string> Assumes = getNeededAssumptions();
  append_range(Assumes, M.Done.Assumes);
  json::Array Ignored;
  for (const Instruction *I : M.Done.Ignored)
    if (I->getFunction() == &M.Entry && I->getDebugLoc())
      Ignored.push_back(I->getDebugLoc().getLine());
  return json::Object{
      {"proved", isProved()},
      {"sites", checkSites(M)},
      {"preconditions", std::move(Preconditions)},
      {"open", Open ? json::Array{json::Object(*Open)} : json::Array()},
      {"assumes", json::Array(Assumes)},
      {"breaksConvention", M.Done.MayBreakConvention},
      {"guessesCallee", M.Done.GuessesCallee},
      {"unknown", json::Array(M.Done.Unknown)},
      {"ignored", std::move(Ignored)}};
}

/// Attempts to prove \p F with strategy \p How and returns the prover. Sets
/// How.RecursionWrites if necessary.
std::unique_ptr<Prover> attempt(Project &Units, const AnalysisOptions &Q,
                                const Function &F, Strategy &How,
                                Deadline Until) {
  auto P = std::make_unique<Prover>(Units, Q, F, How, Until);
  P->runWithRecursiveCallees();
  if (!P->NeedsRecursionWrites)
    return P;
  How.RecursionWrites = true;
  How.RecursionFreesArguments = P->CalleeFreesArguments;
  return attempt(Units, Q, F, How, Until);
}

} // namespace

void prove(Project &Units, const AnalysisOptions &Q, const Function &F,
           Deadline Until, function_ref<void(json::Object)> Report) {
  const Deadline Half = halfWayTo(Until);
  Strategy How;
  std::unique_ptr<Prover> First = attempt(Units, Q, F, How, Half);
  if (!First->isProved() && !First->M.Done.Abandoned &&
      (!First->M.LongLoops.empty() || !First->M.Done.RecursiveCalls.empty())) {
    How.IsThorough = true;
    if (auto Second = attempt(Units, Q, F, How, Half); Second->isProved())
      First = std::move(Second);
  }
  const bool AssumesDisjoint = !First->M.Store.AssumedDisjoint.empty();
  json::Object Answer = First->answer();
  Report(Answer);
  if (!First->isProved()) {
    Answer["suspects"] = json::Array();
    return findCandidateViolations(
        Units, Q, F, Until, [&](json::Object Candidate) {
          Answer.getArray("suspects")->push_back(std::move(Candidate));
          Report(Answer);
        });
  }
  // Retry with fewer assumptions that input objects are disjoint, so that such
  // preconditions are reported only if the proof needs them.
  for (const Disjointness Fewer :
       {Disjointness::None, Disjointness::AllButBytes}) {
    if (!AssumesDisjoint)
      break;
    How.Taken = Fewer;
    std::unique_ptr<Prover> Again = attempt(Units, Q, F, How, Until);
    if (Again->isProved() &&
        Again->countPreconditions() <= First->countPreconditions()) {
      First = std::move(Again);
      Report(First->answer());
      break;
    }
  }
  if (First->weakenPreconditions(halfWayTo(Until)))
    Report(First->answer());
  if (!First->retryWithConventions(Until))
    return;
  // Otherwise keep the earlier preconditions, which are easier to read.
  if (json::Object Retried = First->answer();
      none_of(*Retried.getArray("preconditions"), [](const json::Value &N) {
        return N.getAsObject()->get("inadmissible");
      }))
    Report(std::move(Retried));
}

} // namespace transver::precond
