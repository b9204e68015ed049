//===- Shapes.cpp - Proofs for memory of any size -------------------------===//
//
// The plugin's own analysis (plugin/analysis/shape/ShapeAnalysis.h). It gets no woven text: it looks at
// the program as it is, for all that can go wrong at once, and each automaton says which
// of that it describes.
//
//===----------------------------------------------------------------------===//

#include "driver/engines/Engine.h"
#include "llvm/ADT/STLExtras.h"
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

/// What the analysis has found; nothing, and the answer in Failure, if it has not come to
/// an end.
std::optional<json::Object> analyse(Session &S, bool ChecksTermination, Answer &Failure) {
  const std::string Output = S.file("shapes.json");
  const std::vector<std::string> Command = S.T.Analyse(
      {ChecksTermination ? "shapes=all" : "shapes=safety", "output=" + Output});
  const ProcessStatus E = Command.empty() ? ProcessStatus() : S.runHere(Command);
  auto Text = MemoryBuffer::getFile(Output);
  if (!E.exitedWith(0) || !Text) {
    Failure = S.ended("the compiler", E);
    return std::nullopt;
  }
  Expected<json::Value> Parsed = json::parse((*Text)->getBuffer());
  json::Object *Found = Parsed ? Parsed->getAsObject() : nullptr;
  if (!Parsed)
    consumeError(Parsed.takeError());
  if (Found && Found->getObject("open"))
    return std::move(*Found);
  Failure = Found && Found->getString("stopped")
                ? Answer::unknown(Found->getString("stopped")->str())
                : Answer::failed("its findings are broken");
  return std::nullopt;
}

Answer runShapes(StringRef, Session &S) {
  Answer A;
  std::vector<std::string> Proved, Notes;
  std::vector<Invariant> Shown;
  const auto ChecksTermination = [](const Task::Described &Each) {
    return is_contained(Each.Words, MayDiverge);
  };
  for (const Task::Described &Each : S.T.ForShapes)
    if (const auto Wrong = find_if_not(Each.Words, isCheck);
        Wrong != Each.Words.end())
      return Answer::failed("it has no check '" + *Wrong + "'");
    else if (Each.Words.empty())
      A.Reason = "it has no check for " + Each.Property;
  // Whether runs end takes longer to see, and need not keep the rest waiting.
  for (const bool WithEnd : {false, true}) {
    const auto IsTurn = [&](const Task::Described &Each) {
      return !Each.Words.empty() && ChecksTermination(Each) == WithEnd;
    };
    if (none_of(S.T.ForShapes, IsTurn))
      continue;
    const std::optional<json::Object> Found = analyse(S, WithEnd, A);
    if (!Found)
      break;
    for (const Task::Described &Each :
         make_filter_range(S.T.ForShapes, IsTurn)) {
      const json::Object &Open = *Found->getObject("open");
      const auto Doubt = find_if(
          Each.Words, [&](const std::string &Word) { return Open.get(Word); });
      if (Doubt == Each.Words.end())
        Proved.push_back(Each.Property);
      else if (A.Reason.empty())
        A.Reason = Open.getString(*Doubt)->str();
    }
    std::vector<reported::Loop> Loops;
    json::Path::Root Root;
    if (const json::Value *Told = Found->get("loops");
        Told && fromJSON(*Told, Loops, Root))
      append_range(Shown, invariantsIn(Loops, WithEnd));
    for (const json::Value &Why : *Found->getArray("ending"))
      Notes.push_back("ends: " + Why.getAsString()->str());
    if (WithEnd && Notes.empty())
      Notes.push_back("ends: no loop has a second round");
  }
  if (!Proved.empty() && Proved.size() == S.T.ForShapes.size()) {
    A = Answer::proof();
    A.JudgesAll = true;
    A.Notes = std::move(Notes);
    A.Invariants = std::move(Shown);
  }
  A.Proved = std::move(Proved);
  A.IsAside = true;
  A.HasNoSay = all_of(S.T.ForShapes,
                      [](const auto &Each) { return Each.Words.empty(); });
  return A;
}

Engine shapesEngine() {
  Engine E = {"shapes", "proofs for lists, trees, texts and arrays of any size",
              [] { return std::string("shapes"); }, runShapes};
  E.Knows = "*";
  E.SeesEnds = true;
  return E;
}

} // namespace

const Engine Shapes = shapesEngine();

} // namespace transver
