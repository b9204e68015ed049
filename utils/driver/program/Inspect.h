//===- Inspect.h - Literals of a program ------------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Testers try the literals of a program as inputs. This dictionary is only a
// search heuristic, so a lexical scan suffices. Facts on which a proof depends
// come from the plugin's report instead (plugin/output/ProgramFacts.h).
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_PROGRAM_INSPECT_H
#define TRANSVER_DRIVER_PROGRAM_INSPECT_H

#include "driver/program/Task.h"

namespace transver {

/// Fills T.Constants and T.Literals from the instrumented program \p Text,
/// skipping system headers.
void collectLiterals(llvm::StringRef Text, Task &T);

} // namespace transver

#endif
