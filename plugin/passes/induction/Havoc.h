//===- Havoc.h - Abstracting untracked objects ------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Rewrites the program's functions so that untracked objects
// (analysis/effects/LoopModSet.h) are neither read nor written and external
// functions are not called. Such reads and calls yield nondeterministic values
// instead; the side effects of their operands are preserved. The result
// over-approximates the behaviors of the program.
//
// The semantics of signed overflow is chosen when the sketch is filled
// (shared/sketch/Fill.h). For safety properties it wraps around, as
// reachability verifiers assume.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PASSES_INDUCTION_HAVOC_H
#define TRANSVER_PASSES_INDUCTION_HAVOC_H

#include "analysis/effects/LoopModSet.h"
#include "passes/induction/Links.h"
#include "passes/induction/PointerBounds.h"
#include "support/source/Edits.h"
#include "support/source/Ranges.h"
#include "weave/unit/Names.h"
#include <map>
#include <optional>

namespace transver {

/// Settings of the abstraction, and generators for its nondeterministic values,
/// assumptions and assertions.
struct SketchEmitter {
  /// If true, the generated code uses CBMC's primitives instead of SV-COMP's
  /// functions.
  bool ForSearch = false;
  bool ForSafety = false;      ///< Check that reach_error() is unreachable.
  bool ForTermination = false; ///< Prove termination with ranking functions.
  /// The program uses the verifier's pointer validity test, so deallocations
  /// must be preserved.
  bool TestsValidity = false;
  /// No loop modifies memory through pointers, so such memory is tracked
  /// exactly.
  bool KeepsMemory = false;
  /// Assume that the input is finite, so a loop that consumes input in each
  /// iteration terminates.
  bool HasFiniteInput = false;
  bool Is32 = false;
  /// Pointers may hold integers that are not addresses of objects.
  bool PointersAreNumbers = false;
  /// If true, the goal is to prove non-termination with a recurrent set, so the
  /// generated code asserts that no operation ends the execution.
  bool ForRecurrentSet = false;
  /// A single nondeterministic index stands for all array indices. An error is
  /// reported only if the most recently read element has that index. No error
  /// is missed, since the verifier considers every value of the index.
  bool HasIndex = false;
  /// The number of pointer members that are assumed to link nodes in the order
  /// of their allocation (passes/induction/Links.h).
  unsigned Links = 0;

  /// maxOffset() returns the maximum assumed offset of a pointer within its
  /// object, which is well below the point where CBMC's offsets wrap around.
  /// maxAdvancedOffset() returns a larger bound that still holds after a loop
  /// condition has advanced the pointer.
  const char *maxOffset() const { return Is32 ? "0xeffff" : "0xffffffffff"; }
  const char *maxAdvancedOffset() const {
    return Is32 ? "0xfffff" : "0x1ffffffffff";
  }
  /// Returns an expression that assumes \p Condition.
  Code assume(const Code &Condition) const {
    return ForSearch ? c::call("__CPROVER_assume", Condition)
                     : c::assume(Condition);
  }
  /// Returns a nondeterministic value of the scalar type \p T, or empty code if
  /// there is no input function for that type.
  Code any(clang::QualType T, const clang::ASTContext &Context);
  /// Returns code that havocs \p LValue, which has type \p T. At the head of a
  /// region, \p Bounds tells which pointers stay near their objects.
  Code havoc(const Code &LValue, clang::QualType T,
             const clang::ASTContext &Context,
             const PointerBounds *Bounds = nullptr);
  /// Returns an expression that asserts \p Condition under the name \p Id.
  Code check(const Code &Condition, llvm::StringRef Id) const {
    return ForSearch ? c::call("__CPROVER_assert", {Condition, c::literal(Id)})
                     : c::check(c::parens(Condition), "reach_error()");
  }
  /// Returns the declarations and helper functions that must precede the
  /// abstracted program.
  std::vector<std::string> prologue(const Names &Fresh,
                                    clang::ASTContext &Context) const;

private:
  /// The types for which nondeterministic values were generated, keyed by the
  /// suffix of their `__VERIFIER_nondet_*` function.
  std::map<std::string, clang::QualType> Used;
  bool UsesPointers = false;
};

/// Classifies, spells and replaces individual expressions of the program.
class ExprEditor {
public:
  ExprEditor(clang::ASTContext &Context, const TokenBuffer &Tokens,
             Ranges &RangeOf, EditSet &Edits, LoopModSet &Known,
             SketchEmitter &Emitter)
      : Context(Context), Tokens(Tokens), RangeOf(RangeOf), Edits(Edits),
        Known(Known), Emitter(Emitter) {}

  /// Both return the source code of \p E: of() includes the edits made inside
  /// \p E, and written() returns the original text.
  Code of(const clang::Expr *E) { return c::tokens(RangeOf.of(E)); }
  Code written(const clang::Expr *E) { return Tokens.text(RangeOf.of(E)); }
  /// Returns code for \p LValue that can be evaluated several times without
  /// side effects, or empty code if there is none.
  Code simple(const clang::Expr *LValue);
  /// Returns true if the abstraction does not track the value of the lvalue
  /// \p E, so that reading \p E yields a nondeterministic value.
  bool isAny(const clang::Expr *E);
  /// Returns a nondeterministic value of the type of \p Like.
  Code nondetLike(const clang::Expr *Like);
  /// Returns true if a call of \p F consumes input or waits for an event.
  bool takesInput(const clang::FunctionDecl &F) const;
  void replace(const clang::Expr *E, const Code &New);
  void problem(const std::string &Description, clang::SourceLocation At);

  /// The function being rewritten.
  const clang::FunctionDecl *Current = nullptr;
  /// The first unsupported construct and its location. Empty if there is none.
  std::string Problem;
  clang::SourceLocation ProblemAt;

private:
  clang::ASTContext &Context;
  const TokenBuffer &Tokens;
  Ranges &RangeOf;
  EditSet &Edits;
  LoopModSet &Known;
  SketchEmitter &Emitter;
};

/// For proofs of non-termination, inserts assertions that an operation neither
/// traps nor exits the program (Traps.cpp).
class TrapChecker {
public:
  TrapChecker(UnitCFAs &Unit, ExprEditor &Text)
      : Unit(Unit), Context(Unit.Context), Text(Text) {}
  void assertHarmless(const clang::Expr *E);

private:
  // Each of these functions returns a C condition under which execution
  // continues after the given operation, or empty code if execution always
  // continues.
  Code harmless(const clang::Expr *E);
  Code harmlessAccess(const clang::Expr *LValue);
  Code harmlessCall(const clang::CallExpr &Call);

  UnitCFAs &Unit;
  clang::ASTContext &Context;
  ExprEditor &Text;
  /// Whether CBMC's pointer validity test (`__CPROVER_rw_ok`) is reliable for
  /// this program, which requires that it never frees memory or writes to a
  /// literal. Computed on first use.
  std::optional<bool> CanTestValidity;
};

/// Traverses function bodies and replaces accesses to untracked objects.
class HavocRewriter {
public:
  HavocRewriter(ExprEditor &Text, UnitCFAs &Unit, LoopModSet &Known,
                const Links &Order, SketchEmitter &Emitter)
      : Text(Text), Context(Unit.Context), Unit(Unit), Known(Known),
        Order(Order), Emitter(Emitter), Ends(Unit, Text) {}

  void rewriteBody(const clang::FunctionDecl &F);

  /// The unknown external functions that are assumed to return.
  std::vector<std::string> Trusted;

private:
  void rewrite(const clang::Stmt *S);
  void value(const clang::Expr *E);
  void arguments(const clang::CallExpr *Call);
  void operation(const clang::Expr *E);
  /// Returns code that applies the overflow builtin \p Builtin to \p Left and
  /// \p Right in the signed type \p T. The code handles an overflow according
  /// to the semantics chosen when the sketch is filled (shared/sketch/Fill.h).
  Code checked(const char *Builtin, clang::QualType T, const Code &Left,
               const Code &Right);
  bool detectsOverflow() const {
    return Emitter.ForSearch && (!Emitter.ForSafety || Emitter.ForTermination);
  }
  void place(const clang::Expr *E);
  void assignment(const clang::BinaryOperator *B);
  void arithmetic(const clang::BinaryOperator *B);
  void step(const clang::UnaryOperator *U);
  void call(const clang::CallExpr *Call);
  void rewriteIndirectCall(const clang::CallExpr *Call);
  void rewriteExternalCall(const clang::CallExpr *Call,
                           const clang::FunctionDecl &F);
  /// Returns the subexpressions of the lvalue \p E that have side effects, each
  /// cast to void.
  Code effectsOf(const clang::Expr *E);
  /// Returns code that evaluates \p E only for its side effects, by casting it
  /// to void. Returns empty code if \p E has no side effects.
  Code effect(const clang::Expr *E);
  /// Returns code that evaluates the side effects of the lvalue \p E and yields
  /// a nondeterministic value.
  Code nondetFor(const clang::Expr *E);
  /// If \p E is a pointer member that links nodes in allocation order
  /// (Links.h), returns a call that reads it or, if \p To is given, writes it.
  /// Otherwise returns empty code.
  Code linkOf(const clang::Expr *E, const Code &To = {});

  ExprEditor &Text;
  clang::ASTContext &Context;
  UnitCFAs &Unit;
  LoopModSet &Known;
  const Links &Order;
  SketchEmitter &Emitter;
  TrapChecker Ends;
  std::optional<bool> ConvertsFunctions; ///< Computed on first use.
};

/// The ghost that counts the remaining input when the input is assumed finite.
constexpr const char *InputsLeft = "__transver_inputs";

} // namespace transver

#endif
