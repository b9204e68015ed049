//===- Patterns.h - Construction and join of patterns -----------*- C++ -*-===//

#ifndef TRANSVER_ANALYSIS_SHAPE_DOMAIN_PATTERNS_H
#define TRANSVER_ANALYSIS_SHAPE_DOMAIN_PATTERNS_H

#include "analysis/shape/domain/ShapeContext.h"
#include <optional>

namespace transver::shape {

/// Returns the pattern of an uninitialized or zeroed object of type T, or
/// nothing if the type is unsupported.
std::optional<Pattern> blankPattern(const clang::Type *T, bool IsZero,
                                    const ShapeContext &Ctx);
/// Like blankPattern(), for an array whose length the caller fills in.
std::optional<Pattern> blankArrayPattern(const clang::Type *Element,
                                         bool IsZero, const ShapeContext &Ctx);

/// Appends the *kind* of a pattern to Key: its structure without numeric
/// details. Patterns of different kinds are joined only if necessary. NumberOf
/// maps nodes to canonical numbers.
void appendKind(const Pattern &Of,
                llvm::function_ref<unsigned(NodeId)> NumberOf,
                std::string &Key);
bool isSameKind(const Pattern &A, const Pattern &B);

/// Joins two patterns of the same state. Returns nothing if they are
/// incompatible or the join would lose the ownership of a block.
std::optional<Pattern> joinPatterns(const Pattern &A, const Pattern &B,
                                    const Polyhedron &Known);

/// Weakens Old so that it also covers New, a pattern of the same kind in
/// another state. Symbolic bounds are left to the caller: afterwards either
/// both patterns have one or neither has. Intervals are widened if Thresholds
/// is not empty. Returns true if Old changed.
bool weaken(Pattern &Old, Pattern &New, llvm::ArrayRef<Int> Thresholds);
/// Joins New into Old, with widening if Thresholds is not empty. Returns true
/// if Old changed.
bool weaken(Interval &Old, Interval New, llvm::ArrayRef<Int> Thresholds);

} // namespace transver::shape

#endif
