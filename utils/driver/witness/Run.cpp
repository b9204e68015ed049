//===- Run.cpp - Mapping an execution to waypoints ------------------------===//
// SPDX-License-Identifier: Apache-2.0
//
// A validator matches a waypoint the first time it reaches its location, so a
// witness must list either all returns of a call or none. Omitting a call only
// weakens the witness; naming the wrong call invalidates it.
//
//===----------------------------------------------------------------------===//

#include "driver/witness/Formats.h"
#include "driver/witness/UserText.h"
#include "shared/Documents.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/Regex.h"
#include <map>
#include <set>

using namespace llvm;

namespace transver {
namespace {

struct InputCall {
  std::string Callee;
  unsigned Column; ///< The column of the closing parenthesis.
};

/// Returns the calls of nondeterministic input functions on the source line \p
/// Where, from left to right. Returns an empty list if the compiled code may
/// have them in a different order.
std::vector<InputCall> inputCallsOn(const SourceLine &Where) {
  const std::string Code = codeOf(codeFrom(Where.File, Where.Line));
  const StringRef Line = StringRef(Code).split('\n').first;
  const Regex Call("([A-Za-z0-9_]*nondet[A-Za-z0-9_]*)[ \t]*\\([ \t]*\\)");
  // Calls may be out of source order in an assignment, whose right side is
  // evaluated first, and in a `for` statement, whose increment is evaluated
  // last.
  const Regex Assigns("^[^;,{]*][^;,]*[^=!<>]=[^=]");
  std::vector<InputCall> Calls;
  SmallVector<StringRef, 2> Found;
  for (StringRef Rest = Line; Call.match(Rest, &Found);) {
    if (!Calls.empty() &&
        (Assigns.match(Rest.take_front(Found[0].end() - Rest.begin())) ||
         Regex("(^|[^A-Za-z0-9_])for *\\(").match(Line)))
      return {};
    Calls.push_back({Found[1].str(), unsigned(Found[0].end() - Line.begin())});
    Rest = Line.drop_front(Calls.back().Column);
  }
  return Calls;
}

std::vector<std::string> wordsOf(StringRef Code) {
  std::vector<std::string> Words;
  forEachWord(Code, [&](StringRef Word) { Words.push_back(Word.str()); });
  return Words;
}

/// Removes from \p All the branches that a witness cannot express. One segment
/// of a witness cannot both avoid a branch and end in it. This would happen
/// where the execution takes the empty `else` of a statement and later its
/// `then` branch, unless a waypoint that is certain to be kept lies between the
/// two.
void dropContradictions(std::vector<WitnessRun::Branch> &All) {
  using Place = std::pair<unsigned, unsigned>;
  const auto At = [](const WitnessRun::Branch &B) {
    return Place(B.Where.Line, B.Column);
  };
  std::set<Place> Idle, Avoided, Dropped;
  for (const WitnessRun::Branch &B : All)
    if (B.Idles)
      Idle.insert(At(B));
  for (const bool IsAgain : {false, true})
    for (const WitnessRun::Branch &B : All)
      if (IsAgain && !B.IsOfCycle)
        continue;
      else if (B.Idles)
        Avoided.insert(At(B));
      else if (!Idle.count(At(B)))
        Avoided.clear();
      else if (Avoided.count(At(B)))
        Dropped.insert(At(B));
  erase_if(All,
           [&](const WitnessRun::Branch &B) { return Dropped.count(At(B)); });
}

/// Returns true if \p Value is a C constant, which NaN and infinity are not.
bool isConstant(StringRef Value) {
  return !Value.contains_insensitive("nan") &&
         !Value.contains_insensitive("inf");
}

} // namespace

WitnessRun runOf(const Counterexample &C) {
  using Event = Counterexample::Event;
  const auto IsReturn = [](const Event &E) {
    return E.K == Event::Kind::Input && E.Where.Line &&
           E.Where.Within.empty() && E.Where.Variable.empty() &&
           E.Where.Argument.empty();
  };
  struct OfLine {
    std::vector<InputCall> Written;
    std::set<uint64_t> Executed;
  };
  std::map<std::pair<std::string, unsigned>, OfLine> Lines;
  for (const Event &E : make_filter_range(C.Events, IsReturn)) {
    OfLine &L = Lines[{E.Where.File, E.Where.Line}];
    if (L.Executed.empty())
      L.Written = inputCallsOn(E.Where);
    L.Executed.insert(E.Where.Address);
  }
  WitnessRun Run;
  bool IsOfCycle = false;
  for (const Event &E : C.Events) {
    IsOfCycle |= E.K == Event::Kind::Choice && E.Value != "0";
    if (E.K == Event::Kind::Violation) {
      Run.Where = E.Where;
      Run.Column = E.Column;
      Run.TraceColumn = E.PreprocessedColumn;
    }
    if (!IsReturn(E))
      continue;
    const OfLine &L = Lines[{E.Where.File, E.Where.Line}];
    if (L.Written.size() != L.Executed.size())
      continue;
    const InputCall &Call = L.Written[std::distance(
        L.Executed.begin(), L.Executed.find(E.Where.Address))];
    Run.Returns.push_back({E.Where, Call.Column, Call.Callee, E.Value,
                           size_t(&E - C.Events.data()), IsOfCycle});
  }
  std::set<std::pair<unsigned, unsigned>> Unsaid;
  for (const WitnessRun::Return &R : Run.Returns)
    if (!isConstant(R.Value))
      Unsaid.emplace(R.Where.Line, R.Column);
  erase_if(Run.Returns, [&](const WitnessRun::Return &R) {
    return Unsaid.count({R.Where.Line, R.Column});
  });
  return Run;
}

void addBranches(StringRef Trace, bool IsEndless, WitnessRun &Run) {
  const std::string Code = codeOf(codeFrom(Run.Where.File, 1));
  std::map<std::pair<unsigned, unsigned>, bool> IsExpressible;
  std::vector<WitnessRun::Branch> All;
  size_t Inputs = 0;
  // For a non-terminating execution, the numbers of branches and inputs that
  // precede the repeating cycle.
  std::optional<std::pair<size_t, size_t>> Stem;
  for (StringRef Text : split(Trace, '\n')) {
    const auto Parsed = expectedToOptional(parseJSON(Text));
    const json::Object *Step = Parsed ? Parsed->getAsObject() : nullptr;
    const auto TextOf = [&](StringRef Key) {
      return Step && Step->getString(Key) ? *Step->getString(Key) : "";
    };
    const auto NumberOf = [&](StringRef Key) -> unsigned {
      return Step->getInteger(Key) ? *Step->getInteger(Key) : 0;
    };
    const StringRef Kind = TextOf("kind");
    if (Kind == "left-out")
      return;
    Inputs += Kind == "input";
    if (TextOf("file") != Run.Where.File)
      continue;
    const unsigned Line = NumberOf("line"), Column = NumberOf("column");
    if (Kind == "saved" && Line == Run.Where.Line && Column == Run.TraceColumn)
      Stem = {All.size(), Inputs};
    if (!isOneOf(Kind, {"holds", "fails", "idles"}))
      continue;
    const auto [Known, IsNew] = IsExpressible.try_emplace({Line, Column});
    if (IsNew) {
      const std::string Written = conditionAt(Code, Line, Column);
      // For non-termination, omit conditions that contain macros, because
      // `check --validate` reads the source text without expanding them.
      Known->second =
          !Written.empty() &&
          (!IsEndless || wordsOf(Written) == wordsOf(codeOf(TextOf("text"))));
    }
    if (Known->second)
      All.push_back({{Run.Where.File, TextOf("function").str(), Line},
                     Column,
                     Inputs,
                     Kind == "holds",
                     false,
                     Kind == "idles"});
  }
  if (IsEndless && !Stem)
    return;
  // Omit all branches if one lies in a function whose address is taken.
  // Validators do not model library callbacks, and they schedule threads
  // differently.
  StringSet<> Functions;
  for (const WitnessRun::Branch &B : All)
    Functions.insert(B.Where.Function);
  if (passesFunction(Code, Functions))
    return;
  if (IsEndless)
    for (WitnessRun::Branch &B : drop_begin(All, Stem->first))
      B.IsOfCycle = true;
  dropContradictions(All);
  Run.Branches = std::move(All);
  if (!IsEndless)
    return;
  for (WitnessRun::Return &R : Run.Returns)
    R.IsOfCycle = R.Input >= Stem->second;
}

} // namespace transver
