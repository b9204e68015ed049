//===- InstrumentedProgram.cpp - The transformed program ------------------===//

#include "driver/program/InstrumentedProgram.h"
#include "automaton/Liveness.h"
#include "driver/program/Inspect.h"
#include "driver/support/Clang.h"
#include "driver/support/Limits.h"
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
      unsigned &Rounds = T.Rounds[{Name, Loop.Line}];
      Rounds = std::max<unsigned>(Rounds, Loop.Iterations);
    }
  }
}

InstrumentedProgram withOptions(const InstrumentedProgram &P,
                                ArrayRef<std::string> Words) {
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

bool transformAgain(const ProgramOptions &Source, const InstrumentedProgram &P,
                    ArrayRef<std::string> More, StringRef Output) {
  std::vector<std::string> Words = P.Words;
  Words.push_back(("output=" + Output).str());
  Words.insert(Words.end(), More.begin(), More.end());
  return Source.withoutWarnings().runPlugin(Words) == 0;
}

int prepare(const ProgramOptions &Source, bool MallocMayFail,
            const TemporaryFolder &Folder, InstrumentedProgram &P) {
  Task &T = P.T;
  T.Program = Folder.file("program.c");
  T.Clang = Source.Clang;
  T.Flags = Source.OutputFlags;
  T.RuntimeFolder = runtimeFolder();
  T.Options.MallocMayFail = MallocMayFail;
  T.Options.InputSize = Source.InputSize;
  std::string Report = Folder.file("report.json");
  std::vector<std::string> Words = P.Words;
  Words.push_back("output=" + T.Program);
  Words.push_back("report=" + Report);
  if (MallocMayFail)
    Words.push_back("allocations=may-fail");
  if (int Status = Source.runPlugin(Words))
    return Status == 128 ? 128 : IsError;

  auto ReportText = MemoryBuffer::getFile(Report);
  auto ProgramText = MemoryBuffer::getFile(T.Program);
  if (!ReportText || !ProgramText)
    return wrong("the transformed program cannot be read");
  Expected<reported::Report> Parsed =
      reported::parse((*ReportText)->getBuffer());
  if (!Parsed)
    return wrong("the report of the transformation is malformed: " +
                 toString(Parsed.takeError()));
  P.Report = std::move(*Parsed);
  if (!P.Report.Program || !P.Report.Linked)
    return wrong("the report of the transformation lacks the program facts");
  T.Facts = *P.Report.Program;
  T.Linked = *P.Report.Linked;
  if (const auto &Model = P.Report.DataModel) {
    T.Is32 = Model->Bits == 32;
    append_range(T.Unlike, Model->Differences);
  }
  readTripCounts(P.Report, T);
  T.NamesFiles = P.Report.UsesFileSystem;
  P.Alarms = alarmClaim(P.Report);
  P.Proofs = soundnessClaim(P.Report);
  // A user who allows unfair executions accepts the assumption on which the
  // alarms rest.
  if (Source.AllowsUnfairness)
    P.Granted = P.Alarms.Assumption;
  if ((P.Alarms.IfUnboundedMemory && !T.Options.MallocMayFail) ||
      !P.Granted.empty())
    P.Alarms.WhyNot.clear();
  collectLiterals((*ProgramText)->getBuffer(), T);
  // Require a single property, because with several a MemorySanitizer report
  // would be attributed to all of them.
  T.Property.UninitializedIsError =
      checkedAutomata(P).size() == 1 &&
      !automatonForFault("use-of-uninitialized-value", P).empty();
  T.Property.FaultIsError = !automatonForFault("SEGV", P).empty();
  T.Property.TracksAllocations =
      T.Property.FaultIsError || !automatonForFault("attempting", P).empty();
  // A property may consist of several automata, of which only one declares the
  // termination formula, so count properties by name.
  StringSet<> Asked, Ending;
  for (const reported::Automaton *A : checkedAutomata(P)) {
    const StringRef Name = A->Name;
    Asked.insert(Name);
    if (A->Property == EndFormula && Ending.insert(Name).second)
      T.Property.TerminationName =
          Name.take_while([](char C) { return isAlnum(C) || C == '_'; }).str();
  }
  T.Property.ChecksTermination = !Ending.empty();
  T.Property.ChecksOnlyTermination =
      T.Property.ChecksTermination && Ending.size() == Asked.size();
  T.Property.ChecksLiveness =
      T.Property.ChecksTermination ||
      any_of(P.Report.Automata, [](const reported::Automaton &A) {
        return StringRef(A.Property).ltrim() == ResponseFormula;
      });
  T.Property.OverflowMayDiverge =
      (T.Property.ChecksOnlyTermination ||
       (T.Property.ChecksLiveness && !T.Property.ChecksTermination)) &&
      !definesOverflow(T.Flags);
  T.Property.MayAssumeNoOverflow =
      T.Property.OverflowMayDiverge && !Source.IsStrict;
  T.Property.HasCandidates = any_of(
      P.Words, [](StringRef W) { return W.consume_front("candidate="); });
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
    SmallVector<StringRef, 4> Words;
    Text.split(Words, ' ', -1, false);
    if (!Words.empty() && Words[0] == Tool) {
      Words.erase(Words.begin());
      return Words;
    }
  }
  return std::nullopt;
}

std::vector<const reported::Automaton *>
checkedAutomata(const InstrumentedProgram &P) {
  std::vector<const reported::Automaton *> Asked;
  for (const reported::Automaton &A : P.Report.Automata)
    if (!is_contained(P.Words, "assume=" + A.Name))
      Asked.push_back(&A);
  return Asked;
}

std::string automatonForFault(StringRef Fault, const InstrumentedProgram &P) {
  for (const reported::Automaton *A : checkedAutomata(P))
    if (const auto Own = nativeOf(*A, "clang");
        Own && any_of(*Own, [&](StringRef W) { return Fault.contains(W); }))
      return A->Name;
  return {};
}

bool isModelCode(StringRef File) { return File.contains("<models>/"); }

} // namespace transver
