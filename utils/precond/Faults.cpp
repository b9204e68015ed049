//===- Faults.cpp - What no caller is to blame for ------------------------===//

#include "Faults.h"
#include "Abduce.h"
#include "Example.h"
#include "Invariants.h"

using namespace llvm;

namespace transver::precond {
namespace {

constexpr size_t MaxSuspects = 4;
/// Of those of a callee that the solver is asked about, for one check.
constexpr unsigned MaxBranches = 16;

/// The places of At, from the function itself down to the operation.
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
  return C->Kind == Op::Flag ? !C->IsGiven
                             : C->Kind >= Op::Not && C->Size < 200 &&
                                   any_of(C->Operands, hasUnknownFlag);
}

/// Whether S may fail for a reason that is the function's own: it asks nothing of the objects
/// that callers provide.
bool mayBeOwn(const Step &S, const Trace &Whole) {
  if (S.What != Step::Check || S.Word == MayReadUninit)
    return false;
  // Behind a call that is not followed nobody knows who holds a block, or which one is freed.
  if (S.IsOwn)
    return !Whole.LeavesOutCall ||
           (S.Word != MayLeak && !hasUnknownFlag(S.Condition));
  if (!S.Where->then(S.Condition))
    return true;
  bool IsOfCaller = S.Condition->Size > 200 || S.Word == MayOverflow;
  if (!IsOfCaller)
    visit(S.Condition, [&](Ref T) {
      IsOfCaller |= T->Means && T->Means->Of &&
                    T->Means->What >= Meaning::Address &&
                    T->Means->What != Meaning::Length;
    });
  return !IsOfCaller;
}

/// Where T is a constant above 0.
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

/// Whether S rests on records or pointers that callers have at computed places. No example keeps
/// such tables in order: two of its places may be one.
bool restsOnTable(const Step &S) {
  bool Does = false;
  visit(implies(S.Where->Condition, S.Condition), [&](Ref T) {
    Does |= plays(T, Meaning::Cell) && !T->Means->Offset->isConstant() &&
            isRecord(T->Means->Of->Type);
    for (const Object *O = T->Means ? T->Means->Of : nullptr; O; O = O->Parent)
      Does |= O->Offset && !O->Offset->isConstant();
  });
  return Does;
}

/// Whether C is about a number that callers give. (No need says that a pointer be null.)
bool isOnGivenNumber(Ref C) {
  bool Is = false;
  visit(C, [&](Ref T) {
    Is |= (T->IsGiven && plays(T, Meaning::Named)) || plays(T, Meaning::Cell);
  });
  return Is;
}

/// Which check a step is, in each execution: the calls that lead there, and what it says.
using CheckName = std::pair<std::vector<const Instruction *>, std::string>;

CheckName checkName(const Step &S) {
  CheckName Name = {{}, S.Else};
  for (const Site *At = S.At; At; At = At->Caller)
    Name.first.push_back(At->At);
  return Name;
}

/// One execution of the function, and the search in it.
class Search {
public:
  Search(Project &Units, const Question &Q, const Function &F, Aim For,
         Deadline Until)
      : M(Units, Q, F, {}, halfWayTo(Until), For), K(Until) {
    execute(M);
  }
  /// Suspects: those that are known; it adds its own.
  void run(std::set<CheckName> &Suspects,
           function_ref<void(json::Object)> Found);
  bool isExact() const {
    return M.Done.Rounds.empty() && !M.Done.LeavesOutCall;
  }

private:
  Ref whenAtFault(const Step &S, bool IsKnown);

  Machine M;
  Knowledge K;
};

/// A condition under which S fails by the function's own fault; null if none is seen.
Ref Search::whenAtFault(const Step &S, bool IsKnown) {
  const bool IsGuess = M.For >= Aim::ShortRuns && !IsKnown;
  if (S.IsOwn && !IsKnown && restsOnTable(S) && !K.isDoomed(S))
    return nullptr;
  if (branchOfCallee(K, M.Done, S))
    return nullptr;
  // In its first rounds the counter of a loop is a constant, too; but callers may say how far it goes.
  const Instruction &At = *S.At->At;
  const Ref Test = S.At->On ? S.At->On->Last : truth(true);
  const bool IsCounted =
      M.Units.bodyOf(*At.getFunction()).Loops.getLoopFor(At.getParent()) &&
      Test->Kind == Op::AtMost && Test->IsGiven &&
      all_of(partsOf((*Test)[0]), [](auto &P) { return P.first->Means; });
  if (const Ref TooMuch = IsGuess && IsCounted ? nullptr : passesTooMuch(K, S))
    return TooMuch;
  // What fails in all of the first rounds need not fail in all.
  if ((IsGuess && !S.IsOwn) ||
      K.ask({S.Where->Condition, negate(S.Condition)}) != Solver::Possible)
    return nullptr;
  // How far a loop may go in what callers provide is their affair. (The check of an index
  // stands before that of its object.)
  const bool IsInOwn =
      any_of(ArrayRef<Step>(&S, &M.Done.Steps.back() + 1).take_front(3),
             [](const Step &Each) { return Each.Bound; });
  return IsKnown || S.IsOwn || (K.isDoomed(S) && !nullPassedOn(S)) ||
                 (IsInOwn && !S.Condition->IsGiven &&
                  abduce(K, S) == Abduced::Refuted)
             ? negate(S.Condition)
             : nullptr;
}

void Search::run(std::set<CheckName> &Suspects,
                 function_ref<void(json::Object)> Found) {
  const ArrayRef<Step> Steps = M.Done.Steps;
  Invariants Loops(K, Steps);
  std::set<CheckName> Told;
  std::map<const Instruction *, unsigned> ByCall;
  for (size_t I = 0;
       I < Steps.size() && Told.size() < MaxSuspects && !K.S.isLate(); ++I) {
    const Step &S = Steps[I];
    if (S.What == Step::Fact)
      K.learn({S.Where, S.Condition});
    if (S.What == Step::Begin)
      Loops.enter(I,
                  any_of(Steps.slice(I, S.Loop->Length), [&](const Step &Each) {
                    return Each.Bound && Each.Bound->Birth >= S.Loop->Birth;
                  }));
    if (S.What != Step::Check)
      continue;
    const CheckName Way = checkName(S);
    const bool IsKnown = M.For >= Aim::ShortRuns && Suspects.count(Way);
    const Ref Fails =
        (mayBeOwn(S, M.Done) || S.Bound || (IsKnown && S.IsOwn)) &&
                !Told.count(Way) && ByCall[Way.first.back()] < 2
            ? whenAtFault(S, IsKnown)
            : nullptr;
    if (json::Object Call = Fails ? exampleOf(K, M, S, Fails) : json::Object();
        !Call.empty()) {
      Told.insert(Way);
      Suspects.insert(Way);
      ++ByCall[Way.first.back()];
      json::Object Suspect = told(S.At, S.Word, S.Else);
      Suspect["example"] = std::move(Call);
      Found(std::move(Suspect));
    }
    // A run that comes further has passed it, unless no sanitizer looks.
    if (!Fails && !isFalse(S.Condition) && S.Word != MayReadUninit)
      K.assume(S.Where, S.Condition);
  }
}

} // namespace

json::Object told(const Site *At, StringRef Word, StringRef What) {
  json::Object Finding{{"check", Word.str()},
                       {"what", json::fixUTF8(What)},
                       {"at", placesOf(At)}};
  if (What == NullUse || What == NullCall)
    Finding["fault"] = "null";
  else if (What == FreedUse || What == FreedArgument || What == DoubleFree)
    Finding["fault"] = "freed";
  return Finding;
}

std::optional<Step> nullPassedOn(const Step &Check) {
  const Site *Call = Check.At ? Check.At->outermost() : nullptr;
  if (Call == Check.At || !Call->On)
    return std::nullopt;
  for (const Path *P = Check.Where; P->Depth > Call->On->Depth; P = P->Before)
    if (P->Last->Kind == Op::Zero && P->Last->IsGiven &&
        plays((*P->Last)[0], Meaning::Address))
      return Step{Step::Check, P->Before,  negate(P->Last),
                  Check.At,    Check.Word, Check.Else};
  return std::nullopt;
}

std::optional<Step> branchOfCallee(Knowledge &K, const Trace &Whole,
                                   const Step &Check) {
  const auto Call =
      Check.Into ? Whole.Loans.find(Check.At->outermost()) : Whole.Loans.end();
  if (Call == Whole.Loans.end())
    return std::nullopt;
  const Ref Fails = all({Check.Where->Condition, negate(Check.Condition)});
  DenseSet<Ref> Decisive;
  const auto Note = [&](Ref T) { Decisive.insert(T); };
  visit(Fails, Note);
  // A branch of one round decides where the next begins.
  for (const Round &R : Whole.Rounds)
    for (const Changed &C : R.Numbers)
      if (C.Next && Decisive.count(C.Head))
        visit(C.Next, Note);
  std::vector<Ref> Uses;
  for (const auto &[Of, Where] : Call->second.Uses)
    if (Of == Check.Into)
      Uses.push_back(Where->Condition);
  unsigned Asked = 0;
  for (const Path *Taken : reverse(Call->second.Branches)) {
    const Ref Other = negate(Taken->Last);
    const auto IsDecisive = [&](Ref C) { return Decisive.count(C); };
    if ((none_of(conjuncts(Taken->Last), IsDecisive) &&
         none_of(conjuncts(Other), IsDecisive)) ||
        !isOnGivenNumber(Other))
      continue;
    if (++Asked > MaxBranches)
      break;
    const Ref Before = Taken->Before->Condition;
    if (K.ask({Fails, Taken->Condition}) == Solver::Possible &&
        K.ask({Before, Other, any(Uses), negate(Fails)}) == Solver::Possible)
      return Step{Step::Check, Taken->Before, Other,
                  Check.At,    Check.Word,    Check.Else};
  }
  return std::nullopt;
}

Ref passesTooMuch(Knowledge &K, const Step &Check) {
  if (!Check.Bound || Check.Bound->Size > 200)
    return nullptr;
  const Ref When = isLargeConstant(Check.Bound);
  return K.ask({Check.Where->Condition, When}) == Solver::Possible ? When
                                                                   : nullptr;
}

void findSuspects(Project &Units, const Question &Q, const Function &F,
                  Deadline Until, function_ref<void(json::Object)> Found) {
  std::set<CheckName> Suspects;
  Search Rounds(Units, Q, F, Aim::Faults, halfWayTo(Until));
  Rounds.run(Suspects, Found);
  // A round from any state does not say how a run comes there.
  if (Rounds.isExact())
    return;
  Search(Units, Q, F, Aim::ShortRuns, halfWayTo(Until)).run(Suspects, Found);
  if (!Suspects.empty())
    Search(Units, Q, F, Aim::LongRuns, Until).run(Suspects, Found);
}

} // namespace transver::precond
