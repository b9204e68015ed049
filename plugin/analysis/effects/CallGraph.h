//===- CallGraph.h - The call graph of a translation unit -------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// The call graph over which interprocedural analyses propagate their facts. It
// is built on first use from the call sites that CallTargets has collected, so
// it needs no traversal of the AST.
//
// Every call has exactly one callee node, which keeps the graph linear in the
// size of the unit. Besides the function definitions, there are three kinds of
// nodes:
//
//   library   A function without a body that runs no code of the unit, such as
//             strlen. It has no callees.
//   external  Any other code outside the unit. It calls every function whose
//             address is taken and, unless the unit is the whole program, every
//             externally visible function.
//   pointer   One node per argument count. It calls the address-taken functions
//             that accept that many arguments, and the external node if the
//             pointer may hold a function from outside.
//
// The graph over-approximates the calls of every execution:
//
//   - A declaration with an alias, weakref or asm label resolves to the
//     definition of that symbol. An ifunc or an unresolved alias is external.
//   - A function calls the cleanup functions of its variables.
//   - Inline assembly calls the external node and each function that it names.
//     With file-scope assembly, the external node calls every function.
//
// There are no edges for longjmp, asynchronous signals, constructors,
// destructors or the handlers that exit runs; see CallTargets::hasUnknownCallOrder(). A
// call through a pointer with the wrong number of arguments, which is
// undefined, is resolved only if it names its callee: `((T)f)(x)`.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_EFFECTS_CALLGRAPH_H
#define TRANSVER_ANALYSIS_EFFECTS_CALLGRAPH_H

#include "product/CallTargets.h"
#include "llvm/ADT/BitVector.h"
#include "llvm/ADT/StringMap.h"
#include <vector>

namespace transver {

class CallGraph {
public:
  /// The node of a function definition is its index in UnitCFAs::Functions.
  /// The other nodes follow.
  using Node = unsigned;

  /// Returns the call graph of Unit, which builds and owns it.
  static const CallGraph &get(UnitCFAs &Unit);

  /// Builds a variant for the sequentialization of threads, with only the calls
  /// inside which a thread can be suspended. The external node has no callees.
  /// Function pointers may point only to PointerTargets, which may be called
  /// with surplus arguments.
  CallGraph(UnitCFAs &Unit,
            llvm::ArrayRef<const clang::FunctionDecl *> PointerTargets);

  unsigned size() const { return Callees.size(); }
  unsigned numFunctions() const { return Unit.Functions.size(); }
  bool isFunction(Node N) const { return N < numFunctions(); }
  Node libraryNode() const { return numFunctions(); }
  Node externalNode() const { return numFunctions() + 1; }
  /// Returns the callee of a call through a pointer.
  Node pointerNode(unsigned NumArgs) const {
    return std::min(firstPointerNode() + NumArgs, size() - 1);
  }

  /// Returns the callee of a direct call of F, which may be any declaration.
  Node nodeOf(const clang::FunctionDecl &F) const;
  /// Returns the callee of Call.
  Node nodeOf(const clang::CallExpr &Call) const;

  /// The successors and predecessors of N, without duplicates.
  llvm::ArrayRef<Node> callees(Node N) const { return Callees[N]; }
  llvm::ArrayRef<Node> callers(Node N) const { return Callers[N]; }

  /// Returns the callees of the function with index \p I that it calls without
  /// a call expression, through cleanup attributes or inline assembly.
  llvm::SmallVector<Node, 2> implicitCallees(unsigned I) const;

  /// Returns the definitions that a call of N enters without passing through
  /// external code: N itself, or the targets of a pointer.
  std::vector<unsigned> definitionsOf(Node N) const;

  /// Returns the nodes that can be reached from Roots, including the roots.
  /// The search does not enter the nodes in Barriers, which may be shorter than
  /// size().
  llvm::BitVector
  reachableFrom(llvm::ArrayRef<Node> Roots,
                const llvm::BitVector &Barriers = llvm::BitVector()) const;
  /// Returns the nodes that can reach one of Targets, including the targets.
  /// This propagates a Boolean "may" fact from callees to callers.
  llvm::BitVector reaching(llvm::ArrayRef<Node> Targets) const;

  /// Returns the canonical declarations whose node is in Nodes. This covers all
  /// functions that the unit defines, calls or takes the address of.
  llvm::DenseSet<const clang::FunctionDecl *>
  declarationsIn(const llvm::BitVector &Nodes) const;

  /// The strongly connected components are numbered bottom-up: a callee's
  /// number is never greater than its caller's.
  unsigned numComponents() const { return Components.size(); }
  unsigned componentOf(Node N) const { return ComponentOf[N]; }
  /// True if N lies on a cycle.
  bool isRecursive(Node N) const { return Recursive.test(N); }

  /// Propagates summaries from callees to callers in one bottom-up pass. \p Own
  /// holds, indexed by node, the summary of each node without its callees.
  /// Returns, for each strongly connected component, the join of the summaries
  /// of all nodes that it reaches.
  ///
  /// A default-constructed Summary must be the least element, and `A.join(B)`
  /// must set A to the least upper bound of A and B.
  template <typename Summary>
  std::vector<Summary> summarize(const std::vector<Summary> &Own) const {
    assert(Own.size() <= size() && "more summaries than nodes");
    std::vector<Summary> Result(numComponents());
    for (unsigned K = 0; K < numComponents(); ++K)
      for (Node N : Components[K]) {
        if (N < Own.size())
          Result[K].join(Own[N]);
        for (Node Callee : Callees[N])
          if (ComponentOf[Callee] != K)
            Result[K].join(Result[ComponentOf[Callee]]);
      }
    return Result;
  }

private:
  explicit CallGraph(UnitCFAs &Unit);

  Node firstPointerNode() const { return numFunctions() + 2; }
  Node resolve(const clang::FunctionDecl &F) const;
  bool mayCallBack(const clang::FunctionDecl &F) const;

  void addFunctions();
  void addExternalCallees();
  void addPointerCallees(llvm::ArrayRef<const clang::FunctionDecl *> Taken,
                         bool WithinThread);
  void addEdge(Node From, Node To);
  void findComponents();

  const UnitCFAs &Unit;
  const CallTargets &Targets;
  /// The definitions and aliases of the unit, by their names in the object
  /// file.
  llvm::StringMap<const clang::FunctionDecl *> Symbols;
  /// The results of nodeOf, by canonical declaration.
  mutable llvm::DenseMap<const clang::FunctionDecl *, Node> NodeOfDecl;
  std::vector<llvm::SmallVector<Node, 4>> Callees, Callers;
  std::vector<llvm::SmallVector<Node, 1>> Components;
  std::vector<unsigned> ComponentOf;
  llvm::BitVector Recursive;
};

} // namespace transver

#endif
