//===- ModRef.cpp - What a call can do ------------------------------------===//

#include "analysis/effects/ModRef.h"
#include "support/Formats.h"
#include "support/Visitor.h"
#include "clang/AST/Attr.h"
#include "clang/Basic/Builtins.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/SetVector.h"

using namespace clang;

namespace transver {

static void unite(llvm::BitVector &Into, const llvm::BitVector &From) {
  if (From.any())
    Into |= From; // grows as needed
}

static void setBit(llvm::BitVector &Bits, unsigned Bit) {
  if (Bits.size() <= Bit)
    Bits.resize(Bit + 1);
  Bits.set(Bit);
}

void Effect::join(const Effect &Other) {
  unite(Mods, Other.Mods);
  unite(Refs, Other.Refs);
  unite(Stateful, Other.Stateful);
  ReadsMemory |= Other.ReadsMemory;
  WritesMemory |= Other.WritesMemory;
  HasAsm |= Other.HasAsm;
  Jumps |= Other.Jumps;
  ReadsVolatile |= Other.ReadsVolatile;
  HasCleanup |= Other.HasCleanup;
  KeepsLiteral |= Other.KeepsLiteral;
  Allocates |= Other.Allocates;
  CallsUnknown |= Other.CallsUnknown;
  CallsOut |= Other.CallsOut;
  UsesOwnAddresses |= Other.UsesOwnAddresses;
}

/// The addresses of its own variables are numbers to it: no two activations
/// have the same.
static bool computesWithOwnAddresses(const FunctionDecl &F) {
  struct Finder : Visitor {
    bool Found = false;
    static bool isOwn(const Expr *E) {
      E = E->IgnoreParenCasts();
      if (const auto *Call = dyn_cast<CallExpr>(E)) {
        const FunctionDecl *Callee = Call->getDirectCallee();
        switch (Callee ? Callee->getBuiltinID() : 0) {
        case Builtin::BI__builtin_frame_address:
        case Builtin::BI__builtin_alloca:
        case Builtin::BIalloca:
          return true;
        default:
          return false;
        }
      }
      if (const auto *U = dyn_cast<UnaryOperator>(E))
        if (U->getOpcode() == UO_AddrOf)
          E = U->getSubExpr();
      const VarDecl *V = E->getType()->isArrayType() || isa<DeclRefExpr>(E)
                             ? baseVariable(E)
                             : nullptr;
      return V && V->hasLocalStorage() &&
             (V->getType()->isArrayType() || E->getType()->isArrayType() ||
              !V->getType()->isPointerType());
    }
    bool VisitCastExpr(CastExpr *Cast) override {
      Found |= Cast->getCastKind() == CK_PointerToIntegral &&
               isOwn(Cast->getSubExpr());
      return !Found;
    }
    bool VisitBinaryOperator(BinaryOperator *B) override {
      if ((B->isRelationalOp() || B->getOpcode() == BO_Sub) &&
          B->getLHS()->getType()->isPointerType() &&
          B->getRHS()->getType()->isPointerType())
        Found |= isOwn(B->getLHS()) || isOwn(B->getRHS());
      return !Found;
    }
  } Addresses;
  Addresses.TraverseStmt(F.getBody());
  return Addresses.Found;
}

//===----------------------------------------------------------------------===//
// Calls
//===----------------------------------------------------------------------===//

UnitCalls::UnitCalls(UnitCFAs &Unit)
    : Targets(Unit.calls()), GoesOut(Unit.Functions.size()) {
  llvm::append_range(CalledBack, Targets.calledBack());
  llvm::sort(CalledBack);
}

void UnitCalls::add(llvm::ArrayRef<const CallExpr *> Own) {
  const unsigned I = Callees.size();
  Callees.emplace_back();
  Inside.emplace_back();
  // Some functions are called at many places, and some calls may go anywhere.
  llvm::BitVector Set(GoesOut.size());
  for (const CallExpr *Call : Own) {
    CallInfo &Info = CallInfos[Call];
    findCallees(Call, Info.Callees);
    if (callsOut(Call))
      GoesOut.set(I);
    // (What a function without a body calls, it calls back.)
    const FunctionDecl *F = Call->getDirectCallee();
    if (bool Unknown; !F || F->hasBody())
      llvm::append_range(Inside[I], Targets.targets(Call, Unknown));
    for (unsigned Callee : Info.Callees)
      Set.set(Callee);
  }
  for (unsigned Callee : Set.set_bits())
    Callees[I].push_back(Callee);
}

void UnitCalls::findCallees(const CallExpr *Call,
                            std::vector<unsigned> &Into) const {
  const FunctionDecl *F = Call->getDirectCallee();
  if (F && !F->hasBody() && externalOf(*F) != External::Stateful)
    return;
  if (!F && !Targets.hasMain()) {
    // What a pointer can hold, and code of another unit, which calls back: that
    // is all of the former, too.
    Into = CalledBack;
    return;
  }
  bool Unknown;
  llvm::append_range(Into, Targets.targets(Call, Unknown));
  if (!F || !F->hasBody() || !callsOut(Call))
    return;
  llvm::append_range(Into, CalledBack);
  llvm::sort(Into);
  Into.erase(std::unique(Into.begin(), Into.end()), Into.end());
}

bool UnitCalls::callsOut(const CallExpr *Call) const {
  const FunctionDecl *F = Call->getDirectCallee();
  if (!F)
    return !Targets.hasMain() || externalOfCall(Call) != External::Pure;
  if (F->hasBody()) // another unit may have the definition that counts
    return Targets.isPart() && F->isWeak();
  return !F->getBuiltinID() && externalOfCall(Call) == External::Stateful;
}

External UnitCalls::externalOfCall(const CallExpr *Call) const {
  const FunctionDecl *F = Call->getDirectCallee();
  if (F && F->hasBody())
    return External::Pure;
  if (!F) {
    for (const FunctionDecl *Taken : Targets.takenExternals())
      if (Taken->getNumParams() == Call->getNumArgs() || Taken->isVariadic() ||
          !Taken->hasPrototype())
        return External::Stateful;
    return External::Pure;
  }
  External What = externalOf(*F);
  if (What != External::Output)
    return What;
  if (F->isVariadic())
    return printfMayWrite(*Call) ? External::Stateful : What;
  // vprintf() and vfprintf() take the format before the va_list.
  if (F->getName().contains("printf") && Call->getNumArgs() >= 2)
    if (const auto *Format = dyn_cast<StringLiteral>(
            Call->getArg(Call->getNumArgs() - 2)->IgnoreParenCasts());
        Format && Format->getCharByteWidth() == 1 &&
        printfMayWrite(Format->getString(), F->getASTContext()))
      return External::Stateful;
  return What;
}

/// Tarjan's algorithm with an explicit stack; a component is finished after all
/// that it reaches.
unsigned UnitCalls::findComponents() {
  unsigned N = Callees.size(), Counter = 0, Count = 0;
  ComponentOf.assign(N, ~0u);
  Recursive.assign(N, false);
  std::vector<unsigned> Number(N, 0), Low(N, 0), Stack;
  std::vector<std::pair<unsigned, unsigned>> Frames;
  for (unsigned Root = 0; Root < N; ++Root) {
    if (Number[Root])
      continue;
    Frames.push_back({Root, 0});
    Number[Root] = Low[Root] = ++Counter;
    Stack.push_back(Root);
    while (!Frames.empty()) {
      unsigned I = Frames.back().first;
      if (Frames.back().second < Callees[I].size()) {
        unsigned To = Callees[I][Frames.back().second++];
        if (To == I)
          Recursive[I] = true;
        if (!Number[To]) {
          Number[To] = Low[To] = ++Counter;
          Stack.push_back(To);
          Frames.push_back({To, 0});
        } else if (ComponentOf[To] == ~0u) {
          Low[I] = std::min(Low[I], Number[To]);
        }
        continue;
      }
      Frames.pop_back();
      if (!Frames.empty())
        Low[Frames.back().first] = std::min(Low[Frames.back().first], Low[I]);
      if (Low[I] != Number[I])
        continue;
      bool Several = Stack.back() != I;
      for (unsigned Member = ~0u; Member != I;) {
        Member = Stack.back();
        Stack.pop_back();
        ComponentOf[Member] = Count;
        if (Several)
          Recursive[Member] = true;
      }
      ++Count;
    }
  }
  llvm::BitVector Set(N);
  for (auto &[Call, Info] : CallInfos) {
    for (unsigned Callee : Info.Callees)
      Set.set(ComponentOf[Callee]);
    for (unsigned K : Set.set_bits())
      Info.Components.push_back(K);
    Set.reset();
  }
  return Count;
}

//===----------------------------------------------------------------------===//
// Effects
//===----------------------------------------------------------------------===//

UnitEffects::UnitEffects(UnitCFAs &Unit) : Calls(Unit) {
  unsigned N = Unit.Functions.size();
  Facts.resize(N);
  OwnAddresses.resize(N);
  std::vector<Effect> Own(N);
  auto VariableBit = [&](const VarDecl *V) {
    auto [Found, New] =
        BitOf.try_emplace(V->getCanonicalDecl(), Variables.size());
    if (New)
      Variables.push_back(V->getCanonicalDecl());
    return Found->second;
  };
  for (unsigned I = 0; I < N; ++I) {
    const CFA &C = Unit.get(I);
    Facts[I] = factsOf(C, Unit.Context);
    AddressTaken.insert(Facts[I].AddressTaken.begin(),
                        Facts[I].AddressTaken.end());
    // Nothing comes of a value that is only used to make the next one.
    llvm::DenseMap<const void *, const VarDecl *> Updates;
    for (EdgeId E = 0; E < C.Edges.size(); ++E)
      if (EdgeFacts F = Facts[I].edge(E);
          F.Write && F.Assignment && F.OwnValue.K == Sink::Kind::Never)
        Updates[F.Assignment] = F.Write->Var;
    std::vector<const CallExpr *> Made;
    for (EdgeId E = 0; E < C.Edges.size(); ++E) {
      EdgeFacts F = Facts[I].edge(E);
      if (F.isNothing())
        continue;
      for (const ReadFact &R : F.Reads)
        if (R.Var && !R.Var->hasLocalStorage() && R.To.K != Sink::Kind::Never &&
            (R.To.K == Sink::Kind::Always ||
             Updates.lookup(R.To.By) != R.Var)) {
          setBit(Own[I].Refs, VariableBit(R.Var));
          Wanted.insert(R.Var->getCanonicalDecl());
        }
      if (F.Write && F.Write->Var && !F.Write->Var->hasLocalStorage())
        setBit(Own[I].Mods, VariableBit(F.Write->Var));
      Own[I].join(ownEffect(I, E));
      if (F.Call)
        Made.push_back(F.Call);
    }
    Calls.add(Made);
    Own[I].UsesOwnAddresses = computesWithOwnAddresses(*C.Function);
    OwnAddresses[I] = Own[I].UsesOwnAddresses;
    if (Unit.Functions[I].HasNoLoop)
      Unit.release(I); // few are asked again
  }
  Others = Calls.Targets.startsOthers();
  // Addresses that initialise file-scope variables.
  for (const Decl *D : Unit.Context.getTranslationUnitDecl()->decls()) {
    const auto *V = dyn_cast<VarDecl>(D);
    Aliases |= V && (V->hasAttr<AliasAttr>() || V->hasAttr<WeakRefAttr>() ||
                     V->hasAttr<AsmLabelAttr>());
    if (V && V->getInit())
      namedAddressesTakenIn(V->getInit(), AddressTaken);
  }
  Effects.resize(Calls.findComponents());
  for (unsigned I = 0; I < N; ++I)
    Effects[Calls.componentOf(I)].join(Own[I]);
  std::vector<std::vector<unsigned>> Members(Effects.size());
  for (unsigned I = 0; I < N; ++I)
    Members[Calls.componentOf(I)].push_back(I);
  for (unsigned K = 0; K < Effects.size(); ++K)
    for (unsigned I : Members[K])
      for (unsigned Callee : Calls.callees(I))
        if (Calls.componentOf(Callee) != K)
          Effects[K].join(Effects[Calls.componentOf(Callee)]);
}

bool UnitEffects::isRead(const VarDecl *V) const {
  return Wanted.count(V->getCanonicalDecl()) || isAddressTaken(V) ||
         (V->isExternallyVisible() && !Calls.Targets.hasMain());
}

void UnitEffects::callEffect(const CallExpr *Call, Effect &Into) const {
  const FunctionDecl *F = Call->getDirectCallee();
  Into.CallsOut |= Calls.callsOut(Call);
  if (F && F->hasBody())
    return;
  if (!F) {
    bool Unknown = false;
    bool Outside = Calls.externalOfCall(Call) != External::Pure;
    // Who calls this unit from outside may hand it a function.
    Into.CallsUnknown |=
        (Calls.Targets.targets(Call, Unknown).empty() && !Outside) ||
        !Calls.Targets.hasMain();
    if (!Outside)
      return;
    F = Calls.Targets.takenExternals().front();
  }
  bool HasPointer = llvm::any_of(Call->arguments(), [](const Expr *E) {
    return E->getType()->isPointerType();
  });
  switch (Calls.externalOfCall(Call)) {
  case External::Pure:
  case External::Output:
    Into.ReadsMemory |= HasPointer;
    return;
  case External::Fresh:
  case External::Ends:
    return;
  case External::Allocates:
    Into.Allocates = true;
    Into.ReadsMemory |= HasPointer;
    return;
  case External::Frees:
    Into.WritesMemory = true;
    return;
  case External::Resizes:
    Into.Allocates = Into.WritesMemory = Into.ReadsMemory = true;
    return;
  case External::Fills:
  case External::CopiesText:
    Into.WritesMemory = Into.ReadsMemory = true;
    return;
  case External::Jumps:
    Into.Jumps = true;
    return;
  case External::Stateful: {
    auto [Found, New] =
        BitOf.try_emplace(F->getCanonicalDecl(), Externals.size());
    if (New)
      Externals.push_back(F->getCanonicalDecl());
    setBit(Into.Stateful, Found->second);
    Into.ReadsMemory |= HasPointer;
    Into.WritesMemory |= HasPointer;
    return;
  }
  }
}

Effect UnitEffects::ownEffect(unsigned I, EdgeId E) const {
  Effect Result;
  EdgeFacts F = Facts[I].edge(E);
  for (const ReadFact &R : F.Reads)
    Result.ReadsMemory |= !R.Var;
  Result.WritesMemory = F.Write && !F.Write->Var;
  Result.HasAsm = F.IsAsm;
  Result.ReadsVolatile = F.ReadsVolatile;
  Result.HasCleanup = F.HasCleanup;
  Result.KeepsLiteral = F.KeepsLiteral;
  if (F.Call)
    callEffect(F.Call, Result);
  return Result;
}

} // namespace transver
