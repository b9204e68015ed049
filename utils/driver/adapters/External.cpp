//===- External.cpp - Verifiers that need only a command line -------------===//
//
// See CommandLine.h for the fields and the placeholders.
//
//===----------------------------------------------------------------------===//

#include "driver/adapters/CommandLine.h"

namespace transver {

const Engine &uautomizerEngine() {
  static const CommandLineEngine Instance(
      {"uautomizer", "trace abstraction with automata", "Ultimate.py",
       "TRANSVER_UAUTOMIZER",
       "--spec {prp} --architecture {bits}bit --witness-dir {out} --file "
       "{file}",
       "^TRUE", "^FALSE", /*Profile=*/"ultimate", /*Witness=*/"witness.yml",
       /*MinSeconds=*/15});
  return Instance;
}

const Engine &twoLSEngine() {
  static const CommandLineEngine Instance(
      {"2ls", "template-based invariants", "2ls", "TRANSVER_2LS",
       "--{bits} --k-induction --competition-mode {file} {harness}",
       "^VERIFICATION SUCCESSFUL", "^VERIFICATION FAILED"});
  return Instance;
}

const Engine &symbioticEngine() {
  static const CommandLineEngine Instance(
      {"symbiotic", "slicing and symbolic execution", "symbiotic",
       "TRANSVER_SYMBIOTIC", "--{bits} --prp={prp} --timeout={seconds} {file}",
       "^RESULT: true", "^RESULT: false"});
  return Instance;
}

const Engine &thetaEngine() {
  static const CommandLineEngine Instance(
      {"theta", "abstraction refinement, for reachability only",
       "theta-start.sh", "TRANSVER_THETA",
       "{file} --svcomp --architecture {model} --property {prp}",
       "^\\(SafetyResult Safe", "^\\(SafetyResult Unsafe", /*Profile=*/"theta",
       /*Witness=*/nullptr, /*MinSeconds=*/5});
  return Instance;
}

} // namespace transver
