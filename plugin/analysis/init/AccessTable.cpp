//===- AccessTable.cpp - Reads and writes of each operation ---------------===//
// SPDX-License-Identifier: Apache-2.0

#include "analysis/init/AccessTable.h"
#include "analysis/value/IntervalTransfer.h"
#include "analysis/value/Memory.h"
#include "support/Compat.h"
#include "support/Formats.h"
#include "support/Inputs.h"
#include "support/Library.h"
#include "support/ModelCode.h"
#include "support/ast/Attributes.h"
#include "support/ast/Children.h"
#include "support/ast/LValue.h"
#include "clang/AST/Attr.h"
#include "clang/Basic/Builtins.h"

using namespace clang;

namespace transver {

using FlowPlace = Leaves::Place;

llvm::BitVector bitsOf(const FlowPlace &Access, unsigned Size) {
  llvm::BitVector Bits(Size);
  Bits.set(Access.Begin, Access.End);
  return Bits;
}

void AccessTable::report(const VarDecl &V) {
  if (Result.Uninitialized.empty())
    Result.Uninitialized =
        "'" + V.getNameAsString() + "'" +
        (AddressTaken.count(V.getCanonicalDecl()) && !V.getType()->isArrayType()
             ? ", whose address is taken,"
             : "");
}

void AccessTable::reportPointee(const VarDecl &V) {
  if (const auto *P = dyn_cast<ParmVarDecl>(&V))
    Result.Parameters[P->getFunctionScopeIndex()].IsRead = true;
  else
    Unproved.insert(V.getCanonicalDecl());
}

/// If \p V is assigned only once, with the result of a call that allocates one
/// uninitialized object, returns that call. Otherwise returns null.
static const CallExpr *allocationOf(const VarDecl &V, const VariableUses &Uses,
                                    const ASTContext &Context) {
  const auto It = Uses.Once.find(&V);
  const auto *Call = It == Uses.Once.end() || !It->second
                         ? nullptr
                         : dyn_cast<CallExpr>(It->second->IgnoreParenCasts());
  const FunctionDecl *Callee = Call ? Call->getDirectCallee() : nullptr;
  const QualType To = V.getType()->getPointeeType();
  int64_t Size = 0;
  return Callee && !Callee->hasBody() &&
                 has(*Callee, Trait::ReturnsUninitialized) &&
                 Call->getNumArgs() == 1 && !To.isNull() && !To->isVoidType() &&
                 !To->isIncompleteType() && To->isConstantSizeType() &&
                 isConstant(*Call->getArg(0), Context, Size) &&
                 Size == Context.getTypeSizeInChars(To).getQuantity()
             ? Call
             : nullptr;
}

AccessTable::AccessTable(const FunctionDecl &F, InitSummaries &All,
                         InitSummary &Result)
    : Uses(usesIn(F)), F(F), All(All), Context(All.Context), Result(Result) {
  addressesTakenIn(F.getBody(), AddressTaken, Exposure::References);
  for (const VarDecl *V : Uses.Others)
    Parts.add(*V, /*IsPointee=*/false);
  // Also track the variables whose declaration a switch bypasses. ScalarInit
  // checks their reads, but this analysis must forget any call result that they
  // held before the switch.
  for (const auto &Switch : Uses.Skipped)
    for (const VarDecl *V : Switch.second)
      Parts.add(*V, /*IsPointee=*/false);
  for (const VarDecl *V : Uses.Plain)
    if (const CallExpr *Call = allocationOf(*V, Uses, Context);
        Call && !Parts.all(V) && !Uses.JumpedInto.count(V)) {
      Parts.add(*V, /*IsPointee=*/true);
      Blocks[V->getCanonicalDecl()] = Call;
    }
  for (const ParmVarDecl *P : F.parameters()) {
    InitSummary::Parameter Param;
    const QualType To = P->getType()->getPointeeType();
    if (!To.isNull() && !To->isFunctionType() && !To->isVoidType() &&
        !To->isIncompleteType() && Uses.OnlyRead.count(P->getCanonicalDecl())) {
      Parts.add(*P, /*IsPointee=*/true);
      const FlowPlace Whole = *Parts.all(P);
      Param = {true, To, Whole.Begin, Whole.End};
    }
    Result.Parameters.push_back(Param);
  }
}

void AccessTable::collect(const CFA &C) {
  for (const Edge &E : C.Edges)
    HasEdge.insert(E.Op.K == Operation::Kind::Declare
                       ? static_cast<const void *>(E.Op.Var)
                       : E.Op.Node);
  visit(F.getBody(), nullptr);
  // The traversal misses the reads in the size expressions of variably modified
  // types.
  for (const Edge &E : C.Edges)
    if (E.Op.K == Operation::Kind::Load && !Seen.count(E.Op.Node)) {
      const Expr *Read = cast<CastExpr>(E.Op.Node)->getSubExpr();
      if (const std::optional<Place> Access = Parts.placeOf(Read))
        addRead(*Access, E.Op.Node, Read);
    }
}

void AccessTable::addRead(FlowPlace Access, const void *Node,
                          const Expr *Read) {
  if (Access.Escapes) {
    Access = *Parts.all(Access.V);
    if (const auto *P = dyn_cast<ParmVarDecl>(Access.V))
      Result.Parameters[P->getFunctionScopeIndex()].Escapes = true;
  }
  if (Node)
    Reads[Node].push_back({Access, Read});
  // The read belongs to no CFA edge, so assume that it precedes initialization.
  else if (Parts.isPointee(Access.V))
    reportPointee(*Access.V);
  else
    report(*Access.V);
}

/// Visits the subexpressions, such as array indices, that are evaluated to
/// compute the address in \p E. The addressed object does not count as read.
void AccessTable::visitPath(const Expr *E, const void *Node) {
  for (;;) {
    E = E->IgnoreParens();
    if (const auto *S = dyn_cast<ArraySubscriptExpr>(E)) {
      visit(S->getIdx(), Node);
      E = S->getBase();
    } else if (const auto *M = dyn_cast<MemberExpr>(E)) {
      E = M->getBase();
    } else if (const auto *U = dyn_cast<UnaryOperator>(E)) {
      E = U->getSubExpr();
    } else if (const auto *Cast = dyn_cast<CastExpr>(E)) {
      E = Cast->getSubExpr();
    } else {
      return;
    }
  }
}

/// Visits \p E, whose value is only compared or tested, so that an address in
/// it does not escape.
void AccessTable::visitTested(const Expr *E, const void *Node) {
  if (E && E->getType()->isPointerType() && Parts.pointeeOf(E))
    return visitPath(E, Node);
  if (E)
    Discarded.insert(E->IgnoreParenCasts());
  visit(E, Node);
}

void AccessTable::visit(const Stmt *S, const void *Node) {
  if (!S)
    return;
  // A statement does not belong to the enclosing operation: the edges of a
  // switch precede its body.
  if (!isa<Expr>(S))
    Node = nullptr;
  if (HasEdge.count(S) && (isa<Expr, ReturnStmt, AsmStmt>(S)))
    Node = S;
  if (const auto *Trait = dyn_cast<UnaryExprOrTypeTraitExpr>(S))
    if (Trait->isArgumentType() ||
        !Trait->getArgumentExpr()->getType()->isVariablyModifiedType())
      return;
  if (const auto *Declaration = dyn_cast<DeclStmt>(S)) {
    // children() would also yield the size expressions of types.
    for (const Decl *D : Declaration->decls())
      if (const auto *V = dyn_cast<VarDecl>(D); V && V->hasLocalStorage())
        visit(V->getInit(), HasEdge.count(V) ? V : nullptr);
    return;
  }
  if (const auto *Call = dyn_cast<CallExpr>(S))
    return visitCall(Call, Node);
  if (const auto *Block = dyn_cast<StmtExpr>(S))
    if (const CompoundStmt *Body = Block->getSubStmt(); !Body->body_empty())
      for (const Stmt *Last = Body->body_back(); Last;) {
        Kept.insert(Last);
        const auto *Label = dyn_cast<LabelStmt>(Last);
        const auto *Attributed = dyn_cast<AttributedStmt>(Last);
        Last = Label        ? Label->getSubStmt()
               : Attributed ? Attributed->getSubStmt()
                            : nullptr;
      }
  if (const auto *Return = dyn_cast<ReturnStmt>(S)) {
    const Expr *Value = Return->getRetValue();
    const std::optional<FlowPlace> Target =
        Value ? Parts.pointeeOf(Value) : std::nullopt;
    if (!Target)
      return visit(Value, Node);
    addEscape(*Target, Node);
    return visitPath(Value, Node);
  }
  if (const auto *B = dyn_cast<BinaryOperator>(S)) {
    if (B->isAssignmentOp()) {
      const std::optional<FlowPlace> To = Parts.placeOf(B->getLHS());
      if (!To) {
        visit(B->getLHS(), Node);
      } else {
        visitPath(B->getLHS(), Node);
        if (B->isCompoundAssignmentOp())
          addRead(*To, Node, B->getLHS());
        Writes[B].push_back(*To);
      }
      const VarDecl *V = namedVariable(B->getLHS());
      if (V && Blocks.count(V) && !Discarded.count(B))
        reportPointee(*V);
      return visit(B->getRHS(), Node);
    }
    if (B->isEqualityOp() || B->isLogicalOp()) {
      visitTested(B->getLHS(), Node);
      return visitTested(B->getRHS(), Node);
    }
  }
  if (const auto *U = dyn_cast<UnaryOperator>(S)) {
    if (U->getOpcode() == UO_LNot)
      return visitTested(U->getSubExpr(), Node);
    if (U->isIncrementDecrementOp())
      if (const std::optional<FlowPlace> Target =
              Parts.placeOf(U->getSubExpr())) {
        addRead(*Target, Node, U->getSubExpr());
        Writes[U].push_back(*Target);
        return visitPath(U->getSubExpr(), Node);
      }
  }
  if (const auto *E = dyn_cast<Expr>(S)) {
    if (const auto *Cast = dyn_cast<CastExpr>(S)) {
      // A discarded value, as in `(void)&x` or `x;`, is neither read nor
      // leaked.
      if (Cast->getCastKind() == CK_ToVoid)
        if (Parts.pointeeOf(Cast->getSubExpr()) ||
            Parts.placeOf(Cast->getSubExpr()))
          return visitPath(Cast->getSubExpr(), Node);
      if (Cast->getCastKind() == CK_LValueToRValue)
        if (const std::optional<FlowPlace> Target =
                Parts.placeOf(Cast->getSubExpr())) {
          if (!All.Known ||
              !All.Known->Initialized.count(Cast->getSubExpr()->IgnoreParens()))
            addRead(*Target, Node, Cast->getSubExpr());
          Seen.insert(Cast);
          return visitPath(Cast->getSubExpr(), Node);
        }
    }
    // Any other use of a variable or its address lets it escape.
    std::optional<FlowPlace> Target = Parts.pointeeOf(E);
    if (!Target)
      Target = Parts.placeOf(E);
    if (Target) {
      addEscape(*Target, Node);
      return visitPath(E, Node);
    }
  }
  if (const auto *Block = dyn_cast<BlockExpr>(S))
    for (const BlockDecl::Capture &Captured : Block->getBlockDecl()->captures())
      if (const std::optional<FlowPlace> Target =
              Parts.all(Captured.getVariable()))
        addRead(*Target, nullptr);
  const Expr *Condition = controllingExpression(S);
  for (const Stmt *Child : S->children()) {
    const auto *Value = dyn_cast_or_null<Expr>(Child);
    if (Value && Value == Condition) {
      visitTested(Condition, Node);
      continue;
    }
    if (Value && !isa<Expr>(S) && !Kept.count(Value))
      Discarded.insert(Value->IgnoreParenCasts());
    visit(Child, Node);
  }
}

/// Returns true if \p Call, like memset(), writes all of \p To, which its first
/// argument points to.
static bool fills(const CallExpr *Call, const FlowPlace &To,
                  const ASTContext &Context) {
  const FunctionDecl *Callee = Call->getDirectCallee();
  const unsigned Size = std::min(Call->getNumArgs(), 3u) - 1;
  int64_t Bytes = 0;
  return To.IsWhole && has(*Callee, Trait::WritesBytes) && Size > 0 &&
         !To.T->isIncompleteType() && To.T->isConstantSizeType() &&
         isConstant(*Call->getArg(Size), Context, Bytes) &&
         Bytes >= Context.getTypeSizeInChars(To.T).getQuantity();
}

/// Returns true if the library call \p Call cannot read uninitialized bytes of
/// the array \p To, which is passed as argument \p I. That is the case if the
/// call only writes a string into the array, or only reads a string that is
/// known to be initialized.
bool AccessTable::isStringAccess(const CallExpr *Call, unsigned I,
                                 const FlowPlace &To) const {
  const FunctionDecl &F = *Call->getDirectCallee();
  // If the call returns a pointer that is used, the array may escape through
  // it.
  if (!All.Known || !To.T->isArrayType() ||
      (Call->getType()->isPointerType() && !Discarded.count(Call) &&
       !has(F, Trait::DuplicatesString)))
    return false;
  if (has(F, Trait::StoresEndPointer) && Call->getNumArgs() > 1 &&
      !Call->getArg(1)->IgnoreParenCasts()->isNullPointerConstant(
          F.getASTContext(), Expr::NPC_NeverValueDependent))
    return false;
  if (!I && ((has(F, Trait::WritesString) && !has(F, Trait::AppendsString)) ||
             has(F, Trait::ReadsLine)))
    return true;
  const bool IsVariadic = I >= F.getNumParams();
  const QualType T =
      IsVariadic ? QualType() : F.getParamDecl(I)->getType()->getPointeeType();
  const External Access = externalOf(F);
  // The callee reads up to the terminator, not a fixed number of bytes.
  const bool ReadsStrings =
      Access == External::Pure || Access == External::Output ||
      Access == External::CopiesString || Access == External::Allocates ||
      has(F, Trait::IsDeterministic) || has(F, Trait::TakesFileName);
  const bool OnlyReads =
      IsVariadic ? Access == External::Output || has(F, Trait::WritesString)
                 : (ReadsStrings && !T.isNull() && T->isCharType() &&
                    T.isConstQualified()) ||
                       (!I && has(F, Trait::AppendsString));
  return OnlyReads &&
         All.Known->Initialized.count(
             asPointer(Call->getArg(I), Context)->IgnoreParenImpCasts());
}

/// Returns the number of arguments of the scanf-like function \p F up to and
/// including the format.
static unsigned countToFormat(const FunctionDecl &F) {
  StringRef Name = F.getName();
  return !Name.consume_front(ByFormat)       ? F.getNumParams()
         : compat::startsWith(Name, "scanf") ? 1
                                             : 2;
}

void AccessTable::scan(const CallExpr *Call,
                       const std::vector<std::optional<FlowPlace>> &Passed) {
  const unsigned First = countToFormat(*Call->getDirectCallee());
  const auto *Format =
      First
          ? dyn_cast<StringLiteral>(Call->getArg(First - 1)->IgnoreParenCasts())
          : nullptr;
  std::optional<std::vector<uint64_t>> Sizes;
  if (Format && Format->getCharByteWidth() == 1)
    Sizes = getScanfArgumentSizes(Format->getString(), Context);
  Outcomes &Out = Results[Call];
  llvm::BitVector Written(Parts.size());
  Out.push_back({-1, 0, Written});
  const unsigned Count = Call->getNumArgs() - First;
  if (!Sizes || Sizes->size() > Count) {
    Out[0] = {INT64_MIN, INT64_MAX, Written};
    return;
  }
  for (unsigned I = 0; I < Sizes->size(); ++I) {
    const std::optional<FlowPlace> &To = Passed[First + I];
    if (To && To->IsWhole && To->T->isScalarType() &&
        uint64_t(Context.getTypeSizeInChars(To->T).getQuantity()) ==
            (*Sizes)[I])
      Written.set(To->Begin, To->End);
    Out.push_back({int64_t(I) + 1, int64_t(I) + 1, Written});
  }
}

/// Applies the summary of the callee \p Body to \p Call. \p Passed holds the
/// place that each argument points to.
void AccessTable::applySummary(
    const CallExpr *Call, const FunctionDecl &Body,
    const std::vector<std::optional<FlowPlace>> &Passed) {
  const InitSummary *Summary = All.get(Body);
  Outcomes &Out = Results[Call];
  // The parameters whose pointee has the same type as the object that the
  // caller passes, paired with that object. Only for these do the callee's
  // writes carry over to the caller.
  std::vector<std::pair<const InitSummary::Parameter *, FlowPlace>> Same;
  for (unsigned I = 0; I < Passed.size(); ++I) {
    if (!Passed[I])
      continue;
    const FlowPlace &Access = *Passed[I];
    if (!Summary || I >= Summary->Parameters.size() ||
        !Summary->Parameters[I].IsTracked) {
      addEscape(Access, Call);
      continue;
    }
    const InitSummary::Parameter &P = Summary->Parameters[I];
    const bool IsSame = Access.IsWhole &&
                        Access.End - Access.Begin == P.End - P.Begin &&
                        Access.T.getCanonicalType().getUnqualifiedType() ==
                            P.T.getCanonicalType().getUnqualifiedType();
    const FlowPlace Whole = *Parts.all(Access.V);
    const bool IsAll =
        IsSame && Access.Begin == Whole.Begin && Access.End == Whole.End;
    const auto *Own = dyn_cast<ParmVarDecl>(Access.V);
    if (P.Escapes && IsAll && Own)
      Result.Parameters[Own->getFunctionScopeIndex()].Escapes = true;
    else if ((P.Escapes && !IsAll) || (P.IsRead && !IsSame))
      addEscape(Access, Call);
    if (P.IsRead)
      addRead(Access, Call);
    if (IsSame)
      Same.push_back({&P, Access});
  }
  if (!Summary || Summary->Exits.size() > 64) {
    Out.push_back({INT64_MIN, INT64_MAX, llvm::BitVector(Parts.size())});
    return;
  }
  for (const Outcome &Exit : Summary->Exits) {
    Outcome AtCall{Exit.Low, Exit.High, llvm::BitVector(Parts.size())};
    for (const auto &[P, Access] : Same)
      for (unsigned I = P->Begin; I < P->End; ++I)
        if (Exit.Written[I])
          AtCall.Written.set(Access.Begin + I - P->Begin);
    int64_t Value = 0;
    if (Exit.Parameter >= 0) {
      AtCall.Low = INT64_MIN, AtCall.High = INT64_MAX;
      // An old-style definition converts its argument itself.
      if (unsigned(Exit.Parameter) < Call->getNumArgs() &&
          Call->getDirectCallee()->getDefinition()->hasWrittenPrototype() &&
          isConstant(*Call->getArg(Exit.Parameter), Context, Value))
        AtCall.Low = AtCall.High = Value;
    }
    Out.push_back(std::move(AtCall));
  }
}

/// If the library function \p F accesses only leaves of \p Object through its argument \p I, and does not retain it, returns those that it reads.
static std::optional<FlowPlace> leavesReadBy(const FunctionDecl &F, unsigned I,
                                             FlowPlace Object) {
  const RecordDecl *Record = Object.T->getAsRecordDecl();
  if (!F.getIdentifier() || I >= F.getNumParams() || !Object.IsWhole ||
      !Record || !F.getParamDecl(I)->getType()->isPointerType() ||
      Record !=
          F.getParamDecl(I)->getType()->getPointeeType()->getAsRecordDecl())
    return std::nullopt;
  if (F.getName() == "sigaddset" || F.getName() == "sigdelset")
    return Object;
  if (F.getName() != "sigaction" || I != 1)
    return std::nullopt;
  StringRef Last;
  for (const FieldDecl *Field : Record->fields())
    Last = Field->getName();
  // The C library supplies its own restorer.
  if (Last == "sa_restorer" && Object.End - Object.Begin > 1)
    --Object.End;
  return Object;
}

void AccessTable::visitCall(const CallExpr *Call, const void *Node) {
  const FunctionDecl *Callee = Call->getDirectCallee(), *Body = nullptr;
  visit(Call->getCallee(), Node);
  const bool IsLibrary = Callee &&
                         (!Callee->hasBody(Body) || isModelCode(*Body)) &&
                         !isAlias(*Callee);
  const bool IsKnown = Node == Call && Call->getNumArgs();
  std::vector<std::optional<FlowPlace>> Passed;
  std::vector<bool> AreStrings;
  for (const Expr *Argument : Call->arguments()) {
    std::optional<FlowPlace> Target = Parts.pointeeOf(Argument);
    if (Target)
      visitPath(Argument, Node);
    AreStrings.push_back(Target && IsKnown && IsLibrary &&
                         isStringAccess(Call, Passed.size(), *Target));
    Passed.push_back(AreStrings.back() ? std::nullopt : Target);
  }
  const auto VisitOthers = [&](unsigned From) {
    for (unsigned I = From; I < Passed.size(); ++I)
      if (!Passed[I] && !AreStrings[I])
        visit(Call->getArg(I), Node);
  };
  const auto AddReadsFrom = [&](unsigned From) {
    for (unsigned I = From; I < Passed.size(); ++I)
      if (Passed[I])
        addEscape(*Passed[I], Node);
  };
  const unsigned Builtin = Call->getBuiltinCallee();
  if (IsKnown && (Builtin == Builtin::BI__builtin_va_start ||
                  Builtin == Builtin::BI__builtin_va_copy)) {
    // va_list is an array type on some targets only.
    const std::optional<FlowPlace> To =
        Passed[0] ? Passed[0] : Parts.placeOf(Call->getArg(0));
    if (To && To->IsWhole)
      Results[Call].push_back(
          {INT64_MIN, INT64_MAX, bitsOf(*To, Parts.size())});
    VisitOthers(1);
    return AddReadsFrom(1);
  }
  if (IsKnown && IsLibrary && Passed[0] && fills(Call, *Passed[0], Context)) {
    // The result gives access to the rest of the object.
    if (Call->getType()->isPointerType() && !Discarded.count(Call))
      addEscape(*Passed[0], Node);
    Results[Call].push_back({1, INT64_MAX, bitsOf(*Passed[0], Parts.size())});
    VisitOthers(1);
    return AddReadsFrom(1);
  }
  if (IsKnown && IsLibrary && has(*Callee, Trait::WritesLast)) {
    const std::optional<FlowPlace> To = Passed.back();
    const QualType Stored =
        Call->getArg(Call->getNumArgs() - 1)->getType()->getPointeeType();
    if (To && To->IsWhole && !Stored.isNull() &&
        Context.hasSameUnqualifiedType(To->T, Stored))
      Results[Call].push_back(
          {INT64_MIN, INT64_MAX, bitsOf(*To, Parts.size())});
    return VisitOthers(0);
  }
  if (IsKnown && IsLibrary && has(*Callee, Trait::StoresEndPointer) &&
      Call->getNumArgs() > 1 && Passed[1]) {
    // strtol() does not set the end pointer if the base is invalid.
    int64_t Base = 10;
    if (Passed[1]->IsWhole && Passed[1]->T->isPointerType() &&
        (Call->getNumArgs() < 3 ||
         (isConstant(*Call->getArg(2), Context, Base) &&
          (Base == 0 || (Base >= 2 && Base <= 36)))))
      Results[Call].push_back(
          {INT64_MIN, INT64_MAX, bitsOf(*Passed[1], Parts.size())});
    VisitOthers(0);
    if (Passed[0])
      addEscape(*Passed[0], Node);
    return;
  }
  VisitOthers(0);
  if (IsKnown && IsLibrary && has(*Callee, Trait::Scans) &&
      Callee->getNumParams()) {
    for (unsigned I = 0; I < countToFormat(*Callee) && I < Passed.size(); ++I)
      if (Passed[I])
        addEscape(*Passed[I], Node);
    return scan(Call, Passed);
  }
  if (IsLibrary && Callee->getIdentifier() &&
      has(Callee->getName(), External::Frees))
    return;
  for (unsigned I = 0; IsKnown && IsLibrary && I < Passed.size(); ++I)
    if (const auto Read =
            Passed[I] ? leavesReadBy(*Callee, I, *Passed[I]) : std::nullopt) {
      addRead(*Read, Node);
      Passed[I].reset();
    }
  // A library model may read less than the real function does.
  if (Body && isModelCode(*Body) && !isModelCode(F) &&
      !has(*Callee, Trait::OnlyWrites))
    for (const std::optional<FlowPlace> &Target : Passed)
      if (Target)
        addEscape(*Target, Node);
  if (IsKnown && Body && !isGeneratedStub(*Body) && !isOpaque(*Body) &&
      !Body->hasAttr<WeakAttr>() && !isAlias(*Callee))
    return applySummary(Call, *Body, Passed);
  for (std::optional<FlowPlace> &Target : Passed)
    if (Target)
      addEscape(*Target, Node);
}

} // namespace transver
