//===- ModRef.cpp - Interprocedural mod/ref analysis ----------------------===//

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
    Into |= From; // BitVector's |= resizes Into if necessary.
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

/// Returns true if \p F converts the address of a local variable to an integer,
/// or uses it in a relational comparison or pointer subtraction. The result of
/// such an operation may differ between calls of \p F.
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

bool UnitEffects::callsOut(const CallExpr *Call) const {
  const FunctionDecl *F = Call->getDirectCallee();
  if (!F)
    return !Targets.hasMain() || externalOfCall(Call) != External::Pure;
  // The linker may replace a weak definition by one from another unit.
  if (F->hasBody())
    return Targets.isPart() && F->isWeak();
  return !F->getBuiltinID() && externalOfCall(Call) == External::Stateful;
}

External UnitEffects::externalOfCall(const CallExpr *Call) const {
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
  External LibraryEffect = externalOf(*F);
  if (LibraryEffect != External::Output)
    return LibraryEffect;
  return outputMayWrite(*Call) ? External::Stateful : LibraryEffect;
}

//===----------------------------------------------------------------------===//
// Effects
//===----------------------------------------------------------------------===//

UnitEffects::UnitEffects(UnitCFAs &Unit)
    : Targets(Unit.calls()), Graph(CallGraph::get(Unit)) {
  unsigned N = Unit.Functions.size();
  Facts.resize(N);
  OwnAddresses.resize(N);
  CallsOut.resize(N);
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
    // A read that only updates the same variable, as in `n++`, is not a use.
    llvm::DenseMap<const void *, const VarDecl *> Updates;
    for (EdgeId E = 0; E < C.Edges.size(); ++E)
      if (EdgeFacts F = Facts[I].edge(E);
          F.Write && F.Assignment && F.OwnValue.K == Sink::Kind::Never)
        Updates[F.Assignment] = F.Write->Var;
    for (EdgeId E = 0; E < C.Edges.size(); ++E) {
      EdgeFacts F = Facts[I].edge(E);
      if (F.isNothing())
        continue;
      for (const ReadFact &R : F.Reads)
        if (R.Var && !R.Var->hasLocalStorage() && R.To.K != Sink::Kind::Never &&
            (R.To.K == Sink::Kind::Always ||
             Updates.lookup(R.To.By) != R.Var)) {
          setBit(Own[I].Refs, VariableBit(R.Var));
          UsedGlobals.insert(R.Var->getCanonicalDecl());
        }
      if (F.Write && F.Write->Var && !F.Write->Var->hasLocalStorage())
        setBit(Own[I].Mods, VariableBit(F.Write->Var));
      Own[I].join(ownEffect(I, E));
    }
    CallsOut[I] = Own[I].CallsOut;
    Own[I].UsesOwnAddresses = computesWithOwnAddresses(*C.Function);
    OwnAddresses[I] = Own[I].UsesOwnAddresses;
    if (Unit.Functions[I].HasNoLoop && !Graph.isRecursive(I))
      // Free the CFA: without a cycle, it is unlikely to be needed again.
      Unit.release(I);
  }
  HasConcurrency = Targets.startsThreadsOrHandlers();
  // Find aliases, and the addresses taken in file-scope initializers.
  for (const Decl *D : Unit.Context.getTranslationUnitDecl()->decls()) {
    const auto *V = dyn_cast<VarDecl>(D);
    Aliases |= V && (V->hasAttr<AliasAttr>() || V->hasAttr<WeakRefAttr>() ||
                     V->hasAttr<AsmLabelAttr>());
    if (V && V->getInit())
      namedAddressesTakenIn(V->getInit(), AddressTaken);
  }
  Effects = Graph.summarize(Own);
}

bool UnitEffects::isRead(const VarDecl *V) const {
  return UsedGlobals.count(V->getCanonicalDecl()) || isAddressTaken(V) ||
         (V->isExternallyVisible() && !Targets.hasMain());
}

void UnitEffects::callEffect(const CallExpr *Call, Effect &Into) const {
  const FunctionDecl *F = Call->getDirectCallee();
  Into.CallsOut |= callsOut(Call);
  if (F && F->hasBody())
    return;
  if (!F) {
    bool Unknown = false;
    bool Outside = externalOfCall(Call) != External::Pure;
    // An external caller may pass in any function.
    Into.CallsUnknown |= (Targets.targets(Call, Unknown).empty() && !Outside) ||
                         !Targets.hasMain();
    if (!Outside)
      return;
    F = Targets.takenExternals().front();
  }
  bool HasPointer = llvm::any_of(Call->arguments(), [](const Expr *E) {
    return E->getType()->isPointerType();
  });
  switch (externalOfCall(Call)) {
  case External::Pure:
  case External::Output:
    Into.ReadsMemory |= HasPointer;
    return;
  case External::Fresh:
  case External::NoReturn:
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
  case External::CopiesString:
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
