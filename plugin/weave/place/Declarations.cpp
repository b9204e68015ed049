//===- Declarations.cpp - Sites in declarations ---------------------------===//

#include "weave/place/Walk.h"
#include "weave/ghost/Shadows.h"

using namespace clang;

namespace transver {

/// What is done at the declaration of V, which others of its statement follow.
static void weaveBetween(FunctionWeave &W, const VarDecl *V,
                         const SiteList &Sites, Frame &Fr) {
  const Expr *Init = V->getInit();
  const bool HasValue = Init &&
                        !isa<InitListExpr>(Init->IgnoreParenImpCasts()) &&
                        !V->getType()->isArrayType();
  SiteList Others;
  for (const Site *At : Sites)
    // Whether a variable has a value can be noted before the statement: nothing in
    // it can ask for that before the variable is there.
    if (At->Upkeep && !HasValue)
      Fr.Before.append(W.Write.statements(At));
    else
      Others.push_back(At);
  if (Others.empty())
    return;
  const TokenRange R = HasValue ? W.Unit.RangeOf.of(Init) : TokenRange();
  if (R.empty())
    return W.Book.refuse(Others,
                         "an operation cannot stand between two declarators");
  // `int a = (t = f(), action(t), t), b;`
  const KeptValue K = W.Temps.keep(Init, V->getType(), {&Fr, false, true});
  Form F{{K.store(c::tokens(R))}, K.Value};
  W.Program.Initialised = {V, K.Value};
  F.Steps.append(W.Write.calls(Others, "T"));
  W.Program.Initialised = {};
  W.Unit.Edits.replace(R, c::parens(F.whole()));
}

void StatementWalk::visitDeclStmt(const DeclStmt *S, Frame &Fr) {
  // In C89 a statement may not stand before a declaration.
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
      // A type that a check before the declaration could not name.
      Fr.CanInsert &= !isa<TagDecl>(D);
      continue;
    }
    if (W.Unit.Shadow)
      Fr.After.append(W.Unit.Shadow->Lines.BehindDeclaration.lookup(V));
    if (!W.Sites.isInteresting(Fr.S)) {
      W.Program.Scope.push_back(V);
      continue;
    }
    bool IsLocal = V->hasLocalStorage();
    if (IsLocal || V->getType()->isVariablyModifiedType())
      Expressions.visitType(V->getType(), {&Fr, false, true});
    W.Program.Scope.push_back(V);
    // `T *p = f(n + sizeof *p)` names what a check before it cannot.
    if (V->getInit() && IsLocal && Fr.CanInsert) {
      TokenRange R = W.Unit.RangeOf.of(V->getInit());
      for (TokenIndex I = R.Begin; I < R.End; ++I)
        Fr.CanInsert &=
            W.Unit.Tokens[I].getIdentifierInfo() == nullptr ||
            W.Unit.Tokens[I].getIdentifierInfo() != V->getIdentifier();
    }
    if (V->getInit() && IsLocal)
      Expressions.visit(V->getInit(), {&Fr, false, true});
    // What follows may read this variable, which a check before the statement
    // cannot.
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
      // Before a declaration is behind its initialiser.
      const bool IsFirst =
          At->Before && (At->Upkeep || !V->getInit() ||
                         !V->getInit()->HasSideEffects(W.Context));
      (IsFirst ? Fr.Before : Fr.After).append(W.Write.statements(At));
    }
  }
}

} // namespace transver
