//===- Dump.cpp - Output other than a program -----------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "analysis/races/Races.h"
#include "analysis/value/IntervalAnalysis.h"
#include "frontend/Job.h"
#include "output/Input.h"
#include "output/MapSource.h"
#include "output/ProgramFacts.h"
#include "product/Product.h"
#include "reduce/Reduce.h"
#include "reduce/produce/PlainVariables.h"
#include "reduce/produce/Produce.h"
#include "support/Types.h"
#include "support/ast/Children.h"

using namespace clang;

namespace transver {

namespace {

void dumpIntervals(raw_ostream &OS, ASTContext &Unit) {
  UnitCFAs CFAs(Unit);
  analyzeValues(CFAs, KnownCallers::All, &OS);
}

/// The analyses that can print their states. Add a row for a new one.
const struct {
  StringRef Name;
  void (*Dump)(raw_ostream &OS, ASTContext &Unit);
} DumpableAnalyses[] = {
    {"intervals", dumpIntervals},
    {"races", dumpRaces},
};

void dumpCfas(raw_ostream &OS, ASTContext &Context, DumpKind Kind) {
  std::vector<std::unique_ptr<CFA>> Automata;
  std::vector<const CFA *> Pointers;
  for (const FunctionDecl *F : definedFunctions(Context)) {
    if (Context.getSourceManager().isInSystemHeader(F->getLocation()))
      continue;
    Automata.push_back(CFA::build(*F, Context));
    Pointers.push_back(Automata.back().get());
  }
  if (Kind == DumpKind::Dot)
    dumpCFAsAsDot(OS, Pointers, Context);
  else if (Kind == DumpKind::Json)
    dumpCFAsAsJSON(OS, Pointers, Context);
  else
    for (const CFA *C : Pointers)
      dumpCFA(OS, *C, Context);
}

void dumpUnit(raw_ostream &OS, ASTContext &Context, const Options &Opts) {
  if (Opts.DumpCfa == DumpKind::Variables)
    OS << listPlainVariables(Context);
  else if (Opts.DumpCfa == DumpKind::Facts)
    OS << toJSON(collectProgramFacts(Context)) << '\n';
  else if (Opts.DumpCfa == DumpKind::Main)
    OS << (definesFunction(Context, "main") ? "yes\n" : "no\n");
  else if (Opts.DumpCfa == DumpKind::Positions)
    OS << serialize(mapSource(Context)) << '\n';
  else if (Opts.DumpCfa != DumpKind::None &&
           Opts.DumpCfa != DumpKind::Functions)
    dumpCfas(OS, Context, Opts.DumpCfa);
}

} // namespace

static bool dumpAnalysis(Job &J, raw_ostream &OS) {
  std::string Names;
  for (const auto &Analysis : DumpableAnalyses) {
    if (Analysis.Name == J.Opts.DumpAnalysis) {
      Analysis.Dump(OS, *J.Context);
      return true;
    }
    Names += (Names.empty() ? "" : ", ") + Analysis.Name.str();
  }
  return J.fail("invalid value '" + J.Opts.DumpAnalysis +
                "' for option 'dump-analysis'; expected one of " + Names);
}

/// Reads the results of a partial verification from the file Opts.Findings
/// (shared/Findings.h), and prints a condition automaton that accepts the
/// executions already verified.
static bool writeCondition(Job &J, raw_ostream &OS) {
  const std::string &Path = J.Opts.Findings;
  auto Buffer = readInput(Path);
  if (!Buffer)
    return J.fail("cannot read findings '" + Path +
                  "': " + toString(Buffer.takeError()));
  auto Found = parseFindings((*Buffer)->getBuffer());
  if (!Found)
    return J.fail("'" + Path + "': " + toString(Found.takeError()));
  OS << produceCondition(*Found, *J.Context, *J.Tokens,
                         J.Opts.UsesValueAnalysis);
  return true;
}

bool Job::dump() {
  llvm::raw_string_ostream OS(New.Text);
  dumpUnit(OS, *Context, Opts);
  if (!Opts.DumpAnalysis.empty() && !dumpAnalysis(*this, OS))
    return false;
  if (!Opts.Findings.empty() && !writeCondition(*this, OS))
    return false;
  if (!Opts.isReducerDump())
    return true;
  const ReduceResult Reduced = reduce(*Context, *Tokens, Opts, *Edits);
  OS << Reduced.Dump;
  return Reduced.Good;
}

} // namespace transver
