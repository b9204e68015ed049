//===- OneFunction.h - Who is asked about one function ----------*- C++ -*-===//
//
// First the engine `preconditions` (Modular.h). What it leaves open goes to the others, in a program
// that calls the function in all ways (Needs.cpp), unless they would see less of it.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_PROJECT_ONEFUNCTION_H
#define TRANSVER_DRIVER_PROJECT_ONEFUNCTION_H

#include "driver/support/Arguments.h"
#include <optional>

namespace transver {

/// A variable of the environment: the check of one function is a part of that of all.
inline constexpr char SkipPreconditionEngine[] = "TRANSVER_HAS_ASKED_NEEDS";

/// Args without the engine that the others know nothing of; none of them are left if that is
/// the only one.
Arguments withoutPreconditionEngine(Arguments Args, bool &HasOthers);

/// Whether the engine `preconditions` is the only one that Args name, and cannot answer; that is
/// reported.
bool diagnoseUnusableEngine(const Arguments &Args);

/// Asks the engine `preconditions` about the function of --entry. The exit status, if that is the
/// answer; else Args are those for the other engines.
std::optional<int> checkEntry(Arguments &Args);

} // namespace transver

#endif
