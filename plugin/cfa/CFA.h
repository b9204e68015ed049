//===- CFA.h - Control-flow automata ----------------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A control-flow automaton (TransVer, section 3) is (L, l0, G): locations, an
// initial location, and edges that carry one operation each. A compound
// expression becomes a sequence of edges in Clang's evaluation order: first the
// operands, then the operation. In a condition, `&&`, `||`, `?:` and `!` are
// not operations but control flow: each atomic condition is a pair of assume
// edges that lead directly to the respective successors.
//
// Each function with a body has one CFA. Unevaluated code has no edges: sizeof
// of a fixed-size type, unselected generic associations, typeof, and constant
// contexts such as case labels.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_CFA_CFA_H
#define TRANSVER_CFA_CFA_H

#include "clang/AST/ASTContext.h"
#include "clang/AST/Decl.h"
#include "clang/AST/Expr.h"
#include "clang/AST/Stmt.h"
#include "llvm/ADT/BitVector.h"
#include "llvm/ADT/SmallVector.h"
#include "llvm/Support/raw_ostream.h"
#include <map>
#include <memory>
#include <vector>

namespace transver {

using LocationId = unsigned;
using EdgeId = unsigned;

/// The operation that a CFA edge performs. Each edge has at most one.
struct Operation {
  enum class Kind {
    Blank,    ///< No operation: a join, a jump, or the end of a scope.
    Evaluate, ///< Node is an Expr: arithmetic, comparison, dereference (`*`,
              ///< `->`), subscript, assignment, ++, --, address-of, value of a
              ///< conditional or logical expression, va_arg ..., or an AsmStmt.
              ///< Casts, `.` and loads of variables have no edges.
    /// An object is read. Node is the lvalue-to-rvalue conversion. Such edges
    /// are built only if CFADetail::Loads is set.
    Load,
    /// The old value of the operand of a compound assignment, `++` or `--` is
    /// read. Node is that operator.
    Read,
    /// A value is converted to an integer type. Node is a cast, or an
    /// assignment, `++` or `--` that converts the value before storing it. Such
    /// edges are built only if CFADetail::Conversions is set.
    Convert,
    /// Control passes to the callee, after the arguments have been evaluated.
    /// Node is the CallExpr.
    Call,
    /// Control returns from the callee with its result. Node is the CallExpr. A
    /// call of a noreturn function has no such edge.
    Return,
    /// Node is the DeclStmt: the lifetime of Var begins. Its array bounds and
    /// initializer were evaluated by earlier edges.
    Declare,
    /// A branch is taken. Either Node is an atomic condition and Truth is its
    /// outcome, or Node is a SwitchStmt and Case is the selected label (null if
    /// no label matches).
    Assume,
    FunctionEntry, ///< the virtual first edge of a function
    /// The function returns. Node is the ReturnStmt, or null if control falls
    /// off the end of the body.
    FunctionReturn,
  };
  Kind K = Kind::Blank;
  const clang::Stmt *Node = nullptr;
  const clang::VarDecl *Var = nullptr;
  const clang::SwitchCase *Case = nullptr;
  bool Truth = true;
  /// For Evaluate: Node is a `*`, `->` or `[]` whose address alone is used, as
  /// in `&p->a[1]`, so no memory is accessed.
  bool IsPlaceOnly = false;
};

struct Edge {
  LocationId From, To;
  Operation Op;
  /// The innermost statement that contains the operation. Null for edges with
  /// no counterpart in the source, such as the function entry, for the array
  /// bounds of parameters, and for the edges that dispatch computed gotos to
  /// their labels.
  const clang::Stmt *Statement = nullptr;
};

/// The attributes of a location, without its edges.
struct LocationInfo {
  /// If this location is the head of a `while`, `for` or `do` loop, the loop
  /// statement. Null for the head of a loop formed by `goto`.
  const clang::Stmt *Loop = nullptr;
  /// the label at this location, if any
  const clang::LabelDecl *Label = nullptr;
  /// The source location of the next operation, used for line numbers.
  clang::SourceLocation Where;
  bool IsLoopHead = false;
  /// For a loop head, the number of enclosing loops.
  unsigned short LoopDepth = 0;
};

/// A location with its edges.
struct Location : LocationInfo {
  llvm::SmallVector<EdgeId, 2> Out, In;
};

/// A program point between the evaluations of statements.
struct ControlPoint {
  enum class Kind {
    Before,    ///< S is about to be executed
    Head,      ///< the head of loop S, before its condition if it has one
    Increment, ///< before the third expression of the `for` statement S
    Condition, ///< before the condition of the `do` statement S
    End        ///< S is null: control falls off the end of the function
  };
  const clang::Stmt *S = nullptr;
  Kind K = Kind::End;
  bool operator<(const ControlPoint &O) const {
    return std::make_pair(S, K) < std::make_pair(O.S, O.K);
  }
  bool operator==(const ControlPoint &O) const { return S == O.S && K == O.K; }
};

/// Selects the optional parts of a CFA.
struct CFADetail {
  bool Places = false; ///< Fill in CFA::Places.
  bool Loads = false;  ///< Add an edge for each read of an object.
  /// Add an edge for each conversion to an integer type.
  bool Conversions = false;
  /// Compute loop heads and their depths.
  bool Loops = true;
  /// Contract blank edges. A client that only enumerates edges saves a third of
  /// the construction time by disabling this and Loops.
  bool Joins = true;
};

struct Flow;

/// The control-flow automaton of one function. Does not own the AST.
class CFA {
public:
  const clang::FunctionDecl *Function = nullptr;
  /// The locations, indexed by LocationId. This is a SmallVector because it
  /// moves its elements when it grows, whereas std::vector would copy them.
  llvm::SmallVector<Location, 0> Locations;
  std::vector<Edge> Edges;
  /// The initial location. Its only outgoing edge is FunctionEntry.
  LocationId Entry = 0;
  LocationId Exit = 0; ///< The target of every FunctionReturn edge.
  /// Maps each control point to its location. Filled in only if
  /// CFADetail::Places is set.
  std::map<ControlPoint, LocationId> Places;
  bool HasStatementExpressions = false;

  /// Builds the CFA of F, which must have a body. Never fails: a computed goto
  /// gets an edge to every possible target. Old is a discarded CFA whose
  /// storage is reused. Known, initially empty, caches Clang's CFG for callers
  /// that build the CFA of F repeatedly.
  static std::unique_ptr<CFA> build(const clang::FunctionDecl &F,
                                    clang::ASTContext &Context,
                                    CFADetail Wanted = CFADetail(),
                                    std::unique_ptr<CFA> Old = nullptr,
                                    Flow *Known = nullptr);

  /// The fragment of a CFA that buildPart() returns. It evaluates the
  /// expression E of the statement Whole or, if E is null, executes the simple
  /// statement Whole (a declaration or a return). A condition ends in Exit if
  /// it is true and in IfFalse otherwise.
  struct Part {
    std::unique_ptr<CFA> Automaton;
    LocationId IfFalse = 0;
  };
  static Part buildPart(const clang::FunctionDecl &F, const clang::Expr *E,
                        const clang::Stmt *Whole, bool IsCondition,
                        clang::ASTContext &Context);
};

/// Returns the locations of \p C that are reachable from its entry. By default,
/// both branches of every condition count as feasible. If an AST context is
/// passed as \p Constants, constant conditions are evaluated and only the
/// branch taken is followed.
llvm::BitVector reachableLocations(const CFA &C,
                                   clang::ASTContext *Constants = nullptr);

/// Returns the locations of the loop with the given head, including nested
/// loops: those on a cycle through Head that avoids the heads of enclosing
/// loops.
llvm::BitVector loopRegion(const CFA &C, LocationId Head,
                           clang::ASTContext &Context);

/// Returns true if \p E is a branch edge that cannot be taken because its
/// condition is a constant with the opposite value.
bool isNeverTaken(const Edge &E, clang::ASTContext &Context);

/// Returns the source text of \p Op on one line, truncated if it is long: `x <
/// 127`, `[!(x < 127)]`, `call f(x)`. Returns an empty string for a blank edge.
std::string textOf(const Operation &Op, const clang::ASTContext &Context);

/// Returns the source location of Op, which is invalid for virtual edges.
clang::SourceLocation placeOf(const Operation &Op);

/// Writes the automaton as text: one line per location and per edge.
void dumpCFA(llvm::raw_ostream &OS, const CFA &C, clang::ASTContext &Context);

/// Writes the automata as JSON, an array with an object for each function.
void dumpCFAsAsJSON(llvm::raw_ostream &OS, llvm::ArrayRef<const CFA *> Automata,
                    clang::ASTContext &Context);

/// Writes the automata as one Graphviz digraph.
void dumpCFAsAsDot(llvm::raw_ostream &OS, llvm::ArrayRef<const CFA *> Automata,
                   clang::ASTContext &Context);

} // namespace transver

#endif
