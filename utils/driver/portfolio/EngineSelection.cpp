//===- EngineSelection.cpp - Which engines are asked ----------------------===//

#include "driver/portfolio/EngineSelection.h"
#include "driver/support/Sandbox.h"
#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace transver {

std::vector<const Engine *> allEngines() {
  std::vector<const Engine *> All = {
      &Shapes,    &Explore, &LibFuzzer, &OneRound, &Invariants, &CBMC, &Turns,
      &ClosedSet, &FramaC,  &AFL,       &ESBMC,    &CPAchecker, &KLEE};
  for (const Engine &E : externalEngines())
    All.push_back(&E);
  return All;
}

std::vector<std::string> engineNames() {
  std::vector<std::string> Names = {"auto"};
  for (const Engine *E : allEngines())
    Names.push_back(E->Name);
  return Names;
}

bool chooseEngine(StringRef Name, std::vector<std::string> Others,
                  EngineInstance &Found) {
  for (const Engine *E : allEngines()) {
    if (Name == E->Name)
      Found.E = E;
    Others.push_back(E->Name);
  }
  if (!Found.E) {
    std::string Hint = didYouMean(Name, Others);
    return bad("there is no engine '" + Name + "'" +
               (Hint.empty() ? "; the engines are " + listOf(Others) : Hint));
  }
  Found.Name = Found.E->Name;
  Found.Program = Found.E->Find();
  if (Found.Program.empty())
    return bad(
        "the engine '" + Name +
        "' is not on this machine's PATH; install it, or leave out --engine");
  return !Found.E->Tests || whyNoSandbox().empty() ||
         bad("the engine '" + Name + "' runs the program: " + whyNoSandbox());
}

std::string whyFewProofs(const Arguments &Args) {
  return !Args.has("--engine") && !Args.has("--engine-command") &&
                 CBMC.Find().empty()
             ? "cbmc is not there, which proves more: utils/get-engines of "
               "TransVer's sources brings it"
             : "";
}

bool chooseEngines(const Arguments &Args, std::vector<EngineInstance> &Found) {
  for (const auto &[Name, Value] : Args.Options)
    if (Name == "--engine-command")
      Found.push_back({nullptr, Value,
                       Found.empty() ? "engine-command"
                                     : "engine-command-" +
                                           std::to_string(Found.size() + 1)});
  StringRef Requested = Args.get("--engine", Found.empty() ? "auto" : "");
  SmallVector<StringRef, 4> Names;
  Requested.split(Names, ',', -1, false);
  for (StringRef Name : Names) {
    if (Name == "none") // Only the plugin's own static analyses.
      continue;
    if (Name == "auto") {
      for (const Engine *E : allEngines())
        if (std::string Program = E->IsDefault ? E->Find() : "";
            !Program.empty() && (!E->Tests || whyNoSandbox().empty()))
          Found.push_back({E, Program, E->Name});
      continue;
    }
    EngineInstance Named;
    const bool IsNative = Name.consume_back(NativeSuffix);
    if (!chooseEngine(Name, {"auto"}, Named))
      return false;
    // Its own checks count only together with those that are woven.
    if (none_of(Found, [&](const EngineInstance &C) { return C.Name == Named.Name; }))
      Found.push_back(Named);
    if (!IsNative)
      continue;
    Named.Name += NativeSuffix;
    Named.IsNative = true;
    Found.push_back(std::move(Named));
  }
  return true;
}

} // namespace transver
