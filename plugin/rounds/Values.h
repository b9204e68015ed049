//===- Values.h - What is not followed has any value ------------*- C++ -*-===//
//
// Rewrites the functions of a program so that objects that are not followed
// (shadow/Changes.h) are neither read nor written, and functions without a body
// are not called: whoever asks gets any value. What has effects on the way
// there is still evaluated. The text then has all behaviours of the program,
// and more.
//
// What a signed operation does that overflows is left to whoever fills the sketch
// (sketch/Fill.h). Where an error is looked for it wraps around: a verifier of
// reachability takes it so.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ROUNDS_VALUES_H
#define TRANSVER_ROUNDS_VALUES_H

#include "rounds/Links.h"
#include "shadow/Changes.h"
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
  unsigned Links = 0; ///< how many members have an order (rounds/Links.h)

  /// How far into its object a pointer may lead, far from where CBMC's offsets wrap
  /// around; and how far one may that a condition has moved on from there.
  const char *farthest() const { return Is32 ? "0xeffff" : "0xffffffffff"; }
  const char *behindFarthest() const {
    return Is32 ? "0xfffff" : "0x1ffffffffff";
  }
  /// An expression that ends the path if Condition does not hold.
  std::string assume(const std::string &Condition) const {
    return (ForSearch ? "__CPROVER_assume(" : "__VERIFIER_assume(") +
           Condition + ")";
  }
  /// An expression of any value of a scalar type that needs no cast.
  std::string any(clang::QualType T, const clang::ASTContext &Context);
  /// A statement that gives the lvalue Text, of type T, any value.
  std::string setAny(const std::string &Text, clang::QualType T,
                     const clang::ASTContext &Context);
  /// An expression that reports an error, of the name Id, if Condition fails.
  std::string check(const std::string &Condition, const std::string &Id) const {
    return ForSearch ? "__CPROVER_assert(" + Condition + ", \"" + Id + "\")"
                     : "((" + Condition + ") ? (void)0 : reach_error())";
  }
  /// What the text has to begin with.
  std::vector<std::string> prologue(const Names &Fresh,
                                    clang::ASTContext &Context) const;

private:
  std::map<std::string, clang::QualType> Used; ///< types, by their suffix
  bool UsesPointers = false;
};

class Values {
public:
  Values(clang::ASTContext &Context, const TokenBuffer &Tokens, Ranges &RangeOf,
         EditSet &Edits, UnitCFAs &Unit, Changes &Known, const Links &Order,
         Speech &Says)
      : Context(Context), Tokens(Tokens), RangeOf(RangeOf), Edits(Edits),
        Unit(Unit), Known(Known), Order(Order), Says(Says) {}

  /// Rewrites what the body of F evaluates.
  void rewriteBody(const clang::FunctionDecl &F);

  /// Not empty: why the text cannot be written, and where.
  std::string Problem;
  clang::SourceLocation ProblemAt;
  /// Functions without a body of which nothing is known, but that they return.
  std::vector<std::string> Trusted;

private:
  void rewrite(const clang::Stmt *S);
  /// Whether a call of F takes an input, or waits for something.
  bool takesInput(const clang::FunctionDecl &F) const;
  /// Whether the lvalue E is read as any value.
  bool isAny(const clang::Expr *E);
  void value(const clang::Expr *E);
  void operation(const clang::Expr *E);
  /// An expression for `Left Op Right` in the signed type T, whose overflow is seen.
  Pieces checked(const char *Builtin, clang::QualType T, Piece Left,
                 Piece Right);
  bool seesOverflow() const { return Says.ForSearch && !Says.ForSafety; }
  // Traps.cpp: conditions under which the run goes on behind E; none if it always does.
  void assertHarmless(const clang::Expr *E);
  Pieces harmless(const clang::Expr *E);
  Pieces harmlessAccess(const clang::Expr *LValue);
  Pieces harmlessCall(const clang::CallExpr &Call);
  void place(const clang::Expr *E);
  void assignment(const clang::BinaryOperator *B);
  void arithmetic(const clang::BinaryOperator *B);
  void step(const clang::UnaryOperator *U);
  void call(const clang::CallExpr *Call);
  void callThroughPointer(const clang::CallExpr *Call);
  void callOutside(const clang::CallExpr *Call, const clang::FunctionDecl &F);
  /// The parts of the lvalue or call E that have effects, each as `(void)(…),
  /// `.
  Pieces effectsOf(const clang::Expr *E);
  void addEffect(const clang::Expr *E, Pieces &Into);
  std::string anyText(const clang::Expr *Like);
  void replaceByAny(const clang::Expr *E);
  /// `get3(p`: the beginning of a call that reads or writes the member E, which
  /// has an order; empty if E has none.
  Pieces linkOf(const clang::Expr *E, const char *Stem);
  void replace(const clang::Expr *E, Pieces New);
  void problem(const std::string &What, clang::SourceLocation At);
  /// The text of an lvalue that can be written twice; empty if it cannot.
  std::string simple(const clang::Expr *LValue);

  clang::ASTContext &Context;
  const TokenBuffer &Tokens;
  Ranges &RangeOf;
  EditSet &Edits;
  UnitCFAs &Unit;
  Changes &Known;
  const Links &Order;
  Speech &Says;
  std::optional<bool> KnowsValid; ///< of followed memory, once that was asked
  const clang::FunctionDecl *Current = nullptr; ///< what is rewritten
  bool IsInWorld = false; ///< what is rewritten is no code of the user's
};

/// What is left to be read, in a text where that ends.
constexpr const char *InputsLeft = "__transver_inputs";

} // namespace transver

#endif
