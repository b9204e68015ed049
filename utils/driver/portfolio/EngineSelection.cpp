//===- EngineSelection.cpp - Selecting engines by name --------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/portfolio/EngineSelection.h"
#include "driver/adapters/CBMC.h"
#include "driver/execution/Sandbox.h"
#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace transver {

#define ENGINE(FUNCTION) const Engine &FUNCTION();
#include "driver/portfolio/Engines.def"

std::vector<const Engine *> allEngines() {
  return {
#define ENGINE(FUNCTION) &FUNCTION(),
#include "driver/portfolio/Engines.def"
  };
}

std::vector<std::string> engineNames() {
  std::vector<std::string> Names = {"auto"};
  for (const Engine *E : allEngines())
    Names.push_back(E->name().str());
  return Names;
}

bool chooseEngine(StringRef Name, std::vector<std::string> Others,
                  EngineInstance &Found) {
  for (const Engine *E : allEngines()) {
    if (Name == E->name().str())
      Found.E = E;
    Others.push_back(E->name().str());
  }
  if (!Found.E) {
    std::string Hint = didYouMean(Name, Others);
    return reportFailure(
        "unknown engine '" + Name + "'" +
        (Hint.empty() ? "; the engines are " + listOf(Others) : Hint));
  }
  Found.Name = Found.E->name().str();
  Found.Program = Found.E->locate();
  if (Found.Program.empty())
    return reportFailure(
        "the engine '" + Name +
        "' was not found in PATH; install it or omit --engine");
  return !Found.E->capabilities().IsTester || getSandboxError().empty() ||
         reportFailure("the engine '" + Name +
                       "' is unavailable: " + getSandboxError());
}

std::string missingProverHint(const CheckRequest &Request) {
  return !Request.namesEngines() && cbmcEngine().locate().empty()
             ? "cbmc is not installed; for more proofs, install it with "
               "utils/get-engines from TransVer's sources"
             : "";
}

} // namespace transver
