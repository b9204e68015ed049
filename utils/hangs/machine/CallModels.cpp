//===- CallModels.cpp - Models of some functions --------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "hangs/machine/CallModels.h"
#include "hangs/machine/Kernel.h"
#include "shared/LibraryTable.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/SaveAndRestore.h"
#include <dlfcn.h>
#include <sys/syscall.h>

using namespace llvm;

namespace transver::hangs {
namespace {

enum Model : uint8_t {
  NoModel,
  Ignored,
  ReturnsNull,
  Reports,
  Exits,
  Aborts,
  Logs,
  Selects,
  Time,
  GetTimeOfDay,
  ClockGetTime,
  Polls,
  Synchronizes,
  Locks,
  Unlocks,
  Intercepts,
  Malloc,
  Calloc,
  Realloc,
  Free,
  UsableSize,
  Memmove,
  Memset,
  Strlen,
  Strcpy,
  Sprintf,
  Snprintf,
  CheckedSnprintf,
  Printf,
  CheckedPrintf,
  Fprintf,
  CheckedFprintf,
  Puts,
  Fputs,
  Fwrite,
  Data, ///< Only its address is needed.
};

/// The functions that the emulator implements itself, and those of runtimes. An
/// exact name takes precedence over a prefix.
constexpr std::pair<Model, const char *> ModeledNames[] = {
    {Ignored,
     "__sanitizer_cov_* __sanitizer_weak_hook* "
     "__asan_load* __asan_store* __asan_set_shadow* __asan_stack_free* "
     "__asan_alloca* __asan_handle_no_return __ubsan_handle_* "
     "__tsan_read* __tsan_write* __tsan_unaligned_* __tsan_func_* "
     "__cmplog_*"},
    {ReturnsNull, "__asan_stack_malloc*"},
    {Reports, "__asan_report_* __stack_chk_fail"},
    {Polls, "__tsan_atomic* __VERIFIER_nondet_*"},
    {Synchronizes, "transver_sleep transver_usleep transver_nanosleep "
                   "transver_select transver_pselect transver_poll"},
    {Selects, "select"},
    {Logs, "syslog vsyslog __syslog_chk __vsyslog_chk"},
    {Locks, "pthread_mutex_lock"},
    {Unlocks, "pthread_mutex_unlock"},
    {Intercepts, "__interceptor_* ___interceptor_*"},
    {Malloc, "malloc _Znwm _Znam"},
    {Calloc, "calloc"},
    {Realloc, "realloc"},
    {Free, "free _ZdlPv _ZdaPv _ZdlPvm _ZdaPvm"},
    {UsableSize, "malloc_usable_size"},
    {Memmove, "memcpy memmove __asan_memcpy __asan_memmove __tsan_memcpy "
              "__tsan_memmove"},
    {Memset, "memset __asan_memset __tsan_memset"},
    {Strlen, "strlen"},
    {Strcpy, "strcpy strncpy strcat strncat"},
    {Sprintf, "sprintf vsprintf __sprintf_chk"},
    {Snprintf, "snprintf vsnprintf"},
    {CheckedSnprintf, "__snprintf_chk __vsnprintf_chk"},
    {Printf, "printf vprintf"},
    {CheckedPrintf, "__printf_chk __vprintf_chk"},
    {Fprintf, "fprintf vfprintf"},
    {CheckedFprintf, "__fprintf_chk __vfprintf_chk"},
    {Puts, "puts"},
    {Fputs, "fputs fputs_unlocked"},
    {Fwrite, "fwrite fwrite_unlocked"},
    // In a test, this is a choice of the woven automaton, and always false.
    {NoModel, "__VERIFIER_nondet_bool"},
    {Data, "stdout _IO_list_all _IO_file_jumps __asan_init "
           "__afl_fuzz_ptr __sanitizer_get_allocated_size"}};

/// Looks names up in ModeledNames and the library table. An executable may have 100,000 symbols.
class ModelIndex {
public:
  ModelIndex() {
    for (const auto &[Kind, Names] : ModeledNames)
      for (StringRef Name : split(Names, " "))
        add(Name, Kind);
    constexpr std::pair<Trait, Model> ByTrait[] = {
        {Trait::Exits, Exits},
        {Trait::RaisesAbort, Aborts},
        {Trait::FailsAssertion, Aborts},
        {Trait::ExitsThread, Exits},
        {Trait::PollsEnvironment, Polls},
        {Trait::ObservesThreads, Synchronizes}};
    for (const auto &[Class, Kind] : ByTrait)
      for (const std::string &Name : functionsOf(Class))
        add(Name, Kind);
    // Only the function that signals the process itself may end it.
    for (const std::string &Name : functionsOf(Trait::SendsSignal))
      if (has(Name, Trait::HandlesSignals))
        add(Name, Exits);
  }
  Model lookup(StringRef Name) const {
    if (Name.size() >= 4)
      for (const Entry &E : Buckets[hash(Name)])
        if (E.IsPrefix ? hasPrefix(Name, E.Name) : Name == E.Name)
          return E.Kind;
    return NoModel;
  }

private:
  struct Entry {
    StringRef Name;
    bool IsPrefix;
    Model Kind;
  };
  void add(StringRef Name, Model Kind) {
    std::vector<Entry> &Bucket = Buckets[hash(Name)];
    const bool IsPrefix = Name.consume_back("*");
    Bucket.insert(IsPrefix ? Bucket.end() : Bucket.begin(),
                  {Name, IsPrefix, Kind});
  }
  static unsigned hash(StringRef Name) {
    return readInteger(Name.bytes_begin(), 4) % 251;
  }
  std::vector<Entry> Buckets[251];
};

/// The members of glibc's FILE, which are part of its ABI.
struct StreamLayout {
  explicit StreamLayout(unsigned Word)
      : WriteBase(4 * Word), WritePointer(5 * Word), WriteEnd(6 * Word),
        Chain(13 * Word), Descriptor(14 * Word), Position(Word == 8 ? 144 : 76),
        Functions(Word == 8 ? 216 : 148) {}
  const unsigned WriteBase, WritePointer, WriteEnd, Chain, Descriptor, Position,
      Functions;
  static constexpr unsigned HasError = 0x20, IsPutting = 0x800;
};

/// A reallocation of more bytes than this copies lazily, or summarizes.
constexpr uint64_t MaxCopied = 4096;

/// Returns true if \p Format has no conversion that writes through its argument.
bool onlyReadsArguments(StringRef Format) {
  while (Format.contains('%')) {
    Format = Format.split('%').second.ltrim("0123456789$#-+ '.*hlqLjzt");
    if (Format.consume_front("n"))
      return false;
    Format = Format.substr(1);
  }
  return true;
}

} // namespace

void Library::findFunctions() {
  const ModelIndex Index;
  std::vector<std::pair<Symbol, Model>> Found;
  M.P.forEachSymbol([&](StringRef Name, Symbol Sym, bool IsSystem) {
    Name = Name.split('@').first;
    if (IsSystem && !Interceptors.empty())
      SystemSymbols.try_emplace(Name, Sym);
    Model Kind = Index.lookup(Name);
    if (Kind == Ignored &&
        (Name.contains("_abort") || Name.contains("unreach")))
      Kind = Reports;
    if (!Kind && M.P.Request.IsTest && Name.consume_front("__wrap_") &&
        !(Kind = Index.lookup(Name)))
      Interceptors[Sym.Address] = Name;
    if (Kind == Intercepts)
      Interceptors[Sym.Address] = Name.split("interceptor_").second;
    else if (Kind)
      Found.emplace_back(Sym, Kind);
    if (Kind == Data || Kind == UsableSize)
      Symbols.try_emplace(Name, Sym);
  });
  if (resolve("__asan_init"))
    M.Mem.Shadow = M.Word == 8 ? AddressRange{0x7fff8000, 0x10007fff8000}
                               : AddressRange{0x20000000, 0x40000000};
  // AFL++ does not change its input in shared memory during an execution.
  if (const uint64_t Input = resolve("__afl_fuzz_ptr"); (HasAFL = Input))
    if (const Mapping *Shared = M.P.mappingAt(M.peek(Input, M.Word).Bits))
      M.Mem.Private = {Shared->Begin, Shared->End};
  for (const auto &[Sym, Kind] : Found)
    if (Kind != Data)
      Models[Sym.IsResolver ? M.evaluate(Sym.Address, 0).value_or(0)
                            : Sym.Address] = Kind;

  if (M.Word == 8)
    findClocks();

  // Another thread may be changing the list.
  const StreamLayout Layout(M.Word);
  Value Stream = M.peek(resolve("_IO_list_all"), M.Word);
  for (unsigned Count = 0; Stream.Bits && !Stream.L && Count < 256; ++Count) {
    if (descriptorOf(Stream))
      OutputStreams.push_back(Stream.Bits);
    Stream = M.peek(Stream.Bits + Layout.Chain, M.Word);
  }
}

/// The kernel gives the analyzer the same vDSO as the program.
void Library::findClocks() {
  void *Own = dlopen("linux-vdso.so.1", RTLD_LAZY | RTLD_NOLOAD);
  constexpr std::pair<const char *, Model> Clocks[] = {
      {"__vdso_time", Time},
      {"__vdso_gettimeofday", GetTimeOfDay},
      {"__vdso_clock_gettime", ClockGetTime}};
  for (const Mapping &Its : M.P.mappings())
    if (Own && Its.Path == "[vdso]")
      for (const auto &[Name, Kind] : Clocks)
        if (Dl_info Info; dladdr(dlsym(Own, Name), &Info))
          Models[Its.Begin + reinterpret_cast<uint64_t>(Info.dli_saddr) -
                 reinterpret_cast<uint64_t>(Info.dli_fbase)] = Kind;
}

uint64_t Library::resolve(StringRef Name) {
  return Symbols.lookup(Name).Address;
}

uint8_t Library::modelAt(uint64_t PC) {
  const uint8_t Kind = Models.lookup(PC);
  if (!Kind)
    return Interceptors.count(PC) ? Intercepts : NoModel;
  // The marker follows the prologue, and so precedes any jump or return.
  LabeledBytes<Decoder::MaxLength> Code;
  for (unsigned Count = 0; Count < 32 && !M.P.mappingAt(PC)->IsSystem;
       ++Count) {
    M.read(PC, sizeof Code.Values, Code.Values, Code.Labels);
    const Instruction I = M.Decode.decode(Code.Values, PC);
    if (I.K == Instruction::FunctionEntry)
      return NoModel;
    if (I.K == Instruction::Return || I.K == Instruction::Jump ||
        !M.P.mappingAt(PC = I.end()))
      break;
  }
  return Kind;
}

Value Library::argument(unsigned Index, uint16_t Size) {
  Size = Size ? Size : M.Word;
  const unsigned InRegisters = M.Word == 8 ? std::size(ArgumentRegisters) : 0;
  return Index < InRegisters
             ? M.get({ArgumentRegisters[Index], Size})
             : M.peek(S.sp() + (Index - InRegisters + 1) * M.Word, Size);
}

Event Library::finish(Value Result, Event Effect) {
  if (Effect != Event::None)
    return Effect;
  M.set(reg::AX, Result);
  return M.returnToCaller();
}

//===-- Allocation --------------------------------------------------------===//

const Block *Library::blockOf(Value Pointer) {
  if (Pointer.L)
    return nullptr;
  if (const Block *B = M.Mem.blockAt(Pointer.Bits);
      (B && B->contains(Pointer.Bits)) || M.Mem.isEmulated(Pointer.Bits))
    return B && B->Begin == Pointer.Bits ? B : nullptr;
  const uint64_t Sanitizer = resolve("__sanitizer_get_allocated_size");
  const std::optional<uint64_t> Size = M.evaluate(
      Sanitizer ? Sanitizer : resolve("malloc_usable_size"), Pointer.Bits);
  return Size && *Size ? &M.Mem.addBlock(Pointer.Bits, *Size) : nullptr;
}

Event Library::allocate(Value Size, bool IsZeroed) {
  ++Seen.Allocations;
  if (Fails)
    return finish({});
  if (Size.L)
    return finish({0, Buffer});
  const Block *B = M.Mem.allocate(S, Size.Bits);
  if (!B)
    return Event::Unsupported;
  if (M.IsAbstract && IsZeroed && Size.Bits > 16 * MaxCopied)
    S.summarize(*B);
  else if (IsZeroed)
    return finish({B->Begin}, M.fill({B->Begin}, {}, Size));
  return finish({B->Begin});
}

Event Library::reallocate(Value Pointer, Value Size) {
  if ((!Pointer.L && !Pointer.Bits) || Fails)
    return allocate(Size);
  if (!Size.L && !Size.Bits)
    return release(Pointer);
  ++Seen.Allocations;
  ++Seen.Reallocations;
  const Block *Old = blockOf(Pointer);
  if (!Old && !Pointer.L)
    return Event::Unsupported;
  if (!Old || Size.L || S.isSummarized(Old->Begin) ||
      (M.IsAbstract && Size.Bits > MaxCopied)) {
    if (Old)
      S.summarize(*Old);
    return finish({Pointer.Bits, Buffer});
  }
  const bool IsEmulated = M.Mem.isEmulated(Old->Begin);
  if (IsEmulated && Size.Bits < Old->Size)
    return finish(Pointer);
  const uint64_t Kept = std::min(Old->Size, Size.Bits);
  const bool IsLazy = !IsEmulated && Kept > MaxCopied;
  const Block *New = IsLazy ? M.Mem.allocateCopy(*Old, Size.Bits)
                            : M.Mem.allocate(S, Size.Bits);
  if (!New)
    return Event::Unsupported;
  std::vector<AddressRange> Parts;
  if (!IsLazy)
    Parts.push_back({Old->Begin, Old->Begin + Kept});
  else
    for (const auto &Written : S.Pages)
      Parts.push_back(
          {std::max(Written.first * PageSize, Old->Begin),
           std::min((Written.first + 1) * PageSize, Old->Begin + Kept)});
  for (const auto [Begin, End] : Parts)
    if (Begin < End)
      if (const Event E =
              M.copy({New->Begin + Begin - Old->Begin}, {Begin}, {End - Begin});
          E != Event::None)
        return E;
  M.Mem.release(S, *Old);
  return finish({New->Begin});
}

Event Library::release(Value Pointer) {
  // A buffer may also grow by malloc(), memcpy() and free().
  if (Pointer.Bits && (M.IsAbstract || M.Mem.isEmulated(Pointer.Bits)))
    if (const Block *B = blockOf(Pointer))
      M.Mem.release(S, *B);
  return finish({});
}

//===-- Streams -----------------------------------------------------------===//

std::optional<int> Library::descriptorOf(Value Stream) {
  const StreamLayout Layout(M.Word);
  const Value Flags = M.peek(Stream.Bits, 4),
              Functions = M.peek(Stream.Bits + Layout.Functions, M.Word);
  if (Stream.L || Flags.L || Functions.L ||
      (Flags.Bits & (Layout.HasError | Layout.IsPutting)) != Layout.IsPutting ||
      Functions.Bits != resolve("_IO_file_jumps"))
    return std::nullopt;
  return M.peek(Stream.Bits + Layout.Descriptor, 4).Bits;
}

void Library::discardOutput() {
  const StreamLayout Layout(M.Word);
  for (const uint64_t Stream : OutputStreams) {
    const Value Base = M.peek(Stream + Layout.WriteBase, M.Word);
    if (M.peek(Stream + Layout.WritePointer, M.Word).Bits == Base.Bits &&
        !Fails)
      continue;
    if (const std::optional<int> Descriptor = descriptorOf({Stream});
        Descriptor && M.kernel().noteOutput(*Descriptor)) {
      // A full buffer makes the next output reach the kernel.
      M.poke(Stream + Layout.WritePointer, M.Word,
             Fails ? M.peek(Stream + Layout.WriteEnd, M.Word) : Base);
      // Without this cache, ftell() asks the kernel, which is not modeled.
      M.poke(Stream + Layout.Position, 8, {UINT64_MAX});
    }
  }
}

std::optional<Event> Library::putBytes(Value Stream, Value Result) {
  const std::optional<int> Descriptor = descriptorOf(Stream);
  if ((Result.L && !SkipsFormatting) || Fails || !Descriptor ||
      !M.kernel().noteOutput(*Descriptor))
    return std::nullopt;
  Seen.SkippedFormats += Result.L != Known;
  M.poke(Stream.Bits + StreamLayout(M.Word).Position, 8, {UINT64_MAX});
  return finish(Result);
}

std::optional<Event> Library::print(Value Stream, Value Format) {
  const std::optional<std::string> Text = M.readString(Format);
  return Text && onlyReadsArguments(*Text)
             ? putBytes(Stream, {Text->size(), Unknown})
             : std::nullopt;
}

/// Emulates the real function. If an unknown argument stops that, the whole
/// destination becomes unknown.
std::optional<Event> Library::printToString(unsigned FormatIndex) {
  const std::optional<std::string> Text =
      M.IsAbstract && !IsFormatting ? M.readString(argument(FormatIndex))
                                    : std::nullopt;
  if (!Text || !onlyReadsArguments(*Text))
    return std::nullopt;
  const SaveAndRestore<bool> Nested(IsFormatting, true);
  const State Before = M.save();
  Event End = Event::None;
  while (End == Event::None && S.sp() <= Before.sp())
    End = M.step();
  if (End < Event::UnknownBranch || End > Event::UnknownTarget)
    return End;
  M.restore(Before);
  return finish({0, Unknown}, M.fill(argument(0), {0, Unknown}, argument(1)));
}

/// The real function also reads the bytes after a string, which may be unknown.
std::optional<Event> Library::measureString() {
  if (!M.IsAbstract || M.Others.HasThreads)
    return std::nullopt;
  const std::optional<std::string> Text = M.readString(argument(0));
  return finish(Text ? Value{Text->size()} : Value{0, Unknown});
}

/// Only a critical section that begins and ends within the emulation, and is not
/// nested, is known to contain all reads of what other threads write.
Event Library::changeLock(Value Mutex, bool Acquires) {
  // An error-checking, robust or shared mutex may fail.
  constexpr uint64_t TypeBits = 0xff, Recursive = 1;
  const Value Held = M.get(reg::HeldMutex),
              Type = M.peek(Mutex.Bits + 8 + M.Word, 4);
  if (Mutex.L || Held.L || Held.Bits != (Acquires ? 0 : Mutex.Bits) || Type.L ||
      (Type.Bits & TypeBits) > Recursive)
    return Event::Waits;
  M.set(reg::HeldMutex, Acquires ? Mutex : Value());
  return finish({});
}

std::optional<Event> Library::applyModel(uint8_t Kind) {
  const Value First = argument(0), Second = argument(1);
  switch (Model(Kind)) {
  case Ignored:
    return M.returnToCaller();
  case ReturnsNull:
    return finish({});
  case Reports:
    return Event::Undefined;
  case Exits:
    return Event::Ends;
  case Aborts:
    if (!IgnoresAborts || !M.IsAbstract)
      return Event::Ends;
    Seen.Aborts = true;
    return Event::Undefined;
  case Selects:
    M.kernel().Seen.Timeout = argument(4).Bits;
    break;
  case Logs:
    ++M.kernel().Seen.Outputs;
    return M.returnToCaller();
  case Time:
  case GetTimeOfDay:
  case ClockGetTime: {
    const Event Effect =
        M.kernel().emulate(Kind == Time           ? SYS_time
                           : Kind == GetTimeOfDay ? SYS_gettimeofday
                                                  : SYS_clock_gettime);
    return finish(M.get(reg::AX), Effect);
  }
  case Polls:
    return Event::Waits;
  case Synchronizes:
    if (M.Others.HasThreads)
      return Event::Waits;
    break;
  case Locks:
  case Unlocks:
    if (M.Others.HasThreads)
      return changeLock(First, /*Acquires=*/Kind == Locks);
    break;
  case Malloc:
    return allocate(First);
  case Calloc:
    return allocate({SaturatingMultiply(First.Bits, Second.Bits),
                     First.L || Second.L ? Unknown : Known},
                    /*IsZeroed=*/true);
  case Realloc:
    return reallocate(First, Second);
  case Free:
    return release(First);
  case UsableSize:
    if (First.L || M.Mem.isEmulated(First.Bits))
      return finish(blockOf(First) ? Value{blockOf(First)->Size - 1}
                                   : Value{0, Unknown});
    return std::nullopt;
  case Memmove:
    return finish(First, M.copy(First, Second, argument(2)));
  case Memset:
    return finish(First, M.fill(First, argument(1, 1), argument(2)));
  case Strcpy:
  case Sprintf:
    if (First.L == Buffer || (!First.L && S.isSummarized(First.Bits)))
      return finish(Kind == Strcpy ? First : Value{0, Unknown});
    break;
  case Strlen:
    return measureString();
  case Snprintf:
  case CheckedSnprintf:
    return printToString(Kind == Snprintf ? 2 : 4);
  case Printf:
  case CheckedPrintf:
    return print(M.peek(resolve("stdout"), M.Word),
                 Kind == Printf ? First : Second);
  case Fprintf:
  case CheckedFprintf:
    return print(First, argument(Kind == Fprintf ? 1 : 2));
  case Puts:
    return putBytes(M.peek(resolve("stdout"), M.Word), {1, Unknown});
  case Fputs:
    return putBytes(Second, {1});
  case Fwrite:
    return putBytes(argument(3), Second.L      ? Value{0, Unknown}
                                 : Second.Bits ? argument(2)
                                               : Value());
  case NoModel:
  case Intercepts:
  case Data:
    break;
  }
  return std::nullopt;
}

std::optional<Event> Library::call(uint8_t Kind) {
  if (const std::optional<Event> Result = applyModel(Kind))
    return Result;
  // A sanitizer's interceptor is replaced by the function that it wraps.
  const auto Real = SystemSymbols.find(Interceptors.lookup(S.PC));
  if (Real == SystemSymbols.end() || Real->first() == "malloc_usable_size")
    return std::nullopt;
  if (Symbol &Sym = Real->second; std::exchange(Sym.IsResolver, false))
    Sym.Address = M.evaluate(Sym.Address, 0).value_or(0);
  S.PC = Real->second.Address;
  return Event::None;
}

} // namespace transver::hangs
