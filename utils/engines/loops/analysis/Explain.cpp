//===- Explain.cpp - Why a loop is not proved -----------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "engines/loops/analysis/Explain.h"
#include "llvm/IR/CFG.h"

using namespace llvm;

namespace transver::loops {

namespace {

/// How much each kind of explanation resembles a real hang. rateLoops() scales it.
enum Suspicion : unsigned {
  WideOverflow = 10,
  Undecided = 15,
  HiddenChange = 25,
  BothWays = 30,
  Underflow = 35,
  NoVariable = 40,
  StuckPath = 50,
  NarrowOverflow = 60,
  ZeroStep = 70,
  Doubtful = 22,   ///< Subtracted if the iteration is unlikely to repeat.
  FixedPoint = 12, ///< Added if the iteration changes none of the variables.
  OnInput = 25 ///< Added if the iteration depends on the contents of a buffer.
};

std::string quote(const std::string &Text) { return "`" + Text + "`"; }

class Explainer {
public:
  Explainer(Slice &S, Solver &Z, ArrayRef<Ref> Remaining, LoopResult &Result)
      : S(S), Z(Z), L(*S.Main), A(*L.In), Remaining(Remaining), Result(Result) {
  }

  void run() {
    const SliceVariable *V = findCounter();
    std::vector<Ref> Unchanged;
    for (const SliceVariable *Each : L.Variables)
      Unchanged.push_back(equal(Each->Head, Each->Next));
    const auto NoOverflow = to_vector<8>(map_range(S.Overflows, negate));
    if (!V)
      return explainExit();
    const std::string Name = quote(V->Name.Text);
    const Ref Step = stepOf(S, V->Head, L),
              Stays = all({all(NoOverflow), equal(V->Head, V->Next)});
    if (const bool IsFixedPoint = isPossible({Stays, all(Unchanged)});
        IsFixedPoint || isPossible({Stays})) {
      explainStuck(*V, onPath(Step));
      // A callee that is not in the slice may well exclude this iteration.
      if (Result.Suspicion >= StuckPath &&
          (!IsFixedPoint || dependsOnCallee(onPath(Step))))
        Result.Suspicion -= Doubtful;
      Result.Suspicion += FixedPoint * IsFixedPoint;
    } else if (isPossible({negate(equal(V->Next, add(V->Head, Step)))})) {
      const bool Falls = Z.valueOf(Step) < 0;
      report(Name +
                 (V->Type.IsSigned && V->Type.Bits >= 32 ? " can overflow"
                                                         : " can wrap around") +
                 (V->Type.Bits < 32
                      ? ", since it has only " + utostr(V->Type.Bits) + " bits"
                  : Falls && !V->Type.IsSigned ? " below zero"
                                               : ""),
             V->Type.Bits < 32
                 ? NarrowOverflow
                 : (Falls && !V->Type.IsSigned ? Underflow : WideOverflow) +
                       OnInput * readsBuffer(onPath(Step)));
    } else if (isPossible({})) {
      report(Name + " can move in both directions",
             BothWays + OnInput * readsBuffer(Step));
    } else {
      explainTooLarge(Result);
    }
  }

private:
  bool isPossible(std::vector<Ref> Conditions) {
    append_range(Conditions, Remaining);
    return HasModel = Z.checkSat(Conditions) == Solver::Sat;
  }

  /// Returns the variable that the first exit depends on most directly, or null.
  const SliceVariable *findCounter() const {
    const SliceVariable *Found = nullptr;
    std::function<void(Ref, unsigned)> Search = [&](Ref T, unsigned Depth) {
      visit(S.idealize(T, L), [&](Ref Each) {
        const Slice::Origin &From = S.originOf(Each);
        if (S.isInvariant(Each, L) || (Found && !From.Variable))
          return;
        if (From.Variable && From.Variable->Of == &L) {
          if (From.Variable->Next != Each &&
              (!Found || Each->Id < Found->Head->Id))
            Found = From.Variable;
        } else if (Depth &&
                   (From.Read || (From.Variable && From.Variable->Entry))) {
          Search(From.Read ? From.Read->Address : From.Variable->Entry,
                 Depth - 1);
        }
      });
    };
    std::vector<Ref> Exits = conjuncts(L.Back);
    if (const Ref Test =
            L.L ? A.Selectors.lookup(findCondition(*L.L)) : nullptr)
      Exits.insert(Exits.begin(), Test);
    for (Ref Exit : Exits)
      for (unsigned Depth = 0; Depth < 3 && !Found; ++Depth)
        Search(Exit, Depth);
    // The slice may have summarized the exits.
    for (const Slice::Comparison &C : S.Comparisons)
      if (!Found && C.IsInside && C.Test->getFunction() == &A.F)
        Search(subtract(C.Left, C.Right), 0);
    return Found;
  }

  /// Simplifies \p T by the branches that the model takes.
  Ref onPath(Ref T) {
    return rewrite(S.idealize(T, L), [&](Ref Each) {
      return Each->Kind == Op::Choice ? (*Each)[Z.holds((*Each)[0]) ? 1 : 2]
                                      : nullptr;
    });
  }

  /// Returns true if \p T depends on data that differs in each iteration.
  bool readsBuffer(Ref T) {
    bool Reads = false;
    visit(T, [&](Ref Each) {
      const Slice::Origin &From = S.originOf(Each);
      Reads |=
          From.Read
              ? !From.Read->IsPointer && !S.isInvariant(From.Read->Address, L)
              : isa_and_nonnull<CallBase>(From.By) && !S.isInvariant(Each, L) &&
                    !From.By->getType()->isPointerTy();
    });
    return Reads;
  }

  bool dependsOnCallee(Ref T) const {
    bool Depends = false;
    visit(T, [&](Ref Each) {
      const Slice::Origin &From = S.originOf(Each);
      const Function *Callee = From.By ? S.P.targetOf(*From.By) : nullptr;
      Depends |= Callee && !From.Read && !Callee->isDeclaration();
    });
    return Depends;
  }

  /// Returns true if \p Next is not always \p Head or a constant.
  static bool isCounted(Ref Next, Ref Head) {
    return Next->Kind == Op::Choice && Next->Size < 10000
               ? isCounted((*Next)[1], Head) || isCounted((*Next)[2], Head)
               : Next != Head && !Next->isConstant();
  }

  void explainStuck(const SliceVariable &V, Ref Step) {
    const std::string Name = quote(V.Name.Text);
    if (factorOf(V.Head, Step) == -1) {
      for (const Ref Part : summandsOf(Step)) {
        const Slice::Origin &From = S.originOf(Part);
        if (const auto *By = dyn_cast_or_null<CallBase>(From.By))
          return report("it is not known how " + quote(S.P.spell(*By).Text) +
                            " changes " + Name,
                        HiddenChange);
        if (From.Read && !From.By)
          return report(Name + " follows " + quote(From.Read->Name.Text) +
                            ", which may lead back to it",
                        HiddenChange);
        if (From.Variable && From.Variable->Of != &L)
          return report("an inner loop may leave " + Name + " unchanged",
                        BothWays);
      }
      return report(Name + " may get the same value again",
                    BothWays + OnInput * (V.IsPointer && readsBuffer(V.Next)));
    }
    for (const auto &[Read, Term] : A.Values) {
      const auto *I = dyn_cast<Instruction>(Read);
      if (Step->isConstant() || !I || !S.isInside(A, *I->getParent()) ||
          isCondition(Term) || Read->getType()->isPointerTy() ||
          !S.P.isVariable(*I))
        continue;
      const auto Parts = partsOf(onPath(Term));
      if (Parts.empty() || !all_of(Parts, [&](const auto &Part) {
            return mentions(Step, Part.first);
          }))
        continue;
      const auto *Definition = dyn_cast<Instruction>(skipCopies(I));
      return report(Name + " does not advance if " +
                        quote(S.P.spell(*I).Text + " == " +
                              decimal(Z.valueOf(wrap(Term, S.typeOf(*I))))) +
                        (Definition ? (readsBuffer(Step) ? ", read at line "
                                                         : ", set at line ") +
                                          utostr(noteAt(*Definition, "").Line)
                                    : ""),
                    readsBuffer(Step)        ? ZeroStep + OnInput
                    : S.isInvariant(Step, L) ? BothWays
                                             : StuckPath);
    }
    if (!Step->isConstant())
      return report("the step of " + Name + " can be 0",
                    readsBuffer(Step) ? ZeroStep + OnInput : BothWays);
    report(Name + " does not advance on this path",
           // A flag that ends the loop is meant to stay until then.
           V.Next->Kind == Op::Choice && !isCounted(V.Next, V.Head)
               ? NoVariable
               : StuckPath + OnInput * readsBuffer(V.Next));
  }

  void explainExit() {
    if (!isPossible({}))
      return explainTooLarge(Result);
    const Value *Cause = nullptr;
    visit(L.Back, [&](Ref Each) {
      if (!S.isInvariant(Each, L) &&
          isa_and_nonnull<CallBase, LoadInst, FCmpInst>(S.originOf(Each).By))
        Cause = S.originOf(Each).By;
    });
    if (isa_and_nonnull<FCmpInst>(Cause))
      return report("floating-point numbers are not analyzed", Undecided);
    if (Cause)
      return report("its end depends on " + quote(S.P.spell(*Cause).Text) +
                        ", which is not known to make progress",
                    NoVariable);
    report(L.L && L.L->hasNoExitBlocks()
               ? "it has no exit"
               : "no variable that its exits depend on changes",
           StuckPath);
  }

  /// Returns the successor of \p B in the model, and describes the branch. Returns
  /// null if the slice does not have it.
  const BasicBlock *followBranch(const BasicBlock &B) {
    const Ref Selector = A.Selectors.lookup(&B);
    if (!Selector)
      return B.getUniqueSuccessor();
    const Instruction &Branch = *B.getTerminator();
    const Value &Condition = *Branch.getOperand(0);
    const auto Note = [&](const std::string &Outcome) {
      if (const std::string Text = S.P.spell(Condition).Text;
          isa<Instruction>(Condition) && Text != "...")
        Result.Path.push_back(
            noteAt(cast<Instruction>(Condition),
                   "assuming " + quote(Text) + " is " + Outcome));
    };
    if (isCondition(Selector)) {
      Note(Z.holds(Selector) ? "true" : "false");
      return Branch.getSuccessor(!Z.holds(Selector));
    }
    const Int N = Z.valueOf(wrap(Selector, {S.typeOf(Condition).Bits, true}));
    Note(decimal(N));
    return cast<SwitchInst>(Branch)
        .findCaseValue(
            ConstantInt::getSigned(cast<IntegerType>(Condition.getType()), N))
        ->getCaseSuccessor();
  }

  void report(std::string Reason, unsigned Score) {
    Result.Where.Text = std::move(Reason);
    Result.Suspicion = Score;
    Result.Path.clear();
    if (!HasModel)
      return;
    // A join that the slice has skipped to is reached if its guard holds.
    DenseSet<const BasicBlock *> OnPath = {L.L ? L.L->getHeader()
                                               : &A.F.getEntryBlock()};
    for (const BasicBlock *B : A.G.Order) {
      if (const Ref Guard = A.Guards.lookup(B);
          Guard && OnPath.count(A.G.dominatorOf(*B)) && Z.holds(Guard))
        OnPath.insert(B);
      if (S.isInside(A, *B) && OnPath.count(B))
        if (const BasicBlock *Next = followBranch(*B))
          OnPath.insert(Next);
    }
  }

  Slice &S;
  Solver &Z;
  const AbstractLoop &L;
  Activation &A;
  const ArrayRef<Ref> Remaining;
  LoopResult &Result;
  bool HasModel = false;
};

} // namespace

const BasicBlock *findCondition(const Loop &L) {
  const auto At = find_if(L.blocks(), [&](const BasicBlock *B) {
    return L.isLoopExiting(B) &&
           any_of(successors(B), [](const BasicBlock *To) {
             return To->getName().contains(".body");
           });
  });
  return At == L.block_end() ? nullptr : *At;
}

void explainTooLarge(LoopResult &Result) {
  if (Result.Where.Text.empty())
    std::tie(Result.Where.Text, Result.Suspicion) =
        std::pair("it is too complex for the solver", HiddenChange);
}

void explainFailure(Slice &S, Solver &Z, ArrayRef<Ref> Remaining,
                    LoopResult &Result) {
  Explainer(S, Z, Remaining, Result).run();
}

} // namespace transver::loops
