//===- PlainUnits.h - Uninstrumented translation units ----------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// With --on-error=plain, a unit that cannot be transformed is compiled
// unchanged. Its object file records this in the section `.transver.plain`. The
// linker concatenates these sections, so a binary lists its unchecked units
// even after incremental builds.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_CC_PLAINUNITS_H
#define TRANSVER_DRIVER_CC_PLAINUNITS_H

#include "llvm/ADT/StringRef.h"
#include <string>
#include <vector>

namespace transver {

/// Returns the distinct `UNIT: REASON` notes in the object, library or
/// executable \p File, or none if it cannot be read.
std::vector<std::string> plainUnits(llvm::StringRef File);

} // namespace transver

#endif
