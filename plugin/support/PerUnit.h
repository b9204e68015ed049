//===- PerUnit.h - Results cached for a translation unit --------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A fact about a whole translation unit costs a traversal, but its clients often
// hold only an AST node. Such a fact is computed on first use, and lives as long
// as the ASTContext. Not thread-safe: the plugin runs one pass at a time.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_SUPPORT_PERUNIT_H
#define TRANSVER_SUPPORT_PERUNIT_H

#include "clang/AST/ASTContext.h"
#include <map>

namespace transver {

/// Returns the object `T(Context)`, which is constructed once for each unit.
/// The unit must be completely parsed.
template <typename T> T &perUnit(const clang::ASTContext &Context) {
  // Never destroyed, because Clang may leak the contexts at exit.
  static auto &Results = *new std::map<const void *, T>;
  auto &Unit = const_cast<clang::ASTContext &>(Context);
  const auto [Entry, IsNew] = Results.try_emplace(&Unit, Unit);
  if (IsNew)
    Unit.AddDeallocation([](void *Key) { Results.erase(Key); }, &Unit);
  return Entry->second;
}

} // namespace transver

#endif
