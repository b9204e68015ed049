//===- Declarations.cpp - Sites in declarations ---------------------------===//

#include "weave/Shadows.h"
#include "clang/AST/Attr.h"

using namespace clang;

namespace transver {

void FunctionWeaver::visitDeclStmt(const DeclStmt *S, Frame &Fr) {
  // In C89 a statement may not stand before a declaration.
  bool IsFor = isa<ForStmt>(Fr.S);
  if (!Context.getLangOpts().C99 && !IsFor)
    Fr.CanInsert = false;
  for (const Decl *D : S->decls()) {
    if (const auto *Typedef = dyn_cast<TypedefNameDecl>(D)) {
      if (isInteresting(Fr.S))
        visitType(Typedef->getUnderlyingType(), {&Fr, false, true});
      continue;
    }
    const auto *V = dyn_cast<VarDecl>(D);
    if (!V) {
      // A type that a check before the declaration could not name.
      Fr.CanInsert &= !isa<TagDecl>(D);
      continue;
    }
    if (Unit.Shadow)
      for (const std::string &Line : Unit.Shadow->BehindDeclaration.lookup(V))
        Fr.After.push_back(Line);
    if (!isInteresting(Fr.S)) {
      Scope.push_back(V);
      continue;
    }
    bool IsLocal = V->hasLocalStorage();
    if (IsLocal || V->getType()->isVariablyModifiedType())
      visitType(V->getType(), {&Fr, false, true});
    Scope.push_back(V);
    // `T *p = f(n + sizeof *p)` names what a check before it cannot.
    if (V->getInit() && IsLocal && Fr.CanInsert) {
      TokenRange R = Unit.RangeOf.of(V->getInit());
      for (TokenIndex I = R.Begin; I < R.End; ++I)
        Fr.CanInsert &=
            Unit.Tokens[I].getIdentifierInfo() == nullptr ||
            Unit.Tokens[I].getIdentifierInfo() != V->getIdentifier();
    }
    if (V->getInit() && IsLocal)
      visit(V->getInit(), {&Fr, false, true});
    // What follows may read this variable, which a check before the statement
    // cannot.
    Fr.CanInsert = false;
    auto Sites = OnDeclaration.find(V);
    if (Sites == OnDeclaration.end())
      continue;
    bool IsC89 = !Context.getLangOpts().C99 && V->getInit();
    if (IsFor || IsC89 || D != *std::prev(S->decl_end())) {
      weaveBetween(V, Sites->second, Fr);
      continue;
    }
    for (const Site *At : Sites->second) {
      std::string Text = siteStatement(*At, nullptr);
      if (Text.empty())
        continue;
      // Before a declaration is behind its initialiser.
      const bool IsFirst =
          At->Before && (At->Upkeep || !V->getInit() ||
                         !V->getInit()->HasSideEffects(Context));
      (IsFirst ? Fr.Before : Fr.After).push_back(Text);
      woven(*At, "S");
    }
  }
}

void FunctionWeaver::weaveBetween(const VarDecl *V, const SiteList &Sites,
                                  Frame &Fr) {
  // Whether a variable has a value can be noted before the statement: nothing in
  // it can ask for that before the variable is there.
  const Expr *Init = V->getInit();
  bool IsNoted = !Init || isa<InitListExpr>(Init->IgnoreParenImpCasts()) ||
                 V->getType()->isArrayType();
  SiteList Others;
  for (const Site *At : Sites) {
    if (!At->Upkeep || !IsNoted) {
      Others.push_back(At);
      continue;
    }
    if (std::string Text = siteStatement(*At, nullptr); !Text.empty()) {
      Fr.Before.push_back(Text);
      woven(*At, "S");
    }
  }
  if (!Others.empty())
    weaveInitializer(V, Others, Fr);
}

void FunctionWeaver::weaveInitializer(const VarDecl *V, const SiteList &Sites,
                                      Frame &Fr) {
  // No statement can stand between two declarators: int a = (t = f(),
  // action(t), t), b; .
  const Expr *Init = V->getInit();
  if (!Init || isa<InitListExpr>(Init->IgnoreParenImpCasts()) ||
      V->getType()->isArrayType() || Unit.RangeOf.of(Init).empty()) {
    for (const Site *At : Sites)
      refuse(*At, "an operation cannot stand between two declarators");
    return;
  }
  Form Fo;
  Kept Value = keep(Init, V->getType(), {&Fr, false, true});
  Held = {V, Value.Value};
  Fo.Prelude.push_back(Piece::text(Value.Open));
  Fo.Prelude.push_back(Piece::tokens(Unit.RangeOf.of(Init)));
  Fo.Prelude.push_back(Piece::text(Value.Close));
  for (const Site *At : Sites) {
    std::string Text = siteCall(*At, nullptr);
    if (Text.empty())
      continue;
    Fo.Prelude.push_back(Piece::text(", " + Text));
    woven(*At, "T");
  }
  Held = {nullptr, ""};
  Fo.Prelude.push_back(Piece::text(", " + Value.Value + ")"));
  Unit.Edits.replace(Unit.RangeOf.of(Init), std::move(Fo.Prelude));
}

} // namespace transver
