//===- LoopsOfEdges.h - The instances that meet an edge ---------*- C++ -*-===//

#ifndef TRANSVER_PRODUCT_LOOPSOFEDGES_H
#define TRANSVER_PRODUCT_LOOPSOFEDGES_H

#include "automaton/Automaton.h"
#include "cfa/CFA.h"
#include "llvm/ADT/DenseMap.h"

namespace transver {

/// The loops of C whose instances of A meet an edge: the loop whose head it
/// leaves or whose condition it decides and, if A looks further than that, all
/// that it is in.
class LoopsOfEdges {
public:
  LoopsOfEdges(clang::ASTContext &Context, const Automaton &A, const CFA &C);

  /// The heads of those of E, outer loops first.
  void of(const Edge &E, llvm::SmallVectorImpl<LocationId> &Into) const;

private:
  const CFA &C;
  llvm::DenseMap<const clang::Stmt *, LocationId> HeadOf;
  std::vector<std::pair<LocationId, llvm::BitVector>> Regions;
};

} // namespace transver

#endif
