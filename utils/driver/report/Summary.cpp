//===- Summary.cpp - One line for each default property -------------------===//

#include "driver/report/Summary.h"
#include "driver/program/ExcludedExecutions.h"
#include "driver/report/OpenChecks.h"
#include "driver/report/PrintVerdict.h"
#include "llvm/ADT/SmallString.h"
#include "llvm/Support/Format.h"
#include "llvm/Support/Path.h"

using namespace llvm;

namespace transver {
namespace {

/// The properties that share one line of the summary.
struct Line {
  StringRef Finds;
  std::vector<const Item *> Of;
  const Item *found() const {
    for (const Item *I : Of)
      if (I->V.S == IsFalse)
        return I;
    return nullptr;
  }
  const Item *open() const {
    for (const Item *I : Of)
      if (!I->IsDone)
        return I;
    return nullptr;
  }
};

/// Returns why \p I is undecided, without the engine's name.
std::string explainUnknown(const Item &I) {
  if (!I.NoProof.empty() && (I.V.FoundNoViolation || I.HasNothingWoven))
    return I.NoProof;
  if (I.V.Notes.empty())
    return stopSignal() ? "interrupted"
                        : "not checked: the time limit was reached";
  const auto [Engine, Reason] = StringRef(I.V.Notes.front()).split(": ");
  return (Reason.empty() || Engine.contains(' ') ? I.V.Notes.front()
                                                 : Reason.str());
}

/// Returns the violation's location and message, or else the property's name.
std::string describeViolation(const Verdict &V) {
  const auto &Events = V.Alarm.Events;
  if (Events.empty() || Events.back().Operation.empty())
    return V.Property;
  const Counterexample::Event &E = Events.back();
  return E.Where.File + ":" + std::to_string(E.Where.Line) + ":" +
         (E.Column ? std::to_string(E.Column) + ":" : "") + " " + E.Operation;
}

std::string itemsAsJSON(const Arguments &Args, const std::deque<Item> &Items,
                        int Status) {
  std::string Text;
  raw_string_ostream Stream(Text);
  json::OStream JSON(Stream, 2);
  JSON.object([&] {
    JSON.attribute("verdict", Status == IsTrue    ? "true"
                              : Status == IsFalse ? "false"
                                                  : "unknown");
    printLeftOut(Args, JSON);
    JSON.attributeArray("properties", [&] {
      for (const Item &I : Items)
        JSON.object([&] {
          JSON.attribute("property", I.Of.Name);
          JSON.attribute("finds", I.Of.Finds);
          printAttributes(I.V, JSON);
          if (!I.MoreViolations.empty())
            JSON.attributeArray("more_violations", [&] {
              for (const Verdict &V : I.MoreViolations)
                JSON.object([&] { printAttributes(V, JSON); });
            });
        });
    });
  });
  Stream << '\n';
  return Stream.str();
}

/// Prints how much was tested, and the next step for the undecided property that
/// is closest to a proof.
void printAdvice(const std::deque<Item> &Items) {
  const Verdict *Closest = nullptr;
  // Without open checks, the obstacle is one that the instrumentation misses.
  const auto Distance = [](const Verdict &V) {
    return countOpenChecks(V) ? countOpenChecks(V) : SIZE_MAX;
  };
  for (const Item &I : Items)
    if (!I.V.NextStep.empty() &&
        (!Closest || Distance(I.V) < Distance(*Closest)))
      Closest = &I.V;
  if (!Closest)
    return;
  if (Closest->Tested.Executions)
    outs() << describeTesting(Closest->Tested) << '\n';
  outs() << styled(outs(), TextStyle::Bold, "next step: ") << Closest->NextStep
         << '\n';
}

} // namespace

void printViolation(const Verdict &V) {
  const OutputScope Printing;
  printVerdict(V, outs());
  if (!V.ReportFile.empty() && V.ReportFile != "-")
    outs() << "  report: " << V.ReportFile << '\n';
  outs() << '\n';
}

int printSummary(const Arguments &Args, const std::deque<Item> &Items) {
  const OutputScope Printing;
  const size_t MaxSites =
      count_if(Items, [](const Item &I) { return !I.IsDone; }) > 5 ? 2 : 4;
  const uint64_t Start = outs().tell();
  for (const Item &I : Items)
    if (!I.IsDone)
      printOpenChecks(I.V, I.Of.Name + ": ", MaxSites, outs());
  if (outs().tell() != Start)
    outs() << '\n';
  std::vector<Line> Lines;
  for (const Item &I : Items) {
    auto Same =
        find_if(Lines, [&](const Line &L) { return L.Finds == I.Of.Finds; });
    if (Same == Lines.end())
      Same = Lines.insert(Lines.end(), Line{I.Of.Finds, {}});
    Same->Of.push_back(&I);
  }
  size_t Width = 0;
  for (const Line &L : Lines)
    Width = std::max(Width, L.Finds.size());
  int Status = IsTrue;
  for (const Line &L : Lines) {
    outs() << left_justify(L.Finds, Width + 2);
    if (const Item *I = L.found()) {
      Status = IsFalse;
      outs() << styled(outs(), TextStyle::Error, "FOUND: ")
             << withoutLocationSyntax(describeViolation(I->V)) << '\n';
    } else if (const Item *I = L.open()) {
      Status = Status == IsFalse ? IsFalse : IsUnknown;
      outs() << styled(outs(), TextStyle::Warning, "unknown: ")
             << withoutLocationSyntax(explainUnknown(*I)) << '\n';
    } else {
      outs() << styled(outs(), TextStyle::Success, "none") << '\n';
    }
    for (const Item *I : L.Of)
      for (const Precondition &N : I->V.Preconditions)
        outs().indent(Width + 2) << "it needs " << N.Condition << "; else "
                                 << withoutLocationSyntax(N.Else) << '\n';
  }
  std::vector<std::string> Assumes;
  for (const Item &I : Items)
    for (const std::string &Each : I.V.Assumes)
      if (I.V.S == IsTrue && !is_contained(Assumes, Each))
        Assumes.push_back(Each);
  for (const std::string &Each : Assumes)
    outs() << Each << '\n';
  if (const std::string Description = describeExcluded(Args);
      !Description.empty())
    outs() << "not checked: " << Description << '\n';
  if (Args.has(EntryOption.Name) && Status == IsTrue)
    outs() << describeFunctionProofs(/*ForDefaults=*/true) << '\n';
  if (Status == IsUnknown && !missingProverHint(Args).empty())
    outs() << missingProverHint(Args) << '\n';
  printAdvice(Items);
  if (Args.has("--json") &&
      !writeFile(Args.get("--json"), itemsAsJSON(Args, Items, Status)))
    return IsError;
  return Status;
}

std::string fileOfProperty(StringRef File, StringRef Property, StringRef End) {
  if (File == "-")
    return File.str();
  SmallString<128> Own(File);
  sys::path::replace_extension(Own, Property + "." + End);
  return Own.str().str();
}

int printDefaultVerdicts(const Arguments &Args, ArrayRef<QueryResult> All) {
  std::deque<Item> Items;
  for (DefaultProperty &P : defaultProperties())
    for (const QueryResult &Each : All)
      if (Each.V.Property == P.Name)
        Items.push_back({P, Each.V.S != IsUnknown, Each.V, ""});
  for (const Item &I : Items)
    if (I.V.S == IsFalse)
      printViolation(I.V);
  return printSummary(Args, Items);
}

} // namespace transver
