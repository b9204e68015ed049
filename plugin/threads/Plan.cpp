//===- Plan.cpp - Who runs beside whom, and what they share ---------------===//

#include "threads/Plan.h"
#include "Compat.h"
#include "lower/Locals.h"
#include "support/Children.h"
#include "support/Library.h"
#include "support/OfWorld.h"
#include "clang/AST/Attr.h"
#include "clang/AST/StmtOpenMP.h"
#include "llvm/ADT/StringSwitch.h"

using namespace clang;

namespace transver::threads {

void refuse(LoweredUnit &Unit, SourceLocation Loc, const Twine &Why) {
  DiagnosticsEngine &Diags = Unit.Context.getDiagnostics();
  Diags.Report(Loc,
               Diags.getCustomDiagID(DiagnosticsEngine::Error,
                                     "transver: threads cannot take turns: %0"))
      << Why.str();
}

StringRef runtimeText() {
  return
#include "transver/turns.inc"
      ;
}

static StringRef nameOf(const FunctionDecl *F) {
  return F && F->getIdentifier() ? F->getName() : "";
}

static bool isPrimitive(const FunctionDecl &F) {
  const StringRef Name = nameOf(&F);
  return !hasOwnBody(F) &&
         (Name == "pthread_create" ||
          ((Name.contains("pthread_") || Name.contains("_atomic_") ||
            Name == "sched_yield") &&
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
  for (StringRef Mark : {StepChanges, StepLooks, StepNotes})
    if (Text && Text->getBytes() == Mark)
      return Mark;
  return {};
}

/// The array whose first element E points to; null if it is no such pointer.
static const Expr *arrayOf(const Expr *E) {
  const auto *Cast = dyn_cast<ImplicitCastExpr>(E->IgnoreParens());
  return Cast && Cast->getCastKind() == CK_ArrayToPointerDecay
             ? Cast->getSubExpr()
             : nullptr;
}

/// What E is the address of, as it is written; else null.
static const Expr *pointeeOf(const Expr *E) {
  const auto *U = dyn_cast<UnaryOperator>(E->IgnoreParenCasts());
  return U && U->getOpcode() == UO_AddrOf ? U->getSubExpr() : arrayOf(E);
}

const Expr *rootOf(const Expr *E) {
  E = E->IgnoreParens();
  if (const auto *M = dyn_cast<MemberExpr>(E))
    return M->isArrow() ? nullptr : rootOf(M->getBase());
  if (const auto *S = dyn_cast<ArraySubscriptExpr>(E))
    return arrayOf(S->getBase()) ? rootOf(arrayOf(S->getBase())) : nullptr;
  if (const auto *U = dyn_cast<UnaryOperator>(E))
    return U->getOpcode() == UO_Deref ? nullptr : rootOf(U->getSubExpr());
  return E;
}

static const void *objectOf(const Expr *LValue) {
  const Expr *Root = rootOf(LValue);
  const VarDecl *V = Root ? namedVariable(Root) : nullptr;
  return V ? static_cast<const void *>(V) : Root;
}

/// The function that E names, also behind casts and `&`.
static const FunctionDecl *functionIn(const Expr *E) {
  E = pointeeOf(E) ? pointeeOf(E) : E;
  const auto *Name = dyn_cast<DeclRefExpr>(E->IgnoreParenCasts());
  return Name ? dyn_cast<FunctionDecl>(Name->getDecl()) : nullptr;
}

static unsigned product(unsigned A, unsigned B) {
  return llvm::SaturatingMultiply(A, B);
}

/// Finds what one function, or the initialiser of a variable, does.
class Plan::Walker {
public:
  Walker(Plan &P, Function &F) : P(P), F(F), Context(P.Unit.Context) {}

  void walkBody() {
    if (F.Decl->isVariadic())
      hinder(F.Decl->getLocation(), "it takes any number of arguments");
    for (const ParmVarDecl *V : F.Decl->parameters())
      declare(*V);
    for (const Stmt *S : F.Decl->getBody()->children()) {
      walk(S);
      ++Top;
    }
  }

  void walk(const Stmt *S) {
    if (!S)
      return;
    const bool WasInStep = InStep;
    const unsigned Before = Times;
    if (!InStep && markOf(S) == StepChanges)
      F.Accesses.push_back({nullptr, Top, true, false});
    InStep |= !markOf(S).empty();
    if (isa<ForStmt, WhileStmt, DoStmt>(S))
      Times = product(Times, roundsOf(*S));
    if (look(S))
      for (const Stmt *Child : S->children())
        walk(Child);
    InStep = WasInStep;
    Times = Before;
  }

private:
  /// Notes what S does by itself; whether its parts are still to be walked.
  bool look(const Stmt *S) {
    if (const auto *E = dyn_cast<Expr>(S);
        E && !E->isLValue() && isFixed(E->getType()))
      hinder(S->getBeginLoc(), "a structure with a constant cannot be kept");
    if (const auto *E = dyn_cast<CallExpr>(S))
      return call(*E), false;
    if (const auto *E = dyn_cast<UnaryExprOrTypeTraitExpr>(S)) {
      if (E->isArgumentType() && E->getArgumentType()->isVariablyModifiedType())
        hinder(S->getBeginLoc(), "the size of a type is not constant");
      return E->getTypeOfArgument()->isVariablyModifiedType();
    }
    if (const auto *E = dyn_cast<ArraySubscriptExpr>(S);
        E && arrayOf(E->getBase()))
      return walk(arrayOf(E->getBase())), walk(E->getIdx()), false;
    if (const auto *E = dyn_cast<InitListExpr>(S); E && E->getSemanticForm())
      return walk(E->getSemanticForm()), false;
    const auto *B = dyn_cast<BinaryOperator>(S);
    const auto *U = dyn_cast<UnaryOperator>(S);
    const auto *Cast = dyn_cast<CastExpr>(S);
    if (B && B->isAssignmentOp())
      access(B->getLHS(), true);
    else if (U && U->isIncrementDecrementOp())
      access(U->getSubExpr(), true);
    else if (Cast && Cast->getCastKind() == CK_LValueToRValue)
      access(Cast->getSubExpr(), false);
    else if (U && U->getOpcode() == UO_AddrOf)
      take(U->getSubExpr());
    else if (Cast && arrayOf(Cast))
      take(Cast->getSubExpr());
    else if (isa<AtomicExpr>(S))
      F.Accesses.push_back({nullptr, Top, true, InStep});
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
      hinder(S->getBeginLoc(), "this cannot be taken apart");
    return true;
  }

  void hinder(SourceLocation At, const char *Why) {
    if (!F.Obstacle)
      F.ObstacleAt = At, F.Obstacle = Why;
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
    while (const auto *Array = Context.getAsVariableArrayType(T)) {
      if (!V || !Array->getSizeExpr()->isEvaluatable(Context))
        break;
      T = Array->getElementType();
    }
    if (T->isVariablyModifiedType())
      hinder(D.getLocation(), "the length of this array is not constant");
    else if (D.hasAttr<CleanupAttr>())
      hinder(D.getLocation(), "without '--world' nothing calls the cleanup");
    else if (V && V->hasLocalStorage() && isFixed(T))
      hinder(D.getLocation(), "a structure with a constant cannot be kept");
    else if (StringRef(T.getCanonicalType().getAsString())
                 .contains("__va_list_tag"))
      hinder(D.getLocation(), "a list of arguments cannot be kept");
  }

  void access(const Expr *LValue, bool Writes) {
    F.Accesses.push_back({LValue, Top, Writes, InStep});
  }

  /// (An automaton writes nothing through what it is given, nor hands it on.)
  void take(const Expr *LValue) {
    if (InStep)
      access(LValue, false);
    else
      P.Escaping.insert(objectOf(LValue));
  }

  void name(const DeclRefExpr &Name) {
    const auto *G = dyn_cast<FunctionDecl>(Name.getDecl());
    if (G && isPrimitive(*G) && !InStep)
      refuse(P.Unit, Name.getLocation(),
             "the address of '" + G->getName() + "' is taken");
    else if (G && !InStep)
      P.Taken.insert(G);
  }

  void call(const CallExpr &E) {
    F.Calls.push_back({&E, Top, Top >= F.FirstLabel ? Many : Times, InStep});
    const FunctionDecl *G = E.getDirectCallee();
    const StringRef Name = primitiveOf(E);
    if (!G)
      walk(E.getCallee());
    else if (G->hasAttr<ReturnsTwiceAttr>() ||
             (!G->hasBody() && nameOf(G).contains("alloca")))
      hinder(E.getBeginLoc(), "what this call gives ends with the activation");
    if (!Name.empty())
      P.Primitives.push_back(&E);
    P.Tries |= Name.contains("trylock") || Name.contains("timedlock");
    const bool Starts = Name == "pthread_create";
    for (unsigned I = 0; I < E.getNumArgs(); ++I) {
      const Expr *Argument = E.getArg(I), *Object = pointeeOf(Argument);
      if (Starts && I == 2 && functionIn(Argument))
        continue;
      if (Name.empty() || !Object || (Starts && I == 3) ||
          Name == "pthread_exit") {
        walk(Argument);
        continue;
      }
      access(Object, true);
      walk(Object);
    }
  }

  /// What E is, without the reactions before it.
  static const Expr *bare(const Stmt *S) {
    const auto *E = dyn_cast_or_null<Expr>(S);
    E = E ? E->IgnoreParenImpCasts() : nullptr;
    const auto *B = dyn_cast_or_null<BinaryOperator>(E);
    return B && B->isCommaOp() && !markOf(B->getLHS()->IgnoreParens()).empty()
               ? bare(B->getRHS())
               : E;
  }

  /// Of `do … while (0)` and of `for (i = 0; i < 4; i++)`.
  unsigned roundsOf(const Stmt &S) const {
    const auto Number = [&](const Expr *E) -> int64_t {
      Expr::EvalResult Value;
      return E && E->EvaluateAsInt(Value, Context)
                 ? int64_t(Value.Val.getInt().getLimitedValue(101))
                 : 101;
    };
    if (const auto *Do = dyn_cast<DoStmt>(&S))
      return Number(Do->getCond()) ? Many : 1;
    const auto *For = dyn_cast<ForStmt>(&S);
    if (!For)
      return Many;
    const auto *Test = dyn_cast_or_null<BinaryOperator>(bare(For->getCond()));
    const auto *Step = dyn_cast_or_null<UnaryOperator>(bare(For->getInc()));
    const VarDecl *I = Step ? namedVariable(Step->getSubExpr()) : nullptr;
    if (!I || !Test || !Step->isIncrementOp() || !I->hasLocalStorage() ||
        I->getType()->isBooleanType() ||
        (Test->getOpcode() != BO_LT && Test->getOpcode() != BO_LE) ||
        namedVariable(bare(Test->getLHS())) != I ||
        Locals(*F.Decl).AddressTaken.count(I) || writes(For->getBody(), I))
      return Many;
    const Expr *First = nullptr;
    const auto *Set = dyn_cast_or_null<BinaryOperator>(bare(For->getInit()));
    if (const auto *D = dyn_cast_or_null<DeclStmt>(For->getInit()))
      First =
          D->isSingleDecl() && D->getSingleDecl() == I ? I->getInit() : First;
    else if (Set && Set->getOpcode() == BO_Assign &&
             namedVariable(Set->getLHS()) == I)
      First = Set->getRHS();
    const int64_t From = Number(First), To = Number(Test->getRHS());
    return From > 100 || To > 100
               ? Many
               : std::max<int64_t>(To - From + (Test->getOpcode() == BO_LE), 1);
  }

  Plan &P;
  Function &F;
  ASTContext &Context;
  unsigned Top = 0, Times = 1;
  bool InStep = false;
};

Plan::Plan(LoweredUnit &Unit) : Unit(Unit) {
  for (const Decl *D : Unit.Context.getTranslationUnitDecl()->decls()) {
    const auto *F = dyn_cast<FunctionDecl>(D);
    Function None;
    if (const auto *V = dyn_cast<VarDecl>(D))
      Walker(*this, None).walk(V->getInit());
    if (!F || !F->doesThisDeclarationHaveABody() || isPrimitive(*F))
      continue;
    Function &New = *(Functions[F] = std::make_unique<Function>());
    New.Decl = F;
    Walker(*this, New).walkBody();
    Main = F->isMain() ? &New : Main;
  }
  for (auto &[Decl, F] : Functions)
    for (Call &C : F->Calls) {
      CallOf[C.E] = &C;
      if (!C.E->getDirectCallee() || !isPrimitive(*C.E->getDirectCallee()))
        C.Targets = targetsOf(C.E->getCallee(), C.E->getNumArgs());
      else if (primitiveOf(*C.E) == "pthread_create" && C.E->getNumArgs() == 4)
        Starts.push_back({C.E, targetsOf(C.E->getArg(2), 1),
                          functionIn(C.E->getArg(2)) != nullptr});
    }
  if (!Main) {
    if (!Starts.empty())
      refuse(Unit, Starts[0].E->getBeginLoc(), "the program has no main");
    return;
  }
  number();
  spread();
  decide();
}

Plan::Function *Plan::functionOf(const FunctionDecl *F) const {
  const auto Found = Functions.find(F ? F->getDefinition() : nullptr);
  return Found == Functions.end() ? nullptr : Found->second.get();
}

std::vector<Plan::Function *> Plan::targetsOf(const Expr *Callee,
                                              unsigned Arguments) const {
  std::vector<Function *> All;
  if (const FunctionDecl *Named = functionIn(Callee)) {
    if (functionOf(Named))
      All.push_back(functionOf(Named));
    return All;
  }
  for (const FunctionDecl *Decl : Taken)
    if (Function *F = functionOf(Decl); F &&
                                        F->Decl->getNumParams() <= Arguments &&
                                        !llvm::is_contained(All, F))
      All.push_back(F);
  return All;
}

void Plan::tell(SourceLocation At, const Twine &What, const Twine &Why,
                bool IsRefused) {
  Unit.keep(At, What.str(), Why.str());
  Unit.Left.back().Kind = IsRefused ? Kept::Refused : Kept::Doubt;
}

unsigned Plan::count(Function &F, llvm::DenseMap<Function *, unsigned> &Known) {
  if (const auto [Its, IsNew] = Known.try_emplace(&F, Many); !IsNew)
    return Its->second;
  unsigned Sum = &F == Main;
  for (auto &[Decl, Caller] : Functions)
    for (const Call &C : Caller->Calls)
      if (llvm::is_contained(C.Targets, &F) ||
          llvm::any_of(Starts, [&](const Start &S) {
            return S.E == C.E && llvm::is_contained(S.Targets, &F);
          }))
        Sum = llvm::SaturatingAdd(Sum, product(count(*Caller, Known), C.Times));
  return Known[&F] = Sum;
}

void Plan::number() {
  constexpr unsigned Usual = 3, MostUnasked = 16;
  llvm::DenseMap<Function *, unsigned> Known;
  for (Start &S : Starts) {
    const Call *C = CallOf.lookup(S.E);
    unsigned Times = 0;
    for (auto &[Decl, F] : Functions)
      if (llvm::any_of(F->Calls, [&](const Call &Its) { return &Its == C; }))
        Times = product(count(*F, Known), C->Times);
    S.First = Threads;
    S.Count = Unit.Threads           ? std::min(Times, Unit.Threads)
              : Times <= MostUnasked ? Times
                                     : Usual;
    Threads += S.Count;
    if (S.Count < Times)
      tell(S.E->getBeginLoc(), "more threads may be started here",
           "a run ends behind " + Twine(S.Count) + " ('--threads')", false);
  }
}

/// Finds where there may be other threads, and what they access.
void Plan::spread() {
  for (const Start &S : Starts)
    for (Function *F : S.Targets)
      if (S.Count)
        F->IsBusy = F->OfOthers = true;
  for (bool Changed = true; std::exchange(Changed, false);)
    for (auto &[Decl, F] : Functions) {
      const auto Set = [&](bool &Flag, bool Holds) {
        Changed |= Holds && !Flag;
        Flag |= Holds;
      };
      unsigned Begin = F->IsBusy ? 0 : F->Begin;
      for (const Call &C : F->Calls) {
        bool Starts = primitiveOf(*C.E) == "pthread_create",
             Exits = primitiveOf(*C.E) == "pthread_exit";
        // Until it has started one, the first function that does is alone.
        const bool IsFirst =
            !F->IsBusy && C.Top == F->Begin && C.Times == 1 &&
            llvm::none_of(F->Calls, [&](const Call &Other) {
              return Other.Top == C.Top && &Other != &C && !Other.InStep;
            });
        for (Function *G : C.Targets) {
          Starts |= G->Starts;
          Exits |= G->Exits;
          Set(G->IsBusy, C.Top >= F->Begin && !IsFirst);
          Set(G->OfOthers, F->OfOthers);
          G->IsCalled = true;
        }
        Set(F->Starts, Starts);
        Set(F->Exits, Exits);
        if (Starts || Exits)
          Begin = std::min({Begin, C.Top, F->FirstLabel});
      }
      Changed |= Begin != std::exchange(F->Begin, Begin);
    }
  for (auto &[Decl, F] : Functions)
    for (const Access &A : F->Accesses) {
      if (A.E && A.Writes && A.Top >= F->Begin)
        Written.insert(objectOf(A.E));
      if (A.E && F->OfOthers)
        OfOthers.insert(objectOf(A.E));
    }
}

bool Plan::isShared(const Expr *LValue) const {
  const Expr *Root = rootOf(LValue);
  const VarDecl *V = Root ? namedVariable(Root) : nullptr;
  if (!V)
    return !Root || (isa<CompoundLiteralExpr>(Root) && escapes(Root));
  if (V->getType().isConstant(Unit.Context))
    return false;
  return escapes(V) || (V->hasGlobalStorage() && !V->getTLSKind() &&
                        Written.count(V) && OfOthers.count(V));
}

Notice Plan::noticeOf(const CallExpr &E) const {
  const auto IsOwn = [&](unsigned I) {
    const Expr *Its = I < E.getNumArgs() ? E.getArg(I) : nullptr;
    return Its &&
           (pointeeOf(Its) ? !isShared(pointeeOf(Its))
                           : Its->isNullPointerConstant(
                                 Unit.Context, Expr::NPC_NeverValueDependent));
  };
  if (const StringRef Name = primitiveOf(E); !Name.empty())
    return llvm::StringSwitch<Notice>(Name)
        .Case("pthread_create", IsOwn(0) ? Notice::Gives : Notice::Both)
        .Case("pthread_join", IsOwn(1) ? Notice::Takes : Notice::Both)
        .EndsWith("_lock", Tries ? Notice::Both : Notice::Takes)
        .EndsWith("_unlock", Tries ? Notice::Both : Notice::Gives)
        .Case("pthread_cond_wait", Notice::Both)
        .StartsWith("pthread_cond_", Notice::None)
        .Case("pthread_self", Notice::None)
        .Case("pthread_equal", Notice::None)
        .Case("sched_yield", Notice::None)
        .Case("__VERIFIER_atomic_begin", Notice::Takes)
        .Default(Notice::Both);
  const FunctionDecl *F = E.getDirectCallee();
  if (!F || isWhole(E))
    return Notice::Both;
  if (hasOwnBody(*F) || compat::startsWith(nameOf(F), "__transver_"))
    return Notice::None;
  const bool GetsMemory = llvm::any_of(E.arguments(), [](const Expr *A) {
    return A->getType()->isPointerType() &&
           !isa<clang::StringLiteral, PredefinedExpr>(A->IgnoreParenCasts());
  });
  return GetsMemory || (externalOf(*F) == External::Stateful &&
                        !compat::startsWith(nameOf(F), "__VERIFIER_") &&
                        nameOf(F) != "reach_error")
             ? Notice::Both
             : Notice::None;
}

bool Plan::resumes(const CallExpr &E) const {
  return primitiveOf(E) == "pthread_exit" ||
         (!isWhole(E) &&
          llvm::any_of(CallOf.lookup(&E)->Targets,
                       [](const Function *F) { return F->Resumes; }));
}

bool Plan::isWhole(const CallExpr &E) const {
  const FunctionDecl *F = E.getDirectCallee();
  // Nobody knows when a function without a body calls back.
  if (F && !F->hasBody() && !F->getBuiltinID() && !isPrimitive(*F) &&
      !isNamed(nameOf(F)) && !compat::startsWith(nameOf(F), "__"))
    return true;
  return llvm::any_of(CallOf.lookup(&E)->Targets,
                      [](const Function *G) { return G->IsWhole; }) ||
         (F && !F->hasBody() && !isPrimitive(*F) &&
          llvm::any_of(E.arguments(), [](const Expr *A) {
            return A->getType()->isFunctionPointerType();
          }));
}

/// Whether F can be entered again before it has returned.
static bool isRecursive(Plan::Function &F) {
  llvm::SetVector<Plan::Function *> Seen;
  for (size_t I = 0; I <= Seen.size(); ++I)
    for (const Plan::Call &C : (I ? Seen[I - 1] : &F)->Calls)
      Seen.insert(C.Targets.begin(), C.Targets.end());
  return Seen.count(&F);
}

/// Finds the functions that can be left.
void Plan::decide() {
  for (bool Changed = true; std::exchange(Changed, false);)
    for (auto &[Decl, Own] : Functions) {
      Function &F = *Own;
      const bool IsLibrary = isOfWorld(*Decl);
      const auto Accesses = [&](const Access &A) {
        return A.Top >= F.Begin && !A.InStep &&
               (!A.E || (!IsLibrary && isShared(A.E)));
      };
      const auto Calls = [&](const Call &C) {
        return C.Top >= F.Begin && !C.InStep &&
               (llvm::any_of(C.Targets,
                             [](const Function *G) { return G->IsNoticed; }) ||
                ((!IsLibrary || !primitiveOf(*C.E).empty()) &&
                 noticeOf(*C.E) != Notice::None));
      };
      if (F.IsNoticed || (llvm::none_of(F.Accesses, Accesses) &&
                          llvm::none_of(F.Calls, Calls)))
        continue;
      Changed = F.IsNoticed = true;
      if (!F.Obstacle && isRecursive(F))
        F.ObstacleAt = Decl->getLocation(), F.Obstacle = "it calls itself";
      F.IsWhole =
          F.Obstacle || compat::startsWith(nameOf(Decl), "__VERIFIER_atomic_");
    }
  llvm::SetVector<Function *> Reached;
  Reached.insert(Main);
  for (const Start &S : Starts)
    if (S.Count)
      Reached.insert(S.Targets.begin(), S.Targets.end());
  for (size_t I = 0; I < Reached.size(); ++I) {
    Function &F = *Reached[I];
    const StringRef Name = nameOf(F.Decl);
    F.Resumes = F.IsNoticed && !F.IsWhole;
    if (F.IsWhole && !compat::startsWith(Name, "__VERIFIER_atomic_"))
      tell(F.ObstacleAt, "no other thread has a turn while '" + Name + "' runs",
           F.Obstacle, /*IsRefused=*/!isOfWorld(*F.Decl));
    for (const Call &C : F.Calls) {
      if (F.IsWhole || C.InStep)
        continue;
      Reached.insert(C.Targets.begin(), C.Targets.end());
      const FunctionDecl *G = C.E->getDirectCallee();
      const auto IsCode = [&](const Expr *A) {
        return A->getType()->isFunctionPointerType() &&
               !targetsOf(A, Many).empty();
      };
      if (Threads > 1 && isWhole(*C.E) &&
          (G ? !G->hasBody() && llvm::any_of(C.E->arguments(), IsCode)
             : C.Targets.size() > 1))
        tell(C.E->getBeginLoc(), "no other thread has a turn in this call",
             G ? "the function has no body, and may call the program"
               : "one of the functions that it may call cannot be left",
             /*IsRefused=*/true);
    }
  }
  // What waits or starts something in a way that is not known would be taken not to.
  for (auto &[Decl, F] : Functions)
    for (const Call &C : F->Calls)
      if (const FunctionDecl *G = C.E->getDirectCallee();
          G && !G->hasBody() && !isPrimitive(*G) && !Starts.empty() &&
          (has(*G, Trait::OrdersThreads) || has(*G, Trait::Waits) ||
           has(*G, Trait::StartsOthers) ||
           (compat::startsWith(nameOf(G), "pthread_") &&
            !nameOf(G).contains("attr_"))))
        refuse(Unit, C.E->getBeginLoc(),
               "'" + nameOf(G) + "' has no body here");
}

} // namespace transver::threads
