//===- Watched.cpp - Sets of blocks in separately compiled units ----------===//
// SPDX-License-Identifier: Apache-2.0

#include "weave/ghost/Watched.h"
#include "shared/code/Fixed.h"
#include "support/Library.h"
#include "support/Types.h"
#include "weave/ghost/Blocks.h"

using namespace clang;

namespace transver {

static constexpr c::Fixed WatchedC{
#include "transver/watched.inc"
};

Code watchedFunction(StringRef Operation) {
  return ("__transver_watched_" + Operation).str();
}

Code watchedDefinitions(const UnitWeave &Unit) {
  const c::Substitution Words[] = {
      {"INLINE", "extern __inline__ __attribute__((gnu_inline, always_inline, "
                 "no_instrument_function))"},
      {"WORD", Unit.AddressType}};
  return WatchedC.part("all", Words);
}

static bool anyAction(const Site &S,
                      llvm::function_ref<bool(const Action &)> Is) {
  return S.anyAlternative(
      [&](const Alternative &Alt) { return llvm::any_of(Alt.T->Actions, Is); });
}

/// Removes possible callees from the site \p S of an indirect call. The
/// instrumentation compares the call's target with the address of each function
/// that the automaton names, and each such reference is a link-time dependency.
/// Therefore only heap functions and functions that the unit already refers to
/// are kept.
static void narrow(Site &S, const ASTContext &Context) {
  auto IsRemote = [&](StringRef Name) {
    const FunctionDecl *F = functionNamed(Name, Context);
    return F && !F->isReferenced() && !has(Name, External::Allocates) &&
           !has(Name, External::Frees) && !has(Name, External::Resizes);
  };
  for (Reaction &R : S.Reactions)
    llvm::erase_if(R.Alternatives, [&](const Alternative &Alt) {
      return !Alt.Guards.empty() && llvm::all_of(Alt.Guards, IsRemote);
    });
  llvm::erase_if(S.Reactions,
                 [](const Reaction &R) { return R.Alternatives.empty(); });
  for (Reaction &R : S.Reactions)
    for (Alternative &Alt : R.Alternatives)
      llvm::erase_if(Alt.Guards, IsRemote);
}

bool isLeftToSanitizer(Site &S, const UnitWeave &Unit) {
  const Automaton &A = *Unit.Automata[S.Automaton];
  const auto *Call = dyn_cast_or_null<CallExpr>(S.E->Op.Node);
  if (!Call || A.BlockSets.empty() || A.States.size() > 1)
    return false;
  narrow(S, Unit.Context);
  if (S.Reactions.empty())
    return true;
  const FunctionDecl *Callee = Call->getDirectCallee();
  if (Callee && isUserSpecified(Callee->getName()) &&
      anyAction(S, [](const Action &Act) {
        return usesBuildingBlock(Act, "ADD") ||
               usesBuildingBlock(Act, "REMOVE") ||
               usesBuildingBlock(Act, "HAS");
      }))
    return true;
  auto Keeps = [](const Action &Act) { return usesBuildingBlock(Act, "KEEP"); };
  return anyAction(S, Keeps) &&
         !anyAction(S, [&](const Action &Act) { return !Keeps(Act); });
}

} // namespace transver
