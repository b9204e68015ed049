//===- AssignedFlags.h - Initialization flags for ASSIGNED ------*- C++ -*-===//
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

/// Returns true if an action of \p A uses ASSIGNED.
bool usesAssigned(const Automaton &A);

/// ASSIGNED tracks only local scalars and is true of all other objects. Returns
/// a soundness caveat if the program may read such an object while it is
/// uninitialized, and an empty string otherwise. \p Known may be null.
std::string findUntrackedUninitRead(clang::ASTContext &Context,
                                    const KnownValues *Known);

/// Generates initialization flags, one function at a time.
class AssignedFlags {
public:
  explicit AssignedFlags(UnitWeave &Unit) : Unit(Unit) {}

  /// Creates flags for the variables of \p C that \p Sites test, and adds the
  /// sites that update them. Sites whose assertion holds statically are removed
  /// and passed to \p Holds.
  void prepare(const CFA &C, std::vector<Site> &Sites,
               llvm::function_ref<void(Site &)> Holds);

  /// Returns the flag declarations for the function last passed to prepare().
  const Codes &declarations() const { return AtEntry; }
  /// Returns the flag of \p LValue, or `1` if it has none.
  Code textOf(const clang::Expr *LValue) const;

private:
  bool mayBeUninitialized(unsigned Cell, const Site &S) const;

  UnitWeave &Unit;
  /// The initialization analysis of the current function.
  std::optional<ScalarInit> Cells;
  /// The flag of each scalar that the analysis tracks; empty if it needs none.
  Codes FlagOf;
  Codes AtEntry;
};

} // namespace transver

#endif
