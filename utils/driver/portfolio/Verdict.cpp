//===- Verdict.cpp - Combining engine results into a verdict --------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/portfolio/Verdict.h"
#include "automaton/Liveness.h"
#include "driver/portfolio/Confirm.h"
#include "driver/portfolio/Models.h"
#include "driver/project/SameProgram.h"
#include "driver/support/Limits.h"
#include "shared/ModelLimits.h"
#include "shared/TextFile.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace transver {

static bool testsCompiler(const std::string &File) {
  const auto Text = readTextFile(File);
  return Text && ((*Text)->getBuffer().contains("__clang") ||
                  (*Text)->getBuffer().contains("__GNUC"));
}

void withdrawIfBuildDiffers(const Compilation &Source, PropertyResult &R) {
  if (R.S != IsTrue && R.Reason != UnknownReason::Conditional)
    return;
  if (const std::optional<BuildDifference> At = findBuildDifference(Source)) {
    R.setUnknown(UnknownReason::Undecided,
                 {{At->File, "", At->Line}, 0, At->Text});
    R.NextStep = UseBuildOfClang;
  } else if (R.S == IsTrue && Source.Build.empty() &&
             any_of(Source.Files, testsCompiler) &&
             !is_contained(R.Assumes, assumed::BuiltByClang)) {
    R.Assumes.push_back(assumed::BuiltByClang);
    R.Notes.insert(R.Notes.begin(), assumed::BuiltByClang);
  }
}

bool isEndless(const Counterexample &C, const reported::Report &Report) {
  return any_of(C.Events, [&](const Counterexample::Event &E) {
    return E.K == Counterexample::Event::Kind::Violation &&
           any_of(Report.Automata, [&](const reported::Automaton &A) {
             return A.Property == EndFormula &&
                    (E.Automaton.empty() || A.Name == E.Automaton);
           });
  });
}

Caveats::Caveats(const InstrumentedProgram &P)
    : NoAlarm(P.Alarms.Refusal), NoProof(P.Proofs.Refusal) {
  for (const reported::Automaton *A : checkedAutomata(P))
    if (!is_contained(Sound, A->Name) &&
        soundnessClaim(P.Report, A->Name).Refusal.empty())
      Sound.push_back(A->Name);
}

void Verdict::withdrawProofs(const std::string &Why) {
  if (S == IsTrue)
    Notes.clear();
  if (S != IsFalse && provesAnything()) {
    Notes.insert(Notes.begin(),
                 (S == IsTrue ? Engine : Proofs[0].second->name().str()) +
                     " finds no violation, but that is not a proof: " + Why);
    S = IsUnknown;
  }
  Proofs.clear();
  FoundNoViolation = false;
}

bool isDefinite(const Answer &A) { return !A.open(); }

bool isProof(const EngineResult &F, StringRef NoProof) {
  return F.Producer.IsForProof ||
         (F.NoProof ? F.NoProof->empty() : NoProof.empty());
}

/// Adds to \p V why the engines without an answer have none.
static void listReasons(ArrayRef<EngineResult> Done, Verdict &V) {
  // The verifiers' reasons are more useful than the testers'.
  for (const int Turn : {0, 1, 2})
    for (const EngineResult &F : Done) {
      const Inconclusive *Why = F.Reply.open();
      if (!Why || (Why->IsMinor                           ? 1
                   : F.Producer.capabilities().isTester() ? 2
                                                          : 0) != Turn)
        continue;
      if (Why->IsFailure)
        V.Notes.push_back(F.Producer.Name + " failed: " + Why->Reason);
      else if (Done.size() == 1 || !Why->IsInapplicable)
        V.Notes.push_back(Remark(Why->Reason).by(F.Producer.Name));
    }
}

/// Mentions the built-in checks that disagree with the verdict \p V.
static void noteDissent(ArrayRef<EngineResult> Done, Verdict &V) {
  for (const EngineResult &F : Done)
    if (F.Producer.IsNative && V.S == IsFalse && F.Reply.proof())
      V.Notes.push_back("the built-in checks of " + F.Producer.E->name().str() +
                        " find no violation");
    else if (F.Producer.IsNative && V.S == IsTrue && !F.Run.Reason.empty())
      V.Notes.push_back("the built-in checks of " + F.Producer.E->name().str() +
                        " report a violation that replay does not confirm");
}

Verdict decide(ArrayRef<EngineResult> Done, const Caveats &Doubts,
               const EngineResult *&Alarm) {
  const auto IsProof = [&](const EngineResult &F) {
    return isProof(F, Doubts.NoProof);
  };
  Verdict V;
  const EngineResult *True = nullptr, *False = nullptr, *Native = nullptr;
  bool AllFailed = !Done.empty();
  for (const EngineResult &F : Done) {
    assert(F.Producer.E && "a result has no engine");
    assert((!F.Reply.proof() || F.Producer.capabilities().proves()) &&
           "a fuzzer claims a proof");
    if (F.Reply.proof() && F.Producer.IsNative)
      Native = &F;
    else if (F.Reply.proof() && (!True || (IsProof(F) && !IsProof(*True))))
      True = &F;
    if (F.Reply.alarm() &&
        (!False || (!Doubts.NoAlarm.empty() && isObservedHang(F))))
      False = &F;
    const Inconclusive *Why = F.Reply.open();
    AllFailed &= Why && (Why->IsFailure || (Why->IsMinor && Done.size() > 1));
    if (Why)
      V.GaveUp.push_back(F.Producer.E);
    for (const std::string &Property : F.Reply.Proved)
      V.Proofs.emplace_back(Property, F.Producer.E);
    for (const auto &[Property, Reason] : F.Reply.ReasonByProperty)
      V.NoteByProperty[Property] = Remark(Reason).by(F.Producer.Name);
    V.Tested += F.Reply.Tested;
  }
  V.FoundNoViolation = True;
  // A caveat of the engine's own may concern any property.
  if (True && !False &&
      (IsProof(*True) || !True->NoProof || *True->NoProof == Doubts.NoProof))
    for (const std::string &Property : Doubts.Sound)
      V.Proofs.emplace_back(Property, True->Producer.E);

  const bool IsProved = True && IsProof(*True),
             IsViolated =
                 False && (Doubts.NoAlarm.empty() || isObservedHang(*False));
  Alarm = IsViolated && !IsProved ? False : nullptr;
  if (IsProved && IsViolated) {
    V.Proofs.clear();
    V.Notes = {"the engines contradict each other: " + True->Producer.Name +
               " proves the property, " + False->Producer.Name +
               " finds a violation"};
    return V;
  }
  if (const EngineResult *By = IsProved         ? True
                               : IsViolated     ? False
                               : True && !False ? Native
                                                : nullptr) {
    V.S = IsViolated ? IsFalse : IsTrue;
    V.DecidedBy = By->Producer.E;
    V.Engine = By->Producer.Name;
    V.Seconds = By->Seconds;
    if (IsProved) {
      V.Proof = *By->Reply.proof();
      V.Notes = {V.proofNote()};
      append_range(V.Notes, V.Proof.Notes);
    } else if (!IsViolated) {
      V.Notes = {"proved by the built-in checks of " +
                 By->Producer.E->name().str() + " in " + seconds(By->Seconds) +
                 "; " + True->Producer.Name +
                 " finds no violation in the transformed program either"};
    }
    noteDissent(Done, V);
    return V;
  }
  if (True)
    V.Notes.push_back(True->Producer.Name +
                      " finds no violation, but that is not a proof: " +
                      True->NoProof.value_or(Doubts.NoProof));
  if (False)
    V.Notes.push_back(
        False->Producer.Name +
        " reports a violation that may be a false alarm: " + Doubts.NoAlarm);
  listReasons(Done, V);
  if (AllFailed)
    V.S = IsError;
  return V;
}

Verdict verdictOn(const std::string &Property, const Verdict &Whole,
                  const ProgramOptions &Source, const InstrumentedProgram &P) {
  const bool IsTrivial = !Whole.IsAssumed && holdsTrivially(P.Report, Property);
  const auto Own = find_if(Whole.Proofs, [&](const auto &Proof) {
    // A trivial property leaves no trace in the instrumented program.
    return Proof.first == Property &&
           (!IsTrivial ||
            Proof.second->capabilities().Input == InputKind::Source);
  });
  // An alarm that names no property may contradict any proof.
  const Engine *By =
      Own == Whole.Proofs.end() ||
              (Whole.S == IsFalse && Whole.violatedAutomaton().empty())
          ? nullptr
          : Own->second;
  Verdict V;
  if (Whole.S == IsTrue && (!IsTrivial || By == Whole.DecidedBy)) {
    V = Whole;
  } else if (By || IsTrivial) {
    V.S = IsTrue;
    V.DecidedBy = By;
    V.Engine = By ? By->name().str() : "";
    V.Proofs = Whole.Proofs;
    V.Notes = {V.proofNote()};
    addAssumptions(Source, P.T, V, /*HasEngine=*/By != nullptr);
  } else {
    V = Whole;
    V.S = IsUnknown;
    if (const auto It = V.NoteByProperty.find(Property);
        It != V.NoteByProperty.end())
      for (Remark &Note : V.Notes)
        if (Note.Engine == It->second.Engine)
          Note = It->second;
  }
  V.Property = Property;
  V.Sites = collectCheckSites(P, Property);
  // They may succeed on this property alone.
  V.GaveUp.clear();
  if (followsFromTypes(P.Report, Property))
    V.Conditions.clear();
  if (Property != automatonForFault("leaked", P))
    V.removeCondition(SharedBlocks.Description);
  return V;
}

std::string ignoredText(size_t Count) {
  return "suppressed by the user: " + std::to_string(Count) +
         (Count == 1 ? " operation" : " operations");
}

} // namespace transver
