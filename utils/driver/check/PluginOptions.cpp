//===- PluginOptions.cpp - From the command line to the plugin ------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/check/PluginOptions.h"
#include "driver/portfolio/Models.h"
#include "driver/project/ProjectFile.h"
#include "driver/support/Clang.h"
#include "driver/support/Limits.h"
#include "driver/support/Property.h"
#include "shared/TextFile.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/Path.h"

using namespace llvm;

namespace transver {
namespace {

std::unique_ptr<MemoryBuffer> readOrDiagnose(StringRef Path) {
  auto Text = readTextFile(Path);
  if (Text)
    return std::move(*Text);
  fail("cannot read '" + Path + "': " + Text.getError().message());
  return nullptr;
}

/// Adds the options for --ranking-function, --invariant and --candidates.
/// Returns false after reporting an error.
bool addCandidateOptions(const CheckRequest &Request,
                         std::vector<std::string> &PluginArgs) {
  for (const auto &[Name, Value] : Request.Hints) {
    if (Name != "candidates") {
      PluginArgs.push_back("candidate=" + spellCandidate(Name, Value));
      continue;
    }
    const std::unique_ptr<MemoryBuffer> Text = readOrDiagnose(Value);
    if (!Text)
      return false;
    if (!Text->getBuffer().contains("entry_type")) {
      for (const TextLine &Line : contentLines(Text->getBuffer()))
        PluginArgs.push_back("candidate=" + Line.Text);
    } else if (const std::optional<Witness> W = witnessIn(Value, Request)) {
      for (const Invariant &I : W->Invariants)
        PluginArgs.push_back("candidate=" +
                             spellCandidate("invariant", asCandidate(I)));
    } else {
      return false;
    }
  }
  return true;
}

} // namespace

std::string asCandidate(const Invariant &I) {
  std::string Text =
      (sys::path::filename(I.File) + ":" + Twine(I.Line) + ": " + I.Value)
          .str();
  std::replace(Text.begin(), Text.end(), '\n', ' ');
  return Text;
}

std::optional<Witness> witnessIn(StringRef Path, const CheckRequest &Request) {
  const std::unique_ptr<MemoryBuffer> Text = readOrDiagnose(Path);
  if (!Text)
    return {};
  Expected<Witness> Read = readWitness(*Text, UserText(Request));
  if (Read)
    return std::move(*Read);
  fail(toString(Read.takeError()));
  return {};
}

bool buildPluginOptions(const CheckRequest &Request,
                        std::vector<std::string> &PluginArgs,
                        std::vector<std::string> &Names) {
  // Keep the order of the options, because automata run in the order given.
  for (const auto &[Value, IsAutomaton] : Request.Properties) {
    if (!IsAutomaton) {
      size_t First = Names.size();
      if (!resolveProperty(Value, Names, PluginArgs))
        return false;
      for (size_t I = First; I < Names.size(); ++I)
        PluginArgs.push_back("property=" + Names[I]);
    } else {
      PluginArgs.push_back("automaton=" + Value);
      Names.push_back(sys::path::stem(Value).str());
    }
  }
  if (Names.empty())
    return reportFailure(
        "no property specified; use --property or --automaton");
  if (!addProjectOptions(Request, PluginArgs) ||
      !addCandidateOptions(Request, PluginArgs))
    return false;
  // The first file is clang's input; the plugin reads the others.
  for (const std::string &Other :
       ArrayRef<std::string>(Request.Files).drop_front()) {
    if (Other == "-" || Request.Files[0] == "-")
      return reportFailure(
          "standard input cannot be combined with other input files");
    PluginArgs.push_back("with=" + Other);
  }
  PluginArgs.insert(PluginArgs.end(), Request.PluginArgs.begin(),
                    Request.PluginArgs.end());
  return true;
}

void addModelOptions(const CheckRequest &Request, bool Otherwise,
                     std::vector<std::string> &PluginArgs, bool &IsThere) {
  // Library models provide only finite input, so they are not the default with
  // `--environment repeats`.
  IsThere = (Otherwise && Request.pluginArg("environment") != "repeats") ||
            Request.hasEntry();
  std::vector<std::string> Models;
  for (const std::string &Value : Request.Models) {
    IsThere = Value != "no";
    if (Value != "no" && Value != "yes")
      Models.push_back("model-file=" + Value);
  }
  if (Request.hasEntry())
    PluginArgs.push_back("entry=" + Request.Entry);
  if (!IsThere)
    return;
  SmallString<256> Dir(sys::path::parent_path(runtimeDirectory()));
  sys::path::append(Dir, "models");
  PluginArgs.push_back(("model-dir=" + Dir).str());
  if (!Request.MallocMayFail.has_value())
    PluginArgs.push_back(TestedReallocFails);
  else if (*Request.MallocMayFail)
    PluginArgs.push_back(FailuresAreInputs);
  if (Request.InputSize)
    PluginArgs.push_back("input-size=" + std::to_string(*Request.InputSize));
  PluginArgs.insert(PluginArgs.end(), Models.begin(), Models.end());
}

} // namespace transver
