//===- Builder.h - Internals of CFA construction ----------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A CFA is built in one forward walk over the function body. The builder has a
// current location; each operation adds an edge from there to a new location,
// which becomes current. After a jump the current location is a new one without
// incoming edges, so unreachable code needs no special case.
//
// Joins use blank edges freely. If requested, loop heads are found once the
// graph is complete, and simplify() then contracts the blank edges.
//
//   CFADraft         Build.cpp        locations, edges, simplification
//   BlockLinks       Steps.cpp        successors, from Clang's CFG (Flow.h)
//   StatementEdges   Steps.cpp        statements, in source order
//   ExpressionEdges  Expressions.cpp  evaluation order, conditions, VLA bounds
//   findLoopHeads    Loops.cpp
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_CFA_BUILDER_H
#define TRANSVER_CFA_BUILDER_H

#include "cfa/CFA.h"
#include "cfa/Flow.h"
#include "clang/AST/StmtOpenMP.h"
#include "llvm/ADT/DenseMap.h"
#include "llvm/ADT/DenseSet.h"

namespace transver {

constexpr LocationId NoLocation = ~0u;

/// The nesting structure of the `while`, `for` and `do` statements of a
/// function. A loop is identified by its index in Loops; NoLoop stands for the
/// code outside all loops.
struct LoopForest {
  static constexpr unsigned NoLoop = ~0u;
  struct Loop {
    LocationId Head; ///< the loop's head, provided that it can iterate
    unsigned Parent; ///< the enclosing loop, or NoLoop
  };
  std::vector<Loop> Loops;
  std::vector<unsigned> Innermost; ///< the innermost loop of each location
};

/// A CFA under construction, with the builder's current location.
class CFADraft {
public:
  /// Creates the entry, which becomes current, and the exit. Reuses the storage
  /// of Old if it is not null, and reserves Capacity locations.
  CFADraft(const clang::FunctionDecl &F, bool NotesPlaces, CFA *Old = nullptr,
           size_t Capacity = 0);

  std::unique_ptr<CFA> G;
  const bool NotesPlaces;
  LocationId Cur = 0;
  /// the statement that new edges belong to
  const clang::Stmt *Statement = nullptr;
  /// When a CFA::Part is built for a condition, the exit location that is
  /// reached if the condition is false.
  LocationId Other = NoLocation;
  /// The location through which all computed gotos pass.
  LocationId Dispatch = NoLocation;
  LoopForest Forest;

  LocationId newLocation();
  /// Makes L current, and records it as part of the loop being built.
  void moveTo(LocationId L);
  /// Sets the source location of Cur to Where, unless it already has one.
  void markPlace(clang::SourceLocation Where);
  void notePlace(const clang::Stmt *S, ControlPoint::Kind K, LocationId L) {
    if (NotesPlaces)
      G->Places[{S, K}] = L;
  }
  void connect(LocationId From, LocationId To, Operation Op);
  /// Adds an edge from Cur to a new location, which becomes current.
  void step(Operation Op);
  void evaluate(const clang::Stmt *Node) {
    step({Operation::Kind::Evaluate, Node});
  }
  /// Adds a blank edge from Cur to To.
  void link(LocationId To) { connect(Cur, To, Operation()); }

  /// Creates the head of the loop S and makes it current.
  LocationId enterLoop(const clang::Stmt *S);
  void leaveLoop();
  LocationId headOf(const clang::Stmt *Loop) const {
    return Heads.lookup(Loop);
  }
  /// Returns the location of a LabelStmt or SwitchCase, creating it on demand.
  LocationId labelLocation(const clang::Stmt *Label);

  void simplify();
  /// Returns true if L will have a predecessor once blank edges are contracted.
  bool isEntered(LocationId L) const;

private:
  /// Returns true if L survives the contraction of blank edges.
  bool isKept(const Location &Loc, LocationId L) const;

  unsigned CurrentLoop = LoopForest::NoLoop;
  llvm::DenseMap<const clang::Stmt *, LocationId> Heads, Labels;
};

/// Marks the loop heads in the completed graph \p Draft, and clears
/// Location::Loop for loop statements that cannot iterate.
void findLoopHeads(CFADraft &Draft, clang::ASTContext &Context);

/// Maps the blocks of Clang's CFG to locations of a draft.
class BlockLinks {
public:
  BlockLinks(CFADraft &Draft, Flow &Control) : Draft(Draft), Control(Control) {}

  /// Starts building the statement \p S, for which a separate Clang CFG is
  /// constructed. Returns the exit block of that CFG.
  BlockId enter(const clang::Stmt *S, clang::ASTContext &Context);
  void startBlock() { Draft.Cur = Begin = Draft.newLocation(); }
  /// Returns the basic block whose last element is the statement or declaration
  /// \p Step, or NoBlock if \p Step does not end a block.
  BlockId endBlock(const void *Step);
  /// Connects the end of Step, a statement or declaration, to its successor.
  void end(const void *Step);
  /// Calls Walk to build the body of the statement expression E, in the middle
  /// of the enclosing expression.
  void inside(const clang::StmtExpr *E, llvm::function_ref<void()> Walk);
  /// Returns the location at which other blocks enter B.
  LocationId top(BlockId B);
  /// Connects the entry location of each basic block to the block's first
  /// statement. Called once, after all statements have been built.
  void connectBlocks();

private:
  void fallInto(BlockId B);
  LocationId find(BlockId B);
  bool isExit(BlockId B) const {
    return Control.Blocks[B].Next == NoBlock && Places[B].Start == NoLocation &&
           B != Control.IndirectGotoBlock;
  }

  CFADraft &Draft;
  Flow &Control;
  struct BlockPlaces {
    LocationId Top = NoLocation;
    /// Start is the location of the first statement in the straight-line
    /// sequence that ends this block. Resume is where evaluation continues
    /// after a statement expression in the block.
    LocationId Start = NoLocation, Resume = NoLocation;
  };
  std::vector<BlockPlaces> Places;
  /// The start of the current straight-line sequence of statements.
  LocationId Begin = 0;
};

class StatementEdges;

/// Builds the edges of expressions.
class ExpressionEdges {
public:
  ExpressionEdges(CFADraft &Draft, StatementEdges &Statements,
                  clang::ASTContext &Context, CFADetail Wanted)
      : Draft(Draft), Statements(Statements), Context(Context), Wanted(Wanted) {
  }

  /// Adds the edges that evaluate \p E. \p IsAccessed is true if \p E is a
  /// pointer and the object that it points to is then accessed.
  void value(const clang::Expr *E, bool IsAccessed = false);
  void children(const clang::Stmt *S);
  void condition(const clang::Expr *E, LocationId True, LocationId False);
  void bounds(clang::QualType T);

private:
  using ExprSet = llvm::DenseSet<const clang::Expr *>;

  void convert(const clang::Expr *E);
  void branch(const clang::Expr *Atom, LocationId True, LocationId False);
  void branchConverted(const clang::BinaryConditionalOperator *E,
                       LocationId True, LocationId False);
  void binary(const clang::BinaryOperator *E, bool IsAccessed);
  void unary(const clang::UnaryOperator *E, bool IsAccessed);
  void place(const clang::Expr *E, bool IsOperand, bool IsAccessed = false);
  void call(const clang::CallExpr *E);
  void choice(const clang::ConditionalOperator *E);
  void choice(const clang::BinaryConditionalOperator *E);
  void initializers(const clang::InitListExpr *E, ExprSet &Seen);
  void pseudoObject(const clang::PseudoObjectExpr *E);
  void atomic(const clang::AtomicExpr *E);
  void sizeOf(const clang::UnaryExprOrTypeTraitExpr *E);

  CFADraft &Draft;
  StatementEdges &Statements;
  clang::ASTContext &Context;
  const CFADetail Wanted;
  /// The array size expressions that already have edges. Several declarators
  /// can share a variable-length array type, whose sizes are evaluated only
  /// once.
  ExprSet EvaluatedBounds;
};

/// Builds the edges of statements.
class StatementEdges {
public:
  StatementEdges(CFADraft &Draft, Flow &Control, clang::ASTContext &Context,
                 CFADetail Wanted)
      : Blocks(Draft, Control), Values(Draft, *this, Context, Wanted),
        Draft(Draft), Control(Control), Context(Context) {}

  /// Builds the edges of \p S from a separate Clang CFG. \p S is the function
  /// body, or a statement that the CFG of the function omits.
  void body(const clang::Stmt *S);
  void statement(const clang::Stmt *S);
  void declaration(const clang::DeclStmt *S);

  BlockLinks Blocks;
  ExpressionEdges Values;

private:
  void whole(const clang::Expr *E);
  void decide(const clang::Stmt *S, const clang::Expr *Condition,
              LocationId Again = NoLocation);
  void jump(const clang::Stmt *S, LocationId To);
  void assembly(const clang::AsmStmt *S);
  void ifStatement(const clang::IfStmt *S);
  LocationId enterLoop(const clang::Stmt *S);
  void whileStatement(const clang::WhileStmt *S);
  void forStatement(const clang::ForStmt *S);
  void doStatement(const clang::DoStmt *S);
  void switchStatement(const clang::SwitchStmt *S);
  void returnStatement(const clang::ReturnStmt *S);
  void directive(const clang::OMPExecutableDirective *S);

  CFADraft &Draft;
  const Flow &Control;
  clang::ASTContext &Context;
  /// The targets of `break` and `continue` for the loop whose condition is
  /// being built. A condition can contain such jumps in a statement expression.
  BlockId BreakTo = NoBlock;
  LocationId ContinueTo = NoLocation;
};

} // namespace transver

#endif
