//===- Prepare.cpp - The stages that assemble the program -----------------===//
// SPDX-License-Identifier: Apache-2.0

#include "frontend/Job.h"
#include "output/Object.h"

using namespace clang;

namespace transver {

FrontendInputFile currentInput(const CompilerInstance &CI) {
  const SourceManager &SM = CI.getSourceManager();
  auto Main = SM.getFileEntryRefForID(SM.getMainFileID());
  const auto &Inputs = CI.getFrontendOpts().Inputs;
  for (const FrontendInputFile &File : Inputs)
    if (Inputs.size() == 1 ||
        (File.isFile() && Main && File.getFile() == Main->getName()))
      return File;
  return FrontendInputFile("-", InputKind(Language::C));
}

bool Job::compileObject() {
  Replacement = compileTransformed(
      CI, currentInput(CI), Automata->files(),
      [&](CompilerInstance &Nested, std::string &Text) {
        return createTransformer(Nested, Opts, Automata, Input, &Text);
      },
      Opts.FallsBack);
  return false;
}

/// Replaces the input by its residual program, into which this job weaves.
bool Job::reduceFirst() {
  Options First = Opts;
  First.Automata.clear();
  First.Output.clear();
  First.Report.clear();
  // Lowering for the profile happens after weaving.
  if (First.Prof != Profile::Native)
    First.Prof = Profile::SvComp;
  First.Avoids = 0;
  First.IsStandalone = First.NamesViolations = false;
  First.LineMarkers = true;
  Opts.Condition.clear();
  Replacement = compileTransformed(
      CI, currentInput(CI), Automata->files(),
      [&](CompilerInstance &Nested, std::string &Text) {
        return recordingNames(
            Nested, *Automata,
            createTransformer(Nested, First, std::make_shared<LoadedAutomata>(),
                              Input, &Text));
      });
  return true;
}

bool Job::rejectUnsupported() {
  errorAt(CI.getDiagnostics(), Tokens->UnsupportedAt, "%0 is not supported")
      << Tokens->Unsupported;
  return false;
}

} // namespace transver
