//===- Reduce.cpp - transver reduce ---------------------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/commands/Commands.h"
#include "driver/program/ExcludedExecutions.h"
#include "driver/support/Clang.h"
#include "llvm/ADT/Twine.h"
#include "llvm/Support/Path.h"

using namespace llvm;

namespace transver {

static int reduce(const Arguments &Args) {
  if (!hasOneInput(Args, "reduce"))
    return 1;
  const std::string &File = Args.Files[0];
  if (describeExcluded(Args).empty() && !Args.has("--slice"))
    return fail(
        "no condition specified; use --condition, --base, --part or --slice");

  std::string Output = Args.get("-o").str();
  bool Dumps = Args.has("--dump-condition") || Args.has("--dump-product");
  if (Output.empty() && Dumps)
    Output = "-";
  if (Output.empty())
    Output =
        (File == "-" ? "stdin" : sys::path::stem(File).str()) + ".residual.c";
  std::vector<std::string> PluginArgs = {"output=" + Output};
  append_range(PluginArgs, Args.PluginArgs);

  return runOnInput(Args, withDefaults(PluginArgs, OutputReader::User),
                    {"-fsyntax-only"});
}

const CommandInfo ReduceCommand = {
    "reduce",
    "(--condition FILE | --base FILE | --part I/N | --slice) [OPTION]... FILE "
    "[-- "
    "CLANG-FLAG...]",
    "Writes the residual program: FILE without the paths that are verified, or "
    "without irrelevant code.",
    ForReduce | ForProgram,
    /*ForwardsPluginArgs=*/true,
    reduce};

} // namespace transver
