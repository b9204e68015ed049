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

void readRounds(const reported::Report &Report, Task &T) {
  constexpr int64_t Most = 3000;
  for (const reported::TripCount &Loop : Report.TripCounts) {
    if (Loop.TotalIterations > Most)
      continue;
    // (A main that gets its arguments from the world has another name.)
    for (const std::string &Name :
         {Loop.Function,
          Loop.Function == "main" ? "main_of_program" : Loop.Function}) {
      unsigned &Rounds = T.Rounds[{Name, Loop.Line}];
      Rounds = std::max<unsigned>(Rounds, Loop.Iterations);
    }
  }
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
  if (!P.Report.Program || !P.Report.Linked)
    return wrong("the report of the transformation lacks the program facts");
  T.Facts = *P.Report.Program;
  T.Linked = *P.Report.Linked;
  if (const auto &Model = P.Report.DataModel) {
    T.Is32 = Model->Bits == 32;
    append_range(T.Unlike, Model->Differences);
  }
  readRounds(P.Report, T);
  T.NamesFiles = P.Report.UsesFileSystem;
  P.Alarms = alarmClaim(P.Report);
  P.Proofs = silenceClaim(P.Report);
  // Who says so has granted what such alarms rest on.
  const bool IsUnfair = Args.get("--environment") == "repeats" ||
                        Args.get("--fairness") == "none";
  if (IsUnfair)
    P.Granted = P.Alarms.Assumption;
  if ((P.Alarms.IfUnboundedMemory && !T.MallocMayFail) || !P.Granted.empty())
    P.Alarms.WhyNot.clear();
  collectLiterals((*ProgramText)->getBuffer(), T);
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
        return StringRef(A.Property).ltrim() == ResponseFormula;
      });
  T.OverflowMayNotEnd =
      (T.AsksOnlyForEnd || (T.AsksForProgress && !T.AsksForEnd)) &&
      !definesOverflow(T.Flags);
  T.MayAssumeFits = T.OverflowMayNotEnd && !Args.has("--strict");
  T.HasCandidates = any_of(
      P.Words, [](StringRef W) { return W.consume_front("candidate="); });
  T.MustEnd = T.AsksForProgress ||
              any_of(P.Report.Automata, [](const reported::Automaton &A) {
                return A.RequiresTermination;
              });
  return 0;
}

std::optional<SmallVector<StringRef, 4>>
nativeOf(const reported::Automaton &A, StringRef Tool) {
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

std::vector<const reported::Automaton *> askedOf(const InstrumentedProgram &P) {
  std::vector<const reported::Automaton *> Asked;
  for (const reported::Automaton &A : P.Report.Automata)
    if (!is_contained(P.Words, "assume=" + A.Name))
      Asked.push_back(&A);
  return Asked;
}

std::string describes(StringRef Fault, const InstrumentedProgram &P) {
  for (const reported::Automaton *A : askedOf(P))
    if (const auto Own = nativeOf(*A, "clang");
        Own && any_of(*Own, [&](StringRef W) { return Fault.contains(W); }))
      return A->Name;
  return {};
}

bool isModelCode(StringRef File) { return File.contains("<models>/"); }

} // namespace transver
