//===- CheckOptions.cpp - Parsing the options of check --------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/check/CheckOptions.h"
#include "driver/check/PluginOptions.h"

using namespace llvm;

namespace transver {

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
  const EngineSelection Selected(Request);
  if (Selected.hasValueAnalysis() &&
      Request.pluginArg("value-analysis").empty())
    Options.PluginOptions.push_back("value-analysis=yes");
  Options.ExportsInvariants = !Request.Output.Witnesses.empty();
  Options.Detail = parseAlarmDetail(Request);
  return Selected.locate(Options.Engines);
}

} // namespace transver
