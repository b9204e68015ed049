//===- BugReports.h - The fuzzer's bugs as results --------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_DRIVER_FUZZING_BUGREPORTS_H
#define TRANSVER_DRIVER_FUZZING_BUGREPORTS_H

#include "driver/fuzzing/Campaign.h"
#include "driver/result/Result.h"

namespace transver {

/// Turns bugs into results, and writes the reproducer of each once.
class BugReports {
public:
  /// The reproducers go to the directory of `--write-test`, or else to \p CacheDir.
  BugReports(const CheckRequest &Request, const Library &L,
             const CampaignOptions &Options, llvm::StringRef CacheDir)
      : Request(Request), L(L), Options(Options),
        Dir(Request.Output.Test.empty() ? CacheDir : Request.Output.Test) {}

  PropertyResult resultOf(const LibraryBug &Bug);
  const std::string &directory() const { return Dir; }
  bool hasWriteError() const { return HasWriteError; }

private:
  /// Stores the reproducer of \p Bug and its path in \p V.
  bool writeReproducer(const LibraryBug &Bug, PropertyResult &V);

  const CheckRequest &Request;
  const Library &L;
  const CampaignOptions &Options;
  const std::string Dir;
  bool HasWriteError = false;
  llvm::StringMap<unsigned> ReproducerCounts;
  /// The path and the text of each reproducer, by LibraryBug::Number.
  std::map<size_t, std::pair<std::string, std::string>> Reproducers;
};

} // namespace transver

#endif
