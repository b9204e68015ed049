//===- FunctionWeave.h - Where a site may stand -----------------*- C++ -*-===//
//
// Walks the body of a function in the order in which Clang evaluates it and
// places each site in the first form that is exact:
//
//   S  a statement before (or after) the one that it is in
//          if (!(...)) reach_error();
//          x = a + b;
//   C  a check, and the original tokens
//          (check(a, b), a + b)
//   T  temporaries of the block
//          (t2 = f(), t1 = i++, check(a[t1], t2), a[t1] += t2)
//   V  a helper that computes the value
//          add_int(f(), g(), 7)
//
// The walk knows of every expression whether it can be evaluated twice
// (`repeatable`) and what of the statement was evaluated before it; these
// decide the form.
//
//
// Statements.cpp and Expressions.cpp are the walk. What is done at one kind of place is a
// function that is declared here, and does not walk itself.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_PLACE_FUNCTIONWEAVE_H
#define TRANSVER_WEAVE_PLACE_FUNCTIONWEAVE_H

#include "weave/place/Forms.h"
#include "weave/write/SiteWriter.h"

namespace transver {

/// The sites of a function, by the part of the tree at which the walk meets them.
struct SitesByPlace {
  llvm::DenseMap<const clang::Stmt *, SiteList> BeforeNode, AfterNode,
      OnCondition;
  llvm::DenseMap<const clang::Stmt *, SiteList> OnReturn, OnSwitch, OnStatement;
  llvm::DenseMap<const clang::VarDecl *, SiteList> OnDeclaration;
  SiteList OnEntry, OnFallOff;
  /// Those that are written already, as lines at the beginning of a statement.
  llvm::DenseMap<const clang::Stmt *, Codes> BodyLines;
  /// The statements that sites stand in.
  llvm::DenseSet<const clang::Stmt *> Interesting;
  bool HasStatementExpressions = false;

  /// False if what the statement S evaluates itself need not be visited.
  bool isInteresting(const clang::Stmt *S) const {
    return HasStatementExpressions || Interesting.count(S);
  }
};

/// One function while it is woven.
struct FunctionWeave {
  UnitWeave &Unit;
  const clang::FunctionDecl &F;
  SiteTemplates &Templates;
  clang::ASTContext &Context = Unit.Context;
  SitesByPlace Sites = SitesByPlace();
  Ledger Book{Unit, F};
  Operands Program{Unit, F};
  SiteWriter Write{Program, Templates, Book};
  BlockTemporaries Temps{Program};
  Forms Made{Program, Temps};
};

/// Weaves Sites into the function of C. AtEnd: what is to be done after the exit
/// handlers; of main only.
void weaveFunction(UnitWeave &Unit, SiteTemplates &Templates, const CFA &C,
                   llvm::ArrayRef<Site> Sites, llvm::ArrayRef<Site> AtEnd = {});

// Operations whose operands have been visited (CheckedOperations.cpp). I is what is known of
// E, and learns what is done.

void weaveOperation(FunctionWeave &W, const clang::Expr *E, Use U,
                    const SiteList &Before, const SiteList &After, ExprInfo &I);

// What an operation needs (Accesses.cpp).

/// Form S: the sites as statements before the one that F is of.
void writeBefore(FunctionWeave &W, const SiteList &Sites, Frame &F);
/// The pointer or index of the lvalue E; as statements ahead if MayBeAhead and that is exact.
void weaveAccess(FunctionWeave &W, const clang::Expr *E, Use U,
                 const SiteList &Sites, bool MayBeAhead, ExprInfo &I);
/// The object LValue, which is read.
void weaveLoad(FunctionWeave &W, const clang::Expr *LValue, Use U,
               const SiteList &Sites, ExprInfo &I);
/// The value of Operand, before the conversion E of it.
void weaveConversion(FunctionWeave &W, const clang::Expr *E,
                     const clang::Expr *Operand, Use U, const SiteList &Sites,
                     ExprInfo &I);
/// The same for the first operand of `a ?: b`, which is converted if it counts.
void weaveChosen(FunctionWeave &W, const clang::BinaryConditionalOperator &E,
                 Use U, const SiteList &Sites, ExprInfo &I);

// What an operation captures (Captures.cpp).

/// Notes which operands must be held for S.
void requestCaptures(FunctionWeave &W, const Site &S);
/// Holds E, which has been visited, if an operation asks for it.
void holdCapture(FunctionWeave &W, const clang::Expr *E, Use U, ExprInfo &I);
/// True if an operation of S names a capture of which Is holds.
bool namesCapture(UnitWeave &Unit, const Site &S,
                  llvm::function_ref<bool(unsigned, const clang::Expr *)> Is);

// Outcomes (Branches.cpp).

/// The atomic condition E. ValueCounts: it is the first operand of `a ?: b`.
void weaveCondition(FunctionWeave &W, const clang::Expr *E, Use U,
                    const SiteList &Sites, bool ValueCounts);
/// Takes the sites of Cond, the controlling expression of S, that can stand
/// as statements: at the beginning of a body, behind a loop.
void takeConditionLines(FunctionWeave &W, const clang::Expr *Cond,
                        const clang::Stmt *S, Frame &F);
/// What happens when a label is chosen: a helper is told the value of the controlling
/// expression.
void weaveSwitch(FunctionWeave &W, const clang::SwitchStmt *S, Frame &F);

// Beginnings and ends (Ends.cpp).

/// Makes the library run AtEnd after all exit handlers; gives the lines for main's entry.
Codes weaveProgramEnd(FunctionWeave &W, llvm::ArrayRef<Site> AtEnd);
/// Writes First and the sites of the entry; true if it has opened a block around Body.
bool weaveEntry(FunctionWeave &W, const clang::CompoundStmt *Body, Codes First);
/// The sites of S, whose value has been visited.
void weaveReturn(FunctionWeave &W, const clang::ReturnStmt *S, bool IsPure,
                 Frame &F);

} // namespace transver

#endif
