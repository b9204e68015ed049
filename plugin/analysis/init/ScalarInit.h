//===- ScalarInit.h - Initialization of scalar variables --------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A forward bit-vector analysis that computes, for each location of a function,
// the cells that may be uninitialized and those that may be initialized. Both
// sets are over-approximations. A cell is a local scalar variable or a scalar
// member of a local struct.
//
// A cell is uninitialized at the function's entry, which covers declarations
// that a jump bypasses, and after a declaration without an initializer. It
// counts as initialized once it is assigned or its address is taken.
//
// Unions, arrays, and variables that are used other than by a read, a write or
// `&` (for example by `asm` or `va_start`) have no cells; see UntrackedLocals.h.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_INIT_SCALARINIT_H
#define TRANSVER_ANALYSIS_INIT_SCALARINIT_H

#include "cfa/CFA.h"
#include "llvm/ADT/DenseMap.h"
#include "llvm/ADT/DenseSet.h"
#include "llvm/ADT/SetVector.h"
#include "llvm/ADT/SmallVector.h"

namespace transver {

class ScalarInit {
public:
  struct Cell {
    const clang::VarDecl *V;
    llvm::SmallVector<const clang::FieldDecl *, 2> Path;
  };

  ScalarInit(const CFA &C, clang::ASTContext &Context);

  const std::vector<Cell> &cells() const { return Cells; }
  /// cellOf() returns the index of the cell that an lvalue denotes, or None.
  static constexpr unsigned None = ~0u;
  unsigned cellOf(const clang::Expr *LValue) const;

  /// Return true if the variable or member with index \p Cell may be
  /// uninitialized, or may be initialized, just before the edge \p E.
  bool mayBeUninitialized(unsigned Cell, const Edge &E) const {
    return isSet(2 * E.From, Cell);
  }
  bool mayBeInitialized(unsigned Cell, const Edge &E) const {
    return isSet(2 * E.From + 1, Cell);
  }

  /// The cells that an edge initializes, and those that it makes uninitialized.
  struct Effect {
    llvm::SmallVector<unsigned, 2> Initializes, Clears;
  };
  Effect effectOf(const Edge &E) const;

private:
  void addCells(const clang::VarDecl *V);
  void addInitialized(const clang::Expr *LValue, Effect &Into) const;

  std::vector<Cell> Cells; ///< The cells of a variable are adjacent.
  /// Maps each tracked variable to the half-open range of its entries in Cells.
  llvm::DenseMap<const clang::VarDecl *, std::pair<unsigned, unsigned>> CellsOf;
  /// The variables that keep their value when their declaration is executed
  /// again: the address-taken variables of a function that contains a goto.
  llvm::SetVector<const clang::VarDecl *> KeepsValue;
  /// Two bit sets per location: the cells that may be uninitialized, then those
  /// that may be initialized. They share one array because they are many and
  /// small.
  std::vector<uint64_t> Sets;
  size_t Words = 0;                    ///< Words per set.
  static constexpr unsigned Bits = 64; ///< Bits per word.
  uint64_t *uninitializedAt(LocationId L) { return &Sets[2 * Words * L]; }
  bool isSet(size_t Set, unsigned Cell) const {
    return Sets[Set * Words + Cell / Bits] >> (Cell % Bits) & 1;
  }
  void propagate(const CFA &C);
};

} // namespace transver

#endif
