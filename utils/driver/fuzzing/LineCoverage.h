//===- LineCoverage.h - Line coverage of a fuzzing campaign -----*- C++ -*-===//
//
// Maps the fuzzer's own basic-block counters to lines through the DWARF line
// table, so coverage needs no second build. A line is covered if one of its
// instructions is in a block that was entered. That is approximate for
// optimized code, whose blocks are not contiguous.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_FUZZING_LINECOVERAGE_H
#define TRANSVER_DRIVER_FUZZING_LINECOVERAGE_H

#include "runtime/fuzz/library/shared-state.h"
#include "llvm/ADT/StringMap.h"
#include <map>
#include <string>

namespace transver {

struct LineCounts {
  unsigned Covered = 0, Total = 0;
  void operator+=(LineCounts More) {
    Covered += More.Covered;
    Total += More.Total;
  }
};

/// Indexed by the name of a function, and then by its file.
using FunctionCoverage = llvm::StringMap<std::map<std::string, LineCounts>>;

/// Returns the coverage of each instrumented function of \p Executable.
FunctionCoverage measureLineCoverage(const std::string &Executable,
                                     const CampaignState &State);

} // namespace transver

#endif
