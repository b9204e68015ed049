//===- Library.cpp - Effects and traits of external functions -------------===//
// SPDX-License-Identifier: Apache-2.0

#include "support/Library.h"
#include "automaton/DiagnosticSink.h"
#include "shared/Wildcards.h"
#include "support/Compat.h"
#include "support/ModelCode.h"
#include "support/Types.h"
#include "support/ast/Children.h"
#include "support/ast/Visitor.h"
#include "clang/AST/Attr.h"
#include "llvm/ADT/StringExtras.h"
#include <optional>

using namespace clang;

namespace transver {
namespace {

/// The cached result of programEnds(); empty until its first call.
std::vector<std::string> &cachedProgramEnds() {
  static std::vector<std::string> Names;
  return Names;
}

} // namespace

LibraryError addLibrary(StringRef Text) {
  cachedProgramEnds().clear();
  std::optional<LibraryTable::Error> Error = libraryTable().add(Text);
  if (!Error)
    return {};
  if (Error->IsUnknownClass) {
    std::vector<StringRef> Classes(std::begin(EffectKeywords),
                                   std::end(EffectKeywords));
    llvm::append_range(Classes, libraryTable().getTraitKeywords());
    Error->Message += didYouMean(nearestWord(Error->Token, Classes));
  }
  const unsigned Begin = Error->Token.data() - Text.data();
  return {Begin, Begin + unsigned(Error->Token.size()), Error->Message};
}

External externalOf(const FunctionDecl &F) {
  if (!F.getIdentifier())
    return External::Stateful;
  StringRef Name = F.getName();
  if (compat::startsWith(Name, "__VERIFIER_nondet"))
    return libraryTable()
        .getEffect("__VERIFIER_nondet")
        .value_or(F.getReturnType()->isVoidType() ? External::Stateful
                                                  : External::Fresh);
  return libraryTable()
      .getEffect(withoutBuiltin(Name))
      .value_or(F.isNoReturn() ? External::NoReturn : External::Stateful);
}

bool isKnown(StringRef Name) {
  return libraryTable().getEffect(withoutBuiltin(Name)).has_value();
}

bool isNamed(StringRef Name) {
  return isKnown(Name) ||
         llvm::any_of(libraryTable().getTraits(withoutBuiltin(Name)),
                      [](Trait T) { return T < Trait::Stateless; });
}

bool isUserSpecified(StringRef Name) {
  return libraryTable().isUserSpecified(Name);
}

bool has(const FunctionDecl &F, Trait T) {
  if (T == Trait::ReturnsTwice && F.hasAttr<ReturnsTwiceAttr>())
    return true;
  // The signal models make handler calls explicit; see passes/link/Signals.h.
  if (const FunctionDecl *Body = nullptr;
      T == Trait::StartsAsyncCode && F.hasBody(Body) && isModelCode(*Body))
    return false;
  // These traits refer to argument positions, which the `_chk` variants shift.
  if ((T == Trait::ReturnsAtMostArg3 || T == Trait::ReadsLine ||
       T == Trait::WritesString) &&
      F.getIdentifier() && compat::endsWith(F.getName(), "_chk") &&
      has(F.getName(), Trait::ShiftedIfChecked))
    return false;
  return F.getIdentifier() && has(F.getName(), T);
}

bool namesAny(ASTContext &Unit, Trait T) {
  return anyInUserCode(Unit, [&](const Stmt *S) {
    const auto *F = declOf<FunctionDecl>(S);
    return F && !hasOwnBody(*F) && has(*F, T);
  });
}

bool isVerifierIntrinsic(const FunctionDecl &F) {
  return !F.hasBody() && (has(F, Trait::Assumes) || has(F, Trait::Asserts));
}

llvm::ArrayRef<std::string> programEnds() {
  std::vector<std::string> &All = cachedProgramEnds();
  if (All.empty())
    for (Trait T : {Trait::Exits, Trait::Aborts})
      llvm::append_range(All, functionsOf(T));
  return All;
}

std::optional<Trait> traitNamed(StringRef Spelled) {
  const auto IsSame = [](char Keyword, char Pattern) {
    return Pattern == (Keyword == '-' ? '_' : llvm::toUpper(Keyword));
  };
  if (Spelled.contains('_') && Spelled[0] >= 'A' && Spelled[0] <= 'Z')
    for (const StringRef &Name : libraryTable().getTraitKeywords())
      if (std::equal(Name.begin(), Name.end(), Spelled.begin(), Spelled.end(),
                     IsSame))
        return Trait(&Name - libraryTable().getTraitKeywords().data());
  return std::nullopt;
}

int freedArgument(const FunctionDecl &F) {
  return has(F, Trait::Frees3)              ? 2
         : has(F, Trait::Frees2)            ? 1
         : externalOf(F) == External::Frees ? 0
                                            : -1;
}

bool hasSignificantAsmLabel(const Decl &D) {
  const auto *Label = D.getAttr<AsmLabelAttr>();
  // The linker's own `#pragma redefine_extname` redirects no call.
  if (!Label ||
      (Label->isImplicit() &&
       compat::startsWith(Label->getLabel(), "__model_")) ||
      D.getASTContext().getSourceManager().isInSystemHeader(
          Label->getLocation()))
    return false;
  const auto *F = dyn_cast<FunctionDecl>(&D);
  // Darwin's labels have the form `_fopen` or `_fopen$VARIANT`.
  if (F && Label->getLabel().split('$').first == "_" + F->getNameAsString())
    return definesFunction(D.getASTContext(), Label->getLabel());
  return !F || F->hasBody() || Label->isImplicit() ||
         definesFunction(D.getASTContext(), Label->getLabel()) ||
         !(compat::startsWith(Label->getLabel(), "__") ||
           compat::endsWith(Label->getLabel(), "64"));
}

bool hasUnknownMemoryEffects(const FunctionDecl &F) {
  if (!F.getIdentifier())
    return false;
  // Headers call listed helpers, such as `__overflow`, in place of a public function.
  const bool IsInternal =
      matchesAny(F.getName(),
                 "__model_* __transver_* __VERIFIER_* __CPROVER_*") ||
      (compat::startsWith(F.getName(), "__") &&
       !libraryTable().getTraits(withoutBuiltin(F.getName())).empty());
  // The engines implement threads and signals themselves.
  return !F.hasBody() && !F.getBuiltinID() &&
         externalOf(F) == External::Stateful &&
         F.getASTContext().getSourceManager().isInSystemHeader(
             F.getFirstDecl()->getLocation()) &&
         !has(F, Trait::NoCapture) && !has(F, Trait::StartsAsyncCode) &&
         !has(F, Trait::OrdersThreads) && !has(F, Trait::IsInThreadLibrary) &&
         !IsInternal &&
         (F.isVariadic() ||
          llvm::any_of(F.parameters(), [](const ParmVarDecl *P) {
            return P->getType()->isObjectPointerType();
          }));
}

bool scansInput(StringRef Name) {
  return has(Name, Trait::Scans) && has(Name, Trait::ConsumesInputIfPositive);
}

} // namespace transver
