//===- Units.h - Linking other units and library models ---------*- C++ -*-===//
//
// Adds code to the translation unit being compiled: further units named by the
// user, and models of the library functions that the program uses
// (link/Models.h).
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_UNITS_H
#define TRANSVER_UNITS_H

#include "Plugin.h"
#include "harness/Entry.h"
#include "link/UnitText.h"
#include "clang/Frontend/FrontendOptions.h"

namespace transver {

/// The stack size for AST traversals. Real programs contain sums of 30,000
/// terms.
constexpr unsigned StackBytes = 256u << 20;

/// Reports an error without a source location.
void error(clang::DiagnosticsEngine &Diags, const llvm::Twine &Text);

/// Creates callbacks that record in Tokens the first directive that cannot be
/// printed.
std::unique_ptr<clang::PPCallbacks>
createUnprintableDetector(TokenBuffer &Tokens);

/// Creates a consumer that stores the unit that CI is about to parse in Unit,
/// ready to be linked with others.
std::unique_ptr<clang::ASTConsumer>
createUnitTextBuilder(clang::CompilerInstance &CI, UnitText &Unit);

/// If Runs names an earlier version of the program, parses it with the settings
/// that CI uses for Input. Returns false after reporting an error.
bool readBase(clang::CompilerInstance &CI,
              const clang::FrontendInputFile &Input, Covered &Runs);

/// The plugin's options for library models and function harnesses.
///
///   model-dir=DIR      the models of functions that the program lacks
///   model-file=FILE    user-written models, which take precedence
///   library=real       model only functions that no real library defines
///   library=computes   the program will be executed: functions that depend
///                      only on their arguments come from the real library
///   entry=f            check one function (harness/Entry.h)
///   precondition=COND  assume that the callers of f ensure COND
///   entry-returns      check that f returns; skip the checks at program exit
///   entry-called       check only that the preconditions are satisfiable
struct ModelOptions {
  std::string Directory; ///< empty if no models are used
  bool HasLibrary = false;
  bool MayFail = false;    ///< allocations whose result is tested may fail
  bool AllMayFail = false; ///< every allocation may fail
  std::vector<std::string> Macros; ///< defined when the models are compiled
  std::vector<std::string> Models;
  Entry Main;
  bool ChecksReturn = false;
};

/// Moves the options above from Args to ModelOpts. Returns false after
/// reporting an error.
bool takeModelOptions(std::vector<std::string> &Args,
                      clang::DiagnosticsEngine &Diags, ModelOptions &ModelOpts);

/// Links the program that CI has parsed with the models it needs, and
/// transforms the result. Returns false if no models were linked; the caller
/// must then transform the program itself.
bool weaveWithModels(clang::CompilerInstance &CI, clang::ASTContext &Context,
                     const TokenBuffer &Tokens, const ModelOptions &ModelOpts,
                     const Options &Opts,
                     const std::shared_ptr<LoadedAutomata> &Automata,
                     const std::string &Input);

} // namespace transver

#endif
