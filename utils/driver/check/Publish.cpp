//===- Publish.cpp - The outputs of a checking command --------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/check/Publish.h"
#include "driver/report/HtmlReport.h"
#include "driver/report/RegressionTest.h"
#include "driver/report/Reports.h"
#include "llvm/Support/FileSystem.h"

using namespace llvm;

namespace transver {

bool checkOutputPaths(const CheckRequest &Request) {
  const OutputRequest &To = Request.Output;
  std::vector<std::string> Paths = {
      To.JSON, To.SARIF, To.JUnit,
      To.NeedsPages && To.Page.empty() ? "report.html" : To.Page};
  append_range(Paths, To.Witnesses);
  return all_of(Paths, [&](const std::string &Path) {
    return Path.empty() || checkWritable(Path);
  });
}

bool publish(const CheckRequest &Request, const InstrumentedProgram &P,
             const TemporaryDirectory &Dir, Verdict &V) {
  const OutputRequest &To = Request.Output;
  if (To.UsesCompetitionWords)
    if (const std::string Formula = violatedFormula(P, V); !Formula.empty())
      V.Notes.push_back("violated formula: " + Formula);
  if (To.NeedsPages)
    V.PagePath = pathOfPage(Request, V.Property);
  printResult(Request, V, outs());
  if (To.NeedsPages)
    V.Page = renderPage(Request, P, Dir, V);
  return (To.Test.empty() ||
          writeTest(Request, P, Dir,
                    pathOfProperty(Request, To.Test, V.Property, "c"), V)) &&
         writeWitnesses(Request, P, V);
}

TargetResult targetOf(const CheckRequest &Request) {
  TargetResult Target;
  Target.Name = Request.Entry;
  Target.File = Request.Files[0];
  return Target;
}

int reportResult(const CheckRequest &Request, const InstrumentedProgram &P,
                 const TemporaryDirectory &Dir, Verdict V) {
  if (!publish(Request, P, Dir, V))
    return IsError;
  TargetResult Target = targetOf(Request);
  Target.Properties.push_back(V);
  return reportTarget(Request, Target);
}

} // namespace transver
