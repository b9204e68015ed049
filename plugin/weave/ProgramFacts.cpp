//===- ProgramFacts.cpp - What the report says about the program ----------===//
// SPDX-License-Identifier: Apache-2.0

#include "weave/ProgramFacts.h"
#include "analysis/value/IntervalAnalysis.h"
#include "analysis/value/SimpleTermination.h"
#include "product/Access.h"
#include "support/DataModel.h"
#include "support/Library.h"
#include "support/TripCountEstimate.h"

using namespace clang;

namespace transver {

llvm::DenseSet<const Stmt *> reportProgramFacts(UnitWeave &Unit, UnitCFAs &CFAs,
                                                const KnownValues &Known) {
  ASTContext &Context = Unit.Context;
  const Options &Opts = Unit.Opts;
  ReportBuilder &Report = Unit.Report;
  const TerminatingLoops Plain =
      Opts.UsesValueAnalysis && !Opts.EnvironmentRepeats
          ? findTerminatingLoops(Context, Known)
          : TerminatingLoops();
  llvm::DenseSet<const Stmt *> TerminatingLoops;
  for (const auto &[Loop, ComputeReason] : Plain) {
    TerminatingLoops.insert(Loop);
    const PresumedLoc At =
        Context.getSourceManager().getPresumedLoc(Loop->getBeginLoc());
    if (At.isValid() &&
        !Context.getSourceManager().isInSystemHeader(Loop->getBeginLoc()))
      Report.addTerminatingLoop(
          {At.getFilename(), At.getLine(), ComputeReason.RankingFunction});
  }
  if (Opts.ExportsInvariants)
    Report.setLoopInvariants(exportLoopInvariants(Context, Known, Plain));
  DataModel Model = dataModelOf(Context);
  Report.setDataModel(Model.Bits, std::move(Model.Differences));
  if (Opts.Report.empty())
    return TerminatingLoops;
  if (namesAny(Context, Trait::TakesFileName))
    Report.setNamesFiles();
  if (CFAs.isWholeProgram() && CFAs.typePunning().areWritten())
    Report.setHalvesPointers();
  for (const TripCount &Each : estimateTripCounts(Context))
    Report.addTripCount(
        Each.Function->getName(),
        Context.getSourceManager().getPresumedLoc(Each.Where).getLine(),
        Each.Iterations, Each.Altogether);
  return TerminatingLoops;
}

} // namespace transver
