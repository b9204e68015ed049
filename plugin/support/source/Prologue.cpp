//===- Prologue.cpp - Lines for the top of the output ---------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "support/source/Prologue.h"
#include "shared/code/Code.h"
#include "support/Compat.h"
#include "support/Types.h"
#include "support/ast/Children.h"
#include "clang/Basic/Builtins.h"
#include "clang/Lex/MacroInfo.h"
#include "llvm/ADT/DenseSet.h"
#include "llvm/ADT/StringSwitch.h"
#include <set>

using namespace clang;

namespace transver {

namespace {

/// Returns true if generated code may use the identifier Name.
bool isGeneratedIdentifier(StringRef Name) {
  return (Name.size() == 1 && Name[0] >= 'a' && Name[0] <= 'z') ||
         compat::startsWith(Name, "__transver_") ||
         compat::startsWith(Name, "__VERIFIER_") ||
         llvm::StringSwitch<bool>(Name)
             .Cases("line", "where", "options", "reach_error", "abort", true)
             .Cases("always_inline", "unused", "weak", "noinline", "cold", true)
             .Cases("extern", "static", "void", "int", "char", "const", true)
             .Cases("long", "unsigned", "if", "else", "return", true)
             .Default(false);
}

} // namespace

std::vector<std::string> undefinitions(const TokenBuffer &Tokens) {
  const Preprocessor &PP = Tokens.preprocessor();
  FileID Predefines = PP.getPredefinesFileID();
  const SourceManager &SM = PP.getSourceManager();
  llvm::DenseSet<const IdentifierInfo *> Seen;
  std::set<std::string> Names;
  for (const Token &Tok : Tokens.all()) {
    const IdentifierInfo *II = nameOf(Tok);
    if (!II || !II->hadMacroDefinition() || !Seen.insert(II).second)
      continue;
    // A macro is predefined if its first definition is in the predefines
    // buffer.
    const MacroDirective *First = PP.getLocalMacroDirectiveHistory(II);
    while (First && First->getPrevious())
      First = First->getPrevious();
    if (!First)
      continue;
    const MacroInfo *Info = First->getMacroInfo();
    if (!Info || Info->isBuiltinMacro() ||
        SM.getFileID(SM.getSpellingLoc(Info->getDefinitionLoc())) != Predefines)
      continue;
    Names.insert(II->getName().str());
  }
  // Command-line macros are defined again if the output is compiled with the
  // same flags.
  for (const auto &Macro : PP.macros(/*IncludeExternalMacros=*/false)) {
    const IdentifierInfo *II = Macro.first;
    const MacroInfo *Info =
        isGeneratedIdentifier(II->getName())
            ? const_cast<Preprocessor &>(PP).getMacroInfo(II)
            : nullptr;
    if (Info && SM.isWrittenInCommandLineFile(Info->getDefinitionLoc()))
      Names.insert(II->getName().str());
  }
  std::vector<std::string> Lines;
  for (const std::string &Name : Names)
    Lines.push_back("#undef " + Name);
  return Lines;
}

std::string declarationOf(const FunctionDecl &F, StringRef Name,
                          ASTContext &Context) {
  const auto SpelledOut = [](QualType T) {
    return T->isArithmeticType() ? T.getCanonicalType() : T;
  };
  QualType T = F.getType();
  if (const auto *Typed = T->getAs<FunctionProtoType>()) {
    llvm::SmallVector<QualType, 4> Parameters;
    for (QualType P : Typed->param_types())
      Parameters.push_back(SpelledOut(P));
    T = Context.getFunctionType(SpelledOut(Typed->getReturnType()), Parameters,
                                Typed->getExtProtoInfo());
  }
  return c::statements("extern $0;", declare(T, Name, Context)).str();
}

std::vector<std::string> implicitDeclarations(ASTContext &Context) {
  std::vector<std::string> Lines;
  for (const FunctionDecl *F : fileScopeDecls<FunctionDecl>(Context)) {
    if (!F->isImplicit() || !F->isThisDeclarationReferenced() ||
        !F->getBuiltinID() ||
        !Context.BuiltinInfo.isPredefinedLibFunction(F->getBuiltinID()))
      continue;
    // A later explicit declaration may have a different type.
    if (llvm::all_of(F->redecls(), [&](const FunctionDecl *Other) {
          return Context.hasSameType(Other->getType(), F->getType());
        }))
      Lines.push_back(declarationOf(*F, F->getName(), Context));
  }
  return Lines;
}

} // namespace transver
