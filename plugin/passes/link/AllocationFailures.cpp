//===- AllocationFailures.cpp - Injection of allocation failures ----------===//
// SPDX-License-Identifier: Apache-2.0

#include "passes/link/AllocationFailures.h"
#include "passes/link/FailureFlow.h"
#include "support/Compat.h"
#include "support/Library.h"
#include "support/ast/Children.h"
#include "support/ast/Visitor.h"
#include "clang/Analysis/CFG.h"
#include "clang/Basic/Builtins.h"
#include "llvm/ADT/FoldingSet.h"
#include "llvm/ADT/MapVector.h"
#include "llvm/ADT/SmallPtrSet.h"

using namespace clang;

namespace transver {
namespace {

constexpr char MarkFailure[] =
    "extern void __model_runs_out(void); __model_runs_out();";

/// A reference to an allocator, and the types of its arguments.
struct AllocatorUse {
  const DeclRefExpr *Name;
  llvm::SmallVector<QualType, 2> Arguments;
  bool IsCall = true;
};

AllocatorUse useIn(const CallExpr &Call) {
  AllocatorUse Use = {
      cast<DeclRefExpr>(Call.getCallee()->IgnoreParenImpCasts()), {}};
  for (const Expr *Argument : Call.arguments())
    Use.Arguments.push_back(Argument->getType());
  return Use;
}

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
                 isa<DeclRefExpr>(Call->getCallee()->IgnoreParenImpCasts()) &&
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

void find(const FunctionDecl &F, ASTContext &Context,
          std::vector<AllocatorUse> &Calls) {
  // This avoids building a CFG for most functions.
  if (!anyIn(F.getBody(),
             [&](const Stmt *S) { return matchSelfRealloc(S, Context); }))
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
        Calls.push_back(useIn(*Call));
    }
}

/// Redirects \p Uses to wrappers that nondeterministically run the statement
/// \p OnFailure and return null.
void emitFailingWrappers(RewrittenUnit &Unit, llvm::ArrayRef<AllocatorUse> Uses,
                         StringRef OnFailure) {
  const ASTContext &Context = Unit.Context;
  CallRedirects &All = Unit.Program.Redirects;
  llvm::StringSet<> Declared;
  const FunctionDecl *Errno = functionNamed("__errno_location", Context);
  const StringRef SetErrno =
      Errno && Errno->isReferenced()
          ? "extern int *__errno_location(void); *__errno_location() = 12;"
          : ""; // ENOMEM
  for (const AllocatorUse &Use : Uses) {
    const auto &F = *cast<FunctionDecl>(Use.Name->getDecl());
    const std::string Real = F.getNameAsString(),
                      Result = declare(F.getReturnType().getCanonicalType(), "",
                                       Context),
                      Name = "__model_" + Real + "_" +
                             std::to_string(Use.IsCall ? All.size() + 1 : 0);
    const SourceLocation At = Use.Name->getBeginLoc();
    All.emplace_back(At, Name);
    // Pointers to one allocator must stay equal.
    if (!Declared.insert(Name).second)
      continue;
    const Code Fails = "__model_fails_" + Real;
    Codes Parameters, Arguments;
    for (unsigned I = 0; I < Use.Arguments.size(); ++I) {
      const std::string Each = "p" + std::to_string(I);
      Parameters.push_back(
          declare(Use.Arguments[I].getCanonicalType(), Each, Context));
      Arguments.push_back(Each);
    }
    if (Declared.insert(Real).second) {
      Unit.addHelper(
          "=" + Real + "()", "fails",
          {{"FAILS", Fails}, {"ERRNO", SetErrno}, {"MARK", OnFailure}});
      Unit.Before +=
          c::statements("extern $0$1;\n", Result, c::call(Real, Parameters))
              .str();
    }
    // The line marker attributes the allocation to the line of the original
    // call.
    const PresumedLoc Place = Context.getSourceManager().getPresumedLoc(At);
    Unit.Before +=
        c::statements(
            "# $0 $1\nstatic $2$3 { return $4() ? (void *)0 : $5; }\n",
            Place.getLine(), c::literal(Place.getFilename()), Result,
            c::call(Name, Parameters), Fails, c::call(Real, Arguments))
            .str();
  }
}

/// Returns true if \p Condition holds whenever some pointer is null.
bool holdsForNull(const Expr *Condition, ASTContext &Context) {
  Condition = Condition->IgnoreParenImpCasts();
  if (const auto *Not = dyn_cast<UnaryOperator>(Condition))
    return Not->getOpcode() == UO_LNot &&
           Not->getSubExpr()->getType()->isPointerType();
  const auto *B = dyn_cast<BinaryOperator>(Condition);
  if (B && B->getOpcode() == BO_LOr)
    return holdsForNull(B->getLHS(), Context) ||
           holdsForNull(B->getRHS(), Context);
  const auto IsNull = [&](const Expr *E) {
    return E->getType()->isPointerType() &&
           E->IgnoreParenCasts()->isNullPointerConstant(
               Context, Expr::NPC_ValueDependentIsNull);
  };
  return B && B->getOpcode() == BO_EQ &&
         (IsNull(B->getLHS()) || IsNull(B->getRHS()));
}

/// Returns true if \p Condition compares two variable numbers, as `used <= size` does.
bool statesInvariant(const Expr *Condition, const ASTContext &Context) {
  Condition = Condition->IgnoreParenCasts();
  if (const auto *Not = dyn_cast<UnaryOperator>(Condition))
    return Not->getOpcode() == UO_LNot &&
           statesInvariant(Not->getSubExpr(), Context);
  const auto *B = dyn_cast<BinaryOperator>(Condition);
  // In `p && used < size`, the failure of the first part is an excuse.
  if (B && B->isLogicalOp())
    return !B->isEvaluatable(Context) &&
           llvm::all_of(B->children(), [&](const Stmt *Part) {
             return cast<Expr>(Part)->isEvaluatable(Context) ||
                    statesInvariant(cast<Expr>(Part), Context);
           });
  const auto IsVariable = [&](const Expr *E) {
    return E->getType()->isArithmeticType() && !E->isEvaluatable(Context);
  };
  return B && B->isComparisonOp() && IsVariable(B->getLHS()) &&
         IsVariable(B->getRHS());
}

bool failsAssertion(const Stmt *S) {
  const auto *Call = dyn_cast_or_null<CallExpr>(S);
  return Call && Call->getDirectCallee() &&
         has(*Call->getDirectCallee(), Trait::FailsAssertion);
}

/// Finds the ways out in one function.
struct WayOutFinder {
  ASTContext &Context;
  PassedValues &Passed;
  bool ExcusesExit, ExcusesReturn;

  void pass(const Expr *Value, bool IsAlways) {
    if (Value && Value->getType()->isIntegerType() &&
        (IsAlways ||
         !Value->isNullPointerConstant(Context, Expr::NPC_NeverValueDependent)))
      Passed.emplace_back(Value, IsAlways ? "__model_then_ends"
                                          : "__model_then_exits");
  }

  void visit(const Stmt *S, bool IsAfterNullTest) {
    if (!S)
      return;
    const auto *If = dyn_cast<IfStmt>(S);
    const Expr *Tested = isa<IfStmt, ConditionalOperator>(S)
                             ? controllingExpression(S)
                             : nullptr;
    for (const Stmt *Child : S->children())
      if (!(Tested && failsAssertion(Child) &&
            statesInvariant(Tested, Context)))
        visit(Child, If ? Child == If->getThen() &&
                              holdsForNull(If->getCond(), Context)
                        : IsAfterNullTest);
    if (const auto *Return = dyn_cast<ReturnStmt>(S); Return && ExcusesReturn)
      pass(Return->getRetValue(), IsAfterNullTest);
    const auto *Call = dyn_cast<CallExpr>(S);
    const FunctionDecl *F = Call ? Call->getDirectCallee() : nullptr;
    if (!F || F->hasBody())
      return;
    if (has(*F, Trait::Aborts)) {
      // The line number is the one integer among the arguments of a failed assertion.
      for (const Expr *Argument : Call->arguments())
        pass(Argument, /*IsAlways=*/true);
    } else if (has(*F, Trait::Exits) && Call->getNumArgs() == 1 &&
               ExcusesExit) {
      pass(Call->getArg(0), IsAfterNullTest);
    }
  }
};

bool hasCleanups(const FunctionDecl &F) {
  return anyIn(F.getBody(), [](const Stmt *S) {
    const auto *Declaration = dyn_cast<DeclStmt>(S);
    return Declaration && llvm::any_of(Declaration->decls(), [](const Decl *D) {
             return D->hasAttr<CleanupAttr>();
           });
  });
}

} // namespace

void injectReallocFailures(RewrittenUnit &Unit) {
  ASTContext &Context = Unit.Context;
  std::vector<AllocatorUse> Calls;
  for (const FunctionDecl *F : fileScopeDecls<FunctionDecl>(Context)) {
    if (isVerifierIntrinsic(*F) ||
        (F->getIdentifier() && compat::startsWith(F->getName(), "__VERIFIER_")))
      return; // Verification tasks assume that allocations succeed.
    if (F->doesThisDeclarationHaveABody())
      find(*F, Context, Calls);
  }
  emitFailingWrappers(Unit, Calls, /*OnFailure=*/"");
}

void injectAllocationFailures(RewrittenUnit &Unit,
                              llvm::function_ref<bool(StringRef)> GetsBody) {
  const auto AllocatorNamedBy = [&](const Stmt *S) {
    const auto *F = declOf<FunctionDecl>(S);
    return F && F->getIdentifier() && !F->hasBody() &&
                   F->getReturnType()->isPointerType() &&
                   (externalOf(*F) == External::Allocates ||
                    externalOf(*F) == External::Resizes) &&
                   !GetsBody(F->getName()) && !isUserSpecified(F->getName())
               ? F
               : nullptr;
  };
  llvm::MapVector<const Stmt *, AllocatorUse> Uses;
  forEachVisited(Unit.Context.getTranslationUnitDecl(), [&](const Stmt *S) {
    if (const auto *Call = dyn_cast<CallExpr>(S)) {
      if (const Expr *Name = Call->getCallee()->IgnoreParenImpCasts();
          AllocatorNamedBy(Name))
        Uses.insert({Name, useIn(*Call)});
    } else if (const FunctionDecl *F = AllocatorNamedBy(S)) {
      AllocatorUse Use = {cast<DeclRefExpr>(S), {}, /*IsCall=*/false};
      for (const ParmVarDecl *Parameter : F->parameters())
        Use.Arguments.push_back(Parameter->getType());
      Uses.insert({S, Use});
    }
  });
  emitFailingWrappers(Unit, llvm::to_vector<8>(llvm::make_second_range(Uses)),
                      MarkFailure);
}

void injectThreadFailures(RewrittenUnit &Unit) {
  std::vector<const CallExpr *> Calls;
  forEachVisited(Unit.Context.getTranslationUnitDecl(), [&](const Stmt *S) {
    const auto *Call = dyn_cast<CallExpr>(S);
    const FunctionDecl *F = Call ? Call->getDirectCallee() : nullptr;
    if (F && !F->hasBody() && has(*F, Trait::CreatesPthread))
      Calls.push_back(Call);
  });
  if (Calls.empty())
    return;
  Unit.addHelper("=" + Calls[0]->getDirectCallee()->getName() + "()", "fails",
                 {{"FAILS", "__model_fails_thread"},
                  {"ERRNO", ""},
                  {"MARK", MarkFailure}});
  for (const CallExpr *Call : llvm::reverse(Calls)) {
    Codes Failure;
    for (const Expr *Argument : Call->arguments())
      if (Argument->HasSideEffects(Unit.Context))
        Failure.push_back(c::quote("(void)($0)", Unit.tokensOf(*Argument)));
    Failure.push_back("11"); // EAGAIN
    Unit.replace(*Call, c::quote("(__model_fails_thread() ? ($0) : $1)",
                                 c::list(Failure, ", "), Unit.tokensOf(*Call)));
  }
}

bool hasExitHandlers(const ASTContext &Context) {
  return llvm::any_of(
      Context.getTranslationUnitDecl()->decls(), [](const Decl *D) {
        const auto *F = dyn_cast<FunctionDecl>(D);
        return F &&
               (F->hasAttr<DestructorAttr>() ||
                (F->isReferenced() && has(*F, Trait::RegistersExitHandler)));
      });
}

void excuseGivingUp(RewrittenUnit &Unit) {
  ASTContext &Context = Unit.Context;
  PassedValues &Passed = Unit.Program.Passed;
  const bool ExcusesExit = !hasExitHandlers(Context);
  const size_t Before = Passed.size();
  for (const FunctionDecl *F : definedFunctions(Context)) {
    const bool MayBeCaused =
        ExcusesExit && (!F->isMain() || mayObserveFailure(*F));
    WayOutFinder{Context, Passed, MayBeCaused,
                 MayBeCaused && F->isMain() && !F->isReferenced() &&
                     !hasCleanups(*F)}
        .visit(F->getBody(), /*IsAfterNullTest=*/false);
  }
  if (Passed.size() != Before)
    Unit.addHelper("exit", "ends");
}

} // namespace transver
