//===- Havoc.h - What is not followed has any value -------------*- C++ -*-===//
//
// Rewrites the functions of a program so that objects that are not followed
// (analysis/effects/LoopModSet.h) are neither read nor written, and functions without a body
// are not called: whoever asks gets any value. What has effects on the way
// there is still evaluated. The text then has all behaviours of the program,
// and more.
//
// What a signed operation does that overflows is left to whoever fills the sketch
// (sketch/Fill.h). Where an error is looked for it wraps around: a verifier of
// reachability takes it so.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_INDUCTION_HAVOC_H
#define TRANSVER_INDUCTION_HAVOC_H

#include "induction/Links.h"
#include "analysis/effects/LoopModSet.h"
#include "source/Edits.h"
#include "source/Ranges.h"
#include "weave/unit/Names.h"
#include <map>
#include <optional>

namespace transver {

/// The words in which a text of one round speaks to its reader.
struct Speech {
  bool ForSearch = false; ///< CBMC's own; else those of SV-COMP
  bool ForSafety = false; ///< a call of reach_error() is looked for
  bool ForEnd = false;    ///< something has to fall
  /// The text asks whether memory is valid, which the reader knows: so it has to
  /// see what is released.
  bool AsksValid = false;
  /// What pointers lead to is what it was before each loop, and is kept.
  bool KeepsMemory = false;
  /// There is only so much to read, and to wait for: who does so in each round ends.
  bool InputsEnd = false;
  bool Is32 = false;
  /// Pointers may be numbers that are no place in an object.
  bool PointersAreNumbers = false;
  /// A closed set is looked for: what may end a run is asserted not to.
  bool ForClosed = false;
  /// One index stands for all. An error counts only if it is that of the element which
  /// was read last: some choice of it is.
  bool HasIndex = false;
  unsigned Links = 0; ///< how many members have an order (induction/Links.h)

  /// How far into its object a pointer may lead, far from where CBMC's offsets wrap
  /// around; and how far one may that a condition has moved on from there.
  const char *farthest() const { return Is32 ? "0xeffff" : "0xffffffffff"; }
  const char *behindFarthest() const {
    return Is32 ? "0xfffff" : "0x1ffffffffff";
  }
  /// An expression that ends the path if Condition does not hold.
  Code assume(const Code &Condition) const {
    return ForSearch ? c::call("__CPROVER_assume", Condition)
                     : c::assume(Condition);
  }
  /// An expression of any value of a scalar type that needs no cast; else nothing.
  Code any(clang::QualType T, const clang::ASTContext &Context);
  /// Steps that give LValue, of type T, any value.
  Code setAny(const Code &LValue, clang::QualType T,
              const clang::ASTContext &Context);
  /// An expression that reports an error, of the name Id, if Condition fails.
  Code check(const Code &Condition, llvm::StringRef Id) const {
    return ForSearch ? c::call("__CPROVER_assert", {Condition, c::literal(Id)})
                     : c::check(c::parens(Condition), "reach_error()");
  }
  /// What the text has to begin with.
  std::vector<std::string> prologue(const Names &Fresh,
                                    clang::ASTContext &Context) const;

private:
  std::map<std::string, clang::QualType> Used; ///< types, by their suffix
  bool UsesPointers = false;
};

/// The expressions of the program, each by itself: what it is to a text of one round,
/// and what can stand for it.
class Expressions {
public:
  Expressions(clang::ASTContext &Context, const TokenBuffer &Tokens,
              Ranges &RangeOf, EditSet &Edits, Changes &Known, Speech &Says)
      : Context(Context), Tokens(Tokens), RangeOf(RangeOf), Edits(Edits),
        Known(Known), Says(Says) {}

  /// E with what is rewritten in it; and as the program has it.
  Code of(const clang::Expr *E) { return c::tokens(RangeOf.of(E)); }
  Code written(const clang::Expr *E) { return Tokens.text(RangeOf.of(E)); }
  /// The text of an lvalue that can be written twice; nothing if it cannot.
  Code simple(const clang::Expr *LValue);
  /// Whether the lvalue E is read as any value.
  bool isAny(const clang::Expr *E);
  /// An expression of any value, of the type of Like.
  Code anyLike(const clang::Expr *Like);
  /// Whether a call of F takes an input, or waits for something.
  bool takesInput(const clang::FunctionDecl &F) const;
  void replace(const clang::Expr *E, const Code &New);
  void problem(const std::string &What, clang::SourceLocation At);

  const clang::FunctionDecl *Current = nullptr; ///< what is rewritten
  /// Not empty: why the text cannot be written, and where.
  std::string Problem;
  clang::SourceLocation ProblemAt;

private:
  clang::ASTContext &Context;
  const TokenBuffer &Tokens;
  Ranges &RangeOf;
  EditSet &Edits;
  Changes &Known;
  Speech &Says;
};

/// Asserts that the run goes on behind an operation (Traps.cpp).
class Traps {
public:
  Traps(UnitCFAs &Unit, Expressions &Text)
      : Unit(Unit), Context(Unit.Context), Text(Text) {}
  void assertHarmless(const clang::Expr *E);

private:
  // Conditions under which it does; none if it always does.
  Code harmless(const clang::Expr *E);
  Code harmlessAccess(const clang::Expr *LValue);
  Code harmlessCall(const clang::CallExpr &Call);

  UnitCFAs &Unit;
  clang::ASTContext &Context;
  Expressions &Text;
  std::optional<bool> KnowsValid; ///< of followed memory, once that was asked
};

/// Walks what functions evaluate, and rewrites it.
class Values {
public:
  Values(Expressions &Text, UnitCFAs &Unit, Changes &Known, const Links &Order,
         Speech &Says)
      : Text(Text), Context(Unit.Context), Unit(Unit), Known(Known),
        Order(Order), Says(Says), Ends(Unit, Text) {}

  void rewriteBody(const clang::FunctionDecl &F);

  /// Functions without a body of which nothing is known, but that they return.
  std::vector<std::string> Trusted;

private:
  void rewrite(const clang::Stmt *S);
  void value(const clang::Expr *E);
  void operation(const clang::Expr *E);
  /// An expression for `Left Op Right` in the signed type T, whose overflow is seen.
  Code checked(const char *Builtin, clang::QualType T, const Code &Left,
               const Code &Right);
  bool seesOverflow() const { return Says.ForSearch && !Says.ForSafety; }
  void place(const clang::Expr *E);
  void assignment(const clang::BinaryOperator *B);
  void arithmetic(const clang::BinaryOperator *B);
  void step(const clang::UnaryOperator *U);
  void call(const clang::CallExpr *Call);
  void callThroughPointer(const clang::CallExpr *Call);
  void callOutside(const clang::CallExpr *Call, const clang::FunctionDecl &F);
  /// The parts of the lvalue or call E that have effects, each as `(void)(…)`.
  Code effectsOf(const clang::Expr *E);
  /// E in the same way; nothing if it has none.
  Code effect(const clang::Expr *E);
  /// Any value for the lvalue E, behind its effects.
  Code anyFor(const clang::Expr *E);
  /// A call that reads the member E, which has an order, or sets it To something;
  /// nothing if E has none.
  Code linkOf(const clang::Expr *E, const Code &To = {});

  Expressions &Text;
  clang::ASTContext &Context;
  UnitCFAs &Unit;
  Changes &Known;
  const Links &Order;
  Speech &Says;
  Traps Ends;
};

/// What is left to be read, in a text where that ends.
constexpr const char *InputsLeft = "__transver_inputs";

} // namespace transver

#endif
