//===- Slicing.cpp - Verifying slices of a large program ------------------===//
// SPDX-License-Identifier: Apache-2.0
//
// Slices the instrumented program (plugin/passes/slice/Relevance.h) and gives
// the slices to the other verifiers. It starts with the coarsest abstract
// slice, and moves to a more precise one unless it gets a proof. If a query is
// too hard, its checks are split into two groups with a slice each.
//
// Only the exact slice yields alarms. Their inputs are completed for the whole
// program, on which the portfolio then replays them.
//
//===----------------------------------------------------------------------===//

#include "driver/portfolio/Slicing.h"
#include "driver/adapters/CBMC.h"
#include "driver/portfolio/Portfolio.h"
#include "shared/ModelLimits.h"
#include "llvm/ADT/StringMap.h"
#include "llvm/Support/FormatVariadic.h"
#include "llvm/Support/MemoryBuffer.h"

using namespace llvm;

namespace transver {
namespace {

/// The values of `slice-depth` for abstract slices, by increasing precision.
constexpr unsigned SliceDepths[] = {1, 2, 8, 1000000};
constexpr unsigned ExactLevel = std::size(SliceDepths);
constexpr unsigned MaxCheckGroups = 16;
/// A slice is worth a query if it has at most this share of the statements of
/// the program, or of the slice that it is split from.
constexpr double UsefulShare = 0.7;

/// Identifies a slice: group Part of Parts, with SliceDepths[Level].
struct Criterion {
  unsigned Part = 1, Parts = 1, Level = 0;

  bool isExact() const { return Level == ExactLevel; }
  Criterion half(unsigned Which) const {
    return {2 * Part - 1 + Which, 2 * Parts, Level};
  }
};

bool haveSameContents(StringRef First, StringRef Second) {
  const auto A = MemoryBuffer::getFile(First),
             B = MemoryBuffer::getFile(Second);
  return A && B && (*A)->getBuffer() == (*B)->getBuffer();
}

class SliceSearch {
public:
  explicit SliceSearch(Session &S) : S(S) {}

  /// Decides all checks with abstract slices, or with exact ones.
  Answer run(bool IsExact);

private:
  std::string pathOf(Criterion C) const {
    return S.file(
        formatv("slice-{0}-{1}-{2}.i", C.Part, C.Parts, C.Level).str());
  }
  ProgramOptions optionsFor(const std::string &File) const;
  bool runSlicer(Criterion C, StringRef Kind, const std::string &Output);
  /// Writes the slice, once. Returns its number of statements, or nothing on
  /// failure.
  std::optional<unsigned> write(Criterion C);
  bool isWorthSplitting(Criterion C, unsigned Size);
  Answer verify(Criterion C);
  Answer decide(Criterion C);
  bool readCount(StringRef Of, unsigned &Count) const {
    return !StringRef(S.log())
                .split(("statements in the " + Of + ": ").str())
                .second.consumeInteger(10, Count);
  }
  Answer completeInputs(Criterion C, const EngineAlarm &OfSlice);

  Session &S;
  const std::string Input = S.file("input.i"); ///< The program to slice.
  StringMap<std::optional<unsigned>> Sizes;
  unsigned ProgramSize = 0, Proofs = 0, LargestProved = 0;
};

ProgramOptions SliceSearch::optionsFor(const std::string &File) const {
  return derivedProgram(S.T, File);
}

bool SliceSearch::runSlicer(Criterion C, StringRef Kind,
                            const std::string &Output) {
  // Without line markers, the remains of library models are ordinary code.
  std::vector<std::string> Options = {
      "slice=" + Kind.str(), formatv("slice-part={0}/{1}", C.Part, C.Parts),
      "stats=yes",           "line-markers=no",
      "verify=yes",          "output=" + Output};
  if (!C.isExact())
    Options.push_back(formatv("slice-depth={0}", SliceDepths[C.Level]));
  return S.runHere(optionsFor(Input).pluginCommand(Options)).exitedWith(0);
}

std::optional<unsigned> SliceSearch::write(Criterion C) {
  const auto [Known, IsNew] = Sizes.try_emplace(pathOf(C));
  if (unsigned Size; IsNew && runSlicer(C, "yes", pathOf(C)) &&
                     readCount("slice", Size) &&
                     (ProgramSize || readCount("program", ProgramSize)))
    Known->second = Size;
  return Known->second;
}

bool SliceSearch::isWorthSplitting(Criterion C, unsigned Size) {
  const auto IsSmall = [&](Criterion Half) {
    return write(Half).value_or(Size) < UsefulShare * Size;
  };
  return C.Parts < MaxCheckGroups && IsSmall(C.half(1)) && IsSmall(C.half(0));
}

Answer SliceSearch::verify(Criterion C) {
  CheckOptions Options;
  for (const Engine *E : allEngines())
    if (verifiesSlices(*E) && !E->locate().empty() &&
        (S.T.Options.SliceVerifier.empty() ||
         S.T.Options.SliceVerifier == E->name()))
      Options.Engines.push_back({E, E->locate(), E->name().str()});
  Options.PluginOptions = {"property=unreach-call", "value-analysis=yes"};
  // The shape analysis needs the models. The exact slice already has them.
  if (!C.isExact())
    Options.PluginOptions.push_back("model-dir=" + S.T.RuntimeDir +
                                    "/../models");
  Limits Within = S.limits();
  Within.Deadline = after(S.left() * (C.isExact() ? 0.7 : 0.4));
  return runSubquery(optionsFor(pathOf(C)).within(Within), Options, Within);
}

Answer SliceSearch::completeInputs(Criterion C, const EngineAlarm &OfSlice) {
  Task Guide = S.T;
  Guide.Program = S.file("guide.c");
  if (!runSlicer(C, "guide", Guide.Program))
    return Answer::unknown("a slice has a violation that was not replayed");
  Session Own(Guide, S, S.left());
  const Replayed Run = Replay(Own).run(OfSlice);
  if (!Run.Confirmed)
    return Answer::unknown("a slice has a violation, but " + Run.Reason);
  EngineAlarm A;
  A.HasInputs = true;
  A.Doubt = "it was found in a slice";
  for (const Step &Each : Run.Steps)
    if (!Each.isViolation())
      A.Inputs.push_back(Each.Given);
  return A;
}

Answer SliceSearch::decide(Criterion C) {
  Answer A = Answer::unknown("slicing does not make the program smaller");
  for (const unsigned First = C.Level, End = ExactLevel + C.isExact();
       C.Level < End; ++C.Level) {
    const std::optional<unsigned> Size = write(C);
    if (!Size)
      return Answer::unknown(S.left() > 0 ? "cannot slice the program"
                                          : "out of time");
    if (C.Level > First &&
        haveSameContents(pathOf(C), pathOf({C.Part, C.Parts, C.Level - 1})))
      continue;
    if (*Size <= UsefulShare * ProgramSize) {
      A = verify(C);
      if (A.proof()) {
        ++Proofs;
        LargestProved = std::max(LargestProved, *Size);
        return A;
      }
      if (A.alarm() && C.isExact())
        return completeInputs(C, *A.alarm());
      if (std::exchange(A, Answer::unknown("no slice was proved")).alarm())
        continue;
    }
    if (!isWorthSplitting(C, *Size))
      continue;
    if (A = decide(C.half(0)); A.alarm() || (!A.proof() && !C.isExact()))
      return A;
    const Answer Second = decide(C.half(1));
    return Second.proof() ? A : Second;
  }
  return A;
}

Answer SliceSearch::run(bool IsExact) {
  const std::string Report = S.file("report.json");
  std::vector<std::string> Options = {"bounds=error", "avoid=exit-handlers",
                                      "output=" + Input, "report=" + Report};
  // It is faster to derive the coarser slices from the finest one.
  if (!IsExact)
    Options.insert(Options.end(),
                   {"slice=yes", "stats=yes",
                    formatv("slice-depth={0}", SliceDepths[ExactLevel - 1])});
  if (const ProcessStatus E = S.runHere(S.T.Prepared.Analyse(Options));
      !E.exitedWith(0))
    return Answer::unknown("cannot slice the program: " + describe(E));
  (void)readCount("program", ProgramSize);
  // If the checks depend on most of a large program even without its memory,
  // coarser slices only take time from the other engines.
  constexpr unsigned LargeProgram = 300;
  if (unsigned Size; !IsExact && ProgramSize > LargeProgram &&
                     readCount("slice", Size) &&
                     Size > UsefulShare * ProgramSize)
    return Answer::unknown("slicing does not make the program smaller");
  const std::string NoProof = soundnessClaim(readReport(Report)).Refusal;
  if (!IsExact && !NoProof.empty())
    return Answer::unknown(NoProof);
  Answer A = decide({1, 1, IsExact ? ExactLevel : 0});
  if (!A.proof())
    return A;
  if (!NoProof.empty())
    return Answer::unknown("finds no violation, but that is not a proof: " +
                           NoProof);
  A.proof()->Notes = {
      formatv("in {0} of at most {1} of {2} statements",
              Proofs == 1 ? "a slice" : std::to_string(Proofs) + " slices",
              LargestProved, ProgramSize)};
  if (S.T.Facts.HasAssembly)
    A.proof()->Conditions.push_back(condition::Assembly);
  return A;
}

/// Returns true if the checks of \p P are the same without the library models.
bool isIndependentOfModels(const InstrumentedProgram &P) {
  return all_of(P.Report.Automata, [](const reported::Automaton &A) {
    return (A.Name == "unreach-call" || A.Name == "no-overflow") &&
           none_of(A.Operations, [](const reported::Operation &Each) {
             return isModelCode(Each.File);
           });
  });
}

class SliceEngine final : public Engine {
public:
  SliceEngine()
      : Engine("slice", "the other provers, on slices of the program") {
    Caps.DataModels = DataModelSupport::Embedded;
    Caps.Covers = CoversModelLimits | CoversAssembly;
    Caps.InChain = ChainSupport::None;
    Caps.Components = UsesCBMC | UsesShapes | UsesValueAnalysis;
    Caps.Scheduling = Priority::LargePrograms;
  }

  std::string locate() const override { return cbmcEngine().locate(); }
  bool supports(const Task &T) const override {
    // Checks of memory accesses depend on nearly every statement.
    return !T.Property.MustTerminate && !T.Property.TracksAllocations &&
           !T.Facts.HasThreads && !T.Options.MallocMayFail &&
           T.Options.Guide.empty();
  }
  Error prepare(const Preparation &In, Task &T) const override {
    T.Prepared.NoProof =
        T.Facts.HasAssembly && In.Source.IsStrict
            ? "--strict accepts no assumption about assembly code"
            : "";
    T.Prepared.Analyse = [&Source = In.Source,
                          &P = In.Program](std::vector<std::string> Options) {
      const auto Sets = [](StringRef Key) {
        return [Key](StringRef Each) { return Each.split('=').first == Key; };
      };
      append_range(Options, P.PluginArgs);
      // An abstract slice ignores what the library models compute, and each of
      // their limits would be another check.
      if (any_of(Options, Sets("slice-depth")) && !Source.HasEntry &&
          isIndependentOfModels(P) && none_of(Options, Sets("model-file")))
        erase_if(Options, Sets("model-dir"));
      return Source.pluginCommand(Options, {"-w"});
    };
    return Error::success();
  }
  Answer run(StringRef, Session &S) const override {
    // The two searches number the checks differently, so they share no result.
    Answer A = SliceSearch(S).run(/*IsExact=*/false);
    if (!isDefinite(A))
      A = SliceSearch(S).run(/*IsExact=*/true);
    A.setMinor();
    return A;
  }
};

} // namespace

bool verifiesSlices(const Engine &E) {
  return &E == &cbmcEngine() || &E == &invariantsEngine() ||
         &E == &shapesEngine();
}

const Engine &sliceEngine() { return engineSingleton<SliceEngine>(); }

} // namespace transver
