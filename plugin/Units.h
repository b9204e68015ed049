//===- Units.h - Programs of more than the unit that is compiled -*- C++ -*-===//
//
// How the plugin comes by other units: those that the user names, and what the
// program needs of the world (link/Models.h).
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_UNITS_H
#define TRANSVER_UNITS_H

#include "Plugin.h"
#include "harness/Entry.h"
#include "link/UnitText.h"
#include "clang/Frontend/FrontendOptions.h"

namespace transver {

/// Deep expressions need deep recursion (30,000 terms in one sum are real).
constexpr unsigned StackBytes = 256u << 20;

/// Reports an error of the plugin's own.
void error(clang::DiagnosticsEngine &Diags, const llvm::Twine &Text);

/// Watches for what cannot be written as text.
std::unique_ptr<clang::PPCallbacks> createUnprintableDetector(TokenBuffer &Tokens);

/// Makes Unit of what CI is about to parse, to be merged with others.
std::unique_ptr<clang::ASTConsumer>
createUnitTextBuilder(clang::CompilerInstance &CI, UnitText &Unit);

/// Reads the earlier version that Runs names, if it names one, as CI reads Input;
/// false after an error, which has been reported.
bool readBase(clang::CompilerInstance &CI,
              const clang::FrontendInputFile &Input, Covered &Runs);

/// What the plugin is told of the world: `model-dir=FOLDER`, where the bodies are
/// that a program gets for what it does not define, and `model-file=FILE`, where the
/// user has others, which come before these. With `library=real` only what no
/// library has gets one; with `library=computes` the program is to run, and what is
/// computed from arguments alone is left to the library. `entry=f` asks about one
/// function (harness/Entry.h), of whose callers each `precondition=CONDITION` is taken for
/// granted; with `entry-returns` it is looked at whether f returns, and not at what is left
/// then; with `entry-called` at whether it can be called so at all.
struct ModelOptions {
  std::string Directory; ///< empty: there is none
  bool HasLibrary = false;
  bool MayFail = false;    ///< allocations, where the program has an answer
  bool AllMayFail = false; ///< wherever they are
  std::vector<std::string> Macros; ///< for the world's files
  std::vector<std::string> Models;
  Entry Main;
  bool ChecksReturn = false;
};

/// Takes these words out of Words; returns false after an error, which has been
/// reported.
bool takeModelOptions(std::vector<std::string> &Args,
                    clang::DiagnosticsEngine &Diags, ModelOptions &ModelOpts);

/// Transforms the program that CI has parsed together with what it needs of the
/// world. Returns false, and has done nothing, if it needs nothing.
bool weaveWithModels(clang::CompilerInstance &CI, clang::ASTContext &Context,
                    const TokenBuffer &Tokens, const ModelOptions &ModelOpts,
                    const Options &Opts,
                    const std::shared_ptr<LoadedAutomata> &Automata,
                    const std::string &Input);

} // namespace transver

#endif
