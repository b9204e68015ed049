//===- FunctionReports.cpp - Reporting the results of functions -----------===//

#include "driver/portfolio/Models.h"
#include "driver/program/ExcludedExecutions.h"
#include "driver/program/SourceCache.h"
#include "driver/project/FunctionChecker.h"
#include "driver/project/Work.h"
#include "driver/report/HtmlReport.h"
#include "driver/support/Defaults.h"
#include "driver/support/Files.h"
#include "driver/support/StringUtils.h"
#include "driver/support/Target.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/FormatVariadic.h"
#include "llvm/Support/Path.h"
#include "llvm/Support/Regex.h"

using namespace llvm;

namespace transver {

void markUnchecked(CheckedFunction &F, Status S, const std::string &Reason) {
  const Arguments Own = {{{EntryOption.Name, F.Name}}, {}, {F.File}, {}};
  const Verdict None;
  const Result Missing = {"check", S, &None, Reason};
  F.Description = Reason;
  F.Reports = {{OwnSARIF, asSARIF(Own, Missing)},
               {OwnJUnit, asJUnit(Own, Missing)}};
}

bool FunctionReporter::namePage() {
  const StringRef Stem = Args.Files.size() == 1 && !isWork(Args.Files[0])
                             ? sys::path::stem(Args.Files[0])
                             : "functions";
  return !Args.has("--report") ||
         readReportOption(Args.get("--report"), Stem, Page);
}

void FunctionReporter::print(const std::string &Text) {
  Record.Printed.push_back(Text);
  const OutputScope Printing;
  const auto [First, Rest] = StringRef(Text).split('\n');
  SmallVector<StringRef, 8> Parts;
  if (!outs().is_displayed() || !Regex("^(([^:]+):([0-9]+):([0-9]+:)? ([^ ]+: "
                                       ")?)(error:|warning:|FOUND:)(.*)")
                                     .match(First, &Parts)) {
    outs() << Text;
    return;
  }
  outs() << styled(outs(), TextStyle::Bold, Parts[1])
         << styled(outs(),
                   Parts[6] == "warning:" ? TextStyle::Warning
                                          : TextStyle::Error,
                   Parts[6])
         << styled(outs(), TextStyle::Bold, Parts[7]) << '\n';
  unsigned Line = 0, Column = 0;
  Parts[3].consumeInteger(10, Line);
  Parts[4].consumeInteger(10, Column);
  printSourceLine(outs(), SourceCache().line(Parts[2], Line).rtrim(), Line,
                  Column);
  outs() << Rest;
}

void FunctionReporter::addFinding(const Arguments &Unit,
                                  const Result &Finding) {
  Record.Findings.emplace_back(OwnSARIF, asSARIF(Unit, Finding));
  if (Finding.V->Confirmed)
    Record.Findings.emplace_back(OwnJUnit, asJUnit(Unit, Finding));
}

/// Returns all reports with the file name \p Name.
std::vector<Written> FunctionReporter::written(ArrayRef<CheckedFunction> All,
                                               StringRef Name) const {
  std::vector<Written> Result;
  for (const auto &[File, Text] : Record.Findings)
    if (File == Name)
      Result.emplace_back("", Text);
  for (const CheckedFunction &F : All)
    if (const auto It = F.Reports.find(Name.str()); It != F.Reports.end())
      Result.emplace_back(F.Name, It->second);
  return Result;
}

/// Writes the HTML reports of the violations of \p F next to the index page. \p
/// Taken holds the names already in use.
json::Array FunctionReporter::pagesOf(const CheckedFunction &F,
                                      StringSet<> &Taken) const {
  json::Array Pages;
  const std::string Dir = (sys::path::stem(Page) + "-functions").str();
  for (const auto &[File, Text] : F.Reports) {
    if (sys::path::extension(File) != ".html")
      continue;
    const StringRef Property = sys::path::stem(File).split('.').second;
    std::string Name = F.Name + (Property.empty() ? "" : "." + Property.str());
    while (!Taken.insert(Name).second)
      Name += "-" + std::to_string(F.Line);
    SmallString<128> To(sys::path::parent_path(Page));
    sys::path::append(To, Dir);
    (void)sys::fs::create_directories(To);
    sys::path::append(To, Name + ".html");
    if (!writeWholeFile(To, Text))
      Pages.push_back(
          json::Object{{"name", Property.empty() ? "steps" : Property.str()},
                       {"href", Dir + "/" + Name + ".html"}});
  }
  return Pages;
}

/// Writes the requested reports on all functions.
bool FunctionReporter::writeFiles(ArrayRef<CheckedFunction> All) const {
  std::vector<Written> Logs = written(All, OwnSARIF);
  // Write an empty SARIF log if no function produced one, for example because
  // no function changed.
  if (Logs.empty())
    Logs.emplace_back("", asSARIF(Args, {}));
  if (Args.has("--sarif") && !writeFile(Args.get("--sarif"), joinSARIF(Logs)))
    return false;
  if (Args.has("--junit") &&
      !writeFile(Args.get("--junit"), joinJUnit(written(All, OwnJUnit))))
    return false;
  json::Array Known;
  StringSet<> Taken;
  for (const CheckedFunction &F : All) {
    json::Object O = asJSON(F);
    if (!Page.empty())
      O["pages"] = pagesOf(F, Taken);
    if (!F.Violations.empty())
      O["violations"] = json::Array(F.Violations);
    Known.push_back(std::move(O));
  }
  if (Args.has("--json") &&
      !writeFile(Args.get("--json"),
                 formatv("{0:2}\n", json::Value(json::Array(Known))).str()))
    return false;
  return Page.empty() ||
         writeFile(Page, writeIndexPage(
                             std::move(Known), Args.Files, SourceRoot,
                             describeFunctionProofs(!Args.has("--property") &&
                                                    !Args.has("--automaton"))));
}

/// If a function is open, prints how much is proved and how to go on.
static void printRemainingWork(ArrayRef<CheckedFunction> All) {
  const CheckedFunction *Next = nullptr;
  const auto Urgency = [](const CheckedFunction &F) {
    return std::tuple(!F.NextStep.empty(),
                      StringRef(F.Description).contains(NotCheckedInTime),
                      F.IsCandidateBug);
  };
  for (const CheckedFunction &F : All)
    if (F.S == IsUnknown && (!Next || Urgency(*Next) < Urgency(F)))
      Next = &F;
  if (!Next)
    return;
  unsigned Total = 0, Proved = 0;
  bool IsExact = true;
  for (const CheckedFunction &F : All) {
    const json::Object Checks = checksOf(F);
    Total += numberOf(Checks, "total");
    Proved += numberOf(Checks, "proved");
    IsExact &= F.S == IsTrue || !F.Sites.empty();
  }
  outs() << Proved << " of " << Total << (IsExact ? "" : " or more")
         << " checks proved; next step: " << nextStepFor(*Next) << '\n';
}

int FunctionReporter::reportResult(std::vector<CheckedFunction> &All) const {
  errs() << Record.Warnings;
  std::vector<CheckedFunction> Sorted;
  for (Status S : {IsFalse, IsUnknown, IsTrue})
    for (CheckedFunction &F : All)
      if (F.S == S)
        Sorted.push_back(std::move(F));
  All = std::move(Sorted);
  unsigned Count[3] = {0, 0, 0};
  size_t Ignored = 0;
  for (const CheckedFunction &F : All) {
    ++Count[F.S];
    if (const std::string Line = describeFunction(F);
        !is_contained(Record.Printed, Line))
      outs() << Line;
    Ignored += F.Ignored.size();
  }
  printRemainingWork(All);
  if (Count[IsTrue])
    outs() << describeFunctionProofs(!Args.has("--property") &&
                                     !Args.has("--automaton"))
           << '\n';
  if (Count[IsTrue] && Record.IsBareMetal)
    outs() << BareMetalAssumption << '\n';
  outs() << All.size() << (All.size() == 1 ? " function: " : " functions: ")
         << Count[IsTrue] << " proved, " << Count[IsFalse]
         << " with violations, ";
  const size_t Tested = count_if(All, [](const CheckedFunction &F) {
    return F.S == IsUnknown && F.CoveredPercent > 0u;
  });
  if (All.empty() || !All[0].CoveredPercent)
    outs() << Count[IsUnknown] << " open\n";
  else
    outs() << Tested << " only tested, " << Count[IsUnknown] - Tested
           << " never reached\n";
  if (Ignored)
    outs() << ignoredText(Ignored) << '\n';
  if (!writeFiles(All))
    return IsError;
  if (!Page.empty() && Page != "-")
    outs() << "report: " << Page << '\n';
  return Count[IsFalse] ? IsFalse : Count[IsUnknown] ? IsUnknown : IsTrue;
}

} // namespace transver
