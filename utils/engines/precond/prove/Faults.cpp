//===- Faults.cpp - Search for bugs that no caller causes -----------------===//
// SPDX-License-Identifier: Apache-2.0

#include "engines/precond/prove/Faults.h"
#include "engines/precond/prove/Abduce.h"
#include "engines/precond/prove/Example.h"
#include "engines/precond/prove/Invariants.h"

using namespace llvm;

namespace transver::precond {
namespace {

constexpr size_t MaxCandidates = 4;
/// The maximum number of callee branches examined per check.
constexpr unsigned MaxBranches = 16;

/// Returns the call stack of \p At, outermost frame first.
json::Array placesOf(const Site *At) {
  if (!At)
    return {};
  json::Array Places = placesOf(At->Caller);
  const DISubprogram *In = At->At->getFunction()->getSubprogram();
  const DILocation *Place = At->At->getDebugLoc().get();
  if (In)
    Places.push_back(json::Object{
        {"function", In->getName()},
        {"file",
         json::fixUTF8(Place ? Place->getFilename() : In->getFilename())},
        {"line", Place && Place->getLine() ? Place->getLine() : In->getLine()},
        {"column", Place ? Place->getColumn() : 0}});
  return Places;
}

bool hasUnknownFlag(Ref C) {
  return C->Kind == Op::Flag ? !C->IsInput
                             : C->Kind >= Op::Not && C->Size < 200 &&
                                   any_of(C->Operands, hasUnknownFlag);
}

/// Returns true if a failure of \p S may be the function's own fault, i.e. it
/// does not depend on the validity of objects provided by callers.
bool mayBeOwn(const Step &S, const Trace &Whole) {
  if (S.K != Step::Check || S.CheckId == MayReadUninit)
    return false;
  // If a call was skipped instead of inlined, it is unknown which allocations
  // are still referenced and which were freed. Ignore the failures that depend
  // on this.
  if (S.IsOwn)
    return !Whole.SkipsCall ||
           (S.CheckId != MayLeak && !hasUnknownFlag(S.Condition));
  if (!S.Where->then(S.Condition))
    return true;
  bool IsOfCaller = S.Condition->Size > 200 || S.CheckId == MayOverflow;
  if (!IsOfCaller)
    visit(S.Condition, [&](Ref T) {
      IsOfCaller |= T->Means && T->Means->Of &&
                    T->Means->K >= Meaning::Address &&
                    T->Means->K != Meaning::Length;
    });
  return !IsOfCaller;
}

/// Returns the condition under which \p T, a possibly nested `?:` term,
/// evaluates to one of its positive constant alternatives.
Ref isLargeConstant(Ref T) {
  const auto Parts = partsOf(T);
  if (Parts.size() != 1 || Parts[0].first->Kind != Op::Choice || T->High <= 0)
    return truth(Parts.empty() && T->Constant > 0);
  const auto [Choice, Factor] = Parts[0];
  return choice(
      (*Choice)[0],
      isLargeConstant(add(times((*Choice)[1], Factor), constantOf(T))),
      isLargeConstant(add(times((*Choice)[2], Factor), constantOf(T))));
}

/// Returns true if the step \p S depends on struct members or pointers that are
/// read from the inputs at variable offsets. Two such offsets may coincide, so
/// the input values chosen for a test harness could contradict each other.
bool restsOnTable(const Step &S) {
  bool Does = false;
  visit(implies(S.Where->Condition, S.Condition), [&](Ref T) {
    Does |= hasRole(T, Meaning::Cell) && !T->Means->Offset->isConstant() &&
            isRecord(T->Means->Of->Type);
    for (const Object *O = T->Means ? T->Means->Of : nullptr; O; O = O->Parent)
      Does |= O->Offset && !O->Offset->isConstant();
  });
  return Does;
}

/// Returns true if \p C mentions an integer input. Addresses do not count,
/// because a precondition should not require a pointer to be null.
bool isOnGivenNumber(Ref C) {
  bool Is = false;
  visit(C, [&](Ref T) {
    Is |=
        (T->IsInput && hasRole(T, Meaning::Named)) || hasRole(T, Meaning::Cell);
  });
  return Is;
}

/// Identifies a check across executions by its call stack and message.
using CheckKey = std::pair<std::vector<const Instruction *>, std::string>;

CheckKey getCheckKey(const Step &S) {
  CheckKey Name = {{}, S.Message};
  for (const Site *At = S.At; At; At = At->Caller)
    Name.first.push_back(At->At);
  return Name;
}

/// Searches one symbolic execution of the function for candidate violations.
class Search {
public:
  Search(Project &Units, const AnalysisOptions &Q, const Function &F,
         ExecutionMode For, Deadline Until)
      : M(Units, Q, F, {}, halfWayTo(Until), For), K(Until) {
    execute(M);
  }
  /// Passes each candidate violation to \p Found and adds it to \p Candidates,
  /// which on entry holds the candidate violations of earlier searches.
  void run(std::set<CheckKey> &Candidates,
           function_ref<void(json::Object)> Found);
  bool isExact() const {
    return M.Done.Iterations.empty() && !M.Done.SkipsCall;
  }

private:
  Ref whenAtFault(const Step &S, bool IsKnown);

  SymbolicExecutor M;
  ProofContext K;
};

/// Returns a condition under which the check \p S fails because of a bug in the
/// analyzed function, and not because a caller violates a precondition. Returns
/// null if no such condition is found.
Ref Search::whenAtFault(const Step &S, bool IsKnown) {
  const bool IsGuess = M.For >= ExecutionMode::ShortRuns && !IsKnown;
  if (S.IsOwn && !IsKnown && restsOnTable(S) && !K.alwaysFails(S))
    return nullptr;
  if (findAvoidableBranch(K, M.Done, S))
    return nullptr;
  // An access whose constant size or offset exceeds the object usually
  // indicates a bug. This is not so if the constant is the counter of an
  // unrolled loop whose bound is an input, because a precondition can limit the
  // bound.
  const Instruction &At = *S.At->At;
  const Ref Test = S.At->On ? S.At->On->Last : truth(true);
  const bool IsCounted =
      M.Units.bodyOf(*At.getFunction()).Loops.getLoopFor(At.getParent()) &&
      Test->Kind == Op::AtMost && Test->IsInput &&
      all_of(partsOf((*Test)[0]), [](auto &P) { return P.first->Means; });
  if (const Ref TooMuch =
          IsGuess && IsCounted ? nullptr : findOversizedConstant(K, S))
    return TooMuch;
  // If only the first iterations of loops were executed, a check that always
  // fails in them may still pass in later iterations, so do not report it.
  if ((IsGuess && !S.IsOwn) ||
      K.checkSat({S.Where->Condition, negate(S.Condition)}) != Solver::Sat)
    return nullptr;
  // A loop that overruns an object of the caller is the caller's fault. To find
  // out whose object is accessed, look at the next steps too, because an array
  // index check precedes the bounds check of the object.
  const bool IsInOwn =
      any_of(ArrayRef<Step>(&S, &M.Done.Steps.back() + 1).take_front(3),
             [](const Step &Each) { return Each.Bound; });
  return IsKnown || S.IsOwn || (K.alwaysFails(S) && !findForwardedNull(S)) ||
                 (IsInOwn && !S.Condition->IsInput &&
                  abduce(K, S) == Abduced::Refuted)
             ? negate(S.Condition)
             : nullptr;
}

void Search::run(std::set<CheckKey> &Candidates,
                 function_ref<void(json::Object)> Found) {
  const ArrayRef<Step> Steps = M.Done.Steps;
  Invariants Loops(K, Steps);
  std::set<CheckKey> Reported;
  std::map<const Instruction *, unsigned> ByCall;
  for (size_t I = 0; I < Steps.size() && Reported.size() < MaxCandidates &&
                     !K.S.isPastDeadline();
       ++I) {
    const Step &S = Steps[I];
    if (S.K == Step::Fact)
      K.learn({S.Where, S.Condition});
    if (S.K == Step::Begin)
      Loops.enter(I,
                  any_of(Steps.slice(I, S.Loop->Length), [&](const Step &Each) {
                    return Each.Bound && Each.Bound->Birth >= S.Loop->Birth;
                  }));
    if (S.K != Step::Check)
      continue;
    const CheckKey Way = getCheckKey(S);
    const bool IsKnown =
        M.For >= ExecutionMode::ShortRuns && Candidates.count(Way);
    const Ref Fails =
        (mayBeOwn(S, M.Done) || S.Bound || (IsKnown && S.IsOwn)) &&
                !Reported.count(Way) && ByCall[Way.first.back()] < 2
            ? whenAtFault(S, IsKnown)
            : nullptr;
    if (json::Object Call =
            Fails ? buildExampleCall(K, M, S, Fails) : json::Object();
        !Call.empty()) {
      Reported.insert(Way);
      Candidates.insert(Way);
      ++ByCall[Way.first.back()];
      json::Object Candidate = makeFinding(S.At, S.CheckId, S.Message);
      Candidate["example"] = std::move(Call);
      Found(std::move(Candidate));
    }
    // Execution continues only if the check passed, except for uninitialized
    // reads, which the sanitizers do not detect.
    if (!Fails && !isFalse(S.Condition) && S.CheckId != MayReadUninit)
      K.assume(S.Where, S.Condition);
  }
}

} // namespace

json::Object makeFinding(const Site *At, StringRef CheckId,
                         StringRef Description) {
  json::Object Finding{{"check", CheckId.str()},
                       {"what", json::fixUTF8(Description)},
                       {"at", placesOf(At)}};
  if (Description == NullUse || Description == NullCall)
    Finding["fault"] = "null";
  else if (Description == FreedUse || Description == FreedArgument ||
           Description == DoubleFree)
    Finding["fault"] = "freed";
  return Finding;
}

std::optional<Step> findForwardedNull(const Step &Check) {
  const Site *Call = Check.At ? Check.At->outermost() : nullptr;
  if (Call == Check.At || !Call->On)
    return std::nullopt;
  for (const Path *P = Check.Where; P->Depth > Call->On->Depth; P = P->Before)
    if (P->Last->Kind == Op::Zero && P->Last->IsInput &&
        hasRole((*P->Last)[0], Meaning::Address))
      return Step{Step::Check, P->Before,     negate(P->Last),
                  Check.At,    Check.CheckId, Check.Message};
  return std::nullopt;
}

std::optional<Step> findAvoidableBranch(ProofContext &K, const Trace &Whole,
                                        const Step &Check) {
  const auto Call = Check.Into ? Whole.UnsizedCalls.find(Check.At->outermost())
                               : Whole.UnsizedCalls.end();
  if (Call == Whole.UnsizedCalls.end())
    return std::nullopt;
  const Ref Fails = all({Check.Where->Condition, negate(Check.Condition)});
  DenseSet<Ref> Decisive;
  const auto Note = [&](Ref T) { Decisive.insert(T); };
  visit(Fails, Note);
  // If the failure depends on a loop variable, it also depends on the terms
  // that compute that variable in the previous iteration.
  for (const Iteration &R : Whole.Iterations)
    for (const LoopVariable &C : R.Numbers)
      if (C.Next && Decisive.count(C.Head))
        visit(C.Next, Note);
  std::vector<Ref> Uses;
  for (const auto &[Of, Where] : Call->second.Uses)
    if (Of == Check.Into)
      Uses.push_back(Where->Condition);
  unsigned NumQueries = 0;
  for (const Path *Taken : reverse(Call->second.Branches)) {
    const Ref Other = negate(Taken->Last);
    const auto IsDecisive = [&](Ref C) { return Decisive.count(C); };
    if ((none_of(conjuncts(Taken->Last), IsDecisive) &&
         none_of(conjuncts(Other), IsDecisive)) ||
        !isOnGivenNumber(Other))
      continue;
    if (++NumQueries > MaxBranches)
      break;
    const Ref Before = Taken->Before->Condition;
    if (K.checkSat({Fails, Taken->Condition}) == Solver::Sat &&
        K.checkSat({Before, Other, any(Uses), negate(Fails)}) == Solver::Sat)
      return Step{Step::Check, Taken->Before, Other,
                  Check.At,    Check.CheckId, Check.Message};
  }
  return std::nullopt;
}

Ref findOversizedConstant(ProofContext &K, const Step &Check) {
  if (!Check.Bound || Check.Bound->Size > 200)
    return nullptr;
  const Ref When = isLargeConstant(Check.Bound);
  return K.checkSat({Check.Where->Condition, When}) == Solver::Sat ? When
                                                                   : nullptr;
}

void findCandidateViolations(Project &Units, const AnalysisOptions &Q,
                             const Function &F, Deadline Until,
                             function_ref<void(json::Object)> Found) {
  std::set<CheckKey> Candidates;
  Search Iterations(Units, Q, F, ExecutionMode::Faults, halfWayTo(Until));
  Iterations.run(Candidates, Found);
  // Executing one iteration from a havocked state does not show which inputs
  // reach that iteration. Unless the first search was exact, search again with
  // the first iterations of each loop unrolled.
  if (Iterations.isExact())
    return;
  Search(Units, Q, F, ExecutionMode::ShortRuns, halfWayTo(Until))
      .run(Candidates, Found);
  if (!Candidates.empty())
    Search(Units, Q, F, ExecutionMode::LongRuns, Until).run(Candidates, Found);
}

} // namespace transver::precond
