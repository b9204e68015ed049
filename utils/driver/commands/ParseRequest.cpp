//===- ParseRequest.cpp - From options to a request -----------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/commands/Commands.h"
#include "driver/functions/Fuzz.h"
#include "driver/functions/Loops.h"
#include "driver/support/Limits.h"
#include "llvm/Support/Path.h"

using namespace llvm;

namespace transver {

namespace {

/// Reads the value of one option. Each method returns false after reporting an
/// error.
struct OptionValue {
  StringRef Name;
  const std::string &Text;

  bool expect(bool IsValid, const Twine &Rule) const {
    return IsValid || reportFailure(Name + " " + Rule + ", not '" + Text + "'");
  }
  bool count(unsigned &To) const {
    return expect(to_integer(Text, To, 10) && To, "takes a positive number");
  }
  bool time(double &To) const {
    return expect(parseSeconds(Text, To), "takes a duration such as '10s'");
  }
  bool size(uint64_t &To) const {
    return expect(parseBytes(Text, To), "takes a size such as '2G'");
  }
  bool choice(StringRef No, StringRef Yes, bool &To) const {
    To = Text == Yes;
    return expect(To || Text == No, "must be '" + No + "' or '" + Yes + "'");
  }
  bool page(std::string &To) const {
    if (StringRef File = Text;
        File.consume_front("html=") || sys::path::extension(File) == ".html")
      To = File.str();
    return expect(Text == "html" || !To.empty(),
                  "must be 'html', 'html=FILE' or 'FILE.html'");
  }
};

} // namespace

/// Reads the options whose values have a syntax.
static bool parseValue(const OptionValue &Value, CheckRequest &R) {
  const StringRef Name = Value.Name;
  for (const auto &[Option, Field] :
       {std::pair("--max-runs", &R.Work.Runs),
        {"--max-unwind", &R.Work.Unwind},
        {"--max-refinements", &R.Work.Refinements},
        {"--seed", &R.Work.Seed}})
    if (Name == Option)
      return Value.count(*Field);
  if (Name == "-j")
    return Value.count(R.Jobs.emplace());
  if (Name == "--timelimit")
    return Value.time(R.Seconds.emplace());
  if (Name == "--memlimit")
    return Value.size(R.Memory);
  if (Name == "--input-size")
    return Value.size(R.InputSize.emplace());
  if (Name == "--malloc")
    return Value.choice("never-fails", "may-fail", R.MallocMayFail.emplace());
  if (Name == "--cross-check") {
    R.RequiresConfirmation = Value.Text == "required";
    R.CrossChecks = R.RequiresConfirmation || Value.Text == "yes";
    return Value.expect(R.CrossChecks || Value.Text == "no",
                        "must be 'no', 'yes' or 'required'");
  }
  if (Name == "--list") {
    for (const auto &[Word, Field] :
         {std::pair("functions", &R.Output.ListsFunctions),
          {"warnings", &R.Output.ListsWarnings},
          {"loops", &R.Output.ListsLoops}})
      if (Value.Text == Word)
        return *Field = true;
    return Value.expect(false, "must be 'functions', 'warnings' or 'loops'");
  }
  if (Name == "--preconditions")
    return Value.choice("admissible", "any", R.AllowsAnyPrecondition);
  return true;
}

bool parseRequest(const CommandInfo &Command, Arguments &Args) {
  CheckRequest &R = Args;
  const std::pair<StringRef, std::string *> Texts[] = {
      {"--clang", &R.Clang},          {"-p", &R.Database},
      {"--entry", &R.Entry},          {"--changed-since", &R.ChangedSince},
      {"--write-work", &R.WorkDir},   {"--validate", &R.WitnessToValidate},
      {"--json", &R.Output.JSON},     {"--sarif", &R.Output.SARIF},
      {"--junit", &R.Output.JUnit},   {"--write-test", &R.Output.Test},
      {"--baseline", &R.BaselineFile}};
  const std::pair<StringRef, std::vector<std::string> *> Lists[] = {
      {"--models", &R.Models},
      {"--plugin-arg", &R.PluginArgs},
      {"--corpus", &R.CorpusDirs},
      {"--engine-command", &R.EngineCommands},
      {"--witness", &R.Output.Witnesses}};
  for (const OptionGroup Group : {ForWeaving, ForReduce, ForCheck})
    if (Command.Groups & Group)
      addPluginOptions(Group, Args, R.PluginArgs);
  for (const auto &[Option, Field] : Texts)
    *Field = Args.get(Option).str();
  for (const auto &[Name, Text] : Args.Options) {
    for (const auto &[Option, Field] : Lists)
      if (Name == Option)
        Field->push_back(Text);
    if (Name == "--property" || Name == "--automaton")
      R.Properties.push_back({Text, Name == "--automaton"});
    if (Name == "--invariant" || Name == "--ranking-function" ||
        Name == "--candidates")
      R.Hints.emplace_back(Name.substr(2), Text);
    if (Name == "--report" && Command.Groups & ForCheck) {
      R.Output.NeedsPages = true;
      if (!OptionValue{Name, Text}.page(R.Output.Page))
        return false;
    }
    if (!parseValue({Name, Text}, R))
      return false;
  }
  for (const StringRef Name : split(Args.get("--engine"), ","))
    if (!Name.empty())
      R.Engines.emplace_back(Name);
  R.IsStrict = Args.has("--strict");
  R.ChecksFunctions =
      (R.Output.ListsFunctions || R.Output.ListsLoops || selectsOnlyLoops(R)) &&
      !R.hasEntry();
  // These options ask about each function, and not only for the bugs.
  if (!R.Output.ListsLoops &&
      !(!EngineSelection(R).hasQueryEngines() && analyzesLoops(R)))
    R.Output.ListsFunctions |= R.ChecksFunctions || !fuzzesLibraries(R);
  R.IsStaged = Args.has("--staged");
  R.RequiresCoverage = Args.has("--require-coverage");
  R.WritesBaseline = Args.has("--write-baseline");
  R.UsesSlurm = Args.has("--slurm");
  R.Output.NeedsSteps = R.Output.NeedsPages || !R.Output.SARIF.empty();
  R.Output.UsesCompetitionWords =
      sys::path::extension(Args.get("--property")) == ".prp";
  return true;
}

} // namespace transver
