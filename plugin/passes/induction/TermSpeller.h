//===- TermSpeller.h - Spelling an expression at a loop head ----*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A term is needed in three forms (shared/sketch/Sketch.h): as code, for
// display, and with delimiters around its lvalues. It is spelled once, as a
// template with holes for the two delimiters and the quantified array index.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PASSES_INDUCTION_TERMSPELLER_H
#define TRANSVER_PASSES_INDUCTION_TERMSPELLER_H

#include "analysis/effects/LoopModSet.h"
#include "shared/code/Code.h"

namespace transver {

/// Prints program expressions as terms that can be evaluated at the head of one
/// loop or at the entry of one recursive function (a Region).
class TermSpeller {
public:
  TermSpeller(clang::ASTContext &Context, LoopModSet &Known, const Region &R)
      : Context(Context), Known(Known), R(R) {}

  /// Returns the code of \p E, with holes for the lvalue delimiters and the
  /// quantified array index. Returns empty code if \p E cannot be evaluated at
  /// the head of the loop or function. Lvalues get delimiter holes only if
  /// \p Marks is set.
  Code spell(const clang::Expr *E, bool Marks = true);
  /// Like spell(), for an lvalue and without delimiters.
  Code spellPlace(const clang::Expr *E);

  const Code TheIndex = c::hole(2);
  /// If not null, a variable that spell() replaces with TheIndex, the hole for
  /// the quantified array index.
  const clang::VarDecl *AsIndex = nullptr;
  // The following flags are set by spell() and cleared by the caller.
  /// True if the printed expression reads an object that the loop or recursive
  /// function modifies.
  bool SawChange = false;
  /// True if the printed expression contains `+ 2147483648LL`, which indicates
  /// an overflow check that the instrumentation inserted.
  bool SawLimit = false;

private:
  Code spellConstant(const clang::Expr *E) const;

  clang::ASTContext &Context;
  LoopModSet &Known;
  const Region &R;
};

/// Returns \p LValue between the two holes that asSource() fills with the
/// lvalue delimiters of Term::Source.
Code marked(const Code &LValue);
/// Both functions fill the holes in \p Spelled, a result of
/// TermSpeller::spell(). asSource() inserts the lvalue delimiters of
/// Term::Source. withIndex() omits the delimiters and inserts \p Index as the
/// quantified array index.
std::string asSource(const Code &Spelled);
std::string withIndex(const Code &Spelled, const Code &Index);

/// Like c::quote(), but returns empty code if any of \p Parts is empty.
Code whole(const char *Form, llvm::ArrayRef<Code> Parts);
/// Returns the canonical variable that \p S names, or null.
const clang::VarDecl *variableIn(const clang::Stmt *S);

} // namespace transver

#endif
