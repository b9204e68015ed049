//===- Monitors.cpp - Automata as run-time monitors -----------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "automaton/Monitors.h"
#include "automaton/CParser.h"
#include "automaton/Liveness.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringSet.h"

using namespace llvm;

namespace transver {

bool hasForks(const Automaton &A) {
  return llvm::any_of(A.States, [](const State &S) {
    return !S.UseFirst && S.Transitions.size() > 1;
  });
}

const char *checkStateSetSupport(const Automaton &A) {
  constexpr size_t Bits = 32;
  if (A.States.size() > Bits)
    return "it has more than 32 states";
  for (const State &S : A.States)
    for (const Transition &T : S.Transitions)
      for (const Action &Act : T.Actions)
        if (Act.K == Action::Kind::Do || Act.K == Action::Kind::Assume)
          return "its nondeterministic transitions have DO or ASSUME actions";
  return "";
}

namespace {

bool anyNode(const CExpr &E, function_ref<bool(const CExpr &)> Is) {
  return Is(E) || any_of(E.Operands, [&](const auto &Operand) {
           return anyNode(*Operand, Is);
         });
}

/// A flow-insensitive analysis of the data and control dependences of an
/// automaton's variables on its choices. It overapproximates them.
class ChoiceDependence {
public:
  explicit ChoiceDependence(const Automaton &A)
      : ControlDepends(hasForks(A) || A.States.size() > 1) {
    Dependent.insert("NONDET");
    for (size_t Known = 0; Known != Dependent.size() + ControlDepends;) {
      Known = Dependent.size() + ControlDepends;
      for (const State &S : A.States)
        for (const Transition &T : S.Transitions)
          visit(T);
    }
  }

  StringSet<> Mentioned, Assigned, Dependent;
  DenseMap<const CExpr *, const CExpr *> ComparedWith;
  bool EndsPaths = false;

private:
  bool depends(const CExpr &E) const {
    return anyNode(E, [&](const CExpr &N) { return Dependent.count(N.Text); });
  }

  void noteComparison(const CExpr &Variable, const CExpr *Other) {
    // The monitor evaluates the other operand twice.
    const auto Interferes = [&](const CExpr &N) {
      return writesOperand(N) || N.Text == "NONDET" || N.Text == Variable.Text;
    };
    if (Variable.K == CExpr::Kind::Name &&
        !(Other && anyNode(*Other, Interferes)))
      ComparedWith[&Variable] = Other;
  }

  void visit(const CExpr &E, bool Depends) {
    if (E.K == CExpr::Kind::Name)
      Mentioned.insert(E.Text);
    if (writesOperand(E)) {
      const CExpr *Target = &E;
      while (!Target->Operands.empty())
        Target = Target->Operands[0].get();
      Assigned.insert(Target->Text);
      if (Depends)
        Dependent.insert(Target->Text);
    }
    for (size_t I = 0; I < E.Operands.size(); ++I) {
      if (E.Text == "==" || E.Text == "!=")
        noteComparison(*E.Operands[I], E.Operands[1 - I].get());
      else if (E.Text == "!" || E.Text == "&&" || E.Text == "||")
        noteComparison(*E.Operands[I], nullptr);
      visit(*E.Operands[I], Depends);
    }
  }

  /// Visits a condition or an expression statement. Returns true if it depends
  /// on a choice.
  bool visitFullExpr(const CExpr &E, bool Depends) {
    Depends |= ControlDepends || depends(E);
    noteComparison(E, nullptr);
    visit(E, Depends);
    return Depends;
  }

  void visit(const CStmt &S, bool Depends) {
    if (S.Expr)
      Depends = visitFullExpr(*S.Expr, Depends);
    for (const auto &Child : S.Children)
      visit(*Child, Depends);
  }

  void visit(const Trigger &T) {
    if (T.Expr)
      ControlDepends = visitFullExpr(*T.Expr, false);
    for (const auto &Operand : T.Operands)
      visit(*Operand);
  }

  void visit(const Transition &T) {
    visit(*T.When);
    EndsPaths |= T.To == Transition::Target::Stop;
    for (const Action &Act : T.Actions) {
      const bool Depends = Act.Expr && visitFullExpr(*Act.Expr, false);
      if (Act.Body)
        visit(*Act.Body, false);
      if (Act.K == Action::Kind::Assume) {
        EndsPaths = true;
        ControlDepends |= Depends;
      }
    }
  }

  /// Configurations may differ in the actions that they execute.
  bool ControlDepends;
};

/// Returns the reason why no set of configurations can be kept for \p A, or an
/// empty string.
const char *checkConfigurationSupport(const Automaton &A) {
  // MAX_VARIABLES in utils/runtime/monitor/configurations.c, less the state.
  constexpr size_t MaxVariables = 63;
  if (A.ForEach != Automaton::Each::Program)
    return "has several instances (FOR EACH)";
  if (!A.BlockSets.empty() || !A.ElementSets.empty())
    return "has a set variable";
  if (hasPendingStates(A) || any_of(A.Locals, [](const Local &L) {
        return isLivenessCounter(L.Name);
      }))
    return "has a PENDING state";
  return A.Locals.size() > MaxVariables ? "has more than 63 variables" : "";
}

} // namespace

MonitorPlan planMonitor(const Automaton &A) {
  ChoiceDependence Flow(A);
  MonitorPlan Plan;
  if (Flow.Mentioned.count("BELOW")) {
    Plan.Refusal = "BELOW() has too many outcomes to follow them all";
    return Plan;
  }
  // A schedule decides when to save a shadow, and a bit set of states handles
  // forks without variables.
  const bool Chooses = (Flow.Mentioned.count("NONDET") && A.Shadows.empty()) ||
                       (hasForks(A) && *checkStateSetSupport(A));
  if (!Chooses && (!Flow.EndsPaths || hasForks(A)))
    return Plan;
  if (const char *Reason = checkConfigurationSupport(A); *Reason) {
    Plan.Refusal = Chooses ? "it is nondeterministic and "
                           : "it ends paths (ASSUME or STOP) and ";
    Plan.Refusal += Reason;
    return Plan;
  }

  std::string Shared = A.States.size() > 1 ? "the state" : "", PerThread;
  size_t MostComparisons = 0;
  for (const Local &L : A.Locals) {
    if (!Flow.Dependent.count(L.Name)) {
      if (Flow.Assigned.count(L.Name))
        Plan.Common.push_back(&L);
      continue;
    }
    Plan.Dependent.push_back(&L);
    (isThreadLocal(L) ? PerThread : Shared) = "'" + L.Name + "'";
    const size_t Comparisons = count_if(Flow.ComparedWith, [&](const auto &C) {
      return C.first->Text == L.Name && C.second &&
             anyNode(*C.second, [](const CExpr &N) {
               return N.K == CExpr::Kind::Capture;
             });
    });
    if (L.Suffix.empty() && Comparisons > MostComparisons) {
      MostComparisons = Comparisons;
      Plan.Key = &L;
    }
  }
  if (!Shared.empty() && !PerThread.empty()) {
    Plan.Refusal = "its choices affect both " + PerThread +
                   ", which is thread-local, and " + Shared + ", which is not";
    return Plan;
  }
  Plan.KeepsConfigurations = true;
  Plan.IsPerThread = !PerThread.empty();
  Plan.ComparedWith = std::move(Flow.ComparedWith);
  return Plan;
}

} // namespace transver
