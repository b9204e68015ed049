//===- Seeds.h - The initial corpus and dictionary --------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Samples come from the data files and string literals of the project's tests.
// Each is wrapped in a call of the functions that reach the most code, and is
// given to the programs and to the fuzz targets whose names fit its path. The
// sequences of calls in the tests are seeds as well.
//
// An interpreter may need the whole time limit for its seeds. So those that mention
// what a change edits go into a directory whose inputs run before all others.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_FUZZING_SEEDS_H
#define TRANSVER_DRIVER_FUZZING_SEEDS_H

#include "driver/execution/Samples.h"
#include "driver/fuzzing/CodeUnderTest.h"

namespace transver {

/// Existing directories.
struct SeedDirs {
  std::string First, Others;
  llvm::StringRef of(const SampleInput &Sample) const {
    return Sample.IsOnTopic ? First : Others;
  }
};

/// Writes seeds for the generated calls of \p L.
void writeLibrarySeeds(const CheckRequest &Request, const Library &L,
                       const SeedDirs &Dirs);

/// Returns the samples for the fuzz targets and programs of \p L.
std::vector<SampleInput> collectEntrySamples(const CheckRequest &Request,
                                             const Library &L);

/// Writes into \p Dir what runtime/fuzz/library/command-line.h needs for the
/// program of the step \p Entry.
void writeProbes(const Library &L, const std::string &Entry,
                 llvm::ArrayRef<SampleInput> Samples, const std::string &Dir);

/// Writes seeds for the entry points of \p Kind. \p CommandLines has
/// the arguments, by step, of the programs that are known to read input.
void writeEntrySeeds(const Library &L, api::EntryKind Kind,
                     llvm::ArrayRef<SampleInput> Samples,
                     const llvm::StringMap<std::string> &CommandLines,
                     const SeedDirs &Dirs);

/// Returns the project's dictionaries and the keywords of its sources, in
/// libFuzzer's syntax.
std::string makeDictionary(const Library &L);

} // namespace transver

#endif
