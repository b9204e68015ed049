//===- Shadows.cpp - State recording for loops and recursion --------------===//
// SPDX-License-Identifier: Apache-2.0

#include "weave/ghost/Shadows.h"
#include "weave/ghost/Contracts.h"
#include "weave/unit/OtherUnits.h"
#include "weave/unit/SiteText.h"
#include "clang/Basic/TargetInfo.h"
#include "llvm/ADT/StringExtras.h"

using namespace clang;

namespace transver {

/// Returns the options for the analysis that selects which state each loop and
/// recursive function must record (weave/shadow/Plan.h). They follow from the
/// plugin options and the automata.
static PlanOptions getPlanOptions(const UnitWeave &Unit) {
  PlanOptions W;
  for (const Automaton *A : Unit.Automata) {
    W.Loops |= A->ForEach == Automaton::Each::Loop;
    W.Functions |= A->ForEach == Automaton::Each::Function;
    W.AllFunctions |=
        A->ForEach == Automaton::Each::Function && A->Shadows.empty();
    W.Shadows |= !A->Shadows.empty();
  }
  W.All = Unit.Opts.ShadowAll;
  W.Repeats = Unit.Opts.EnvironmentRepeats;
  W.Unfair = Unit.Opts.Unfair;
  W.IsExecuted = Unit.isNative();
  W.AllowsRaces = Unit.isNative() || Unit.Opts.Avoids & AvoidThreads;
  W.LimitsCopies = W.SeesMismatches = Unit.Opts.mayUseMacros();
  if (W.Shadows && Unit.IsOpen && !Unit.isNative() && !Unit.Opts.Explain)
    W.MayHaveSummary = mayHaveSummary;
  W.Only = Unit.Opts.Loops;
  if (llvm::all_of(Unit.Automata, [](const Automaton *A) {
        return A->ForEach != Automaton::Each::Loop ||
               A->Property == EndFormula || A->Property == ResponseFormula;
      })) {
    W.Ending = Unit.TerminatingLoops;
    W.SkipsCounted = Unit.Opts.Prof == Profile::Native;
  }
  return W;
}

/// True if several saved states might use the same unit-wide ghosts.
static bool mayShareGhosts(const ShadowPlan &Plan) {
  const auto IsReentered = [](const Place &P) {
    return P.isChecked() && P.IsLoop && P.IsRecursive &&
           (P.MayDiscard || !P.Watched.empty());
  };
  return Plan.Notes.UsesLog || llvm::any_of(Plan.Places, IsReentered) ||
         llvm::count_if(Plan.Places, std::mem_fn(&Place::isChecked)) > 1;
}

static ShadowStorage chooseStorage(const ShadowPlan &Plan, UnitWeave &Unit) {
  const PlanOptions Wanted = getPlanOptions(Unit);
  const bool IsNative = Unit.isNative() && Wanted.Shadows;
  ShadowStorage Storage;
  if ((IsNative || (Plan.Effects.hasConcurrency() && !Wanted.AllowsRaces)) &&
      Unit.Context.getTargetInfo().isTLSSupported())
    Storage.StorageClass = "static __thread";
  if (Wanted.Shadows && mayShareGhosts(Plan)) {
    Storage.Saving = Unit.Fresh.fresh("saving");
    Storage.SavingLine = Storage.declarePersistent(c::quote(
        "$0 $1 = 0", IsNative ? "unsigned long" : "int", Storage.Saving));
  }
  return Storage;
}

Shadows::Shadows(UnitWeave &Unit, UnitCFAs &CFAs)
    : Unit(Unit), CFAs(CFAs), Plan(CFAs, getPlanOptions(Unit)),
      Storage(chooseStorage(Plan, Unit)) {
  if (!Unit.Opts.Loops.empty() && Plan.Places.empty()) {
    errorAt(Unit.Context.getDiagnostics(), {}, "no loop matches 'loops=%0'")
        << Unit.Opts.Loops;
    Unit.Failed = true;
  }
}

Code Shadows::choice() const {
  return Storage.Saving.empty()
             ? Unit.Prims.choice()
             : c::quote("!$0 && $1", Storage.Saving, Unit.Prims.choice());
}

void Shadows::prepare(unsigned I, const CFA &C, std::vector<Site> &Sites) {
  Current = I;
  Lines = GhostLines();
  Copies.begin(C);
  std::map<std::pair<unsigned, const Place *>, Instance *> InstanceOf;
  llvm::erase_if(Sites, [&](Site &S) {
    const Automaton &A = *Unit.Automata[S.Automaton];
    if (!A.isPerLoopOrFunction())
      return false;
    bool HasShadow = !A.Shadows.empty();
    const Place *P = A.ForEach == Automaton::Each::Function
                         ? Plan.functionAt(I)
                         : Plan.loopAt(I, S.Loop);
    // The loop is unreachable, or the function is not recursive.
    if (!P || (HasShadow && !P->IsLoop && !P->IsRecursive))
      return true;
    auto [Found, New] = InstanceOf.try_emplace({S.Automaton, P}, nullptr);
    StringRef Refusal = HasShadow ? P->Refusal : P->NoInstance;
    if (New && !Refusal.empty())
      refuse(*P, S.Automaton, C, Refusal);
    else if (New && HasShadow && P->NeverRepeats)
      report(*P, S.Automaton, C);
    else if (New)
      Found->second = make(*P, S.Automaton, C);
    S.Inst = Found->second;
    return !S.Inst;
  });
  addNotes(I, C, Sites);
}

static SourceLocation locationOf(const Place &P, const CFA &C) {
  if (!P.IsLoop)
    return C.Function->getLocation();
  const Location &Head = C.Locations[P.Head];
  return Head.Loop ? Head.Loop->getBeginLoc() : Head.Where;
}

/// Records that \p P has no check, or one that may miss a violation.
void Shadows::announce(const Place &P, const CFA &C, const PlaceCaveat &Caveat,
                       bool IsChecked) {
  const std::string Text =
      std::string(P.IsLoop ? "this loop is "
                           : "recursion of this function is ") +
      (IsChecked ? "checked in part: " : "not checked: ") + Caveat.Reason;
  Unit.Gaps.push_back({P.IsLoop ? locationOf(P, C) : C.Function->getBeginLoc(),
                       Text, Caveat.Remedy ? Caveat.Remedy : MergeUnits});
  if (Unit.Opts.AllRemarks && !IsChecked)
    diagnose(Unit.Context.getDiagnostics(), DiagnosticsEngine::Remark,
             locationOf(P, C), "%0")
        << Text;
}

void Shadows::refuse(const Place &P, unsigned Automaton, const CFA &C,
                     StringRef Reason) {
  announce(P, C, {Reason.str(), P.Remedy}, /*IsChecked=*/false);
  const SourceLocation Loc = locationOf(P, C);
  ReportBuilder::Operation O;
  O.Outcome = "skipped";
  setPlace(O, Loc, Unit.Context.getSourceManager());
  O.Function = C.Function->getNameAsString();
  O.Reason = Reason.str();
  Unit.Report.add(Automaton, std::move(O));
}

void Shadows::report(const Place &P, unsigned Automaton, const CFA &C) {
  // With 'full-log=error', a full log hides nothing.
  if (!P.Caveats.empty() && !(P.OnlyLog && Unit.Opts.FullLogIsError))
    announce(P, C, P.Caveats[0], !P.NeverRepeats);
  else if (P.IdleCounter)
    announce(P, C,
             {"its state includes the counter '" +
                  P.IdleCounter->getNameAsString() +
                  "', and may not repeat until that wraps around",
              "remove the counter while verifying"},
             /*IsChecked=*/true);
  if (!Unit.Opts.AllRemarks && !Unit.Report.keepsOperations())
    return;
  SourceLocation Loc = locationOf(P, C);
  ReportBuilder::Place R;
  setPlace(R, Loc, Unit.Context.getSourceManager());
  R.Function = C.Function->getNameAsString();
  R.Kind = P.IsLoop ? "loop" : "function";
  for (const ShadowVariable &V : P.Shadow)
    if (!V.OnlyIfAliased)
      R.Shadow.push_back(V.Object.str());
  if (P.Errno)
    R.Shadow.push_back("errno");
  R.Memory = P.UsesLog;
  R.AlarmCaveat = P.AlarmCaveat;
  R.IsChecked = !P.NeverRepeats;
  for (const PlaceCaveat &Caveat : P.Caveats) {
    R.Caveats.push_back(Caveat.Reason);
    if (Caveat.IsUnconditional)
      Unit.Report.addCaveat(Automaton, Caveat.Reason);
  }
  R.OnlyUnboundedMemory = P.OnlyUnboundedMemory;
  R.OnlyLog = P.OnlyLog;
  if (Unit.Opts.AllRemarks && R.IsChecked) {
    std::string State = llvm::join(R.Shadow, ", ");
    if (R.Memory)
      State += State.empty() ? "memory" : " and memory";
    std::string Text = "the state of this " + R.Kind + " is " +
                       (State.empty() ? "empty" : State) + "; no false alarms" +
                       (R.AlarmCaveat.empty() ? "" : " if " + R.AlarmCaveat) +
                       (R.Caveats.empty() ? "; no missed violations"
                                          : "; violations may be missed: " +
                                                llvm::join(R.Caveats, "; "));
    if (P.IsCounted)
      Text += "; the state is a counter";
    diagnose(Unit.Context.getDiagnostics(), DiagnosticsEngine::Remark, Loc,
             "%0")
        << Text;
  }
  Unit.Report.addPlace(Automaton, std::move(R));
}

/// Returns true if the ghost variables of the loop \p Inst should be declared
/// at the start of the function instead of just before the loop. CBMC 6.6
/// havocs a block's variables when a `goto` leaves and reenters the block,
/// which would make a state appear to be saved.
static bool shouldDeclareAtEntry(const Instance &Inst, const CFA &C,
                                 const UnitWeave &Unit) {
  return Unit.Opts.Prof != Profile::Native &&
         llvm::any_of(C.Locations,
                      [](const Location &L) { return L.Label != nullptr; }) &&
         llvm::all_of(Inst.P->Shadow, [](const ShadowVariable &S) {
           return isKnown(S.Object.type());
         });
}

Instance *Shadows::make(const Place &P, unsigned Automaton, const CFA &C) {
  const transver::Automaton &A = *Unit.Automata[Automaton];
  Instance &Inst = *Instances.emplace_back(std::make_unique<Instance>());
  Inst.P = &P;
  Inst.Number = std::to_string(Instances.size());
  if (!Storage.SavingLine.empty())
    Unit.Shared.line(Storage.SavingLine);
  const auto Define = [&](const std::string &Stem, const Local &L) {
    const std::string Name = Unit.Fresh.fresh(Stem + "_" + Inst.Number);
    const Code Definition = defineLocal(L, Name);
    if (!P.IsLoop && !isAuto(L)) {
      Unit.Shared.line((A.Shadows.empty() ? ShadowStorage() : Storage)
                           .declarePersistent(Definition));
    } else {
      Inst.Declarations.push_back(Definition);
      Inst.OfFunction.push_back(L);
      Inst.OfFunction.back().Name = Name;
    }
    Inst.Resets.push_back(
        c::statement(c::assign(Name, L.Init.empty() ? "0" : L.Init)));
    return Name;
  };
  for (const Local &L : A.Locals)
    Inst.G.Locals[L.Name] = Define(L.Name, L);
  if (A.States.size() > 1) {
    Local State;
    State.Prefix = "int ";
    State.Init = std::to_string(A.Initial);
    Inst.G.State = Define(A.Name + "_state", State);
  }
  if (!A.Shadows.empty()) {
    Qualifiers.addDiscards(Inst);
    if (const ObjectPath *Object = Copies.add(Inst)) {
      refuse(P, Automaton, C, "'" + Object->str() + "' cannot be copied here");
      Qualifiers.forget(Inst);
      return nullptr;
    }
    if (P.UsesLog)
      addLog(Inst);
    const ContractFit Fit = adaptToContract(Unit, Inst, Lines);
    if (Fit.Reason && !Fit.IsChecked) {
      announce(P, C, {Fit.Reason, Fit.Remedy}, /*IsChecked=*/false);
      Unit.Report.addCaveat(Automaton, Fit.Reason);
      Qualifiers.forget(Inst);
      return nullptr;
    }
    if (Fit.Reason)
      announce(P, C, {Fit.Reason, Fit.Remedy}, /*IsChecked=*/true);
    // A contract forbids writing a global, which is needed only to share other globals.
    if (Unit.isNative())
      addSchedule(Inst);
    else if (!Storage.Saving.empty() && (!Fit.HasContract || P.UsesLog ||
                                         P.MayDiscard || !P.Watched.empty()))
      Inst.Save.push_back(c::assign(Storage.Saving, 1));
    report(P, Automaton, C);
  }
  placeGhosts(Inst, C);
  return &Inst;
}

void Shadows::addLog(Instance &Inst) {
  const Place &P = *Inst.P;
  Log.use();
  Codes Forget;
  for (const SlicedObject &S : P.Unlogged)
    if (const Code Object = Copies.spell(S.Object, P); !Object.empty()) {
      Code Step = Log.forget(Object);
      if (const Code Valid = Qualifiers.isValid(Inst, S); !Valid.empty())
        Step = c::quote("$0 ? $1 : (void)0", Valid, Step);
      if (!P.Watched.empty())
        Step =
            c::quote("$0 ? (void)0 : $1", Qualifiers.guardOf(P).Aliased, Step);
      Forget.push_back(Step);
    }
  const Code Differs = c::call("__transver_log_differs");
  Inst.Differs.push_back(Forget.empty()
                             ? Differs
                             : c::quote("($0, $1)", c::list(Forget), Differs));
  Inst.Save.push_back(c::call("__transver_log_reset"));
}

void Shadows::placeGhosts(Instance &Inst, const CFA &C) {
  const Place &P = *Inst.P;
  const bool HasStatement = P.IsLoop && P.Loop;
  if (HasStatement && !shouldDeclareAtEntry(Inst, C, Unit))
    return Lines.BeforeLoop[P.Loop].append(Inst.Declarations);
  Lines.AtEntry.append(Inst.Declarations);
  if (HasStatement)
    return Lines.BeforeLoop[P.Loop].append(Inst.Resets);
  for (const Stmt *Entry :
       llvm::SetVector<const Stmt *>(P.Entries.begin(), P.Entries.end()))
    Lines.AtEntries[Entry].append(Inst.Resets);
  for (const Stmt *Body : P.BodyEntries)
    Lines.AtBody[Body].append(Inst.Resets);
}

Code Shadows::forget(ArrayRef<const VarDecl *> Variables) {
  Codes All;
  for (const VarDecl *V : Variables)
    if (Plan.Notes.isLogged(Current, V))
      All.push_back(Log.forget(Unit.Fresh.renamed(V->getName().str())));
  return c::list(All);
}

void Shadows::addNotes(unsigned I, const CFA &C, std::vector<Site> &Sites) {
  // The ghost updates added below serve every automaton that records program
  // states. Diagnostics need a single automaton to name, so use the last such
  // automaton.
  unsigned Named = 0;
  for (unsigned A = 0; A < Unit.Automata.size(); ++A)
    if (!Unit.Automata[A]->Shadows.empty())
      Named = A;
  const std::vector<NoteAt> Notes = Plan.Notes.notes(I);
  const bool Recurses = Plan.functionAt(I) && !Plan.functionAt(I)->NeverRepeats;
  llvm::DenseMap<const Stmt *, unsigned> FlagsSetIn;
  for (const NoteAt &N : Notes)
    if (N.NoteKind >= Note::Discard && N.NoteKind <= Note::Mark &&
        N.NoteKind != Note::Guard)
      ++FlagsSetIn[C.Edges[N.Edge].Statement];
  for (const NoteAt &N : Notes) {
    // Skip the update if no loop of this function records the variable through
    // an initialization flag or a mirror variable (Copies.h).
    const VarDecl *V = N.Variable ? N.Variable->getCanonicalDecl() : nullptr;
    if (V &&
        !(N.NoteKind == Note::Mirror ? Copies.Mirrors : Copies.Flags).count(V))
      continue;
    Site S;
    S.Automaton = Named;
    S.E = &C.Edges[N.Edge];
    S.Before = N.Before;
    if (isa_and_nonnull<AsmStmt>(S.E->Op.Node))
      S.Statement = S.E->Op.Node;
    S.NeedsValue =
        needsValue(N.NoteKind) && S.E->Op.K != Operation::Kind::Declare;
    // An operand may recurse forever, so that the barrier is never reached.
    S.MayPrecedeOperands =
        N.NoteKind == Note::Discard && !Unit.isNative() && !Recurses;
    S.Upkeep = [this, N, IsAlone = FlagsSetIn.lookup(S.E->Statement) < 2](
                   const OperandText &Text) {
      return noteText(N, Text, IsAlone);
    };
    if (N.NoteKind == Note::Write)
      S.Wrap = [this, N](const Code &Text) {
        return Log.wrap(*N.Subject, Text);
      };
    Sites.push_back(std::move(S));
  }
}

Code Shadows::noteText(const NoteAt &N, const OperandText &Text, bool IsAlone) {
  switch (N.NoteKind) {
  case Note::Assigned:
  case Note::Uninitialized:
    return c::assign(Copies.Flags.lookup(N.Variable->getCanonicalDecl()),
                     int(N.NoteKind == Note::Assigned));
  case Note::Leave: {
    const Code Forget = Scope ? forget(*Scope) : Code();
    return Forget.empty() ? "(void)0" : Forget;
  }
  case Note::Mirror: {
    const Code Name = Copies.Mirrors.lookup(N.Variable->getCanonicalDecl()),
               Value = c::assign(Name, Text(N.Subject));
    // `v++` yields the old value, so repeat the increment on the ghost variable
    // that mirrors v.
    const auto *U = dyn_cast<UnaryOperator>(N.Subject);
    return U && U->isPostfix()
               ? c::quote("($0, $1$2)", Value, Name,
                          UnaryOperator::getOpcodeStr(U->getOpcode()))
               : Value;
  }
  case Note::Discard:
    if (Unit.isNative())
      return Log.note(N, Text);
    [[fallthrough]];
  case Note::Read:
  case Note::EndOfFileTest:
  case Note::Guard:
  case Note::Mark:
    return Qualifiers.note(N, Text, IsAlone);
  default:
    return Log.note(N, Text);
  }
}

Codes Shadows::epilogue() {
  if (getPlanOptions(Unit).Shadows && !Unit.Opts.IsPart)
    if (const auto [Reason, Where] = Plan.findOtherNontermination();
        !Reason.empty())
      Unit.Gaps.push_back({Where,
                           "this function may hang without a loop: " + Reason,
                           UseOtherEngines});
  Codes Lines = Log.epilogue(Compare);
  if (getPlanOptions(Unit).MayHaveSummary && hasOtherUnits(Unit.Context))
    Lines.append(SummaryExporter(Unit, Plan.Effects, Compare).epilogue());
  return Lines;
}

} // namespace transver
