//===- Macros.cpp - What the world's bodies know of a program -------------===//

#include "merge/Macros.h"
#include "merge/Streams.h"
#include "support/Formats.h"
#include "support/Sources.h"
#include "support/Visitor.h"
#include "llvm/ADT/DenseSet.h"

using namespace clang;

namespace transver {
namespace {

/// What the world's bodies need not think of if the program names none of some
/// functions.
constexpr struct {
  StringRef Macro, Names[3];
} NotNeeded[] = {
    {"__WORLD_NO_TEXT_STREAMS", {"open_memstream", "fmemopen"}},
    {"__WORLD_SCANS_NO_TEXT", {"sscanf", "vsscanf", "swscanf"}},
    {"__WORLD_GETS_NOTHING_BACK", {"ungetc", "ungetwc"}},
    {"__WORLD_HAS_OWN_BUFFERS", {"setvbuf", "setbuf", "setbuffer"}},
    {"__WORLD_HAS_ONE_THREAD", {"pthread_create", "thrd_create"}},
    {"__WORLD_HAS_NO_HANDLERS", {"signal", "sigaction", "sigset"}},
    {"__WORLD_HAS_NO_VARIABLES", {"setenv", "putenv", "getenv"}},
    {"__WORLD_HAS_NO_ZONE", {"tzname", "__tzname"}},
    {"__WORLD_HAS_ONE_ORDER", {"setlocale", "uselocale"}}};

/// Of two functions of the C library that are called Name, whether the program has
/// the one that returns a pointer.
bool returnsPointer(const ASTContext &Context, StringRef Name) {
  return llvm::any_of(Context.getTranslationUnitDecl()->lookup(
                          DeclarationName(&Context.Idents.get(Name))),
                      [](const Decl *D) {
                        const auto *F = dyn_cast<FunctionDecl>(D);
                        return F && F->getReturnType()->isPointerType();
                      });
}

/// Whether some text of the program may be a format of output that writes.
bool mayCountOutput(ASTContext &Context) {
  struct Finder : Visitor {
    bool VisitCallExpr(CallExpr *Call) override {
      const FunctionDecl *F = Call->getDirectCallee();
      if (F && F->getIdentifier() && !F->isDefined() &&
          F->getName().contains("scanf"))
        for (const Expr *Argument : Call->arguments())
          OfInput.insert(Argument->IgnoreParenImpCasts());
      return true;
    }
    bool VisitStmt(Stmt *S) override {
      const auto *Text = dyn_cast<clang::StringLiteral>(S);
      return !Text || Text->getCharByteWidth() != 1 || OfInput.count(Text) ||
             !countsOutput(Text->getString());
    }
    llvm::DenseSet<const Expr *> OfInput;
  } Texts;
  return !Texts.TraverseDecl(Context.getTranslationUnitDecl());
}

} // namespace

bool isNamedIn(const ASTContext &Context, StringRef Name) {
  return llvm::any_of(
      Context.getTranslationUnitDecl()->lookup(
          DeclarationName(&Context.Idents.get(Name))),
      [](const Decl *D) { return D->isReferenced() || D->isUsed(); });
}

std::vector<std::string> macrosForWorld(ASTContext &Context) {
  std::vector<std::string> Macros;
  if (closesLast(Context))
    Macros.push_back("__WORLD_CLOSES_LAST");
  for (const auto &Each : NotNeeded)
    if (llvm::none_of(Each.Names,
                      [&](StringRef Name) { return isNamedIn(Context, Name); }))
      Macros.push_back(Each.Macro.str());
  if (returnsPointer(Context, "strerror_r"))
    Macros.push_back("__WORLD_GIVES_MESSAGE");
  if (mayCountOutput(Context))
    Macros.push_back("__WORLD_COUNTS_OUTPUT");
  const Sources Read = sourcesOf(Context);
  if (Read != Sources::Input)
    Macros.push_back("__WORLD_READS_ANY_SIZE");
  if (Read == Sources::Endless)
    Macros.push_back("__WORLD_READS_WITHOUT_END");
  return Macros;
}

} // namespace transver
