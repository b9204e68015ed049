//===- Printer.h - Prints the transformed translation unit ------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Prints the token sequence with its edits. Line markers, as written by -E,
// keep each original token on its original line, so that diagnostics about the
// output refer to the user's files.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_SUPPORT_SOURCE_PRINTER_H
#define TRANSVER_SUPPORT_SOURCE_PRINTER_H

#include "support/source/Edits.h"
#include "support/source/TokenBuffer.h"

namespace transver {

/// The value in PrintOptions::Offsets for a token that does not appear in the
/// output.
constexpr size_t NotPrinted = ~size_t(0);

struct PrintOptions {
  /// If false, line markers are omitted, for front ends that reject them. Line
  /// numbers are then not preserved.
  bool LineMarkers = true;
  /// Lines for the top of the output, before the first line of the unit.
  std::vector<std::string> Prologue;
  /// Lines to print at the end of the output.
  std::vector<std::string> Epilogue;
  /// If not null, receives the output offset at which each token was last
  /// printed.
  std::vector<size_t> *Offsets = nullptr;
};

/// Appends the unit to Out.
void printUnit(std::string &Out, const TokenBuffer &Tokens,
               const EditSet &Edits, const PrintOptions &Options);

} // namespace transver

#endif
