//===- Shapes.cpp - Adapter for the shape analysis ------------------------===//
// SPDX-License-Identifier: Apache-2.0
//
// Runs the plugin's shape analysis (utils/engines/shapes/ShapeAnalysis.h),
// which proves properties of unbounded data structures. It analyzes the
// uninstrumented program for all kinds of errors at once. Each automaton
// declares which of these checks imply its property.
//
//===----------------------------------------------------------------------===//

#include "driver/adapters/Engine.h"
#include "driver/program/Claims.h"
#include "driver/support/Clang.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/JSON.h"
#include "llvm/Support/MemoryBuffer.h"

using namespace llvm;

namespace transver {
namespace {

#define CHECK(NAME, WORD) [[maybe_unused]] constexpr StringLiteral NAME = WORD;
#include "shared/Checks.def"

bool isCheck(StringRef Word) {
  const StringRef All[] = {
#define CHECK(NAME, WORD) NAME,
#include "shared/Checks.def"
  };
  return any_of(All, [&](StringRef Own) {
    return Own.back() == ':' ? Word.take_front(Own.size()) == Own : Word == Own;
  });
}

/// Runs the analysis and returns its results. If it does not finish, sets \p
/// Failure and returns nothing.
std::optional<json::Object> analyse(Session &S, bool ChecksTermination,
                                    Inconclusive &Why) {
  const std::string Output = S.file("shapes.json");
  std::vector<std::string> Options = {
      ChecksTermination ? "shapes=all" : "shapes=safety", "output=" + Output};
  for (const PreparedInput::Described &Each : S.T.Prepared.ForShapes)
    for (const std::string &Check : Each.Checks)
      Options.push_back("shape-check=" + Check);
  const std::vector<std::string> Command = S.T.Prepared.Analyse(Options);
  // The analysis limits its steps but not its memory, and could exhaust the
  // machine's within the default time limit.
  constexpr uint64_t DefaultMemory = uint64_t(4) << 30;
  const ProcessStatus E =
      Command.empty() ? ProcessStatus() : S.runHere(Command, DefaultMemory);
  auto Text = MemoryBuffer::getFile(Output);
  if (!E.exitedWith(0) || !Text) {
    Why = *S.ended("the compiler", E).open();
    return std::nullopt;
  }
  Expected<json::Value> Parsed = json::parse((*Text)->getBuffer());
  json::Object *Found = Parsed ? Parsed->getAsObject() : nullptr;
  if (!Parsed)
    consumeError(Parsed.takeError());
  if (Found && Found->getObject("open"))
    return std::move(*Found);
  Why = Found && Found->getString("stopped")
            ? Inconclusive{Found->getString("stopped")->str()}
            : Inconclusive{"the output of the shape analysis is malformed",
                           /*IsFailure=*/true};
  return std::nullopt;
}

/// Stores in T.Prepared the command that runs the shape analysis and, for each
/// property, the checks of that analysis that together imply the property.
void prepareShapes(const ProgramOptions &Source, const InstrumentedProgram &P,
                   Task &T) {
  std::vector<std::string> PluginArgs;
  bool IsWhole = false, IsOther = false;
  for (StringRef Word : P.PluginArgs) {
    const StringRef Key = Word.split('=').first;
    IsWhole |= Key == "model-dir";
    IsOther |= is_contained(
        ArrayRef<StringRef>({"condition", "entry", "candidate"}), Key);
    if (is_contained(ArrayRef<StringRef>({"model-dir", "model-file",
                                          "input-size", "allocations",
                                          "library", "with", "invariants"}),
                     Key))
      PluginArgs.push_back(Word.str());
  }
  if (!T.Options.allocationsSucceed())
    PluginArgs.push_back("allocations=may-fail");
  // A property may have several automata.
  std::map<std::string, std::optional<std::vector<std::string>>> ByName;
  for (const reported::Automaton *A : checkedAutomata(P)) {
    auto &Own = ByName.try_emplace(A->Name, std::in_place).first->second;
    if (const auto Declared = nativeOf(*A, "shapes");
        Declared && Own && IsWhole && !IsOther)
      for (StringRef Word : *Declared)
        Own->push_back(Word.str());
    else
      Own.reset();
  }
  for (auto &[Name, Own] : ByName)
    if (Own || ByName.size() == 1 || !holdsTrivially(P.Report, Name))
      T.Prepared.ForShapes.push_back(
          {Name, Own.value_or(std::vector<std::string>())});
  T.Prepared.Analyse = [&Source, PluginArgs](std::vector<std::string> More) {
    append_range(More, PluginArgs);
    // Define __NO_CTYPE so that the <ctype.h> functions remain calls. The
    // analysis has contracts for them that are more precise than glibc's lookup
    // tables.
    return Source.pluginCommand(More, {"-w", "-D__NO_CTYPE"});
  };
}

Answer runShapes(StringRef, Session &S) {
  Answer A;
  Inconclusive &Why = *A.open();
  std::vector<std::string> Proved, Notes;
  std::vector<Invariant> Shown;
  const auto ChecksTermination = [](const PreparedInput::Described &Each) {
    return is_contained(Each.Checks, MayDiverge);
  };
  for (const PreparedInput::Described &Each : S.T.Prepared.ForShapes)
    if (const auto Wrong = find_if_not(Each.Checks, isCheck);
        Wrong != Each.Checks.end())
      return Answer::failed("the shape analysis has no check named '" + *Wrong +
                            "'");
  // Termination takes longer, so check the safety properties first.
  for (const bool WithEnd : {false, true}) {
    const auto IsInThisPass = [&](const PreparedInput::Described &Each) {
      return !Each.Checks.empty() && ChecksTermination(Each) == WithEnd;
    };
    if (none_of(S.T.Prepared.ForShapes, IsInThisPass))
      continue;
    const std::optional<json::Object> Found = analyse(S, WithEnd, Why);
    if (!Found)
      break;
    for (const PreparedInput::Described &Each :
         make_filter_range(S.T.Prepared.ForShapes, IsInThisPass)) {
      const json::Object &Open = *Found->getObject("open");
      const auto Caveat = find_if(
          Each.Checks, [&](const std::string &Word) { return Open.get(Word); });
      if (Caveat == Each.Checks.end()) {
        Proved.push_back(Each.Property);
        continue;
      }
      A.ReasonByProperty[Each.Property] = Open.getString(*Caveat)->str();
      if (Why.Reason.empty())
        Why.Reason = A.ReasonByProperty[Each.Property];
    }
    std::vector<reported::Loop> Loops;
    json::Path::Root Root;
    if (const json::Value *Entries = Found->get("loops");
        Entries && fromJSON(*Entries, Loops, Root))
      append_range(Shown, invariantsIn(Loops, WithEnd));
    for (const json::Value &Reason : *Found->getArray("ending"))
      Notes.push_back("terminates: " + Reason.getAsString()->str());
    if (WithEnd && Notes.empty())
      Notes.push_back("terminates: no loop has a second iteration");
  }
  for (const PreparedInput::Described &Each : S.T.Prepared.ForShapes)
    if (Each.Checks.empty() && Why.Reason.empty())
      Why.Reason = "the shape analysis cannot check " + Each.Property;
  Why.IsMinor = true;
  Why.IsInapplicable = all_of(S.T.Prepared.ForShapes, [](const auto &Each) {
    return Each.Checks.empty();
  });
  if (!Proved.empty() && Proved.size() == S.T.Prepared.ForShapes.size()) {
    EngineProof Proof;
    Proof.IsUnconditional = true;
    Proof.Notes = std::move(Notes);
    Proof.Invariants = std::move(Shown);
    A = std::move(Proof);
  }
  A.Proved = std::move(Proved);
  return A;
}

class ShapesEngine final : public Engine {
public:
  ShapesEngine()
      : Engine("shapes",
               "shape analysis; proofs for lists, trees, strings and arrays") {
    Caps.Input = InputKind::Source;
    Caps.DataModels = DataModelSupport::Any;
    Caps.Scheduling = Priority::Early;
    Caps.Covers = CoversEndlessRuns | CoversModelLimits;
    Caps.Components = UsesShapes;
  }

  std::string locate() const override {
    return sys::fs::exists(besideDriver("libtransver-shapes.so"))
               ? Engine::locate()
               : "";
  }

  Error prepare(const Preparation &In, Task &T) const override {
    prepareShapes(In.Source, In.Program, T);
    return Error::success();
  }
  Answer run(StringRef Executable, Session &S) const override {
    return runShapes(Executable, S);
  }
};

} // namespace

const Engine &shapesEngine() { return engineSingleton<ShapesEngine>(); }

} // namespace transver
