//===- Operations.cpp - Semantics of non-branching instructions -----------===//
// SPDX-License-Identifier: Apache-2.0

#include "engines/precond/exec/Arithmetic.h"
#include "engines/precond/exec/Conventions.h"
#include "engines/precond/exec/Frame.h"
#include "shared/Targets.h"
#include "llvm/IR/GetElementPtrTypeIterator.h"
#include "llvm/IR/Operator.h"
#include "llvm/Object/Binary.h"

using namespace llvm;

namespace transver::precond {
namespace {

/// Returns true if a value of type \p T is accessed as a whole.
bool isScalar(const Type *T) { return !T->isAggregateType(); }

Scalar scalarOf(Type *T, const DataLayout &Layout) {
  return {uint64_t(Layout.getTypeStoreSize(T)), T->isPointerTy()};
}

/// Returns the types and offsets of the members or elements of \p T.
std::vector<std::pair<Type *, Int>> membersOf(Type *T,
                                              const DataLayout &Layout) {
  std::vector<std::pair<Type *, Int>> All;
  if (auto *Record = dyn_cast<StructType>(T))
    for (Type *Each : Record->elements())
      All.push_back(
          {Each, uint64_t(Layout.getStructLayout(Record)->getElementOffset(
                     All.size()))});
  else
    while (All.size() < T->getArrayNumElements())
      All.push_back(
          {T->getArrayElementType(),
           All.size() * Layout.getTypeAllocSize(T->getArrayElementType())});
  return All;
}

SymValue moved(SymValue Pointer, Ref By) {
  for (Target &T : Pointer.Targets)
    T.Offset = add(T.Offset, By);
  return Pointer;
}

/// Checks that an operand of a relational pointer comparison has not moved so
/// far that its address wraps around.
void checkOrdered(SymbolicExecutor &M, const SymValue &Pointer) {
  M.forEachTarget(Pointer, [&](const Target &T) {
    if (T.Offset->isConstant())
      return;
    // Allow the pointer to be somewhat out of bounds, because a loop may step
    // past the object before its exit condition is tested.
    const Ref Slack = T.Offset->IsInput ? number(0)
                                        : choice(isZero(T.Of->Address),
                                                 number(0), number(4096));
    const bool MayPassTop = M.Layout.getPointerSizeInBits() < 64 &&
                            T.Offset->High >= powerOfTwo(24);
    M.check(MayAccessInvalid,
            all({atMost(number(0), add(T.Offset, add(T.Of->Before, Slack))),
                 MayPassTop ? atMost(T.Offset, add(T.Of->Capacity, Slack))
                            : truth(true)}),
            "an out-of-bounds pointer is compared");
    // A scaled index can wrap even a 64-bit address. The offset of a pointer
    // that a loop advances has no bounds, and is not such an index.
    if (T.Offset->High >= powerOfTwo(64) - T.Of->Address->High &&
        T.Offset->High < Unbounded / 2)
      M.check(MayAccessInvalid, less(T.Offset, number(powerOfTwo(63))),
              "an out-of-bounds pointer is compared");
  });
}

SymValue checkedArithmetic(SymbolicExecutor &M, const BinaryOperator &I,
                           const SymValue &A, const SymValue &B) {
  const unsigned Bits = bitsOf(I.getType());
  // Signed overflow is normally checked at the UBSan test that precedes the
  // operation, but that test is missing if the source disables the sanitizer.
  // If the overflow check is suppressed here, this call only records that the
  // suppression was used.
  if (isa<OverflowingBinaryOperator>(I) && I.hasNoSignedWrap() &&
      !M.isCheckEnabled(MayOverflow))
    M.check(MayOverflow, truth(false), "");
  if (I.isIntDivRem() && Bits > 1)
    M.check(MayDivideByZero, negate(isZero(B.as({Bits, isSignedDivision(I)}))),
            "division by zero");
  return arithmetic(I, A, B, [&] { return M.isCheckEnabled(MayShiftTooFar); });
}

/// Returns true if \p Access, a load or store through \p Pointer, refers to a
/// memory-mapped register: a numeric address in a bare-metal program.
bool accessesRegister(const Instruction &Access, const SymValue &Pointer,
                      SymbolicExecutor &M) {
  if (!Access.isVolatile() ||
      !isBareMetal(Triple(Access.getModule()->getTargetTriple())))
    return false;
  const bool IsCast =
      Operator::getOpcode(getLoadStorePointerOperand(&Access)
                              ->stripInBoundsConstantOffsets()) ==
      Instruction::IntToPtr;
  return !Pointer.Targets.empty() &&
         all_of(Pointer.Targets, [&](const Target &T) {
           return !T.Of && T.IsUnknown &&
                  (T.Offset->Low == T.Offset->High
                       ? T.Offset->Low != 0
                       : IsCast && !M.Units.exposesAddresses(M.Entry));
         });
}

} // namespace

SymValue Frame::makeNondet(Type *T) {
  SymValue D;
  if (bitsOf(T) == 1)
    D.Number = flag();
  else if (T->isSized() && isScalar(T))
    D = M.Store.makeNondet(scalarOf(T, M.Layout));
  else if (T->isSized())
    for (const auto &[Each, Offset] : membersOf(T, M.Layout))
      D.Members.push_back(makeNondet(Each));
  return D;
}

SymValue Frame::valueOf(const Value *V) {
  if (const auto *C = dyn_cast<Constant>(V)) {
    if (std::optional<SymValue> D = M.Store.constant(*C))
      return *D;
    if (isScalar(C->getType()))
      M.markUnsupported("unsupported constant expression");
  } else if (const auto At = Values.find(V); At != Values.end()) {
    return At->second;
  }
  return makeNondet(V->getType());
}

SymValue Frame::load(const SymValue &Pointer, Type *T) {
  SymValue D;
  if (!isScalar(T)) {
    for (const auto &[Each, Offset] : membersOf(T, M.Layout))
      D.Members.push_back(load(moved(Pointer, number(Offset)), Each));
    return D;
  }
  const Scalar S = scalarOf(T, M.Layout);
  M.use(Pointer, number(S.Size), /*Writes=*/false);
  D = M.load(Pointer, S);
  M.check(MayReadUninit, negate(std::exchange(D.Uninit, truth(false))),
          "uninitialized memory is read");
  if (bitsOf(T) == 1)
    D.Number = negate(isZero(D.as({8, false})));
  return D;
}

void Frame::store(const SymValue &Pointer, Type *T, const SymValue &Value) {
  if (!isScalar(T)) {
    size_t I = 0;
    for (const auto &[Each, Offset] : membersOf(T, M.Layout))
      store(moved(Pointer, number(Offset)), Each, Value.Members[I++]);
    return;
  }
  Event E = {Event::Store, nullptr, nullptr};
  E.Value = Value;
  if (bitsOf(T) == 1)
    E.Value.Number = choice(Value.Number, number(1), number(0));
  M.write(Pointer, number(scalarOf(T, M.Layout).Size), E);
}

/// Records that the pointee of \p Pointer is accessed as \p Type.
static void view(const SymValue &Pointer, CType Type) {
  for (const Target &T : Pointer.Targets)
    if (T.Of && isRecord(Type) && !is_contained(T.Of->Used, Type))
      T.Of->Used.push_back(Type);
  for (const Target &T : Pointer.Targets)
    if (T.Of && sizeOf(Type) > 1 && elementOf(Type) == Type &&
        T.Offset->isConstant() &&
        (T.Of->K == Object::Foreign || T.Of->K == Object::Block) &&
        !contains(T.Of->Type, Type) && none_of(T.Of->Views, [&](const auto &V) {
          return contains(V.first, Type);
        }))
      T.Of->Views.push_back({Type, T.Offset->Constant});
}

SymValue Frame::element(const GetElementPtrInst &I) {
  Ref By = number(0);
  for (auto Step = gep_type_begin(I); Step != gep_type_end(I); ++Step) {
    const Ref Index = valueOf(Step.getOperand())
                          .as({bitsOf(Step.getOperand()->getType()), true});
    By = add(By, Step.isStruct()
                     ? number(membersOf(Step.getStructType(),
                                        M.Layout)[Index->Constant]
                                  .second)
                     : times(Index, uint64_t(M.Layout.getTypeAllocSize(
                                        Step.getIndexedType()))));
  }
  const SymValue Base = valueOf(I.getPointerOperand());
  if (const auto *Record = dyn_cast<StructType>(I.getSourceElementType()))
    view(Base, M.Units.typeOf(*Record, *F.getParent()));
  return moved(Base, By);
}

/// Returns the innermost scope that contains all uses of the temporary \p A, or
/// null.
static const DILocalScope *scopeOf(const AllocaInst &A) {
  // The scopes that contain all uses so far, innermost first.
  std::vector<const DIScope *> Common;
  for (const User *U : A.users()) {
    const DILocation *Place = cast<Instruction>(U)->getDebugLoc().get();
    std::vector<const DIScope *> Own;
    for (const DIScope *S = Place ? Place->getScope() : nullptr;
         isa_and_nonnull<DILocalScope>(S); S = S->getScope())
      if (U == *A.user_begin() || is_contained(Common, S))
        Own.push_back(S);
    Common = std::move(Own);
  }
  return Common.empty() ? nullptr : cast<DILocalScope>(Common[0]);
}

SymValue Frame::makeLocal(const AllocaInst &A) {
  const Ref Count = valueOf(A.getArraySize())
                        .as({bitsOf(A.getArraySize()->getType()), false});
  const SymValue Own = M.allocate(
      Object::Local,
      times(Count, uint64_t(M.Layout.getTypeAllocSize(A.getAllocatedType()))));
  Object *O = Locals.emplace_back(Own.Targets[0].Of);
  if (const DILocalVariable *Name = Code.Names.lookup(&A)) {
    O->Name = Name->getName().str();
    O->Type = Name->getType();
    O->Scope = Name->getScope();
  } else if (!A.isArrayAllocation()) {
    O->Scope = scopeOf(A);
  }
  return Own;
}

SymValue Frame::evaluate(const Instruction &I) {
  const auto Operand = [&](unsigned N) { return valueOf(I.getOperand(N)); };
  const auto IsOdd = [](const Value *V) {
    return bitsOf(V->getType()) > 64 || V->getType()->isVectorTy();
  };
  if (const auto *Call = dyn_cast<CallBase>(&I))
    return call(*Call);
  if ((IsOdd(&I) || any_of(I.operands(), IsOdd)) && !I.mayReadOrWriteMemory()) {
    M.markUnsupported(
        "vectors and integers wider than 64 bits are not supported");
    return makeNondet(I.getType());
  }
  if (const auto *A = dyn_cast<AllocaInst>(&I)) {
    if (Code.Variables.count(A))
      return {};
    return makeLocal(*A);
  }
  if (const auto *Load = dyn_cast<LoadInst>(&I)) {
    const auto Number = Code.Variables.find(Load->getPointerOperand());
    if (Number == Code.Variables.end()) {
      if (accessesRegister(I, Operand(0), M))
        return makeNondet(I.getType());
      const SymValue D = load(Operand(0), I.getType());
      return Load->isSimple() ? D : makeNondet(I.getType());
    }
    SymValue D = narrowed(Variables[Number->second], M.Where);
    const DILocalVariable *Name = Code.Names.lookup(Number->first);
    // `(void)x` is harmless, and so is a missing return value that the caller
    // ignores.
    if (!I.use_empty() &&
        (Name || !M.At->Caller || !M.At->Caller->At->use_empty()))
      M.check(MayReadUninit, negate(D.Uninit),
              (Name ? Name->getName() : "the result") + " is uninitialized");
    D.Uninit = truth(false);
    return D.Number || !D.Targets.empty() ? D : makeNondet(I.getType());
  }
  if (const auto *Store = dyn_cast<StoreInst>(&I)) {
    const auto Number = Code.Variables.find(Store->getPointerOperand());
    if (Number != Code.Variables.end())
      Variables[Number->second] = Operand(0);
    else if (!accessesRegister(I, Operand(1), M))
      store(Operand(1), Store->getValueOperand()->getType(), Operand(0));
    if (!M.Units.isLibrary(F))
      view(Operand(0),
           M.Units.named(pointeeOf(Code.typeOf(Store->getPointerOperand())),
                         *F.getParent()));
    return {};
  }
  if (isa<AtomicRMWInst>(I) || isa<AtomicCmpXchgInst>(I)) {
    Type *Own = I.getOperand(1)->getType();
    load(Operand(0), Own);
    store(Operand(0), Own, makeNondet(Own));
    return makeNondet(I.getType());
  }
  if (const auto *Element = dyn_cast<GetElementPtrInst>(&I))
    return element(*Element);
  if (const auto *Compare = dyn_cast<ICmpInst>(&I)) {
    if (Compare->isRelational() && I.getOperand(0)->getType()->isPointerTy())
      for (const unsigned N : {0, 1})
        checkOrdered(M, Operand(N));
    noteComparison(M, Operand(0), Operand(1), Compare->isRelational());
    return {compare(Compare->getPredicate(), Operand(0), Operand(1),
                    bitsOf(I.getOperand(0)->getType()))};
  }
  if (const auto *Binary = dyn_cast<BinaryOperator>(&I);
      Binary && bitsOf(I.getType()))
    return checkedArithmetic(M, *Binary, Operand(0), Operand(1));
  if (const auto *Cast = dyn_cast<CastInst>(&I))
    if (auto D = convert(*Cast, Operand(0), M.Layout.getPointerSizeInBits()))
      return *D;
  if (isa<SelectInst>(I)) {
    const Ref If = Operand(0).Number;
    M.branch(If);
    M.branch(negate(If));
    return choose(If, Operand(1), Operand(2), bitsOf(I.getType()));
  }
  if (const auto *Extract = dyn_cast<ExtractValueInst>(&I)) {
    SymValue D = Operand(0);
    for (unsigned Index : Extract->indices())
      D = SymValue(D.Members[Index]);
    return D;
  }
  if (I.mayReadOrWriteMemory() && !isa<FenceInst>(I))
    M.markUnsupported(Twine("'") + I.getOpcodeName() +
                      "' instructions are not supported");
  return makeNondet(I.getType());
}

} // namespace transver::precond
