//===- Firing.h - Instantiating a transition at a site ----------*- C++ -*-===//
//
// Implements sub(op, m) of the TransVer paper: the actions of a transition,
// with captures, automaton variables and building blocks replaced by C code of
// the program. A Firing holds all inputs of this substitution.
//
// The same translation serves three purposes. Code inserted directly at the
// site refers to the operands. In the body of a helper function, each value
// from the site goes through pass() and becomes a parameter. In a template
// (Templates.h), each site-dependent part becomes a hole.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_WRITE_FIRING_H
#define TRANSVER_WEAVE_WRITE_FIRING_H

#include "weave/write/Operands.h"

namespace transver {

class HelperCall;
class SiteTemplate;
class ShapeHoles;

/// The context for translating the transitions of one site to C.
struct Firing {
  Operands &Program;
  const Site &S;
  const Ghosts &G;
  /// Overrides the spelling of operands. If empty, Program spells them.
  const OperandText &Text;
  const Alternative *Alt = nullptr;
  UnitWeave &Unit = Program.Unit;
  clang::ASTContext &Context = Unit.Context;
  const Automaton &A = *Unit.Automata[S.Automaton];
  // Non-null only while the code for a helper function or for a cached template
  // (Templates.h), respectively, is being generated.
  HelperCall *Helper = nullptr;
  SiteTemplate *Template = nullptr;
  ShapeHoles *Shape = nullptr;
  Code Where = {}; ///< In a helper, the parameter that where() returns.
  /// The code for a GOAL target. Empty if another goal is selected.
  Code Goal = {};
  /// The first reason why the code cannot be generated; empty on success.
  std::string Problem = {};
  /// The conjuncts of the condition being translated, if it guards a SAVE.
  llvm::SmallVector<const CExpr *, 4> SaveConditions = {};

  /// Translates the automaton expression \p E to C.
  Code expression(const CExpr &E);
  /// Like expression(), for a full expression whose value is unused.
  Code effect(const CExpr &E);

  /// Returns the binding of `$Number`, which is empty if there is no such
  /// capture.
  Binding bound(unsigned Number) const;
  /// Returns the spelling of the program expression \p E at the site.
  Code operand(const clang::Expr *E) const { return Program.textOf(E, Text); }
  /// Makes \p Value, computed at the site, available to the generated code: as
  /// a parameter in a helper, and unchanged otherwise.
  Code pass(const Code &Value, clang::QualType Type);
  /// Returns the site's location string in the native profile, and empty code
  /// otherwise.
  Code where();
  /// Returns the loop or function whose state SAVE records and DIFFERS
  /// compares, or null if the automaton records no states (has no SHADOW).
  const Instance *shadowed() const {
    return A.Shadows.empty() ? nullptr : S.Inst;
  }
  /// Sets Problem unless it is already set. Returns empty code.
  Code problem(const llvm::Twine &Reason);
};

/// Collects the parameters and arguments of a helper function while its body is
/// generated.
class HelperCall {
public:
  explicit HelperCall(std::string Stem) : Stem(std::move(Stem)) {}

  /// Returns the parameter that receives \p Argument. Arguments with the same
  /// spelling share a parameter.
  Code pass(const Code &Argument, clang::QualType Type, Firing &F);
  /// Adds a parameter that the caller has declared and named.
  void add(const Code &Parameter, const Code &Argument);
  /// Defines the helper unless an identical one exists, and returns the call.
  Code finish(const Code &Body, Helpers &Shared) const;

  std::string Stem; ///< The helper's name is derived from this.

private:
  Codes Parameters, Arguments;
  /// Pairs of argument spelling and parameter name.
  llvm::SmallVector<std::pair<std::string, Code>, 4> Passed;
};

/// Returns true if \p E is a call of \p Keyword, a built-in function (building
/// block) of the automata language.
inline bool isBlock(const CExpr &E, llvm::StringRef Keyword) {
  return E.K == CExpr::Kind::Call && E.Operands[0]->K == CExpr::Kind::Name &&
         E.Operands[0]->Text == Keyword;
}

/// Declares the expansion function of each building block in
/// automaton/BuildingBlocks.def; the definitions are in `blocks/`. The parser
/// has already checked the arguments of \p Call. The result is a primary
/// expression.
#define BLOCK(WORD, ...) Code expand##WORD(Firing &F, const CExpr &Call);
#include "automaton/BuildingBlocks.def"

} // namespace transver

#endif
