//===- PlainVariables.cpp - Variables that cannot be aliased --------------===//
// SPDX-License-Identifier: Apache-2.0

#include "reduce/produce/PlainVariables.h"
#include "product/CallTargets.h"
#include "reduce/condition/Steps.h"
#include "support/Library.h"
#include "support/ast/Visitor.h"
#include "llvm/Support/JSON.h"

using namespace clang;

namespace transver {
namespace {

class PlainNames : public Visitor {
public:
  bool VisitVarDecl(VarDecl *V) override {
    const QualType T = V->getType();
    note(*V, T->isRealType() && !T.isVolatileQualified() &&
                 V->hasDefinition() != VarDecl::DeclarationOnly);
    return true;
  }
  bool VisitCallExpr(CallExpr *Call) override {
    const FunctionDecl *F = Call->getDirectCallee();
    MayCallBack |= F && !F->isDefined() && !has(*F, Trait::Aborts) &&
                   CallTargets::mayCallBack(*F);
    return true;
  }
  bool VisitUnaryOperator(UnaryOperator *U) override {
    if (U->getOpcode() == UO_AddrOf)
      if (const auto *Name =
              dyn_cast<DeclRefExpr>(U->getSubExpr()->IgnoreParens()))
        note(*Name->getDecl(), false);
    return true;
  }

  std::map<StringRef, bool> IsPlain;
  /// True if the program calls an external function that may call back into it.
  bool MayCallBack = false;

private:
  void note(const NamedDecl &D, bool Is) {
    // Ignore the parameters of prototypes.
    const auto *Of = dyn_cast<FunctionDecl>(D.getDeclContext());
    if (!isa<ParmVarDecl>(D) || (Of && Of->doesThisDeclarationHaveABody()))
      IsPlain.try_emplace(D.getName(), true).first->second &= Is;
  }
};

} // namespace

std::string listPlainVariables(ASTContext &Context) {
  PlainNames Names;
  Names.TraverseDecl(Context.getTranslationUnitDecl());
  llvm::json::Array Plain;
  for (const auto &[Name, IsPlain] : Names.IsPlain)
    if (IsPlain && !Name.empty())
      Plain.push_back(Name);
  UnitCFAs Unit(Context);
  const bool HasUnseen =
      !explainUnknownOrder(Unit).empty() ||
      !Unit.calls().takenExternals().empty() ||
      (Names.MayCallBack && !Unit.calls().calledBack().empty());
  return llvm::formatv(
      "{0}\n", llvm::json::Value(llvm::json::Object{
                   {"plain", std::move(Plain)}, {"unseenCalls", HasUnseen}}));
}

} // namespace transver
