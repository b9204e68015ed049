//===- Havoc.h - Abstracting untracked objects ------------------*- C++ -*-===//
//
// Rewrites the program's functions so that untracked objects
// (analysis/effects/LoopModSet.h) are neither read nor written and external
// functions are not called. Such reads and calls yield nondeterministic values
// instead; the side effects of their operands are preserved. The result
// over-approximates the behaviors of the program.
//
// The semantics of signed overflow is chosen when the sketch is filled
// (sketch/Fill.h). For safety properties it wraps around, as reachability
// verifiers assume.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_INDUCTION_HAVOC_H
#define TRANSVER_INDUCTION_HAVOC_H

#include "analysis/effects/LoopModSet.h"
#include "induction/Links.h"
#include "source/Edits.h"
#include "source/Ranges.h"
#include "weave/unit/Names.h"
#include <map>
#include <optional>

namespace transver {

/// Settings of the abstraction, and generators for its nondeterministic values,
/// assumptions and assertions.
struct SketchEmitter {
  bool ForSearch = false;      ///< Use CBMC's primitives instead of SV-COMP's.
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
  /// Search for a recurrent set; assert that no operation ends the execution.
  bool ForRecurrentSet = false;
  /// A single nondeterministic index stands for all array indices. An error is
  /// reported only if the most recently read element has that index. No error
  /// is missed, since the verifier considers every value of the index.
  bool HasIndex = false;
  /// The number of pointer members that are assumed to link nodes in the order
  /// of their allocation (induction/Links.h).
  unsigned Links = 0;

  /// The maximum offset of a pointer within its object, chosen well below the
  /// point where CBMC's offsets wrap around; and a larger bound that also
  /// covers a pointer advanced by a loop condition.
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
  /// Returns code that havocs \p LValue, which has type \p T.
  Code havoc(const Code &LValue, clang::QualType T,
             const clang::ASTContext &Context);
  /// Returns an expression that asserts \p Condition under the name \p Id.
  Code check(const Code &Condition, llvm::StringRef Id) const {
    return ForSearch ? c::call("__CPROVER_assert", {Condition, c::literal(Id)})
                     : c::check(c::parens(Condition), "reach_error()");
  }
  /// Returns the definitions for the top of the output.
  std::vector<std::string> prologue(const Names &Fresh,
                                    clang::ASTContext &Context) const;

private:
  /// The input types used, by name suffix.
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

  /// of() spells \p E with the edits inside it, and written() as in the source.
  Code of(const clang::Expr *E) { return c::tokens(RangeOf.of(E)); }
  Code written(const clang::Expr *E) { return Tokens.text(RangeOf.of(E)); }
  /// Returns code for \p LValue that can be evaluated several times without
  /// side effects, or empty code if there is none.
  Code simple(const clang::Expr *LValue);
  /// Returns true if the lvalue \p E is untracked, so that reading it yields a
  /// nondeterministic value.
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

/// Asserts that operations do not end the execution (Traps.cpp).
class TrapChecker {
public:
  TrapChecker(UnitCFAs &Unit, ExprEditor &Text)
      : Unit(Unit), Context(Unit.Context), Text(Text) {}
  void assertHarmless(const clang::Expr *E);

private:
  // Each returns a condition under which execution continues after the
  // operation, or empty code if it always does.
  Code harmless(const clang::Expr *E);
  Code harmlessAccess(const clang::Expr *LValue);
  Code harmlessCall(const clang::CallExpr &Call);

  UnitCFAs &Unit;
  clang::ASTContext &Context;
  ExprEditor &Text;
  /// Whether CBMC's validity test is reliable for tracked memory. Computed on
  /// first use.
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
  void operation(const clang::Expr *E);
  /// Returns a signed operation in type \p T that detects overflow with \p
  /// Builtin.
  Code checked(const char *Builtin, clang::QualType T, const Code &Left,
               const Code &Right);
  bool detectsOverflow() const {
    return Emitter.ForSearch && !Emitter.ForSafety;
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
  /// Returns \p E cast to void, or empty code if it has no side effects.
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
};

/// The ghost that counts the remaining input when the input is assumed finite.
constexpr const char *InputsLeft = "__transver_inputs";

} // namespace transver

#endif
