//===- External.cpp - Verifiers that need only a command line -------------===//
// SPDX-License-Identifier: Apache-2.0
//
// See CommandLine.h for the fields and the placeholders.
//
//===----------------------------------------------------------------------===//

#include "driver/adapters/CommandLine.h"

namespace transver {

const Engine &twoLSEngine() {
  static const CommandLineEngine Instance(
      {"2ls", "template-based invariants", "2ls", "TRANSVER_2LS",
       "--{bits} --k-induction --competition-mode {file} {harness}",
       "^VERIFICATION SUCCESSFUL", "^VERIFICATION FAILED", UsesCBMC});
  return Instance;
}

} // namespace transver
