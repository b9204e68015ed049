//===- CheckSites.h - The checks in the user's code -------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_DRIVER_PROGRAM_CHECKSITES_H
#define TRANSVER_DRIVER_PROGRAM_CHECKSITES_H

#include "driver/program/InstrumentedProgram.h"
#include "shared/Serialize.h"
#include "llvm/Support/JSON.h"

namespace transver {

/// An operation of the user's program that an automaton checks.
struct CheckSite {
  std::string File;
  unsigned Line = 0, Column = 0;
  std::string Text;      ///< The operation as C; may be empty.
  bool IsProved = false; ///< The plugin's static analyses discharged the check.
  TRANSVER_FIELDS(File, Line, Column, Text, IsProved)
};

/// Returns the checks of the automata called \p Name, or of all checked automata
/// if it is empty, sorted by location. Library models and system headers are left out.
std::vector<CheckSite> collectCheckSites(const InstrumentedProgram &P,
                                         llvm::StringRef Name = "");

} // namespace transver

#endif
