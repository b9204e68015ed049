//===- Sequentialize.cpp - Threads take turns, and CBMC sees none ---------===//
//
// CBMC's own threads give up where they share pointers, and know few ways to wait. Here it
// gets the program without threads (plugin/threads), whose turns are inputs: so an alarm is
// one that a run can repeat, and when the rounds are unwound to their end, all
// interleavings have been seen.
//
//===----------------------------------------------------------------------===//

#include "driver/engines/CBMC.h"
#include "driver/engines/Engine.h"
#include "driver/program/Claims.h"

using namespace llvm;

namespace transver {
namespace {

/// The words of the text without threads.
std::vector<std::string> inTurns() { return {"avoid=threads", "skip=remark"}; }

/// What CBMC says of the text that Words make, and what that claims of Silence.
Answer askInTurns(StringRef Program, Session &S, std::vector<std::string> Words,
                  Claim &Silence) {
  Task T = S.T;
  T.Program = S.file("program.c");
  T.Rounds.clear();
  for (const auto &[Loop, Rounds] : S.T.Rounds)
    T.Rounds[{Loop.first == "main" ? "main_thread" : Loop.first, Loop.second}] =
        Rounds;
  Words.insert(Words.end(),
               {"output=" + T.Program, "report=" + S.file("report.json")});
  const ProcessStatus E = S.runHere(T.Prepared.Analyse(Words));
  if (E.What != ProcessStatus::How::Exited)
    return S.ended("clang", E);
  Claim Alarm;
  std::string Why;
  if (!E.exitedWith(0) ||
      !readClaims(S.file("report.json"), Alarm, Silence, Why))
    return Answer::unknown(
        StringRef(S.log()).split("error: ").second.split('\n').first.str());
  Session Own(T, S, S.left());
  return cbmcEngine().run(Program, Own);
}

Answer runTurns(StringRef Program, Session &S) {
  Claim Silence;
  Answer A = askInTurns(Program, S, inTurns(), Silence);
  // What is judged at the end is judged of all runs if none can wait for ever. That is
  // asked apart: its alarms are no violations, and would hide those that are.
  if (A.K == Answer::Kind::True && !Silence.WhyNot.empty() &&
      S.T.Property.MustEnd) {
    std::vector<std::string> Words = inTurns();
    Words.push_back("waits=error");
    A = askInTurns(Program, S, Words, Silence);
    if (A.K == Answer::Kind::False)
      return Answer::unknown(
          "finds no violation, but that is no proof: threads may wait for each "
          "other for ever, or still run at the end");
    if (Silence.IfRunsEnd)
      Silence = {};
  }
  if (A.K == Answer::Kind::True && !Silence.WhyNot.empty())
    return Answer::unknown("finds no violation, but that is no proof: " +
                           Silence.WhyNot);
  if (A.K == Answer::Kind::True) {
    A.JudgesAll = true;
    A.Notes.push_back("for all turns of its threads, which see memory in one "
                      "order (sequential consistency)");
  } else if (A.K == Answer::Kind::False) {
    A.Instead = inTurns();
    if (A.Reason.empty())
      A.Reason = "a run has to take these turns";
  }
  return A;
}

class SequentializeEngine final : public Engine {
public:
  SequentializeEngine()
      : Engine("sequentialize",
               "CBMC on a sequential encoding of the threads") {
    Caps.Profile = cbmcEngine().capabilities().Profile;
    Caps.DataModels = DataModelSupport::UnsignedChar;
    Caps.ChecksModelLimits = true;
    Caps.OmitsChoices = true;
  }

  std::string locate() const override { return cbmcEngine().locate(); }
  bool supports(const Task &T) const override {
    return (T.Facts.HasThreads || T.Facts.SetsMutexType) &&
           !T.Property.AsksForProgress;
  }
  /// Only computes the plugin's options; run() transforms the program.
  Error prepare(const Preparation &In, Task &T) const override {
    std::vector<std::string> Common = In.Program.Words;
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
    return runTurns(Executable, S);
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
