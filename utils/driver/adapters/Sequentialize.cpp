//===- Sequentialize.cpp - CBMC on a sequentialized program ---------------===//
// SPDX-License-Identifier: Apache-2.0
//
// CBMC's own concurrency support rejects shared pointers and models few
// synchronization primitives. This engine gives it a sequential program
// (plugin/passes/threads) in which context switches are inputs. Alarms can
// therefore be replayed, and if all scheduling rounds are fully unwound, every
// interleaving is covered.
//
//===----------------------------------------------------------------------===//

#include "driver/adapters/CBMC.h"
#include "driver/adapters/Engine.h"
#include "driver/program/Claims.h"

using namespace llvm;

namespace transver {
namespace {

/// Returns the plugin options that sequentialize the program.
std::vector<std::string> sequentializeOptions() {
  return {"avoid=threads", "skip=remark"};
}

/// Runs CBMC on the program that the plugin options \p PluginArgs generate, and
/// stores that transformation's soundness claim in \p Soundness.
Answer checkSequentialized(StringRef Program, Session &S,
                           std::vector<std::string> PluginArgs,
                           Claim &Soundness) {
  Task T = S.T;
  T.Program = S.file("program.c");
  T.TripCounts.clear();
  for (const auto &[Loop, Estimate] : S.T.TripCounts)
    T.TripCounts[{Loop.first == "main" ? "main_thread" : Loop.first,
                  Loop.second}] = Estimate;
  PluginArgs.insert(PluginArgs.end(),
                    {"output=" + T.Program, "report=" + S.file("report.json")});
  const ProcessStatus E = S.runHere(T.Prepared.Analyse(PluginArgs));
  if (E.Termination != ProcessStatus::How::Exited)
    return S.ended("clang", E);
  Claim Alarm;
  std::string Reason;
  if (!E.exitedWith(0) ||
      !readClaims(S.file("report.json"), Alarm, Soundness, Reason))
    return Answer::unknown(
        StringRef(S.log()).split("error: ").second.split('\n').first.str());
  Session Own(T, S, S.left());
  return cbmcEngine().run(Program, Own);
}

Answer runSequentialize(StringRef Program, Session &S) {
  Claim Soundness;
  Answer A = checkSequentialized(Program, S, sequentializeOptions(), Soundness);
  // A property that is checked at program exit is proved only if no execution
  // blocks forever. Check for blocking in a separate query, because its alarms
  // are not violations of the property and would hide real ones.
  if (A.proof() && !Soundness.Refusal.empty() && S.T.Property.MustTerminate) {
    std::vector<std::string> PluginArgs = sequentializeOptions();
    PluginArgs.push_back("waits=error");
    A = checkSequentialized(Program, S, PluginArgs, Soundness);
    if (A.alarm())
      return Answer::unknown(
          "finds no violation, but that is not a proof: threads may deadlock, "
          "or still be running at exit");
    if (Soundness.IfRunsEnd)
      Soundness = {};
  }
  if (A.proof() && !Soundness.Refusal.empty())
    return Answer::unknown("finds no violation, but that is not a proof: " +
                           Soundness.Refusal);
  if (A.proof()) {
    A.proof()->IsUnconditional = true;
    A.proof()->Notes.push_back(
        "for all thread interleavings under sequential consistency");
  } else if (A.alarm()) {
    A.alarm()->Instead = sequentializeOptions();
    A.alarm()->doubt("the thread schedule must be confirmed by replay");
  }
  return A;
}

class SequentializeEngine final : public Engine {
public:
  SequentializeEngine()
      : Engine("sequentialize",
               "CBMC on a sequential encoding of the threads") {
    Caps.Profile = cbmcEngine().capabilities().Profile;
    Caps.DataModels = DataModelSupport::Embedded;
    Caps.Covers = CoversModelLimits;
    Caps.Components = UsesCBMC;
  }

  std::string locate() const override { return cbmcEngine().locate(); }
  bool supports(const Task &T) const override {
    return (T.Facts.HasThreads || T.Facts.SetsMutexType) &&
           !T.Property.ChecksLiveness;
  }
  /// Only computes the plugin's options; run() transforms the program.
  Error prepare(const Preparation &In, Task &T) const override {
    std::vector<std::string> Common = In.Program.PluginArgs;
    if (Error Failure = addProfileOptions(In, T, Common))
      return Failure;
    T.Prepared.Analyse = [&Source = In.Source,
                          Common](std::vector<std::string> Options) {
      append_range(Options, Common);
      return Source.pluginCommand(Options, {"-w"});
    };
    T.Program = In.Program.T.Program;
    return Error::success();
  }
  Answer run(StringRef Executable, Session &S) const override {
    return runSequentialize(Executable, S);
  }

private:
  Error addWorkarounds(const Preparation &In, const Task &T,
                       std::vector<std::string> &Options) const override {
    return addCBMCOptions(In, T, Options);
  }
};

} // namespace

const Engine &sequentializeEngine() {
  return engineSingleton<SequentializeEngine>();
}

} // namespace transver
