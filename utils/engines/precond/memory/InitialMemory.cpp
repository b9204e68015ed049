//===- InitialMemory.cpp - Objects and their initial contents -------------===//
// SPDX-License-Identifier: Apache-2.0

#include "engines/precond/memory/Memory.h"
#include "llvm/Analysis/ConstantFolding.h"
#include "llvm/IR/Constants.h"
#include "llvm/IR/Operator.h"

using namespace llvm;

namespace transver::precond {

/// Returns an upper bound on addresses and on the sizes of input objects.
static Int maxAddress(const DataLayout &Layout) {
  return powerOfTwo(std::min(Layout.getPointerSizeInBits(), 48u)) - 1;
}
constexpr Int MinAddress = 4096;

Object *Memory::make(Object::Kind Category, Ref Capacity) {
  Object &O = Objects.emplace_back();
  O.K = Category;
  const bool IsStatic = Category == Object::Fixed || Category == Object::Global;
  O.Birth = IsStatic ? 0 : now();
  O.Address = symbol(MinAddress, maxAddress(Layout), {Meaning::Address, "", &O},
                     IsStatic, O.Birth);
  O.Capacity = Capacity;
  O.Before = number(0);
  return &O;
}

Object *Memory::foreign(CType Type, bool IsInput, unsigned Birth,
                        bool MayBeNull) {
  Object &O = Objects.emplace_back();
  O.IsOpaque = isRecord(Type) && !sizeOf(Type);
  O.Type = Type = Units.completed(Type);
  O.IsInput = IsInput;
  O.Birth = Birth;
  const Int Max = maxAddress(Layout), Size = sizeOf(Type);
  const auto Its = [&](Meaning::Role Role, Int Low, Int High) {
    return symbol(Low, High, {Role, "", &O}, IsInput, Birth);
  };
  O.Address = Its(Meaning::Address, MayBeNull ? 0 : 1, Max);
  O.Capacity = Its(Meaning::Capacity, std::max<Int>(Size, 1), Max / 2);
  O.Before = Its(Meaning::Before, 0, Max / 2);
  O.Length = Its(Meaning::Length, 0, Max / 2);
  if (Size > 1) {
    O.Index = Its(Meaning::Index, 0, Max / Size);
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
  SmallVector<DIGlobalVariableExpression *, 1> DebugInfo;
  V->getDebugInfo(DebugInfo);
  if (!DebugInfo.empty()) {
    O->Type = DebugInfo[0]->getVariable()->getType();
    O->Name = DebugInfo[0]->getVariable()->getName().str();
    if (const auto *In = dyn_cast_or_null<DILocalScope>(
            DebugInfo[0]->getVariable()->getScope());
        In && !O->Name.empty())
      O->Name = (In->getSubprogram()->getName() + "::" + O->Name).str();
  }
  if (const auto *Record = dyn_cast<StructType>(V->getValueType());
      Record && !O->Type)
    O->Type = Units.typeOf(*Record, *G.getParent());
  if (Hidden.count(O->Name))
    O->Name = "::" + O->Name;
  const Int Max = maxAddress(Layout) / 2;
  if (O->K == Object::Global) {
    O->IsInput = !Units.isLibrary(G);
    O->Length = symbol(0, Max, {Meaning::Length, "", O}, O->IsInput);
    if (V->isDeclaration() && !Size)
      O->Capacity = symbol(0, Max, {Meaning::Capacity, "", O}, true);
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

SymValue Memory::makeNondet(Scalar S) const {
  const Ref Any = symbol(0, powerOfTwo(S.bits()) - 1);
  return S.IsPointer ? SymValue::at(Any) : SymValue{Any};
}

std::optional<SymValue> Memory::constant(const Constant &C) {
  if (const auto *N = dyn_cast<ConstantInt>(&C); N && N->getBitWidth() <= 64)
    return SymValue{N->getBitWidth() == 1 ? truth(N->isOne())
                                          : number(N->getSExtValue())};
  if (isa<ConstantPointerNull>(C))
    return SymValue::pointer(nullptr);
  if (isa<ConstantFP>(C))
    return C.isNullValue() ? SymValue{number(0)} : makeNondet({8});
  if (const auto *G = dyn_cast<GlobalValue>(&C))
    return G->hasExternalWeakLinkage()
               ? std::nullopt
               : std::optional(SymValue::pointer(objectOf(*G)));
  const auto *E = dyn_cast<ConstantExpr>(&C);
  std::optional<SymValue> D = E ? constant(*E->getOperand(0)) : std::nullopt;
  if (!D || E->getOpcode() == Instruction::BitCast)
    return D;
  const unsigned Bits = Layout.getPointerSizeInBits();
  if (E->getOpcode() == Instruction::IntToPtr)
    return SymValue::at(D->as({Bits, false}));
  if (E->getOpcode() == Instruction::PtrToInt)
    return SymValue{addressOf(*D), false, D->Targets};
  APInt Offset(Bits, 0);
  if (!isa<GEPOperator>(E) ||
      !cast<GEPOperator>(E)->accumulateConstantOffset(Layout, Offset))
    return std::nullopt;
  D->Targets[0].Offset = add(D->Targets[0].Offset, Offset.getSExtValue());
  return D;
}

/// Returns the value at \p Offset in the immutable object \p O, as given by its
/// initializer.
SymValue Memory::fixed(Object *O, Ref Offset, Scalar S) {
  const auto *V = dyn_cast<GlobalVariable>(O->Symbol);
  if (!V || S.Size > 8)
    return makeNondet(S);
  Type *Kind = IntegerType::get(V->getContext(), S.bits());
  if (S.IsPointer)
    Kind = PointerType::get(Kind, 0);
  const auto At = [&](Int Place) {
    const Constant *C = ConstantFoldLoadFromConst(
        const_cast<Constant *>(V->getInitializer()), Kind,
        APInt(Layout.getPointerSizeInBits(), uint64_t(Place)), Layout);
    return (C ? constant(*C) : std::nullopt).value_or(makeNondet(S));
  };
  const Int Stride = strideOf(Offset);
  const Int Last = std::min(Offset->High, O->Capacity->Constant - S.Size);
  if (!Stride)
    return Offset->Low >= 0 && Offset->Low <= Last ? At(Last) : makeNondet(S);
  Int Place = std::max<Int>(Offset->Low, 0);
  Place += modulo(constantOf(Offset) - Place, Stride);
  // For a variable index, enumerate a table of pointers, and approximate a
  // table of integers by its minimum and maximum.
  if (Place > Last || (Last - Place) / Stride > (S.IsPointer ? 64 : 4096))
    return makeNondet(S);
  SymValue One = At(Place);
  const IntType Type =
      rangeOf(memberAt(*O, Offset, S.Size, false).Type, S.bits());
  Int Low = Type.max(), High = Type.min();
  for (; Place <= Last; Place += Stride) {
    const SymValue Each = At(Place);
    if (S.IsPointer) {
      One = choose(equal(Offset, number(Place)), Each, One, 0);
    } else {
      Low = std::min(Low, Each.as(Type)->Low);
      High = std::max(High, Each.as(Type)->High);
    }
  }
  return S.IsPointer ? One : SymValue{symbol(Low, High)};
}

/// Creates the symbolic value that the location at \p Offset in \p O has on
/// function entry (lazy initialization). \p O is a global variable or the
/// target of a pointer that comes from outside the function.
SymValue Memory::given(Object *O, Ref Offset, Scalar S) {
  const Member M = memberAt(*O, Offset, S.Size, S.IsPointer);
  const unsigned Birth = std::max(O->Birth, Offset->Birth);
  SymValue D;
  if (S.IsPointer) {
    Object *Next = foreign(pointeeOf(M.Type), O->IsInput, Birth);
    Next->Parent = O;
    Next->Offset = Offset;
    D = SymValue::pointer(Next);
  } else {
    const IntType Type = isBool(M.Type) && !M.IsInUnion
                             ? IntType{1, false}
                             : rangeOf(M.Type, S.bits());
    D.Number = symbol(Type.min(), Type.max(),
                      {Meaning::Cell, "", O, Offset, unsigned(S.Size)},
                      O->IsInput, Birth);
  }
  Cells.push_back({O, Offset, S, D});
  return D;
}

SymValue Memory::first(Object *O, Ref Offset, Scalar S) {
  if (!O->isShared() && O->K != Object::Fixed)
    return SymValue::uninit();
  if (S.Size == 1 && Offset == O->Length)
    return {number(0)};
  const auto Key = std::make_tuple(0, O, Offset, S.Size, S.IsPointer);
  if (const auto At = Known.find(Key); At != Known.end())
    return At->second;
  const SymValue D = O->isShared() ? given(O, Offset, S) : fixed(O, Offset, S);
  if (S.Size == 1 && O->Length && D.Number->Means)
    D.Number->Means->Axiom =
        all({implies(equal(Offset, O->Length), isZero(D.Number)),
             implies(all({atMost(number(0), Offset), less(Offset, O->Length)}),
                     negate(isZero(D.Number)))});
  // If a constant table ends with a zero byte, all its strings are terminated.
  if (S.Size == 1 && !O->Length && O->K == Object::Fixed && D.Number->Means)
    if (const Ref Last = add(O->Capacity, -1);
        fixed(O, Last, S).Number == number(0))
      D.Number->Means->Axiom = implies(equal(Offset, Last), isZero(D.Number));
  return Known[Key] = D;
}

} // namespace transver::precond
