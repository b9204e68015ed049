//===- Usage.h - How a project calls its own library ------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Tests and examples show legal orders of calls and legal arguments, as in UTopia
// (Jeong et al., IEEE S&P 2023). Their sequences are seeds for the fuzzer. What
// all of them have in common is taken for a rule of the library, as in PR-Miner
// (Li and Zhou, ESEC/FSE 2005). Control flow and the identity of objects are
// ignored, so this only ranks faults, and never excludes a call.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_HARNESS_API_USAGE_H
#define TRANSVER_HARNESS_API_USAGE_H

#include "harness/api/Harness.h"

namespace transver::api {

class Usage {
public:
  using Sequence = std::vector<CallSite>;

  /// Adds the calls of the public functions of \p H in each function of \p Client,
  /// including those in its callees in that unit.
  void addClient(const Interface &Client, const Harness &H);

  llvm::ArrayRef<Sequence> examples() const { return Examples; }

  /// Returns how \p Calls depart from all examples, or an empty string.
  std::string findDeviation(const Sequence &Calls) const;
  /// Returns true if an example starts with just the functions that \p Calls has.
  bool hasExampleOf(const Sequence &Calls) const;

private:
  std::string findMissingCall(llvm::ArrayRef<CallSite> Prefix) const;
  std::string findUnusualArgument(const CallSite &Call) const;
  std::string findMissingCallback(const CallSite &Call) const;

  std::vector<Sequence> Examples;
  /// The clients' functions that call a public function directly, by its name.
  llvm::StringMap<llvm::StringSet<>> Callers;
  /// The functions that clients pass to public functions.
  llvm::StringSet<> Callbacks;
};

} // namespace transver::api

#endif
