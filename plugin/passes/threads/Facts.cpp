//===- Facts.cpp - The calls and memory accesses of each function ---------===//
// SPDX-License-Identifier: Apache-2.0

#include "passes/lower/Locals.h"
#include "passes/threads/Plan.h"
#include "support/Compat.h"
#include "support/Library.h"
#include "support/ModelCode.h"
#include "support/ast/Attributes.h"
#include "support/ast/Children.h"
#include "support/ast/LValue.h"
#include "clang/AST/Attr.h"
#include "clang/AST/StmtOpenMP.h"

using namespace clang;

namespace transver::threads {

void refuse(LoweredUnit &Unit, SourceLocation Loc, const Twine &Reason) {
  errorAt(Unit.Context.getDiagnostics(), Loc,
          "cannot sequentialize threads: %0")
      << Reason.str();
}

StringRef nameOf(const FunctionDecl *F) {
  return F && F->getIdentifier() ? F->getName() : "";
}

bool isPrimitive(const FunctionDecl &F) {
  const StringRef Name = nameOf(&F);
  return !hasOwnBody(F) &&
         (Name == "pthread_create" ||
          ((Name.contains("pthread_") || Name.contains("_atomic_") ||
            has(Name, Trait::YieldsProcessor)) &&
           runtimeText().contains(("__transver_" + Name + "(").str())));
}

StringRef primitiveOf(const CallExpr &Call) {
  const FunctionDecl *F = Call.getDirectCallee();
  return F && isPrimitive(*F) ? F->getName() : "";
}

StringRef markOf(const Stmt *S) {
  const Stmt *First = nullptr;
  if (const auto *Block = dyn_cast<CompoundStmt>(S))
    First = Block->body_front();
  else if (const auto *B = dyn_cast<BinaryOperator>(S); B && B->isCommaOp())
    First = B->getLHS();
  const auto *Cast = dyn_cast_or_null<CStyleCastExpr>(First);
  const auto *Text =
      Cast ? dyn_cast<clang::StringLiteral>(Cast->IgnoreParenCasts()) : nullptr;
  for (StringRef Mark : {StepWrites, StepReads, StepInvisible})
    if (Text && Text->getBytes() == Mark)
      return Mark;
  return {};
}

const Expr *pointeeOf(const Expr *E) {
  const auto *U = dyn_cast<UnaryOperator>(E->IgnoreParenCasts());
  return U && U->getOpcode() == UO_AddrOf ? U->getSubExpr()
                                          : getDecayedArray(E);
}

const Expr *lengthOf(const VarDecl &V) {
  const auto *Array = dyn_cast<VariableArrayType>(V.getType());
  return Array && !Array->getSizeExpr()->isEvaluatable(V.getASTContext())
             ? Array->getSizeExpr()
             : nullptr;
}

const void *objectOf(const Expr *LValue) {
  const auto [Root, Pointer] = rootOf(LValue);
  const VarDecl *V = namedVariable(Root);
  return V ? static_cast<const void *>(V) : Pointer ? nullptr : Root;
}

const FunctionDecl *functionIn(const Expr *E) {
  E = pointeeOf(E) ? pointeeOf(E) : E;
  const auto *Name = dyn_cast<DeclRefExpr>(E->IgnoreParenCasts());
  return Name ? dyn_cast<FunctionDecl>(Name->getDecl()) : nullptr;
}

/// Returns the expression \p S without the automaton actions woven in front
/// of it.
static const Expr *withoutActions(const Stmt *S) {
  const auto *E = dyn_cast_or_null<Expr>(S);
  E = E ? E->IgnoreParenImpCasts() : nullptr;
  const auto *B = dyn_cast_or_null<BinaryOperator>(E);
  return B && B->isCommaOp() && !markOf(B->getLHS()->IgnoreParens()).empty()
             ? withoutActions(B->getRHS())
             : E;
}

unsigned iterationBoundOf(const Stmt &S, const FunctionDecl &F) {
  const ASTContext &Context = F.getASTContext();
  const auto Number = [&](const Expr *E) -> int64_t {
    Expr::EvalResult Value;
    return E && E->EvaluateAsInt(Value, Context) &&
                   !Value.Val.getInt().isNegative()
               ? int64_t(Value.Val.getInt().getLimitedValue(INT32_MAX))
               : INT32_MAX;
  };
  if (containsNode<LabelStmt>(&S))
    return Plan::Many;
  if (const auto *Do = dyn_cast<DoStmt>(&S))
    return Number(Do->getCond()) ? Plan::Many : 1;
  const auto *For = dyn_cast<ForStmt>(&S);
  if (!For)
    return Plan::Many;
  const auto *Test =
      dyn_cast_or_null<BinaryOperator>(withoutActions(For->getCond()));
  const auto *Step =
      dyn_cast_or_null<UnaryOperator>(withoutActions(For->getInc()));
  const VarDecl *I = Step ? namedVariable(Step->getSubExpr()) : nullptr;
  if (!I || !Test || !Step->isIncrementOp() || !I->hasLocalStorage() ||
      !I->getType()->isIntegerType() || Context.getIntWidth(I->getType()) < 8 ||
      (Test->getOpcode() != BO_LT && Test->getOpcode() != BO_LE) ||
      namedVariable(withoutActions(Test->getLHS())) != I ||
      Locals(F).AddressTaken.count(I) || writes(For->getBody(), I))
    return Plan::Many;
  const Expr *First = nullptr;
  const auto *Set =
      dyn_cast_or_null<BinaryOperator>(withoutActions(For->getInit()));
  if (const auto *D = dyn_cast_or_null<DeclStmt>(For->getInit()))
    First = D->isSingleDecl() && D->getSingleDecl() == I ? I->getInit() : First;
  else if (Set && Set->getOpcode() == BO_Assign &&
           namedVariable(Set->getLHS()) == I)
    First = Set->getRHS();
  const int64_t From = Number(First), To = Number(Test->getRHS());
  // The counter must not wrap around.
  const int64_t Limit = Context.getIntWidth(I->getType()) < 32 ? 100 : 1000000;
  return From > Limit || To > Limit
             ? Plan::Many
             : std::max<int64_t>(To - From + (Test->getOpcode() == BO_LE), 1);
}

/// Returns true if \p S has a node that satisfies \p Test, outside the actions
/// of automata.
static bool hasOwnNode(const Stmt *S,
                       llvm::function_ref<bool(const Stmt *)> Test) {
  return S && markOf(S).empty() &&
         (Test(S) || llvm::any_of(S->children(), [&](const Stmt *Child) {
            return hasOwnNode(Child, Test);
          }));
}

/// Returns true if splitting \p S would change Clang's order of evaluation.
/// Steps follow the order of the tokens, copy a struct at once, and read a
/// private variable last.
static bool needsClangOrder(const Stmt &S) {
  const auto Assigns = [](const Stmt *Each) {
    const Expr *Target = targetOf(Each);
    const VarDecl *V = Target ? variableOf(Target) : nullptr;
    return Target && !(V && compat::startsWith(V->getName(), "__transver_"));
  };
  const auto Calls = [](const Stmt *Each) { return isa<CallExpr>(Each); };
  if (const auto *Call = dyn_cast<CallExpr>(&S)) {
    bool HasStruct = false;
    for (const Expr *Argument : Call->arguments()) {
      if (HasStruct && hasOwnNode(Argument, Calls))
        return true;
      HasStruct |= Argument->getType()->isRecordType();
    }
  }
  const auto *List = dyn_cast<InitListExpr>(&S);
  if (!List || List->getNumInits() < 2)
    return false;
  if (containsNode<DesignatedInitExpr>(List->getSyntacticForm()))
    return hasOwnNode(List, Assigns) || hasOwnNode(List, Calls);
  return hasOwnNode(List, [&](const Stmt *Each) {
    const VarDecl *V = Assigns(Each) ? variableOf(targetOf(Each)) : nullptr;
    return V && V->hasLocalStorage();
  });
}

/// Returns true if the initializer list of \p V loads from \p V.
static bool readsItself(const VarDecl &V) {
  return !V.getType()->isScalarType() &&
         hasOwnNode(V.getInit(), [&](const Stmt *S) {
           const auto *Load = dyn_cast<ImplicitCastExpr>(S);
           return Load && Load->getCastKind() == CK_LValueToRValue &&
                  variableOf(Load->getSubExpr()) == &V;
         });
}

/// Records the calls, accesses and escaping objects of one function body or
/// file-scope initializer.
class Plan::Walker {
public:
  Walker(Plan &P, Function &F) : P(P), F(F), Context(P.Unit.Context) {}

  void walkBody() {
    if (F.Decl->isVariadic())
      setObstacle(F.Decl->getLocation(), "it is variadic");
    for (const ParmVarDecl *V : F.Decl->parameters())
      declare(*V);
    for (const Stmt *S : F.Decl->getBody()->children()) {
      Discarded = S;
      walk(S);
      ++Top;
    }
  }

  void walk(const Stmt *S) {
    if (!S)
      return;
    const bool WasInAction = InAction;
    const unsigned Before = Times;
    if (!InAction && markOf(S) == StepWrites)
      F.Accesses.push_back({nullptr, Top, true, false});
    InAction |= !markOf(S).empty();
    if (isa<ForStmt, WhileStmt, DoStmt>(S))
      Times = llvm::SaturatingMultiply(
          Times, F.Decl ? iterationBoundOf(*S, *F.Decl) : Many);
    if (visitNode(S))
      for (const Stmt *Child : S->children()) {
        if (isa<CompoundStmt>(S) && Child != cast<CompoundStmt>(S)->body_back())
          Discarded = Child;
        walk(Child);
      }
    InAction = WasInAction;
    Times = Before;
  }

private:
  /// Records the call, memory access or declaration that \p S itself performs,
  /// ignoring its children. Returns true if the caller must still walk the
  /// children.
  bool visitNode(const Stmt *S) {
    if (const auto *E = dyn_cast<Expr>(S);
        E && !E->isLValue() && isFixed(E->getType()))
      setObstacle(S->getBeginLoc(), "it uses a struct with a const member");
    if (needsClangOrder(*S))
      setObstacle(S->getBeginLoc(), "it depends on the order of evaluation");
    if (const auto *E = dyn_cast<CallExpr>(S))
      return call(*E), false;
    if (const auto *E = dyn_cast<UnaryExprOrTypeTraitExpr>(S)) {
      if (E->isArgumentType() && E->getArgumentType()->isVariablyModifiedType())
        setObstacle(S->getBeginLoc(), "it uses a variably modified type");
      return false;
    }
    if (const auto *E = dyn_cast<ArraySubscriptExpr>(S);
        E && getDecayedArray(E->getBase()))
      return walk(getDecayedArray(E->getBase())), walk(E->getIdx()), false;
    if (const auto *E = dyn_cast<InitListExpr>(S); E && E->getSemanticForm())
      return walk(E->getSemanticForm()), false;
    if (const auto *E = dyn_cast<UnaryOperator>(S);
        E && E->getType()->isVariablyModifiedType())
      setObstacle(S->getBeginLoc(), "it uses a variably modified type");
    const auto *Cast = dyn_cast<CastExpr>(S);
    if (const Expr *Target = targetOf(S))
      access(Target, true);
    else if (Cast && Cast->getCastKind() == CK_LValueToRValue)
      access(Cast->getSubExpr(), false);
    else if (const Expr *Object = addressedBy(*S))
      take(Object);
    else if (isa<AtomicExpr>(S))
      F.Accesses.push_back({nullptr, Top, true, InAction});
    else if (const auto *Name = dyn_cast<DeclRefExpr>(S))
      name(*Name);
    else if (const auto *Declaration = dyn_cast<DeclStmt>(S))
      for (const Decl *D : Declaration->decls())
        declare(*D);
    else if (isa<LabelStmt>(S))
      F.FirstLabel = std::min(F.FirstLabel, Top);
    else if (isa<IndirectGotoStmt, OMPExecutableDirective, VAArgExpr>(S) ||
             (isa<AsmStmt>(S) && !S->children().empty()) ||
             (isa<CStyleCastExpr>(S) &&
              Cast->getType()->isVariablyModifiedType()))
      setObstacle(S->getBeginLoc(),
                  "it contains a construct that cannot be split into steps");
    return true;
  }

  void setObstacle(SourceLocation At, const char *Reason) {
    if (!F.Obstacle)
      F.ObstacleAt = At, F.Obstacle = Reason;
  }

  bool isFixed(QualType T) const {
    const auto *Record = Context.getBaseElementType(T)->getAs<RecordType>();
    return Record && Record->hasConstFields();
  }

  void declare(const Decl &D) {
    const auto *V = dyn_cast<VarDecl>(&D);
    const auto *Name = dyn_cast<TypedefNameDecl>(&D);
    if (!V && !Name)
      return;
    QualType T = V ? V->getType() : Name->getUnderlyingType();
    if (V && lengthOf(*V))
      T = Context.getAsArrayType(T)->getElementType();
    while (const auto *Array = Context.getAsVariableArrayType(T)) {
      if (!V || lengthOf(*V) || !Array->getSizeExpr()->isEvaluatable(Context))
        break;
      T = Array->getElementType();
    }
    if (T->isVariablyModifiedType())
      setObstacle(D.getLocation(), "it uses a variably modified type");
    else if (V && readsItself(*V))
      setObstacle(D.getLocation(), "it depends on the order of evaluation");
    else if (D.hasAttr<CleanupAttr>())
      setObstacle(D.getLocation(),
                  "it uses a cleanup attribute, which requires '--models'");
    else if (V && V->hasLocalStorage() && isFixed(T))
      setObstacle(D.getLocation(), "it uses a struct with a const member");
    else if (StringRef(T.getCanonicalType().getAsString())
                 .contains("__va_list_tag"))
      setObstacle(D.getLocation(), "it uses a va_list");
  }

  void access(const Expr *LValue, bool Writes) {
    F.Accesses.push_back({LValue, Top, Writes, InAction});
  }

  /// Records that the address of \p LValue is taken, which makes the object
  /// escape. Inside code inserted for a property automaton, it counts only as a
  /// read, because such code neither writes through an address nor stores one.
  void take(const Expr *LValue) {
    if (InAction)
      access(LValue, false);
    else
      P.Escaping.insert(objectOf(LValue));
  }

  void name(const DeclRefExpr &Name) {
    const auto *G = dyn_cast<FunctionDecl>(Name.getDecl());
    if (!G && isAlias(*Name.getDecl()))
      refuse(P.Unit, Name.getLocation(), "variable aliases are not supported");
    else if (G && isPrimitive(*G) && !InAction)
      refuse(P.Unit, Name.getLocation(),
             "the address of '" + G->getName() + "' is taken");
    else if (G && !InAction)
      P.Taken.insert(G);
  }

  void call(const CallExpr &E) {
    if (addressedBy(E))
      refuse(P.Unit, E.getBeginLoc(), "__builtin_addressof is not supported");
    F.Calls.push_back({&E, Top, Top >= F.FirstLabel ? Many : Times, InAction});
    const FunctionDecl *G = E.getDirectCallee();
    const StringRef Name = primitiveOf(E);
    if (!G)
      walk(E.getCallee());
    else if (G->hasAttr<ReturnsTwiceAttr>() ||
             (!G->hasBody() && has(*G, Trait::ResemblesAlloca)))
      setObstacle(E.getBeginLoc(), "it calls alloca or setjmp");
    if (!Name.empty())
      P.Primitives.push_back(&E);
    P.ObservesLocks |= has(Name, Trait::MayGiveUpLocking) ||
                       (has(Name, Trait::FailsIfLocked) && &E != Discarded);
    const bool Starts = has(Name, Trait::CreatesPthread);
    for (unsigned I = 0; I < E.getNumArgs(); ++I) {
      const Expr *Argument = E.getArg(I), *Object = pointeeOf(Argument);
      if (Starts && I == 2 && functionIn(Argument))
        continue;
      if (Name.empty() || !Object || (Starts && I == 3) ||
          has(Name, Trait::ExitsPthread)) {
        walk(Argument);
        continue;
      }
      access(Object, true);
      walk(Object);
    }
  }

  Plan &P;
  Function &F;
  ASTContext &Context;
  unsigned Top = 0, Times = 1;
  bool InAction = false;
  const Stmt *Discarded = nullptr; ///< A statement whose value is unused.
};

void Plan::walk(Function &F, const Expr *Initializer) {
  F.Decl ? Walker(*this, F).walkBody() : Walker(*this, F).walk(Initializer);
}

} // namespace transver::threads
