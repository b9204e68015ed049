//===- Evaluation.cpp - One full expression in one state ------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "reduce/unfold/Evaluation.h"
#include "llvm/ADT/STLExtras.h"

using namespace clang;

namespace transver {

const Evaluation &Evaluator::get(const Expr *E, const Stmt *Whole,
                                 bool IsCondition, Residual::State From,
                                 bool HasMarks) {
  Key K = {E, Whole};
  auto Found = Known.find({K, From, HasMarks});
  if (Found != Known.end())
    return Found->second;
  CFA::Part &Part = Parts[K];
  if (!Part.Automaton)
    Part = CFA::buildPart(*Unit.Functions[I].Decl, E, Whole, IsCondition,
                          Unit.Context);
  return Known[{K, From, HasMarks}] =
             evaluate(Part, IsCondition, From, HasMarks);
}

bool Evaluator::addMark(const CFA &C, const Edge &E, Residual::State From,
                        Residual::State To, Evaluation &Result) {
  const auto *Atom = dyn_cast<Expr>(E.Op.Node);
  if (!Atom || To == Residual::Cut)
    return false;
  for (EdgeId Id : C.Locations[E.From].Out)
    if (C.Edges[Id].Op.Truth != E.Op.Truth &&
        Product.after(From, Steps.getSteps(C)[Id]) == To)
      return false;
  auto [Before, New] = Result.Marks[Atom].try_emplace(E.Op.Truth, To);
  if (!New && Before->second != To)
    Result.reportProblem(
        "cannot unfold a branch condition that is evaluated in "
        "several automaton states");
  return true;
}

std::set<Residual::State> Evaluator::returnStates(const CallExpr *Call,
                                                  Residual::State To,
                                                  bool IsVariableSet,
                                                  Evaluation &Result) {
  using State = Residual::State;
  CallEffects Callees = callEffectsOf(Unit, Call);
  std::set<State> Back;
  if (Callees.CallsBack)
    Back.insert(0);
  if (Callees.PassesThrough)
    Back.insert(To);
  for (unsigned Callee : Callees.Defined) {
    State Entry = Product.entry(Callee, To);
    // Without a summary, the code after the call would look unreachable.
    if (!Product.instances(Callee).count(Entry))
      Result.reportProblem("cannot unfold a call that the product lacks");
    // The callee may overwrite the state variable.
    if (Entry != 0 && IsVariableSet)
      Result.reportProblem("cannot unfold an expression with two calls that "
                           "may return in several automaton states");
    for (State Exit : Product.exits(Callee, Entry))
      Back.insert(Product.resume(To, Exit));
    if (!Call->getDirectCallee()) {
      if (Entry != 0)
        Result.reportProblem("cannot unfold an indirect call that would have "
                             "to enter a specialized copy of its callee");
      continue;
    }
    auto [Before, New] = Result.Enters.try_emplace(Call, Callee, Entry);
    if (!New && Before->second.second != Entry)
      Result.reportProblem("cannot unfold a call that may enter its callee in "
                           "several automaton states");
  }
  if (Back.size() > 1 && !Call->getDirectCallee())
    Result.reportProblem("cannot unfold an indirect call that may return in "
                         "several automaton states");
  return Back;
}

Evaluation Evaluator::evaluate(const CFA::Part &Part, bool IsCondition,
                               Residual::State From, bool HasMarks) {
  using State = Residual::State;
  constexpr State Static = Evaluation::Static;
  const CFA &C = *Part.Automaton;
  const std::vector<EdgeSteps> &EdgeStepsOf = Steps.getSteps(C);
  Evaluation Result;

  // A value of the state variable, paired with the automaton state that it
  // stands for.
  using Known = std::pair<State, State>;
  std::map<LocationId, std::set<Known>> At;
  std::vector<std::pair<LocationId, Known>> Work;
  auto Reach = [&](LocationId L, Known K) {
    if (At[L].insert(K).second)
      Work.push_back({L, K});
  };
  // For each edge, two flags: whether the path is cut off there in some
  // automaton state, and whether it continues in some state. An edge with both
  // flags set cannot be translated to C.
  std::map<EdgeId, std::pair<bool, bool>> CutOrNot;
  // Whether the path is cut off on an edge that leads directly to the end of
  // the evaluation. Index 0 is for normal completion or the outcome true, and
  // index 1 for the outcome false.
  bool CutsEnd[2] = {false, false};
  auto EndOf = [&](LocationId L) {
    return L == C.Exit ? 0 : IsCondition && L == Part.IfFalse ? 1 : -1;
  };
  Reach(C.Entry, {Static, From});
  while (!Work.empty()) {
    auto [L, K] = Work.back();
    Work.pop_back();
    if (EndOf(L) >= 0)
      continue;
    for (EdgeId Id : C.Locations[L].Out) {
      const Edge &E = C.Edges[Id];
      if (isNeverTaken(E, Unit.Context))
        continue;
      State To = Product.after(K.second, EdgeStepsOf[Id]);
      (To == Residual::Cut ? CutOrNot[Id].first : CutOrNot[Id].second) = true;
      if (To == Residual::Cut)
        continue;
      if (HasMarks && E.Op.K == Operation::Kind::Assume &&
          addMark(C, E, K.second, To, Result)) {
        Reach(E.To, {To, To});
        continue;
      }
      if (E.Op.K != Operation::Kind::Call) {
        Reach(E.To, {K.first, To});
        continue;
      }
      const std::set<State> Back = returnStates(cast<CallExpr>(E.Op.Node), To,
                                                K.first != Static, Result);
      for (State S : Back)
        Reach(E.To, {Back.size() > 1 ? S : K.first, S});
    }
  }

  for (const auto &[Id, Which] : CutOrNot) {
    const Edge &E = C.Edges[Id];
    if (!Which.first)
      continue;
    if (Which.second) {
      Result.reportProblem("cannot unfold a step that the condition covers "
                           "only for some paths through a callee");
      continue;
    }
    if (E.Op.K == Operation::Kind::FunctionReturn)
      Result.CutsReturn = true;
    else if (E.Op.K != Operation::Kind::Assume)
      Result.Cuts.push_back(&E);
    else if (EndOf(E.To) >= 0)
      CutsEnd[EndOf(E.To)] = true;
    else
      Result.CutOutcomes.push_back(&E);
  }
  for (int End = 0; End < 2; ++End) {
    LocationId L = End == 0 ? C.Exit : Part.IfFalse;
    if (End == 1 && !IsCondition)
      break;
    std::map<State, State> &States = Result.Ends[End].States;
    for (const Known &K : At[L]) {
      auto [Before, New] = States.try_emplace(K.first, K.second);
      if (!New && Before->second != K.second)
        Result.reportProblem(IsCondition
                                 ? "cannot unfold a branch whose outcome may "
                                   "lead to several automaton states"
                                 : "cannot unfold an expression that may end "
                                   "in several automaton states");
    }
    if (States.size() > 1 && States.count(Static))
      Result.reportProblem("cannot unfold a conditionally evaluated call that "
                           "may return in several automaton states");
    // If the whole outcome is already verified, cut it off once, after the
    // evaluation. If only some of the edges that lead to it are, cut those off
    // at the individual atomic conditions.
    if (!CutsEnd[End])
      continue;
    if (States.empty()) {
      States[Static] = Residual::Cut;
      continue;
    }
    for (EdgeId Id = 0; Id < C.Edges.size(); ++Id)
      if (C.Edges[Id].To == L && CutOrNot.count(Id) && CutOrNot[Id].first)
        Result.CutOutcomes.push_back(&C.Edges[Id]);
  }
  return Result;
}

} // namespace transver
