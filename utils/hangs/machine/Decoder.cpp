//===- Decoder.cpp - Decoding x86 instructions ----------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "hangs/machine/Decoder.h"
#include "hangs/machine/Process.h"
#include "hangs/pass/Markers.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/ADT/StringSwitch.h"
#include "llvm/MC/MCAsmInfo.h"
#include "llvm/MC/MCCodeEmitter.h"
#include "llvm/MC/MCContext.h"
#include "llvm/MC/MCDisassembler/MCDisassembler.h"
#include "llvm/MC/MCFixup.h"
#include "llvm/MC/MCInst.h"
#include "llvm/MC/MCInstPrinter.h"
#include "llvm/MC/MCInstrInfo.h"
#include "llvm/MC/MCRegisterInfo.h"
#include "llvm/MC/MCSubtargetInfo.h"
#include "llvm/MC/MCTargetOptions.h"
#include "llvm/MC/TargetRegistry.h"
#include "llvm/Support/TargetSelect.h"
#include <csetjmp>
#include <csignal>
#include <sys/mman.h>

using namespace llvm;

namespace transver::hangs {
namespace {

constexpr Slice CarryFlag = {reg::Flags, 1}, OtherFlags = {reg::Flags + 1, 1},
                AllFlags = {reg::Flags, 2}, X87State = {reg::X87, 160};

bool isGeneral(Slice S) { return S.Size && S.Offset < reg::Flags; }
bool isMask(Slice S) { return reg::Masks <= S.Offset && S.Offset < reg::X87; }
bool isVector(Slice S) {
  return reg::Vectors <= S.Offset && S.Offset < reg::Operand;
}

/// Wraps instructions in code that loads and stores their registers.
class StubWriter {
public:
  explicit StubWriter(uint8_t *Registers)
      : Base(reinterpret_cast<uintptr_t>(Registers)) {
    void *Pages = mmap(nullptr, Capacity, PROT_READ | PROT_WRITE | PROT_EXEC,
                       MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
    if (Pages == MAP_FAILED)
      report_bad_alloc_error("no executable memory");
    Next = Begin = static_cast<uint8_t *>(Pages);
  }
  ~StubWriter() { munmap(Begin, Capacity); }

  uint32_t operandAddress() const { return Base + reg::Operand; }

  /// Returns null if there is no space left.
  const void *write(const Instruction &I, StringRef Encoded) {
    SmallVector<Slice, 8> Used(I.Inputs.begin(), I.Inputs.end());
    append_range(Used, I.Outputs);
    unsigned General = 0;
    for (const Slice S : Used)
      General |= isGeneral(S) ? 1 << S.Offset / 8 : 0;
    // The analyzer's own stack pointer waits in a free caller-saved register.
    const bool UsesStack = General & 1 << 4;
    const uint8_t Spare = !(General & 1 << 11)   ? 3
                          : !(General & 1 << 10) ? 2
                                                 : 1;
    constexpr uint8_t CalleeSaved[] = {3, 5, 12, 13, 14, 15};

    Code.clear();
    for (const uint8_t R : CalleeSaved)
      if (General & 1 << R)
        emit({0x40 | R / 8, 0x50 | R % 8}); // push
    if (UsesStack)
      emit({0x49, 0x89, 0xe0 | Spare});
    if (I.FlagsRead.Size || (I.FlagsChanged.Size && I.FlagsWritten.Size < 2)) {
      emitAccess({0x0f, 0xb7}, 0, reg::Flags);
      emit({0x04, 0x7f, 0x9e}); // add $127, %al; sahf
    }
    // A register may occur in two widths, and the wider must be loaded last.
    llvm::sort(Used, [](Slice A, Slice B) {
      return std::pair(A.Size, A.Offset) < std::pair(B.Size, B.Offset);
    });
    Used.erase(std::unique(Used.begin(), Used.end()), Used.end());
    for (const Slice S : Used)
      emitMove(S, /*IsStore=*/false);
    append_range(Code, Encoded);
    for (const Slice S : I.Outputs)
      emitMove(S, /*IsStore=*/true);
    if (I.FlagsChanged.Size) {
      emit({0x9f, 0x0f, 0x90, 0xc0}); // lahf; seto %al
      emitAccess({0x66, 0x89}, 0, reg::Flags);
    }
    if (UsesStack)
      emit({0x4c, 0x89, 0xc4 | Spare << 3});
    if (any_of(Used, [](Slice S) { return isVector(S) && S.Size > 16; }))
      emit({0xc5, 0xf8, 0x77}); // vzeroupper
    for (const uint8_t R : reverse(CalleeSaved))
      if (General & 1 << R)
        emit({0x40 | R / 8, 0x58 | R % 8}); // pop
    emit({0xc3});

    if (Next + Code.size() > Begin + Capacity)
      return nullptr;
    return std::exchange(Next, llvm::copy(Code, Next));
  }

private:
  void emit(std::initializer_list<int> Bytes) {
    Code.append(Bytes.begin(), Bytes.end());
  }

  void emitAccess(std::initializer_list<int> Opcode, int Register,
                  unsigned Offset) {
    const int At = Base + Offset;
    emit(Opcode);
    emit({4 | Register % 8 << 3, 0x25, At, At >> 8, At >> 16, At >> 24});
  }

  void emitMove(Slice S, bool IsStore) {
    if (isGeneral(S)) {
      const int R = S.Offset / 8;
      emitAccess({0x48 | R / 8 << 2, IsStore ? 0x89 : 0x8b}, R, R * 8);
    } else if (isMask(S)) { // kmovq
      emitAccess({0xc4, 0xe1, 0xf8, 0x90 | IsStore},
                 (S.Offset - reg::Masks) / 8, S.Offset);
    } else if (S == X87State) { // fxrstor, or fxsave and fninit
      emitAccess({0x0f, 0xae}, !IsStore, S.Offset);
      if (IsStore)
        emit({0xdb, 0xe3});
    } else if (isVector(S)) { // movups in the oldest sufficient encoding
      const int R = (S.Offset - reg::Vectors) / 64, Opcode = 0x10 | IsStore;
      if (R >= 16 || S.Size == 64)
        emitAccess({0x62, 0x61 | (~R & 8) << 4 | (~R & 16), 0x7c,
                    8 | S.Size / 32 << 5, Opcode},
                   R, S.Offset);
      else if (S.Size == 32)
        emitAccess({0xc5, 0x7c | (~R & 8) << 4, Opcode}, R, S.Offset);
      else
        emitAccess({0x40 | R / 8 << 2, 0x0f, Opcode}, R, S.Offset);
    }
  }

  static constexpr size_t Capacity = 8 << 20;
  const uint32_t Base;
  uint8_t *Begin, *Next;
  SmallVector<uint8_t, 128> Code;
};

/// An instruction without the prefixes that do not affect its result, and in an
/// encoding that 64-bit code has too.
struct Normalized {
  SmallVector<uint8_t, 24> Bytes;
  int Removed = 0; ///< The original length less the new one.
  uint8_t Marker = 0;
  bool IsRepeated = false;

  Normalized(ArrayRef<uint8_t> Original, unsigned WordSize) {
    ArrayRef<uint8_t> Rest = Original;
    for (; Rest.size() > 3 &&
           StringRef("\xf0\xf2\xf3\x26\x2e\x36\x3e\x64\x65\x66\x67")
               .contains(Rest[0]);
         Rest = Rest.drop_front()) {
      const size_t After = WordSize == 8 && Rest[1] >> 4 == 4 ? 2 : 1;
      if (Rest[0] < 0x40)
        Marker = Rest[0];
      else if (Rest[0] >= 0xf2 && Rest[After] != 0x0f &&
               (Rest[After] & 0xfc) != 0x64)
        IsRepeated = true;
      else if (Rest[0] != 0xf0)
        Bytes.push_back(Rest[0]);
    }
    if (WordSize == 4 && Rest[0] >> 4 == 4) // inc, dec
      Bytes.append({0xff, uint8_t(Rest[0] + 0x80)});
    else if (WordSize == 4 && (Rest[0] & 0xfc) == 0xa0) // mov with an offset
      Bytes.append({uint8_t(0x88 | ((Rest[0] & 3) ^ 2)), 5});
    else
      Bytes.push_back(Rest[0]);
    append_range(Bytes, Rest.drop_front());
    Removed = Original.size() - Bytes.size();
  }
};

/// What follows from an opcode's mnemonic.
struct OpcodeTraits {
  Instruction::Kind K = Instruction::Native;
  Instruction::Transfer Rule = Instruction::Any;
  uint8_t MemorySize = 0, Lane = 0;
  bool HasCondition = false, IsX87 = false, ClearsUpper = false;
  bool IsHarmless = false; ///< Although LLVM says that it has side effects.
  bool CancelsEqualInputs = false, MayKeepOutput = false;
  Slice FlagsRead = AllFlags, FlagsWritten = AllFlags, FlagsChanged = AllFlags;

  /// \p Text is an instruction in Intel's syntax.
  explicit OpcodeTraits(StringRef Text) {
    if (Text.trim().take_front() == "{") // selects an encoding
      Text = Text.split('}').second;
    StringRef Name = getToken(Text).first;
    if (const size_t End = Text.find(" ptr"); End != StringRef::npos)
      MemorySize =
          StringSwitch<uint8_t>(
              Text.slice(Text.take_front(End).find_last_of(" \t") + 1, End))
              .Case("byte", 1)
              .Case("word", 2)
              .Case("dword", 4)
              .Case("qword", 8)
              .Case("tbyte", 10)
              .Case("xmmword", 16)
              .Case("ymmword", 32)
              .Case("zmmword", 64)
              .Default(0);
    ClearsUpper = Name.consume_front("v");
    const auto Is = [&](StringRef List) { return isListed(Name, List); };
    using I = Instruction;
    static constexpr std::pair<const char *, I::Kind> Kinds[] = {
        {"mov movabs movzx", I::Move},
        {"lea", I::LoadAddress},
        {"nop endbr* pause lfence mfence sfence prefetch* rdssp* cld wait",
         I::Nop},
        {"push", I::Push},
        {"pop", I::Pop},
        {"leave", I::Leave},
        {"call", I::Call},
        {"ret", I::Return},
        {"jmp", I::Jump},
        {"jcxz jecxz jrcxz maskmov* pmaskmov* xtest movdir* zeroall",
         I::Unsupported},
        {"j*", I::Branch},
        {"zeroupper", I::ClearUpperVectors},
        {"xsave xsavec fxsave", I::Nop},
        {"xrstor fxrstor", I::RestoreVectors},
        {"stmxcsr", I::ReadFloatModes},
        {"ldmxcsr", I::WriteFloatModes},
        {"syscall", I::SystemCall},
        {"rd* cpuid lsl", I::ReadsClock}};
    for (const auto &[List, Kind] : reverse(Kinds))
      if (Is(List))
        K = Kind;
    static constexpr std::pair<const char *, I::Transfer> Rules[] = {
        {"movsx* movap* movup* movd movq movdq* movss movsd movlp* movhp* "
         "movlhps movhlps movddup cmov* cdqe cwde xchg bswap punpck* unpck* "
         "pshufd shufp* pinsr* pextr* pbroadcast* pmovzx*",
         I::Shuffle},
        {"add inc dec", I::Add},
        {"sub", I::Subtract},
        {"and", I::And},
        {"or", I::Or},
        {"cmp ucomis* comis*", I::Compare},
        {"test", I::Test},
        {"div idiv", I::Divide}};
    for (const auto &[List, Transfer] : Rules)
      if (Is(List))
        Rule = Transfer;
    Lane = Is("and or xor not")                    ? 1
           : Is("paddd psubd")                     ? 4
           : Is("add sub inc dec neg paddq psubq") ? 8
                                                   : 0;
    // With a register as the bit number, these reach beyond their operand.
    if (Is("bt bts btr btc") && MemorySize &&
        !isDigit(Text.rsplit(' ').second[0]))
      K = I::Unsupported;
    HasCondition = K == I::Branch || Is("set* cmov*");
    IsX87 = !ClearsUpper && Is("f*");
    IsHarmless = IsX87 || Is("div idiv xchg xadd cmpxchg* rc* clc stc cmc");
    CancelsEqualInputs =
        Is("xor sub sbb pxor* xorp* psub* pcmpeq* kxor* kxnor*");
    MayKeepOutput = Is("bsf bsr");
    if (Is("adc sbb"))
      FlagsRead = CarryFlag;
    if (Is("inc dec"))
      FlagsWritten = FlagsChanged = OtherFlags;
    else if (Is("bt*"))
      FlagsWritten = CarryFlag;
    else if (Is("ro* rc* adcx adox stc clc cmc sahf cmpxchg8b cmpxchg16b") ||
             (Is("sh* sa*") && Text.contains(", cl")))
      FlagsWritten = {};
  }
};

} // namespace

class Decoder::Implementation {
public:
  Implementation(unsigned WordSize, uint8_t *Registers)
      : WordSize(WordSize), Stubs(Registers) {
    LLVMInitializeX86TargetInfo();
    LLVMInitializeX86TargetMC();
    LLVMInitializeX86Disassembler();
#if LLVM_VERSION_MAJOR >= 22
    using TripleName = Triple;
#else
    using TripleName = std::string;
#endif
    const TripleName Host("x86_64-linux-gnu"), Narrow("i386-linux-gnu");
    std::string Error;
    const Target &T = *TargetRegistry::lookupTarget(Host, Error);
    RegisterInfo.reset(T.createMCRegInfo(Host));
    AsmInfo.reset(T.createMCAsmInfo(*RegisterInfo, Host, Options));
    Opcodes.reset(T.createMCInstrInfo());
    HostInfo.reset(T.createMCSubtargetInfo(Host, "", ""));
    GuestInfo.reset(
        T.createMCSubtargetInfo(WordSize == 8 ? Host : Narrow, "", ""));
    Context = std::make_unique<MCContext>(Triple(Host), AsmInfo.get(),
                                          RegisterInfo.get(), HostInfo.get());
    Disassembler.reset(T.createMCDisassembler(*GuestInfo, *Context));
    Printer.reset(T.createMCInstPrinter(Triple(Host), /*Intel*/ 1, *AsmInfo,
                                        *Opcodes, *RegisterInfo));
#if LLVM_VERSION_MAJOR >= 15
    Emitter.reset(T.createMCCodeEmitter(*Opcodes, *Context));
#else
    Emitter.reset(T.createMCCodeEmitter(*Opcodes, *RegisterInfo, *Context));
#endif
    for (unsigned R = 0; R < RegisterInfo->getNumRegs(); ++R)
      Slices.push_back(R ? locate(R) : Slice());
  }

  Instruction decode(ArrayRef<uint8_t> Bytes, uint64_t PC) {
    Instruction I;
    I.PC = PC;
    const Normalized Code(Bytes, WordSize);
    MCInst Inst;
    uint64_t Size;
    if (Disassembler->getInstruction(Inst, Size, Code.Bytes, PC, nulls()) !=
        MCDisassembler::Success)
      return I;
    Inst.setFlags(0);
    I.Length = Size + Code.Removed;
    const OpcodeTraits &Traits = traitsOf(Inst);
    I.MemorySize = Traits.MemorySize;
    if (decodeByEncoding(I, Code, Bytes))
      return I;
    I.K = Traits.K;
    I.Rule = Traits.Rule;
    if (!decodeOperands(I, Inst) ||
        (I.K == Instruction::Native && !decodeNative(I, Inst, Traits)))
      I.K = Instruction::Unsupported;
    if (Traits.HasCondition) {
      I.Condition = std::prev(Inst.end())->getImm();
      I.FlagsRead = I.Condition / 2 == 1   ? CarryFlag
                    : I.Condition / 2 == 3 ? AllFlags
                                           : OtherFlags;
    }
    if (I.K == Instruction::Branch || I.K == Instruction::Jump ||
        I.K == Instruction::Call)
      I.Immediate =
          (I.Immediate + I.end()) & maskTrailingOnes<uint64_t>(8 * WordSize);
    if (I.K == Instruction::Nop && I.MemorySize == 4)
      I.K = Code.Marker == marker::VolatilePrefix ? Instruction::VolatileLoad
            : Code.Marker == marker::PollPrefix   ? Instruction::PollingLoad
                                                  : I.K;
    if (Code.Marker == marker::HeadPrefix && I.Rule == Instruction::Subtract &&
        I.Immediate == HangCounterStep) {
      I.K = Instruction::LoopHead;
      I.Length += Bytes[I.Length] == 0x0f ? 6 : 2;
    }
    return I;
  }

private:
  StringRef nameOf(unsigned Register) const {
    return RegisterInfo->getName(Register);
  }

  /// Returns an empty slice for a register that is not in the register file.
  Slice locate(unsigned Register) const {
    const StringRef Name = nameOf(Register);
    const uint16_t Number = RegisterInfo->getEncodingValue(Register);
    if (isListed(Name, "XMM* YMM* ZMM*") && !Name.contains('_'))
      return {uint16_t(reg::Vectors + 64 * Number),
              uint16_t(16 << (Name[0] - 'X'))};
    if (Name.size() == 2 && Name[0] == 'K')
      return {uint16_t(reg::Masks + 8 * Number), 8};
    if (isListed(Name, "ST* FP*"))
      return X87State;
    if (isListed(Name, "AH BH CH DH"))
      return {uint16_t(8 * (Number - 4) + 1), 1};
    for (const MCRegisterClass &Class : RegisterInfo->regclasses())
      if (uint16_t Bits; Number < 16 && Class.contains(Register))
        if (StringRef Kind = RegisterInfo->getRegClassName(&Class);
            Kind.consume_front("GR") && !Kind.getAsInteger(10, Bits) &&
            Name != "RIP")
          return {uint16_t(8 * Number), uint16_t(Bits / 8)};
    return {};
  }

  const OpcodeTraits &traitsOf(const MCInst &Inst) {
    auto Found = KnownTraits.find(Inst.getOpcode());
    if (Found != KnownTraits.end())
      return Found->second;
    SmallString<64> Text;
    raw_svector_ostream OS(Text);
    Printer->printInst(&Inst, 0, "", *GuestInfo, OS);
    return KnownTraits.try_emplace(Inst.getOpcode(), Text).first->second;
  }

  /// Handles the instructions that their mnemonic does not identify.
  bool decodeByEncoding(Instruction &I, const Normalized &Code,
                        ArrayRef<uint8_t> Bytes) const {
    const StringRef Text = toStringRef(Bytes.take_front(I.Length));
    const size_t Size = I.Length - Code.Removed;
    const uint8_t Last = Text.back() & 0xfe;
    if (hasPrefix(Text, "\x0f\x1f") && Bytes[2] == marker::Exit) {
      I.K = Instruction::LoopExit;
      I.Immediate = readInteger(&Bytes[3], 4);
    } else if (hasPrefix(Text, "\x0f\x1f") && Bytes[2] == marker::Entry) {
      I.K = Instruction::FunctionEntry;
      I.Immediate = Bytes[3];
    } else if (WordSize == 4 &&
               (Text == "\xcd\x80" || // call *%gs:16
                Text == StringRef("\x65\xff\x15\x10\0\0\0", 7))) {
      I.K = Instruction::SystemCall;
    } else if ((Last == 0xa4 || Last == 0xaa) &&
               (Size == 1 || (Size == 2 && Code.Bytes[0] == 0x48))) {
      I.K = Last == 0xa4 ? Instruction::CopyString : Instruction::FillString;
      I.IsRepeated = Code.IsRepeated;
    }
    return I.K != Instruction::Unsupported;
  }

  /// Decodes the memory operand that starts at \p Operands, and redirects it to
  /// reg::Operand.
  bool decodeAddress(Instruction &I, MCOperand *Operands) const {
    if (!Operands[0].isReg() || !Operands[1].isImm() || !Operands[2].isReg() ||
        !Operands[3].isImm() || !Operands[4].isReg())
      return false;
    const unsigned Base = Operands[0].getReg(), Index = Operands[2].getReg(),
                   Segment = Operands[4].getReg();
    I.Base = Slices[Base];
    I.Index = Slices[Index];
    I.Scale = Operands[1].getImm();
    I.Displacement = Operands[3].getImm();
    I.IsThreadLocal = Segment;
    // The upper bits do not affect a narrow result.
    if (I.K == Instruction::LoadAddress && I.First.Size == 4)
      for (Slice *Part : {&I.Base, &I.Index})
        Part->Size = Part->Size == 4 ? WordSize : Part->Size;
    if (nameOf(Base) == "RIP")
      I.Displacement += I.end();
    else if (Base && I.Base.Size != WordSize)
      return false;
    for (const unsigned Register : {0, 2, 4})
      Operands[Register].setReg(0);
    Operands[1].setImm(1);
    Operands[3].setImm(Stubs.operandAddress());
    return (!I.Index.Size || I.Index.Size == WordSize) &&
           (!Segment || nameOf(Segment) == (WordSize == 8 ? "FS" : "GS"));
  }

  bool decodeOperands(Instruction &I, MCInst &Inst) const {
    constexpr unsigned AddressOperands = 5;
    const MCInstrDesc &Desc = Opcodes->get(Inst.getOpcode());
    if (Inst.getNumOperands() != Desc.getNumOperands())
      return false;
    bool HasImmediate = false;
    for (unsigned N = 0; N < Inst.getNumOperands(); ++N) {
      MCOperand &Operand = Inst.getOperand(N);
      const bool IsFirst = N == 0;
      if (Desc.operands().begin()[N].OperandType == MCOI::OPERAND_MEMORY ||
          (I.K == Instruction::LoadAddress && N == 1)) {
        if (N + AddressOperands > Inst.getNumOperands() ||
            !decodeAddress(I, &Operand))
          return false;
        N += AddressOperands - 1;
        I.Last = {reg::Operand, I.MemorySize};
        I.Loads = Desc.mayLoad();
        I.Stores = Desc.mayStore();
      } else if (Operand.isReg()) {
        I.Last = Slices[Operand.getReg()];
        if (!I.Last.Size)
          return false;
        (N < Desc.getNumDefs() ? I.Outputs : I.Inputs).push_back(I.Last);
      } else if (!std::exchange(HasImmediate, true)) {
        I.Last = {};
        I.Immediate = Operand.getImm();
      }
      if (IsFirst)
        I.First = I.Last;
    }
    return true;
  }

  bool addImplicitOperands(Instruction &I, const MCInstrDesc &Desc,
                           const OpcodeTraits &Traits) const {
#if LLVM_VERSION_MAJOR >= 16
    const ArrayRef<MCPhysReg> Uses = Desc.implicit_uses(),
                              Defs = Desc.implicit_defs();
#else
    const ArrayRef<MCPhysReg> Uses(Desc.ImplicitUses,
                                   Desc.getNumImplicitUses()),
        Defs(Desc.ImplicitDefs, Desc.getNumImplicitDefs());
#endif
    for (const bool IsOutput : {false, true})
      for (const MCPhysReg Register : IsOutput ? Defs : Uses) {
        if (nameOf(Register) == "EFLAGS" && IsOutput) {
          I.FlagsWritten = Traits.FlagsWritten;
          I.FlagsChanged = Traits.FlagsChanged;
        } else if (nameOf(Register) == "EFLAGS") {
          I.FlagsRead = Traits.FlagsRead;
        } else if (Slices[Register].Size &&
                   Slices[Register].Offset != reg::SP) {
          (IsOutput ? I.Outputs : I.Inputs).push_back(Slices[Register]);
        } else if (nameOf(Register) != "MXCSR") {
          return false;
        }
      }
    return true;
  }

  bool decodeNative(Instruction &I, const MCInst &Inst,
                    const OpcodeTraits &Traits) {
    const MCInstrDesc &Desc = Opcodes->get(Inst.getOpcode());
    const bool HasMemory = I.Loads || I.Stores;
    if (Desc.isBranch() || Desc.isCall() || Desc.isReturn() ||
        (!Traits.IsHarmless &&
         (Desc.hasUnmodeledSideEffects() ||
          HasMemory != (Desc.mayLoad() || Desc.mayStore()))) ||
        HasMemory != (I.MemorySize != 0))
      return false;
    const bool Cancels = Traits.CancelsEqualInputs && !HasMemory &&
                         I.Inputs.size() == 2 && I.Inputs[0] == I.Inputs[1];
    if (!addImplicitOperands(I, Desc, Traits))
      return false;
    if (!I.First.Size && !I.Inputs.empty()) // as in `cmp $1, %al`
      I.First = I.Inputs[0];
    if (Traits.IsX87)
      for (auto *List : {&I.Inputs, &I.Outputs}) {
        erase_if(*List, [](Slice S) { return S == X87State; });
        List->push_back(X87State);
      }
    // A masked store keeps some of the old bytes.
    if (any_of(I.Inputs, isMask)) {
      I.Loads |= I.Stores;
      I.Rule = Instruction::Any;
    }
    if (Traits.MayKeepOutput)
      append_range(I.Inputs, I.Outputs);
    if (I.Loads)
      I.Inputs.push_back({reg::Operand, I.MemorySize});
    if (I.Stores)
      I.Outputs.push_back({reg::Operand, I.MemorySize});
    for (const Slice S : I.Outputs)
      if (Traits.ClearsUpper && isVector(S))
        I.Cleared = {uint16_t(S.Offset + S.Size), uint16_t(64 - S.Size)};

    if (I.Outputs.size() == 1 &&
        all_of(I.Inputs, [&](Slice S) { return S.Size == I.Outputs[0].Size; }))
      I.Lane = Traits.Lane;

    SmallString<16> Encoded;
    SmallVector<MCFixup, 1> Fixups;
#if LLVM_VERSION_MAJOR >= 17
    Emitter->encodeInstruction(Inst, Encoded, Fixups, *HostInfo);
#else
    raw_svector_ostream OS(Encoded);
    Emitter->encodeInstruction(Inst, OS, Fixups, *HostInfo);
#endif
    I.Stub = Stubs.write(I, Encoded);
    if (Cancels)
      I.Inputs.clear();
    return I.Stub && Fixups.empty();
  }

  const unsigned WordSize;
  StubWriter Stubs;
  const MCTargetOptions Options;
  std::unique_ptr<MCRegisterInfo> RegisterInfo;
  std::unique_ptr<MCAsmInfo> AsmInfo;
  std::unique_ptr<MCInstrInfo> Opcodes;
  std::unique_ptr<MCSubtargetInfo> HostInfo, GuestInfo;
  std::unique_ptr<MCContext> Context;
  std::unique_ptr<MCDisassembler> Disassembler;
  std::unique_ptr<MCInstPrinter> Printer;
  std::unique_ptr<MCCodeEmitter> Emitter;
  std::vector<Slice> Slices; ///< By LLVM's register number.
  DenseMap<unsigned, OpcodeTraits> KnownTraits;
};

bool runTrappingStub(const Instruction &I) {
  static sigjmp_buf Trapped;
  static volatile sig_atomic_t IsRunning;
  [[maybe_unused]] static const int Installed = [] {
    struct sigaction Action = {};
    Action.sa_flags = SA_NODEFER;
    Action.sa_handler = [](int) {
      IsRunning ? siglongjmp(Trapped, 1) : _Exit(EXIT_FAILURE);
    };
    return sigaction(SIGFPE, &Action, nullptr);
  }();
  if (sigsetjmp(Trapped, 0)) {
    IsRunning = false;
    return false;
  }
  IsRunning = true;
  runStub(I);
  IsRunning = false;
  return true;
}

Decoder::Decoder(unsigned WordSize, uint8_t *Registers)
    : Impl(std::make_unique<Implementation>(WordSize, Registers)) {}
Decoder::~Decoder() = default;

Instruction Decoder::decode(ArrayRef<uint8_t> Bytes, uint64_t PC) {
  assert(Bytes.size() == MaxLength);
  return Impl->decode(Bytes, PC);
}

} // namespace transver::hangs
