//===- Chain.cpp - transver chain -----------------------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/chain/Chain.h"
#include "driver/commands/Commands.h"
#include "driver/support/Limits.h"

using namespace llvm;

namespace transver {
namespace {

/// Parses `--first NAME[:TIME]` and `--then NAME[:TIME]`. Returns false after
/// reporting an error.
bool readLinks(const Arguments &Args, std::vector<Link> &Links) {
  for (const auto &[Name, Value] : Args.Options) {
    if (Name != "--first" && Name != "--then")
      continue;
    if ((Name == "--first") != Links.empty())
      return reportFailure(
          Links.empty()
              ? "--then must be preceded by --first"
              : "--first may be given only once; use --then for later engines");
    auto [Engine, Time] = StringRef(Value).split(':');
    Link L;
    if (!Time.empty() && !parseSeconds(Time, L.Seconds))
      return reportFailure("'" + Time + "' is not a duration such as '10s'");
    if (!chooseEngine(Engine, L.Producer))
      return false;
    // Some engines require the property's automaton, but a chain passes on only
    // the instrumented program.
    if (L.Producer.capabilities().InChain == ChainSupport::None)
      return reportFailure("'" + Engine +
                           "' cannot be used in a chain; use it with 'check'");
    Links.push_back(std::move(L));
  }
  if (Links.empty())
    fail("no engines specified; use --first and --then");
  return !Links.empty();
}

int chain(const Arguments &Args) {
  if (!hasOneInput(Args, "chain") || !checkNoStreams(Args))
    return IsError;
  std::vector<Link> Links;
  return readLinks(Args, Links) ? runChain(Args, Links) : IsError;
}

} // namespace

const CommandInfo ChainCommand = {
    "chain",
    "--first ENGINE --then ENGINE... [OPTION]... FILE [-- CLANG-FLAG...]",
    "Runs engines in sequence, each on the unverified part of FILE.\n"
    "The exit status is as for 'check'.",
    ForChain | ForWeaving | ForProgram,
    /*ForwardsPluginArgs=*/true,
    chain,
    IsError};

} // namespace transver
