//===- LockSets.cpp - Who accesses memory, when, and how locked -----------===//
// SPDX-License-Identifier: Apache-2.0

#include "analysis/races/LockSets.h"
#include "analysis/dataflow/Dataflow.h"
#include "analysis/races/LockObjects.h"
#include "analysis/races/Unpublished.h"
#include "shared/Wildcards.h"
#include "support/Compat.h"
#include "support/ModelCode.h"
#include "support/ast/Attributes.h"
#include "support/ast/Children.h"
#include "support/ast/LValue.h"
#include "clang/AST/Attr.h"

using namespace clang;

namespace transver::races {

static StringRef identifierOf(const FunctionDecl &F) {
  return F.getIdentifier() ? F.getName() : "";
}

/// Returns the reference to the function that \p E names, or null.
static const DeclRefExpr *functionReferenceIn(const Expr *E) {
  E = E->IgnoreParenCasts();
  if (const Expr *Object = operandOf(E, UO_AddrOf))
    E = Object->IgnoreParens();
  const auto *Name = dyn_cast<DeclRefExpr>(E);
  return Name && isa<FunctionDecl>(Name->getDecl()) ? Name : nullptr;
}

/// Returns true if a call of the library function \p F may follow, keep or
/// create pointers in ways that its arguments do not show.
static bool hasHiddenEffects(const FunctionDecl &F, const CallExpr &Call) {
  const StringRef Name = identifierOf(F);
  if (syncOf(Call) != Sync::None || has(F, Trait::Aborts) ||
      has(F, Trait::Asserts) || has(F, Trait::InjectsFailure) ||
      matchesAny(Name, "__transver_* __CPROVER_*"))
    return false;
  switch (externalEffectOf(F)) {
  case External::NoReturn:
    return !isNamed(Name);
  case External::Output:
    return has(F, Trait::TakesPrintfFormat) && !F.isVariadic();
  case External::Stateful:
    return !has(F, Trait::NoCapture) ||
           llvm::any_of(Call.arguments(), [](const Expr *A) {
             return !A->getType()->isArithmeticType();
           });
  default:
    return false;
  }
}

class LockSets::Solver {
public:
  explicit Solver(LockSets &Result)
      : Result(Result), Unit(Result.Unit), Memory(Result.Memory) {}

  void run(bool UsesPointsTo) {
    const FunctionDecl *Main = scanUnit();
    if (!Result.Problem.empty())
      return checkLockObjectsEverywhere();
    if (UsesPointsTo && !HidesPointers)
      Memory.analyzePointers(Passed);
    const std::optional<ThreadState> Exit = enter({Main, MainThread, {}}, {});
    while (!Pending.empty())
      enter(Pending.pop_back_val(), {});
    Result.MayOutliveMain =
        Exit && (!Exit->Running.empty() || !Result.Nested.empty());
    const bool IsIncomplete = !Result.Problem.empty();
    // A join in a cycle returns EDEADLK without waiting.
    if (MainKnowsItself && OthersJoin)
      fail("a thread may join the main thread");
    checkLockObjects(UsesPointsTo);
    if (IsIncomplete)
      checkLockObjectsEverywhere();
    for (const Address &Lock : AllLocks) {
      Footprint Word = Memory.of(*Lock.first);
      Word.Begin = Lock.second;
      Word.End = Word.Begin + 1;
      const auto Hits = [&](const Footprint &F) {
        return Memory.mayOverlap(F, Word);
      };
      const auto Overwrites = [&](const Access &A) {
        const bool IsBlock = !A.Memory.Objects.empty() &&
                             (!A.LValue || A.LValue->getType()->isRecordType());
        return A.Writes && (A.Memory.Variable || IsBlock) && Hits(A.Memory);
      };
      if (llvm::any_of(StrayUnlocks, Hits) ||
          llvm::any_of(Result.Accesses, Overwrites))
        Result.BrokenLocks.insert(Lock);
    }
  }

private:
  using UseKind = LockObjects::UseKind;

  /// A function in one calling context.
  struct Activation {
    const FunctionDecl *Function;
    ThreadId Thread;
    KnownPointers Known;
    bool operator<(const Activation &O) const {
      return std::tie(Function, Thread, Known) <
             std::tie(O.Function, O.Thread, O.Known);
    }
  };
  struct Summary {
    std::optional<ThreadState> Exit;
    bool IsOpen = true, IsRecursive = false;
  };
  /// The dataflow problem of one activation.
  struct Body {
    using State = ThreadState;
    bool transfer(const Edge &E, State &S) { return Outer.step(In, E.Op, S); }
    bool join(State &Into, const State &From) { return merge(Into, From); }
    Solver &Outer;
    const Activation &In;
  };

  bool fail(const Twine &Problem) {
    if (Result.Problem.empty())
      Result.Problem = Problem.str();
    return false;
  }
  bool isNull(const Expr *E) const {
    return E->IgnoreParenCasts()->isNullPointerConstant(
        Unit.Context, Expr::NPC_NeverValueDependent);
  }

  void checkLockObjects(bool UsesPointsTo) {
    for (const Access &A :
         llvm::concat<Access>(Result.EarlyWrites, Result.Accesses)) {
      // To use a lock after it is freed is a memory error.
      if ((!UsesPointsTo && !A.Memory.Variable) || A.IsOpaque || isFree(A) ||
          (A.isAlone() && A.State->Locks.empty()) || !Objects.mayBeTouchedBy(A))
        continue;
      Result.MayOverwriteLock |= A.Writes && !A.IsPrivate;
      Result.MayRaceOnLock |= !A.IsPrivate && Result.mayRunInParallel(A);
      fail("a lock is accessed as data");
    }
    Result.MayOverwriteLock |= Objects.mayBeInUseDuring(UseKind::Initialize);
    Result.MayRaceOnLock |= Objects.mayBeInUseDuring(UseKind::Destroy);
  }

  void addLockObject(const Moment &At, const CallExpr &Call,
                     const KnownPointers &Known) {

    const Sync Kind = syncOf(Call);
    if (Kind != Sync::None && Kind != Sync::Create && Kind != Sync::Exit &&
        Kind != Sync::Join && Call.getNumArgs())
      if (const QualType T = Call.getArg(0)->getType(); T->isPointerType())
        Objects.add(At, Memory.at(Call.getArg(0), Known), T->getPointeeType(),
                    Kind == Sync::Reset ? UseKind::Initialize
                    : has(*Call.getDirectCallee(), Trait::DestroysLock)
                        ? UseKind::Destroy
                        : UseKind::Synchronize);
  }

  /// Looks for writes to locks regardless of control flow, after giving up.
  void checkLockObjectsEverywhere() {
    const Moment Any = momentOf({nullptr, MainThread, {}}, {});
    std::vector<Access> Writes;
    for (const Stmt *S : Effects) {
      if (const Expr *Target = targetOf(S)) {
        Writes.push_back({Any, S, Target, Memory.of(Target, {}), true});
        continue;
      }
      const auto &Call = *cast<CallExpr>(S);
      addLockObject(Any, Call, {});
      const FunctionDecl *F = Call.getDirectCallee();
      // Functions such as memset write objects of any type.
      if (F && !hasOwnBody(*F) && syncOf(Call) == Sync::None &&
          !compat::startsWith(identifierOf(*F), "__transver_"))
        for (const Expr *Argument : Call.arguments())
          if (Unit.Context.hasSameType(Argument->getType(),
                                       Unit.Context.VoidPtrTy) &&
              !isNull(Argument))
            Writes.push_back(
                {Any, S, nullptr, Memory.around(Argument, {}), true});
    }
    Result.MayRaceOnLock |= namesAny(Unit.Context, Trait::DestroysLock) ||
                            llvm::any_of(Writes, [&](const Access &A) {
                              return !isFree(A) && Memory.escapes(A.Memory) &&
                                     Objects.mayBeTouchedBy(A);
                            });
  }

  /// Collects the flow-insensitive facts, and returns main.
  const FunctionDecl *scanUnit() {
    const FunctionDecl *Main = nullptr;
    const auto Scan = [&](const Stmt *S) { scan(*S); };
    for (const Decl *D : Unit.Context.getTranslationUnitDecl()->decls()) {
      const auto *F = dyn_cast<FunctionDecl>(D);
      if (D->hasAttr<ConstructorAttr>() || D->hasAttr<DestructorAttr>() ||
          D->hasAttr<SectionAttr>() || isa<FileScopeAsmDecl>(D))
        fail("code may run before or after 'main'");
      if (const auto *V = dyn_cast<VarDecl>(D); V && !isModelCode(*V))
        forEachIn(V->getInit(), Scan);
      if (F && F->doesThisDeclarationHaveABody() &&
          (F->isMain() || hasOwnBody(*F))) {
        forEachIn(F->getBody(), Scan);
        Main = F->isMain() ? F : Main;
      }
    }
    if (!Main || Unit.Context.getLangOpts().OpenMP)
      fail(Main ? "OpenMP" : "the program does not define 'main'");
    return Main;
  }

  void scan(const Stmt &S) {
    Objects.scan(S);
    if (targetOf(&S) || isa<CallExpr>(S))
      Effects.insert(&S);
    if (const Expr *Target = targetOf(&S); Target && variableOf(Target))
      Modified.insert(variableOf(Target)->getCanonicalDecl());
    if (!Harmless.count(&S))
      Addresses.visit(S);
    if (const Expr *Fails = failureOfCreation(S))
      FailedCreations.insert(Fails);
    if (const auto *Call = dyn_cast<CallExpr>(&S)) {
      Harmless.insert(functionReferenceIn(Call->getCallee()));
      if (syncOf(*Call) == Sync::Create) {
        Harmless.insert(Call->getArg(0)->IgnoreParenCasts());
        Harmless.insert(functionReferenceIn(Call->getArg(2)));
        Passed.push_back(Call->getArg(3));
      }
      // An address may travel through a file or through text.
      const FunctionDecl *F = Call->getDirectCallee();
      HidesPointers |= F && !hasOwnBody(*F) && hasHiddenEffects(*F, *Call);
    } else if (const auto *Member = dyn_cast<MemberExpr>(&S)) {
      const auto *Field = dyn_cast<FieldDecl>(Member->getMemberDecl());
      Memory.StructsMayOverlap |=
          Field && Field->getParent()->isUnion() &&
          Field->getType()->getBaseElementTypeUnsafe()->isRecordType();
    } else if (const auto *Cast = dyn_cast<CastExpr>(&S)) {
      HidesPointers |= Cast->getCastKind() == CK_IntegralToPointer &&
                       !Cast->getType()->isVoidPointerType() && !isNull(Cast);
      Memory.StructsMayOverlap |= placesStruct(*Cast);
    } else if (const auto *Name = dyn_cast<DeclRefExpr>(&S)) {
      const Decl *D = Name->getDecl()->getMostRecentDecl();
      const auto *F = dyn_cast<FunctionDecl>(D);
      if (isAlias(*D) || (hasSignificantAsmLabel(*D) &&
                          !(F && F->hasBody() && !hasOwnBody(*F))))
        fail("an alias");
      const auto IsSign = [](const Stmt *Each) {
        const auto *V = declOf<VarDecl>(Each);
        return V && V->getName() == "signgam";
      };
      if (IsSign(Name) || (F && !hasOwnBody(*F) && anyIn(F->getBody(), IsSign)))
        fail("the library writes 'signgam'");
      if (F && !Harmless.count(Name))
        Taken.insert(F);
      Detaches |= F && has(*F, Trait::MayDetach);
    } else if (const auto *Declaration = dyn_cast<DeclStmt>(&S)) {
      for (const Decl *D : Declaration->decls())
        if (cleanupOf(*D) || D->hasAttr<SectionAttr>())
          fail("a cleanup or section attribute");
    }
  }

  static bool merge(ThreadState &Into, const ThreadState &From) {
    const ThreadState Old = Into;
    const auto Intersect = [](auto &Own, const auto &Other) {
      for (auto I = Own.begin(); I != Own.end();)
        I = llvm::is_contained(Other, *I) ? std::next(I) : Own.erase(I);
    };
    Intersect(Into.Locks, From.Locks);
    Intersect(Into.Handles, From.Handles);
    Intersect(Into.Unpublished, From.Unpublished);
    Into.MayBeDeeper |=
        From.MayBeDeeper || Into.AtomicDepth != From.AtomicDepth;
    Into.AtomicDepth = std::min(Into.AtomicDepth, From.AtomicDepth);
    Into.Started.insert(From.Started.begin(), From.Started.end());
    Into.Running.insert(From.Running.begin(), From.Running.end());
    Into.Repeated.insert(From.Repeated.begin(), From.Repeated.end());
    return Old.members() != Into.members();
  }

  /// Returns the state after a call, or nothing if it does not return.
  std::optional<ThreadState> enter(const Activation &Callee,
                                   const ThreadState &Entry) {
    const auto [Found, IsNew] = Summaries.try_emplace({Callee, Entry});
    Summary &Own = Found->second;
    // A recursive call is assumed to preserve the state, which is checked below.
    Own.IsRecursive |= !IsNew && Own.IsOpen;
    if (!IsNew)
      return Own.IsOpen ? Entry : Own.Exit;
    const FunctionDecl &F = *Callee.Function;
    Result.Functions[&F].insert(Callee.Thread);
    const CFA &C = Unit.get(Unit.indexOf(F));
    ThreadState Inside = Entry;
    Inside.AtomicDepth += isAtomicFunction(F);
    Body Problem{*this, Callee};
    ++Depth;
    Own.Exit = dataflow::solve(C, Problem, Inside)[C.Exit];
    --Depth;
    Own.IsOpen = false;
    if (Own.Exit)
      Own.Exit->Unpublished = Entry.Unpublished;
    if (Own.Exit && isAtomicFunction(F))
      endAtomic(*Own.Exit);
    if (Own.IsRecursive && Own.Exit && Own.Exit->members() != Entry.members())
      fail("a recursive function changes locks or threads");
    return Own.Exit;
  }

  bool endAtomic(ThreadState &S) {
    return S.AtomicDepth-- || fail("unbalanced atomic sections");
  }

  Moment momentOf(const Activation &In, const ThreadState &S) {
    return {In.Thread, &*Result.States.insert(S).first};
  }
  /// Records an access. States before the fixpoint are recorded too, which is
  /// harmless because they only claim fewer races.
  Access *record(const Activation &In, const ThreadState &S,
                 const Stmt *Operation, Footprint Where, bool Writes,
                 const Expr *LValue = nullptr) {
    if (!Memory.escapes(Where) || (!Writes && Moment{In.Thread, &S}.isAlone()))
      return nullptr;
    const Moment Now = momentOf(In, S);
    std::vector<Access> &All =
        Now.isAlone() ? Result.EarlyWrites : Result.Accesses;
    All.push_back({Now, Operation, LValue, std::move(Where), Writes});
    All.back().IsPrivate = LValue && S.Unpublished.count(basePointerOf(LValue));
    return &All.back();
  }

  bool step(const Activation &In, const Operation &Op, ThreadState &S) {
    // Accesses are compared pairwise.
    constexpr unsigned MaxSteps = 500'000, MaxAccesses = 10'000, MaxDepth = 200;
    if (++Steps > MaxSteps || Result.Accesses.size() > MaxAccesses ||
        Depth > MaxDepth || !Result.Problem.empty())
      return fail("the program is too large");
    // The scan does not see all array bounds.
    if ((Op.K == Operation::Kind::Call ||
         (Op.K == Operation::Kind::Evaluate && targetOf(Op.Node))) &&
        !Effects.count(Op.Node))
      return fail("an array bound has side effects");
    const auto Record = [&](const Expr *LValue, bool Writes) {
      record(In, S, Op.Node, Memory.of(LValue, In.Known), Writes,
             LValue->IgnoreParens());
    };
    switch (Op.K) {
    case Operation::Kind::Load:
      Record(cast<CastExpr>(Op.Node)->getSubExpr(), false);
      if (const Expr *E = cast<CastExpr>(Op.Node)->getSubExpr();
          !S.Unpublished.empty() && !Private.contains(E, *In.Function))
        S.Unpublished.erase(namedVariable(E));
      break;
    case Operation::Kind::Evaluate:
      if (const Expr *Target = targetOf(Op.Node))
        Record(Target, true);
      else if (isa<AsmStmt>(Op.Node))
        return fail("inline assembly");
      else if (isa<AtomicExpr, VAArgExpr>(Op.Node))
        for (const Stmt *Operand : Op.Node->children()) {
          if (const auto *E = cast<Expr>(Operand); E->isLValue())
            record(In, S, Op.Node, Memory.of(E, In.Known), true);
          else if (E->getType()->isPointerType())
            record(In, S, Op.Node, Memory.at(E, In.Known), true);
        }
      break;
    case Operation::Kind::Declare:
      if (Op.Var && Op.Var->hasLocalStorage()) {
        forgetHandles(Op.Var, S);
        if (Op.Var->hasInit())
          record(In, S, Op.Node, Memory.of(*Op.Var), true);
        if (Op.Var->hasInit() && isAllocation(Op.Var->getInit()) &&
            Op.Var->getType()->isPointerType() && !Modified.count(Op.Var))
          S.Unpublished.insert(Op.Var);
      }
      break;
    case Operation::Kind::Assume:
      // A thread that is not created is like one that does nothing. Without this
      // branch, the handle is still known at the join.
      if (const auto *E = dyn_cast_or_null<Expr>(Op.Node);
          E && Op.Truth && FailedCreations.count(E->IgnoreParenImpCasts()))
        return false;
      if (const CallExpr *Call = successfulCall(Op);
          Call && syncOf(*Call) == Sync::TryLock)
        acquire(Memory.at(Call->getArg(0), In.Known), true, S);
      break;
    case Operation::Kind::Call:
      return call(In, *cast<CallExpr>(Op.Node), S);
    default:
      break;
    }
    return true;
  }

  /// Returns the call whose result is zero on the branch \p Op, or null.
  const CallExpr *successfulCall(const Operation &Op) const {
    const auto *E = dyn_cast_or_null<Expr>(Op.Node);
    if (!E)
      return nullptr;
    bool IsZero = !Op.Truth;
    if (const auto *B = dyn_cast<BinaryOperator>(E->IgnoreParens());
        B && B->isEqualityOp() && isa<IntegerLiteral>(B->getRHS()) &&
        isNull(B->getRHS())) {
      IsZero ^= B->getOpcode() == BO_EQ;
      E = B->getLHS();
    }
    return IsZero ? dyn_cast<CallExpr>(E->IgnoreParens()) : nullptr;
  }

  /// Returns the activations that a call of \p Callee may create.
  std::vector<Activation> resolve(const Activation &In, const Expr *Callee,
                                  ArrayRef<const Expr *> Arguments) {
    std::vector<const FunctionDecl *> Targets(Taken.begin(), Taken.end());
    if (const DeclRefExpr *Name = functionReferenceIn(Callee))
      Targets = {cast<FunctionDecl>(Name->getDecl())};
    else if (Targets.empty() || HidesPointers)
      fail("a call through an unknown pointer");
    std::vector<Activation> All;
    for (const FunctionDecl *F : Targets) {
      if (!hasOwnBody(*F)) {
        fail("an indirect call of '" + identifierOf(*F) + "'");
        break;
      }
      Activation New{F->getDefinition(), In.Thread, {}};
      for (const auto [Parameter, Argument] :
           llvm::zip(New.Function->parameters(), Arguments)) {
        if (!Argument->getType()->isObjectPointerType() ||
            !Parameter->getType()->isPointerType() ||
            Modified.count(Parameter) || Unit.isAddressTaken(Parameter))
          continue;
        if (const Footprint To = Memory.at(Argument, In.Known);
            To.IsExact && isGlobal(*To.Variable))
          New.Known[Parameter] = To.address();
      }
      All.push_back(std::move(New));
    }
    return All;
  }

  bool call(const Activation &In, const CallExpr &Call, ThreadState &S) {
    if (const FunctionDecl *F = Call.getDirectCallee(); F && !hasOwnBody(*F)) {
      Result.LibraryCalls[&Call].push_back(momentOf(In, S));
      return syncOf(Call) == Sync::None ? callLibrary(In, *F, Call, S)
                                        : synchronize(In, Call, S);
    }
    std::optional<ThreadState> After;
    for (const Activation &Callee :
         resolve(In, Call.getCallee(), {Call.getArgs(), Call.getNumArgs()})) {
      ThreadState Entry = S;
      Entry.Unpublished.clear();
      for (const auto [Parameter, Argument] :
           llvm::zip(Callee.Function->parameters(),
                     ArrayRef<const Expr *>(Call.getArgs(), Call.getNumArgs())))
        if (S.Unpublished.count(namedVariable(Argument->IgnoreParenImpCasts())))
          Entry.Unpublished.insert(Parameter);
      if (const std::optional<ThreadState> Exit = enter(Callee, Entry))
        merge(After ? *After : After.emplace(*Exit), *Exit);
    }
    if (After) {
      After->Unpublished = S.Unpublished;
      S = *After;
    }
    return After.has_value();
  }

  /// Returns true if \p Call makes a stream use the memory of the program.
  bool lendsBuffer(const FunctionDecl &F, const CallExpr &Call) const {
    if (has(F, Trait::LendsBuffer))
      return Call.getNumArgs() > 1 && !isNull(Call.getArg(1));
    return has(F, Trait::OpensMemoryStream);
  }

  bool callLibrary(const Activation &In, const FunctionDecl &F,
                   const CallExpr &Call, ThreadState &S) {
    const bool IsHidden = hasHiddenEffects(F, Call);
    const External Effect = externalEffectOf(F);
    if (has(F, Trait::StartsAsyncCode) || has(F, Trait::Cancels) ||
        has(F, Trait::ReturnsTwice) || Effect == External::Jumps ||
        has(F, Trait::MakesMutexRobust) || lendsBuffer(F, Call) ||
        (IsHidden && !Taken.empty()) || entersProgram(F))
      return fail("a call of '" + identifierOf(F) + "'");
    if (IsHidden) {
      // The callee may release any lock, and access memory meanwhile.
      if (!isNamed(identifierOf(F)) && !F.getBuiltinID())
        S.Locks.clear();
      record(In, S, &Call, Footprint(), true)->IsOpaque = true;
    }
    for (unsigned I = 0; I < Call.getNumArgs(); ++I) {
      const Expr *Argument = Call.getArg(I);
      const QualType T = Argument->getType()->getPointeeType(),
                     File = Unit.Context.getFILEType();
      // Streams lock themselves.
      if (T.isNull() || isNull(Argument) ||
          isa<clang::StringLiteral, PredefinedExpr>(
              Argument->IgnoreParenCasts()) ||
          ((IsHidden || Effect == External::Output) && !File.isNull() &&
           Unit.Context.hasSameUnqualifiedType(T, File)))
        continue;
      record(In, S, &Call, Memory.around(Argument, In.Known),
             I >= F.getNumParams() || !T.isConstQualified());
    }
    return true;
  }

  /// Returns true if the model of \p F names a function or variable of the
  /// program, as a harness or a user's model may.
  bool entersProgram(const FunctionDecl &F) {
    bool Enters = false;
    if (SeenModels.insert(F.getCanonicalDecl()).second)
      forEachIn(F.getBody(), [&](const Stmt *S) {
        const auto *Name = dyn_cast<DeclRefExpr>(S);
        if (!Name ||
            compat::startsWith(Name->getDecl()->getName(), "__transver_"))
          return;
        if (const auto *G = dyn_cast<FunctionDecl>(Name->getDecl()))
          Enters |= hasOwnBody(*G)
                        ? !has(*G, Trait::Aborts)
                        : has(*G, Trait::StartsThreads) || entersProgram(*G);
        else if (const auto *V = dyn_cast<VarDecl>(Name->getDecl()))
          Enters |= V->isFileVarDecl() &&
                    llvm::any_of(V->redecls(), [](const VarDecl *Each) {
                      return Each->isThisDeclarationADefinition() &&
                             !isModelCode(*Each);
                    });
      });
    return Enters;
  }

  void acquire(const Footprint &Lock, bool IsExclusive, ThreadState &S) {
    if (!Lock.IsExact || !isGlobal(*Lock.Variable))
      return;
    S.Locks.emplace(Lock.address(), IsExclusive);
    AllLocks.insert(Lock.address());
  }
  void release(const Footprint &Lock, ThreadState &S) {
    if (!Lock.IsExact || !S.Locks.erase(Lock.address()))
      StrayUnlocks.push_back(Lock);
  }

  bool synchronize(const Activation &In, const CallExpr &Call, ThreadState &S) {
    const auto At = [&](unsigned I) {
      return Memory.at(Call.getArg(I), In.Known);
    };
    const Sync Kind = syncOf(Call);
    if (In.Thread == MainThread)
      MainKnowsItself |= has(*Call.getDirectCallee(), Trait::IdentifiesThread);
    else
      OthersJoin |= Kind == Sync::Join;
    addLockObject(momentOf(In, S), Call, In.Known);
    switch (Kind) {
    case Sync::Create:
      create(In, Call, S);
      // The new thread may run before its ID is stored.
      record(In, S, &Call, At(0), true);
      break;
    case Sync::Join:
      join(In, Call, S);
      if (!isNull(Call.getArg(1)))
        record(In, S, &Call, At(1), true);
      break;
    case Sync::Exit:
      return false;
    case Sync::Lock:
    case Sync::ReadLock:
      acquire(At(0), Kind == Sync::Lock, S);
      break;
    case Sync::Unlock:
      release(At(0), S);
      break;
    case Sync::Wait:
      release(At(1), S);
      acquire(At(1), true, S);
      break;
    case Sync::Reset:
      if (In.Thread != MainThread || !S.Started.empty() || !S.Locks.empty())
        StrayUnlocks.push_back(At(0));
      break;
    case Sync::BeginAtomic:
      ++S.AtomicDepth;
      break;
    case Sync::EndAtomic:
      return endAtomic(S);
    default:
      break;
    }
    return true;
  }

  static void forgetHandles(const VarDecl *V, ThreadState &S) {
    S.Handles.erase(S.Handles.lower_bound({V, 0}),
                    S.Handles.upper_bound({V, UINT64_MAX}));
  }

  void create(const Activation &In, const CallExpr &Call, ThreadState &S) {
    const auto [Found, IsNew] =
        Threads.try_emplace({&Call, In.Known}, Threads.size() + 1);
    const ThreadId New = Found->second;
    if (IsNew)
      for (Activation &Routine : resolve(In, Call.getArg(2), Call.getArg(3))) {
        Routine.Thread = New;
        Pending.push_back(std::move(Routine));
      }
    const Footprint Handle = Memory.at(Call.getArg(0), In.Known);
    if (In.Thread != MainThread) {
      Result.Nested.insert(New);
      if (JoinedBy.count(Handle.Variable) && isGlobal(*Handle.Variable))
        fail("several threads store a thread's ID in one variable");
      return;
    }
    for (ThreadId Other : S.Running)
      Result.Overlapping.emplace(Other, New);
    if (!S.Started.insert(New).second)
      Result.Restarted.insert(New);
    if (!S.Running.insert(New).second)
      S.Repeated.insert(New);
    if (Handle.IsExact && !Modified.count(Handle.Variable) && !Detaches &&
        !isa<ParmVarDecl>(Handle.Variable))
      S.Handles[Handle.address()] = New;
    else
      forgetHandles(Handle.Variable, S);
  }

  void join(const Activation &In, const CallExpr &Call, ThreadState &S) {
    const Expr *Id = Call.getArg(0)->IgnoreParenImpCasts();
    const Footprint Handle =
        Id->isLValue() ? Memory.of(Id, In.Known) : Footprint();
    const auto Found = S.Handles.find(Handle.address());
    if (!Handle.IsExact || Found == S.Handles.end())
      return;
    if (!S.Repeated.count(Found->second))
      S.Running.erase(Found->second);
    S.Handles.erase(Found);
    JoinedBy.insert(Handle.Variable);
  }

  LockSets &Result;
  UnitCFAs &Unit;
  Footprints &Memory;
  /// The variables that anything but pthread_create may assign.
  llvm::SetVector<const VarDecl *> Modified;
  AddressCollector Addresses{Modified};
  /// The assignments and calls that the scan has seen.
  llvm::DenseSet<const Stmt *> Effects;
  /// The expressions that take an address which the program cannot keep.
  llvm::DenseSet<const Stmt *> Harmless;

  llvm::DenseSet<const Expr *> FailedCreations;
  llvm::SetVector<const FunctionDecl *> Taken;
  llvm::DenseSet<const FunctionDecl *> SeenModels;
  std::vector<const Expr *> Passed;
  bool HidesPointers = false, Detaches = false;
  bool MainKnowsItself = false, OthersJoin = false;
  LockObjects Objects{Result};
  PrivateUses Private;
  std::map<std::pair<Activation, ThreadState>, Summary> Summaries;
  std::map<std::pair<const CallExpr *, KnownPointers>, ThreadId> Threads;
  SmallVector<Activation, 0> Pending;
  llvm::DenseSet<const VarDecl *> JoinedBy;
  std::set<Address> AllLocks;
  /// The locks that a thread may release without holding them.
  std::vector<Footprint> StrayUnlocks;
  unsigned Steps = 0, Depth = 0;
};

LockSets::LockSets(ASTContext &Context, bool UsesPointsTo) : Unit(Context) {
  Unit.Wanted.Loads = true;
  Solver(*this).run(UsesPointsTo);
}

} // namespace transver::races
