//===- Prepare.cpp - Generating an engine's input -------------------------===//
// SPDX-License-Identifier: Apache-2.0
//
// The default implementation of Engine::prepare(), and the native mode.
//
// Some engines have built-in checks for a property; its automaton names them
// (`NATIVE "cbmc --signed-overflow-check"`). `--engine cbmc:native` runs these on
// the program without automata. They are cheaper but only approximate the
// property, so they never decide alone: a violation must replay in the
// instrumented program, and a proof needs another engine to find no violation
// there.
//
//===----------------------------------------------------------------------===//

#include "driver/adapters/Engine.h"
#include "driver/adapters/Skipped.h"
#include "driver/program/ExcludedExecutions.h"
#include "driver/support/Files.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/Support/MemoryBuffer.h"

using namespace llvm;

namespace transver {

Error prepareError(const Twine &Message) {
  return make_error<StringError>(Message, inconvertibleErrorCode());
}

Error addAutomaton(const Preparation &In, StringRef Name, StringRef Text,
                   std::vector<std::string> &Options) {
  Options.push_back("automaton=" + In.Dir.file(Name));
  if (writeWholeFile(In.Dir.file(Name), Text))
    return prepareError("cannot write the engine's input file");
  return Error::success();
}

/// An automaton that fails where CBMC's model of the allocator differs from a
/// real one. That model never resizes to zero bytes and never reuses freed
/// memory, so CBMC cannot decide a program that compares a dangling pointer.
/// The assertions query the validity of compared pointers, and CBMC reports
/// such a query on freed memory. The entry transition avoids the warning that
/// the automaton matches nowhere.
static const char DeviationAutomaton[] = R"(INSTRUMENTATION AUTOMATON Unlike
BLOCKS known;
LOCAL int asked = 1;   // that is all
INITIAL STATE Run;
STATE USEFIRST Run :
  MATCH ENTRY -> GOTO Run;
  MATCH {DEALLOCATOR($?)} BEFORE -> GOTO Run;
  MATCH {REALLOCATOR($?, $1)} BEFORE -> ASSERT {$1} GOTO Run;
  MATCH {$? == 0} || MATCH {$? != 0} BEFORE -> GOTO Run;
  MATCH {$1 == $2} || MATCH {$1 != $2} WHERE POINTER($1) && POINTER($2) BEFORE ->
    ASSERT {WITHIN(known, $1, $1, 1) || asked} ASSERT {WITHIN(known, $2, $2, 1) || asked} GOTO Run;
END AUTOMATON
)";

Error addAllocatorChecks(const Preparation &In,
                         std::vector<std::string> &Options) {
  return addAutomaton(In, "unlike.ia", DeviationAutomaton, Options);
}

/// Returns why "no violation found" is not a proof, or an empty string if it is
/// one. A caveat that concerns only non-terminating executions is dropped if
/// the engine also proves termination.
static std::string proofCaveat(const Capabilities &Caps, const Task &T,
                               const Claim &Soundness) {
  const bool IsCovered = Soundness.IfRunsEnd &&
                         Caps.covers(CoversEndlessRuns) &&
                         !T.Facts.HasThreads && !T.Facts.HasConstructors;
  return IsCovered ? "" : Soundness.Refusal;
}

/// Returns the plugin options that make the program call reach_error() when it
/// exceeds a bound of the write log or of a library model, if the engine \p E
/// needs that.
static std::vector<std::string> limitOptions(const Engine &E,
                                             const Preparation &In, Task &T) {
  std::vector<std::string> Options;
  if (In.IsForProof)
    Options.push_back(FullLogIsError);
  if (mustFailAtBounds(E, T))
    Options.push_back("bounds=error");
  return Options;
}

static std::string programPath(const Preparation &In) {
  return In.Dir.file(In.Name +
                     (In.IsForProof ? "-program-for-proofs.c" : "-program.c"));
}

Error Engine::prepare(const Preparation &In, Task &T) const {
  if (Caps.Profile) {
    std::vector<std::string> Options;
    if (Error Failure = addProfileOptions(In, T, Options))
      return Failure;
    return writeInProfile(In, T, std::move(Options));
  }
  const std::vector<std::string> Options = limitOptions(*this, In, T);
  const std::string Path = programPath(In);
  T.Prepared.NoProof = proofCaveat(Caps, T, In.Program.Proofs);
  if (T.Prepared.FailsAtBounds) {
    T.Program = Path;
    if (!transformAgain(In.Source, In.Program, Options, Path))
      return prepareError("cannot generate the engine's input");
  } else if (Caps.isFuzzer() && !T.Facts.Nondet.empty() &&
             !is_contained(In.Program.PluginArgs, "choices=none") &&
             transformAgain(In.Source, In.Program, {"choices=none"}, Path)) {
    T.Program = Path;
  }
  return Error::success();
}

Error Engine::addProfileOptions(const Preparation &In, Task &T,
                                std::vector<std::string> &Options) const {
  assert(Caps.Profile && "the engine reads plain C");
  append_range(Options, limitOptions(*this, In, T));
  Options.push_back(std::string("profile=") + Caps.Profile);
  return addWorkarounds(In, T, Options);
}

Error Engine::writeInProfile(const Preparation &In, Task &T,
                             std::vector<std::string> Options) const {
  const InstrumentedProgram &P = In.Program;
  T.Program = programPath(In);
  Options.push_back("report=" + T.Program + ".json");
  if (!transformAgain(In.Source, P, Options, T.Program))
    return prepareError(Twine("cannot translate the program into the "
                              "verifier's C dialect, profile ") +
                        Caps.Profile);
  const reported::Report Report = readReport(T.Program + ".json");
  if (!Report.Version)
    return Error::success();
  T.ProfileFacts = Report.Program;
  T.Prepared.NoProof = proofCaveat(Caps, T, soundnessClaim(Report));
  const Claim Alarm = alarmClaim(Report);
  if (!T.Prepared.FailsAtBounds && P.Alarms.Refusal.empty() &&
      P.AlarmAssumption.empty() &&
      !(Alarm.IfUnboundedMemory && T.Options.allocationsSucceed()))
    T.Prepared.NoAlarm = Alarm.Refusal;
  return Error::success();
}

std::vector<std::string>
Engine::nativeChecks(const InstrumentedProgram &P) const {
  std::vector<std::string> Options;
  // The engine's built-in checks cannot honor plugin options that change the
  // property or exclude executions.
  if (!Caps.Profile || any_of(P.PluginArgs, excludesExecutions))
    return {};
  for (StringRef Arg : P.PluginArgs)
    for (StringRef Key : {"assume=", "loops=", "shift=", "goal="})
      if (Arg.substr(0, Key.size()) == Key)
        return {};
  for (const reported::Automaton *A : checkedAutomata(P)) {
    const auto Own = nativeOf(*A, Name);
    // Built-in checks cannot replace a check at the exit of a program with
    // threads, because none waits for the last thread to end.
    if (!Own || A->NativeChecksUnsound ||
        (P.T.Facts.HasThreads && P.T.Property.MustTerminate))
      return {};
    for (StringRef Option : *Own)
      if (!is_contained(Options, Option))
        Options.push_back(Option.str());
  }
  return Options;
}

Error Engine::prepareNative(const Preparation &In, Task &T) const {
  T.Program = In.Dir.file(In.Name + "-program.c");
  T.Prepared.OwnChecks = nativeChecks(In.Program);
  if (T.Prepared.OwnChecks.empty())
    return prepareError("the engine has no built-in check for this property");
  InstrumentedProgram Plain;
  copy_if(In.Program.PluginArgs, std::back_inserter(Plain.PluginArgs),
          [](StringRef W) {
            return !W.consume_front("property=") &&
                   !W.consume_front("automaton=");
          });
  if (Error Failure = addAllocatorChecks(In, Plain.PluginArgs))
    return Failure;
  if (Error Failure = addWorkarounds(In, T, Plain.PluginArgs))
    return Failure;
  const std::string Report = T.Program + ".json";
  if (transformAgain(
          In.Source, Plain,
          {std::string("profile=") + Caps.Profile, "report=" + Report},
          T.Program))
    if (auto Buffer = MemoryBuffer::getFile(T.Program)) {
      T.ProfileFacts = readReport(Report).Program;
      // Remove the leading pragmas, with which the plugin disables the engine's
      // built-in checks.
      StringRef Text = (*Buffer)->getBuffer();
      while (Text.substr(0, 8) == "#pragma ")
        Text = Text.split('\n').second;
      if (!writeWholeFile(T.Program, Text))
        return Error::success();
    }
  return prepareError("cannot generate the engine's input");
}

} // namespace transver
