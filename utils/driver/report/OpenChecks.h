//===- OpenChecks.h - What an unknown verdict leaves open -------*- C++ -*-===//

#ifndef TRANSVER_DRIVER_REPORT_OPENCHECKS_H
#define TRANSVER_DRIVER_REPORT_OPENCHECKS_H

#include "driver/portfolio/Verdict.h"

namespace transver {

/// Returns the number of V.Sites that are not proved.
size_t countOpenChecks(const Verdict &V);

/// Prints how many checks of \p V are proved, after \p Prefix, and the locations
/// of up to \p MaxSites open ones. Prints nothing if no check is open.
void printOpenChecks(const Verdict &V, llvm::StringRef Prefix, size_t MaxSites,
                     llvm::raw_ostream &OS);

/// Returns a sentence such as "tested with 1,200 executions, which covered 35 edges".
std::string describeTesting(const FuzzingProgress &Tested);

/// Writes the attributes `checks`, `tested` and `next_step`.
void printCheckAttributes(const Verdict &V, llvm::json::OStream &JSON);

/// Returns the step that is most likely to decide \p V, the unknown verdict for
/// some properties of \p P.
std::string suggestNextStep(const Arguments &Args, const InstrumentedProgram &P,
                            const Verdict &V);

} // namespace transver

#endif
