//===- ModelCode.cpp - Library models versus user code --------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "support/ModelCode.h"
#include "support/Compat.h"
#include "support/Types.h"
#include "clang/AST/ASTContext.h"
#include "clang/Basic/SourceManager.h"

using namespace clang;

namespace transver {

std::string nameInModel(const FunctionDecl &F) {
  return "__model_" + F.getNameAsString();
}

/// Returns the model file that declares D, or an empty string for user code.
static StringRef modelFileOf(const Decl &D) {
  const PresumedLoc Place =
      D.getASTContext().getSourceManager().getPresumedLoc(D.getLocation());
  return Place.isValid() && compat::startsWith(Place.getFilename(), ModelPrefix)
             ? Place.getFilename()
             : "";
}

bool isInLibraryModel(const Expr &E, const ASTContext &Context) {
  const PresumedLoc At =
      Context.getSourceManager().getPresumedLoc(E.getExprLoc());
  return At.isValid() && compat::startsWith(At.getFilename(), ModelPrefix);
}

bool isModelCode(const FunctionDecl &F) {
  // Benchmarks define __VERIFIER_assume as an infinite loop, which must not
  // count as non-termination.
  return (F.getIdentifier() && F.getName() == "__VERIFIER_assume") ||
         !modelFileOf(F).empty();
}

bool isModelCode(const VarDecl &V) {
  const VarDecl *Definition = V.getDefinition();
  return !modelFileOf(Definition ? *Definition : V).empty();
}

bool isHarnessMain(const FunctionDecl &F) {
  return F.isMain() && isModelCode(F);
}

bool isContract(const FunctionDecl &F) {
  return llvm::is_contained(ContractFiles, modelFileOf(F).split('/').second);
}

bool isGeneratedStub(const FunctionDecl &F) {
  return compat::endsWith(modelFileOf(F), ")");
}

std::string stripSignalPoints(std::string Text) {
  for (size_t At; (At = Text.find(SignalPointPrefix)) != std::string::npos;) {
    const size_t Open = Text.find('(', At);
    if (Open == std::string::npos)
      return Text;
    int Depth = 1;
    size_t End = Open + 1;
    for (; End < Text.size(); ++End) {
      Depth += (Text[End] == '(') - (Text[End] == ')');
      if (!Depth)
        break;
    }
    if (End < Text.size()) // Truncated text may lack the closing `)`.
      Text.erase(End, 1);
    Text.erase(At, Open + 1 - At);
  }
  return Text;
}

bool isOpaque(const FunctionDecl &F) {
  return F.getIdentifier() && llvm::is_contained(OpaqueNames, F.getName());
}

bool hasOwnBody(const FunctionDecl &F) {
  const FunctionDecl *Body = nullptr;
  return F.hasBody(Body) && !isModelCode(*Body);
}

StringRef nameInUnit(const FunctionDecl &F) {
  const StringRef Name = F.getName(), Numbered = Name.rtrim('_');
  StringRef Stem = Numbered.rtrim("0123456789");
  if (Stem == Numbered || !Stem.consume_back("__") || F.isExternallyVisible() ||
      !hasOwnBody(F))
    return Name;
  ASTContext &Unit = F.getASTContext();
  return lookupGlobal(Stem, Unit).empty() ? Name : Stem;
}

} // namespace transver
