//===- UncheckedCalls.cpp - Calls whose faults go unnoticed ---------------===//

#include "weave/discharge/UncheckedCalls.h"
#include "cfa/CFA.h"
#include "output/ProgramFacts.h"
#include "product/Access.h"
#include "support/Children.h"
#include "support/Formats.h"
#include "support/Library.h"
#include "support/Locations.h"
#include "support/ModelCode.h"
#include "clang/AST/Attr.h"

using namespace clang;

namespace transver {

/// Adds to \p Callees the callee of each call that \p S executes as a statement
/// or casts to void. \p Values holds the statements that yield the value of a
/// statement expression.
static void collectDiscardedCalls(const Stmt *S,
                                  const llvm::DenseSet<const Stmt *> &Values,
                                  llvm::DenseSet<const Stmt *> &Callees) {
  const auto Discard = [&](const Stmt *Child) {
    if (const auto *E = dyn_cast_or_null<Expr>(Child); E && !Values.count(E))
      if (const auto *Call = dyn_cast<CallExpr>(E->IgnoreParenCasts()))
        Callees.insert(Call->getCallee()->IgnoreParenImpCasts());
  };
  if (const auto *If = dyn_cast<IfStmt>(S))
    Discard(If->getThen()), Discard(If->getElse());
  else if (const auto *For = dyn_cast<ForStmt>(S))
    Discard(For->getInit()), Discard(For->getInc()), Discard(For->getBody());
  else if (const auto *While = dyn_cast<WhileStmt>(S))
    Discard(While->getBody());
  else if (isa<CompoundStmt, SwitchCase>(S) ||
           (isa<CastExpr>(S) && cast<Expr>(S)->getType()->isVoidType()))
    llvm::for_each(S->children(), Discard);
}

UncheckedCalls::UncheckedCalls(ASTContext &Context) : Context(Context) {
  for (const Decl *D : findReachableDecls(Context)) {
    const auto *F = dyn_cast<FunctionDecl>(D);
    const auto *V = dyn_cast<VarDecl>(D);
    const Stmt *Body = V                       ? V->getInit()
                       : F && !isModelCode(*F) ? F->getBody()
                                               : nullptr;
    if (!Body)
      continue;
    if (F)
      Functions.push_back(F);
    llvm::DenseSet<const Stmt *> Values, Discarded;
    valuesOfStatementExpressions(Body, Values);
    forEachIn(Body, [&](const Stmt *S) {
      collectDiscardedCalls(S, Values, Discarded);
      if (const auto *Name = dyn_cast<DeclRefExpr>(S);
          Name && isa<FunctionDecl>(Name->getDecl()) && !Discarded.count(S))
        ResultIsUsed.insert(Name->getDecl()->getCanonicalDecl());
      const auto *Call = dyn_cast<CallExpr>(S);
      if (const FunctionDecl *Callee = Call ? Call->getDirectCallee() : nullptr;
          Callee && Callee->getIdentifier() && !hasOwnBody(*Callee))
        LibraryCalls.push_back(Call);
    });
  }
}

constexpr char MismatchedFormat[] = "the arguments may not match the format";

std::string UncheckedCalls::findInvalidAccess() const {
  for (const CallExpr *Call : LibraryCalls) {
    const FunctionDecl &F = *Call->getDirectCallee();
    const auto IsNull = [&](const Expr *E) {
      return E->getType()->isPointerType() &&
             E->IgnoreParenCasts()->isNullPointerConstant(
                 Context, Expr::NPC_NeverValueDependent);
    };
    const char *Reason = nullptr;
    if (checkFormatArguments(*Call) == FormatMatch::InvalidPointer)
      Reason = MismatchedFormat;
    else if (has(F, Trait::NeedsSentinel) &&
             llvm::none_of(Call->arguments(), IsNull))
      Reason = "the arguments may not end with a null pointer";
    else if (externalOf(F) == External::Jumps && !has(F, Trait::ReturnsTwice))
      Reason = "whether the target of longjmp() is still active is not checked";
    else if (hasUnknownMemoryEffects(F))
      Reason =
          "the accesses of a library function without a model are not checked";
    if (Reason)
      return appendLocation(Reason, Call->getExprLoc(), Context);
  }
  const Expr *Data = nullptr;
  for (const FunctionDecl *F : Functions)
    forEachIn(F->getBody(), [&](const Stmt *S) {
      const auto *Cast = dyn_cast<CastExpr>(S);
      if (Cast && Cast->getType()->isFunctionPointerType())
        if (const QualType From = Cast->IgnoreParenCasts()->getType();
            From->isObjectPointerType() || From->isArrayType())
          Data = Cast;
    });
  return Data ? appendLocation("a pointer to data may be called",
                               Data->getExprLoc(), Context)
              : "";
}

/// Returns true if the pointer \p E is null, a literal, a standard stream or the address of a variable.
static bool isEvidentPointer(const Expr *E, ASTContext &Context) {
  E = E->IgnoreParenCasts();
  if (const auto *Address = dyn_cast<UnaryOperator>(E);
      Address && Address->getOpcode() == UO_AddrOf)
    return variableOf(Address->getSubExpr());
  const VarDecl *V = namedVariable(E);
  return isa<clang::StringLiteral>(E) ||
         E->isNullPointerConstant(Context, Expr::NPC_NeverValueDependent) ||
         (V &&
          llvm::is_contained(
              std::initializer_list<StringRef>{"stdin", "stdout", "stderr"},
              V->getName()));
}

std::string UncheckedCalls::findIgnoredPointer() const {
  for (const CallExpr *Call : LibraryCalls) {
    const FunctionDecl *Model = Call->getDirectCallee()->getDefinition();
    if (!Model || !isModelCode(*Model) || isGeneratedStub(*Model) ||
        isContract(*Model) || has(*Model, Trait::Scans))
      continue;
    // A plain `void *` is an address for the kernel, or user data.
    for (const auto &[P, Argument] :
         llvm::zip(Model->parameters(), Call->arguments()))
      if (P->getType()->isObjectPointerType() &&
          !Context.hasSameUnqualifiedType(P->getType(), Context.VoidPtrTy) &&
          !P->isReferenced() && !isEvidentPointer(Argument, Context))
        return appendLocation("the model of '" + Model->getName() +
                                  "' does not check this argument",
                              Argument->getExprLoc(), Context);
  }
  return "";
}

std::string UncheckedCalls::findKeptLibraryString(
    llvm::function_ref<bool()> MayWrite) const {
  llvm::DenseSet<const Expr *> OnlyPrinted;
  llvm::DenseMap<const Decl *, unsigned> NumCalls;
  for (const CallExpr *Call : LibraryCalls) {
    const FunctionDecl &F = *Call->getDirectCallee();
    ++NumCalls[F.getCanonicalDecl()];
    if (!Call->getType()->isPointerType() || has(F, Trait::DuplicatesString) ||
        has(F, Trait::WritesString))
      for (unsigned I = 0; I < Call->getNumArgs(); ++I)
        if (const QualType To = Call->getArg(I)->getType()->getPointeeType();
            I >= F.getNumParams() || (!To.isNull() && To.isConstQualified()))
          OnlyPrinted.insert(Call->getArg(I)->IgnoreParenImpCasts());
  }
  for (const CallExpr *Call : LibraryCalls)
    if (const FunctionDecl &F = *Call->getDirectCallee();
        (has(F, Trait::ReturnsString) || F.getName() == "setlocale") &&
        ResultIsUsed.count(F.getCanonicalDecl()) && !OnlyPrinted.count(Call) &&
        (NumCalls[F.getCanonicalDecl()] > 1 || MayWrite()))
      return appendLocation(
          "the result of '" + F.getName() +
              "' may be modified, or used after the next call",
          Call->getExprLoc(), Context);
  return "";
}

static bool mayReturnWithoutValue(const FunctionDecl &F) {
  if (F.getReturnType()->isVoidType() || F.isMain() ||
      F.getName() == RenamedMain)
    return false;
  const std::unique_ptr<CFA> C = CFA::build(F, F.getASTContext());
  return llvm::any_of(C->Edges, [](const Edge &E) {
    const auto *Return = dyn_cast_or_null<ReturnStmt>(E.Op.Node);
    return E.Op.K == Operation::Kind::FunctionReturn &&
           !(Return && Return->getRetValue());
  });
}

std::string UncheckedCalls::findMissingValue() const {
  for (const CallExpr *Call : LibraryCalls)
    if (checkFormatArguments(*Call) != FormatMatch::Matches)
      return appendLocation(MismatchedFormat, Call->getExprLoc(), Context);
  for (const FunctionDecl *F : Functions)
    if (ResultIsUsed.count(F->getCanonicalDecl()) && mayReturnWithoutValue(*F))
      return appendLocation("'" + F->getName() + "' may return without a value",
                            F->getEndLoc(), Context);
  return "";
}

std::string UncheckedCalls::findUncheckedAttribute() const {
  const auto Returns = [](const Edge &E) {
    return E.Op.K == Operation::Kind::FunctionReturn;
  };
  for (const FunctionDecl *F : Functions) {
    if (F->isNoReturn() &&
        llvm::any_of(CFA::build(*F, Context)->Edges, Returns))
      return appendLocation("'" + F->getName() +
                                "' is declared noreturn, but may return",
                            F->getEndLoc(), Context);
    if (!Context.getSourceManager().isInSystemHeader(F->getLocation()) &&
        (F->hasAttr<NonNullAttr>() || F->hasAttr<ReturnsNonNullAttr>() ||
         llvm::any_of(F->parameters(),
                      [](const Decl *P) { return P->hasAttr<NonNullAttr>(); })))
      return appendLocation("the nonnull attribute of '" + F->getName() +
                                "' is not checked",
                            F->getLocation(), Context);
  }
  return "";
}

std::string UncheckedCalls::findBlockingCall() const {
  for (const CallExpr *Call : LibraryCalls)
    if (const FunctionDecl &F = *Call->getDirectCallee();
        has(F, Trait::EnablesSelfDeadlock))
      return appendLocation("the program calls '" + F.getName() +
                                "', and may then block forever",
                            Call->getExprLoc(), Context);
  return "";
}

} // namespace transver
