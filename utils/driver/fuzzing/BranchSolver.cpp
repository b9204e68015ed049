//===- BranchSolver.cpp - Seeds from a model checker ----------------------===//

#include "driver/fuzzing/BranchSolver.h"
#include "api/Names.h"
#include "driver/engines/CBMC.h"
#include "driver/fuzzing/Seeds.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace transver {

BranchSolver::BranchSolver(const Library &L, std::string HarnessSource)
    : L(L), HarnessSource(std::move(HarnessSource)),
      Executable(cbmcEngine().locate()) {}

const api::Step *
BranchSolver::nextTarget(const StringMap<LineCounts> &Coverage) {
  // CBMC does not finish on more code than this within seconds.
  constexpr unsigned MaxLines = 200;
  const api::CallGraph Graph(L.Interface);
  const api::Step *Best = nullptr;
  double BestShare = 0;
  for (const api::Step &S : L.Harness.Steps) {
    if (Executable.empty() || Tried.count(S.Name) ||
        none_of(S.Draws, [](const api::Draw &D) {
          return D.Field == 'd' || D.Field == 'i';
        }))
      continue;
    LineCounts Lines;
    for (const auto &Callee : Graph.reachableFrom(S.Function))
      Lines += Coverage.lookup(Callee.getKey());
    const double Share = (Lines.Total - Lines.Covered) / (Lines.Total + 1.0);
    if (Lines.Total <= MaxLines && Share > BestShare)
      std::tie(Best, BestShare) = std::pair(&S, Share);
  }
  if (Best)
    Tried.insert(Best->Name);
  return Best;
}

std::vector<std::string> BranchSolver::solve(const api::Step &Target,
                                             const Limits &Within) const {
  const std::vector<const api::Step *> Calls = L.Harness.sequenceFor(Target);
  std::string Sequence = "-DTV_SEQUENCE=";
  for (const api::Step *S : Calls)
    Sequence += utostr(S - L.Harness.Steps.data()) + ",";
  std::vector<std::string> Command = {Executable,
                                      "--cover",
                                      "branch",
                                      "--show-test-suite",
                                      "--no-standard-checks",
                                      "--drop-unused-functions",
                                      "--unwind",
                                      "18",
                                      "-DTV_ELEMENTS=16",
                                      "-DTV_PADDED",
                                      "-DTV_RECORD=__CPROVER_input",
                                      Sequence,
                                      HarnessSource};
  copy_if(L.clientFlags(), std::back_inserter(Command),
          [](StringRef Flag) { return api::matches(Flag, "-I* -D*"); });
  for (const LibraryUnit &U : L.Units)
    Command.push_back(U.Args.Files[0]);
  runProcess(Command, "", HarnessSource + ".tests", Within);

  // Each test is a line such as `number=0, byte=97, byte=98, number=5l`.
  const std::string Log = readRegularFile(HarnessSource + ".tests");
  std::vector<std::string> Inputs;
  for (StringRef Line :
       split(StringRef(Log).split("Test suite:").second, "\n")) {
    const auto Take = [&](StringRef Key, int64_t &Value) {
      if (!Line.consume_front(Key) || Line.consumeInteger(10, Value))
        return false;
      Line = Line.split(", ").second;
      return true;
    };
    if (Line.contains("number="))
      Inputs.push_back(encodeCalls(Calls, [&](const api::Draw &) {
        int64_t Value = 0;
        InputField Field = {Take("number=", Value) ? uint64_t(Value) : 0};
        while (Take("byte=", Value))
          Field.Data += char(Value);
        return Field;
      }));
  }
  return Inputs;
}

} // namespace transver
