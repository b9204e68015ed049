//===- PointsTo.h - Inclusion-based points-to analysis ----------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A whole-program, flow-, context- and field-insensitive analysis (Andersen,
// 1994). It over-approximates, for each expression and each object, the set of
// objects whose addresses it may hold. An abstract object is a variable (all of
// its activations), an allocation site, or a literal. Values of every type are
// tracked, because a pointer survives a cast to an integer or a bytewise copy.
//
// Memory outside the program is the object Unknown, which points to itself and
// to every object that has escaped.
//
// Only code that main can reach is analyzed. Assembly, longjmp and a few rare
// expressions are unsupported; see PointsTo::Problem.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_EFFECTS_POINTSTO_H
#define TRANSVER_ANALYSIS_EFFECTS_POINTSTO_H

#include "analysis/effects/CallGraph.h"
#include "support/Library.h"
#include "llvm/ADT/BitVector.h"
#include "llvm/ADT/DenseMap.h"
#include "llvm/ADT/SparseBitVector.h"
#include <deque>
#include <string>

namespace transver {

/// Returns the effect of F, which has no body. Like externalOf, but `alloca`
/// counts as an allocator.
External externalEffectOf(const clang::FunctionDecl &F);

/// A system of inclusion constraints between points-to sets. solve() computes
/// its least solution.
class Inclusions {
public:
  using Object = unsigned;
  using Objects = llvm::SparseBitVector<>;
  /// A constraint variable, whose value is a points-to set.
  using Node = unsigned;
  static constexpr Object Unknown = 0;
  static constexpr Node Nothing = 0;

  Inclusions();

  Object objectOf(const clang::VarDecl *V);
  /// Returns the abstract object for \p Site, which is an allocating call, a
  /// literal or a temporary.
  Object objectOf(const clang::Stmt *Site);
  /// Three tables indexed by object. Variables holds the variable that the
  /// object represents, or null. AddressOf holds a node whose points-to set is
  /// just that object. ContentOf holds the node for the pointers stored in it.
  std::vector<const clang::VarDecl *> Variables;
  std::vector<Node> AddressOf, ContentOf;

  Node newNode();
  void include(Node From, Node To);
  Node join(Node A, Node B);
  /// Returns a node for the contents of the objects that Address points to.
  Node load(Node Address);
  void store(Node Address, Node Value);
  /// Computes the least solution of the constraints. Returns false if that
  /// exceeds a fixed number of steps.
  bool solve();
  const Objects &setOf(Node N) const { return Sets[sameAs(N)]; }

private:
  Object newObject(const clang::VarDecl *V);
  /// Returns the representative of the nodes that were merged with N.
  Node sameAs(Node N) const {
    while (N < Same.size() && Same[N] != N)
      N = Same[N];
    return N;
  }

  llvm::DenseMap<const void *, Object> Known;
  std::deque<Objects> Sets; ///< The points-to set of each node.
  std::vector<Node> Same;   ///< Union-find parents, by node.
  std::vector<llvm::SmallVector<Node, 2>> Into, LoadsInto, StoresOf;
  /// The inverse of AddressOf, indexed by node: O + 1 if the node is
  /// AddressOf[O], and otherwise 0.
  std::vector<Object> IsAddressOf;
};

/// A worklist of indices below a bound that accepts each index only once.
class OnceEach {
public:
  explicit OnceEach(unsigned Bound) : Seen(Bound) {}
  void push(unsigned I) {
    if (!Seen.test(I))
      Waiting.push_back(I);
    Seen.set(I);
  }
  bool empty() const { return Waiting.empty(); }
  unsigned pop() { return Waiting.pop_back_val(); }

private:
  llvm::BitVector Seen;
  llvm::SmallVector<unsigned, 0> Waiting;
};

/// Generates the constraints of a program, solves them, and answers queries.
class PointsTo {
public:
  using Object = Inclusions::Object;
  using Objects = Inclusions::Objects;
  static constexpr Object Unknown = Inclusions::Unknown;

  explicit PointsTo(UnitCFAs &Unit);

  /// The reason why the analysis failed and the source location concerned.
  /// Problem is empty on success; otherwise all results are invalid.
  std::string Problem;
  clang::SourceLocation ProblemAt;

  /// Returns the objects that the value of E, of any type, may point to.
  const Objects &targets(const clang::Expr *E) { return Sets.setOf(value(E)); }
  /// Returns the objects that the lvalue E may be a part of.
  const Objects &places(const clang::Expr *E) { return Sets.setOf(place(E)); }
  /// Returns the objects that pointers stored in O may point to.
  const Objects &held(Object O) const { return Sets.setOf(Sets.ContentOf[O]); }
  /// Adds \p O and all that can be reached from it through pointers to \p Into,
  /// whose objects are not followed again. Returns true if \p O is new.
  bool addReachable(Object O, Objects &Into) const;
  /// Returns the objects that the result of F may point to.
  const Objects &returned(const clang::FunctionDecl *F);
  Object objectOf(const clang::VarDecl *V) { return Sets.objectOf(V); }
  /// Returns the variable that O represents, or null.
  const clang::VarDecl *variable(Object O) const { return Sets.Variables[O]; }
  /// The results of variable(), indexed by object.
  const std::vector<const clang::VarDecl *> &variables() const {
    return Sets.Variables;
  }

private:
  using Node = Inclusions::Node;

  Node value(const clang::Expr *E);
  Node computeValue(const clang::Expr *E);
  Node place(const clang::Expr *E);
  Node computePlace(const clang::Expr *E);
  /// Returns the address of the unnamed object at \p Site, which holds \p Value.
  Node temporary(const clang::Expr *Site, const clang::Expr *Value);
  Node call(const clang::CallExpr *Call);
  Node callOutside(const clang::CallExpr *Call, const clang::FunctionDecl *F,
                   llvm::ArrayRef<Node> Arguments);
  void walk(const clang::Stmt *S);
  void declare(const clang::VarDecl *V);
  void problem(const char *Description, clang::SourceLocation At);

  const CallTargets &Calls;
  const CallGraph &Graph;
  const UnitCFAs &Unit;
  Inclusions Sets;
  OnceEach Reached;          ///< The reachable functions.
  unsigned Current = 0;      ///< The function being walked.
  std::vector<Node> Results; ///< The return values, by function.
  Node Variadic;
  llvm::DenseMap<const clang::Stmt *, Node> Values, Places;
};

} // namespace transver

#endif
