//===- Teacher.h - Who answers guesses --------------------------*- C++ -*-===//
//
// A proof is learnt from examples (Garg et al., CAV 2014). There are two sources
// of them. Runs of the sketch with small random inputs give thousands of states in
// a tenth of a second, which leave few wrong guesses. CBMC judges one guess, and
// if that is wrong, shows states for which it is. Only its silence proves anything.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_INFERENCE_TEACHER_H
#define TRANSVER_DRIVER_INFERENCE_TEACHER_H

#include "driver/engines/Engine.h"
#include "sketch/Fill.h"

namespace transver {

/// A state that a path has at a place.
struct Seen {
  TraceTag What;
  unsigned Place;
  Sample State;
};

/// A path up to an assertion that fails; or a run, which has none unless it comes to
/// the error.
struct Path {
  std::optional<TraceTag> Fails;
  unsigned Of = 0;           ///< the place, or link, of that assertion
  bool IsUnfinished = false; ///< the run was cut, or has overflowed
  std::vector<Seen> States;
};

/// CBMC's command, but for the file: it checks nothing by itself, and unwinds so far.
std::vector<std::string> boundedCommand(llvm::StringRef CBMC, const Task &T,
                                        unsigned Rounds);

class Teacher {
public:
  Teacher(llvm::StringRef CBMC, Session &S) : S(S), CBMC(CBMC) {}

  /// Reads the sketch; false, and Failure, if there is none.
  bool read(llvm::StringRef File);
  /// A filling that claims nothing.
  Filling blank() const;
  /// A path for each assertion that fails. Nothing, and Failure, if CBMC does not
  /// answer within Seconds (0: as long as there is time).
  std::optional<std::vector<Path>> ask(const Filling &With, double Seconds = 0);
  /// None if the program cannot be run here.
  std::vector<Path> run(Overflow Overflows);

  Session &S;
  Sketch K;
  Answer Failure;

private:
  std::string runtime(llvm::StringRef Name) const;
  void add(Path &To, llvm::StringRef Name, llvm::ArrayRef<Number> Values) const;

  llvm::StringRef CBMC;
};

} // namespace transver

#endif
