//===- Modular.h - Running the `preconditions` engine -----------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// The engine (utils/engines/precond) checks all built-in properties of a
// function at once, following calls across units. Its input is the LLVM IR of
// each unit and a request. For each function it writes a JSON object:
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
//   breaksConvention  true if engines/precond/exec/Conventions.h may be violated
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

#ifndef TRANSVER_DRIVER_CHECK_MODULAR_H
#define TRANSVER_DRIVER_CHECK_MODULAR_H

#include "driver/portfolio/Verdict.h"
#include "driver/project/Change.h"
#include "driver/project/Project.h"
#include "driver/report/Reports.h"
#include "driver/support/Process.h"
#include <deque>

namespace transver {

inline constexpr llvm::StringLiteral PreconditionEngine = "preconditions";

/// A deadline that is never reached.
inline constexpr Clock::time_point NoDeadline = Clock::time_point::max();

/// Where a function is defined.
struct FunctionBody {
  std::string File, RealFile; ///< As the compiler spells it, and canonical.
  Lines Range;
};

/// A translation unit and its function index (utils/harness/FunctionIndex.h).
struct ListedUnit {
  Compilation Source;
  llvm::json::Object List = {};
  std::vector<FunctionBody> Bodies = {};
  std::vector<std::string> Inputs = {}; ///< Its file and its headers.
  /// Returns the index entry of the function \p Name, or null.
  const llvm::json::Object *function(llvm::StringRef Name) const;
};

/// Indexes \p Files with their flags from the build, \p Jobs at a time. Files
/// that do not compile are skipped. Returns false after reporting an error, or
/// if no file compiles.
bool listUnits(const Compilation &Source, llvm::ArrayRef<std::string> Files,
               unsigned Jobs, std::deque<ListedUnit> &Units);

/// Lists the functions of several translation units and appends the units to \p
/// Units. \p Each holds the file and compiler flags of each unit. Compiler
/// errors are shown only if \p Complains is true. Once \p Deadline has passed, units may be missing.
bool listUnits(llvm::ArrayRef<Compilation> Each, unsigned Jobs, bool Complains,
               std::deque<ListedUnit> &Units,
               Clock::time_point Deadline = NoDeadline);

/// A function's result so far, and what decides which engines still run on it.
struct CheckedFunction : TargetResult {
  const ListedUnit *Unit = nullptr; ///< The unit that defines the function.
  const llvm::json::Object *Listed =
      nullptr;     ///< Its entry in the unit's index.
  std::string Key; ///< Changes with the code that it can reach in that unit.
  /// The locations of this function and of all functions that it can reach.
  std::vector<const FunctionBody *> Reaches;
  /// The other units that define functions reachable from this one.
  std::vector<const ListedUnit *> Others;
  /// The C source of a main function that triggers the prover's violation.
  std::string Main;
  /// The function may break a convention that only the `preconditions` engine
  /// checks, so the proofs of other engines would be wrong.
  bool MayBreakConvention = false;
  /// The `preconditions` engine has yet to finish the function.
  bool AwaitsProver = true;
  /// No further engine runs: the function is decided, or the other engines
  /// would not see all its callees.
  bool IsDone = false;
  /// The change under review, if any, is in its body, or in what it can reach.
  bool IsEdited = false, IsAffected = true;

  /// What the analysis of its loops implies (Loops.h), if that has run.
  std::optional<PropertyResult> ByLoops;

  /// Returns true for main. It is checked as a whole program, because it has no
  /// caller that could establish preconditions.
  bool isMain() const { return Name == "main"; }
};

/// Returns the functions defined in \p Units. A function in a header is listed
/// again only if its code differs, or for another variant of a unit.
std::vector<CheckedFunction> functionsOf(const std::deque<ListedUnit> &Units);

/// Returns true if \p Request selects the `preconditions` engine, and that engine
/// supports all options and properties in \p Request.
bool canUsePreconditionEngine(const CheckRequest &Request);

/// Compiles \p Units and the library contracts to bitcode in \p Dir, and appends the
/// paths to \p Files. Without \p HasChecks, omits sanitizers and contracts. Returns false
/// after reporting an error. The files are incomplete if \p Deadline has passed.
bool compileForProver(const std::deque<ListedUnit> &Units, bool HasChecks,
                      unsigned Jobs, const TemporaryDirectory &Dir,
                      std::vector<std::string> &Files,
                      Clock::time_point Deadline);

/// Returns the functions that have a library model.
std::vector<std::string> namesOfLibrary();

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
bool runPreconditionEngine(const CheckRequest &Request,
                           const std::deque<ListedUnit> &Units,
                           llvm::MutableArrayRef<CheckedFunction> Answers,
                           ProverOptions Options);

/// Returns the HTML page for a result \p R of the `preconditions` engine on \p F,
/// or an empty string.
std::string renderPage(CheckRequest Request, const CheckedFunction &F,
                       const PropertyResult &R);

/// Returns the files of \p First and \p Others, all to be compiled with the
/// flags of \p First. Units with other flags are preprocessed into \p Dir.
/// Returns nothing if that does not preserve their meaning.
std::vector<std::string>
filesOfProgram(const ListedUnit &First,
               llvm::ArrayRef<const ListedUnit *> Others, llvm::StringRef Dir);

} // namespace transver

#endif
