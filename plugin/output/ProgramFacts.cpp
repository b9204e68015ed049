//===- ProgramFacts.cpp - Features that a program uses --------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "output/ProgramFacts.h"
#include "shared/ModelLimits.h"
#include "support/Compat.h"
#include "support/Library.h"
#include "support/ModelCode.h"
#include "support/Reached.h"
#include "support/ast/Attributes.h"
#include "support/ast/Children.h"
#include "support/ast/LValue.h"
#include "support/ast/Visitor.h"
#include "clang/AST/ASTContext.h"
#include "clang/Basic/TargetInfo.h"
#include "llvm/ADT/StringSet.h"
#include "llvm/Support/AtomicOrdering.h"

using namespace clang;

namespace transver {
namespace {

StringRef identifierOf(const NamedDecl &D) {
  return D.getIdentifier() ? D.getName() : StringRef();
}

bool startsWithAny(StringRef Name, ArrayRef<StringRef> Prefixes) {
  return llvm::any_of(Prefixes, [&](StringRef Prefix) {
    return compat::startsWith(Name, Prefix);
  });
}

void appendUnique(std::vector<std::string> &List, StringRef Value) {
  if (!llvm::is_contained(List, Value))
    List.push_back(Value.str());
}

/// Returns the file name after ModelPrefix in the line marker that covers
/// \p Loc, or an empty string if \p Loc is in the user's program.
StringRef modelMarkerAt(const ASTContext &Context, SourceLocation Loc) {
  const PresumedLoc Place = Context.getSourceManager().getPresumedLoc(Loc);
  StringRef File = Place.isValid() ? Place.getFilename() : "";
  return File.consume_front(ModelPrefix) ? File : StringRef();
}

/// Returns the name of the function that a call of \p F enters, which differs
/// from the declared name if \p F is an alias or a weak reference.
StringRef targetNameOf(const FunctionDecl &F) {
  const auto *Alias = findAttribute<AliasAttr>(F);
  return Alias ? Alias->getAliasee() : identifierOf(F);
}

/// Whether the library or the C runtime may call the external definition \p F
/// in place of its own function.
bool replacesLibraryFunction(const FunctionDecl &F) {
  const StringRef Name = identifierOf(F);
  // Library models are external definitions too, but only the program and
  // other models call them.
  return !isModelCode(F) &&
         (isNamed(Name) || F.getBuiltinID() || compat::startsWith(Name, "_") ||
          F.getASTContext().getSourceManager().isInSystemHeader(
              F.getFirstDecl()->getLocation()));
}

/// Whether a jump in \p Body enters the scope of a variable of an inner block.
/// Clang emits no lifetime markers for it, so it keeps its previous value.
bool bypassesDeclaration(const Stmt *Body) {
  // A scope is an interval of preorder positions.
  llvm::DenseMap<const Stmt *, unsigned> Position;
  std::vector<std::pair<const Stmt *, const Stmt *>> Jumps;
  std::vector<std::pair<unsigned, unsigned>> Scopes;
  unsigned Count = 0;
  const auto Walk = [&](const auto &Self, const Stmt *S) -> void {
    if (isa<GotoStmt, LabelStmt, SwitchStmt, SwitchCase>(S))
      Position[S] = Count++;
    if (const auto *Goto = dyn_cast<GotoStmt>(S))
      Jumps.emplace_back(S, Goto->getLabel()->getStmt());
    else if (const auto *Address = dyn_cast<AddrLabelExpr>(S))
      Jumps.emplace_back(Body, Address->getLabel()->getStmt());
    else if (const auto *Switch = dyn_cast<SwitchStmt>(S))
      for (const SwitchCase *Case = Switch->getSwitchCaseList(); Case;
           Case = Case->getNextSwitchCase())
        Jumps.emplace_back(S, Case);
    SmallVector<unsigned, 4> Begins;
    forAllChildren(S, [&](const Stmt *Child) {
      if (S != Body && isa<DeclStmt>(Child))
        Begins.push_back(++Count);
      Self(Self, Child);
    });
    for (const unsigned Begin : Begins)
      Scopes.emplace_back(Begin, Count);
  };
  Walk(Walk, Body);
  for (const auto &Jump : Jumps) {
    const unsigned From = Position.lookup(Jump.first),
                   To = Position.lookup(Jump.second);
    for (const auto &[Begin, End] : Scopes)
      if (Begin <= To && To < End && (From < Begin || End <= From))
        return true;
  }
  return false;
}

/// Returns true if the linker may replace \p D, which belongs to the user's program.
bool isWeakDefinition(const NamedDecl &D) {
  const auto *F = dyn_cast<FunctionDecl>(&D);
  const auto *V = dyn_cast<VarDecl>(&D);
  return D.hasAttr<WeakAttr>() &&
         (F ? F->isThisDeclarationADefinition()
            : V && V->isThisDeclarationADefinition()) &&
         modelMarkerAt(D.getASTContext(), D.getLocation()).empty() &&
         !has(identifierOf(D), Trait::Aborts) &&
         !compat::startsWith(identifierOf(D), "__transver_");
}

/// Returns true if \p E may order memory accesses less than sequential consistency does.
bool isWeaklyOrdered(const AtomicExpr &E, const ASTContext &Context) {
  const auto IsWeak = [&](const Expr *Given) {
    llvm::APSInt Order;
    return !compat::evaluateInt(*Given, Context, Order) ||
           Order != int(llvm::AtomicOrderingCABI::seq_cst);
  };
  return E.getOp() != AtomicExpr::AO__c11_atomic_init &&
         (IsWeak(E.getOrder()) || (E.isCmpXChg() && IsWeak(E.getOrderFail())));
}

/// Records the features of the declarations that it traverses.
class FeatureCollector : public Visitor {
public:
  FeatureCollector(ASTContext &Context, reported::ProgramFacts &Facts)
      : Context(Context), Facts(Facts) {}

  bool VisitAsmStmt(AsmStmt *) override {
    Facts.HasAssembly = true;
    return true;
  }

  bool VisitNamedDecl(NamedDecl *D) override {
    Facts.HasAssembly |= hasSignificantAsmLabel(*D);
    Facts.HasCleanups |= D->hasAttr<CleanupAttr>();
    if (isWeakDefinition(*D))
      appendUnique(Facts.ModelAssumptions, "weak-definitions");
    Facts.HasConstructors |= runsOutsideMain(*D);
    Facts.HasExitHandlers |= D->hasAttr<DestructorAttr>();
    // Verifiers ignore an entry in .init_array, like the equivalent assembly.
    Facts.HasAssembly |= isa<VarDecl>(D) && runsOutsideMain(*D);
    return true;
  }

  bool VisitFunctionDecl(FunctionDecl *F) override {
    if (F->doesThisDeclarationHaveABody() && !isModelCode(*F)) {
      IsInMain = F->isMain() || identifierOf(*F) == RenamedMain;
      if (F->getBuiltinID() && !F->isInlined())
        appendUnique(Facts.ModelAssumptions, "no-builtins");
      // These hide indeterminate values from MemorySanitizer.
      if (F->hasAttr<NoSanitizeAttr>() ||
          F->hasAttr<DisableSanitizerInstrumentationAttr>())
        Facts.Untestable = "a function that disables sanitizers";
      else if (bypassesDeclaration(F->getBody()))
        Facts.Untestable = "a jump past a declaration";
    }
    if (F->isMain())
      Facts.UsesMainParameters |=
          llvm::any_of(F->parameters(),
                       [](const ParmVarDecl *P) { return P->isReferenced(); });
    return true;
  }

  bool VisitStmt(Stmt *S) override {
    const auto *E = dyn_cast<Expr>(S);
    if (!E)
      return true;
    if (const auto *Atomic = dyn_cast<AtomicExpr>(E);
        Atomic && isWeaklyOrdered(*Atomic, Context) && isInProgram(*E))
      appendUnique(Facts.ModelAssumptions, "weak-atomics");
    if (isa<VAArgExpr>(E) && isInProgram(*E))
      Facts.UsesVaArg = true;
    if (E->isGLValue() && isVolatile(E->getType()) && isInProgram(*E))
      Facts.HasVolatile = true;
    if (isa<clang::BinaryOperator>(E) && E->getType()->isFloatingType() &&
        mayRoundOtherwise() && isInProgram(*E))
      appendUnique(Facts.ModelAssumptions, "plain-rounding");
    if (E->isLValue() && E->getType()->isIntegerType() &&
        findOverlaidPointer(E) && isInProgram(*E))
      appendUnique(Facts.ModelAssumptions, "opaque-pointers");
    return true;
  }

  bool VisitCallExpr(CallExpr *Call) override {
    // A call is visited before the references in its arguments.
    Callee = Call->getCallee()->IgnoreParenImpCasts();
    if (calls(*Call, Trait::SeedsRandom) && Call->getNumArgs() == 1)
      markSeeds(*Call->getArg(0));
    if (const FunctionDecl *F = Call->getDirectCallee();
        F && !hasOwnBody(*F) && has(*F, Trait::SeedsRandom) &&
        Call->getNumArgs() == 1) {
      ++Facts.Seedings;
      Facts.MayRepeatSeed |=
          Call->getArg(0)->isEvaluatable(Context) ||
          (!IsInMain && !Call->getArg(0)->HasSideEffects(Context));
    }
    // The harnesses define this function with an int parameter.
    if (calls(*Call, "__VERIFIER_assume") && Call->getNumArgs() == 1)
      if (const QualType T = Call->getArg(0)->getType();
          T->isFloatingType() ||
          Call->getDirectCallee()->getASTContext().getTypeSize(T) > 32)
        Facts.Untestable = "an assumption that is not an int";
    return true;
  }

  bool VisitDeclRefExpr(DeclRefExpr *E) override {
    Facts.HasAssembly |= hasSignificantAsmLabel(*E->getDecl());
    if (const auto *F = dyn_cast<FunctionDecl>(E->getDecl()))
      noteFunction(*F, *E);
    return true;
  }

private:
  static bool calls(const CallExpr &Call, StringRef Name) {
    const FunctionDecl *F = Call.getDirectCallee();
    return F && identifierOf(*F) == Name && !hasOwnBody(*F);
  }
  static bool calls(const CallExpr &Call, Trait T) {
    const FunctionDecl *F = Call.getDirectCallee();
    return F && has(*F, T) && !hasOwnBody(*F);
  }

  static bool isVolatile(QualType T) {
    const RecordDecl *Record = T->getAsRecordDecl();
    return T.isVolatileQualified() || (Record && Record->hasVolatileMember());
  }

  /// Returns true if the target or a flag lets Clang keep excess precision,
  /// fuse operations or reorder them.
  bool mayRoundOtherwise() const {
    const TargetInfo &Target = Context.getTargetInfo();
    return !Target.hasFeature("sse2") || Target.hasFeature("fma") ||
           Context.getLangOpts().AllowFPReassoc ||
           Context.getLangOpts().AllowRecip;
  }

  /// Whether \p E is outside the library models.
  bool isInProgram(const Expr &E) const {
    return modelMarkerAt(Context, E.getExprLoc()).empty();
  }

  /// Finds the calls `time(NULL)` that affect nothing but the value of \p Seed.
  void markSeeds(const Expr &Seed) {
    const Expr *E = Seed.IgnoreParenCasts();
    if (const auto *Call = dyn_cast<CallExpr>(E)) {
      if (calls(*Call, Trait::ReadsClock) && Call->getNumArgs() == 1 &&
          Call->getArg(0)->IgnoreParenCasts()->isNullPointerConstant(
              Context, Expr::NPC_NeverValueDependent))
        Seeds.insert(Call->getCallee()->IgnoreParenImpCasts());
    } else if (const auto *Op = dyn_cast<clang::BinaryOperator>(E)) {
      if (Op->isAdditiveOp() || Op->isBitwiseOp() || Op->isShiftOp() ||
          Op->isMultiplicativeOp())
        markSeeds(*Op->getLHS());
      // A divisor or shift count decides whether the operation is defined.
      if (Op->isAdditiveOp() || Op->isBitwiseOp() || Op->getOpcode() == BO_Mul)
        markSeeds(*Op->getRHS());
    }
  }

  void noteFunction(const FunctionDecl &F, const DeclRefExpr &Use) {
    const StringRef Name = targetNameOf(F);
    if (compat::startsWith(Name, ModelLimitPrefix))
      return appendUnique(Facts.ModelLimits, Name);
    if (Name == "__builtin_longjmp")
      Facts.Untestable = "__builtin_longjmp";
    if (Name == "__VERIFIER_assume" && &Use != Callee)
      Facts.Untestable = "an indirect assumption";
    Facts.CallsMain |= Name == "main";
    Facts.CallsRealLibrary |= compat::startsWith(Name, "__model_real_");
    Facts.ReportsPreconditions |= Name == "__transver_need";
    Facts.UsesTime |= has(Name, Trait::ReadsClock) && !Seeds.count(&Use);
    Facts.HasThreads |= has(Name, Trait::StartsThreads);
    if (has(Name, Trait::CreatesPthread) && &Use != Callee && isInProgram(Use))
      appendUnique(Facts.ModelAssumptions, "indirect-threads");
    Facts.HasExitHandlers |=
        has(Name, Trait::RegistersExitHandler) && isInProgram(Use);
    Facts.SetsMutexType |= has(Name, Trait::SetsMutexType);
    Facts.MayBlock |=
        has(Name, Trait::Waits) && has(Name, Trait::IsInThreadLibrary);
    if (Facts.WaitFunction.empty() && has(Name, Trait::WaitsForCount) &&
        isInProgram(Use))
      Facts.WaitFunction = Name.str();
    if ((has(Name, External::Frees) || has(Name, External::Resizes) ||
         has(Name, Trait::ResizesArray)) &&
        isInProgram(Use))
      Facts.Frees = true;
    Facts.Allocates |=
        (has(Name, External::Allocates) || has(Name, External::Resizes) ||
         has(Name, Trait::AllocatesAt1) || has(Name, Trait::AllocatesInside)) &&
        !hasOwnBody(F) && isInProgram(Use);
    Facts.IsVerificationTask |=
        compat::startsWith(Name, "__VERIFIER_") && isInProgram(Use);
    // A helper of the program that calls abort() excludes no execution.
    if (Name.contains("assume") && isInProgram(Use) && !hasOwnBody(F))
      Facts.HasAssumptions = true;
  }

  ASTContext &Context;
  reported::ProgramFacts &Facts;
  /// References to time() whose result only seeds the random number generator.
  llvm::DenseSet<const Expr *> Seeds;
  const Expr *Callee = nullptr; ///< Of the latest call.
  bool IsInMain = false;
};

/// Records the features that matter even if they occur in unreachable code.
struct UnitFeatureCollector : Visitor {
  UnitFeatureCollector(ASTContext &Context, reported::ProgramFacts &Facts)
      : Context(Context), Facts(Facts) {}

  /// The linker needs a definition of every input function that is referenced.
  bool VisitDeclRefExpr(DeclRefExpr *E) override {
    StringRef Name = identifierOf(*E->getDecl());
    if (Name.consume_front("__VERIFIER_nondet_") && !Name.empty())
      appendUnique(Facts.Nondet, Name);
    return true;
  }

  /// A library model states an assumption by declaring an enumerator. The
  /// static analyses rely on the assumption wherever that declaration exists.
  bool VisitNamedDecl(NamedDecl *D) override {
    if (isa<EnumConstantDecl>(D))
      for (const ModelAssumption &Each : ModelAssumptions)
        if (D->getName() == Each.Enumerator)
          appendUnique(Facts.ModelAssumptions, Each.Name);
    return true;
  }

  /// An assembler directive such as `.pushsection .init_array` takes effect
  /// without being executed. Every directive contains a period.
  bool VisitAsmStmt(AsmStmt *S) override {
    Facts.HasAssembly |=
        !Context.getSourceManager().isInSystemHeader(S->getAsmLoc()) &&
        StringRef(S->generateAsmString(Context)).contains('.');
    return true;
  }

  ASTContext &Context;
  reported::ProgramFacts &Facts;
};

} // namespace

reported::ProgramFacts combineFacts(const reported::ProgramFacts &Input,
                                    reported::ProgramFacts Output) {
  // The instrumentation scans memory through volatile pointers, which does
  // not make the program's behavior depend on its environment.
  Output.HasVolatile = Input.HasVolatile;
  Output.HasExitHandlers = Input.HasExitHandlers;
  Output.Seedings = Input.Seedings;
  Output.MayRepeatSeed = Input.MayRepeatSeed;
  Output.Untestable = Input.Untestable;
  Output.IsVerificationTask = Input.IsVerificationTask;
  // Generated code has weak definitions of its own, and one thread sees its own accesses in order.
  llvm::erase_if(Output.ModelAssumptions, [&](const std::string &Name) {
    return Name == "weak-definitions"
               ? !llvm::is_contained(Input.ModelAssumptions, Name)
               : Name == "weak-atomics" && !Input.HasThreads;
  });
  Output.HasOnlyChoices = Input.Nondet.empty() && !Output.Nondet.empty();
  return Output;
}

bool runsOutsideMain(const Decl &D) {
  // The library's error() calls this hook, but its model does not.
  if (const auto *V = dyn_cast<VarDecl>(&D);
      V && has(identifierOf(*V), Trait::HoldsCallback))
    return V->hasInit() || V->isReferenced();
  const auto *Section = D.getAttr<SectionAttr>();
  return D.hasAttr<ConstructorAttr>() || D.hasAttr<DestructorAttr>() ||
         D.hasAttr<IFuncAttr>() ||
         (Section &&
          (Section->getName() == ".init" || Section->getName() == ".fini" ||
           startsWithAny(Section->getName(),
                         {".preinit_array", ".init_array", ".fini_array",
                          ".ctors", ".dtors"})));
}

std::vector<Decl *> findReachableDecls(ASTContext &Context) {
  const auto All = Context.getTranslationUnitDecl()->decls();
  bool HasMain = false;
  llvm::StringSet<> AliasTargets;
  for (const Decl *D : All) {
    if (const auto *F = dyn_cast<FunctionDecl>(D))
      HasMain |= F->isMain() && F->hasBody();
    if (const auto *Alias = D->getAttr<AliasAttr>())
      AliasTargets.insert(Alias->getAliasee());
    if (const auto *IFunc = D->getAttr<IFuncAttr>())
      AliasTargets.insert(IFunc->getResolver());
  }
  const auto IsRoot = [&](const Decl &D) {
    if (isa<FileScopeAsmDecl>(D) || runsOutsideMain(D) ||
        D.hasAttr<SectionAttr>() || D.hasAttr<UsedAttr>())
      return true;
    const auto *Value = dyn_cast<ValueDecl>(&D);
    if (!Value)
      return false;
    if (AliasTargets.count(identifierOf(*Value)))
      return true;
    const auto *F = dyn_cast<FunctionDecl>(Value);
    if (!F)
      return !HasMain && Value->isExternallyVisible();
    if (!F->doesThisDeclarationHaveABody())
      return false;
    // A static local can register a constructor even if F is never called.
    if (llvm::any_of(F->decls(),
                     [](const Decl *Local) { return runsOutsideMain(*Local); }))
      return true;
    const bool IsExternal =
        F->isExternallyVisible() &&
        (!F->isInlined() || F->isInlineDefinitionExternallyVisible());
    return F->isMain() || hasSignificantAsmLabel(*F) ||
           (IsExternal && (!HasMain || replacesLibraryFunction(*F)));
  };
  Decls Reachable;
  for (const Decl *D : All)
    if (IsRoot(*D))
      Reachable.insert(D);
  for (unsigned I = 0; I < Reachable.size(); ++I) {
    const Decls Next = namedIn(*Reachable[I]);
    Reachable.insert(Next.begin(), Next.end());
  }
  std::vector<Decl *> InOrder;
  llvm::copy_if(All, std::back_inserter(InOrder),
                [&](const Decl *D) { return Reachable.count(D); });
  return InOrder;
}

reported::ProgramFacts collectProgramFacts(ASTContext &Context) {
  reported::ProgramFacts Facts;
  FeatureCollector Features(Context, Facts);
  for (Decl *D : findReachableDecls(Context)) {
    Facts.HasAssembly |= isa<FileScopeAsmDecl>(D);
    Features.TraverseDecl(D);
    if (Facts.ImpreciselyChecked.empty())
      Facts.ImpreciselyChecked = findImpreciselyChecked(*D).str();
  }
  UnitFeatureCollector(Context, Facts)
      .TraverseDecl(Context.getTranslationUnitDecl());
  return Facts;
}

reported::LinkedCode collectLinkedCode(ASTContext &Context) {
  reported::LinkedCode Linked;
  Linked.HasModels = llvm::any_of(
      Context.getTranslationUnitDecl()->decls(), [&](const Decl *D) {
        return !modelMarkerAt(Context, D->getLocation()).empty();
      });
  if (!Linked.HasModels)
    return Linked;
  // Stubs and the harness annotate statements with line markers.
  const auto ReadMarker = [&](const Stmt *S) {
    StringRef Marker = modelMarkerAt(Context, S->getBeginLoc());
    if (Marker.consume_front("+"))
      appendUnique(Linked.PointerStubs, Marker);
    else if (Marker.consume_front("!"))
      appendUnique(Linked.HarnessLimits, Marker);
  };
  for (Decl *D : findReachableDecls(Context)) {
    StringRef Marker = modelMarkerAt(Context, D->getLocation());
    if (Marker.empty() || !isa<FunctionDecl>(D))
      continue;
    // `=f()` marks a wrapper that lets the allocation function f fail.
    if (Marker.consume_back(StubSuffix) && !compat::startsWith(Marker, "="))
      appendUnique(Linked.Stubs, Marker);
    forEachVisited(D, ReadMarker);
  }
  return Linked;
}

} // namespace transver
