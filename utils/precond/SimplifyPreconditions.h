//===- SimplifyPreconditions.h - Needs, as few and as weak as they can be told -*- C++ -*-===//
//
// Needs are found twice. The first time they keep only a few of their premises, which makes
// proofs fast and needs short, but may forbid calls that are right. The second time they keep
// all. What is told is the short ones wherever they ask for no more than the long ones.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PRECOND_SIMPLIFYPRECONDITIONS_H
#define TRANSVER_PRECOND_SIMPLIFYPRECONDITIONS_H

#include "Knowledge.h"
#include <optional>

namespace transver::precond {

bool shareSymbols(Ref A, Ref B);
/// The indices in T that rounds change; `for each i` can speak of one.
llvm::SetVector<Ref> indicesIn(Ref T);
/// Whether Premise speaks of no element or node but those of Holds: others would be told by the
/// same name.
bool variesWith(Ref Premise, Ref Holds);
Ref allOf(llvm::ArrayRef<Need> Needs);

/// Leaves out the needs that others say for the calls that they were found for; whether less is
/// asked of other calls then. It remains to be seen whether the rest suffice.
bool dropHasty(std::vector<Need> &Needs, Deadline Until);

/// Leaves out what the others say already.
void simplify(std::vector<Need> &Needs, Deadline Until);

/// Needs that say at least what Exact say, and allow calls that Rough forbid; nothing if there are
/// none. What is needed for loops is guessed each time: if it HasLoops they forbid no new calls.
std::optional<std::vector<Need>> between(llvm::ArrayRef<Need> Rough,
                                         std::vector<Need> Exact, bool HasLoops,
                                         Deadline Until);

} // namespace transver::precond

#endif
