//===- AssignedFlags.h - Initialization flags for ASSIGNED ------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// `ASSIGNED($1)` tests whether a variable is initialized. Usually
// analysis/init/ScalarInit.h decides this statically. Otherwise the variable
// gets a local ghost flag, which is cleared at the declaration and set by every
// assignment.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_GHOST_ASSIGNEDFLAGS_H
#define TRANSVER_WEAVE_GHOST_ASSIGNEDFLAGS_H

#include "analysis/init/ScalarInit.h"
#include "weave/unit/UnitWeave.h"
#include <optional>

namespace transver {

/// Returns true if automaton \p A tests whether a variable is initialized,
/// using the built-in function ASSIGNED.
bool usesAssigned(const Automaton &A);

/// Generates the ghost flags that record whether local variables are
/// initialized, one function at a time.
class AssignedFlags {
public:
  explicit AssignedFlags(UnitWeave &Unit) : Unit(Unit) {}

  /// Creates an initialization flag for each variable of the function \p C that
  /// \p Sites test and that may be uninitialized. Adds sites that update the
  /// flags to \p Sites. Sites whose assertion holds statically are removed from
  /// \p Sites and passed to \p Holds.
  void prepare(const CFA &C, std::vector<Site> &Sites,
               llvm::function_ref<void(Site &)> Holds);

  /// Returns the flag declarations for the function last passed to prepare().
  const Codes &declarations() const { return AtEntry; }
  /// Returns a C expression that is true if \p LValue is initialized: its flag,
  /// or `1` if it has no flag.
  Code textOf(const clang::Expr *LValue) const;

private:
  bool mayBeUninitialized(unsigned Cell, const Site &S) const;
  /// Returns true if the initialization of \p E, which denotes \p Cell, is
  /// tested at run time.
  bool needsTest(const clang::Expr &E, unsigned Cell, const Site &S) const;

  UnitWeave &Unit;
  /// The initialization analysis of the current function.
  std::optional<ScalarInit> Cells;
  /// For each scalar that the analysis tracks, the name of its initialization
  /// flag, or empty code if it needs no flag.
  Codes FlagOf;
  Codes AtEntry;
};

} // namespace transver

#endif
