//===- Unset.h - Variables that are read without a value --------*- C++ -*-===//
//
// What a variable holds that nobody gave a value is up to no one: verifiers let
// it be anything, and a run finds what was there before. So that both speak of
// the same program, such a variable is an input: it is initialised by a call of
// a function of its own, which asks for any value.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_LINK_UNSET_H
#define TRANSVER_LINK_UNSET_H

#include "link/UnitText.h"

namespace transver {

/// The numbers among the unit's variables that Clang sees being read before they
/// have a value. Functions: the definitions that their initialisers call, to
/// stand before the unit, each under a line marker `<models>/=NAME`.
Initialisers readUnset(clang::ASTContext &Context, std::string &Functions);

} // namespace transver

#endif
