//===- UnitScan.h - Facts about globals and functions -----------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// One syntactic pass that precedes the interval analysis. It determines which
// functions have only known callers, so that argument ranges can be passed to
// them, and which globals are written only by name, so that their values can be
// tracked. All sets over-approximate and hold canonical declarations.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_VALUE_UNITSCAN_H
#define TRANSVER_ANALYSIS_VALUE_UNITSCAN_H

#include "analysis/effects/CallGraph.h"
#include "product/Access.h"
#include "support/ast/LValue.h"
#include "support/ast/Visitor.h"
#include "llvm/ADT/DenseMap.h"
#include "llvm/ADT/DenseSet.h"
#include "llvm/ADT/SetVector.h"
#include "llvm/ADT/SmallVector.h"
#include "llvm/ADT/StringSet.h"
#include <vector>

namespace transver {

/// How a unit uses getopt and its variables.
struct GetoptUses {
  unsigned Calls = 0;
  const clang::BinaryOperator *Last = nullptr; ///< The last `c = getopt(...)`.
  /// Code outside the library models assigns to optarg or to optind.
  bool WritesOptarg = false, WritesOptind = false;

  /// Returns the assignment `c = getopt(...)` if it contains the unit's only
  /// call of getopt(), and nothing else writes `c` or `optarg`. Otherwise
  /// returns null. \p WrittenAgain holds the variables with several writes.
  const clang::BinaryOperator *
  only(const llvm::DenseSet<const clang::VarDecl *> &WrittenAgain) const;
};

/// Scans the unit on construction.
class UnitScan : public Visitor {
public:
  explicit UnitScan(UnitCFAs &Unit);

  bool TraverseFunctionDecl(clang::FunctionDecl *F) override;
  bool VisitFunctionDecl(clang::FunctionDecl *F) override;
  bool VisitCallExpr(clang::CallExpr *E) override;
  bool VisitVarDecl(clang::VarDecl *V) override;
  bool VisitBinaryOperator(clang::BinaryOperator *E) override;
  bool VisitUnaryOperator(clang::UnaryOperator *E) override;
  bool VisitStmt(clang::Stmt *S) override;
  bool VisitAsmStmt(clang::AsmStmt *) override;
  bool VisitImplicitCastExpr(clang::ImplicitCastExpr *E) override;
  bool
  VisitUnaryExprOrTypeTraitExpr(clang::UnaryExprOrTypeTraitExpr *E) override;
  bool VisitDeclRefExpr(clang::DeclRefExpr *E) override;
  std::vector<const clang::FunctionDecl *> Definitions;
  /// The definitions that call each function without going through a pointer
  /// or through external code.
  llvm::DenseMap<const clang::FunctionDecl *,
                 llvm::SmallVector<const clang::FunctionDecl *, 4>>
      DirectCallers;
  llvm::DenseSet<const clang::Expr *> Named;
  llvm::DenseSet<const clang::FunctionDecl *> EscapedFunctions;
  /// Functions passed as comparators to library functions such as `qsort`.
  llvm::DenseSet<const clang::FunctionDecl *> Comparators;
  /// Functions that are named as an argument of a library function.
  llvm::DenseSet<const clang::FunctionDecl *> LibraryCallbacks;
  /// The library may also receive the addresses of other functions, or a function may be called through another type.
  bool HasUnknownCallbacks = false;
  llvm::StringSet<> Aliased;
  std::vector<const clang::VarDecl *> Defined;
  /// Written holds the variables that are written or have their address taken
  /// in at least one place, and WrittenAgain those with at least two such
  /// places.
  llvm::DenseSet<const clang::VarDecl *> Written, WrittenAgain;
  /// Variables that may be written other than by an assignment to their name.
  llvm::SetVector<const clang::VarDecl *> Addressed;
  /// For each global, the functions that write it by name or take its address.
  llvm::DenseMap<const clang::VarDecl *,
                 llvm::SetVector<const clang::FunctionDecl *>>
      Writers;

  GetoptUses Getopt;
  /// For each variable, the number of references other than element loads and
  /// `sizeof`.
  llvm::DenseMap<const clang::VarDecl *, int> Uses;
  bool HasAssembly = false;
  /// The unit calls an unknown function, which may access all visible symbols.
  bool CallsOutside = false;
  const clang::FunctionDecl *Caller = nullptr; ///< The function being scanned.

  /// Returns the functions, with or without a body, whose call may write the
  /// global \p V, directly or through callees.
  llvm::DenseSet<const clang::FunctionDecl *>
  mayWrite(const clang::VarDecl *V) const;

private:
  void write(const clang::VarDecl *V);
  void passToLibrary(const clang::Expr &Argument);
  bool isInModel() const;

  const CallGraph &Graph;
  AddressCollector Addresses{Addressed};
};

/// True for `__real__ x` and `__imag__ x`, which can be assigned.
bool isComplexPart(const clang::UnaryOperator &E);

} // namespace transver

#endif
