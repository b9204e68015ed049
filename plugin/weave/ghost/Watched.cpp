//===- Watched.cpp - Memory checks for separate compilation ---------------===//
// SPDX-License-Identifier: Apache-2.0

#include "weave/ghost/Watched.h"
#include "analysis/effects/CallGraph.h"
#include "shared/code/Fixed.h"
#include "support/Library.h"
#include "support/Types.h"
#include "support/ast/Attributes.h"
#include "weave/ghost/Blocks.h"
#include "weave/unit/Places.h"
#include "weave/unit/SiteText.h"
#include "clang/AST/Attr.h"
#include "clang/Basic/Builtins.h"

using namespace clang;

namespace transver {
namespace {

constexpr c::Fixed WatchedC{
#include "transver/watched.inc"
};

/// Returns the call that registers an object of the current stack frame with
/// the run-time allocator. \p Object is the code for two arguments, the address
/// and the size, and \p Kind names the kind of object.
Code pushText(StringRef Kind, const Code &Object) {
  return c::quote("__transver_watched_push(__transver_$0, $1, "
                  "__builtin_frame_address(0), __builtin_return_address(0))",
                  Kind, Object);
}

bool isAlloca(const CallExpr &Call) {
  const FunctionDecl *F = Call.getDirectCallee();
  return F && F->getBuiltinID() && F->getName().contains("alloca") &&
         Call.getNumArgs() > 0;
}

bool anyWithin(const Stmt *S, llvm::function_ref<bool(const Stmt &)> Is) {
  return S && (Is(*S) || llvm::any_of(S->children(), [&](const Stmt *Child) {
                 return anyWithin(Child, Is);
               }));
}

bool anyAction(const Site &S, llvm::function_ref<bool(const Action &)> Is) {
  return llvm::any_of(S.Reactions, [&](const Reaction &R) {
    return llvm::any_of(R.Alternatives, [&](const Alternative &Alt) {
      return llvm::any_of(Alt.T->Actions, Is);
    });
  });
}

bool adds(const Action &Act) { return usesBuildingBlock(Act, "ADD"); }

/// Returns true if a variable of type \p T may hold a pointer, possibly as an
/// integer.
bool mayHoldPointer(QualType T, const ASTContext &Context) {
  T = Context.getBaseElementType(T);
  return !T->isArithmeticType() ||
         (T->isIntegerType() &&
          Context.getTypeSize(T) == Context.getTypeSize(Context.VoidPtrTy));
}

/// Returns true if the static variable \p V can be registered with the run-time
/// allocator. The variable must belong to this translation unit and occupy
/// exactly the size of its type, and referring to it must add no link-time
/// dependency.
bool canRegisterStatic(const VarDecl &V) {
  const RecordDecl *Record = V.getType()->getAsRecordDecl();
  return V.getIdentifier() && !V.getType()->isIncompleteType() &&
         (V.getType()->isArrayType() ||
          mayHoldPointer(V.getType(), V.getASTContext())) &&
         (V.isUsed() || V.isExternallyVisible()) &&
         V.getStorageClass() != SC_Register && !V.isWeak() &&
         !V.hasAttr<SectionAttr>() && !isAlias(V) &&
         !(Record && Record->hasFlexibleArrayMember()) &&
         !anyWithin(V.getAnyInitializer(), [](const Stmt &S) {
           const auto *Ref = dyn_cast<DeclRefExpr>(&S);
           return Ref && !isa<EnumConstantDecl>(Ref->getDecl());
         });
}

} // namespace

/// The stack objects and jumps of a function.
struct Watched::Body {
  struct Declared {
    const DeclStmt *S;
    const Stmt *Parent; ///< The enclosing block or `for`.
  };
  std::vector<Declared> Declarations;
  llvm::SmallPtrSet<const VarDecl *, 8> Addressed;
  llvm::SmallPtrSet<const Stmt *, 2> Allocas;
  /// The source and target of each jump.
  std::vector<std::pair<SourceLocation, SourceLocation>> Jumps;
  bool IsOpen = false;
  bool HasVLA = false;
  /// True if variables with a `cleanup` attribute can be added to the
  /// function's inner scopes. Some jumps, such as a computed goto, rule that
  /// out.
  bool ScopesTakeGuards = true;
  /// True if variables with a `cleanup` attribute can be added to the function
  /// at all. A `musttail` call rules that out.
  bool TakesGuards = true;

  void walk(const Stmt *S);
  void visit(const Stmt &S);
  void takeAddress(const Expr *LValue);
  bool takesGuard(const Declared &D, const TokenBuffer &Tokens) const;
  void dropUnguardable(const TokenBuffer &Tokens);
};

void Watched::Body::walk(const Stmt *S) {
  if (!S)
    return;
  visit(*S);
  for (const Stmt *Child : S->children()) {
    const Stmt *Bare = Child;
    while (isa_and_nonnull<LabelStmt, SwitchCase>(Bare))
      Bare = isa<LabelStmt>(Bare) ? cast<LabelStmt>(Bare)->getSubStmt()
                                  : cast<SwitchCase>(Bare)->getSubStmt();
    if (isa_and_nonnull<DeclStmt>(Bare) && isa<CompoundStmt, ForStmt>(S))
      Declarations.push_back({cast<DeclStmt>(Bare), S});
    walk(Child);
  }
}

void Watched::Body::visit(const Stmt &S) {
  if (const auto *Unary = dyn_cast<UnaryOperator>(&S)) {
    if (Unary->getOpcode() == UO_AddrOf)
      takeAddress(Unary->getSubExpr());
  } else if (const auto *Cast = dyn_cast<CastExpr>(&S)) {
    if (Cast->getCastKind() == CK_ArrayToPointerDecay)
      takeAddress(Cast->getSubExpr());
  } else if (const auto *Element = dyn_cast<ArraySubscriptExpr>(&S)) {
    if (Element->getBase()->getType()->isVectorType())
      takeAddress(Element->getBase());
  } else if (const auto *Call = dyn_cast<CallExpr>(&S)) {
    if (isAlloca(*Call))
      Allocas.insert(Call);
    IsOpen |= Call->getBuiltinCallee() == Builtin::BI__builtin_frame_address;
  } else if (const auto *Declaration = dyn_cast<DeclStmt>(&S)) {
    for (const Decl *D : Declaration->decls())
      if (const auto *V = dyn_cast<VarDecl>(D)) {
        HasVLA |= V->getType()->isVariablyModifiedType();
        // A variable with a `cleanup` attribute would be accessed by its
        // cleanup function after it has been unregistered from the allocator,
        // so relax the checks for this stack frame.
        IsOpen |= V->hasAttr<CleanupAttr>();
      }
  } else if (const auto *Goto = dyn_cast<GotoStmt>(&S)) {
    Jumps.push_back({Goto->getGotoLoc(), Goto->getLabel()->getLocation()});
  } else if (const auto *Switch = dyn_cast<SwitchStmt>(&S)) {
    for (const SwitchCase *C = Switch->getSwitchCaseList(); C;
         C = C->getNextSwitchCase())
      Jumps.push_back({Switch->getSwitchLoc(), C->getKeywordLoc()});
  } else if (const auto *Asm = dyn_cast<GCCAsmStmt>(&S)) {
    ScopesTakeGuards &= !Asm->isAsmGoto();
  } else if (isa<IndirectGotoStmt>(S)) {
    ScopesTakeGuards = false;
  } else if (isa<OMPExecutableDirective, BlockExpr>(S)) {
    IsOpen = true;
    ScopesTakeGuards = false;
  } else if (const auto *Attributed = dyn_cast<AttributedStmt>(&S)) {
    TakesGuards &= !hasSpecificAttr<MustTailAttr>(Attributed->getAttrs());
  }
}

void Watched::Body::takeAddress(const Expr *E) {
  E = E->IgnoreParens();
  const auto *Member = dyn_cast<MemberExpr>(E);
  const auto *Unary = dyn_cast<UnaryOperator>(E);
  if (Member && !Member->isArrow())
    return takeAddress(Member->getBase());
  if (Unary && Unary->getOpcode() != UO_Deref) // __real__ or __imag__.
    return takeAddress(Unary->getSubExpr());
  if (const auto *Ref = dyn_cast<DeclRefExpr>(E)) {
    const auto *V = dyn_cast<VarDecl>(Ref->getDecl());
    if (V && V->hasLocalStorage())
      Addressed.insert(V);
    return;
  }
  IsOpen |= !Member && !Unary &&
            !isa<ArraySubscriptExpr, clang::StringLiteral, PredefinedExpr>(E);
}

/// Returns true if the variables that \p D declares can be registered with the
/// run-time allocator. That is done by declaring a guard variable after \p D,
/// whose cleanup function unregisters them, so the guard's lifetime must cover
/// all accesses to the variables.
bool Watched::Body::takesGuard(const Declared &D,
                               const TokenBuffer &Tokens) const {
  if (!ScopesTakeGuards || !isa<CompoundStmt>(D.Parent))
    return false;
  const TokenIndex Open = Tokens.indexOf(D.Parent->getBeginLoc()),
                   At = Tokens.indexOf(D.S->getBeginLoc()),
                   Close = Tokens.indexOf(D.Parent->getEndLoc());
  for (auto [FromPlace, ToPlace] : Jumps) {
    const TokenIndex From = Tokens.indexOf(FromPlace),
                     To = Tokens.indexOf(ToPlace);
    if (To > Open && To < Close && (To > At) != (From > At && From < Close))
      return false;
  }
  const bool MentionsItself = anyWithin(D.S, [&](const Stmt &S) {
    const auto *Ref = dyn_cast<DeclRefExpr>(&S);
    return Ref && llvm::is_contained(D.S->decls(), Ref->getDecl()) &&
           Addressed.count(dyn_cast<VarDecl>(Ref->getDecl()));
  });
  return !MentionsItself || !anyWithin(D.S, [](const Stmt &S) {
    const auto *Unary = dyn_cast<UnaryOperator>(&S);
    return isa<CallExpr, ArraySubscriptExpr, MemberExpr>(S) ||
           (Unary && Unary->getOpcode() == UO_Deref);
  });
}

/// Removes the objects that cannot be registered with the allocator from
/// Addressed and Allocas. If there are any, sets IsOpen, which relaxes the
/// checks for this stack frame.
void Watched::Body::dropUnguardable(const TokenBuffer &Tokens) {
  for (const Declared &D : Declarations) {
    llvm::SmallVector<const VarDecl *, 2> Own;
    for (const Decl *Each : D.S->decls())
      if (Addressed.count(dyn_cast<VarDecl>(Each)))
        Own.push_back(cast<VarDecl>(Each));
    if (Own.empty() || takesGuard(D, Tokens))
      continue;
    IsOpen = true;
    for (const VarDecl *V : Own)
      Addressed.erase(V);
  }
  // Do not register the results of alloca() if a size argument has side
  // effects, or if the function has a variable-length array, because leaving
  // the array's scope also frees the memory from later alloca() calls.
  if (llvm::any_of(Allocas, [&](const Stmt *Call) {
        return HasVLA ||
               cast<CallExpr>(Call)->getArg(0)->HasSideEffects(
                   cast<CallExpr>(Call)->getDirectCallee()->getASTContext());
      })) {
    IsOpen = true;
    Allocas.clear();
  }
  if (!TakesGuards) {
    IsOpen = false;
    Addressed.clear();
    Allocas.clear();
  }
}

/// Returns the call graph nodes of the functions that may be on the stack when
/// the program exits.
static llvm::BitVector findEndingFunctions(UnitCFAs &CFAs) {
  const CallGraph &Graph = CallGraph::get(CFAs);
  const auto MayExit = [](const CallExpr *Call) {
    const FunctionDecl *F = Call->getDirectCallee();
    return !F || (!F->hasBody() &&
                  (F->isNoReturn() || externalOf(*F) == External::Stateful ||
                   externalOf(*F) == External::NoReturn));
  };
  std::vector<CallGraph::Node> Exiting = {Graph.externalNode()};
  for (unsigned I = 0; I < Graph.numFunctions(); ++I)
    if (llvm::any_of(CFAs.calls().sitesIn(I).Calls, MayExit))
      Exiting.push_back(I);
  return Graph.reaching(Exiting);
}

Watched::~Watched() = default;

Watched::Watched(UnitWeave &Unit, UnitCFAs &CFAs)
    : Unit(Unit), Bodies(CFAs.Functions.size()), MayEnd(Bodies.size()) {
  for (const Automaton *A : Unit.Automata) {
    UsesWithin |= usesBuildingBlock(*A, "WITHIN");
    UsesLeakCheck |= usesBuildingBlock(*A, "LOST");
  }
  for (unsigned I = 0; I < Bodies.size(); ++I) {
    Bodies[I].walk(CFAs.Functions[I].Decl->getBody());
    Bodies[I].dropUnguardable(Unit.Tokens);
  }
  if (UsesLeakCheck)
    MayEnd = findEndingFunctions(CFAs);
}

Code Watched::function(StringRef OpName) {
  return ("__transver_watched_" + OpName).str();
}

/// Removes possible callees from the site \p S of an indirect call. The
/// instrumentation compares the call's target with the address of each function
/// that the automaton names, and each such reference is a link-time dependency.
/// Therefore only heap functions and functions that the unit already refers to
/// are kept.
static void narrow(Site &S, const ASTContext &Context) {
  auto IsRemote = [&](StringRef Name) {
    const FunctionDecl *F = functionNamed(Name, Context);
    return F && !F->isReferenced() && !has(Name, External::Allocates) &&
           !has(Name, External::Frees) && !has(Name, External::Resizes);
  };
  for (Reaction &R : S.Reactions)
    llvm::erase_if(R.Alternatives, [&](const Alternative &Alt) {
      return !Alt.Guards.empty() && llvm::all_of(Alt.Guards, IsRemote);
    });
  llvm::erase_if(S.Reactions,
                 [](const Reaction &R) { return R.Alternatives.empty(); });
  for (Reaction &R : S.Reactions)
    for (Alternative &Alt : R.Alternatives)
      llvm::erase_if(Alt.Guards, IsRemote);
}

bool Watched::isNeedless(Site &S) const {
  const Automaton &A = *Unit.Automata[S.Automaton];
  const auto *Call = dyn_cast_or_null<CallExpr>(S.E->Op.Node);
  if (!Call || A.BlockSets.empty() || A.States.size() > 1)
    return false;
  narrow(S, Unit.Context);
  if (S.Reactions.empty())
    return true;
  const FunctionDecl *Callee = Call->getDirectCallee();
  if (Callee && isUserSpecified(Callee->getName()) &&
      anyAction(S, [](const Action &Act) {
        return adds(Act) || usesBuildingBlock(Act, "REMOVE") ||
               usesBuildingBlock(Act, "HAS");
      }))
    return true;
  auto Keeps = [](const Action &Act) { return usesBuildingBlock(Act, "KEEP"); };
  return anyAction(S, Keeps) &&
         !anyAction(S, [&](const Action &Act) { return !Keeps(Act); });
}

Code Watched::address(const VarDecl &V) const {
  return c::quote("($0)&$1", Unit.AddressType,
                  Unit.Fresh.renamed(V.getName().str()));
}

Code Watched::guard(StringRef Kind, const Code &Object) {
  return c::statements("unsigned __transver_guard$0 "
                       "__attribute__((cleanup(__transver_watched_pop))) = $1;",
                       ++Count, pushText(Kind, Object));
}

Code Watched::guard(const VarDecl &V) {
  return guard("VARIABLE", c::quote("$0, sizeof $1", address(V),
                                    Unit.Fresh.renamed(V.getName().str())));
}

/// Returns a dummy variable declaration that evaluates \p Expression, for
/// positions where a declaration is allowed but a statement is not.
Code Watched::evaluated(const Code &Expression) {
  return c::statements("int __transver_told$0 = $1;", ++Count, Expression);
}

/// Returns a call that makes the address of \p V escape, so that the optimizer
/// keeps \p V in memory.
Code Watched::keepInMemory(const VarDecl &V) const {
  return c::call(function("stays"), address(V));
}

Code Watched::noteStatic(const VarDecl &V) const {
  if (V.getTLSKind() != VarDecl::TLS_None)
    return c::quote("$0 + 1", keepInMemory(V));
  return c::call(function("static"),
                 {address(V),
                  Unit.Context.getTypeSizeInChars(V.getType()).getQuantity(),
                  "&__transver_unit"});
}

bool unregister(const VarDecl &V, UnitWeave &Unit) {
  if (V.getStorageClass() != SC_Register)
    return true;
  const auto *Parameter = dyn_cast<ParmVarDecl>(&V);
  TokenIndex At = Unit.Tokens.indexOf(V.getBeginLoc());
  const TokenIndex Name = Unit.Tokens.indexOf(V.getLocation());
  while (At < Name && !Unit.Tokens[At].is(tok::kw_register))
    ++At;
  // Among other cases, keep `register` in a parameter such as `register *p`,
  // which has the implicit type int and would not be a declaration without the
  // keyword.
  if (V.hasAttr<AsmLabelAttr>() || At >= Name || Name == Unit.Tokens.size() ||
      (Parameter && Unit.Tokens[At + 1].is(tok::star)))
    return false;
  if (!Unit.Edits.isReplaced({At, At + 1}))
    Unit.Edits.replace({At, At + 1}, Parameter ? " " : "auto");
  return true;
}

void Watched::registerAtEntry(const FunctionDecl &F, const Body &B,
                              bool MayEnd) {
  Codes Text;
  if (UsesLeakCheck && F.isMain() && B.TakesGuards)
    Text.push_back(c::statements(
        "int __transver_guard$0 __attribute__((cleanup("
        "__transver_watched_returns))) = __transver_watched_main(1);",
        ++Count));
  if (UsesWithin && (B.IsOpen || !B.Addressed.empty() || !B.Allocas.empty())) {
    // A returned struct may be stored in the caller's frame, so the checks for
    // that frame must be relaxed too.
    const bool OpensCallers = B.IsOpen && F.getReturnType()->isRecordType();
    Text.push_back(guard(B.IsOpen ? "OPEN_FRAME" : "FRAME",
                         OpensCallers ? "0, 1" : "0, 0"));
  }
  for (const ParmVarDecl *P : F.parameters())
    if (UsesWithin && B.Addressed.count(P))
      Text.push_back(guard(*P));
    else if (MayEnd && P->getIdentifier() &&
             mayHoldPointer(P->getType(), Unit.Context) && unregister(*P, Unit))
      Text.push_back(evaluated(keepInMemory(*P)));
  if (Text.empty())
    return;
  TokenIndex At = Unit.Tokens.indexOf(F.getBody()->getBeginLoc());
  while (Unit.Tokens[At + 1].is(tok::kw___label__))
    while (!Unit.Tokens[++At].is(tok::semi))
      ;
  Unit.Edits.insertLineAfter(At, c::quote("$0 ", c::list(Text, " ")));
}

void Watched::registerDeclarations(const Body &B, bool MayEnd,
                                   bool HasStatics) {
  for (const Body::Declared &D : B.Declarations) {
    const auto *For = dyn_cast<ForStmt>(D.Parent);
    const TokenRange R = Unit.RangeOf.ofStatement(D.S);
    if (R.empty() || (For && !isa<CompoundStmt>(For->getBody())))
      continue;
    Codes Text;
    for (const Decl *Each : D.S->decls()) {
      const auto *V = dyn_cast<VarDecl>(Each);
      if (!V || !V->getIdentifier() || V->hasExternalStorage())
        continue;
      if (V->isStaticLocal()) {
        if (!HasStatics || !canRegisterStatic(*V))
          continue;
        const Code Once = "__transver_once" + std::to_string(++Count);
        Text.append(
            {c::statements("static int $0;", Once),
             evaluated(c::quote("$0 || ($0 = $1)", Once, noteStatic(*V)))});
      } else if (UsesWithin && B.Addressed.count(V)) {
        Text.push_back(guard(*V));
      } else if (MayEnd && mayHoldPointer(V->getType(), Unit.Context) &&
                 unregister(*V, Unit)) {
        Text.push_back(evaluated(keepInMemory(*V)));
      }
    }
    if (!Text.empty())
      Unit.Edits.insertLineAfter(
          For ? Unit.Tokens.indexOf(For->getBody()->getBeginLoc()) : R.End - 1,
          c::quote("$0 ", c::list(Text, " ")));
  }
}

void Watched::addSites(const Body &B, const CFA &C, std::vector<Site> &Sites) {
  std::vector<Site> Own;
  for (const Site &Adds : Sites) {
    if (!anyAction(Adds, adds) ||
        !usesBuildingBlock(*Unit.Automata[Adds.Automaton], "LOST"))
      continue;
    const PresumedLoc At = Unit.Context.getSourceManager().getPresumedLoc(
        locationOf(Adds, *C.Function));
    Site S;
    S.E = Adds.E;
    S.Before = Adds.Before;
    const std::string Where = fileNameInObject(At, Unit.Context.getLangOpts()) +
                              ":" + std::to_string(At.getLine()) + ":" +
                              std::to_string(At.getColumn()) + ": " +
                              Unit.Names[Adds.Automaton];
    S.Upkeep = [Call = c::call(function("place"), c::literal(Where))](
                   const auto &) { return Call; };
    Own.push_back(std::move(S));
  }
  for (const Edge &E : C.Edges) {
    if (!UsesWithin || E.Op.K != Operation::Kind::Call ||
        !B.Allocas.count(E.Op.Node))
      continue;
    Site S;
    S.E = &E;
    S.NeedsValue = true;
    S.Upkeep = [Call = cast<CallExpr>(E.Op.Node),
                OpName = Unit.AddressType](const auto &Text) {
      return pushText("UNTIL_RETURN",
                      c::quote("($0)$1, ($0)($2)", OpName, Text(Call),
                               Text(Call->getArg(0))));
    };
    Own.push_back(std::move(S));
  }
  // Clear the unused stack before a call of `exit`. Stale pointers could
  // otherwise survive in the padding of the stack frames of `exit` and hide
  // leaks.
  for (const Edge &E : C.Edges) {
    const FunctionDecl *Callee =
        UsesLeakCheck && E.Op.K == Operation::Kind::Call
            ? cast<CallExpr>(E.Op.Node)->getDirectCallee()
            : nullptr;
    if (!Callee || !Callee->getIdentifier() || Callee->getName() != "exit")
      continue;
    Site S;
    S.E = &E;
    S.Before = true;
    S.Upkeep = [](const auto &) { return c::call(function("clears")); };
    Own.push_back(std::move(S));
  }
  Sites.insert(Sites.begin(), Own.begin(), Own.end());
}

void Watched::prepare(unsigned I, const CFA &C, std::vector<Site> &Sites) {
  const FunctionDecl &F = *C.Function;
  if (F.hasAttr<NakedAttr>())
    return;
  const bool Stays = UsesLeakCheck && MayEnd.test(I);
  registerAtEntry(F, Bodies[I], Stays);
  registerDeclarations(Bodies[I], Stays,
                       !F.isInlined() || !F.isExternallyVisible());
  addSites(Bodies[I], C, Sites);
}

Code Watched::prologue() const {
  const c::Substitution Words[] = {
      {"WEAK", "extern __attribute__((weak, visibility(\"default\")))"},
      {"INLINE", "extern __inline__ __attribute__((gnu_inline, always_inline, "
                 "no_instrument_function))"},
      {"OPAQUE", "__attribute__((weak, visibility(\"hidden\"), noinline, "
                 "not_tail_called, no_instrument_function))"},
      {"WORD", Unit.AddressType}};
  const bool ChecksAccesses = UsesWithin && Unit.isMonitor();
  return c::list({WatchedC.part("all", Words),
                  ChecksAccesses ? WatchedC.part("accesses", Words) : Code()},
                 "\n");
}

Code Watched::epilogue() const {
  Codes Notes;
  llvm::DenseSet<const VarDecl *> Seen;
  for (const Decl *D : Unit.Context.getTranslationUnitDecl()->decls()) {
    const auto *V = dyn_cast<VarDecl>(D);
    if (!V || V->hasDefinition() == VarDecl::DeclarationOnly ||
        !Seen.insert(V->getCanonicalDecl()).second)
      continue;
    V = V->getDefinition() ? V->getDefinition() : V->getMostRecentDecl();
    if (canRegisterStatic(*V))
      Notes.push_back(noteStatic(*V));
  }
  return Notes.empty()
             ? Code()
             : c::statements("__attribute__((constructor(101))) static void "
                             "__transver_watched_begins(void) $0",
                             c::braces(c::sequence(Notes)));
}

} // namespace transver
