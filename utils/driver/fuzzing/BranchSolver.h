//===- BranchSolver.h - Seeds from a model checker --------------*- C++ -*-===//
//
// When coverage stalls, CBMC generates a test for each branch that one short
// sequence of steps can take, as in Driller (Stephens et al., NDSS 2016). It
// runs on the same harness, whose verifier runtime records the fields that the
// fuzzer needs to repeat the execution. This pays for small functions that
// compute on their input before they compare it.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_FUZZING_BRANCHSOLVER_H
#define TRANSVER_DRIVER_FUZZING_BRANCHSOLVER_H

#include "driver/fuzzing/Library.h"
#include "driver/fuzzing/LineCoverage.h"
#include "driver/support/Process.h"

namespace transver {

class BranchSolver {
public:
  /// \p HarnessSource is the file with the harness of \p L.
  BranchSolver(const Library &L, std::string HarnessSource);

  /// Returns the most promising step that has not been tried, or null.
  const api::Step *nextTarget(const llvm::StringMap<LineCounts> &Coverage);
  /// Returns inputs for the fuzzer that end with a call of \p Target.
  std::vector<std::string> solve(const api::Step &Target,
                                 const Limits &Within) const;

private:
  const Library &L;
  const std::string HarnessSource, Executable;
  llvm::StringSet<> Tried;
};

} // namespace transver

#endif
