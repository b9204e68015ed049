//===- CheckOptions.cpp - Parsing the options of check --------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/commands/CheckOptions.h"
#include "driver/adapters/CommandLine.h"
#include "driver/check/PluginOptions.h"
#include "driver/execution/Sandbox.h"

using namespace llvm;

namespace transver {

/// Adds the engines that `--engine` and `--engine-command` select. Returns false
/// after reporting one that is unknown or not installed.
static bool chooseEngines(const CheckRequest &Request,
                          std::vector<EngineInstance> &Found) {
  for (const std::string &Value : Request.EngineCommands)
    Found.push_back(
        {&userCommandEngine(), Value,
         Found.empty() ? "engine-command"
                       : "engine-command-" + std::to_string(Found.size() + 1)});
  for (StringRef Name : Request.namesEngines()
                            ? Request.Engines
                            : std::vector<std::string>{"auto"}) {
    // `none` selects no engine, so only the plugin's own static analyses run.
    if (Name == "none")
      continue;
    if (Name.consume_front("no-")) {
      const std::vector<std::string> Known = engineNames();
      if (!is_contained(Known, Name))
        return reportFailure("unknown engine '" + Name + "'" +
                             didYouMean(Name, Known));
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

AlarmDetail parseAlarmDetail(const CheckRequest &Request) {
  AlarmDetail Detail;
  Detail.Branches = !Request.Output.Witnesses.empty();
  Detail.Steps = Request.Output.NeedsSteps;
  return Detail;
}

bool parseCheckOptions(const CheckRequest &Request, CheckOptions &Options) {
  Options.Jobs = Request.jobs();
  Options.Limits = Request.limits();
  Options.CrossChecks = Request.CrossChecks;
  Options.RequiresConfirmation = Request.RequiresConfirmation;
  Options.End = Request.deadline();
  addModelOptions(Request, /*Otherwise=*/true, Options.PluginOptions,
                  Options.HasModels);
  // Enable the plugin's interval analysis only if no engine is named. A user
  // who names an engine wants the answer to come from that engine.
  if ((!Request.namesEngines() || Request.usesOnly("none")) &&
      Request.pluginArg("value-analysis").empty())
    Options.PluginOptions.push_back("value-analysis=yes");
  Options.ExportsInvariants = !Request.Output.Witnesses.empty();
  Options.Detail = parseAlarmDetail(Request);
  return chooseEngines(Request, Options.Engines);
}

} // namespace transver
