//===- LibraryCalls.cpp - What a library call reads and writes ------------===//
// SPDX-License-Identifier: Apache-2.0

#include "analysis/effects/LibraryCalls.h"
#include "support/Formats.h"
#include "support/ModelCode.h"
#include "support/ast/Children.h"
#include "clang/AST/Attr.h"
#include "clang/Basic/Builtins.h"
#include "clang/Basic/SourceManager.h"

using namespace clang;

namespace transver {

static bool isStateless(const FunctionDecl &F) {
  return has(F, Trait::Stateless) || has(F, Trait::StatelessFillsArray);
}

static bool isInputFunction(const FunctionDecl &F) {
  return has(F, Trait::EndOfFileIsNegative) || has(F, Trait::EndOfFileIsZero);
}

/// True if the traits for termination apply to F. They do not if a user has
/// given it an effect, or if no prototype tells its inputs from its outputs. A
/// name such as `warn` may also belong to another unit of the program.
static bool isDescribedByTraits(const FunctionDecl &F) {
  return F.getIdentifier() && F.hasPrototype() && !isKnown(F.getName()) &&
         (F.getBuiltinID() || has(F, Trait::NoCapture) ||
          F.getASTContext().getSourceManager().isInSystemHeader(
              F.getFirstDecl()->getLocation()));
}

External effectOfLibraryCall(const CallExpr &Call) {
  const FunctionDecl &F = *Call.getDirectCallee();
  External Effect = externalOf(F);
  if (Effect == External::Stateful && isDescribedByTraits(F)) {
    if (has(F, Trait::OnlyOutputs))
      Effect = External::Output;
    else if (isStateless(F) || F.getBuiltinID() == Builtin::BI__builtin_va_copy)
      return has(F, Trait::TakesPrintfFormat) && outputMayWrite(Call)
                 ? External::Stateful
                 : External::Pure;
  }
  return Effect == External::Output && outputMayWrite(Call) ? External::Stateful
                                                            : Effect;
}

bool reportsEndOfFile(const CallExpr &Call) {
  const FunctionDecl *F = Call.getDirectCallee();
  if (!F || !isDescribedByTraits(*F))
    return false;
  return has(*F, Trait::EndOfFileIsNegative)
             ? Call.getType()->isIntegerType()
             : has(*F, Trait::EndOfFileIsZero) &&
                   Call.getType()->isScalarType();
}

llvm::SmallVector<LibraryAccess, 2>
accessesOfLibraryCall(const CallExpr &Call) {
  using Size = LibraryAccess::Size;
  const FunctionDecl &F = *Call.getDirectCallee();
  const ASTContext &Context = F.getASTContext();
  const External Effect = externalOf(F);
  // getline() may allocate its buffer even at the end of the file.
  const bool Resizes = has(F, Trait::AllocatesAt1);
  if (Effect == External::Frees || (isInputFunction(F) && !Resizes))
    return {};
  const bool FillsFirst =
      Effect == External::Fills || Effect == External::CopiesString;
  const bool Writes =
      Effect == External::Stateful && (isStateless(F) || Resizes);
  const bool IsCounted =
      Call.getNumArgs() >= 3 &&
      (Effect == External::Fills || has(F, Trait::AccessesAtMostArg3));
  const bool HasSize = llvm::any_of(F.parameters(), [&](const ParmVarDecl *P) {
    return Context.hasSameUnqualifiedType(P->getType(), Context.getSizeType());
  });
  const QualType File = Context.getFILEType();
  llvm::SmallVector<LibraryAccess, 2> Result;
  for (unsigned I = 0; I < Call.getNumArgs(); ++I) {
    const Expr *Argument = Call.getArg(I);
    const bool IsVariadic = I >= F.getNumParams();
    if (isArgumentList(Argument->IgnoreParenImpCasts()->getType(), Context)) {
      if (has(F, Trait::TakesPrintfFormat))
        Result.push_back({nullptr, Size::Unknown, false});
      continue;
    }
    const QualType To = Argument->getType()->getPointeeType();
    if (To.isNull() ||
        (!File.isNull() && Context.hasSameUnqualifiedType(To, File)) ||
        Argument->IgnoreParenCasts()->isNullPointerConstant(
            F.getASTContext(), Expr::NPC_NeverValueDependent))
      continue;
    const bool IsWrite =
        FillsFirst ? I == 0
                   : Writes && !To.isConstQualified() &&
                         !(IsVariadic && has(F, Trait::TakesPrintfFormat));
    Size Extent = Size::Unknown;
    if (IsCounted)
      Extent = Size::Counted;
    else if (!IsWrite && !IsVariadic && !HasSize && To->isCharType())
      Extent = Size::String;
    else if (IsWrite && !FillsFirst && !has(F, Trait::StatelessFillsArray) &&
             !To->isIncompleteType())
      Extent = Size::Object;
    // A conversion such as `%s` or `%ls` fills an array.
    const auto *Format =
        IsVariadic && F.getNumParams()
            ? dyn_cast<clang::StringLiteral>(
                  Call.getArg(F.getNumParams() - 1)->IgnoreParenCasts())
            : nullptr;
    if (IsVariadic && has(F, Trait::TakesScanfFormat) &&
        (To->isCharType() || !Format || Format->getCharByteWidth() != 1 ||
         llvm::any_of(ArrayRef<StringRef>({"ls", "lc", "l[", "S", "C"}),
                      [&](StringRef Wide) {
                        return Format->getString().contains(Wide);
                      })))
      Extent = Size::Unknown;
    Result.push_back({Argument, Extent, IsWrite});
  }
  return Result;
}

bool isInlineLibraryFunction(const FunctionDecl &F) {
  const FunctionDecl *Body = F.getDefinition();
  return Body && Body->hasAttr<GNUInlineAttr>() && !isModelCode(*Body) &&
         F.getASTContext().getSourceManager().isInSystemHeader(
             Body->getLocation()) &&
         (externalOf(F) != External::Stateful || isStateless(F) ||
          isInputFunction(F) || has(F, Trait::OnlyOutputs) ||
          has(F, Trait::TestsEndOfFile));
}

const FunctionDecl *errnoFunction(const Expr &E) {
  const FunctionDecl *F = directCalleeOf(E.IgnoreParens());
  return F && !F->hasBody() && has(*F, Trait::ReturnsErrnoAddress) ? F
                                                                   : nullptr;
}

bool isArgumentList(QualType T, const ASTContext &Context) {
  // On some targets it is a plain pointer, which only its name tells apart.
  if (const auto *Decayed = dyn_cast<DecayedType>(T))
    T = Decayed->getOriginalType();
  for (const auto *Name = T->getAs<TypedefType>(); Name;
       Name = Name->desugar()->getAs<TypedefType>())
    if (Name->getDecl() == Context.getBuiltinVaListDecl())
      return true;
  return false;
}

} // namespace transver
