//===- Terms.h - What can be said at the head of a loop ---------*- C++ -*-===//
//
// Claims are made of the variables that a loop changes and of what the program
// itself compares, there or elsewhere, as far as it is followed and has a name at
// the head. Which of them fall or hold is not thought about here: a term that is
// of no use costs time, and none can make a proof wrong.
//
// Of an array one element stands for all: `a[x] == 42` behind a loop gives the
// term `a[k]` for one k that is any number, and what is proved of it holds of each.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_INDUCTION_TERMS_H
#define TRANSVER_INDUCTION_TERMS_H

#include "induction/Havoc.h"
#include "sketch/Sketch.h"

namespace transver {

class Terms {
public:
  Terms(UnitCFAs &Unit, Changes &Known, const Speech &Says, const Names &Fresh);

  /// Adds to P what can be said at the head of R.
  void addAtHead(const Region &R, CutPoint &P) const;
  /// The same for the returns of the recursion R, whose entry is Entry. Its result
  /// is in the variable Result, if that is not empty.
  void addAtReturn(const Region &R, const std::string &Result, CutPoint &Entry,
                   CutPoint &P) const;

  std::vector<std::string> Constants; ///< of the user's functions, as digits
  bool ComparesElements = false;      ///< of arrays

private:
  class Finder;
  void read(const clang::Stmt *S, const clang::VarDecl *For, bool IsUsers);

  UnitCFAs &Unit;
  Changes &Known;
  const Speech &Says;
  const Names &Fresh;
  /// For each variable those that it is computed from; for null, all other reads.
  llvm::DenseMap<const clang::VarDecl *, std::vector<const clang::VarDecl *>>
      Sources;
  llvm::SetVector<const clang::VarDecl *> Deciding; ///< not only feeds itself
};

} // namespace transver

#endif
