//===- DumpAnalysis.cpp - The dump-analysis option ------------------------===//

#include "DumpAnalysis.h"
#include "analysis/init/AggregateInit.h"
#include "analysis/ownership/Ownership.h"
#include "analysis/races/Races.h"
#include "analysis/value/IntervalAnalysis.h"
#include "product/Product.h"

using namespace clang;

namespace transver {
namespace {

KnownValues runValueAnalysis(ASTContext &Unit, const ValueDumps &Dumps = {}) {
  UnitCFAs CFAs(Unit);
  return analyzeValues(CFAs,
                       CFAs.isWholeProgram() ? KnownCallers::All
                                             : KnownCallers::StaticOnly,
                       /*Sample=*/nullptr, Dumps);
}

/// The analyses that can print their states. Add a row for a new one.
const struct {
  StringRef Name;
  void (*Dump)(raw_ostream &OS, ASTContext &Unit);
} DumpableAnalyses[] = {
    {"intervals",
     [](raw_ostream &OS, ASTContext &Unit) {
       runValueAnalysis(Unit, {&OS, nullptr});
     }},
    {"buffer-bounds",
     [](raw_ostream &OS, ASTContext &Unit) {
       runValueAnalysis(Unit, {nullptr, &OS});
     }},
    {"aggregate-init",
     [](raw_ostream &OS, ASTContext &Unit) {
       const KnownValues Known = runValueAnalysis(Unit);
       dumpAggregateInit(OS, Unit, &Known);
     }},
    {"ownership",
     [](raw_ostream &OS, ASTContext &Unit) {
       analyzeOwnership(Unit, runValueAnalysis(Unit), /*MayFail=*/false, &OS);
     }},
    {"races", dumpRaces},
};

} // namespace

llvm::Error dumpAnalysis(raw_ostream &OS, StringRef Name, ASTContext &Unit) {
  std::string Names;
  for (const auto &Analysis : DumpableAnalyses) {
    if (Analysis.Name == Name) {
      Analysis.Dump(OS, Unit);
      return llvm::Error::success();
    }
    Names += (Names.empty() ? "" : ", ") + Analysis.Name.str();
  }
  return llvm::createStringError(
      llvm::inconvertibleErrorCode(),
      "invalid value '" + Name +
          "' for option 'dump-analysis'; expected one of " + Names);
}

} // namespace transver
