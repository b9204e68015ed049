//===- TaskIdioms.cpp - Idioms of verification tasks ----------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "passes/link/TaskIdioms.h"
#include "output/ProgramFacts.h"
#include "product/Match.h"
#include "shared/Targets.h"
#include "support/Compat.h"
#include "support/Library.h"
#include "support/ModelSource.h"
#include "support/Types.h"
#include "support/ast/Children.h"
#include "support/ast/Visitor.h"
#include "clang/Basic/TargetInfo.h"
#include "llvm/ADT/SetVector.h"
#include "llvm/ADT/StringSwitch.h"
#include <dlfcn.h>

using namespace clang;

namespace transver {
namespace {

bool isSVCompName(StringRef Name) {
  return Name == "reach_error" || compat::startsWith(Name, "__VERIFIER_");
}

class DialectNormalizer : public Visitor {
public:
  explicit DialectNormalizer(RewrittenUnit &Unit) : Unit(Unit) {}

  bool VisitAsmStmt(AsmStmt *Statement) override {
    const auto *S = dyn_cast<GCCAsmStmt>(Statement);
    // modelHardware() rewrites the assembly of bare-metal targets.
    if (!S || S->isAsmGoto() ||
        isBareMetal(Context.getTargetInfo().getTriple()) ||
        !StringRef(S->generateAsmString(Context)).trim().empty())
      return true;
    Codes Steps = {"(void)0"};
    // An output that is not also an input gets an arbitrary value.
    for (unsigned I = 0; I < S->getNumOutputs(); ++I) {
      const VarDecl *V = namedVariable(S->getOutputExpr(I));
      if (!S->isOutputPlusConstraint(I) || !V || !V->hasLocalStorage() ||
          !(isa<ParmVarDecl>(V) || V->hasInit()))
        return true;
    }
    for (unsigned I = 0; I < S->getNumInputs(); ++I) {
      // A memory operand is not read.
      if (S->getInputExpr(I)->isGLValue() ||
          S->getInputExpr(I)->HasSideEffects(Context))
        return true;
      Steps.push_back(
          c::quote("(void)($0)", Unit.tokensOf(*S->getInputExpr(I))));
    }
    Unit.replace(*S, c::list(Steps, ", "));
    return true;
  }

  bool VisitFunctionDecl(FunctionDecl *F) override {
    // Another unit may have the external definition of a header's function.
    if (!F->doesThisDeclarationHaveABody() || !F->isInlineSpecified() ||
        !F->isExternallyVisible() || F->isInlineDefinitionExternallyVisible() ||
        !Context.getSourceManager().isInMainFile(F->getLocation()) ||
        F->hasAttr<GNUInlineAttr>() || isNamed(F->getName()) ||
        isInHostLibrary(F->getName()) ||
        llvm::any_of(F->redecls(), [&](const FunctionDecl *Other) {
          return Other != F && Other->doesThisDeclarationHaveABody();
        }))
      return true;
    const TokenRange Head =
        Tokens.rangeOf(SourceRange(F->getBeginLoc(), F->getLocation()));
    for (TokenIndex I = Head.Begin; I < Head.End; ++I)
      if (Tokens[I].is(tok::kw_inline))
        Unit.replace({I, I + 1}, Code());
    return true;
  }

  bool VisitCallExpr(CallExpr *Call) override {
    const FunctionDecl *F = Call->getDirectCallee();
    // Compilers fold `strlen("abc")` even if the program defines the function.
    if (Expr::EvalResult Folded; F && F->getBuiltinID() && F->hasBody() &&
                                 Call->EvaluateAsInt(Folded, Context) &&
                                 !Unit.rangeOf(*Call).empty())
      Unit.replace(
          *Call, c::quote("(($0)$1)",
                          typeName(Call->getType().getCanonicalType(), Context),
                          Folded.Val.getInt().getExtValue()));
    // No library defines alloca(), which is a builtin only with the right type.
    if (F && hasExactly(F->getName(), Trait::MeansBuiltinAlloca) &&
        !F->hasBody() && Call->getNumArgs() == 1 &&
        F->getReturnType()->isVoidPointerType() &&
        (!F->getBuiltinID() || isWrittenForVerifiers(Context))) {
      Unit.replace(*Call->getCallee(), "__builtin_alloca");
      // Keep the conversion to a narrower parameter.
      const Expr &Size = *Call->getArg(0);
      const QualType T = Size.getType().getCanonicalType();
      if (T->isBuiltinType() &&
          Context.getTypeSize(T) < Context.getTypeSize(Context.getSizeType()))
        Unit.replace(Size, c::quote("($0)($1)", typeName(T, Context),
                                    Unit.tokensOf(Size)));
    }
    return true;
  }

  /// Adds the parameter that a callback such as `void *run() {}` is called with.
  bool VisitImplicitCastExpr(ImplicitCastExpr *E) override {
    const auto *F = declOf<FunctionDecl>(E->IgnoreParenImpCasts());
    if (!F || !E->getType()->isFunctionPointerType() || F->hasPrototype() ||
        !F->doesThisDeclarationHaveABody() || !F->param_empty() ||
        !F->getFunctionTypeLoc())
      return true;
    const auto *Wanted =
        E->getType()->getPointeeType()->getAs<FunctionProtoType>();
    if (Wanted && Wanted->getNumParams() == 1 &&
        Context.hasSameType(Wanted->getParamType(0), Context.VoidPtrTy) &&
        Declared.insert(F->getName()).second &&
        isOnlyConvertedTo(*F, E->getType()))
      Unit.replace(
          Tokens.rangeOf(SourceRange(F->getFunctionTypeLoc().getRParenLoc())),
          "void *__model_unused)");
    return true;
  }

  bool VisitDeclRefExpr(DeclRefExpr *E) override {
    const auto *F = dyn_cast<FunctionDecl>(E->getDecl());
    StringRef Name = F ? F->getName() : "";
    if (!Name.consume_front("__VERIFIER_nondet_") ||
        !F->getMostRecentDecl()->isImplicit() || Name == "int")
      return true;
    const StringRef Type = llvm::StringSwitch<StringRef>(Name)
#define NONDET(NAME, TYPE) .Case(NAME, TYPE)
#include "shared/Nondet.def"
                               .Default("");
    if (!Type.empty() && Declared.insert(Name).second)
      Unit.Before +=
          c::statements("extern $0 $1();\n",
                        Name == "size_t"
                            ? typeName(Context.getSizeType(), Context)
                            : Type.str(),
                        F->getName())
              .str();
    return true;
  }

private:
  /// Whether each use of \p F converts it to \p T, and \p F has no prototype.
  bool isOnlyConvertedTo(const FunctionDecl &F, QualType T) const {
    const auto NamesF = [&](const Stmt *S) {
      const auto *Name = dyn_cast<DeclRefExpr>(S);
      return Name && declaresSameEntity(Name->getDecl(), &F);
    };
    int OtherUses = 0;
    for (const Decl *D : Context.getTranslationUnitDecl()->decls())
      forEachIn(isa<VarDecl>(D) ? cast<VarDecl>(D)->getInit() : D->getBody(),
                [&](const Stmt *S) {
                  OtherUses += NamesF(S);
                  if (const auto *Cast = dyn_cast<ImplicitCastExpr>(S))
                    OtherUses -= Context.hasSameType(Cast->getType(), T) &&
                                 NamesF(Cast->IgnoreParenImpCasts());
                });
    return !OtherUses && !F.getMostRecentDecl()->hasPrototype();
  }

  RewrittenUnit &Unit;
  ASTContext &Context = Unit.Context;
  const TokenBuffer &Tokens = Unit.Tokens;
  llvm::StringSet<> Declared;
};

/// Finds the statements that a loop without any effect repeats.
struct IdleLoopFinder : Visitor {
  explicit IdleLoopFinder(const ASTContext &Context) : Context(Context) {}

  bool VisitDeclRefExpr(DeclRefExpr *E) override {
    const auto *F = dyn_cast<FunctionDecl>(E->getDecl());
    return !F ||
           !(has(*F, Trait::StartsThreads) || has(*F, Trait::StartsAsyncCode) ||
             has(*F, Trait::HandlesSignals) ||
             has(*F, Trait::RegistersExitHandler));
  }
  bool VisitNamedDecl(NamedDecl *D) override {
    return !D->hasAttr<DestructorAttr>() &&
           !(D->hasAttr<SectionAttr>() && runsOutsideMain(*D)) &&
           !(isa<VarDecl>(D) && D->getIdentifier() && D->getName() == "exit");
  }
  /// Finds `l: ; goto l;`.
  bool VisitCompoundStmt(CompoundStmt *S) override {
    const Stmt *Previous = nullptr;
    for (const Stmt *Each : S->body()) {
      if (const auto *Goto = dyn_cast<GotoStmt>(Each);
          Goto && Previous && Goto->getLabel()->getStmt() == Previous &&
          isa<NullStmt>(labeledStmt(Previous)))
        Bodies.push_back(Goto);
      Previous = Each;
    }
    return true;
  }
  bool VisitGotoStmt(GotoStmt *S) override {
    const LabelStmt *Label = S->getLabel()->getStmt();
    if (Label && Label->getSubStmt() == S)
      Bodies.push_back(S);
    return true;
  }
  bool VisitStmt(Stmt *S) override {
    const Stmt *Body = nullptr;
    if (const auto *While = dyn_cast<WhileStmt>(S))
      Body = While->getBody();
    else if (const auto *For = dyn_cast<ForStmt>(S); For && !For->getInc())
      Body = For->getBody();
    if (!isa_and_nonnull<NullStmt, CompoundStmt>(Body) ||
        !Body->children().empty())
      return true;
    if (const Expr *Condition = controllingExpression(S);
        !Condition || Condition->isIntegerConstantExpr(Context))
      Bodies.push_back(Body);
    return true;
  }

  const ASTContext &Context;
  std::vector<const Stmt *> Bodies;
};

/// Finds the symbols that may be missing when the program is linked. Aborts the
/// traversal if it starts threads, whose alarms count without a replay.
struct UndefinedSymbolFinder : Visitor {
  bool VisitDeclRefExpr(DeclRefExpr *E) override {
    if (const auto *V = dyn_cast<VarDecl>(E->getDecl())) {
      // Proofs by execution trust the symbols whose names they know.
      if (V->isExternallyVisible() && !V->hasDefinition() &&
          !isSVCompName(V->getName()) &&
          !V->getName().contains("pthread_mutex") &&
          !V->getName().contains("san_") && !V->getName().contains("__san") &&
          !isNamed(V->getName()))
        Found.insert(V->getMostRecentDecl());
    } else if (const auto *F = dyn_cast<FunctionDecl>(E->getDecl())) {
      if (isUnknown(*F) && !F->getBuiltinID() && !isSVCompName(F->getName()))
        Found.insert(F->getMostRecentDecl());
      return !has(*F, Trait::StartsThreads);
    }
    return true;
  }
  llvm::SetVector<const ValueDecl *> Found;
};

} // namespace

ReachableScope::ReachableScope(ASTContext &Context, bool IsEnabled)
    : Context(Context), Outer(Context.getTraversalScope()) {
  if (IsEnabled)
    Context.setTraversalScope(findReachableDecls(Context));
}

ReachableScope::~ReachableScope() { Context.setTraversalScope(Outer); }

bool isWrittenForVerifiers(const ASTContext &Context) {
  return llvm::any_of(Context.getTranslationUnitDecl()->decls(),
                      [](const Decl *D) {
                        const auto *F = dyn_cast<FunctionDecl>(D);
                        return F && isSVCompName(F->getName());
                      });
}

bool isWorthPruning(ASTContext &Context) {
  constexpr int MinUnused = 50;
  if (!isWrittenForVerifiers(Context) ||
      llvm::count_if(Context.getTranslationUnitDecl()->decls(),
                     [&](const Decl *D) {
                       return !D->isReferenced() && !D->isImplicit() &&
                              !Context.getSourceManager().isInSystemHeader(
                                  D->getLocation());
                     }) < MinUnused)
    return false;
  // Assembly and dlsym() can reach code that looks unreachable.
  bool HidesUses = false;
  forEachVisited(Context.getTranslationUnitDecl(), [&](const Stmt *S) {
    if (const auto *E = dyn_cast<DeclRefExpr>(S))
      if (const IdentifierInfo *Name = E->getDecl()->getIdentifier())
        HidesUses |= has(Name->getName(), Trait::LooksUpSymbol);
    if (const auto *Asm = dyn_cast<AsmStmt>(S))
      for (const StringRef Section : {"init", "fini", "tors"})
        HidesUses |=
            StringRef(Asm->generateAsmString(Context)).contains(Section);
  });
  return !HidesUses;
}

bool isInHostLibrary(StringRef Name) {
  // The search includes libc, on which libm depends.
  static void *const Library = dlopen("libm.so.6", RTLD_LAZY);
  return Library && dlsym(Library, Name.str().c_str());
}

void normalizeDialect(RewrittenUnit &Unit) {
  DialectNormalizer(Unit).TraverseDecl(Unit.Context.getTranslationUnitDecl());
}

void exitAtIdleLoops(RewrittenUnit &Unit) {
  ASTContext &Context = Unit.Context;
  for (const NamedDecl *D : lookupGlobal("exit", Context))
    if (!isa<FunctionDecl>(D) || D->hasBody() || D->hasAttr<AliasAttr>() ||
        !cast<FunctionDecl>(D)->getBuiltinID())
      return;
  IdleLoopFinder Finder(Context);
  if (isBareMetal(Context.getTargetInfo().getTriple()) ||
      !Finder.TraverseDecl(Context.getTranslationUnitDecl()) ||
      Finder.Bodies.empty())
    return;
  Unit.Before += "extern void exit(int) __attribute__((__noreturn__));\n";
  // The range of a `goto` does not include its semicolon.
  for (const Stmt *Body : Finder.Bodies)
    Unit.replace(*Body, isa<GotoStmt>(Body) ? Code("exit(0)")
                                            : c::statements("exit(0);"));
}

void trapKernelAssembly(RewrittenUnit &Unit) {
  ASTContext &Context = Unit.Context;
  if (!isWrittenForVerifiers(Context) ||
      !Context.getTargetInfo().getTriple().isX86())
    return;
  const StringRef Privileged[] = {"%gs:",  "%fs:",  "%cr",   "msr",  "cli",
                                  "sti",   "hlt",   "inb ",  "inw ", "inl ",
                                  "outb ", "outw ", "outl ", "call "};
  for (const Decl *D : findReachableDecls(Context))
    if (const auto *F = dyn_cast<FunctionDecl>(D);
        F && F->doesThisDeclarationHaveABody())
      forEachIn(F->getBody(), [&](const Stmt *Each) {
        const auto *S = dyn_cast<GCCAsmStmt>(Each);
        const std::string Text = S ? S->generateAsmString(Context) : "";
        if (StringRef(Text).trim().empty())
          return;
        bool NeedsKernel = llvm::any_of(Privileged, [&](StringRef Part) {
          return StringRef(Text).contains(Part);
        });
        // Such an operand is a constant only after inlining, or without PIE.
        for (unsigned I = 0; I < S->getNumInputs(); ++I)
          NeedsKernel |= S->getInputConstraint(I) == "i" &&
                         !S->getInputExpr(I)->isIntegerConstantExpr(Context);
        if (NeedsKernel)
          Unit.replace(*S, "__asm__ volatile(\"ud2\")");
      });
}

std::string emitFallbacks(ASTContext &Context, bool IsExecuted) {
  constexpr int64_t UnknownSize = 1 << 14;
  UndefinedSymbolFinder Finder;
  if (!isWrittenForVerifiers(Context) ||
      !Finder.TraverseDecl(Context.getTranslationUnitDecl()))
    return "";
  Codes Lines;
  llvm::StringSet<> Done;
  for (const ValueDecl *D : Finder.Found) {
    if (isInHostLibrary(D->getName()) || !Done.insert(D->getName()).second)
      continue;
    const QualType T = D->getType();
    const RecordDecl *Record = T->getAsRecordDecl();
    const int64_t Size = T->isIncompleteType() || T->isFunctionType()
                             ? 0
                             : Context.getTypeSizeInChars(T).getQuantity();
    const bool IsUnsized =
        !T->isFunctionType() &&
        (!Size || (Record && Record->hasFlexibleArrayMember()));
    const std::string Name =
        ((IsUnsized ? "__model_unsized_" : "__model_fallback_") + D->getName())
            .str();
    if (!IsExecuted)
      Lines.push_back(c::statements("extern char $0[];\n", Name));
    else if (T->isFunctionType())
      Lines.push_back(
          c::statements("void $0(void) { __builtin_trap(); }\n", Name));
    else
      Lines.push_back(
          c::statements("char $0[$1] __attribute__((__aligned__(64)));\n", Name,
                        Size + (IsUnsized ? UnknownSize : 0)));
  }
  return Lines.empty()
             ? ""
             : c::paste({modelLineMarker("fallbacks"), c::paste(Lines)}).str();
}

} // namespace transver
