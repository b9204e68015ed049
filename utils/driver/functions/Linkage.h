//===- Linkage.h - What a function needs from other units -------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A build may contain several programs, so a name that several files define stays
// undefined. A proof then prints its assumption about that function.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_FUNCTIONS_LINKAGE_H
#define TRANSVER_DRIVER_FUNCTIONS_LINKAGE_H

#include "driver/check/ListedUnit.h"

namespace transver {

/// The code that a function can reach.
struct ReachedCode {
  std::vector<const ListedUnit *> Others; ///< Without the function's own unit.
  bool HandsOverPointer = false;          ///< See harness/HandOver.h.
};

class Linkage {
public:
  /// \p Units must outlive this object.
  explicit Linkage(const std::deque<ListedUnit> &Units);

  ReachedCode reachedBy(const CheckedFunction &F) const;

private:
  /// The unit and the index entry of each external definition, by name.
  llvm::StringMap<
      std::vector<std::pair<const ListedUnit *, const llvm::json::Object *>>>
      Definitions;
};

} // namespace transver

#endif
