//===- State.h - Memory of any size, in a small graph -----------*- C++ -*-===//
//
// A state stands for many states of a run. Its memory is a graph of nodes, one for
// each variable, block and member, and its numbers are linear terms of which a
// polyhedron tells. What has no bound is said by a *pattern*, which describes any
// number of things that are alike:
//
//     list ──> [chain of n nodes, each {int, owns a text}] ──> [node] ──> null
//                                                         at ──┘
//     lines ──> [row: 0..count own a text | count..room have no value]
//
// A chain is a list, or a tree, with one link that leads out of it: a list segment of
// separation logic (Distefano, O'Hearn and Yang, 2006), with nested objects as in
// symbolic memory graphs (Dudka, Peringer and Vojnar, 2013). A row is an array in runs
// with symbolic borders (Cousot, Cousot and Logozzo, 2011). Of an array of numbers only
// a few places are known: how far it has values, and where a text in it ends (Dor,
// Rodeh and Sagiv, 2003).
//
// No two nodes overlap, but for texts that live for ever (Storage::Forever). Memory
// has the type that it is first used with; a program that uses it as another is not
// followed.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_SHAPE_DOMAIN_STATE_H
#define TRANSVER_ANALYSIS_SHAPE_DOMAIN_STATE_H

#include "cfa/CFA.h"
#include "analysis/numeric/Polyhedron.h"
#include "analysis/shape/domain/CopyOnWrite.h"

namespace transver::shape {

using namespace linear;
class Code;

/// Node 0 is always gone.
using NodeId = unsigned;

struct Value {
  enum Kind : uint8_t {
    Unset,  ///< nobody gave it a value
    Any,    ///< it has one: a floating number, a pointer that leads nowhere
    Number, ///< N; the null pointer is 0
    /// To element N of the array To. Of a chain: to its first node, or with 1 to the
    /// one that has the link out of it. Else N objects like To behind it.
    Pointer,
    Function
  };
  Kind K = Unset;
  NodeId To = 0;
  const clang::FunctionDecl *F = nullptr;
  Linear N;

  static Value any() { return {Any, 0, nullptr, 0}; }
  static Value number(Linear N) { return {Number, 0, nullptr, std::move(N)}; }
  static Value null() { return number(0); }
  static Value pointer(NodeId To, Linear At = 0) {
    return {Pointer, To, nullptr, std::move(At)};
  }
  bool isNull() const { return K == Number && N == 0; }
  bool isAt(NodeId Node, Int At = 0) const {
    return K == Pointer && To == Node && N == At;
  }
};

/// Where the pointers into a chain lead.
constexpr Int AtFirst = 0, AtLast = 1;
/// Bytes of an object whose size varies that the stack is taken to have room for.
constexpr Int MaxOnStack = 1 << 20;

enum class Storage : uint8_t {
  Variable, ///< or a value that is being computed
  Heap,     ///< to be freed
  Library,  ///< a block that only the library releases, and that is not missed
  /// A text that keeps its last byte, as a literal or an argument of main. Several
  /// nodes may stand for the same one. And `errno`, which has another value each time.
  Forever
};

/// What all elements of a run, or all nodes of a chain, are like.
struct Pattern {
  enum Kind : uint8_t {
    // Values.
    Unset,
    Any,
    Number,   ///< of Values
    Null,     ///< and the pointers that follow may be that, too, with MayBeNull
    Owns,     ///< the only pointer to a block like Parts[0]
    Chain,    ///< the same to a chain without a way out, of nodes like Parts[0]
    Text,     ///< to a text that lives for ever, like Parts[0]
    Into,     ///< into the node To, at one of Values and not behind Bound
    Function, ///< to one of Functions
    Link,     ///< of a chain's node to its neighbours
    // Objects.
    Record, ///< with the members Parts
    Flat,   ///< as Node::Flat
    Row     ///< of elements like Parts[0]
  };
  Kind K = Unset;
  bool MayBeNull = false, IsReadOnly = false;
  /// Of a Flat: all of it has values; it has a text; that has values.
  bool IsSet = false, IsText = false, IsTextSet = false;
  Storage Lives = Storage::Heap;  ///< of what it owns
  const clang::Type *T = nullptr; ///< as Node::T
  NodeId To = 0;
  Range Values = Range::none();
  Range Length = Range::none(), First = Range::none(), Far = Range::none();
  /// Of an array: its length, if all have the same.
  std::optional<Linear> Bound;
  std::vector<const clang::FunctionDecl *> Functions;
  std::vector<Pattern> Parts;
  /// Of a record (Ties.h); none: those that its parts imply.
  std::vector<Range> Ties;

  /// Whether blocks are lost with it.
  bool owns() const;
};

/// The elements of a row from the end of the run before it up to End.
struct Run {
  Linear End;
  NodeId Single = 0; ///< not 0: there is one element, and this is it
  Pattern Each;      ///< else
};

/// What is known of the elements of an array of numbers. Places are indices.
struct Contents {
  Linear Set;                   ///< those before it have values
  Range Values = Range::none(); ///< that these have
  /// Of characters: a zero is at Far, and the first one at First.
  bool IsText = false;
  Linear First, Far;
  const clang::StringLiteral *Literal = nullptr; ///< that it is
  /// For a short while: the first zero from one place on, and the value at one place.
  std::optional<std::pair<Linear, Linear>> Measured, Seen;
};

struct Node {
  enum Kind : uint8_t {
    Gone,   ///< freed, or out of scope
    Cell,   ///< a number or a pointer: V
    Record, ///< Members
    Flat,   ///< an array of numbers: Length, Has
    Row,    ///< any other array: Length, Runs
    Blob,   ///< Length bytes that have no type yet; V is 0 if they are
    /// Length records like Runs[0].Each, perhaps none. One link leads to V, the others
    /// that leave it are null. If they have links back, the first one's is Back.
    Chain,
    Alias ///< who points here points to V; to the last node of a chain, to Back
  };
  Kind K = Gone;
  Storage Lives = Storage::Variable; ///< of a node without a parent
  bool IsReadOnly = false;
  /// A blob is an array also if it has room for one element only.
  bool WillGrow = false;
  NodeId Parent = 0; ///< the record or row that it is a part of
  /// Canonical, and without qualifiers; of an array that of its elements.
  const clang::Type *T = nullptr;
  const clang::ValueDecl *Name = nullptr; ///< the variable or member that it is
  Value V, Back;
  Linear Length;
  /// Of an array: its length is the product of these.
  std::optional<std::pair<Linear, Linear>> Sides;
  Contents Has;
  llvm::SmallVector<NodeId, 4> Members;
  std::vector<Run> Runs;

  bool isArray() const { return K == Flat || K == Row; }
  Linear beginOf(size_t Run) const { return Run ? Runs[Run - 1].End : 0; }
};

/// What a function has at hand, by the numbers that its Code gives: pointers to its
/// variables, and values that are not yet used.
struct Frame {
  const Code *Of = nullptr; ///< null: no function's
  LocationId At = 0;        ///< where it goes on
  llvm::SmallVector<std::pair<unsigned, Value>, 0> Slots; ///< in their order

  const Value *find(unsigned Slot) const;
  void set(unsigned Slot, Value V);
  std::optional<Value> take(unsigned Slot);
};

/// The slots of a frame that is no function's (Frames.h): pointers that the callers have,
/// from here on those that they may have, and then symbols.
constexpr unsigned FirstUnsure = 1 << 9, FirstSymbol = 1 << 10;

/// The result of an operation that is not linear.
struct Computed {
  clang::BinaryOperatorKind Op;
  Linear A, B, Is;
};

/// Copies are cheap: they share what none of them has changed.
class State {
public:
  State();

  const Node &operator[](NodeId N) const { return *Nodes[N]; }
  /// References to the node that were taken before may be stale then.
  Node &edit(NodeId N) { return Nodes[N].edit(); }
  NodeId add(Node New);
  /// As the node N, which was removed.
  void put(NodeId N, Node New) { Nodes[N] = Shared<Node>(std::move(New)); }
  /// Nothing may refer to it any more.
  void remove(NodeId N) { Nodes[N] = {}; }
  bool has(NodeId N) const { return N < Nodes.size() && Nodes[N]; }
  NodeId end() const { return Nodes.size(); }
  NodeId rootOf(NodeId N) const;
  /// V without aliases.
  Value resolved(Value V) const;

  const Polyhedron &known() const { return *Numbers; }
  Polyhedron &learn() { return Numbers.edit(); }

  /// The last few, until the state is tidied; null if there are none.
  Shared<std::vector<Computed>> Recent;

  /// The first one has the variables of static storage.
  size_t depth() const { return Frames.size(); }
  const Frame &frame(size_t I) const { return *Frames[I]; }
  Frame &editFrame(size_t I) { return Frames[I].edit(); }
  const Frame &top() const { return *Frames.back(); }
  Frame &editTop() { return Frames.back().edit(); }
  void push(Frame New) { Frames.push_back(Shared<Frame>(std::move(New))); }
  void pop() { Frames.pop_back(); }

  /// N and its parts, outer ones first.
  void forEachPart(NodeId N, llvm::function_ref<void(NodeId)> Visit) const;
  /// The nodes that the frames lead to. Two states of one shape have them in the same
  /// order.
  std::vector<NodeId> inOrder() const;
  /// Changes the terms of the nodes and frames in which one Concerns.
  void changeTerms(llvm::function_ref<bool(const Linear &)> Concerns,
                   llvm::function_ref<void(Linear &)> Change);

private:
  std::vector<Shared<Node>> Nodes;
  llvm::SmallVector<Shared<Frame>, 6> Frames;
  Shared<Polyhedron> Numbers;
};

/// Calls Visit for P and the patterns within it; with const for a const one.
template <typename P, typename Visitor>
void forEachPattern(P &Of, Visitor Visit) {
  Visit(Of);
  for (auto &Part : Of.Parts)
    forEachPattern(Part, Visit);
}

/// Calls Visit for the values that the node itself has.
template <typename N, typename Visitor>
void forEachValue(N &Of, Visitor Visit) {
  if (Of.K == Node::Cell || Of.K == Node::Chain)
    Visit(Of.V);
  if (Of.K == Node::Chain)
    Visit(Of.Back);
}

/// Calls Visit for the node's patterns that point into other nodes.
template <typename N, typename Visitor> void forEachInto(N &Of, Visitor Visit) {
  for (auto &R : Of.Runs)
    if (!R.Single)
      forEachPattern(R.Each, [&](auto &P) {
        if (P.K == Pattern::Into)
          Visit(P);
      });
}

/// Calls Visit for the terms that the node itself has, in an order that its shape
/// decides.
template <typename N, typename Visitor> void forEachTerm(N &Of, Visitor Visit) {
  forEachValue(Of, [&](auto &V) { Visit(V.N); });
  if (Of.K != Node::Cell && Of.K != Node::Record)
    Visit(Of.Length);
  if (Of.Sides) {
    Visit(Of.Sides->first);
    Visit(Of.Sides->second);
  }
  if (Of.K == Node::Flat)
    Visit(Of.Has.Set);
  if (Of.Has.IsText) {
    Visit(Of.Has.First);
    Visit(Of.Has.Far);
  }
  if (Of.Has.Measured) {
    Visit(Of.Has.Measured->first);
    Visit(Of.Has.Measured->second);
  }
  for (auto &R : Of.Runs) {
    Visit(R.End);
    if (!R.Single)
      forEachPattern(R.Each, [&](auto &P) {
        if (P.Bound)
          Visit(*P.Bound);
      });
  }
}

} // namespace transver::shape

#endif
