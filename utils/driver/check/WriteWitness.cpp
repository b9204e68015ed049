//===- WriteWitness.cpp - The witnesses of a verdict ----------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "automaton/Liveness.h"
#include "automaton/Parser.h"
#include "driver/check/Publish.h"
#include "driver/check/Validate.h"
#include "driver/program/ExcludedExecutions.h"
#include "driver/support/Files.h"
#include "driver/support/Property.h"
#include "driver/witness/Formats.h"
#include "driver/witness/Loops.h"
#include "driver/witness/UserText.h"
#include "driver/witness/Witness.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/Path.h"
#include "llvm/Support/Regex.h"
#include <ctime>

using namespace llvm;

namespace transver {

bool WitnessTask::isTermination() const {
  return !Formulas.empty() && Formulas.front() == EndFormula;
}

std::string WitnessTask::specification() const {
  return "CHECK( init(main()), LTL(" +
         join(Formulas, ") )\nCHECK( init(main()), LTL(") + ") )";
}

namespace {

/// Returns the SV-COMP property formulas that the checked automata named \p
/// Name declare, or those of all checked automata if \p Name is empty.
std::vector<std::string> formulasCalled(StringRef Name,
                                        const InstrumentedProgram &P) {
  std::vector<std::string> Formulas;
  for (const reported::Automaton *A : checkedAutomata(P))
    if (const StringRef Formula = StringRef(A->Property).ltrim();
        !Formula.empty() && (Name.empty() || A->Name == Name) &&
        !is_contained(Formulas, Formula))
      Formulas.push_back(Formula.str());
  return Formulas;
}

/// Returns true if \p Reported is an instance of the template \p Message, whose
/// placeholders are `$1` and `@name`.
bool matchesMessage(StringRef Reported, StringRef Message) {
  SmallVector<StringRef, 4> Parts;
  while (Regex("^([^$@]*)[$@][A-Za-z0-9_]*(.*)").match(Message, &Parts)) {
    if (!Reported.contains(Parts[1]))
      return false;
    Message = Parts[2];
  }
  return Reported.contains(Message);
}

/// Narrows Task.Formulas to the formula of the violated automaton, and sets
/// Run.IsLate if that automaton detects the violation at program exit. A replay
/// reports only the property's name, which all automata of one file share, so
/// the automaton is identified by the violation's message.
void findViolatedPart(const InstrumentedProgram &P, const Verdict &V,
                      WitnessTask &Task, WitnessRun &Run) {
  const Counterexample::Event &Last = V.Alarm.Events.back();
  if (auto Own = formulasCalled(Last.Automaton, P); !Own.empty())
    Task.Formulas = std::move(Own);
  SourceText Text;
  Text.Buffers.push_back(propertyText(Last.Automaton));
  if (!Text.Buffers.back())
    return;
  const ParsedAutomata Parsed = parseAutomata(Text);
  for (const Automaton &A : Parsed.Automata) {
    bool IsIt = false;
    for (StringRef Native : A.Native)
      if (Native.consume_front("clang "))
        for (StringRef Word : split(Native, ' '))
          IsIt |= !Word.empty() && StringRef(V.Run.Fault).contains(Word);
    for (const State &S : A.States)
      for (const Transition &T : S.Transitions)
        for (const Action &Each : T.Actions)
          if (Each.K == Action::Kind::Assert && !Each.Message.empty() &&
              matchesMessage(Last.Operation, Each.Message)) {
            IsIt = true;
            Run.IsLate = T.When->K == Trigger::Kind::Exit;
          }
    if (IsIt && is_contained(Task.Formulas, A.Property))
      Task.Formulas = {A.Property};
    if (IsIt)
      return;
  }
}

std::vector<Invariant> invariantsOf(const CheckRequest &Request,
                                    const InstrumentedProgram &P,
                                    const Verdict &V) {
  const UserText Text(Request);
  std::vector<Invariant> Invariants = V.Proof.Invariants;
  if (auto Engines = MemoryBuffer::getFile(V.Proof.Witness);
      !V.Proof.Witness.empty() && Engines) {
    Invariants = readInvariants((*Engines)->getBuffer(), Text, V.Proof.Program);
    keepProved(Request, Invariants);
  }
  // Adds invariants, except duplicates and those at a loop that already has a
  // transition invariant. Invariants that were added earlier take precedence
  // because they are closer to the actual proof.
  const auto Add = [&](std::vector<Invariant> More) {
    erase_if(More, [&](const Invariant &New) {
      return any_of(Invariants, [&](const Invariant &I) {
        return I.Line == New.Line && I.File == New.File &&
               (I.isTransition() || I.Value == New.Value);
      });
    });
    append_range(Invariants, More);
  };
  const bool HasOwn = V.Engine.empty() || !Invariants.empty();
  // Add the invariants that the plugin found, because proofs of the
  // instrumented program rely on them. The shape analysis reads the original
  // source and does not.
  const ArrayRef<reported::Loop> Loops = P.Report.Loops;
  if (!V.isDecidedFrom(InputKind::Source) || P.T.Property.ChecksTermination)
    Add(invariantsIn(Loops, P.T.Property.ChecksTermination));
  erase_if(Invariants, [&](const Invariant &I) {
    return I.isTransition() && !P.T.Property.ChecksTermination;
  });
  // Bounded engines give no invariants, and invariants about memory are not
  // valid C, so some may have to be inferred separately.
  const bool WasTried =
      V.isDecidedFrom(InputKind::Sketch) || Request.namesEngines();
  const size_t Ending =
      count_if(Invariants, [](const Invariant &I) { return I.isTransition(); });
  if (!Loops.empty() && !WasTried &&
      (P.T.Property.ChecksTermination ? Ending < Loops.size() : !HasOwn))
    Add(inferInvariants(Request));
  generalizeToAllVisits(Invariants, Loops);
  // Drop invariants whose loop has no known column, which validators require,
  // and those that use names absent from the source, as linking may rename
  // identifiers.
  erase_if(Invariants, [&](Invariant &I) {
    I.File = Text.inputNamed(I.File).str();
    I.Column = I.Column ? I.Column : Text.loopAt(I.File, I.Line);
    return !I.Column || !Text.usesOnlySourceNames(I.Value);
  });
  return Invariants;
}

/// Returns why the proof has no invariants.
std::string explainMissingInvariants(const InstrumentedProgram &P,
                                     const Verdict &V) {
  if (P.Report.Loops.empty())
    return "the program has no loop";
  if (V.Engine.empty() || V.isDecidedFrom(InputKind::Source))
    return V.Engine.empty() && !P.T.Property.ChecksTermination
               ? "the proof needs no invariant"
               : "no invariant expressible in C was found";
  return V.Proof.Witness.empty() || !MemoryBuffer::getFile(V.Proof.Witness)
             ? V.Engine + " did not report any"
             : "the invariants of " + V.Engine +
                   " refer only to the transformed program";
}

/// Prints the witness for the verdict \p V to \p OS, in GraphML if \p IsGraph
/// and otherwise in YAML. Returns an empty string on success, or the reason why
/// no witness can be written.
std::string printWitness(const CheckRequest &Request,
                         const InstrumentedProgram &P, const Verdict &V,
                         bool IsGraph, raw_ostream &OS) {
  if (V.S != IsTrue && V.S != IsFalse)
    return "the verdict is neither true nor false";
  WitnessTask Task;
  for (const std::string &Input : Request.Files)
    if (const std::optional<std::string> Hash = hashOfFile(Input))
      Task.Inputs.emplace_back(Input, *Hash);
    else
      return "cannot read an input file to compute its hash";
  Task.Formulas = formulasCalled("", P);
  Task.Is32 = P.T.Is32;
  char Time[32] = "";
  const std::time_t Now = std::time(nullptr);
  std::strftime(Time, sizeof Time, "%Y-%m-%dT%H:%M:%SZ", std::gmtime(&Now));
  Task.Time = Time;

  if (V.S == IsTrue) {
    if (const std::string Description = describeExcluded(Request);
        !Description.empty())
      return Description + " were not checked";
    if (IsGraph) {
      printGraphML(nullptr, Task, OS);
      outs() << "  invariants are not written to GraphML witnesses; use the "
                "YAML format\n";
      return "";
    }
    const std::vector<Invariant> Invariants = invariantsOf(Request, P, V);
    printYAML(Invariants, Task, OS);
    if (Invariants.empty())
      outs() << "  the witness has no invariants: "
             << explainMissingInvariants(P, V) << '\n';
    return "";
  }

  const UserText Text(Request);
  WitnessRun Run = runOf(V.Alarm, Text);
  if (!Run.Where.Line)
    return "the location of the violation is unknown";
  findViolatedPart(P, V, Task, Run);
  if (IsGraph && Task.isTermination())
    return "non-termination witnesses require the YAML format";
  if (!IsGraph && Run.IsLate)
    return "YAML requires a violating statement, but this violation is "
           "detected at program exit; use FILE.graphml";
  if (IsGraph) {
    printGraphML(&Run, Task, OS);
    return "";
  }
  addBranches(V.Branches, Task.isTermination(), Text, Run);
  printYAML(Run, Text, Task, OS);
  if (const SourceNode *Target = Text.statementAt(Run.Where, Run.Column);
      !Task.isTermination() && Target && Target->K == SourceNode::Condition)
    outs() << "  CPAchecker 4.2 cannot validate a YAML witness whose target is "
              "a condition; use FILE.graphml\n";
  return "";
}

} // namespace

std::string violatedFormula(const InstrumentedProgram &P, const Verdict &V) {
  WitnessTask Task;
  Task.Formulas = formulasCalled("", P);
  if (V.S != IsFalse || V.Alarm.Events.empty() || Task.Formulas.size() < 2)
    return "";
  WitnessRun Run;
  findViolatedPart(P, V, Task, Run);
  return Task.Formulas.size() == 1 ? Task.Formulas.front() : "";
}

bool writeWitnesses(const CheckRequest &Request, const InstrumentedProgram &P,
                    const Verdict &V) {
  for (const std::string &File : Request.Output.Witnesses) {
    std::string Text;
    raw_string_ostream OS(Text);
    const std::string Refusal = printWitness(
        Request, P, V, sys::path::extension(File) == ".graphml", OS);
    if (!Refusal.empty())
      outs() << "  no witness: " << Refusal << '\n';
    else if (!writeFile(File, OS.str()))
      return false;
  }
  return true;
}

} // namespace transver
