//===- Initialisers.cpp - Types that a declaration converts by itself -----===//
//
// Where a variable is declared with a value of another type, C converts it, and
// CPAchecker 4.2 refuses some that it takes in an assignment:
//
//     char *s = "abc";             a text is constant to it: `(void *)"abc"`
//     struct s *p = of_another();  compilers only warn: the same
//     int n = a ? 1 : b ? RED : 2  it finds no type for enumerators in nested
//                                  choices: `(int)(…)`
//
// So the conversion is written where the types differ, or could. A function that
// nobody has declared is declared: the size of its result is not known to it either.
//
//===----------------------------------------------------------------------===//

#include "lower/Pass.h"
#include "support/Types.h"
#include "support/Visitor.h"
#include "llvm/ADT/SmallPtrSet.h"

using namespace clang;

namespace transver {
namespace {

bool hasChoice(const Stmt *S) {
  if (!S)
    return false;
  return isa<AbstractConditionalOperator>(S) ||
         llvm::any_of(S->children(), hasChoice);
}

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
  /// The type that Value has to be converted to; empty if it need not be.
  std::string conversionTo(QualType To, const Expr &Value) const {
    To = To.getCanonicalType().getUnqualifiedType();
    const Expr &Written = *Value.IgnoreParenImpCasts();
    if (To->isPointerType()) {
      bool IsSame = !hasChoice(&Written) && !isa<StringLiteral>(Written) &&
                    pointeeOf(Written) == To->getPointeeType();
      return IsSame || Value.isNullPointerConstant(
                           Unit.Context, Expr::NPC_ValueDependentIsNotNull)
                 ? ""
                 : "void *";
    }
    if (const auto *Enum = To->getAs<EnumType>())
      To = Enum->getDecl()->getIntegerType().getCanonicalType();
    return To->isBuiltinType() && To->isArithmeticType() && hasChoice(&Written)
               ? typeName(To, Unit.Context)
               : "";
  }

  /// What an expression leads to as a pointer; null if it is none.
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
