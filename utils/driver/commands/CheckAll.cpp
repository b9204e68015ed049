//===- CheckAll.cpp - Checking the default properties ---------------------===//

#include "driver/commands/CheckAll.h"
#include "driver/commands/CheckOptions.h"
#include "driver/commands/Commands.h"
#include "driver/portfolio/CrossCheck.h"
#include "driver/portfolio/Models.h"
#include "driver/portfolio/Phases.h"
#include "driver/portfolio/Portfolio.h"
#include "driver/program/ExcludedExecutions.h"
#include "driver/project/CandidateBugs.h"
#include "driver/project/PluginOptions.h"
#include "driver/project/Preconditions.h"
#include "driver/report/HtmlReport.h"
#include "driver/report/PrintVerdict.h"
#include "driver/report/RegressionTest.h"
#include "driver/report/Summary.h"
#include "driver/support/Defaults.h"
#include "shared/Traits.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/SmallString.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/Format.h"
#include "llvm/Support/JSON.h"
#include "llvm/Support/MemoryBuffer.h"
#include "llvm/Support/Path.h"
#include "llvm/Support/raw_ostream.h"
#include <deque>

using namespace llvm;

namespace transver {
namespace {

using Group = std::vector<Item *>;

/// Decides the default properties, as runPhases() directs.
class Checker final : public PropertyChecker {
public:
  Checker(const Arguments &Args, CheckOptions W) : Args(Args), W(std::move(W)) {
    for (DefaultProperty &P : defaultProperties(Args.has(EntryOption.Name))) {
      Items.emplace_back();
      Items.back().Of = std::move(P);
    }
  }

  /// Checks all default properties. Returns 0, or an exit status after an
  /// error.
  int run();
  const std::deque<Item> &items() const { return Items; }

  std::vector<PropertyStatus> status() const override {
    std::vector<PropertyStatus> All;
    for (const Item &I : Items)
      All.push_back({I.Of.Cost, I.IsDone, I.HasNothingWoven});
    return All;
  }
  /// Checks the properties \p Indices together, and repeats the query for the
  /// undecided ones as long as each query decides at least one property.
  int check(ArrayRef<size_t> Indices, std::vector<EngineInstance> Engines,
            double Seconds) override;

private:
  /// Derives the verdict of each property in \p Of from the verdict \p V of the
  /// query that checked them together.
  void note(const Group &Of, const InstrumentedProgram &P, Verdict V);
  /// Marks as true those properties in \p Of that an engine proved
  /// individually, although the verdict \p V for all of them together is not
  /// true.
  void noteProved(const Group &Of, const InstrumentedProgram &P,
                  const Verdict &V);

  const Arguments &Args;
  CheckOptions W;
  /// The properties, in the order of the summary.
  std::deque<Item> Items;
  /// The preconditions of the entry function, accumulated over all queries.
  std::vector<Precondition> Preconditions;
  bool IsFirst = true;
  /// The program of the first query, which has all properties.
  InstrumentedProgram First;
};

void Checker::noteProved(const Group &Of, const InstrumentedProgram &P,
                         const Verdict &V) {
  // Proofs of individual properties are not checked for vacuity, so ignore them
  // if the program has assumptions.
  if (V.S == IsTrue || V.IsAssumed || P.T.Facts.HasAssumptions)
    return;
  const auto &Events = V.Alarm.Events;
  for (Item *I : Of) {
    const bool MayBeViolated =
        V.S == IsFalse && (Of.size() == 1 || Events.empty() ||
                           Events.back().Automaton == I->Of.Name);
    if (MayBeViolated || !is_contained(V.Proved, I->Of.Name))
      continue;
    I->V = Verdict();
    I->V.S = IsTrue;
    I->V.Property = I->Of.Name;
    I->V.DecidedBy = V.ProvedBy;
    I->V.Engine = V.ProvedBy->name().str();
    I->V.Notes = {"proved by " + I->V.Engine};
    addAssumptions(ProgramOptions(Args), P.T, I->V);
    I->IsDone = true;
  }
}

void Checker::note(const Group &Of, const InstrumentedProgram &P, Verdict V) {
  for (Item *I : Of) {
    I->NoProof = soundnessClaim(P.Report, I->Of.Name).Refusal;
    I->HasNothingWoven = hasNothingWoven(P.Report, I->Of.Name);
  }
  noteProved(Of, P, V);
  if (V.S == IsFalse) {
    // The replay identifies the violated property.
    const auto &Events = V.Alarm.Events;
    for (Item *I : Of)
      if (Of.size() == 1 ||
          (!Events.empty() && Events.back().Automaton == I->Of.Name)) {
        V.Property = I->Of.Name;
        I->V = std::move(V);
        I->IsDone = true;
        return;
      }
    V.S = IsUnknown;
  }
  for (Item *I : Of) {
    if (I->IsDone)
      continue;
    I->V = V;
    I->V.Property = I->Of.Name;
    I->IsDone = V.S == IsTrue || (V.FoundNoViolation && I->NoProof.empty()) ||
                (!P.T.Facts.HasAssembly && !V.IsAssumed &&
                 holdsTrivially(P.Report, I->Of.Name));
    I->V.S = I->IsDone ? IsTrue : IsUnknown;
    erase_if(I->V.Preconditions,
             [&](const Precondition &N) { return N.Automaton != I->Of.Name; });
  }
}

/// Extends the user's library table to mark input functions as stateful, so
/// that a loop that reads an input in each iteration is not reported as a hang.
bool addLibrary(Arguments &Args, const std::string &Path) {
  std::string Text;
  if (Args.has("--library")) {
    auto Own = MemoryBuffer::getFile(Args.get("--library"));
    if (!Own)
      return true; // The plugin will report the unreadable file.
    Text = (*Own)->getBuffer().str();
  }
  Args.Options.emplace_back("--library", Path);
  return writeFile(Path, Text + "\n" + keywordOf(External::Stateful).str() +
                             ": __VERIFIER_nondet\n");
}

int Checker::check(ArrayRef<size_t> Indices,
                   std::vector<EngineInstance> Engines, double Seconds) {
  CheckOptions Own = W;
  Own.Engines = std::move(Engines);
  Group Open;
  for (size_t Index : Indices)
    if (!Items[Index].IsDone && findCandidateBug(Items[Index].V.Notes).empty())
      Open.push_back(&Items[Index]);
  const Clock::time_point End = after(Seconds);
  // Even if no engine is selected, run the first query, because the plugin's
  // static analyses may decide some properties.
  while (!Open.empty() && (!Own.Engines.empty() || IsFirst) &&
         Clock::now() < End) {
    Arguments Each = Args;
    InstrumentedProgram P;
    std::vector<std::string> Names, Unused;
    for (const Item *I : Open)
      Each.Options.emplace_back("--property", I->Of.Name);
    // Continue past operations that cannot be instrumented.
    if (!Args.has("--skip"))
      Each.Options.emplace_back("--skip", "remark");
    if (!IsFirst)
      Each.ClangFlags.insert(Each.ClangFlags.begin(), "-w");
    TemporaryDirectory Dir;
    if (!Dir.createOrReport())
      return IsError;
    if (!addLibrary(Each, Dir.file("library.txt")))
      return IsError;
    if (!buildPluginOptions(Each, P.PluginArgs, Names))
      return IsError;
    for (const Item &I : Items)
      if (I.V.S == IsFalse && !I.Of.Recovers) {
        P.PluginArgs.push_back("property=" + I.Of.Name);
        P.PluginArgs.push_back("assume=" + I.Of.Name);
      }
    Verdict V;
    V.Property = join(Names, "+");
    V.Preconditions = Preconditions;
    const Limits Within = W.Limits.until(End);
    if (int Status = checkQuery(Each, Own, Within, Dir, P, V))
      return Status;
    if (std::exchange(IsFirst, false))
      First = P;
    // Engines that analyze the uninstrumented source check all properties at
    // once. Do not run them again, unless a violation interrupted them.
    if (V.S != IsFalse || !V.Proved.empty())
      erase_if(Own.Engines, [](const EngineInstance &C) {
        return C.capabilities().Input == InputKind::Source;
      });
    Preconditions = V.Preconditions;
    note(Open, P, std::move(V));
    for (Item *I : Open)
      if (I->V.S == IsFalse && Args.has(WriteTestOption.Name) &&
          !writeTest(
              Each, P, Dir,
              fileOfProperty(Args.get(WriteTestOption.Name), I->Of.Name, "c"),
              I->V))
        return IsError;
    for (Item *I : Open)
      if (I->V.S == IsFalse && !W.ReportFile.empty()) {
        I->V.ReportFile = fileOfProperty(W.ReportFile, I->Of.Name, "html");
        if (!writeReport(Each, P, Dir, I->V))
          return IsError;
      }
    const size_t Before = Open.size();
    erase_if(Open, [](const Item *I) { return I->IsDone; });
    if (Open.size() == Before)
      return 0;
  }
  return 0;
}

int Checker::run() {
  if (int Status = runPhases(*this, W.Engines, W.Limits.Seconds,
                             Args.has(EntryOption.Name), systemClock()))
    return Status;
  // After a violation, the proofs cover only the executions that avoid it.
  if (!W.CrossChecks ||
      any_of(Items, [](const Item &I) { return I.V.S == IsFalse; }))
    return 0;
  std::vector<std::string> Proved;
  for (const Item &I : Items)
    if (I.V.S == IsTrue)
      Proved.push_back(I.Of.Name);
  if (std::optional<Verdict> Found =
          crossCheck(ProgramOptions(Args), First, Proved, W.End))
    find_if(Items, [&](const Item &I) {
      return I.Of.Name == Found->Property;
    })->V = *Found;
  return 0;
}

} // namespace

int checkAll(const Arguments &Args, std::vector<QueryResult> &All) {
  CheckOptions W;
  if (!parseCheckOptions(Args, W))
    return IsError;
  W.StopIfNoViolation = true;
  if (Args.has("--witness"))
    return wrong("--witness requires a single property; use --property");
  if (Args.has("--report") &&
      !readReportOption(Args.get("--report"), sys::path::stem(Args.Files[0]),
                        W.ReportFile))
    return IsError;
  const CleanupScope Tidy;
  Checker C(Args, W);
  if (int Status = C.run())
    return Status;
  for (const Item &I : C.items())
    All.push_back({{I.Of.Name}, I.V});
  return printSummary(Args, C.items());
}

} // namespace transver
