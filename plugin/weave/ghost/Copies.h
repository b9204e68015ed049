//===- Copies.h - Shadow copies of state variables --------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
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
#include "weave/ghost/StateFlags.h"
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
              const ShadowPlan &Plan, Equality &Compare, StateFlags &Qualifiers,
              GhostLines &Lines)
      : Unit(Unit), Context(Unit.Context), Storage(Storage), Plan(Plan),
        Compare(Compare), Qualifiers(Qualifiers), Lines(Lines) {}

  /// Starts a new function; the following calls of add() refer to \p C.
  void begin(const CFA &C);
  /// Creates the shadow copies of the objects in the state of the loop or
  /// recursive function \p Inst. Returns null on success, and otherwise an object
  /// that cannot be copied.
  const ObjectPath *add(Instance &Inst);
  /// Returns \p Object as an lvalue at the check of \p P, or empty code.
  Code spell(const ObjectPath &Object, const Place &P);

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
  /// Adds the copy of \p S, and its comparison to \p Differs.
  bool addObject(Instance &Inst, const ShadowVariable &S, Codes &Differs);
  /// Declares the copy of \p Object and returns its name, or empty code.
  Code declareCopy(Instance &Inst, const ObjectPath &Object);
  /// Declares \p V before the current function if it is a global that follows it.
  void declareIfLater(const clang::VarDecl &V);
  void declareGhost(Instance &Inst, const Code &Declaration);
  /// Makes \p Inst set up its guard when it saves. The result is as for add().
  const ObjectPath *addGuard(Instance &Inst);
  /// Removes from \p Variables the global variables whose copies can be stored
  /// together in one struct, and returns that struct. Returns null and removes
  /// nothing if there are fewer than two such variables.
  const CopyGroup *
  takeGroup(const Place &P,
            llvm::SmallVectorImpl<const ShadowVariable *> &Variables);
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
  StateFlags &Qualifiers;
  GhostLines &Lines;
  const CFA *Function = nullptr;
  std::optional<LocalNames> Locals; ///< Computed on first use.
  std::map<std::vector<std::string>, CopyGroup> Structures;
  /// The names of the shadow copies that all loops and recursive functions
  /// share, keyed by type.
  llvm::StringMap<std::vector<std::string>> Shared;
  unsigned SharedCount = 0;
};

} // namespace transver

#endif
