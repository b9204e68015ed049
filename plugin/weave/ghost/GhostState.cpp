//===- GhostState.cpp - Maintaining ghost state ---------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "weave/ghost/GhostState.h"
#include "automaton/Monitors.h"
#include "product/CallTargets.h"
#include "weave/OpenUnit.h"
#include "weave/discharge/AutomatonQueries.h"
#include "weave/runtime/NativeRuntime.h"
#include "clang/Basic/TargetInfo.h"

using namespace clang;

namespace transver {

void defineGhosts(UnitWeave &Unit, UnitCFAs &CFAs, unsigned I) {
  const Automaton &A = *Unit.Automata[I];
  Ghosts &G = Unit.GhostsOf[I];
  const bool IsPart = Unit.Opts.IsPart;
  // With separate compilation, every unit defines the ghosts as weak symbols
  // and the linker picks one definition.
  const bool IsShared = IsPart || (Unit.IsOpen && isSharedByUnits(A));
  const Code Linkage = IsShared ? WeakVariable : "static";
  if (!G.State.empty())
    Unit.Shared.line(
        G.IsSet
            ? c::statements("$0 unsigned long $1 = $2ul;", Linkage, G.State,
                            1ull << A.Initial)
            : c::statements("$0 int $1 = $2;", Linkage, G.State, A.Initial));
  const auto Define = [&](Local L, const Code &Name) {
    // Some verifiers do not support thread-local variables, so use them only if
    // the program may have several threads.
    const bool IsOwn = isThreadLocal(L) &&
                       Unit.Context.getTargetInfo().isTLSSupported() &&
                       (IsShared || CallTargets::startsThreadsOrHandlers(CFAs));
    // libtool redeclares every symbol whose name has no dot as an ordinary
    // variable, which would conflict with a thread-local one.
    if (IsOwn && IsPart)
      L.Suffix = c::quote("$0 __asm__(\"$1.thread\")", L.Suffix, Name).str();
    const Code Definition =
        c::list({Linkage, IsOwn ? "__thread" : "", defineLocal(L, Name)}, " ");
    // Unlike a static variable, an unused weak one cannot be removed later.
    if (IsShared && !IsPart)
      G.Deferred[L.Name] = Definition;
    else
      Unit.Shared.line(Definition);
  };
  for (const Local &L : A.Locals)
    Define(L, G.Locals.lookup(L.Name));
  if (G.Monitor)
    Define(
        {{}, "", G.Monitor->IsPerThread ? "__thread" : "", "void *", "", "0"},
        G.Configurations);
}

GhostState::GhostState(UnitWeave &Unit, UnitCFAs &CFAs) : Unit(Unit) {
  const auto Any = [&](llvm::function_ref<bool(const Automaton &)> Is) {
    return llvm::any_of(Unit.Automata,
                        [&](const Automaton *A) { return Is(*A); });
  };
  if (Any([](const Automaton &A) { return A.isPerLoopOrFunction(); }))
    Unit.Shadow = &Shadow.emplace(Unit, CFAs);
  if (Any([](const Automaton &A) { return !A.BlockSets.empty(); }))
    Unit.BlockSets = &Sets;
  if (Any([](const Automaton &A) { return !A.ElementSets.empty(); }))
    Unit.Elements = &Elements;
  if (Unit.IsOpen && Any(reactsAtEnd) &&
      !SharedHandlers::findUnsupported(Unit.Context))
    Handlers.emplace(Unit, CFAs);
  if (Any(usesAssigned))
    Unit.Flags = &Flags;
  if (!Sets.isWatched() && Any(checksLeaks))
    RootsOf.emplace(Unit, CFAs, Sets);
  if (Any([&](const Automaton &A) { return Sets.missesArrays(A); }) &&
      !Pointed.emplace(Unit, CFAs).empty())
    Sets.TrackedArrays = &*Pointed;
}

void GhostState::prepare(unsigned I, const CFA &C, std::vector<Site> &Sites) {
  if (Shadow)
    Shadow->prepare(I, C, Sites);
  if (RootsOf)
    RootsOf->prepare(I, C, Sites);
  if (Pointed && Pointed->concerns(I))
    Pointed->prepare(I, C, Sites);
  if (Handlers)
    Handlers->prepare(*C.Function, Sites);
}

Codes GhostState::epilogue() {
  Codes Lines = Shadow ? Shadow->epilogue() : Codes();
  if (RootsOf)
    Lines.append(Sets.epilogue(RootsOf->globals()));
  if (Handlers)
    Lines.append(Handlers->Epilogue);
  return Lines;
}

Codes GhostState::prologue() {
  Codes Lines = Sets.prologue();
  Lines.append(Elements.prologue());
  if (Handlers)
    Lines.append(Handlers->Prologue);
  return Lines;
}

} // namespace transver
