//===- GhostState.cpp - Maintaining ghost state ---------------------------===//

#include "weave/ghost/GhostState.h"

using namespace clang;

namespace transver {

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
  if (Any(usesAssigned))
    Unit.Flags = &Flags;
  if (Unit.BlockSets && Sets.isWatched())
    Watch.emplace(Unit, CFAs);
  else if (Sets.anyChecksLeaks())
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
  if (Watch)
    Watch->prepare(I, C, Sites);
}

Codes GhostState::epilogue() {
  Codes Lines = Shadow ? Shadow->epilogue() : Codes();
  if (RootsOf)
    Lines.append(Sets.epilogue(RootsOf->globals()));
  if (Watch) {
    Lines.push_back(Watch->epilogue());
    Watches =
        !Lines.back().empty() || Watch->registersLocals() || Sets.isUsed();
  }
  if (Watches)
    // The run-time allocator prints warnings with `write`, and the output
    // declares `write` only together with the error function, so mark that as
    // used.
    Unit.Prims.markUsed(c::UsesError);
  return Lines;
}

Codes GhostState::prologue() {
  Codes Lines = Sets.prologue();
  Lines.append(Elements.prologue());
  return Lines;
}

Codes GhostState::afterRuntime() const {
  return {Watches ? Watch->prologue() : Code(),
          Shadow ? Shadow->prologue() : Code()};
}

} // namespace transver
