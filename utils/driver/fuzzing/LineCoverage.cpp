//===- LineCoverage.cpp - Line coverage of a fuzzing campaign -------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/fuzzing/LineCoverage.h"
#include "driver/support/Paths.h"
#include "llvm/DebugInfo/DWARF/DWARFContext.h"
#include "llvm/DebugInfo/DWARF/DWARFDebugLine.h"
#include "llvm/DebugInfo/DWARF/DWARFUnit.h"
#include "llvm/Object/ObjectFile.h"

using namespace llvm;

namespace transver {

BlockLines::BlockLines(const std::string &Executable) {
  const auto File =
      expectedToOptional(object::ObjectFile::createObjectFile(Executable));
  if (!File)
    return;
  std::vector<std::pair<uint64_t, unsigned>> Blocks;
  for (const object::SectionRef &Section : File->getBinary()->sections()) {
    const auto Name = expectedToOptional(Section.getName()),
               Table = expectedToOptional(Section.getContents());
    if (!Name || *Name != "__sancov_pcs" || !Table)
      continue;
    struct {
      uintptr_t Address, IsEntry;
    } Block;
    for (size_t I = 0;
         I < std::min<size_t>(Table->size() / sizeof Block, CampaignMaxBlocks);
         ++I) {
      memcpy(&Block, Table->data() + I * sizeof Block, sizeof Block);
      Blocks.emplace_back(Block.Address, I);
      EntryOf.push_back(Block.IsEntry || !I ? I : EntryOf.back());
    }
  }
  llvm::sort(Blocks);
  for (const object::SymbolRef &Symbol : File->getBinary()->symbols()) {
    const auto Address = expectedToOptional(Symbol.getAddress());
    const auto Name = expectedToOptional(Symbol.getName());
    const auto First =
        Address ? lower_bound(Blocks, std::pair(*Address, 0u)) : Blocks.end();
    if (Name && !Name->empty() && First != Blocks.end() &&
        First->first == *Address)
      Names[First->second] = Name->str();
  }
  const std::unique_ptr<DWARFContext> Debug =
      DWARFContext::create(*File->getBinary());
  for (const std::unique_ptr<DWARFUnit> &Unit : Debug->compile_units()) {
    const DWARFDebugLine::LineTable *Table =
        Debug->getLineTableForUnit(Unit.get());
    if (!Table)
      continue;
    std::map<unsigned, std::vector<std::pair<unsigned, unsigned>>> ByFile;
    for (const DWARFDebugLine::Row &Row : Table->Rows)
      if (const auto Next =
              upper_bound(Blocks, std::pair(Row.Address.Address, ~0u));
          Row.Line && !Row.EndSequence && Next != Blocks.begin())
        ByFile[Row.File].emplace_back(Row.Line, Next[-1].second);
    for (auto &[Index, Own] : ByFile)
      if (std::string Path; Table->getFileNameByIndex(
              Index, Unit->getCompilationDir(),
              DILineInfoSpecifier::FileLineInfoKind::AbsoluteFilePath, Path))
        std::unique_copy(Own.begin(), Own.end(),
                         std::back_inserter(Rows[realPath(Path)]));
  }
}

LineCoverage BlockLines::coverage(const CampaignState &State) const {
  LineCoverage Result;
  for (const auto &[File, Own] : Rows) {
    std::map<unsigned, bool> &IsCovered = Result[File];
    for (const auto &[Line, Block] : Own)
      IsCovered[Line] |= State.IsCovered[Block] != 0;
  }
  return Result;
}

void BlockLines::markTargets(
    function_ref<ArrayRef<Lines>(const std::string &)> LinesOf,
    CampaignState &State) const {
  const auto Raise = [&](unsigned Block, uint8_t Level) {
    State.Proximity[Block] = std::max(State.Proximity[Block], Level);
  };
  std::set<unsigned> Functions;
  for (const auto &[File, Own] : Rows)
    for (const Lines &Part : LinesOf(File)) {
      // A changed declaration or a deleted check acts on the code that follows.
      unsigned Last = UINT_MAX;
      for (const unsigned Line : make_first_range(Own))
        if (Line >= Part.Last)
          Last = std::min(Last, Line);
      for (const auto &[Line, Block] : Own) {
        const bool IsChanged = Part.First <= Line && Line <= Last;
        Raise(Block, IsChanged ? CampaignChangedLine : CampaignChangedFile);
        if (IsChanged)
          Functions.insert(EntryOf[Block]);
      }
    }
  for (unsigned Block = 0; Block < EntryOf.size(); ++Block)
    if (Functions.count(EntryOf[Block]))
      Raise(Block, CampaignChangedFunction);
}

} // namespace transver
