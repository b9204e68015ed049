//===- SiteKinds.cpp - Classifying sites ----------------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "weave/discharge/SiteKinds.h"
#include "output/Report.h"
#include "product/Nodes.h"
#include "support/Library.h"
#include "support/ModelCode.h"
#include "weave/discharge/InferredFacts.h"
#include "weave/discharge/StaticProof.h"
#include "weave/unit/SiteText.h"

using namespace clang;

namespace transver {

bool holdsAlways(const Site &S, const UnitWeave &Unit,
                 const KnownValues *Known) {
  if (Known && S.E->Op.Node) {
    const Stmt *Node = S.E->Op.Node;
    if (S.E->Op.K == Operation::Kind::Load)
      Node = cast<CastExpr>(Node)->getSubExpr()->IgnoreParens();
    if (Known->Unreachable.count(Node))
      return true;
  }
  if (S.Dynamic || S.Reactions.size() != 1 ||
      S.Reactions[0].Alternatives.size() != 1)
    return false;
  const Alternative &Alt = S.Reactions[0].Alternatives[0];
  if (Alt.T->Actions.empty() || Alt.T->To != Transition::Target::State ||
      Alt.T->ToState != S.Reactions[0].States[0])
    return false;
  return llvm::all_of(Alt.T->Actions, [&](const Action &Act) {
    if (Act.K != Action::Kind::Assert || !Act.Expr)
      return false;
    return (Unit.Inferred &&
            Unit.Inferred->isVacuous(*Act.Expr, Alt.Bound, S)) ||
           holdsForAll(*Act.Expr, Alt.Bound, Unit.Context,
                       Unit.Opts.ShiftIsValue, S.Before ? Known : nullptr);
  });
}

/// Returns true if \p T makes every call of the function \p Name an error.
static bool forbids(const Transition &T, StringRef Name) {
  const CPattern &P = T.When->Pattern;
  return T.To == Transition::Target::Error && T.Actions.empty() &&
         P.K == CPattern::Kind::Expression && calleeName(P.Expr.get()) == Name;
}

bool forbidsCallsOf(ArrayRef<const Automaton *> Automata, StringRef Name) {
  return llvm::any_of(Automata, [&](const Automaton *A) {
    return A->anyTransition(
        [&](const Transition &T) { return forbids(T, Name); });
  });
}

bool isOwnErrorCall(const Site &S, StringRef Name) {
  const auto *Call = dyn_cast_or_null<CallExpr>(S.E->Op.Node);
  const FunctionDecl *Callee = Call ? Call->getDirectCallee() : nullptr;
  return !S.Dynamic && S.Before &&
         (!Callee || nameInUnit(*Callee) == Callee->getName()) &&
         S.allAlternatives([&](const Alternative &Alt) {
           return forbids(*Alt.T, Name) && !Alt.OutermostOnly;
         });
}

/// Returns true if every action of \p T declares a caveat or satisfies \p Is.
static bool onlyHas(const Transition &T,
                    llvm::function_ref<bool(const Action &)> Is) {
  return llvm::all_of(T.Actions, [&](const Action &Act) {
    return Act.K == Action::Kind::Caveat || Is(Act);
  });
}

bool needsNoCode(const Site &S, const Automaton &A, const Ghosts &G,
                 bool Forgets) {
  const auto IsDropped = [&](const Action &Act) {
    return Forgets && Act.K == Action::Kind::Do;
  };
  return !S.Upkeep && G.State.empty() && !A.isPerLoopOrFunction() &&
         S.allAlternatives([&](const Alternative &Alt) {
           return onlyHas(*Alt.T, IsDropped) &&
                  Alt.T->To == Transition::Target::State &&
                  !leadsToError(*Alt.T, A);
         });
}

bool onlyUpdatesBlockSets(const Site &S, const Automaton &A) {
  const auto Updates = [](const Action &Act) {
    return Act.K == Action::Kind::Do && !StringRef(Act.Text).contains("rror");
  };
  return !S.Upkeep && !S.AtProgramEnd && !S.Inst && !A.BlockSets.empty() &&
         A.States.size() == 1 && S.allAlternatives([&](const Alternative &Alt) {
           return Alt.T->To == Transition::Target::State &&
                  onlyHas(*Alt.T, Updates);
         });
}

bool onlyChecks(const Site &S) {
  const auto Asserts = [](const Action &Act) {
    return Act.K == Action::Kind::Assert;
  };
  return !S.Upkeep && !S.AtProgramEnd && !S.Inst &&
         S.allAlternatives([&](const Alternative &Alt) {
           return Alt.T->To != Transition::Target::Stop &&
                  onlyHas(*Alt.T, Asserts);
         });
}

bool isConfigureProbe(const Site &S) {
  const auto *Call = dyn_cast_or_null<CallExpr>(S.E->Op.Node);
  const FunctionDecl *F = Call ? Call->getDirectCallee() : nullptr;
  return F && !F->isDefined() && !Call->getNumArgs() &&
         F->getReturnType()->isCharType() && isNamed(F->getName()) &&
         !isUserSpecified(F->getName());
}

static const Action *findCaveatAction(const Transition &T) {
  const auto Found = llvm::find_if(T.Actions, [](const Action &Act) {
    return Act.K == Action::Kind::Caveat;
  });
  return Found == T.Actions.end() ? nullptr : &*Found;
}

void reportDeclaredCaveats(const Site &S, const FunctionDecl &F,
                           UnitWeave &Unit) {
  for (const Reaction &R : S.Reactions)
    for (const Alternative &Alt : R.Alternatives)
      if (const Action *Caveat = findCaveatAction(*Alt.T);
          Caveat &&
          !(Caveat->IfNonString && S.E->Op.K == Operation::Kind::Call &&
            printsValidStrings(*cast<CallExpr>(S.E->Op.Node), Unit.Known))) {
        Unit.Report.addSharedCaveat(S.Automaton, Caveat->Message);
        Unit.Gaps.push_back(
            {locationOf(S, F), Caveat->Message, UseOtherEngines});
      }
}

} // namespace transver
