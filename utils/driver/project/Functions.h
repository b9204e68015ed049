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
  std::string Files; ///< The directory that holds the function's report files.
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
  /// See FunctionAnswer::IsCandidateBug.
  bool IsCandidateBug = false;

  /// Returns true for main. It is checked as a whole program, because it has no
  /// caller that could establish preconditions.
  bool isMain() const { return Name == "main"; }
};

/// Returns the functions defined in \p Units. A function in a header is listed
/// only once, even if several units include it.
std::vector<CheckedFunction> functionsOf(const std::deque<ListedUnit> &Units);

/// Checks the functions in \p All, first with the `preconditions` engine and
/// then, in order, with the slower portfolio. Both end at \p Deadline.
/// Returns false after an error or a signal.
bool decideFunctions(const Arguments &Args, const std::deque<ListedUnit> &Units,
                     llvm::MutableArrayRef<CheckedFunction> All,
                     Clock::time_point Deadline = NoDeadline);

/// Returns the exit status after decideFunctions() has failed.
int statusOfFailure();

/// Prints the one-line result of the function \p F. If \p Verdict is not empty,
/// it is printed in place of "proved", "FOUND" or "open".
void printFunction(const CheckedFunction &F, llvm::StringRef Verdict = "");

/// Sorts \p All with violations first, prints the results and totals, and
/// writes the requested files. Returns the exit status.
int reportFunctions(const Arguments &Args, std::vector<CheckedFunction> &All);

/// Returns \p F in the format of `--json`.
llvm::json::Object asJSON(const CheckedFunction &F);

/// The inverse of asJSON(). Returns false if \p O is not a result for \p F.
bool readJSON(const llvm::json::Object &O, CheckedFunction &F);

/// Returns true if \p Files are C files that do not define main.
bool isLibrary(const Arguments &Args, const std::vector<std::string> &Files);

/// Checks and reports all functions of the input files. Returns the exit
/// status.
int checkFunctions(const Arguments &Args);

} // namespace transver

#endif
