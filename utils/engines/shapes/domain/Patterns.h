//===- Patterns.h - Construction and join of patterns -----------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_ENGINES_SHAPES_DOMAIN_PATTERNS_H
#define TRANSVER_ENGINES_SHAPES_DOMAIN_PATTERNS_H

#include "engines/shapes/domain/ShapeContext.h"
#include <optional>

namespace transver::shape {

/// Returns the pattern of an uninitialized or zeroed object of type T, or
/// nothing if the type is unsupported.
std::optional<Pattern> blankPattern(const clang::Type *T, bool IsZero,
                                    const ShapeContext &Ctx);
/// Returns the pattern of an uninitialized or zeroed array of \p Element, or
/// std::nullopt if the element type is unsupported. The caller must set the
/// length.
std::optional<Pattern> blankArrayPattern(const clang::Type *Element,
                                         bool IsZero, const ShapeContext &Ctx);

/// Appends the *kind* of a pattern to Key: its structure without numeric
/// details. Patterns of different kinds are joined only if necessary. NumberOf
/// maps nodes to canonical numbers.
void appendKind(const Pattern &Of,
                llvm::function_ref<unsigned(NodeId)> NumberOf,
                std::string &Key);
bool isSameKind(const Pattern &A, const Pattern &B);

/// Returns a pattern that covers both \p A and \p B, which belong to the same
/// state. Returns std::nullopt if they are incompatible, or if the result would
/// lose track of a heap block that one of them owns.
std::optional<Pattern> joinPatterns(const Pattern &A, const Pattern &B,
                                    const Polyhedron &Known);

/// Weakens \p Old so that it also covers \p New, a pattern with the same
/// structure in another state. Intervals are widened if \p Thresholds is not
/// empty. The symbolic bounds (Pattern::Bound) are not joined; this function
/// only ensures that either both patterns have a bound or neither has, so that
/// the caller can join them. Returns true if \p Old changed.
bool weaken(Pattern &Old, Pattern &New, llvm::ArrayRef<Int> Thresholds);
/// Joins New into Old, with widening if Thresholds is not empty. Returns true
/// if Old changed.
bool weaken(Interval &Old, Interval New, llvm::ArrayRef<Int> Thresholds);

} // namespace transver::shape

#endif
