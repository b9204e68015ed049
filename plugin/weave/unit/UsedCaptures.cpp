//===- UsedCaptures.cpp - Captures that a transition uses -----------------===//
// SPDX-License-Identifier: Apache-2.0

#include "weave/unit/UsedCaptures.h"
#include "automaton/CParser.h"
#include "product/Nodes.h"
#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace transver {

static void addCaptures(const CExpr &E, UsedCaptures &Into,
                        bool IsLocated = false) {
  if (E.K == CExpr::Kind::Capture) {
    (IsLocated ? Into.Located : Into.Read).push_back(E.Number);
    if (!is_contained(Into.Numbers, E.Number))
      Into.Numbers.push_back(E.Number);
    return;
  }
  if (E.K == CExpr::Kind::Element && E.HoldsStrings)
    return; // A set of strings uses the capture's source text, not its value.
  if (const StringRef Block = calleeName(&E); !Block.empty()) {
    Into.Fits |= Block == "FITS";
    if (Block == "FITS" || Block == "ASSIGNED" ||
        getBlockSubject(Block) == BlockSubject::Type)
      return;
    IsLocated = getBlockSubject(Block) == BlockSubject::Place;
  }
  for (const auto &Operand : E.Operands)
    addCaptures(*Operand, Into, IsLocated);
}

UsedCaptures capturesOf(const Transition &T) {
  UsedCaptures Used, Assumed;
  forEachNode(*T.When, [&](const Trigger &Part) {
    if (Part.K == Trigger::Kind::Test)
      addCaptures(*Part.Expr, Used);
  });
  for (const Action &Act : T.Actions) {
    if (Act.Expr && Act.K == Action::Kind::Assume)
      addCaptures(*Act.Expr, Assumed);
    for (const CExpr *E : expressionsOf(Act))
      addCaptures(*E, Used);
  }
  Used.Assumed = std::move(Assumed.Numbers);
  return Used;
}

static bool onlyEmitsTrace(const CStmt &S) {
  if (S.K == CStmt::Kind::Block)
    return all_of(S.Children,
                  [](const auto &Child) { return onlyEmitsTrace(*Child); });
  return S.K == CStmt::Kind::Expression && S.Expr->K == CExpr::Kind::Call &&
         S.Expr->Operands[0]->Text == "TELL";
}

bool onlyEmitsTrace(const Transition &T) {
  return T.To == Transition::Target::State && !T.Actions.empty() &&
         all_of(T.Actions, [](const Action &Act) {
           return Act.K == Action::Kind::Do && onlyEmitsTrace(*Act.Body);
         });
}

} // namespace transver
