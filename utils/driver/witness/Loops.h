//===- Loops.h - The invariants of a proof, for a witness -------*- C++ -*-===//
//
// A proof has up to two parts: what the plugin has seen for itself, and did not weave;
// and what an engine has shown of the rest. Each says why one entry of a loop ends. But
// `\at(j, AnyPrev)` is j at *any* earlier visit, so a loop within another one has that
// one's argument, too:
//
//     for (i = 0; i < n; i++)          i > \at(i, AnyPrev)
//       for (j = 0; j < i; j++)        i > \at(i, AnyPrev) || j > \at(j, AnyPrev)
//
// What may be false there is left out: a witness that says less is only weaker.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_WITNESS_LOOPS_H
#define TRANSVER_DRIVER_WITNESS_LOOPS_H

#include "driver/engines/Invariant.h"
#include "shared/Reported.h"

namespace transver {

/// Makes transition invariants of one entry true of all visits, or removes them.
void generalizeToAllVisits(std::vector<Invariant> &All,
                     llvm::ArrayRef<reported::Loop> Loops);

} // namespace transver

#endif
