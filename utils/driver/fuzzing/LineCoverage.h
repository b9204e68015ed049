//===- LineCoverage.h - Line coverage of a fuzzing campaign -----*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Maps the fuzzer's own basic-block counters to lines through the DWARF line
// table, so coverage needs no second build. A line is covered if one of its
// instructions is in a block that was entered. That is approximate for
// optimized code, whose blocks are not contiguous.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_FUZZING_LINECOVERAGE_H
#define TRANSVER_DRIVER_FUZZING_LINECOVERAGE_H

#include "driver/project/Change.h"
#include "runtime/fuzz/library/shared-state.h"
#include "llvm/ADT/DenseMap.h"

namespace transver {

/// Whether each line with code was executed, by canonical path and line number.
using LineCoverage = std::map<std::string, std::map<unsigned, bool>>;

/// The source lines of each basic block of a fuzzer.
class BlockLines {
public:
  /// \p Executable must not be position-independent.
  explicit BlockLines(const std::string &Executable);

  size_t size() const { return EntryOf.size(); }
  std::string functionOf(unsigned Block) const {
    return Names.lookup(EntryOf[Block]);
  }
  LineCoverage coverage(const CampaignState &State) const;
  /// Sets State.Proximity to the lines that \p LinesOf returns for each file.
  void markTargets(
      llvm::function_ref<llvm::ArrayRef<Lines>(const std::string &)> LinesOf,
      CampaignState &State) const;

private:
  /// For each file, pairs of a line and the index of a block.
  std::map<std::string, std::vector<std::pair<unsigned, unsigned>>> Rows;
  std::vector<unsigned> EntryOf; ///< For each block, the first of its function.
  llvm::DenseMap<unsigned, std::string> Names; ///< Of functions, by that block.
};

} // namespace transver

#endif
