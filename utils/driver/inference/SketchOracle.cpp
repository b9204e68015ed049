//===- SketchOracle.cpp - Sampling states and checking guesses ------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/inference/SketchOracle.h"
#include "driver/adapters/CBMC.h"
#include "driver/adapters/Native.h"
#include "shared/Profile.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/ADT/StringMap.h"
#include "llvm/Support/MemoryBuffer.h"

using namespace llvm;

namespace transver {

std::vector<std::string> boundedCommand(StringRef CBMC, const Task &T,
                                        unsigned UnwindBound) {
  std::vector<std::string> Command = {
      CBMC.str(), "--no-standard-checks", "--slice-formula", "--object-bits",
      "11", "--unwinding-assertions", "--unwind", utostr(UnwindBound),
      // Otherwise CBMC treats an empty loop as the end of the execution.
      "--no-self-loops-to-assumptions"};
  append_range(Command, allocationFlags(T));
  if (T.Is32)
    Command.push_back("--32");
  if (is_contained(T.DataModelDeviations, CharIsUnsigned))
    Command.push_back("--unsigned-char");
  return Command;
}

bool SketchOracle::read(StringRef File) {
  auto Buffer = MemoryBuffer::getFile(File);
  Expected<Sketch> Read = Sketch::read(Buffer ? (*Buffer)->getBuffer() : "");
  if (!Read) {
    Failure = Answer::failed(
        "cannot read the program template for invariant inference: " +
        toString(Read.takeError()));
    return false;
  }
  K = std::move(*Read);
  Failure = Answer::unknown("loop induction is not applicable: " + K.Refused);
  return K.Refused.empty();
}

Filling SketchOracle::blank() const {
  Filling With;
  With.Guesses.resize(K.Places.size());
  With.Links.resize(2 * K.Links);
  With.MallocMayFail = S.T.Options.MallocMayFail;
  With.TracesIterations = true;
  return With;
}

std::string SketchOracle::runtime(StringRef Name) const {
  auto Buffer = MemoryBuffer::getFile(S.T.RuntimeDir + "/induction/" + Name);
  return Buffer
             ? (*Buffer)->getBuffer().str()
             : "_Static_assert(0, \"" + Name.str() + " is not installed\");\n";
}

void SketchOracle::add(Path &To, StringRef Name,
                       ArrayRef<Number> Values) const {
  unsigned Place = 0;
  if (Name.substr(1).getAsInteger(10, Place) || Place >= K.Places.size())
    return;
  const std::vector<Term> &Terms = K.Places[Place].Terms;
  if (Values.size() != 2 * Terms.size())
    return;
  Sample State{Values.take_front(Terms.size()),
               Values.drop_front(Terms.size())};
  for (size_t I = 0; I < Terms.size(); ++I)
    // Native executions print all values as signed 64-bit integers, so convert
    // the unsigned ones back.
    if (Terms[I].IsUnsigned)
      State.Now[I] = uint64_t(State.Now[I]),
      State.AtEntry[I] = uint64_t(State.AtEntry[I]);
  To.States.push_back({TraceTag(Name[0]), Place, std::move(State)});
}

/// Parses a value from a CBMC trace, such as `-3ll (11111111 ... 11111101)`,
/// using its binary digits.
static Number fromBits(StringRef Value) {
  const StringRef Bits = Value.rsplit('(').second;
  unsigned __int128 N = Bits.substr(0, 1) == "1" ? -1 : 0;
  for (char Bit : Bits)
    if (Bit == '0' || Bit == '1')
      N = 2 * N + (Bit - '0');
  return Number(N);
}

std::optional<std::vector<Path>> SketchOracle::check(const Filling &With,
                                                     double Seconds) {
  // CBMC tracks the lifetimes of variables only if pointer checks are enabled.
  const std::string Pragma =
      K.QueriesValidity ? std::string("#pragma CPROVER check push\n") +
                              getProfileInfo(Profile::CBMC).Syntax.WithValid
                        : "";
  if (!S.write("rounds.i",
               Pragma + "\n" + settings(With) + runtime("induction-cbmc.h") +
                   fill(K, With),
               Failure))
    return {};
  unsigned UnwindBound = K.UnwindBound;
  for (const Guess &G : With.Guesses)
    UnwindBound = std::max(UnwindBound, G.Span);
  std::vector<std::string> Command = boundedCommand(CBMC, S.T, UnwindBound + 3);
  Command.push_back(S.file("rounds.i"));
  if (With.TracesIterations)
    Command.push_back("--trace");
  const ProcessStatus E = S.run(Command, {}, Seconds);
  if (readCBMCVerdict(E, S.log()) == ToolVerdict::None) {
    Failure = S.ended("cbmc", E);
    return {};
  }
  std::vector<Path> Paths;
  // Maps the name of a failed assertion to its index in Paths, plus 1.
  StringMap<size_t> ByName;
  size_t Current = 0;
  for (StringRef Line : split(S.log(), '\n')) {
    if (Line.consume_front("Trace for ")) {
      Current = ByName.lookup(Line.drop_back());
    } else if (Current && Line.consume_front("  OUTPUT ")) {
      const auto [Name, Rest] = Line.split(": ");
      std::vector<Number> Values;
      for (StringRef Value : split(Rest, ';'))
        Values.push_back(fromBits(Value));
      add(Paths[Current - 1], Name, ArrayRef<Number>(Values).drop_front());
    } else if (Line.consume_front("[") && !Line.consume_back(": SUCCESS")) {
      // A failed check is reported as `[main.assertion.3] line 12 c0: FAILURE`.
      const auto [Name, Text] = Line.rsplit(": ").first.split("] ");
      if (Name.contains(".unwind.") || Name.contains(".recursion")) {
        Failure = Answer::unknown(
            "a loop that cannot be abstracted exceeds the unwinding bound");
        return {};
      }
      const StringRef Label = Text.substr(Text.rfind(' ') + 1);
      if (!Name.contains(".assertion.") || Label.empty())
        continue;
      Paths.emplace_back().Fails = TraceTag(Label[0]);
      (void)Label.drop_front().getAsInteger(10, Paths.back().Of);
      ByName[Name] = Paths.size();
    }
  }
  return Paths;
}

std::vector<Path> SketchOracle::run(Overflow Overflows) {
  Filling With = blank();
  With.For = Filling::Reader::Run;
  With.TracesHeads = true;
  With.Overflows = Overflows;
  size_t Most = 0;
  for (const CutPoint &P : K.Places)
    Most = std::max(Most, 2 * P.Terms.size());
  const std::string Sizes =
      "enum { __transver_places = " + utostr(K.Places.size() + 1) +
      ", __transver_most = " + utostr(Most) +
      " };\nstatic const long long __transver_constants[] = {0, " +
      join(K.Constants, ", ") + "};\n";
  std::vector<std::string> Compile = {S.T.Clang,
                                      "-w",
                                      "-Wno-everything",
                                      "-no-pie",
                                      "-fbracket-depth=2048",
                                      "-Wl,--unresolved-symbols=ignore-all"};
  append_range(Compile, harnessFlags(S.T));
  Compile.insert(Compile.end(), {S.file("rounds.c"), "-o", S.file("rounds")});
  Answer Ignored;
  if (!S.write("rounds.c",
               settings(With) + Sizes + runtime("induction-run.h") +
                   fill(K, With),
               Ignored) ||
      !S.run(Compile).exitedWith(0) ||
      S.runProgram({S.file("rounds")}, {}, 2).Termination ==
          ProcessStatus::How::NotRun)
    return {};
  std::vector<Path> Runs(1);
  for (StringRef Line : split(S.log(), '\n')) {
    if (Line.size() == 1) {
      Runs.back().IsUnfinished = Line == "!";
      if (TraceTag(Line[0]) == TraceTag::Error)
        Runs.back().Fails = TraceTag::Error;
      Runs.emplace_back();
      continue;
    }
    const auto [Name, Rest] = Line.split(' ');
    std::vector<Number> Values;
    for (StringRef Digits : split(Rest, ' '))
      if (uint64_t Bits = 0; to_integer(Digits, Bits, 10))
        Values.push_back(int64_t(Bits));
    add(Runs.back(), Name, Values);
  }
  return Runs;
}

} // namespace transver
