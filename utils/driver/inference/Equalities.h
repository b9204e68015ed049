//===- Equalities.h - Linear equations that all samples solve ---*- C++ -*-===//
//
// The affine hull of the samples (Karr, 1976), by elimination modulo a large prime:
// numbers do not grow there, and only small coefficients are of interest.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_INFERENCE_EQUALITIES_H
#define TRANSVER_DRIVER_INFERENCE_EQUALITIES_H

#include "sketch/Formula.h"

namespace transver {

/// For each of Columns from First on that is a sum of small multiples of those before
/// it in all Samples: that equation. (It is a guess, to be tried on them.)
std::vector<Formula> equalities(llvm::ArrayRef<Formula> Columns, size_t First,
                                llvm::ArrayRef<const Sample *> Samples);

} // namespace transver

#endif
