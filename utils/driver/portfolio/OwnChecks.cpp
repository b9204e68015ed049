//===- OwnChecks.cpp - Engines that look for it by themselves -------------===//

#include "driver/portfolio/OwnChecks.h"
#include "driver/support/Clang.h"
#include "driver/support/Files.h"
#include "driver/program/LeftOut.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/SmallVector.h"
#include "llvm/Support/MemoryBuffer.h"

using namespace llvm;

namespace transver {

/// What CBMC's library does otherwise than the one that programs meet: nothing is
/// resized to no bytes, and memory that was freed is never given out again. So a
/// program that looks at the address of a block that is gone is judged by nobody:
/// CBMC complains of each question about such memory.
/// (The automaton enters each program, so that nobody is told that it matches
/// nowhere.)
static const char Unlike[] = R"(INSTRUMENTATION AUTOMATON Unlike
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

/// CBMC's pointers are made of other bits than a machine's (plugin/weave/runtime/blur.c).
static const char Overlays[] = R"(INSTRUMENTATION AUTOMATON Overlays
INITIAL STATE Run;
STATE USEFIRST Run :
  MATCH ENTRY -> GOTO Run;
  MATCH {WRITE($1)} WHERE OVERLAYS($1) && !BITFIELD($1) AFTER -> DO {BLUR(ADDRESS($1) + SIZE($1));} GOTO Run;
  MATCH {WRITES_BYTES($1, $?, $2)} || MATCH {WRITES_BYTES($1, $2)} WHERE OVERLAYS($1) && INTEGER($2) AFTER ->
    DO {BLUR((char *)$1 + $2);} GOTO Run;
END AUTOMATON
)";

/// Whether a word for the plugin is about an automaton, which is left out then.
static bool isAboutAutomaton(StringRef Word) {
  return Word.consume_front("property=") || Word.consume_front("automaton=");
}

/// The first lines of a profile turn an engine's own checks off, since woven code
/// is not to be judged by them.
static std::string withChecks(StringRef Program) {
  while (Program.substr(0, 8) == "#pragma ")
    Program = Program.split('\n').second;
  return Program.str();
}

std::vector<std::string> ownChecks(const Engine &E, const InstrumentedProgram &P) {
  std::vector<std::string> Options;
  // These change what is asked.
  if (any_of(P.Words, leavesOut))
    return {};
  for (StringRef Word : P.Words)
    for (StringRef Key : {"assume=", "loops=", "shift=", "goal="})
      if (Word.substr(0, Key.size()) == Key)
        return {};
  for (const reported::Automaton *A : askedOf(P)) {
    const auto Own = nativeOf(*A, E.Name);
    // (Nobody's own check waits for the last thread.)
    if (!Own || A->NativeChecksUnsound || (P.T.Facts.HasThreads && P.T.MustEnd))
      return {};
    for (StringRef Option : *Own)
      if (!is_contained(Options, Option))
        Options.push_back(Option.str());
  }
  return Options;
}

void prepareShapes(const Arguments &Args, const InstrumentedProgram &P, Task &T) {
  std::vector<std::string> Words;
  bool IsWhole = false, IsOther = false;
  for (StringRef Word : P.Words) {
    const StringRef Key = Word.split('=').first;
    IsWhole |= Key == "model-dir";
    IsOther |= is_contained(
        ArrayRef<StringRef>({"condition", "entry", "candidate"}), Key);
    if (is_contained(
            ArrayRef<StringRef>({"model-dir", "model-file", "input-size", "allocations",
                                 "library", "with", "invariants"}),
            Key))
      Words.push_back(Word.str());
  }
  if (T.MallocMayFail)
    Words.push_back("allocations=may-fail");
  // (A property may have several automata.)
  std::map<std::string, std::optional<std::vector<std::string>>> ByName;
  for (const reported::Automaton *A : askedOf(P)) {
    auto &Own = ByName.try_emplace(A->Name, std::in_place).first->second;
    if (const auto Said = nativeOf(*A, Shapes.Name);
        Said && Own && IsWhole && !IsOther)
      for (StringRef Word : *Said)
        Own->push_back(Word.str());
    else
      Own.reset();
  }
  for (auto &[Name, Own] : ByName)
    T.ForShapes.push_back({Name, Own.value_or(std::vector<std::string>())});
  T.Analyse = [&Args, Words](std::vector<std::string> More) {
    append_range(More, Words);
    std::vector<std::string> Command;
    // The tables behind glibc's macros would say less than the functions.
    clangCommand(clangPath(Args.get("--clang")), More,
                 withInput(Args, {"-fsyntax-only", "-w", "-D__NO_CTYPE"}),
                 Command);
    return Command;
  };
}

bool addCorrections(const Engine &For, const InstrumentedProgram &P, bool OfLibrary,
                    const TemporaryFolder &Folder,
                    std::vector<std::string> &Words) {
  const auto Add = [&](StringRef Name, StringRef Text) {
    Words.push_back("automaton=" + Folder.file(Name));
    return !writeWholeFile(Folder.file(Name), Text);
  };
  return (!OfLibrary || Add("unlike.ia", Unlike)) &&
         (&For != &CBMC || !P.Report.SplitsPointers ||
          Add("overlays.ia", Overlays));
}

bool transformPlainly(const Arguments &Args, const InstrumentedProgram &P,
                      const Engine &For, const TemporaryFolder &Folder,
                      Task &T) {
  const std::string &Output = T.Program, Report = Output + ".json";
  InstrumentedProgram Plain;
  copy_if(P.Words, std::back_inserter(Plain.Words),
          [](StringRef Word) { return !isAboutAutomaton(Word); });
  if (!addCorrections(For, P, /*OfLibrary=*/true, Folder, Plain.Words))
    return false;
  if (P.T.FaultIsError && &For == &CBMC)
    Plain.Words.push_back("avoid=parameters");
  if (!transformAgain(
          Args, Plain,
          {std::string("profile=") + For.Profile, "report=" + Report}, Output))
    return false;
  T.ProfileFacts = readReport(Report).Program;
  auto Buffer = MemoryBuffer::getFile(Output);
  return Buffer && !writeWholeFile(Output, withChecks((*Buffer)->getBuffer()));
}

} // namespace transver
