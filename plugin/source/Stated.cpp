//===- Stated.cpp - Needs that a function's author states -----------------===//

#include "source/Stated.h"
#include "clang/Basic/SourceManager.h"
#include "llvm/ADT/MapVector.h"
#include "llvm/Support/Regex.h"

using namespace clang;

namespace transver {
namespace {

/// Condition with C for its words.
std::string needAsC(StringRef Condition) {
  const auto [Holds, If] = Condition.split(" if ");
  if (!If.empty())
    return "!(" + needAsC(If) + ") || (" + needAsC(Holds) + ")";
  const std::string Pointer =
      R"((\*?[[:alnum:]_]+(->[[:alnum:]_]+|\.[[:alnum:]_]+|\[[^]]*\])*))";
  const std::pair<std::string, const char *> Words[] = {
      {"([0-9]+) or more (elements|bytes) ", "\\1 <= the number of \\2 "},
      {"the number of elements (at|before) " + Pointer,
       "(__needs_bytes_\\1(\\2) / (long)sizeof *\\2)"},
      {"the number of bytes (at|before) " + Pointer, "__needs_bytes_\\1(\\2)"},
      {"the size of " + Pointer, "__needs_bytes_at(\\1)"},
      {"a string at " + Pointer, "(__needs_length(\\1), 1)"},
      {"(^|[^_])strlen\\(", "\\1__needs_length("},
      {"a block of malloc\\(\\) at " + Pointer, "__needs_is_block(\\1)"}};
  std::string Text = Condition.str();
  for (const auto &[Pattern, Instead] : Words)
    for (const llvm::Regex Word(Pattern); Word.match(Text);)
      Text = Word.sub(Instead, Text);
  return Text;
}

/// Whether the comment At belongs to D or to something before it.
bool isUpTo(SourceLocation At, const Decl &D, const SourceManager &SM) {
  const SourceLocation End = SM.getExpansionLoc(D.getEndLoc());
  return End.isValid() && SM.getFileID(End) == SM.getFileID(At) &&
         SM.getExpansionLineNumber(End) >= SM.getExpansionLineNumber(At);
}

/// The declaration that N is about, in which it finds the names of parameters; or null.
const FunctionDecl *declarationFor(const StatedNeed &N, ASTContext &Context) {
  const FunctionDecl *Found = nullptr;
  for (const Decl *D : Context.getTranslationUnitDecl()->decls()) {
    const auto *F = dyn_cast<FunctionDecl>(D);
    if (N.Function.empty() && isUpTo(N.At, *D, Context.getSourceManager()))
      return F;
    // Of a name alone, the parameters are those of the definition.
    if (F && F->getIdentifier() && F->getName() == N.Function &&
        F->doesThisDeclarationHaveABody())
      Found = F;
  }
  return Found;
}

} // namespace

std::string writeStated(ASTContext &Context, llvm::ArrayRef<StatedNeed> Needs) {
  const SourceManager &SM = Context.getSourceManager();
  llvm::MapVector<const FunctionDecl *, std::string> Bodies;
  for (const StatedNeed &N : Needs) {
    const FunctionDecl *F = declarationFor(N, Context);
    if (!F && N.Function.empty())
      Context.getDiagnostics().Report(
          N.At, Context.getDiagnostics().getCustomDiagID(
                    DiagnosticsEngine::Error,
                    "transver: a need has to stand before a function"));
    if (!F)
      continue;
    llvm::raw_string_ostream OS(Bodies[F->getMostRecentDecl()]);
    const PresumedLoc Place =
        SM.getPresumedLoc(N.At.isValid() ? N.At : F->getLocation());
    // Each declaration has its own names for the parameters.
    OS << "  {";
    for (const ParmVarDecl *P : F->parameters())
      if (P->getIdentifier())
        OS << " __typeof__(__need_" << P->getFunctionScopeIndex() << ") "
           << P->getName() << " = __need_" << P->getFunctionScopeIndex() << ";";
    OS << " __needs_about(\"";
    OS.write_escaped(F->getNameAsString() + "() needs " + N.Condition, true);
    OS << "\"); __needs_require(!!(\n#line " << Place.getLine() << " \"";
    OS.write_escaped(Place.getFilename());
    OS << "\"\n" << needAsC(N.Condition) << ")); }\n";
  }
  if (Bodies.empty())
    return "";
  std::string Text;
  llvm::raw_string_ostream OS(Text);
  OS << "#include <limits.h>\n#include <stddef.h>\n#include <stdint.h>\n"
        "void __needs_about(const char *), __needs_require(int);\n"
        "long __needs_bytes_at(const void *), __needs_bytes_before(const void "
        "*);\n"
        "size_t __needs_length(const char *);\n_Bool __needs_is_block(const "
        "void *);\n";
  for (const auto &[F, Body] : Bodies) {
    OS << "void __transver_needs_" << F->getName() << "("
       << (F->param_empty() ? "void" : "");
    for (const ParmVarDecl *P : F->parameters()) {
      OS << (P->getFunctionScopeIndex() ? ", " : "");
      P->getType().print(OS, Context.getPrintingPolicy(),
                         "__need_" + Twine(P->getFunctionScopeIndex()));
    }
    OS << ") {\n" << Body << "}\n";
  }
  return OS.str();
}

} // namespace transver
