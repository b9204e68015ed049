//===- Functions.h - Checking each function of a project --------*- C++ -*-===//
//
// `transver check --functions lib.c`, or `-p build/` for a whole build, checks
// each function as `--entry` does, in parallel and in separate processes. A
// result is cached until something changes that the function can reach, as
// reported by dump-cfa=functions.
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
  /// The locations of this function and of all functions that it can reach.
  std::vector<std::pair<std::string, Lines>> Reaches;
  /// The translation unit that defines the function.
  const ListedUnit *Unit = nullptr;
  const llvm::json::Object *Listed = nullptr;

  Status S = IsUnknown;
  /// The function's violation, or the reason why the function is undecided.
  std::string Description;
  /// The inferred preconditions, separated by semicolons.
  std::string Preconditions;
  /// The contents of the function's own report files, by file name.
  std::map<std::string, std::string> Reports;
  llvm::json::Array Sites; ///< The locations of its checks, as far as known.
  llvm::json::Array Violations; ///< See violationAt().
  std::string NextStep; ///< If set, replaces the advice of nextStepFor().
  std::vector<std::string> Assumes;
  std::vector<unsigned> Ignored; ///< Lines of suppressed operations.
  double Seconds = 0;
  /// The share of its lines that were executed, if its library was fuzzed.
  std::optional<unsigned> CoveredPercent;
  /// The other translation units that define functions reachable from this one.
  std::vector<const ListedUnit *> Others;
  /// No further engine runs: the function is decided, or the other engines
  /// would not see all its callees.
  bool IsDone = false;
  /// The `preconditions` engine has yet to analyze the function.
  bool AwaitsProver = true;
  /// See FunctionAnswer::IsCandidateBug.
  bool IsCandidateBug = false;

  /// Returns true for main. It is checked as a whole program, because it has no
  /// caller that could establish preconditions.
  bool isMain() const { return Name == "main"; }
};

/// Returns the functions defined in \p Units. A function in a header is listed
/// only once, even if several units include it.
std::vector<CheckedFunction> functionsOf(const std::deque<ListedUnit> &Units);

/// Returns the exit status after a phase of FunctionChecker has failed.
int statusOfFailure();

/// Returns the one-line result of the function \p F. If \p Verdict is not empty,
/// it replaces "proved", "FOUND" or "open".
std::string describeFunction(const CheckedFunction &F,
                             llvm::StringRef Verdict = "");

/// Returns the checks of \p F with their status, as `total`, `proved` and
/// `sites`. No check counts as proved unless the whole function is.
llvm::json::Object checksOf(const CheckedFunction &F);

/// Returns the step that is most likely to decide the open function \p F.
std::string nextStepFor(const CheckedFunction &F);

/// Returns \p F in the format of `--json`.
llvm::json::Object asJSON(const CheckedFunction &F);

/// Returns asJSON() and all else that a later run needs to report \p F.
llvm::json::Object asRecord(const CheckedFunction &F);

/// The inverse of asRecord(). Returns false if \p O is not a result for \p F.
bool readRecord(const llvm::json::Object &O, CheckedFunction &F);

/// Returns true if \p Files are C files that do not define main.
bool isLibrary(const Arguments &Args, const std::vector<std::string> &Files);

/// Checks and reports all functions of the input files. Returns the exit
/// status.
int checkFunctions(const Arguments &Args);

} // namespace transver

#endif
