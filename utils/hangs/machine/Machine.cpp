//===- Machine.cpp - Emulating the examined thread ------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "hangs/machine/Machine.h"
#include "hangs/machine/CallModels.h"
#include "hangs/machine/Kernel.h"
#include "hangs/pass/Markers.h"
#include "llvm/Support/SaveAndRestore.h"
#include <cpuid.h>
#include <sys/mman.h>

using namespace llvm;

namespace transver::hangs {

constexpr unsigned MXCSROffset = 24, MXCSRStatusBits = 0x3f;

static State &createLowState() {
  void *Pages = mmap(nullptr, sizeof(State), PROT_READ | PROT_WRITE,
                     MAP_PRIVATE | MAP_ANONYMOUS | MAP_32BIT, -1, 0);
  if (Pages == MAP_FAILED)
    report_bad_alloc_error("no memory for the registers");
  return *new (Pages) State;
}

/// Converts the standard format of XSAVE (Intel's manual, volume 1, 13.4).
static void readExtendedState(const uint8_t *Area, uint8_t *Registers) {
  memcpy(Registers + reg::X87, Area, 160);
  const struct {
    unsigned Component, Count, Size, Offset, Stride;
  } Parts[] = {{1, 16, 16, reg::Vectors, 64},
               {2, 16, 16, reg::Vectors + 16, 64},
               {5, 8, 8, reg::Masks, 8},
               {6, 16, 32, reg::Vectors + 32, 64},
               {7, 16, 64, reg::Vectors + 16 * 64, 64}};
  for (const auto &Part : Parts) {
    unsigned Start = 160, Unused;
    if (Part.Component == 1 || (Area[512] >> Part.Component & 1 &&
                                __get_cpuid_count(13, Part.Component, &Unused,
                                                  &Start, &Unused, &Unused)))
      for (unsigned I = 0; I < Part.Count; ++I)
        memcpy(Registers + Part.Offset + I * Part.Stride,
               Area + Start + I * Part.Size, Part.Size);
  }
}

Machine::Machine(Process &P)
    : P(P), Files(P), Mem(P), Word(P.Request.WordSize), S(createLowState()),
      AddressMask(maskTrailingOnes<uint64_t>(8 * Word)),
      Decode(Word, S.Registers.Values) {
  const HangRequest &Request = P.Request;
  memcpy(S.Registers.Values, Request.Registers, sizeof Request.Registers);
  S.Registers.set(FlagsRegister,
                  {Request.Flags << 8 | (Request.Flags >> 11 & 1)});
  readExtendedState(Request.ExtendedState, S.Registers.Values);
  // The stubs must round as the program does.
  __builtin_ia32_ldmxcsr(readInteger(Request.ExtendedState + MXCSROffset, 4));
  S.PC = Request.PC;
  Mem.Stack = {S.sp() - (8 << 20), S.sp() + (8 << 20)};
  Os = std::make_unique<Kernel>(*this);
  Lib = std::make_unique<Library>(*this);
  Lib->findFunctions();
}

Machine::~Machine() {
  S.~State();
  munmap(&S, sizeof S);
}

State Machine::save() {
  Budget -= 50 + S.Pages.size();
  for (CachedPage &Entry : Cache)
    Entry.IsOwn = false;
  return S;
}

void Machine::restore(const State &Saved) {
  Budget -= 50 + Saved.Pages.size();
  Cache.fill({});
  ZeroFlagKnownAt = 0;
  S = Saved;
}

void Machine::freeze() {
  Others = {};
  Volatile.clear();
  Cache.fill({});
  Mem.freeze();
}

//===-- Memory ------------------------------------------------------------===//

inline Machine::CachedPage &Machine::cachedPage(uint64_t Number) {
  CachedPage &Entry = Cache[Number % Cache.size()];
  if (LLVM_UNLIKELY(Entry.Number != Number)) {
    Budget -= 20;
    Entry = {Number, const_cast<Page *>(&Mem.page(S, Number)),
             Mem.initialPage(Number).Kind};
  }
  return Entry;
}

bool Machine::read(uint64_t Address, size_t Size, uint8_t *Values,
                   uint8_t *Labels) {
  const size_t Offset = Address % PageSize;
  if (const size_t Part = PageSize - Offset; LLVM_UNLIKELY(Part < Size))
    return read(Address, Part, Values, Labels) &&
           read(Address + Part, Size - Part, Values + Part, Labels + Part);
  const CachedPage &From = cachedPage(Address / PageSize);
  copyBytes(Values, From.Contents->Values + Offset, Size);
  copyBytes(Labels, From.Contents->Labels + Offset, Size);
  if (!S.Summarized.empty() &&
      (S.isSummarized(Address) || S.isSummarized(Address + Size - 1)))
    memset(Labels, Unknown, Size);
  if (LLVM_UNLIKELY(From.Kind == PageKind::Signaled))
    for (size_t I = 0; I < Size; ++I)
      if (Mem.isWrittenByHandler(Address + I))
        Labels[I] = Unknown;
  return From.Kind != PageKind::Unmapped;
}

bool Machine::write(uint64_t Address, size_t Size, const uint8_t *Values,
                    const uint8_t *Labels) {
  const size_t Offset = Address % PageSize;
  if (const size_t Part = PageSize - Offset; LLVM_UNLIKELY(Part < Size))
    return write(Address, Part, Values, Labels) &&
           write(Address + Part, Size - Part, Values + Part, Labels + Part);
  CachedPage &To = cachedPage(Address / PageSize);
  if (LLVM_UNLIKELY(!To.IsOwn)) {
    if (To.Kind != PageKind::Writable && To.Kind != PageKind::Signaled)
      return To.Kind == PageKind::External || To.Kind == PageKind::Shadow;
    To.Contents = &Mem.ownPage(S, To.Number);
    To.IsOwn = true;
  }
  copyBytes(To.Contents->Values + Offset, Values, Size);
  copyBytes(To.Contents->Labels + Offset, Labels, Size);
  return true;
}

Value Machine::peek(uint64_t Address, uint16_t Size) {
  LabeledBytes<8> Bytes;
  return read(Address, Size, Bytes.Values, Bytes.Labels)
             ? Bytes.get({0, Size}, Word)
             : Value{0, Unknown};
}

std::optional<std::string> Machine::readString(Value Address) {
  std::string Text;
  for (; !Address.L && --Budget > 0; ++Address.Bits) {
    const Value Byte = peek(Address.Bits, 1);
    if (Byte.L)
      break;
    if (!Byte.Bits)
      return Text;
    Text += char(Byte.Bits);
  }
  return std::nullopt;
}

bool Machine::poke(uint64_t Address, uint16_t Size, Value V) {
  LabeledBytes<8> Bytes;
  Bytes.set({0, 8}, V);
  return write(Address, Size, Bytes.Values, Bytes.Labels);
}

/// Without a data race, only an atomic or volatile access, or one under a lock,
/// can see a write of another thread. The first two are marked only in
/// instrumented code. CallModels.cpp knows where the C library synchronizes.
bool Machine::isShared(const Instruction &I, uint64_t Address) {
  if (Volatile.count(Address))
    return true;
  if (!Others.HasThreads || I.K == Instruction::Jump ||
      cachedPage(Address / PageSize).Kind == PageKind::ReadOnly ||
      Mem.Shadow.contains(Address) ||
      // The program may have published the address of its own such variables.
      (I.IsThreadLocal && (I.IsSystem || Address >= P.Request.ThreadPointer)))
    return false;
  if (const Value Locks = get(reg::HeldMutex); Locks.Bits || Locks.L) {
    // A local variable of the first frame may be shared too.
    return S.Frames.empty() ||
           !AddressRange{S.sp() - 128, S.Frames[0].SP}.contains(Address);
  }
  return !I.IsSystem && !S.Frames.empty() && !S.Frames.back().IsInstrumented &&
         !AddressRange{S.sp() - 128, S.Frames[0].SP}.contains(Address);
}

inline Event Machine::loadOperand(const Instruction &I, Value Address) {
  const bool IsMapped =
      read(Address.Bits, I.MemorySize, S.Registers.Values + reg::Operand,
           S.Registers.Labels + reg::Operand);
  if (Address.L ||
      ((Others.HasThreads || !Volatile.empty()) && isShared(I, Address.Bits)))
    S.Registers.label({reg::Operand, I.MemorySize}, Unknown);
  if (OnAccess && !Address.L)
    OnAccess(Address.Bits, I.MemorySize, false);
  return IsMapped || Address.L ? Event::None : Event::Unsupported;
}

Event Machine::storeSomewhere(Value Address) {
  return labelOfSum(Address, {0, Unknown}) == Buffer || DropsUnknownStores ||
                 TrustsElements
             ? Event::None
             : Event::UnknownStore;
}

inline Event Machine::storeOperand(const Instruction &I, Value Address) {
  if (Address.L)
    return storeSomewhere(Address);
  if (OnAccess)
    OnAccess(Address.Bits, I.MemorySize, true);
  return write(Address.Bits, I.MemorySize, S.Registers.Values + reg::Operand,
               S.Registers.Labels + reg::Operand)
             ? Event::None
             : Event::Unsupported;
}

Event Machine::copy(Value To, Value From, Value Size) {
  if (From.L || To.L || Size.L || !Size.Bits || isTooLarge(To, Size))
    return fill(To, {0, Unknown}, Size);
  if (Size.Bits / 16 > uint64_t(std::max<int64_t>(Budget, 0)))
    return Event::OutOfBudget;
  Budget -= Size.Bits / 16;
  if (OnAccess) {
    OnAccess(From.Bits, Size.Bits, false);
    OnAccess(To.Bits, Size.Bits, true);
  }
  if (Others.HasThreads && isShared(next(), From.Bits))
    return fill(To, {0, Unknown}, Size);
  uint8_t Values[256], Labels[256];
  for (uint64_t Done = 0, Part; Done < Size.Bits; Done += Part) {
    Part = std::min(sizeof Values, Size.Bits - Done);
    const uint64_t At = To.Bits < From.Bits ? Done : Size.Bits - Done - Part;
    if (!read(From.Bits + At, Part, Values, Labels) ||
        !write(To.Bits + At, Part, Values, Labels))
      return Event::Unsupported;
  }
  return Event::None;
}

Event Machine::fill(Value To, Value Byte, Value Size) {
  if (!Size.L && !Size.Bits)
    return Event::None;
  if (To.L || Size.L || isTooLarge(To, Size))
    return storeSomewhere(To);
  if (Size.Bits / 16 > uint64_t(std::max<int64_t>(Budget, 0)))
    return Event::OutOfBudget;
  Budget -= Size.Bits / 16;
  if (OnAccess)
    OnAccess(To.Bits, Size.Bits, true);
  uint8_t Values[256], Labels[256];
  memset(Values, Byte.Bits, sizeof Values);
  memset(Labels, Byte.L ? Unknown : Known, sizeof Labels);
  for (uint64_t Done = 0; Done < Size.Bits; Done += sizeof Values)
    if (!write(To.Bits + Done, std::min(sizeof Values, Size.Bits - Done),
               Values, Labels))
      return Event::Unsupported;
  return Event::None;
}

Value Machine::addressOf(const Instruction &I, bool MayWrite) {
  Value Address = get(I.Base);
  if (I.Index.Size) {
    Value Index = get(I.Index);
    if (I.Scale > 1)
      Index = {Index.Bits * I.Scale, Index.L ? Unknown : Known};
    if (Address.L || Index.L)
      Address.L = MayWrite ? labelOfSum(Address, Index) : Unknown;
    Address.Bits += Index.Bits;
  }
  if (I.IsThreadLocal)
    Address.Bits += P.Request.ThreadPointer;
  Address.Bits = (Address.Bits + I.Displacement) & AddressMask;
  return Address;
}

//===-- Instructions ------------------------------------------------------===//

void Machine::set(Slice To, Value V) {
  S.Registers.set(To, V);
  if (const Slice Upper = clearedBy(To); Upper.Size)
    S.Registers.set(Upper, {});
}

Event Machine::push(Value V) {
  const Value SP = get(reg::SP);
  if (SP.L || !poke(SP.Bits - Word, Word, V))
    return Event::Unsupported;
  set(reg::SP, {SP.Bits - Word});
  return Event::None;
}

Event Machine::pop(Value &V) {
  const Value SP = get(reg::SP);
  V = peek(SP.Bits, Word);
  set(reg::SP, {SP.Bits + Word, SP.L});
  return SP.L ? Event::Unsupported : Event::None;
}

Event Machine::returnToCaller(uint64_t Popped) {
  const bool IsLeft = S.Frames.empty();
  if (!S.Frames.empty() && S.Frames.back().SP == S.sp())
    S.Frames.pop_back();
  Value To;
  if (pop(To) != Event::None || To.L)
    return Event::UnknownTarget;
  set(reg::SP, {S.sp() + Popped});
  S.PC = To.Bits;
  return IsLeft ? Event::Left : Event::None;
}

const Instruction &Machine::fetch() {
  const Instruction **Link =
      Next ? &Next->Successors[S.PC != Next->end()] : &Next;
  if (*Link && (*Link)->PC == S.PC)
    return *(Next = *Link);
  // The two greatest keys are reserved.
  const Instruction *&Found = InstructionAt[std::min(S.PC, UINT64_MAX - 2)];
  if (!Found) {
    Budget -= 50;
    LabeledBytes<Decoder::MaxLength> Code;
    read(S.PC, sizeof Code.Values, Code.Values, Code.Labels);
    Instruction &I =
        Instructions.emplace_back(Decode.decode(Code.Values, S.PC));
    const Mapping *M = P.mappingAt(S.PC);
    if (!M || M->IsWritable || M->IsShared) // The code may change.
      I.K = Instruction::Unsupported;
    else if (M->Path == "[vdso]")
      I.K = Instruction::ReadsClock;
    I.IsSystem = M && M->IsSystem;
    I.Model = Lib->modelAt(S.PC);
    Found = &I;
  }
  return *(Next = *Link = Found);
}

inline Event Machine::executeNative(const Instruction &I) {
  RegisterFile &R = S.Registers;
  Value Address;
  if (I.MemorySize) {
    Address = addressOf(I, I.Stores);
    if (I.Loads && loadOperand(I, Address) != Event::None)
      return Event::Unsupported;
  }
  if (I.K == Instruction::Move) {
    const uint64_t Bits = I.Last.Size ? readInteger(R.Values + I.Last.Offset,
                                                    I.Last.Size)
                          : I.First.Size == 4 ? uint32_t(I.Immediate)
                                              : I.Immediate,
                   Labels = readInteger(R.Labels + I.Last.Offset, I.Last.Size);
    const size_t Size = I.First.Size == 4 ? 8 : I.First.Size;
    copyBytes(R.Values + I.First.Offset, &Bits, Size);
    copyBytes(R.Labels + I.First.Offset, &Labels, Size);
  } else {
    bool IsKnown = R.isKnown(I.FlagsRead);
    for (const Slice Input : I.Inputs)
      IsKnown &= R.isKnown(Input);
    if (IsKnown) {
      if (I.Rule != Instruction::Divide)
        runStub(I);
      else if (!runTrappingStub(I))
        return Event::Ends;
      for (const Slice Output : I.Outputs)
        R.label({Output.Offset, uint16_t(Output.Size == 4 ? 8 : Output.Size)},
                Known);
      if (I.FlagsWritten.Size)
        R.label(I.FlagsWritten, Known);
    } else {
      executeWithUnknowns(I);
    }
    if (I.Cleared.Size) {
      memset(R.Values + I.Cleared.Offset, 0, I.Cleared.Size);
      R.label(I.Cleared, Known);
    }
  }
  return I.Stores ? storeOperand(I, Address) : Event::None;
}

Event Machine::executeTransfer(const Instruction &I) {
  if (I.MemorySize && loadOperand(I, addressOf(I, false)) != Event::None)
    return Event::Unsupported;
  const Value To = operand(I, I.First);
  if (To.L && !(TrustsElements && I.K == Instruction::Jump &&
                isInt<16>(To.Bits - I.PC)))
    return Event::UnknownTarget;
  S.PC = To.Bits;
  if (I.K == Instruction::Jump) {
    // longjmp() and exceptions discard frames.
    if (S.Frames.empty() || S.Frames.back().SP >= S.sp())
      return Event::None;
    const bool IsLeft = S.sp() > S.Frames[0].SP + Word;
    while (!S.Frames.empty() && S.Frames.back().SP < S.sp())
      S.Frames.pop_back();
    return IsLeft ? Event::Left : Event::None;
  }
  // A call of the next instruction only obtains the program counter.
  if (const Event E = push({I.end()}); E != Event::None || S.PC == I.end())
    return E;
  S.Frames.push_back({I.end(), S.sp()});
  return Target.IsCall && I.end() == Target.PC ? Event::Head : Event::None;
}

Event Machine::executeString(const Instruction &I) {
  const Value Count = I.IsRepeated ? get(reg::CX) : Value{1}, To = get(reg::DI),
              From = get(reg::SI);
  if (Count.L || To.L)
    return Event::UnknownStore;
  if (Count.Bits > uint64_t(Budget))
    return Event::OutOfBudget;
  Budget -= Count.Bits;
  const uint64_t Size = Count.Bits * I.MemorySize;
  for (uint64_t At = 0; At < Size; At += I.MemorySize) {
    if (I.K == Instruction::FillString)
      S.Registers.set({reg::Operand, 8}, get({reg::AX, I.MemorySize}));
    else if (loadOperand(I, {From.Bits + At, From.L}) != Event::None)
      return Event::Unsupported;
    if (storeOperand(I, {To.Bits + At}) != Event::None)
      return Event::Unsupported;
  }
  set(reg::DI, {To.Bits + Size});
  if (I.K == Instruction::CopyString)
    set(reg::SI, {From.Bits + Size, From.L});
  if (I.IsRepeated)
    set(reg::CX, {});
  return Event::None;
}

Event Machine::executeRare(const Instruction &I) {
  RegisterFile &R = S.Registers;
  switch (I.K) {
  case Instruction::CopyString:
  case Instruction::FillString:
    return executeString(I);
  case Instruction::ClearUpperVectors:
    for (unsigned Vector = 0; Vector < 16; ++Vector) {
      const uint16_t At = reg::Vectors + 64 * Vector + 16;
      memset(R.Values + At, 0, 48);
      R.label({At, 48}, Known);
    }
    return Event::None;
  case Instruction::RestoreVectors: // Only lazy binding does this.
    R.label({reg::Vectors, 32 * 64}, Unknown);
    return I.IsSystem ? Event::None : Event::Unsupported;
  case Instruction::ReadFloatModes:
  case Instruction::WriteFloatModes: {
    // The exception flags are not part of the state, and the modes are fixed.
    const Value Address = addressOf(I, true);
    const uint64_t Modes = __builtin_ia32_stmxcsr() & ~MXCSRStatusBits;
    if (!I.IsSystem || Address.L)
      return Event::Unsupported;
    if (I.K == Instruction::ReadFloatModes)
      poke(Address.Bits, 4, {Modes});
    const Value New = peek(Address.Bits, 4);
    return !New.L && New.Bits == Modes ? Event::None : Event::Unsupported;
  }
  case Instruction::SystemCall:
    return Os->call();
  case Instruction::ReadsClock:
    return Event::Waits;
  default:
    return Event::Unsupported;
  }
}

inline Event Machine::execute(const Instruction &I) {
  Event Result = Event::None;
  switch (Value V; I.K) {
  case Instruction::Native:
  case Instruction::Move:
    Result = executeNative(I);
    break;
  case Instruction::LoadAddress: {
    uint8_t *Labels = S.Registers.Labels;
    const uint64_t Inputs = readInteger(Labels + I.Base.Offset, I.Base.Size) |
                            readInteger(Labels + I.Index.Offset, I.Index.Size);
    set(I.First, V = addressOf(I, I.First.Size == Word));
    if (V.L == Unknown) // Carries only move up.
      memset(Labels + I.First.Offset, Known,
             std::min<size_t>(__builtin_ctzll(Inputs) / 8, I.First.Size));
    break;
  }
  case Instruction::Push:
    if (I.MemorySize)
      Result = loadOperand(I, addressOf(I, false));
    if (Result == Event::None)
      Result = push(operand(I, I.First));
    break;
  case Instruction::Pop:
    Result = I.MemorySize ? Event::Unsupported : pop(V);
    set(I.First, V);
    break;
  case Instruction::Leave:
    set(reg::SP, get(reg::BP));
    Result = pop(V);
    set(reg::BP, V);
    break;
  case Instruction::Call:
  case Instruction::Jump:
    return executeTransfer(I);
  case Instruction::Return:
    return returnToCaller(I.Immediate);
  case Instruction::Branch:
    if (!S.Registers.isKnown(I.FlagsRead) &&
        !(std::exchange(ZeroFlagKnownAt, 0) == I.PC && I.Condition / 2 == 2))
      return Event::UnknownBranch;
    ++KnownBranches;
    S.PC = holds(I.Condition, get(FlagsRegister).Bits) ? I.Immediate : I.end();
    return Event::None;
  case Instruction::LoopHead:
    S.Registers.set(FlagsRegister, {});
    if (I.end() == Target.PC && S.Frames.empty())
      Result = Event::Head;
    break;
  case Instruction::LoopExit:
    if (S.Frames.empty() && Target.LastLoop &&
        (I.Immediate ^ Target.FirstLoop) >> marker::LoopBits == 0 &&
        (I.Immediate < Target.FirstLoop || I.Immediate > Target.LastLoop))
      Result = Event::Left;
    break;
  case Instruction::FunctionEntry:
    if (!S.Frames.empty())
      S.Frames.back().IsInstrumented = I.Immediate;
    break;
  case Instruction::VolatileLoad:
    V = addressOf(I, false);
    if (const Mapping *Around = P.mappingAt(V.Bits);
        Others.HasThreads || Others.HasHandlers ||
        (Around && !isFrozen() &&
         (Around->IsShared || (Around->Inode && !P.moduleAt(V.Bits)))))
      Volatile.insert(V.Bits & INT64_MAX);
    break;
  case Instruction::Nop:
  case Instruction::PollingLoad:
    break;
  default:
    Result = executeRare(I);
  }
  if (Result <= Event::Left)
    S.PC = I.end();
  return Result;
}

Event Machine::step() {
  const Instruction &I = next();
  if (--Budget < 0)
    return Event::OutOfBudget;
  if (LLVM_UNLIKELY(I.Model))
    if (const std::optional<Event> Result = Lib->call(I.Model))
      return *Result;
  const Event Result = execute(I);
  if (Result == Event::Head)
    Lib->discardOutput();
  return Result;
}

Event Machine::run() {
  while (true)
    if (const Event Result = step(); Result != Event::None)
      return Result;
}

bool Machine::takesBranch() {
  return holds(next().Condition, get(FlagsRegister).Bits);
}

void Machine::enter(uint64_t Function, ArrayRef<Value> Arguments) {
  set(reg::SP, {alignDown(S.sp() - 512, 16)});
  for (size_t N = 0; N < Arguments.size(); ++N)
    if (Word == 8)
      set(ArgumentRegisters[N], Arguments[N]);
    else
      poke(S.sp() + 4 * N, 4, Arguments[N]);
  push({0});
  S.Frames.clear();
  S.PC = Function;
}

std::optional<uint64_t> Machine::evaluate(uint64_t Function,
                                          uint64_t Argument) {
  const State Before = save();
  const SaveAndRestore<int64_t> OwnBudget(Budget, 1000000);
  const SaveAndRestore<Head> NoHead(Target, {});
  const SaveAndRestore<bool> Alone(Others.HasThreads, false);
  const SaveAndRestore<decltype(OnAccess)> Unobserved(OnAccess, nullptr);
  enter(Function, Value{Argument});
  const bool Returns = run() == Event::Left;
  const Value Result = get(reg::AX);
  restore(Before);
  return Returns && !Result.L ? std::optional(Result.Bits) : std::nullopt;
}

} // namespace transver::hangs
