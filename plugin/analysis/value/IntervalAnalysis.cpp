//===- IntervalAnalysis.cpp - What variables can hold where they are read -===//

#include "analysis/value/IntervalAnalysis.h"
#include "Compat.h"
#include "analysis/value/Arguments.h"
#include "analysis/value/UnitScan.h"
#include "analysis/value/Counters.h"
#include "analysis/value/SimpleTermination.h"
#include "analysis/value/BufferBounds.h"
#include "product/Access.h"
#include "analysis/value/NotedValues.h"
#include "analysis/value/ClobberedOperands.h"
#include "analysis/value/IntervalTransfer.h"
#include "support/Library.h"
#include "support/ModelCode.h"
#include "support/Visitor.h"
#include "clang/AST/Attr.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringSet.h"
#include <optional>
#include <queue>

using namespace clang;
using llvm::APInt;

namespace transver {
namespace {

/// What calls say of a function's parameters.
struct Passed {
  std::vector<Range> Each;
  PassedBounds Bounds;
  bool IsCalled = false;
};
using CallNoter = llvm::function_ref<void(const CallExpr &, ArrayRef<Range>,
                                          const PassedBounds &)>;

/// The constants of a function, and whether it has what is not followed here.
class Reader : public Visitor {
public:
  bool VisitStmt(Stmt *S) override {
    if (const auto *I = dyn_cast<IntegerLiteral>(S))
      if (I->getValue().getActiveBits() < 63)
        Constants.push_back(I->getValue().getZExtValue());
    if (const auto *C = dyn_cast<CharacterLiteral>(S))
      Constants.push_back(C->getValue());
    IsStrange |= isa<BlockExpr, CapturedStmt>(S);
    return !IsStrange;
  }
  bool VisitCallExpr(CallExpr *E) override {
    const FunctionDecl *F = E->getDirectCallee();
    TakesInput |= isCallOf(E, Trait::TakesUnlessEnd) ||
                  isCallOf(E, Trait::TakesIfPositive);
    IsStrange |= F && has(*F, Trait::ReturnsAnywhere);
    IsStrange |= isBuiltinAddressOf(*E);
    if (const VarDecl *V = toldEnd(*E))
      ++Lent[V];
    else if (onlyBorrows(*E))
      for (const Expr *Argument : E->arguments())
        if (const VarDecl *V = lentVariable(Argument))
          ++Lent[V];
    return true;
  }
  bool VisitUnaryOperator(UnaryOperator *E) override {
    IsStrange |= isComplexPart(*E);
    if (E->getOpcode() == UO_AddrOf)
      --Lent[namedVariable(E->getSubExpr())];
    return true;
  }
  bool VisitDeclRefExpr(DeclRefExpr *E) override {
    if (const VarDecl *V = namedVariable(E); V && V->hasGlobalStorage())
      Globals.insert(V);
    return true;
  }
  std::vector<Wide> Constants;
  llvm::SetVector<const VarDecl *> Globals; ///< canonical
  /// 0: only functions get V's address that write where a text ends, and forget it.
  llvm::DenseMap<const VarDecl *, int> Lent;
  bool IsStrange = false;
  bool TakesInput = false;
};

/// Linux has no room for more arguments of a program (utils/models/main.c).
constexpr Wide MaxArguments = 1 << 21;

/// The most bytes that the world gives in one file; 0 if it gives none.
Wide inputSizeOf(ASTContext &Context) {
  for (const NamedDecl *D : Context.getTranslationUnitDecl()->lookup(
           DeclarationName(&Context.Idents.get("__world_input_size"))))
    if (const auto *Size = dyn_cast<EnumConstantDecl>(D))
      return Size->getInitVal().getLimitedValue(~uint64_t(0) >> 1);
  return 0;
}

/// Whether Call calls a body that the library's function has here, which takes a text for
/// its argument I.
bool readsText(const CallExpr &Call, unsigned I) {
  const FunctionDecl *F = Call.getDirectCallee(), *Body = nullptr;
  if (!F || !F->hasBody(Body) || !isModelCode(*Body) || I >= F->getNumParams())
    return false;
  const QualType T = F->getParamDecl(I)->getType()->getPointeeType();
  return !T.isNull() && T->isCharType() && T.isConstQualified();
}

/// Whether Call may run what looks at V, of file scope.
bool maySee(const CallExpr &Call, const VarDecl &V, const Valuation &Values) {
  const FunctionDecl *F = libraryCallee(Call);
  return !F || isProgramEnd(F->getName()) || Values.mayChange(Call, V);
}

/// What variables of file scope hold where others may look.
using ToldValues = llvm::DenseMap<const VarDecl *, Range>;

/// Adds what is known of the variables of F to Known. From: what its parameters
/// hold; empty if nobody knows. IsStart: they are the program's arguments, which are
/// texts as long as it runs if TextsStay. Memory: null if accesses are of no interest.
/// Calls is told of each call that it makes.
/// Returns, if it is asked for, gets what F returns; nothing if it does not. Told, if it is
/// not null, gets what F leaves in variables of file scope.
void follow(const FunctionDecl &F, ASTContext &Context,
            const FixedValues &Fixed, const ReturnedValues &Returned,
            const Passed &Given, bool IsStart, bool TextsStay,
            const MemoryRules *Memory, KnownValues &Known, CallNoter Calls,
            std::optional<Range> *Returns, ToldValues *Told = nullptr) {
  const auto Tell = [&](const VarDecl *V, const Range &Value) {
    const Range Plain = {Value.Low, Value.High};
    const auto [At, IsNew] = Told->try_emplace(V, Plain);
    At->second = At->second.with(Plain);
  };
  const std::vector<Range> &From = Given.Each;
  Valuation Values(Context, Fixed, Returned, isModelCode(F));
  Reader Read;
  Read.TraverseStmt(F.getBody());
  const std::unique_ptr<CFA> C = CFA::build(F, Context);
  Values.setOutdated(outdatedIn(*F.getBody(), Memory));
  llvm::SetVector<const VarDecl *> Shown;
  addressesTakenIn(F.getBody(), Shown);
  Shown.remove_if([&](const VarDecl *V) {
    const auto Its = Read.Lent.find(V->getCanonicalDecl());
    return Its != Read.Lent.end() && !Its->second;
  });

  ValueState First;
  std::vector<const VarDecl *> Followed;
  const auto Add = [&](const VarDecl *V, Range Value) {
    if (Values.canFollow(*V) && !Shown.count(V) && Values.follow(*V)) {
      First.push_back(Value);
      Followed.push_back(V);
    }
  };
  for (unsigned I = 0; I < F.getNumParams(); ++I) {
    const ParmVarDecl *P = F.getParamDecl(I);
    Range Value = Values.rangeOf(P->getType());
    if (I < From.size())
      Value = {std::max(From[I].Low, Value.Low),
               std::min(From[I].High, Value.High), From[I].Room,
               From[I].IsText};
    Add(P, Value);
  }
  if (IsStart && F.getNumParams() > 1) {
    const VarDecl *Count = F.getParamDecl(0)->getCanonicalDecl();
    if (onlyReadsArguments(F) && Values.isFollowed(*Count))
      Values.Arguments = {Count, F.getParamDecl(1)->getCanonicalDecl()};
    Values.Arguments.TextsStay = TextsStay;
  }
  for (const Edge &E : C->Edges)
    if (E.Op.K == Operation::Kind::Declare)
      Add(E.Op.Var, Values.rangeOf(E.Op.Var->getType()));
  for (const VarDecl *V : Read.Globals)
    if (const auto Its = Fixed.Shared.find(V); Its != Fixed.Shared.end())
      Add(V, Its->second.Holds);

  const size_t Count = C->Locations.size();
  constexpr size_t Most = 1 << 23;
  const bool IsFollowed =
      !Read.IsStrange && Count * std::max<size_t>(First.size(), 1) < Most;
  if (!IsFollowed) {
    // Nothing is known of what it passes on.
    for (const Edge &E : C->Edges)
      if (E.Op.K == Operation::Kind::Call)
        Calls(*cast<CallExpr>(E.Op.Node), {}, {});
    if (Returns)
      *Returns = Values.rangeOf(F.getReturnType());
    if (Told)
      for (const auto &[V, Its] : Fixed.Shared)
        Tell(V, Values.rangeOf(V->getType()));
    return;
  }
  const std::vector<Wide> Steps = stepsOf(Read.Constants);
  std::vector<std::optional<ValueState>> At(Count);
  std::vector<unsigned> Visits(Count);
  std::vector<bool> Waits(Count);
  std::priority_queue<LocationId, std::vector<LocationId>, std::greater<>> Work;
  const auto Reach = [&](LocationId L, const ValueState &S) {
    std::optional<ValueState> &Old = At[L];
    if (!Old) {
      Old = S;
    } else {
      bool IsNew = false;
      // (A cycle may have no head where one of its conditions cannot hold.)
      const unsigned Visit = ++Visits[L];
      const bool Widens = Visit > (C->Locations[L].IsLoopHead ? 2 : 60);
      const bool Ends = Visit > 100;
      for (unsigned I = 0; I < S.size(); ++I) {
        Range Next = (*Old)[I].with(S[I]);
        if (Next == (*Old)[I])
          continue;
        const Range All = Values.rangeOf(I);
        if (Widens && Next.Room < (*Old)[I].Room)
          Next.Room = 0;
        if (Widens && Next.Low < (*Old)[I].Low)
          Next.Low = Ends ? All.Low
                          : std::max(All.Low, widened(Steps, Next.Low, false));
        if (Widens && Next.High > (*Old)[I].High)
          Next.High = Ends
                          ? All.High
                          : std::min(All.High, widened(Steps, Next.High, true));
        (*Old)[I] = Next;
        IsNew = true;
      }
      if (!IsNew)
        return;
    }
    if (!Waits[L]) {
      Waits[L] = true;
      Work.push(L);
    }
  };
  Reach(C->Entry, First);
  while (!Work.empty()) {
    const LocationId L = Work.top();
    Work.pop();
    Waits[L] = false;
    for (EdgeId Id : C->Locations[L].Out) {
      ValueState S = *At[L];
      if (Values.apply(C->Edges[Id], S))
        Reach(C->Edges[Id].To, S);
    }
  }

  // What was widened too far comes back: each state is again what its edges lead to.
  constexpr int Narrowings = 2;
  for (int Time = 0; Time < Narrowings; ++Time)
    for (LocationId L = 0; L < Count; ++L) {
      std::optional<ValueState> Next;
      for (EdgeId Id : C->Locations[L].In) {
        const Edge &E = C->Edges[Id];
        if (!At[E.From])
          continue;
        ValueState S = *At[E.From];
        if (!Values.apply(E, S))
          continue;
        for (unsigned I = 0; Next && I < S.size(); ++I)
          S[I] = S[I].with((*Next)[I]);
        Next = std::move(S);
      }
      for (unsigned I = 0; Next && At[L] && I < Next->size(); ++I)
        if ((*Next)[I].isIn((*At[L])[I]))
          (*At[L])[I] = (*Next)[I];
    }

  for (LocationId L = 0; Memory && L < Count; ++L)
    if (const Stmt *Loop = C->Locations[L].Loop;
        Loop && !isa<DoStmt>(Loop) && At[L])
      for (const auto &[V, Is] : llvm::zip(Followed, *At[L]))
        if (V->getType()->isIntegerType() &&
            !Values.rangeOf(V->getType()).isIn(Is))
          Known.AtHeads.push_back({Loop, V, Is.Low, Is.High});

  std::optional<Extents> Sizes;
  if (Memory) {
    Sizes.emplace(*C, Context, Values, At, *Memory);
    Sizes->run(Given.Bounds, IsStart);
    Sizes->note(Known);
  }

  for (const Edge &E : C->Edges)
    if (E.Op.Node && !At[E.From])
      Known.Dead.insert(E.Op.Node);
  Counters Rounds(*C, Values, At, Context);
  if (Fixed.InputSize && Read.TakesInput) {
    KnownValues Own;
    for (const auto &[V, Its] : Fixed.Shared)
      Own.Shared.insert(V);
    for (const Edge &E : C->Edges)
      if (At[E.From])
        noteOperands(E, Values, *At[E.From], nullptr, isModelCode(F), Own);
    // (It asks once more before it ends.)
    Rounds.bound(loopsTakingInput(*F.getBody(), Context, Own),
                 Fixed.InputSize + 1);
  }
  for (const Edge &E : C->Edges) {
    if (!At[E.From])
      continue;
    Known.Dead.erase(E.Op.Node);
    noteOperands(E, Values, Rounds.before(E), Sizes ? &*Sizes : nullptr,
                 isModelCode(F), Known);
    if (Told && (E.Op.K == Operation::Kind::FunctionReturn ||
                 E.Op.K == Operation::Kind::Call))
      for (const VarDecl *V : Values.shared())
        if (E.Op.K != Operation::Kind::Call || Fixed.HasCallbacks ||
            maySee(*cast<CallExpr>(E.Op.Node), *V, Values))
          Tell(V, (*At[E.From])[Values.numberOf(V)]);
    if (E.Op.K == Operation::Kind::FunctionReturn && Returns) {
      const auto *Return = dyn_cast_or_null<ReturnStmt>(E.Op.Node);
      const Range Value =
          Return && Return->getRetValue()
              ? Values.valueOf(Return->getRetValue(), *At[E.From])
              : Values.rangeOf(F.getReturnType());
      *Returns = *Returns ? (*Returns)->with(Value) : Value;
    }
    if (E.Op.K != Operation::Kind::Call ||
        (Sizes && Sizes->isRight(*cast<CallExpr>(E.Op.Node), E)))
      continue;
    const auto *Call = cast<CallExpr>(E.Op.Node);
    std::vector<Range> Arguments;
    for (const Expr *Argument : Call->arguments()) {
      Arguments.push_back(Values.passed(Argument, *At[E.From]));
      // Who of the library reads it does not write there.
      Arguments.back().IsText |= Sizes &&
                                 readsText(*Call, Arguments.size() - 1) &&
                                 Sizes->isText(*Argument, E);
    }
    Calls(*Call, Arguments, Sizes ? Sizes->passed(*Call, E) : PassedBounds());
  }
}

/// Finds all that variables of file scope hold where others may look. At first they have
/// what they begin with.
void followShared(const UnitScan &Who, ASTContext &Context,
                  const ReturnedValues &Returned, FixedValues &Fixed) {
  llvm::DenseMap<const VarDecl *, Range> First;
  llvm::DenseSet<const FunctionDecl *> Writers;
  for (auto &[V, Its] : Fixed.Shared) {
    Its.Holds = First[V] = {Its.Begins.Low, Its.Begins.High};
    if (isOptind(*V)) { // as getopt() promises
      Its.Holds = First[V] = {0, valuesOfType(V->getType(), Context).High};
      continue;
    }
    const auto Those = Who.Writers.find(V);
    Writers.insert(Those->second.begin(), Those->second.end());
  }
  std::vector<const FunctionDecl *> Writing;
  Reader All;
  for (const FunctionDecl *F : Who.Definitions)
    if (Writers.count(F->getCanonicalDecl())) {
      Writing.push_back(F);
      All.TraverseStmt(F->getBody());
    }
  const std::vector<Wide> Steps = stepsOf(All.Constants);
  constexpr unsigned MaxWriters = 200, MaxTimes = 40;
  for (unsigned Time = 0;; ++Time) {
    const bool GivesUp = Time >= MaxTimes || Writing.size() > MaxWriters;
    ToldValues Told;
    for (const FunctionDecl *F : Writing)
      if (!GivesUp) {
        KnownValues Unused;
        follow(
            *F, Context, Fixed, Returned, {}, false, false, nullptr, Unused,
            [](const CallExpr &, ArrayRef<Range>, const PassedBounds &) {},
            nullptr, &Told);
      }
    bool IsNew = false;
    for (auto &[V, Its] : Fixed.Shared) {
      const Range Type = valuesOfType(V->getType(), Context);
      Range Next = GivesUp ? Type : Its.Holds;
      if (const auto Now = Told.find(V); Now != Told.end())
        Next = Next.with(Now->second);
      if (Next.isIn(Its.Holds) || isOptind(*V))
        continue;
      IsNew = true;
      if (Time > 1) {
        if (Next.Low < Its.Holds.Low)
          Next.Low = std::max(Type.Low, widened(Steps, Next.Low, false));
        if (Next.High > Its.Holds.High)
          Next.High = std::min(Type.High, widened(Steps, Next.High, true));
      }
      Its.Holds = Next;
    }
    if (IsNew)
      continue;
    // What was widened too far comes back.
    for (auto &[V, Its] : Fixed.Shared)
      if (const auto Now = Told.find(V); Now != Told.end() && !isOptind(*V))
        Its.Holds = First[V].with(Now->second);
    return;
  }
}

} // namespace

KnownValues valuesOf(UnitCFAs &Unit, Callers Here,
                     const FunctionDecl *Sample) {
  ASTContext &Context = Unit.Context;
  const UnitScan Who(Unit);
  if (Who.CallsOutside && Here == Callers::All)
    Here = Callers::OfStatic;
  KnownValues Known;
  const auto IsClosed = [&](const FunctionDecl &F) {
    const FunctionDecl *Name = F.getCanonicalDecl();
    return !F.isMain() && !Who.EscapedFunctions.count(Name) && !Who.Comparators.count(Name) &&
           F.hasPrototype() && !F.hasAttr<ConstructorAttr>() &&
           !F.hasAttr<DestructorAttr>() && !F.hasAttr<UsedAttr>() &&
           !Who.Aliased.count(F.getName()) &&
           (Here == Callers::All || !F.isExternallyVisible());
  };
  const FixedValues None;
  const ReturnedValues Nothing;
  const Valuation Begins(Context, None, Nothing, /*InModel=*/false);
  FixedValues Fixed;
  Fixed.Options = Who.CallsOutside || Who.HasAssembly
                      ? nullptr
                      : Who.Getopt.only(Who.WrittenAgain);
  Fixed.CountsOptions =
      !Who.Getopt.WritesOptind && !Who.CallsOutside && !Who.HasAssembly;
  for (const VarDecl *V : Who.Defined) {
    const QualType T = V->getType();
    if (!Who.HasAssembly && !Who.Written.count(V->getCanonicalDecl()) &&
        !T.isVolatileQualified() && !T->isAtomicType() &&
        !Who.Aliased.count(V->getName()) &&
        (T->isPointerType() || T->isIntegralOrEnumerationType()) &&
        (Here == Callers::All || !V->isExternallyVisible()))
      Fixed[V->getCanonicalDecl()] =
          V->getAnyInitializer() ? Begins.valueOf(V->getAnyInitializer(), {})
                                 : Range{0, 0};
  }
  Known.GoesBack = goesBack(Context);
  if (!Known.GoesBack)
    Fixed.InputSize = inputSizeOf(Context);
  const MemoryRules Memory = memoryRulesOf(Unit);
  Known.IsOpen = Memory.IsOpen;
  const auto IsUsers = [&](const VarDecl &V) {
    const PresumedLoc At =
        Context.getSourceManager().getPresumedLoc(V.getLocation());
    return At.isValid() && !compat::startsWith(At.getFilename(), ModelPrefix);
  };
  for (const VarDecl *V : Who.Defined)
    if (const VarDecl *Name = V->getCanonicalDecl();
        !Who.HasAssembly && !Memory.IsOpen && Who.Written.count(Name) &&
        !Who.Addressed.count(Name) && !Who.Aliased.count(V->getName()) &&
        (IsUsers(*V) || (isOptind(*V) && Fixed.CountsOptions)) &&
        !V->hasAttr<AliasAttr>() && !V->hasAttr<SectionAttr>() &&
        (Here == Callers::All || !V->isExternallyVisible())) {
      SharedValue &Its = Fixed.Shared[Name];
      Its.Holds = Begins.rangeOf(V->getType()); // until more is known
      Its.Begins = V->getAnyInitializer()
                       ? Begins.valueOf(V->getAnyInitializer(), {})
                       : Range{0, 0};
      Its.Writers = Who.mayWrite(Name);
      Its.IsOpen = llvm::any_of(Its.Writers, [&](const FunctionDecl *F) {
        return F && Who.EscapedFunctions.count(F);
      });
    }
  for (const FunctionDecl *F : Who.Definitions)
    Fixed.HasCallbacks |=
        !isModelCode(*F) && (Who.EscapedFunctions.count(F->getCanonicalDecl()) ||
                           F->hasAttr<DestructorAttr>());
  for (const auto &[V, Uses] : Who.Uses)
    if (V && !Uses && !Who.HasAssembly && V->hasGlobalStorage() &&
        V->getInitializingDeclaration() && !Who.Aliased.count(V->getName()) &&
        (Here == Callers::All || !V->isExternallyVisible()))
      Fixed.OnlyRead.insert(V);
  const bool TextsStay =
      Here == Callers::All && !Who.HasAssembly && keepsTexts(Context);
  // Functions in an order in which callers come first, as far as they do not call
  // each other.
  std::vector<const FunctionDecl *> Order;
  llvm::DenseSet<const FunctionDecl *> Done;
  const auto CallersOf =
      [&](const FunctionDecl &F) -> ArrayRef<const FunctionDecl *> {
    const auto Found = Who.DirectCallers.find(F.getCanonicalDecl());
    return Found == Who.DirectCallers.end()
               ? ArrayRef<const FunctionDecl *>()
               : ArrayRef<const FunctionDecl *>(Found->second);
  };
  for (std::vector<const FunctionDecl *> Left = Who.Definitions;
       !Left.empty();) {
    std::vector<const FunctionDecl *> Later;
    for (const FunctionDecl *F : Left) {
      const bool Waits =
          llvm::any_of(CallersOf(*F), [&](const FunctionDecl *Caller) {
            return Caller && Caller != F->getCanonicalDecl() &&
                   !Done.count(Caller);
          });
      if (Waits && !(F == Left.back() && Later.size() + 1 == Left.size())) {
        Later.push_back(F);
        continue;
      }
      Order.push_back(F);
      Done.insert(F->getCanonicalDecl());
    }
    Left = std::move(Later);
  }

  // What they return, from the last one on.
  ReturnedValues Returned;
  const auto Nobody = [](const CallExpr &, ArrayRef<Range>,
                         const PassedBounds &) {};
  for (const FunctionDecl *F : llvm::reverse(Order)) {
    KnownValues Unused;
    std::optional<Range> Value;
    follow(*F, Context, Fixed, Returned, {}, false, false, nullptr, Unused,
           Nobody, &Value);
    if (!Value || F->isWeak())
      continue;
    // (An inline definition may stand beside another one.)
    const auto [At, IsNew] =
        Returned.try_emplace(F->getCanonicalDecl(), *Value);
    if (!IsNew)
      At->second = At->second.with(*Value);
  }

  followShared(Who, Context, Returned, Fixed);
  Done.clear();
  llvm::DenseMap<const FunctionDecl *, Passed> To;
  for (const FunctionDecl *F : Order) {
    Done.insert(F->getCanonicalDecl());
    // Who is called by somebody that comes later may get anything.
    const Passed &By = To[F->getCanonicalDecl()];
    const bool IsKnown =
        IsClosed(*F) && By.IsCalled &&
        llvm::all_of(CallersOf(*F), [&](const FunctionDecl *Caller) {
          return Caller && Caller != F->getCanonicalDecl() &&
                 Done.count(Caller);
        });
    const Passed Unknown;
    Passed Given = IsKnown ? By : Unknown;
    std::vector<Range> &From = Given.Each;
    // What nobody calls is not there, nor what is called of the library only where nothing
    // can go wrong.
    if (F != Sample && IsClosed(*F) && !By.IsCalled && !Who.HasAssembly &&
        llvm::all_of(CallersOf(*F), [&](const FunctionDecl *Caller) {
          return Caller &&
                 (Caller == F->getCanonicalDecl() || Done.count(Caller));
        })) {
      const std::unique_ptr<CFA> C = CFA::build(*F, Context);
      for (const Edge &E : C->Edges)
        if (E.Op.Node)
          Known.Dead.insert(E.Op.Node);
      continue;
    }
    if (Who.Comparators.count(F->getCanonicalDecl()) && CallersOf(*F).empty() &&
        !Who.Aliased.count(F->getName()) &&
        !Who.EscapedFunctions.count(F->getCanonicalDecl()))
      From = {{1, AnyValue.High}, {1, AnyValue.High}};
    // The system passes no negative number, and an array; so does the world.
    const bool IsStart =
        (F->isMain() || (!CallersOf(*F).empty() && F->getName() == OwnMain)) &&
        !Who.EscapedFunctions.count(F->getCanonicalDecl()) &&
        llvm::all_of(CallersOf(*F), [](const FunctionDecl *Caller) {
          return Caller && Caller->isMain() && isModelCode(*Caller);
        });
    if (IsStart && From.empty())
      From = {{0, AnyValue.High}, {1, AnyValue.High}};
    else if (IsStart) // (The world's main may have a bound, shared/ModelLimits.h.)
      From[0].High = std::max<Wide>(From[0].High, MaxArguments);
    const auto Pass = [&](const CallExpr &Call, ArrayRef<Range> Arguments,
                          PassedBounds Bounds) {
      const FunctionDecl *Callee = Call.getDirectCallee();
      if (!Callee)
        return;
      if (F == Sample) {
        Arguments = {};
        Bounds = {};
      }
      Passed &Its = To[Callee->getCanonicalDecl()];
      if (!Its.IsCalled) {
        Its.Each = Arguments.vec();
        Its.Bounds = Bounds;
      }
      Its.Bounds.join(Bounds);
      Its.IsCalled = true;
      Its.Each.resize(std::min(Its.Each.size(), Arguments.size()), {0, 0});
      for (size_t I = 0; I < Its.Each.size(); ++I)
        Its.Each[I] = Its.Each[I].with(Arguments[I]);
    };
    follow(*F, Context, Fixed, Returned, Given, IsStart, TextsStay, &Memory,
           Known, Pass, nullptr);
  }
  for (const auto &[V, Its] : Fixed.Shared)
    Known.Shared.insert(V);
  return Known;
}

} // namespace transver