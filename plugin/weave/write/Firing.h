//===- Firing.h - A transition fires at a site ------------------*- C++ -*-===//
//
// The paper's sub(op, m): the operation of a transition, with captures, the automaton's
// variables and building blocks replaced by text of the program. A Firing is all that this
// depends on.
//
// The same code writes a reaction for three uses. Where it stands at the site, it names the
// operands. Where it stands in a helper, each value that it takes from the site goes through
// pass(), and becomes a parameter. And for a template, what depends on the site is a hole.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_WRITE_FIRING_H
#define TRANSVER_WEAVE_WRITE_FIRING_H

#include "weave/write/Operands.h"

namespace transver {

class HelperCall;
class SiteTemplate;
class ShapeHoles;

struct Firing {
  Operands &Program;
  const Site &S;
  const Ghosts &G;
  /// How operands are written; empty: as Program has them.
  const OperandText &Text;
  const Alternative *Alt = nullptr;
  UnitWeave &Unit = Program.Unit;
  clang::ASTContext &Context = Unit.Context;
  const Automaton &A = *Unit.Automata[S.Automaton];
  // Each is null unless that is being written.
  HelperCall *Helper = nullptr;
  SiteTemplate *Template = nullptr;
  ShapeHoles *Shape = nullptr;
  Code Where = {}; ///< in a helper, its parameter for where()
  /// What stands at a GOAL; nothing for one that is not asked for.
  Code Goal = {};
  /// Not empty: why it cannot be written. The first reason counts.
  std::string Problem = {};
  /// What must hold for a save: the operands of `&&` in the condition at hand.
  llvm::SmallVector<const CExpr *, 4> WhetherToSave = {};

  /// E, which is of the automaton, as C.
  Code expression(const CExpr &E);
  /// The same where nothing is around it, and its value is not used.
  Code effect(const CExpr &E);

  /// What `$Number` was bound to; nothing of it is set if there is no such capture.
  Binding bound(unsigned Number) const;
  /// E of the program, as it is written at the site.
  Code operand(const clang::Expr *E) const { return Program.textOf(E, Text); }
  /// Value, which is computed at the site, where the reaction stands.
  Code pass(const Code &Value, clang::QualType Type);
  /// The string that tells a program that is run where the site is; else nothing.
  Code where();
  /// The instance whose shadows SAVE and DIFFERS mean; null without them.
  const Instance *shadowed() const {
    return A.Shadows.empty() ? nullptr : S.Inst;
  }
  /// Notes a Problem; gives nothing.
  Code problem(const llvm::Twine &Why);
};

/// The call of a helper that is being written: it takes what the reaction mentions.
class HelperCall {
public:
  explicit HelperCall(std::string Stem) : Stem(std::move(Stem)) {}

  /// The name of the parameter for Argument; the same for the same text.
  Code pass(const Code &Argument, clang::QualType Type, Firing &F);
  /// A parameter with a name of the caller's choice.
  void add(const Code &Parameter, const Code &Argument);
  /// Defines the helper, unless it is there, and gives the call.
  Code finish(const Code &Body, Helpers &Shared) const;

  std::string Stem; ///< of its name

private:
  Codes Parameters, Arguments;
  llvm::SmallVector<std::pair<std::string, Code>, 4> Passed; ///< text, name
};

/// Whether E is `Word(…)`.
inline bool isBlock(const CExpr &E, llvm::StringRef Word) {
  return E.K == CExpr::Kind::Call && E.Operands[0]->K == CExpr::Kind::Name &&
         E.Operands[0]->Text == Word;
}

/// The building blocks (automaton/BuildingBlocks.def), each in a file of `blocks`. Call is
/// `WORD(…)`, whose arguments the parser has checked; the result is a primary expression.
#define BLOCK(WORD, ...) Code expand##WORD(Firing &F, const CExpr &Call);
#include "automaton/BuildingBlocks.def"

} // namespace transver

#endif
