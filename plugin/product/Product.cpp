//===- Product.cpp - The product of a program and its automata ------------===//
// SPDX-License-Identifier: Apache-2.0

#include "product/Product.h"
#include "product/CallTargets.h"
#include "product/Cases.h"
#include "product/EdgeMatcher.h"
#include "product/Reachability.h"
#include "support/Library.h"
#include "support/ast/Children.h"
#include "support/ast/LValue.h"
#include "clang/AST/Attr.h"
#include "llvm/ADT/SetVector.h"
#include <algorithm>
#include <deque>

using namespace clang;

namespace transver {

Site Site::upkeep(const Edge &E, bool Before,
                  std::function<Code(const OperandText &)> Upkeep) {
  Site S;
  S.E = &E;
  S.Before = Before;
  S.Upkeep = std::move(Upkeep);
  return S;
}

bool Site::anyAlternative(
    llvm::function_ref<bool(const Alternative &)> Is) const {
  return llvm::any_of(Reactions, [&](const Reaction &R) {
    return llvm::any_of(R.Alternatives, Is);
  });
}

UnitCFAs::UnitCFAs(ASTContext &Context) : Context(Context) {
  for (const FunctionDecl *F : fileScopeDecls<FunctionDecl>(Context)) {
    if (F->doesThisDeclarationHaveABody()) {
      Index[F] = Functions.size();
      Functions.push_back({F, nullptr});
      HasMain |= F->isMain();
    }
    CallsMain |= F->isMain() && F->isReferenced();
    HasExitHandlers |=
        F->hasAttr<DestructorAttr>() ||
        (F->isMain() && llvm::any_of(F->decls(),
                                     [](const Decl *Local) {
                                       return Local->hasAttr<CleanupAttr>();
                                     })) ||
        (F->getIdentifier() && F->isReferenced() && !F->hasBody() &&
         // With exit handlers or pthread_exit, the program may end at a point
         // that has no CFA edge.
         (has(*F, Trait::RegistersExitHandler) || has(*F, Trait::ExitsThread)));
  }
}

UnitCFAs::~UnitCFAs() = default;

const CallTargets &UnitCFAs::calls(UnitListener *Listener) {
  if (!Calls)
    Calls = std::make_unique<CallTargets>(*this, Listener);
  else if (Listener)
    CallTargets::traverse(*this, *Listener);
  return *Calls;
}

bool UnitCFAs::isAddressTaken(const VarDecl *V) {
  if (!KnowsAddresses) {
    KnowsAddresses = true;
    for (const Function &F : Functions)
      addressesTakenIn(F.Decl->getBody(), AddressTaken);
    for (const VarDecl *Global : fileScopeDecls<VarDecl>(Context))
      addressesTakenIn(Global->getInit(), AddressTaken);
  }
  return AddressTaken.count(V->getCanonicalDecl());
}

const TypePunning &UnitCFAs::typePunning() {
  return Punning ? *Punning : Punning.emplace(Context);
}

bool UnitCFAs::mayHold(const CallExpr *Call, StringRef Name) {
  const Type *Callee =
      Context.getCanonicalType(Call->getCallee()->getType()).getTypePtr();
  auto [Known, IsNew] = MayHold[Callee].try_emplace(Name);
  if (IsNew)
    Known->second = transver::mayHold(Call, Name, Context) &&
                    (!isWholeProgram() || calls().takesAddressOf(Name));
  return Known->second;
}

unsigned UnitCFAs::indexOf(const FunctionDecl &F) const {
  return Index.lookup(&F);
}

const CFA &UnitCFAs::get(unsigned I) {
  Function &F = Functions[I];
  if (!F.Automaton) {
    F.Automaton =
        CFA::build(*F.Decl, Context, Wanted, std::move(Spare), &F.Control);
    F.HasNoLoop = llvm::none_of(F.Automaton->Locations,
                                [](const Location &L) { return L.IsLoopHead; });
  }
  return *F.Automaton;
}

std::vector<const CallExpr *> allocationsOf(UnitCFAs &Unit) {
  bool ThroughPointers =
      llvm::any_of(functionsOf(External::Allocates), [&](StringRef Name) {
        return Unit.calls().takesAddressOf(Name);
      });
  llvm::SetVector<const CallExpr *> Found;
  for (unsigned I = 0; I < Unit.Functions.size(); ++I) {
    for (const Edge &E : Unit.get(I).Edges) {
      if (E.Op.K != Operation::Kind::Call)
        continue;
      const auto *Call = cast<CallExpr>(E.Op.Node);
      const FunctionDecl *F = Call->getDirectCallee();
      if (F ? F->getIdentifier() && has(F->getName(), External::Allocates)
            : ThroughPointers && Call->getType()->isPointerType())
        Found.insert(Call);
    }
    Unit.release(I);
  }
  return {Found.begin(), Found.end()};
}

/// Returns true if the trigger \p T fires at the end of the program. \p AtExit
/// is true if the transition's source state is annotated to apply only there.
static bool firesAtEnd(const Trigger &T, bool AtExit) {
  auto Fires = [&](const std::unique_ptr<Trigger> &Part) {
    return firesAtEnd(*Part, AtExit);
  };
  switch (T.K) {
  case Trigger::Kind::Exit:
    return true;
  case Trigger::Kind::True:
    return AtExit;
  case Trigger::Kind::Or:
    return llvm::any_of(T.Operands, Fires);
  case Trigger::Kind::And: {
    // A negated pattern, as in `MATCH EXIT && !MATCH {f()}`, holds at the end
    // of the program, where there is no edge that it could match.
    auto Admits = [&](const std::unique_ptr<Trigger> &Part) {
      return Fires(Part) || (Part->K == Trigger::Kind::Not &&
                             !firesAtEnd(*Part->Operands[0], AtExit));
    };
    return llvm::any_of(T.Operands, Fires) && llvm::all_of(T.Operands, Admits);
  }
  default:
    return false;
  }
}

std::vector<Reaction> reactionsAtEnd(const Automaton &A) {
  std::vector<Reaction> All;
  for (unsigned Q = 0; Q < A.States.size(); ++Q) {
    const State &S = A.States[Q];
    if (S.Where != At::True && S.Where != At::Exit)
      continue;
    Reaction R;
    R.States = {Q};
    for (const Transition &T : S.Transitions) {
      llvm::SmallVector<TriggerCase, 1> Cases;
      addCases(
          *T.When, {},
          [&](const Trigger &Part, Alternative &) {
            return firesAtEnd(Part, S.Where == At::Exit);
          },
          /*MayNegate=*/true, Cases);
      bool Certain = false;
      for (TriggerCase &Case : Cases) {
        if (!Case.Holds || !(Case.Matched || S.Where == At::Exit))
          continue;
        Case.Alt.T = &T;
        Certain |= !Case.Alt.isGuarded();
        R.Alternatives.push_back(std::move(Case.Alt));
      }
      if (S.UseFirst && Certain)
        break;
    }
    if (!R.Alternatives.empty())
      All.push_back(std::move(R));
  }
  return All;
}

bool sameAlternatives(llvm::ArrayRef<Alternative> A,
                      llvm::ArrayRef<Alternative> B) {
  return std::equal(A.begin(), A.end(), B.begin(), B.end(),
                    [](const Alternative &X, const Alternative &Y) {
                      return X.T == Y.T && X.Tests == Y.Tests;
                    });
}

namespace {

/// Builds the instrumentation site for the transitions \p R at the edge \p E,
/// keeping only those of the automaton states \p States that can reach it. The
/// site has no reactions if no transition fires in these states.
Site makeSite(unsigned Automaton, const Edge &E, EdgeReactions &R,
              const llvm::SmallBitVector &States) {
  Site S;
  S.Automaton = Automaton;
  S.E = &E;
  S.Before = R.At != Event::After;
  S.AtLabel = R.At == Event::Label;
  S.AtLoopEntry = R.At == Event::IterationBegins;
  S.AtProgramEnd = R.At == Event::ProgramEnds;
  S.Loop = R.Loop;
  S.Statement = R.Statement;
  bool SomeDoNothing = false;
  for (int Q = States.find_first(); Q >= 0; Q = States.find_next(Q)) {
    if (R.ByState[Q].empty()) {
      SomeDoNothing = true;
      continue;
    }
    const auto Same = llvm::find_if(S.Reactions, [&](const Reaction &Other) {
      return sameAlternatives(Other.Alternatives, R.ByState[Q]);
    });
    if (Same != S.Reactions.end())
      Same->States.push_back(Q);
    else
      S.Reactions.push_back({{unsigned(Q)}, std::move(R.ByState[Q])});
  }
  assert(llvm::none_of(S.Reactions,
                       [](const Reaction &Each) {
                         return Each.States.empty() ||
                                Each.Alternatives.empty();
                       }) &&
         "a reaction is empty");
  S.Dynamic = S.Reactions.size() > 1 || (SomeDoNothing && !S.Reactions.empty());
  return S;
}

} // namespace

void buildProduct(
    UnitCFAs &Unit, llvm::ArrayRef<Observation> Automata,
    llvm::function_ref<void(const std::vector<bool> &)> Known,
    llvm::function_ref<bool(unsigned)> MustVisit,
    llvm::function_ref<void(const CFA &, std::vector<Site> &)> Visit) {
  std::vector<bool> NeedsState(Automata.size(), false);
  std::vector<std::unique_ptr<Reachability>> Reach(Automata.size());
  std::deque<Candidates> Possible; // A deque keeps references valid.
  for (const Observation &O : Automata)
    Possible.emplace_back(*O.A);
  bool KeepCFAs = false;
  for (unsigned A = 0; A < Automata.size(); ++A) {
    // The reachable states do not matter if there is only one, or if each loop
    // or function has an instance, which tracks its state at run time.
    const Automaton &Own = *Automata[A].A;
    if (Own.States.size() == 1 || Own.isPerLoopOrFunction())
      continue;
    // A state variable is needed if code in other units, or code that runs
    // after the exit handlers, must read the automaton's state.
    NeedsState[A] =
        Unit.IsPart || (Unit.HasExitHandlers && !reactionsAtEnd(Own).empty());
    Reach[A] = std::make_unique<Reachability>(Unit, Automata[A]);
    KeepCFAs = true;
  }

  // Collect all sites first: if one of them tests the state variable, all of
  // them must update it.
  std::vector<std::vector<Site>> All(Unit.Functions.size());
  auto Collect = [&](unsigned I) {
    const CFA &C = Unit.get(I);
    const std::vector<EdgeKind> Kinds = kindsOf(C);
    std::vector<Site> &Sites = All[I];
    for (unsigned A = 0; A < Automata.size(); ++A) {
      EventReactions Own;
      if (!Reach[A])
        Own = reactionsOf(Unit, Automata[A], Possible[A], C, Kinds);
      EventReactions &Reactions = Reach[A] ? Reach[A]->reactions(I) : Own;
      Sites.reserve(Sites.size() + Reactions.size());
      for (unsigned Number = 0; Number < Reactions.size(); ++Number) {
        EdgeReactions &R = Reactions[Number];
        const Edge &E = C.Edges[R.Edge];
        Site S = makeSite(A, E, R,
                          Reach[A] ? Reach[A]->statesAt(I, Number)
                                   : llvm::SmallBitVector(
                                         Automata[A].A->States.size(), true));
        if (S.Reactions.empty())
          continue;
        // Instrument the start of an iteration only once, at the first of the
        // edges that leave the loop head.
        if (S.AtLoopEntry && C.Locations[E.From].Out.front() != R.Edge)
          continue;
        if (S.Dynamic)
          NeedsState[A] = true;
        Sites.push_back(std::move(S));
      }
    }
    // Order by edge, then by event, then by automaton, then outer loops first.
    auto Key = [&](const Site &S) {
      unsigned Begin =
          S.Statement ? S.Statement->getBeginLoc().getRawEncoding() : 0;
      return std::make_tuple(
          S.E, !S.Before, !S.AtLabel, !S.Statement, Begin, !S.AtLoopEntry,
          S.AtProgramEnd, S.Automaton,
          S.Loop == NoLoop ? 0 : C.Locations[S.Loop].LoopDepth, S.Loop);
    };
    auto IsBefore = [&](const Site &X, const Site &Y) {
      return Key(X) < Key(Y);
    };
    // Sites are expensive to move and usually sorted already.
    if (!llvm::is_sorted(Sites, IsBefore))
      llvm::sort(Sites, IsBefore);
  };
  if (!KeepCFAs) {
    Known(NeedsState);
    bool OnlyPlaces = llvm::all_of(Automata, [](const Observation &O) {
      return O.A->isPerLoopOrFunction();
    });
    for (unsigned I = 0; I < Unit.Functions.size(); ++I) {
      if (OnlyPlaces && Unit.Functions[I].HasNoLoop && !MustVisit(I))
        continue;
      Collect(I);
      Visit(Unit.get(I), All[I]);
      Unit.release(I);
      All[I].clear();
      All[I].shrink_to_fit();
    }
    return;
  }
  for (unsigned I = 0; I < Unit.Functions.size(); ++I)
    Collect(I);
  Known(NeedsState);
  for (unsigned I = 0; I < Unit.Functions.size(); ++I)
    Visit(Unit.get(I), All[I]);
}

} // namespace transver
