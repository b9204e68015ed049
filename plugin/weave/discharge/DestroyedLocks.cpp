//===- DestroyedLocks.cpp - Threads that outlive a lock -------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "weave/discharge/DestroyedLocks.h"
#include "support/Library.h"
#include "support/ModelCode.h"
#include "support/Types.h"
#include "support/ast/Children.h"
#include "support/ast/LValue.h"
#include "llvm/ADT/SmallPtrSet.h"
#include <map>

using namespace clang;

namespace transver {
namespace {

/// Variables and members. Null stands for a lock behind a pointer.
using Locks = llvm::SmallPtrSet<const Decl *, 2>;

struct Summary {
  Locks Initialized, Destroyed;
  bool CreatesThread = false;
};

const Decl *lockAt(const Expr &Pointer) {
  const Expr *Object = addressedBy(*Pointer.IgnoreParenCasts());
  if (const auto *Member = dyn_cast_or_null<MemberExpr>(Object))
    return Member->getMemberDecl();
  return Object ? variableOf(Object) : nullptr;
}

/// Returns true if the statements after \p Branch do not follow it.
bool leaves(const Stmt *Branch) {
  if (const auto *Block = dyn_cast_or_null<CompoundStmt>(Branch))
    return !Block->body_empty() && leaves(Block->body_back());
  const auto *Call = dyn_cast_or_null<CallExpr>(Branch);
  return isa_and_nonnull<ReturnStmt, GotoStmt>(Branch) ||
         (Call && Call->getDirectCallee() &&
          Call->getDirectCallee()->isNoReturn());
}

class LifetimeChecker {
public:
  explicit LifetimeChecker(ASTContext &Context) : Context(Context) {}
  const CallExpr *Found = nullptr;

  const Summary &summaryOf(const FunctionDecl &F) {
    const auto [Entry, IsNew] = Summaries.try_emplace(F.getCanonicalDecl());
    if (IsNew) {
      Summary Own;
      walk(F.getBody(), Own);
      Entry->second = std::move(Own);
    }
    return Entry->second;
  }

private:
  /// Condition variables, barriers and semaphores are destroyed too.
  bool isLock(QualType Pointer) const {
    return llvm::any_of(functionsOf(Trait::AcquiresLock), [&](StringRef Name) {
      const FunctionDecl *F = functionNamed(Name, Context);
      return F && F->getNumParams() &&
             Context.hasSameUnqualifiedType(F->getParamDecl(0)->getType(),
                                            Pointer);
    });
  }

  Summary effectOf(const CallExpr &Call, const FunctionDecl &F) {
    if (hasOwnBody(F))
      return summaryOf(F);
    Summary Own;
    Own.CreatesThread = has(F, Trait::CreatesPthread);
    if (Call.getNumArgs() && has(F, Trait::InitializesLock))
      Own.Initialized.insert(lockAt(*Call.getArg(0)));
    if (Call.getNumArgs() && has(F, Trait::DestroysLock) &&
        isLock(Call.getArg(0)->getType()))
      Own.Destroyed.insert(lockAt(*Call.getArg(0)));
    return Own;
  }

  void apply(const CallExpr &Call, const Summary &Effect, Summary &Now) {
    for (const Decl *Lock : Effect.Initialized) {
      Now.Initialized.insert(Lock);
      Now.Destroyed.erase(Lock);
      Now.Destroyed.erase(nullptr);
      if (!Lock)
        Now.Destroyed.clear();
    }
    if (Effect.CreatesThread && !Now.Destroyed.empty())
      Found = &Call;
    Now.CreatesThread |= Effect.CreatesThread;
    Now.Destroyed.insert(Effect.Destroyed.begin(), Effect.Destroyed.end());
  }

  void walk(const Stmt *S, Summary &Now) {
    if (!S || Found)
      return;
    const Locks Before = Now.Destroyed;
    for (const Stmt *Child : S->children()) {
      const Locks AtBranch = Now.Destroyed;
      walk(Child, Now);
      if (isa<IfStmt>(S) && leaves(Child))
        Now.Destroyed = AtBranch;
    }
    // The next iteration starts with what this one has destroyed.
    if (isa<WhileStmt, DoStmt, ForStmt>(S) && Now.Destroyed != Before)
      for (const Stmt *Child : S->children())
        walk(Child, Now);
    if (const auto *Call = dyn_cast<CallExpr>(S);
        Call && Call->getDirectCallee())
      apply(*Call, effectOf(*Call, *Call->getDirectCallee()), Now);
  }

  ASTContext &Context;
  std::map<const FunctionDecl *, Summary> Summaries;
};

} // namespace

const CallExpr *findThreadAfterDestruction(ASTContext &Context) {
  if (!namesAny(Context, Trait::DestroysLock))
    return nullptr;
  LifetimeChecker Checker(Context);
  for (const FunctionDecl *F : definedFunctions(Context))
    if (F->isMain() || F->isReferenced())
      Checker.summaryOf(*F);
  return Checker.Found;
}

} // namespace transver
