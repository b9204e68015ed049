//===- UnitDoubts.cpp - What automata do not see of a unit ----------------===//

#include "weave/UnitDoubts.h"
#include "output/Report.h"
#include "product/Access.h"
#include "weave/decide/Inviolable.h"
#include "weave/decide/Strays.h"
#include "weave/upkeep/AssignedFlags.h"
#include "weave/upkeep/Blocks.h"
#include "weave/upkeep/Shadows.h"

using namespace clang;

namespace transver {

static std::string whyAddressesCount(UnitCFAs &CFAs) {
  const Expr *Bits = CFAs.calls().addressBits();
  const SourceManager &SM = CFAs.Context.getSourceManager();
  const PresumedLoc At =
      Bits ? SM.getPresumedLoc(SM.getExpansionLoc(Bits->getExprLoc()))
           : PresumedLoc();
  return At.isInvalid()
             ? ""
             : std::string("the last bits of an address count, and no engine "
                           "knows them: ") +
                   At.getFilename() + ":" + std::to_string(At.getLine());
}

void tellDoubtsOfUnit(UnitWeave &Unit, UnitCFAs &CFAs) {
  ASTContext &Context = Unit.Context;
  // Why is asked once, if it concerns anybody. Unseen: no engine's own check sees it either.
  const auto Tell = [&](llvm::function_ref<bool(const Automaton &)> Concerns,
                        llvm::function_ref<std::string()> Why,
                        bool IsUnseen = false) {
    std::optional<std::string> Reason;
    for (unsigned I = 0; I < Unit.Automata.size(); ++I) {
      if (!Concerns(*Unit.Automata[I]))
        continue;
      if (!Reason)
        Reason = Why();
      if (!Reason->empty())
        IsUnseen ? Unit.Report.addUnseen(I, *Reason)
                 : Unit.Report.addDoubt(I, *Reason);
    }
  };
  Tell([&](const Automaton &A) { return Unit.Shadow && !A.Shadows.empty(); },
       [&] { return Unit.Shadow->whyNoProof(); });
  Tell(asksAssigned, [&] { return notAsked(Context, Unit.Known); });
  Tell(asksForAccess, [&] { return unseenAccess(Context); });
  Tell(
      [&](const Automaton &A) {
        return Unit.Opts.Prof != Profile::Native && asks(A, "WITHIN");
      },
      [&] { return whyEndUnseen(Context); }, /*IsUnseen=*/true);
  Tell([&](const Automaton &A) { return missesAtomics(A, Context); },
       [] { return "what atomic builtins access is not looked at"; });
  Tell([&](const Automaton &A) { return missesComplex(A, Context); },
       [] { return "operations on complex integers are not looked at"; },
       /*IsUnseen=*/true);
  Tell([](const Automaton &) { return true; },
       [&] { return whyAddressesCount(CFAs); });
  if (!Unit.Opts.Report.empty() && mayHalvePointer(Context))
    Unit.Report.setHalvesPointers();
}

} // namespace transver
