//===- Portfolio.h - What the engines are asked -----------------*- C++ -*-===//
//
// One question is a program with one or more properties woven in: engines work
// on it side by side until the first definite answer. `check` asks one if the
// user named a property, and several if not (CheckAll.h).
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_PORTFOLIO_PORTFOLIO_H
#define TRANSVER_DRIVER_PORTFOLIO_PORTFOLIO_H

#include "driver/portfolio/EngineSelection.h"
#include "driver/support/Limits.h"
#include "driver/portfolio/Verdict.h"

namespace transver {

/// What the words of the command say, but for the transformation.
struct CheckOptions {
  std::vector<EngineInstance> Engines;
  AskedLimits Limits;
  Clock::time_point End; ///< of the time for all questions
  unsigned AtOnce = 64;
  std::string ReportFile; ///< empty: none
  /// An engine that finds no violation ends the others also where that is no
  /// proof of all the properties.
  bool SilenceEnds = false;
  /// The argument is wanted, also where no operation can violate the property.
  bool RequiresEngine = false;
};

/// Reads them; reports what is wrong, and returns false.
bool readWanted(const Arguments &Args, CheckOptions &W);

/// Transforms the program as P.Words say, asks the engines of W, and puts what
/// their answers mean into V, whose Property is its name there. Folder is for
/// this question alone. An exit status that is not 0 if there is no answer.
int runPortfolio(const Arguments &Args, CheckOptions W, Limits Within,
            const TemporaryFolder &Folder, InstrumentedProgram &P, Verdict &V);

/// Lets the plugin decide by values what needs no engine (plugin/analysis/value/IntervalAnalysis.h);
/// who names an engine wants to know what that one says.
void followValues(const Arguments &Args, std::vector<std::string> &Words);

} // namespace transver

#endif
