//===- MemoryFacts.cpp - Unit-wide facts about strings and allocations ----===//
// SPDX-License-Identifier: Apache-2.0

#include "analysis/value/MemoryFacts.h"
#include "analysis/effects/CallGraph.h"
#include "support/ModelCode.h"
#include "support/Types.h"
#include "support/ast/Attributes.h"
#include "support/ast/Children.h"
#include "support/ast/Visitor.h"
#include "clang/AST/Attr.h"
#include "llvm/Support/SaveAndRestore.h"

using namespace clang;

namespace transver {

/// True if the program itself defines a function with this name.
static bool isDefinedByProgram(StringRef Name, const ASTContext &Context) {
  return llvm::any_of(lookupGlobal(Name, Context), [](const NamedDecl *D) {
    const auto *Own = dyn_cast<FunctionDecl>(D);
    return Own && hasOwnBody(*Own);
  });
}

const FunctionDecl *libraryCallee(const CallExpr &Call) {
  const FunctionDecl *F = Call.getDirectCallee();
  StringRef Name = F && F->getIdentifier() ? F->getName() : "";
  if (Name.consume_front("__builtin_") &&
      isDefinedByProgram(Name, F->getASTContext()))
    return nullptr;
  if (!F || !F->getIdentifier() || hasOwnBody(*F) || isAlias(*F))
    return nullptr;
  // An asm label may redirect the call to one of the program's functions.
  const auto *Label = F->getMostRecentDecl()->getAttr<AsmLabelAttr>();
  return Label && isDefinedByProgram(Label->getLabel(), F->getASTContext())
             ? nullptr
             : F;
}
bool isCallOf(const Expr *E, Trait T) {
  const auto *Call = dyn_cast<CallExpr>(E);
  const FunctionDecl *F = Call ? libraryCallee(*Call) : nullptr;
  return F && has(*F, T);
}

const Expr *resultLimitOf(const CallExpr &Call) {
  if (!isCallOf(&Call, Trait::ReturnsAtMostArg3) || Call.getNumArgs() < 3)
    return nullptr;
  // With MSG_TRUNC, recv returns the full length of the message.
  const Expr *Flags = Call.getNumArgs() > 3 ? Call.getArg(3) : nullptr;
  return Flags && Flags->getType()->isSpecificBuiltinType(BuiltinType::Int) &&
                 !Flags->isNullPointerConstant(
                     Call.getDirectCallee()->getASTContext(),
                     Expr::NPC_NeverValueDependent)
             ? nullptr
             : Call.getArg(2);
}

const VarDecl *decayedArray(const Expr *E) {
  for (E = E->IgnoreParens(); const auto *Cast = dyn_cast<CastExpr>(E);
       E = Cast->getSubExpr()->IgnoreParens()) {
    if (Cast->getCastKind() == CK_ArrayToPointerDecay)
      return namedVariable(Cast->getSubExpr());
    if (Cast->getCastKind() != CK_BitCast && Cast->getCastKind() != CK_NoOp)
      return nullptr;
  }
  return nullptr;
}

bool isInUnion(const Expr *LValue) {
  for (;;) {
    LValue = LValue->IgnoreParenImpCasts();
    if (const auto *Element = dyn_cast<ArraySubscriptExpr>(LValue)) {
      LValue = Element->getBase();
      continue;
    }
    const auto *Member = dyn_cast<MemberExpr>(LValue);
    if (!Member)
      return false;
    const auto *Field = dyn_cast<FieldDecl>(Member->getMemberDecl());
    if (!Field || Field->getParent()->isUnion())
      return true;
    LValue = Member->getBase();
  }
}

bool mayRelease(const FunctionDecl &F) {
  const External Effect = externalOf(F);
  return Effect == External::Frees || Effect == External::Resizes ||
         has(F, Trait::AllocatesAt1) ||
         (Effect == External::Stateful && !has(F, Trait::NoCapture) &&
          !has(F, Trait::IsReproducible));
}

namespace {

/// Finds the functions whose bodies free memory.
class MemoryReader : public Visitor {
public:
  explicit MemoryReader(UnitCFAs &Unit) : Graph(CallGraph::get(Unit)) {}

  bool TraverseFunctionDecl(FunctionDecl *F) override {
    if (isModelCode(*F))
      return true;
    llvm::SaveAndRestore<CallGraph::Node> Saved(Caller);
    if (F->doesThisDeclarationHaveABody())
      Caller = Graph.nodeOf(*F);
    return Visitor::TraverseFunctionDecl(F);
  }
  bool VisitCallExpr(CallExpr *Call) override {
    const FunctionDecl *F = Call->getDirectCallee();
    if (F && libraryCallee(*Call) && mayKeep(*F))
      for (const Expr *Argument : Call->arguments())
        KeepsBuffers |= mayBeBuffer(*Argument);
    const FunctionDecl *Library = libraryCallee(*Call);
    const bool IsUnknown = !F || (!Library && !F->hasBody());
    if ((IsUnknown || (Library && mayRelease(*F))) && Graph.isFunction(Caller))
      Releases.push_back(Caller);
    return true;
  }
  bool VisitStmt(Stmt *S) override {
    IsOpen |= isa<AsmStmt, BlockExpr, CapturedStmt, AtomicExpr>(S);
    return true;
  }
  bool VisitVarDecl(VarDecl *V) override { // A cleanup may do anything.
    IsOpen |= cleanupOf(*V) != nullptr;
    return true;
  }
  bool VisitDeclRefExpr(DeclRefExpr *E) override {
    const auto *F = dyn_cast<FunctionDecl>(E->getDecl());
    (F && has(*F, Trait::HandlesSignals) ? HasHandlers : IsOpen) |=
        F && (has(*F, Trait::StartsAsyncCode) ||
              has(*F, Trait::StartsThreads) || has(*F, Trait::ReturnsTwice));
    return true;
  }
  /// True if the library function F may retain a pointer and write through it
  /// later.
  static bool mayKeep(const FunctionDecl &F) {
    return externalOf(F) == External::Stateful && !has(F, Trait::NoCapture);
  }
  static bool mayBeBuffer(const Expr &Argument) {
    const QualType T = Argument.getType();
    return T->isPointerType() && !T->getPointeeType().isConstQualified() &&
           (T->isVoidPointerType() || T->getPointeeType()->isCharType()) &&
           !isa<IntegerLiteral>(Argument.IgnoreParenCasts());
  }

  /// The functions whose own bodies may free memory.
  std::vector<CallGraph::Node> Releases;
  bool IsOpen = false, HasHandlers = false, KeepsBuffers = false;

private:
  const CallGraph &Graph;
  /// The call graph node of the function being traversed. Outside any function,
  /// it is the library node.
  CallGraph::Node Caller = Graph.libraryNode();
};
} // namespace

MemoryRules memoryRulesOf(UnitCFAs &Unit) {
  const CallGraph &Graph = CallGraph::get(Unit);
  MemoryReader Read(Unit);
  Read.TraverseDecl(Unit.Context.getTranslationUnitDecl());
  MemoryRules Rules;
  Rules.KeepsBuffers = Read.KeepsBuffers;
  Rules.MayFree = Graph.declarationsIn(Graph.reaching(Read.Releases));
  Rules.IsOpen = Read.IsOpen || Read.HasHandlers;
  Rules.HasOnlyHandlers = Read.HasHandlers && !Read.IsOpen;
  return Rules;
}

} // namespace transver
