//===- CrossCheck.h - Testing a proof by execution --------------*- C++ -*-===//
//
// Before a proof is printed, the unmodified program runs on a few inputs under
// sanitizers. These runs share no code with the instrumentation, the analyses or
// the library models, so a report about a proved property exposes a bug in
// TransVer. This is a second line of defense; no proof may rely on it.
//
// Nothing is run if the program does not link on its own, as with undefined or
// __VERIFIER_ functions, or if options restrict the proof to some executions.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_PORTFOLIO_CROSSCHECK_H
#define TRANSVER_DRIVER_PORTFOLIO_CROSSCHECK_H

#include "driver/portfolio/Verdict.h"

namespace transver {

/// Tests the proofs of the properties \p Proved of \p P, until about \p End.
/// Returns a `false` verdict for the first that a sanitizer contradicts.
std::optional<Verdict> crossCheck(const ProgramOptions &Source,
                                  const InstrumentedProgram &P,
                                  llvm::ArrayRef<std::string> Proved,
                                  Clock::time_point End);

} // namespace transver

#endif
