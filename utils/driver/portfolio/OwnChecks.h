//===- OwnChecks.h - Engines that look for it by themselves -----*- C++ -*-===//
//
// Some engines have checks of their own for what an automaton describes; its
// file says which (`NATIVE "cbmc --signed-overflow-check"`). `--engine
// cbmc:native` lets them work on the program as it is, with the same bodies of
// library functions.
//
// Such a check means almost what the automaton means, and costs less. So it is
// never the verdict alone: a violation counts if a run of the transformed
// program shows it, a proof if nobody finds a violation in that program either.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_PORTFOLIO_OWNCHECKS_H
#define TRANSVER_DRIVER_PORTFOLIO_OWNCHECKS_H

#include "driver/portfolio/Verdict.h"

namespace transver {

/// The options that make E look by itself for all that the automata of P
/// describe; none if it cannot, or if not the whole program is looked at.
std::vector<std::string> ownChecks(const Engine &E, const InstrumentedProgram &P);

/// Tells T what the analysis of shapes is asked about P, and how.
void prepareShapes(const Arguments &Args, const InstrumentedProgram &P, Task &T);

/// Adds to Words, for the plugin, automata for what For does unlike a machine: with
/// pointers of which a part is overwritten, and if OfLibrary in its own library. They are
/// written to Folder; false if they cannot be.
bool addCorrections(const Engine &For, const InstrumentedProgram &P, bool OfLibrary,
                    const TemporaryFolder &Folder,
                    std::vector<std::string> &Words);

/// Writes the program of \p P without its automata to T.Program and sets
/// T.ProfileFacts. Behavior in which the engine's library differs from the real
/// one becomes an error. Returns false on failure.
bool transformPlainly(const Arguments &Args, const InstrumentedProgram &P,
                      const Engine &For, const TemporaryFolder &Folder,
                      Task &T);

} // namespace transver

#endif
