//===- ESBMC.cpp - Adapter for ESBMC --------------------------------------===//
// SPDX-License-Identifier: Apache-2.0
//
// Uses incremental bounded model checking only. In ESBMC 8.4, the inductive
// step of k-induction does not havoc everything that a loop modifies (a
// caller's variable, a list), and so proves incorrect programs. The engine
// `invariants` provides induction instead.
//
//===----------------------------------------------------------------------===//

#include "driver/adapters/CommandLine.h"
#include "driver/support/StringUtils.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace transver {
namespace {

/// When a program is translated for ESBMC, each nondeterministic input is
/// stored in a variable whose name has this prefix.
const StringRef InputPrefix = "__transver_input_";

/// Reads the inputs from a trace. Each state is a line `State N file F line L
/// column C function NAME thread T` followed by `VARIABLE = VALUE (BITS)`.
void readTrace(StringRef Log, EngineAlarm &A) {
  bool IsInput = false;
  A.HasInputs = Log.contains("[Counterexample]");
  for (StringRef Line : splitNonEmpty(Log, '\n')) {
    if (Line.substr(0, 6) == "State ")
      IsInput = Line.contains(" function __VERIFIER_nondet_");
    auto [Variable, Rest] = Line.trim().split(" = ");
    if (!IsInput || !Variable.consume_front(InputPrefix))
      continue;
    StringRef Type = typeOfNondet(Variable);
    auto [Value, Bits] = Rest.split(" (");
    // For a pointer, ESBMC prints an object instead of bits.
    A.HasInputs &= !Type.empty() && (!Bits.empty() || Type == "_Bool");
    A.Inputs.push_back({Type.str(), valueFromBits(Type, Value, Bits)});
  }
  if (!A.HasInputs)
    A.Inputs.clear();
}

/// Returns the greatest unwinding bound k up to which ESBMC's output \p Log
/// shows no violation, or 0. ESBMC checks the forward condition for k only
/// after the base case for k has passed.
unsigned verifiedSteps(StringRef Log) {
  unsigned Steps = 0;
  (void)Log.rsplit("Checking forward condition, k = ")
      .second.consumeInteger(10, Steps);
  return Steps;
}

Answer runESBMC(StringRef Program, Session &S) {
  // ESBMC's own Clang would reject legacy C that the user's flags allow.
  std::string Line = "--{bits} --incremental-bmc --unlimited-k-steps --quiet "
                     "-Wc,-Wno-everything";
  if (is_contained(S.T.DataModelDeviations, CharIsUnsigned))
    Line += " --funsigned-char";
  // ESBMC enables the following checks by default, so disable those that were
  // not requested.
  std::vector<std::string> Own = S.T.Prepared.OwnChecks;
  for (const std::string Check :
       {"bounds-check", "pointer-check", "div-by-zero-check", "align-check"})
    if (const auto Position = find(Own, "--" + Check); Position != Own.end())
      Own.erase(Position);
    else
      Line += " --no-" + Check;
  Line += " " + join(Own, " ") + " --timeout {seconds}s {file}";
  if (!S.T.Options.MallocMayFail)
    Line += " --force-malloc-success --force-realloc-success";
  // Replay needs every input, including those that slicing would remove.
  for (const std::string &Name : S.T.Facts.Nondet)
    Line += " --no-slice-name c:@" +
            (InputPrefix + (Name == "memory" ? "uchar" : Name)).str();
  Answer Failure;
  std::vector<std::string> Command = commandOf(Line, S, Failure);
  if (Command.empty())
    return Failure;
  Command.insert(Command.begin(), Program.str());
  ProcessStatus E = S.run(Command);
  Answer A = readAnswer("esbmc", S, E, "^VERIFICATION SUCCESSFUL",
                        "^VERIFICATION FAILED");
  if (const unsigned Steps = verifiedSteps(S.log());
      Steps > 1 && A.open() && !A.hasFailed() && !S.T.Facts.CallsMain)
    S.Done.setBounds({Finding()}, Steps);
  if (A.alarm())
    readTrace(S.log(), *A.alarm());
  if (A.alarm() && !S.T.Prepared.OwnChecks.empty())
    A.alarm()->Doubt =
        "the engine's built-in checks only approximate the property";
  if (A.proof() && S.T.Facts.CallsMain)
    return Answer::unknown("the engine reports true, but it does not support "
                           "recursive calls of main");
  return A;
}

class ESBMCEngine final : public Engine {
public:
  ESBMCEngine() : Engine("esbmc", "bounded model checking with SMT") {
    Caps.Profile = "esbmc";
    Caps.DataModels = DataModelSupport::UnsignedChar;
    Caps.InChain = ChainSupport::PartialResults;
  }

  std::string locate() const override {
    return findProgram({"esbmc"}, "TRANSVER_ESBMC");
  }
  Answer run(StringRef Executable, Session &S) const override {
    return runESBMC(Executable, S);
  }
};

} // namespace

const Engine &esbmcEngine() { return engineSingleton<ESBMCEngine>(); }

} // namespace transver
