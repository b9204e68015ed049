//===- Terms.cpp - Candidate terms at a cut point -------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "passes/induction/Terms.h"
#include "passes/induction/TermSpeller.h"
#include "support/ModelCode.h"
#include "support/Types.h"
#include "support/ast/Children.h"
#include "support/ast/LValue.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/SaveAndRestore.h"

using namespace clang;

namespace transver {

using Role = Term::Role;

/// Limits on the candidate terms of one cut point. Each term costs time,
/// because its value is queried from the verifier.
constexpr unsigned MaxVariables = 16, MaxTerms = 56, MaxConstants = 40,
                   LongestTerm = 160;

/// Returns the first array subscript in \p S, or null.
static const ArraySubscriptExpr *elementIn(const Stmt *S) {
  const auto *Found = dyn_cast_or_null<ArraySubscriptExpr>(S);
  if (S && !Found)
    forEachChild(
        S, [&](const Stmt *Child) { return !(Found = elementIn(Child)); });
  return Found;
}

void Terms::read(const Stmt *S, const VarDecl *For, bool IsUsers) {
  if (!S)
    return;
  if (const VarDecl *V = variableIn(S))
    Sources[For].push_back(V);
  if (const auto *B = dyn_cast<BinaryOperator>(S); IsUsers)
    ComparesElements |=
        Emitter.ForSafety
            ? B && B->isComparisonOp() && elementIn(B)
            : !isa<IfStmt>(S) && elementIn(controllingExpression(S));
  if (Expr::EvalResult Value;
      IsUsers && Constants.size() < MaxConstants &&
      isa<IntegerLiteral, CharacterLiteral>(S) &&
      cast<Expr>(S)->EvaluateAsInt(Value, Unit.Context) &&
      Value.Val.getInt().getActiveBits() < 62)
    if (std::string Digits = llvm::toString(Value.Val.getInt(), 10);
        !llvm::is_contained(Constants, Digits))
      Constants.push_back(std::move(Digits));
  for (const Stmt *Child : S->children()) {
    const VarDecl *Fed = isa<CallExpr>(S) ? nullptr : For;
    if (const Expr *Target =
            Child && !isa<Expr>(S) && Child != controllingExpression(S)
                ? targetOf(Child)
                : nullptr) {
      const VarDecl *Cell = LoopModSet::pointerOfCell(Target);
      Fed = Cell && !isa<ParmVarDecl>(Cell) ? Cell : variableOf(Target);
    }
    read(Child, Fed ? Fed->getCanonicalDecl() : nullptr, IsUsers);
  }
}

Terms::Terms(UnitCFAs &Unit, LoopModSet &Known, const SketchEmitter &Emitter,
             const Names &Fresh)
    : Unit(Unit), Known(Known), Emitter(Emitter), Fresh(Fresh) {
  for (unsigned I = 0; I < Unit.Functions.size(); ++I)
    if (const FunctionDecl &F = *Unit.Functions[I].Decl; Known.isReached(I))
      read(F.getBody(), nullptr, !isModelCode(F));
  Relevant.insert(nullptr);
  for (size_t I = 0; I < Relevant.size(); ++I)
    for (const VarDecl *V : Sources.lookup(Relevant[I]))
      Relevant.insert(V);
}

class Terms::Finder {
public:
  Finder(const Terms &All, const Region &R, CutPoint &P)
      : Speller(All.Unit.Context, All.Known, R), All(All), Emitter(All.Emitter),
        Context(All.Unit.Context), R(R), P(P) {}

  TermSpeller Speller;

  /// Adds terms for the modified lvalue \p Name, or for its members if it is a
  /// struct.
  void addChanged(const Code &Name, QualType Type, bool IsPrimary = true);
  /// Adds terms for the comparisons in \p S. \p IsOwn is true if \p S executes
  /// inside the loop or recursive function for which terms are collected.
  void addCompared(const Stmt *S, bool IsOwn);
  /// Adds terms for the integer variables that \p S reads.
  void addRead(const Stmt *S);
  /// Adds a term with the code \p Source, which must be the most recent result
  /// of Speller. Returns the index of the term, or -1 if its type is
  /// unsupported or a limit on the terms is reached.
  int add(Role Is, const Code &Source, QualType Type);
  /// Which property of a pointer a term inspects.
  enum PointerQuery { Nothing, Address, Place };
  /// Like add(), for a term that uses CBMC's primitives.
  int addOfPointer(Role Is, const Code &Value, std::string Spelling,
                   int Bits = 56, PointerQuery Query = Place);

private:
  int add(Term T);
  int addSide(const Expr *E);
  void addPointer(const Code &Pointer);
  void addComparison(int Left, BinaryOperatorKind K, int Right, bool IsOwn);
  void addCondition(const Expr *E, bool IsOwn);
  void addAtom(const Expr *E, bool IsOwn);
  void addInputBoundMeasure(const BinaryOperator &B);
  void addElement(const ArraySubscriptExpr &E);

  const Terms &All;
  const SketchEmitter &Emitter;
  ASTContext &Context;
  const Region &R;
  CutPoint &P;
};

static Code offsetOf(const Code &Pointer) {
  return c::quote("(long)__CPROVER_POINTER_OFFSET($0)", Pointer);
}

int Terms::Finder::add(Term T) {
  const auto Known = llvm::find_if(
      P.Terms, [&](const Term &Each) { return Each.Code == T.Code; });
  if (Known != P.Terms.end()) {
    Known->Changes |= T.Changes;
    return Known - P.Terms.begin();
  }
  const auto IsVariable = [](const Term &Each) {
    return Each.Is == Role::Variable;
  };
  if (P.Terms.size() >= MaxTerms || T.Spelling.size() > LongestTerm ||
      (IsVariable(T) && llvm::count_if(P.Terms, IsVariable) >= MaxVariables))
    return -1;
  P.Terms.push_back(std::move(T));
  return P.Terms.size() - 1;
}

int Terms::Finder::add(Role Is, const Code &Source, QualType Type) {
  Term T;
  T.Is = Is;
  T.Changes = std::exchange(Speller.SawChange, false);
  if (Source.empty() || !Type->isIntegerType() ||
      Context.getIntWidth(Type) > 64)
    return -1;
  T.Bits = Is == Role::Condition ? 1 : Context.getIntWidth(Type);
  T.IsUnsigned = Type->isUnsignedIntegerType();
  T.OfIndex = c::contains(Source, Speller.TheIndex);
  T.Code = All.Fresh.renamed(withIndex(Source, "__transver_index"));
  // Display generated names without their prefix.
  const std::string Spelling = withIndex(Source, "\\k");
  SmallVector<StringRef, 2> Between;
  StringRef(Spelling).split(Between, "__transver_");
  T.Spelling = llvm::join(Between, "");
  if (!T.OfIndex && Between.size() == 1)
    T.Source = asSource(Source);
  if (T.OfIndex && Is != Role::AnyIndex &&
      add(Role::AnyIndex, Speller.TheIndex, Context.LongTy) < 0)
    return -1;
  return add(std::move(T));
}

int Terms::Finder::addOfPointer(Role Is, const Code &Value,
                                std::string Spelling, int Bits,
                                PointerQuery Query) {
  Speller.SawChange = false;
  // For a pointer made from an integer, CBMC's object and offset need not match
  // its bits.
  if (!Emitter.ForSearch || c::contains(Value, Speller.TheIndex) ||
      (Emitter.PointersAreNumbers && Query == Place))
    return -1;
  Term T;
  T.Is = Is;
  T.Code = All.Fresh.renamed(Value.str());
  T.Spelling = std::move(Spelling);
  T.Bits = Bits;
  T.IsUnsigned = Bits == 64;
  T.Changes = true;
  T.OfPointer = Query != Nothing;
  return add(std::move(T));
}

void Terms::Finder::addPointer(const Code &Pointer) {
  const Code Offset = offsetOf(Pointer),
             Age = c::cast("unsigned long", Pointer);
  const std::string Name = Pointer.str();
  if (Emitter.Links) {
    addOfPointer(Role::Measure, Age, "the age of " + Name, 64, Address);
    addOfPointer(Role::Measure,
                 c::quote("__transver_clock + 0xffffffff - $0", Age),
                 "the number of allocations after " + Name, 64, Address);
  }
  // A pointer stays within its finite object, which yields a ranking function.
  if (Emitter.ForTermination)
    addOfPointer(Role::Measure,
                 c::quote("$0 - $1", Emitter.maxAdvancedOffset(), Offset),
                 "the remaining capacity after " + Name);
  addOfPointer(Role::Offset, Offset, "the offset of " + Name);
  if (!Emitter.ForSafety)
    return;
  addOfPointer(Role::Object, c::call("__CPROVER_POINTER_OBJECT", Pointer),
               "the block of " + Name);
  if (Emitter.TestsValidity)
    addOfPointer(
        Role::Condition,
        c::quote("$0 < (long)__CPROVER_OBJECT_SIZE($1)", Offset, Pointer),
        Name + " stays before the end of its block", 1);
}

void Terms::Finder::addChanged(const Code &Name, QualType Type,
                               bool IsPrimary) {
  if (const RecordDecl *Record = Type->getAsRecordDecl()) {
    for (const FieldDecl *F : Record->getDefinition()->fields())
      if (F->getDeclName())
        addChanged(
            c::quote(IsPrimary ? "$0.$1" : "($0).$1", Name, F->getName()),
            F->getType());
    return;
  }
  if (Type->isObjectPointerType())
    return addPointer(Name);
  Speller.SawChange = true;
  add(Role::Variable, marked(Name), Type);
}

int Terms::Finder::addSide(const Expr *E) {
  const QualType Compared = E->getType();
  if (Expr::EvalResult Value;
      Compared->isIntegerType() && E->EvaluateAsInt(Value, Context))
    return Value.Val.getInt().extend(256).isSignedIntN(63)
               ? add(Role::Constant, llvm::toString(Value.Val.getInt(), 10),
                     Compared)
               : -1;
  E = E->IgnoreParenImpCasts();
  // If the operand modifies a variable, as in `i-- > 0`, use that variable as
  // the term.
  if (const Expr *Target = targetOf(E))
    E = Target->IgnoreParens();
  Speller.SawChange = Speller.SawLimit = false;
  const Code Source = Speller.spell(E, /*Marks=*/!Compared->isPointerType());
  // Skip the operands of overflow checks that the instrumentation inserted. The
  // limits of the variable's type already provide the same bounds.
  if (Source.empty() || Speller.SawLimit)
    return -1;
  if (Compared->isPointerType())
    return Source.text() == "0" ? -1
                                : addOfPointer(Role::Offset, offsetOf(Source),
                                               "the offset of " + Source.str());
  if (Compared->isUnsignedIntegerType() && E->getType()->isSignedIntegerType())
    return add(Role::Side,
               c::quote("($0)($1)", typeName(Compared, Context), Source),
               Compared);
  return add(E->isLValue() ? Role::Variable : Role::Side, Source, E->getType());
}

void Terms::Finder::addComparison(int Left, BinaryOperatorKind K, int Right,
                                  bool IsOwn) {
  using Op = Formula::Op;
  if (K == BO_GT || K == BO_GE)
    std::swap(Left, Right);
  const Op Is = K == BO_EQ                 ? Op::Equal
                : K == BO_NE               ? Op::Unequal
                : K == BO_LT || K == BO_GT ? Op::Less
                                           : Op::AtMost;
  if (Left >= 0 && Right >= 0 && Left != Right &&
      llvm::none_of(P.Comparisons, [&](const Comparison &C) {
        return C.Left == Left && C.Right == Right && C.Op == Is;
      }))
    P.Comparisons.push_back({Left, Right, Is, IsOwn});
}

/// Returns true if every value that \p S assigns to \p V is a program input,
/// that is, the result of calling an external function without arguments.
static bool onlyAssignsInputs(const Stmt *S, const VarDecl *V) {
  if (!S)
    return true;
  if (const Expr *Target = targetOf(S);
      Target && variableIn(Target->IgnoreParens()) == V) {
    const auto *B = dyn_cast<BinaryOperator>(S);
    const auto *Call =
        B && B->getOpcode() == BO_Assign
            ? dyn_cast<CallExpr>(B->getRHS()->IgnoreParenImpCasts())
            : nullptr;
    return Call && !Call->getNumArgs() && Call->getDirectCallee() &&
           !hasOwnBody(*Call->getDirectCallee());
  }
  return llvm::all_of(S->children(), [&](const Stmt *Child) {
    return onlyAssignsInputs(Child, V);
  });
}

/// Adds a candidate ranking function for a comparison \p B like `most < input`,
/// where the loop assigns only program inputs to `input`. A signed variable has
/// no upper bound in general, but here `most` is bounded by the range of the
/// input's type. `most + 1 <= input` is handled in the same way.
void Terms::Finder::addInputBoundMeasure(const BinaryOperator &B) {
  for (const bool IsLeft : {true, false}) {
    const VarDecl *Input =
        variableIn((IsLeft ? B.getLHS() : B.getRHS())->IgnoreParenImpCasts());
    const Expr *Other =
        (IsLeft ? B.getRHS() : B.getLHS())->IgnoreParenImpCasts();
    if (const auto *Sum = dyn_cast<BinaryOperator>(Other);
        Sum && Sum->isAdditiveOp() && isa<IntegerLiteral>(Sum->getRHS()))
      Other = Sum->getLHS()->IgnoreParenImpCasts();
    if (!Input || !Input->hasLocalStorage() || !variableIn(Other) ||
        Input->getType() != Context.IntTy ||
        Other->getType() != Context.IntTy ||
        !llvm::is_contained(R.Variables, Input) ||
        !llvm::is_contained(R.Variables, variableIn(Other)) ||
        !onlyAssignsInputs(R.Head, Input))
      continue;
    const bool Rises =
        IsLeft == (B.getOpcode() == BO_GT || B.getOpcode() == BO_GE);
    add(Role::Measure,
        whole(Rises ? "2147483647LL - $0" : "2147483648LL + $0",
              Speller.spell(Other)),
        Context.LongLongTy);
  }
}

void Terms::Finder::addAtom(const Expr *E, bool IsOwn) {
  const auto *B = dyn_cast<BinaryOperator>(E);
  const bool Compares = B && B->isComparisonOp();
  const Expr *First = Compares ? B->getLHS() : E;
  Speller.SawChange = false;
  const Code Source = Speller.spell(E);
  const bool Changes = std::exchange(Speller.SawChange, false);
  if (!IsOwn && !Changes && !(Speller.AsIndex && !Source.empty()))
    return;
  if (!First->getType()->isIntegerType() || (B && B->isLogicalOp())) {
    Speller.SawChange = Changes;
    add(Role::Condition,
        B && (Compares || B->isLogicalOp()) ? Source
                                            : whole("($0) != 0", Source),
        Context.IntTy);
    if (!Compares)
      return;
  }
  if (const int Left = addSide(First); Left >= 0)
    addComparison(Left, Compares ? B->getOpcode() : BO_NE,
                  Compares ? addSide(B->getRHS())
                           : add(Role::Constant, "0", Context.IntTy),
                  IsOwn);
}

void Terms::Finder::addCondition(const Expr *E, bool IsOwn) {
  E = E->IgnoreParenImpCasts();
  if (const Expr *Negated = operandOf(E, UO_LNot))
    return addCondition(Negated, IsOwn);
  const auto *B = dyn_cast<BinaryOperator>(E);
  if (B && B->isCommaOp())
    return addCondition(B->getRHS(), IsOwn);
  if (B && B->isLogicalOp()) {
    addCondition(B->getLHS(), IsOwn);
    addCondition(B->getRHS(), IsOwn);
    // When proving a safety property, also add a disjunction as a whole,
    // because an asserted disjunction may itself be an invariant.
    if (!Emitter.ForSafety || B->getOpcode() != BO_LOr)
      return;
  }
  const ArraySubscriptExpr *Element = Emitter.HasIndex ? elementIn(E) : nullptr;
  const llvm::SaveAndRestore<const VarDecl *> Index(
      Speller.AsIndex,
      Element ? variableIn(Element->getIdx()->IgnoreParenImpCasts()) : nullptr);
  addAtom(E, IsOwn);
  if (B && B->isRelationalOp() && IsOwn && Emitter.ForTermination &&
      Emitter.ForSearch && R.Head && !R.isLabel())
    addInputBoundMeasure(*B);
}

void Terms::Finder::addElement(const ArraySubscriptExpr &E) {
  const Expr *Index = E.getIdx()->IgnoreParenImpCasts(),
             *Base = E.getBase()->IgnoreParenImpCasts();
  Speller.SawChange = false;
  const Code Array = Speller.spell(Base, /*Marks=*/false);
  if (Emitter.HasIndex && !All.Known.isUntracked(&E))
    add(Role::Variable, whole("$0[$1]", {Array, Speller.TheIndex}),
        E.getType());
  Speller.SawChange = false;
  const Code At = Index->isLValue() ? Speller.spellPlace(Index) : Code();
  if (At.empty() || !Speller.SawChange)
    return;
  if (const int Moves = add(Role::Variable, marked(At), Index->getType());
      Moves >= 0)
    P.Terms[Moves].IsIndex = true;
  if (Emitter.ForTermination && Emitter.ForSearch)
    addOfPointer(
        Role::Measure,
        c::quote("$0 - (long long)$1", Emitter.maxAdvancedOffset(), At),
        "the remaining capacity after " + At.str(), 63, Nothing);
  if (Emitter.TestsValidity && !Array.empty() &&
      Base->getType()->isPointerType())
    addOfPointer(Role::Condition,
                 c::quote("$0 < ((long long)__CPROVER_OBJECT_SIZE($1) - $2) / "
                          "(long long)sizeof(*($1))",
                          At, Array, offsetOf(Array)),
                 At.str() + " stays within " + Array.str(), 1);
}

void Terms::Finder::addCompared(const Stmt *S, bool IsOwn) {
  if (!S || isa<UnaryExprOrTypeTraitExpr>(S) || P.Terms.size() >= MaxTerms)
    return;
  const auto *B = dyn_cast<BinaryOperator>(S);
  if (const Expr *Condition = B && (B->isComparisonOp() || B->isLogicalOp())
                                  ? B
                                  : controllingExpression(S))
    addCondition(Condition, IsOwn);
  if (const auto *Element = dyn_cast<ArraySubscriptExpr>(S); Element && IsOwn)
    addElement(*Element);
  // `a[i] = e` suggests the invariant `a[k] == e`.
  if (const auto *Element =
          B && IsOwn && Emitter.HasIndex && B->getOpcode() == BO_Assign
              ? dyn_cast<ArraySubscriptExpr>(B->getLHS()->IgnoreParens())
              : nullptr) {
    const llvm::SaveAndRestore<const VarDecl *> Index(
        Speller.AsIndex, variableIn(Element->getIdx()->IgnoreParenImpCasts()));
    if (const int Left = Speller.AsIndex ? addSide(Element) : -1; Left >= 0)
      addComparison(Left, BO_EQ, addSide(B->getRHS()), IsOwn);
  }
  for (const Stmt *Child : S->children())
    addCompared(Child, IsOwn);
}

void Terms::Finder::addRead(const Stmt *S) {
  forEachOutsideSizeof(S, [&](const Stmt *Each) {
    const auto *Load = dyn_cast<ImplicitCastExpr>(Each);
    if (!Load || Load->getCastKind() != CK_LValueToRValue ||
        !Load->getType()->isIntegerType() || elementIn(Load))
      return;
    const VarDecl *V = variableOf(Load->getSubExpr());
    V = V ? V : LoopModSet::pointerOfCell(Load->getSubExpr());
    if (V && All.Relevant.count(V->getCanonicalDecl()))
      addSide(Load);
  });
}

void Terms::addAtHead(const Region &R, CutPoint &P) const {
  Finder Find(*this, R, P);
  const FunctionDecl &F = *Unit.Functions[R.Function].Decl;
  const bool IsLoop = R.Head && !R.isLabel();
  const Stmt *Own = IsLoop ? R.Head : F.getBody();
  const Expr *Guard = IsLoop ? controllingExpression(Own) : nullptr;
  P.Guard = Guard ? asSource(Find.Speller.spell(Guard)) : "1";
  if (Emitter.HasFiniteInput)
    Find.addOfPointer(Role::Measure, InputsLeft, "the remaining input", 56,
                      Finder::Nothing);
  Find.addCompared(Guard, /*IsOwn=*/true);
  for (const VarDecl *V : R.Variables)
    if (Relevant.count(V->getCanonicalDecl()))
      Find.addChanged(V->getNameAsString(), V->getType());
  for (const Expr *Cell : R.Cells)
    if (const Code Name = Find.Speller.spellPlace(Cell->IgnoreParens());
        !Name.empty() &&
        Relevant.count(LoopModSet::pointerOfCell(Cell)->getCanonicalDecl()))
      Find.addChanged(Name, Cell->getType(),
                      !isa<UnaryOperator>(Cell->IgnoreParens()));
  Find.addCompared(Own, /*IsOwn=*/true);
  Find.addRead(Own);
  // Conditions in the rest of the function, such as assertions after the loop,
  // suggest invariants that the loop must preserve.
  Find.addCompared(F.getBody(), /*IsOwn=*/false);
  const llvm::BitVector Called = Known.calledIn(R);
  for (unsigned I = 0; I < Unit.Functions.size() && !isModelCode(F); ++I)
    if (const FunctionDecl &Other = *Unit.Functions[I].Decl;
        &Other != &F && Known.isReached(I) && !isModelCode(Other) &&
        (Called[I] || Emitter.ForSafety))
      Find.addCompared(Other.getBody(), Called[I]);
}

void Terms::addAtReturn(const Region &R, const std::string &Result,
                        CutPoint &Entry, CutPoint &P) const {
  Finder Find(*this, R, P);
  const FunctionDecl &F = *Unit.Functions[R.Function].Decl;
  if (!Result.empty())
    Find.addChanged(Result, F.getReturnType());
  if (!P.Terms.empty())
    P.Terms.back().Spelling = "its result";
  for (const VarDecl *V : R.Variables) {
    if (!V->getType()->isIntegerType() || !V->getType()->isBuiltinType())
      continue;
    const std::string Name = V->getNameAsString(),
                      Copy = "__transver_passed_" + Name;
    const auto Hides = [&](const Decl *D) {
      return isa<NamedDecl>(D) &&
             cast<NamedDecl>(D)->getDeclName() == V->getDeclName();
    };
    if (!isa<ParmVarDecl>(V)) {
      if (llvm::none_of(F.decls(), Hides))
        Find.addChanged(Name, V->getType());
    } else if (const int At = Find.add(Role::Variable, Copy, V->getType());
               At >= 0) {
      P.Terms[At].Spelling = Name;
      Entry.Copies = c::statements("$0$1 $2; ", Entry.Copies,
                                   typeName(V->getType(), Unit.Context), Copy)
                         .str();
      serializeSteps(c::assign(Copy, Fresh.renamed(Name)), Entry.MaySave);
    }
  }
}

} // namespace transver
