//===- Equalities.h - Inferring linear equalities ---------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Computes the affine hull of the samples (Karr, 1976) by Gaussian elimination
// modulo a large prime. This keeps numbers bounded, and suffices because only
// small coefficients are of interest.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_INFERENCE_EQUALITIES_H
#define TRANSVER_DRIVER_INFERENCE_EQUALITIES_H

#include "shared/sketch/Formula.h"

namespace transver {

/// Returns an equation for each of \p Columns, from index \p First, that is a
/// linear combination of earlier columns with small coefficients in all \p
/// Samples. The caller must check the equations, since they were derived modulo
/// a prime.
std::vector<Formula> equalities(llvm::ArrayRef<Formula> Columns, size_t First,
                                llvm::ArrayRef<const Sample *> Samples);

} // namespace transver

#endif
