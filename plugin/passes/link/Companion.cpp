//===- Companion.cpp - The C library, for CBMC alone ----------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "passes/link/Companion.h"
#include "passes/link/Link.h"
#include "shared/ModelLimits.h"
#include "shared/code/Fixed.h"
#include "support/Compat.h"
#include "support/Library.h"
#include "support/ModelCode.h"
#include "support/Types.h"
#include "support/ast/Children.h"
#include "weave/unit/OtherUnits.h"
#include "clang/AST/Attr.h"
#include "llvm/Support/Path.h"
#include <set>

using namespace clang;

namespace transver {

constexpr c::Fixed CompanionC{
#include "transver/companion.inc"
};
constexpr const char *Weak = "__attribute__((weak))",
                     *NondetMemory = "__VERIFIER_nondet_memory";

static Code companionPart(StringRef Name) {
  return c::quote("$0\n", CompanionC.part(Name, c::Substitution{"WEAK", Weak}));
}

static bool isInSystemHeader(const Decl &D) {
  return D.getASTContext().getSourceManager().isInSystemHeader(D.getLocation());
}

/// CBMC preprocesses without optimization, and so does not see glibc's inline definitions.
static bool isDefinedForCBMC(const ValueDecl &D) {
  if (const auto *V = dyn_cast<VarDecl>(&D))
    return V->hasDefinition() != VarDecl::DeclarationOnly;
  const FunctionDecl *Body = cast<FunctionDecl>(D).getDefinition();
  return Body && !(Body->hasAttr<GNUInlineAttr>() && isInSystemHeader(*Body));
}

static bool isLibrarySymbol(const ValueDecl &D) {
  if (!isa<FunctionDecl, VarDecl>(D) || !D.isExternallyVisible() ||
      isDefinedForCBMC(D))
    return false;
  const StringRef Name = D.getName();
  if (Name == NondetMemory)
    return true;
  for (const char *Prefix : {"__VERIFIER_", "__CPROVER_", "__ESBMC_", "nondet_",
                             "reach_error", "__transver_"})
    if (compat::startsWith(Name, Prefix))
      return false;
  return !has(Name, Trait::IsBuiltIntoCBMC) && !isDefinedInOtherUnit(D);
}

LibraryUse::LibraryUse(const ASTContext &Context) {
  llvm::DenseSet<const Stmt *> Callees;
  const auto Visit = [&](const Stmt *S) {
    if (const auto *Call = dyn_cast<CallExpr>(S))
      Callees.insert(Call->getCallee()->IgnoreParenImpCasts());
    if (const auto *Cast = dyn_cast<CastExpr>(S))
      HasFixedAddresses |= Cast->getCastKind() == CK_IntegralToPointer;
    const auto *Name = dyn_cast<DeclRefExpr>(S);
    if (!Name)
      return;
    const auto *D = cast<ValueDecl>(Name->getDecl()->getMostRecentDecl());
    if (isa<FunctionDecl>(D) && !Callees.count(Name))
      AddressTaken.insert(D);
    if (!Name->getDecl()->getDeclContext()->isFunctionOrMethod() &&
        FirstUse.try_emplace(D, Name).second && isLibrarySymbol(*D))
      Symbols.insert(D);
  };
  for (const Decl *D : Context.getTranslationUnitDecl()->decls())
    if (const auto *F = dyn_cast<FunctionDecl>(D);
        F && F->doesThisDeclarationHaveABody() &&
        (!isInSystemHeader(*F) || isModelCode(*F)))
      forEachIn(F->getBody(), Visit);
    else if (const auto *V = dyn_cast<VarDecl>(D))
      forEachIn(V->getInit(), Visit);
}

/// Returns the names that the unit declares and defines, without its text.
static UnitText describeNames(const ASTContext &Context) {
  UnitText Program;
  UnitText::Declaration &All = Program.Declarations.emplace_back();
  const auto AddType = [&](const NamedDecl &D) {
    UnitText::Entity &E = Program.Entities.emplace_back();
    E.Name = D.getName().str();
    E.IsTag = isa<TagDecl>(D);
    E.IsDefined = E.IsForeign = true;
  };
  for (const Decl *D : Context.getTranslationUnitDecl()->decls()) {
    if (const auto *Enum = dyn_cast<EnumDecl>(D))
      for (const EnumConstantDecl *Constant : Enum->enumerators())
        AddType(*Constant);
    const auto *Named = dyn_cast<NamedDecl>(D);
    if (!Named || !Named->getIdentifier() || D->isImplicit())
      continue;
    if (isa<FunctionDecl, VarDecl>(D)) {
      Program.External.insert(Named->getName());
      All.Declared.push_back(Named->getName().str());
      if (isDefinedForCBMC(*cast<ValueDecl>(D)))
        All.Defined.push_back(All.Declared.back());
    } else if (!isa<TagDecl>(D) || cast<TagDecl>(D)->isCompleteDefinition()) {
      AddType(*Named);
    }
  }
  return Program;
}

/// Gives the private names of \p Model the same spelling in every unit, makes its
/// definitions weak, and removes the text that is not selected.
static void shareWithOtherUnits(UnitText &Model) {
  const std::string Prefix =
      ("__model_" + llvm::sys::path::stem(Model.File) + "_").str();
  std::string Selected;
  StringRef Rest = Model.Text;
  for (unsigned I = 0; I < Model.Declarations.size(); ++I) {
    const UnitText::Declaration &D = Model.Declarations[I];
    if (D.IsDropped)
      continue;
    const bool IsModel = compat::startsWith(D.File, ModelPrefix);
    if (IsModel)
      for (const unsigned E : D.Introduced)
        Model.Entities[E].NewName = Prefix + Model.Entities[E].Name;
    const std::string Begin = Mark + ("b" + std::to_string(I)) + "(",
                      End = Mark + ("e" + std::to_string(I)) + ";";
    if (!Rest.contains(Begin))
      continue;
    Rest = Rest.split(Begin).second.ltrim();
    StringRef Text = Rest.split(End).first;
    Selected += Begin;
    if (IsModel && !(D.Type.empty() && D.Defined.empty()) &&
        !compat::startsWith(Text, "static __inline")) {
      Text.consume_front("static ");
      (Selected += Weak) += ' ';
    }
    ((Selected += Text) += End) += '\n';
  }
  Model.Text = std::move(Selected);
}

static std::string withoutLineMarkers(StringRef Text) {
  std::string Result;
  for (const StringRef Line : llvm::split(Text, '\n'))
    if (!Line.trim().empty() && Line[0] != '#')
      (Result += Line) += '\n';
  return Result;
}

/// Returns true if the program's declaration \p D admits the definition \p Model.
static bool fitsModel(const ValueDecl &D, const UnitText::Declaration &Model) {
  const std::string Type = D.getType().getCanonicalType().getAsString();
  const auto Signature = [](StringRef Text) {
    return Text.split(" __attribute__").first;
  };
  return !isa<FunctionDecl>(D) || Signature(Type) == Signature(Model.Type) ||
         (D.getType()->isFunctionNoProtoType() &&
          compat::startsWith(Model.Type, StringRef(Type).drop_back()));
}

bool hasModel(const FunctionDecl &F, ModelLibrary &Models) {
  const UnitText::Declaration *Model = Models.find(F.getName());
  return Model && fitsModel(F, *Model);
}

std::string writeCompanion(const ASTContext &Context, const LibraryUse &Use,
                           ModelLibrary &Models, StringRef EntryPoint,
                           std::vector<const DeclRefExpr *> &Unmodeled,
                           Precedence &Order) {
  Codes Parts;
  std::set<StringRef> Builtins;
  std::vector<StringRef> Needed;
  for (const ValueDecl *D : Use.Symbols) {
    // CBMC sees what a fortified or optimized call stands for, unless a check has expanded it.
    const StringRef Name = D->getName(), Plain = withoutBuiltin(Name);
    const FunctionDecl *Undecorated =
        Plain == Name ? nullptr : functionNamed(Plain, Context);
    if (const UnitText::Declaration *Model =
            Undecorated && !isDefinedForCBMC(*Undecorated) ? Models.find(Plain)
                                                           : nullptr;
        Model && fitsModel(*Undecorated, *Model))
      Needed.push_back(Plain);
    if (CompanionC.has(Name))
      Builtins.insert(Name);
    else if (const UnitText::Declaration *Model = Models.find(Name);
             Model && fitsModel(*D, *Model))
      Needed.push_back(Name);
    else if (!D->isImplicit() || !compat::startsWith(Name, "__"))
      Unmodeled.push_back(Use.FirstUse.lookup(D));
  }
  for (const StringRef Helper : {"__model_arguments", "__model_variables"})
    if (EntryPoint.contains(Helper))
      Needed.push_back(Helper);
  if (!Needed.empty()) {
    std::vector<UnitText> Units = Models.join(describeNames(Context), Needed);
    for (UnitText &Model : llvm::drop_begin(Units))
      shareWithOtherUnits(Model);
    std::string Text, Error;
    if (!mergeUnits(Units, Text, Error))
      for (const ValueDecl *D : Use.Symbols)
        Unmodeled.push_back(Use.FirstUse.lookup(D));
    Parts.push_back(withoutLineMarkers(Text));
    for (const std::string &Name : Models.joined()) {
      const FunctionDecl *F = functionNamed(Name, Context);
      const ValueDecl *Last = F ? F->getMostRecentDecl() : nullptr;
      Order.addModel(Name, Models.find(Name)->Type,
                     Use.Symbols.count(Last) ? F : nullptr,
                     Use.AddressTaken.count(Last));
    }
  }
  for (const std::string &Name : Models.missing())
    if (compat::startsWith(Name, ModelLimitPrefix))
      Parts.push_back(c::quote(
          "$0 void $1(void) { __CPROVER_assert(0, $2); }\n", Weak, Name,
          c::literal("unwinding assertion: " + describeModelLimit(Name))));
    else if (CompanionC.has(Name))
      Builtins.insert(Name);
  if (EntryPoint.contains(NondetMemory))
    Builtins.insert(NondetMemory);
  if (Builtins.count("quick_exit"))
    Builtins.insert("at_quick_exit");
  if (Builtins.count("atexit") || Builtins.count("at_quick_exit"))
    Parts.push_back(companionPart("__model_handlers"));
  if (Use.HasFixedAddresses)
    Builtins.insert("__model_addresses");
  for (const StringRef Name : Builtins)
    Parts.push_back(companionPart(Name));
  Parts.push_back(withoutLineMarkers(EntryPoint));
  return c::paste(Parts).str();
}

std::string undefineMacrosIn(StringRef Text, const Preprocessor &PP) {
  const IdentifierTable &Known = PP.getIdentifierTable();
  std::set<StringRef> Macros;
  while (!(Text = Text.drop_until(isWordCharacter)).empty()) {
    const StringRef Word = Text.take_while(isWordCharacter);
    Text = Text.drop_front(Word.size());
    if (const auto Found = Known.find(Word);
        Found != Known.end() && Found->second->hasMacroDefinition() &&
        Word != "__SIZE_TYPE__")
      Macros.insert(Word);
  }
  std::string Lines;
  for (const StringRef Name : Macros)
    Lines += ("#undef " + Name + "\n").str();
  return Lines;
}

} // namespace transver
