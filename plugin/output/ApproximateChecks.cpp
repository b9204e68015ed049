//===- ApproximateChecks.cpp - Sources of false alarms --------------------===//
// SPDX-License-Identifier: Apache-2.0
//
// A replay confirms an alarm by running the instrumented program, so it cannot
// expose a check that is itself too strict. This syntactic query finds the
// constructs for which that happens: storage that the leak check does not scan,
// objects that are larger than their types, and initialization that is not
// tracked. For such a program, the driver reports a memory violation only if a
// sanitizer shows it in the unmodified program too.
//
//===----------------------------------------------------------------------===//

#include "output/ProgramFacts.h"
#include "support/Compat.h"
#include "support/Library.h"
#include "support/ModelCode.h"
#include "support/Reached.h"
#include "support/Types.h"
#include "support/ast/Children.h"

using namespace clang;

namespace transver {
namespace {

/// Returns true if \p S may end the program normally.
bool mayCallExit(const Stmt *S) {
  bool Exits = false;
  const auto Note = [&](const Stmt *Part) {
    const FunctionDecl *F = directCalleeOf(Part);
    Exits |= F && has(*F, Trait::Exits);
    return F;
  };
  forEachIn(S, [&](const Stmt *Part) {
    if (const FunctionDecl *F = Note(Part); F && !Exits && hasOwnBody(*F))
      for (const Decl *Reached : reachedFrom(*F->getDefinition()))
        forEachIn(Reached->getBody(), Note);
  });
  return Exits;
}

StringRef describeImpreciseVariable(const VarDecl &V) {
  const RecordDecl *Record = V.getType()->getAsRecordDecl();
  if (V.getInit() && Record && Record->hasFlexibleArrayMember())
    return "an initialized flexible array member";
  return V.getInit() && V.getType()->isVariablyModifiedType()
             ? "a pointer to a variable-length array"
             : "";
}

/// Returns true if the program may exit after \p S has initialized a pointer,
/// but before the end of its declaration or the first iteration of its loop.
bool exitsBeforeRegistration(const Stmt &S) {
  const auto *For = dyn_cast<ForStmt>(&S);
  const auto *Declaration =
      dyn_cast_or_null<DeclStmt>(For ? For->getInit() : &S);
  if (!Declaration)
    return false;
  bool HasPointer = false;
  for (const Decl *D : Declaration->decls())
    if (const auto *V = dyn_cast<VarDecl>(D); V && V->getInit()) {
      if (HasPointer && mayCallExit(V->getInit()))
        return true;
      HasPointer |= holdsPointer(V->getType(), V->getASTContext());
    }
  return For && HasPointer && mayCallExit(For->getCond());
}

/// Returns true if \p Target is an element of a parameter of main().
bool isProgramArgument(const Expr *Target) {
  if (!Target ||
      !isa<ArraySubscriptExpr, UnaryOperator>(Target->IgnoreParens()))
    return false;
  const VarDecl *V =
      namedVariable(cast<Expr>(*Target->IgnoreParens()->child_begin())
                        ->IgnoreParenImpCasts());
  const auto *F = V && isa<ParmVarDecl>(V)
                      ? dyn_cast<FunctionDecl>(V->getDeclContext())
                      : nullptr;
  return F && (F->isMain() || F->getName() == RenamedMain);
}

StringRef describeImpreciseStmt(const Stmt &S, const ASTContext &Context) {
  if (exitsBeforeRegistration(S))
    return "an exit within a declaration";
  if (isProgramArgument(targetOf(&S)))
    return "a write to the arguments of main()";
  for (const VarDecl *V : variablesDeclaredBy(&S))
    if (!describeImpreciseVariable(*V).empty())
      return describeImpreciseVariable(*V);
  if (const auto *Call = dyn_cast<CallExpr>(&S);
      Call && Call->getDirectCallee() &&
      has(*Call->getDirectCallee(), Trait::ExtendsAllocation))
    return "an allocation that the library extends";
  if (!isa<CastExpr, UnaryOperator>(S) ||
      !cast<Expr>(S).getType()->isPointerType())
    return "";
  const Expr *Operand = cast<Expr>(*S.child_begin())->IgnoreParens();
  if (isa<CompoundLiteralExpr>(Operand) &&
      holdsPointer(Operand->getType(), Context))
    return "a pointer in a compound literal";
  const RecordDecl *Whole =
      cast<Expr>(S).getType()->getPointeeType()->getAsRecordDecl();
  if (isa<ExplicitCastExpr>(S) && Whole && !Whole->field_empty() &&
      Operand->getType()->isPointerType() &&
      Context.hasSameUnqualifiedType(Whole->field_begin()->getType(),
                                     Operand->getType()->getPointeeType()))
    return "a cast from a member to its struct";
  return "";
}

} // namespace

StringRef findImpreciselyChecked(const Decl &D) {
  const auto *V = dyn_cast<VarDecl>(&D);
  const auto *F = dyn_cast<FunctionDecl>(&D);
  if (V ? isModelCode(*V) : !F || isModelCode(*F))
    return "";
  StringRef Found = V ? describeImpreciseVariable(*V) : "";
  forEachIn(V ? V->getInit() : F->getBody(), [&](const Stmt *S) {
    if (Found.empty())
      Found = describeImpreciseStmt(*S, D.getASTContext());
  });
  return Found;
}

} // namespace transver
