//===- Plan.cpp - Where context switches are needed -----------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "passes/threads/Plan.h"
#include "analysis/races/Races.h"
#include "support/Compat.h"
#include "support/Library.h"
#include "support/ModelCode.h"
#include "support/Types.h"
#include "support/ast/Children.h"
#include "support/ast/LValue.h"

using namespace clang;

namespace transver::threads {

Plan::Plan(LoweredUnit &Unit) : Unit(Unit), Definitions(Unit.Context) {
  for (const Decl *D : Unit.Context.getTranslationUnitDecl()->decls()) {
    const auto *F = dyn_cast<FunctionDecl>(D);
    Function None;
    if (const auto *V = dyn_cast<VarDecl>(D))
      walk(None, V->getInit());
    if (!F || !F->doesThisDeclarationHaveABody() || isPrimitive(*F))
      continue;
    Function &New = *(Functions[F] = std::make_unique<Function>());
    New.Decl = F;
    walk(New);
    Main = F->isMain() ? &New : Main;
  }
  Graph.emplace(Definitions, Taken.getArrayRef());
  for (auto &[Decl, F] : Functions)
    for (CallGraph::Node Callee : Graph->implicitCallees(nodeOf(*F)))
      llvm::append_range(F->ImplicitCallees, functionsAt(Callee));
  for (auto &[Decl, F] : Functions)
    for (Call &C : F->Calls) {
      CallOf[C.E] = &C;
      if (!C.E->getDirectCallee() || !isPrimitive(*C.E->getDirectCallee()))
        C.Targets = targetsOf(C.E->getCallee(), C.E->getNumArgs());
      else if (has(primitiveOf(*C.E), Trait::CreatesPthread) &&
               C.E->getNumArgs() == 4)
        Starts.push_back({C.E, targetsOf(C.E->getArg(2), 1),
                          functionIn(C.E->getArg(2)) != nullptr});
    }
  if (Unit.Context.getLangOpts().OpenMP)
    refuse(Unit, SourceLocation(), "OpenMP is not supported");
  if (!Main) {
    if (!Starts.empty())
      refuse(Unit, Starts[0].E->getBeginLoc(),
             "the program does not define 'main'");
    return;
  }
  Racy = findRacyOperations(Unit.Context, /*UsesPointsTo=*/false);
  numberThreads();
  findConcurrentCode();
  findResumableFunctions();
}

std::vector<Plan::Function *> Plan::functionsAt(CallGraph::Node N) const {
  std::vector<Function *> All;
  for (unsigned I : Graph->definitionsOf(N))
    if (const auto Found = Functions.find(Definitions.Functions[I].Decl);
        Found != Functions.end())
      All.push_back(Found->second.get());
  return All;
}

std::vector<Plan::Function *> Plan::targetsOf(const Expr *Callee,
                                              unsigned Arguments) const {
  const FunctionDecl *Named = functionIn(Callee);
  return functionsAt(Named ? Graph->nodeOf(*Named)
                           : Graph->pointerNode(Arguments));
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
        Sum = llvm::SaturatingAdd(
            Sum, llvm::SaturatingMultiply(count(*Caller, Known), C.Times));
  for (auto &[Decl, Caller] : Functions)
    if (llvm::is_contained(Caller->ImplicitCallees, &F))
      Sum = Many;
  return Known[&F] = Sum;
}

void Plan::numberThreads() {
  constexpr unsigned Usual = 3, MaxDefault = 16;
  llvm::DenseMap<Function *, unsigned> Known;
  for (Start &S : Starts) {
    const Call *C = CallOf.lookup(S.E);
    unsigned Times = 0;
    for (auto &[Decl, F] : Functions)
      if (llvm::any_of(F->Calls, [&](const Call &Its) { return &Its == C; }))
        Times = llvm::SaturatingMultiply(count(*F, Known), C->Times);
    S.First = Threads;
    S.Count = Unit.Opts.Threads     ? std::min(Times, Unit.Opts.Threads)
              : Times <= MaxDefault ? Times
                                    : Usual;
    Threads += S.Count;
    if (S.Count < Times)
      Unit.keep(S.E->getBeginLoc(), "more threads may be started here",
                "executions are cut off after " + Twine(S.Count) +
                    " threads (see '--threads')",
                Unlowered::Unsound);
  }
}

/// Determines which statements can run concurrently with another thread, and
/// which objects these access.
void Plan::findConcurrentCode() {
  std::vector<CallGraph::Node> StartRoutines, Creators, Exiters;
  for (const Start &S : Starts)
    for (Function *F : S.Targets)
      if (S.Count) {
        F->IsConcurrent = true;
        StartRoutines.push_back(nodeOf(*F));
      }
  for (auto &[Decl, F] : Functions)
    for (const Call &C : F->Calls) {
      if (has(primitiveOf(*C.E), Trait::CreatesPthread))
        Creators.push_back(nodeOf(*F));
      if (has(primitiveOf(*C.E), Trait::ExitsPthread))
        Exiters.push_back(nodeOf(*F));
    }
  const llvm::BitVector InThread = Graph->reachableFrom(StartRoutines),
                        MayCreate = Graph->reaching(Creators),
                        MayExit = Graph->reaching(Exiters);
  for (auto &[Decl, F] : Functions) {
    F->InOtherThreads = InThread.test(nodeOf(*F));
    F->Starts = MayCreate.test(nodeOf(*F));
    F->Exits = MayExit.test(nodeOf(*F));
  }

  // Compute Function::IsConcurrent and Function::Begin by a separate fixpoint
  // iteration. They depend on the position of each call in its caller, which
  // the call graph does not record.
  for (bool Changed = true; std::exchange(Changed, false);)
    for (auto &[Decl, F] : Functions) {
      const auto Set = [&](bool &Flag, bool Holds) {
        Changed |= Holds && !Flag;
        Flag |= Holds;
      };
      unsigned Begin = F->IsConcurrent ? 0 : F->Begin;
      for (const Call &C : F->Calls) {
        bool Starts = has(primitiveOf(*C.E), Trait::CreatesPthread),
             Exits = has(primitiveOf(*C.E), Trait::ExitsPthread);
        // If this call is the one that creates the first thread, its callee is
        // entered before any other thread exists.
        const bool IsFirst =
            !F->IsConcurrent && C.Top == F->Begin && C.Times == 1 &&
            llvm::none_of(F->Calls, [&](const Call &Other) {
              return Other.Top == C.Top && &Other != &C && !Other.InAction;
            });
        for (Function *G : C.Targets) {
          Starts |= G->Starts;
          Exits |= G->Exits;
          Set(G->IsConcurrent, C.Top >= F->Begin && !IsFirst);
          G->IsCalled = true;
        }
        if (Starts || Exits)
          Begin = std::min({Begin, C.Top, F->FirstLabel});
      }
      for (Function *G : F->ImplicitCallees) {
        if (G->Starts || G->Exits)
          Begin = 0;
        Set(G->IsConcurrent, Begin != Many);
        G->IsCalled = true;
      }
      Changed |= Begin != std::exchange(F->Begin, Begin);
    }
  for (auto &[Decl, F] : Functions)
    for (const Access &A : F->Accesses) {
      if (A.E && A.Writes && A.Top >= F->Begin)
        Written.insert(objectOf(A.E));
      if (A.E && F->InOtherThreads)
        InOtherThreads.insert(objectOf(A.E));
    }
}

bool Plan::isShared(const Expr *LValue) const {
  const auto [Root, Pointer] = rootOf(LValue);
  const VarDecl *V = namedVariable(Root);
  if (!V)
    return Pointer || (isa<CompoundLiteralExpr>(Root) && escapes(Root));
  if (V->getType().isConstant(Unit.Context))
    return false;
  return escapes(V) || (V->hasGlobalStorage() && !V->getTLSKind() &&
                        Written.count(V) && InOtherThreads.count(V));
}

bool Plan::mayConflict(const Expr *LValue) const {
  const auto [Root, Pointer] = rootOf(LValue);
  const VarDecl *V = namedVariable(Root);
  // What the instrumentation does with pointers depends on the profile.
  const bool IsProtected = Racy && V && !escapes(V) &&
                           !holdsPointer(V->getType(), Unit.Context) &&
                           V->hasDefinition() && !isModelCode(*V) &&
                           !Racy->count(LValue->IgnoreParens());
  return !IsProtected && isShared(LValue);
}

StepKind Plan::stepKindOf(const CallExpr &E) const {
  const auto IsOwn = [&](unsigned I) {
    const Expr *Its = I < E.getNumArgs() ? E.getArg(I) : nullptr;
    return Its &&
           (pointeeOf(Its) ? !isShared(pointeeOf(Its))
                           : Its->isNullPointerConstant(
                                 Unit.Context, Expr::NPC_NeverValueDependent));
  };
  if (const StringRef Name = primitiveOf(E); !Name.empty()) {
    const auto Is = [&](Trait T) { return has(Name, T); };
    if ((Is(Trait::CreatesPthread) && IsOwn(0)) ||
        (Is(Trait::ReleasesLock) && !ObservesLocks))
      return StepKind::Release;
    if ((Is(Trait::JoinsPthread) && IsOwn(1)) ||
        (Is(Trait::AcquiresLock) && !ObservesLocks) ||
        Is(Trait::BeginsAtomicSection))
      return StepKind::Acquire;
    return Is(Trait::InvisibleToThreads) ? StepKind::Invisible
                                         : StepKind::Visible;
  }
  const FunctionDecl *F = E.getDirectCallee();
  if (!F || isAtomic(E))
    return StepKind::Visible;
  if (hasOwnBody(*F) || compat::startsWith(nameOf(F), "__transver_"))
    return StepKind::Invisible;
  const bool GetsMemory = llvm::any_of(E.arguments(), [](const Expr *A) {
    return A->getType()->isPointerType() &&
           !isa<clang::StringLiteral, PredefinedExpr>(A->IgnoreParenCasts());
  });
  return GetsMemory || (externalOf(*F) == External::Stateful &&
                        !compat::startsWith(nameOf(F), "__VERIFIER_") &&
                        nameOf(F) != "reach_error")
             ? StepKind::Visible
             : StepKind::Invisible;
}

bool Plan::resumes(const CallExpr &E) const {
  return has(primitiveOf(E), Trait::ExitsPthread) ||
         (!isAtomic(E) &&
          llvm::any_of(CallOf.lookup(&E)->Targets,
                       [](const Function *F) { return F->Resumes; }));
}

bool Plan::isAtomic(const CallExpr &E) const {
  const FunctionDecl *F = E.getDirectCallee();
  // An unknown function cannot be suspended but may call back into the program,
  // so context switches are disabled during the call.
  if (F && CallOf.lookup(&E)->Targets.empty() && !F->getBuiltinID() &&
      !isPrimitive(*F) && !isNamed(nameOf(F)) &&
      !compat::startsWith(nameOf(F), "__"))
    return true;
  return llvm::any_of(CallOf.lookup(&E)->Targets,
                      [](const Function *G) { return G->IsAtomic; }) ||
         (F && !F->hasBody() && !isPrimitive(*F) &&
          llvm::any_of(E.arguments(), [](const Expr *A) {
            return A->getType()->isFunctionPointerType();
          }));
}

/// Determines which functions must be resumable, and reports those that cannot
/// be.
void Plan::findResumableFunctions() {
  for (bool Changed = true; std::exchange(Changed, false);)
    for (auto &[Decl, Own] : Functions) {
      Function &F = *Own;
      const bool IsLibrary = isModelCode(*Decl);
      const auto Accesses = [&](const Access &A) {
        return A.Top >= F.Begin && !A.InAction &&
               (!A.E || (!IsLibrary && isShared(A.E)));
      };
      const auto Calls = [&](const Call &C) {
        return C.Top >= F.Begin && !C.InAction &&
               (llvm::any_of(C.Targets,
                             [](const Function *G) { return G->IsVisible; }) ||
                ((!IsLibrary || !primitiveOf(*C.E).empty()) &&
                 stepKindOf(*C.E) != StepKind::Invisible));
      };
      const bool CallsImplicitly = llvm::any_of(
          F.ImplicitCallees, [](const Function *G) { return G->IsVisible; });
      if (F.IsVisible ||
          (!CallsImplicitly && llvm::none_of(F.Accesses, Accesses) &&
           llvm::none_of(F.Calls, Calls)))
        continue;
      Changed = F.IsVisible = true;
      if (!F.Obstacle && !F.ImplicitCallees.empty())
        F.ObstacleAt = Decl->getLocation(),
        F.Obstacle = "it calls a function from inline assembly";
      if (!F.Obstacle && Graph->isRecursive(nodeOf(F)))
        F.ObstacleAt = Decl->getLocation(), F.Obstacle = "it is recursive";
      F.IsAtomic =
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
    F.Resumes = F.IsVisible && !F.IsAtomic;
    if (F.IsAtomic && !compat::startsWith(Name, "__VERIFIER_atomic_"))
      Unit.keep(F.ObstacleAt, "no context switches while '" + Name + "' runs",
                F.Obstacle,
                isModelCode(*F.Decl) ? Unlowered::Unsound : Unlowered::Refused);
    for (const Call &C : F.Calls) {
      if (F.IsAtomic || C.InAction)
        continue;
      Reached.insert(C.Targets.begin(), C.Targets.end());
      const FunctionDecl *G = C.E->getDirectCallee();
      const auto IsCode = [&](const Expr *A) {
        return A->getType()->isFunctionPointerType() &&
               !targetsOf(A, Many).empty();
      };
      if (Threads > 1 && isAtomic(*C.E) &&
          (G ? !G->hasBody() && llvm::any_of(C.E->arguments(), IsCode)
             : C.Targets.size() > 1))
        Unit.keep(
            C.E->getBeginLoc(), "no context switches during this call",
            G ? "the callee has no body and may call back into the program"
              : "one of the possible callees cannot be suspended",
            Unlowered::Refused);
    }
  }
  // Reject calls of synchronization functions that have no library model. Such
  // calls would otherwise be treated as having no effect.
  for (auto &[Decl, F] : Functions)
    for (const Call &C : F->Calls)
      if (const FunctionDecl *G = C.E->getDirectCallee();
          G && !G->hasBody() && !isPrimitive(*G) &&
          (!Starts.empty() || has(*G, Trait::StartsThreads)) &&
          (has(*G, Trait::OrdersThreads) || has(*G, Trait::Waits) ||
           has(*G, Trait::StartsAsyncCode) ||
           has(*G, Trait::ReturnsErrnoAddress) ||
           (compat::startsWith(nameOf(G), "pthread_") &&
            !nameOf(G).contains("attr_"))))
        refuse(Unit, C.E->getBeginLoc(),
               "'" + nameOf(G) +
                   "' has no body here; '--models yes' may provide one");
}

} // namespace transver::threads
