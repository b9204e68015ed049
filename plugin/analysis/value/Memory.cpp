//===- Memory.cpp - Unit-wide facts about strings and allocations ---------===//
// SPDX-License-Identifier: Apache-2.0

#include "analysis/value/Memory.h"
#include "analysis/effects/CallGraph.h"
#include "analysis/value/Arguments.h"
#include "analysis/value/IntervalTransfer.h"
#include "support/Compat.h"
#include "support/Formats.h"
#include "support/ModelCode.h"
#include "support/Types.h"
#include "support/ast/Attributes.h"
#include "support/ast/Children.h"
#include "support/ast/LValue.h"
#include "support/ast/Visitor.h"
#include "clang/AST/Attr.h"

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

uint64_t pointeeSizeOf(QualType T, const ASTContext &Context) {
  T = T->getPointeeType();
  return T.isNull() ? 0 : T->isVoidType() ? 1 : sizeInBytes(T, Context);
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

const Expr *asPointer(const Expr *E, const ASTContext &Context) {
  for (;;) {
    E = E->IgnoreParens();
    const auto *Cast = dyn_cast<CastExpr>(E);
    if (!Cast)
      return E;
    const CastKind K = Cast->getCastKind();
    const Expr *Sub = Cast->getSubExpr();
    if (K != CK_NoOp && (K != CK_BitCast || !Sub->getType()->isPointerType() ||
                         pointeeSizeOf(Sub->getType(), Context) !=
                             pointeeSizeOf(E->getType(), Context)))
      return E;
    E = Sub;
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

/// Finds the character arrays that do not escape: they are only subscripted, or
/// passed to library functions that retain no pointer.
class ArrayReader : public Visitor {
public:
  bool VisitDeclRefExpr(DeclRefExpr *E) override {
    ++Uses[namedVariable(E)];
    return true;
  }
  bool VisitImplicitCastExpr(ImplicitCastExpr *E) override {
    if (E->getCastKind() == CK_LValueToRValue)
      if (const auto *Element =
              dyn_cast<ArraySubscriptExpr>(E->getSubExpr()->IgnoreParens()))
        use(Element);
    return true;
  }
  bool VisitBinaryOperator(BinaryOperator *E) override {
    if (E->isAssignmentOp())
      use(dyn_cast<ArraySubscriptExpr>(E->getLHS()->IgnoreParens()));
    if (E->isComparisonOp() || E->isLogicalOp()) {
      ignore(E->getLHS());
      ignore(E->getRHS());
    }
    return true;
  }
  bool VisitUnaryOperator(UnaryOperator *E) override {
    if (E->isIncrementDecrementOp())
      use(dyn_cast<ArraySubscriptExpr>(E->getSubExpr()->IgnoreParens()));
    if (E->getOpcode() == UO_LNot)
      ignore(E->getSubExpr());
    return true;
  }
  bool VisitUnaryExprOrTypeTraitExpr(UnaryExprOrTypeTraitExpr *E) override {
    if (!E->isArgumentType())
      --Uses[namedVariable(E->getArgumentExpr())];
    return true;
  }
  bool VisitStmt(Stmt *S) override {
    if (const auto *Valued = dyn_cast<StmtExpr>(S))
      Last.insert(Valued->getSubStmt()->body_back());
    if (const auto *Block = dyn_cast<CompoundStmt>(S))
      for (const Stmt *Each : Block->body())
        if (!Last.count(Each))
          ignore(dyn_cast<Expr>(Each));
    if (const auto *If = dyn_cast<IfStmt>(S))
      ignore(If->getCond());
    if (const auto *While = dyn_cast<WhileStmt>(S))
      ignore(While->getCond());
    if (const auto *Do = dyn_cast<DoStmt>(S))
      ignore(Do->getCond());
    if (const auto *For = dyn_cast<ForStmt>(S))
      ignore(For->getCond());
    return true;
  }
  bool VisitCallExpr(CallExpr *Call) override {
    const FunctionDecl *F = libraryCallee(*Call);
    if (!F || (Call->getType()->isPointerType() && !Ignored.count(Call)))
      return true;
    const External Effect = externalOf(*F);
    if (Effect == External::Output && outputMayWrite(*Call))
      return true;
    if (Effect != External::Pure && Effect != External::Output &&
        Effect != External::Fills && Effect != External::CopiesString &&
        !has(*F, Trait::NoCapture) && !has(*F, Trait::ReadsLine))
      return true;
    // A function such as strtol, or a callback, may store a pointer into the
    // array.
    if (llvm::any_of(Call->arguments(), [](const Expr *Argument) {
          const QualType T = Argument->getType();
          return T->isFunctionPointerType() ||
                 (T->isPointerType() && T->getPointeeType()->isPointerType());
        }))
      return true;
    if (has(*F, Trait::SplitsString)) // strtok retains the pointer.
      return true;
    for (const Expr *Argument : Call->arguments())
      if (const VarDecl *V = decayedArray(Argument))
        if (keepsCharType(Argument))
          --Uses[V];
    return true;
  }

  llvm::DenseSet<const VarDecl *> nonEscapingArrays() const {
    llvm::DenseSet<const VarDecl *> Those;
    for (const auto &[V, Count] : Uses)
      if (V && V->getType()->isArrayType() && Count <= 0)
        Those.insert(V);
    return Those;
  }

private:
  /// True if E casts the array only to character or void pointers.
  static bool keepsCharType(const Expr *E) {
    for (;; E = cast<CastExpr>(E)->getSubExpr()) {
      E = E->IgnoreParens();
      if (!isa<CastExpr>(E))
        return true;
      const QualType To = E->getType()->getPointeeType();
      if (!To.isNull() && !To->isCharType() && !To->isVoidType())
        return false;
    }
  }
  void use(const ArraySubscriptExpr *Element) {
    if (Element && Element->getType()->isCharType())
      --Uses[decayedArray(Element->getBase())];
  }
  void ignore(const Expr *E) {
    if (E)
      Ignored.insert(E->IgnoreParenImpCasts());
  }
  llvm::DenseMap<const VarDecl *, int> Uses;
  /// The expressions whose values are discarded.
  llvm::DenseSet<const Expr *> Ignored;
  /// The last statements of GNU statement expressions, whose values are used.
  llvm::DenseSet<const Stmt *> Last;
};

/// Finds the functions whose bodies free or write memory.
class MemoryReader : public Visitor {
public:
  explicit MemoryReader(UnitCFAs &Unit)
      : Unit(Unit), Graph(CallGraph::get(Unit)) {}

  bool TraverseFunctionDecl(FunctionDecl *F) override {
    if (isModelCode(*F))
      return true;
    const CallGraph::Node Outer = Caller;
    if (F->doesThisDeclarationHaveABody())
      Caller = Graph.nodeOf(*F);
    const bool Continues = Visitor::TraverseFunctionDecl(F);
    Caller = Outer;
    return Continues;
  }
  bool VisitCallExpr(CallExpr *Call) override {
    const FunctionDecl *F = Call->getDirectCallee();
    if (F && libraryCallee(*Call) && mayKeep(*F))
      for (const Expr *Argument : Call->arguments())
        KeepsBuffers |= mayBeBuffer(*Argument);
    const FunctionDecl *Library = libraryCallee(*Call);
    const bool IsUnknown = !F || (!Library && !F->hasBody());
    if (IsUnknown || (Library && mayRelease(*F)))
      mark(Releases);
    if (IsUnknown || (Library && mayWrite(*Call)))
      mark(Writes);
    return true;
  }
  static bool mayWrite(const CallExpr &Call) {
    const FunctionDecl &F = *Call.getDirectCallee();
    const External Effect = externalOf(F);
    return Effect == External::Output
               ? outputMayWrite(Call)
               : Effect != External::Pure && Effect != External::Fresh &&
                     Effect != External::NoReturn &&
                     Effect != External::Allocates;
  }
  /// Marks the current function as writing memory, unless \p LValue names a
  /// non-character scalar variable that no string of a caller can be in.
  void write(const Expr *LValue) {
    if (const VarDecl *Whole = variableOf(LValue);
        Whole && (Unit.isWholeProgram() || !Whole->isExternallyVisible()) &&
        !Unit.isAddressTaken(Whole->getCanonicalDecl()))
      Unaddressed.insert(Whole->getCanonicalDecl());
    const VarDecl *V = namedVariable(LValue);
    if (!V || !V->getType()->isScalarType() || V->getType()->isCharType() ||
        (V->hasGlobalStorage() && Unit.isAddressTaken(V)))
      mark(Writes);
  }
  bool VisitBinaryOperator(BinaryOperator *E) override {
    if (E->isAssignmentOp())
      write(E->getLHS());
    return true;
  }
  bool VisitUnaryOperator(UnaryOperator *E) override {
    if (E->isIncrementDecrementOp())
      write(E->getSubExpr());
    return true;
  }
  bool VisitStmt(Stmt *S) override {
    IsOpen |= isa<AsmStmt, BlockExpr, CapturedStmt, AtomicExpr>(S);
    return true;
  }
  bool VisitVarDecl(VarDecl *V) override { // A cleanup may do anything.
    IsOpen |= cleanupOf(*V) != nullptr;
    HasAlias |= isAlias(*V) || V->hasAttr<AsmLabelAttr>();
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

  /// The functions whose own bodies may free or write memory.
  std::vector<CallGraph::Node> Releases, Writes;
  llvm::DenseSet<const VarDecl *> Unaddressed;
  bool IsOpen = false, HasHandlers = false, HasAlias = false,
       KeepsBuffers = false;

private:
  void mark(std::vector<CallGraph::Node> &Nodes) const {
    if (Graph.isFunction(Caller) && (Nodes.empty() || Nodes.back() != Caller))
      Nodes.push_back(Caller);
  }

  UnitCFAs &Unit;
  const CallGraph &Graph;
  /// The call graph node of the function being traversed. Outside any function,
  /// it is the library node, which mark() ignores.
  CallGraph::Node Caller = Graph.libraryNode();
};
} // namespace

llvm::DenseSet<const VarDecl *> privateArrays(Stmt *Body) {
  ArrayReader Read;
  Read.TraverseStmt(Body);
  return Read.nonEscapingArrays();
}

MemoryRules memoryRulesOf(UnitCFAs &Unit) {
  const CallGraph &Graph = CallGraph::get(Unit);
  MemoryReader Read(Unit);
  Read.TraverseDecl(Unit.Context.getTranslationUnitDecl());
  MemoryRules Rules;
  if (!Read.HasAlias)
    Rules.Unaddressed = std::move(Read.Unaddressed);
  Rules.KeepsBuffers = Read.KeepsBuffers;
  Rules.MayFree = Graph.declarationsIn(Graph.reaching(Read.Releases));
  Rules.MayWrite = Graph.declarationsIn(Graph.reaching(Read.Writes));
  Rules.IsOpen = Read.IsOpen || Read.HasHandlers;
  Rules.HasOnlyHandlers = Read.HasHandlers && !Read.IsOpen;
  return Rules;
}

} // namespace transver
