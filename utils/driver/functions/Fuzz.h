//===- Fuzz.h - The fuzzer as an engine for functions -----------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// The fuzzer calls all public functions (fuzzing/Campaign.h) before the provers run,
// because a proof covers neither sequences of calls nor each kind of fault. It prints
// each bug, and blames it on the functions on its stack. If coverage stalls, the provers
// get the rest of the time.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_FUNCTIONS_FUZZ_H
#define TRANSVER_DRIVER_FUNCTIONS_FUZZ_H

#include "driver/functions/FunctionEngines.h"

namespace transver {

/// Returns true if a library may be fuzzed through a generated harness.
bool fuzzesLibraries(const CheckRequest &Request);

/// Searches for public calls that fail in the only function of the query, and prints
/// nothing. Its callers may be in any file of the build.
FunctionEngine runFuzzerOnEntry;

} // namespace transver

#endif
