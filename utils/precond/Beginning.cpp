//===- Beginning.cpp - Objects, and what they hold at first ---------------===//

#include "Memory.h"
#include "llvm/Analysis/ConstantFolding.h"
#include "llvm/IR/Constants.h"
#include "llvm/IR/Operator.h"

using namespace llvm;

namespace transver::precond {

/// No address, and no size of an object that is given, is larger.
static Int mostAddress(const DataLayout &Layout) {
  return powerOfTwo(std::min(Layout.getPointerSizeInBits(), 48u)) - 1;
}
constexpr Int LeastAddress = 4096;

Object *Memory::make(Object::Kind What, Ref Room) {
  Object &O = Objects.emplace_back();
  O.What = What;
  const bool IsStatic = What == Object::Fixed || What == Object::Global;
  O.Birth = IsStatic ? 0 : now();
  O.Address = symbol(LeastAddress, mostAddress(Layout),
                     {Meaning::Address, "", &O}, IsStatic, O.Birth);
  O.Room = Room;
  O.Before = number(0);
  return &O;
}

Object *Memory::foreign(CType Type, bool IsGiven, unsigned Birth,
                        bool MayBeNull) {
  Object &O = Objects.emplace_back();
  O.IsOpaque = isRecord(Type) && !sizeOf(Type);
  O.Type = Type = Units.completed(Type);
  O.IsGiven = IsGiven;
  O.Birth = Birth;
  const Int Most = mostAddress(Layout), Size = sizeOf(Type);
  const auto Its = [&](Meaning::Role Role, Int Low, Int High) {
    return symbol(Low, High, {Role, "", &O}, IsGiven, Birth);
  };
  O.Address = Its(Meaning::Address, MayBeNull ? 0 : 1, Most);
  O.Room = Its(Meaning::Room, std::max<Int>(Size, 1), Most / 2);
  O.Before = Its(Meaning::Before, 0, Most / 2);
  O.Length = Its(Meaning::Length, 0, Most / 2);
  if (Size > 1) {
    O.Index = Its(Meaning::Index, 0, Most / Size);
    O.Index->Means->Axiom =
        choice(isZero(O.Address), isZero(O.Index), negate(isZero(O.Index)));
  }
  return &O;
}

Object *Memory::objectOf(const GlobalValue &Named) {
  const GlobalValue &G = Units.resolve(Named);
  if (Object *Made = Globals.lookup(&G))
    return Made;
  const auto *V = dyn_cast<GlobalVariable>(&G);
  const Int Size = V && V->getValueType()->isSized()
                       ? uint64_t(Layout.getTypeAllocSize(V->getValueType()))
                       : 0;
  Object *O = make(!V || Units.isConstant(*V) ? Object::Fixed : Object::Global,
                   number(Size));
  O->Symbol = &G;
  O->Name = G.getName().str();
  Globals[&G] = O;
  if (!V)
    return O;
  SmallVector<DIGlobalVariableExpression *, 1> Told;
  V->getDebugInfo(Told);
  if (!Told.empty()) {
    O->Type = Told[0]->getVariable()->getType();
    O->Name = Told[0]->getVariable()->getName().str();
    if (const auto *In =
            dyn_cast_or_null<DILocalScope>(Told[0]->getVariable()->getScope());
        In && !O->Name.empty())
      O->Name = (In->getSubprogram()->getName() + "::" + O->Name).str();
  }
  if (const auto *Record = dyn_cast<StructType>(V->getValueType());
      Record && !O->Type)
    O->Type = Units.typeOf(*Record, *G.getParent());
  if (Hidden.count(O->Name))
    O->Name = "::" + O->Name;
  const Int Most = mostAddress(Layout) / 2;
  if (O->What == Object::Global) {
    O->IsGiven = !Units.isLibrary(G);
    O->Length = symbol(0, Most, {Meaning::Length, "", O}, O->IsGiven);
    if (V->isDeclaration() && !Size)
      O->Room = symbol(0, Most, {Meaning::Room, "", O}, true);
    return O;
  }
  const Constant *First = V->getInitializer();
  if (const auto *Text = dyn_cast<ConstantDataArray>(First);
      Text && Text->isString())
    O->Length = number(std::min<Int>(Text->getAsString().find('\0'), Size));
  else if (First->isNullValue())
    O->Length = number(0);
  return O;
}

Datum Memory::anything(Scalar S) const {
  const Ref Any = symbol(0, powerOfTwo(S.bits()) - 1);
  return S.IsPointer ? Datum::at(Any) : Datum{Any};
}

std::optional<Datum> Memory::constant(const Constant &C) {
  if (const auto *N = dyn_cast<ConstantInt>(&C); N && N->getBitWidth() <= 64)
    return Datum{N->getBitWidth() == 1 ? truth(N->isOne())
                                       : number(N->getSExtValue())};
  if (isa<ConstantPointerNull>(C))
    return Datum::pointer(nullptr);
  if (isa<ConstantFP>(C))
    return C.isNullValue() ? Datum{number(0)} : anything({8});
  if (const auto *G = dyn_cast<GlobalValue>(&C))
    return G->hasExternalWeakLinkage()
               ? std::nullopt
               : std::optional(Datum::pointer(objectOf(*G)));
  const auto *E = dyn_cast<ConstantExpr>(&C);
  std::optional<Datum> D = E ? constant(*E->getOperand(0)) : std::nullopt;
  if (!D || E->getOpcode() == Instruction::BitCast)
    return D;
  const unsigned Bits = Layout.getPointerSizeInBits();
  if (E->getOpcode() == Instruction::IntToPtr)
    return Datum::at(D->as({Bits, false}));
  if (E->getOpcode() == Instruction::PtrToInt)
    return Datum{addressOf(*D), false, D->Targets};
  APInt Offset(Bits, 0);
  if (!isa<GEPOperator>(E) ||
      !cast<GEPOperator>(E)->accumulateConstantOffset(Layout, Offset))
    return std::nullopt;
  D->Targets[0].Offset = add(D->Targets[0].Offset, Offset.getSExtValue());
  return D;
}

/// What an object holds that never changes.
Datum Memory::fixed(Object *O, Ref Offset, Scalar S) {
  const auto *V = dyn_cast<GlobalVariable>(O->Symbol);
  if (!V || S.Size > 8)
    return anything(S);
  Type *Kind = IntegerType::get(V->getContext(), S.bits());
  if (S.IsPointer)
    Kind = PointerType::get(Kind, 0);
  const auto At = [&](Int Place) {
    const Constant *C = ConstantFoldLoadFromConst(
        const_cast<Constant *>(V->getInitializer()), Kind,
        APInt(Layout.getPointerSizeInBits(), uint64_t(Place)), Layout);
    return (C ? constant(*C) : std::nullopt).value_or(anything(S));
  };
  const Int Stride = strideOf(Offset);
  const Int Last = std::min(Offset->High, O->Room->Constant - S.Size);
  if (!Stride)
    return Offset->Low >= 0 && Offset->Low <= Last ? At(Last) : anything(S);
  Int Place = std::max<Int>(Offset->Low, 0);
  Place += modulo(constantOf(Offset) - Place, Stride);
  // Of a table of pointers each counts; of numbers, the least and the largest.
  if (Place > Last || (Last - Place) / Stride > (S.IsPointer ? 64 : 4096))
    return anything(S);
  Datum One = At(Place);
  const Range Type =
      rangeOf(memberAt(*O, Offset, S.Size, false).Type, S.bits());
  Int Low = Type.most(), High = Type.least();
  for (; Place <= Last; Place += Stride) {
    const Datum Each = At(Place);
    if (S.IsPointer) {
      One = choose(equal(Offset, number(Place)), Each, One, 0);
    } else {
      Low = std::min(Low, Each.as(Type)->Low);
      High = std::max(High, Each.as(Type)->High);
    }
  }
  return S.IsPointer ? One : Datum{symbol(Low, High)};
}

/// What an object holds that others have filled.
Datum Memory::given(Object *O, Ref Offset, Scalar S) {
  const Member M = memberAt(*O, Offset, S.Size, S.IsPointer);
  const unsigned Birth = std::max(O->Birth, Offset->Birth);
  Datum D;
  if (S.IsPointer) {
    Object *Next = foreign(pointeeOf(M.Type), O->IsGiven, Birth);
    Next->Parent = O;
    Next->Offset = Offset;
    D = Datum::pointer(Next);
  } else {
    const Range Type = isBool(M.Type) && !M.IsInUnion
                           ? Range{1, false}
                           : rangeOf(M.Type, S.bits());
    D.Number = symbol(Type.least(), Type.most(),
                      {Meaning::Cell, "", O, Offset, unsigned(S.Size)},
                      O->IsGiven, Birth);
  }
  Cells.push_back({O, Offset, S, D});
  return D;
}

Datum Memory::first(Object *O, Ref Offset, Scalar S) {
  if (!O->isShared() && O->What != Object::Fixed)
    return Datum::unset();
  if (S.Size == 1 && Offset == O->Length)
    return {number(0)};
  const auto Key = std::make_tuple(0, O, Offset, S.Size, S.IsPointer);
  if (const auto At = Known.find(Key); At != Known.end())
    return At->second;
  const Datum D = O->isShared() ? given(O, Offset, S) : fixed(O, Offset, S);
  if (S.Size == 1 && O->Length && D.Number->Means)
    D.Number->Means->Axiom =
        all({implies(equal(Offset, O->Length), isZero(D.Number)),
             implies(all({atMost(number(0), Offset), less(Offset, O->Length)}),
                     negate(isZero(D.Number)))});
  // Texts in a table end at the latest where it does.
  if (S.Size == 1 && !O->Length && O->What == Object::Fixed && D.Number->Means)
    if (const Ref Last = add(O->Room, -1);
        fixed(O, Last, S).Number == number(0))
      D.Number->Means->Axiom = implies(equal(Offset, Last), isZero(D.Number));
  return Known[Key] = D;
}

} // namespace transver::precond
