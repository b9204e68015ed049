//===- RunCache.h - Reusing a whole run on a project ------------*- C++ -*-===//
//
// A run that has decided every function is cached as a whole. Its key covers the
// options and every file that the preprocessor reads. The preprocessor is asked
// again each time, because a new header may hide an old one.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_PROJECT_RUNCACHE_H
#define TRANSVER_DRIVER_PROJECT_RUNCACHE_H

#include "driver/project/Functions.h"
#include "driver/report/MergeReports.h"
#include "driver/support/Cache.h"

namespace transver {

/// What a run has produced besides the results of its functions.
struct RunRecord {
  std::vector<std::string> Printed; ///< The output before the summary.
  std::string Warnings;
  /// Reports that belong to no single function, each with its file name.
  std::vector<std::pair<std::string, std::string>> Findings;
  std::map<std::string, std::string> Reproducers; ///< Contents by path.
  bool IsBareMetal = false;
  bool IsComplete = true; ///< No stage has failed or been left out.
};

/// Returns true if the results depend on a file or a command that an option
/// names. Cache keys cover neither these nor what they refer to.
bool hasUntrackedInputs(const Arguments &Args);

/// Returns the key of a run on \p Units with the files as they are now, or
/// nothing if such a run cannot be cached.
std::optional<CacheKey> keyOfRun(const Arguments &Args,
                                 llvm::ArrayRef<Arguments> Units,
                                 Clock::time_point Deadline);

/// Caches a run, if it is complete and has decided \p All.
void saveRun(const CacheKey &Key, const RunRecord &Record,
             llvm::ArrayRef<CheckedFunction> All);

/// Reads a cached run and restores its reproducers. Returns false on a miss.
bool loadRun(const CacheKey &Key, RunRecord &Record,
             std::vector<CheckedFunction> &All);

} // namespace transver

#endif
