//===- AssignedFlags.cpp - Initialization flags for ASSIGNED --------------===//
// SPDX-License-Identifier: Apache-2.0

#include "weave/ghost/AssignedFlags.h"
#include "product/Nodes.h"
#include "support/Types.h"
#include "weave/ghost/Blocks.h"

using namespace clang;

namespace transver {
namespace {

/// Returns the numbers of the captured operands that the actions of \p T test
/// for initialization with ASSIGNED.
llvm::SmallVector<unsigned, 2> getAssignedCaptures(const Transition &T) {
  llvm::SmallVector<unsigned, 2> Captures;
  for (const Action &Act : T.Actions)
    for (const CExpr *Root : expressionsOf(Act))
      forEachNode(*Root, [&](const CExpr &E) {
        if (calleeName(&E) == "ASSIGNED" || calleeName(&E) == "INITIALIZED")
          Captures.push_back(E.Operands[1]->Number);
      });
  return Captures;
}

/// Returns true if all that \p S does is assert the result of one built-in
/// function, such as ASSIGNED, without changing the automaton's state.
bool isOnlyAssertion(const Site &S) {
  if (S.Dynamic || S.Reactions.size() != 1 ||
      S.Reactions[0].Alternatives.size() != 1)
    return false;
  const Transition &T = *S.Reactions[0].Alternatives[0].T;
  return T.Actions.size() == 1 && T.Actions[0].K == Action::Kind::Assert &&
         T.Actions[0].Expr->K == CExpr::Kind::Call &&
         T.To == Transition::Target::State &&
         T.ToState == S.Reactions[0].States[0];
}

} // namespace

bool usesAssigned(const Automaton &A) {
  return A.anyTransition(
      [](const Transition &T) { return !getAssignedCaptures(T).empty(); });
}

bool AssignedFlags::mayBeUninitialized(unsigned Cell, const Site &S) const {
  if (S.Before)
    return Cells->mayBeUninitialized(Cell, *S.E);
  ScalarInit::Effect Done = Cells->effectOf(*S.E);
  return llvm::is_contained(Done.Clears, Cell) ||
         (Cells->mayBeUninitialized(Cell, *S.E) &&
          !llvm::is_contained(Done.Initializes, Cell));
}

bool AssignedFlags::needsTest(const Expr &E, unsigned Cell,
                              const Site &S) const {
  const bool IsTracked = Cell != ScalarInit::None;
  if (!Unit.Inferred)
    return IsTracked && mayBeUninitialized(Cell, S);
  if (!usesBuildingBlock(*Unit.Automata[S.Automaton], "INITIALIZED"))
    return IsTracked;
  // The audit tests exactly the reads that would otherwise be discharged.
  return isVisibleAtFileScope(E.getType()) && IsTracked &&
         !mayBeUninitialized(Cell, S);
}

void AssignedFlags::prepare(const CFA &C, std::vector<Site> &Sites,
                            llvm::function_ref<void(Site &)> Holds) {
  AtEntry.clear();
  FlagOf.clear();
  Cells.emplace(C, Unit.Context);
  FlagOf.resize(Cells->cells().size());
  std::vector<Site> Kept;
  for (Site &S : Sites) {
    bool IsKnown = true, UsesBlock = false;
    for (const Reaction &R : S.Reactions)
      for (const Alternative &Alt : R.Alternatives)
        for (unsigned N : getAssignedCaptures(*Alt.T)) {
          UsesBlock = true;
          const Expr *E = N < Alt.Bound.size() ? Alt.Bound[N].E : nullptr;
          unsigned Cell = E ? Cells->cellOf(E) : ScalarInit::None;
          if (!E || !needsTest(*E, Cell, S))
            continue;
          IsKnown = false;
          if (Cell == ScalarInit::None || !FlagOf[Cell].empty())
            continue;
          const ScalarInit::Cell &Tested = Cells->cells()[Cell];
          std::string Name = Tested.V->getNameAsString();
          for (const FieldDecl *Field : Tested.Path)
            if (Field->getIdentifier())
              Name += "_" + Field->getNameAsString();
          FlagOf[Cell] = Unit.Fresh.fresh(Name + "_assigned");
          AtEntry.push_back(c::statements("int $0 = 0;", FlagOf[Cell]));
        }
    if (UsesBlock && IsKnown && isOnlyAssertion(S))
      Holds(S);
    else
      Kept.push_back(std::move(S));
  }
  Sites = std::move(Kept);
  if (AtEntry.empty())
    return;
  // Order the sites of an edge so that an initialization flag is updated after
  // the checks that precede the edge's operation and before the checks that
  // follow it.
  std::vector<Site> Upkeep, Last;
  for (const Edge &E : C.Edges) {
    ScalarInit::Effect Done = Cells->effectOf(E);
    Codes Text;
    auto Add = [&](unsigned Cell, int Value, bool Changes) {
      if ((Changes || Unit.Inferred) && !FlagOf[Cell].empty())
        Text.push_back(c::assign(FlagOf[Cell], Value));
    };
    for (unsigned Cell : Done.Initializes)
      Add(Cell, 1, Cells->mayBeUninitialized(Cell, E));
    for (unsigned Cell : Done.Clears)
      Add(Cell, 0, Cells->mayBeInitialized(Cell, E));
    if (Text.empty())
      continue;
    // Set the flag as soon as the variable's address is taken, since the
    // variable may be written through that pointer at any later time.
    const auto *U = dyn_cast_or_null<UnaryOperator>(E.Op.Node);
    const bool Before = U && U->getOpcode() == UO_AddrOf;
    (Before ? Last : Upkeep).push_back(Site::upkeep(E, Before, c::list(Text)));
  }
  for (auto *More : {&Sites, &Last})
    llvm::move(*More, std::back_inserter(Upkeep));
  Sites = std::move(Upkeep);
}

Code AssignedFlags::textOf(const Expr *LValue) const {
  unsigned Cell = Cells ? Cells->cellOf(LValue) : ScalarInit::None;
  return Cell == ScalarInit::None || FlagOf[Cell].empty() ? "1" : FlagOf[Cell];
}

} // namespace transver
