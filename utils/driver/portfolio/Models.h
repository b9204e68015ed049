//===- Models.h - The world outside a program -------------------*- C++ -*-===//
//
// The option --models: whether what a program does not define gets a body from
// share/transver/models, and which files of the user's come before these.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_PORTFOLIO_MODELS_H
#define TRANSVER_DRIVER_PORTFOLIO_MODELS_H

#include "driver/support/Arguments.h"
#include "driver/program/InstrumentedProgram.h"
#include <string>
#include <vector>

namespace transver {

/// Adds to Words, for the plugin, what --models, --input-size and --entry say;
/// Otherwise: whether there is a world if they say nothing.
/// IsThere says whether there is a world then.
void addModelOptions(const Arguments &Args, bool Otherwise,
                std::vector<std::string> &Words, bool &IsThere);

/// Lets functions of the library be without a body in the world of Words: the
/// program is to run, and then has the real ones.
void withRealLibrary(std::vector<std::string> &Words);

/// Whether bodies have joined a transformed program.
bool hasModels(llvm::StringRef Program);

/// The functions of a transformed program of which nothing is known: they were
/// given bodies that do what such functions do mostly.
std::vector<std::string> assumedFunctions(llvm::StringRef Program);

/// Those of them that give pointers.
std::vector<std::string> pointerGivers(llvm::StringRef Program);

/// Says in the verdict what a proof for Program assumes: of functions of which nothing is
/// known, for which it is none with --strict, and how much there is to read at most.
/// HasEngine: it was run or unwound, and threads were started then.
void tellAssumptions(const Arguments &Args, llvm::StringRef Program,
                     struct Verdict &V, bool HasEngine = true);

/// Why Program makes only some of the objects that its function may be called with
/// (--entry); empty if it makes all.
std::string whatIsCut(llvm::StringRef Program);

/// Takes a proof for what it is if something is cut: none.
void doubtCut(llvm::StringRef Program, struct Verdict &V);

/// The word with which each allocation asks whether it fails.
constexpr char FailuresAreInputs[] = "allocations=all-fail";

/// What a verdict says of functions of which nothing is known.
std::string assumptionAbout(llvm::ArrayRef<std::string> Names);

} // namespace transver

#endif
