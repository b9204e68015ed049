//===- Sequentialize.cpp - Threads take turns, and CBMC sees none ---------===//
//
// CBMC's own threads give up where they share pointers, and know few ways to wait. Here it
// gets the program without threads (plugin/threads), whose turns are inputs: so an alarm is
// one that a run can repeat, and when the rounds are unwound to their end, all
// interleavings have been seen.
//
//===----------------------------------------------------------------------===//

#include "driver/program/Claims.h"
#include "driver/engines/Engine.h"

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
  const ProcessStatus E = S.runHere(T.Analyse(Words));
  if (E.What != ProcessStatus::How::Exited)
    return S.ended("clang", E);
  Claim Alarm;
  std::string Why;
  if (!E.exitedWith(0) ||
      !readClaims(S.file("report.json"), Alarm, Silence, Why))
    return Answer::unknown(
        StringRef(S.log()).split("error: ").second.split('\n').first.str());
  Session Own(T, S, S.left());
  return CBMC.Run(Program, Own);
}

Answer runTurns(StringRef Program, Session &S) {
  Claim Silence;
  Answer A = askInTurns(Program, S, inTurns(), Silence);
  // What is judged at the end is judged of all runs if none can wait for ever. That is
  // asked apart: its alarms are no violations, and would hide those that are.
  if (A.K == Answer::Kind::True && !Silence.WhyNot.empty() && S.T.MustEnd) {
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

} // namespace

const Engine Turns = {"sequentialize",
                      "threads take turns in one, for CBMC",
                      [] { return CBMC.Find(); },
                      runTurns,
                      /*Profile=*/"cbmc",
                      /*IsDefault=*/true,
                      /*Proves=*/true,
                      /*Tests=*/false,
                      /*Knows=*/CharIsUnsigned,
                      /*SeesEnds=*/false,
                      /*InParts=*/false,
                      /*Word=*/nullptr,
                      [](const Task &T) {
                        return (T.Facts.HasThreads || T.Facts.SetsMutexType) &&
                               !T.AsksForProgress;
                      }};

} // namespace transver
