//===- External.cpp - Verifiers that are run as they are ------------------===//
//
// A row of a table each: where the program is, its command line
// (CommandLine.h), the words by which it answers. Those that need more than
// that have files of their own.
//
//===----------------------------------------------------------------------===//

#include "driver/engines/CommandLine.h"
#include "driver/engines/EngineError.h"
#include "llvm/Support/FileSystem.h"

using namespace llvm;

namespace transver {
namespace {

struct Row {
  const char *Name;
  const char *Program, *Variable;
  const char *Command;      ///< what follows the program
  const char *True, *False; ///< regular expressions for a line of the output
  const char *Witness = nullptr; ///< of a proof, in {out}
  /// It has hardly begun before: with less time it is not started.
  unsigned LeastSeconds = 1;
};

const Row Rows[] = {
    {"uautomizer", "Ultimate.py", "TRANSVER_UAUTOMIZER",
     "--spec {prp} --architecture {bits}bit --witness-dir {out} --file {file}",
     "^TRUE", "^FALSE", "witness.yml", /*LeastSeconds=*/15},
    {"2ls", "2ls", "TRANSVER_2LS",
     "--{bits} --k-induction --competition-mode {file} {harness}",
     "^VERIFICATION SUCCESSFUL", "^VERIFICATION FAILED"},
    {"symbiotic", "symbiotic", "TRANSVER_SYMBIOTIC",
     "--{bits} --prp={prp} --timeout={seconds} {file}", "^RESULT: true",
     "^RESULT: false"},
    {"theta", "theta-start.sh", "TRANSVER_THETA",
     "{file} --svcomp --architecture {model} --property {prp}",
     "^\\(SafetyResult Safe", "^\\(SafetyResult Unsafe", nullptr,
     /*LeastSeconds=*/5},
};

Answer runRow(const Row &R, StringRef Program, Session &S) {
  if (S.left() < R.LeastSeconds)
    return Answer::unknown("not started: it needs " +
                           std::to_string(R.LeastSeconds) +
                           " s to begin with; --timelimit can give them");
  Answer Failure;
  std::vector<std::string> Command = commandOf(R.Command, S, Failure);
  if (Command.empty())
    return Failure;
  Command.insert(Command.begin(), Program.str());
  ProcessStatus E = S.run(Command);
  Answer A = readAnswer(R.Name, S, E, R.True, R.False);
  if (R.Witness && A.K == Answer::Kind::True) {
    A.Witness = S.file("out") + "/" + R.Witness;
    A.Program = S.T.Program;
  }
  return A;
}

template <unsigned I> std::string findRow() {
  return findProgram({Rows[I].Program}, Rows[I].Variable);
}
template <unsigned I> Answer runRow(StringRef Program, Session &S) {
  return runRow(Rows[I], Program, S);
}

const Engine Externals[] = {
    {"uautomizer", "automata-based verification", findRow<0>, runRow<0>,
     "ultimate"},
    {"2ls", "template-based invariants", findRow<1>, runRow<1>},
    {"symbiotic", "slicing and symbolic execution", findRow<2>, runRow<2>},
    {"theta", "abstraction refinement, for reachability only", findRow<3>,
     runRow<3>, "theta"},
};

} // namespace

ArrayRef<Engine> externalEngines() { return Externals; }

Answer runUserCommand(StringRef Line, Session &S) {
  Answer Failure;
  std::vector<std::string> Command = commandOf(Line, S, Failure);
  if (Command.empty())
    return Failure;
  std::string Program = findProgram({Command[0]});
  if (Program.empty())
    return Answer::failed("there is no program '" + Command[0] + "'");
  Command[0] = Program;
  ProcessStatus E = S.run(Command);
  return readAnswer(
      "the engine", S, E,
      "^(RESULT: |Verification result: |VERIFICATION )?(TRUE|SUCCESSFUL)",
      "^(RESULT: |Verification result: |VERIFICATION )?(FALSE|FAILED)");
}

} // namespace transver
