//===- ConfirmLoops.cpp - A second proof for each loop --------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/functions/ConfirmLoops.h"
#include "driver/adapters/CBMC.h"
#include "driver/support/Clang.h"
#include "driver/support/Files.h"
#include "driver/support/Limits.h"
#include "driver/support/Paths.h"
#include "shared/Reported.h"
#include "llvm/ADT/MapVector.h"
#include "llvm/Support/Path.h"

using namespace llvm;

namespace transver {
namespace {

constexpr std::chrono::seconds TimeForCheck{10};

/// The plugin's output for a unit.
struct UnitProof {
  const ListedUnit *Unit;
  std::string File;
  std::vector<std::string> Options = {"termination",
                                      "loop-abstraction=induction",
                                      "standalone=yes", "confirm=0"};
  std::vector<reported::CutPoint> Cycles = {};
  /// For each check that CBMC has finished, the claims of the search that it refutes.
  std::map<std::string, std::optional<std::vector<std::string>>> Refuted = {};

  /// A macro may put several loops on one line.
  std::vector<const reported::CutPoint *> find(StringRef Function,
                                               const LoopResult &L) const {
    std::vector<const reported::CutPoint *> All;
    for (const reported::CutPoint &C : Cycles)
      if (C.Function == Function && (C.Kind == "function") == L.IsRecursion &&
          (L.IsRecursion ||
           (C.Line == L.Where.Line &&
            sys::path::filename(C.File) == sys::path::filename(L.Where.File))))
        All.push_back(&C);
    if (!all_of(All, [](const reported::CutPoint *C) { return C->IsFound; }))
      All.clear();
    return All;
  }
};

bool mayBeRevised(const LoopResult &L) {
  return L.Is >= LoopResult::ProvedIf || L.Is == LoopResult::Unknown;
}

void writeProof(UnitProof &Proof, const CheckRequest &Request,
                Clock::time_point Deadline) {
  const Compilation &Source = Proof.Unit->Source;
  Proof.Options.insert(Proof.Options.end(), {"output=" + Proof.File,
                                             "report=" + Proof.File + ".json"});
  std::vector<std::string> Command;
  if (isOver(Deadline) ||
      !clangCommand(clangPath(Source.Clang), Proof.Options,
                    withInput(Source, {"-fsyntax-only", "-w", "-D__NO_CTYPE"}),
                    Command))
    return;
  runProcess(Command, "", Proof.File + ".log", {Deadline, Request.Memory},
             {"TMPDIR=" + sys::path::parent_path(Proof.File).str()});
  if (auto Report = expectedToOptional(
          reported::parse(readTrustedFile(Proof.File + ".json")));
      Report && Report->Induction)
    Proof.Cycles = std::move(Report->Induction->CutPoints);
}

std::optional<std::vector<std::string>>
runCheck(StringRef CBMC, const UnitProof &Proof, const std::string &Check,
         const CheckRequest &Request, Clock::time_point Deadline) {
  if (isOver(Deadline))
    return std::nullopt;
  const std::string Log = Proof.File + "." + Check;
  const ProcessStatus E = runProcess(
      {CBMC.str(), Proof.File, "--function", Check, "--no-standard-checks",
       "--drop-unused-functions", "--slice-formula"},
      "", Log,
      {std::min(Deadline, Clock::now() + TimeForCheck), Request.Memory});
  const std::string Text = readRegularFile(Log);
  if (readCBMCVerdict(E, Text) == ToolVerdict::None ||
      !StringRef(Text).contains(": termination: "))
    return std::nullopt;
  std::vector<std::string> Failures;
  // The ranking functions of other loops are not assumed anywhere.
  for (StringRef Line : split(Text, '\n'))
    if (Line.consume_back(": FAILURE") && !Line.contains(" was found)") &&
        !Line.contains(" is not analyzed)"))
      Failures.push_back(Line.str());
  return Failures;
}

void revise(LoopResult &L, ArrayRef<const reported::CutPoint *> Cycles,
            UnitProof &Proof, bool Confirms) {
  bool IsChecked = !Cycles.empty(), IsRefuted = false;
  for (const reported::CutPoint *C : Cycles)
    for (const std::string &Check : C->Checks) {
      const auto &Failures = Proof.Refuted[Check];
      IsChecked &= Failures && Failures->empty();
      for (const StringRef Line : Failures ? ArrayRef<std::string>(*Failures)
                                           : ArrayRef<std::string>())
        IsRefuted |=
            Line.contains(":" + utostr(C->Line) + ": termination: ") &&
            (Line.contains(" decreases in ") || Line.contains(" no further "));
    }
  if (L.isRanked() && IsRefuted) {
    L.Is = LoopResult::Unknown;
    L.Where.Text = "the loop prover and CBMC disagree";
    L.Assumes.clear();
  } else if (L.isRanked()) {
    L.Second = IsChecked  ? LoopResult::Confirmed
               : Confirms ? LoopResult::Unconfirmed
                          : L.Second;
  } else if (!Cycles.empty() && Cycles[0]->Checks.size() > 1 &&
             (IsChecked || !Confirms)) {
    L = {LoopResult::Proved,
         L.IsRecursion,
         L.Where,
         L.LastLine,
         join(Cycles[0]->RankingFunction, ", "),
         {},
         {},
         {},
         0,
         LoopResult::Summarized};
    L.Where.Text.clear();
    for (const reported::CutPoint *C : Cycles)
      for (const std::string &Each : C->Assumes)
        if (!is_contained(L.Assumes, Each))
          L.Assumes.push_back(Each), L.Is = LoopResult::ProvedIf;
  }
}

} // namespace

bool confirmLoops(const CheckRequest &Request,
                  ArrayRef<CheckedFunction *> Asked,
                  MutableArrayRef<FunctionTermination> Answers,
                  const TemporaryDirectory &Dir, Clock::time_point Deadline) {
  const std::string CBMC = Request.CrossChecks ? cbmcEngine().locate() : "";
  MapVector<const ListedUnit *, UnitProof> Proofs;
  const auto ForEachLoop =
      [&](function_ref<void(const CheckedFunction &, LoopResult &)> Visit) {
        for (const auto &[F, T] : zip(Asked, Answers))
          for (LoopResult &L : T.Loops)
            if (mayBeRevised(L) && !(CBMC.empty() && L.isRanked()))
              Visit(*F, L);
      };
  ForEachLoop([&](const CheckedFunction &F, LoopResult &L) {
    const auto Own =
        Proofs
            .insert(
                {F.Unit,
                 {F.Unit, Dir.file("proof" + utostr(Proofs.size()) + ".c")}})
            .first;
    if (L.isRanked())
      Own->second.Options.push_back("confirm=" + utostr(L.Where.Line));
  });
  // Each unit is finished in turn, so that some are if the time runs out.
  inParallel(Proofs.size(), Request.jobs(), [&](size_t I) {
    UnitProof &Proof = Proofs.begin()[I].second;
    writeProof(Proof, Request, Deadline);
    ForEachLoop([&](const CheckedFunction &F, LoopResult &L) {
      if (F.Unit != Proof.Unit || CBMC.empty())
        return;
      for (const reported::CutPoint *C : Proof.find(F.Name, L))
        for (const std::string &Check : C->Checks)
          if (!Proof.Refuted.count(Check))
            Proof.Refuted[Check] =
                runCheck(CBMC, Proof, Check, Request, Deadline);
    });
  });
  bool HasChanged = false;
  ForEachLoop([&](const CheckedFunction &F, LoopResult &L) {
    UnitProof &Proof = Proofs.find(F.Unit)->second;
    const LoopResult::Outcome Before = L.Is;
    revise(L, Proof.find(F.Name, L), Proof, !CBMC.empty());
    HasChanged |= Before != L.Is || L.Second == LoopResult::Confirmed;
  });
  return HasChanged;
}

} // namespace transver
