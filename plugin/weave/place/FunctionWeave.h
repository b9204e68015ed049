//===- FunctionWeave.h - Placing the sites of a function --------*- C++ -*-===//
//
// Traverses a function body in Clang's evaluation order and inserts each site
// in the first of these forms that preserves the program's behavior:
//
//   S  a statement before (or after) the enclosing statement
//          if (!(...)) reach_error();
//          x = a + b;
//   C  a check followed by the original tokens
//          (check(a, b), a + b)
//   T  operands stored in temporaries
//          (t2 = f(), t1 = i++, check(a[t1], t2), a[t1] += t2)
//   V  a helper that checks and computes the value
//          add_int(f(), g(), 7)
//
// The choice depends on whether the operands are *repeatable* (can be evaluated
// twice) and on which side effects of the statement precede them.
//
// Statements.cpp and Expressions.cpp implement the traversal. The functions
// declared here each instrument one kind of position and do not recurse.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_PLACE_FUNCTIONWEAVE_H
#define TRANSVER_WEAVE_PLACE_FUNCTIONWEAVE_H

#include "weave/place/Forms.h"
#include "weave/write/SiteWriter.h"

namespace transver {

/// The sites of a function, indexed by the AST node at which they are placed.
struct SitesByPlace {
  llvm::DenseMap<const clang::Stmt *, SiteList> BeforeNode, AfterNode,
      OnCondition;
  llvm::DenseMap<const clang::Stmt *, SiteList> OnReturn, OnSwitch, OnStatement;
  llvm::DenseMap<const clang::VarDecl *, SiteList> OnDeclaration;
  SiteList OnEntry, OnImplicitReturn;
  /// Lines already generated for the beginning of a statement.
  llvm::DenseMap<const clang::Stmt *, Codes> BodyLines;
  /// The statements that contain sites.
  llvm::DenseSet<const clang::Stmt *> Interesting;
  bool HasStatementExpressions = false;

  /// Returns false if the expressions directly in \p S need not be visited.
  bool isInteresting(const clang::Stmt *S) const {
    return HasStatementExpressions || Interesting.count(S);
  }
};

/// The state for weaving one function.
struct FunctionWeave {
  UnitWeave &Unit;
  const clang::FunctionDecl &F;
  SiteTemplates &Templates;
  clang::ASTContext &Context = Unit.Context;
  SitesByPlace Sites = SitesByPlace();
  Ledger Outcomes{Unit, F};
  Operands Program{Unit, F};
  SiteWriter Write{Program, Templates, Outcomes};
  BlockTemporaries Temps{Program};
  Forms FormBuilder{Program, Temps};
};

/// Weaves \p Sites into the function of \p C. \p AtEnd are the sites that run
/// after all exit handlers; they are passed for one function of the unit,
/// normally main.
void weaveFunction(UnitWeave &Unit, SiteTemplates &Templates, const CFA &C,
                   llvm::ArrayRef<Site> Sites, llvm::ArrayRef<Site> AtEnd = {});

/// Instruments the operation \p E after its operands have been visited, and
/// updates \p I, the summary of \p E. Defined in CheckedOperations.cpp.

void weaveOperation(FunctionWeave &W, const clang::Expr *E, Use U,
                    const SiteList &Before, const SiteList &After, ExprInfo &I);

// Accesses, loads and conversions (Accesses.cpp).

/// Inserts the code of \p Sites as statements before the statement of \p F.
void writeBefore(FunctionWeave &W, const SiteList &Sites, Frame &F);
/// Instruments the pointer or index of the lvalue \p E. The checks go before
/// the enclosing statement if \p MayHoist is set and that preserves the
/// behavior.
void weaveAccess(FunctionWeave &W, const clang::Expr *E, Use U,
                 const SiteList &Sites, bool MayHoist, ExprInfo &I);
/// Instruments the load from \p LValue.
void weaveLoad(FunctionWeave &W, const clang::Expr *LValue, Use U,
               const SiteList &Sites, ExprInfo &I);
/// Instruments the value of \p Operand before the conversion \p E.
void weaveConversion(FunctionWeave &W, const clang::Expr *E,
                     const clang::Expr *Operand, Use U, const SiteList &Sites,
                     ExprInfo &I);
/// Instruments the conversion of the first operand of `a ?: b`, which happens
/// only if that operand is nonzero.
void weaveElvisConversion(FunctionWeave &W,
                          const clang::BinaryConditionalOperator &E, Use U,
                          const SiteList &Sites, ExprInfo &I);

// Captured operands (Captures.cpp).

/// Records which operands must be saved in temporaries for \p S.
void requestCaptures(FunctionWeave &W, const Site &S);
/// Saves the visited expression \p E in a temporary if requestCaptures() marked
/// it.
void holdCapture(FunctionWeave &W, const clang::Expr *E, Use U, ExprInfo &I);
/// Returns true if an action of \p S uses a capture that satisfies \p Is.
bool namesCapture(UnitWeave &Unit, const Site &S,
                  llvm::function_ref<bool(unsigned, const clang::Expr *)> Is);

// Branches (Branches.cpp).

/// Instruments both outcomes of the atomic condition \p E. \p IsValueNeeded is
/// true if its value is also used, as in `E ?: b`.
void weaveCondition(FunctionWeave &W, const clang::Expr *E, Use U,
                    const SiteList &Sites, bool IsValueNeeded);
/// Turns the sites of \p Cond, the controlling expression of \p S, into
/// statements at the start of a branch or after a loop where possible, and
/// removes them from the pending sites.
void takeConditionLines(FunctionWeave &W, const clang::Expr *Cond,
                        const clang::Stmt *S, Frame &F);
/// Instruments the selection of a case by passing the controlling value to a
/// helper.
void weaveSwitch(FunctionWeave &W, const clang::SwitchStmt *S, Frame &F);

// Function entry, return and program end (EntryExit.cpp).

/// Arranges for \p AtEnd to run after all exit handlers. Returns the lines to
/// insert at the start of main.
Codes weaveProgramEnd(FunctionWeave &W, llvm::ArrayRef<Site> AtEnd);
/// Inserts \p First and the entry sites at the start of \p Body. Returns true
/// if it opened a block that the caller must close.
bool weaveEntry(FunctionWeave &W, const clang::CompoundStmt *Body, Codes First);
/// Inserts the sites of the return statement \p S after its value has been
/// visited.
void weaveReturn(FunctionWeave &W, const clang::ReturnStmt *S, bool IsPure,
                 Frame &F);

} // namespace transver

#endif
