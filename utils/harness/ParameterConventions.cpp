//===- ParameterConventions.cpp - What callers must provide ---------------===//
// SPDX-License-Identifier: Apache-2.0

#include "harness/ParameterConventions.h"
#include "harness/api/Parameters.h"
#include "passes/entry/Conditions.h"
#include "shared/ModelLimits.h"
#include "support/Types.h"
#include "support/ast/Children.h"
#include "clang/Basic/SourceManager.h"
#include "llvm/Support/Path.h"

using namespace clang;

namespace transver {
namespace {

/// No candidate precondition asks for more elements (passes/entry/InputUsage.cpp).
constexpr uint64_t MaxDeclaredExtent = 64;

/// Returns true if \p P looks like a length or a pointer to one.
bool suggestsLength(const ParmVarDecl &P) {
  QualType T = P.getType();
  if (T->isPointerType() && !T->getPointeeType()->isCharType())
    T = T->getPointeeType();
  if (!T->isIntegerType() || T->isBooleanType() || T->isEnumeralType())
    return false;
  const auto *Alias = P.getType()->getAs<TypedefType>();
  return api::suggestsLength(P.getName(), Alias ? Alias->getDecl()->getName()
                                                : "") == api::Hint::Strong;
}

/// Returns the length or end parameter next to the pointer parameter \p I of \p
/// F, or null.
const ParmVarDecl *findBoundParameter(const FunctionDecl &F, unsigned I) {
  const auto IsLength = [&](unsigned J) {
    return F.getParamDecl(J)->getType()->isIntegerType() &&
           suggestsLength(*F.getParamDecl(J));
  };
  if (I + 1 < F.getNumParams()) {
    const ParmVarDecl *Next = F.getParamDecl(I + 1);
    if (IsLength(I + 1) ||
        (Next->getType()->isPointerType() &&
         F.getASTContext().hasSameUnqualifiedType(
             Next->getType()->getPointeeType(),
             F.getParamDecl(I)->getType()->getPointeeType()) &&
         api::suggestsEnd(Next->getName()) == api::Hint::Strong))
      return Next;
  }
  // A length further right probably belongs to an earlier pointer.
  return I == 1 && IsLength(0) ? F.getParamDecl(0) : nullptr;
}

/// Returns false if \p P is text, or if its size may depend on another parameter of \p F.
bool mayHaveFixedSize(const ParmVarDecl &P, const FunctionDecl &F) {
  const QualType To = P.getType()->getPointeeType();
  const auto *Alias = To->getAs<TypedefType>();
  if (F.getASTContext().hasSameUnqualifiedType(To, F.getASTContext().CharTy) ||
      (Alias && Alias->getDecl()->getName() == "wchar_t") ||
      P.getOriginalType()->isVariableArrayType())
    return false;
  return llvm::none_of(F.parameters(), [&](const ParmVarDecl *Length) {
    return Length->getType()->isIntegerType() && suggestsLength(*Length) &&
           llvm::none_of(F.parameters(), [&](const ParmVarDecl *Other) {
             return Other->getType()->isPointerType() &&
                    findBoundParameter(F, Other->getFunctionScopeIndex()) ==
                        Length;
           });
  });
}

/// Returns true if \p F expects \p P to be null at times: it has an `if (P)` without an `else`.
bool isOptional(const ParmVarDecl &P, const FunctionDecl &F) {
  return anyIn(F.getBody(), [&](const Stmt *S) {
    const auto *If = dyn_cast<IfStmt>(S);
    const Expr *Tested = If ? If->getCond()->IgnoreParenImpCasts() : nullptr;
    if (const auto *B = dyn_cast_or_null<BinaryOperator>(Tested);
        B && B->getOpcode() == BO_NE &&
        B->getRHS()->isNullPointerConstant(F.getASTContext(),
                                           Expr::NPC_NeverValueDependent))
      Tested = B->getLHS()->IgnoreParenImpCasts();
    return Tested && namedVariable(Tested) == &P && !If->getElse();
  });
}

} // namespace

bool hasUnknownCallers(const FunctionDecl &F) {
  ASTContext &Context = F.getASTContext();
  if (definesFunction(Context, "main"))
    return false;
  const PresumedLoc Place =
      Context.getSourceManager().getPresumedLoc(F.getLocation());
  return F.isExternallyVisible() ||
         (Place.isValid() &&
          llvm::sys::path::extension(Place.getFilename()) == ".h");
}

llvm::json::Object describeParameterConventions(const FunctionDecl &F,
                                                ArrayRef<Requirement> Stated) {
  llvm::json::Array Bounded, Admissible{NoAliasCondition};
  const bool HasStatedSize = llvm::any_of(Stated, [&](const Requirement &R) {
    return R.Function == F.getName() &&
           (R.Kind == Requirement::Elements || R.Kind == Requirement::Bytes);
  });
  for (const ParmVarDecl *P : F.parameters()) {
    const std::string Name = P->getNameAsString();
    if (!P->getType()->isPointerType())
      continue;
    if (!isOptional(*P, F))
      Admissible.push_back(nonNullCondition(Name));
    const ParmVarDecl *Bound =
        findBoundParameter(F, P->getFunctionScopeIndex());
    if (Bound) {
      Bounded.push_back(Name);
      if (Bound->getType()->isPointerType())
        Bounded.push_back(Bound->getNameAsString());
    } else {
      Admissible.push_back(stringCondition(Name));
      const ConstantArrayType *Declared =
          F.getASTContext().getAsConstantArrayType(P->getOriginalType());
      for (uint64_t Size =
               Declared ? Declared->getSize().getLimitedValue(MaxDeclaredExtent)
                        : 0;
           Size; --Size)
        Admissible.push_back(extentCondition(Twine(Size), Name));
      if (!HasStatedSize && !Declared && mayHaveFixedSize(*P, F))
        Admissible.push_back(extentCondition("*", Name));
    }
    // Several pointers may share a length, as in memcpy().
    for (const ParmVarDecl *Length : F.parameters())
      if (Bound ? Length == Bound : suggestsLength(*Length))
        Admissible.push_back(
            capacityCondition(Length->getName() + " <= ", Name));
  }
  return llvm::json::Object{{"bounded", std::move(Bounded)},
                            {"admissible", std::move(Admissible)}};
}

} // namespace transver
