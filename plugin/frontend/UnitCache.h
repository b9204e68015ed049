//===- UnitCache.h - Parsed and linked units, shared by runs ----*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// `transver check` runs the plugin some twenty times, and parsing units with
// their headers is the largest part of a run. The runs therefore share the
// parsed library models, and the result of linking the program's units, through
// the directory $TRANSVER_UNIT_CACHE.
//
// Changes to the models, the headers or the plugin are not detected, so the
// directory must not outlive one command. A damaged entry is ignored.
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

} // namespace transver

#endif
