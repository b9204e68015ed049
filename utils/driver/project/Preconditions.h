//===- Preconditions.h - Preconditions from counterexamples -----*- C++ -*-===//

#ifndef TRANSVER_DRIVER_PROJECT_PRECONDITIONS_H
#define TRANSVER_DRIVER_PROJECT_PRECONDITIONS_H

#include "driver/portfolio/Portfolio.h"

namespace transver {

/// The same as runPortfolio; about one function it asks again as long as its callers can
/// keep what was found from happening (Needs.cpp). V.Needs are known already.
int checkQuery(const ProgramOptions &Source, const CheckOptions &W, Limits Within,
        const TemporaryFolder &Folder, InstrumentedProgram &P, Verdict &V);

} // namespace transver

#endif
