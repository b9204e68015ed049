//===- Ghosts.cpp - Ghost variables of an automaton -----------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "weave/unit/Ghosts.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringRef.h"

using namespace llvm;

namespace transver {

/// Declares \p Declarator with the type of \p L.
static Code declared(const Local &L, const Code &Declarator) {
  const StringRef Prefix = StringRef(L.Prefix).trim();
  return c::quote(!Prefix.empty() && isAlnum(Prefix.back()) ? "$0 $1$2"
                                                            : "$0$1$2",
                  Prefix, Declarator, L.Suffix);
}

Code defineLocal(const Local &L, const Code &Name) {
  return c::statement(c::list({declared(L, Name), L.Init}, " = "));
}

Code definePointer(const Local &L, const Code &Name) {
  return declared(L, c::quote(L.Suffix.empty() ? "*$0" : "(*$0)", Name));
}

} // namespace transver
