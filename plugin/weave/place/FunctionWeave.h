//===- FunctionWeave.h - Placing the sites of a function --------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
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

/// The sites of a function (the operations at which an automaton must act),
/// indexed by the AST node at which their code is inserted.
struct SitesByPlace {
  llvm::DenseMap<const clang::Stmt *, SiteList> BeforeNode, AfterNode,
      OnCondition;
  llvm::DenseMap<const clang::Stmt *, SiteList> OnReturn, OnSwitch, OnStatement;
  llvm::DenseMap<const clang::VarDecl *, SiteList> OnDeclaration;
  SiteList OnEntry, OnImplicitReturn;
  /// For each statement, the lines of instrumentation that have already been
  /// generated and are to be inserted at its beginning.
  llvm::DenseMap<const clang::Stmt *, Codes> BodyLines;
  /// The statements that contain an operation to instrument.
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

/// Inserts the instrumentation for \p Sites into the function whose CFA is \p
/// C. \p AtEnd are the sites that run at the end of the program, after all exit
/// handlers; they are passed for only one function of the unit, normally
/// `main`.
void weaveFunction(UnitWeave &Unit, SiteTemplates &Templates, const CFA &C,
                   llvm::ArrayRef<Site> Sites, llvm::ArrayRef<Site> AtEnd = {});

/// Inserts the instrumentation \p Before and \p After around the operation \p
/// E, whose operands must have been visited already. Updates \p I, which
/// summarizes the side effects and the instrumentation in \p E. Defined in
/// CheckedOperations.cpp.

void weaveOperation(FunctionWeave &W, const clang::Expr *E, Use U,
                    const SiteList &Before, const SiteList &After, ExprInfo &I);

// Accesses, loads and conversions (Accesses.cpp).

/// Generates the instrumentation for \p Sites as statements, to be inserted
/// before the program statement F.S.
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

/// Marks the operands that the automaton's actions at the site \p S use and
/// that cannot simply be evaluated again, so that holdCapture() saves them in
/// temporaries.
void requestCaptures(FunctionWeave &W, const Site &S);
/// Saves the visited expression \p E in a temporary if requestCaptures() marked
/// it.
void holdCapture(FunctionWeave &W, const clang::Expr *E, Use U, ExprInfo &I);
/// Returns true if an action at the site \p S uses a captured operand (`$1`,
/// `$2`, ...) for which \p Is returns true. \p Is receives the number and the
/// expression of the capture.
bool namesCapture(UnitWeave &Unit, const Site &S,
                  llvm::function_ref<bool(unsigned, const clang::Expr *)> Is);

// Branches (Branches.cpp).

/// Instruments both outcomes of the atomic condition \p E. \p IsValueNeeded is
/// true if its value is also used, as in `E ?: b`.
void weaveCondition(FunctionWeave &W, const clang::Expr *E, Use U,
                    const SiteList &Sites, bool IsValueNeeded);
/// Where possible, instruments the outcomes of \p Cond, the condition of the
/// `if` or loop \p S, with statements at the start of a branch or after the
/// loop. The sites that are handled this way are removed from W.Sites, so that
/// the condition itself is not instrumented for them.
void takeConditionLines(FunctionWeave &W, const clang::Expr *Cond,
                        const clang::Stmt *S, Frame &F);
/// Instruments the choice of a case in the switch statement \p S. The
/// controlling value is passed to a generated function that switches over the
/// same labels and runs the instrumentation for each case.
void weaveSwitch(FunctionWeave &W, const clang::SwitchStmt *S, Frame &F);

// Function entry, return and program end (EntryExit.cpp).

/// Arranges for the instrumentation of the sites \p AtEnd to run at the end of
/// the program, after all exit handlers. Returns the lines to insert at the
/// start of `main`.
Codes weaveProgramEnd(FunctionWeave &W, llvm::ArrayRef<Site> AtEnd);
/// Inserts the lines \p First, followed by the instrumentation for the
/// function's entry, at the start of the function body \p Body. Returns true if
/// this opened a block that the caller must close.
bool weaveEntry(FunctionWeave &W, const clang::CompoundStmt *Body, Codes First);
/// Inserts the instrumentation for the return statement \p S, whose returned
/// expression must have been visited already. \p IsPure is true if that
/// expression has neither side effects nor instrumentation.
void weaveReturn(FunctionWeave &W, const clang::ReturnStmt *S, bool IsPure,
                 Frame &F);

} // namespace transver

#endif
