//===- Run.cpp - The calls that gave a run its inputs ---------------------===//
//
// A validator keeps to a waypoint the first time that it comes to its place. So
// of one call all returns are told, or none: a witness that says less is weaker,
// one that names the wrong call is wrong.
//
//===----------------------------------------------------------------------===//

#include "Formats.h"
#include "UserText.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/Regex.h"
#include <map>
#include <set>

using namespace llvm;

namespace transver {
namespace {

struct InputCall {
  std::string Callee;
  unsigned Column; ///< of its closing parenthesis
};

/// The calls of input functions on a line; none if the compiler may have put
/// them in another order.
std::vector<InputCall> inputCallsOn(const SourceLine &Where) {
  const std::string Code = codeOf(codeFrom(Where.File, Where.Line));
  const StringRef Line = StringRef(Code).split('\n').first;
  const Regex Call("([A-Za-z0-9_]*nondet[A-Za-z0-9_]*)[ \t]*\\([ \t]*\\)");
  // The right side of an assignment comes first, the step of a `for` last.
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

/// Whether C can say Value: not all floating values have a constant.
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

void addBranches(StringRef Trace, WitnessRun &Run) {
  using Place = std::pair<unsigned, unsigned>;
  const std::string Code = codeOf(codeFrom(Run.Where.File, 1));
  std::vector<WitnessRun::Branch> All;
  std::set<Place> Unclear;
  size_t Inputs = 0;
  std::optional<std::pair<size_t, size_t>> Stem; // its branches and inputs
  for (StringRef Text : split(Trace, '\n')) {
    const auto Parsed = expectedToOptional(json::parse(Text));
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
    if (Kind == "saved" && NumberOf("line") == Run.Where.Line &&
        NumberOf("column") == Run.Column)
      Stem = {All.size(), Inputs};
    if (Kind != "branch")
      continue;
    const Branching B = branchingAt(Code, NumberOf("line"), NumberOf("column"));
    StringRef Operand = TextOf("text").drop_front().drop_back();
    const bool Holds = !Operand.consume_front("!");
    // What is written must be what was executed, which a macro may hide.
    if (count(B.Operands, bareOf(Operand)) != 1)
      Unclear.emplace(B.Line, B.Column);
    else if (Holds == B.IsDisjunction || bareOf(Operand) == B.Operands.back())
      All.push_back({{Run.Where.File, TextOf("function").str(), B.Line},
                     B.Column,
                     Inputs,
                     Holds,
                     false});
  }
  const Branching Own = branchingAt(Code, Run.Where.Line, Run.Column);
  const auto IsOwn = [&](const WitnessRun::Branch &B) {
    return B.Where.Line == Own.Line && B.Column == Own.Column;
  };
  if (!Stem || !Own.IsLoop || Unclear.count({Own.Line, Own.Column}) ||
      none_of(drop_begin(All, Stem->first), IsOwn))
    return;
  for (size_t I = 0; I < All.size(); ++I)
    if (!Unclear.count({All[I].Where.Line, All[I].Column}))
      Run.Branches.emplace_back(All[I]).IsOfCycle = I >= Stem->first;
  for (WitnessRun::Return &R : Run.Returns)
    R.IsOfCycle = R.Input >= Stem->second;
}

} // namespace transver
