//===- Builder.h - From the AST to a CFA (private) --------------*- C++ -*-===//
//
// One forward walk over a function's body. It stands at a location of a draft;
// every operation that it meets becomes an edge from there to a new location,
// where it stands next. After a jump it stands at a new location without
// in-edges, so that unreachable code needs no special case.
//
// Joins are made with blank edges, as many as are convenient; simplify() merges
// their ends when the automaton is complete and the loop heads are known, if
// somebody asks for either.
//
//   CFADraft         Build.cpp        locations, edges, simplification
//   BlockLinks       Steps.cpp        what is next, as Clang's CFG says (Flow.h)
//   StatementEdges   Steps.cpp        the steps of a function in the order of its text
//   ExpressionEdges  Expressions.cpp  evaluation order, conditions, bounds of arrays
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

/// The `while`, `for` and `do` statements of a function as a forest. A loop is
/// named by its index; NoLoop is the function itself.
struct LoopForest {
  static constexpr unsigned NoLoop = ~0u;
  struct Loop {
    LocationId Head; ///< where its head is if the loop can go round
    unsigned Parent; ///< the loop around it, or NoLoop
  };
  std::vector<Loop> Loops;
  std::vector<unsigned> Innermost; ///< the loop that each location lies in
};

/// An automaton under construction, and where the walk stands in it.
class CFADraft {
public:
  /// With an entry, where the walk stands, and an exit. It takes the memory of Old, if
  /// that is not null, and has room for so many locations.
  CFADraft(const clang::FunctionDecl &F, bool NotesPlaces, CFA *Old = nullptr,
           size_t Capacity = 0);

  std::unique_ptr<CFA> G;
  const bool NotesPlaces;
  LocationId Cur = 0;
  const clang::Stmt *Statement = nullptr; ///< of the edges that are made now
  LocationId Other = NoLocation;          ///< a second exit, of a part
  LocationId Dispatch = NoLocation;       ///< all computed gotos go through it
  LoopForest Forest;

  LocationId newLocation();
  /// Where control is now, so a location that was created earlier lies in the
  /// loop that is being built.
  void moveTo(LocationId L);
  /// What happens next stands at Where, if nothing has been said about that yet.
  void markPlace(clang::SourceLocation Where);
  void notePlace(const clang::Stmt *S, ControlPoint::Kind K, LocationId L) {
    if (NotesPlaces)
      G->Places[{S, K}] = L;
  }
  void connect(LocationId From, LocationId To, Operation Op);
  /// An operation from Cur to a new location.
  void step(Operation Op);
  void evaluate(const clang::Stmt *Node) {
    step({Operation::Kind::Evaluate, Node});
  }
  /// A blank edge from Cur.
  void link(LocationId To) { connect(Cur, To, Operation()); }

  /// Goes to the new head of the loop S.
  LocationId enterLoop(const clang::Stmt *S);
  void leaveLoop();
  LocationId headOf(const clang::Stmt *Loop) const {
    return Heads.lookup(Loop);
  }
  /// Of a LabelStmt or a SwitchCase.
  LocationId labelLocation(const clang::Stmt *Label);

  void simplify();
  /// Whether control may come to L, if every location but those that merge is entered.
  bool isEntered(LocationId L) const;

private:
  /// Whether L stays when the ends of blank edges are merged.
  bool isKept(const Location &Loc, LocationId L) const;

  unsigned CurrentLoop = LoopForest::NoLoop;
  llvm::DenseMap<const clang::Stmt *, LocationId> Heads, Labels;
};

/// Marks the loop heads of a complete draft, and clears Location::Loop where a loop
/// statement makes no loop.
void findLoopHeads(CFADraft &Draft, clang::ASTContext &Context);

/// Where the blocks of Clang's CFG lie in a draft.
class BlockLinks {
public:
  BlockLinks(CFADraft &Draft, Flow &Control) : Draft(Draft), Control(Control) {}

  /// Enters S, which has a flow of its own, and returns its exit.
  BlockId enter(const clang::Stmt *S, clang::ASTContext &Context);
  void startBlock() { Draft.Cur = Begin = Draft.newLocation(); }
  /// The block that Step ends, if it ends one.
  BlockId endBlock(const void *Step);
  /// Leads control to where it goes when Step, a statement or a declaration, is over.
  void end(const void *Step);
  /// Lets Walk take the steps of E, in the middle of another step.
  void inside(const clang::StmtExpr *E, llvm::function_ref<void()> Walk);
  /// Where control comes to B from elsewhere.
  LocationId top(BlockId B);
  /// Leads from the top of each block to its first step, when all steps have been taken.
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
    /// Where the steps began of which it has the last; and those of a statement expression.
    LocationId Start = NoLocation, Resume = NoLocation;
  };
  std::vector<BlockPlaces> Places;
  LocationId Begin = 0; ///< where the steps began after the last end of a block
};

class StatementEdges;

/// Makes the edges of expressions.
class ExpressionEdges {
public:
  ExpressionEdges(CFADraft &Draft, StatementEdges &Statements,
                  clang::ASTContext &Context, CFADetail Wanted)
      : Draft(Draft), Statements(Statements), Context(Context), Wanted(Wanted) {
  }

  /// IsAccessed: what the pointer E points to is.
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
  /// Declarators of one declaration can share a type; its bounds are evaluated once.
  ExprSet EvaluatedBounds;
};

/// Makes the edges of statements.
class StatementEdges {
public:
  StatementEdges(CFADraft &Draft, Flow &Control, clang::ASTContext &Context,
                 CFADetail Wanted)
      : Blocks(Draft, Control), Values(Draft, *this, Context, Wanted),
        Draft(Draft), Control(Control), Context(Context) {}

  /// S with a flow of its own: the function's body, or what Clang's CFG of it lacks.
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
  /// Of the loop whose condition is being evaluated.
  BlockId BreakTo = NoBlock;
  LocationId ContinueTo = NoLocation;
};

} // namespace transver

#endif
