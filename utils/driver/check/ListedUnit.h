//===- ListedUnit.h - The units and functions of a library ------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_DRIVER_CHECK_LISTEDUNIT_H
#define TRANSVER_DRIVER_CHECK_LISTEDUNIT_H

#include "driver/portfolio/Verdict.h"
#include "driver/project/Change.h"
#include "driver/project/Project.h"
#include "driver/report/Reports.h"
#include "driver/support/Process.h"
#include <deque>

namespace transver {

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
  /// The other units that define what it can reach. Set when the provers get to it.
  std::vector<const ListedUnit *> Others;
  bool IsDone = false; ///< No further prover runs.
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

/// Returns the files of \p First and \p Others, all to be compiled with the
/// flags of \p First. Units with other flags are preprocessed into \p Dir.
/// Returns nothing if that does not preserve their meaning.
std::vector<std::string>
filesOfProgram(const ListedUnit &First,
               llvm::ArrayRef<const ListedUnit *> Others, llvm::StringRef Dir);

/// Returns the source of \p First, with the build's commands for \p Others too.
Compilation withBuildsOf(const ListedUnit &First,
                         llvm::ArrayRef<const ListedUnit *> Others);

} // namespace transver

#endif
