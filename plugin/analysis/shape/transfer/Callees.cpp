//===- Callees.cpp - Calls that do what their callee's text says ----------===//

#include "analysis/shape/transfer/Callees.h"
#include "Compat.h"
#include "analysis/shape/transfer/Primitives.h"
#include "shared/ModelLimits.h"
#include "support/Library.h"
#include "support/ModelCode.h"
#include "clang/AST/Attr.h"

using namespace clang;

namespace transver::shape {

static bool hasOtherName(const FunctionDecl &F) {
  return llvm::any_of(F.redecls(), [&](const FunctionDecl *Each) {
    // (The library's headers have `__isoc99_scanf` for `scanf`.)
    const auto *Label = Each->getAttr<AsmLabelAttr>();
    return Each->hasAttr<AliasAttr>() || Each->isMultiVersion() ||
           (Label &&
            (hasOwnBody(F) || !Label->getLabel().contains(F.getName())));
  });
}

/// Whether somebody takes F, which the program defines, for what its name says: a body of
/// the library, an automaton, or the compiler.
static bool isMistaken(const FunctionDecl &F, const CallExpr &Call,
                       const Code &Caller) {
  const StringRef Name = F.getName();
  if (Caller.IsOfLibrary && F.isExternallyVisible() && Call.getDirectCallee() &&
      (compat::startsWith(Name, "__VERIFIER_") || isNamed(Name)))
    return true;
  llvm::APSInt Folded;
  return Name == "malloc" || Name == "calloc" || Name == "realloc" ||
         Name == "free" || has(Name, Trait::EndsProgram) ||
         (F.getBuiltinID() &&
          compat::evaluateInt(Call, F.getASTContext(), Folded));
}

static bool isList(QualType T, const ASTContext &Context) {
  for (; const auto *Named = T->getAs<TypedefType>(); T = Named->desugar())
    if (Named->getDecl() == Context.getBuiltinVaListDecl())
      return true;
  return false;
}

/// Whether the library's F, which has no contract, takes texts by a format, or changes
/// what the contracts of streams rest on.
static bool saysTooLittle(const FunctionDecl &F, const CallExpr &Call) {
  if (isOpaque(F) || has(F, Trait::GoesBack))
    return true;
  // (What follows the condition of a verifier's word is for people.)
  if (StringRef Word = F.getName();
      Word.consume_front("__world_") && has(Word, Trait::Asserts))
    return false;
  for (unsigned I = 0; I < Call.getNumArgs(); ++I)
    if (I < F.getNumParams()
            ? isList(F.getParamDecl(I)->getOriginalType(), F.getASTContext())
            : Call.getArg(I)->getType()->isPointerType())
      return true;
  return false;
}

/// Clang copies a structure when all arguments have been evaluated.
static bool mayChangeArgument(const CallExpr &Call, const ASTContext &Context) {
  bool HasRecord = false;
  for (const Expr *Argument : Call.arguments()) {
    if (HasRecord && Argument->HasSideEffects(Context))
      return true;
    HasRecord |=
        Argument->getType()->isRecordType() && !isa<CallExpr>(bare(Argument));
  }
  return false;
}

std::string whyNotFollowed(const FunctionDecl &F, const CallExpr &Call,
                           const Code &Caller) {
  const StringRef Name = F.getName();
  const bool IsPrimitive = isPrimitive(F);
  if (std::string Why = whatIsBeyond(Name); !Why.empty())
    return Why;
  if (!F.hasBody() && !IsPrimitive)
    return ("nothing is known of '" + Name + "'").str();
  const bool IsUnlike =
      !IsPrimitive &&
      (isToldByUser(Name) ||
       (hasOwnBody(F) ? isMistaken(F, Call, Caller)
                      : !isContract(*F.getDefinition()) &&
                            saysTooLittle(*F.getDefinition(), Call)));
  if (IsUnlike || hasOtherName(F) || has(Name, Trait::StartsOthers))
    return ("calls of '" + Name + "' are not followed").str();
  return mayChangeArgument(Call, F.getASTContext())
             ? "an argument may change another one"
             : "";
}

} // namespace transver::shape
