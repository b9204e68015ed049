//===- StatedPreconditions.cpp - User-written preconditions ---------------===//
// SPDX-License-Identifier: Apache-2.0

#include "support/source/StatedPreconditions.h"
#include "shared/code/Fixed.h"
#include "clang/Basic/SourceManager.h"
#include "llvm/ADT/MapVector.h"
#include "llvm/Support/Regex.h"

using namespace clang;

namespace transver {
namespace {

constexpr c::Fixed StatedText{
#include "transver/stated.inc"
};

/// Translates the English phrases in Condition to C.
Code translateCondition(StringRef Condition) {
  const auto [Holds, If] = Condition.split(" if ");
  if (!If.empty())
    return c::quote("!($0) || ($1)", translateCondition(If),
                    translateCondition(Holds));
  const std::string Pointer =
      R"((\*?[[:alnum:]_]+(->[[:alnum:]_]+|\.[[:alnum:]_]+|\[[^]]*\])*))";
  const std::pair<std::string, const char *> Patterns[] = {
      {"([0-9]+) or more (elements|bytes) ", "\\1 <= the number of \\2 "},
      {"the number of elements (at|before) " + Pointer,
       "(__needs_bytes_\\1(\\2) / (long)sizeof *\\2)"},
      {"the number of bytes (at|before) " + Pointer, "__needs_bytes_\\1(\\2)"},
      {"the size of " + Pointer, "__needs_bytes_at(\\1)"},
      {"a string at " + Pointer, "(__needs_length(\\1), 1)"},
      {"(^|[^_])strlen\\(", "\\1__needs_length("},
      {"a block of malloc\\(\\) at " + Pointer, "__needs_is_block(\\1)"}};
  std::string Text = Condition.str();
  for (const auto &[Pattern, Instead] : Patterns)
    for (const llvm::Regex Word(Pattern); Word.match(Text);)
      Text = Word.sub(Instead, Text);
  return Text;
}

/// Returns true if the comment at At is on or before the last line of D.
bool isUpTo(SourceLocation At, const Decl &D, const SourceManager &SM) {
  const SourceLocation End = SM.getExpansionLoc(D.getEndLoc());
  return End.isValid() && SM.getFileID(End) == SM.getFileID(At) &&
         SM.getExpansionLineNumber(End) >= SM.getExpansionLineNumber(At);
}

} // namespace

const FunctionDecl *declarationFor(const StatedPrecondition &N,
                                   ASTContext &Context) {
  const FunctionDecl *Found = nullptr;
  for (const Decl *D : Context.getTranslationUnitDecl()->decls()) {
    const auto *F = dyn_cast<FunctionDecl>(D);
    if (N.Function.empty() && isUpTo(N.At, *D, Context.getSourceManager()))
      return F;
    // A precondition given by function name uses the definition's parameters.
    if (F && F->getIdentifier() && F->getName() == N.Function &&
        F->doesThisDeclarationHaveABody())
      Found = F;
  }
  return Found;
}

std::string
emitPreconditionFunctions(ASTContext &Context,
                          llvm::ArrayRef<StatedPrecondition> Preconditions) {
  const SourceManager &SM = Context.getSourceManager();
  llvm::MapVector<const FunctionDecl *, Codes> Bodies;
  for (const StatedPrecondition &N : Preconditions) {
    const FunctionDecl *F = declarationFor(N, Context);
    if (!F && N.Function.empty())
      Context.getDiagnostics().Report(
          N.At,
          Context.getDiagnostics().getCustomDiagID(
              DiagnosticsEngine::Error,
              "transver: a precondition must precede a function declaration"));
    if (!F)
      continue;
    const PresumedLoc Place =
        SM.getPresumedLoc(N.At.isValid() ? N.At : F->getLocation());
    // Parameter names may differ between declarations.
    Codes Copies;
    for (const ParmVarDecl *P : F->parameters())
      if (P->getIdentifier())
        Copies.push_back(c::statements(" __typeof__(__need_$0) $1 = __need_$0;",
                                       P->getFunctionScopeIndex(),
                                       P->getName()));
    Bodies[F->getMostRecentDecl()].push_back(c::statements(
        "  {$0 __needs_about($1); __needs_require(!!(\n#line $2 $3\n$4)); }\n",
        c::paste(Copies),
        c::literal(F->getNameAsString() + "() needs " + N.Condition),
        Place.getLine(), c::literal(Place.getFilename()),
        translateCondition(N.Condition)));
  }
  if (Bodies.empty())
    return "";
  Codes Functions;
  for (const auto &[F, Body] : Bodies) {
    Codes Parameters = {F->param_empty() ? "void" : ""};
    for (const ParmVarDecl *P : F->parameters()) {
      std::string Declared =
          "__need_" + std::to_string(P->getFunctionScopeIndex());
      P->getType().getAsStringInternal(Declared, Context.getPrintingPolicy());
      Parameters.push_back(Declared);
    }
    Functions.push_back(c::statements("void __transver_needs_$0($1) {\n$2}\n",
                                      F->getName(), c::list(Parameters),
                                      c::paste(Body)));
  }
  return c::statements("$0\n$1", StatedText.part("declarations"),
                       c::paste(Functions))
      .str();
}

} // namespace transver
