//===- SiteWriter.cpp - Generates the code for a site ---------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "weave/write/SiteWriter.h"
#include "output/Boilerplate.h"
#include "support/ModelCode.h"
#include "weave/Origins.h"
#include "weave/unit/Instance.h"
#include "weave/unit/SiteText.h"
#include "weave/write/Explain.h"
#include "weave/write/Reactions.h"

using namespace clang;

namespace transver {
namespace {

/// Returns \p Text, the instrumentation for the site \p S, with a marker that
/// makes it one atomic step when threads are translated to sequential code.
/// Returns \p Text unchanged if that translation is disabled.
Code markAtomicStep(const Site &S, const Code &Text, bool IsCall,
                    const FunctionDecl &F, const UnitWeave &Unit) {
  if (!(Unit.Opts.Avoids & AvoidThreads) || Text.empty())
    return Text;
  const Automaton &A = *Unit.Automata[S.Automaton];
  const bool HasState = !Unit.GhostsOf[S.Automaton].State.empty();
  const bool Changes = HasState || S.anyAlternative([](const Alternative &Alt) {
    return Alt.T->To == Transition::Target::Stop ||
           hasAction(*Alt.T, Action::Kind::Do) ||
           hasAction(*Alt.T, Action::Kind::Assume);
  });
  // A library model runs as one atomic step. Instrumentation inside it that
  // only updates the tracked allocations or thread-local variables belongs to
  // that step and needs no context switch of its own.
  const bool IsInStep = isModelCode(F) && !HasState && A.ElementSets.empty() &&
                        llvm::all_of(A.Locals, isThreadLocal);
  const Code Mark = c::cast("void", c::literal(S.Upkeep || (Changes && IsInStep)
                                                   ? StepInvisible
                                               : Changes ? StepWrites
                                                         : StepReads));
  const Code Both = c::sequence({Mark, Text});
  return IsCall ? c::parens(Both) : c::braces(Both);
}

/// Returns the function after which the helper for \p F is named, or null. Automata that track blocks match too many calls for that.
const FunctionDecl *namesakeOf(const Firing &F) {
  const auto *Call = dyn_cast_or_null<CallExpr>(F.S.E->Op.Node);
  return Call && F.Unit.isForReader() && F.A.BlockSets.empty()
             ? Call->getDirectCallee()
             : nullptr;
}

} // namespace

bool isPlainFits(const Site &S, const UnitWeave &Unit) {
  const Alternative *Alt = certainAlternative(S);
  if (!Alt || Alt->Bound.empty() || Alt->Bound[0].IsConversion ||
      Unit.GhostsOf[S.Automaton].Monitor)
    return false;
  const Transition &T = *Alt->T;
  return T.Actions.size() == 1 && T.Actions[0].K == Action::Kind::Assert &&
         T.Actions[0].Expr && isBlock(*T.Actions[0].Expr, "FITS") &&
         T.To == Transition::Target::State &&
         Unit.GhostsOf[S.Automaton].State.empty() &&
         !Unit.Automata[S.Automaton]->States[T.ToState].IsTarget;
}

Code SiteWriter::statement(const Site &S) {
  const Code Text = write(S, nullptr, false);
  // With one property, the readable form knows which one to name.
  if (Text.empty() || !Unit.Opts.IsReadable ||
      Unit.Names.front() == Unit.Names.back())
    return Text;
  return c::statements("/* $0 */ $1", Unit.Names[S.Automaton], Text);
}

Codes SiteWriter::statements(ArrayRef<const Site *> Sites) {
  Codes All;
  for (const Site *S : Sites)
    if (Code Text = statement(*S); !Text.empty()) {
      All.push_back(std::move(Text));
      Outcomes.woven(*S, "S");
    }
  return All;
}

Codes SiteWriter::calls(ArrayRef<const Site *> Sites, const char *Form,
                        const OperandText &Text) {
  Codes All;
  for (const Site *S : Sites)
    if (Code Call = call(*S, Text); !Call.empty()) {
      All.push_back(std::move(Call));
      Outcomes.woven(*S, Form);
    }
  return All;
}

Code SiteWriter::passThrough(const Site &S, const Expr *E, const Code &Value) {
  const Code Call = write(
      S, [&](const Expr *X) { return X == E ? c::hole(0) : Program.textOf(X); },
      /*IsCall=*/true, E);
  if (Call.empty())
    return Value;
  Outcomes.woven(S, "V");
  return c::fill(Call, Value);
}

Code SiteWriter::write(const Site &S, const OperandText &Text, bool IsCall,
                       const Expr *Returned) {
  const auto InRequestedForm = [&](const Code &Tree) {
    return IsCall ? Tree : c::statement(Tree);
  };
  if (S.Upkeep)
    return markAtomicStep(S, InRequestedForm(S.Upkeep([&](const Expr *E) {
                            return Program.textOf(E, Text);
                          })),
                          IsCall, Program.F, Unit);
  if (Outcomes.isSettled(S))
    return {}; // The site has already been reported as unsupported.
  // Declare the error function even if this site does not call it: consumers of
  // the output expect the declaration.
  Unit.Prims.markUsed(c::UsesError);
  Firing F{Program, S, S.Inst ? S.Inst->G : Unit.GhostsOf[S.Automaton], Text};
  F.Goal = goal(F);
  F.Returned = Returned;
  const Alternative *Certain = S.Goal ? certainAlternative(S) : nullptr;
  // The code for a coverage goal is already a single call, so a helper function
  // would save nothing.
  const bool IsOnlyGoal =
      Certain && Certain->T->Actions.empty() && (IsCall || !Unit.Opts.Explain);
  const Code Tree = IsOnlyGoal ? F.Goal : writeByShape(F, IsCall);
  if (!F.Problem.empty())
    Outcomes.refuse(&S, F.Problem,
                    F.Culprit ? originOf(F, F.Culprit->Range) : std::nullopt);
  else if (!Tree.acts())
    // No code is needed: the site only changes the automaton's state, which is
    // known statically and has no variable.
    Outcomes.settle(S);
  if (Outcomes.isSettled(S))
    return {};
  Unit.Prims.markUsed(Tree.uses());
  if (IsOnlyGoal && !IsCall)
    return c::statement(Tree);
  return markAtomicStep(S, InRequestedForm(Tree), IsCall, Program.F, Unit);
}

/// Returns the code that runs when the coverage goal at the site F.S is
/// reached. Returns empty code if the site is not a goal, or if the options
/// select a different goal.
Code SiteWriter::goal(Firing &F) {
  const unsigned Number = F.S.Goal;
  if (!Number || (Unit.Opts.Goal && Unit.Opts.Goal != Number))
    return {};
  if (Unit.Opts.Goal)
    return Unit.Opts.Explain
               ? emitExplainedError(
                     F, {}, "goal " + std::to_string(Number) + " is reached")
               : Unit.Prims.error(F.where());
  const std::string Name = "__transver_goal_" + std::to_string(Number);
  if (Unit.Fresh.isUsed(Name))
    F.problem(
        "the name of the function generated for this goal is already in use");
  Unit.Shared.line(c::statements("static void $0(void) {}", Name));
  return c::call(Name);
}

Code SiteWriter::reactions(Firing &F) {
  const Alternative *Only = templateOf(F.S, Unit);
  if (!Only)
    return translateReactions(F);
  F.Alt = Only;
  return Templates.ByTransition.try_emplace({F.S.Automaton, Only->T}, F)
      .first->second.fill(F);
}

Code SiteWriter::writeByShape(Firing &F, bool IsCall) {
  const auto Write = [&] { return IsCall ? writeCall(F) : reactions(F); };
  const Alternative *Only = templateOf(F.S, Unit);
  const auto Found =
      Templates.ByTransition.find({F.S.Automaton, Only ? Only->T : nullptr});
  if (Found == Templates.ByTransition.end() ||
      !Found->second.DependsOnlyOnLValue || F.Returned || namesakeOf(F))
    return Write();
  F.Alt = Only;
  ShapeHoles Shape(IsCall);
  Shape.Key = {reinterpret_cast<uintptr_t>(Only->T), F.S.Automaton, IsCall};
  if (const std::optional<unsigned> Number = Found->second.LValue)
    if (const Expr *E = F.bound(*Number).E; !E || !Shape.take(E, Program))
      return Write();
  const auto [Known, IsNew] = Templates.ByShape.try_emplace(
      StringRef(reinterpret_cast<const char *>(Shape.Key.data()),
                Shape.Key.size_in_bytes()));
  if (IsNew) {
    F.Shape = &Shape;
    Code Template = Write();
    F.Shape = nullptr;
    if (!F.Problem.empty())
      return {};
    if (!Shape.Missed)
      Known->second = std::move(Template);
  }
  if (Known->second.empty())
    return Write();
  return Shape.fill(Known->second, IsCall ? placeArgument(F.S) : F.where(),
                    Program, F.Text);
}

Code SiteWriter::writeCall(Firing &F) {
  // Generate the code inline where a helper function cannot be used. A helper
  // cannot see the saved copies of the program state, which are local
  // variables, and an external inline function must not call a static helper.
  if (F.shadowed() || (isExternalInline(Program.F) && isPlainFits(F.S, Unit)))
    return reactions(F);
  // Pass the ghost variables that are local to the instrumented function to the
  // helper by address.
  Ghosts G = F.G;
  SmallVector<std::pair<Code, const Local *>, 2> Pointed;
  const auto PointerAt = [](size_t I) {
    return c::quote("__transver_ghost$0", I);
  };
  for (const Local &Ghost :
       F.S.Inst ? ArrayRef<Local>(F.S.Inst->OfFunction) : ArrayRef<Local>()) {
    const Code Text = c::quote("(*$0)", PointerAt(Pointed.size()));
    Pointed.push_back({Text, &Ghost});
    if (G.State.text() == Ghost.Name)
      G.State = Text;
    for (auto &Entry : G.Locals)
      if (Entry.second.text() == Ghost.Name)
        Entry.second = Text;
  }
  HelperCall Helper(F.A.Name);
  if (const FunctionDecl *Callee = namesakeOf(F))
    Helper.Stem +=
        (F.S.Before ? "_before_" : "_after_") + Callee->getNameAsString();
  Firing Inside{Program, F.S, G, F.Text};
  Inside.Helper = &Helper;
  // Sites can share a helper if it tells them that it has failed. Otherwise the message is in its body.
  // A later pass takes reach_error() for the end of the execution.
  const bool ReturnsFailure = Unit.Opts.NamesViolations && !F.Returned &&
                              !Unit.Opts.Question.OverApproximates &&
                              !Unit.Opts.Question.IsLiveness &&
                              messagesOf(F.S, Unit).size() == 1;
  Inside.Where = ReturnsFailure ? "(reach_error(), __transver_fails = 1)"
                 : Unit.Opts.NamesViolations ? ""
                                             : "where";
  Inside.Shape = F.Shape;
  Inside.Goal = F.Goal;
  const Code Result =
      F.Returned ? Inside.pass(F.operand(F.Returned), F.Returned->getType())
                 : Code();
  Code Body = reactions(Inside);
  F.Culprit = Inside.Culprit;
  if (!Inside.Problem.empty())
    return F.problem(Inside.Problem);
  if (!Body.acts())
    return {};
  Unit.Prims.markUsed(Body.uses());
  for (size_t I = 0; I < Pointed.size(); ++I)
    if (const auto &[Text, Ghost] = Pointed[I]; c::contains(Body, Text))
      Helper.add(definePointer(*Ghost, PointerAt(I)),
                 c::quote("&$0", Ghost->Name));
  if (Body.uses(c::UsesError) && ReturnsFailure)
    return c::check(
        c::negated(Helper.finish(c::sequence({"int __transver_fails = 0", Body,
                                              "return __transver_fails"}),
                                 Unit.Shared, "int")),
        c::call(ReportMacro,
                F.Shape ? ShapeHoles::place() : placeArgument(F.S)));
  if (Body.uses(c::UsesError) && !Unit.Opts.NamesViolations) {
    const HelperPlace Place =
        helperPlace(F.Shape ? ShapeHoles::place() : placeArgument(F.S));
    Helper.add(Place.Parameter, Place.Argument);
    Body = c::sequence({Place.Use, Body});
  }
  if (!F.Returned)
    return Helper.finish(Body, Unit.Shared, "void");
  const QualType Type = F.Returned->getType();
  const auto Declare = [&](StringRef Name) {
    return declareValue(Type->isBuiltinType() ? Type.getCanonicalType() : Type,
                        Name, Unit);
  };
  const std::string Spelled = Declare("");
  return Helper.finish(
      c::sequence({Body, c::quote("return $0", Result)}), Unit.Shared,
      StringRef(Spelled).contains('(') ? Unit.Shared.type(Declare) : Spelled);
}

Code SiteWriter::placeArgument(const Site &S) const {
  if (Unit.isNative())
    return c::literal(describeSite(S, Program.F, Unit));
  if (Unit.Opts.NamesViolations)
    return nameViolation(S, Program.F, Unit);
  if (Unit.Opts.IsReadable)
    return {};
  const PresumedLoc Place =
      Unit.Context.getSourceManager().getPresumedLoc(locationOf(S, Program.F));
  return Place.isValid() ? Place.getLine() : 0;
}

SiteWriter::HelperPlace SiteWriter::helperPlace(const Code &Argument) const {
  if (Unit.Opts.NamesViolations)
    return {{}, {}, {}, c::error(c::call(ViolationMacro, Argument))};
  const Code Error = Unit.Prims.error("where");
  // The line shows up in a verifier's trace. Only the preprocessed form keeps the lines of the input.
  if (Unit.Opts.IsReadable && !Unit.isNative())
    return {{}, {}, {}, Error};
  return Unit.isNative()
             ? HelperPlace{"const char *where", Argument, {}, Error}
             : HelperPlace{"int line", Argument, "(void)line", Error};
}

SiteWriter::HelperPlace SiteWriter::placeForHelper(const Site &S,
                                                   const Arith &A) {
  Unit.Prims.markUsed(c::UsesError);
  HelperPlace Place = helperPlace(placeArgument(S));
  if (!Unit.Opts.Explain && !Unit.isMonitor())
    return Place;
  const OperandText Parameters = [&](const Expr *E) {
    return E == A.Left ? "a" : "b";
  };
  Firing F{Program, S, Unit.GhostsOf[S.Automaton], Parameters,
           certainAlternative(S)};
  F.Where = "where";
  Place.Error = violation(F, &F.Alt->T->Actions[0]);
  return Place;
}

} // namespace transver
