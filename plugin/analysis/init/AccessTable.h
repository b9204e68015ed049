//===- AccessTable.h - Reads and writes of each operation -------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// The first phase of the analysis in AggregateInit.h. A traversal of a
// function's AST records, for each operation, the leaves that it reads and
// writes. The second phase, in AggregateInit.cpp, propagates these effects over
// the control-flow automaton.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_INIT_ACCESSTABLE_H
#define TRANSVER_ANALYSIS_INIT_ACCESSTABLE_H

#include "analysis/effects/Uses.h"
#include "analysis/init/Leaves.h"
#include "analysis/init/Outcomes.h"
#include "cfa/CFA.h"
#include "support/Fits.h"
#include <optional>

namespace transver {

/// A function's summary: how it reads and initializes the objects that its
/// parameters point to.
struct InitSummary {
  struct Parameter {
    bool IsTracked = false;
    clang::QualType T; ///< The pointee type.
    unsigned Begin = 0, End = 0;
    /// Part of the pointee may be read before it is written.
    bool IsRead = false;
    /// The pointer may be stored, returned, or used to reach adjacent memory.
    bool Escapes = false;
  };
  std::vector<Parameter> Parameters;
  Outcomes Exits;
  /// A description, for messages, of a local variable that may be read
  /// uninitialized. Empty if there is none.
  std::string Uninitialized;
  /// The callee expressions of the function's malloc-like calls whose object is
  /// always written before it is read.
  std::vector<const clang::Expr *> Allocators;
  bool IsDone = false;
};

class InitSummaries {
public:
  /// \p Known, the result of the value analysis, may be null.
  InitSummaries(clang::ASTContext &Context, const KnownValues *Known)
      : Context(Context), Known(Known) {}
  /// Returns the summary of \p Body, computing it if necessary. Returns null
  /// for a recursive call or a very deep call chain.
  const InitSummary *get(const clang::FunctionDecl &Body);
  clang::ASTContext &Context;
  const KnownValues *const Known;
  /// If not null, the states of each analyzed function are printed here.
  llvm::raw_ostream *Dump = nullptr;

private:
  llvm::DenseMap<const clang::FunctionDecl *, std::unique_ptr<InitSummary>> All;
  unsigned Depth = 0;
};

/// Records which parts of variables each operation of a function reads and
/// writes. The key of an operation is its AST node, or the variable in the case
/// of a declaration.
class AccessTable {
public:
  /// Selects the variables of \p F to track and numbers their parts (see
  /// Leaves.h). Findings about \p F are written to \p Result.
  AccessTable(const clang::FunctionDecl &F, InitSummaries &All,
              InitSummary &Result);
  /// Fills the table. \p C is the function's automaton, built with load edges.
  void collect(const CFA &C);

  /// Report that \p V, or its pointee, may be read uninitialized.
  void report(const clang::VarDecl &V);
  void reportPointee(const clang::VarDecl &V);

  using Place = Leaves::Place;
  /// A part of a variable that an operation reads, and that must therefore be
  /// initialized before the operation.
  struct RequiredPlace {
    Place Access;
    const clang::Expr *Read; ///< The lvalue, if the access is a plain read.
  };
  const VariableUses Uses;
  Leaves Parts;
  llvm::DenseMap<const void *, std::vector<RequiredPlace>> Reads;
  llvm::DenseMap<const clang::Stmt *, std::vector<Place>> Writes;
  llvm::DenseMap<const clang::CallExpr *, Outcomes> Results;
  llvm::SetVector<const clang::VarDecl *> AddressTaken;
  /// Blocks maps each pointer variable that is assigned only the result of one
  /// malloc-like call to that call. Unproved is the set of those pointers whose
  /// allocation may be read uninitialized.
  llvm::DenseMap<const clang::VarDecl *, const clang::CallExpr *> Blocks;
  llvm::DenseSet<const clang::VarDecl *> Unproved;

private:
  void addRead(Place Access, const void *Node,
               const clang::Expr *Read = nullptr);
  void addEscape(Place Access, const void *Node) {
    Access.Escapes = true;
    addRead(Access, Node);
  }
  void visit(const clang::Stmt *S, const void *Node);
  void visitCall(const clang::CallExpr *Call, const void *Node);
  void visitTested(const clang::Expr *E, const void *Node);
  void visitPath(const clang::Expr *E, const void *Node);
  void applySummary(const clang::CallExpr *Call,
                    const clang::FunctionDecl &Body,
                    const std::vector<std::optional<Place>> &Passed);
  bool isStringAccess(const clang::CallExpr *Call, unsigned I,
                      const Place &To) const;
  void scan(const clang::CallExpr *Call,
            const std::vector<std::optional<Place>> &Passed);

  const clang::FunctionDecl &F;
  InitSummaries &All;
  clang::ASTContext &Context;
  InitSummary &Result;
  llvm::DenseSet<const void *> HasEdge;
  /// The loads that have been recorded.
  llvm::DenseSet<const clang::Stmt *> Seen;
  /// The last statements of GNU statement expressions, whose values are used.
  llvm::DenseSet<const clang::Stmt *> Kept;
  /// The expressions whose value is unused or only tested in a condition.
  llvm::DenseSet<const clang::Expr *> Discarded;
};

llvm::BitVector bitsOf(const Leaves::Place &Access, unsigned Size);

} // namespace transver

#endif
