//===- Caveats.cpp - What state recording may miss ------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "weave/shadow/Plan.h"
#include "clang/AST/Attr.h"
#include "clang/Basic/SourceManager.h"

using namespace clang;

namespace transver {

PlaceCaveat caveatFor(HiddenEffect H) {
  using Kind = HiddenEffect::Kind;
  const std::string Calls =
      H.Callee ? "it calls '" + H.Callee->getNameAsString() + "'" : "";
  switch (H.K) {
  case Kind::Assembly:
    return {"it runs assembly code", TryOtherProvers, true};
  case Kind::Literal:
    return {"it stores the address of a compound literal",
            "use a named variable", true};
  case Kind::Cleanup:
    return {"it declares a variable with a cleanup function", TryOtherProvers,
            true};
  case Kind::Atomic:
  case Kind::Volatile:
    return {"it reads memory that is volatile or atomic, and may change "
            "asynchronously",
            "use 'fairness=none' to assume that it does not", true};
  case Kind::Jump:
    return {"it contains a call of setjmp or longjmp", TryOtherProvers, true};
  case Kind::UnknownPointer:
    return {"it calls an unknown function through a pointer", nullptr, true};
  case Kind::LargeCallee:
    return {Calls + ", which is too large to analyze without a main function",
            nullptr, true};
  case Kind::ArgumentList:
    return {"it depends on variadic arguments, which cannot be saved",
            TryOtherProvers};
  case Kind::Resize:
    return {"it allocates memory", TryOtherProvers};
  case Kind::Stateful:
    return {Calls + ", which may have internal state",
            H.Callee->getASTContext().getSourceManager().isInSystemHeader(
                H.Callee->getLocation())
                ? "use 'environment=repeats' to let it repeat its results"
                : nullptr};
  case Kind::Read:
    return {Calls + ", which counts as progress except at the end of the file",
            "use 'environment=repeats' to allow endless input"};
  case Kind::OtherUnit:
    return {Calls + ", which counts as progress unless it only writes globals "
                    "and the targets of its arguments",
            nullptr};
  case Kind::None:
  case Kind::Input: // The user has declared it finite.
  case Kind::EndOfFileTest:
    break;
  }
  return {"", nullptr};
}

void ShadowPlan::addCaveats(Place &P, const Effect &Whole) const {
  for (HiddenEffect H : Whole.Hidden) {
    if (PlaceCaveat Caveat = caveatFor(H); !Caveat.Reason.empty())
      P.Caveats.push_back(std::move(Caveat));
    if (H.K == HiddenEffect::Kind::Stateful && Opts.Repeats &&
        !P.NeverRepeats) {
      P.RepeatingCallee = H.Callee;
      P.AlarmCaveat =
          "'" + H.Callee->getNameAsString() + "' may repeat its results";
    }
  }
  if (P.NeverRepeats)
    return;
  if (Whole.Allocates && !Whole.has(HiddenEffect::Kind::Resize))
    P.Caveats.push_back(caveatFor({HiddenEffect::Kind::Resize}));
  P.OnlyLog = P.UsesLog && P.Caveats.empty();
  if (P.UsesLog)
    P.Caveats.push_back(
        {"only a limited number of its memory writes can be recorded",
         "use 'full-log=error' to report a full log"});
  if (Whole.Errno && Whole.has(HiddenEffect::Kind::Read))
    P.AlarmCaveat = "a read that has failed does so again";
  if (Effects.hasConcurrency() && (Opts.Unfair || P.ReadsShared)) {
    P.AlarmCaveat = Opts.Unfair ? "threads and handlers may never run"
                                : "the program has no data race";
  } else if (Whole.Allocates) {
    P.AlarmCaveat = "memory is unbounded";
    P.OnlyUnboundedMemory = !Opts.Repeats && !Opts.Unfair;
  }
}

std::pair<std::string, SourceLocation>
ShadowPlan::findOtherNontermination() const {
  const CallGraph &Graph = Effects.graph();
  SmallVector<CallGraph::Node, 4> Roots;
  for (unsigned I = 0; I < Unit.Functions.size(); ++I)
    if (const FunctionDecl &F = *Unit.Functions[I].Decl;
        F.isMain() || F.hasAttr<ConstructorAttr>() ||
        F.hasAttr<DestructorAttr>() ||
        (!Unit.calls().hasMain() && Unit.calls().isEnteredFromOutside(I)))
      Roots.push_back(I);
  const ArrayRef<const FunctionDecl *> Taken = Unit.calls().takenExternals();
  llvm::BitVector Reached = Graph.reachableFrom(Roots);
  Reached.resize(Graph.numFunctions());
  for (unsigned I : Reached.set_bits()) {
    const CallTargets::Sites &Sites = Unit.calls().sitesIn(I);
    const SourceLocation Where = Unit.Functions[I].Decl->getBeginLoc();
    if (!Sites.Assembly.empty())
      return {caveatFor({HiddenEffect::Kind::Assembly}).Reason, Where};
    for (const CallExpr *Call : Sites.Calls) {
      const FunctionDecl *Direct = Call->getDirectCallee();
      for (const FunctionDecl *F :
           Direct ? ArrayRef<const FunctionDecl *>(Direct) : Taken) {
        if (F->hasBody())
          continue;
        if (externalOf(*F) == External::Jumps)
          return {caveatFor({HiddenEffect::Kind::Jump}).Reason, Where};
        if (has(*F, Trait::Waits) && externalOf(*F) == External::Stateful)
          return {"it calls '" + F->getNameAsString() +
                      "', which may block forever",
                  Where};
      }
    }
  }
  return {};
}

} // namespace transver
