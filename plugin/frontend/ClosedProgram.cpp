//===- ClosedProgram.cpp - Making the environment part of a program -------===//
// SPDX-License-Identifier: Apache-2.0

#include "frontend/ClosedProgram.h"
#include "automaton/DiagnosticSink.h"
#include "frontend/Units.h"
#include "passes/entry/InputUsage.h"
#include "passes/link/AllocationFailures.h"
#include "passes/link/Rewrites.h"
#include "passes/link/ScanfCalls.h"
#include "passes/link/TaskIdioms.h"
#include "support/Compat.h"
#include "support/Library.h"
#include "support/Types.h"
#include "support/ast/Children.h"
#include "weave/discharge/AutomatonQueries.h"
#include "weave/discharge/PatternMistakes.h"
#include "weave/ghost/AssignedFlags.h"

using namespace clang;

namespace transver {

/// Returns true if an idle loop should become an exit: leaks are checked or the
/// program \p IsTested, and no other automaton can tell the difference.
static bool mayExitWhenIdle(const LoadedAutomata &Automata, bool IsTested) {
  bool ChecksLeaks = false;
  for (const WovenAutomaton &W : Automata.all())
    if (onlyChecksLeaks(*W.A))
      ChecksLeaks = true;
    else if (matchesExit(*W.A) || W.A->isPerLoopOrFunction() ||
             W.A->States.size() > 1 || (W.IsUsers && W.A->BlockSets.empty()))
      return false;
  return ChecksLeaks || IsTested;
}

/// Returns true if the source text of some automaton contains \p Part. This
/// approximates whether an automaton matches a function with such a name.
static bool mentionsText(const LoadedAutomata &Automata, StringRef Part) {
  return llvm::any_of(Automata.Entries, [&](const auto &Each) {
    return llvm::any_of(Each->Text.Buffers, [&](const auto &Text) {
      return Text->getBuffer().contains(Part);
    });
  });
}

/// Returns true if \p A has several states or an action other than an
/// assertion, so that one event can affect later checks.
static bool hasState(const Automaton &A) {
  return A.States.size() > 1 || A.anyTransition([](const Transition &T) {
    return llvm::any_of(T.Actions, [](const Action &Each) {
      return Each.K != Action::Kind::Assert;
    });
  });
}

/// Returns true if the function \p Name is meant to abort, as `die(message)` is.
static bool isMeantToAbort(StringRef Name, const ASTContext &Context) {
  const FunctionDecl *F = Name.empty() ? nullptr : functionNamed(Name, Context);
  const auto Aborts = [](const Stmt *S) {
    const auto *Call = dyn_cast<CallExpr>(S);
    return Call && Call->getDirectCallee() &&
           has(*Call->getDirectCallee(), Trait::RaisesAbort);
  };
  return F && F->hasBody() &&
         (F->isNoReturn() ? anyIn(F->getBody(), Aborts)
                          : llvm::any_of(F->getBody()->children(), Aborts));
}

bool namesExist(const LoadedAutomata &Automata, const ASTContext &Context) {
  return llvm::all_of(Automata.all(), [&](const WovenAutomaton &W) {
    return !W.IsUsers || !hasMistakenCallee(*W.A, Context);
  });
}

Signals analyzeSignals(const Job &J, AroundProgram &Around) {
  Signals Found;
  std::string Functions;
  compat::runOnThread(StackBytes, [&] {
    Found = instrumentSignals(*J.Context, *J.Tokens, Functions);
  });
  if (Found.MaxSignals &&
      (!J.Models.Main.Function.empty() ||
       llvm::any_of(J.Automata->all(), [&](const WovenAutomaton &Each) {
         // A user's automaton may observe that a handler ends the program or
         // changes the automaton's state. The engines' built-in checks are not
         // considered.
         return (Each.IsUsers && (Found.MayEnd || hasState(*Each.A))) ||
                (Found.MayEnd && matchesExit(*Each.A)) ||
                (Found.Calls && Each.A->States.size() > 1);
       }))) {
    Found = Signals();
    Found.AreModeled = false;
  }
  if (!Found.Passed.empty())
    Around.Before += Functions;
  return Found;
}

void makeEffectsExplicit(const Job &J, const ModelLibrary &W, UnitText &Program,
                         AroundProgram &Always) {
  ASTContext &Context = *J.Context;
  const ModelOptions &Given = J.Models;
  const Options &Opts = J.Opts;
  const LoadedAutomata &Automata = *J.Automata;
  RewrittenUnit Unit{Context, *J.Tokens, Program, Always.Before};
  const bool HasSignals = !Program.Passed.empty();
  if (Opts.Shapes == ShapesKind::None &&
      llvm::none_of(Automata.all(), [](const WovenAutomaton &Each) {
        return usesAssigned(*Each.A);
      }))
    initializeWithInputs(Unit);
  if (Given.AllMayFail) {
    injectAllocationFailures(Unit,
                             [&](StringRef Name) { return W.mayHave(Name); });
    injectThreadFailures(Unit);
    excuseGivingUp(Unit);
  } else if (Given.MayFail) {
    injectReallocFailures(Unit);
  }
  // An automaton that names abort() decides for itself.
  const auto Observes = [&](const std::string &Name) {
    return mentionsText(Automata, "{" + Name + "(") ||
           llvm::is_contained(Opts.ShapeChecks, "call:" + Name);
  };
  if (const bool IsAssertion = Observes("__assert_fail") &&
                               !Observes("abort") &&
                               !isMeantToAbort(Given.Main.Function, Context);
      IsAssertion || Given.AllMayFail)
    redirectAborts(Unit, IsAssertion, Given.AllMayFail,
                   /*IncludesTraps=*/Given.hasHarness() &&
                       !mentionsText(Automata, "{__builtin_trap("));
  if (!Given.HasLibrary && Opts.LoopAbstraction == LoopAbstractionKind::None &&
      !llvm::is_contained(Given.Macros, NativeModelsMacro) &&
      !mentionsText(Automata, "scanf"))
    specializeScans(Unit);
  redirectBuiltinAliases(Unit);
  spellOutDataModel(Unit);
  modelHardware(Unit, Given.hasModelLimits());
  lowerCleanups(Unit);
  if (!HasSignals &&
      llvm::any_of(Automata.all(), [](const WovenAutomaton &Each) {
        return matchesAccesses(*Each.A);
      }))
    exposeBuiltinAccesses(Unit);
  if (Opts.LoopAbstraction == LoopAbstractionKind::Search && !Automata.Then &&
      Opts.Candidates.empty() && !HasSignals && Program.Rewritten.empty())
    reduceStrength(Unit);
  if (Given.hasHarness() || !Opts.Condition.empty())
    return;
  std::string Reason;
  if (!Opts.IsReadable && isWorthPruning(Context) &&
      namesExist(Automata, Context))
    Program.EntryFunction = findEntry(Context, "main", Reason);
  const ReachableScope Reachable(Context);
  normalizeDialect(Unit);
  if (Opts.Shapes == ShapesKind::None &&
      mayExitWhenIdle(Automata,
                      Given.HasLibrary && isWrittenForVerifiers(Context)))
    exitAtIdleLoops(Unit);
  const bool IsExecuted = !Given.hasModelLimits();
  if (IsExecuted)
    trapKernelAssembly(Unit);
  Always.After += emitFallbacks(Context, IsExecuted);
}

std::string generateHarness(const Job &J, Options &Opts, Replacements &Edits,
                            std::string &Before) {
  const ASTContext &Context = *J.Context;
  DiagnosticsEngine &Diags = Context.getDiagnostics();
  Entry Main = J.Models.Main;
  std::string Nearest, Reason;
  const FunctionDecl *F = findEntry(Context, Main.Function, Nearest);
  if (!F) {
    error(Diags, "no function '" + Main.Function + "' is defined here" +
                     didYouMean(Nearest));
    return "";
  }
  Main.LogsPreconditions = !needsLowering(Opts.Prof, 0) &&
                           Opts.LoopAbstraction == LoopAbstractionKind::None;
  Opts.CannotLeak = !InputUsage(*F).MayAllocate;
  Main.ChecksLeaks =
      llvm::any_of(J.Automata->all(), [](const WovenAutomaton &A) {
        return onlyChecksLeaks(*A.A);
      });
  Main.ChecksExit =
      !J.Models.ChecksReturn &&
      llvm::any_of(J.Automata->all(), [&](const WovenAutomaton &A) {
        return matchesExit(*A.A) && !(Opts.CannotLeak && onlyChecksLeaks(*A.A));
      });
  if (!Main.Stated.empty()) {
    ModelDeclarations Declarations(Context);
    if (const Requirement *Unchecked =
            checkRequirements(*F, *J.Tokens, Main.Stated, Declarations, Edits))
      Opts.UncheckedRequirement = "calls of " + Unchecked->Function +
                                  "() are not checked for its precondition";
    Before += Declarations.text().str();
  }
  std::string Text = emitHarness(*F, Main, Reason);
  if (Text.empty())
    errorAt(Diags, F->getLocation(), "'%0': %1") << Main.Function << Reason;
  return Text;
}

} // namespace transver
