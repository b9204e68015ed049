//===- Reports.cpp - Results in files -------------------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/report/Reports.h"
#include "driver/program/ExcludedExecutions.h"
#include "driver/report/HtmlReport.h"
#include "driver/report/LoopReport.h"
#include "driver/support/Defaults.h"
#include "shared/ModelLimits.h"
#include "shared/OwnFiles.h"
#include "llvm/ADT/StringSet.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/FormatVariadic.h"
#include "llvm/Support/Path.h"

using namespace llvm;

namespace transver {

std::string pathOfProperty(const CheckRequest &Request, StringRef File,
                           StringRef Property, StringRef Extension) {
  SmallString<128> Path(File);
  if (File != "-" && Request.checksDefaults())
    sys::path::replace_extension(Path, Property + "." + Extension);
  return Path.str().str();
}

std::string pathOfPage(const CheckRequest &Request, std::string Property) {
  if (!Request.Output.Page.empty())
    return pathOfProperty(Request, Request.Output.Page, Property, "html");
  std::replace(Property.begin(), Property.end(), '+', '.');
  return sys::path::stem(Request.Files[0]).str() + "." + Property + ".html";
}

static bool HasReported = false;

static bool writeFormats(const CheckRequest &Request,
                         ArrayRef<TargetResult> All, const json::Value &JSON,
                         bool HasFailed) {
  const OutputRequest &To = Request.Output;
  HasReported = true;
  HasFailed |= stopSignal() || hasFilledDisk();
  return (To.JSON.empty() ||
          writeFile(To.JSON, formatv("{0:2}\n", JSON).str())) &&
         (To.SARIF.empty() ||
          writeFile(To.SARIF, asSARIF(Request, All, HasFailed))) &&
         (To.JUnit.empty() || writeFile(To.JUnit, asJUnit(Request, All)));
}

void reportFailedRun(const CheckRequest &Request) {
  const OutputRequest &To = Request.Output;
  if (HasReported)
    return;
  if (!To.SARIF.empty())
    (void)writeFile(To.SARIF, asSARIF(Request, {}, /*HasFailed=*/true));
  for (const std::string &Earlier : {To.JSON, To.JUnit})
    if (isOwnFile(Earlier) && !sys::fs::is_symlink_file(Earlier))
      (void)sys::fs::remove(Earlier);
}

static std::string pathOfOverview(const CheckRequest &Request, StringRef Stem) {
  return Request.Output.Page.empty() ? Stem.str() + ".html"
                                     : Request.Output.Page;
}

static bool writeOverview(StringRef Path, StringRef Page) {
  if (!writeFile(Path, Page))
    return false;
  if (Path != "-")
    outs() << "report: " << Path << '\n';
  return true;
}

int reportTarget(const CheckRequest &Request, const TargetResult &Target) {
  if (Request.checksDefaults())
    printSummary(Request, Target);
  if (Request.Output.HasOpenResult && Target.worst().S == IsTrue)
    return IsTrue;
  json::Array Properties;
  for (const PropertyResult &R : Target.Properties) {
    if (!R.Page.empty() && !writeFile(R.PagePath, R.Page))
      return IsError;
    Properties.push_back(asJSON(R));
  }
  json::Object JSON = Properties.size() == 1
                          ? std::move(*Properties[0].getAsObject())
                          : json::Object{{"verdict", nameOf(Target.worst().S)},
                                         {"properties", std::move(Properties)}};
  addExcluded(Request, JSON);
  if (!writeFormats(Request, Target, std::move(JSON),
                    Target.worst().S == IsError))
    return IsError;
  if (Request.Output.NeedsPages && Request.checksDefaults()) {
    json::Array Rows;
    for (const Status S : {IsFalse, IsError, IsUnknown, IsTrue})
      for (const PropertyResult &R : Target.Properties)
        if (R.S == S)
          Rows.push_back(asJSON(R, /*IsForPage=*/true));
    if (!writeOverview(
            pathOfOverview(Request, sys::path::stem(Request.Files[0])),
            renderOverview(std::move(Rows), Request.Files)))
      return IsError;
  }
  return Target.worst().S;
}

/// Writes the overview, and beside it a directory with the violations' pages.
static bool writeFunctionPages(const CheckRequest &Request,
                               MutableArrayRef<TargetResult> All,
                               StringRef SourceRoot) {
  const std::string Overview =
      pathOfOverview(Request, Request.Files.size() == 1 && SourceRoot.empty()
                                  ? sys::path::stem(Request.Files[0])
                                  : "functions");
  json::Array Rows;
  StringSet<> Taken;
  const std::vector<ListedLoop> Loops = rankLoops(All);
  for (TargetResult &F : All) {
    for (PropertyResult &R : F.Properties) {
      if (R.S != IsFalse || R.Page.empty())
        continue;
      std::string Name =
          F.Name + (F.Properties.size() > 1 ? "." + R.Property : "");
      while (!Taken.insert(Name).second)
        Name += "-" + utostr(F.Line);
      R.PagePath =
          sys::path::stem(Overview).str() + "-functions/" + Name + ".html";
      SmallString<128> Path(sys::path::parent_path(Overview));
      sys::path::append(Path, R.PagePath);
      (void)sys::fs::create_directories(sys::path::parent_path(Path));
      if (!writeFile(Path, R.Page))
        return false;
    }
    if (Loops.empty() || !F.Loops || F.status() == IsFalse)
      Rows.push_back(asJSON(F, /*IsForPage=*/true));
  }
  for (const ListedLoop &Each : Loops)
    if (Each.Loop->Is != LoopResult::Violated)
      Rows.push_back(asRow(Each));
  return writeOverview(
      Overview, renderOverview(std::move(Rows), Request.Files, SourceRoot,
                               Loops.empty() ? describeFunctionProofs(
                                                   Request.checksDefaults())
                                             : assumed::ByLoops));
}

int reportFunctions(const CheckRequest &Request,
                    const std::vector<TargetResult> &All,
                    FunctionPrinter &Printer, StringRef SourceRoot,
                    ArrayRef<std::string> Unchecked) {
  std::vector<TargetResult> Sorted;
  for (const Status S : {IsFalse, IsUnknown, IsTrue})
    copy_if(All, std::back_inserter(Sorted),
            [&](const TargetResult &F) { return F.status() == S; });
  Printer.printAll(Request, Sorted);
  json::Array JSON;
  for (const TargetResult &F : Sorted)
    JSON.push_back(asJSON(F));
  const auto IsUnchecked = [](const TargetResult &F) {
    return ((F.Properties.empty() ||
             F.isUnknownFor(UnknownReason::NotChecked)) &&
            !F.CoveredPercent) ||
           F.isUnknownFor(UnknownReason::Unsupported);
  };
  const bool HasFailed = !All.empty() && all_of(All, IsUnchecked);
  if (!writeFormats(Request, Sorted, std::move(JSON),
                    HasFailed || !Unchecked.empty()) ||
      (Request.Output.NeedsPages &&
       !writeFunctionPages(Request, Sorted, SourceRoot)))
    return IsError;
  outs().flush();
  for (const std::string &Cause : Unchecked)
    fail(Cause);
  if (HasFailed && Unchecked.empty())
    return reportErrorStatus("no function was checked");
  const Status Worst = All.empty() ? IsTrue : Sorted[0].status();
  return Unchecked.empty() ? Worst : IsError;
}

} // namespace transver
