//===- EngineSelection.cpp - Selecting engines by name --------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/portfolio/EngineSelection.h"
#include "driver/adapters/CBMC.h"
#include "driver/adapters/CommandLine.h"
#include "driver/execution/Sandbox.h"
#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace transver {

std::vector<const Engine *> allEngines() {
  return {
#define ENGINE(FUNCTION) &FUNCTION(),
#include "driver/portfolio/Engines.def"
  };
}

namespace {

/// The words that are not in Engines.def. Each selects the loop prover.
struct EngineGroup {
  StringLiteral Name, Description;
  bool (*Includes)(const Capabilities &);
};

const EngineGroup EngineGroups[] = {
    {LoopProverName, "termination of each loop on its own, without a harness",
     [](const Capabilities &) { return false; }},
    {"auto", "the default engines",
     [](const Capabilities &Caps) { return Caps.IsDefault; }},
    {"preconditions", "the default engines without libfuzzer",
     [](const Capabilities &Caps) {
       return Caps.IsDefault && !Caps.isFuzzer();
     }},
    {"none", "only the static analyses and loops",
     [](const Capabilities &) { return false; }}};

const Engine *findEngine(StringRef Name) {
  for (const Engine *E : allEngines())
    if (E->name() == Name)
      return E;
  return nullptr;
}

bool reportUnknownEngine(StringRef Name, ArrayRef<std::string> Known) {
  const std::string Hint = didYouMean(Name, Known);
  return reportFailure(
      "unknown engine '" + Name + "'" +
      (Hint.empty() ? "; the engines are " + listOf(Known) : Hint));
}

} // namespace

std::vector<std::pair<std::string, std::string>> describeEngines() {
  std::vector<std::pair<std::string, std::string>> Rows;
  for (const Engine *E : allEngines())
    Rows.emplace_back(E->name(), E->description());
  for (const EngineGroup &Group : EngineGroups)
    Rows.emplace_back(Group.Name, Group.Description);
  return Rows;
}

bool chooseEngine(StringRef Name, EngineInstance &Found) {
  if (!(Found.E = findEngine(Name))) {
    std::vector<std::string> Known;
    for (const Engine *E : allEngines())
      Known.emplace_back(E->name());
    return reportUnknownEngine(Name, Known);
  }
  Found.Name = Found.E->name().str();
  Found.Program = Found.E->locate();
  if (Found.Program.empty())
    return reportFailure(
        "the engine '" + Name +
        "' was not found in PATH; install it or omit --engine");
  return !Found.E->capabilities().isTester() || getSandboxError().empty() ||
         reportFailure("the engine '" + Name +
                       "' is unavailable: " + getSandboxError());
}

EngineSelection::EngineSelection(const Strategy &Requested)
    : Commands(Requested.EngineCommands), NamesEngine(!Commands.empty()) {
  if (!Requested.namesEngines())
    add("auto");
  for (const std::string &Word : Requested.Engines)
    add(Word);
  HasLoopProver &= Commands.empty();
}

void EngineSelection::add(StringRef Word) {
  const auto Select = [&](const Engine *E, bool IsNamed, bool IsNative) {
    const auto Old = find_if(Choices, [&](const Choice &C) {
      return C.E == E && C.IsNative == IsNative;
    });
    if (Old == Choices.end())
      Choices.push_back({E, IsNamed, IsNative});
    else
      Old->IsNamed |= IsNamed;
  };
  for (const EngineGroup &Group : EngineGroups) {
    if (Word != Group.Name)
      continue;
    HasLoopProver = true;
    NamesEngine |= Word == LoopProverName;
    for (const Engine *E : allEngines())
      if (Group.Includes(E->capabilities()))
        Select(E, /*IsNamed=*/false, /*IsNative=*/false);
    return;
  }
  const bool Excludes = Word.consume_front("no-"),
             IsNative = !Excludes && Word.consume_back(NativeSuffix);
  const Engine *E = findEngine(Word);
  if (Excludes && Word == LoopProverName) {
    HasLoopProver = false;
  } else if (!E) {
    UnknownNames.emplace_back(Word);
  } else if (Excludes) {
    erase_if(Choices, [&](const Choice &C) { return C.E == E; });
  } else {
    NamesEngine = true;
    // An engine's built-in checks never decide alone.
    Select(E, /*IsNamed=*/true, /*IsNative=*/false);
    Select(E, /*IsNamed=*/true, IsNative);
  }
}

bool EngineSelection::checkWords() const {
  if (UnknownNames.empty())
    return true;
  std::vector<std::string> Known;
  for (const auto &Row : describeEngines())
    Known.push_back(Row.first);
  return reportUnknownEngine(UnknownNames[0], Known);
}

bool EngineSelection::locate(std::vector<EngineInstance> &Found) const {
  if (!checkWords())
    return false;
  for (const std::string &Command : Commands)
    Found.push_back(
        {&userCommandEngine(), Command,
         Found.empty() ? "engine-command"
                       : "engine-command-" + std::to_string(Found.size() + 1)});
  for (const auto &[E, IsNamed, IsNative] : Choices) {
    if (!IsNamed && (E->locate().empty() || (E->capabilities().isTester() &&
                                             !getSandboxError().empty())))
      continue;
    EngineInstance &Instance = Found.emplace_back();
    if (!chooseEngine(E->name(), Instance))
      return false;
    if ((Instance.IsNative = IsNative))
      Instance.Name += NativeSuffix;
  }
  return true;
}

bool EngineSelection::hasFuzzer() const {
  return any_of(Choices, [](const Choice &C) {
    return C.E->capabilities().isDefaultFuzzer();
  });
}

bool EngineSelection::hasOtherEngines() const {
  return !Commands.empty() || Choices.size() > size_t(hasFuzzer());
}

std::string missingProverHint(const CheckRequest &Request) {
  return !Request.namesEngines() && cbmcEngine().locate().empty()
             ? "cbmc is not installed; for more proofs, install it with "
               "utils/get-engines from TransVer's sources"
             : "";
}

} // namespace transver
