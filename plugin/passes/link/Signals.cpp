//===- Signals.cpp - Modeling asynchronous signal handlers ----------------===//
// SPDX-License-Identifier: Apache-2.0

#include "passes/link/Signals.h"
#include "passes/link/Rewrites.h"
#include "support/Library.h"
#include "support/ModelCode.h"
#include "support/Types.h"
#include "support/ast/Attributes.h"
#include "support/ast/Children.h"
#include "support/ast/Visitor.h"
#include "clang/AST/Attr.h"
#include "llvm/ADT/MapVector.h"
#include "llvm/ADT/SetVector.h"
#include "llvm/ADT/StringSet.h"

using namespace clang;

namespace transver {
namespace {

const FunctionDecl *functionIn(const Expr *E) {
  E = E->IgnoreParenCasts();
  if (const Expr *Object = operandOf(E, UO_AddrOf))
    E = Object->IgnoreParenCasts();
  return declOf<FunctionDecl>(E);
}

/// Collects the address-taken functions of the program, its direct calls, and
/// its uses of library features that interact with signals.
class FunctionUsage : public Visitor {
public:
  llvm::SetVector<const FunctionDecl *> Taken;
  llvm::SmallPtrSet<const FunctionDecl *, 4> Converted;
  /// True if an address-taken function may be called through a pointer of
  /// another type.
  bool MayBeTypePunned = false;
  bool CallsByPointer = false;
  /// True if some variable has an alias or an assembler label.
  bool HasAliases = false;
  bool Handles = false, Sends = false, Holds = false, StartsThreads = false,
       HasExitHandlers = false, UsesErrno = false;

  bool VisitCallExpr(CallExpr *E) override {
    if (const auto *Ref =
            dyn_cast<DeclRefExpr>(E->getCallee()->IgnoreParenImpCasts())) {
      Callees.insert(Ref);
      if (const auto *F = dyn_cast<FunctionDecl>(Ref->getDecl()))
        Callers[F->getCanonicalDecl()].insert(Function);
    } else {
      CallsByPointer = true;
    }
    return true;
  }
  bool VisitCastExpr(CastExpr *E) override {
    const bool ToFunction = E->getType()->isFunctionPointerType(),
               FromFunction =
                   E->getSubExpr()->getType()->isFunctionPointerType();
    if (const CastKind Kind = E->getCastKind();
        Kind != CK_BitCast && Kind != CK_PointerToIntegral &&
        Kind != CK_IntegralToPointer && Kind != CK_PointerToBoolean)
      return true;
    // Function pointers that are copied as bytes may be called with any type.
    if (const QualType From = E->getSubExpr()->getType();
        From->isPointerType() &&
        From->getPointeeType()->isFunctionPointerType())
      MayBeTypePunned = true;
    if (!ToFunction && !FromFunction)
      return true;
    if (const FunctionDecl *F = functionIn(E->getSubExpr()))
      Converted.insert(F->getCanonicalDecl());
    else if (ToFunction && !isa<IntegerLiteral, UnaryOperator>(
                               E->getSubExpr()->IgnoreParenCasts()))
      MayBeTypePunned = true;
    return true;
  }
  bool VisitMemberExpr(MemberExpr *E) override {
    const auto *Field = dyn_cast<FieldDecl>(E->getMemberDecl());
    MayBeTypePunned |=
        Field && Field->getParent()->isUnion() &&
        E->getType()->isFunctionPointerType() &&
        !Field->getASTContext().getSourceManager().isInSystemHeader(
            Field->getLocation());
    return true;
  }
  bool VisitVarDecl(VarDecl *V) override {
    HasAliases |= isAlias(*V) || V->hasAttr<AsmLabelAttr>();
    return true;
  }
  bool VisitFunctionDecl(FunctionDecl *F) override {
    HasExitHandlers |= F->hasAttr<DestructorAttr>();
    return true;
  }
  bool VisitDeclRefExpr(DeclRefExpr *Ref) override {
    const auto *F = dyn_cast<FunctionDecl>(Ref->getDecl());
    if (!F)
      return true;
    if (!Callees.count(Ref))
      Taken.insert(F->getCanonicalDecl());
    if (F->hasBody() || !F->getIdentifier())
      return true;
    const bool IsHandling = has(*F, Trait::HandlesSignals);
    Handles |= IsHandling;
    Sends |= IsHandling && !has(*F, Trait::StartsAsyncCode);
    Holds |= has(*F, Trait::BlocksSignals);
    StartsThreads |= has(*F, Trait::StartsAsyncCode) && !IsHandling;
    HasExitHandlers |= has(*F, Trait::RegistersExitHandler);
    UsesErrno |= has(*F, Trait::ReturnsErrnoAddress);
    return true;
  }

  /// Whether a function that is not in \p By may call \p F.
  bool isCalledBesides(const FunctionDecl &F,
                       const llvm::SetVector<const FunctionDecl *> &By) const {
    if (CallsByPointer && Taken.count(F.getCanonicalDecl()))
      return true;
    auto Found = Callers.find(F.getCanonicalDecl());
    return Found != Callers.end() &&
           llvm::any_of(Found->second, [&](const FunctionDecl *Caller) {
             return !By.count(Caller);
           });
  }

  /// Whether \p F may be installed as a signal handler, judging by its type.
  bool mayHandle(const FunctionDecl &F) const {
    if (MayBeTypePunned || Converted.count(F.getCanonicalDecl()))
      return true;
    const unsigned Count = F.getNumParams();
    if (!F.getReturnType()->isVoidType())
      return false;
    if (!F.getType()->getAs<FunctionProtoType>())
      return true;
    return (Count == 1 || Count == 3) &&
           F.getParamDecl(0)->getType()->isIntegerType();
  }

  bool TraverseFunctionDecl(FunctionDecl *F) override {
    Function = F;
    return Visitor::TraverseFunctionDecl(F);
  }

private:
  const FunctionDecl *Function = nullptr;
  llvm::DenseSet<const DeclRefExpr *> Callees;
  llvm::DenseMap<const FunctionDecl *,
                 llvm::SmallPtrSet<const FunctionDecl *, 2>>
      Callers;
};

/// The accesses of some functions to variables with static storage duration.
struct Uses {
  struct Of {
    llvm::SetVector<const Expr *> Reads, Writes, Changes;
    /// All references to the variable. One that is not a read, write or update
    /// may take its address.
    llvm::SetVector<const Expr *> All;
    bool isPlain() const {
      return All.size() == Reads.size() + Writes.size() + Changes.size();
    }
  };
  llvm::MapVector<const VarDecl *, Of> Variables;
};

class UseFinder : public Visitor {
public:
  explicit UseFinder(Uses &Found) : Found(Found) {}

  bool VisitDeclRefExpr(DeclRefExpr *E) override {
    if (Uses::Of *Of = find(E))
      Of->All.insert(E);
    return true;
  }
  bool VisitImplicitCastExpr(ImplicitCastExpr *E) override {
    if (E->getCastKind() == CK_LValueToRValue)
      if (Uses::Of *Of = find(E->getSubExpr()))
        Of->Reads.insert(E);
    return true;
  }
  bool VisitBinaryOperator(BinaryOperator *E) override {
    if (E->isAssignmentOp())
      if (Uses::Of *Of = find(E->getLHS()))
        (E->isCompoundAssignmentOp() ? Of->Changes : Of->Writes).insert(E);
    return true;
  }
  bool VisitUnaryOperator(UnaryOperator *E) override {
    if (E->isIncrementDecrementOp())
      if (Uses::Of *Of = find(E->getSubExpr()))
        Of->Changes.insert(E);
    return true;
  }

private:
  Uses::Of *find(const Expr *E) {
    const VarDecl *V = namedVariable(E);
    return V && V->hasGlobalStorage() ? &Found.Variables[V] : nullptr;
  }
  Uses &Found;
};

/// Checks that a handler accesses shared memory only through variable names,
/// and collects its callees in Called.
class HandlerReader : public UseFinder {
public:
  HandlerReader(const FunctionDecl &Entry, const ASTContext &Context, Uses &Own)
      : UseFinder(Own), Entry(Entry), Context(Context) {}

  bool IsSimple = true, MayEnd = false, Calls = false, CallsOut = false;
  llvm::SetVector<const FunctionDecl *> Called;

  bool VisitUnaryOperator(UnaryOperator *E) override {
    if (E->getOpcode() == UO_Deref || E->getOpcode() == UO_AddrOf)
      return fail();
    return UseFinder::VisitUnaryOperator(E);
  }
  bool VisitMemberExpr(MemberExpr *E) override {
    if (!E->isArrow())
      return true;
    // Accesses to the siginfo_t argument are harmless.
    const auto *P = declOf<ParmVarDecl>(E->getBase()->IgnoreParenImpCasts());
    return (P && Entry.getNumParams() == 3 && P == Entry.getParamDecl(1)) ||
           fail();
  }
  bool VisitArraySubscriptExpr(ArraySubscriptExpr *E) override {
    return isUnsharedMemory(E->getBase()) || fail();
  }
  bool VisitAsmStmt(AsmStmt *) override { return fail(); }
  bool VisitBlockExpr(BlockExpr *) override { return fail(); }
  bool VisitVarDecl(VarDecl *V) override {
    return !V->hasAttr<CleanupAttr>() || fail();
  }
  bool VisitDeclRefExpr(DeclRefExpr *E) override {
    if (isa<FunctionDecl>(E->getDecl()) && !Expected.count(E))
      return fail();
    return UseFinder::VisitDeclRefExpr(E);
  }
  bool VisitCallExpr(CallExpr *E) override {
    const auto *Ref =
        dyn_cast<DeclRefExpr>(E->getCallee()->IgnoreParenImpCasts());
    const auto *F = Ref ? dyn_cast<FunctionDecl>(Ref->getDecl()) : nullptr;
    if (!F || !F->getIdentifier())
      return fail();
    Expected.insert(Ref);
    if (F->hasBody()) {
      Calls = true;
      Called.insert(F->getDefinition());
      return true;
    }
    if (reinstallsItself(*E, *F))
      return true;
    Calls = CallsOut = true;
    if (externalOf(*F) == External::NoReturn)
      return MayEnd = true;
    return ((externalOf(*F) == External::Output ||
             has(*F, Trait::HasNoVisibleWrites)) &&
            llvm::all_of(E->arguments(),
                         [&](const Expr *A) {
                           return !A->getType()->isPointerType() ||
                                  isUnsharedMemory(A);
                         })) ||
           fail();
  }

private:
  bool fail() { return IsSimple = false; }

  /// Whether \p E is null or points to memory that the interrupted code does
  /// not write: a string literal, a constant or local array, or a standard
  /// stream.
  bool isUnsharedMemory(const Expr *E) const {
    E = E->IgnoreParenCasts();
    if (isa<clang::StringLiteral, PredefinedExpr>(E) ||
        E->isNullPointerConstant(const_cast<ASTContext &>(Context),
                                 Expr::NPC_ValueDependentIsNotNull))
      return true;
    const VarDecl *V = namedVariable(E);
    if (!V)
      return false;
    if (V->getType()->isArrayType())
      return V->hasLocalStorage() ||
             Context.getBaseElementType(V->getType()).isConstQualified();
    return !V->hasDefinition() &&
           Context.getSourceManager().isInSystemHeader(V->getLocation());
  }

  /// Whether \p Call is `signal(number, handler)` inside that handler, which
  /// leaves the disposition unchanged.
  bool reinstallsItself(const CallExpr &Call, const FunctionDecl &F) {
    if (!has(F, Trait::HandlesSignals) || Call.getNumArgs() != 2 ||
        Entry.param_empty() ||
        namedVariable(Call.getArg(0)->IgnoreParenImpCasts()) !=
            Entry.getParamDecl(0))
      return false;
    const auto *Handler =
        dyn_cast<DeclRefExpr>(Call.getArg(1)->IgnoreParenCasts());
    if (!Handler || !declaresSameEntity(Handler->getDecl(), &Entry))
      return false;
    Expected.insert(Handler);
    return true;
  }

  const FunctionDecl &Entry;
  const ASTContext &Context;
  llvm::DenseSet<const DeclRefExpr *> Expected;
};

/// Returns the parameter type of the identity function that wraps accesses to
/// \p V in order to deliver signals, or a null type if \p V is not supported.
/// These functions are defined before the translation unit, so they can use
/// only builtin types.
QualType passedType(const VarDecl &V, const ASTContext &Context) {
  QualType T = Context.getCanonicalType(V.getType()).getUnqualifiedType();
  if (const auto *Enum = dyn_cast_or_null<EnumDecl>(T->getAsTagDecl()))
    T = Context.getCanonicalType(Enum->getIntegerType());
  const QualType Last = T->isPointerType() ? T->getPointeeType() : T;
  return !T.isNull() && !V.getTLSKind() && !isAlias(V) &&
                 (Last->isBuiltinType())
             ? T
             : QualType();
}

/// The combined effects of all handlers.
class Handlers {
public:
  explicit Handlers(const ASTContext &Context) : Context(Context) {}

  Uses All;
  bool MayEnd = false, Calls = false, CallsOut = false;
  std::vector<const FunctionDecl *> Entries;
  /// The handlers and all functions that they call.
  llvm::SetVector<const FunctionDecl *> Called;

  /// Adds the handler \p Entry and its transitive callees. Returns false if
  /// they use an unsupported construct.
  bool add(const FunctionDecl &Entry) {
    Uses Own;
    HandlerReader Reader(Entry, Context, Own);
    if (!Entry.hasBody())
      return false;
    Reader.Called.insert(Entry.getDefinition());
    for (unsigned I = 0; I < Reader.Called.size(); ++I) {
      Reader.TraverseDecl(const_cast<FunctionDecl *>(Reader.Called[I]));
      if (!Reader.IsSimple)
        return false;
    }
    MayEnd |= Reader.MayEnd;
    Calls |= Reader.Calls;
    CallsOut |= Reader.CallsOut;
    for (const auto &[V, Of] : Own.Variables) {
      // Reads of constants cannot interfere.
      if (Context.getBaseElementType(V->getType()).isConstQualified())
        continue;
      if (!Of.isPlain() || !Of.Changes.empty())
        return false;
      Uses::Of &Into = All.Variables[V];
      Into.Reads.insert(Of.Reads.begin(), Of.Reads.end());
      Into.Writes.insert(Of.Writes.begin(), Of.Writes.end());
    }
    Each.push_back(std::move(Own));
    Entries.push_back(Entry.getDefinition());
    Called.insert(Reader.Called.begin(), Reader.Called.end());
    return true;
  }

  /// Whether the effect of any sequence or nesting of signals equals that of
  /// its last few signals. This holds if no handler reads a variable that a
  /// handler writes, and each handler writes at most one variable that can
  /// receive different values.
  bool areIdempotent() const {
    for (const auto &[V, Of] : All.Variables)
      if (!Of.Writes.empty() && !Of.Reads.empty())
        return false;
    return llvm::all_of(Each, [&](const Uses &Own) {
      return llvm::count_if(Own.Variables, [&](const auto &Entry) {
               auto Found = All.Variables.find(Entry.first);
               return !Entry.second.Writes.empty() &&
                      Found != All.Variables.end() &&
                      !writesOneConstant(Found->second);
             }) <= 1;
    });
  }

private:
  /// Whether all writes store the same constant.
  bool writesOneConstant(const Uses::Of &Of) const {
    std::optional<llvm::APSInt> Value;
    for (const Expr *Write : Of.Writes) {
      Expr::EvalResult Result;
      if (!cast<BinaryOperator>(Write)->getRHS()->EvaluateAsInt(Result,
                                                                Context))
        return false;
      const llvm::APSInt Next = Result.Val.getInt();
      if (Value && !llvm::APSInt::isSameValue(*Value, Next))
        return false;
      Value = Next;
    }
    return true;
  }

  const ASTContext &Context;
  std::vector<Uses> Each;
};

} // namespace

std::string emitHandlerDispatch(llvm::ArrayRef<const FunctionDecl *> Handlers) {
  Codes Cases;
  for (const FunctionDecl *F : Handlers)
    Cases.push_back(c::statements(
        " if (by == (void (*)(int))$0) { $0($1); return; }", F->getName(),
        F->getNumParams() == 3   ? "number, about, about"
        : F->getNumParams() == 1 ? "number"
                                 : ""));
  return c::statements("$0void $1(void (*by)(int), int number, void *about) "
                       "{ (void)by, (void)number, (void)about;$2 }\n",
                       modelLineMarker("signals"), CallOfHandlers,
                       c::paste(Cases))
      .str();
}

Signals instrumentSignals(ASTContext &Context, const TokenBuffer &Tokens,
                          std::string &Text) {
  const Signals Unmodeled = {/*AreModeled=*/false};
  FunctionUsage Program;
  Program.TraverseDecl(Context.getTranslationUnitDecl());
  if (!Program.Handles)
    return {};
  Handlers All(Context);
  for (const FunctionDecl *F : Program.Taken)
    if (Program.mayHandle(*F) && !All.add(*F))
      return Unmodeled;
  const bool HasHandler = !All.Entries.empty();
  if (Program.Holds && (HasHandler || Program.Sends))
    return Unmodeled;
  if (!HasHandler)
    return {};
  if (Program.StartsThreads || Program.HasAliases || !All.areIdempotent() ||
      (All.MayEnd && Program.HasExitHandlers) ||
      (All.CallsOut && Program.UsesErrno))
    return Unmodeled;
  Signals Result;
  Result.MayEnd = All.MayEnd;
  Result.Calls = All.Calls;
  Result.Handlers = All.Entries;

  // Signals need not be delivered inside code that runs only in handlers,
  // because nested signals add no behavior (see areIdempotent()).
  Uses Everywhere;
  UseFinder Find(Everywhere);
  for (Decl *D : Context.getTranslationUnitDecl()->decls())
    if (const auto *F = dyn_cast<FunctionDecl>(D);
        !F || !All.Called.count(F) || Program.isCalledBesides(*F, All.Called))
      Find.TraverseDecl(D);
  unsigned Written = 0;
  llvm::StringSet<> Known;
  for (const auto &[V, ByHandlers] : All.All.Variables) {
    const Uses::Of &Of = Everywhere.Variables[V];
    const bool IsWritten = !ByHandlers.Writes.empty();
    // The variable is defined by the library, like stderr.
    if (!V->hasDefinition()) {
      if (IsWritten || !V->getType()->isPointerType())
        return Unmodeled;
      continue;
    }
    const QualType T = passedType(*V, Context);
    if (T.isNull() || !Of.isPlain() || (IsWritten && !Of.Changes.empty()))
      return Unmodeled;
    Written += IsWritten;
    const std::string Name = SignalPointPrefix + typeSuffix(T, Context);
    if (Known.insert(Name).second) {
      const c::Substitution Substitutions[] = {{"COME", DeliverSignals},
                                               {"TYPE", typeName(T, Context)},
                                               {"PASS", Name}};
      if (Known.size() == 1)
        Text += c::paste({modelLineMarker("signals"),
                          added("signals", Substitutions)})
                    .str();
      Text += added("passes", Substitutions).str();
    }
    const auto Pass = [&](const llvm::SetVector<const Expr *> &Each) {
      for (const Expr *E : Each) {
        if (Tokens.rangeOf(E->getSourceRange()).empty())
          return false;
        Result.Passed.emplace_back(E, Name);
      }
      return true;
    };
    if ((IsWritten && !Pass(Of.Reads)) || !Pass(Of.Writes) || !Pass(Of.Changes))
      return Unmodeled;
  }
  enum { MaxWritten = 4 };
  if (Written > MaxWritten)
    return Unmodeled;
  Result.MaxSignals = std::max(Written, 1u);
  return Result;
}

} // namespace transver
