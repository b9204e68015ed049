//===- Module.cpp - The entry point of the module -------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "analysis/effects/OrderDependence.h"
#include "automaton/DiagnosticSink.h"
#include "passes/entry/Entry.h"
#include "passes/modular/Candidates.h"
#include "passes/modular/Lowering.h"
#include "passes/modular/Modular.h"
#include "passes/modular/Search.h"
#include "support/ast/Attributes.h"
#include "support/ast/BitFields.h"
#include "support/ast/Children.h"
#include "support/ast/Visitor.h"
#include "weave/unit/OtherUnits.h"

using namespace clang;

namespace transver {
namespace modular {
namespace {

class Builder {
public:
  Builder(Program &P, const Job &J, const FunctionDecl *Entry)
      : P(P), J(J), Unit(P.Context), Calls(P, Unit, Entry),
        Given(J.Opts, *J.Tokens, P.Context),
        HasAliases(llvm::any_of(
            fileScopeDecls<VarDecl>(P.Context), [](const VarDecl *V) {
              return isAlias(*V) || V->hasAttr<AsmLabelAttr>();
            })) {}

  bool run() {
    for (Function *F : P.Functions)
      if (F == F->Component.front())
        lowerComponent(F->Component);
    for (Function *F : P.Functions)
      for (Function *Callee : F->Callees)
        Callee->IsOpen |= F->IsOpaque;
    for (Function *F : P.Functions) {
      keepClausesOnInputs(*F);
      markIntended(*F);
      if (!J.Opts.ProvedLines.empty())
        markPromising(*F);
      guessClauses(P, *F);
      if (F->IsRecursive && F == F->Component.front())
        guessRecursionMeasures(F->Component);
    }
    return Given.report();
  }

private:
  Interface lower(Function &F) {
    const auto IsExposed = [&](const VarDecl &V) {
      return HasAliases || V.isExternallyVisible() || V.hasAttr<UsedAttr>() ||
             findAttribute<SectionAttr>(V) || Unit.isAddressTaken(&V);
    };
    Aliasing Known{IsExposed};
    Known.Input = P.Input;
    Known.Errno = P.Errno;
    Known.PointerSize = P.Pointer.Bits / 8;
    std::set<unsigned> Captures = findEscapes(F, Calls, Known);
    Lowering(P, F, Calls, Known, *J.Tokens).run();
    Given.addTo(F);
    Interface Face = slice(F, Known);
    Face.Captures = std::move(Captures);
    if (F.IsOpaque)
      forget(F, Face);
    return Face;
  }

  /// Gives \p Face any effect.
  static void forget(Function &F, Interface &Face) {
    Face = {{},   {Location::anywhere(Location::Reach::Everything)},
            {},   {},
            true, true};
    for (unsigned I = 0; I < F.Decl.getNumParams(); ++I)
      Face.Captures.insert(I);
    F.Code.Cells.clear();
  }

  void lowerComponent(ArrayRef<Function *> Component) {
    constexpr unsigned MaxRounds = 5, MaxInlinedSize = 60;
    if (Function &F = *Component[0]; !F.IsRecursive) {
      F.Face = lower(F);
      F.IsInlined = F.Loops.empty() && !F.IsOpaque && F.Requires.empty() &&
                    F.Code.Size <= MaxInlinedSize;
      return;
    }
    // The interfaces grow until each function's calls of the others are covered.
    for (unsigned Round = 0; Round < MaxRounds; ++Round) {
      bool HasChanged = false;
      for (Function *F : Component) {
        Interface Face = lower(*F);
        HasChanged |= Face.key() != F->Face.key();
        F->Face = std::move(Face);
      }
      if (!HasChanged)
        return;
    }
    for (Function *F : Component)
      forget(*F, F->Face);
    for (Function *F : Component) {
      lower(*F);
      forget(*F, F->Face);
    }
  }

  /// Where the loop prover has failed, only the summary of a callee can help.
  void markPromising(Function &F) const {
    for (Cycle &L : F.Loops) {
      const ArrayRef<Node> Inside = F.Code.nodesOf(&L - F.Loops.data());
      const std::set<unsigned> Erratic = F.Code.findErratic(Inside);
      const auto IsSteady = [&](std::optional<unsigned> I) {
        return I && F.Code.Places[*I].IsTracked && !Erratic.count(*I);
      };
      const auto HasUsefulSummary = [&](const Node &N) {
        if (N.Is != Node::Invoke ||
            !F.Code.Calls[N.Index].Callee->Face.HasCycles)
          return false;
        const Call &Site = F.Code.Calls[N.Index];
        return llvm::any_of(
                   Site.Cells,
                   [&](const Call::Cell &C) { return IsSteady(C.Target); }) ||
               (IsSteady(Site.Result) &&
                llvm::any_of(L.Modified,
                             [&](unsigned I) {
                               return IsSteady(I) &&
                                      F.Code.Places[I].Is == Place::Variable &&
                                      F.Code.Places[I].IsStepped;
                             }) &&
                Site.Callee->Code.Returned.size() < 2);
      };
      L.IsPromising =
          llvm::any_of(Inside, HasUsefulSummary) ||
          llvm::is_contained(
              J.Opts.ProvedLines,
              std::to_string(
                  P.Context.getSourceManager().getPresumedLineNumber(L.At)));
    }
  }

  /// A caller can assert only what speaks of the values that it passes.
  static void keepClausesOnInputs(Function &F) {
    const std::vector<unsigned> Inputs = F.Code.inputs();
    for (std::vector<Clause> *All : {&F.Requires, &F.Recursion.Measures})
      llvm::erase_if(*All, [&](const Clause &C) {
        bool IsHidden = false;
        forEachAtom(C.Code, [&](Atom A) {
          IsHidden |= !llvm::is_contained(Inputs, A.Place);
        });
        return IsHidden;
      });
  }

  void markIntended(Function &F) const {
    const SourceManager &SM = P.Context.getSourceManager();
    for (Cycle &L : F.Loops)
      L.IsIntended = llvm::any_of(J.Opts.IgnoreRules, [&](const Ignored &Rule) {
        return Rule.covers(
            J.Opts.Question.Properties, SM.getPresumedLoc(L.At),
            F.Decl.getName(), SM.getPresumedLineNumber(F.Decl.getBeginLoc()),
            SM.getPresumedLineNumber(F.Decl.getBody()->getBeginLoc()));
      });
  }

  Program &P;
  const Job &J;
  UnitCFAs Unit;
  const CallStructure Calls;
  Annotations Given;
  const bool HasAliases;
};

/// Warns about the cycles for which a verifier will probably fail. Returns true if there is none.
bool reportOpenCycles(const Program &P, bool Warns) {
  bool IsComplete = true;
  const auto Warn = [&](SourceLocation At, const Twine &Text) {
    if (Warns)
      advise(P.Context.getDiagnostics(), DiagnosticsEngine::Warning, At,
             "transver: " + Text);
  };
  for (const Function *F : P.Functions) {
    IsComplete &= F->Problems.empty();
    if (F->IsRecursive && !F->Recursion.IsRanked && F == F->Component.front())
      IsComplete = false,
      Warn(F->Recursion.At, "no ranking function was found for this recursion");
    for (const Cycle &L : F->Loops) {
      if (!L.IsRanked && !L.IsIntended)
        IsComplete = false,
        Warn(L.At, "no ranking function was found for this loop");
      for (const Clause &C : L.Invariants)
        if (C.From == Clause::Annotation && !C.IsChosen)
          Warn(C.At,
               "this invariant is left out, because it could not be proved");
      if (L.IsRanked && !L.Measures.empty() &&
          L.Measures[0].From == Clause::Annotation &&
          llvm::any_of(L.Ranking, [&](unsigned I) {
            return L.Measures[I].From == Clause::Guess;
          }))
        Warn(L.Measures[0].At,
             "this variant is replaced, because it could not be proved");
    }
  }
  return IsComplete;
}

/// That induction sees only the calls in the text, and evaluates each operand as Clang does.
bool suitsWholeProgramInduction(ASTContext &Context) {
  UnitCFAs Unit(Context);
  return !hasHiddenCalls(Context) && !findOrderDependence(Unit) &&
         !anyInUserCode(Context, [&](const Stmt *S) {
           const auto *Call = dyn_cast<CallExpr>(S);
           return (Call && maySkipOperand(*Call, Context)) ||
                  usesDisputedBitField(*S, Context);
         });
}

} // namespace
} // namespace modular

/// Returns true if the job is to go on with the induction over the whole program.
extern "C" bool transverRunModule(Job &J) {
  using namespace modular;
  ASTContext &Context = *J.Context;
  const Options &Opts = J.Opts;
  const std::string &Named =
      Opts.Entry.empty() ? J.Models.Main.Function : Opts.Entry;
  std::string Nearest;
  const FunctionDecl *Entry =
      findEntry(Context, Named.empty() ? "main" : Named, Nearest);
  if (!Entry && !Named.empty())
    return J.fail("no function '" + Named + "' is defined here" +
                  didYouMean(Nearest));
  const bool IsClosed = Entry && Entry->isMain() && Opts.ProvedLines.empty() &&
                        !hasOtherUnits(Context);
  const auto MayBeWhole = [&] {
    return (IsClosed || (Entry && !J.Models.Directory.empty())) &&
           Opts.Clauses == ClauseDialect::None &&
           suitsWholeProgramInduction(Context);
  };
  // There, the user's options may speak of arrays and of earlier iterations.
  if (!Opts.Candidates.empty() &&
      (IsClosed ||
       llvm::any_of(Opts.Candidates,
                    [](StringRef C) { return C.contains("AnyPrev"); })) &&
      MayBeWhole())
    return true;
  Program P(Context);
  if (Context.getTypeSize(Context.IntTy) != 32 || Context.getCharWidth() != 8 ||
      (P.Pointer.Bits != 32 && P.Pointer.Bits != 64))
    return MayBeWhole() ||
           J.fail("loop abstraction needs a target with 32 or 64 bits");
  if (Named.empty() && !IsClosed)
    Entry = nullptr;
  if (!Builder(P, J, Entry).run())
    return false;
  const bool Warns = Opts.Warns && !Opts.IsQuiet;
  if (llvm::Error E = chooseClauses(P))
    advise(Context.getDiagnostics(), DiagnosticsEngine::Warning, {},
           "transver: the search for clauses has failed: " +
               toString(std::move(E)));
  if (IsClosed && !reportOpenCycles(P, /*Warns=*/false) && MayBeWhole() &&
      J.searchWholeProgram())
    return true;
  reportOpenCycles(P, Warns);
  J.New.Text = writeTask(P, J, Entry);
  if (!Opts.Report.empty())
    J.New.Report = writeReport(P, J);
  if (J.write() && Opts.Clauses != ClauseDialect::None)
    llvm::outs() << writePatch(P, *J.Tokens, Opts.Clauses);
  return false;
}

} // namespace transver
