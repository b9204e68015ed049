//===- ModRef.cpp - Interprocedural mod/ref analysis ----------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "analysis/effects/ModRef.h"
#include "support/Compat.h"
#include "support/ModelCode.h"
#include "support/Types.h"
#include "support/ast/Attributes.h"
#include "support/ast/Children.h"
#include "support/ast/LValue.h"
#include "support/ast/Visitor.h"
#include "clang/AST/Attr.h"
#include "clang/Basic/Builtins.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/SetVector.h"

using namespace clang;

namespace transver {

static void unite(llvm::BitVector &Into, const llvm::BitVector &From) {
  if (From.any())
    Into |= From; // BitVector's |= resizes Into if necessary.
}

void Effect::add(HiddenEffect H) {
  if (H && !has(H.K))
    Hidden.insert(
        llvm::find_if(Hidden, [&](HiddenEffect Next) { return Next.K > H.K; }),
        H);
}

bool Effect::has(HiddenEffect::Kind K) const {
  return llvm::any_of(Hidden, [&](HiddenEffect H) { return H.K == K; });
}

void Effect::join(const Effect &Other) {
  unite(Mods, Other.Mods);
  unite(Refs, Other.Refs);
  for (HiddenEffect H : Other.Hidden)
    add(H);
  Errno = Errno ? Errno : Other.Errno;
  ReadsMemory |= Other.ReadsMemory;
  WritesMemory |= Other.WritesMemory;
  Allocates |= Other.Allocates;
  Frees |= Other.Frees;
}

/// Returns true if \p E is an address within the running function's frame.
static bool isFrameAddress(const Expr *E) {
  E = E->IgnoreParenCasts();
  if (const auto *Call = dyn_cast<CallExpr>(E)) {
    const unsigned Id = Call->getBuiltinCallee();
    return Id == Builtin::BI__builtin_frame_address ||
           Id == Builtin::BI__builtin_alloca || Id == Builtin::BIalloca;
  }
  if (const Expr *Object = operandOf(E, UO_AddrOf))
    E = Object;
  const VarDecl *V = E->getType()->isArrayType() || isa<DeclRefExpr>(E)
                         ? baseVariable(E)
                         : nullptr;
  return V && V->hasLocalStorage() &&
         (V->getType()->isArrayType() || E->getType()->isArrayType() ||
          !V->getType()->isPointerType());
}

/// Returns true if \p F converts the address of a local variable to an integer,
/// or uses it in a relational comparison or pointer subtraction. The result of
/// such an operation may differ between calls of \p F.
static bool computesWithOwnAddresses(const FunctionDecl &F) {
  bool Found = false;
  forEachVisited(F.getBody(), [&](const Stmt *S) {
    if (const auto *Cast = dyn_cast<CastExpr>(S))
      Found |= Cast->getCastKind() == CK_PointerToIntegral &&
               isFrameAddress(Cast->getSubExpr());
    if (const auto *B = dyn_cast<BinaryOperator>(S);
        B && (B->isRelationalOp() || B->getOpcode() == BO_Sub) &&
        B->getLHS()->getType()->isPointerType() &&
        B->getRHS()->getType()->isPointerType())
      Found |= isFrameAddress(B->getLHS()) || isFrameAddress(B->getRHS());
  });
  return Found;
}

//===----------------------------------------------------------------------===//
// Calls
//===----------------------------------------------------------------------===//

/// The number of functions beyond which a callee counts as large.
constexpr unsigned MaxSummarizedFunctions = 32;

bool UnitEffects::isLibrary(const FunctionDecl *F) const {
  return F && (!F->hasBody() || (isInlineLibraryFunction(*F) &&
                                 !Targets.takesAddressOf(F->getName())));
}

/// Returns a function without a body that the indirect \p Call may invoke.
const FunctionDecl *UnitEffects::takenExternal(const CallExpr &Call) const {
  for (const FunctionDecl *Taken : Targets.takenExternals())
    if (CallTargets::acceptsArguments(*Taken, Call.getNumArgs()))
      return Taken;
  return nullptr;
}

bool UnitEffects::callsOut(const CallExpr *Call) const {
  const FunctionDecl *F = Call->getDirectCallee();
  if (!F)
    return !Targets.hasMain() || takenExternal(*Call);
  // The linker may replace a weak definition by one from another unit.
  if (F->hasBody())
    return !Targets.hasMain() && F->isWeak();
  return !F->getBuiltinID() && effectOfLibraryCall(*Call) == External::Stateful;
}

/// True if \p List, a va_list, is not simply a variable of the function.
static bool isForeignList(const Expr *List) {
  const VarDecl *V = namedVariable(List->IgnoreParenImpCasts());
  return !V || !V->hasLocalStorage();
}

HiddenEffect UnitEffects::hiddenAt(const CallExpr &Call) const {
  using Kind = HiddenEffect::Kind;
  const auto Classify = [&]() -> HiddenEffect {
    const FunctionDecl *F = Call.getDirectCallee();
    for (const Expr *Argument : Call.arguments())
      if (isArgumentList(Argument->IgnoreParenImpCasts()->getType(),
                         Unit.Context) &&
          isForeignList(Argument))
        return {Kind::ArgumentList};
    if (!F) {
      if (!Targets.hasMain())
        return {Kind::UnknownPointer};
      if (const FunctionDecl *Taken = takenExternal(Call))
        return {Kind::Stateful, Taken};
      bool Unknown = false;
      return {Targets.targets(&Call, Unknown).empty() ? Kind::UnknownPointer
                                                      : Kind::None};
    }
    if (!isLibrary(F))
      return {callsOut(&Call)             ? Kind::Stateful
              : isLarge(Graph.nodeOf(*F)) ? Kind::LargeCallee
                                          : Kind::None,
              F};
    const External Its = effectOfLibraryCall(Call);
    if (Its == External::Output && HasMemoryStreams &&
        !compat::startsWith(F->getName(), "__transver_"))
      return {Kind::Stateful, F};
    if (Its != External::Stateful)
      return {Its == External::Jumps     ? Kind::Jump
              : Its == External::Resizes ? Kind::Resize
                                         : Kind::None,
              F};
    // A library model also draws the results of output, which is not finite.
    if (F->getIdentifier() &&
        compat::startsWith(F->getName(), "__VERIFIER_nondet") &&
        !F->getReturnType()->isVoidType() &&
        !isInLibraryModel(Call, Unit.Context))
      return {Kind::Input, F};
    // CBMC's name for an input. A linker would find a body, which may have state.
    if (!Opts.IsExecuted && F->getIdentifier() &&
        compat::startsWith(F->getName(), "nondet_") && !Call.getNumArgs() &&
        !F->getReturnType()->isVoidType())
      return {has("__VERIFIER_nondet", External::Stateful) ? Kind::Input
                                                           : Kind::None,
              F};
    if (Opts.IsExecuted || Opts.Repeats)
      return {Kind::Stateful, F};
    if (Opts.MayHaveSummary && Opts.MayHaveSummary(Call))
      return {Kind::OtherUnit, F};
    return {reportsEndOfFile(Call) ? Kind::Read
            : has(*F, Trait::TestsEndOfFile) && Call.getType()->isIntegerType()
                ? Kind::EndOfFileTest
                : Kind::Stateful,
            F};
  };
  const auto [Known, IsNew] = OfCall.try_emplace(&Call);
  if (IsNew)
    Known->second = Classify();
  return Known->second;
}

HiddenEffect UnitEffects::hiddenAt(unsigned I, EdgeId E) const {
  using Kind = HiddenEffect::Kind;
  const EdgeFacts F = facts(I).edge(E);
  if (F.IsAsm)
    return {Kind::Assembly};
  if (F.KeepsLiteral)
    return {Kind::Literal};
  if (F.HasCleanup)
    return {Kind::Cleanup};
  if (F.ReadsVolatile && !Opts.Unfair) {
    const Operation &Op = Unit.get(I).Edges[E].Op;
    return {Op.K == Operation::Kind::Evaluate && cast<Expr>(Op.Node)->isLValue()
                ? Kind::Volatile
                : Kind::Atomic};
  }
  if (F.NextArgument && isForeignList(F.NextArgument->getSubExpr()))
    return {Kind::ArgumentList};
  return F.Call ? hiddenAt(*F.Call) : HiddenEffect();
}

bool UnitEffects::isBarrier(HiddenEffect H) const {
  using Kind = HiddenEffect::Kind;
  return H && H.K < (Opts.Repeats ? Kind::Stateful : Kind::Read);
}

bool UnitEffects::isBarrier(unsigned I, EdgeId E) const {
  if (isBarrier(hiddenAt(I, E)))
    return true;
  const CallExpr *Call = facts(I).edge(E).Call;
  const FunctionDecl *F = Call ? Call->getDirectCallee() : nullptr;
  if (!F || isLibrary(F))
    return false;
  const unsigned Callee = Graph.nodeOf(*F);
  std::optional<bool> &Known = Cache[Callee].IsBarrier;
  if (Known)
    return *Known;
  Known = false; // For recursive calls.
  if (of(Callee).Hidden.empty())
    return false;
  const CFA &C = Unit.get(Callee);
  const llvm::BitVector Reached =
      reachedBeforeBarrier(Callee, C.Entry, nullptr);
  bool IsClear = Reached.test(C.Exit);
  // A recursion can repeat its state without ever returning.
  for (EdgeId Next = 0; Next < C.Edges.size() && !IsClear; ++Next)
    IsClear = Reached.test(C.Edges[Next].From) && mayReenter(Callee, Next);
  Known = !IsClear || hasHiddenConstruct(Callee);
  return *Known;
}

llvm::BitVector
UnitEffects::reachedBeforeBarrier(unsigned I, ArrayRef<LocationId> Start,
                                  const llvm::BitVector *Within) const {
  const CFA &C = Unit.get(I);
  llvm::BitVector Reached(C.Locations.size());
  for (SmallVector<LocationId, 16> Work(Start.begin(), Start.end());
       !Work.empty();) {
    const LocationId L = Work.pop_back_val();
    if (Reached.test(L))
      continue;
    Reached.set(L);
    for (EdgeId E : C.Locations[L].Out)
      if ((!Within || Within->test(C.Edges[E].To)) && !isBarrier(I, E))
        Work.push_back(C.Edges[E].To);
  }
  return Reached;
}

llvm::BitVector UnitEffects::leadingTo(unsigned I, ArrayRef<LocationId> Goals,
                                       const llvm::BitVector &Within) const {
  const CFA &C = Unit.get(I);
  llvm::BitVector Leading(C.Locations.size());
  for (SmallVector<LocationId, 16> Work(Goals.begin(), Goals.end());
       !Work.empty();)
    for (EdgeId E : C.Locations[Work.pop_back_val()].In)
      if (const LocationId From = C.Edges[E].From;
          Within.test(From) && !Leading.test(From) && !isBarrier(I, E)) {
        Leading.set(From);
        Work.push_back(From);
      }
  return Leading;
}

const llvm::BitVector &UnitEffects::clearPaths(unsigned I) const {
  std::optional<llvm::BitVector> &Known = Cache[I].ClearPaths;
  if (Known)
    return *Known;
  const CFA &C = Unit.get(I);
  SmallVector<LocationId, 4> Goals = {C.Exit};
  for (EdgeId E = 0; E < C.Edges.size(); ++E)
    if (mayReenter(I, E))
      Goals.push_back(C.Edges[E].To);
  Known = leadingTo(I, Goals, reachedBeforeBarrier(I, C.Entry, nullptr));
  return *Known;
}

/// True if edge \p E of function \p I is a call that may lead back to it within
/// the unit.
bool UnitEffects::mayReenter(unsigned I, EdgeId E) const {
  const CallExpr *Call = facts(I).edge(E).Call;
  if (!Call || isBarrier(hiddenAt(*Call)))
    return false;
  const CallGraph::Node Callee = Graph.nodeOf(*Call);
  return Graph.componentOf(Callee) == Graph.componentOf(I) &&
         (FollowsAllCalls || llvm::is_contained(calleesOf(Callee), I));
}

std::vector<unsigned> UnitEffects::calleesOf(CallGraph::Node N) const {
  llvm::SetVector<unsigned> Reached;
  const auto Add = [&](CallGraph::Node Next) {
    if (Graph.isFunction(Next) ? !isLibrary(Unit.Functions[Next].Decl)
                               : Opts.Repeats || (Targets.hasMain() &&
                                                  Next != Graph.externalNode()))
      Reached.insert(Next);
  };
  Add(N);
  for (size_t I = 0;
       I < Reached.size() &&
       (FollowsAllCalls || Reached.size() <= MaxSummarizedFunctions);
       ++I)
    llvm::for_each(Graph.callees(Reached[I]), Add);
  std::vector<unsigned> Functions;
  llvm::copy_if(Reached, std::back_inserter(Functions),
                [&](unsigned Each) { return Graph.isFunction(Each); });
  return Functions;
}

bool UnitEffects::isLarge(CallGraph::Node N) const {
  std::optional<bool> &Known = Cache[N].IsLarge;
  if (!Known)
    Known = !FollowsAllCalls && calleesOf(N).size() > MaxSummarizedFunctions;
  return *Known;
}

//===----------------------------------------------------------------------===//
// Effects
//===----------------------------------------------------------------------===//

/// Returns the call targets of \p Unit. The same traversal collects the
/// address-taken variables, and the functions that evidently have no loop.
static const CallTargets &
scanUnit(UnitCFAs &Unit, llvm::SetVector<const VarDecl *> &AddressTaken) {
  struct Listener : UnitListener {
    Listener(UnitCFAs &Unit, llvm::SetVector<const VarDecl *> &Into)
        : Unit(Unit), Addresses(Into) {}
    void enter(unsigned I) override {
      Function = I;
      MayLoop = false;
      Labels.clear();
    }
    void leave() override { Unit.Functions[Function].HasNoLoop |= !MayLoop; }
    void visit(const Stmt &S) override {
      Addresses.visit(S);
      if (const auto *Label = dyn_cast<LabelStmt>(&S))
        Labels.insert(Label->getDecl());
      const auto *Goto = dyn_cast<GotoStmt>(&S);
      MayLoop |=
          Goto ? Labels.count(Goto->getLabel())
               : isa<WhileStmt, DoStmt, ForStmt, IndirectGotoStmt, AsmStmt>(S);
    }
    UnitCFAs &Unit;
    AddressCollector Addresses;
    llvm::SmallPtrSet<const LabelDecl *, 8> Labels;
    unsigned Function = 0;
    bool MayLoop = false;
  } Collect(Unit, AddressTaken);
  return Unit.calls(&Collect);
}

UnitEffects::UnitEffects(UnitCFAs &Unit, const EffectOptions &Opts)
    : Unit(Unit), Opts(Opts), Targets(scanUnit(Unit, AddressTaken)),
      Graph(CallGraph::get(Unit)),
      FollowsAllCalls(Targets.hasMain() || Opts.Repeats), Cache(Graph.size()) {
  for (StringRef Name : functionsOf(Trait::OpensMemoryStream))
    if (const FunctionDecl *F = functionNamed(Name, Unit.Context))
      HasMemoryStreams |= F->isReferenced();
  for (const VarDecl *V : fileScopeDecls<VarDecl>(Unit.Context)) {
    Aliases |= isAlias(*V) || V->hasAttr<AsmLabelAttr>();
    // Another unit may pass in its address.
    if (!Targets.hasMain() && V->isExternallyVisible() && V->isReferenced() &&
        !containsVolatile(V->getType(), Unit.Context) &&
        !Unit.Context.getSourceManager().isInSystemHeader(V->getLocation()))
      AddressTaken.insert(V->getCanonicalDecl());
  }
  for (const VarDecl *V : AddressTaken)
    if (!V->hasLocalStorage() && !V->isStaticLocal())
      TakenGlobals.push_back(V);
}

const FunctionFacts &UnitEffects::facts(unsigned I) const {
  std::optional<FunctionFacts> &Known = Cache[I].Facts;
  if (!Known)
    Known = factsOf(Unit.get(I), Unit.Context);
  return *Known;
}

bool UnitEffects::usesOwnAddresses(unsigned I) const {
  std::optional<bool> &Known = Cache[I].UsesOwnAddresses;
  if (!Known)
    Known = computesWithOwnAddresses(*Unit.Functions[I].Decl);
  return *Known;
}

void UnitEffects::setBit(llvm::BitVector &Bits, const VarDecl *V) const {
  const auto [Found, IsNew] =
      BitOf.try_emplace(V->getCanonicalDecl(), Variables.size());
  if (IsNew)
    Variables.push_back(V->getCanonicalDecl());
  if (Bits.size() <= Found->second)
    Bits.resize(Found->second + 1);
  Bits.set(Found->second);
}

void UnitEffects::addOwnEffect(unsigned I, EdgeId E, Effect &Into) const {
  const EdgeFacts F = facts(I).edge(E);
  for (const ReadFact &R : F.Reads)
    Into.ReadsMemory |= !R.Var;
  Into.WritesMemory |= F.Write && !F.Write->Var;
  if (F.Write && F.Write->Var && !F.Write->Var->hasLocalStorage())
    setBit(Into.Mods, F.Write->Var);
  const HiddenEffect Hidden = hiddenAt(I, E);
  Into.add(Hidden);
  if (!F.Call || isBarrier(Hidden))
    return;
  if (Hidden.K == HiddenEffect::Kind::OtherUnit) {
    Into.ReadsMemory = Into.WritesMemory = true;
    return;
  }
  if (Hidden.K == HiddenEffect::Kind::Stateful) {
    if (llvm::any_of(F.Call->arguments(), [](const Expr *Argument) {
          return Argument->getType()->isPointerType();
        }))
      Into.ReadsMemory = Into.WritesMemory = true;
    return;
  }
  if (!isLibrary(F.Call->getDirectCallee()))
    return;
  const External Its = effectOfLibraryCall(*F.Call);
  if (Its == External::NoReturn)
    return;
  Into.Errno = Into.Errno ? Into.Errno : errnoFunction(*F.Call);
  Into.Allocates |= Its == External::Allocates;
  if (Its == External::Frees)
    Into.Frees = Into.WritesMemory = true;
  for (const LibraryAccess &Access : accessesOfLibraryCall(*F.Call)) {
    Into.ReadsMemory = true;
    Into.WritesMemory |= Access.IsWrite;
  }
}

const Effect &UnitEffects::ofBody(unsigned I) const {
  if (Cache[I].Body)
    return *Cache[I].Body;
  Effect &Result = Cache[I].Body.emplace();
  if (isLibrary(Unit.Functions[I].Decl))
    return Result;
  const FunctionFacts &Facts = facts(I);
  // A read that only updates the same variable, as in `n++`, is not a use.
  llvm::DenseMap<const void *, const VarDecl *> Updates;
  for (EdgeId E = 0; E < Facts.size(); ++E)
    if (EdgeFacts F = Facts.edge(E);
        F.Write && F.Assignment && F.OwnValue.K == Sink::Kind::Never)
      Updates[F.Assignment] = F.Write->Var;
  for (EdgeId E = 0; E < Facts.size(); ++E) {
    for (const ReadFact &R : Facts.edge(E).Reads)
      if (R.Var && !R.Var->hasLocalStorage() && R.To.K != Sink::Kind::Never &&
          (R.To.K == Sink::Kind::Always || Updates.lookup(R.To.By) != R.Var))
        setBit(Result.Refs, R.Var);
    addOwnEffect(I, E, Result);
  }
  return Result;
}

void UnitEffects::summarizeAll() const {
  if (!ByComponent.empty())
    return;
  std::vector<Effect> Own;
  for (unsigned I = 0; I < Graph.numFunctions(); ++I) {
    const bool IsInUse = Unit.Functions[I].Automaton != nullptr;
    Own.push_back(ofBody(I));
    // Free the CFA: without a cycle, it is unlikely to be needed again.
    if (!IsInUse && Unit.Functions[I].HasNoLoop && !Graph.isRecursive(I))
      Unit.release(I);
  }
  ByComponent = Graph.summarize(Own);
}

const Effect &UnitEffects::of(CallGraph::Node N) const {
  if (FollowsAllCalls) {
    summarizeAll();
    return ByComponent[Graph.componentOf(N)];
  }
  std::optional<Effect> &Known = Cache[N].Whole;
  if (!Known) {
    Known.emplace();
    for (unsigned I : calleesOf(N))
      Known->join(ofBody(I));
  }
  return *Known;
}

Effect UnitEffects::ofEdge(unsigned I, EdgeId E) const {
  Effect Result;
  addOwnEffect(I, E, Result);
  const CallExpr *Call = facts(I).edge(E).Call;
  if (Call && !isBarrier(hiddenAt(*Call)) &&
      (!isLibrary(Call->getDirectCallee()) ||
       Result.has(HiddenEffect::Kind::Stateful)))
    Result.join(of(Graph.nodeOf(*Call)));
  return Result;
}

} // namespace transver
