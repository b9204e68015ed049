//===- SimpleTermination.cpp - Termination of simple loops ----------------===//
// SPDX-License-Identifier: Apache-2.0

#include "analysis/value/SimpleTermination.h"
#include "analysis/value/IntervalTransfer.h"
#include "shared/code/Code.h"
#include "support/Compat.h"
#include "support/InvariantExport.h"
#include "support/Library.h"
#include "support/ModelCode.h"
#include "support/Sources.h"
#include "support/Types.h"
#include "support/ast/Children.h"
#include "support/ast/Visitor.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/Support/SaveAndRestore.h"
#include <optional>

using namespace clang;
using llvm::APInt;

namespace transver {
namespace {

/// Collects the writes in a loop and detects unstructured control flow.
class LoopScanner : public Visitor {
public:
  explicit LoopScanner(const SourceManager &SM) : SM(SM) {}

  bool VisitVarDecl(VarDecl *V) override {
    Writes.push_back({V, nullptr});
    return true;
  }
  bool VisitCallExpr(CallExpr *Call) override {
    Calls.push_back(Call);
    return true;
  }
  bool VisitLabelStmt(LabelStmt *S) override {
    return Labels.insert(S->getDecl()), true;
  }
  bool VisitStmt(Stmt *S) override {
    if (const Expr *Written = assignedOrAddressedBy(S))
      if (const VarDecl *V = namedVariable(Written))
        Writes.push_back({V, targetOf(S) ? cast<Expr>(S) : nullptr});
    // In the header of a nested loop, `continue` may belong to this loop.
    if (isa<StmtExpr>(S))
      forEachIn(S, [&](const Stmt *Each) {
        Continues |= isa<ContinueStmt>(Each);
        JumpsInExpression |= isa<GotoStmt, LabelStmt>(Each);
      });
    return !(IsUnstructured |= isa<IndirectGotoStmt, AsmStmt>(S));
  }
  /// A backward jump may re-enter the loop.
  bool VisitGotoStmt(GotoStmt *S) override {
    Jumps.insert(S);
    const LabelStmt *To = S->getLabel()->getStmt();
    return !(IsUnstructured |=
             !To || !SM.isBeforeInTranslationUnit(
                        SM.getExpansionLoc(S->getGotoLoc()),
                        SM.getExpansionLoc(To->getIdentLoc())));
  }
  // A `continue` in a nested loop does not affect this loop.
  bool VisitContinueStmt(ContinueStmt *) override {
    Continues |= !IsInNestedLoop;
    return true;
  }
  bool TraverseForStmt(ForStmt *S) override {
    llvm::SaveAndRestore<bool> Saved(IsInNestedLoop, true);
    return Visitor::TraverseForStmt(S);
  }
  bool TraverseWhileStmt(WhileStmt *S) override {
    llvm::SaveAndRestore<bool> Saved(IsInNestedLoop, true);
    return Visitor::TraverseWhileStmt(S);
  }
  bool TraverseDoStmt(DoStmt *S) override {
    llvm::SaveAndRestore<bool> Saved(IsInNestedLoop, true);
    return Visitor::TraverseDoStmt(S);
  }

  /// Whether only the loop's own `goto` statements lead to its labels.
  bool hasOnlyInnerJumps() const {
    if (Labels.empty())
      return true;
    bool AreInner = !JumpsInExpression;
    forEachIn(cast<Decl>((*Labels.begin())->getDeclContext())->getBody(),
              [&](const Stmt *S) {
                if (const auto *Goto = dyn_cast<GotoStmt>(S))
                  AreInner &=
                      Jumps.count(Goto) || !Labels.count(Goto->getLabel());
                else if (const auto *Address = dyn_cast<AddrLabelExpr>(S))
                  AreInner &= !Labels.count(Address->getLabel());
              });
    return AreInner;
  }

  llvm::DenseSet<const LabelDecl *> Labels;
  std::vector<std::pair<const VarDecl *, const Expr *>> Writes;
  std::vector<const CallExpr *> Calls;
  bool IsUnstructured = false, Continues = false;

private:
  const SourceManager &SM;
  bool IsInNestedLoop = false;
  llvm::DenseSet<const GotoStmt *> Jumps;
  bool JumpsInExpression = false;
};

struct LoopParts {
  const Expr *Condition, *Increment;
  const Stmt *Body;
};

/// Returns the parts of \p S, or nothing if it is not a loop.
std::optional<LoopParts> partsOf(const Stmt &S) {
  if (!isa<ForStmt, WhileStmt, DoStmt>(S))
    return {};
  const auto *For = dyn_cast<ForStmt>(&S);
  return LoopParts{controllingExpression(&S), For ? For->getInc() : nullptr,
                   loopBody(&S)};
}

class TerminationChecker {
public:
  TerminationChecker(ASTContext &Context, const KnownValues &Known)
      : Context(Context), Known(Known) {}

  /// Returns true if every iteration of \p L but the last consumes input.
  bool consumesInput(const LoopParts &L) const {
    const LoopScanner Read = read(L);
    return !Read.IsUnstructured && takesInput(L.Condition, Read);
  }

  /// Returns the reason why the loop \p L terminates. If none is found, the
  /// RankingFunction of the result is empty.
  TerminationArgument findArgument(const LoopParts &L) const {
    const LoopScanner Read = read(L);
    if (Read.IsUnstructured)
      return {};
    if (!Known.MayRereadInput && takesInput(L.Condition, Read))
      return {"the remaining input"};
    const UnaryOperator *Guarded =
        L.Condition ? guardedStep(L.Condition) : nullptr;
    const auto [V, Dir] = findMonotonicVariable(L, Read, [&](const Expr *E) {
      const VarDecl *Written = writtenBy(E);
      if (llvm::any_of(Read.Calls,
                       [&](const CallExpr *Call) {
                         return Known.ChangedByCall.count({Call, Written});
                       }) ||
          (Written->getType()->isPointerType() &&
           !isBoundedPointer(*Written, directionOf(E), L, Read)))
        return Monotonicity::Unknown;
      return E != Guarded               ? directionOf(E)
             : Guarded->isIncrementOp() ? Monotonicity::Up
                                        : Monotonicity::Down;
    });
    if (!V)
      return {};
    const std::string Name = V->getNameAsString(), Before = earlier(Name),
                      Less = c::quote("$0 < $1", Name, Before).str(),
                      More = c::quote("$0 > $1", Name, Before).str();
    if (Dir == Monotonicity::Shrinks && V->getType()->isSignedIntegerType())
      return {"|" + Name + "|", V,
              c::quote("($0 >= 0 && $1) || ($0 <= 0 && $2)", Name, Less, More)
                  .str(),
              Dir};
    if (Dir != Monotonicity::Up)
      return {Name, V, Less, Dir};
    const BinaryOperator *B = comparisonOf(L.Condition, V);
    const Expr *Limit = B ? B->getRHS()->IgnoreParenImpCasts() : nullptr;
    if (!B || (B->getOpcode() != BO_LT && B->getOpcode() != BO_LE) ||
        !isLoopInvariant(Limit, Read))
      return {(V->getType()->isPointerType() ? "the remaining capacity after "
                                             : "the type's maximum minus ") +
                  Name,
              V, More, Dir};
    std::string Text;
    llvm::raw_string_ostream OS(Text);
    Limit->printPretty(OS, nullptr, Context.getPrintingPolicy());
    return {Text + " - " + Name, V, More, Dir};
  }

  const VarDecl *counterOf(const LoopParts &L) const {
    const LoopScanner Read = read(L);
    return Read.IsUnstructured
               ? nullptr
               : findMonotonicVariable(L, Read, [&](const Expr *E) {
                   const VarDecl *V = writtenBy(E);
                   const QualType T = V->getType();
                   const auto *U = dyn_cast<UnaryOperator>(E);
                   const auto *By = dyn_cast<CompoundAssignOperator>(E);
                   const auto *Step =
                       By ? dyn_cast<IntegerLiteral>(
                                By->getRHS()->IgnoreParenImpCasts())
                          : nullptr;
                   const bool Adds =
                       U ? U->isIncrementOp()
                         : Step && By->getOpcode() == BO_AddAssign;
                   const BinaryOperator *B = comparisonOf(L.Condition, V);
                   if (!B || !V->hasLocalStorage() || T.isVolatileQualified() ||
                       !(T->isIntegerType() || T->isPointerType()) ||
                       (!U && !(Step && Step->getValue() != 0 &&
                                Step->getValue().ult(1 << 16) &&
                                (Adds || By->getOpcode() == BO_SubAssign))))
                     return Monotonicity::Unknown;
                   // A counter that wraps around repeats its values. That is
                   // excluded if the condition stops it first, if overflow is
                   // undefined, or if it has 64 bits and so does not wrap in
                   // practice.
                   const bool Stops =
                       U && B->getLHS()->getType() == T &&
                       B->getOpcode() == (Adds ? BO_LT : BO_GT) &&
                       llvm::count_if(Read.Writes, [&](const auto &W) {
                         return W.first == V;
                       }) == 1;
                   const bool Overflows =
                       MachineInt(T, Context).isOverflowUndefined();
                   return !Stops && !Overflows && Context.getTypeSize(T) < 64
                              ? Monotonicity::Unknown
                          : Adds ? Monotonicity::Up
                                 : Monotonicity::Down;
                 }).first;
  }

private:
  LoopScanner read(const LoopParts &L) const {
    LoopScanner Read(Context.getSourceManager());
    for (const Stmt *Part : {static_cast<const Stmt *>(L.Condition),
                             static_cast<const Stmt *>(L.Increment), L.Body})
      Read.TraverseStmt(const_cast<Stmt *>(Part));
    Read.IsUnstructured = Read.IsUnstructured || !Read.hasOnlyInnerJumps();
    return Read;
  }

  /// Returns a conjunct of \p E that compares \p V with some value, or null.
  static const BinaryOperator *comparisonOf(const Expr *E, const VarDecl *V) {
    const auto *B =
        E ? dyn_cast<BinaryOperator>(E->IgnoreParenImpCasts()) : nullptr;
    if (B && B->getOpcode() == BO_LAnd) {
      const BinaryOperator *First = comparisonOf(B->getLHS(), V);
      return First ? First : comparisonOf(B->getRHS(), V);
    }
    return B && B->isComparisonOp() &&
                   namedVariable(B->getLHS()->IgnoreParenImpCasts()) == V
               ? B
               : nullptr;
  }

  /// Returns a variable that every iteration of \p L writes and that all writes
  /// in the loop change in the same direction, together with that direction.
  /// The variable is null if there is none.
  std::pair<const VarDecl *, Monotonicity> findMonotonicVariable(
      const LoopParts &L, const LoopScanner &Read,
      llvm::function_ref<Monotonicity(const Expr *)> DirectionOf) const {
    const Expr *Condition = L.Condition;
    for (const Expr *E : evaluatedInEachIteration(L, Read)) {
      const VarDecl *V = writtenBy(E);
      const Monotonicity Dir = V ? DirectionOf(E) : Monotonicity::Unknown;
      if (Dir != Monotonicity::Unknown &&
          (Dir != Monotonicity::Shrinks ||
           (Condition && requiresNonZero(Condition, V))) &&
          llvm::all_of(Read.Writes, [&](const auto &Write) {
            return Write.first != V ||
                   (Write.second && DirectionOf(Write.second) == Dir);
          }))
        return {V, Dir};
    }
    return {nullptr, Monotonicity::Unknown};
  }

  /// If the loop condition \p E has a form such as `i-- > 0`, returns the
  /// `i--`; otherwise returns null. Such a step can wrap around only when the
  /// loop exits. The variable must be tracked by the interval analysis.
  const UnaryOperator *guardedStep(const Expr *E) const {
    E = E->IgnoreParenImpCasts();
    const auto *B = dyn_cast<BinaryOperator>(E);
    if (B && B->getOpcode() == BO_LAnd)
      return guardedStep(B->getLHS());
    const auto *U =
        dyn_cast<UnaryOperator>((B ? B->getLHS() : E)->IgnoreParenImpCasts());
    if (!U || !U->isIncrementDecrementOp() || !U->isPostfix() ||
        !writtenBy(U) || !Known.find(U->getSubExpr()->IgnoreParens()))
      return nullptr;
    const bool IsUnsigned = U->getType()->isUnsignedIntegerType();
    const bool Holds =
        !B ? U->isDecrementOp() && IsUnsigned
           : B->getLHS()->IgnoreParens()->getType() == U->getType() &&
                 B->getOpcode() == (U->isIncrementOp() ? BO_LT : BO_GT);
    return Holds ? U : nullptr;
  }

  static const VarDecl *writtenBy(const Expr *E) {
    const Expr *Target = targetOf(E);
    return Target ? namedVariable(Target) : nullptr;
  }

  /// Appends the operations that every evaluation of \p E performs.
  static void collectUnconditional(const Expr *E,
                                   llvm::SmallVectorImpl<const Expr *> &Into) {
    E = E->IgnoreParens();
    Into.push_back(E);
    const auto *B = dyn_cast<BinaryOperator>(E);
    const auto *Call = dyn_cast<CallExpr>(E);
    if (B && B->isLogicalOp())
      collectUnconditional(B->getLHS(), Into);
    else if (B ||
             isa<UnaryOperator, CastExpr, ArraySubscriptExpr, MemberExpr>(E) ||
             (Call && !isCompilerBuiltin(*Call)))
      for (const Stmt *Operand : E->children())
        collectUnconditional(cast<Expr>(Operand), Into);
  }

  /// Some builtins do not evaluate their arguments.
  static bool isCompilerBuiltin(const CallExpr &Call) {
    return Call.getBuiltinCallee() &&
           compat::startsWith(Call.getDirectCallee()->getName(), "__");
  }

  /// Returns operations that every complete iteration of \p L performs.
  static llvm::SmallVector<const Expr *, 8>
  evaluatedInEachIteration(const LoopParts &L, const LoopScanner &Read) {
    llvm::SmallVector<const Expr *, 8> Always;
    for (const Expr *E : conjunctsOf(L.Condition))
      collectUnconditional(E, Always);
    if (L.Increment)
      collectUnconditional(L.Increment, Always);
    if (!L.Body || Read.Continues)
      return Always;
    llvm::DenseSet<const LabelDecl *> Ahead;
    collectUnskipped(L.Body, Read, Ahead, Always);
    return Always;
  }

  /// Appends the unconditional operations of \p S that no `goto` skips. \p Ahead
  /// holds the loop's labels to which an earlier statement jumps.
  static void collectUnskipped(const Stmt *S, const LoopScanner &Read,
                               llvm::DenseSet<const LabelDecl *> &Ahead,
                               llvm::SmallVectorImpl<const Expr *> &Into) {
    if (const auto *Label = dyn_cast<LabelStmt>(S))
      Ahead.erase(Label->getDecl());
    if (isa<CompoundStmt, LabelStmt>(S)) {
      for (const Stmt *Child : S->children())
        collectUnskipped(Child, Read, Ahead, Into);
      return;
    }
    const auto *If = dyn_cast<IfStmt>(S);
    if (const Expr *E = If ? If->getCond() : dyn_cast<Expr>(S);
        E && Ahead.empty())
      collectUnconditional(E, Into);
    forEachIn(Read.Labels.empty() ? nullptr : S, [&](const Stmt *Each) {
      if (const auto *Label = dyn_cast<LabelStmt>(Each))
        Ahead.erase(Label->getDecl());
      else if (const auto *Goto = dyn_cast<GotoStmt>(Each);
               Goto && Read.Labels.count(Goto->getLabel()))
        Ahead.insert(Goto->getLabel());
    });
  }

  /// Returns true if the pointer \p V cannot move in the direction \p Dir
  /// forever. That is so if each iteration dereferences it, since its object is
  /// finite, or if the condition compares it with a limit that does not recede.
  bool isBoundedPointer(const VarDecl &V, Monotonicity Dir, const LoopParts &L,
                        const LoopScanner &Read) const {
    // GNU C has empty structs; a pointer to one never moves.
    const QualType Pointee = V.getType()->getPointeeType();
    if (!Pointee->isVoidType() && !sizeInBytes(Pointee, Context))
      return false;
    const auto IsV = [&](const Expr *E) {
      E = E->IgnoreParenImpCasts();
      return namedVariable(E) == &V || writtenBy(E) == &V;
    };
    for (const Expr *E : evaluatedInEachIteration(L, Read)) {
      const auto *Load = dyn_cast<CastExpr>(E);
      const Expr *Object = Load && Load->getCastKind() == CK_LValueToRValue
                               ? Load->getSubExpr()
                               : targetOf(E);
      Object = Object ? Object->IgnoreParens() : nullptr;
      const auto *Element = dyn_cast_or_null<ArraySubscriptExpr>(Object);
      if (Element ? IsV(Element->getBase()) &&
                        isLoopInvariant(Element->getIdx(), Read)
                  : isa_and_nonnull<UnaryOperator, MemberExpr>(Object) &&
                        IsV(cast<Expr>(*Object->child_begin())))
        return true;
    }
    return llvm::any_of(conjunctsOf(L.Condition), [&](const Expr *E) {
      const auto *B = dyn_cast<BinaryOperator>(E);
      if (!B || !B->isRelationalOp())
        return false;
      const Expr *Moving = B->getLHS(), *Limit = B->getRHS();
      if ((B->getOpcode() == BO_LT || B->getOpcode() == BO_LE) !=
          (Dir == Monotonicity::Up))
        std::swap(Moving, Limit);
      return IsV(Moving) && neverMoves(Limit, Dir, Read);
    });
  }

  /// Returns true if the loop never moves the value of \p E in direction \p Dir.
  bool neverMoves(const Expr *E, Monotonicity Dir,
                  const LoopScanner &Read) const {
    E = E->IgnoreParenImpCasts();
    if (const auto *B = dyn_cast<BinaryOperator>(E); B && B->isAdditiveOp())
      return neverMoves(B->getLHS(), Dir, Read) &&
             isLoopInvariant(B->getRHS(), Read);
    const VarDecl *V = namedVariable(E);
    const Monotonicity Opposite =
        Dir == Monotonicity::Up ? Monotonicity::Down : Monotonicity::Up;
    return V &&
           (V->getType()->isArrayType() ||
            (Known.find(E) && !Known.MutableGlobals.count(V) &&
             llvm::all_of(Read.Writes, [&](const auto &Write) {
               return Write.first != V ||
                      (Write.second && directionOf(Write.second) == Opposite);
             })));
  }

  /// Returns the direction in which the write \p E moves its variable, or
  /// Unknown if it may wrap around.
  Monotonicity directionOf(const Expr *E) const {
    const Expr *Target = targetOf(E)->IgnoreParens();
    const Interval *Before = Known.find(Target);
    if (!Before || !namedVariable(Target))
      return Monotonicity::Unknown;
    const APInt One(Interval::IntervalBits, 1);
    Interval Amount = {One, One};
    bool Adds;
    if (const auto *U = dyn_cast<UnaryOperator>(E)) {
      Adds = U->isIncrementOp();
    } else {
      const auto *B = cast<BinaryOperator>(E);
      BinaryOperatorKind K = plainOpcode(*B);
      const Expr *By = B->getRHS();
      if (K == BO_Assign) { // Treat `n = n / 10` like `n /= 10`.
        const auto *R = dyn_cast<BinaryOperator>(By->IgnoreParenImpCasts());
        if (!R || namedVariable(R->getLHS()->IgnoreParenImpCasts()) !=
                      namedVariable(Target))
          return Monotonicity::Unknown;
        K = R->getOpcode();
        By = R->getRHS();
      }
      if (!intervalOf(By, Context, Amount, &Known))
        return Monotonicity::Unknown;
      if (K == BO_Div)
        return Amount.Low.sgt(1) && (Before->Low.isNonNegative() ||
                                     By->getType()->isSignedIntegerType())
                   ? Monotonicity::Shrinks
                   : Monotonicity::Unknown;
      if (K == BO_Shr)
        return Before->Low.isNonNegative() && Amount.Low.isStrictlyPositive() &&
                       Amount.High.slt(
                           std::max(Context.getIntWidth(Target->getType()),
                                    Context.getIntWidth(Context.IntTy)))
                   ? Monotonicity::Shrinks
                   : Monotonicity::Unknown;
      if ((K != BO_Add && K != BO_Sub) || !Amount.Low.isStrictlyPositive())
        return Monotonicity::Unknown;
      Adds = K == BO_Add;
    }
    const QualType T = Target->getType();
    const Monotonicity Dir = Adds ? Monotonicity::Up : Monotonicity::Down;
    // For pointers, isBoundedPointer() excludes wrapping around.
    if (T->isPointerType())
      return Dir;
    const bool Fits = Amount.High.isIntN(64) &&
                      MachineInt(T, Context)
                          .apply(Adds ? BO_Add : BO_Sub,
                                 {asWide(Before->Low), asWide(Before->High)},
                                 {asWide(Amount.Low), asWide(Amount.High)})
                          .isExact();
    return Fits ? Dir : Monotonicity::Unknown;
  }

  /// Returns true if the condition \p E implies that \p V is not zero.
  bool requiresNonZero(const Expr *E, const VarDecl *V) const {
    E = E->IgnoreParenImpCasts();
    if (namedVariable(E) == V)
      return true;
    const auto *B = dyn_cast<BinaryOperator>(E);
    if (!B)
      return false;
    if (B->getOpcode() == BO_LAnd)
      return requiresNonZero(B->getLHS(), V) || requiresNonZero(B->getRHS(), V);
    Interval Limit;
    return namedVariable(B->getLHS()->IgnoreParenImpCasts()) == V &&
           intervalOf(B->getRHS(), Context, Limit, &Known) &&
           ((B->getOpcode() == BO_GT && Limit.Low.isNonNegative()) ||
            (B->getOpcode() == BO_GE && Limit.Low.isStrictlyPositive()) ||
            (B->getOpcode() == BO_NE && Limit.isPoint() && Limit.Low.isZero()));
  }

  /// Returns true if there is a condition \p E, and it holds only after a call
  /// in it has consumed input.
  bool takesInput(const Expr *E, const LoopScanner &Loop) const {
    if (!E)
      return false;
    E = E->IgnoreParenImpCasts();
    const auto *B = dyn_cast<BinaryOperator>(E);
    // The loop continues only if both operands hold, so it suffices that one of
    // them consumes input.
    if (B && B->getOpcode() == BO_LAnd)
      return takesInput(B->getLHS(), Loop) || takesInput(B->getRHS(), Loop);
    if (!B || !B->isComparisonOp())
      return exitsWithoutInput(E, Loop,
                               [](int64_t Result) { return Result != 0; });
    Interval Limit;
    const bool IsPointer = B->getLHS()->getType()->isPointerType();
    if (IsPointer ? !B->getRHS()->isNullPointerConstant(
                        Context, Expr::NPC_ValueDependentIsNull)
                  : !intervalOf(B->getRHS(), Context, Limit, &Known) ||
                        !Limit.isPoint())
      return false;
    if (!IsPointer && !Limit.Low.isSignedIntN(62))
      return false;
    const int64_t K = IsPointer ? 0 : Limit.Low.getSExtValue();
    // In an unsigned comparison, -1 is the largest value.
    const bool IsUnsigned = B->getLHS()->getType()->isUnsignedIntegerType();
    return exitsWithoutInput(B->getLHS(), Loop, [&](int64_t Result) {
      if (Result < 0 && IsUnsigned)
        return true;
      const BinaryOperatorKind Op = B->getOpcode();
      if (Result == K)
        return Op == BO_EQ || Op == BO_LE || Op == BO_GE;
      return Op == BO_NE || (Result < K ? Op == BO_LT || Op == BO_LE
                                        : Op == BO_GT || Op == BO_GE);
    });
  }

  static bool mayBeStream(const Expr *E) {
    const QualType T = E->getType();
    return T->isSpecificBuiltinType(BuiltinType::Int) ||
           (T->isPointerType() && T->getPointeeType()->isRecordType());
  }
  /// Returns true if \p E is a constant, or a variable that the loop does not
  /// change.
  bool isLoopInvariant(const Expr *E, const LoopScanner &Loop) const {
    E = E->IgnoreParenImpCasts();
    const VarDecl *V = namedVariable(E);
    return isa<IntegerLiteral, UnaryExprOrTypeTraitExpr>(E) ||
           (V && Known.find(E) && !Known.MutableGlobals.count(V) &&
            llvm::none_of(Loop.Writes,
                          [&](const auto &Write) { return Write.first == V; }));
  }

  /// Returns true if \p E is the result of an input call, and the loop exits
  /// whenever that call consumes no input. \p Continue returns whether the loop
  /// continues for a given result of the call.
  bool exitsWithoutInput(const Expr *E, const LoopScanner &Loop,
                         llvm::function_ref<bool(int64_t)> Continue) const {
    E = E->IgnoreParenImpCasts();
    int64_t EndOfInput = -1;
    if (const auto *B = dyn_cast<BinaryOperator>(E);
        // In `(c = getchar()) != EOF`, the type of c may change the value of
        // EOF.
        B && B->getOpcode() == BO_Assign) {
      const QualType T = B->getLHS()->getType().getAtomicUnqualifiedType();
      if (B->getLHS()->refersToBitField())
        return false;
      if (T->isIntegerType() && !T->isSignedIntegerType())
        EndOfInput = T->isUnsignedIntegerType() && Context.getIntWidth(T) < 63
                         ? (int64_t(1) << Context.getIntWidth(T)) - 1
                         : std::numeric_limits<int64_t>::max();
      E = B->getRHS()->IgnoreParenImpCasts();
    }
    const auto *Call = dyn_cast<CallExpr>(E);
    const FunctionDecl *F = Call ? Call->getDirectCallee() : nullptr;
    if (!F || !F->getIdentifier() || hasOwnBody(*F))
      return false;
    const StringRef Name = F->getName();
    for (const Expr *Argument : Call->arguments())
      if (mayBeStream(Argument) && !isLoopInvariant(Argument, Loop))
        return false;
    // A descriptor that is closed and opened again gets the same number.
    const bool Closes =
        llvm::any_of(functionsOf(Trait::ClosesDescriptor), [&](StringRef Each) {
          return isReferencedIn(Context, Each);
        });
    const bool TakesNumber =
        Call->getNumArgs() && Call->getArg(0)->getType()->isIntegerType();
    if ((TakesNumber || Closes) && !has(Name, Trait::ParsesOption) &&
        llvm::any_of(Loop.Calls, mayOpenFile))
      return false;
    if (has(Name, Trait::ConsumesInputUnlessEOF))
      return !Continue(EndOfInput);
    if (!has(Name, Trait::ConsumesInputIfPositive) || Continue(0) ||
        (F->getReturnType()->isSignedIntegerType() && Continue(EndOfInput)))
      return false;
    // fgets() reads nothing if the buffer only holds the terminator.
    Interval Size;
    return !F->getReturnType()->isPointerType() ||
           (Call->getNumArgs() > 1 &&
            intervalOf(Call->getArg(1), Context, Size, &Known) &&
            Size.Low.sgt(1));
  }

  ASTContext &Context;
  const KnownValues &Known;
};

} // namespace

llvm::SmallVector<const Expr *, 4> conjunctsOf(const Expr *E) {
  if (!E)
    return {};
  const auto *B = dyn_cast<BinaryOperator>(E->IgnoreParens());
  if (!B || B->getOpcode() != BO_LAnd)
    return {E->IgnoreParens()};
  auto All = conjunctsOf(B->getLHS());
  All.append(conjunctsOf(B->getRHS()));
  return All;
}

const VarDecl *counterOf(const Stmt &Loop, ASTContext &Context) {
  const std::optional<LoopParts> Parts = partsOf(Loop);
  return Parts ? TerminationChecker(Context, KnownValues()).counterOf(*Parts)
               : nullptr;
}

TerminatingLoops findTerminatingLoops(ASTContext &Unit,
                                      const KnownValues &Known) {
  const TerminationChecker Checker(Unit, Known);
  TerminatingLoops Found;
  forEachVisited(Unit.getTranslationUnitDecl(), [&](const Stmt *S) {
    if (const std::optional<LoopParts> Loop = partsOf(*S))
      if (TerminationArgument Argument = Checker.findArgument(*Loop);
          !Argument.RankingFunction.empty())
        Found[S] = std::move(Argument);
  });
  return Found;
}

std::vector<reported::Loop>
exportLoopInvariants(const ASTContext &Unit, const KnownValues &Known,
                     const TerminatingLoops &Terminating) {
  LoopHeads Heads(Unit);
  for (const auto &[Loop, Argument] : Terminating)
    if (Argument.Variable)
      Heads.setTransitionInvariant(Loop, Argument.TransitionInvariant,
                                   Argument.Variable,
                                   /*IsMonotone=*/true);
  for (const auto &[Loop, V, Low, High] : Known.LoopHeadBounds) {
    if (!Heads.names(Loop, *V))
      continue;
    Heads.addInvariant(Loop, boundsOf(*V, Low, High));
    if (Heads.transitionDependsOn(Loop, *V))
      Heads.addInvariant(Loop, boundsOf(*V, Low, High), /*IsSupport=*/true);
  }
  return Heads.toReport();
}

llvm::DenseSet<const Stmt *> loopsTakingInput(const Stmt &Body,
                                              ASTContext &Context,
                                              const KnownValues &Known) {
  const TerminationChecker Checker(Context, Known);
  llvm::DenseSet<const Stmt *> Found;
  forEachVisited(&Body, [&](const Stmt *S) {
    if (const std::optional<LoopParts> Loop = partsOf(*S);
        Loop && Checker.consumesInput(*Loop))
      Found.insert(S);
  });
  return Found;
}

} // namespace transver
