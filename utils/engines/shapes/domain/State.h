//===- State.h - Symbolic heaps ---------------------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// An abstract state represents a set of concrete states. Memory is a graph with
// one node for each variable, allocation and member. Integers are linear
// expressions, constrained by a polyhedron. Unbounded data is summarized by a
// *pattern*, which describes any number of similar objects:
//
//      list ──> [segment: n nodes, each owns a string] ──> [node] ──> null
//                                                    at ──┘
//      lines ──> [array: 0..count own a string | count..capacity uninitialized]
//
// A list segment is a list or tree with one outgoing link, as in separation
// logic (Distefano, O'Hearn and Yang, 2006). Its nodes may own nested objects,
// as in symbolic memory graphs (Dudka, Peringer and Vojnar, 2013). An array is
// partitioned into array segments with symbolic bounds (Cousot, Cousot and
// Logozzo, 2011). For an array of numbers, the state tracks only a value range,
// the initialized prefix and the position of the null terminator (Dor, Rodeh
// and Sagiv, 2003).
//
// Distinct nodes denote disjoint memory (separating conjunction), except for
// immortal strings (Storage::Immortal). An allocation has the type with which
// it is first used; accessing it with another type is unsupported.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ENGINES_SHAPES_DOMAIN_STATE_H
#define TRANSVER_ENGINES_SHAPES_DOMAIN_STATE_H

#include "cfa/CFA.h"
#include "engines/shapes/domain/CopyOnWrite.h"
#include "engines/shapes/numeric/Polyhedron.h"
#include <optional>

namespace transver::shape {

using namespace linear;
class FunctionInfo;

/// The index of a node in its state. Node 0 is always Invalid.
using NodeId = unsigned;

/// An abstract scalar value.
struct Value {
  enum Kind : uint8_t {
    Uninit, ///< Uninitialized.
    /// Initialized but untracked: a floating-point number, or a pointer that
    /// cannot be dereferenced.
    Unknown,
    Number, ///< The integer N. The null pointer is 0.
    /// A pointer into the node To. If To is an array, N is the element index.
    /// If To is a list segment, N is AtFirst or AtLast and selects the first or
    /// last list node. Otherwise N is the offset from To, in multiples of its
    /// size.
    Pointer,
    Function
  };
  Kind K = Uninit;
  NodeId To = 0;
  const clang::FunctionDecl *F = nullptr;
  LinearExpr N;

  static Value any() { return {Unknown, 0, nullptr, 0}; }
  static Value number(LinearExpr N) {
    return {Number, 0, nullptr, std::move(N)};
  }
  static Value null() { return number(0); }
  static Value pointer(NodeId To, LinearExpr At = 0) {
    return {Pointer, To, nullptr, std::move(At)};
  }
  bool isNull() const { return K == Number && N == 0; }
  bool isAt(NodeId Node, Int At = 0) const {
    return K == Pointer && To == Node && N == At;
  }
};

/// The values of Value::N for pointers to the first and to the last node of a
/// list segment. The last node is the one that holds the outgoing link.
constexpr Int AtFirst = 0, AtLast = 1;
/// The largest variable-length array or alloca, in bytes, that is assumed to
/// fit on the stack.
constexpr Int MaxOnStack = 1 << 20;

enum class Storage : uint8_t {
  Variable, ///< A variable or a temporary.
  Heap,     ///< An allocation that must be freed.
  /// An allocation that only the library releases, such as a FILE. It never
  /// counts as a leak.
  Library,
  /// A string that is never deallocated and keeps its final null byte, such as
  /// a literal or an argument of main. Several nodes may denote the same
  /// string. Also used for `errno`, which yields an arbitrary value at each
  /// read.
  Immortal
};

/// A predicate that holds for every element of an array segment, or for every
/// node of a list segment.
struct Pattern {
  enum Kind : uint8_t {
    // Scalars. Except for Link, the pointer kinds after Null also admit null if
    // MayBeNull is set.
    Uninit,
    Unknown,
    Number, ///< An integer within Values.
    Null,   ///< The null pointer.
    Owns,   ///< The only pointer to a block that matches Parts[0].
    /// The only pointer to a null-terminated list or tree whose nodes match
    /// Parts[0].
    ListSegment,
    /// A pointer to a string with Storage::Immortal that matches Parts[0].
    String,
    /// A pointer into the node To, at an offset within Values and at most
    /// Bound.
    Into,
    Function, ///< A pointer to one of Functions.
    Link,     ///< A link between the nodes of a list segment.
    // Aggregates.
    Struct,       ///< A struct or union whose members match Parts.
    NumericArray, ///< An array of integers or floating-point numbers.
    Array         ///< An array whose elements match Parts[0].
  };
  Kind K = Uninit;
  bool MayBeNull = false, IsReadOnly = false;
  /// For a NumericArray: whether it is fully initialized, whether it has a null
  /// terminator, and whether the characters before the terminator are
  /// initialized.
  bool IsInitialized = false, IsString = false, IsStringInitialized = false;
  /// The storage of the block that the pointer owns.
  Storage Lifetime = Storage::Heap;
  /// The type of the described objects; for an array, the element type.
  const clang::Type *T = nullptr;
  NodeId To = 0;
  Interval Values = Interval::empty();
  /// For an array: the intervals of its length, of the index of its first null
  /// character, and of the index of a known null character (see Contents).
  Interval Length = Interval::empty(), FirstNul = Interval::empty(),
           KnownNul = Interval::empty();
  /// For an array, the symbolic length, if all summarized arrays have the same
  /// length. For a pointer of kind Into, a symbolic upper bound of the offset.
  std::optional<LinearExpr> Bound;
  std::vector<const clang::FunctionDecl *> Functions;
  std::vector<Pattern> Parts;
  /// For a struct, bounds on the differences between the lengths of its arrays
  /// and its integer members (see SizeRelations.h). If empty, only the bounds
  /// implied by Parts hold.
  std::vector<Interval> SizeRelations;

  /// Returns true if the pattern owns heap blocks, which leak if it is
  /// discarded.
  bool owns() const;
  /// Makes this the pattern of an unknown value of the same type.
  void forget();
};

/// The elements of an array from the end of the previous segment up to End,
/// exclusive.
struct ArraySegment {
  LinearExpr End;
  NodeId Single = 0; ///< If not 0, the node of the segment's only element.
  Pattern Each;      ///< Describes the elements if Single is 0.
};

/// Abstracts the elements of an array of numbers. Positions are element
/// indices.
struct Contents {
  LinearExpr InitLength; ///< The length of the initialized prefix.
  /// The range of the values in the initialized prefix.
  Interval Values = Interval::empty();
  /// Whether this is a character array that is known to contain a null
  /// character. If so, FirstNul is the index of the first null character, and
  /// KnownNul >= FirstNul is the index of some null character.
  bool IsString = false;
  LinearExpr FirstNul, KnownNul;
  /// If the array is a string literal, that literal; otherwise null.
  const clang::StringLiteral *Literal = nullptr;
  /// Cached results of the latest operations. LastScan is a position and the
  /// first null character at or after it. LastAccess is a position and the
  /// value stored there.
  std::optional<std::pair<LinearExpr, LinearExpr>> LastScan, LastAccess;
};

/// An object or subobject in memory, or a list segment.
struct Node {
  enum Kind : uint8_t {
    Invalid,      ///< Freed or out of scope.
    Cell,         ///< A number or a pointer, with the value V.
    Struct,       ///< A struct or union; uses Members.
    NumericArray, ///< An array of numbers; uses Length, Elements.
    Array,        ///< Any other array; uses Length, Segments.
    /// A block of Length bytes that has not been accessed with any type yet. V
    /// is 0 if the bytes are zeroed.
    Untyped,
    /// A possibly empty list or tree of Length structs, each of which matches
    /// the pattern Segments[0].Each. One link that leaves the segment has the
    /// value V; all other such links are null. If the structs have links to
    /// their predecessors, the predecessor link of the first struct has the
    /// value Back.
    ListSegment,
    /// A node that has been replaced. Pointers to this node are redirected to
    /// V. If the node was a list segment, pointers to its last struct are
    /// redirected to Back.
    Forwarding
  };
  Kind K = Invalid;
  /// The kind of storage of the object. Meaningful only for a complete object,
  /// that is, a node without a parent.
  Storage Lifetime = Storage::Variable;
  bool IsReadOnly = false;
  /// Set for an Untyped block that is likely to be enlarged by realloc(). When
  /// the block gets a type, it becomes an array even if it holds only one
  /// element.
  bool WillGrow = false;
  NodeId Parent = 0; ///< The enclosing struct or array, or 0.
  /// The canonical, unqualified type. For an array, the element type.
  const clang::Type *T = nullptr;
  const clang::ValueDecl *Name = nullptr; ///< The variable or member, if any.
  Value V, Back;
  LinearExpr Length;
  /// For an array: two factors whose product is its length.
  std::optional<std::pair<LinearExpr, LinearExpr>> Dimensions;
  Contents Elements;
  llvm::SmallVector<NodeId, 4> Members;
  std::vector<ArraySegment> Segments;

  bool isArray() const { return K == NumericArray || K == Array; }
  LinearExpr beginOf(size_t Index) const {
    return Index ? Segments[Index - 1].End : 0;
  }
};

/// A stack frame. Its slots, which FunctionInfo numbers, hold pointers to the
/// variables and the values of subexpressions that await their use.
struct Frame {
  const FunctionInfo *Func =
      nullptr;       ///< Null if the frame belongs to no function.
  LocationId At = 0; ///< The location at which execution continues.
  /// Sorted by slot number.
  llvm::SmallVector<std::pair<unsigned, Value>, 0> Slots;

  const Value *find(unsigned Slot) const;
  void set(unsigned Slot, Value V);
  /// Removes a slot and returns its value, if it had one.
  std::optional<Value> take(unsigned Slot);
};

/// Slot numbers that divide the ghost frame of a recursive call (LocalHeap.h)
/// into three groups. Slots below FirstMayHold hold the pointers into the
/// callee's heap that the callers definitely have. Slots from FirstMayHold on
/// hold the pointers that the callers may have. Slots from FirstSymbol on hold
/// the values of the numeric symbols on entry.
constexpr unsigned FirstMayHold = 1 << 9, FirstSymbol = 1 << 10;

/// The memoized result of a nonlinear operation.
struct NonlinearResult {
  clang::BinaryOperatorKind Op;
  LinearExpr A, B, Result;
};

/// A symbolic heap with its call stack and numeric constraints. Copying is
/// cheap, because copies share their unmodified parts.
class State {
public:
  State();

  const Node &operator[](NodeId N) const { return *Nodes[N]; }
  /// Returns N for modification. This may invalidate earlier references to the
  /// node.
  Node &edit(NodeId N) { return Nodes[N].edit(); }
  NodeId add(Node New);
  /// Stores \p New under the id \p N, which must belong to a removed node.
  void put(NodeId N, Node New) { Nodes[N] = CopyOnWrite<Node>(std::move(New)); }
  /// Removes the node \p N, which must no longer be referenced.
  void remove(NodeId N) { Nodes[N] = {}; }
  bool has(NodeId N) const { return N < Nodes.size() && Nodes[N]; }
  NodeId end() const { return Nodes.size(); }
  /// Returns the complete object that contains N.
  NodeId rootOf(NodeId N) const;
  /// Returns V with forwarding nodes resolved.
  Value resolved(Value V) const;

  const Polyhedron &numbers() const { return *Numbers; }
  Polyhedron &editNumbers() { return Numbers.edit(); }

  /// A cache of the results of the latest nonlinear operations, such as
  /// products of two variables. May be null. Cleared by simplify().
  CopyOnWrite<std::vector<NonlinearResult>> Recent;

  /// Returns the number of frames. Frame 0 holds the variables with static
  /// storage duration.
  size_t depth() const { return Frames.size(); }
  const Frame &frame(size_t I) const { return *Frames[I]; }
  Frame &editFrame(size_t I) { return Frames[I].edit(); }
  const Frame &top() const { return *Frames.back(); }
  Frame &editTop() { return Frames.back().edit(); }
  void push(Frame New) { Frames.push_back(CopyOnWrite<Frame>(std::move(New))); }
  void pop() { Frames.pop_back(); }

  /// Visits N and its subobjects in preorder.
  void forEachPart(NodeId N, llvm::function_ref<void(NodeId)> Visit) const;
  /// Returns the nodes reachable from the frames in a canonical order: states
  /// of the same shape list corresponding nodes at the same positions.
  std::vector<NodeId> reachableNodes() const;
  /// Applies Change to all expressions of each node or frame that has an
  /// expression satisfying Concerns.
  void updateExprs(llvm::function_ref<bool(const LinearExpr &)> Concerns,
                   llvm::function_ref<void(LinearExpr &)> Change);

private:
  std::vector<CopyOnWrite<Node>> Nodes;
  llvm::SmallVector<CopyOnWrite<Frame>, 6> Frames;
  CopyOnWrite<Polyhedron> Numbers;
};

/// Visits a pattern and its nested patterns, preserving constness.
template <typename P, typename Visitor>
void forEachPattern(P &Obj, Visitor Visit) {
  Visit(Obj);
  for (auto &Part : Obj.Parts)
    forEachPattern(Part, Visit);
}

/// Visits the values of a node, excluding those of its subobjects.
template <typename N, typename Visitor>
void forEachValue(N &Obj, Visitor Visit) {
  if (Obj.K == Node::Cell || Obj.K == Node::ListSegment)
    Visit(Obj.V);
  if (Obj.K == Node::ListSegment)
    Visit(Obj.Back);
}

/// Visits the patterns of a node that point into other nodes.
template <typename N, typename Visitor>
void forEachInto(N &Obj, Visitor Visit) {
  for (auto &R : Obj.Segments)
    if (!R.Single)
      forEachPattern(R.Each, [&](auto &P) {
        if (P.K == Pattern::Into)
          Visit(P);
      });
}

/// Visits the linear expressions of a node, excluding those of its subobjects.
/// The order depends only on the node's shape.
template <typename N, typename Visitor>
void forEachExpr(N &Obj, Visitor Visit) {
  forEachValue(Obj, [&](auto &V) { Visit(V.N); });
  if (Obj.K != Node::Cell && Obj.K != Node::Struct)
    Visit(Obj.Length);
  if (Obj.Dimensions) {
    Visit(Obj.Dimensions->first);
    Visit(Obj.Dimensions->second);
  }
  if (Obj.K == Node::NumericArray)
    Visit(Obj.Elements.InitLength);
  if (Obj.Elements.IsString) {
    Visit(Obj.Elements.FirstNul);
    Visit(Obj.Elements.KnownNul);
  }
  if (Obj.Elements.LastScan) {
    Visit(Obj.Elements.LastScan->first);
    Visit(Obj.Elements.LastScan->second);
  }
  for (auto &R : Obj.Segments) {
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
