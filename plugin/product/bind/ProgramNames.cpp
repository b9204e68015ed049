//===- ProgramNames.cpp - The names that a program defines ----------------===//
// SPDX-License-Identifier: Apache-2.0

#include "product/bind/ProgramNames.h"
#include "support/Compat.h"
#include "clang/AST/ASTContext.h"
#include "llvm/ADT/StringExtras.h"

using namespace clang;

namespace transver {
namespace {

void addDefinition(ProgramNames::Definitions &To, StringRef Name,
                   const ProgramNames::Definition &New) {
  ProgramNames::Definition &First = To.try_emplace(Name, New).first->second;
  First.IsAmbiguous |= First.Text != New.Text;
  First.IsUsed |= New.IsUsed;
}

ProgramNames::Definition describeMacro(const MacroInfo &Macro,
                                       const Preprocessor &PP) {
  std::string Text;
  if (Macro.isFunctionLike()) {
    SmallVector<StringRef> Parameters;
    for (const IdentifierInfo *Each : Macro.params())
      Parameters.push_back(Each->isStr("__VA_ARGS__") ? "" : Each->getName());
    Text =
        "(" + llvm::join(Parameters, ",") + (Macro.isVariadic() ? "...)" : ")");
  }
  for (const clang::Token &Each : Macro.tokens())
    Text +=
        (Each.hasLeadingSpace() || &Each == Macro.tokens_begin() ? " " : "") +
        PP.getSpelling(Each);
  return {Text, Macro.getNumParams() - Macro.isVariadic(),
          /*IsAmbiguous=*/false, Macro.isUsed()};
}

/// Spells \p Type without typedef names and, if it is an enumeration, as an
/// integer type. Returns an empty string if it involves an unnamed type.
std::string spellCanonical(QualType Type, const ASTContext &Context) {
  if (const auto *Enum = Type->getAs<EnumType>();
      Enum && !Type->isIncompleteType())
    Type = Context.getQualifiedType(Enum->getDecl()->getIntegerType(),
                                    Type.getQualifiers());
  QualType Base = Type;
  while (Base->isPointerType() || Base->isArrayType())
    Base = QualType(Base->getPointeeOrArrayElementType(), 0);
  if (const TagDecl *Tag = Base->getAsTagDecl(); Tag && !Tag->getIdentifier())
    return "";
  return Type.getCanonicalType().getAsString(
      PrintingPolicy(Context.getLangOpts()));
}

/// Returns a primary expression with the type and value of \p Constant.
std::string spellValue(const EnumConstantDecl &Constant) {
  const llvm::APSInt Value = Constant.getInitVal();
  const std::string Type =
      spellCanonical(Constant.getType(), Constant.getASTContext());
  if (Type == "int" && !Value.isNegative())
    return llvm::toString(Value, 10);
  if (Type == "int" && !Value.isMinSignedValue())
    return "(" + llvm::toString(Value, 10) + ")";
  return "((" + Type + ")" + llvm::toString(Value, 10, /*Signed=*/false) +
         "ULL)";
}

void addDeclarations(const DeclContext &Scope, ProgramNames &Names) {
  for (const Decl *D : Scope.decls()) {
    if (const auto *Tag = dyn_cast<TagDecl>(D))
      addDeclarations(*Tag, Names);
    const auto *Named = dyn_cast<NamedDecl>(D);
    if (!Named || !Named->getIdentifier())
      continue;
    const StringRef Name = Named->getName();
    const bool IsLocal = D->getParentFunctionOrMethod();
    if (const auto *F = dyn_cast<FunctionDecl>(D)) {
      Names.Functions[Name] |= F->isReferenced();
      if (F->doesThisDeclarationHaveABody())
        addDeclarations(*F, Names);
    } else if (const auto *E = dyn_cast<EnumConstantDecl>(D); E && !IsLocal) {
      addDefinition(Names.Enumerators, Name, {spellValue(*E)});
    } else if (const auto *Enum = dyn_cast<EnumDecl>(D);
               Enum && Enum->isComplete() && !IsLocal) {
      addDefinition(
          Names.EnumTags, Name,
          {spellCanonical(Enum->getIntegerType(), D->getASTContext())});
    } else if (E || isa<VarDecl>(D)) {
      Names.Variables.insert(Name);
    } else if (const auto *T = dyn_cast<TypedefNameDecl>(D); T && !IsLocal) {
      addDefinition(
          Names.Typedefs, Name,
          {spellCanonical(T->getUnderlyingType(), D->getASTContext())});
    }
  }
}

struct NameCollector : ASTConsumer {
  NameCollector(const Preprocessor &PP, ProgramNames &Names)
      : PP(PP), Names(Names) {}
  void HandleTranslationUnit(ASTContext &Context) override {
    if (!Context.getDiagnostics().hasErrorOccurred())
      Names.addUnit(PP, Context);
  }
  const Preprocessor &PP;
  ProgramNames &Names;
};

} // namespace

void ProgramNames::addUnit(const Preprocessor &PP, const ASTContext &Context) {
  HasUnits = true;
  addDeclarations(*Context.getTranslationUnitDecl(), *this);
  for (const auto &Each : PP.macros()) {
    const StringRef Name = Each.first->getName();
    const MacroDirective *Last = PP.getLocalMacroDirectiveHistory(Each.first);
    // After `#undef`, the name may have been reused for a declaration.
    if (!Last || (!Last->isDefined() && !Macros.count(Name) && has(Name)))
      continue;
    for (const MacroDirective *D = Last; D; D = D->getPrevious()) {
      const auto *Define = dyn_cast<DefMacroDirective>(D);
      // System headers override each other's definitions, as of INT_MAX.
      if (Define && !Define->getInfo()->isBuiltinMacro() &&
          (D == Last ||
           !PP.getSourceManager().isInSystemHeader(D->getLocation())))
        addDefinition(Macros, Name, describeMacro(*Define->getInfo(), PP));
    }
  }
  // An automaton means the same whether these are macros or keywords.
  if (compat::isC23(Context.getLangOpts()))
    for (const auto &[Keyword, Text] :
         {std::pair("true", " 1"), std::pair("false", " 0"),
          std::pair("bool", " _Bool"), std::pair("nullptr", " ((void *)0)")})
      Macros.try_emplace(Keyword, Definition{Text});
}

void ProgramNames::addFallbacks(const ProgramNames &Headers) {
  const ProgramNames Own = *this;
  for (const auto Kind : {&ProgramNames::Macros, &ProgramNames::Enumerators,
                          &ProgramNames::Typedefs})
    for (const auto &Each : Headers.*Kind)
      if (!Own.has(Each.first()))
        ((this->*Kind)[Each.first()] = Each.second).IsFallback = true;
  for (const auto &Each : Headers.EnumTags)
    EnumTags.try_emplace(Each.first(), Each.second);
  for (const auto &Each : Headers.Functions)
    if (!Own.has(Each.first()))
      Functions[Each.first()] = false;
}

bool ProgramNames::has(StringRef Name) const {
  return Macros.count(Name) || Enumerators.count(Name) ||
         Typedefs.count(Name) || Variables.count(Name) || Functions.count(Name);
}

std::unique_ptr<ASTConsumer> createNameCollector(const Preprocessor &PP,
                                                 ProgramNames &Names) {
  return std::make_unique<NameCollector>(PP, Names);
}

} // namespace transver
