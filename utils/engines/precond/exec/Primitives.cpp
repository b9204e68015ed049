//===- Primitives.cpp - Intrinsics and contract primitives ----------------===//
// SPDX-License-Identifier: Apache-2.0
//
// The primitives are declared and documented in contracts.h and preconditions.c
// in utils/models/contracts.
//
//===----------------------------------------------------------------------===//

#include "engines/precond/exec/Conventions.h"
#include "engines/precond/exec/FormatScanner.h"
#include "engines/precond/exec/Frame.h"
#include "engines/precond/memory/TermPrinter.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/IR/Constants.h"
#include "llvm/IR/IntrinsicInst.h"
#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace transver::precond {
namespace {

/// Returns the string at \p Pointer if it is a constant.
std::optional<StringRef> literalAt(const SymValue &Pointer) {
  if (Pointer.Targets.size() != 1)
    return std::nullopt;
  const auto &[If, Of, Offset, IsUnknown] = Pointer.Targets[0];
  if (!Of || Of->K != Object::Fixed || !Of->Length || !Offset->isConstant())
    return std::nullopt;
  const auto *Text = dyn_cast<ConstantDataArray>(
      cast<GlobalVariable>(Of->Symbol)->getInitializer());
  return Text ? Text->getAsString().substr(Offset->Constant).split('\0').first
              : "";
}

void havoc(SymbolicExecutor &M, const SymValue &To, Ref Size,
           Event::Effect Does, bool HasNoZero = false) {
  Event E = {Event::Havoc, nullptr, nullptr};
  E.Does = Does;
  E.HasNoZero = HasNoZero;
  E.IsRaw = true;
  M.write(To, Size, E);
}

/// A variadic argument.
struct VarArg {
  SymValue Value;
  const Type *Kind;
};

/// Returns the variadic arguments of the call \p In. Returns std::nullopt if
/// \p In is the function under analysis, whose variadic arguments are unknown.
std::optional<std::vector<VarArg>> getVarArgs(const Frame &In) {
  if (!In.Caller)
    return std::nullopt;
  std::vector<VarArg> All;
  for (size_t I = In.F.arg_size(); I < In.Arguments.size(); ++I)
    All.push_back(
        {In.Arguments[I], In.calledAt()->At->getOperand(I)->getType()});
  return All;
}

/// Returns an upper bound on the characters that \p C prints for \p Value,
/// ignoring width and precision.
Int digitsOf(const Conversion &C, const SymValue &Value,
             const DataLayout &Layout) {
  if (!C.isOf("diuoxX"))
    return C.isOf("fF")                        ? (C.Size == "L" ? 4950 : 320)
           : C.Letter == 'c' && C.Size.empty() ? 1
                                               : 32;
  const Ref N = Value.as({C.bits(Layout.getPointerSizeInBits()), C.isOf("di")});
  const Int Base = C.Letter == 'o' ? 8 : C.isOf("xX") ? 16 : 10;
  Int Count = 1;
  for (Int Rest = std::max(magnitude(N->Low), N->High); Rest >= Base;
       Rest /= Base)
    ++Count;
  return Count + (N->Low < 0) +
         2 * (C.Flags.find_first_of("+ #") != StringRef::npos);
}

/// Models scanf() assigning the first \p Count variadic arguments of \p In.
void scanned(Frame &In, const SymValue &Format, Ref Count) {
  SymbolicExecutor &M = In.M;
  M.length(Format, nullptr);
  const std::vector<VarArg> All = *getVarArgs(In);
  const auto Sizes = getScanfArgumentSizes(literalAt(Format).value_or("%?"),
                                           M.Layout.getPointerSizeInBits());
  if (!Sizes || Sizes->size() > All.size())
    return M.markUnsupported("unsupported format string");
  size_t Next = 0;
  for (const Int Bytes : *Sizes) {
    if (!All[Next].Kind->isPointerTy())
      return M.markUnsupported("unsupported format string");
    const SaveAndRestore<const Path *> Whole(
        M.Where, M.Where ? M.Where->then(less(number(Next), Count)) : nullptr);
    havoc(M, All[Next++].Value, number(Bytes), Event::Initializes);
  }
  M.fact(atMost(Count, number(Next)));
}

/// Marks as unsupported an overlap between the source string of \p Length
/// characters at \p From and the output of \p Count characters at \p To.
void rejectOverlap(SymbolicExecutor &M, const SymValue &To, Ref Count,
                   const SymValue &From, Ref Length) {
  for (const Target &T : To.Targets)
    for (const Target &F : From.Targets)
      if (T.Of && T.Of == F.Of)
        M.markUnsupported(
            "a printed string may overlap the output buffer",
            all({T.If, F.If, atMost(T.Offset, add(F.Offset, Length)),
                 atMost(F.Offset, add(T.Offset, Count))}));
      else
        requireDisjoint(M, T, F, /*NeedsRestrict=*/false);
}

/// Returns true if the function may have written to \p O on the current path.
bool isWrittenTo(const SymbolicExecutor &M, const Object &O) {
  return M.Where && any_of(M.Store.Events, [&](const Event &E) {
           return E.Of == &O && E.K < Event::Free &&
                  !isFalse(E.Where->given(M.Where));
         });
}

/// Uses up the caller's va_list \p List. Recording this as a write makes it
/// visible to later iterations of a loop too.
void consume(SymbolicExecutor &M, Object &List) {
  for (const Event &E : M.Store.Events)
    if (E.Of == &List)
      M.markUnsupported("a va_list may be used twice", E.Where->given(M.Where));
  M.Store.Events.push_back(
      {Event::Havoc, M.Where, &List, number(0), number(0)});
}

/// Makes \p Text read-only, and ends the lifetime of the strings that the same
/// library function has returned before.
void replaceMessage(SymbolicExecutor &M, Object &Text) {
  SetVector<Object *> Earlier;
  for (const Event &E : M.Store.Events)
    if (E.Of && E.Of->IsReadOnly && E.Of->Made->At == M.At->At)
      Earlier.insert(E.Of);
  for (Object *O : Earlier)
    M.Store.Events.push_back({Event::Free, M.Where, O});
  Text.IsReadOnly = true;
  Text.Made = M.At;
}

/// Checks the arguments \p All against the printf() format string \p Format,
/// and returns the number of characters printed. \p In is the frame of the
/// library model of the printf-like function.
Ref printed(Frame &In, const SymValue &Format,
            const std::optional<std::vector<VarArg>> &All) {
  SymbolicExecutor &M = In.M;
  M.length(Format, nullptr);
  const std::optional<StringRef> Text = literalAt(Format);
  if (!Text || !All) {
    // If both the format string and its arguments are inputs of the analyzed
    // function, make it a precondition that they match.
    const Object *Own =
        Format.Targets.size() == 1 ? Format.Targets[0].Of : nullptr;
    if (All || !Own || !Own->IsInput || Format.Targets[0].Offset != number(0) ||
        isWrittenTo(M, *Own))
      M.markUnsupported("the format string is not a constant");
    else
      M.check(
          MayAccessInvalid,
          flag({Meaning::Named, "arguments that fit " + toSource(*Own)}, true),
          "a format string does not match its arguments");
    for (const Event &E : M.Store.Events)
      if (M.Where && E.K == Event::Free && E.Of->isShared())
        M.assume(E.Where->given(M.Where),
                 "no variadic argument points into the freed ",
                 toSource(*E.Of));
    return symbol(0, powerOfTwo(31) - 1);
  }
  ArrayRef<VarArg> Left = *All;
  // Consumes an argument. Bits is its width, or 0 if it is not an integer.
  const auto Next = [&](bool IsPointer, unsigned Bits) -> SymValue {
    if (!Left.empty() && IsPointer == Left[0].Kind->isPointerTy() &&
        Bits == bitsOf(Left[0].Kind))
      return std::exchange(Left, Left.drop_front())[0].Value;
    M.markUnsupported("a format string does not match its arguments");
    return M.Store.makeNondet({4, IsPointer});
  };
  const auto Amount = [&](StringRef Digits) {
    unsigned N = 0;
    (void)Digits.getAsInteger(10, N);
    return Digits == "*" ? Next(false, 32).as({32, true}) : number(N);
  };
  const Ref Zero = number(0);
  Ref Count = Zero;
  // The `%s` arguments and their lengths.
  std::vector<std::pair<SymValue, Ref>> Texts;
  for (StringRef Rest = *Text; !Rest.empty();) {
    if (!Rest.consume_front("%") || Rest.take_front(1) == "%") {
      Rest = Rest.drop_front();
      Count = add(Count, 1);
      continue;
    }
    const Conversion C = Conversion::take(Rest);
    Ref Width = Amount(C.Width), Own = Zero;
    Width = choice(less(Width, Zero), times(Width, -1), Width);
    const Ref Precision = Amount(C.Precision.substr(1));
    if (C.Letter == 's' && C.Size.empty()) {
      // A negative precision means no limit.
      const SymValue From = Next(true, 0);
      Own = M.length(From, C.Precision.empty() ? nullptr
                                               : wrap(Precision, {32, false}));
      Texts.push_back({From, Own});
    } else if (C.isSupportedByPrintf()) {
      const SymValue Value =
          Next(C.Letter == 'p',
               C.Letter == 'c' ? 32
               : C.isOf("diuoxX")
                   ? std::max(C.bits(M.Layout.getPointerSizeInBits()), 32u)
                   : 0);
      const Ref Max =
          add(choice(less(Precision, Zero), Zero, Precision),
              C.isOf("gGeE") ? (C.Precision.empty() || C.Precision == ".*"
                                    ? 15
                                    : 8 + (C.Size == "L"))
                             : digitsOf(C, Value, M.Layout));
      Own = symbol(0, Max->High);
      M.fact(atMost(Own, Max));
    } else {
      M.markUnsupported("unsupported format string");
    }
    Count = add(Count, choice(atMost(Width, Own), Own, Width));
  }
  const bool HasLimit = In.F.getName().contains("snprintf");
  if (HasLimit || In.F.getName().contains("sprintf")) {
    const Ref Last =
        HasLimit
            ? add(In.Arguments[1].as({M.Layout.getPointerSizeInBits(), false}),
                  -1)
            : Count;
    for (const auto &[From, Length] : Texts)
      rejectOverlap(M, In.Arguments[0], choice(less(Last, Count), Last, Count),
                    From, Length);
  }
  return Count;
}

/// Evaluates an `llvm.*.with.overflow` intrinsic to its result and overflow
/// flag.
SymValue checked(SymbolicExecutor &M, const WithOverflowInst &I,
                 const SymValue &A, const SymValue &B) {
  const IntType Type = {bitsOf(I.getLHS()->getType()), I.isSigned()};
  const Ref X = A.as(Type), Y = B.as(Type);
  const Ref Exact = I.getBinaryOp() == Instruction::Add   ? add(X, Y)
                    : I.getBinaryOp() == Instruction::Sub ? subtract(X, Y)
                                                          : multiply(X, Y);
  // If UBSan generated this intrinsic, a branch on the overflow flag follows
  // and is turned into a check. The result can then be assumed not to wrap
  // around.
  const bool IsChecked = I.getMetadata("nosanitize") && I.isSigned() &&
                         M.isCheckEnabled(MayOverflow);
  SymValue Both;
  Both.Members = {{Exact, IsChecked}, {negate(fits(Exact, Type))}};
  return Both;
}

/// Returns true if the types show that the \p Size bytes at \p To and at \p From
/// are either the same or disjoint, as in an assignment of structs.
bool isSameOrDisjoint(const Target &To, const Target &From, Ref Size) {
  const CType A = To.Of->Type, B = From.Of->Type;
  const Int Bytes = Size->Constant;
  if (!isRecord(A) || !isRecord(B) || !Size->isConstant() || Bytes > sizeOf(A))
    return false;
  if (!isSame(A, B))
    return (!contains(A, B) && !contains(B, A)) ||
           Bytes == std::min(sizeOf(A), sizeOf(B));
  const Ref Between = subtract(To.Offset, From.Offset);
  if (!Bytes || divisorOf(Between) % Bytes == 0)
    return true;
  const Int Period = gcd(sizeOf(A), strideOf(Between)),
            Rest = modulo(constantOf(Between), Period);
  return (!Rest || Rest >= Bytes) && Rest + Bytes <= Period;
}

std::optional<SymValue> intrinsic(Frame &In, const IntrinsicInst &Call,
                                  ArrayRef<SymValue> A) {
  SymbolicExecutor &M = In.M;
  if (const auto *I = dyn_cast<WithOverflowInst>(&Call);
      I && bitsOf(I->getLHS()->getType()) > 1 &&
      bitsOf(I->getLHS()->getType()) <= 64)
    return checked(M, *I, A[0], A[1]);
  if (const auto *Bytes = dyn_cast<MemIntrinsic>(&Call)) {
    const Ref Size = A[2].as({bitsOf(Bytes->getLength()->getType()), false});
    if (isa<MemSetInst>(Call))
      M.write(A[0], Size,
              {Event::Fill, nullptr, nullptr, nullptr, nullptr, A[1]});
    else
      M.copy(A[0], A[1], Size);
    if (isa<MemCpyInst>(Call))
      M.forEachTarget(A[0], [&](const Target &To) {
        for (const Target &From : A[1].Targets)
          if (const Ref Between = subtract(To.Offset, From.Offset);
              From.Of == To.Of)
            M.check(
                MayAccessInvalid,
                any({negate(From.If), isZero(Between), atMost(Size, Between),
                     atMost(Size, times(Between, -1))}),
                "the source and destination of a copy overlap");
          else if (From.Of && !isSameOrDisjoint(To, From, Size))
            requireDisjoint(M, To, From);
      });
    return SymValue();
  }
  const unsigned Bits = bitsOf(Call.getType());
  switch (Call.getIntrinsicID()) {
  case Intrinsic::ctlz:
  case Intrinsic::cttz:
    if (Bits > 64)
      return std::nullopt;
    return SymValue{choice(isZero(A[0].as({Bits, false})),
                           In.makeNondet(Call.getType()).Number,
                           symbol(0, Bits - 1))};
  case Intrinsic::ctpop:
    return SymValue{symbol(0, Bits)};
  case Intrinsic::expect:
    return A[0];
  case Intrinsic::vastart:
  case Intrinsic::vacopy:
    // Mark the va_list as initialized with arbitrary contents, so that va_arg()
    // yields arbitrary values. Only the models of the printf() family access
    // the actual arguments, through VarArgFrame.
    M.forEachTarget(A[0], [&](const Target &T) {
      Event Filled = {Event::Havoc, M.Where, T.Of};
      Filled.Does = Event::Initializes;
      M.Store.Events.push_back(Filled);
      if (T.Of->K == Object::Local)
        T.Of->VarArgFrame = A.size() == 1 ? &In
                            : A[1].Targets[0].Of
                                ? A[1].Targets[0].Of->VarArgFrame
                                : nullptr;
    });
    return SymValue();
  case Intrinsic::vaend:
  case Intrinsic::stacksave:
  case Intrinsic::stackrestore:
  case Intrinsic::prefetch:
    return In.makeNondet(Call.getType());
  default:
    // Matched by name, because older LLVM versions lack this intrinsic.
    if (calleeOf(Call)->getName().contains("threadlocal.address"))
      return A[0];
    return std::nullopt;
  }
}

} // namespace

std::optional<SymValue> primitive(Frame &In, const CallBase &Call,
                                  StringRef Name, ArrayRef<SymValue> A) {
  if (const auto *Known = dyn_cast<IntrinsicInst>(&Call))
    return intrinsic(In, *Known, A);
  SymbolicExecutor &M = In.M;
  const auto Size = [&](unsigned I, bool IsSigned = false) {
    return A[I].as({bitsOf(Call.getArgOperand(I)->getType()), IsSigned});
  };
  if (Name.take_front(18) == "__VERIFIER_nondet_" && A.empty() &&
      !Call.getType()->isPointerTy())
    return In.makeNondet(Call.getType());
  if (Name == "__VERIFIER_assume" && A.size() == 1 && A[0].Number) {
    M.fact(isCondition(A[0].Number) ? A[0].Number : negate(isZero(Size(0))));
    return SymValue();
  }
  if (!M.Units.isLibrary(In.F) && Name.take_front(8) != "__needs_")
    return std::nullopt;
  if (!Name.consume_front("__shape_") && !Name.consume_front("__needs_"))
    return std::nullopt;

  if (Name == "between") {
    const Ref Low = Size(0, true), High = Size(1, true);
    const Ref Any = symbol(Low->Low, std::max(Low->Low, High->High));
    M.fact(all({atMost(Low, Any), atMost(Any, High)}));
    return SymValue{Any};
  }
  if (Name == "length" || Name == "length_up_to")
    return SymValue{M.length(A[0], A.size() > 1 ? Size(1) : nullptr)};
  if (Name == "printed_here")
    return SymValue{printed(In, A[0], getVarArgs(In))};
  if (Name == "printed_list") {
    Object *List = A[1].Targets.size() == 1 ? A[1].Targets[0].Of : nullptr;
    if (!List || (!List->VarArgFrame && !List->IsInput))
      M.markUnsupported("the contents of a va_list are unknown");
    else if (List->IsInput)
      consume(M, *List);
    return SymValue{
        printed(In, A[0],
                List && List->VarArgFrame
                    ? getVarArgs(*std::exchange(List->VarArgFrame, nullptr))
                    : std::nullopt)};
  }
  if (Name == "block" || Name == "open")
    return M.allocate(Name == "open" ? Object::LibraryOwned : Object::Block,
                      Size(0));
  if (Name == "changing") {
    const SymValue New = M.allocate(Object::LibraryOwned, Size(0));
    New.Targets[0].Of->IsVolatile = true;
    return New;
  }
  if (Name == "read_only") {
    for (const Target &T : A[0].Targets)
      if (T.Of)
        replaceMessage(M, *T.Of);
    return A[0];
  }
  if (Name == "bytes_at" || Name == "bytes_before")
    return SymValue{forTargets(A[0],
                               [&](const Target &T) {
                                 return !T.Of ? number(0)
                                        : Name == "bytes_at"
                                            ? subtract(T.Of->Capacity, T.Offset)
                                            : add(T.Of->Before, T.Offset);
                               }),
                    true};
  if (Name == "is_block")
    return SymValue{forTargets(A[0], [&](const Target &T) {
      return T.Of ? M.Store.isBlock(T) : truth(false);
    })};

  if (Name == "require") {
    M.check(MayAccessInvalid, negate(isZero(Size(0))),
            "a library function receives an invalid argument");
  } else if (Name == "about") {
    M.Stated = literalAt(A[0]).value_or("");
  } else if (Name == "scanned") {
    scanned(In, A[0], Size(1, true));
  } else if (Name == "assumes") {
    M.Done.Assumes.insert(literalAt(A[0]).value_or("").str());
  } else if (Name == "room" || Name == "reads") {
    M.use(A[0], Size(1), /*Writes=*/false);
    if (Name == "reads")
      M.checkInitialized(A[0], Size(1));
  } else if (Name == "may_write" || Name == "bytes") {
    havoc(M, A[0], Size(1),
          Name == "bytes" ? Event::Initializes : Event::MayInitialize);
  } else if (Name == "write_text") {
    M.use(A[0], add(Size(1), 1), /*Writes=*/true);
    havoc(M, A[0], Size(1), Event::Initializes, /*HasNoZero=*/true);
    SymValue End = A[0];
    for (Target &T : End.Targets)
      T.Offset = add(T.Offset, Size(1));
    M.write(End, number(1),
            {Event::Store, nullptr, nullptr, nullptr, nullptr, {number(0)}});
  } else if (Name == "apart") {
    for (const Target &To : A[0].Targets)
      for (const Target &From : A[1].Targets)
        if (To.Of && To.Of == From.Of)
          M.markUnsupported(
              "copying a string within one object is not supported",
              all({To.If, From.If}));
        else
          requireDisjoint(M, To, From);
  } else if (Name == "free" || Name == "close") {
    M.release(A[0], Name == "free");
  } else if (Name == "move") {
    M.forEachTarget(A[1], [&](const Target &From) {
      const Ref Old = subtract(From.Of->Capacity, From.Offset);
      M.forEachTarget(A[0], [&](const Target &To) {
        M.Store.Events.push_back(
            {Event::Copy, M.Where, To.Of, number(0), Old, {}, From});
      });
    });
  } else {
    M.markUnsupported("the effect of '" + In.F.getName() + "' is not modeled");
  }
  return In.makeNondet(Call.getType());
}

} // namespace transver::precond
