//===- FunctionInfo.h - What is known of a function before it runs -*- C++ -*-===//
//
// Its control-flow automaton, and for each location which variables are still needed
// and in scope: the fewer pointers a state has, the fewer shapes there are.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_SHAPE_DOMAIN_FUNCTIONINFO_H
#define TRANSVER_ANALYSIS_SHAPE_DOMAIN_FUNCTIONINFO_H

#include "cfa/CFA.h"
#include "clang/AST/ParentMap.h"
#include "llvm/ADT/DenseSet.h"
#include <optional>

namespace transver::shape {

/// Who computes the values of a function's expressions, and who needs them.
class ValueUses {
public:
  explicit ValueUses(const CFA &C);

  /// Whether an edge computes E; else who uses it does.
  bool hasEdge(const clang::Stmt *E) const { return Computed.count(E); }
  bool isUsed(const clang::Expr *E) const;
  /// Whether the value of some expression depends on how the condition E came out.
  bool decidesValue(const clang::Expr *E) const;

  const clang::ParentMap Parents;

private:
  llvm::DenseSet<const clang::Stmt *> Computed;
};

class Code {
public:
  /// F has a body.
  Code(const clang::FunctionDecl &F, clang::ASTContext &Context);

  const clang::FunctionDecl &Function;
  const bool IsOfLibrary;
  const std::unique_ptr<CFA> Automaton;
  const ValueUses Uses;

  bool HasLabels = false, HasVaryingArrays = false;

  // The slots of its frames: first variables and compound literals, then these, then
  // the values of expressions.
  static constexpr unsigned Result = 1 << 20, Surplus = Result + 1,
                            Blocks = Result + 2, Ghosts = 2 << 20,
                            Values = 3 << 20;
  /// Of a VarDecl or a CompoundLiteralExpr; nothing if it is not the function's.
  std::optional<unsigned> variable(const void *Declared) const;
  const clang::VarDecl *variableAt(unsigned Slot) const {
    return Slot < Variables.size() ? Variables[Slot].Decl : nullptr;
  }
  /// Where the value of E waits, or how it came out as a condition.
  unsigned slotOf(const clang::Expr *E, bool AsCondition = false) const {
    return Values + 2 * Extents.lookup(E).first + AsCondition;
  }

  const llvm::BitVector &liveAt(LocationId At) const { return Live[At]; }
  bool isLive(unsigned Slot, LocationId At) const {
    return Slot >= Variables.size() || Live[At][Slot];
  }
  /// Whether the variable is there within S; IsBefore: and before S, which is a loop.
  bool isInScope(unsigned Slot, const clang::Stmt *S, bool IsBefore) const;
  /// Whether nothing but constants is ever assigned to it.
  bool isFlag(unsigned Slot) const {
    return Slot < Variables.size() && Variables[Slot].IsFlag;
  }

  struct Loop {
    llvm::BitVector Region; ///< locations
    llvm::BitVector Names;  ///< the variables that it names
  };
  std::map<LocationId, Loop> Loops;       ///< by their heads
  llvm::SmallVector<uint64_t, 2> Indices; ///< constants by which it indexes
  /// Locations by these numbers come before their successors, and loops before what
  /// follows them; a head comes behind its loop.
  std::vector<unsigned> Order;

private:
  struct Variable {
    const clang::VarDecl *Decl;
    const clang::Stmt *Scope;
    bool IsFlag;
  };

  void walk(const clang::Stmt *S, const clang::Stmt *Scope);
  void noteUses(const clang::Stmt *S, bool IsOperation,
                llvm::BitVector &Used) const;
  void findLive(std::vector<llvm::BitVector> &Used);

  std::vector<Variable> Variables;
  llvm::DenseMap<const void *, unsigned> Slots;
  /// Statements and expressions in the order of the text: a node, and the last one
  /// within it.
  llvm::DenseMap<const clang::Stmt *, std::pair<unsigned, unsigned>> Extents;
  std::vector<llvm::BitVector> Live;
};

/// E without what only stands around it.
inline const clang::Expr *bare(const clang::Expr *E) {
  for (;;) {
    E = E->IgnoreParens();
    const auto *Constant = llvm::dyn_cast<clang::ConstantExpr>(E);
    if (!Constant)
      return E;
    E = Constant->getSubExpr();
  }
}

} // namespace transver::shape

#endif
