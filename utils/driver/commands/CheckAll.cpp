//===- CheckAll.cpp - Nobody has named a property -------------------------===//

#include "driver/commands/CheckAll.h"
#include "driver/report/Summary.h"
#include "driver/report/PrintVerdict.h"
#include "driver/project/Preconditions.h"
#include "driver/project/PluginOptions.h"
#include "driver/commands/Commands.h"
#include "driver/support/Defaults.h"
#include "driver/report/HtmlReport.h"
#include "driver/program/LeftOut.h"
#include "driver/portfolio/Portfolio.h"
#include "driver/report/RegressionTest.h"
#include "driver/portfolio/Models.h"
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

class Checker {
public:
  Checker(const Arguments &Args, CheckOptions W) : Args(Args), W(std::move(W)) {
    for (DefaultProperty &P : defaultProperties()) {
      Items.emplace_back();
      Items.back().Of = std::move(P);
    }
  }

  /// An exit status that is not 0 if there is no answer at all.
  int run();
  const std::deque<Item> &items() const { return Items; }

private:
  /// Asks the engines of which Takes is true about the open ones of Of. Nothing
  /// is left open that was found or proved by it.
  int askFor(const Group &Of, double Seconds,
             function_ref<bool(const EngineInstance &)> Takes);
  /// What V, the answer about all of Of, says of each.
  void note(const Group &Of, const InstrumentedProgram &P, Verdict V);
  /// The part of that about those that hold although not all do.
  void noteProved(const Group &Of, const InstrumentedProgram &P, const Verdict &V);
  Group open(function_ref<bool(const Item &)> Which) {
    Group Found;
    for (Item &I : Items)
      if (!I.IsDone && Which(I))
        Found.push_back(&I);
    return Found;
  }
  double left() const {
    return std::chrono::duration<double>(Deadline - Clock::now()).count();
  }

  const Arguments &Args;
  CheckOptions W;
  std::deque<Item> Items; ///< in the order in which they are told
  Clock::time_point Deadline;
  std::vector<Need> Needs; ///< of the function, for whatever was asked
  bool IsFirst = true;
};

void Checker::noteProved(const Group &Of, const InstrumentedProgram &P, const Verdict &V) {
  // (Whether assumptions let any run through is asked of whole proofs only.)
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
    I->V.Engine = Shapes.Name;
    I->V.Notes = {"proved by " + I->V.Engine};
    tellAssumptions(Args, P.T, I->V);
    I->IsDone = true;
  }
}

void Checker::note(const Group &Of, const InstrumentedProgram &P, Verdict V) {
  for (Item *I : Of) {
    I->NoProof = silenceClaim(P.Report, I->Of.Name).WhyNot;
    I->HasNothingWoven = hasNothingWoven(P.Report, I->Of.Name);
  }
  noteProved(Of, P, V);
  if (V.S == IsFalse) {
    // The run has told which one it is.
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
    I->IsDone = V.S == IsTrue || (V.IsSilent && I->NoProof.empty()) ||
                (!P.T.Facts.HasAssembly && !V.IsAssumed &&
                 isInviolable(P.Report, I->Of.Name));
    I->V.S = I->IsDone ? IsTrue : IsUnknown;
    erase_if(I->V.Needs,
             [&](const Need &N) { return N.Automaton != I->Of.Name; });
  }
}

/// Who takes an input, or waits for an event, in each round of a loop does not
/// hang: behind what the user says of functions stands that inputs go on.
bool addLibrary(Arguments &Args, const std::string &Path) {
  std::string Text;
  if (Args.has("--library")) {
    auto Own = MemoryBuffer::getFile(Args.get("--library"));
    if (!Own)
      return true; // the plugin will say so
    Text = (*Own)->getBuffer().str();
  }
  Args.Options.emplace_back("--library", Path);
  return writeFile(Path, Text + "\n" + wordOf(External::Stateful).str() +
                             ": __VERIFIER_nondet\n");
}

int Checker::askFor(const Group &Of, double Seconds,
                    function_ref<bool(const EngineInstance &)> Takes) {
  CheckOptions Own = W;
  erase_if(Own.Engines, [&](const EngineInstance &C) { return !Takes(C); });
  Group Open = Of;
  erase_if(Open, [](const Item *I) { return I->IsDone; });
  const Clock::time_point End = std::min(Deadline, after(Seconds));
  // (Without engines there is something to see in the program, once.)
  while (!Open.empty() && (!Own.Engines.empty() || IsFirst) &&
         Clock::now() < End) {
    Arguments Each = Args;
    InstrumentedProgram P;
    std::vector<std::string> Names, Unused;
    for (const Item *I : Open)
      Each.Options.emplace_back("--property", I->Of.Name);
    // What cannot be woven is no reason not to look at the rest.
    if (!Args.has("--skip"))
      Each.Options.emplace_back("--skip", "remark");
    if (!IsFirst)
      Each.ClangFlags.insert(Each.ClangFlags.begin(), "-w");
    TemporaryFolder Folder;
    if (!Folder.createOrTell())
      return IsError;
    if (!addLibrary(Each, Folder.file("library.txt")))
      return IsError;
    if (!transformWords(Each, P.Words, Names))
      return IsError;
    for (const Item &I : Items)
      if (I.V.S == IsFalse) {
        P.Words.push_back("property=" + I.Of.Name);
        P.Words.push_back("assume=" + I.Of.Name);
      }
    Verdict V;
    V.Property = join(Names, "+");
    V.Needs = Needs;
    const Limits Within = W.Limits.until(End);
    if (int Status = ask(Each, Own, Within, Folder, P, V))
      return Status;
    IsFirst = false;
    // It would say the same again, unless a violation has cut it short.
    if (V.S != IsFalse || !V.Proved.empty())
      erase_if(Own.Engines, [](const EngineInstance &C) { return C.E == &Shapes; });
    Needs = V.Needs;
    note(Open, P, std::move(V));
    for (Item *I : Open)
      if (I->V.S == IsFalse && Args.has(WriteTestOption.Name) &&
          !writeTest(
              Each, P, Folder,
              fileOfProperty(Args.get(WriteTestOption.Name), I->Of.Name, "c"),
              I->V))
        return IsError;
    for (Item *I : Open)
      if (I->V.S == IsFalse && !W.ReportFile.empty()) {
        I->V.ReportFile = fileOfProperty(W.ReportFile, I->Of.Name, "html");
        if (!writeReport(Each, P, Folder, I->V))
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
  Deadline = after(W.Limits.Seconds);
  const auto IsTester = [](const EngineInstance &C) { return C.E && C.E->Tests; };
  // The analysis of shapes answers all questions at once, beside the testers.
  const auto IsFirstAsked = [&](const EngineInstance &C) {
    return IsTester(C) || C.E == &Shapes;
  };
  const auto Proves = [](const EngineInstance &C) {
    return !C.E || (C.E->Proves && C.E != &Shapes);
  };
  const auto IsSimple = [](const Item &I) { return I.Of.Cost == 0; };
  const auto Any = [](const Item &) { return true; };
  // Most flaws of ordinary programs are found by running them; what can be proved
  // takes seconds.
  constexpr double TestersShare = 0.55;
  // One function is soon seen through: there testers only help those that do not
  // come to an end.
  const bool IsSmall =
      Args.has(EntryOption.Name) && !all_of(W.Engines, IsTester);
  const auto Nobody = [](const EngineInstance &) { return false; };
  if (int Status = IsSmall
                       ? askFor(open(Any), left(), Nobody)
                       : askFor(open(Any), TestersShare * left(), IsFirstAsked))
    return Status;
  const auto IsLeft = [](const Item &I) { return !I.HasNothingWoven; };
  std::deque<Group> Waiting = {
      open([&](const Item &I) { return IsSimple(I) && IsLeft(I); })};
  for (unsigned Cost = 1; Cost <= MaxCost; ++Cost)
    for (Item *I :
         open([&](const Item &I) { return I.Of.Cost == Cost && IsLeft(I); }))
      Waiting.push_back({I});
  for (Item *I : open([&](const Item &I) { return !IsLeft(I); }))
    Waiting.push_back({I});
  // Who is done sooner leaves its time to the others; in the end, to those that
  // were not.
  for (unsigned Round = 0; Round < 2; ++Round) {
    while (!Waiting.empty() && left() > 0 && !stopSignal()) {
      const bool HasWoven =
          any_of(Waiting.front(), [&](const Item *I) { return IsLeft(*I); });
      // What is found for many, as what a function needs, holds for all.
      double Share =
          left() / std::min<size_t>(Waiting.size(), IsSmall && !Round ? 2 : 99);
      // Who runs the program finds soon, or never.
      if (!HasWoven)
        Share = std::min(Share, TestersShare * W.Limits.Seconds);
      if (int Status = askFor(Waiting.front(), Share, [&](const EngineInstance &C) {
            if (!HasWoven)
              return IsTester(C);
            return Proves(C) && !(IsSmall && Round == 0 && IsTester(C));
          }))
        return Status;
      Waiting.pop_front();
    }
    for (Item *I : open(IsLeft))
      Waiting.push_back({I});
  }
  return stopSignal() ? 128 + stopSignal() : 0;
}

} // namespace

int checkAll(const Arguments &Args, std::vector<Asked> &All) {
  CheckOptions W;
  if (!readWanted(Args, W))
    return IsError;
  W.SilenceEnds = true;
  if (Args.has("--witness"))
    return wrong("a witness is about one property: --property says which");
  if (Args.has("--report") &&
      !readReportOption(Args.get("--report"), sys::path::stem(Args.Files[0]),
                        W.ReportFile))
    return IsError;
  const TidyUp Tidy;
  Checker C(Args, W);
  if (int Status = C.run())
    return Status;
  for (const Item &I : C.items())
    All.push_back({{I.Of.Name}, I.V});
  return tellItems(Args, C.items());
}

} // namespace transver
