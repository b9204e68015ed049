//===- ModelOptions.cpp - Options for linking library models --------------===//
// SPDX-License-Identifier: Apache-2.0

#include "frontend/ModelOptions.h"
#include "llvm/Support/Path.h"

using namespace clang;

namespace transver {

std::string installedModels() {
  return (llvm::sys::path::parent_path(propertyDirectories().back()) +
          "/models")
      .str();
}

/// Stores the engines' options in \p ModelOpts, and returns the others.
static std::vector<std::string>
takeEngineOptions(const std::vector<std::string> &Args,
                  ModelOptions &ModelOpts) {
  std::vector<std::string> Others;
  for (const std::string &Arg : Args) {
    auto [Key, Value] = StringRef(Arg).split('=');
    if (Key == "model-dir")
      ModelOpts.Directory = Value.str();
    else if (Key == "model-file")
      ModelOpts.Models.push_back(Value.str());
    else if (Arg == "precondition=any")
      ModelOpts.Main.HasPreconditionSwitches = true;
    else if (Key == "precondition")
      ModelOpts.Main.Preconditions.push_back(Value.str());
    else if (Key == "stated")
      ModelOpts.Main.Stated.push_back(
          deserialize<Requirement>(Value).value_or(Requirement()));
    else if (Key == "bounded")
      ModelOpts.Main.Bounded.push_back(Value.str());
    else if (Arg == "entry-returns")
      ModelOpts.ChecksReturn = true;
    else if (Arg == "entry-called")
      ModelOpts.Main.OmitsCall = ModelOpts.ChecksReturn = true;
    else if (Arg == "allocations=fail")
      ModelOpts.MayFail = true;
    else if (Arg == "allocations=all-fail")
      ModelOpts.AllMayFail = true;
    else if (Arg == "real-library=all")
      ModelOpts.HasLibrary = true;
    else if (Arg == "real-library=pure")
      ModelOpts.Macros.push_back(NativeModelsMacro);
    else
      Others.push_back(Arg);
  }
  return Others;
}

bool parseArguments(const std::vector<std::string> &Args,
                    DiagnosticsEngine &Diags, Options &Opts,
                    ModelOptions &ModelOpts) {
  if (!parseOptions(takeEngineOptions(Args, ModelOpts), Diags, Opts))
    return false;
  const auto Fail = [&](const Twine &Text) {
    return error(Diags, Text), false;
  };
  for (const std::string &Value : Opts.Models)
    if (Value != "no" && Value != "yes")
      ModelOpts.Models.push_back(Value);
  // An entry point needs the companion, or else linked models.
  const bool Links = Opts.Models.empty()
                         ? !Opts.Entry.empty() && !Opts.mayUseMacros()
                         : Opts.Models.back() != "no";
  if (Links && ModelOpts.Directory.empty()) {
    ModelOpts.Directory = installedModels();
    ModelOpts.MayFail = true;
    if (Opts.Bounds == BoundsKind::Open)
      Opts.Bounds = BoundsKind::Pass;
  }
  if (Opts.InputSize)
    ModelOpts.Macros.push_back(
        "__MODEL_INPUT_SIZE=" + std::to_string(*Opts.InputSize) + "L");
  if (ModelOpts.Directory.empty()) {
    if (!Opts.Entry.empty() && !Opts.mayUseMacros())
      return Fail("here 'entry' needs 'models=yes'");
    if (Opts.Bounds != BoundsKind::Open && Opts.IsStandalone)
      return Fail("'bounds' needs 'models=yes'");
    return ModelOpts.Models.empty() || Fail("'model-file' needs 'model-dir'");
  }
  ModelOpts.Main.Function = std::exchange(Opts.Entry, "");
  Opts.Models = {"yes"};
  Opts.Others = OtherUnits::None;
  return (Opts.Emit == EmitKind::Text && !Opts.IsPart) ||
         Fail("library models cannot be combined with 'emit=object' or "
              "'program=parts'");
}

} // namespace transver
