//===- StatedCondition.h - A condition that the user accepts ----*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A result `holds if A; and if B` is a proof once the user has accepted each of its
// clauses. The rule `assume CLAUSE` in `.transver` accepts one by its printed text,
// and so does a comment `// transver: assume CLAUSE`, for the functions
// and the programs of its file.
// Nothing checks the clause, so the proof still lists it among its assumptions.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_SUPPORT_STATEDCONDITION_H
#define TRANSVER_DRIVER_SUPPORT_STATEDCONDITION_H

#include "shared/Serialize.h"
#include "shared/Wildcards.h"
#include "llvm/ADT/ArrayRef.h"
#include "llvm/ADT/STLExtras.h"

namespace transver {

struct StatedCondition {
  std::string Pattern;  ///< The clause, in which `*` stands for any characters.
  std::string Function; ///< Where it is accepted; empty for everywhere.
  TRANSVER_FIELDS(Pattern, Function)
};

/// Returns true if one of \p Stated accepts \p Clause for a result on \p Function.
inline bool isAccepted(llvm::ArrayRef<StatedCondition> Stated,
                       llvm::StringRef Clause, llvm::StringRef Function) {
  return llvm::any_of(Stated, [&](const StatedCondition &Each) {
    return (Each.Function.empty() || Each.Function == Function) &&
           matchesPattern(Clause, Each.Pattern);
  });
}

} // namespace transver

#endif
