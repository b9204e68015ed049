//===- Match.h - Matching C patterns against operations ---------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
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
  /// Only the address of E is computed; the object is not accessed. See
  /// Operation::IsPlaceOnly.
  bool IsPlaceOnly = false;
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

/// The run-time condition under which an indirect call matches a pattern that
/// names a function: the called pointer must equal one of Names.
struct CallGuard {
  llvm::SmallVector<llvm::StringRef, 1> Names; ///< See Alternative::Guards.
  /// True if the call also matches when the pointer equals any function whose
  /// effect is unknown; see isUnknown().
  bool MayBeUnknown = false;
  const clang::CallExpr *Call = nullptr;
};

/// Returns true if the expression pattern \p Pattern matches \p E, and stores
/// the captures in \p Bound. A pattern that names a callee also matches an
/// indirect call; \p Guard then receives the functions that the pointer must
/// equal at run time. A pattern can match at most one indirect call. If \p
/// OwnAllocation is not null, it is the only call that an allocator pattern
/// matches.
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

/// Returns true if the type of the function pointer that \p Call goes through
/// allows it to point to the function \p Name, which must be declared in the
/// unit. Parameter and return types need to agree only in kind and size,
/// because such a mismatched call works in practice although it is undefined.
bool mayHold(const clang::CallExpr *Call, llvm::StringRef Name,
             clang::ASTContext &Context);

/// Returns the type of capture number \p Capture as a WHERE clause tests it, or
/// a null type if the capture is unbound. For `$0`, this is the type in which
/// the operation is computed, which may differ from the expression's type for
/// `++`, `--` and compound assignments.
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
