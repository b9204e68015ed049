//===- Transform.cpp - transver transform ---------------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/check/PluginOptions.h"
#include "driver/commands/Commands.h"
#include "driver/support/Clang.h"
#include "llvm/ADT/Twine.h"
#include "llvm/Support/Path.h"

using namespace llvm;

namespace transver {

static int transform(const Arguments &Args) {
  if (Args.Files.empty())
    return fail("no input file, see 'transver transform --help'");
  const std::string &File = Args.Files[0];
  std::vector<std::string> PluginArgs, Names;
  if (!buildPluginOptions(Args, PluginArgs, Names))
    return 1;
  if (!Args.has("--loop-abstraction") &&
      (Args.has(RankingFunctionOption.Name) || Args.has(InvariantOption.Name) ||
       Args.has(CandidatesOption.Name)))
    return fail("candidates require '--loop-abstraction induction'");
  bool HasModels;
  addModelOptions(Args, /*Otherwise=*/false, PluginArgs, HasModels);
  if (HasModels)
    PluginArgs.push_back(("bounds=" + Args.get("--bounds", "pass")).str());
  else if (Args.has("--bounds"))
    return fail("--bounds requires '--models yes'");
  else if (Args.has("--models"))
    PluginArgs.push_back("models=no");
  else if (Args.has("--input-size"))
    PluginArgs.push_back(("input-size=" + Args.get("--input-size")).str());
  std::string Suffix;
  for (const std::string &Name : Names)
    Suffix += "." + Name;

  StringRef Emit = Args.get("--emit", "text");
  if (Emit != "text" && Emit != "object")
    return fail("--emit must be 'text' or 'object', not '" + Emit + "'");
  bool Object = Emit == "object";
  if (Args.Files.size() > 1 && Object)
    return fail(
        "cannot emit an object for several input files; use transver-cc");
  std::string Output = Args.get("-o").str();
  if (Output.empty())
    Output = (File == "-" ? "stdin" : sys::path::stem(File).str()) + Suffix +
             (Object ? ".o" : ".c");

  std::vector<std::string> Flags;
  if (Object) {
    Flags = {"-c", "-o", Output};
  } else {
    PluginArgs.push_back("output=" + Output);
    Flags = {"-fsyntax-only"};
  }
  addPluginOptions(ForTransform, Args, PluginArgs);
  return runOnInput(Args, withDefaults(PluginArgs, OutputReader::User),
                    std::move(Flags));
}

const CommandInfo TransformCommand = {
    "transform",
    "(--property NAME | --automaton FILE)... [OPTION]... FILE... [-- "
    "CLANG-FLAG...]",
    "Writes FILE with calls of reach_error() where it violates the property; "
    "several FILEs are linked into one program.",
    ForTransform | ForWeaving | ForProgram,
    /*ForwardsPluginArgs=*/true,
    transform};

} // namespace transver
