//===- MemberPointers.h - Library calls that may leave a member -*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// An array member bounds a library call (product/ArrayMembers.h). An automaton checks
// that with ROOM, for the functions that it knows, and only if the argument itself
// names the member. This analysis over-approximates the other calls: those with an
// argument that no ROOM measures, and those that may get such a pointer through a
// variable, a parameter or memory. The same goes for a pointer that the program itself advances.
//
// For the latter it uses points-to sets, which do not tell the members of an object
// apart. Without them, every pointer that could lie in a member is suspect.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_DISCHARGE_MEMBERPOINTERS_H
#define TRANSVER_WEAVE_DISCHARGE_MEMBERPOINTERS_H

#include "product/Product.h"
#include "llvm/ADT/DenseSet.h"

namespace transver {

using MeasuredMembers = llvm::DenseSet<const clang::Expr *>;

/// Adds the members that ROOM measures at \p S to \p Measured.
void addMeasuredMembers(const Site &S, clang::ASTContext &Context,
                        MeasuredMembers &Measured);

/// Returns a pointer that may leave an array member unnoticed, or
/// null.
const clang::Expr *findUnboundedArgument(UnitCFAs &Unit,
                                         const MeasuredMembers &Measured);

} // namespace transver

#endif
