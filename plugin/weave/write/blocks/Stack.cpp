//===- Stack.cpp - FRAME_SIZE and STACK_LIMIT -----------------------------===//
// SPDX-License-Identifier: Apache-2.0
//
// A proof needs an upper bound on the stack, and a report a lower bound. Output
// for verifiers therefore uses the former, and monitors and replays the latter.
//
//===----------------------------------------------------------------------===//

#include "analysis/value/StackUsage.h"
#include "support/Library.h"
#include "support/Locations.h"
#include "support/Types.h"
#include "weave/write/Firing.h"

using namespace clang;

namespace transver {

static bool usesLowerBound(const UnitWeave &Unit) {
  return Unit.isNative() || Unit.Opts.Explain;
}

Code expandFRAME_SIZE(Firing &F, const CExpr &) {
  const FrameSize Size = estimateFrame(F.Program.F, F.Unit.Known);
  if (Size.Unbounded.isValid()) {
    const char *Reason = "no bound is known for this use of the stack";
    F.Unit.Report.addCaveat(
        F.S.Automaton, LocatedReason(Reason, Size.Unbounded, F.Context).str());
    F.Unit.Gaps.push_back({Size.Unbounded, Reason, UseOtherEngines});
  }
  if (!usesLowerBound(F.Unit))
    return Size.Upper;
  // longjmp() leaves functions without running their instrumentation.
  const auto IsUsed = [&](StringRef Name) {
    return isReferencedIn(F.Context, Name);
  };
  return llvm::any_of(functionsOf(External::Jumps), IsUsed) ? 0 : Size.Lower;
}

Code expandSTACK_LIMIT(Firing &F, const CExpr &) {
  const uint64_t Limit = uint64_t(F.Unit.Opts.StackKiB) << 10;
  // The real stack may overflow before the lower bound reaches the limit, and a
  // longjmp() in another unit makes the bound too large.
  if (F.Unit.isMonitor())
    return c::error(c::quote("(__transver_stack_exceeds($0, "
                             "__builtin_frame_address(0), $1) ? $0 : ~0ul)",
                             Limit, F.where()));
  return usesLowerBound(F.Unit) ? Limit : usableStack(Limit);
}

} // namespace transver
