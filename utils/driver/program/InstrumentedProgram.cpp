//===- InstrumentedProgram.cpp - The transformed program ------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/program/InstrumentedProgram.h"
#include "automaton/Liveness.h"
#include "driver/program/Inspect.h"
#include "driver/support/Clang.h"
#include "driver/support/Property.h"
#include "driver/support/StringUtils.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/ADT/StringSet.h"
#include "llvm/Support/MemoryBuffer.h"

using namespace llvm;

namespace transver {

void readTripCounts(const reported::Report &Report, Task &T) {
  constexpr int64_t Most = 3000;
  for (const reported::TripCount &Loop : Report.TripCounts) {
    if (Loop.TotalIterations > Most)
      continue;
    // main is renamed if a library model supplies its arguments.
    for (const std::string &Name :
         {Loop.Function,
          Loop.Function == "main" ? "main_of_program" : Loop.Function}) {
      unsigned &Estimate = T.TripCounts[{Name, Loop.Line}];
      Estimate = std::max<unsigned>(Estimate, Loop.Iterations);
    }
  }
}

InstrumentedProgram withOptions(const InstrumentedProgram &P,
                                ArrayRef<std::string> PluginArgs) {
  const auto SelectsAutomaton = [](StringRef Arg) {
    return is_contained(
        ArrayRef<StringRef>({"property", "automaton", "assume"}),
        Arg.split('=').first);
  };
  InstrumentedProgram Other;
  Other.PluginArgs = P.PluginArgs;
  if (any_of(PluginArgs, SelectsAutomaton))
    erase_if(Other.PluginArgs, SelectsAutomaton);
  append_range(Other.PluginArgs, PluginArgs);
  return Other;
}

bool transformAgain(const ProgramOptions &Source, const InstrumentedProgram &P,
                    ArrayRef<std::string> More, StringRef Output) {
  std::vector<std::string> PluginArgs = P.PluginArgs;
  PluginArgs.push_back(("output=" + Output).str());
  PluginArgs.insert(PluginArgs.end(), More.begin(), More.end());
  return Source.withoutWarnings().runPlugin(PluginArgs) == 0;
}

std::vector<std::string> transformParts(const ProgramOptions &Source,
                                        const InstrumentedProgram &P,
                                        ArrayRef<std::string> More,
                                        StringRef Output) {
  std::vector<std::string> Parts, Others, Files;
  for (StringRef Arg : P.PluginArgs)
    if (Arg.consume_front("property="))
      for (const std::string &Part : partsOfProperty(Arg))
        Parts.push_back("property=" + Part);
    else
      (Arg.substr(0, 10) == "automaton=" ? Parts : Others).push_back(Arg.str());
  if (Parts.size() < 2)
    return {};
  append_range(Others, More);
  for (const std::string &Part : Parts) {
    Files.push_back(
        (Output.drop_back(2) + "-" + Twine(Files.size()) + ".c").str());
    std::vector<std::string> PluginArgs = {Part, "output=" + Files.back()};
    append_range(PluginArgs, Others);
    if (Source.withoutWarnings().runPlugin(PluginArgs) != 0)
      return {};
  }
  return Files;
}

int prepare(const ProgramOptions &Source, bool MallocMayFail,
            const TemporaryDirectory &Dir, InstrumentedProgram &P) {
  Task &T = P.T;
  T.Program = Dir.file("program.c");
  T.Clang = Source.Clang;
  T.Flags = Source.OutputFlags;
  T.RuntimeDir = runtimeDirectory();
  T.Options.IsStrict = Source.IsStrict;
  T.Options.InputSize = Source.InputSize;
  T.Options.CorpusDirs = Source.CorpusDirs;
  if (!Source.HasEntry && !is_contained(Source.Files, "-"))
    T.Options.SourceFiles = Source.Files;
  std::string Report = Dir.file("report.json");
  std::vector<std::string> PluginArgs = P.PluginArgs;
  PluginArgs.push_back("output=" + T.Program);
  PluginArgs.push_back("report=" + Report);
  if (MallocMayFail)
    PluginArgs.push_back("allocations=may-fail");
  // An engine would show a type error in generated code, not in the automaton.
  const auto Has = [&](StringRef Key) {
    return any_of(PluginArgs,
                  [&](StringRef Arg) { return Arg.consume_front(Key); });
  };
  if (Has("automaton=") && !Has("verify="))
    PluginArgs.push_back("verify=yes");
  const Clock::time_point Start = Clock::now();
  if (int Status = Source.runPlugin(PluginArgs))
    return Status == 128 ? 128 : IsError;
  P.Seconds = std::chrono::duration<double>(Clock::now() - Start).count();

  auto ReportText = MemoryBuffer::getFile(Report);
  auto ProgramText = MemoryBuffer::getFile(T.Program);
  if (!ReportText || !ProgramText)
    return reportErrorStatus("the transformed program cannot be read");
  Expected<reported::Report> Parsed =
      reported::parse((*ReportText)->getBuffer());
  if (!Parsed)
    return reportErrorStatus("the report of the transformation is malformed: " +
                             toString(Parsed.takeError()));
  P.Report = std::move(*Parsed);
  if (!P.Report.Program || !P.Report.Linked)
    return reportErrorStatus(
        "the report of the transformation lacks the description of "
        "the program");
  T.Facts = *P.Report.Program;
  T.Linked = *P.Report.Linked;
  T.Options.FailuresAreInputs =
      T.Linked.HasModels && is_contained(PluginArgs, FailuresAreInputs);
  T.Options.MallocMayFail = MallocMayFail && !T.Options.FailuresAreInputs;
  if (const auto &Model = P.Report.DataModel) {
    T.Is32 = Model->Bits == 32;
    append_range(T.DataModelDeviations, Model->Differences);
  }
  readTripCounts(P.Report, T);
  T.NamesFiles = P.Report.UsesFileSystem;
  P.Alarms = alarmClaim(P.Report);
  P.Proofs = soundnessClaim(P.Report);
  // Some alarms are real only under an assumption about the environment, such
  // as an unfair schedule. A user who allows unfair executions accepts that
  // assumption.
  if (Source.AllowsUnfairness)
    P.AlarmAssumption = P.Alarms.Assumption;
  if ((P.Alarms.IfUnboundedMemory && T.Options.allocationsSucceed()) ||
      !P.AlarmAssumption.empty())
    P.Alarms.Refusal.clear();
  collectLiterals((*ProgramText)->getBuffer(), T);
  // Treat MemorySanitizer reports as violations only if a single property is
  // checked. With several properties, a report would be attributed to all of
  // them.
  T.Property.UninitializedIsError =
      checkedAutomata(P).size() == 1 &&
      !automatonForFault("use-of-uninitialized-value", P).empty();
  T.Property.FaultIsError = !automatonForFault("SEGV", P).empty();
  T.Property.StackOverflowIsError =
      !automatonForFault("stack-overflow", P).empty();
  T.Property.TracksAllocations =
      T.Property.FaultIsError || !automatonForFault("attempting", P).empty();
  // A property may consist of several automata, of which only one declares the
  // termination formula, so count properties by name.
  StringSet<> Requested, Ending;
  for (const reported::Automaton *A : checkedAutomata(P)) {
    const StringRef Name = A->Name;
    Requested.insert(Name);
    if (A->Property == EndFormula && Ending.insert(Name).second)
      T.Property.TerminationName =
          Name.take_while([](char C) { return isAlnum(C) || C == '_'; }).str();
  }
  T.Property.ChecksTermination = !Ending.empty();
  T.Property.ChecksOnlyTermination =
      T.Property.ChecksTermination && Ending.size() == Requested.size();
  T.Property.ChecksLiveness =
      T.Property.ChecksTermination ||
      any_of(P.Report.Automata, [](const reported::Automaton &A) {
        return StringRef(A.Property).ltrim() == ResponseFormula;
      });
  T.Property.OverflowMayDiverge =
      T.Property.ChecksLiveness &&
      automatonForFault("signed-integer-overflow", P).empty() &&
      !definesOverflow(T.Flags);
  T.Property.HasCandidates = Has("candidate=");
  T.Property.MustTerminate =
      T.Property.ChecksLiveness ||
      any_of(P.Report.Automata, [](const reported::Automaton &A) {
        return A.RequiresTermination;
      });
  return 0;
}

std::optional<SmallVector<StringRef, 4>> nativeOf(const reported::Automaton &A,
                                                  StringRef Tool) {
  for (StringRef Text : A.Native) {
    auto Fields = splitNonEmpty(Text, ' ');
    if (!Fields.empty() && Fields[0] == Tool) {
      Fields.erase(Fields.begin());
      return Fields;
    }
  }
  return std::nullopt;
}

std::vector<const reported::Automaton *>
checkedAutomata(const InstrumentedProgram &P) {
  std::vector<const reported::Automaton *> Requested;
  for (const reported::Automaton &A : P.Report.Automata)
    if (!is_contained(P.PluginArgs, "assume=" + A.Name))
      Requested.push_back(&A);
  return Requested;
}

std::string automatonForFault(StringRef Fault, const InstrumentedProgram &P) {
  // Programs run with the usual stack, whatever size the user asks about.
  if (Fault == "stack-overflow" && any_of(P.PluginArgs, [](StringRef Option) {
        return Option.consume_front("stack-limit=");
      }))
    return {};
  for (const reported::Automaton *A : checkedAutomata(P))
    if (const auto Own = nativeOf(*A, "clang");
        Own && any_of(*Own, [&](StringRef W) { return Fault.contains(W); }))
      return A->Name;
  return {};
}

ProgramOptions derivedProgram(const Task &T, const std::string &File) {
  CheckRequest Request;
  Request.Files = {File};
  Request.ClangFlags = T.Flags;
  Request.Clang = T.Clang;
  return ProgramOptions(Request).withoutWarnings();
}

bool isModelCode(StringRef File) { return File.contains("<models>/"); }

} // namespace transver
