//===- Ghost.cpp - The reducer with a state variable ----------------------===//
// SPDX-License-Identifier: Apache-2.0
//
// Weaves an automaton into the program that tracks the product's state in a
// variable. The encoding of a state may vary between locations (StateValues.h).
// A step that maps all incoming values to the same result needs no test; if no
// step needs one, the variable is omitted. The output is linear in the size of
// the program, and handles recursion and indirect calls.
//
//===----------------------------------------------------------------------===//

#include "reduce/StateValues.h"
#include "weave/place/FunctionWeave.h"
#include "weave/unit/Helpers.h"

using namespace clang;

namespace transver {
namespace {

/// A minimal stand-in automaton that lets the weaver generate the updates of
/// the state variable. The weaver uses only the target states of its
/// transitions.
class StateMachine {
public:
  StateMachine() {
    A.K = Automaton::Kind::Control;
    A.Name = "condition";
  }

  const Transition *to(Residual::State S) {
    std::unique_ptr<Transition> &T = Transitions[S];
    if (!T) {
      T = std::make_unique<Transition>();
      T->When = std::make_unique<Trigger>(Trigger::Kind::True, TextRange());
      T->To = S == Residual::Cut ? Transition::Target::Stop
                                 : Transition::Target::State;
      T->ToState = S;
      if (S != Residual::Cut && A.States.size() <= S)
        A.States.resize(S + 1);
    }
    return T.get();
  }

  Automaton A;

private:
  std::map<Residual::State, std::unique_ptr<Transition>> Transitions;
};

} // namespace

bool writeGhost(Reduction &R) {
  const StateValues Values = assignStateValues(R);
  StateMachine Machine;
  std::vector<std::vector<Site>> Sites(R.Unit.Functions.size());
  bool NeedsState = false;
  for (unsigned I = 0; I < R.Unit.Functions.size(); ++I) {
    const CFA &C = R.Unit.get(I);
    for (const auto &[Id, ByState] : Values.Moves[I]) {
      Site S;
      S.E = &C.Edges[Id];
      // For a declaration, update the state variable after it rather than
      // before, so that the updates for its initializer run first.
      S.Before = !R.Steps.getSteps(C)[Id].After && !S.E->Op.Var;
      std::map<Residual::State, std::vector<unsigned>> ByTarget;
      bool SomeStay = false;
      for (const auto &[From, To] : ByState)
        if (From == To)
          SomeStay = true;
        else
          ByTarget[To].push_back(From);
      if (ByTarget.empty())
        continue;
      for (auto &[To, From] : ByTarget) {
        Reaction &Re = S.Reactions.emplace_back();
        Re.States.assign(From.begin(), From.end());
        Re.Alternatives.emplace_back().T = Machine.to(To);
      }
      S.Dynamic = SomeStay || S.Reactions.size() > 1;
      NeedsState |= S.Dynamic;
      Sites[I].push_back(std::move(S));
    }
  }
  for (std::vector<Site> &Own : Sites) {
    if (!NeedsState)
      llvm::erase_if(Own, [](const Site &S) {
        return S.Reactions[0].Alternatives[0].T->To != Transition::Target::Stop;
      });
    llvm::sort(Own, [](const Site &A, const Site &B) {
      return std::make_pair(A.E, !A.Before) < std::make_pair(B.E, !B.Before);
    });
  }

  std::vector<const Automaton *> Automata = {&Machine.A};
  Machine.to(Values.Initial);
  Helpers Shared(R.Fresh, R.Edits);
  ReportBuilder Report(false);
  Report.addAutomaton("condition", "", "", Machine.A.States.size());
  UnitWeave Unit{R.Context, R.Tokens, R.Edits, R.Opts,    Automata, {},
                 {},        R.Fresh,  Shared,  R.RangeOf, Report};
  Unit.Names.push_back("condition");
  Unit.GhostsOf.emplace_back();
  Unit.Prims.setStopCall(c::call(R.CutFunction));
  SiteTemplates Templates;
  if (NeedsState)
    Unit.GhostsOf[0].State = R.Fresh.fresh("state");
  bool Defined = false;
  for (unsigned I = 0; I < R.Unit.Functions.size(); ++I) {
    if (Sites[I].empty())
      continue;
    const CFA &C = R.Unit.get(I);
    Shared.moveTo(findExternalDeclStart(
        R.Tokens, R.Tokens.indexOf(C.Function->getBeginLoc())));
    if (NeedsState && !Defined)
      Shared.line(c::statements("static int $0 = $1;", Unit.GhostsOf[0].State,
                                Values.Initial));
    Defined = true;
    weaveFunction(Unit, Templates, C, Sites[I]);
    R.Sites += Sites[I].size();
  }
  R.UsesCut |= Unit.Prims.isUsed(c::UsesStop);
  return !Unit.Failed;
}

} // namespace transver
