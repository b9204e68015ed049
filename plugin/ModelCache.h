//===- ModelCache.h - Parsed library models, shared by runs -----*- C++ -*-===//
//
// `transver check` runs the plugin some twenty times, and parsing the library
// models with their headers is the largest part of a run. The runs therefore
// share the parsed models through the directory $TRANSVER_MODEL_CACHE.
//
// Changes to the models, the headers or the plugin are not detected, so the
// directory must not outlive one command. A damaged entry is ignored.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_MODELCACHE_H
#define TRANSVER_MODELCACHE_H

#include "link/UnitText.h"

namespace transver {

/// Returns the model that is cached under \p Key, or else calls \p Parse and
/// caches its result unless that is null.
std::unique_ptr<UnitText>
getCachedModel(llvm::StringRef Key,
               llvm::function_ref<std::unique_ptr<UnitText>()> Parse);

} // namespace transver

#endif
