//===- Declarations.cpp - Sites in declarations ---------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "weave/ghost/Shadows.h"
#include "weave/place/Walk.h"

using namespace clang;

namespace transver {

/// Inserts the instrumentation for the declaration of \p V into the variable's
/// initializer. Used where no statement can follow the declarator, as for `a`
/// in `int a = f(), b;`.
static void weaveBetween(FunctionWeave &W, const VarDecl *V,
                         const SiteList &Sites, Frame &Fr) {
  const Expr *Init = V->getInit();
  const bool HasValue = Init &&
                        !isa<InitListExpr>(Init->IgnoreParenImpCasts()) &&
                        !V->getType()->isArrayType();
  SiteList Others;
  for (const Site *At : Sites)
    // Ghost state such as the variable's initialization flag can be updated
    // before the whole statement, since nothing can test it before the variable
    // is declared.
    if (At->Upkeep && !HasValue)
      Fr.Before.append(W.Write.statements(At));
    else
      Others.push_back(At);
  if (Others.empty())
    return;
  const TokenRange R = HasValue ? W.Unit.RangeOf.of(Init) : TokenRange();
  if (R.empty())
    return W.Outcomes.refuse(Others,
                             "no code can be inserted between two declarators");
  // Produces `int a = (t = f(), action(t), t), b;`.
  const HeldValue K = W.Temps.keep(Init, V->getType(), {&Fr, false, true});
  Form F{{K.store(c::tokens(R))}, K.Value};
  W.Program.Initialized = {V, K.Value};
  F.Steps.append(W.Write.calls(Others, "T"));
  W.Program.Initialized = {};
  W.Unit.Edits.replace(R, c::parens(F.whole()));
}

void StatementWalk::visitDeclStmt(const DeclStmt *S, Frame &Fr) {
  // C89 does not allow a statement before a declaration.
  bool IsFor = isa<ForStmt>(Fr.S);
  if (!W.Context.getLangOpts().C99 && !IsFor)
    Fr.CanInsert = false;
  for (const Decl *D : S->decls()) {
    if (const auto *Typedef = dyn_cast<TypedefNameDecl>(D)) {
      if (W.Sites.isInteresting(Fr.S))
        Expressions.visitType(Typedef->getUnderlyingType(), {&Fr, false, true});
      continue;
    }
    const auto *V = dyn_cast<VarDecl>(D);
    if (!V) {
      // If the statement declares a struct, union or enum, later checks may
      // refer to that type and so cannot be moved before the statement.
      Fr.CanInsert &= !isa<TagDecl>(D);
      continue;
    }
    if (W.Unit.Shadow)
      Fr.After.append(W.Unit.Shadow->Lines.AfterDeclaration.lookup(V));
    if (!W.Sites.isInteresting(Fr.S)) {
      W.Program.Scope.push_back(V);
      continue;
    }
    bool IsLocal = V->hasLocalStorage();
    if (IsLocal || V->getType()->isVariablyModifiedType())
      Expressions.visitType(V->getType(), {&Fr, false, true});
    W.Program.Scope.push_back(V);
    // If the initializer mentions the variable itself, as in `T *p = f(n +
    // sizeof *p)`, its checks cannot be moved before the declaration, where `p`
    // is not in scope.
    if (V->getInit() && IsLocal && Fr.CanInsert) {
      TokenRange R = W.Unit.RangeOf.of(V->getInit());
      for (TokenIndex I = R.Begin; I < R.End; ++I)
        Fr.CanInsert &=
            W.Unit.Tokens[I].getIdentifierInfo() != V->getIdentifier();
    }
    if (V->getInit() && IsLocal)
      Expressions.visit(V->getInit(), {&Fr, false, true});
    // Later initializers may read this variable, so their checks cannot be
    // hoisted before the statement.
    Fr.CanInsert = false;
    auto Sites = W.Sites.OnDeclaration.find(V);
    if (Sites == W.Sites.OnDeclaration.end())
      continue;
    bool IsC89 = !W.Context.getLangOpts().C99 && V->getInit();
    if (IsFor || IsC89 || D != *std::prev(S->decl_end())) {
      weaveBetween(W, V, Sites->second, Fr);
      continue;
    }
    for (const Site *At : Sites->second) {
      // Even instrumentation that is placed "before" a declaration must run
      // after the side effects of the initializer.
      const bool IsFirst =
          At->Before && (At->Upkeep || !V->getInit() ||
                         !V->getInit()->HasSideEffects(W.Context));
      (IsFirst ? Fr.Before : Fr.After).append(W.Write.statements(At));
    }
  }
}

} // namespace transver
