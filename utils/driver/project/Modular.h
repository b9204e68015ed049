//===- Modular.h - Running the `preconditions` engine -----------*- C++ -*-===//
//
// The engine (utils/precond) checks all built-in properties of a function at
// once, following calls across units. Its input is the LLVM IR of each unit and
// a request. For each function it writes a JSON object:
//
//   proved         true if all checks hold under the preconditions
//   preconditions  [{condition, check, what, at, inadmissible}]; the last is
//                  set only if the request has the function's `conventions`
//   open           [{check, what, at}]: unproved checks
//   suspects       [{check, what, at, example: {main, inputs}}]:
//                  candidate violations that are not the caller's fault
//   assumes        the assumptions, as text
//   unknown        functions without a definition
//   ignored        lines with suppressed checks
//   guessesCallee  true if an assumption guesses a callee's behavior
//   breaksConvention  true if precond/exec/Conventions.h may be violated
//   sites          [{file, line, column}]: the function's checks
//   final          present if the engine will not replace this object
//   skipped        present if the deadline came before any result
//   units, key     the reachable units, and a hash that changes with them
//
// A finding about a null pointer or freed memory also has `fault`: "null" or
// "freed". `at` lists locations {function, file, line, column} from the
// function down to the operation. A candidate is confirmed if its example,
// compiled with sanitizers, fails at these locations.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_PROJECT_MODULAR_H
#define TRANSVER_DRIVER_PROJECT_MODULAR_H

#include "driver/report/Results.h"
#include "driver/support/Process.h"
#include <deque>

namespace transver {

inline constexpr llvm::StringLiteral PreconditionEngine = "preconditions";

/// A deadline that is never reached.
inline constexpr Clock::time_point NoDeadline = Clock::time_point::max();

/// The description of a function that the deadline has left unchecked.
inline constexpr const char *NotCheckedInTime =
    "not checked: the time limit was reached";

/// A translation unit and its function index (plugin/harness/FunctionIndex.h).
struct ListedUnit {
  Arguments Args;
  llvm::json::Object List = {};
  /// Returns the index entry of the function \p Name, or null.
  const llvm::json::Object *function(llvm::StringRef Name) const;
};

/// Appends to \p Each the arguments for each of \p Files, with its flags from
/// the build. Returns false after reporting an error.
bool argumentsOfUnits(const Arguments &Args, llvm::ArrayRef<std::string> Files,
                      std::vector<Arguments> &Each);

/// Indexes \p Files with their flags from the build, \p Jobs at a time. Files
/// that do not compile are skipped. Returns false after reporting an error, or
/// if no file compiles.
bool listUnits(const Arguments &Args, llvm::ArrayRef<std::string> Files,
               unsigned Jobs, std::deque<ListedUnit> &Units);

/// Lists the functions of several translation units and appends the units to \p
/// Units. \p Each holds the file and compiler flags of each unit. Compiler
/// errors are shown only if \p Complains is true. Once \p Deadline has passed, units may be missing.
bool listUnits(llvm::ArrayRef<Arguments> Each, unsigned Jobs, bool Complains,
               std::deque<ListedUnit> &Units,
               Clock::time_point Deadline = NoDeadline);

/// The result of the `preconditions` engine for one function, after its
/// candidate violations have been tested.
struct FunctionAnswer {
  const ListedUnit *Unit = nullptr;
  std::string Name;

  Status S = IsUnknown;
  std::string
      Description; ///< The violation or unproved check, with its location.
  /// One verdict per property, each with its own preconditions.
  std::vector<QueryResult> Properties = {};
  std::vector<std::string> Preconditions = {}, Assumes = {};
  std::vector<unsigned> Ignored = {}; ///< Lines of suppressed operations.
  /// The C source of a main function that triggers the violation.
  std::string Main = {};
  /// The other translation units that define functions reachable from this one.
  std::vector<const ListedUnit *> Others = {};
  double Seconds = 0;
  /// The function may break a convention that the other engines do not check,
  /// so their proofs would be wrong.
  bool MayBreakConvention = false;
  /// The function is open because it is public and needs a precondition that is
  /// not admissible.
  bool IsCandidateBug = false;
  bool IsSkipped = false;       ///< The deadline came before any result.
  llvm::json::Array Sites = {}; ///< The locations of the function's checks.
};

/// Returns true if \p Args selects the `preconditions` engine, and that engine
/// supports all options and properties in \p Args.
bool canUsePreconditionEngine(const Arguments &Args);

/// The limits and callbacks of runPreconditionEngine().
struct ProverOptions {
  unsigned Jobs = 1;
  double Seconds = 0; ///< The time limit for each function.
  bool UsesCache = false;
  /// No function is analyzed, and no test started, after this time. It is
  /// postponed by the time that compiling takes.
  Clock::time_point Deadline = NoDeadline;
  /// Ends compilers and running tests as well.
  Clock::time_point HardDeadline = NoDeadline;
  /// Receives the number of finished functions.
  std::function<void(size_t)> OnProgress = [](size_t) {};
  /// Receives the index of an answer as soon as it has a confirmed violation.
  std::function<void(size_t)> OnViolation = [](size_t) {};
};

/// Runs the `preconditions` engine on the functions named in \p Answers, small
/// ones first, and stores the results there. Returns false after reporting an
/// error.
bool runPreconditionEngine(const Arguments &Args,
                           const std::deque<ListedUnit> &Units,
                           llvm::MutableArrayRef<FunctionAnswer> Answers,
                           ProverOptions Options);

/// Writes the requested output files for \p A, and prints it if \p Prints.
/// Returns false after an error.
bool reportAnswer(const Arguments &Args, const FunctionAnswer &A, bool Prints);

/// Returns the files of \p First and \p Others, all to be compiled with the
/// flags of \p First. Units with other flags are preprocessed into \p Dir.
/// Returns nothing if that does not preserve their meaning.
std::vector<std::string>
filesOfProgram(const ListedUnit &First,
               llvm::ArrayRef<const ListedUnit *> Others, llvm::StringRef Dir);

} // namespace transver

#endif
