//===- FunctionIntervals.cpp - Interval analysis of one function ----------===//
// SPDX-License-Identifier: Apache-2.0

#include "analysis/value/FunctionIntervals.h"
#include "analysis/value/Arguments.h"
#include "analysis/value/ClobberedOperands.h"
#include "analysis/value/LoopCounters.h"
#include "analysis/value/SimpleTermination.h"
#include "analysis/value/UnitScan.h"
#include "support/Library.h"
#include "support/ModelCode.h"
#include "support/ast/LValue.h"
#include "support/ast/Visitor.h"
#include "llvm/ADT/StringExtras.h"

using namespace clang;

namespace transver {

/// Collects a function's constants and globals, and detects unsupported
/// constructs.
class FunctionIntervals::Scanner : public Visitor {
public:
  bool VisitStmt(Stmt *S) override {
    if (const auto *I = dyn_cast<IntegerLiteral>(S))
      if (I->getValue().getActiveBits() < 63)
        Constants.push_back(I->getValue().getZExtValue());
    if (const auto *C = dyn_cast<CharacterLiteral>(S))
      Constants.push_back(C->getValue());
    IsUnsupported |= isa<BlockExpr, CapturedStmt>(S);
    return !IsUnsupported;
  }
  bool VisitCallExpr(CallExpr *E) override {
    const FunctionDecl *F = E->getDirectCallee();
    ReadsInput |= isCallOf(E, Trait::ConsumesInputUnlessEOF) ||
                  isCallOf(E, Trait::ConsumesInputIfPositive);
    IsUnsupported |= F && has(*F, Trait::ReturnsTwice);
    IsUnsupported |= addressedBy(*E) != nullptr;
    if (const VarDecl *V = endPointerVariable(*E))
      --Escapes[V];
    else if (onlyBorrows(*E))
      for (const Expr *Argument : E->arguments())
        if (const VarDecl *V = addressedVariable(Argument))
          --Escapes[V];
    return true;
  }
  bool VisitUnaryOperator(UnaryOperator *E) override {
    IsUnsupported |= isComplexPart(*E);
    if (E->getOpcode() == UO_AddrOf)
      ++Escapes[namedVariable(E->getSubExpr())];
    return true;
  }
  bool VisitDeclRefExpr(DeclRefExpr *E) override {
    if (const VarDecl *V = namedVariable(E); V && V->hasGlobalStorage())
      Globals.insert(V);
    return true;
  }

  std::vector<Wide> Constants;
  llvm::SetVector<const VarDecl *> Globals; ///< Canonical declarations.
  /// How often each variable's address is taken, not counting arguments of
  /// library functions that do not retain it.
  llvm::DenseMap<const VarDecl *, int> Escapes;
  bool IsUnsupported = false;
  bool ReadsInput = false;
};

WideningThresholds thresholdsFor(ArrayRef<const FunctionDecl *> Functions) {
  FunctionIntervals::Scanner Bodies;
  for (const FunctionDecl *F : Functions)
    Bodies.TraverseStmt(F->getBody());
  return WideningThresholds(Bodies.Constants);
}

FunctionIntervals::FunctionIntervals(const FunctionDecl &F,
                                     const GlobalValues &Globals,
                                     const ReturnedValues &Returned,
                                     const CallContext &Caller,
                                     const MemoryRules *Memory)
    : F(F), Context(F.getASTContext()), Globals(Globals), Caller(Caller),
      C(CFA::build(F, Context)),
      Values(Context, Globals, Returned, isModelCode(F)) {
  Scanner Body;
  Body.TraverseStmt(F.getBody());
  ReadsInput = Body.ReadsInput;
  Values.setClobbered(findClobberedOperands(*F.getBody(), Memory));
  State Entry = trackVariables(Body);
  constexpr size_t MaxValues = 1 << 23;
  if (Body.IsUnsupported ||
      C->Locations.size() * std::max<size_t>(Entry.size(), 1) >= MaxValues)
    return;
  Thresholds.emplace(Body.Constants);
  States = dataflow::solve(*C, *this, std::move(Entry));
  dataflow::narrow(*C, *this, States, /*Passes=*/2);
}

/// Assigns an index in the abstract state to each variable that can be tracked,
/// and returns the state at the function's entry.
ValueState FunctionIntervals::trackVariables(const Scanner &Body) {
  llvm::SetVector<const VarDecl *> Escaping;
  addressesTakenIn(F.getBody(), Escaping);
  Escaping.remove_if([&](const VarDecl *V) {
    const auto Count = Body.Escapes.find(V->getCanonicalDecl());
    return Count != Body.Escapes.end() && !Count->second;
  });
  State Entry;
  const auto Track = [&](const VarDecl *V, AbstractValue Value) {
    if (Values.canTrack(*V) && !Escaping.count(V) && Values.track(*V)) {
      Entry.push_back(Value);
      Variables.push_back(V);
    }
  };
  for (unsigned I = 0; I < F.getNumParams(); ++I) {
    const ParmVarDecl *P = F.getParamDecl(I);
    const AbstractValue Type = Values.rangeOf(P->getType());
    AbstractValue Value =
        I < Caller.Arguments.size() ? Caller.Arguments[I] : Type;
    Value.restrictTo(Type.Low, Type.High);
    // The caller's argc is not visible in this function.
    Value.IsBelowArgc = false;
    Track(P, Value);
  }
  if (Caller.IsProgramEntry && F.getNumParams() > 1) {
    const VarDecl *Argc = F.getParamDecl(0)->getCanonicalDecl();
    if (onlyReadsArguments(F) && Values.isTracked(*Argc))
      Values.Arguments = {Argc, F.getParamDecl(1)->getCanonicalDecl()};
    Values.Arguments.StringsIntact = Caller.StringsIntact;
  }
  for (const Edge &E : C->Edges)
    if (E.Op.K == Operation::Kind::Declare)
      Track(E.Op.Var, Values.rangeOf(E.Op.Var->getType()));
  for (const VarDecl *V : Body.Globals)
    if (const auto Global = Globals.Mutable.find(V);
        Global != Globals.Mutable.end())
      Track(V, Global->second.Invariant);
  // A library function is atomic with respect to signal handlers.
  if (Globals.IsSequential || (Globals.HasHandlers && isModelCode(F)))
    for (AccessPath &Path : findAccessPaths(F, Values)) {
      Values.track(std::move(Path));
      Entry.push_back({0, AnyValue.High});
    }
  return Entry;
}

bool FunctionIntervals::join(State &Into, const State &From) const {
  assert(Into.size() == From.size() && "states of different functions");
  bool Changed = false;
  for (unsigned Slot = 0; Slot < Into.size(); ++Slot) {
    const AbstractValue Next = Into[Slot].join(From[Slot]);
    Changed |= !(Next == Into[Slot]);
    Into[Slot] = Next;
  }
  return Changed;
}

bool FunctionIntervals::widen(State &Into, const State &From,
                              const dataflow::MergePoint &At) const {
  // Widen after a few visits at loop heads, and after many visits elsewhere.
  // The latter ensures termination for a cycle that has no marked loop head,
  // which can happen if one of its conditions is constant.
  constexpr unsigned LoopHeadDelay = 2, OtherDelay = 60,
                     MaxThresholdVisits = 100;
  if (At.Visits <= (At.IsLoopHead ? LoopHeadDelay : OtherDelay))
    return join(Into, From);
  bool Changed = false;
  for (unsigned Slot = 0; Slot < Into.size(); ++Slot) {
    AbstractValue &Previous = Into[Slot];
    AbstractValue Next = Previous.join(From[Slot]);
    if (Next == Previous)
      continue;
    const AbstractValue Type = Values.rangeOf(Slot);
    if (Next.Capacity < Previous.Capacity)
      Next.Capacity = 0;
    if (At.Visits <= MaxThresholdVisits) {
      Thresholds->widen(Previous, Next, Type);
    } else {
      Next.Low = Next.Low < Previous.Low ? Type.Low : Next.Low;
      Next.High = Next.High > Previous.High ? Type.High : Next.High;
    }
    Previous = Next;
    Changed = true;
  }
  return Changed;
}

void FunctionIntervals::narrow(State &Into, const State &From) const {
  for (unsigned Slot = 0; Slot < Into.size(); ++Slot)
    if (From[Slot].leq(Into[Slot]))
      Into[Slot] = From[Slot];
}

/// Prints the abstract value of each variable in \p S, omitting the variables
/// that may have any value of their type.
void FunctionIntervals::print(raw_ostream &OS, const State &S) const {
  llvm::ListSeparator Separator;
  for (unsigned Slot = 0; Slot < Variables.size(); ++Slot) {
    const AbstractValue &Value = S[Slot];
    if (Value == Values.rangeOf(Slot))
      continue;
    OS << Separator << Variables[Slot]->getName() << ": ";
    if (Variables[Slot]->getType()->isPointerType()) {
      OS << (Value.isNull() ? "null" : Value.Low > 0 ? "nonnull" : "nullable");
    } else {
      printWide(OS << '[', Value.Low);
      printWide(OS << ", ", Value.High);
      OS << ']';
    }
    if (Value.Capacity)
      OS << " capacity=" << Value.Capacity;
    OS << (Value.IsString ? " string" : "")
       << (Value.IsBelowArgc ? " <argc" : "");
  }
}

std::optional<AbstractValue> FunctionIntervals::returnValue() const {
  const AbstractValue Any = Values.rangeOf(F.getReturnType());
  if (States.empty())
    return Any;
  std::optional<AbstractValue> Result;
  for (const Edge &E : C->Edges) {
    if (E.Op.K != Operation::Kind::FunctionReturn || !States[E.From])
      continue;
    const auto *Return = dyn_cast_or_null<ReturnStmt>(E.Op.Node);
    const AbstractValue Value =
        Return && Return->getRetValue()
            ? Values.valueOf(Return->getRetValue(), *States[E.From])
            : Any;
    Result = Result ? Result->join(Value) : Value;
  }
  return Result;
}

/// Returns true if \p Call may run code that reads the global \p V.
static bool mayReadGlobal(const CallExpr &Call, const VarDecl &V,
                          const IntervalTransfer &Values) {
  const FunctionDecl *F = libraryCallee(Call);
  return !F || isProgramEnd(F->getName()) || Values.mayChange(Call, V);
}

void FunctionIntervals::joinVisibleGlobals(GlobalIntervals &Into) const {
  const auto Join = [&](const VarDecl *V, const AbstractValue &Value) {
    AbstractValue &Joined = Into.try_emplace(V, Value).first->second;
    Joined = interval::join(Joined, Value);
  };
  if (States.empty()) {
    for (const auto &[V, Global] : Globals.Mutable)
      Join(V, Values.rangeOf(V->getType()));
    return;
  }
  for (const Edge &E : C->Edges) {
    const bool IsCall = E.Op.K == Operation::Kind::Call;
    if (!States[E.From] || (!IsCall && !Globals.HasHandlers &&
                            E.Op.K != Operation::Kind::FunctionReturn))
      continue;
    for (const VarDecl *V : Values.trackedGlobals())
      if (!IsCall || Globals.HasCallbacks || Globals.HasHandlers ||
          mayReadGlobal(*cast<CallExpr>(E.Op.Node), *V, Values))
        Join(V, (*States[E.From])[Values.slotOf(V)]);
  }
}

void FunctionIntervals::forEachCall(CallHandler OnCall) const {
  for (const Edge &E : C->Edges) {
    if (E.Op.K != Operation::Kind::Call || (!States.empty() && !States[E.From]))
      continue;
    const auto &Call = *cast<CallExpr>(E.Op.Node);
    llvm::SmallVector<AbstractValue, 4> Arguments;
    if (!States.empty())
      for (const Expr *Argument : Call.arguments())
        Arguments.push_back(Values.valueOf(Argument, *States[E.From]));
    OnCall(Call, Arguments);
  }
}

void FunctionIntervals::recordLoopHeads(KnownValues &Known) const {
  for (LocationId L = 0; L < States.size(); ++L)
    if (const Stmt *Loop = C->Locations[L].Loop;
        Loop && !isa<DoStmt>(Loop) && States[L])
      for (const auto &[V, Value] : llvm::zip(Variables, *States[L]))
        if (V->getType()->isIntegerType() &&
            !Values.rangeOf(V->getType()).leq(Value))
          Known.LoopHeadBounds.push_back({Loop, V, Value.Low, Value.High});
}

/// Returns the loops that consume input in every iteration but the last.
llvm::DenseSet<const Stmt *> FunctionIntervals::findInputLoops() const {
  KnownValues Local;
  for (const auto &[V, Global] : Globals.Mutable)
    Local.MutableGlobals.insert(V);
  for (const Edge &E : C->Edges)
    if (States[E.From])
      recordOperands(E, Values, *States[E.From], isModelCode(F), Local);
  return loopsTakingInput(*F.getBody(), Context, Local);
}

void FunctionIntervals::record(KnownValues &Known, CallHandler OnCall,
                               raw_ostream *Dump) const {
  if (States.empty())
    return forEachCall(OnCall);
  recordLoopHeads(Known);
  if (Dump && dataflow::shouldPrint(F))
    dataflow::print(*Dump, *C, *this, States);

  // A node with several edges is unreachable only if all of them are.
  for (const Edge &E : C->Edges)
    if (E.Op.Node && !States[E.From])
      Known.Unreachable.insert(E.Op.Node);
  LoopCounters Counters(*C, Values, States, Context);
  // A loop that consumes input runs at most once per input byte, plus once to
  // detect the end of the input.
  if (Globals.InputSize && ReadsInput)
    Counters.setIterationLimit(findInputLoops(), Globals.InputSize + 1);
  for (const Edge &E : C->Edges) {
    if (!States[E.From])
      continue;
    Known.Unreachable.erase(E.Op.Node);
    recordOperands(E, Values, Counters.before(E), isModelCode(F), Known);
    if (E.Op.K != Operation::Kind::Call)
      continue;
    const auto &Call = *cast<CallExpr>(E.Op.Node);
    for (const VarDecl *V : Values.trackedGlobals())
      if (Values.mayChange(Call, *V))
        Known.ChangedByCall.insert({&Call, V});
    std::vector<AbstractValue> Arguments;
    for (const Expr *Argument : Call.arguments())
      Arguments.push_back(Values.evaluateArgument(Argument, *States[E.From]));
    OnCall(Call, Arguments);
  }
}

} // namespace transver
