//===- Seeds.h - The initial corpus and dictionary --------------*- C++ -*-===//
//
// Samples come from the data files and string literals of the project's tests.
// Each is wrapped in a call of the functions that reach the most code.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_FUZZING_SEEDS_H
#define TRANSVER_DRIVER_FUZZING_SEEDS_H

#include "driver/fuzzing/Library.h"

namespace transver {

/// Writes seeds for the harness of \p L into the existing directory \p Dir.
void writeLibrarySeeds(const CheckRequest &Request, const Library &L,
                       llvm::StringRef Dir);

/// Returns the keywords of the library's sources, in libFuzzer's syntax.
std::string makeDictionary(const Library &L);

} // namespace transver

#endif
