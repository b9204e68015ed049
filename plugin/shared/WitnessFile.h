//===- WitnessFile.h - Reader for YAML witnesses ----------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Reads SV-COMP witnesses in the formats 2.0 and 2.1 (Ayaziova et al.,
// "Software Verification Witnesses 2.0", SPIN 2024). A witness is a list of
// entries. A `violation_sequence` entry consists of segments of waypoints, and
// an `invariant_set` entry consists of invariants.
//
// The reader only checks the structure. The reducer and the validator support
// different kinds of waypoints and invariants, and interpret the values
// themselves.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_SHARED_WITNESSFILE_H
#define TRANSVER_SHARED_WITNESSFILE_H

#include "shared/Documents.h"
#include "llvm/ADT/StringRef.h"
#include <string>
#include <vector>

namespace transver::witness {

/// A value that is absent from the witness is empty.
using Located = LocatedText;

struct Location {
  std::string File, Function;
  unsigned Line = 0, Column = 0; ///< 0 if absent.
};

struct Waypoint {
  Located Type, Action;
  std::string Constraint;
  Location At;
  unsigned Begin = 0, End = 0; ///< Byte offsets in the witness.
};

struct Invariant {
  std::string Type, Format, Value;
  Location At;
};

struct Entry {
  Located Type;
  /// The hashes of those input files for which the metadata gives one.
  std::vector<std::string> InputHashes;
  std::vector<std::vector<Waypoint>> Segments;
  /// The items of the entry's `content` list that are not segments. If such an
  /// item is not an invariant either, its Type is empty.
  std::vector<Invariant> Invariants;
};

struct File {
  std::vector<Entry> Entries;
  /// YAML syntax errors. If there are any, Entries is empty.
  std::vector<Located> SyntaxErrors;
  /// Deviations from the format. The offending values are treated as absent.
  std::vector<Located> FormatErrors;
};

/// Parses the witness \p Text, which must be followed by a null character.
File parse(llvm::StringRef Text);

} // namespace transver::witness

#endif
