//===- Firing.h - Instantiating a transition at a site ----------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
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

#include "product/Nodes.h"
#include "weave/write/Operands.h"

namespace transver {

class HelperCall;
class SiteTemplate;
class ShapeHoles;

/// The context for translating an automaton's transitions to C at one site,
/// that is, at one program operation that the automaton matches.
struct Firing {
  Operands &Program;
  const Site &S;
  const Ghosts &G;
  /// A callback that returns the C code for an operand of the operation. If it
  /// is empty, Program.textOf() is used.
  const OperandText &Text;
  const Alternative *Alt = nullptr;
  UnitWeave &Unit = Program.Unit;
  clang::ASTContext &Context = Unit.Context;
  const Automaton &A = *Unit.Automata[S.Automaton];
  // Helper is non-null only while the body of a helper function is being
  // generated. Template and Shape are non-null only while code is being
  // generated for reuse at other sites (Templates.h).
  HelperCall *Helper = nullptr;
  SiteTemplate *Template = nullptr;
  ShapeHoles *Shape = nullptr;
  /// The expression whose value the helper function returns, or null.
  const clang::Expr *Returned = nullptr;
  /// While a helper function is generated, its parameter that holds the source
  /// location. where() returns it.
  Code Where = {};
  /// The code that runs when the site is reached as a coverage goal. Empty if
  /// the site is not a goal, or if the options select a different goal.
  Code Goal = {};
  /// The first reason why the code cannot be generated; empty on success.
  std::string Problem = {};
  /// The name or building block in the automaton that has caused Problem.
  const CExpr *Culprit = nullptr;
  /// The conjuncts of the condition that is being translated, if that condition
  /// decides whether the program state is saved (SAVE). Empty otherwise.
  llvm::SmallVector<const CExpr *, 4> SaveConditions = {};

  /// Translates the automaton expression \p E to C.
  Code expression(const CExpr &E);
  /// Translates the automaton expression \p E to C, where \p E is a whole
  /// statement and its value is unused.
  Code effect(const CExpr &E);

  /// Returns the operand that the pattern captured as `$Number`, or an empty
  /// binding if there is no such capture.
  Binding bound(unsigned Number) const;
  /// Returns the spelling of the program expression \p E at the site.
  Code operand(const clang::Expr *E) const { return Program.textOf(E, Text); }
  /// Returns code with which the generated instrumentation can refer to \p
  /// Value, an expression that is evaluated at the site. Inside a helper
  /// function, this is a parameter that receives \p Value; otherwise it is \p
  /// Value itself.
  Code pass(const Code &Value, clang::QualType Type);
  /// Returns the C string that describes the site's source location in
  /// violation messages. With Options::NamesViolations, returns the call that
  /// reports one. Otherwise returns empty code unless the output is executed.
  Code where();
  /// Returns the loop or function whose state SAVE records and DIFFERS
  /// compares, or null if the automaton records no states (has no SHADOW).
  const Instance *shadowed() const {
    return A.Shadows.empty() ? nullptr : S.Inst;
  }
  /// Records \p Reason as the reason why no code can be generated, unless an
  /// earlier reason is recorded. Returns empty code.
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
  /// Adds a parameter with the complete declaration \p Parameter to the helper
  /// function, and passes \p Argument for it.
  void add(const Code &Parameter, const Code &Argument);
  /// Defines the helper unless an identical one exists, and returns the call.
  Code finish(const Code &Body, Helpers &Shared, const Code &ResultType) const;

  /// The string from which the helper function's name is derived.
  std::string Stem;

private:
  Codes Parameters, Arguments;
  /// Pairs of argument spelling and parameter name.
  llvm::SmallVector<std::pair<std::string, Code>, 4> Passed;
};

/// Returns true if \p E is a call of \p Keyword, a built-in function (building
/// block) of the automata language.
inline bool isBlock(const CExpr &E, llvm::StringRef Keyword) {
  return calleeName(&E) == Keyword;
}

/// Declares the expansion function of each building block in
/// automaton/BuildingBlocks.def; the definitions are in `blocks/`. The parser
/// has already checked the arguments of \p Call. The result is a primary
/// expression.
#define BLOCK(WORD, ...) Code expand##WORD(Firing &F, const CExpr &Call);
#include "automaton/BuildingBlocks.def"

} // namespace transver

#endif
