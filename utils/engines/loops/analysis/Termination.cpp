//===- Termination.cpp - Does this loop end, if its iterations do? --------===//
// SPDX-License-Identifier: Apache-2.0

#include "engines/loops/analysis/Termination.h"
#include "driver/support/StringUtils.h"
#include "engines/loops/analysis/Explain.h"
#include "engines/loops/analysis/Lists.h"
#include "engines/loops/analysis/Ranking.h"
#include "engines/loops/analysis/WrapAround.h"
#include "shared/ModelLimits.h"
#include "llvm/Support/FormatVariadic.h"

using namespace llvm;

namespace transver::loops {

namespace {

/// Z3's resource limits for a query, and for all queries about a slice.
constexpr unsigned MaxQueryWork = 60000, MaxSliceWork = 250000;
/// The sizes above which a slice is made sparse, gets no invariants, and is given up.
constexpr size_t MaxDenseSize = 400, MaxSizeForInvariants = 900, MaxSize = 2500;
constexpr size_t MaxCallers = 10;

/// The search for a ranking function of one slice.
class Search {
public:
  Search(Slice &S, Solver &Z, ArrayRef<Annotation> Clauses, LoopResult &Result)
      : S(S), Z(Z), L(*S.Main), Result(Result) {
    Result.Warnings.clear();
    for (const Annotation &A : Clauses) {
      if (Expected<Ref> T = evaluateAnnotation(S, A))
        (A.IsVariant ? Variants : Invariants).emplace_back(*T, &A.Clause);
      else
        warn(A.Clause, "this clause is ignored: " + toString(T.takeError()));
    }
    if (S.Within.TrustsTypes)
      List = findTraversal(S);
    Z.push();
    Z.limitTotalWork(MaxSliceWork);
    for (Ref Fact : S.facts())
      Z.assume(Fact);
    // In an infinite execution, the next iteration passes its exit tests too.
    Iterations = {L.Back};
    for (Ref Test : conjuncts(L.Back))
      if (!S.isInvariant(Test, L) && S.isOfHeader(Test, L))
        Iterations.push_back(evaluateAt(Test, L, &SliceVariable::Next));
  }
  ~Search() { Z.pop(); }
  Search(const Search &) = delete;

  bool run(bool Explains) {
    const std::vector<RankingCandidate> Candidates = guessRankingFunctions(S);
    const bool HasClauses = !Variants.empty() || !Invariants.empty();
    if (S.Within.Reach == Scope::LoopOnly)
      return rankShift() || rank(Candidates) || rankTraversal(Candidates) ||
             (!S.StreamSteps.empty() && rankWithoutStalls(Candidates));
    if (HasClauses) {
      assumeInvariants(S, Z, to_vector<4>(make_first_range(Invariants)));
      if (checkClauses())
        return true;
    }
    const bool IsStuck = isStuckAtOnce();
    const std::vector<Ref> Stuck = Remaining;
    if ((!IsStuck && rank(Candidates)) || rankTraversal(Candidates) ||
        (!IsStuck && rankWithSupport(Candidates)))
      return true;
    WasOutOfWork = Z.isOutOfWork();
    // A smaller slice has given a better explanation than one without invariants.
    if (Explains && (Result.Where.Text.empty() || IsStuck ||
                     (HasInvariants && !Z.isOutOfWork()))) {
      Z.limitTotalWork(MaxQueryWork);
      explainFailure(S, Z, IsStuck ? Stuck : Remaining, Result);
    }
    return false;
  }

  std::vector<RankingCandidate> Ranking; ///< Set if run() succeeds.
  bool IsConditional =
      false; ///< The proof assumes a shape of the program's data.
  bool WasOutOfWork = false;

private:
  void warn(LoopNote At, std::string Text) {
    At.Text = std::move(Text);
    Result.Warnings.push_back(std::move(At));
  }

  /// Warns about the clauses that are not proved. Returns true if the variants form
  /// a ranking function.
  bool checkClauses() {
    for (const auto &[Condition, Clause] : Invariants)
      if (!Z.excludes({L.Started, negate(Condition)}))
        warn(*Clause,
             Z.excludes({L.Entered, negate(evaluateAt(Condition, L,
                                                      &SliceVariable::Entry))})
                 ? "an iteration may not preserve this invariant"
                 : "this invariant may not hold when the loop is entered");
    std::vector<RankingCandidate> Stated;
    for (const auto &[Value, Clause] : Variants)
      Stated.push_back({Value, Clause->Text});
    if (Stated.empty() || rank(Stated))
      return !Stated.empty();
    warn(*Variants[0].second,
         "this variant may not decrease in every iteration");
    return false;
  }

  /// Returns true if the first iteration may change nothing, while all other loops are
  /// in their first iteration too. No invariant excludes that.
  bool isStuckAtOnce() {
    Remaining = Iterations;
    Remaining.push_back(negate(any({S.stalls(), any(S.StreamSteps)})));
    if (S.AreArraysSmall)
      Remaining.push_back(S.AreArraysSmall);
    for (const AbstractLoop &Each : S.Loops)
      for (const SliceVariable *V : Each.Variables) {
        if (V->Entry)
          Remaining.push_back(equal(V->Head, V->Entry));
        if (&Each == &L)
          Remaining.push_back(equal(V->Head, V->Next));
      }
    return Z.checkSat(Remaining) == Solver::Sat;
  }

  /// Adds invariants and then assumptions, until there is a ranking function.
  bool rankWithSupport(ArrayRef<RankingCandidate> Candidates) {
    // Mostly, it is enough that inner loops do not move a cursor back.
    if (S.size() > MaxDenseSize / 2 && S.Loops.size() > 1) {
      assumeInvariants(S, Z, {}, /*OnlyMonotone=*/true);
      if (Z.isOutOfWork())
        return false;
      Z.limitTotalWork(MaxSliceWork);
      if (rank(Candidates))
        return true;
    }
    if (S.size() > MaxSizeForInvariants)
      return false;
    assumeInvariants(S, Z, {});
    if (!(HasInvariants = !Z.isOutOfWork()))
      return false;
    Z.limitTotalWork(MaxSliceWork / 2);
    if (rank(Candidates) || rankEventually(Candidates) || rankRange())
      return true;
    if (!S.AreArraysSmall)
      return rankWithoutStalls(Candidates);
    Z.assume(S.AreArraysSmall);
    const bool IsProved =
        rank(Candidates) || (assumeInvariants(S, Z, {}), rank(Candidates)) ||
        rankEventually(Candidates) || rankWithoutStalls(Candidates);
    if (IsProved)
      Result.Assumes.push_back(assumed::SmallArrays);
    return IsProved;
  }

  bool rankEventually(ArrayRef<RankingCandidate> Candidates) {
    const Ref Eventual = all(findEventualInvariants(S, Z));
    if (Z.excludes({L.Back, negate(Eventual)}))
      return false;
    Iterations.push_back(Eventual);
    return rank(Candidates);
  }

  /// Ignores the iterations with events that are assumed to happen finitely often.
  bool rankWithoutStalls(ArrayRef<RankingCandidate> Candidates) {
    const RankingCandidate Events[] = {
        {any(S.StreamSteps), "the rest of the stream", assumed::FiniteStream,
         /*IsGhost=*/true},
        {S.stalls(), "the retries left", assumed::SystemCallsProgress,
         /*IsGhost=*/true}};
    std::vector<RankingCandidate> Chosen;
    for (const RankingCandidate &Each : Events) {
      if (isFalse(Each.Value))
        continue;
      Iterations.push_back(negate(Each.Value));
      Chosen.emplace_back(Each).Value = number(0);
      if (!rank(Candidates))
        continue;
      append_range(Chosen, Ranking);
      accept(Chosen);
      return true;
    }
    return false;
  }

  /// Handles `for (; bits & mask; bits <<= 1)`, which ends at the latest when no bit is left.
  bool rankShift() {
    for (const SliceVariable *V : L.Variables) {
      const Int Factor = factorOf(V->Head, stepOf(S, V->Head, L)) + 1;
      if (Factor < 2 || Factor % 2 ||
          !Z.excludes(
              {L.Back, any({isZero(V->Head),
                            negate(equal(V->Next, wrap(times(V->Head, Factor),
                                                       V->Type)))})}))
        continue;
      accept(RankingCandidate{V->Head,
                              utostr(V->Type.Bits) +
                                  " - the trailing zeros of " + V->Name.Text,
                              "", /*IsGhost=*/true});
      return true;
    }
    return false;
  }

  bool rank(ArrayRef<RankingCandidate> Candidates) {
    std::vector<Measure> Measures;
    for (const RankingCandidate &C : Candidates)
      Measures.push_back(
          {C.Value, evaluateAt(C.Value, L, &SliceVariable::Next)});
    Remaining = Iterations;
    const std::optional<std::vector<size_t>> Order =
        findRanking(Z, Remaining, Measures);
    if (!Order)
      return false;
    std::vector<RankingCandidate> Chosen;
    for (const size_t I : *Order)
      Chosen.push_back(Candidates[I]);
    // The greedy search may have picked components that the last one subsumes.
    if (Chosen.size() == 1 || Chosen.empty() || !rank(Chosen.back()))
      accept(Chosen);
    return true;
  }

  void accept(ArrayRef<RankingCandidate> Chosen) {
    Ranking = Chosen;
    std::vector<std::string> Texts;
    Result.Assumes.clear();
    for (const RankingCandidate &C : Chosen) {
      Texts.push_back(C.Text);
      if (!C.Assumes.empty() && !is_contained(Result.Assumes, C.Assumes))
        Result.Assumes.push_back(C.Assumes);
    }
    Result.Ranking = join(Texts, ", ");
  }

  bool rankTraversal(ArrayRef<RankingCandidate> Others) {
    if (!List.Cursor)
      return false;
    if (List.WalksTree) {
      if (!Z.excludes({all(Iterations), negate(List.WalksTree)}))
        return false;
      accept(RankingCandidate{List.Cursor->Head,
                              "the nodes after " + List.Cursor->Name.Text +
                                  " in preorder",
                              List.Assumes, /*IsGhost=*/true});
      return IsConditional = true;
    }
    Z.push();
    Z.assume(List.IsAcyclic);
    if (S.Within.Reach > Scope::LoopOnly)
      assumeInvariants(S, Z, {});
    std::vector<RankingCandidate> Candidates = {
        {List.Cursor->Head, "the nodes after " + List.Cursor->Name.Text, "",
         /*IsGhost=*/true}};
    copy_if(Others, std::back_inserter(Candidates),
            [&](const RankingCandidate &C) {
              return none_of(L.Variables, [&](const SliceVariable *V) {
                return V->IsPointer && mentions(C.Value, V->Head);
              });
            });
    const bool IsProved =
        (isTrue(List.StaysAcyclic) ||
         Z.excludes(
             {L.Back, any({negate(List.StaysAcyclic),
                           less(List.Cursor->Head, List.Cursor->Next)})})) &&
        rank(Candidates);
    Z.pop();
    if (IsProved)
      Result.Assumes.push_back(List.Assumes);
    return IsConditional = IsProved;
  }

  /// Handles `for (p = begin; p != end; p++)` if it does not access `*p`.
  bool rankRange() {
    for (const Slice::Comparison &C : S.Comparisons) {
      const Ref Distance = S.idealize(subtract(C.Right, C.Left), L);
      Spelling From = S.P.spell(*C.Test->getOperand(0)),
               To = S.P.spell(*C.Test->getOperand(1));
      if (!C.IsInside || !C.Test->isEquality() ||
          !sizeOf(pointeeOf(From.Type)) || C.Left->isConstant() ||
          C.Right->isConstant() || !S.isOfHeader(Distance, L))
        continue;
      const Ref Step = stepOf(S, Distance, L);
      if (!Step->isConstant() ||
          magnitude(Step->Constant) != sizeOf(pointeeOf(From.Type)) ||
          !Z.excludes({L.Back, isZero(Distance)}))
        continue;
      if (Step->Constant > 0)
        std::swap(From, To);
      // The assumption must not hide a bound that the code itself gets wrong.
      const Ref Length = times(Distance, Step->Constant > 0 ? -1 : 1),
                First = evaluateAt(Length, L, &SliceVariable::Entry);
      if (partsOf(withoutWraps(First)).size() < 2 ||
          constantOf(withoutWraps(First)) ||
          Z.excludes({L.Entered, atMost(number(0), First)}))
        continue;
      accept(RankingCandidate{Length, To.Text + " - " + From.operand(),
                              "`" + From.Text + "` and `" + To.Text +
                                  "` delimit an array"});
      return IsConditional = true;
    }
    return false;
  }

  Slice &S;
  Solver &Z;
  const AbstractLoop &L;
  LoopResult &Result;
  std::vector<std::pair<Ref, const LoopNote *>> Variants, Invariants;
  Traversal List;
  bool HasInvariants = false;
  /// The iterations that must make progress, and those for which rank() has failed.
  std::vector<Ref> Iterations, Remaining;
};

} // namespace

LoopProver::LoopProver(Program &P, Effects &Writes)
    : P(P), Writes(Writes), Z(MaxQueryWork) {}

bool LoopProver::attempt(Slice &S, LoopResult &Result, bool Explains) {
  if ((WasOutOfWork = S.size() > MaxSize)) {
    if (Explains)
      explainTooLarge(Result);
    return false;
  }
  Search Own(S, Z, Clauses, Result);
  const bool IsProved = Own.run(Explains);
  WasOutOfWork = Own.WasOutOfWork;
  if (!IsProved)
    return false;
  if (Auditor)
    Auditor->record(S, Own.Ranking, Result.Where);
  const auto AssumeOf = [&](const char *Claim, ArrayRef<const Cell *> Cells) {
    std::vector<std::string> Names;
    for (const Cell *C : Cells)
      if (const std::string Name = "`" + C->Name.Text + "`";
          !is_contained(Names, Name))
        Names.push_back(Name);
    if (!Names.empty())
      Result.Assumes.push_back(Claim + abbreviateList(Names));
  };
  AssumeOf("no callback, foreign code or pointer alias modifies ",
           S.TrustedCells.getArrayRef());
  AssumeOf("no call modifies the const data ", S.ConstCells.getArrayRef());

  Result.Is =
      Own.IsConditional || !S.TrustedCells.empty() || !S.ConstCells.empty()
          ? LoopResult::HoldsIf
      : Result.Assumes.empty() ? LoopResult::Proved
                               : LoopResult::ProvedIf;
  Result.Where.Text.clear();
  Result.Path.clear();
  Result.Suspicion = 0;
  return true;
}

bool LoopProver::attemptAndMinimize(const Cycle &C, Slice &S,
                                    LoopResult &Result, bool Explains) {
  if (!attempt(S, Result, Explains))
    return false;
  if (S.TrustedCells.empty() && S.ConstCells.empty())
    return true;
  Scope Within = S.Within;
  Within.TrustsTypes = false;
  if (LoopResult Better = Result;
      attempt(*slice(C, Within), Better, /*Explains=*/false) &&
      Better.Warnings.size() <= Result.Warnings.size())
    Result = std::move(Better);
  return true;
}

std::unique_ptr<Slice> LoopProver::slice(const Cycle &C, Scope Within) {
  auto S = std::make_unique<Slice>(P, Writes, C, Within);
  if (std::exchange(Within.IsSparse, true) || S->size() <= MaxDenseSize)
    return S;
  return std::make_unique<Slice>(P, Writes, C, Within);
}

bool LoopProver::canSliceFrom(const CallBase &Call, const Cycle &C) {
  const FlowGraph &G = P.graphOf(*Call.getFunction());
  return !G.Unsupported && Call.getFunction() != C.F && G.Index.count(&Call);
}

bool LoopProver::proveForEachCaller(const Cycle &C, Scope Within,
                                    LoopResult &Result) {
  const std::vector<const CallBase *> Calls = Writes.allCallsOf(*C.F);
  if (Calls.empty() || Calls.size() > MaxCallers)
    return false;
  LoopResult Joint = Result;
  std::set<std::string>
      Assumes = {formatv(assumed::LocalCallers, C.F->getName()).str()},
      Rankings;
  LoopResult::Outcome Weakest = LoopResult::ProvedIf;
  for (const CallBase *Call : Calls) {
    if (!canSliceFrom(*Call, C))
      return false;
    Within.Caller = Call;
    if (!attemptAndMinimize(C, *slice(C, Within), Joint, /*Explains=*/false))
      return false;
    Assumes.insert(Joint.Assumes.begin(), Joint.Assumes.end());
    Rankings.insert(Joint.Ranking);
    Weakest = std::min(Weakest, Joint.Is);
  }
  Rankings.erase("");
  Result = std::move(Joint);
  Result.Is = Weakest;
  Result.Ranking = join(Rankings, " or ");
  Result.Assumes.assign(Assumes.begin(), Assumes.end());
  return true;
}

std::string LoopProver::findWrapAround(const Cycle &C) {
  if (!C.L || none_of(C.L->blocks(), [](const BasicBlock *B) {
        return any_of(*B, isWideComparison);
      }))
    return "";
  Scope Within;
  if (!P.graphOf(*C.F).Unsupported)
    Within.Reach = Scope::Context;
  // Without this, a bound in memory would not count as one.
  Within.TrustsTypes = true;
  std::string Condition = excludeWrapAround(*slice(C, Within), Z, MaxSliceWork);
  if (Condition.empty() || Within.Reach == Scope::LoopOnly)
    return Condition;
  const std::vector<const CallBase *> Calls = Writes.allCallsOf(*C.F);
  return !Calls.empty() && Calls.size() <= MaxCallers &&
                 all_of(Calls,
                        [&](const CallBase *Call) {
                          Within.Caller = Call;
                          return canSliceFrom(*Call, C) &&
                                 excludeWrapAround(*slice(C, Within), Z,
                                                   MaxSliceWork)
                                     .empty();
                        })
             ? ""
             : Condition;
}

void LoopProver::prove(const Cycle &C, LoopResult &Result) {
  if (Result.Second != LoopResult::Summarized)
    search(C, Result);
  if (!Result.isRanked())
    return;
  if (std::string Condition = findWrapAround(C); !Condition.empty()) {
    Result.Is = LoopResult::HoldsIf;
    Result.Assumes.push_back(std::move(Condition));
  }
}

void LoopProver::search(const Cycle &C, LoopResult &Result) {
  Clauses = C.L ? readAnnotations(Result.Where) : std::vector<Annotation>();
  Scope Within;
  if (Clauses.empty()) {
    const std::unique_ptr<Slice> Smallest = slice(C, Within);
    if (attempt(*Smallest, Result, /*Explains=*/false))
      return;
    Within.TrustsTypes = true;
    if ((Smallest->DependsOnTypes || findTraversal(*Smallest).Cursor) &&
        attempt(*slice(C, Within), Result, /*Explains=*/false))
      return;
  }
  if (const Instruction *Jump = P.graphOf(*C.F).Unsupported) {
    Result.Where.Text = describeJump(*Jump);
    return;
  }
  Within.TrustsTypes = true;
  for (const Scope::Level Reach : {Scope::Context, Scope::Callees}) {
    Within.Reach = Reach;
    const std::unique_ptr<Slice> S = slice(C, Within);
    Within = S->Within;
    if (attemptAndMinimize(C, *S, Result, /*Explains=*/true))
      return;
    // The reason may be left from the attempt that did not enter the callees.
    if (Reach == Scope::Callees && WasOutOfWork) {
      Result.Where.Text +=
          "; with all its callees, the loop is too complex for the solver";
      Result.Suspicion /= 2;
    }
    const bool IsLast = WasOutOfWork || !S->DependsOnCallees;
    if ((Reach == Scope::Context && S->DependsOnCaller && !Within.IsSparse &&
         proveForEachCaller(C, Within, Result)) ||
        IsLast)
      return;
  }
}

} // namespace transver::loops
