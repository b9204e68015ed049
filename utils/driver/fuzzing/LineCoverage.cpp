//===- LineCoverage.cpp - Line coverage of a fuzzing campaign -------------===//

#include "driver/fuzzing/LineCoverage.h"
#include "llvm/DebugInfo/DWARF/DWARFContext.h"
#include "llvm/Object/ObjectFile.h"
#include "llvm/Object/SymbolSize.h"
#include <map>

using namespace llvm;

namespace transver {

FunctionCoverage measureLineCoverage(const std::string &Executable,
                                     const CampaignState &State) {
  std::map<uint64_t, bool> Blocks;
  for (size_t I = 0; I < State.BlockCount && I < CampaignMaxBlocks; ++I)
    Blocks[State.Addresses[I]] |= State.IsCovered[I] != 0;
  FunctionCoverage Result;
  const auto File =
      expectedToOptional(object::ObjectFile::createObjectFile(Executable));
  if (!File)
    return Result;
  const std::unique_ptr<DWARFContext> Debug =
      DWARFContext::create(*File->getBinary());
  for (const auto &[Symbol, Size] :
       object::computeSymbolSizes(*File->getBinary())) {
    const auto Begin = expectedToOptional(Symbol.getAddress());
    const auto Name = expectedToOptional(Symbol.getName());
    if (!Begin || !Name || !Size || !Blocks.count(*Begin))
      continue;
    std::map<unsigned, bool> Lines;
    for (const auto &[Address, Where] : Debug->getLineInfoForAddressRange(
             {*Begin, object::SectionedAddress::UndefSection}, Size))
      if (Where.Line && Address >= *Begin)
        Lines[Where.Line] |= std::prev(Blocks.upper_bound(Address))->second;
    const DILineInfoTable Entry = Debug->getLineInfoForAddressRange(
        {*Begin, object::SectionedAddress::UndefSection}, 1,
        DILineInfoSpecifier::FileLineInfoKind::AbsoluteFilePath);
    for (const auto &Line : Lines)
      Result[*Name][Entry.empty() ? "" : Entry[0].second.FileName] +=
          {Line.second, 1};
  }
  return Result;
}

} // namespace transver
