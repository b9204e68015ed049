//===- Match.h - Matching C patterns against operations ---------*- C++ -*-===//
//
// Implements match(rho, op) and vars(rho, op) of the TransVer paper: whether a
// pattern matches the operation of an edge, and which operands its captures
// bind. Patterns match the typed AST, not the spelling; parentheses and
// implicit conversions are ignored.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PRODUCT_MATCH_H
#define TRANSVER_PRODUCT_MATCH_H

#include "automaton/Automaton.h"
#include "cfa/CFA.h"
#include "clang/AST/ASTContext.h"
#include "llvm/ADT/STLFunctionalExtras.h"
#include "llvm/ADT/SmallVector.h"

namespace transver {

/// The value of a capture `$n`: an expression, or a variable being declared.
struct Binding {
  const clang::Expr *E = nullptr;
  const clang::VarDecl *Variable = nullptr;
  bool IsPlaceOnly = false;  ///< See Operation::IsPlaceOnly.
  bool IsConversion = false; ///< E is the conversion, not its operand.
  bool IsDiscarded = false;  ///< The loaded value is unused.
};

/// The captures of one match, by number; `$0` is the whole matched expression.
using Bindings = llvm::SmallVector<Binding, 3>;

/// True if Callee, the callee of a call pattern, matches the function Name.
bool namesFunction(const CExpr &Callee, llvm::StringRef Name);

/// True if Callee matches F, the callee of a direct call.
bool namesFunction(const CExpr &Callee, const clang::FunctionDecl &F);

/// True if Callee names a class of functions, such as ALLOCATOR.
bool namesClass(const CExpr &Callee);

/// True if F has no body and its effect is unknown. The callee `UNKNOWN`
/// matches these functions.
bool isUnknown(const clang::FunctionDecl &F);

/// An indirect call that matches only if the pointer equals one of Names.
struct CallGuard {
  llvm::SmallVector<llvm::StringRef, 1> Names; ///< See Alternative::Guards.
  /// The pointer may also equal any unknown function.
  bool MayBeUnknown = false;
  const clang::CallExpr *Call = nullptr;
};

/// Matches an expression pattern against E and sets Bound. A named callee in
/// the pattern also matches an indirect call; Guard then lists the functions
/// that the pointer must equal at run time. A pattern can match at most one
/// indirect call. If OwnAllocation is set, an allocator pattern matches only
/// that call.
bool matchExpr(const CExpr &Pattern, const clang::Expr *E,
               clang::ASTContext &Context, Bindings &Bound, CallGuard *Guard,
               const clang::CallExpr *OwnAllocation = nullptr);

/// Matches a pattern against the operation of an edge: an expression, a
/// declaration (which also counts as an assignment), or a return.
bool matchPattern(const CPattern &P, const Operation &Op,
                  clang::ASTContext &Context, Bindings &Bound, CallGuard *Guard,
                  const clang::CallExpr *OwnAllocation = nullptr);

/// True if A and B are equal except for white space and a final `;`.
bool equalIgnoringSpace(llvm::StringRef A, llvm::StringRef B);

/// Matches a subpattern against E, extending the existing captures in Bound.
bool matchBound(const CExpr &Pattern, const clang::Expr *E,
                clang::ASTContext &Context, Bindings &Bound);

/// Matches a subpattern against the variable being declared.
bool bindVariable(const CExpr &P, const clang::VarDecl *V, Bindings &Bound);

/// True if the callee pointer of Call may hold the function Name, judging by
/// their types. The function must be declared in the unit. Types need to agree
/// only in kind and size: such a call is undefined, but works in practice.
bool mayHold(const clang::CallExpr *Call, llvm::StringRef Name,
             clang::ASTContext &Context);

/// Returns the type to which a test of `$n` applies, or a null type. For `$0`,
/// this is the type in which the operation is computed, which differs from the
/// expression's type for ++, -- and compound assignments.
clang::QualType typeOfCapture(unsigned Capture, const Bindings &Bound,
                              clang::ASTContext &Context);

/// `CONVERSION(...)` matches an implicit conversion, `CAST(...)` an explicit
/// one.
enum class ConversionPattern { None, Implicit, Written };
ConversionPattern conversionPattern(const CExpr &Pattern);

/// Returns the edges and structural information that CFAs must have for A to be
/// matched against them.
CFADetail detailFor(const Automaton &A);

class UnitCFAs;
/// Evaluates a WHERE clause on the captures Bound.
bool testTypes(const TypeTest &Test, const Bindings &Bound, UnitCFAs &Unit);

/// Strips parentheses, implicit conversions and `__extension__`, which patterns
/// ignore.
const clang::Expr *stripForMatching(const clang::Expr *E);

} // namespace transver

#endif
