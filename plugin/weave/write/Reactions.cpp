//===- Reactions.cpp - Code for an automaton's reactions ------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "weave/write/Reactions.h"
#include "weave/Origins.h"
#include "weave/write/Monitor.h"

using namespace clang;

namespace transver {
namespace {

/// Returns the run-time condition under which the current transition F.Alt
/// applies. For an indirect call, the condition is that the callee is one of
/// the functions that the automaton names. For a return from `main`, it is that
/// the outermost call of `main` is returning.
Code translateGuard(Firing &F) {
  UnitWeave &Unit = F.Unit;
  const Alternative &Alt = *F.Alt;
  if (Alt.OutermostOnly)
    return c::quote("$0 == 1", Unit.End.MainDepth);
  const Expr *Callee = Alt.GuardedCall->getCallee();
  QualType Type = Callee->getType();
  if (Type->isFunctionType())
    Type = F.Context.getPointerType(Type);
  const auto AsAny = [](const Code &E) { return c::cast("void (*)(void)", E); };
  Codes Tests;
  for (StringRef Name : Alt.Guards) {
    const FunctionDecl *Named = functionNamed(Name, F.Context);
    if (!Named)
      return F.problem("this indirect call may target '" + Name +
                       "', which is not declared in this unit");
    Named = Named->getFirstDecl();
    Code Pointer = F.operand(Callee), Function = Unit.Fresh.renamed(Name.str());
    if (Unit.Tokens.indexOf(Named->getLocation()) >
        Unit.RangeOf.of(Alt.GuardedCall).Begin) {
      // The function is declared after the call, so get its address from a
      // helper defined at the end of the unit.
      const Code Getter = ("__transver_address_of_" + Name).str(),
                 Head = c::quote("static void (*$0(void))(void)", Getter);
      const bool IsNew = !Unit.Shared.hasLine(c::statement(Head));
      if (IsNew && Unit.IsOpen && Named->isImplicit())
        Unit.Edits.insertLine(
            Unit.Tokens.size(),
            c::statements("extern $0;", declare(Named->getType(),
                                                Function.str(), F.Context)));
      if (IsNew)
        Unit.Edits.insertLine(
            Unit.Tokens.size(),
            c::statements("$0 { return $1; }", Head, AsAny(Function)));
      Unit.Shared.line(c::statement(Head));
      Pointer = AsAny(Pointer);
      Function = c::call(Getter);
    } else if (!F.Context.typesAreCompatible(
                   F.Context.getCanonicalType(Type),
                   F.Context.getPointerType(Named->getType()))) {
      Pointer = AsAny(Pointer);
      Function = AsAny(Function);
    }
    Tests.push_back(c::quote("$0 == $1", Pointer, Function));
  }
  return c::list(Tests, " || ");
}

/// Returns, for each transition in \p R, the run-time condition under which the
/// transition matches. Empty code stands for a condition that is always true.
Codes translateConditions(Firing &F, const Reaction &R) {
  Codes All;
  for (const Alternative &Alt : R.Alternatives) {
    F.Alt = &Alt;
    Codes Parts;
    if (!Alt.Guards.empty() || Alt.OutermostOnly) {
      const Code Guard = F.pass(translateGuard(F), F.Context.IntTy);
      Parts.push_back(Alt.Tests.empty() ? Guard : c::parens(Guard));
    }
    const bool IsAlone = Parts.empty() && Alt.Tests.size() == 1;
    for (const auto &[Test, Outcome] : Alt.Tests) {
      const Code One =
          markCondition(F, Test->Expr->Range, F.expression(*Test->Expr));
      Parts.push_back(!Outcome  ? c::negated(One)
                      : IsAlone ? One
                                : c::parens(One));
    }
    All.push_back(c::list(Parts, " && "));
  }
  return All;
}

/// Returns true if two transitions cannot both match, because they require
/// different targets of the same call or have contradictory tests.
bool excludeEachOther(const Alternative &X, const Alternative &Y) {
  if (!X.Guards.empty() && !Y.Guards.empty() &&
      X.GuardedCall == Y.GuardedCall &&
      llvm::none_of(X.Guards, [&](StringRef Name) {
        return llvm::is_contained(Y.Guards, Name);
      }))
    return true;
  // Normalize `a != b` to `!(a == b)`.
  auto Literal = [](const std::pair<const Trigger *, bool> &Test) {
    const CExpr &E = *Test.first->Expr;
    bool IsNot = (E.K == CExpr::Kind::Binary && E.Text == "!=") ||
                 (E.K == CExpr::Kind::Prefix && E.Text == "!");
    const std::string Text =
        E.K == CExpr::Kind::Binary && (E.Text == "!=" || E.Text == "==")
            ? exprText(*E.Operands[0]) + " == " + exprText(*E.Operands[1])
            : exprText(IsNot ? *E.Operands[0] : E);
    return std::make_pair(Text, Test.second != IsNot);
  };
  // The tests of two transitions can be compared as text only if their captures
  // (`$1`, `$2`, ...) denote the same operands.
  if (X.Bound.size() != Y.Bound.size())
    return false;
  for (size_t I = 0; I < X.Bound.size(); ++I)
    if (X.Bound[I].E != Y.Bound[I].E ||
        X.Bound[I].Variable != Y.Bound[I].Variable)
      return false;
  for (const auto &One : X.Tests)
    for (const auto &Other : Y.Tests) {
      auto P = Literal(One), Q = Literal(Other);
      if (P.first == Q.first && P.second != Q.second)
        return true;
    }
  return false;
}

/// Returns the condition for taking transition \p I of \p R in a
/// nondeterministic automaton state, given that no earlier transition was
/// taken. \p When holds the condition under which each transition matches, and
/// \p May is the code for a nondeterministic Boolean choice.
Code getForkCondition(const Reaction &R, ArrayRef<Code> When, size_t I,
                      const Code &May) {
  Codes Others;
  bool OthersCertain = false;
  for (size_t J = I + 1; J < When.size(); ++J)
    if (!excludeEachOther(R.Alternatives[I], R.Alternatives[J])) {
      OthersCertain |= When[J].empty();
      Others.push_back(c::parens(When[J]));
    }
  if (Others.empty())
    return When[I];
  const Code Choice =
      OthersCertain ? May
                    : c::parens(c::list(
                          {c::negated(c::list(Others, " || ")), May}, " || "));
  return When[I].empty() ? Choice : c::quote("($0) && $1", When[I], Choice);
}

/// Builds an if-else chain that runs the first body whose condition holds, or
/// else \p Otherwise. An empty condition means true.
Code buildFirstOf(ArrayRef<Code> When, ArrayRef<Code> Bodies, Code Otherwise) {
  for (size_t I = Bodies.size(); I-- > 0;)
    Otherwise =
        When[I].empty() ? Bodies[I] : c::ifThen(When[I], Bodies[I], Otherwise);
  return Otherwise;
}

/// Builds code that runs every body whose condition holds.
Code buildEachOf(ArrayRef<Code> When, ArrayRef<Code> Bodies) {
  Codes All;
  for (size_t I = 0; I < Bodies.size(); ++I)
    All.push_back(When[I].empty() ? Bodies[I] : c::ifThen(When[I], Bodies[I]));
  return c::sequence(All);
}

Code translateReaction(Firing &F, const Reaction &R) {
  const bool IsFork = !F.A.States[R.States[0]].UseFirst;
  const Codes When = translateConditions(F, R);
  Codes Taken = When, Bodies;
  for (size_t I = 0; I < When.size(); ++I) {
    F.Alt = &R.Alternatives[I];
    Bodies.push_back(translateActions(F, R.States));
    if (IsFork && F.G.IsSet)
      continue;
    if (IsFork)
      Taken[I] = getForkCondition(R, When, I, emitChoice(F));
    if (Taken[I].empty())
      break;
  }
  // A monitor that is executed cannot choose nondeterministically, so it takes
  // all matching transitions.
  return IsFork && F.G.IsSet ? buildEachOf(When, Bodies)
                             : buildFirstOf(Taken, Bodies, {});
}

Code maskOf(ArrayRef<unsigned> States) {
  unsigned long long Bits = 0;
  for (unsigned Q : States)
    Bits |= 1ull << Q;
  return c::quote("$0ul", Bits);
}

/// Returns the code for the site F.S if the automaton is monitored by keeping
/// the set of its possible states (subset construction). For each group of
/// states that intersects the current set, the matching transitions run once.
/// The new set contains their target states and the states that take no
/// transition.
Code translateForStateSet(Firing &F) {
  const Code &State = F.G.State;
  Codes All;
  std::vector<unsigned> Reacting;
  for (const Reaction &R : F.S.Reactions) {
    llvm::append_range(Reacting, R.States);
    const Code Present = c::quote("$0 & $1", State, maskOf(R.States)),
               Stays = c::quote("next |= $0", Present);
    const Codes When = translateConditions(F, R);
    Codes Bodies, None;
    for (size_t I = 0; I < When.size(); ++I) {
      F.Alt = &R.Alternatives[I];
      const Transition &T = *F.Alt->T;
      Bodies.push_back(
          c::sequence({translateActions(F, {}),
                       T.To == Transition::Target::State
                           ? c::quote("next |= $0", maskOf(T.ToState))
                       : T.To == Transition::Target::Stop ? Code()
                                                          : Stays}));
      None.push_back(c::negated(When[I]));
    }
    const bool IsCertain =
        llvm::any_of(When, [](const Code &Own) { return Own.empty(); });
    All.push_back(c::ifThen(
        Present, F.A.States[R.States[0]].UseFirst
                     ? buildFirstOf(When, Bodies, Stays)
                     : c::sequence({buildEachOf(When, Bodies),
                                    IsCertain ? Code()
                                              : c::ifThen(c::list(None, " && "),
                                                          Stays)})));
  }
  return c::braces(c::sequence(
      {c::quote("unsigned long next = $0 & ~$1", State, maskOf(Reacting)),
       c::sequence(All), c::assign(State, "next")}));
}

/// Returns the condition under which the indirect call at F.S has a target that
/// the automaton names, or empty code if some transition needs no such target.
Code translateAnyGuard(Firing &F) {
  Codes Guards;
  for (const Reaction &R : F.S.Reactions)
    for (const Alternative &Alt : R.Alternatives) {
      if (Alt.Guards.empty())
        return {};
      F.Alt = &Alt;
      Guards.push_back(F.pass(translateGuard(F), F.Context.IntTy));
    }
  return c::list(Guards, " || ");
}

} // namespace

Code translateReactions(Firing &F) {
  if (F.G.IsSet && !F.G.State.empty())
    return translateForStateSet(F);
  Codes All;
  for (const Reaction &R : F.S.Reactions) {
    if (F.S.Dynamic) {
      Codes IsIn;
      for (unsigned Q : R.States)
        IsIn.push_back(c::quote("$0 == $1", F.G.State, Q));
      All.push_back(c::list(IsIn, " || "));
    }
    All.push_back(translateReaction(F, R));
  }
  const Code Body = F.S.Dynamic ? c::cases(All) : c::sequence(All);
  if (!F.G.Monitor || !Body.acts())
    return Body;
  const Code Guard = translateAnyGuard(F);
  return buildEachOf(Guard, emitForEachConfiguration(F, Body));
}

} // namespace transver
