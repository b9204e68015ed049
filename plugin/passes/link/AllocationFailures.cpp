//===- AllocationFailures.cpp - Injection of allocation failures ----------===//
// SPDX-License-Identifier: Apache-2.0

#include "passes/link/AllocationFailures.h"
#include "passes/link/Added.h"
#include "support/Compat.h"
#include "support/Library.h"
#include "support/ast/Visitor.h"
#include "clang/Analysis/CFG.h"
#include "clang/Basic/Builtins.h"
#include "llvm/ADT/FoldingSet.h"
#include "llvm/ADT/SetVector.h"
#include "llvm/ADT/SmallPtrSet.h"

using namespace clang;

namespace transver {
namespace {

bool isSame(const Expr *A, const Expr *B, const ASTContext &Context) {
  llvm::FoldingSetNodeID First, Second;
  A->IgnoreParenCasts()->Profile(First, Context, /*Canonical=*/true);
  B->IgnoreParenCasts()->Profile(Second, Context, /*Canonical=*/true);
  return First == Second;
}

/// If \p S has the form `P = realloc(P, n)`, returns the call; otherwise null.
const CallExpr *matchSelfRealloc(const Stmt *S, const ASTContext &Context) {
  const auto *Assignment = dyn_cast<BinaryOperator>(S);
  if (!Assignment || Assignment->getOpcode() != BO_Assign)
    return nullptr;
  const auto *Call =
      dyn_cast<CallExpr>(Assignment->getRHS()->IgnoreParenCasts());
  const FunctionDecl *Callee = Call ? Call->getDirectCallee() : nullptr;
  const Expr *Target = Assignment->getLHS();
  return Callee && Callee->getBuiltinID() == Builtin::BIrealloc &&
                 !Callee->hasBody() && Call->getNumArgs() == 2 &&
                 !Target->HasSideEffects(Context) &&
                 isSame(Target, Call->getArg(0), Context)
             ? Call
             : nullptr;
}

/// Returns the successor that \p Block branches to if \p Assignment stored a
/// null pointer, or null if \p Block does not test the stored value.
const CFGBlock *findNullSuccessor(const CFGBlock &Block,
                                  const BinaryOperator &Assignment,
                                  ASTContext &Context) {
  const Expr *Condition = Block.getLastCondition();
  if (!Condition || Block.succ_size() != 2)
    return nullptr;
  bool IsNullTrue = false;
  for (Condition = Condition->IgnoreParenCasts();;
       Condition = Condition->IgnoreParenCasts(), IsNullTrue = !IsNullTrue) {
    const auto *Not = dyn_cast<UnaryOperator>(Condition);
    if (!Not || Not->getOpcode() != UO_LNot)
      break;
    Condition = Not->getSubExpr();
  }
  const auto IsNull = [&](const Expr *E) {
    return E->isNullPointerConstant(Context, Expr::NPC_ValueDependentIsNull) !=
           Expr::NPCK_NotNull;
  };
  if (const auto *Equal = dyn_cast<BinaryOperator>(Condition);
      Equal && Equal->isEqualityOp()) {
    const bool IsLeft = IsNull(Equal->getLHS());
    if (!IsLeft && !IsNull(Equal->getRHS()))
      return nullptr;
    IsNullTrue ^= Equal->getOpcode() == BO_EQ;
    Condition =
        (IsLeft ? Equal->getRHS() : Equal->getLHS())->IgnoreParenCasts();
  }
  if (Condition != &Assignment &&
      !isSame(Condition, Assignment.getLHS(), Context))
    return nullptr;
  return *(Block.succ_begin() + !IsNullTrue);
}

/// Whether a path from \p From returns from \p F, other than by returning a
/// nonzero constant from main. Follows calls up to \p Depth levels deep.
bool continuesNormally(const CFGBlock *From, const FunctionDecl &F,
                       const CFG &Graph, ASTContext &Context,
                       unsigned Depth = 3) {
  llvm::SmallVector<const CFGBlock *, 16> Work = {From};
  llvm::SmallPtrSet<const CFGBlock *, 16> Seen;
  const auto IsFailure = [&](const CFGElement &E) {
    const auto S = E.getAs<CFGStmt>();
    const auto *Call = S ? dyn_cast<CallExpr>(S->getStmt()) : nullptr;
    if (const FunctionDecl *Callee = Call ? Call->getDirectCallee() : nullptr;
        Depth && Callee && Callee->hasBody()) {
      const std::unique_ptr<CFG> Inner = CFG::buildCFG(
          Callee, Callee->getBody(), &Context, CFG::BuildOptions());
      return Inner && !continuesNormally(&Inner->getEntry(), *Callee, *Inner,
                                         Context, Depth - 1);
    }
    const auto *Return = S ? dyn_cast<ReturnStmt>(S->getStmt()) : nullptr;
    Expr::EvalResult Status;
    return Return && F.isMain() && Return->getRetValue() &&
           Return->getRetValue()->EvaluateAsInt(Status, Context) &&
           Status.Val.getInt() != 0;
  };
  while (!Work.empty()) {
    const CFGBlock *Block = Work.pop_back_val();
    if (!Block || !Seen.insert(Block).second || Block->hasNoReturnElement() ||
        llvm::any_of(*Block, IsFailure))
      continue;
    if (Block == &Graph.getExit())
      return true;
    Work.append(Block->succ_begin(), Block->succ_end());
  }
  return false;
}

/// Whether \p F contains `P = realloc(P, n)`. This avoids building a CFG for
/// most functions.
bool hasSelfRealloc(const FunctionDecl &F, const ASTContext &Context) {
  struct Finder : Visitor {
    const ASTContext *Context = nullptr;
    bool IsFound = false;
    bool VisitBinaryOperator(BinaryOperator *E) override {
      return !(IsFound |= matchSelfRealloc(E, *Context) != nullptr);
    }
  } Find;
  Find.Context = &Context;
  Find.TraverseStmt(F.getBody());
  return Find.IsFound;
}

void find(const FunctionDecl &F, ASTContext &Context,
          llvm::SmallVectorImpl<const CallExpr *> &Calls) {
  if (!hasSelfRealloc(F, Context))
    return;
  CFG::BuildOptions Options;
  Options.setAlwaysAdd(Stmt::BinaryOperatorClass);
  const std::unique_ptr<CFG> Graph =
      CFG::buildCFG(&F, F.getBody(), &Context, Options);
  if (!Graph)
    return;
  for (const CFGBlock *Block : *Graph)
    for (const CFGElement &E : *Block) {
      const auto S = E.getAs<CFGStmt>();
      const CallExpr *Call =
          S ? matchSelfRealloc(S->getStmt(), Context) : nullptr;
      const CFGBlock *Null =
          Call ? findNullSuccessor(*Block, *cast<BinaryOperator>(S->getStmt()),
                                   Context)
               : nullptr;
      if (Null && continuesNormally(Null, F, *Graph, Context))
        Calls.push_back(Call);
    }
}

/// Appends to \p Functions a wrapper for each of \p Calls that
/// nondeterministically returns null, and returns the redirections to them.
CallRedirects emitFailingWrappers(llvm::ArrayRef<const CallExpr *> Calls,
                                  const ASTContext &Context,
                                  std::string &Functions) {
  CallRedirects All;
  llvm::StringSet<> Declared;
  const FunctionDecl *Errno = functionNamed("__errno_location", Context);
  const StringRef SetErrno =
      Errno && Errno->isReferenced()
          ? "extern int *__errno_location(void); *__errno_location() = 12;"
          : ""; // ENOMEM
  for (const CallExpr *Call : Calls) {
    const FunctionDecl &F = *Call->getDirectCallee();
    const std::string Real = F.getNameAsString(),
                      Result = declare(F.getReturnType().getCanonicalType(), "",
                                       Context),
                      Name = "__model_" + Real + "_" +
                             std::to_string(All.size() + 1);
    const Code Fails = "__model_fails_" + Real;
    Codes Parameters, Arguments;
    for (unsigned I = 0; I < Call->getNumArgs(); ++I) {
      const std::string Each = "p" + std::to_string(I);
      Parameters.push_back(declare(
          Call->getArg(I)->getType().getCanonicalType(), Each, Context));
      Arguments.push_back(Each);
    }
    if (Declared.insert(Real).second)
      Functions += c::statements(
                       "$0$1extern $2$3;\n", modelLineMarker("=" + Real + "()"),
                       added("fails", {{"FAILS", Fails}, {"ERRNO", SetErrno}}),
                       Result, c::call(Real, Parameters))
                       .str();
    // The line marker attributes the allocation to the line of the original
    // call.
    const SourceLocation At =
        Call->getCallee()->IgnoreParenImpCasts()->getBeginLoc();
    const PresumedLoc Place = Context.getSourceManager().getPresumedLoc(At);
    Functions += c::statements(
                     "# $0 $1\nstatic $2$3 { return $4() ? (void *)0 : $5; }\n",
                     Place.getLine(), c::literal(Place.getFilename()), Result,
                     c::call(Name, Parameters), Fails, c::call(Real, Arguments))
                     .str();
    All.emplace_back(At, Name);
  }
  return All;
}

} // namespace

CallRedirects injectReallocFailures(ASTContext &Context,
                                    std::string &Functions) {
  llvm::SmallVector<const CallExpr *, 4> Calls;
  for (const Decl *D : Context.getTranslationUnitDecl()->decls())
    if (const auto *F = dyn_cast<FunctionDecl>(D)) {
      if (isVerifierIntrinsic(*F) ||
          (F->getIdentifier() &&
           compat::startsWith(F->getName(), "__VERIFIER_")))
        return {}; // Verification tasks assume that allocations succeed.
      if (F->doesThisDeclarationHaveABody())
        find(*F, Context, Calls);
    }
  return emitFailingWrappers(Calls, Context, Functions);
}

CallRedirects
injectAllocationFailures(ASTContext &Context, std::string &Functions,
                         llvm::function_ref<bool(StringRef)> GetsBody) {
  struct Finder : Visitor {
    llvm::SetVector<const CallExpr *> Calls;
    bool VisitCallExpr(CallExpr *E) override {
      const FunctionDecl *F = E->getDirectCallee();
      if (F && F->getBuiltinID() && !F->hasBody() &&
          !compat::startsWith(F->getName(), "__") &&
          isa<DeclRefExpr>(E->getCallee()->IgnoreParenImpCasts()) &&
          (externalOf(*F) == External::Allocates ||
           externalOf(*F) == External::Resizes))
        Calls.insert(E);
      return true;
    }
  } Find;
  Find.TraverseDecl(Context.getTranslationUnitDecl());
  Find.Calls.remove_if([&](const CallExpr *E) {
    return GetsBody(E->getDirectCallee()->getName());
  });
  return emitFailingWrappers(Find.Calls.getArrayRef(), Context, Functions);
}

} // namespace transver
