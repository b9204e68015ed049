//===- Initializers.cpp - Explicit conversions in initializers ------------===//
// SPDX-License-Identifier: Apache-2.0
//
// CPAchecker 4.2 rejects some implicit conversions in initializers that it
// accepts in assignments:
//
//     char *s = "abc";              treats the literal as const
//     struct s *p = other_type();   compilers only warn about this
//     int n = a ? 1 : b ? RED : 2;  cannot type enumerators in nested `?:`
//
// This pass adds a cast, `(void *)` or `(int)` here, wherever the types differ
// or might. It also declares implicitly declared functions, whose result size
// CPAchecker does not know otherwise.
//
//===----------------------------------------------------------------------===//

#include "passes/lower/Pass.h"
#include "support/Types.h"
#include "support/ast/Children.h"
#include "support/ast/Visitor.h"
#include "llvm/ADT/SmallPtrSet.h"

using namespace clang;

namespace transver {
namespace {

class Converter : public Visitor {
public:
  explicit Converter(LoweredUnit &Unit) : Unit(Unit) {}

  bool VisitDeclRefExpr(DeclRefExpr *E) override {
    const auto *F = dyn_cast<FunctionDecl>(E->getDecl());
    if (F && F->isImplicit() && !F->getBuiltinID() &&
        Declared.insert(F->getCanonicalDecl()).second)
      Unit.Prologue.push_back(c::statements("extern int $0();", F->getName()));
    return true;
  }

  bool VisitVarDecl(VarDecl *V) override {
    const Expr *Value = V->getInit();
    if (!Value || isa<InitListExpr>(Value) || V->isInvalidDecl())
      return true;
    TokenRange Range = Unit.rangeOf(*Value);
    std::string Type = conversionTo(V->getType(), *Value);
    if (!Type.empty() && !Range.empty())
      Unit.Edits.replace(Range, c::quote("($0)($1)", Type, c::tokens(Range)));
    return true;
  }

private:
  /// Returns the type to cast \p Value to, or an empty string if no cast is
  /// needed.
  std::string conversionTo(QualType To, const Expr &Value) const {
    To = To.getCanonicalType().getUnqualifiedType();
    const Expr &Written = *Value.IgnoreParenImpCasts();
    const bool HasChoice = containsNode<AbstractConditionalOperator>(&Written);
    if (To->isPointerType()) {
      bool IsSame = !HasChoice && !isa<StringLiteral>(Written) &&
                    pointeeOf(Written) == To->getPointeeType();
      return IsSame || Value.isNullPointerConstant(
                           Unit.Context, Expr::NPC_ValueDependentIsNotNull)
                 ? ""
                 : "void *";
    }
    if (const auto *Enum = To->getAs<EnumType>())
      To = Enum->getDecl()->getIntegerType().getCanonicalType();
    return To->isBuiltinType() && To->isArithmeticType() && HasChoice
               ? typeName(To, Unit.Context)
               : "";
  }

  /// Returns the pointee type of \p E after decay, or null if it is not a
  /// pointer.
  QualType pointeeOf(const Expr &E) const {
    QualType Type = E.getType().getCanonicalType();
    if (const ArrayType *Array = Unit.Context.getAsArrayType(Type))
      return Array->getElementType().getCanonicalType();
    if (Type->isFunctionType())
      return Type;
    return Type->isPointerType() ? Type->getPointeeType() : QualType();
  }

  LoweredUnit &Unit;
  llvm::SmallPtrSet<const FunctionDecl *, 8> Declared;
};

} // namespace

void writeConversions(LoweredUnit &Unit) {
  Converter(Unit).TraverseDecl(Unit.Context.getTranslationUnitDecl());
}

} // namespace transver
