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

/// A translation unit and its function index (plugin/harness/FunctionIndex.h).
struct ListedUnit {
  Arguments Args;
  llvm::json::Object List = {};
  /// Returns the index entry of the function \p Name, or null.
  const llvm::json::Object *function(llvm::StringRef Name) const;
};

/// Indexes \p Files with their flags from the build, \p Jobs at a time. Files
/// that do not compile are skipped. Returns false after reporting an error, or
/// if no file compiles.
bool listUnits(const Arguments &Args, llvm::ArrayRef<std::string> Files,
               unsigned Jobs, std::deque<ListedUnit> &Units);

/// Lists the functions of several translation units and appends the units to \p
/// Units. \p Each holds the file and compiler flags of each unit. Compiler
/// errors are shown only if \p Complains is true.
bool listUnits(llvm::ArrayRef<Arguments> Each, unsigned Jobs, bool Complains,
               std::deque<ListedUnit> &Units);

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
};

/// Returns true if \p Args selects the `preconditions` engine, and that engine
/// supports all options and properties in \p Args.
bool canUsePreconditionEngine(const Arguments &Args);

/// Runs the `preconditions` engine on the functions named in \p Answers and
/// stores the results there. Checks \p Jobs functions at a time, each for at
/// most \p Seconds. \p CacheDir is the cache directory, or empty. \p Progress
/// receives the number of finished functions. Returns false after reporting an
/// error.
///
/// Small functions are checked first. Those that have no result by \p Deadline
/// are open. The deadline does not interrupt the compiler.
bool runPreconditionEngine(const Arguments &Args,
                           const std::deque<ListedUnit> &Units,
                           llvm::MutableArrayRef<FunctionAnswer> Answers,
                           unsigned Jobs, double Seconds,
                           llvm::StringRef CacheDir,
                           llvm::function_ref<void(size_t)> Progress,
                           Clock::time_point Deadline = NoDeadline);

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
