//===- Nodes.h - Searches in the trees of an automaton ----------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_PRODUCT_NODES_H
#define TRANSVER_PRODUCT_NODES_H

#include "automaton/print/Print.h"

namespace transver {

/// Returns true if a node of \p Root, a CExpr or a Trigger, satisfies \p Is.
template <typename Tree, typename Predicate>
bool hasNode(Tree &Root, const Predicate &Is) {
  return Is(Root) || llvm::any_of(Root.Operands, [&](const auto &Part) {
           return hasNode(*Part, Is);
         });
}

/// Calls \p Do for \p Root and its descendants, in preorder.
template <typename Tree, typename Function>
void forEachNode(Tree &Root, const Function &Do) {
  hasNode(Root, [&](auto &Node) { return Do(Node), false; });
}

/// Like hasNode(), for the nodes of all patterns in \p T.
template <typename Predicate>
bool hasPatternNode(const Trigger &T, const Predicate &Is) {
  return hasNode(T, [&](const Trigger &Part) {
    return (Part.Pattern.Expr && hasNode(*Part.Pattern.Expr, Is)) ||
           (Part.Pattern.Init && hasNode(*Part.Pattern.Init, Is));
  });
}

/// Returns the full expressions of \p Act, in source order.
inline llvm::SmallVector<const CExpr *, 4> expressionsOf(const Action &Act) {
  llvm::SmallVector<const CExpr *, 4> All = {Act.Expr.get()};
  for (llvm::SmallVector<const CStmt *> Work = {Act.Body.get()}; !Work.empty();)
    if (const CStmt *S = Work.pop_back_val()) {
      All.push_back(S->Expr.get());
      for (const auto &Child : llvm::reverse(S->Children))
        Work.push_back(Child.get());
    }
  llvm::erase_if(All, [](const CExpr *E) { return !E; });
  return All;
}

/// Returns the name that \p E calls: that of a function or a building block.
/// Returns an empty string if \p E is null or no such call.
inline llvm::StringRef calleeName(const CExpr *E) {
  return E && E->K == CExpr::Kind::Call &&
                 E->Operands[0]->K == CExpr::Kind::Name
             ? llvm::StringRef(E->Operands[0]->Text)
             : "";
}

/// Returns \p E as C.
inline std::string exprText(const CExpr &E) {
  std::string Text;
  llvm::raw_string_ostream OS(Text);
  printExpr(OS, E, nullptr);
  return Text;
}

/// Returns true if \p T has an action of kind \p K.
inline bool hasAction(const Transition &T, Action::Kind K) {
  return llvm::any_of(T.Actions, [&](const Action &Act) { return Act.K == K; });
}

/// Returns true if \p T leads to ERROR or to a target state of \p A.
inline bool leadsToError(const Transition &T, const Automaton &A) {
  return T.To == Transition::Target::Error ||
         (T.To == Transition::Target::State && T.ToState < A.States.size() &&
          A.States[T.ToState].IsTarget);
}

} // namespace transver

#endif
