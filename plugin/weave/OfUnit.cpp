//===- OfUnit.cpp - Unit-wide entries of the report -----------------------===//

#include "weave/OfUnit.h"
#include "output/Report.h"
#include "product/Access.h"
#include "analysis/value/SimpleTermination.h"
#include "analysis/value/IntervalAnalysis.h"
#include "support/DataModel.h"
#include "support/Library.h"
#include "support/TripCountEstimate.h"
#include "weave/discharge/Inviolable.h"
#include "weave/discharge/UntrackedPointers.h"
#include "weave/ghost/AssignedFlags.h"
#include "weave/ghost/Blocks.h"
#include "weave/ghost/Shadows.h"

using namespace clang;

namespace transver {

static std::string whyAddressesCount(UnitCFAs &CFAs) {
  const Expr *Bits = CFAs.calls().addressBits();
  const SourceManager &SM = CFAs.Context.getSourceManager();
  const PresumedLoc At =
      Bits ? SM.getPresumedLoc(SM.getExpansionLoc(Bits->getExprLoc()))
           : PresumedLoc();
  return At.isInvalid()
             ? ""
             : std::string("the last bits of an address count, and no engine "
                           "knows them: ") +
                   At.getFilename() + ":" + std::to_string(At.getLine());
}

llvm::DenseSet<const Stmt *> tellOfProgram(UnitWeave &Unit, UnitCFAs &CFAs,
                                           const KnownValues &Known) {
  ASTContext &Context = Unit.Context;
  const Options &Opts = Unit.Opts;
  ReportBuilder &Report = Unit.Report;
  const EndingLoops Plain = Opts.UsesValueAnalysis && !Opts.EnvironmentRepeats
                                ? endingLoops(Context, Known)
                                : EndingLoops();
  llvm::DenseSet<const Stmt *> Ending;
  for (const auto &[Loop, Why] : Plain) {
    Ending.insert(Loop);
    const PresumedLoc At =
        Context.getSourceManager().getPresumedLoc(Loop->getBeginLoc());
    if (At.isValid() &&
        !Context.getSourceManager().isInSystemHeader(Loop->getBeginLoc()))
      Report.addEnding({At.getFilename(), At.getLine(), Why.Falls});
  }
  if (Opts.TellsInvariants)
    Report.setHeads(tellLoops(Context, Known, Plain));
  DataModel Model = dataModelOf(Context);
  Report.setDataModel(Model.Bits, std::move(Model.Differences));
  if (Opts.Report.empty())
    return Ending;
  if (namesAny(Context, Trait::NamesFiles))
    Report.setNamesFiles();
  if (CFAs.isWholeProgram() && CFAs.overlays().areWritten())
    Report.setHalvesPointers();
  for (const RoundCount &Each : countRounds(Context))
    Report.addRounds(
        Each.Function->getName(),
        Context.getSourceManager().getPresumedLoc(Each.Where).getLine(),
        Each.Rounds, Each.Altogether);
  return Ending;
}

void tellDoubtsOfUnit(UnitWeave &Unit, UnitCFAs &CFAs) {
  if (Unit.Opts.Report.empty())
    return;
  ASTContext &Context = Unit.Context;
  // Why is evaluated at most once, and only if an automaton is affected.
  // IsUnseen means that the engines' built-in checks have the same gap.
  const auto Tell = [&](llvm::function_ref<bool(const Automaton &)> Concerns,
                        llvm::function_ref<std::string()> Why,
                        bool IsUnseen = false) {
    std::optional<std::string> Reason;
    for (unsigned I = 0; I < Unit.Automata.size(); ++I) {
      if (!Concerns(*Unit.Automata[I]))
        continue;
      if (!Reason)
        Reason = Why();
      if (!Reason->empty())
        IsUnseen ? Unit.Report.addUnseen(I, *Reason)
                 : Unit.Report.addDoubt(I, *Reason);
    }
  };
  Tell([&](const Automaton &A) { return Unit.Shadow && !A.Shadows.empty(); },
       [&] { return Unit.Shadow->whyNoProof(); });
  Tell(asksAssigned, [&] { return notAsked(Context, Unit.Known); });
  Tell(asksForAccess, [&] { return unseenAccess(Context); });
  Tell(
      [&](const Automaton &A) {
        return Unit.Opts.Prof != Profile::Native && asks(A, "WITHIN");
      },
      [&] { return whyEndUnseen(Context); }, /*IsUnseen=*/true);
  Tell([&](const Automaton &A) { return missesAtomics(A, Context); },
       [] { return "what atomic builtins access is not looked at"; });
  Tell([&](const Automaton &A) { return missesComplex(A, Context); },
       [] { return "operations on complex integers are not looked at"; },
       /*IsUnseen=*/true);
  Tell([](const Automaton &) { return true; },
       [&] { return whyAddressesCount(CFAs); });
}

} // namespace transver
