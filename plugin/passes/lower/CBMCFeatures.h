//===- CBMCFeatures.h - Which workarounds a program needs -------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_PASSES_LOWER_CBMCFEATURES_H
#define TRANSVER_PASSES_LOWER_CBMCFEATURES_H

#include "clang/AST/ASTContext.h"

namespace transver {

/// What the code outside the library models may do that needs one of the costly
/// rewrites of CBMCWorkarounds.cpp.
struct CBMCFeatures {
  bool ReadsFloatBits = false; ///< The bits of a NaN may be read.
  bool ReadsLongDoubleBits = false;
  bool MovesBackward = false;  ///< A pointer may come before its object.
  bool HasContainerOf = false; ///< So may a pointer to a struct.
};

CBMCFeatures findCBMCFeatures(clang::ASTContext &Context);

} // namespace transver

#endif
