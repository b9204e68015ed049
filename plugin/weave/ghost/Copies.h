//===- Copies.h - Copies of the variables of a state ------------*- C++ -*-===//
//
// Each variable of the state of a place gets a copy, a step that makes it, and a test whether
// the two differ. One that may have no value yet gets a flag, too, and is read only with it.
//
// All that some callee may change belongs to the state, and that is the same twenty variables
// of file scope at most places of a large program. Written out at each, their copies would be
// most of what a compiler is given. A program that is to be run therefore has one structure of
// copies for each set of variables, and one function each that makes and compares them.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_GHOST_COPIES_H
#define TRANSVER_WEAVE_GHOST_COPIES_H

#include "weave/unit/Instance.h"
#include "weave/unit/LocalNames.h"
#include "weave/ghost/Equality.h"
#include <map>

namespace transver {

class StateCopies {
public:
  StateCopies(UnitWeave &Unit, const Saves &Kept, const ShadowPlan &Plan,
              Equality &Compare, GhostLines &Lines)
      : Unit(Unit), Context(Unit.Context), Kept(Kept), Plan(Plan),
        Compare(Compare), Lines(Lines) {}

  /// The instances that follow are of the function of C.
  void begin(const CFA &C);
  /// Gives Inst, which has that Number, the copies of its state. Returns the variable that
  /// cannot be copied, or null.
  const clang::VarDecl *add(Instance &Inst, const std::string &Number);

  /// By canonical variable of that function: whether it has a value; what was last written
  /// to one that must not be read.
  llvm::DenseMap<const clang::VarDecl *, Code> Flags, Mirrors;

private:
  /// How a value is compared with its copy, and copied; nothing if it cannot be.
  struct Copying {
    Code Differs, Save;
  };
  /// A structure of copies, and the functions that make and compare them.
  struct Together {
    Code Type, Save, Differs;
  };

  Copying copying(const ShadowVariable &S, const Code &Value, const Code &Copy);
  bool addVariable(Instance &Inst, const ShadowVariable &S,
                   const std::string &Number);
  /// Takes those out of Variables that are copied together, if any are; else null.
  const Together *
  takeTogether(const Place &P,
               llvm::SmallVectorImpl<ShadowVariable> &Variables);
  bool defineTogether(llvm::ArrayRef<ShadowVariable> Variables, Together &T);
  /// The copy of a value of type T that all instances use; the next one in each.
  std::string sharedCopy(clang::QualType T, Instance &Inst);
  /// Whether something else has the name of D where the check of P stands.
  bool isHidden(const clang::NamedDecl *D, const Place &P);

  UnitWeave &Unit;
  clang::ASTContext &Context;
  const Saves &Kept;
  const ShadowPlan &Plan;
  Equality &Compare;
  GhostLines &Lines;
  const CFA *Function = nullptr;
  std::optional<LocalNames> Locals; ///< once they are asked for
  std::map<std::vector<const clang::VarDecl *>, Together> Structures;
  llvm::StringMap<std::vector<std::string>>
      Shared; ///< by type: the common copies
  unsigned SharedCount = 0;
};

} // namespace transver

#endif
