//===- Annotations.h - The user's ranking functions and invariants -*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A comment before a loop may hold the ACSL clauses `loop variant EXPRESSION;` and
// `loop invariant CONDITION;`. As in ACSL, arithmetic does not overflow. An operand
// is a number, or an lvalue that is spelled as in the function. Clauses are only
// candidates, so a misread one cannot cause a wrong proof.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ENGINES_LOOPS_ANALYSIS_ANNOTATIONS_H
#define TRANSVER_ENGINES_LOOPS_ANALYSIS_ANNOTATIONS_H

#include "engines/loops/analysis/Slice.h"

namespace transver::loops {

struct Annotation {
  bool IsVariant;
  LoopNote Clause; ///< Its expression, and where that starts.
};

/// Returns the clauses in the comments that precede \p Loop.
std::vector<Annotation> readAnnotations(const LoopNote &Loop);

/// Returns the value of \p A at the header of the main loop. May extend \p S.
llvm::Expected<Ref> evaluateAnnotation(Slice &S, const Annotation &A);

} // namespace transver::loops

#endif
