//===- UnitCache.h - Parsed and linked units, shared by runs ----*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Parsing the library models with their headers takes longer than parsing a small
// unit. They are therefore kept in the user's cache directory, under the flags and
// the plugin's version, and are valid while no file that was read has changed its
// size or time. A damaged entry is ignored, and unused ones are pruned.
//
// `transver check` runs the plugin some twenty times. These runs also share the
// linked program, through the directory $TRANSVER_UNIT_CACHE. Changes to its
// sources are not detected, so that directory must not outlive one command.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_FRONTEND_UNITCACHE_H
#define TRANSVER_FRONTEND_UNITCACHE_H

#include "passes/link/UnitText.h"

namespace transver {

/// Returns the unit that is cached under \p Key, or else calls \p Parse and
/// caches its result unless that is null.
std::unique_ptr<UnitText>
getCachedUnit(llvm::StringRef Key,
              llvm::function_ref<std::unique_ptr<UnitText>()> Parse);

/// Likewise for a model. \p Parse returns the files that it has read in its argument.
std::unique_ptr<UnitText> getCachedModel(
    llvm::StringRef Key,
    llvm::function_ref<std::unique_ptr<UnitText>(std::vector<std::string> &)>
        Parse);

} // namespace transver

#endif
