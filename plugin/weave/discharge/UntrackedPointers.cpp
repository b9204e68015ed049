//===- UntrackedPointers.cpp - Pointers outside heap blocks ---------------===//
// SPDX-License-Identifier: Apache-2.0

#include "weave/discharge/UntrackedPointers.h"
#include "support/Library.h"
#include "support/ModelCode.h"
#include "support/Types.h"
#include "support/ast/Attributes.h"
#include "support/ast/Children.h"
#include "support/ast/LValue.h"
#include "clang/AST/Attr.h"
#include "clang/Basic/Builtins.h"
#include "clang/Basic/SourceManager.h"
#include "llvm/ADT/SetVector.h"

using namespace clang;

namespace transver {
namespace {

constexpr const char
    *MovedPointer =
        "pointer arithmetic that moves outside an allocation may go undetected",
    *IntoVariable = "the bounds and lifetime of variables accessed through "
                    "pointers are not tracked",
    *FromElsewhere =
        "pointers that do not come from an allocator are not tracked";

/// Returns true if jumping to a case of \p S may skip a declaration or enter a
/// nested statement.
bool passesDeclarations(const SwitchStmt &S) {
  unsigned Cases = 0;
  for (const SwitchCase *C = S.getSwitchCaseList(); C;
       C = C->getNextSwitchCase())
    ++Cases;
  for (const Stmt *Part : S.getBody()->children()) {
    for (; const auto *C = dyn_cast_or_null<SwitchCase>(Part);
         Part = C->getSubStmt())
      --Cases;
    if (!Part || isa<DeclStmt>(Part))
      return true;
  }
  return Cases != 0;
}

bool isUnevaluated(const Stmt &S) {
  const auto *Size = dyn_cast<UnaryExprOrTypeTraitExpr>(&S);
  return Size && !Size->getTypeOfArgument()->isVariablyModifiedType();
}

/// The first thing that a statement does with an uninitialized variable.
enum class First { Nothing, Assigns, MayRead };
First firstUse(const Stmt *S, const VarDecl &V) {
  if (!S || isUnevaluated(*S))
    return First::Nothing;
  if (const auto *Name = dyn_cast<DeclRefExpr>(S))
    return Name->getDecl() == &V ? First::MayRead : First::Nothing;
  if (const auto *B = dyn_cast<BinaryOperator>(S);
      B && B->getOpcode() == BO_Assign && namedVariable(B->getLHS()) == &V)
    return firstUse(B->getRHS(), V) == First::Nothing ? First::Assigns
                                                      : First::MayRead;
  const auto *For = dyn_cast<ForStmt>(S);
  const bool IsInOrder = isa<CompoundStmt>(S) &&
                         llvm::none_of(S->children(), [](const Stmt *Part) {
                           return isa<SwitchCase>(Part);
                         });
  for (const Stmt *Child : S->children())
    if (const First Its = firstUse(Child, V);
        Its == First::MayRead ||
        (Its == First::Assigns &&
         (IsInOrder || (For && Child == For->getInit()))))
      return Its;
  return First::Nothing;
}

/// Searches the code reachable from `main` for a pointer that may be neither
/// null nor the unmodified result of a heap allocator.
class UntrackedPointerFinder {
public:
  explicit UntrackedPointerFinder(ASTContext &Context) : Context(Context) {}

  void run(const FunctionDecl &Main) {
    for (const ParmVarDecl *P : Main.parameters())
      if (P->isReferenced() && P->getType()->isPointerType())
        note(P->getLocation(), FromElsewhere);
    Reached.insert(&Main);
    for (const Decl *D : Context.getTranslationUnitDecl()->decls())
      if (D->hasAttr<ConstructorAttr>() || D->hasAttr<DestructorAttr>())
        reach(*cast<ValueDecl>(D), D->getLocation());
    for (size_t I = 0; I < Reached.size() && !Reason; ++I)
      if (const auto *V = dyn_cast<VarDecl>(Reached[I]))
        walk(V->getInit());
      else
        walkBody(*cast<FunctionDecl>(Reached[I]));
  }

  const char *Reason = nullptr;
  SourceLocation At;

private:
  void note(SourceLocation Loc, const char *Message) {
    if (!Reason)
      Reason = Message, At = Loc;
  }

  void walkBody(const FunctionDecl &F) {
    Body = F.getBody();
    HasJumps = anyIn(Body, [](const Stmt *S) {
      const auto *Switch = dyn_cast<SwitchStmt>(S);
      return isa<LabelStmt>(S) || (Switch && passesDeclarations(*Switch));
    });
    walk(Body);
    const auto *Block = cast<CompoundStmt>(Body);
    if (holdsPointer(F.getReturnType(), Context) &&
        !isa_and_nonnull<ReturnStmt>(Block->body_back()))
      note(Block->getRBracLoc(), FromElsewhere);
  }

  void declare(const VarDecl &V) {
    if (V.hasAttr<CleanupAttr>())
      note(V.getLocation(), IntoVariable);
    else if (V.hasLocalStorage() && holdsPointer(V.getType(), Context) &&
             (HasJumps ||
              firstUse(V.hasInit() ? V.getInit() : Body, V) == First::MayRead))
      note(V.getLocation(), FromElsewhere);
  }

  void reach(const ValueDecl &D, SourceLocation Loc) {
    const auto *V = dyn_cast<VarDecl>(&D);
    const auto *F = dyn_cast<FunctionDecl>(&D);
    const VarDecl *Initialized = nullptr;
    if (F && F->hasBody())
      Reached.insert(F->getDefinition());
    else if (F || isAlias(D) ||
             (V && V->hasDefinition() == VarDecl::DeclarationOnly &&
              holdsPointer(V->getType(), Context)))
      note(Loc, FromElsewhere);
    else if (V && V->hasGlobalStorage() && V->getAnyInitializer(Initialized))
      Reached.insert(Initialized);
  }

  /// Returns true if \p E is a call of a heap allocator such as malloc or
  /// calloc.
  static bool isAllocation(const Expr *E) {
    const auto *Call = dyn_cast<CallExpr>(E->IgnoreParenCasts());
    const FunctionDecl *F = Call ? Call->getDirectCallee() : nullptr;
    return F && !F->hasBody() && !has(*F, Trait::ReturnsNonNull) &&
           (has(*F, Trait::SizedBy1) || has(*F, Trait::SizedByBoth));
  }

  /// Visits a call of the external function \p F. A data pointer that is passed
  /// to \p F is reported as untracked, unless \p F frees it, or it is a string
  /// literal that \p F only prints or that is passed to a function that does
  /// not return.
  void walkLibraryCall(const CallExpr &Call, const FunctionDecl &F) {
    const External Does = externalOf(F);
    if (holdsPointer(Call.getType(), Context) && !isAllocation(&Call))
      note(Call.getExprLoc(), FromElsewhere);
    for (const Expr *Argument : Call.arguments()) {
      if (Does == External::Frees)
        walk(Argument->IgnoreParenCasts());
      else if (!holdsPointer(Argument->getType(), Context) ||
               Argument->getType()->isFunctionPointerType())
        walk(Argument);
      else if (!isa<clang::StringLiteral, PredefinedExpr>(
                   Argument->IgnoreParenCasts()) ||
               !(Does == External::NoReturn ||
                 (Does == External::Output && Argument == Call.getArg(0) &&
                  !has(F, Trait::UsesStream4))))
        note(Argument->getExprLoc(), FromElsewhere);
    }
  }

  /// Visits \p E, the base of a subscript expression. A fixed-size array is not
  /// reported as an untracked pointer here, since the index is checked against
  /// the array's length.
  void walkBase(const Expr *E) {
    const auto *Cast = dyn_cast<ImplicitCastExpr>(E->IgnoreParens());
    walk(Cast && Cast->getCastKind() == CK_ArrayToPointerDecay &&
                 Cast->getSubExpr()->getType()->isConstantArrayType()
             ? Cast->getSubExpr()
             : E);
  }

  void walkCast(const CastExpr &E) {
    const Expr *From = E.getSubExpr();
    switch (E.getCastKind()) {
    case CK_ArrayToPointerDecay:
      return note(E.getExprLoc(), IntoVariable);
    case CK_IntegralToPointer:
    case CK_ToUnion:
      return note(E.getExprLoc(), FromElsewhere);
    case CK_BitCast:
      // A pointer cast could reinterpret a stored integer as a pointer.
      if (!isAllocation(From) &&
          !From->isNullPointerConstant(Context, Expr::NPC_NeverValueDependent))
        note(E.getExprLoc(), FromElsewhere);
      break;
    default:
      break;
    }
    walk(From);
  }

  void walk(const Stmt *S) {
    if (!S || Reason || isUnevaluated(*S))
      return;
    const auto *E = dyn_cast<Expr>(S);
    const auto *U = dyn_cast<UnaryOperator>(S);
    const auto *B = dyn_cast<BinaryOperator>(S);
    const auto *Call = dyn_cast<CallExpr>(S);
    const bool IsPointer = E && bare(E->getType(), Context)->isPointerType();
    if (const auto *Cast = dyn_cast<CastExpr>(S))
      return walkCast(*Cast);
    if (const auto *Name = dyn_cast<DeclRefExpr>(S))
      return reach(*Name->getDecl(), Name->getLocation());
    if (const auto *Element = dyn_cast<ArraySubscriptExpr>(S))
      return walkBase(Element->getBase()), walk(Element->getIdx());
    if (const FunctionDecl *F = Call ? Call->getDirectCallee() : nullptr;
        F && !F->hasBody())
      return walkLibraryCall(*Call, *F);
    if (const auto *Declaration = dyn_cast<DeclStmt>(S))
      for (const Decl *D : Declaration->decls())
        if (const auto *V = dyn_cast<VarDecl>(D))
          declare(*V);
    if (U && U->getOpcode() == UO_AddrOf &&
        !E->getType()->isFunctionPointerType())
      note(E->getExprLoc(), IntoVariable);
    else if (IsPointer &&
             ((U && U->isIncrementDecrementOp()) ||
              (B && (B->isAdditiveOp() || B->isCompoundAssignmentOp()))))
      note(E->getExprLoc(), MovedPointer);
    else if (isa<VAArgExpr, AtomicExpr, AsmStmt, BlockExpr>(S) ||
             (Call && !hasItsParameters(*Call)) || isPunned(S))
      note(S->getBeginLoc(), FromElsewhere);
    for (const Stmt *Child : S->children())
      walk(Child);
  }

  /// Returns true if \p S accesses a union member that contains pointers.
  bool isPunned(const Stmt *S) const {
    const auto *Member = dyn_cast<MemberExpr>(S);
    const auto *Field =
        Member ? dyn_cast<FieldDecl>(Member->getMemberDecl()) : nullptr;
    return Field && Field->getParent()->isUnion() &&
           holdsPointer(Field->getType(), Context);
  }

  /// Returns false if \p Call has no prototype and might pass an integer for a
  /// pointer.
  bool hasItsParameters(const CallExpr &Call) const {
    const FunctionDecl *F = Call.getDirectCallee();
    if (F && F->getDefinition()->param_empty())
      return Context.hasSameType(F->getReturnType(),
                                 F->getDefinition()->getReturnType());
    return Call.getCallee()->getType()->getPointeeType()->isFunctionProtoType();
  }

  ASTContext &Context;
  const Stmt *Body = nullptr; ///< The function body being traversed.
  /// True if Body has jumps that may skip the initialization of a variable.
  bool HasJumps = false;
  /// The function and variable definitions found reachable so far.
  llvm::SetVector<const ValueDecl *> Reached;
};

/// The jump targets in some statements, and the jumps that start in them.
struct Jumps {
  llvm::DenseSet<const Stmt *> Targets;
  /// The number of jumps to each target.
  llvm::DenseMap<const Stmt *, unsigned> Sources;
  bool IsComputed = false;

  void add(const Stmt *Whole) {
    forEachIn(Whole, [&](const Stmt *S) {
      IsComputed |= isa<IndirectGotoStmt>(S);
      if (isa<LabelStmt, SwitchCase>(S))
        Targets.insert(S);
      else if (const auto *Goto = dyn_cast<GotoStmt>(S))
        ++Sources[Goto->getLabel()->getStmt()];
      else if (const auto *Switch = dyn_cast<SwitchStmt>(S))
        for (const SwitchCase *C = Switch->getSwitchCaseList(); C;
             C = C->getNextSwitchCase())
          ++Sources[C];
    });
  }
};

/// Returns true if a verifier may miss the end of the lifetime of \p V. \p Rest
/// holds the statements in the scope of \p V, and \p All the jumps of the whole
/// function. \p IsOutermost is true if \p V is declared in the function's
/// outermost block.
bool mayMissLifetimeEnd(const VarDecl &V, ArrayRef<const Stmt *> Rest,
                        const Jumps &All, bool IsOutermost) {
  Jumps Own;
  llvm::SetVector<const VarDecl *> Taken, AfterLabel;
  for (const Stmt *S : Rest) {
    Own.add(S);
    addressesTakenIn(S, Own.Targets.empty() ? Taken : AfterLabel);
  }
  const bool IsSkipped = llvm::any_of(Own.Targets, [&](const Stmt *Label) {
    return All.IsComputed ||
           Own.Sources.lookup(Label) != All.Sources.lookup(Label);
  });
  return (IsSkipped && AfterLabel.count(&V)) ||
         (Own.IsComputed && !IsOutermost &&
          (Taken.count(&V) || AfterLabel.count(&V)));
}

/// Returns the location of an object in \p F whose end of lifetime a verifier
/// may miss. That is either the declaration of a local variable, or a
/// `va_start` or `va_copy` on a `va_list` that is not a local variable. Returns
/// an invalid location if there is no such object.
SourceLocation findMissedLifetimeEnd(const FunctionDecl &F) {
  Jumps All;
  All.add(F.getBody());
  llvm::SetVector<const VarDecl *> Taken;
  if (!All.Targets.empty())
    addressesTakenIn(F.getBody(), Taken);
  SourceLocation Found;
  const auto Look = [&](const Stmt *First, ArrayRef<const Stmt *> Rest,
                        bool IsOutermost) {
    while (isa_and_nonnull<LabelStmt, SwitchCase>(First))
      First = labeledStmt(First);
    if (const auto *Declaration = dyn_cast_or_null<DeclStmt>(First))
      for (const Decl *D : Declaration->decls())
        if (const auto *V = dyn_cast<VarDecl>(D);
            V && Found.isInvalid() && V->hasLocalStorage() && Taken.count(V) &&
            !(IsOutermost && F.isMain()) &&
            mayMissLifetimeEnd(*V, Rest, All, IsOutermost))
          Found = V->getLocation();
  };
  forEachIn(F.getBody(), [&](const Stmt *S) {
    if (const auto *Block = dyn_cast<CompoundStmt>(S);
        Block && !Taken.empty()) {
      const std::vector<const Stmt *> Parts(Block->body_begin(),
                                            Block->body_end());
      for (size_t I = 0; I < Parts.size(); ++I)
        Look(Parts[I], ArrayRef<const Stmt *>(Parts).drop_front(I + 1),
             S == F.getBody());
    } else if (const auto *For = dyn_cast<ForStmt>(S)) {
      Look(For->getInit(), {For->getBody(), For->getCond(), For->getInc()},
           false);
    } else if (const auto *Call = dyn_cast<CallExpr>(S);
               Call &&
               (Call->getBuiltinCallee() == Builtin::BI__builtin_va_start ||
                Call->getBuiltinCallee() == Builtin::BI__builtin_va_copy)) {
      const VarDecl *List = variableOf(Call->getArg(0)->IgnoreParenImpCasts());
      if (!List || !List->hasLocalStorage() || isa<ParmVarDecl>(List))
        Found = Call->getExprLoc();
    }
  });
  return Found;
}

} // namespace

LocatedReason findUnobservedLifetimeEnd(ASTContext &Context) {
  for (const Decl *D : Context.getTranslationUnitDecl()->decls())
    if (const auto *F = dyn_cast<FunctionDecl>(D);
        F && F->doesThisDeclarationHaveABody() && !isModelCode(*F))
      if (const SourceLocation At = findMissedLifetimeEnd(*F); At.isValid())
        return LocatedReason("a pointer may outlive this object, and "
                             "verifiers do not detect the end of its lifetime",
                             At, Context);
  return "";
}

LocatedReason findUntrackedPointer(ASTContext &Context, bool IsOpen) {
  const FunctionDecl *Main = functionNamed("main", Context);
  if (!Main || !Main->hasBody())
    return FromElsewhere;
  UntrackedPointerFinder Finder(Context);
  Finder.run(*Main->getDefinition());
  if (Finder.Reason)
    return LocatedReason(Finder.Reason, Finder.At, Context);
  return IsOpen ? FromElsewhere : "";
}

} // namespace transver
