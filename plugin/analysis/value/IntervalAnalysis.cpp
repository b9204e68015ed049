//===- IntervalAnalysis.cpp - Interval analysis ---------------------------===//
// SPDX-License-Identifier: Apache-2.0
//
// The interprocedural part. After classifying the globals, it analyzes the
// functions in four phases:
//
// 1. Callees before callers, with unknown arguments, to find return values.
// 2. The writers of mutable globals, repeatedly, to find an invariant for each.
// 3. All functions, repeatedly, to find non-null parameters and results.
// 4. Callers before callees, propagating arguments, to record the results.
//
//===----------------------------------------------------------------------===//

#include "analysis/value/IntervalAnalysis.h"
#include "analysis/value/Arguments.h"
#include "analysis/value/FunctionIntervals.h"
#include "analysis/value/UnitScan.h"
#include "product/Product.h"
#include "support/Compat.h"
#include "support/ModelCode.h"
#include "support/Sources.h"
#include "support/Types.h"
#include "support/ast/Attributes.h"
#include "clang/AST/Attr.h"
#include "llvm/ADT/STLExtras.h"

using namespace clang;

namespace transver {
namespace {

/// An upper bound of argc on Linux (see utils/models/main.c).
constexpr Wide MaxArguments = 1 << 21;

/// Returns the maximum size in bytes of an input file in the environment model,
/// or 0 if the unit has no such model.
Wide inputSizeOf(ASTContext &Context) {
  for (const NamedDecl *D : lookupGlobal("__model_input_size", Context))
    if (const auto *Size = dyn_cast<EnumConstantDecl>(D))
      return Size->getInitVal().getLimitedValue(~uint64_t(0) >> 1);
  return 0;
}

/// Returns true if the arguments of the direct call \p Call have the types of the parameters, which only a prototype ensures.
bool matchesParameters(const CallExpr &Call) {
  const FunctionDecl *Declared = Call.getDirectCallee(),
                     *Defined = Declared->getDefinition();
  if (!Defined || (Declared->hasPrototype() && Defined->hasWrittenPrototype()))
    return true;
  return std::equal(Call.arg_begin(), Call.arg_end(), Defined->param_begin(),
                    Defined->param_end(),
                    [](const Expr *Argument, const ParmVarDecl *P) {
                      return P->getASTContext().hasSameUnqualifiedType(
                          Argument->getType(), P->getType());
                    });
}

class UnitIntervals {
public:
  UnitIntervals(UnitCFAs &Unit, KnownCallers Callers)
      : Unit(Unit), Context(Unit.Context), Memory(memoryRulesOf(Unit)),
        Scan(Unit),
        IsWholeProgram(Callers == KnownCallers::All && !Scan.CallsOutside) {
    Globals.IsSequential = Callers == KnownCallers::All && !Memory.IsOpen;
    Globals.HasHandlers = Memory.HasOnlyHandlers;
    Globals.KeepsBuffers = Memory.KeepsBuffers;
  }

  KnownValues run(const FunctionDecl *Sample, raw_ostream *Dump) {
    Known.MayRereadInput = mayRereadInput(Context);
    if (!Known.MayRereadInput)
      Globals.InputSize = inputSizeOf(Context);
    classifyGlobals();
    for (const FunctionDecl *F : Scan.Definitions)
      findNonNullTables(*F);
    const std::vector<const FunctionDecl *> Order = orderCallersFirst();
    inferReturnValues(Order);
    inferGlobalInvariants();
    if (!Sample)
      inferNonNull(Order);
    recordFunctions(Order, Sample, Dump);
    for (const auto &[V, Global] : Globals.Mutable)
      Known.MutableGlobals.insert(V);
    return std::move(Known);
  }

private:
  void classifyGlobals();
  std::vector<const FunctionDecl *> orderCallersFirst() const;
  void inferReturnValues(ArrayRef<const FunctionDecl *> Order);
  void inferGlobalInvariants();
  void findNonNullTables(const FunctionDecl &F);
  void inferNonNull(ArrayRef<const FunctionDecl *> Order);
  void addNonNullArguments(const FunctionDecl &F, CallContext &Caller) const;
  bool hasOnlyKnownCalls(const FunctionDecl &F) const;
  void recordFunctions(ArrayRef<const FunctionDecl *> Order,
                       const FunctionDecl *Sample, raw_ostream *Dump);
  void addExternalCalls(const FunctionDecl &F, CallContext &Caller) const;
  bool hasOnlyDirectCalls(const FunctionDecl &F) const;

  /// Returns the functions that call \p F directly. A null entry stands for a
  /// call outside any function.
  ArrayRef<const FunctionDecl *> callersOf(const FunctionDecl &F) const {
    const auto Found = Scan.DirectCallers.find(F.getCanonicalDecl());
    if (Found == Scan.DirectCallers.end())
      return {};
    return Found->second;
  }

  /// Returns true if the global \p V can be named only in this unit's C code.
  bool isPrivate(const VarDecl &V) const {
    return !Scan.HasAssembly && !Scan.Aliased.count(V.getName()) &&
           (IsWholeProgram || !V.isExternallyVisible());
  }

  UnitCFAs &Unit;
  ASTContext &Context;
  const MemoryRules Memory;
  const UnitScan Scan;
  const bool IsWholeProgram;
  GlobalValues Globals;
  ReturnedValues Returned;
  /// For a canonical function, the parameters that no call passes null to.
  llvm::DenseMap<const FunctionDecl *, llvm::BitVector> NonNullParameters;
  KnownValues Known;
};

/// Returns true if every call of \p F is a direct call in this unit.
bool UnitIntervals::hasOnlyDirectCalls(const FunctionDecl &F) const {
  return !Scan.EscapedFunctions.count(F.getCanonicalDecl()) &&
         hasOnlyKnownCalls(F);
}

/// Returns true if every call of \p F is a direct or indirect call in this unit.
bool UnitIntervals::hasOnlyKnownCalls(const FunctionDecl &F) const {
  const FunctionDecl *Canonical = F.getCanonicalDecl();
  if (Scan.EscapedFunctions.count(Canonical) &&
      (!IsWholeProgram || Scan.HasUnknownCallbacks ||
       Scan.LibraryCallbacks.count(Canonical) ||
       (Memory.IsOpen && !Memory.HasOnlyHandlers)))
    return false;
  return !F.isMain() && !Scan.Comparators.count(Canonical) &&
         !F.hasAttr<ConstructorAttr>() && !F.hasAttr<DestructorAttr>() &&
         !F.hasAttr<UsedAttr>() && !Scan.Aliased.count(F.getName()) &&
         (IsWholeProgram || !F.isExternallyVisible());
}

/// Sorts the global variables into those that are never written, those that are
/// written only by name, and the arrays and structs that are only read.
void UnitIntervals::classifyGlobals() {
  const GlobalValues NoGlobals;
  const ReturnedValues NoReturns;
  const IntervalTransfer Constants(Context, NoGlobals, NoReturns,
                                   /*InModel=*/false);
  const auto InitialValue = [&](const VarDecl &V) {
    const Expr *Init = V.getAnyInitializer();
    // Clang also folds references to other constants.
    if (llvm::APSInt Folded; Init && Init->getType()->isIntegerType() &&
                             compat::evaluateInt(*Init, Context, Folded) &&
                             Folded.getBitWidth() <= 64 &&
                             Folded.getActiveBits() < 64)
      return AbstractValue{Folded.getExtValue(), Folded.getExtValue()};
    return Init ? Constants.valueOf(Init, {}) : AbstractValue{0, 0};
  };
  const auto IsUserDefined = [&](const VarDecl &V) {
    const PresumedLoc At =
        Context.getSourceManager().getPresumedLoc(V.getLocation());
    return At.isValid() && !compat::startsWith(At.getFilename(), ModelPrefix);
  };

  const auto IsCallback = [&](const FunctionDecl *F) {
    return F && Scan.EscapedFunctions.count(F);
  };
  const auto ChangesAsynchronously = [&](const VarDecl *V) {
    return Memory.HasOnlyHandlers
               ? !IsWholeProgram || llvm::any_of(Scan.mayWrite(V), IsCallback)
               : Memory.IsOpen;
  };

  if (!Scan.CallsOutside && !Scan.HasAssembly) {
    Globals.GetoptAssignment = Scan.Getopt.only(Scan.WrittenAgain);
    Globals.OnlyGetoptWritesOptind = !Scan.Getopt.WritesOptind;
  }
  if (Memory.HasOnlyHandlers &&
      llvm::none_of(Scan.Defined, [&](const VarDecl *V) {
        return isOptarg(*V) && !ChangesAsynchronously(V->getCanonicalDecl());
      }))
    Globals.GetoptAssignment = nullptr;
  for (const VarDecl *V : Scan.Defined) {
    if (!isPrivate(*V))
      continue;
    const VarDecl *Canonical = V->getCanonicalDecl();
    const QualType T = V->getType();
    if (!Scan.Written.count(Canonical)) {
      if (!T.isVolatileQualified() && !T->isAtomicType() &&
          (T->isPointerType() || T->isIntegralOrEnumerationType()))
        Globals[Canonical] = InitialValue(*V);
    } else if (!ChangesAsynchronously(Canonical) &&
               !Scan.Addressed.count(Canonical) &&
               (IsUserDefined(*V) ||
                (isOptind(*V) && Globals.OnlyGetoptWritesOptind)) &&
               !isAlias(*V) && !V->hasAttr<SectionAttr>()) {
      MutableGlobal &Global = Globals.Mutable[Canonical];
      // inferGlobalInvariants() refines this range later.
      Global.Invariant = Constants.rangeOf(T);
      Global.Initial = InitialValue(*V);
      Global.Writers = Scan.mayWrite(Canonical);
      Global.HasCallbackWriter = llvm::any_of(Global.Writers, IsCallback);
    }
  }
  for (const FunctionDecl *F : Scan.Definitions)
    Globals.HasCallbacks |=
        !isModelCode(*F) &&
        (Scan.EscapedFunctions.count(F->getCanonicalDecl()) ||
         F->hasAttr<DestructorAttr>());
  for (const auto &[V, OtherUses] : Scan.Uses)
    if (V && !OtherUses && V->hasGlobalStorage() &&
        V->getInitializingDeclaration() && isPrivate(*V))
      Globals.OnlyRead.insert(V);
}

/// Finds the local arrays of \p F that are initialized with the addresses of arrays and then only read.
void UnitIntervals::findNonNullTables(const FunctionDecl &F) {
  const auto IsArray = [](const Expr *E) {
    const VarDecl *V = decayedArray(E);
    return V ? !V->isWeak() : isa<StringLiteral>(E->IgnoreParenImpCasts());
  };
  // Consider only the declarations that no jump can bypass.
  for (const Stmt *S : F.getBody()->children()) {
    if (anyIn(S, [](const Stmt *Part) {
          return isa<GotoStmt, IndirectGotoStmt, AsmStmt>(Part);
        }))
      return;
    const auto *Declaration = dyn_cast<DeclStmt>(S);
    if (!Declaration)
      continue;
    for (const Decl *D : Declaration->decls()) {
      const auto *V = dyn_cast<VarDecl>(D);
      const auto *List =
          V ? dyn_cast_or_null<InitListExpr>(V->getInit()) : nullptr;
      const auto *Array =
          List ? Context.getAsConstantArrayType(V->getType()) : nullptr;
      if (Array && V->hasLocalStorage() && !Scan.Uses.lookup(V) &&
          Array->getElementType()->isPointerType() &&
          Array->getSize() == List->getNumInits() &&
          llvm::all_of(List->inits(), IsArray))
        Globals.NonNullTables.insert(V);
    }
  }
}

/// Orders the definitions so that callers precede callees, except in cycles.
std::vector<const FunctionDecl *> UnitIntervals::orderCallersFirst() const {
  std::vector<const FunctionDecl *> Order;
  llvm::DenseSet<const FunctionDecl *> Done;
  const CallGraph &Graph = CallGraph::get(Unit);
  const auto IsLower = [&](const FunctionDecl *A, const FunctionDecl *B) {
    return Graph.componentOf(Graph.nodeOf(*A)) <
           Graph.componentOf(Graph.nodeOf(*B));
  };
  for (std::vector<const FunctionDecl *> Left = Scan.Definitions;
       !Left.empty();) {
    std::vector<const FunctionDecl *> Later;
    for (const FunctionDecl *F : Left) {
      const bool HasPendingCaller =
          llvm::any_of(callersOf(*F), [&](const FunctionDecl *Caller) {
            return Caller && Caller != F->getCanonicalDecl() &&
                   !Done.count(Caller);
          });
      if (HasPendingCaller) {
        Later.push_back(F);
        continue;
      }
      Order.push_back(F);
      Done.insert(F->getCanonicalDecl());
    }
    // Break the topmost cycle, so that the functions below it keep their callers' arguments.
    if (Later.size() == Left.size()) {
      const auto Top = std::max_element(Later.rbegin(), Later.rend(), IsLower);
      Order.push_back(*Top);
      Done.insert((*Top)->getCanonicalDecl());
      Later.erase(std::next(Top).base());
    }
    Left = std::move(Later);
  }
  return Order;
}

void UnitIntervals::inferReturnValues(ArrayRef<const FunctionDecl *> Order) {
  for (const FunctionDecl *F : llvm::reverse(Order)) {
    const std::optional<AbstractValue> Value =
        FunctionIntervals(*F, Globals, Returned, {}, nullptr).returnValue();
    if (!Value && !F->isWeak() && hasOwnBody(*F) && !F->hasAttr<NakedAttr>() &&
        !F->isMultiVersion() && !F->getBuiltinID() &&
        (!F->isExternallyVisible() ||
         (Unit.isWholeProgram() && !F->isInlined())))
      Globals.NeverReturn.insert(F->getCanonicalDecl());
    if (!Value || F->isWeak())
      continue;
    // A function may have both an inline and an external definition.
    const auto [At, IsNew] =
        Returned.try_emplace(F->getCanonicalDecl(), *Value);
    if (!IsNew)
      At->second = At->second.join(*Value);
  }
}

/// Computes MutableGlobal::Invariant as a fixpoint, starting from the initial
/// values.
void UnitIntervals::inferGlobalInvariants() {
  GlobalIntervals Initial;
  llvm::DenseSet<const FunctionDecl *> WriterSet;
  for (auto &[V, Global] : Globals.Mutable) {
    Global.Invariant = Initial[V] = {Global.Initial.Low, Global.Initial.High};
    if (isOptind(*V)) { // getopt() keeps optind non-negative.
      Global.Invariant =
          Initial[V] = {0, valuesOfType(V->getType(), Context).High};
      continue;
    }
    const auto Direct = Scan.Writers.find(V);
    WriterSet.insert(Direct->second.begin(), Direct->second.end());
  }
  std::vector<const FunctionDecl *> Writers;
  for (const FunctionDecl *F : Scan.Definitions)
    if (WriterSet.count(F->getCanonicalDecl()))
      Writers.push_back(F);
  const WideningThresholds Thresholds = thresholdsFor(Writers);
  constexpr unsigned MaxWriters = 200, MaxIterations = 40, WideningDelay = 2;
  for (unsigned Iteration = 0;; ++Iteration) {
    const bool GivesUp =
        Iteration >= MaxIterations || Writers.size() > MaxWriters;
    GlobalIntervals Visible;
    if (!GivesUp)
      for (const FunctionDecl *F : Writers)
        FunctionIntervals(*F, Globals, Returned, {}, nullptr)
            .joinVisibleGlobals(Visible);
    bool Changed = false;
    for (auto &[V, Global] : Globals.Mutable) {
      const AbstractValue Type = valuesOfType(V->getType(), Context);
      AbstractValue Next = GivesUp ? Type : Global.Invariant;
      if (const auto Found = Visible.find(V); Found != Visible.end())
        Next = Next.join(Found->second);
      if (Next.leq(Global.Invariant) || isOptind(*V))
        continue;
      Changed = true;
      if (Iteration >= WideningDelay)
        Thresholds.widen(Global.Invariant, Next, Type);
      Global.Invariant = Next;
    }
    if (Changed)
      continue;
    // One narrowing step.
    for (auto &[V, Global] : Globals.Mutable)
      if (const auto Found = Visible.find(V);
          Found != Visible.end() && !isOptind(*V))
        Global.Invariant = Initial[V].join(Found->second);
    return;
  }
}

/// Finds the parameters and results that are never null, also across recursive and indirect calls. This is a greatest fixpoint: it assumes that all are, and drops the assumptions that a function contradicts.
void UnitIntervals::inferNonNull(ArrayRef<const FunctionDecl *> Order) {
  constexpr size_t MaxFunctions = 600;
  if (!Unit.isWholeProgram() || Scan.HasAssembly || Order.size() > MaxFunctions)
    return;
  llvm::DenseSet<const FunctionDecl *> Stale, NonNullResults;
  for (const FunctionDecl *F : Order)
    if (!Stale.insert(F->getCanonicalDecl()).second) // It has two definitions.
      return;
  for (const FunctionDecl *F : Order) {
    const FunctionDecl *Canonical = F->getCanonicalDecl();
    if (hasOnlyKnownCalls(*F))
      for (const ParmVarDecl *P : F->parameters())
        NonNullParameters[Canonical].push_back(P->getType()->isPointerType());
    if (const auto Result = Returned.find(Canonical);
        Result != Returned.end() && F->getReturnType()->isPointerType() &&
        !Result->second.Low && Result->second.High) {
      Result->second.Low = 1;
      NonNullResults.insert(Canonical);
    }
  }
  const CallGraph &Graph = CallGraph::get(Unit);
  const auto CheckCall = [&](const CallExpr &Call,
                             ArrayRef<AbstractValue> Arguments) {
    for (unsigned Index : Graph.definitionsOf(Graph.nodeOf(Call))) {
      const FunctionDecl *Callee =
          Unit.Functions[Index].Decl->getCanonicalDecl();
      llvm::BitVector &NonNull = NonNullParameters[Callee];
      for (unsigned I = 0; I < NonNull.size(); ++I)
        if (NonNull[I] && (I >= Arguments.size() || Arguments[I].Low <= 0 ||
                           !Call.getArg(I)->getType()->isPointerType())) {
          NonNull.reset(I);
          Stale.insert(Callee);
        }
    }
  };
  for (bool Changed = true; std::exchange(Changed, false);)
    for (const FunctionDecl *F : Order) {
      const FunctionDecl *Canonical = F->getCanonicalDecl();
      if (!Stale.erase(Canonical))
        continue;
      Changed = true;
      CallContext Caller;
      addExternalCalls(*F, Caller);
      addNonNullArguments(*F, Caller);
      const FunctionIntervals Body(*F, Globals, Returned, Caller, nullptr);
      Body.forEachCall(CheckCall);
      if (const auto Result = Body.returnValue();
          Result && Result->Low <= 0 && NonNullResults.erase(Canonical)) {
        Returned[Canonical].Low = 0;
        Stale.insert(callersOf(*F).begin(), callersOf(*F).end());
      }
    }
}

void UnitIntervals::addNonNullArguments(const FunctionDecl &F,
                                        CallContext &Caller) const {
  const llvm::BitVector NonNull =
      NonNullParameters.lookup(F.getCanonicalDecl());
  for (unsigned I : NonNull.set_bits()) {
    if (Caller.Arguments.size() <= I)
      Caller.Arguments.resize(I + 1, AnyValue);
    Caller.Arguments[I].restrictTo(1, AnyValue.High);
  }
}

/// Updates \p Caller with the arguments that \p F receives from outside the
/// program: from the system if \p F is `main`, or from qsort() or a similar
/// function if \p F is a comparator.
void UnitIntervals::addExternalCalls(const FunctionDecl &F,
                                     CallContext &Caller) const {
  if (Scan.EscapedFunctions.count(F.getCanonicalDecl()))
    return;
  constexpr AbstractValue NonNull = {1, AnyValue.High};
  if (Scan.Comparators.count(F.getCanonicalDecl()) && callersOf(F).empty() &&
      !Scan.Aliased.count(F.getName()))
    Caller.Arguments = {NonNull, NonNull};
  Caller.IsProgramEntry =
      (F.isMain() || (!callersOf(F).empty() && F.getName() == RenamedMain)) &&
      llvm::all_of(callersOf(F), [](const FunctionDecl *G) {
        return G && G->isMain() && isModelCode(*G);
      });
  if (!Caller.IsProgramEntry)
    return;
  // The model of main may limit argc (shared/ModelLimits.h). The results must
  // not depend on that limit.
  if (Caller.Arguments.empty())
    Caller.Arguments = {{0, AnyValue.High}, NonNull};
  else
    Caller.Arguments[0].High = std::max(Caller.Arguments[0].High, MaxArguments);
}

void UnitIntervals::recordFunctions(ArrayRef<const FunctionDecl *> Order,
                                    const FunctionDecl *Sample,
                                    raw_ostream *Dump) {
  const bool StringsIntact =
      IsWholeProgram && !Scan.HasAssembly && preservesArgumentStrings(Context);
  llvm::DenseSet<const FunctionDecl *> Done;
  llvm::DenseMap<const FunctionDecl *, CallContext> Calls;
  for (const FunctionDecl *F : Order) {
    const FunctionDecl *Canonical = F->getCanonicalDecl();
    Done.insert(Canonical);
    const bool SawAllCalls =
        hasOnlyDirectCalls(*F) &&
        llvm::all_of(callersOf(*F),
                     [&](const FunctionDecl *G) { return G && Done.count(G); });
    const auto Called = Calls.find(Canonical);
    if (SawAllCalls && Called == Calls.end() && F != Sample &&
        !Scan.HasAssembly) {
      const std::unique_ptr<CFA> C = CFA::build(*F, Context);
      for (const Edge &E : C->Edges)
        if (E.Op.Node)
          Known.Unreachable.insert(E.Op.Node);
      continue;
    }
    CallContext Caller;
    if (SawAllCalls && Called != Calls.end() &&
        !llvm::is_contained(callersOf(*F), Canonical))
      Caller = Called->second;
    Caller.StringsIntact = StringsIntact;
    addExternalCalls(*F, Caller);
    addNonNullArguments(*F, Caller);
    const auto JoinCall = [&](const CallExpr &Call,
                              ArrayRef<AbstractValue> Arguments) {
      const FunctionDecl *Callee = Call.getDirectCallee();
      if (!Callee)
        return;
      if (F == Sample || !matchesParameters(Call))
        Arguments = {};
      const auto [At, IsFirst] = Calls.try_emplace(Callee->getCanonicalDecl());
      CallContext &Joined = At->second;
      if (IsFirst)
        Joined.Arguments = Arguments.vec();
      Joined.Arguments.resize(
          std::min(Joined.Arguments.size(), Arguments.size()), {0, 0});
      for (size_t I = 0; I < Joined.Arguments.size(); ++I)
        Joined.Arguments[I] = Joined.Arguments[I].join(Arguments[I]);
    };
    FunctionIntervals(*F, Globals, Returned, Caller, &Memory)
        .record(Known, JoinCall, Dump);
  }
}

} // namespace

/// Returns the `main` function of a generated harness if the harness is marked
/// as covering only a sample of the possible inputs, and null otherwise.
static const FunctionDecl *findSamplingHarness(const UnitCFAs &CFAs) {
  const SourceManager &SM = CFAs.Context.getSourceManager();
  for (const UnitCFAs::Function &F : CFAs.Functions)
    if (isHarnessMain(*F.Decl))
      for (const Stmt *S : F.Decl->getBody()->children()) {
        const PresumedLoc Place = SM.getPresumedLoc(S->getBeginLoc());
        if (Place.isValid() &&
            compat::startsWith(Place.getFilename(),
                               std::string(ModelPrefix) + "!"))
          return F.Decl;
      }
  return nullptr;
}

KnownValues analyzeValues(UnitCFAs &Unit, KnownCallers Callers,
                          raw_ostream *Dump) {
  return UnitIntervals(Unit, Unit.isWholeProgram() ? Callers
                                                   : KnownCallers::StaticOnly)
      .run(findSamplingHarness(Unit), Dump);
}

} // namespace transver
