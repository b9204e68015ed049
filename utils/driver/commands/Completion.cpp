//===- Completion.cpp - Shell completion ----------------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/commands/Manual.h"
#include "driver/portfolio/EngineSelection.h"
#include "driver/support/Property.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/raw_ostream.h"

using namespace llvm;

namespace transver {

/// Returns the known values of \p Option: the property or engine names, or the
/// lowercase alternatives in its help.
static std::vector<std::string> valuesOf(const OptionInfo &Option) {
  const StringRef Name = Option.Name;
  if (Name == "--property")
    return allProperties();
  if (Name == "--engine" || Name == "--first" || Name == "--then") {
    std::vector<std::string> Names;
    for (const auto &Row : describeEngines())
      Names.push_back(Row.first);
    return Names;
  }
  std::vector<std::string> Values;
  for (StringRef Part : split(Option.Value, '|'))
    if (StringRef Arg = Part.take_until([](char C) { return C == '['; });
        none_of(Arg, [](char C) { return C >= 'A' && C <= 'Z'; }))
      Values.push_back(Arg.str());
  return Values;
}

void complete(ArrayRef<const char *> Argv, CommandList Commands) {
  // Bash splits `--name=value` into words; zsh does not.
  std::vector<StringRef> Before;
  StringRef Begun;
  std::string Prefix;
  for (StringRef Arg : Argv) {
    if (Arg != "=")
      Before.push_back(Arg);
    Begun = Arg == "=" ? "" : Arg;
  }
  if (Before.empty())
    return;
  if (Argv.back() != StringRef("="))
    Before.pop_back();
  if (const size_t Equals = Begun.find('=');
      Begun.substr(0, 2) == "--" && Equals != StringRef::npos) {
    Before.push_back(Begun.substr(0, Equals));
    Prefix = Begun.substr(0, Equals + 1).str();
    Begun = Begun.substr(Equals + 1);
  }
  // Complete the last element of a comma-separated list.
  const size_t AfterComma = Begun.rfind(',') + 1;
  Prefix += Begun.substr(0, AfterComma);
  Begun = Begun.substr(AfterComma);
  std::vector<std::string> Candidates;
  if (Before.empty()) {
    Candidates = {"--help", "--version"};
    for (const CommandInfo *C : Commands)
      Candidates.push_back(C->Name);
  } else if (!is_contained(Before, "--")) {
    const auto Command = find_if(
        Commands, [&](const CommandInfo *C) { return Before[0] == C->Name; });
    if (Command == Commands.end())
      return;
    const std::vector<OptionInfo> Options = (*Command)->documentedOptions();
    const auto Last = find_if(
        Options, [&](const OptionInfo &O) { return Before.back() == O.Name; });
    if (Last != Options.end() && Last->Value) {
      Candidates = valuesOf(*Last);
    } else if (Begun.substr(0, 1) == "-") {
      Candidates = {"--help", "--help-all"};
      for (const OptionInfo &O : Options)
        Candidates.push_back(O.Name);
    }
  }
  for (StringRef Each : Candidates)
    if (Each.substr(0, Begun.size()) == Begun)
      outs() << Prefix << Each << '\n';
}

} // namespace transver
