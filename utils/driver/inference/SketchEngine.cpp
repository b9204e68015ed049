//===- SketchEngine.cpp - Engines that complete a sketch ------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/inference/SketchEngine.h"
#include "driver/adapters/CBMC.h"
#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace transver {

SketchEngine::SketchEngine(const char *Name, const char *Description,
                           const char *SketchOption)
    : Engine(Name, Description) {
  Caps.Input = InputKind::Sketch;
  Caps.SketchOption = SketchOption;
  Caps.Components = UsesCBMC;
  Caps.DataModels = DataModelSupport::Embedded;
  Caps.Covers = CoversModelLimits | CoversImplicitCalls;
}

std::string SketchEngine::locate() const { return cbmcEngine().locate(); }

/// Removes the properties that are assumed to hold from \p Options. A proof
/// without an assumption is also valid with it.
static std::vector<std::string> withoutAssumed(ArrayRef<std::string> Options) {
  std::vector<std::string> Rest;
  copy_if(Options, std::back_inserter(Rest), [&](StringRef Option) {
    return Option.substr(0, 7) != "assume=" &&
           !(Option.consume_front("property=") &&
             is_contained(Options, ("assume=" + Option).str()));
  });
  return Rest;
}

Error SketchEngine::prepare(const Preparation &In, Task &T) const {
  const InstrumentedProgram &P = In.Program;
  InstrumentedProgram Own;
  Own.PluginArgs =
      T.Property.ChecksLiveness ? withoutAssumed(P.PluginArgs) : P.PluginArgs;
  // If the instrumentation's tracking of memory is unsound, query CBMC's more
  // precise memory model for pointer validity instead.
  if (!P.Proofs.Refusal.empty())
    Own.PluginArgs.push_back("validity=queried");
  T.Prepared.Transform = [&Source = In.Source,
                          Own](const std::vector<std::string> &Options,
                               StringRef Output) {
    return transformAgain(Source, withOptions(Own, Options), {}, Output);
  };
  T.Program = In.Dir.file(In.Name + "-sketch");
  const std::string Report = T.Program + ".json";
  Claim Alarm, Soundness;
  std::string Reason;
  if (!T.Prepared.Transform({Caps.SketchOption, "report=" + Report},
                            T.Program) ||
      !readClaims(Report, Alarm, Soundness, Reason))
    return prepareError("cannot generate the engine's input");
  T.Prepared.NoProof = Soundness.Refusal;
  return Error::success();
}

} // namespace transver
