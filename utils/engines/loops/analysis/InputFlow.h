//===- InputFlow.h - Where the input of a project goes ----------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A taint analysis of the whole project, as reachability in a graph of values and
// memory. It is flow-insensitive and field-based: all instances of a struct member
// are one node. A library has no main() that shows where its input comes from, so
// the sources are guessed:
//
//   - the bytes of any buffer that is not a constant,
//   - a member that the project never assigns, as in a struct laid over a packet,
//   - what a *reader* returns or fills. That is a function like fread(), a callback
//     with such a name, a function that moves a cursor over bytes, or a caller of these.
//
// It errs in both directions, and so serves only to order loops (Suspicion.h).
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ENGINES_LOOPS_ANALYSIS_INPUTFLOW_H
#define TRANSVER_ENGINES_LOOPS_ANALYSIS_INPUTFLOW_H

#include "engines/loops/analysis/Effects.h"

namespace transver::loops {

class InputFlow {
public:
  /// A value with the number 0, or what it points to with 1. A null value stands for the member
  /// with the alias class N - 1, or for the array that the member with the class ~N points to.
  using Node = std::pair<const llvm::Value *, unsigned>;

  InputFlow(Program &P, Effects &Writes);

  /// Returns true if \p V is a number that may be computed from input.
  bool carries(const llvm::Value &V) const { return Reached.count({&V, 0}); }
  /// Returns true if \p Load reads input that the project has not processed.
  bool readsRawInput(const llvm::LoadInst &Load);
  /// Returns true if \p Pointer may point into a buffer of bytes that is not a constant.
  bool pointsToBytes(const llvm::Value &Pointer);
  /// Returns true if \p Call is that of a reader.
  bool callsReader(const llvm::CallBase &Call);
  /// Returns the member, variable or array that \p Pointer points into.
  Node memoryAt(const llvm::Value &Pointer);
  /// Returns a store that lets input choose the node to which the member at \p Link
  /// points, so that the links may form a cycle. Returns null if there is none.
  const llvm::StoreInst *findChosenLink(const llvm::Value &Link);

private:
  bool movesCursor(const llvm::Function &F);
  void findReaders();
  void addEdges(const llvm::Instruction &I);
  void addCall(const llvm::CallBase &Call);
  void connect(Node From, Node To) { Edges[From].push_back(To); }
  /// Returns true if \p Pointer is looked up by an index or a key from input.
  bool isChosen(const llvm::Value &Pointer, unsigned Depth);

  Program &P;
  Effects &Writes;
  llvm::SetVector<const llvm::Function *> Readers;
  llvm::DenseMap<Node, llvm::SmallVector<const llvm::StoreInst *, 2>> Stores;
  llvm::DenseMap<Node, llvm::SmallVector<Node, 2>> Edges;
  llvm::SetVector<Node> Filled; ///< The memory that input is copied into.
  llvm::SetVector<Node> Reached;
  /// The pointers to nodes that have a key which is compared with input.
  llvm::DenseSet<const llvm::Value *> Matched;
};

/// Returns the name of the function or the member that \p Call calls.
std::string nameOfCallee(const llvm::CallBase &Call, const Program &P);

} // namespace transver::loops

#endif
