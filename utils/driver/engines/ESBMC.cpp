//===- ESBMC.cpp - Bounded model checking with SMT ------------------------===//
//
// Its k-induction is not used. In version 8.4 the inductive step leaves some of what a
// loop changes as it was (a caller's variable, a list), and "proves" programs that
// violate. The engine `invariants` has that part.
//
//===----------------------------------------------------------------------===//

#include "driver/engines/CommandLine.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace transver {
namespace {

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

/// The greatest k with which it has found no violation; 0 if there is none. The
/// forward condition is checked behind the base case.
unsigned verifiedSteps(StringRef Log) {
  unsigned Steps = 0;
  (void)Log.rsplit("Checking forward condition, k = ")
      .second.consumeInteger(10, Steps);
  return Steps;
}

Answer runESBMC(StringRef Program, Session &S) {
  // (Its own Clang would refuse old C that the user's flags let through.)
  std::string Line = "--{bits} --incremental-bmc --unlimited-k-steps --quiet "
                     "-Wc,-Wno-everything";
  if (is_contained(S.T.Unlike, CharIsUnsigned))
    Line += " --funsigned-char";
  // Some of its checks are on unless they are turned off.
  std::vector<std::string> Own = S.T.Prepared.OwnChecks;
  for (const std::string Check :
       {"bounds-check", "pointer-check", "div-by-zero-check", "align-check"})
    if (const auto Asked = find(Own, "--" + Check); Asked != Own.end())
      Own.erase(Asked);
    else
      Line += " --no-" + Check;
  Line += " " + join(Own, " ") + " --timeout {seconds}s {file}";
  if (!S.T.Options.MallocMayFail)
    Line += " --force-malloc-success --force-realloc-success";
  // An input that does not matter is one all the same.
  for (const std::string &Name : S.T.Facts.Nondet)
    Line += " --no-slice-name c:@" +
            (Kept + (Name == "memory" ? "uchar" : Name)).str();
  Answer Failure;
  std::vector<std::string> Command = commandOf(Line, S, Failure);
  if (Command.empty())
    return Failure;
  Command.insert(Command.begin(), Program.str());
  ProcessStatus E = S.run(Command);
  Answer A = readAnswer("esbmc", S, E, "^VERIFICATION SUCCESSFUL",
                        "^VERIFICATION FAILED");
  if (const unsigned Steps = verifiedSteps(S.log());
      Steps > 1 && A.K == Answer::Kind::Unknown && !S.T.Facts.CallsMain)
    S.Done.setBounds({Finding()}, Steps);
  if (A.K == Answer::Kind::False)
    readTrace(S.log(), A);
  if (A.K == Answer::Kind::False && !S.T.Prepared.OwnChecks.empty())
    A.Reason = "its checks are not those of the property";
  if (A.K == Answer::Kind::True && S.T.Facts.CallsMain)
    return Answer::unknown("it says true, but ends each run at the first "
                           "return of main, which may call itself");
  return A;
}

class ESBMCEngine final : public Engine {
public:
  ESBMCEngine() : Engine("esbmc", "bounded model checking with SMT") {
    Caps.Profile = "esbmc";
    Caps.DataModels = DataModelSupport::UnsignedChar;
    Caps.HasPartialResults = true;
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
