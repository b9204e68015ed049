//===- Run.cpp - Mapping an execution to waypoints ------------------------===//
// SPDX-License-Identifier: Apache-2.0
//
// A validator matches a waypoint the first time it reaches its location, so a
// witness must list either all returns of a call or none. Omitting a call only
// weakens the witness; naming the wrong call invalidates it.
//
//===----------------------------------------------------------------------===//

#include "driver/support/Files.h"
#include "driver/support/StringUtils.h"
#include "driver/witness/Formats.h"
#include "driver/witness/UserText.h"
#include "llvm/ADT/StringExtras.h"
#include <map>
#include <set>

using namespace llvm;

namespace transver {
namespace {

/// Returns the calls of input functions on the line \p Where, from left to right.
/// Returns none if a macro hides one, or if the compiled code may reorder them.
std::vector<const SourceNode *> orderedInputCalls(const UserText &User,
                                                  const SourceLine &Where) {
  std::vector<const SourceNode *> Calls = User.inputCallsOn(Where);
  if (any_of(Calls, [&](const SourceNode *N) {
        return N->HasMacros || (N->MayBeDelayed && Calls.size() > 1);
      }))
    Calls.clear();
  return Calls;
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

WitnessRun runOf(const Counterexample &C, const UserText &User) {
  using Event = Counterexample::Event;
  const auto IsReturn = [](const Event &E) {
    return E.K == Event::Kind::Input && E.Where.Line &&
           E.Where.Within.empty() && E.Where.Variable.empty() &&
           E.Where.Argument.empty();
  };
  struct OfLine {
    std::vector<const SourceNode *> Written;
    std::set<uint64_t> Executed;
  };
  std::map<std::pair<std::string, unsigned>, OfLine> Lines;
  for (const Event &E : make_filter_range(C.Events, IsReturn)) {
    OfLine &L = Lines[{E.Where.File, E.Where.Line}];
    if (L.Executed.empty())
      L.Written = orderedInputCalls(User, E.Where);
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
    const SourceNode &Call = *L.Written[std::distance(
        L.Executed.begin(), L.Executed.find(E.Where.Address))];
    Run.Returns.push_back({E.Where, Call.End.second, Call.Name, E.Value,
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

void addBranches(StringRef Trace, bool IsEndless, const UserText &User,
                 WitnessRun &Run) {
  std::vector<WitnessRun::Branch> All;
  size_t Inputs = 0;
  // For a non-terminating execution, the numbers of branches and inputs that
  // precede the repeating cycle.
  std::optional<std::pair<size_t, size_t>> Stem;
  for (StringRef Text : split(Trace, '\n')) {
    const json::Object Step = parseObject(Text);
    const std::string Kind = textOf(Step, "kind");
    if (Kind == "left-out")
      return;
    Inputs += Kind == "input";
    if (textOf(Step, "file") != Run.Where.File)
      continue;
    const unsigned Line = numberOf(Step, "line"),
                   Column = numberOf(Step, "column");
    if (Kind == "saved" && Line == Run.Where.Line && Column == Run.TraceColumn)
      Stem = {All.size(), Inputs};
    if (!isOneOf(Kind, {"holds", "fails", "idles"}))
      continue;
    // `check --validate` supports no side effects, and does not expand macros.
    if (const SourceNode *N = User.branchAt({Run.Where.File, "", Line}, Column);
        N && !N->HasEffects && !hasEffects(N->Text) &&
        !(IsEndless && N->HasMacros))
      All.push_back({{Run.Where.File, textOf(Step, "function"), Line},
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
  if (any_of(All, [&](const WitnessRun::Branch &B) {
        return User.isAddressTaken(B.Where.Function);
      }))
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
