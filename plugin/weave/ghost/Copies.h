//===- Copies.h - Shadow copies of state variables --------------*- C++ -*-===//
//
// Each variable in the state of a loop or recursive function gets a shadow
// copy, a statement that saves it, and a condition that compares it with the
// copy. A possibly uninitialized variable also gets a flag and is read only if
// the flag is set.
//
// The state includes every global that a callee may modify, so in a large
// program most loops share the same globals. Inline copies of them would
// dominate the size of the output. The native profile therefore defines one
// struct per set of globals, with one function to save and one to compare.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_GHOST_COPIES_H
#define TRANSVER_WEAVE_GHOST_COPIES_H

#include "weave/ghost/Equality.h"
#include "weave/unit/Instance.h"
#include "weave/unit/LocalNames.h"
#include <map>
#include <optional>

namespace transver {

/// Generates the shadow copies of variables, one function at a time.
class StateCopies {
public:
  StateCopies(UnitWeave &Unit, const ShadowStorage &Storage,
              const ShadowPlan &Plan, Equality &Compare, GhostLines &Lines)
      : Unit(Unit), Context(Unit.Context), Storage(Storage), Plan(Plan),
        Compare(Compare), Lines(Lines) {}

  /// Starts a new function; the following calls of add() refer to \p C.
  void begin(const CFA &C);
  /// Creates the shadow copies for \p Inst, using \p Number in their names.
  /// Returns a variable that cannot be copied, or null on success.
  const clang::VarDecl *add(Instance &Inst, const std::string &Number);

  /// Keyed by canonical variable of the current function. A flag records
  /// whether the variable is initialized. A mirror holds the last value written
  /// to a variable that must not be read.
  llvm::DenseMap<const clang::VarDecl *, Code> Flags, Mirrors;

private:
  /// The code to compare a value with its copy and to save it. Both are empty
  /// if the value cannot be copied.
  struct CopyCode {
    Code Differs, Save;
  };
  /// A struct of copies, and the functions that save and compare it.
  struct CopyGroup {
    Code Type, Save, Differs;
  };

  CopyCode buildCopyCode(const ShadowVariable &S, const Code &Value,
                         const Code &Copy);
  bool addVariable(Instance &Inst, const ShadowVariable &S,
                   const std::string &Number);
  /// Removes the globals that can share a struct from \p Variables and returns
  /// that struct. Returns null if there are fewer than two.
  const CopyGroup *takeGroup(const Place &P,
                             llvm::SmallVectorImpl<ShadowVariable> &Variables);
  bool defineGroup(llvm::ArrayRef<ShadowVariable> Variables, CopyGroup &T);
  /// Returns the next variable of type \p T from the pool of shadow copies that
  /// all loops and recursive functions share.
  std::string sharedCopy(clang::QualType T, Instance &Inst);
  /// Returns true if \p D is shadowed at the position of the check for \p P.
  bool isHidden(const clang::NamedDecl *D, const Place &P);

  UnitWeave &Unit;
  clang::ASTContext &Context;
  const ShadowStorage &Storage;
  const ShadowPlan &Plan;
  Equality &Compare;
  GhostLines &Lines;
  const CFA *Function = nullptr;
  std::optional<LocalNames> Locals; ///< Computed on first use.
  std::map<std::vector<const clang::VarDecl *>, CopyGroup> Structures;
  llvm::StringMap<std::vector<std::string>>
      Shared; ///< The pool of shared copies, by type.
  unsigned SharedCount = 0;
};

} // namespace transver

#endif
