//===- TermSpeller.h - Spelling an expression at a loop head ----*- C++ -*-===//
//
// A term is needed in three forms (sketch/Sketch.h): as code, for display, and
// with delimiters around its lvalues. It is spelled once, as a template with
// holes for the two delimiters and the quantified array index.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_INDUCTION_TERMSPELLER_H
#define TRANSVER_INDUCTION_TERMSPELLER_H

#include "analysis/effects/LoopModSet.h"
#include "code/Code.h"

namespace transver {

/// Spells program expressions as terms at the head of one region.
class TermSpeller {
public:
  TermSpeller(clang::ASTContext &Context, LoopModSet &Known, const Region &R)
      : Context(Context), Known(Known), R(R) {}

  /// Returns \p E as a template, or empty code if it cannot be evaluated at the
  /// head of the region. \p Marks adds the delimiters around lvalues.
  Code spell(const clang::Expr *E, bool Marks = true);
  /// Like spell(), for an lvalue and without delimiters.
  Code spellPlace(const clang::Expr *E);

  const Code TheIndex = c::hole(2);
  /// This variable is spelled as TheIndex.
  const clang::VarDecl *AsIndex = nullptr;
  // The following flags are set by spell() and cleared by the caller.
  bool SawChange = false; ///< The term reads something the region modifies.
  /// The term is part of a woven overflow check (`+ 2147483648LL`).
  bool SawLimit = false;

private:
  Code spellConstant(const clang::Expr *E) const;

  clang::ASTContext &Context;
  LoopModSet &Known;
  const Region &R;
};

/// Returns \p LValue enclosed in the delimiter holes.
Code marked(const Code &LValue);
/// Instantiate a template: asSource() with the delimiters of Term::Source, and
/// withIndex() without delimiters and with \p Index as the array index.
std::string asSource(const Code &Spelled);
std::string withIndex(const Code &Spelled, const Code &Index);

/// Like c::quote(), but returns empty code if any of \p Parts is empty.
Code whole(const char *Form, llvm::ArrayRef<Code> Parts);
/// Returns the canonical variable that \p S names, or null.
const clang::VarDecl *variableIn(const clang::Stmt *S);

} // namespace transver

#endif
