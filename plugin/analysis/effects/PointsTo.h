//===- PointsTo.h - What a pointer can point to -----------------*- C++ -*-===//
//
// Inclusion-based and without an order of statements (Andersen, 1994), for the
// whole program: each value that is computed, and each object, has the set of
// objects whose addresses may be in it. An object is one variable (with all its
// activations), one place that allocates, or one literal; its parts are not
// told apart. Values of every type are followed, since a pointer that was cast
// to an integer, or copied byte by byte, is still one.
//
// What comes from outside the program is the object Unknown, which holds itself
// and all that was given away.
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

/// What a call of F does if it has no body: as externalOf says, but `alloca`
/// allocates, too.
External effectOutside(const clang::FunctionDecl &F);

/// Objects, sets of them, and which set includes which; solve() finds the least sets.
class Inclusions {
public:
  using Object = unsigned;
  using Objects = llvm::SparseBitVector<>;
  using Node = unsigned; ///< stands for a set
  static constexpr Object Unknown = 0;
  static constexpr Node Nothing = 0;

  Inclusions();

  Object objectOf(const clang::VarDecl *V);
  /// What is made at Site.
  Object objectOf(const clang::Stmt *Site);
  /// By object: the variable that it is, or null; the set of itself; that of what it holds.
  std::vector<const clang::VarDecl *> Variables;
  std::vector<Node> AddressOf, ContentOf;

  Node newNode();
  void include(Node From, Node To);
  Node join(Node A, Node B);
  /// What the objects of Address hold.
  Node load(Node Address);
  void store(Node Address, Node Value);
  /// False if that takes too long.
  bool solve();
  const Objects &setOf(Node N) const { return Sets[sameAs(N)]; }

private:
  Object newObject(const clang::VarDecl *V);
  /// The node whose set is N's, too.
  Node sameAs(Node N) const {
    while (N < Same.size() && Same[N] != N)
      N = Same[N];
    return N;
  }

  llvm::DenseMap<const void *, Object> Known;
  std::deque<Objects> Sets; ///< by node
  std::vector<Node> Same;   ///< by node: one with which it shares its set
  std::vector<llvm::SmallVector<Node, 2>> Into, LoadsInto, StoresOf;
  std::vector<Object> IsAddressOf; ///< 1 + the object, of its address' node
};

/// A stack of numbers below a bound, on which none comes twice.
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

/// Says what the program does as inclusions, and answers by them.
class PointsTo {
public:
  using Object = Inclusions::Object;
  using Objects = Inclusions::Objects;
  static constexpr Object Unknown = Inclusions::Unknown;

  explicit PointsTo(UnitCFAs &Unit);

  /// Not empty: why nothing is known, and where.
  std::string Problem;
  clang::SourceLocation ProblemAt;

  /// The objects to which the value of E, of any type, may point.
  const Objects &targets(const clang::Expr *E) { return Sets.setOf(value(E)); }
  /// Those in which the lvalue E may lie.
  const Objects &places(const clang::Expr *E) { return Sets.setOf(place(E)); }
  /// Those whose addresses O may hold.
  const Objects &held(Object O) const { return Sets.setOf(Sets.ContentOf[O]); }
  /// Those whose addresses F may return.
  const Objects &returned(const clang::FunctionDecl *F);
  Object objectOf(const clang::VarDecl *V) { return Sets.objectOf(V); }
  /// The variable that O is; null if it has no name.
  const clang::VarDecl *variable(Object O) const { return Sets.Variables[O]; }
  /// The same by object.
  const std::vector<const clang::VarDecl *> &variables() const {
    return Sets.Variables;
  }

private:
  using Node = Inclusions::Node;

  Node value(const clang::Expr *E);
  Node computeValue(const clang::Expr *E);
  Node place(const clang::Expr *E);
  Node computePlace(const clang::Expr *E);
  Node call(const clang::CallExpr *Call);
  Node callOutside(const clang::CallExpr *Call, const clang::FunctionDecl *F,
                   llvm::ArrayRef<Node> Arguments);
  void walk(const clang::Stmt *S);
  void declare(const clang::VarDecl *V);
  void problem(const char *What, clang::SourceLocation At);

  const CallTargets &Calls;
  const CallGraph &Graph;
  const UnitCFAs &Unit;
  Inclusions Sets;
  OnceEach Reached;     ///< functions that can be called, so they are walked
  unsigned Current = 0; ///< the one that is walked
  std::vector<Node> Results; ///< by function
  Node Variadic;
  llvm::DenseMap<const clang::Stmt *, Node> Values, Places;
};

} // namespace transver

#endif
