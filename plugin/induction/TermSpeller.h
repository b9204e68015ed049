//===- TermSpeller.h - An expression, at the head of a loop -----*- C++ -*-===//
//
// A term is needed in three forms (sketch/Sketch.h): for the sketch, for people, and
// with its variables marked. So it is spelled once, as a template whose holes are the
// two marks and the one index.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_INDUCTION_TERMSPELLER_H
#define TRANSVER_INDUCTION_TERMSPELLER_H

#include "code/Code.h"
#include "analysis/effects/LoopModSet.h"

namespace transver {

class TermSpeller {
public:
  TermSpeller(clang::ASTContext &Context, Changes &Known, const Region &R)
      : Context(Context), Known(Known), R(R) {}

  /// E as a template; nothing if it cannot be said at the head of R. Marks: with
  /// those around its lvalues.
  Code spell(const clang::Expr *E, bool Marks = true);
  /// The same of an lvalue, without marks.
  Code spellPlace(const clang::Expr *E);

  const Code TheIndex = c::hole(2);
  const clang::VarDecl *AsIndex = nullptr; ///< is spelled as that
  // In what was spelled since they were cleared:
  bool SawChange = false; ///< something that R changes
  bool SawLimit = false;  ///< `+ 2147483648LL`, of a woven check of overflows

private:
  Code spellConstant(const clang::Expr *E) const;

  clang::ASTContext &Context;
  Changes &Known;
  const Region &R;
};

/// LValue between the marks.
Code marked(const Code &LValue);
/// What was spelled, as Term::Source has it; and without marks, with Index.
std::string asSource(const Code &Spelled);
std::string withIndex(const Code &Spelled, const Code &Index);

/// A quotation; nothing if one of its parts is.
Code whole(const char *Form, llvm::ArrayRef<Code> Parts);
/// The variable that S is the name of, canonical; else null.
const clang::VarDecl *variableIn(const clang::Stmt *S);

} // namespace transver

#endif
