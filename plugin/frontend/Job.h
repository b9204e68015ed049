//===- Job.h - One pass over a translation unit -----------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A job parses one text, edits its tokens and prints them. The table in
// Pipeline.cpp lists its stages in order, with the conditions for each.
//
// A stage that needs the AST of a changed text starts a nested job on it. That
// job writes the output, and the outer one ends.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_FRONTEND_JOB_H
#define TRANSVER_FRONTEND_JOB_H

#include "frontend/LoadAutomata.h"
#include "frontend/Units.h"
#include "output/readable/FirstComment.h"
#include "output/readable/SourceRecord.h"
#include "shared/Reported.h"
#include "support/source/Printer.h"
#include "clang/AST/ASTConsumer.h"
#include "clang/Frontend/CompilerInstance.h"

namespace transver {

/// The result of transforming one translation unit.
struct Transformed {
  std::string Text;   ///< the output program, or the dumps
  std::string Report; ///< JSON; empty unless requested
  /// The C constructs that lowering still has to eliminate from Text, as a bit
  /// mask of Avoided values.
  unsigned Avoids = 0;
  /// True if nothing was instrumented, so that Text is equivalent to the input.
  bool Unchanged = false;
  /// The offset in Text of each input token. The offsets are computed only if
  /// the caller requests them by initializing this field to an empty vector.
  std::optional<std::vector<size_t>> Offsets;
};

class Job {
public:
  /// \p Input names the main file of \p CI. The output is written to
  /// Opts.Output, and also to \p Result unless that is null.
  Job(clang::CompilerInstance &CI, Options Opts,
      std::shared_ptr<LoadedAutomata> Automata, std::string Input,
      std::string *Result)
      : CI(CI), Opts(std::move(Opts)), Automata(std::move(Automata)),
        Input(std::move(Input)), Result(Result) {}

  /// \name Stages
  /// Each returns false if the job ends: it has reported an error, or a nested
  /// job has taken over.
  /// @{
  // Prepare.cpp, UnitReader.cpp, Binding.cpp and LinkModels.cpp
  bool compileObject();
  bool linkUnits();
  bool reduceFirst();
  bool bindNames();
  bool linkModels();
  bool rejectUnsupported();
  // Standalone.cpp
  bool addCompanion();
  bool planTask();
  bool completeTask();
  // Modules.cpp and Dump.cpp
  bool proveFunctions();
  bool runShapeModule();
  bool runHarnessModule();
  bool dump();
  // Transform.cpp
  bool addPrologue();
  bool printAbstraction();
  bool addInvariants();
  bool weaveAutomata();
  bool applyCondition();
  bool printEdits();
  // Finish.cpp
  bool lowerAndVerify();
  bool restoreSource();
  bool addFacts();
  bool runSecondStage();
  bool write();
  /// @}

  /// Has the driver search for the clauses of the induction over the whole program.
  /// Returns true if it has found a proof, which printAbstraction() then uses.
  bool searchWholeProgram();

  /// Reports an error and returns false.
  bool fail(const llvm::Twine &Message) {
    error(CI.getDiagnostics(), Message);
    return false;
  }
  /// Returns true if this job completes a report.
  bool needsFacts() const { return !New.Report.empty() && !Automata->Then; }

  /// Returns true if this job writes a standalone output.
  bool completesTask() const { return Opts.IsStandalone && !Automata->Then; }

  clang::CompilerInstance &CI;
  Options Opts;
  ModelOptions Models;
  std::shared_ptr<LoadedAutomata> Automata;
  const std::string Input;
  /// Set by a stage that has replaced the text which CI parses.
  std::unique_ptr<clang::ASTConsumer> Replacement;
  clang::ASTContext *Context = nullptr; ///< Null before the parse.
  std::unique_ptr<TokenBuffer> Tokens;
  SourceRecord Source;
  Transformed New;

private:
  struct FirstError;
  void avoid(unsigned Constructs);
  bool lowerForProfile(FirstError &Found);
  bool verify(FirstError &Found);
  bool reportOutputError(const FirstError &Found);
  bool blameAutomaton(clang::DiagnosticsEngine::Level Level) const; // Blame.cpp
  bool fallBack();

  std::string *const Result;
  std::unique_ptr<EditSet> Edits = std::make_unique<EditSet>();
  PrintOptions Print;
  bool AddsLines = false;
  /// What only CBMC reads (passes/link/Companion.h), and its file if it has one.
  std::string Companion, CompanionPath;
  std::string Heading;     ///< What precedes all of the user's text.
  std::string Boilerplate; ///< Set by planTask().
  EntryPoint Start;
  std::optional<std::string> Found; ///< Set by searchWholeProgram().
  std::optional<reported::ProgramFacts> OutputFacts; ///< Set by verify().
};

/// The function that a module exports: a stage that few runs need, and
/// that is loaded on demand.
extern "C" bool transverRunModule(Job &J);

/// Returns the file that \p CI is compiling. The name passed to a plugin cannot
/// be used: for preprocessed input it is that of the original file.
clang::FrontendInputFile currentInput(const clang::CompilerInstance &CI);

/// Runs the stages of \p J that precede the parse, and returns the consumer
/// that runs the others. Must be called before the first token is read.
std::unique_ptr<clang::ASTConsumer> startJob(std::unique_ptr<Job> J);

/// Like startJob(), for a nested job, which parses its input as it is.
std::unique_ptr<clang::ASTConsumer>
createTransformer(clang::CompilerInstance &CI, Options Opts,
                  std::shared_ptr<LoadedAutomata> Automata, std::string Input,
                  std::string *Result);

} // namespace transver

#endif
