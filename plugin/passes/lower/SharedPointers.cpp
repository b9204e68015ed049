//===- SharedPointers.cpp - Numbering the values of pointers --------------===//
// SPDX-License-Identifier: Apache-2.0
//
// CBMC does not support pointers that change while there are threads. If a global
// pointer is only assigned constant addresses, a number can take its place:
//
//     p = &x      (number = 1, &x)
//     p           number == 1 ? &x : p
//
// The pointer keeps its initial value, and each access remains a single one.
//
//===----------------------------------------------------------------------===//

#include "analysis/races/Footprints.h"
#include "passes/lower/Pass.h"
#include "support/ModelCode.h"
#include "support/Types.h"
#include "support/ast/Attributes.h"
#include "support/ast/Children.h"
#include "support/ast/Visitor.h"
#include "llvm/ADT/MapVector.h"
#include "llvm/ADT/SetVector.h"

using namespace clang;

namespace transver {
namespace {

class PointerNumbering : public Visitor {
public:
  explicit PointerNumbering(LoweredUnit &Unit) : Unit(Unit) {}

  bool run() {
    if (!TraverseDecl(Unit.Context.getTranslationUnitDecl()))
      return false;
    bool HasChanged = false;
    for (const auto &[V, Its] : Variables)
      if (V && V->isFileVarDecl() && races::isGlobal(*V) &&
          V->hasDefinition() && !isModelCode(*V) &&
          V->getType()->isObjectPointerType() &&
          !V->getType().isVolatileQualified() && !Its.Stores.empty() &&
          Its.References.size() == Its.Loads.size() + Its.Stores.size()) {
        rewrite(*V, Its);
        HasChanged = true;
      }
    return HasChanged;
  }

  bool VisitVarDecl(VarDecl *V) override {
    return !isAlias(*V) && !hasSignificantAsmLabel(*V);
  }
  bool VisitStmt(Stmt *S) override {
    const auto *Load = dyn_cast<ImplicitCastExpr>(S);
    const auto *Store = dyn_cast<BinaryOperator>(S);
    if (const auto *Name = dyn_cast<DeclRefExpr>(S))
      Variables[namedVariable(Name)].References.insert(Name);
    else if (Load && Load->getCastKind() == CK_LValueToRValue)
      Variables[namedVariable(Load->getSubExpr())].Loads.insert(Load);
    else if (Store && Store->getOpcode() == BO_Assign &&
             !addressIn(*Store).empty())
      Variables[namedVariable(Store->getLHS())].Stores.insert(Store);
    return true;
  }

private:
  struct Uses {
    llvm::SetVector<const Expr *> References, Loads;
    llvm::SetVector<const BinaryOperator *> Stores; ///< Of constant addresses.
  };

  std::string addressIn(const BinaryOperator &Store) const {
    return races::spellConstantAddress(Store.getRHS(), Unit.Context);
  }

  void rewrite(const VarDecl &V, const Uses &Its) {
    const std::string Number = Unit.Fresh.fresh("target"),
                      Read = Unit.Fresh.fresh("pointer");
    const Code Type = c::quote("__typeof__($0)", V.getName());
    Codes Cases;
    for (const BinaryOperator *Store : Its.Stores) {
      const unsigned Own = Cases.size() + 1;
      Cases.push_back(
          c::statements("if (__transver_k == $0) return (void *)$1;", Own,
                        addressIn(*Store)));
      Unit.Edits.replace(
          Unit.rangeOf(*Store),
          c::quote("($0 = $1, ($2)$3)", Number, Own, Type, addressIn(*Store)));
    }
    for (const Expr *Load : Its.Loads)
      Unit.Edits.replace(Unit.rangeOf(*Load),
                         c::quote("(($0)$1($2))", Type, Read, Number));
    Unit.Prologue.push_back(
        c::statements("static int $0; static void *$1(int);", Number, Read));
    Unit.Epilogue.push_back(c::statements(
        "static void *$0(int __transver_k) { $1 return (void *)$2; }", Read,
        c::paste(Cases), V.getName()));
  }

  LoweredUnit &Unit;
  llvm::MapVector<const VarDecl *, Uses> Variables;
};

} // namespace

bool numberSharedPointers(LoweredUnit &Unit) {
  const FunctionDecl *Main = functionNamed("main", Unit.Context);
  return Main && Main->hasBody() && !Unit.Opts.IsPart &&
         PointerNumbering(Unit).run();
}

} // namespace transver
