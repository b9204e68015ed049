//===- DebugInfo.cpp - Source lines and variables -------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "hangs/report/DebugInfo.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/DebugInfo/DWARF/DWARFCompileUnit.h"
#include "llvm/Support/FileSystem.h"

using namespace llvm;
using namespace llvm::dwarf;

namespace transver::hangs {

std::string SourceLine::text() const {
  if (!sys::fs::is_regular_file(Path))
    return "";
  const auto Buffer = MemoryBuffer::getFile(Path);
  StringRef Rest = Buffer ? (*Buffer)->getBuffer() : "";
  for (unsigned N = 1; N < Line; ++N)
    Rest = Rest.split('\n').second;
  return Rest.split('\n').first.trim().take_front(80).str();
}

static DWARFDie typeOf(DWARFDie Die) {
  do {
    const auto Type = Die.findRecursively(DW_AT_type);
    Die = Type ? Die.getAttributeValueAsReferencedDie(*Type) : DWARFDie();
  } while (Die && is_contained(
                      ArrayRef<Tag>({DW_TAG_typedef, DW_TAG_const_type,
                                     DW_TAG_volatile_type, DW_TAG_restrict_type,
                                     DW_TAG_atomic_type}),
                      Die.getTag()));
  return Die;
}

static std::string nameOf(DWARFDie Die) {
  const char *Name = Die.getShortName();
  return Name ? Name : "";
}

static uint64_t encodingOf(DWARFDie Type) {
  return toUnsigned(Type.find(DW_AT_encoding), 0);
}

unsigned Object::scalarSize() const {
  if (!Type)
    return 0;
  if (Type.getTag() == DW_TAG_pointer_type)
    return Type.getDwarfUnit()->getAddressByteSize();
  const uint64_t Size = toUnsigned(Type.find(DW_AT_byte_size), 0);
  return Size <= 8 && (Type.getTag() == DW_TAG_base_type ||
                       Type.getTag() == DW_TAG_enumeration_type)
             ? Size
             : 0;
}

std::string Object::print(uint64_t Value) const {
  const unsigned Width = 8 * scalarSize();
  Value &= maskTrailingOnes<uint64_t>(Width);
  if (Type.getTag() == DW_TAG_pointer_type)
    return Value ? "0x" + utohexstr(Value, /*LowerCase=*/true) : "NULL";
  for (const DWARFDie Constant : Type.children())
    if (const auto Own = Constant.find(DW_AT_const_value);
        Own &&
        (Own->getRawUValue() & maskTrailingOnes<uint64_t>(Width)) == Value)
      return nameOf(Constant);
  switch (char Text[32]; encodingOf(Type)) {
  case DW_ATE_float:
    snprintf(Text, sizeof Text, "%g",
             Width == 32 ? bit_cast<float>(uint32_t(Value))
                         : bit_cast<double>(Value));
    return Text;
  case DW_ATE_signed:
  case DW_ATE_signed_char:
    return itostr(SignExtend64(Value, Width));
  default:
    return utostr(Value);
  }
}

DWARFContext *DebugInfo::contextAt(uint64_t PC, uint64_t &Bias) {
  const Module *Code = M.P.moduleAt(PC);
  if (!Code)
    return nullptr;
  Bias = Code->Bias;
  std::unique_ptr<DWARFContext> &Context = Contexts[Code];
  if (!Context)
    Context = DWARFContext::create(*Code->File.getBinary());
  return Context.get();
}

const SourceLine &DebugInfo::lineAt(uint64_t PC) {
  const auto [Entry, IsNew] = Lines.try_emplace(PC);
  SourceLine &Result = Entry->second;
  uint64_t Bias;
  DWARFContext *Context = IsNew ? contextAt(PC, Bias) : nullptr;
  if (!Context)
    return Result;
  using Kind = DILineInfoSpecifier::FileLineInfoKind;
  const auto Find = [&](Kind Form) {
    const DIInliningInfo Frames = Context->getInliningInfoForAddress(
        {PC - Bias, object::SectionedAddress::UndefSection},
        {Form, DINameKind::ShortName});
    return Frames.getNumberOfFrames() ? Frames.getFrame(0) : DILineInfo();
  };
  const DILineInfo Info = Find(Kind::RelativeFilePath);
  Result = {Info.FileName == DILineInfo::BadString ? M.P.mappingAt(PC)->Path
                                                   : Info.FileName,
            Find(Kind::AbsoluteFilePath).FileName,
            Info.FunctionName == DILineInfo::BadString ? M.P.nameAt(PC).str()
                                                       : Info.FunctionName,
            Info.Line, Info.Column};
  return Result;
}

SmallVector<DWARFDie, 4> DebugInfo::functionsAt(uint64_t PC) {
  SmallVector<DWARFDie, 4> Chain;
  if (uint64_t Bias; DWARFContext *Context = contextAt(PC, Bias))
    if (DWARFCompileUnit *Unit =
            Context->getDIEsForAddress(PC - Bias).CompileUnit)
      Unit->getInlinedChainForAddress(PC - Bias, Chain);
  return Chain;
}

/// Returns the offset in the register file for a register number of DWARF.
static uint16_t registerOffset(unsigned Number, unsigned WordSize) {
  constexpr uint16_t Wide[] = {reg::AX, reg::DX, reg::CX, reg::BX,
                               reg::SI, reg::DI, reg::BP, reg::SP};
  const unsigned FirstVector = WordSize == 8 ? 17 : 21;
  return Number >= FirstVector ? reg::Vectors + 64 * (Number - FirstVector)
         : WordSize == 8 && Number < 8 ? Wide[Number]
                                       : 8 * Number;
}

bool DebugInfo::locate(Object &Variable, ArrayRef<uint8_t> Expression,
                       uint64_t PC) {
  const DataExtractor Data(Expression, /*IsLittleEndian=*/true, M.Word);
  const auto Read = [&](unsigned Number) {
    Variable.Register = registerOffset(Number, M.Word);
    return M.get({*Variable.Register, 8}).Bits;
  };
  const uint64_t Bias = M.P.moduleAt(PC)->Bias;
  SmallVector<uint64_t, 4> Stack;
  for (uint64_t At = 0; At < Expression.size();) {
    const unsigned Op = Data.getU8(&At);
    if (DW_OP_reg0 <= Op && Op <= DW_OP_reg31) {
      Variable.Bits = Read(Op - DW_OP_reg0);
      return At == Expression.size();
    }
    if (DW_OP_breg0 <= Op && Op <= DW_OP_breg31) {
      Stack.push_back(Read(Op - DW_OP_breg0) + Data.getSLEB128(&At));
    } else if (DW_OP_lit0 <= Op && Op <= DW_OP_lit31) {
      Stack.push_back(Op - DW_OP_lit0);
    } else if (Op == DW_OP_constu || Op == DW_OP_consts) {
      Stack.push_back(Op == DW_OP_constu ? Data.getULEB128(&At)
                                         : Data.getSLEB128(&At));
    } else if (Op == DW_OP_addr) {
      Stack.push_back(Data.getAddress(&At) + Bias);
    } else if (Op == DW_OP_addrx) {
      const auto Entry =
          Variable.Declaration.getDwarfUnit()->getAddrOffsetSectionItem(
              Data.getULEB128(&At));
      Stack.push_back(Entry ? Entry->Address + Bias : 0);
    } else if (Op == DW_OP_fbreg) {
      const auto Base = toBlock(functionsAt(PC).back().find(DW_AT_frame_base));
      if (!Base || Base->size() != 1 || Base->front() - 0u - DW_OP_reg0 > 15)
        return false;
      Stack.push_back(Read(Base->front() - DW_OP_reg0) + Data.getSLEB128(&At));
    } else if (!Stack.empty() && Op == DW_OP_plus_uconst) {
      Stack.back() += Data.getULEB128(&At);
    } else if (!Stack.empty() && Op == DW_OP_deref) {
      Stack.back() = M.peek(Stack.back(), M.Word).Bits;
    } else if (Stack.size() > 1 &&
               (Op == DW_OP_plus || Op == DW_OP_minus || Op == DW_OP_and)) {
      const uint64_t B = Stack.pop_back_val(), A = Stack.back();
      Stack.back() = Op == DW_OP_plus    ? A + B
                     : Op == DW_OP_minus ? A - B
                                         : A & B;
    } else {
      Variable.Bits = Stack.empty() ? 0 : Stack.back();
      return Op == DW_OP_stack_value && At == Expression.size();
    }
  }
  Variable.Register.reset();
  Variable.Address = Stack.empty() ? 0 : Stack.back();
  return Variable.Address;
}

std::vector<Object> DebugInfo::variablesOf(DWARFDie Scope, uint64_t PC) {
  const uint64_t Offset = PC - M.P.moduleAt(PC)->Bias;
  std::vector<Object> Variables;
  for (const DWARFDie Die : Scope.children()) {
    if (Die.getTag() == DW_TAG_lexical_block &&
        Die.addressRangeContainsAddress(Offset))
      append_range(Variables, variablesOf(Die, PC));
    if (Die.getTag() != DW_TAG_variable &&
        Die.getTag() != DW_TAG_formal_parameter)
      continue;
    Object Variable = {nameOf(Die), typeOf(Die)};
    Variable.Declaration = Die;
    bool HasValue = false;
    if (const auto Constant = Die.find(DW_AT_const_value)) {
      Variable.Bits = Constant->getRawUValue();
      HasValue = Constant->isFormClass(DWARFFormValue::FC_Constant);
    } else if (const auto Places =
                   expectedToOptional(Die.getLocations(DW_AT_location))) {
      for (const DWARFLocationExpression &Place : *Places)
        if (!Place.Range ||
            (Place.Range->LowPC <= Offset && Offset < Place.Range->HighPC))
          HasValue = locate(Variable, Place.Expr, PC);
    }
    if (HasValue && Variable.Type && !Variable.Name.empty())
      Variables.push_back(std::move(Variable));
  }
  return Variables;
}

std::vector<Object> DebugInfo::partsOf(const Object &Whole) {
  const bool IsPointer = Whole.Type.getTag() == DW_TAG_pointer_type;
  const DWARFDie Type = IsPointer ? typeOf(Whole.Type) : Whole.Type;
  const uint64_t Address = !IsPointer      ? Whole.Address
                           : Whole.Address ? M.peek(Whole.Address, M.Word).Bits
                                           : Whole.Bits;
  std::vector<Object> Parts;
  if (!Type || !Address)
    return Parts;
  if (Object Pointee = {"*" + Whole.Name, Type, Address};
      IsPointer && Pointee.scalarSize())
    Parts.push_back(std::move(Pointee));
  const std::string Prefix =
      (Whole.Name[0] == '*' ? "(" + Whole.Name + ")" : Whole.Name) +
      (IsPointer ? "->" : ".");
  for (const DWARFDie Member : Type.children())
    if (const auto Offset = toUnsigned(Member.find(DW_AT_data_member_location));
        Offset && Type.getTag() != DW_TAG_union_type && typeOf(Member) &&
        !Member.find(DW_AT_bit_size) && !nameOf(Member).empty())
      Parts.push_back(
          {Prefix + nameOf(Member), typeOf(Member), Address + *Offset});
  return Parts;
}

std::vector<Object> DebugInfo::parametersAt(uint64_t PC) {
  std::vector<Object> Parameters;
  const SmallVector<DWARFDie, 4> Functions = functionsAt(PC);
  if (!Functions.empty())
    for (const DWARFDie Die : Functions.back().children()) {
      if (Die.getTag() != DW_TAG_formal_parameter)
        continue;
      Object Parameter = {nameOf(Die), typeOf(Die)};
      if (!Parameter.scalarSize())
        return {};
      // The optimizer removes parameters that are constant or unused.
      if (encodingOf(Parameter.Type) != DW_ATE_float &&
          Die.find(DW_AT_location) &&
          Parameters.size() < std::size(ArgumentRegisters))
        Parameters.push_back(std::move(Parameter));
    }
  return Parameters;
}

} // namespace transver::hangs
