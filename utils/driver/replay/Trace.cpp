//===- Trace.cpp - Replay with an execution trace -------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/replay/Trace.h"
#include "driver/support/Files.h"
#include "driver/support/Limits.h"
#include "llvm/Support/FileSystem.h"

using namespace llvm;

namespace transver {

// The automata that record a trace, embedded by the build.
extern const char report_steps_ia[], report_ways_ia[];

Replayed traceAlarm(const ProgramOptions &Source, const InstrumentedProgram &P,
                    const EngineAlarm &A, const TemporaryDirectory &Dir,
                    Traced Detail) {
  const bool IsAll = Detail == Traced::Steps;
  const std::string Steps = Dir.file("steps.ia");
  Task T = P.T;
  T.Program = Dir.file("program-that-tells-its-steps.c");
  if (writeWholeFile(Steps, IsAll ? report_steps_ia : report_ways_ia) ||
      !transformAgain(
          Source, withOptions(P, A.Instead),
          {IsAll ? "explain=yes" : "explain=branches", "automaton=" + Steps},
          T.Program))
    return {};
  const std::string Own = Dir.file(IsAll ? "trace" : "ways");
  (void)sys::fs::create_directory(Own);
  Session S(T, Own, Limits{after(120)});
  EngineAlarm Again = A;
  // The alarm must be confirmed by this replay, not by the engine's execution.
  Again.RanNatively = false;
  return Replay(S).run(Again);
}

} // namespace transver
