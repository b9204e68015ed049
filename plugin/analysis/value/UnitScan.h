//===- UnitScan.h - Who calls whom, and writes what -------------*- C++ -*-===//
//
// One walk over a unit that notes what has to be known of it before anything is known
// of a variable: who calls a function by its name, and whether it is called otherwise;
// who writes a variable of file scope, and whether somebody has its address.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_VALUE_UNITSCAN_H
#define TRANSVER_ANALYSIS_VALUE_UNITSCAN_H

#include "analysis/effects/CallGraph.h"
#include "product/Access.h"
#include "support/Visitor.h"
#include "llvm/ADT/DenseMap.h"
#include "llvm/ADT/DenseSet.h"
#include "llvm/ADT/SetVector.h"
#include "llvm/ADT/SmallVector.h"
#include "llvm/ADT/StringSet.h"
#include <vector>

namespace transver {

/// What a unit does with getopt() and its variables.
struct GetoptUses {
  unsigned Calls = 0;
  const clang::BinaryOperator *Last = nullptr; ///< `letter = getopt(…)`
  /// To optarg, and to optind, but in getopt() itself.
  bool WritesOptarg = false, WritesOptind = false;

  /// That assignment if, in this unit, it alone says what is in optarg.
  const clang::BinaryOperator *
  only(const llvm::DenseSet<const clang::VarDecl *> &WrittenAgain) const;
};

/// Who calls whom by name, and which functions are called otherwise, too.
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
  /// By whom something is sorted.
  llvm::DenseSet<const clang::FunctionDecl *> Comparators;
  llvm::StringSet<> Aliased;
  std::vector<const clang::VarDecl *> Defined;
  llvm::DenseSet<const clang::VarDecl *> Written, WrittenAgain; ///< canonical
  /// Those that may be written otherwise, too.
  llvm::SetVector<const clang::VarDecl *> Addressed;
  /// By variables of file scope who writes them.
  llvm::DenseMap<const clang::VarDecl *,
                 llvm::SetVector<const clang::FunctionDecl *>>
      Writers;
  
  GetoptUses Getopt;
  /// How often each is named but to read an element of it, or to ask for its size.
  llvm::DenseMap<const clang::VarDecl *, int> Uses;
  bool HasAssembly = false;
  /// A function that is somewhere else, which may do all that other files can.
  bool CallsOutside = false;
  const clang::FunctionDecl *Caller = nullptr; ///< the one under way

  /// The functions whose call may write V.
  llvm::DenseSet<const clang::FunctionDecl *>
  mayWrite(const clang::VarDecl *V) const;

private:
  void write(const clang::VarDecl *V);

  const CallGraph &Graph;
  AddressCollector Addresses{Addressed};
};

/// Whether Call is another word for `&`.
bool isBuiltinAddressOf(const clang::CallExpr &Call);
/// `__real__ x`, which may be written.
bool isComplexPart(const clang::UnaryOperator &E);

} // namespace transver

#endif
