//===- Callees.cpp - Detection of unsupported calls -----------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "engines/shapes/transfer/Callees.h"
#include "engines/shapes/transfer/Primitives.h"
#include "shared/ModelLimits.h"
#include "support/Compat.h"
#include "support/Library.h"
#include "support/ModelCode.h"
#include "clang/AST/Attr.h"

using namespace clang;

namespace transver::shape {

static bool hasOtherName(const FunctionDecl &F) {
  return llvm::any_of(F.redecls(), [&](const FunctionDecl *Each) {
    // Allow an assembler label that contains the function's name, because glibc
    // uses such labels to redirect, for example, `scanf` to `__isoc99_scanf`.
    const auto *Label = Each->getAttr<AsmLabelAttr>();
    return Each->hasAttr<AliasAttr>() || Each->isMultiVersion() ||
           (Label && (hasOwnBody(F) || hasSignificantAsmLabel(*Each) ||
                      !Label->getLabel().contains(F.getName())));
  });
}

/// Returns true if the program's own definition of \p F has the name of a
/// library function, and a library model, a property automaton or the compiler
/// assumes that this name has its standard meaning.
static bool shadowsLibraryFunction(const FunctionDecl &F, const CallExpr &Call,
                                   const FunctionInfo &Caller) {
  const StringRef Name = F.getName();
  if (Caller.IsLibrary && F.isExternallyVisible() && Call.getDirectCallee() &&
      (compat::startsWith(Name, "__VERIFIER_") || isNamed(Name)))
    return true;
  llvm::APSInt Folded;
  return libraryTable().has(Name, Trait::IsReplaceableAllocator) ||
         has(Name, Trait::Exits) ||
         (F.getBuiltinID() &&
          compat::evaluateInt(Call, F.getASTContext(), Folded));
}

static bool isVaList(QualType T, const ASTContext &Context) {
  for (; const auto *Named = T->getAs<TypedefType>(); T = Named->desugar())
    if (Named->getDecl() == Context.getBuiltinVaListDecl())
      return true;
  return false;
}

/// Returns true if executing the library model of \p F would miss some behavior
/// of \p Call. Applies only to functions without a contract
/// (utils/models/contracts). For example, \p F may read strings through
/// variadic arguments, or invalidate the assumptions that the contracts of the
/// stream functions make.
static bool isModelIncomplete(const FunctionDecl &F, const CallExpr &Call) {
  if (isOpaque(F) || has(F, Trait::RewindsInput))
    return true;
  // The arguments after the condition of an assertion function are only a
  // message.
  if (StringRef Name = F.getName();
      Name.consume_front("__model_") && has(Name, Trait::Asserts))
    return false;
  for (unsigned I = 0; I < Call.getNumArgs(); ++I)
    if (I < F.getNumParams()
            ? isVaList(F.getParamDecl(I)->getOriginalType(), F.getASTContext())
            : Call.getArg(I)->getType()->isPointerType())
      return true;
  return false;
}

/// Returns true if an argument may modify an earlier struct argument. Clang
/// copies structs only after it has evaluated all arguments.
static bool mayChangeArgument(const CallExpr &Call, const ASTContext &Context) {
  bool HasRecord = false;
  for (const Expr *Argument : Call.arguments()) {
    if (HasRecord && Argument->HasSideEffects(Context))
      return true;
    HasRecord |= Argument->getType()->isRecordType() &&
                 !isa<CallExpr>(stripParens(Argument));
  }
  return false;
}

std::string explainUnsupported(const FunctionDecl &F, const CallExpr &Call,
                               const FunctionInfo &Caller) {
  const StringRef Name = F.getName();
  const bool IsPrimitive = isPrimitive(F);
  if (std::string Reason = describeModelLimit(Name); !Reason.empty())
    return Reason;
  if (!F.hasBody() && !IsPrimitive)
    return ("no definition or model of '" + Name + "'").str();
  const bool HasMismatch =
      !IsPrimitive &&
      (isUserSpecified(Name) ||
       (hasOwnBody(F) ? shadowsLibraryFunction(F, Call, Caller)
                      : !isContract(*F.getDefinition()) &&
                            isModelIncomplete(*F.getDefinition(), Call)));
  if (HasMismatch || hasOtherName(F) ||
      (has(Name, Trait::StartsAsyncCode) &&
       !(F.hasBody() && isContract(*F.getDefinition()))))
    return ("unsupported: call of '" + Name + "'").str();
  return mayChangeArgument(Call, F.getASTContext())
             ? "unsupported: an argument may modify an earlier struct argument"
             : "";
}

} // namespace transver::shape
