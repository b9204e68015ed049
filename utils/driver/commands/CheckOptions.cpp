//===- CheckOptions.cpp - Parsing the options of check --------------------===//

#include "driver/commands/CheckOptions.h"
#include "driver/engines/CommandLine.h"
#include "driver/project/PluginOptions.h"
#include "driver/support/Sandbox.h"

using namespace llvm;

namespace transver {

/// Adds the engines that `--engine` and `--engine-command` select. Returns false
/// after reporting one that is unknown or not installed.
static bool chooseEngines(const Arguments &Args,
                          std::vector<EngineInstance> &Found) {
  for (const auto &[Name, Value] : Args.Options)
    if (Name == "--engine-command")
      Found.push_back({&userCommandEngine(), Value,
                       Found.empty() ? "engine-command"
                                     : "engine-command-" +
                                           std::to_string(Found.size() + 1)});
  StringRef Requested = Args.get("--engine", Found.empty() ? "auto" : "");
  SmallVector<StringRef, 4> Names;
  Requested.split(Names, ',', -1, false);
  for (StringRef Name : Names) {
    // `none` selects no engine, so only the plugin's own static analyses run.
    if (Name == "none")
      continue;
    if (Name.consume_front("no-")) {
      const std::vector<std::string> Known = engineNames();
      if (!is_contained(Known, Name))
        return bad("unknown engine '" + Name + "'" + didYouMean(Name, Known));
      erase_if(Found, [&](const EngineInstance &C) { return C.Name == Name; });
      continue;
    }
    if (Name == "auto") {
      for (const Engine *E : allEngines())
        if (std::string Program =
                E->capabilities().IsDefault ? E->locate() : "";
            !Program.empty() &&
            (!E->capabilities().IsTester || getSandboxError().empty()))
          Found.push_back({E, Program, E->name().str()});
      continue;
    }
    EngineInstance Named;
    const bool IsNative = Name.consume_back(NativeSuffix);
    if (!chooseEngine(Name, {"auto"}, Named))
      return false;
    // An engine's built-in checks (`:native`) never decide alone, so also run
    // the engine on the instrumented program.
    if (none_of(Found,
                [&](const EngineInstance &C) { return C.Name == Named.Name; }))
      Found.push_back(Named);
    if (!IsNative)
      continue;
    Named.Name += NativeSuffix;
    Named.IsNative = true;
    Found.push_back(std::move(Named));
  }
  return true;
}

AlarmDetail parseAlarmDetail(const Arguments &Args) {
  AlarmDetail Detail;
  Detail.Branches = Args.has("--witness");
  Detail.Steps = Args.has("--sarif");
  return Detail;
}

bool parseCheckOptions(const Arguments &Args, CheckOptions &Options) {
  if (Args.has("-j") &&
      (Args.get("-j").getAsInteger(10, Options.AtOnce) || !Options.AtOnce))
    return bad("-j must be a positive number, not '" + Args.get("-j") + "'");
  if (!readLimits(Args, Options.Limits))
    return false;
  const StringRef CrossCheck = Args.get(CrossCheckOption.Name, "yes");
  Options.CrossChecks = CrossCheck == "yes";
  if (!Options.CrossChecks && CrossCheck != "no")
    return bad("--cross-check must be 'yes' or 'no', not '" + CrossCheck + "'");
  Options.End = after(Options.Limits.Seconds);
  addModelOptions(Args, /*Otherwise=*/true, Options.PluginOptions,
                  Options.HasModels);
  // Enable the plugin's interval analysis only if no engine is named. A user
  // who names an engine wants the answer to come from that engine.
  if (Args.get("--engine", "none") == "none" && !Args.has("--engine-command") &&
      none_of(Args.PluginArgs, [](StringRef Option) {
        return Option.split('=').first == "value-analysis";
      }))
    Options.PluginOptions.push_back("value-analysis=yes");
  Options.ExportsInvariants = Args.has("--witness");
  Options.Detail = parseAlarmDetail(Args);
  return chooseEngines(Args, Options.Engines);
}

} // namespace transver
