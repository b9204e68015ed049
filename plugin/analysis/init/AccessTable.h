//===- AccessTable.h - What the operations of a function read and write -*- C++ -*-===//
//
// The first half of the analysis behind FirstReads.h, for one function: a walk over the
// syntax notes for each operation what has to have a value then, and what it writes.
// FirstReads.cpp goes along the control-flow automaton with these notes.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_INIT_ACCESSTABLE_H
#define TRANSVER_ANALYSIS_INIT_ACCESSTABLE_H

#include "analysis/effects/Uses.h"
#include "analysis/init/Leaves.h"
#include "analysis/init/Outcomes.h"
#include "cfa/CFA.h"
#include "support/Fits.h"

namespace transver {

/// What a call does to the memory behind the parameters of a function.
struct InitSummary {
  struct Parameter {
    bool IsTracked = false;
    clang::QualType T; ///< of what it leads to
    unsigned Begin = 0, End = 0;
    bool IsRead = false; ///< some of it, before it is written
    /// The address is remembered, returned, or leads to what is beside it.
    bool Escapes = false;
  };
  std::vector<Parameter> Parameters;
  Outcomes Exits;
  std::string Uninitialized; ///< a variable of the function itself
  /// The names of who allocates, in calls whose memory is written before it is read.
  std::vector<const clang::Expr *> Allocators;
  bool IsDone = false;
};

class InitSummaries {
public:
  /// Known may be null.
  InitSummaries(clang::ASTContext &Context, const KnownValues *Known)
      : Context(Context), Known(Known) {}
  /// Null if it is under way: the function calls itself.
  const InitSummary *get(const clang::FunctionDecl &Body);
  clang::ASTContext &Context;
  const KnownValues *const Known;
  /// If not null, the states of each analyzed function are printed here.
  llvm::raw_ostream *Dump = nullptr;

private:
  llvm::DenseMap<const clang::FunctionDecl *, std::unique_ptr<InitSummary>> All;
  unsigned Depth = 0;
};

/// Of one function. An operation is named by its node, a declaration by its variable.
class AccessTable {
public:
  /// Finds the variables that are followed.
  AccessTable(const clang::FunctionDecl &F, InitSummaries &All,
              InitSummary &Result);
  /// Takes the notes; C is F's automaton, with loads.
  void collect(const CFA &C);

  /// V, or what it leads to, may be read before it is written.
  void report(const clang::VarDecl &V);
  void reportPointee(const clang::VarDecl &V);

  using Place = Leaves::Place;
  /// A part has to have a value when an operation happens.
  struct RequiredPlace {
    Place What;
    const clang::Expr *Read; ///< the lvalue, if that is all that is done
  };
  const VariableUses Uses;
  Leaves Parts;
  llvm::DenseMap<const void *, std::vector<RequiredPlace>> Reads;
  llvm::DenseMap<const clang::Stmt *, std::vector<Place>> Writes;
  llvm::DenseMap<const clang::CallExpr *, Outcomes> Results;
  llvm::DenseSet<const clang::VarDecl *>
      AddressTaken; ///< their address is taken
  /// Variables that lead to a block of their own, and those of which it may be read
  /// too soon.
  llvm::DenseMap<const clang::VarDecl *, const clang::CallExpr *> Blocks;
  llvm::DenseSet<const clang::VarDecl *> Unproved;

private:
  void addRead(Place What, const void *Node, const clang::Expr *Read = nullptr);
  void addEscape(Place What, const void *Node) {
    What.Escapes = true;
    addRead(What, Node);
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
  llvm::DenseSet<const clang::Stmt *> Seen; ///< what reads a variable
  llvm::DenseSet<const clang::Stmt *> Kept; ///< values of statement expressions
  llvm::DenseSet<const clang::Expr *> Discarded; ///< nobody keeps their values
};

llvm::BitVector bitsOf(const Leaves::Place &What, unsigned Size);

} // namespace transver

#endif
