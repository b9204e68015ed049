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

/// Generates shadow copies, the ghost variables in which a loop or recursive
/// function saves its state to detect a repetition. Works on one function at a
/// time.
class StateCopies {
public:
  StateCopies(UnitWeave &Unit, const ShadowStorage &Storage,
              const ShadowPlan &Plan, Equality &Compare, GhostLines &Lines)
      : Unit(Unit), Context(Unit.Context), Storage(Storage), Plan(Plan),
        Compare(Compare), Lines(Lines) {}

  /// Starts a new function; the following calls of add() refer to \p C.
  void begin(const CFA &C);
  /// Creates the shadow copies of the variables in the state of the loop or
  /// recursive function \p Inst, using \p Number in their names. Returns null
  /// on success, and otherwise a variable that cannot be copied.
  const clang::VarDecl *add(Instance &Inst, const std::string &Number);

  /// Ghost variables for the variables of the current function, keyed by
  /// canonical declaration. An entry of Flags records whether the variable is
  /// initialized. An entry of Mirrors holds the last value written to a
  /// variable that the instrumentation must not read directly.
  llvm::DenseMap<const clang::VarDecl *, Code> Flags, Mirrors;

private:
  /// The code that tests whether a value differs from its saved copy, and the
  /// code that saves the value. Both are empty if the value cannot be copied.
  struct CopyCode {
    Code Differs, Save;
  };
  /// A struct type that holds the saved copies of several global variables, and
  /// the functions that save the variables in it and compare them with it.
  struct CopyGroup {
    Code Type, Save, Differs;
  };

  CopyCode buildCopyCode(const ShadowVariable &S, const Code &Value,
                         const Code &Copy);
  bool addVariable(Instance &Inst, const ShadowVariable &S,
                   const std::string &Number);
  /// Removes from \p Variables the global variables whose copies can be stored
  /// together in one struct, and returns that struct. Returns null and removes
  /// nothing if there are fewer than two such variables.
  const CopyGroup *takeGroup(const Place &P,
                             llvm::SmallVectorImpl<ShadowVariable> &Variables);
  bool defineGroup(llvm::ArrayRef<ShadowVariable> Variables, CopyGroup &T);
  /// Returns the next variable of type \p T from the pool of shadow copies that
  /// all loops and recursive functions share.
  std::string sharedCopy(clang::QualType T, Instance &Inst);
  /// Returns true if another declaration hides \p D at the position where the
  /// loop or recursive function \p P checks for a repeated state.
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
  /// The names of the shadow copies that all loops and recursive functions
  /// share, keyed by type.
  llvm::StringMap<std::vector<std::string>> Shared;
  unsigned SharedCount = 0;
};

} // namespace transver

#endif
