//===- Added.h - C templates for helper functions ---------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_PASSES_LINK_ADDED_H
#define TRANSVER_PASSES_LINK_ADDED_H

#include "shared/code/Fixed.h"
#include "support/ModelSource.h"

namespace transver {

/// Instantiates the section \p Part of added.c with \p Substitutions.
/// Every line of the result ends with a newline.
inline Code added(llvm::StringRef Part,
                  llvm::ArrayRef<c::Substitution> Substitutions = {}) {
  static constexpr c::Fixed Text{
#include "transver/added.inc"
  };
  return c::statements("$0\n", c::list(Text.lines(Part, Substitutions), "\n"));
}

} // namespace transver

#endif
