//===- LoopDependences.cpp - Data and control flow in a loop --------------===//
// SPDX-License-Identifier: Apache-2.0

#include "weave/shadow/LoopDependences.h"
#include "support/Fits.h"
#include "support/ast/Children.h"
#include "llvm/Support/SaveAndRestore.h"

using namespace clang;

namespace transver {
namespace {

class DependenceBuilder : LoopDependences {
public:
  DependenceBuilder(const LoopCycles &Loop, const UnitEffects &Effects,
                    bool UsesErrno)
      : Loop(Loop), Effects(Effects), UsesErrno(UsesErrno) {}

  std::optional<LoopDependences> run() {
    const Stmt *Root = Loop.C.Locations[Loop.Head].Loop;
    llvm::DenseSet<const Stmt *> Within;
    forEachIn(Root, [&](const Stmt *S) { Within.insert(S); });
    for (EdgeId E : Loop.Edges)
      if (const Stmt *S = Loop.C.Edges[E].Statement; S && !Within.count(S))
        Root = nullptr;
    const Stmt *Last = nullptr;
    for (const Edge &E : Loop.C.Edges)
      if (std::exchange(Last, E.Statement) != E.Statement &&
          (!Root || Within.count(Last)))
        OffCycle.insert(Last);
    for (EdgeId E : Loop.Edges)
      OffCycle.erase(Loop.C.Edges[E].Statement);
    if (const auto *For = dyn_cast_or_null<ForStmt>(Root))
      Init = For->getInit();
    statement(Root ? Root : Loop.C.Function->getBody());
    if (Budget < 0)
      return std::nullopt;
    return std::move(static_cast<LoopDependences &>(*this));
  }

private:
  void giveUp() { Budget = -1; }
  void requireFixedSize(QualType T) {
    if (T->isVariablyModifiedType() || T->isVectorType())
      giveUp();
  }
  /// Returns a new node for a value that is computed under the current control.
  unsigned newNode() {
    Needs.push_back({Control});
    return Needs.size() - 1;
  }
  void executionDecides() { Needs[Decides].push_back(Control); }

  void add(std::vector<LoopAccess> &To, ObjectPath Object, unsigned Value,
           const Expr *Where, std::optional<LibraryAccess> ByLibrary = {}) {
    if (!Object.IsConstant)
      To.push_back({std::move(Object), Value, Control, Stack.back(), Where,
                    Cause, ByLibrary});
    else if (&To == &Writes)
      giveUp();
  }

  void skipAllBut(const CFA &C, const llvm::BitVector &Kept) {
    for (const Edge &E : C.Edges)
      if (!Kept.test(E.From))
        OffCycle.insert(E.Statement);
    for (const Edge &E : C.Edges)
      if (Kept.test(E.From))
        OffCycle.erase(E.Statement);
  }

  /// True if \p S belongs to a statement that is on no cycle.
  bool isSkipped(const Stmt *S, const Stmt *Statement) const {
    return OffCycle.count(Statement) && !containsNode<StmtExpr>(S);
  }

  static bool isZero(const Expr *E) {
    const auto *Literal = dyn_cast<IntegerLiteral>(E->IgnoreParenImpCasts());
    return Literal && Literal->getValue().isZero();
  }

  void statement(const Stmt *S) {
    if (!S || S == Init || isa<NullStmt>(S) || Budget < 0)
      return;
    if (isa<Expr, DeclStmt, ReturnStmt, AsmStmt>(S) && isSkipped(S, S))
      return executionDecides();
    if (const auto *E = dyn_cast<Expr>(S))
      return value(E, Unused);
    if (const auto *Decls = dyn_cast<DeclStmt>(S)) {
      for (const Decl *D : Decls->decls())
        declaration(*D);
      return;
    }
    if (const auto *If = dyn_cast<IfStmt>(S);
        If && !isSkipped(If->getCond(), S)) {
      const llvm::SaveAndRestore<unsigned> Branch(Control,
                                                  condition(If->getCond()));
      statement(If->getThen());
      return statement(If->getElse());
    }
    if (const auto *Return = dyn_cast<ReturnStmt>(S)) {
      // An early return controls the result, and the rest of the function.
      if (Control != CallControl) {
        Needs[CallControl].push_back(Control);
        Needs[Result].push_back(Control);
      }
      return value(Return->getRetValue(), Result);
    }
    if (const auto *Do = dyn_cast<DoStmt>(S); Do && isZero(Do->getCond()))
      return statement(Do->getBody());
    if (isa<AsmStmt, CapturedStmt, IndirectGotoStmt>(S))
      return giveUp();
    if (!isa<CompoundStmt>(S))
      executionDecides();
    const auto *Switch = dyn_cast<SwitchStmt>(S);
    const Expr *Condition =
        Switch ? Switch->getCond() : controllingExpression(S);
    // Returns within a loop or switch are conditional.
    const llvm::SaveAndRestore<unsigned> Inner(Control,
                                               Condition ? newNode() : Control);
    for (const Stmt *Child : S->children())
      if (Child != Condition)
        statement(Child);
      else if (!isSkipped(Child, S))
        value(Condition, Decides);
  }

  void declaration(const Decl &D) {
    if (const auto *Name = dyn_cast<TypedefNameDecl>(&D))
      requireFixedSize(Name->getUnderlyingType());
    const auto *V = dyn_cast<VarDecl>(&D);
    if (!V || !V->hasLocalStorage())
      return;
    requireFixedSize(V->getType());
    initialize(*V, V->getInit());
    if (Stack.size() > 1 || Loop.Declared.count(V))
      Paths.bind(*V, V->getInit());
  }

  void initialize(const VarDecl &V, const Expr *Value) {
    const unsigned Stored = newNode();
    value(Value, Stored);
    add(Writes, {&V}, Stored, nullptr);
  }

  unsigned condition(const Expr *E) {
    const unsigned Node = newNode();
    value(E, Node);
    return Node;
  }

  /// Returns the array that \p E indexes, if types and constants show that the
  /// index is valid, as in `ring[n % 4]`. Otherwise returns null.
  const Expr *findSafelyIndexedArray(const ArraySubscriptExpr &E) const {
    const Expr *Array = E.getBase()->IgnoreParenImpCasts();
    const auto *Type = Context.getAsConstantArrayType(Array->getType());
    Interval Index;
    return Type && Array->isLValue() &&
                   intervalOf(E.getIdx(), Context, Index) &&
                   !Index.Low.isNegative() &&
                   Index.High.ult(Type->getSize().getZExtValue())
               ? Array
               : nullptr;
  }

  /// Visits the operands that determine which object \p LValue denotes. Those that
  /// cannot make it invalid matter only to the node \p To.
  void address(const Expr *LValue, unsigned To) {
    LValue = LValue->IgnoreParens();
    requireFixedSize(LValue->getType());
    const auto *U = dyn_cast<UnaryOperator>(LValue);
    if (U ? U->getOpcode() != UO_Deref
          : !isa<DeclRefExpr, MemberExpr, ArraySubscriptExpr,
                 CompoundLiteralExpr, clang::StringLiteral, PredefinedExpr>(
                LValue))
      return giveUp();
    if (const auto *Subscript = dyn_cast<ArraySubscriptExpr>(LValue)) {
      if (const Expr *Array = findSafelyIndexedArray(*Subscript)) {
        value(Subscript->getIdx(), To);
        return address(Array, To);
      }
      executionDecides();
    }
    for (const Stmt *Child : LValue->children())
      value(cast<Expr>(Child), Decides);
  }

  /// errno is saved whenever the loop uses it, so its value always decides.
  static bool isErrno(const Expr *LValue) {
    const auto *U = dyn_cast<UnaryOperator>(LValue->IgnoreParens());
    return U && errnoFunction(*U->getSubExpr());
  }

  void assignment(const Expr &E, const Expr *Target, unsigned To) {
    const llvm::SaveAndRestore<const Expr *> Own(Cause,
                                                 Stack.size() > 1 ? Cause : &E);
    const auto *B = dyn_cast<BinaryOperator>(&E);
    const unsigned Stored = newNode();
    const bool Reloads = !B || B->isCompoundAssignmentOp();
    Needs[isErrno(Target) || (Reloads && mayBeUndefined(&E, Context)) ? Decides
                                                                      : To]
        .push_back(Stored);
    value(B ? B->getRHS() : nullptr, Stored);
    address(Target, Stored);
    if (isErrno(Target))
      return;
    if (Reloads)
      add(Reads, Paths.locate(Target), Stored, Target);
    add(Writes, Paths.locate(Target), Stored, Target);
  }

  /// True if the numbers that \p Call computes with or prints affect nothing but
  /// its result and what it writes.
  bool isDefinedForAllNumbers(const CallExpr &Call) const {
    const External Effect = effectOfLibraryCall(Call);
    if (Effect != External::Pure || UsesErrno)
      return Effect == External::Output;
    const auto IsNumber = [](const Expr *E) {
      return E->getType()->isArithmeticType();
    };
    const FunctionDecl &F = *Call.getDirectCallee();
    return has(F, Trait::FormatsWithinSize) ||
           (IsNumber(&Call) && llvm::all_of(Call.arguments(), IsNumber) &&
            !has(F, Trait::DiscardsExecutions));
  }

  void libraryCall(const CallExpr &Call, unsigned Receiver) {
    const FunctionDecl &F = *Call.getDirectCallee();
    const unsigned To = newNode();
    Needs[isDefinedForAllNumbers(Call) ? Receiver : Decides].push_back(To);
    const bool HasSize = has(F, Trait::FormatsWithinSize);
    for (unsigned I = 0; I < Call.getNumArgs(); ++I)
      value(Call.getArg(I), Call.getArg(I)->getType()->isPointerType() ||
                                    (HasSize && I < F.getNumParams())
                                ? Decides
                                : To);
    for (const LibraryAccess &Access : accessesOfLibraryCall(Call)) {
      if (!Access.Pointer)
        Needs[To].push_back(Variadic);
      // Functions such as strcat() and rand_r() also read what they write.
      if (!Access.IsWrite ||
          (externalOf(F) == External::Stateful && !F.isVariadic() &&
           !has(F, Trait::StoresEndPointer)))
        add(Reads, Paths.locate(Access, Call), To, &Call, Access);
      if (!Access.IsWrite)
        continue;
      const unsigned Stored = newNode();
      Needs[Stored].push_back(To);
      add(Writes, Paths.locate(Access, Call), Stored, &Call, Access);
    }
  }

  /// The log and the callee's unit compare what it writes, so nothing is saved by name.
  void callOfOtherUnit(const CallExpr &Call) {
    executionDecides();
    const LibraryAccess Any = {nullptr, LibraryAccess::Size::Everything, false};
    add(Reads, Paths.locate(Any, Call), Decides, &Call, Any);
    for (const Expr *Argument : Call.arguments()) {
      value(Argument, Decides);
      if (const QualType To = Argument->getType()->getPointeeType();
          !To.isNull() && !To.isConstQualified() && !To->isFunctionType())
        if (ObjectPath Target = Paths.locate(
                {Argument, LibraryAccess::Size::Object, true}, Call);
            !Target.IsConstant)
          add(Writes, std::move(Target), Decides, nullptr);
    }
    for (const VarDecl *V : Effects.addressTakenGlobals())
      if (V->isExternallyVisible() && !V->getType().isConstant(Context))
        add(Writes, {V}, Decides, nullptr);
  }

  void call(const CallExpr &Call, unsigned To) {
    const llvm::SaveAndRestore<const Expr *> Own(
        Cause, Stack.size() > 1 ? Cause : &Call);
    const HiddenEffect Hidden = Effects.hiddenAt(Call);
    const FunctionDecl *F = Call.getDirectCallee();
    if (Effects.isBarrier(Hidden)) {
      // A statement expression among the arguments may jump over the call.
      forEachIn(&Call, [&](const Stmt *Part) {
        if (isa<ContinueStmt, BreakStmt, GotoStmt, ReturnStmt>(Part))
          giveUp();
      });
      return executionDecides();
    }
    if (!F || Hidden.K == HiddenEffect::Kind::Stateful)
      return giveUp();
    if (Hidden.K == HiddenEffect::Kind::OtherUnit)
      return callOfOtherUnit(Call);
    if (F->isNoReturn())
      return executionDecides();
    if (Effects.isLibrary(F))
      return libraryCall(Call, To);
    F = F->getDefinition();
    const unsigned Index = Effects.unit().indexOf(*F);
    if (Effects.hasHiddenConstruct(Index))
      return executionDecides();
    if (llvm::is_contained(Stack, Index) ||
        Call.getNumArgs() < F->getNumParams())
      return giveUp();
    for (unsigned I = 0; I < Call.getNumArgs(); ++I)
      if (I < F->getNumParams()) {
        requireFixedSize(F->getParamDecl(I)->getOriginalType());
        initialize(*F->getParamDecl(I), Call.getArg(I));
      } else {
        value(Call.getArg(I), Variadic);
      }
    Paths.bind(*F, Call);
    skipAllBut(Effects.unit().get(Index), Effects.clearPaths(Index));
    const llvm::SaveAndRestore<unsigned> Returns(Result, To),
        Body(Control, newNode()), Entry(CallControl, Control);
    Stack.push_back(Index);
    statement(F->getBody());
    Stack.pop_back();
  }

  /// Visits \p E, whose value the node \p To receives.
  void value(const Expr *E, unsigned To) {
    if (!E || --Budget < 0)
      return;
    E = E->IgnoreParens();
    if (E->isGLValue())
      return address(E, To);
    requireFixedSize(E->getType());
    if (const Expr *Target = targetOf(E))
      return assignment(*E, Target, To);
    if (const auto *Call = dyn_cast<CallExpr>(E))
      return call(*Call, To);
    if (const auto *Size = dyn_cast<UnaryExprOrTypeTraitExpr>(E))
      return requireFixedSize(Size->getTypeOfArgument());
    if (isa<AtomicExpr, BlockExpr>(E))
      return giveUp();
    const auto *Cast = dyn_cast<CastExpr>(E);
    const auto *B = dyn_cast<BinaryOperator>(E);
    if (Cast && Cast->getCastKind() == CK_LValueToRValue) {
      const Expr *From = Cast->getSubExpr();
      if (!isErrno(From))
        add(Reads, Paths.locate(From), To, From);
      return address(From, To);
    }
    if (B && B->isCommaOp()) {
      value(B->getLHS(), Unused);
      return value(B->getRHS(), To);
    }
    if ((B && B->isLogicalOp()) || isa<ConditionalOperator>(E)) {
      const llvm::SaveAndRestore<unsigned> Branch(
          Control, condition(cast<Expr>(*E->child_begin())));
      Needs[To].push_back(Control);
      for (const Stmt *Child : llvm::drop_begin(E->children()))
        value(cast<Expr>(Child), To);
      return;
    }
    if (const auto *Block = dyn_cast<StmtExpr>(E))
      return statementExpression(*Block, To);
    if (const auto *Opaque = dyn_cast<OpaqueValueExpr>(E))
      return value(Opaque->getSourceExpr(), Decides);
    if (isa<VAArgExpr>(E))
      Needs[To].push_back(Variadic);
    const bool OnlyComputes =
        Cast ? Cast->getCastKind() != CK_FloatingToIntegral
        : isa<BinaryOperator, UnaryOperator>(E)
            ? !mayBeUndefined(E, Context)
            : isa<InitListExpr>(E) || E->children().empty();
    if (!OnlyComputes)
      executionDecides();
    for (const Stmt *Child : E->children())
      value(cast_or_null<Expr>(Child), OnlyComputes ? To : Decides);
  }

  void statementExpression(const StmtExpr &E, unsigned To) {
    const CompoundStmt *Body = E.getSubStmt();
    for (const Stmt *S : Body->body())
      if (S != Body->body_back() || E.getType()->isVoidType())
        statement(S);
      else if (isa<Expr>(S))
        value(cast<Expr>(S), To);
      else
        giveUp();
  }

  const LoopCycles &Loop;
  const UnitEffects &Effects;
  const bool UsesErrno;
  const ASTContext &Context = Effects.unit().Context;
  PathResolver Paths{Effects};
  /// The statements that have edges, but none on a cycle.
  llvm::DenseSet<const Stmt *> OffCycle;
  const Stmt *Init = nullptr; ///< The first clause of the loop's own `for`.
  SmallVector<unsigned, 8> Stack = {Loop.Function};
  unsigned Control = Decides;
  /// The control at the current call, and the node that receives its result.
  unsigned CallControl = Decides, Result = Decides;
  const Expr *Cause = nullptr;
  int Budget = 4000; ///< The expressions left to visit; negative after failure.
};

} // namespace

std::optional<LoopDependences> findDependences(const LoopCycles &Loop,
                                               const UnitEffects &Effects,
                                               bool UsesErrno) {
  return DependenceBuilder(Loop, Effects, UsesErrno).run();
}

} // namespace transver
