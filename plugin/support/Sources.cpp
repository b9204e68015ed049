//===- Sources.cpp - Classifies where a program reads from ----------------===//
// SPDX-License-Identifier: Apache-2.0

#include "support/Sources.h"
#include "support/Compat.h"
#include "support/Library.h"
#include "support/ModelCode.h"
#include "support/Reached.h"
#include "support/ast/Children.h"
#include "support/ast/LValue.h"
#include "support/ast/Visitor.h"
#include "llvm/ADT/DenseSet.h"
#include "llvm/Support/Path.h"

using namespace clang;

namespace transver {
namespace {

class SourceFinder : public UserCodeVisitor {
public:
  explicit SourceFinder(ASTContext &Context) : Context(Context) {}

  bool VisitStmt(Stmt *S) override {
    if (std::optional<StringRef> Text = literal(S);
        Text && Text->contains("/dev"))
      NamesDevice |= !isOneOf(
          *Text, {"/dev/null", "/dev/stdin", "/dev/stdout", "/dev/stderr"});
    if (const Expr *Target = targetOf(S) ? targetOf(S) : addressedBy(*S))
      if (const VarDecl *V = namedVariable(Target))
        Redirects |= isOneOf(V->getName(), {"stdout", "stderr"});
    return true;
  }
  bool VisitCallExpr(CallExpr *Call) override {
    const auto *Callee =
        dyn_cast<DeclRefExpr>(Call->getCallee()->IgnoreParenImpCasts());
    if (Callee && Callees.insert(Callee).second)
      note(*Callee, {Call->getArgs(), Call->getNumArgs()});
    return true;
  }
  bool VisitDeclRefExpr(DeclRefExpr *E) override {
    if (!Callees.count(E))
      note(*E, {});
    return true;
  }

  Sources found() const {
    // A stream reads whichever file gets the number of its descriptor.
    if (HasPipe || (Closes && Opens && ReadsStream) ||
        (NamesDevice && !Read.empty()))
      return Sources::Endless;
    for (const std::string &From : Read)
      for (const std::string &To : Written)
        if (Renames || From.empty() || To.empty() || From == To)
          return Redirects ? Sources::Endless : Sources::OwnFiles;
    return Sources::Input;
  }

private:
  static bool isOneOf(StringRef Name, std::initializer_list<StringRef> Names) {
    return llvm::is_contained(Names, Name);
  }
  static std::optional<StringRef> literal(const Stmt *S) {
    const auto *Text = dyn_cast_or_null<clang::StringLiteral>(S);
    if (!Text || Text->getCharByteWidth() != 1)
      return std::nullopt;
    return Text->getString();
  }
  /// Returns a key that identifies the file Name, or an empty string if it may
  /// be any file.
  std::string fileOf(const Expr *Name) const {
    if (const std::optional<StringRef> Text = literal(Name))
      return ("/" + llvm::sys::path::filename(*Text)).str();
    const auto *Element = dyn_cast_or_null<ArraySubscriptExpr>(Name);
    const auto *Literal =
        Element ? dyn_cast<DeclRefExpr>(Element->getBase()->IgnoreImpCasts())
                : nullptr;
    const auto *Of =
        Literal && isa<ParmVarDecl>(Literal->getDecl())
            ? dyn_cast<FunctionDecl>(Literal->getDecl()->getDeclContext())
            : nullptr;
    llvm::APSInt Index;
    return Of && (Of->isMain() || Of->getName() == RenamedMain) &&
                   compat::evaluateInt(*Element->getIdx(), Context, Index)
               ? std::to_string(Index.getLimitedValue())
               : "";
  }
  void open(const Expr *Name, bool Reads, bool Writes) {
    if (Reads)
      Read.push_back(fileOf(Name));
    if (Writes)
      Written.push_back(fileOf(Name));
  }
  /// Records a use of a function. Arguments is empty if they are unknown.
  void note(const DeclRefExpr &Callee, ArrayRef<const Expr *> Arguments) {
    const auto *F = dyn_cast<FunctionDecl>(Callee.getDecl());
    if (!F || !F->getIdentifier() || hasOwnBody(*F))
      return;
    const auto Is = [&](Trait T) { return has(*F, T); };
    // A descriptor of a directory may precede the name.
    if (Is(Trait::OpensWithFlags) && !Arguments.empty() &&
        Arguments[0]->getType()->isIntegerType())
      Arguments = Arguments.drop_front();
    const auto Argument = [&](unsigned I) {
      return I < Arguments.size() ? Arguments[I]->IgnoreParenImpCasts()
                                  : nullptr;
    };
    const StringRef Mode = literal(Argument(1)).value_or("+");
    if (Is(Trait::OpensWithMode)) {
      open(Argument(0), Mode.find_first_of("r+") != StringRef::npos,
           Mode.find_first_of("wa+") != StringRef::npos);
    } else if (Is(Trait::OpensWithFlags)) {
      constexpr unsigned OnlyReads = 0, OnlyWrites = 1, Both = 2, Access = 3;
      llvm::APSInt Flags;
      const unsigned How =
          Argument(1) && compat::evaluateInt(*Argument(1), Context, Flags)
              ? Flags.getLimitedValue() & Access
              : Both;
      open(Argument(0), How != OnlyWrites, How != OnlyReads);
    } else if (Is(Trait::OverwritesFile)) {
      open(Argument(0), false, true);
    } else if (Is(Trait::OpensScratchFile)) {
      open(nullptr, true, true);
    } else if (Is(Trait::RunsCommand)) {
      HasPipe |= (Arguments.size() > 1 || F->getNumParams() > 1) &&
                 !Mode.contains('w');
      open(nullptr, false, true);
    }
    Redirects |= Is(Trait::RedirectsFile);
    Closes |= Is(Trait::ClosesDescriptor);
    Opens |= Is(Trait::OpensWithFlags);
    ReadsStream |= (has(*F, Trait::ConsumesInputUnlessEOF) ||
                    has(*F, Trait::ConsumesInputIfPositive)) &&
                   !(Argument(0) && Argument(0)->getType()->isIntegerType());
    HasPipe |= Is(Trait::CreatesChannel);
    Renames |= Is(Trait::RenamesFile);
  }

  ASTContext &Context;
  llvm::DenseSet<const Expr *> Callees;
  std::vector<std::string> Read, Written; ///< keys from fileOf()
  bool HasPipe = false, NamesDevice = false, Renames = false;
  bool Redirects = false; ///< Standard output may be another file.
  bool Closes = false, Opens = false, ReadsStream = false;
};

/// Returns true if executing \p S may both read and write files. A call
/// that is not understood does both.
bool readsAndWrites(const Stmt &S) {
  bool Reads = false, Writes = false;
  llvm::SetVector<const Stmt *> Code;
  Code.insert(&S);
  for (size_t I = 0; I < Code.size(); ++I)
    forEachIn(Code[I], [&](const Stmt *Each) {
      const auto *Call = dyn_cast<CallExpr>(Each);
      const FunctionDecl *F = Call ? Call->getDirectCallee() : nullptr;
      if (!F) {
        Reads |= Call != nullptr;
        Writes |= Call != nullptr;
      } else if (hasOwnBody(*F)) {
        Code.insert(F->getBody());
      } else if (has(*F, Trait::ConsumesInputUnlessEOF) ||
                 has(*F, Trait::ConsumesInputIfPositive)) {
        Reads = true;
      } else if (externalOf(*F) == External::Output) {
        Writes |= llvm::any_of(Call->arguments(), [](const Expr *Argument) {
          const VarDecl *V = namedVariable(Argument->IgnoreParenImpCasts());
          const QualType To = Argument->getType()->getPointeeType();
          return !To.isNull() && To->isRecordType() &&
                 !(V && (V->getName() == "stdout" || V->getName() == "stderr"));
        });
      } else if (externalOf(*F) == External::Stateful &&
                 !has(*F, Trait::IsDeterministic) &&
                 !has(*F, Trait::TestsStream)) {
        Reads |= !has(*F, Trait::HasNoVisibleWrites);
        Writes = true;
      }
    });
  return Reads && Writes;
}

bool mayRecurse(const FunctionDecl &F) {
  return llvm::any_of(reachedFrom(F), [&](const Decl *Callee) {
    return namedIn(*Callee).count(&F);
  });
}

/// Returns true if a loop or a recursion may extend a file while it reads it.
bool mayFeedItself(ASTContext &Unit) {
  for (const FunctionDecl *F : definedFunctions(Unit)) {
    if (isModelCode(*F))
      continue;
    if (anyIn(F->getBody(), [](const Stmt *S) {
          return isa<WhileStmt, DoStmt, ForStmt>(S) && readsAndWrites(*S);
        }))
      return true;
    if (readsAndWrites(*F->getBody()) &&
        (containsNode<LabelStmt>(F->getBody()) || mayRecurse(*F)))
      return true;
  }
  return false;
}

/// Detects calls that rewind the input, and writes to `stdin` or `optind`.
bool rewindsInput(const Stmt *S) {
  if (const auto *Name = dyn_cast<DeclRefExpr>(S)) {
    const auto *F = dyn_cast<FunctionDecl>(Name->getDecl());
    return F && has(*F, Trait::RewindsInput);
  }
  const Expr *Written = assignedOrAddressedBy(S);
  const VarDecl *V = Written ? namedVariable(Written) : nullptr;
  return V && V->hasExternalFormalLinkage() && V->getIdentifier() &&
         (V->getName() == "stdin" || V->getName() == "optind");
}

} // namespace

bool mayRereadInput(ASTContext &Unit) {
  return anyInUserCode(Unit, rewindsInput) ||
         classifyInputSources(Unit) == Sources::Endless;
}

/// Returns true if one of \p Calls may open a file. Visits each function once.
static bool mayOpenFile(ArrayRef<const CallExpr *> Calls) {
  bool Opens = false;
  Decls Reached;
  const auto Scan = [&](const Stmt *S) {
    if (const auto *Call = dyn_cast<CallExpr>(S))
      Opens |= !Call->getDirectCallee();
    const auto *F = declOf<FunctionDecl>(S);
    Opens |= F && has(*F, Trait::TakesFileName);
    if (F && hasOwnBody(*F))
      Reached.insert(F->getDefinition());
  };
  for (const CallExpr *Call : Calls)
    forEachIn(Call, Scan);
  for (unsigned I = 0; I < Reached.size() && !Opens; ++I) {
    if (const auto *F = dyn_cast<FunctionDecl>(Reached[I]);
        F && !hasOwnBody(*F))
      continue;
    forEachIn(Reached[I]->getBody(), Scan);
    // This adds cleanup functions and tables of callbacks.
    Reached.set_union(namedIn(*Reached[I]));
  }
  return Opens;
}

bool mayOpenFile(const CallExpr *Call) {
  return mayOpenFile(ArrayRef<const CallExpr *>(Call));
}

bool mayRepeatInput(ASTContext &Unit) {
  if (mayRereadInput(Unit) || namesAny(Unit, Trait::ConsumesNoInput))
    return true;
  llvm::DenseSet<const Stmt *> Cycles;
  for (const FunctionDecl *F : definedFunctions(Unit))
    if (!isModelCode(*F))
      forEachIn(F->getBody(), [&](const Stmt *S) {
        if (isa<WhileStmt, DoStmt, ForStmt, LabelStmt>(S))
          Cycles.insert(isa<LabelStmt>(S) ? F->getBody() : S);
      });
  std::vector<const CallExpr *> Repeated;
  const auto AddCalls = [&](const Stmt *Cycle) {
    forEachIn(Cycle, [&](const Stmt *S) {
      if (const auto *Call = dyn_cast<CallExpr>(S))
        Repeated.push_back(Call);
    });
  };
  llvm::for_each(Cycles, AddCalls);
  if (mayOpenFile(Repeated))
    return true;
  Repeated.clear();
  if (namesAny(Unit, Trait::TakesFileName))
    for (const FunctionDecl *F : definedFunctions(Unit))
      if (!isModelCode(*F) && mayRecurse(*F))
        AddCalls(F->getBody());
  return mayOpenFile(Repeated);
}

Sources classifyInputSources(ASTContext &Unit) {
  SourceFinder Finder(Unit);
  Finder.TraverseDecl(Unit.getTranslationUnitDecl());
  const Sources Found = Finder.found();
  return Found == Sources::OwnFiles && mayFeedItself(Unit) ? Sources::Endless
                                                           : Found;
}

} // namespace transver
