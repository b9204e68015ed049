//===- SecondOpinion.cpp - Confirming a proof with another prover ---------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/portfolio/SecondOpinion.h"
#include "driver/portfolio/TimePolicy.h"
#include "llvm/ADT/MapVector.h"

using namespace llvm;

namespace transver {

bool areIndependent(const Engine *First, const Engine &Second) {
  const unsigned Own = Second.capabilities().Components;
  // Nearly every first proof rests on the checks that this analysis discharges.
  if (Own & UsesValueAnalysis)
    return false;
  return !First ||
         (First != &Second && !(First->capabilities().Components & Own));
}

namespace {

bool analyzesSource(const Engine *E) {
  return E && E->capabilities().Input == InputKind::Source;
}

/// Returns the engines that prove \p Property in \p V, or the whole query.
std::vector<const Engine *> proversOf(const Verdict &V, StringRef Property) {
  std::vector<const Engine *> Provers;
  for (const auto &[Name, Prover] : V.Proofs)
    if (Name == Property)
      Provers.push_back(Prover);
  if (V.S == IsTrue && V.DecidedBy)
    Provers.push_back(V.DecidedBy);
  return Provers;
}

class OpinionSeeker {
public:
  using ProofList = std::vector<Verdict *>;

  OpinionSeeker(const ProgramOptions &Source, CheckOptions Given,
                const InstrumentedProgram &Proved,
                ArrayRef<std::string> Assumed, RefutationHandler OnRefutation)
      : Source(Source.withoutWarnings().silent()), Options(std::move(Given)),
        Proved(Proved), Assumed(Assumed), OnRefutation(OnRefutation) {
    if (!Options.RequiresConfirmation)
      Options.End = std::min(Options.End, after(SecondOpinionSeconds));
    Options.StopIfNoViolation = true;
  }

  void run(MutableArrayRef<Verdict> Proofs);

private:
  /// Returns the name by which the report selects the automata of \p Proof.
  StringRef automataOf(const Verdict &Proof) const {
    const auto IsOwn = [&](const reported::Automaton &A) {
      return A.Name == Proof.Property;
    };
    return any_of(Proved.Report.Automata, IsOwn) &&
                   !all_of(Proved.Report.Automata, IsOwn)
               ? StringRef(Proof.Property)
               : "";
  }
  bool canConfirm(const Engine &E, const Verdict &Proof,
                  const InstrumentedProgram &P) const;
  /// Transforms the program for \p Proofs, which have the same prover, and asks
  /// the engines that need that.
  void askOnInstrumented(const ProofList &Proofs, double Seconds);
  void ask(const ProofList &Proofs, InstrumentedProgram &P,
           const TemporaryDirectory &Dir, bool OnSource, const Limits &Within);

  const ProgramOptions Source;
  CheckOptions Options;
  const InstrumentedProgram &Proved;
  const ArrayRef<std::string> Assumed;
  const RefutationHandler OnRefutation;
};

bool OpinionSeeker::canConfirm(const Engine &E, const Verdict &Proof,
                               const InstrumentedProgram &P) const {
  const Capabilities &Caps = E.capabilities();
  const StringRef Name = automataOf(Proof);
  const auto IsOwn = [&](StringRef Other) {
    return !Other.empty() && (Name.empty() || Name == Other);
  };
  if (!Caps.proves() || !areIndependent(Proof.DecidedBy, E) ||
      is_contained(Proof.GaveUp, &E))
    return false;
  // Every part of a joint proof must be checked again.
  for (const reported::Automaton *A : checkedAutomata(P))
    if (IsOwn(A->Name) &&
        (analyzesSource(&E) ? !nativeOf(*A, E.name())
                            : is_contained(A->Native, "static alignment") ||
                                  is_contained(A->Native, "static stack")))
      return false;
  if (analyzesSource(&E) || analyzesSource(Proof.DecidedBy))
    return true;
  // Static analyses vouch for read-only and initialized memory, which the
  // instrumentation does not check. Only an execution would contradict them.
  if (!Caps.isTester() &&
      !(Proof.DecidedBy && Proof.DecidedBy->capabilities().isTester()) &&
      (IsOwn(automatonForFault("SEGV", P)) ||
       IsOwn(automatonForFault("use-of-uninitialized-value", P))))
    return false;
  return !hasNothingWoven(P.Report, Name) ||
         (Caps.covers(CoversEndlessRuns) && P.T.Property.ChecksOnlyTermination);
}

void OpinionSeeker::ask(const ProofList &Proofs, InstrumentedProgram &P,
                        const TemporaryDirectory &Dir, bool OnSource,
                        const Limits &Within) {
  CheckOptions Own = Options;
  erase_if(Own.Engines, [&](const EngineInstance &E) {
    return E.IsNative || analyzesSource(E.E) != OnSource ||
           none_of(Proofs, [&](const Verdict *Proof) {
             return canConfirm(*E.E, *Proof, P);
           });
  });
  if (Own.Engines.empty() || secondsLeft(Within) <= 0)
    return;
  // Most confirmations come sooner than a fuzzer is built.
  for (const EngineInstance &E : Options.Engines)
    if (E.capabilities().isFuzzer() && !OnSource)
      Own.Engines.emplace_back(E).Delay = 0.5;
  Verdict V = runSecondQuery(Source, Own, Within, Dir, P, Proofs[0]->Property);
  for (Verdict *Proof : Proofs) {
    const StringRef Name = automataOf(*Proof);
    if (V.S == IsFalse && V.Confirmed &&
        (checkedAutomata(P).size() == 1 || Name.empty() ||
         V.violatedAutomaton() == Name)) {
      V.Property = Proof->Property;
      return OnRefutation(std::move(V), P, Dir);
    }
    for (const Engine *Second : proversOf(V, Name))
      if (!Proof->SecondProver && canConfirm(*Second, *Proof, P))
        Proof->setSecondProver(Second->name().str(), /*IsRequired=*/false);
  }
}

void OpinionSeeker::askOnInstrumented(const ProofList &Proofs, double Seconds) {
  const Engine *First = Proofs[0]->DecidedBy;
  if (Seconds <= 0 || none_of(Options.Engines, [&](const EngineInstance &E) {
        return E.capabilities().proves() && !analyzesSource(E.E) &&
               areIndependent(First, *E.E) &&
               !is_contained(Proofs[0]->GaveUp, E.E);
      }))
    return;
  std::vector<std::string> Selection;
  for (const Verdict *Proof : Proofs)
    if (!automataOf(*Proof).empty())
      Selection.push_back("property=" + Proof->Property);
  for (const std::string &Name : Assumed)
    Selection.insert(Selection.end(), {"property=" + Name, "assume=" + Name});
  InstrumentedProgram P = withOptions(Proved, Selection);
  if (!analyzesSource(First))
    erase_if(P.PluginArgs, [](StringRef Option) {
      return Option.consume_front("value-analysis");
    });
  const Limits Within = Options.Limits.until(after(Seconds));
  TemporaryDirectory Dir;
  if (!Dir.create() &&
      !prepare(Source.within(Within), Options.Limits.MallocMayFail, Dir, P))
    ask(Proofs, P, Dir, /*OnSource=*/false, Within);
}

void OpinionSeeker::run(MutableArrayRef<Verdict> Proofs) {
  ProofList Open;
  // The first query may already have had a second proof.
  for (Verdict &Proof : Proofs) {
    if (analyzesSource(Proof.DecidedBy) &&
        holdsTrivially(Proved.Report, automataOf(Proof)))
      Proof.setSecondProver(StaticAnalysis, /*IsRequired=*/false);
    for (const auto &[Property, Second] : Proof.Proofs)
      if (!Proof.SecondProver && Property == Proof.Property &&
          analyzesSource(Second) && areIndependent(Proof.DecidedBy, *Second))
        Proof.setSecondProver(Second->name().str(), /*IsRequired=*/false);
    if (!Proof.SecondProver)
      Open.push_back(&Proof);
  }
  InstrumentedProgram P = Proved;
  if (TemporaryDirectory Dir; !Source.HasEntry && !Dir.create())
    ask(Open, P, Dir, /*OnSource=*/true,
        Options.Limits.until(after(secondsLeft({Options.End}) / 2)));

  // Liveness needs other engines than safety.
  MapVector<std::pair<const Engine *, int>, ProofList> Groups;
  for (Verdict *Proof : Open)
    if (!Proof->SecondProver)
      Groups[{Proof->DecidedBy,
              Proof->Property == Proved.T.Property.TerminationName}]
          .push_back(Proof);
  // A part of the short time would be too short for any prover.
  size_t Waiting = Groups.size();
  for (auto &Group : Groups)
    askOnInstrumented(Group.second,
                      secondsLeft({Options.End}) /
                          (Options.RequiresConfirmation ? Waiting-- : 1));
}

} // namespace

void seekSecondOpinions(const ProgramOptions &Source,
                        const CheckOptions &Options,
                        const InstrumentedProgram &Proved,
                        ArrayRef<std::string> Assumed,
                        MutableArrayRef<Verdict> Proofs,
                        RefutationHandler OnRefutation) {
  // A library has too many functions to spend this time on each.
  if (!Source.HasEntry || Options.RequiresConfirmation)
    OpinionSeeker(Source, Options, Proved, Assumed, OnRefutation).run(Proofs);
  for (Verdict &Proof : Proofs)
    if (!Proof.SecondProver)
      Proof.setSecondProver("", Options.RequiresConfirmation);
}

} // namespace transver
