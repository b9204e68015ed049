//===- Patterns.h - What several things have in common ----------*- C++ -*-===//

#ifndef TRANSVER_ANALYSIS_SHAPE_DOMAIN_PATTERNS_H
#define TRANSVER_ANALYSIS_SHAPE_DOMAIN_PATTERNS_H

#include "analysis/shape/domain/ShapeContext.h"

namespace transver::shape {

/// An object of type T that has no value, or is all zeros. Nothing if such objects are
/// not followed.
std::optional<Pattern> blank(const clang::Type *T, bool IsZero,
                             const Program &P);
/// The same for an array of a length that is still to be said.
std::optional<Pattern> blankArray(const clang::Type *Element, bool IsZero,
                                  const Program &P);

/// Adds to Key what tells patterns apart that are not joined without need. NumberOf
/// says the same of nodes.
void appendKind(const Pattern &Of,
                llvm::function_ref<unsigned(NodeId)> NumberOf,
                std::string &Key);
bool isSameKind(const Pattern &A, const Pattern &B);

/// What both are, which are of one state; nothing if it would be forgotten that one
/// owns a block.
std::optional<Pattern> either(const Pattern &A, const Pattern &B,
                              const Polyhedron &Known);

/// Makes Old, a pattern of the same kind in another state, say no more than New does,
/// but for their bounds: these are in both then, or in none. Ranges that grow do so up
/// to Stops, if there are any. Whether Old has changed.
bool weaken(Pattern &Old, Pattern &New, llvm::ArrayRef<Int> Stops);
/// The same for one range.
bool weaken(Range &Old, Range New, llvm::ArrayRef<Int> Stops);

} // namespace transver::shape

#endif
