//===- LowerMemory.cpp - Lowering reads and writes ------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "passes/modular/Lowering.h"
#include "support/Compat.h"
#include "support/Library.h"
#include "support/ast/Attributes.h"
#include "support/ast/Children.h"

using namespace clang;

namespace transver::modular {

int64_t Lowering::sizeOf(QualType T) const {
  return T->isIncompleteType() || T->isFunctionType() ||
                 !T->isConstantSizeType()
             ? 0
             : Context.getTypeSizeInChars(T).getQuantity();
}

std::optional<unsigned> Lowering::placeOf(const Location &Where, Scalar Type) {
  if (!Where.isExact() || !Type)
    return std::nullopt;
  std::vector<unsigned> &Candidates = PlacesByRoot[Where.Root];
  for (const unsigned I : Candidates)
    if (Place &Other = Code.Places[I];
        Other.Is != Place::Address && Other.Where.Steps == Where.Steps &&
        Other.Type.Bits == Type.Bits && Other.Type.IsSigned == Type.IsSigned) {
      // The same bytes may be reached through an array, and past its end through a cast.
      if (Other.Where.Within != Where.Within)
        Other.Where.Within.reset();
      return I;
    }
  // An unrolled loop over an array would add a place for each element.
  constexpr size_t MaxPlacesPerRoot = 200;
  if (Candidates.size() > MaxPlacesPerRoot)
    return std::nullopt;
  const Scalar Own = scalarOf(Where.Root->getType());
  const bool IsVariable = Where.isDirect() && Where.Root->hasLocalStorage() &&
                          Where.Steps[0] == Location::Step() &&
                          Own.Bits == Type.Bits &&
                          Own.IsSigned == Type.IsSigned;
  Location Named = Where;
  if (IsVariable) {
    Named.Text = Where.Root->getNameAsString();
    Named.IsCast = false;
  }
  Candidates.push_back(Code.add(IsVariable && !Known.isExposed(*Where.Root)
                                    ? Place::Variable
                                    : Place::Cell,
                                IsVariable ? Own : Type, Named));
  Code.Places.back().LocalTo = DeclaredIn.lookup(Where.Root);
  return Candidates.back();
}

unsigned Lowering::temporary(Scalar Type, StringRef Name) {
  Location Nowhere;
  Nowhere.Text = Name.str();
  const unsigned Index = Code.add(Place::Temporary, Type, Nowhere);
  Code.Places[Index].LocalTo = OpenLoops;
  return Index;
}

Value Lowering::valueOf(unsigned Index) const {
  const Place &Own = Code.Places[Index];
  Value V = any(Own.Type);
  V.Text = Atom{Index}.marker();
  V.Form = Linear::of({Index});
  return V;
}

Value Lowering::save(const Value &V, StringRef Name) {
  if (!V.Type || V.Constant)
    return V;
  const unsigned Index = temporary(V.Type, Name);
  add({Node::Assign, V.Text, Index});
  Value Copy = valueOf(Index);
  Copy.Form = V.Form ? V.Form : Copy.Form;
  Copy.Target = V.Target;
  return Copy;
}

Value Lowering::addressOf(const VarDecl &V) {
  if (V.isWeak())
    return any(P.Pointer);
  const Location Where = Location::of(V);
  std::vector<unsigned> &Candidates = PlacesByRoot[Where.Root];
  for (const unsigned I : Candidates)
    if (Code.Places[I].Is == Place::Address)
      return valueOf(I);
  // An array of variable length moves each time that it is declared.
  if (V.getType()->isVariablyModifiedType())
    return any(P.Pointer);
  Candidates.push_back(Code.add(Place::Address, P.Pointer, Where));
  Code.Places.back().Where.Text =
      (V.getType()->isArrayType() ? "" : "&") + Where.Text;
  return valueOf(Candidates.back());
}

void Lowering::assume(const std::string &Condition, const Value &About,
                      std::vector<unsigned> Unless, bool NeedsSmallArrays) {
  if (!About.Form || About.Constant || !Assumed.insert(Condition).second)
    return;
  add({Node::Assume, Condition, unsigned(Code.Assumptions.size())});
  Code.Assumptions.push_back(
      {*About.Form, std::move(Unless), OpenLoops, NeedsSmallArrays});
}

Lowering::LValue Lowering::dereference(const Value &Pointer, bool IsAccessed) {
  if (IsAccessed && Pointer.Form && Pointer.Form->Factors.size() == 1)
    assume(Pointer.operand() + " - 1 < MAX_ADDRESS", Pointer);
  // A program without an operating system may have memory there.
  return {Pointer.Target.Extent == Location::Reach::Nothing ? Location()
                                                            : Pointer.Target,
          convert(Pointer, P.Pointer)};
}

/// Returns true if \p Array has at most its declared length.
static bool isBounded(const Expr &Array) {
  const auto *Member = dyn_cast<MemberExpr>(Array.IgnoreParens());
  if (!Member)
    return isa<DeclRefExpr>(Array.IgnoreParens());
  const auto &Field = *cast<FieldDecl>(Member->getMemberDecl());
  return !Field.getParent()->isUnion() &&
         llvm::any_of(Field.getParent()->fields(), [&](const FieldDecl *Other) {
           return Other->getFieldIndex() > Field.getFieldIndex();
         });
}

Lowering::LValue Lowering::lowerElement(const Expr &E, const Expr *Base,
                                        const Expr *Index, bool IsAccessed) {
  const Values Both = values(E, {Base, Index});
  const Value &Start = Both[0], &At = Both[1];
  if (!Base->getType()->isPointerType())
    return {Location::anywhere(Location::Reach::Shared), any(P.Pointer)};
  const Value Address = advance(Start, At, 1);
  LValue Element{Address.Target, convert(Address, P.Pointer)};
  if (!IsAccessed)
    return Element;
  const Expr *Array = operandOf(Base->IgnoreParens(), CK_ArrayToPointerDecay);
  const int64_t Size =
      Array && isBounded(*Array) ? sizeOf(Array->getType()) : 0;
  if (const Location &Whole = Start.Target;
      Size && Whole.Root && !Whole.IsVague && !Whole.Steps.back().Index)
    Element.Where.Within = {Whole.Steps.back().Offset,
                            Whole.Steps.back().Offset + Size};
  if (At.Constant) {
    dereference(Start, /*IsAccessed=*/true);
    return Element;
  }
  if (!At.Form || At.Form->Factors.size() > 2)
    return Element;
  if (Size && Start.Type.Stride > 0) {
    assume("(u64)" + At.operand() + " < " +
               std::to_string(Size / Start.Type.Stride),
           At);
    return Element;
  }
  // A loop that keeps replacing the array by a longer one counts as endless.
  std::vector<unsigned> Unless;
  for (const Value *Part : {&Start, &At})
    if (Part->Form && !Part->Form->Factors.empty())
      Unless.push_back(Part->Form->Factors.begin()->first.Place);
  if (!Start.Form && !OpenLoops.empty())
    return Element;
  const auto Within = [&](const std::string &Bound) {
    return At.operand() + " <= " + Bound +
           (At.Type.IsSigned ? " && " + At.operand() + " >= -" + Bound : "");
  };
  if (At.Type.Bits == P.Pointer.Bits &&
      (!At.Type.IsSigned || At.Type.Bits == 64))
    assume(Within("MAX_SIZE"), At, Unless);
  else if (At.Type.IsSigned && At.Type.Bits == Int.Bits)
    assume(Within("0x40000000"), At, Unless, /*NeedsSmallArrays=*/true);
  return Element;
}

Lowering::LValue Lowering::lowerMember(const MemberExpr &E, bool IsAccessed) {
  const auto &Field = *cast<FieldDecl>(E.getMemberDecl());
  LValue Object = E.isArrow() ? dereference(value(E.getBase()), IsAccessed)
                              : lvalue(E.getBase(), IsAccessed);
  const int64_t Bit = Context.getFieldOffset(&Field), Offset = Bit / 8;
  Object.Where = Object.Where.member(Field.getName(), Offset);
  if (Offset)
    Object.Address = advance(Object.Address, number(Offset, Wide), 1);
  if ((Object.IsOpaque = Field.isBitField()))
    Object.Where.Size = (Bit % 8 + compat::bitWidth(Field, Context) + 7) / 8;
  return Object;
}

/// Returns true if \p V may be a name that the linker or the library gives to other
/// variables, as `__start_NAME` is for a section and `__environ` for `environ`. Any
/// function for dates may also set the variables of the time zone.
static bool isSystemVariable(const VarDecl &V) {
  return (compat::startsWith(V.getName(), "__") || V.getName() == "daylight" ||
          V.getName() == "timezone" ||
          has(V.getName(), Trait::HoldsZoneNames)) &&
         V.hasDefinition() == VarDecl::DeclarationOnly &&
         !V.getType().isConstant(V.getASTContext());
}

Lowering::LValue Lowering::lvalue(const Expr *E, bool IsAccessed) {
  E = E->IgnoreParens();
  // An unknown form, such as a lane of a vector, may be part of any variable.
  LValue Found{Location::anywhere(Location::Reach::Shared), any(P.Pointer)};
  const Expr *Pointer = operandOf(E, UO_Deref);
  const auto *Sum = dyn_cast_or_null<BinaryOperator>(
      Pointer ? Pointer->IgnoreParens() : nullptr);
  if (const auto *V = declOf<VarDecl>(E)) {
    // Another name may denote the same memory.
    if (!isAlias(*V) && !findAttribute<AsmLabelAttr>(*V))
      Found = {Location::of(*V), IsAccessed && V->getType()->isScalarType()
                                     ? Found.Address
                                     : addressOf(*V)};
    if (isSystemVariable(*V))
      Found.Where = Location::anywhere(Location::Reach::Shared);
  } else if (const auto *Member = dyn_cast<MemberExpr>(E)) {
    Found = lowerMember(*Member, IsAccessed);
  } else if (const auto *Element = dyn_cast<ArraySubscriptExpr>(E)) {
    Found = lowerElement(*E, Element->getBase(), Element->getIdx(), IsAccessed);
  } else if (Sum && Sum->getOpcode() == BO_Add &&
             Sum->getLHS()->getType()->isPointerType()) {
    Found = lowerElement(*E, Sum->getLHS(), Sum->getRHS(), IsAccessed);
  } else if (Pointer) {
    Found = dereference(value(Pointer), IsAccessed);
  } else if (const auto *Literal = dyn_cast<CompoundLiteralExpr>(E)) {
    value(Literal->getInitializer());
    Found.Where = {};
    // A pointer from an earlier evaluation may still point to it.
    if (!IsAccessed)
      clobber(Location());
  } else if (!E->isGLValue() && !isa<DeclRefExpr>(E)) {
    value(E);
  } else if (runsCode(*E, Context)) {
    giveUp(*E);
  }
  if (!Found.IsOpaque)
    Found.Where.Size = sizeOf(E->getType());
  Found.IsOpaque |=
      E->getType().isVolatileQualified() || E->getType()->isAtomicType();
  return Found;
}

/// Returns the least and the greatest element, if \p V is a constant table of integers.
static std::optional<std::pair<int64_t, int64_t>>
rangeOfTable(const VarDecl &V) {
  constexpr unsigned MaxElements = 1024;
  const ASTContext &Context = V.getASTContext();
  const auto *List = dyn_cast_or_null<InitListExpr>(V.getAnyInitializer());
  if (!List || !V.hasGlobalStorage() || V.isWeak() ||
      !V.getType().isConstant(Context) || List->getNumInits() > MaxElements)
    return std::nullopt;
  std::set<int64_t> Elements;
  if (List->hasArrayFiller() || !List->getNumInits())
    Elements.insert(0);
  for (const Expr *Each : List->inits())
    if (Expr::EvalResult Result; Each && Each->EvaluateAsInt(Result, Context) &&
                                 Result.Val.getInt().getBitWidth() < 64)
      Elements.insert(Result.Val.getInt().getExtValue());
    else
      return std::nullopt;
  return std::pair(*Elements.begin(), *Elements.rbegin());
}

Value Lowering::load(const Expr &E, const LValue &From) {
  const Scalar Type = scalarOf(E.getType());
  // Other threads' writes become visible here.
  if (E.getType()->isAtomicType())
    clobber(Location::anywhere(Location::Reach::Shared));
  if (const FieldDecl *Field = E.getSourceBitField();
      Field && Type && !Type.IsSigned && compat::bitWidth(*Field, Context) < 32)
    return between(0, llvm::maxUIntN(compat::bitWidth(*Field, Context)), Type);
  if (From.IsOpaque || !Type)
    return any(Type);
  if (const auto *V = declOf<VarDecl>(E.IgnoreParens());
      V && V->getType().isConstQualified())
    if (const std::optional<Value> Folded = fold(E))
      return *Folded;
  if (const auto *Element = dyn_cast<ArraySubscriptExpr>(E.IgnoreParens()))
    if (const auto *Table =
            declOf<VarDecl>(Element->getBase()->IgnoreParenImpCasts());
        Table && Table->getType()->isArrayType())
      if (const auto Range = rangeOfTable(*Table))
        return between(Range->first, Range->second, Type);
  return read(From.Where, Type);
}

bool Lowering::isUnstable(const Location &Where) const {
  return llvm::any_of(Unstable, [&](const Location &Written) {
    return Known.interferes(Written, Where);
  });
}

Value Lowering::read(const Location &Where, Scalar Type) {
  const std::optional<unsigned> Index = placeOf(Where, Type);
  if (!Index)
    return any(Type);
  Reads.push_back(Where);
  if (isUnstable(Where))
    return any(Type);
  Place &Own = Code.Places[*Index];
  ++Own.Accesses;
  Own.Weight += IsInGuard ? 20 : !IsInCondition ? 1 : OpenLoops.empty() ? 2 : 6;
  Value V = valueOf(*Index);
  V.Type = Type;
  if (Own.Is == Place::Variable)
    V.Variable = Where.Root;
  if (Type.Stride)
    V.Target = Own.Where.pointee();
  return V;
}

void Lowering::clobber(const Location &Where, std::vector<unsigned> Spared) {
  if (Where.Extent == Location::Reach::Nothing)
    return;
  Writes.push_back(Where);
  add({Node::Clobber, "", 0, Where, std::move(Spared)});
}

Value Lowering::store(const LValue &To, const Value &V) {
  const std::optional<unsigned> Index =
      To.IsOpaque ? std::nullopt : placeOf(To.Where, V.Type);
  if (!Index) {
    const Value Copy = To.IsOpaque ? any(V.Type) : save(V);
    clobber(To.Where);
    return {Copy.Text, Copy.Type, Copy.Precedence};
  }
  Place &Own = Code.Places[*Index];
  ++Own.Accesses;
  Own.Weight += 2;
  Own.IsAssigned = true;
  forEachAtom(V.Text, [&](Atom A) { Own.IsStepped |= A.Place == *Index; });
  Own.IsStepped |= Own.Type.Stride && !OpenLoops.empty() && V.Form &&
                   (V.Form->Constant || V.Form->Factors.size() > 1);
  add({Node::Assign, V.Text, *Index});
  clobber(To.Where, {*Index});
  if (isUnstable(To.Where))
    return any(V.Type);
  Value Stored = valueOf(*Index);
  Stored.Type = V.Type;
  return Stored;
}

} // namespace transver::modular
