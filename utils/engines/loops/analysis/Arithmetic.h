//===- Arithmetic.h - Semantics of integer instructions ---------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// An integer is a term that is congruent to it modulo 2^width, and an `i1` is a
// condition. Results wrap around; undefined behavior is the caller's concern.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ENGINES_LOOPS_ANALYSIS_ARITHMETIC_H
#define TRANSVER_ENGINES_LOOPS_ANALYSIS_ARITHMETIC_H

#include "engines/loops/term/Term.h"
#include "llvm/IR/Instructions.h"

namespace transver::loops {

/// Returns the width of an integer type, or 0 for other types.
inline unsigned bitsOf(const llvm::Type *T) {
  return T->isIntegerTy() ? T->getIntegerBitWidth() : 0;
}

/// Compares two integers of \p Bits bits.
Ref compare(llvm::CmpInst::Predicate How, Ref A, Ref B, unsigned Bits);

/// Evaluates \p I on integers of at most 64 bits. A shift whose amount may be out
/// of range has an arbitrary result, unless \p IsShiftChecked.
Ref arithmetic(const llvm::BinaryOperator &I, Ref A, Ref B,
               bool IsShiftChecked);

/// Evaluates a truncation or an extension.
Ref convert(const llvm::CastInst &I, Ref A);

} // namespace transver::loops

#endif
