//===- DefUse.h - The reads and writes of each CFA edge ---------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Computes the definitions and uses of one function, edge by edge, for the
// mod/ref and liveness analyses. Variables are tracked individually; everything
// that is accessed through a pointer is one location, "memory". A variable that
// is an operand is read at the edge of the operation that consumes it.
//
// To support strong liveness (Giegerich, Möncke and Wilhelm, 1981), each read
// records where its value goes: into a condition, a call, an address or an
// operation that can be undefined (Always); into a variable, so that it matters
// only if that variable is live (IfLive); or nowhere (Never).
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_EFFECTS_DEFUSE_H
#define TRANSVER_ANALYSIS_EFFECTS_DEFUSE_H

#include "cfa/CFA.h"
#include "llvm/ADT/DenseSet.h"
#include "llvm/ADT/PointerIntPair.h"
#include "llvm/ADT/SetVector.h"
#include "llvm/ADT/SmallPtrSet.h"
#include "llvm/ADT/SmallVector.h"
#include <vector>

namespace transver {

/// Describes where a value that is read ends up, which decides whether the read
/// makes a variable live: never, always, or only if the variable that receives
/// the value is live.
struct Sink {
  enum class Kind { Never, Always, IfLive };
  Kind K = Kind::Always;
  /// If K is IfLive, the write that receives the value: an assignment
  /// expression (Expr) or a variable that is being initialized (VarDecl).
  const void *By = nullptr;
};

struct ReadFact {
  /// The variable that is read, or null for a read through a pointer.
  const clang::VarDecl *Var;
  Sink To;
};

struct WriteFact {
  /// The variable that is written, or null for a write through a pointer.
  const clang::VarDecl *Var;
  /// The assigned lvalue, or null if a declaration initializes the variable.
  const clang::Expr *LValue;
  bool Whole = false; ///< The write kills the old value.
};

/// The reads and writes of one edge.
struct EdgeFacts {
  llvm::ArrayRef<ReadFact> Reads;
  const WriteFact *Write = nullptr; ///< Null if nothing is written.
  const clang::CallExpr *Call = nullptr;
  const clang::VAArgExpr *NextArgument = nullptr;
  /// If the edge writes a variable, Assignment is the assignment expression or
  /// the initialized declaration, as in Sink::By. OwnValue describes where the
  /// value of that expression goes, as in `f(x = 1)`.
  const void *Assignment = nullptr;
  Sink OwnValue = {Sink::Kind::Never, nullptr};
  bool IsAsm = false;
  bool KeepsLiteral = false;  ///< Stores the address of a compound literal.
  bool HasCleanup = false;    ///< Declares a variable with a cleanup attribute.
  bool ReadsVolatile = false; ///< Reads volatile or atomic memory.
};

/// Returns the variable that an lvalue is a part of, or null if the lvalue
/// counts as memory: it is accessed through a pointer, or is in a
/// variable-length array, a static local or an alias.
const clang::VarDecl *baseVariable(const clang::Expr *LValue);

/// The facts of all edges of a function, and the variables whose address is
/// taken in it.
class FunctionFacts {
public:
  EdgeFacts edge(EdgeId E) const;
  unsigned size() const { return Edges.size(); }
  /// Omits the variables that count as memory.
  llvm::SetVector<const clang::VarDecl *> AddressTaken;
  /// The variables that are written by name, other than by their initializers.
  llvm::SmallPtrSet<const clang::VarDecl *, 8> Assigned;

private:
  friend class FactCollector;
  /// The details of an edge's write. They are stored apart from Entry, because
  /// most edges write nothing.
  struct Assignment {
    WriteFact Write;
    const void *By = nullptr;
    Sink OwnValue = {Sink::Kind::Never, nullptr};
  };
  struct Entry {
    /// The index in Reads just past this edge's reads. They start at the
    /// ReadsEnd of the previous edge.
    unsigned ReadsEnd = 0;
    bool HasCleanup = false, KeepsLiteral = false, ReadsVolatile = false;
    unsigned Written = 0; ///< 1 + an index into Assignments, or 0.
    /// A call or a va_arg, and whether the edge is assembly.
    llvm::PointerIntPair<const clang::Expr *, 1, bool> CallOrAsm;
  };
  std::vector<Entry> Edges;
  std::vector<ReadFact> Reads;
  std::vector<Assignment> Assignments;
};

/// Returns true if the unary or binary operation \p E has undefined behavior for
/// some operand values. Signed overflow counts only if it traps, so that a loop
/// whose counter would eventually overflow is treated as running forever.
bool mayBeUndefined(const clang::Expr *E, const clang::ASTContext &Context);

FunctionFacts factsOf(const CFA &C, clang::ASTContext &Context);

} // namespace transver

#endif
