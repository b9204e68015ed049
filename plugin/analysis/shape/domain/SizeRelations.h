//===- SizeRelations.h - Members that tell the size of others ---*- C++ -*-===//
//
//     struct text { char *characters; size_t length, room; };
//
// While such a record is a node, the polyhedron knows that `room` is the size of its block.
// A pattern has no symbols; so it keeps by how much each number of the record is off the
// length of each of its arrays, off what has values there, and off the end of its text.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_SHAPE_DOMAIN_SIZERELATIONS_H
#define TRANSVER_ANALYSIS_SHAPE_DOMAIN_SIZERELATIONS_H

#include "analysis/shape/domain/Path.h"

namespace transver::shape {

/// Pattern::Ties of the node Record, whose members are like Parts.
std::vector<Range> tiesOf(const State &S, NodeId Record,
                          llvm::ArrayRef<Pattern> Parts);
/// Makes Record, which was just made of a pattern with these Ties, keep them.
void assumeTies(Path &On, NodeId Record, llvm::ArrayRef<Range> Ties);
/// Makes the ties of Old, whose parts are as they were, say no more than those of New;
/// whether they change.
bool loosenTies(Pattern &Old, const Pattern &New);

} // namespace transver::shape

#endif
