//===- Modular.h - Functions, checked by the engine `preconditions` -----*- C++ -*-===//
//
// The engine (utils/precond) answers for all built-in properties of a function at once, in
// a fraction of a second, and follows calls into all units of a project. It gets Clang's code
// for each unit and a request; for each function it writes an answer:
//
//   proved      true if no check is open, given `needs`
//   needs       [{condition, check, what, at}]: what callers have to keep, and else what fails
//   open        [{check, what, at}]: why it is not proved
//   suspects    [{check, what, at, example: {main, inputs}}]: what no caller is to blame for
//   assumes, unknown, ignored    words; functions without a body; lines that are left alone
//   guessesCallee  true if one of `assumes` guesses the behavior of a callee
//   units, key  which units it can come to, and a name that changes with them
//
// A finding about a null pointer or freed memory also has `fault`: "null" or "freed".
// `at` lists places {function, file, line, column} from the function down to the operation. A
// suspect is a violation when its example, compiled with sanitizers, fails at these places.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_PROJECT_MODULAR_H
#define TRANSVER_DRIVER_PROJECT_MODULAR_H

#include "driver/report/Results.h"
#include <deque>

namespace transver {

inline constexpr llvm::StringLiteral PreconditionEngine = "preconditions";

/// A file, and what the plugin says of its functions (plugin/harness/FunctionIndex.h).
struct ListedUnit {
  Arguments Args;
  llvm::json::Object List = {};
  /// Null if it defines none of that name.
  const llvm::json::Object *function(llvm::StringRef Name) const;
};

/// Lists the functions of Files, each with its flags from the build of Args, Jobs at a time.
/// Of several files one that does not compile is left out. False after an error, which has
/// been reported.
bool listUnits(const Arguments &Args, llvm::ArrayRef<std::string> Files,
               unsigned Jobs, std::deque<ListedUnit> &Units);

/// The same for files that have their flags. None of them need compile; the
/// compiler tells why not if it Complains.
bool listUnits(llvm::ArrayRef<Arguments> Each, unsigned Jobs, bool Complains,
               std::deque<ListedUnit> &Units);

/// What the engine, and a run, have found of one function.
struct FunctionAnswer {
  const ListedUnit *Unit = nullptr;
  std::string Name;

  Status S = IsUnknown;
  std::string What; ///< the violation or what is open, with its place
  /// One for each property; the needs are with those that they are for.
  std::vector<QueryResult> Properties = {};
  std::vector<std::string> Preconditions = {}, Assumes = {};
  std::vector<unsigned> Ignored = {}; ///< lines of operations
  std::string Main = {};              ///< of a violation: what calls it so
  std::vector<const ListedUnit *> Others = {}; ///< that it can come to
  double Seconds = 0;
};

/// Whether the engine can answer what Args ask, and is not left out by them.
bool canUsePreconditionEngine(const Arguments &Args);

/// Fills in the answers, Jobs at a time and in Seconds each; Kept is a folder for them, or
/// empty. Progress is told how many there are. False after an error, which has been reported.
bool runPreconditionEngine(const Arguments &Args, const std::deque<ListedUnit> &Units,
              llvm::MutableArrayRef<FunctionAnswer> Answers, unsigned Jobs,
              double Seconds, llvm::StringRef Kept,
              llvm::function_ref<void(size_t)> Progress);

/// Writes the files that Args name (--json, --sarif, --report, --write-test …) for A; false
/// after an error. Prints it for a person, too, if Prints.
bool reportAnswer(const Arguments &Args, const FunctionAnswer &A, bool Prints);

/// Calls Body for each number below Count, in Jobs threads, until a signal asks to stop.
void inParallel(size_t Count, unsigned Jobs,
                llvm::function_ref<void(size_t)> Body);

} // namespace transver

#endif
