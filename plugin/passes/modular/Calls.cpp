//===- Calls.cpp - How the functions call each other ----------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "analysis/effects/CallGraph.h"
#include "analysis/effects/LibraryCalls.h"
#include "passes/link/TaskIdioms.h"
#include "passes/modular/Structure.h"
#include "support/Compat.h"
#include "support/ModelCode.h"
#include "support/Types.h"
#include "support/ast/Attributes.h"
#include "support/ast/BitFields.h"
#include "support/ast/Children.h"
#include "support/ast/Visitor.h"
#include "weave/unit/OtherUnits.h"
#include "clang/AST/StmtOpenMP.h"

using namespace clang;

namespace transver::modular {

static bool isInSystemHeader(const FunctionDecl &F) {
  return F.getASTContext().getSourceManager().isInSystemHeader(
      F.getFirstDecl()->getLocation());
}

bool isInlineOnly(const FunctionDecl &Definition) {
  return Definition.isExternallyVisible() && Definition.isInlined() &&
         !Definition.isInlineDefinitionExternallyVisible();
}

static bool replacesAllocator(const FunctionDecl &F) {
  return F.isExternallyVisible() && hasOwnBody(F) &&
         has(F.getName(), Trait::IsReplaceableAllocator);
}

static bool isErrorHook(const Stmt *S) {
  const auto *V = declOf<VarDecl>(S);
  return V && has(V->getName(), Trait::HoldsCallback);
}

CallStructure::CallStructure(Program &P, UnitCFAs &Unit,
                             const FunctionDecl *Entry)
    : P(P), Unit(Unit),
      IsClosed(Entry && Entry->isMain() && !hasOtherUnits(P.Context)),
      IsTask(isWrittenForVerifiers(P.Context)),
      SetsErrorHook(
          anyInUserCode(P.Context, isErrorHook) ||
          llvm::any_of(
              fileScopeDecls<VarDecl>(P.Context), [](const VarDecl *V) {
                return V->hasInit() && has(V->getName(), Trait::HoldsCallback);
              })) {
  llvm::StringSet<> Aliased;
  for (const FunctionDecl *F : fileScopeDecls<FunctionDecl>(P.Context))
    Aliased.insert(definingSymbolOf(*F));
  const bool HasAssembly = !fileScopeDecls<FileScopeAsmDecl>(P.Context).empty();
  for (const UnitCFAs::Function &Each : Unit.Functions) {
    const FunctionDecl &F = *Each.Decl;
    if (replacesAllocator(F))
      Allocators.push_back(&F);
    const bool RunsUnasked =
        findAttribute<ConstructorAttr>(F) || findAttribute<DestructorAttr>(F);
    const bool IsOwn =
        !P.Context.getSourceManager().isInSystemHeader(F.getLocation());
    if (Entry ? &F == Entry || (Entry->isMain() && RunsUnasked) : IsOwn)
      // A static function is checked for the calls that it has.
      if (Entry || F.isExternallyVisible() || !F.isReferenced() ||
          RunsUnasked || HasAssembly || findAttribute<UsedAttr>(F) ||
          findAttribute<AsmLabelAttr>(F) || Aliased.count(F.getName()) ||
          Unit.calls().isEnteredFromOutside(Unit.indexOf(F)))
        addRoot(F);
  }
  if (!Entry)
    for (const FunctionDecl *Taken : Unit.calls().takenFunctions())
      if (const FunctionDecl *Definition = Taken->getDefinition())
        addRoot(*Definition);
  if (Entry && Entry->isMain())
    addImplicitRoots();
  for (size_t I = 0; I < P.Storage.size(); ++I)
    scan(P.Storage[I]);
  for (Function &F : P.Storage) {
    if (!Numbers.count(&F))
      order(F);
    F.IsExported = !Entry && F.IsOpen && F.Decl.isExternallyVisible() &&
                   !F.Decl.isWeak() && !isInlineOnly(F.Decl);
  }
  for (const auto &[From, To, At] : Indirect)
    if (llvm::is_contained(From->Component, To))
      From->Problems.emplace_back(At, "this call may start a recursion");
}

/// Returns true if the processor selects one of several bodies for \p F.
static bool hasVersions(const FunctionDecl &F) {
  return F.isMultiVersion() && !F.hasAttr<TargetClonesAttr>();
}

Function &CallStructure::functionOf(const FunctionDecl &Definition) {
  Function *&Known = ByDecl[&Definition];
  if (Known)
    return *Known;
  Known = &P.Storage.emplace_back(Definition);
  Known->Name = Definition.getNameAsString();
  if (Definition.hasAttr<OverloadableAttr>() || hasVersions(Definition) ||
      !llvm::isASCII(Known->Name))
    Known->Name = "function" + std::to_string(P.Storage.size());
  return *Known;
}

void CallStructure::addRoot(const FunctionDecl &Definition) {
  Function &F = functionOf(Definition);
  if (!std::exchange(F.IsOpen, true))
    P.Roots.push_back(&F);
}

/// Returns true if the functions to which \p V points run at the start or the end.
static bool isStartupTable(const VarDecl *V) {
  const auto *Section = findAttribute<SectionAttr>(*V);
  return Section &&
         llvm::any_of(
             ArrayRef<StringRef>(
                 {".init_array", ".preinit_array", ".fini_array", ".ctors",
                  ".dtors", "__mod_init_func", "__mod_term_func", ".CRT$"}),
             [&](StringRef Name) { return Section->getName().contains(Name); });
}

static bool hasStartupTable(const ASTContext &Context) {
  return llvm::any_of(fileScopeDecls<VarDecl>(Context), isStartupTable) ||
         anyInUserCode(Context, [](const Stmt *S) {
           return llvm::any_of(variablesDeclaredBy(S), isStartupTable);
         });
}

bool hasHiddenCalls(const ASTContext &Context) {
  return hasStartupTable(Context) ||
         llvm::any_of(fileScopeDecls<FunctionDecl>(Context),
                      [&](const FunctionDecl *F) {
                        return F->hasAttr<IFuncAttr>() || hasVersions(*F) ||
                               (replacesAllocator(*F) &&
                                !isWrittenForVerifiers(Context));
                      });
}

/// Adds the functions that the loader or the library may call in a whole program.
void CallStructure::addImplicitRoots() {
  for (const FunctionDecl *Allocator : Allocators)
    addRoot(*Allocator);
  for (const FunctionDecl *F : fileScopeDecls<FunctionDecl>(P.Context))
    if (const auto *Indirection = F->getAttr<IFuncAttr>())
      for (const UnitCFAs::Function &Each : Unit.Functions)
        if (Each.Decl->getName() == Indirection->getResolver())
          addRoot(*Each.Decl);
  if (hasStartupTable(P.Context))
    for (const FunctionDecl *Taken : Unit.calls().takenFunctions())
      if (const FunctionDecl *Definition = Taken->getDefinition())
        addRoot(*Definition);
}

bool runsCode(const Expr &E, const ASTContext &Context) {
  return E.HasSideEffects(Context) ||
         anyIn(&E, [](const Stmt *S) { return isa<CallExpr, StmtExpr>(S); });
}

/// Returns true if evaluating the array bounds in \p T has side effects.
static bool hasActiveBound(QualType T, const ASTContext &Context) {
  if (T.isNull() || !T->isVariablyModifiedType())
    return false;
  if (const auto *Of = dyn_cast<TypeOfExprType>(T);
      Of && runsCode(*Of->getUnderlyingExpr(), Context))
    return true;
  if (const QualType Plainer = T.getSingleStepDesugaredType(Context);
      Plainer != T)
    return hasActiveBound(Plainer, Context);
  if (const auto *Array = dyn_cast<VariableArrayType>(T);
      Array && Array->getSizeExpr() && runsCode(*Array->getSizeExpr(), Context))
    return true;
  return hasActiveBound(
      isa<ArrayType>(T)      ? cast<ArrayType>(T)->getElementType()
      : isa<FunctionType>(T) ? cast<FunctionType>(T)->getReturnType()
      : isa<AtomicType>(T)   ? cast<AtomicType>(T)->getValueType()
                             : T->getPointeeType(),
      Context);
}

static bool hasHiddenCode(const Decl &D) {
  const auto *Name = dyn_cast<TypedefNameDecl>(&D);
  const auto *V = dyn_cast<VarDecl>(&D);
  const auto *Parameter = dyn_cast<ParmVarDecl>(&D);
  return cleanupOf(D) || D.hasAttr<BlocksAttr>() ||
         hasActiveBound(Parameter ? Parameter->getOriginalType()
                        : V       ? V->getType()
                        : Name    ? Name->getUnderlyingType()
                                  : QualType(),
                        D.getASTContext());
}

/// Returns a description of \p S if it cannot be lowered, and otherwise null.
static const char *findObstacle(const Stmt &S, const ASTContext &Context) {
  const FunctionDecl *Callee = directCalleeOf(&S);
  const auto *Assembly = dyn_cast<GCCAsmStmt>(&S);
  const auto *Declaration = dyn_cast<DeclStmt>(&S);
  const auto *Size = dyn_cast<UnaryExprOrTypeTraitExpr>(&S);
  if (isa<IndirectGotoStmt>(S) || (Assembly && Assembly->isAsmGoto()))
    return "a computed jump";
  if (usesDisputedBitField(S, Context))
    return DisputedBitField;
  if (Callee && (Callee->hasAttr<ReturnsTwiceAttr>() ||
                 has(*Callee, Trait::ReturnsTwice)))
    return "a call that returns twice";
  if (isa<BlockExpr, CapturedStmt, OMPExecutableDirective, MSAsmStmt,
          SEHTryStmt>(S))
    return "this extension of C";
  if ((Declaration &&
       llvm::any_of(Declaration->decls(),
                    [](Decl *D) { return hasHiddenCode(*D); })) ||
      (isa<ExplicitCastExpr, CompoundLiteralExpr, VAArgExpr>(S) &&
       hasActiveBound(cast<Expr>(S).getType(), Context)) ||
      (Size && Size->getTypeOfArgument()->isVariablyModifiedType() &&
       (Size->isArgumentType()
            ? hasActiveBound(Size->getArgumentType(), Context)
            : runsCode(*Size->getArgumentExpr(), Context))))
    return "code in a type or an attribute";
  const auto *For = dyn_cast<ForStmt>(&S);
  const auto IsJump = [](const Stmt *Inner) {
    return isa<BreakStmt, ContinueStmt, GotoStmt>(Inner);
  };
  if (loopBody(&S) && (anyIn(controllingExpression(&S), IsJump) ||
                       (For && (anyIn(For->getInc(), IsJump) ||
                                anyIn(For->getInit(), IsJump)))))
    return "a jump in the header of a loop";
  return nullptr;
}

void CallStructure::scan(Function &F) {
  const auto GiveUp = [&](SourceLocation At, const Twine &What) {
    if (!std::exchange(F.IsOpaque, true))
      F.Problems.emplace_back(At, (What + " is not analyzed").str());
  };
  if (hasVersions(F.Decl))
    GiveUp(F.Decl.getLocation(), "a function with several versions");
  for (const ParmVarDecl *Parameter : F.Decl.parameters())
    if (hasHiddenCode(*Parameter))
      GiveUp(Parameter->getLocation(), "code in a type");
  forEachIn(F.Decl.getBody(), [&](const Stmt *S) {
    if (const char *Obstacle = findObstacle(*S, P.Context))
      GiveUp(S->getBeginLoc(), Obstacle);
  });
  forEachOutsideSizeof(F.Decl.getBody(), [&](const Stmt *S) {
    if (const auto *Call = dyn_cast<CallExpr>(S))
      Targets[Call] = classify(F, *Call);
    if (const auto *Assembly = dyn_cast<GCCAsmStmt>(S);
        Assembly && Assembly->generateAsmString(P.Context) != "")
      F.Problems.emplace_back(S->getBeginLoc(), "assembly is not analyzed");
  });
  findLoops(F);
}

void CallStructure::addIndirectCall(Function &F, const FunctionDecl &Definition,
                                    SourceLocation At) {
  Function &Callee = functionOf(Definition);
  Callee.IsOpen = true;
  F.Callees.insert(&Callee);
  Indirect.emplace_back(&F, &Callee, At);
}

static bool matchesParameters(const CallExpr &Call, const FunctionDecl &F) {
  const ASTContext &Context = F.getASTContext();
  return Call.getNumArgs() >= F.getNumParams() &&
         Context.hasSameUnqualifiedType(Call.getType(), F.getReturnType()) &&
         llvm::all_of(F.parameters(), [&](const ParmVarDecl *P) {
           const QualType Passed =
               Call.getArg(P->getFunctionScopeIndex())->getType();
           return Context.hasSameUnqualifiedType(Passed, P->getType()) ||
                  (Passed->isIntegerType() && P->getType()->isIntegerType() &&
                   Context.getTypeSize(Passed) >=
                       Context.getTypeSize(P->getType()) &&
                   !P->getType()->isBooleanType());
         });
}

Target CallStructure::classify(Function &F, const CallExpr &Call) {
  const CallGraph &Graph = CallGraph::get(Unit);
  const CallGraph::Node N = Graph.nodeOf(Call);
  const FunctionDecl *Named = Call.getDirectCallee();
  if (Named && (!Graph.isFunction(N) || isInlineLibraryFunction(*Named)))
    return classifyExternal(F, Call, *Named);
  if (Graph.isFunction(N)) {
    const FunctionDecl &Definition = *Unit.Functions[N].Decl;
    if (isInlineOnly(Definition))
      F.Replaceable.insert(Definition.getNameAsString());
    if (Definition.isWeak()) {
      F.Problems.emplace_back(Call.getBeginLoc(),
                              "the linker may replace this callee");
    } else if (Named && matchesParameters(Call, Definition)) {
      F.Callees.insert(&functionOf(Definition));
      functionOf(Definition).IsCalled = true;
      return {Target::Defined, &functionOf(Definition)};
    }
    addIndirectCall(F, Definition, Call.getBeginLoc());
    return {};
  }
  // A pointer may also come from the library, or be converted from another type.
  if (!IsClosed || !Unit.calls().takenExternals().empty() ||
      namesAny(P.Context, Trait::LooksUpSymbol) ||
      Graph.definitionsOf(N).empty())
    F.Problems.emplace_back(Call.getBeginLoc(),
                            "the callee of this call is unknown");
  if (IsClosed)
    for (const FunctionDecl *Taken : Unit.calls().takenFunctions())
      if (const FunctionDecl *Definition = Taken->getDefinition();
          Definition && Definition->getNumParams() <= Call.getNumArgs())
        addIndirectCall(F, *Definition, Call.getBeginLoc());
  return {};
}

/// Returns true for a struct of function pointers, such as that of fopencookie().
static bool hasCallbacks(QualType T) {
  const RecordDecl *Record = T->getAsRecordDecl();
  return Record && llvm::any_of(Record->fields(), [](const FieldDecl *Field) {
           return Field->getType()->isFunctionPointerType();
         });
}

Target CallStructure::classifyExternal(Function &F, const CallExpr &Call,
                                       const FunctionDecl &Callee) {
  const std::string Name = Callee.getNameAsString();
  const auto Object = [&](const Twine &Text) {
    F.Problems.emplace_back(Call.getBeginLoc(), Text.str());
    return Target();
  };
  if (isAlias(Callee) || hasSignificantAsmLabel(Callee) || !llvm::isASCII(Name))
    return Object("the callee of this call is unknown");
  // A name such as `warn` may also belong to another unit.
  if (CallTargets::mayCallBack(Callee) && !isUserSpecified(Name) &&
      !isProgramEnd(Name) &&
      !(isInTable(Name) && (IsTask || isInSystemHeader(Callee) ||
                            compat::startsWith(Name, "__")))) {
    F.Foreign.insert(Name);
    return {};
  }
  if (!IsClosed && !compat::startsWith(Name, "__"))
    F.FromLibrary.insert(Name);
  if (has(Callee, Trait::WaitsIndefinitely) ||
      has(Callee, Trait::IsInThreadLibrary))
    return Object(Name + "() may wait forever");
  if (has(Callee, Trait::StartsAsyncCode))
    return Object("the code that " + Name + "() starts is not analyzed");
  if (SetsErrorHook && has(Callee, Trait::MayExit))
    return Object("the function that " + Name + "() calls is unknown");
  Target Found{Target::Library};
  // A stream allocates its buffer. The other stateful functions have any effect anyway.
  if (effectOfLibraryCall(Call) == External::Output ||
      has(Callee, Trait::DuplicatesString))
    for (const FunctionDecl *Allocator : Allocators) {
      addIndirectCall(F, *Allocator, Call.getBeginLoc());
      Found = {};
    }
  for (const Expr *Argument : Call.arguments()) {
    if (hasCallbacks(Argument->getType()))
      return Object("the functions that " + Name + "() calls are unknown");
    if (!Argument->getType()->isFunctionPointerType())
      continue;
    const auto *Passed = declOf<FunctionDecl>(Argument->IgnoreParenCasts());
    if (!Passed || !Passed->getDefinition() || Passed->isWeak())
      return Object("the function that " + Name + "() calls is unknown");
    addIndirectCall(F, *Passed->getDefinition(), Call.getBeginLoc());
    Found = {};
  }
  return Found;
}

/// Tarjan's algorithm. Returns the lowest number on the stack that \p F reaches.
unsigned CallStructure::order(Function &F) {
  const unsigned Own = Numbers.size();
  unsigned Lowest = Numbers[&F] = Own;
  Stack.push_back(&F);
  for (Function *Callee : F.Callees)
    if (Callee->Component.empty())
      Lowest = std::min(Lowest, Numbers.count(Callee) ? Numbers[Callee]
                                                      : order(*Callee));
  if (Lowest < Own)
    return Lowest;
  const auto First = llvm::find(llvm::reverse(Stack), &F).base() - 1;
  const std::vector<Function *> Component(First, Stack.end());
  Stack.erase(First, Stack.end());
  const unsigned Id = P.NextId++;
  for (Function *Member : Component) {
    Member->Component = Component;
    Member->IsRecursive = Component.size() > 1 || F.Callees.count(&F);
    Member->Recursion.Id = Id;
    Member->Recursion.At = Member->Decl.getLocation();
    Member->Recursion.Tag = "call";
    P.Functions.push_back(Member);
  }
  return Lowest;
}

} // namespace transver::modular
