//===- Compat.h - Support for Clang 14 to 22 --------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// This is the only file that may test the version of Clang. Everything else
// compiles unchanged against each supported version.
//
// To get the fields of a struct or the enumerators of an enum, use
// T->getAsTagDecl(): TagType::getDecl() returns the definition only before
// Clang 22.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_SUPPORT_COMPAT_H
#define TRANSVER_SUPPORT_COMPAT_H

#include "support/DriverOptions.h"
#include "clang/AST/ASTContext.h"
#include "clang/AST/Decl.h"
#include "clang/AST/Expr.h"
#include "clang/AST/Type.h"
#include "clang/Basic/Version.h"
#include "clang/Frontend/CompilerInvocation.h"
#include "clang/Frontend/Utils.h"
#include "clang/Lex/PPCallbacks.h"
#include "clang/Lex/Token.h"
#include "llvm/ADT/StringRef.h"
#include "llvm/Support/MemoryBuffer.h"
#include "llvm/Support/thread.h"
#include <optional>
#if CLANG_VERSION_MAJOR >= 22
#include "clang/Driver/CreateInvocationFromArgs.h"
#endif
#if CLANG_VERSION_MAJOR < 18
#include "llvm/Passes/PassPlugin.h"
#include <dlfcn.h>
#endif

namespace transver::compat {

inline bool startsWith(llvm::StringRef Text, llvm::StringRef Prefix) {
  return Text.substr(0, Prefix.size()) == Prefix;
}
inline bool endsWith(llvm::StringRef Text, llvm::StringRef Suffix) {
  return Text.size() >= Suffix.size() &&
         Text.substr(Text.size() - Suffix.size()) == Suffix;
}

/// The type of a stream redirection in llvm::sys::ExecuteAndWait().
#if CLANG_VERSION_MAJOR >= 16
using Redirection = std::optional<llvm::StringRef>;
#else
using Redirection = llvm::Optional<llvm::StringRef>;
#endif

/// True if Clang materializes a temporary for a member access on a returned
/// struct (see support/ast/Temporaries.h).
constexpr bool MakesTemporaries = CLANG_VERSION_MAJOR >= 21;

inline bool isC23(const clang::LangOptions &Language) {
#if CLANG_VERSION_MAJOR >= 18
  return Language.C23;
#else
  return Language.C2x;
#endif
}

/// If \p Tok introduces a construct that cannot be printed back as C source
/// (`#embed`, `_Defer`), returns the name of that construct for a diagnostic.
/// Returns null for all other tokens.
inline const char *describeUnprintableToken(const clang::Token &Tok) {
#if CLANG_VERSION_MAJOR >= 22
  if (Tok.is(clang::tok::kw__Defer))
    return "'_Defer'";
#endif
#if CLANG_VERSION_MAJOR >= 19
  if (Tok.is(clang::tok::annot_embed))
    return "'#embed'";
#endif
  (void)Tok;
  return nullptr;
}

/// Notifies Callbacks that File was entered, so that it appears in the
/// dependency file.
inline void announceFile(clang::PPCallbacks &Callbacks,
                         const clang::SourceManager &SM, clang::FileID File,
                         clang::SrcMgr::CharacteristicKind Kind) {
#if CLANG_VERSION_MAJOR >= 15
  Callbacks.LexedFileChanged(
      File, clang::PPCallbacks::LexedFileChangeReason::EnterFile, Kind,
      clang::FileID(), SM.getLocForStartOfFile(File));
#else
  Callbacks.FileChanged(SM.getLocForStartOfFile(File),
                        clang::PPCallbacks::EnterFile, Kind, clang::FileID());
#endif
}

/// Preprocessor callbacks for the two directives that cannot be printed as
/// tokens: an `#include` that imports a module, and `#embed`. The
/// preprocessor's token watcher is not notified of either.
class DirectiveCallbacks : public clang::PPCallbacks {
public:
  virtual void importedModule(clang::SourceLocation Hash) = 0;
  virtual void embedded(clang::SourceLocation Hash) = 0;

#if CLANG_VERSION_MAJOR >= 19
  void InclusionDirective(clang::SourceLocation Hash, const clang::Token &,
                          llvm::StringRef, bool, clang::CharSourceRange,
                          clang::OptionalFileEntryRef, llvm::StringRef,
                          llvm::StringRef, const clang::Module *,
                          bool ModuleImported,
                          clang::SrcMgr::CharacteristicKind) override {
    if (ModuleImported)
      importedModule(Hash);
  }
  void EmbedDirective(clang::SourceLocation Hash, llvm::StringRef, bool,
                      clang::OptionalFileEntryRef,
                      const clang::LexEmbedParametersResult &) override {
    embedded(Hash);
  }
#else
#if CLANG_VERSION_MAJOR >= 16
  using IncludedFile = clang::OptionalFileEntryRef;
#elif CLANG_VERSION_MAJOR == 15
  using IncludedFile = llvm::Optional<clang::FileEntryRef>;
#else
  using IncludedFile = const clang::FileEntry *;
#endif
  void InclusionDirective(clang::SourceLocation Hash, const clang::Token &,
                          llvm::StringRef, bool, clang::CharSourceRange,
                          IncludedFile, llvm::StringRef, llvm::StringRef,
                          const clang::Module *Imported,
                          clang::SrcMgr::CharacteristicKind) override {
    if (Imported)
      importedModule(Hash);
  }
#endif
};

/// Runs Work on a thread with a stack of Bytes and waits for it.
template <typename Callable> void runOnThread(unsigned Bytes, Callable Work) {
#if CLANG_VERSION_MAJOR >= 16
  llvm::thread Worker(std::optional<unsigned>(Bytes), Work);
#else
  llvm::thread Worker(llvm::Optional<unsigned>(Bytes), Work);
#endif
  Worker.join();
}

/// Evaluates E to an integer. Returns false if E is not constant or has side
/// effects.
template <typename Expression>
inline bool evaluateInt(const Expression &E, const clang::ASTContext &Context,
                        llvm::APSInt &Value) {
  clang::Expr::EvalResult Result;
  if (E.isValueDependent() ||
      !E.EvaluateAsInt(Result, Context, clang::Expr::SE_NoSideEffects))
    return false;
  Value = Result.Val.getInt();
  return true;
}

/// Whether a parameter is declared as `int a[static 3]`.
inline bool isStaticArray(const clang::ArrayType &Array) {
#if CLANG_VERSION_MAJOR >= 18
  return Array.getSizeModifier() == clang::ArraySizeModifier::Static;
#else
  return Array.getSizeModifier() == clang::ArrayType::Static;
#endif
}

/// Returns true if E is a `sizeof`-like operator that evaluates its operand,
/// because the result depends on a variable-length array.
inline bool evaluatesOperand(const clang::UnaryExprOrTypeTraitExpr &E,
                             const clang::ASTContext &Context) {
  const clang::VariableArrayType *Array =
      Context.getAsVariableArrayType(E.getTypeOfArgument());
  if (!Array)
    return false;
#if CLANG_VERSION_MAJOR >= 21
  if (E.getKind() == clang::UETT_CountOf)
    return !Array->getElementType()->isArrayType() ||
           !Array->getSizeExpr()->isIntegerConstantExpr(Context);
#endif
#if CLANG_VERSION_MAJOR >= 18
  if (E.getKind() == clang::UETT_DataSizeOf)
    return true;
#endif
  return E.getKind() == clang::UETT_SizeOf;
}

/// Whether the integer promotions change a value of type T.
inline bool isPromotable(clang::QualType T, const clang::ASTContext &Context) {
#if CLANG_VERSION_MAJOR >= 16
  return Context.isPromotableIntegerType(T);
#else
  (void)Context;
  return T->isPromotableIntegerType();
#endif
}

/// Creates a compound statement that consists of Parts.
inline clang::CompoundStmt *makeCompound(const clang::ASTContext &Context,
                                         llvm::ArrayRef<clang::Stmt *> Parts) {
  return clang::CompoundStmt::Create(Context, Parts,
#if CLANG_VERSION_MAJOR >= 15
                                     clang::FPOptionsOverride(),
#endif
                                     clang::SourceLocation(),
                                     clang::SourceLocation());
}

/// The width of a bit-field in bits.
inline unsigned bitWidth(const clang::FieldDecl &Field,
                         const clang::ASTContext &Context) {
#if CLANG_VERSION_MAJOR >= 20
  (void)Context;
  return Field.getBitWidthValue();
#else
  return Field.getBitWidthValue(Context);
#endif
}

/// Returns the type that a struct, union or enum declaration declares.
inline clang::QualType typeOf(const clang::TagDecl &Tag,
                              const clang::ASTContext &Context) {
#if CLANG_VERSION_MAJOR >= 22
  return Context.getCanonicalTagType(&Tag);
#else
  return Context.getTagDeclType(&Tag);
#endif
}

/// Enables macro expansion in \p PP even if the input is already preprocessed.
/// Clang 22 disables expansion for such input by default.
template <typename Preprocessor>
void expandMacros([[maybe_unused]] Preprocessor &PP) {
#if CLANG_VERSION_MAJOR >= 22
  PP.SetEnableMacroExpansion();
#endif
}

/// Returns the priority of a `constructor` or `destructor` attribute.
template <typename Attribute>
inline int priorityOf(const Attribute &A, const clang::ASTContext &Context) {
#if CLANG_VERSION_MAJOR >= 22
  llvm::APSInt Value;
  return A.getPriority() && evaluateInt(*A.getPriority(), Context, Value)
             ? int(Value.getExtValue())
             : int(Attribute::DefaultPriority);
#else
  (void)Context;
  return A.getPriority();
#endif
}

/// Returns the member that the field designator D names.
inline const clang::FieldDecl *
designatedField(const clang::DesignatedInitExpr::Designator &D) {
#if CLANG_VERSION_MAJOR >= 17
  return D.getFieldDecl();
#else
  return D.getField();
#endif
}

/// Returns the compiler invocation for a command line of Clang's driver, or
/// null if there is none.
inline std::unique_ptr<clang::CompilerInvocation>
invocationOf(llvm::ArrayRef<const char *> CommandLine) {
#if CLANG_VERSION_MAJOR >= 15
  return clang::createInvocation(CommandLine);
#else
  return clang::createInvocationFromCommandLine(CommandLine);
#endif
}

/// Creates a compiler for Invocation that shares Outer's file manager and
/// reports to Client, which it owns. Compiler is always
/// clang::CompilerInstance; the template parameter avoids including its header.
template <typename Compiler>
std::unique_ptr<Compiler>
nestedCompiler(Compiler &Outer,
               std::shared_ptr<clang::CompilerInvocation> Invocation,
               clang::DiagnosticConsumer *Client) {
#if CLANG_VERSION_MAJOR >= 21
  auto Nested = std::make_unique<Compiler>(std::move(Invocation),
                                           Outer.getPCHContainerOperations());
#else
  auto Nested = std::make_unique<Compiler>(Outer.getPCHContainerOperations());
  Nested->setInvocation(std::move(Invocation));
#endif
#if CLANG_VERSION_MAJOR >= 22
  Nested->setVirtualFileSystem(Outer.getVirtualFileSystemPtr());
#endif
#if CLANG_VERSION_MAJOR == 20 || CLANG_VERSION_MAJOR == 21
  Nested->createDiagnostics(Outer.getVirtualFileSystem(), Client,
                            /*ShouldOwnClient=*/true);
#else
  Nested->createDiagnostics(Client, /*ShouldOwnClient=*/true);
#endif
  Nested->setFileManager(&Outer.getFileManager());
  return Nested;
}

/// Registers \p Add as a callback that adds passes to LLVM's pass builder. The
/// plugin must also invoke the macro TRANSVER_OFFER_PASSES exactly once, with
/// the same function, because Clang before version 18 accepts passes only from
/// a pass plugin.
template <typename Builder>
void addPasses(clang::CodeGenOptions &Opts, void (*Add)(Builder &)) {
#if CLANG_VERSION_MAJOR >= 18
#define TRANSVER_OFFER_PASSES(ADD)
  Opts.PassBuilderCallbacks.emplace_back(Add);
#else
#define TRANSVER_OFFER_PASSES(ADD)                                             \
  extern "C" llvm::PassPluginLibraryInfo llvmGetPassPluginInfo() {             \
    return {LLVM_PLUGIN_API_VERSION, "transver", "", ADD};                     \
  }
  if (Dl_info Library; dladdr(reinterpret_cast<void *>(Add), &Library))
    Opts.PassPlugins.emplace_back(Library.dli_fname);
#endif
}

/// Returns true if `-fcoverage-mcdc` is enabled.
inline bool
hasMCDCCoverage([[maybe_unused]] const clang::CodeGenOptions &Opts) {
#if CLANG_VERSION_MAJOR >= 18
  return Opts.MCDCCoverage;
#else
  return false;
#endif
}

} // namespace transver::compat

#endif
