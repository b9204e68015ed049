//===- Arithmetic.h - Semantics of integer instructions ---------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Symbolic execution and loop slices share these functions. Results wrap around;
// undefined behavior is the caller's concern.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ENGINES_PRECOND_EXEC_ARITHMETIC_H
#define TRANSVER_ENGINES_PRECOND_EXEC_ARITHMETIC_H

#include "engines/precond/memory/Object.h"
#include "llvm/IR/Instructions.h"
#include <optional>

namespace transver::precond {

/// Returns the width of an integer type, or 0 for other types.
inline unsigned bitsOf(const llvm::Type *T) {
  return T->isIntegerTy() ? T->getIntegerBitWidth() : 0;
}

inline bool isSignedDivision(const llvm::Instruction &I) {
  return I.getOpcode() == llvm::Instruction::SDiv ||
         I.getOpcode() == llvm::Instruction::SRem;
}

/// Compares two integers of \p Bits bits, or two pointers if that is 0.
Ref compare(llvm::CmpInst::Predicate How, const SymValue &A, const SymValue &B,
            unsigned Bits);

/// Evaluates \p I on integers of at most 64 bits. A shift whose amount may be out
/// of range has an arbitrary result, unless \p IsShiftChecked returns true.
SymValue arithmetic(const llvm::BinaryOperator &I, const SymValue &A,
                    const SymValue &B,
                    llvm::function_ref<bool()> IsShiftChecked);

/// Evaluates a cast. Returns std::nullopt for floating-point conversions.
std::optional<SymValue> convert(const llvm::CastInst &I, SymValue D,
                                unsigned PointerBits);

} // namespace transver::precond

#endif
