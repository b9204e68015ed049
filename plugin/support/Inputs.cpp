//===- Inputs.cpp - Names of input functions ------------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "support/Inputs.h"

using namespace clang;

namespace transver {

llvm::StringRef inputName(QualType T) {
  const auto *Builtin = T.getCanonicalType()->getAs<BuiltinType>();
  if (!Builtin)
    return {};
  switch (Builtin->getKind()) {
  case BuiltinType::Char_U:
    return "char";
#define NONDET(NAME, TYPE)
#define NONDET_FOR(NAME, TYPE, KIND)                                           \
  case BuiltinType::KIND:                                                      \
    return NAME;
#include "shared/Nondet.def"
  default:
    return {};
  }
}

} // namespace transver
