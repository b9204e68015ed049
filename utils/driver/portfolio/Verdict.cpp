//===- Verdict.cpp - What answers mean for the property -------------------===//

#include "driver/portfolio/Verdict.h"
#include "driver/support/Clang.h"
#include "driver/support/Files.h"
#include "driver/report/HtmlReport.h"
#include "driver/portfolio/Inspect.h"
#include "driver/portfolio/LeftOut.h"
#include "driver/support/Limits.h"
#include "driver/portfolio/OwnChecks.h"
#include "driver/replay/Reproducer.h"
#include "driver/replay/RegressionTest.h"
#include "driver/report/Results.h"
#include "driver/portfolio/Models.h"
#include "automaton/Liveness.h"
#include "driver/witness/Witness.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/ADT/StringSet.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/MemoryBuffer.h"
#include "llvm/Support/raw_ostream.h"
#include <cmath>

using namespace llvm;

namespace transver {

int wrong(const Twine &Message) {
  fail(Message);
  return IsError;
}

void readRounds(const reported::Report &Report, Task &T) {
  constexpr int64_t Most = 3000;
  for (const reported::CountedLoop &Loop : Report.Rounds) {
    if (Loop.Altogether > Most)
      continue;
    // (A main that gets its arguments from the world has another name.)
    for (const std::string &Name :
         {Loop.Function,
          Loop.Function == "main" ? "main_of_program" : Loop.Function}) {
      unsigned &Rounds = T.Rounds[{Name, Loop.Line}];
      Rounds = std::max<unsigned>(Rounds, Loop.Rounds);
    }
  }
}

bool writeFile(StringRef Path, StringRef Text) {
  if (Path == "-") {
    outs() << Text;
    return true;
  }
  std::error_code Error = writeWholeFile(Path, Text);
  if (Error)
    fail("cannot write '" + Path + "': " + Error.message());
  return !Error;
}

void printAttributes(const Verdict &V, json::OStream &JSON) {
  JSON.attribute("verdict", V.text());
  if (!V.Engine.empty()) {
    JSON.attribute("engine", V.Engine);
    JSON.attribute("seconds", std::round(V.Seconds * 1000) / 1000);
  }
  JSON.attributeArray("notes", [&] {
    for (const std::string &Note : V.Notes)
      JSON.value(Note);
  });
  if (!V.Needs.empty())
    JSON.attributeArray("preconditions", [&] {
      for (const Need &N : V.Needs)
        JSON.object([&] {
          JSON.attribute("condition", N.Condition);
          JSON.attribute("else", N.Else);
        });
    });
  if (V.S == IsFalse) {
    JSON.attribute("confirmed", V.Confirmed);
    if (!V.Plainly.empty())
      JSON.attribute("command", V.Plainly);
    JSON.attributeBegin("counterexample");
    printJSON(V.Alarm, JSON);
    JSON.attributeEnd();
  }
}

/// Whether C is a run without end.
static bool isEndless(const Counterexample &C, const reported::Report &Report) {
  return any_of(C.Events, [&](const Counterexample::Event &E) {
    return E.K == Counterexample::Event::Kind::Violation &&
           any_of(Report.Automata, [&](const reported::Automaton &A) {
             return A.Property == EndFormula &&
                    (E.Automaton.empty() || A.Name == E.Automaton);
           });
  });
}

static std::string asJSON(const Arguments &Args, const Verdict &V) {
  std::string Text;
  raw_string_ostream Stream(Text);
  json::OStream JSON(Stream, 2);
  JSON.object([&] {
    printAttributes(V, JSON);
    printLeftOut(Args, JSON);
  });
  Stream << '\n';
  return Stream.str();
}

bool isDefinite(const Answer &A) {
  return A.K == Answer::Kind::True || A.K == Answer::Kind::False;
}

bool isProof(const EngineResult &F, StringRef NoProof) {
  return F.Who.IsForProof || (F.NoProof ? F.NoProof->empty() : NoProof.empty());
}

Verdict decide(ArrayRef<EngineResult> Done, StringRef NoAlarm, StringRef NoProof,
               const EngineResult *&Alarm) {
  auto IsProof = [&](const EngineResult &F) { return isProof(F, NoProof); };
  Verdict V;
  const EngineResult *True = nullptr, *False = nullptr, *Native = nullptr;
  bool AllFailed = !Done.empty();
  for (const EngineResult &F : Done) {
    if (F.What.K == Answer::Kind::True && F.Who.IsNative)
      Native = &F;
    else if (F.What.K == Answer::Kind::True &&
             (!True || (IsProof(F) && !IsProof(*True))))
      True = &F;
    if (F.What.K == Answer::Kind::False && !False)
      False = &F;
    AllFailed &= F.What.K == Answer::Kind::Failed ||
                 (F.What.IsAside && Done.size() > 1 && !isDefinite(F.What));
    append_range(V.Proved, F.What.Proved);
  }
  const EngineResult *By = nullptr;
  if (True && IsProof(*True) && False && NoAlarm.empty()) {
    V.Notes.push_back("the engines contradict each other: " + True->Who.Name +
                      " says true, " + False->Who.Name + " says false");
    return V;
  }
  if (True && IsProof(*True) && !(False && NoAlarm.empty())) {
    By = True;
    V.S = IsTrue;
    V.Notes.push_back("proved by " + By->Who.Name + " in " +
                      seconds(By->Seconds));
    V.Proof = By->What;
    V.Notes.insert(V.Notes.end(), By->What.Notes.begin(), By->What.Notes.end());
  } else if (False && NoAlarm.empty()) {
    By = Alarm = False;
    V.S = IsFalse;
  } else if (Native && True && !False) {
    By = Native;
    V.S = IsTrue;
    V.Notes.push_back(std::string("proved by the checks of ") +
                      By->Who.E->Name + " in " + seconds(By->Seconds) + "; " +
                      True->Who.Name +
                      " finds no violation in the transformed program either");
  }
  // An engine's own checks that say otherwise are no reason to doubt, but worth
  // a look.
  for (const EngineResult &F : Done)
    if (F.Who.IsNative && V.S == IsFalse && F.What.K == Answer::Kind::True)
      V.Notes.push_back(std::string("the checks of ") + F.Who.E->Name +
                        " find none");
    else if (F.Who.IsNative && V.S == IsTrue && !F.Run.Why.empty())
      V.Notes.push_back("the checks of " + std::string(F.Who.E->Name) +
                        " find a violation that no run shows");
  if (By) {
    V.Engine = By->Who.Name;
    V.Seconds = By->Seconds;
    return V;
  }
  if (True)
    V.Notes.push_back(True->Who.Name +
                      " finds no violation, but that is no proof: " +
                      True->NoProof.value_or(NoProof.str()));
  if (False)
    V.Notes.push_back(
        False->Who.Name +
        " finds a violation, but it may be none: " + NoAlarm.str());
  // Why there is no proof is worth more than that some runs showed nothing.
  for (const int Turn : {0, 1, 2})
    for (const EngineResult &F : Done) {
      if ((F.What.IsAside ? 1 : F.Who.E && F.Who.E->Tests ? 2 : 0) != Turn)
        continue;
      if (F.What.K == Answer::Kind::Failed)
        V.Notes.push_back(F.Who.Name + " failed: " + F.What.Reason);
      else if (F.What.K == Answer::Kind::Unknown &&
               (Done.size() == 1 || !F.What.HasNoSay))
        V.Notes.push_back(F.Who.Name + ": " + F.What.Reason);
    }
  if (AllFailed)
    V.S = IsError;
  return V;
}

InstrumentedProgram asking(const InstrumentedProgram &P, ArrayRef<std::string> Words) {
  const auto Asks = [](StringRef Word) {
    return is_contained(
        ArrayRef<StringRef>({"property", "automaton", "assume"}),
        Word.split('=').first);
  };
  InstrumentedProgram Other;
  Other.Words = P.Words;
  if (any_of(Words, Asks))
    erase_if(Other.Words, Asks);
  append_range(Other.Words, Words);
  return Other;
}

bool transformAgain(const Arguments &Args, const InstrumentedProgram &P,
                    ArrayRef<std::string> More, StringRef Output) {
  std::vector<std::string> Words = P.Words;
  Words.push_back(("output=" + Output).str());
  Words.insert(Words.end(), More.begin(), More.end());
  return runOnInput(Args, Words, {"-fsyntax-only", "-w"}) == 0;
}

int prepare(const Arguments &Args, bool MallocMayFail,
            const TemporaryFolder &Folder, InstrumentedProgram &P) {
  Task &T = P.T;
  T.Program = Folder.file("program.c");
  T.Clang = clangPath(Args.get("--clang"));
  T.Flags = flagsForText(Args);
  T.RuntimeFolder = runtimeFolder();
  T.MallocMayFail = MallocMayFail;
  if (uint64_t Size = 0; parseBytes(Args.get(InputSizeOption.Name), Size))
    T.InputSize = Size;
  std::string Report = Folder.file("report.json");
  std::vector<std::string> Words = P.Words;
  Words.push_back("output=" + T.Program);
  Words.push_back("report=" + Report);
  if (MallocMayFail)
    Words.push_back("allocations=may-fail");
  if (int Status = runOnInput(Args, Words, {"-fsyntax-only"}))
    return Status == 128 ? 128 : IsError;

  auto ReportText = MemoryBuffer::getFile(Report);
  auto ProgramText = MemoryBuffer::getFile(T.Program);
  if (!ReportText || !ProgramText)
    return wrong("the transformed program cannot be read");
  Expected<reported::Report> Parsed =
      reported::parse((*ReportText)->getBuffer());
  if (!Parsed)
    return wrong("the report of the transformation is broken: " +
                 toString(Parsed.takeError()));
  P.Report = std::move(*Parsed);
  if (const auto &Model = P.Report.DataModel) {
    T.Is32 = Model->Bits == 32;
    append_range(T.Unlike, Model->Differences);
  }
  readRounds(P.Report, T);
  T.NamesFiles = P.Report.NamesFiles;
  P.Alarms = alarmClaim(P.Report);
  P.Proofs = silenceClaim(P.Report);
  // Who says so has granted what such alarms rest on.
  const bool IsUnfair = Args.get("--environment") == "repeats" ||
                        Args.get("--fairness") == "none";
  if (StringRef If = P.Alarms.WhyNot; IsUnfair && If.consume_front("it is if "))
    P.Granted = If.str();
  if ((P.Alarms.IfUnboundedMemory && !T.MallocMayFail) || !P.Granted.empty())
    P.Alarms.WhyNot.clear();
  inspect((*ProgramText)->getBuffer(), T);
  // (Beside others it would answer for them, too.)
  T.UnsetIsError = askedOf(P).size() == 1 &&
                   !describes("use-of-uninitialized-value", P).empty();
  T.FaultIsError = !describes("SEGV", P).empty();
  T.KnowsBlocks = T.FaultIsError || !describes("attempting", P).empty();
  // (A property may have several automata, of which one has the formula.)
  StringSet<> Asked, Ending;
  for (const reported::Automaton *A : askedOf(P)) {
    const StringRef Name = A->Name;
    Asked.insert(Name);
    if (A->Property == EndFormula && Ending.insert(Name).second)
      T.Property =
          Name.take_while([](char C) { return isAlnum(C) || C == '_'; }).str();
  }
  T.AsksForEnd = !Ending.empty();
  T.AsksOnlyForEnd = T.AsksForEnd && Ending.size() == Asked.size();
  T.AsksForProgress =
      T.AsksForEnd ||
      any_of(P.Report.Automata, [](const reported::Automaton &A) {
        return StringRef(A.Property).ltrim() == ServedFormula;
      });
  T.OverflowMayNotEnd =
      (T.AsksOnlyForEnd || (T.AsksForProgress && !T.AsksForEnd)) &&
      !definesOverflow(T.Flags);
  T.MayAssumeFits = T.OverflowMayNotEnd && !Args.has("--strict");
  T.HasCandidates = any_of(
      P.Words, [](StringRef W) { return W.consume_front("candidate="); });
  T.MustEnd = T.AsksForProgress ||
              any_of(P.Report.Automata,
                     [](const reported::Automaton &A) { return A.MustEnd; });
  return 0;
}

void tellAlarm(const Arguments &Args, const InstrumentedProgram &P, const EngineResult &Alarm,
               const TemporaryFolder &Folder, Verdict &V,
               Clock::time_point End) {
  V.Run = Alarm.Run;
  V.Confirmed = V.Run.Confirmed || Alarm.What.RanNatively;
  V.Notes.push_back("found by " + V.Engine + " in " + seconds(V.Seconds) +
                    (V.Confirmed ? ", confirmed by running it"
                                 : ", not confirmed: " + V.Run.Why));
  if (!P.Granted.empty())
    V.Notes.push_back("taken for granted: " + P.Granted);
  if (!V.Run.Overflow.empty())
    V.Notes.push_back("before that " + V.Run.Overflow);
  V.Alarm = explain(V.Run, P.Report);
  // Nobody but a verifier gives the program what it asks for by itself.
  bool HasInputs = any_of(V.Alarm.Events, [](const Counterexample::Event &E) {
    return E.K == Counterexample::Event::Kind::Input && E.Where.Within.empty();
  });
  if (V.Run.Confirmed && !HasInputs && !Args.has(EntryOption.Name)) {
    (void)sys::fs::create_directory(Folder.file("plainly"));
    Session S(P.T, Folder.file("plainly"),
              Limits{std::min(after(40), End), 0, nullptr, 0});
    Given World = Alarm.What.World.value_or(V.Run.Was.value_or(Given()));
    World.NeedsFolder = P.T.NamesFiles;
    V.Plainly =
        showPlainly(Args, World, V.Alarm, !describes("leaked", P).empty(),
                    isEndless(V.Alarm, P.Report), End, S);
    if (V.Plainly.empty() && V.Run.Was && !V.Run.Was->Arguments.empty()) {
      std::string Words;
      for (const std::string &Each : V.Run.Was->Arguments)
        Words += " " + shellWord(Each);
      V.Notes.push_back("called with" + Words);
    }
  }
  const auto Trace = [&](Traced What) {
    return traceAlarm(
        {Args, asking(P, Alarm.What.Instead).Words, P.T, P.Report}, Alarm.What,
        Folder, What);
  };
  if (Args.has("--witness"))
    if (Replayed Seen = Trace(Traced::Ways);
        Seen.Confirmed && Seen.Steps.size() == V.Run.Steps.size())
      V.Ways = std::move(Seen.Trace);
  if (!V.ReportFile.empty() || Args.has("--sarif")) {
    Replayed Seen = Trace(Traced::Steps);
    // What is shown is told by one run: addresses differ from run to run.
    if (Seen.Confirmed && Seen.Steps.size() == V.Run.Steps.size()) {
      V.Run = std::move(Seen);
      V.Alarm = explain(V.Run, P.Report);
    }
  }
}

bool writeReport(const Arguments &Args, const InstrumentedProgram &P,
                 const TemporaryFolder &Folder, const Verdict &V) {
  HtmlReport Shown;
  Shown.Verdict = V.text();
  Shown.Property = V.Property;
  Shown.Engine = V.Engine;
  Shown.Seconds = V.Engine.empty() ? "" : seconds(V.Seconds);
  Shown.Notes = V.Notes;
  Shown.IsViolation = V.S == IsFalse;
  Shown.IsConfirmed = V.Confirmed;
  Shown.Alarm = V.Alarm;
  Shown.Run = V.Run;
  return writeFile(V.ReportFile,
                   writeHtml(Shown, {Args, P.Words, P.T, P.Report}, Folder));
}

void printVerdict(const Verdict &V, raw_ostream &OS) {
  OS << V.text() << '\n';
  for (const std::string &Note : V.Notes)
    OS << "  " << Note << '\n';
  for (const Need &N : V.Needs)
    OS << "  it needs " << N.Condition << "; else " << withoutJumps(N.Else)
       << '\n';
  printText(V.Alarm, OS);
  if (!V.Plainly.empty())
    OS << "  without TransVer: " << V.Plainly << '\n';
}

std::string ignoredText(size_t Count) {
  return "not judged, as the program's author wants: " + std::to_string(Count) +
         (Count == 1 ? " operation" : " operations");
}

bool tellPlainly(const Arguments &Args, const Verdict &V) {
  printVerdict(V, outs());
  if (const std::string What = whatIsLeftOut(Args);
      !What.empty() && V.S == IsTrue)
    outs() << "  not looked at: " << What << '\n';
  return !Args.has("--json") || writeFile(Args.get("--json"), asJSON(Args, V));
}

int tell(const Arguments &Args, const InstrumentedProgram &P,
         const TemporaryFolder &Folder, const Verdict &V) {
  if (!tellPlainly(Args, V))
    return IsError;
  if (!V.ReportFile.empty()) {
    if (!writeReport(Args, P, Folder, V))
      return IsError;
    if (V.ReportFile != "-")
      outs() << "  report: " << V.ReportFile << '\n';
  }
  if (Args.has(WriteTestOption.Name) &&
      !writeTest(Args, P, Folder, Args.get(WriteTestOption.Name), V))
    return IsError;
  return writeWitnesses(Args, P, V) ? V.S : IsError;
}

} // namespace transver
