//===- SizeRelations.h - Members that hold the size of others ---*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
//      struct buffer { char *data; size_t length, capacity; };
//
// While such a struct is a node, the polyhedron relates `capacity` to the size
// of the block. A pattern has no symbols for individual objects. Instead it
// keeps, for each pair of an integer member and an array member, intervals for
// the difference between the integer and three extents of the array: its
// length, its initialized prefix, and its string length.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ENGINES_SHAPES_DOMAIN_SIZERELATIONS_H
#define TRANSVER_ENGINES_SHAPES_DOMAIN_SIZERELATIONS_H

#include "engines/shapes/domain/Path.h"

namespace transver::shape {

/// Computes Pattern::SizeRelations for the node Struct, whose members have the
/// patterns Parts.
std::vector<Interval> sizeRelationsOf(const State &S, NodeId Struct,
                                      llvm::ArrayRef<Pattern> Parts);
/// Adds to the path the constraints \p SizeRelations between the integer
/// members and the array lengths of the node \p Struct, which has just been
/// created from a pattern.
void assumeSizeRelations(Path &Exec, NodeId Struct,
                         llvm::ArrayRef<Interval> SizeRelations);
/// Joins the size relations of New into Old. Must be called before the parts of
/// Old are weakened. Returns true if Old changed.
bool joinSizeRelations(Pattern &Old, const Pattern &New);

} // namespace transver::shape

#endif
