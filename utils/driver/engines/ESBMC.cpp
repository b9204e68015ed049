//===- ESBMC.cpp - Bounded model checking and k-induction -----------------===//

#include "CommandLine.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace transver {
namespace {

std::string findESBMC() { return findProgram({"esbmc"}, "TRANSVER_ESBMC"); }

/// Profile `esbmc` keeps each input in a variable first.
const StringRef Kept = "__transver_input_";

/// States of the trace, `State N file F line L column C function NAME thread T`,
/// each with an assignment `  VARIABLE = VALUE (BITS)`.
void readTrace(StringRef Log, Answer &A) {
  SmallVector<StringRef, 64> Lines;
  Log.split(Lines, '\n', -1, false);
  bool IsInput = false;
  A.HasInputs = Log.contains("[Counterexample]");
  for (StringRef Line : Lines) {
    if (Line.substr(0, 6) == "State ")
      IsInput = Line.contains(" function __VERIFIER_nondet_");
    auto [Variable, Rest] = Line.trim().split(" = ");
    if (!IsInput || !Variable.consume_front(Kept))
      continue;
    StringRef Type = typeOfNondet(Variable);
    auto [Value, Bits] = Rest.split(" (");
    // Of a pointer it tells the object.
    A.HasInputs &= !Type.empty() && (!Bits.empty() || Type == "_Bool");
    A.Inputs.push_back({Type.str(), valueFromBits(Type, Value, Bits)});
  }
  if (!A.HasInputs)
    A.Inputs.clear();
}

Answer runESBMC(StringRef Program, Session &S) {
  std::string Line =
      "--{bits} --k-induction --no-bounds-check --no-pointer-check "
      "--no-div-by-zero-check --no-align-check --timeout {seconds}s {file}";
  if (!S.T.MallocMayFail)
    Line += " --force-malloc-success";
  // An input that does not matter is one all the same.
  for (const std::string &Name : S.T.Nondet)
    Line += " --no-slice-name c:@" +
            (Kept + (Name == "memory" ? "uchar" : Name)).str();
  Answer Failure;
  std::vector<std::string> Command = commandOf(Line, S, Failure);
  if (Command.empty())
    return Failure;
  Command.insert(Command.begin(), Program.str());
  Ended E = S.run(Command);
  Answer A = readAnswer("esbmc", S, E, "^VERIFICATION SUCCESSFUL",
                        "^VERIFICATION FAILED");
  if (A.K == Answer::Kind::False)
    readTrace(S.log(), A);
  return A;
}

} // namespace

const Engine ESBMC = {"esbmc", "bounded model checking and k-induction",
                      findESBMC, runESBMC, "esbmc"};

} // namespace transver
