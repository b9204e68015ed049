//===- Functions.h - Each function of a project by itself -------*- C++ -*-===//
//
// `transver check --functions lib.c`, or `-p build/` for all files of a build:
// each function is checked as `--entry` does, some of them at the same time, each
// by a process of its own, so none can harm another. The answers are kept: as long
// as nothing changes that a function can come to, its answer stays (dump-cfa=functions
// says what that is).
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_PROJECT_FUNCTIONS_H
#define TRANSVER_DRIVER_PROJECT_FUNCTIONS_H

#include "driver/project/Changed.h"
#include "driver/project/Modular.h"

namespace transver {

struct CheckedFunction {
  std::string Name, File, Key;
  unsigned Line = 0;
  /// The functions that it can come to, itself included.
  std::vector<std::pair<std::string, Lines>> Reaches;
  const ListedUnit *Unit = nullptr; ///< that defines it
  const llvm::json::Object *Listed = nullptr;

  Status S = IsUnknown;
  std::string What;  ///< the violation, or what is open
  std::string Preconditions; ///< of its callers, `;` between them
  std::string Files; ///< the folder with what OwnFiles are
  std::vector<std::string> Assumes;
  std::vector<unsigned> Ignored; ///< lines of operations
  double Seconds = 0;
  std::vector<const ListedUnit *> Others; ///< that it can come to
  /// No other engine is asked: it is decided, or they would not see all that it calls.
  bool IsDone = false;

  /// No caller keeps what it needs: it is checked as the program that it is.
  bool isMain() const { return Name == "main"; }
};

/// The functions of Units; one of a header only once.
std::vector<CheckedFunction> functionsOf(const std::deque<ListedUnit> &Units);

/// Fills in the answers; false after an error or a signal. The slower engines get
/// the functions in their order, and none after they have had Seconds.
bool decideFunctions(const Arguments &Args, const std::deque<ListedUnit> &Units,
                     llvm::MutableArrayRef<CheckedFunction> All,
                     double Seconds);

/// The exit status after that has failed.
int statusOfFailure();

/// Prints what is known of F, with Verdict in the place of its usual word.
void printFunction(const CheckedFunction &F, llvm::StringRef Verdict = "");

/// Prints that of All, which it sorts by the worst, and their sum, and writes the files that
/// Args name; returns the exit status.
int reportFunctions(const Arguments &Args, std::vector<CheckedFunction> &All);

/// F as `--json` has it.
llvm::json::Object asJSON(const CheckedFunction &F);

/// Fills in the answer of F from that; false if O is none about F.
bool readJSON(const llvm::json::Object &O, CheckedFunction &F);

/// Whether Files, those that Args mean, are C and have no main, so that nothing can be
/// run.
bool isLibrary(const Arguments &Args, const std::vector<std::string> &Files);

/// Checks all functions of the files of Args, prints what is known of each, and
/// returns the exit status.
int checkFunctions(const Arguments &Args);

} // namespace transver

#endif
