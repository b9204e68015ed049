//===- Induction.cpp - Proofs for unbounded loops -------------------------===//
// SPDX-License-Identifier: Apache-2.0
//
// Two engines share one search (inference/Search.h): `ranking` for termination
// and liveness, and `invariants` for safety. The search starts with the sketch
// that is cheapest for CBMC.
//
//===----------------------------------------------------------------------===//

#include "driver/adapters/CBMC.h"
#include "driver/inference/Search.h"
#include "driver/inference/SketchEngine.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace transver {
namespace {

/// Returns true if CBMC can fully unwind the original loops with a small bound.
bool isBounded(StringRef Program, Session &S) {
  if (S.T.Facts.HasThreads || S.T.Facts.MayBlock || S.T.Facts.HasAssembly ||
      S.T.Facts.HasCleanups || S.T.Facts.HasConstructors ||
      !S.T.Prepared.Transform({"loop-abstraction=plain"}, S.file("plain.c")))
    return false;
  for (unsigned Bound : {3, 12, 40}) {
    std::vector<std::string> Command = boundedCommand(Program, S.T, Bound);
    Command.insert(Command.end(), {"--no-assertions", S.file("plain.c")});
    if (S.T.Property.OverflowMayDiverge)
      Command.push_back("--signed-overflow-check");
    // Leave time for the rest of the search.
    const ProcessStatus E = S.run(Command, {}, S.timeForStep(3, 0.25));
    StringRef Log = S.log();
    const ToolVerdict Verdict = readCBMCVerdict(E, Log);
    if (Verdict == ToolVerdict::None)
      return false;
    // CBMC treats a function without a body as a no-op. That is sound only for
    // the verifier primitives.
    for (auto [At, Rest] = Log.split("no body for "); !Rest.empty();
         std::tie(At, Rest) = Rest.split("no body for ")) {
      StringRef Name = Rest.split(' ').second;
      if (Name.take_front(11) != "__VERIFIER_" &&
          Name.take_front(11) != "reach_error")
        return false;
    }
    if (Verdict == ToolVerdict::Successful)
      return true;
    for (StringRef Line : split(Log, '\n'))
      if (Line.contains(".overflow.") && Line.contains(": FAILURE"))
        return false;
  }
  return false;
}

Answer runInduction(StringRef Program, Session &S) {
  SketchOracle Cheap(Program, S), Exact(Program, S);
  const bool HasSketch = Cheap.read(S.T.Program);
  // If the program has no loops, induction has no advantage over the other
  // engines.
  if (!S.T.Property.ChecksLiveness &&
      (!HasSketch || (Cheap.K.Places.empty() && !S.T.Property.HasCandidates))) {
    Inconclusive None = HasSketch ? Inconclusive{"the program has no loop"}
                                  : *Cheap.Failure.open();
    None.IsInapplicable = true;
    return None;
  }
  const bool MayBeBounded =
      S.T.Property.ChecksOnlyTermination && !S.T.Property.HasCandidates;
  Search First(Cheap);
  if (HasSketch &&
      First.run(Cheap.K.HasMoreExact || MayBeBounded ? S.left() / 2 : 0))
    return First.answer();
  if (Cheap.K.HasMoreExact &&
      S.T.Prepared.Transform({"loop-abstraction=exact"}, S.file("exact")) &&
      Exact.read(S.file("exact")))
    if (Search Second(Exact);
        Second.run(First.isOver() && !MayBeBounded ? 0 : S.left() / 2))
      return Second.answer();
  if (MayBeBounded && isBounded(Program, S)) {
    EngineProof A;
    A.Notes.push_back("terminates: every loop has a small bound");
    return A;
  }
  if (!HasSketch)
    return Cheap.Failure;
  First.run();
  return First.answer();
}

class RankingEngine final : public SketchEngine {
public:
  RankingEngine()
      : SketchEngine("ranking",
                     "termination proofs by ranking functions (needs CBMC)",
                     "loop-abstraction=search") {
    Caps.InChain = ChainSupport::None;
  }

  bool supports(const Task &T) const override {
    return T.Property.ChecksLiveness;
  }
  Answer run(StringRef Executable, Session &S) const override {
    return runInduction(Executable, S);
  }
};

class InvariantsEngine final : public SketchEngine {
public:
  InvariantsEngine()
      : SketchEngine("invariants",
                     "proofs by inductive invariants (needs CBMC)",
                     "loop-abstraction=search") {}

  bool supports(const Task &T) const override {
    return !T.Property.ChecksLiveness;
  }
  Answer run(StringRef Executable, Session &S) const override {
    return runInduction(Executable, S);
  }
};

} // namespace

const Engine &rankingEngine() { return engineSingleton<RankingEngine>(); }

const Engine &invariantsEngine() { return engineSingleton<InvariantsEngine>(); }

} // namespace transver
