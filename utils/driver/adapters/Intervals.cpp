//===- Intervals.cpp - Adapter for the interval analysis ------------------===//
// SPDX-License-Identifier: Apache-2.0
//
// Makes the plugin's interval analysis (plugin/analysis/value) a conditional
// verifier. It takes a fraction of a second, so it suits the start of a chain.
// `check` does not select it, because the same analysis has already discharged
// checks when the program was instrumented.
//
//===----------------------------------------------------------------------===//

#include "automaton/Parser.h"
#include "driver/adapters/Engine.h"

using namespace llvm;

namespace transver {
namespace {

/// Returns true if the condition in \p File accepts in its initial state.
bool coversAllPaths(StringRef File) {
  auto Buffer = MemoryBuffer::getFile(File);
  if (!Buffer)
    return false;
  SourceText Text;
  Text.Buffers.push_back(std::move(*Buffer));
  const ParsedAutomata Parsed = parseAutomata(Text);
  if (Parsed.hasErrors())
    return false;
  const Automaton &Condition = Parsed.Automata.front();
  return Condition.States[Condition.Initial].IsAccepting;
}

class IntervalsEngine final : public Engine {
public:
  IntervalsEngine()
      : Engine("intervals",
               "interval analysis; a quick first engine for a chain") {
    Caps.DataModels = DataModelSupport::Any;
    Caps.IsDefault = false;
    Caps.Components = UsesValueAnalysis;
    Caps.InChain = ChainSupport::PartialResults;
  }

  bool supports(const Task &T) const override {
    return !T.Property.MustTerminate && !T.Facts.HasThreads;
  }
  Answer run(StringRef, Session &S) const override {
    Answer A = Answer::unknown("an error may be reachable");
    const std::string Condition = S.file("intervals.txt");
    if (!S.write("none.json", printFindings({}), A))
      return A;
    const ProcessStatus E = S.runHere(
        derivedProgram(S.T, S.T.Program)
            .pluginCommand({"findings=" + S.file("none.json"),
                            "value-analysis=yes", "output=" + Condition}));
    if (!E.exitedWith(0))
      return S.ended("the compiler", E);
    if (coversAllPaths(Condition))
      return EngineProof();
    S.Done.Condition = Condition;
    return A;
  }
};

} // namespace

const Engine &intervalsEngine() { return engineSingleton<IntervalsEngine>(); }

} // namespace transver
