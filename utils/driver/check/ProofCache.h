//===- ProofCache.h - Proofs of earlier runs --------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// The key of a program's proofs covers its preprocessed text, the bytes of every
// file that it includes, the options, the files that they name, the engines and
// this build of TransVer. If something else could affect a verdict, such as an
// automaton that includes other files, nothing is cached.
//
// Violations are not cached. The corpus keeps their inputs, so the fuzzer finds
// them again at once, and they are replayed again.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_CHECK_PROOFCACHE_H
#define TRANSVER_DRIVER_CHECK_PROOFCACHE_H

#include "driver/portfolio/Portfolio.h"
#include "driver/portfolio/Verdict.h"
#include "driver/support/Cache.h"
#include "llvm/Support/Chrono.h"
#include <map>
#include <set>

namespace transver {

class ProofCache {
public:
  /// Reads the proofs for the program and the options in \p Request.
  ProofCache(const CheckRequest &Request, const CheckOptions &Options);

  /// Returns the proof of \p Property, if it excluded no executions but those
  /// that violate the properties \p Violated.
  std::optional<Verdict>
  lookup(llvm::StringRef Property,
         llvm::ArrayRef<std::string> Violated = {}) const;
  /// Records the proof \p V, which excludes the executions that violate \p Violated.
  void insert(const Verdict &V, llvm::ArrayRef<std::string> Violated = {});
  /// Forgets the proof of \p Property, which an execution has contradicted.
  void erase(llvm::StringRef Property);
  /// Writes the proofs, unless a file has changed since the construction.
  void save();

private:
  /// Sets Digest and Files, unless the program cannot be preprocessed.
  void digestProgram();

  const ProgramOptions Source;
  const llvm::sys::TimePoint<> Start = std::chrono::system_clock::now();
  /// Covers the options and the names of the files. Unset if nothing is cached.
  std::optional<CacheKey> Key;
  /// Covers the program. A first run computes it only if it has a proof.
  std::string Digest;
  std::set<std::string> Files;
  /// A proof, and the properties whose violations it excludes.
  using Proof = std::pair<PropertyResult, std::vector<std::string>>;
  std::vector<Proof> Proofs;
};

} // namespace transver

#endif
