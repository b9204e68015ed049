//===- Output.cpp - The outputs of a checking command ---------------------===//

#include "driver/commands/Output.h"
#include "driver/report/RegressionTest.h"
#include "llvm/Support/Path.h"

using namespace llvm;

namespace transver {

int reportResult(const Arguments &Args, const InstrumentedProgram &P,
                 const TemporaryDirectory &Dir, const Verdict &V) {
  Verdict Printed = V;
  if (sys::path::extension(Args.get("--property")) == ".prp")
    if (const std::string Formula = violatedFormula(P, V); !Formula.empty())
      Printed.Notes.push_back("violated formula: " + Formula);
  if (!printResult(Args, Printed))
    return IsError;
  if (!V.ReportFile.empty()) {
    if (!writeReport(Args, P, Dir, V))
      return IsError;
    if (V.ReportFile != "-")
      outs() << "  report: " << V.ReportFile << '\n';
  }
  if (Args.has(WriteTestOption.Name) &&
      !writeTest(Args, P, Dir, Args.get(WriteTestOption.Name), V))
    return IsError;
  return writeWitnesses(Args, P, V) ? V.S : IsError;
}

} // namespace transver
