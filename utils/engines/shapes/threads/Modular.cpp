//===- Modular.cpp - Thread-modular abstraction ---------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "engines/shapes/threads/Modular.h"
#include "analysis/races/LockSets.h"
#include "analysis/value/MemoryFacts.h"
#include "engines/shapes/threads/Counters.h"
#include "engines/shapes/threads/LockInvariants.h"
#include "output/Object.h"
#include "output/ProgramFacts.h"
#include "passes/threads/Plan.h"
#include "support/Compat.h"
#include "support/Locations.h"
#include "support/ModelCode.h"
#include "support/Types.h"
#include "support/ast/Children.h"
#include "support/ast/HostedScope.h"
#include "support/ast/Temporaries.h"
#include "support/source/Printer.h"
#include "support/source/Prologue.h"

using namespace clang;

namespace transver::threads {
namespace {

using races::Sync;

class ThreadAbstraction {
public:
  ThreadAbstraction(ASTContext &Context, const TokenBuffer &Tokens,
                    bool AllocationsFail)
      : Context(Context), Tokens(Tokens), Sets(Context, /*UsesPointsTo=*/true),
        IsTask(collectProgramFacts(Context).IsVerificationTask),
        // By the rules of SV-COMP, an allocation of any size succeeds.
        AlwaysAllocates(!AllocationsFail && IsTask) {}

  bool findsThreads() const {
    return llvm::any_of(Sets.LibraryCalls, [](const auto &Call) {
      return races::syncOf(*Call.first) == Sync::Create;
    });
  }

  /// Returns the sequential program, which is valid if Problem is empty.
  std::string run() {
    Problem = Sets.Problem;
    if (!Problem.empty())
      return "";
    for (const auto &[Call, Moments] : Sets.LibraryCalls)
      checkCall(*Call, Moments);
    for (const races::Access &A : Sets.Accesses)
      findInterference(A);
    if (!Problem.empty())
      return "";
    Print.Prologue = undefinitions(Tokens);
    declareUnlessKnown("__VERIFIER_assume", Context.IntTy);
    declareUnlessKnown("_Exit", Context.IntTy);
    addCandidates();
    for (const auto &[F, Threads] : Sets.Functions) {
      for (const ParmVarDecl *V : F->parameters())
        checkLifetime(*V, F->isMain());
      for (const Stmt *S : F->getBody()->children())
        rewrite(S, F->isMain() && isa<DeclStmt>(S));
      if (races::isAtomicFunction(*F))
        Edits.insertAfter(Tokens.indexOf(F->getBody()->getBeginLoc()),
                          c::statement(acquire(withoutLocks(Threads))));
    }
    if (!Unstable.empty())
      fail({}, "a type depends on shared memory");
    std::string Text;
    Print.LineMarkers = true;
    if (Problem.empty())
      printUnit(Text, Tokens, Edits, Print);
    return Text;
  }

  /// Adds alarms for the checks that the abstraction does not preserve.
  void addAlarms(shape::ShapeResult &Result) const {
    std::vector<std::string> Checks = {shape::MayLeaveUnfreed,
                                       shape::MayReadUninit, shape::MayDiverge};
    if (Allocates && (ChangesPointers || ExitsEarly))
      Checks.push_back(shape::MayLeak);
    for (const auto &[Call, Moments] : Sets.LibraryCalls)
      if (races::syncOf(*Call) != Sync::None)
        Checks.push_back(shape::MayCall +
                         nameOf(Call->getDirectCallee()).str());
    for (const std::string &Check : Checks)
      Result.Alarms[Check] = "unsupported with threads: this property";
  }

  /// A candidate invariant is asserted and assumed if the enumerator Switch,
  /// which the caller defines, is 1. A violation calls the function Probe.
  struct Candidate : LockInvariant {
    std::string Switch, Probe;
  };
  std::vector<Candidate> Candidates;
  std::string Problem;

private:
  /// What other threads may store in a variable or in an operation's operand.
  struct Change {
    unsigned Spread = 0; ///< The largest difference, or Plan::Many.
    std::optional<std::pair<int, int>> Range;
    std::set<std::string> Addresses; ///< For a pointer.
  };

  void fail(SourceLocation At, const Twine &Reason) {
    if (Problem.empty())
      Problem = LocatedReason(Reason, At, Context).str();
  }
  bool isNull(const Expr *E) const {
    return E->IgnoreParenCasts()->isNullPointerConstant(
        Context, Expr::NPC_NeverValueDependent);
  }
  static bool isNumber(QualType T) {
    return T->isIntegerType() || T->isRealFloatingType();
  }

  void checkCall(const CallExpr &Call, ArrayRef<races::Moment> Moments) {
    const FunctionDecl &F = *Call.getDirectCallee();
    const External Effect = externalEffectOf(F);
    const Sync Kind = races::syncOf(Call);
    if (Kind == Sync::Exit) {
      ExitsEarly = true;
      for (const races::Moment &At : Moments)
        MainMayExit |= At.Thread == races::MainThread;
    }
    if (Kind == Sync::Join && !isNull(Call.getArg(1)))
      fail(Call.getExprLoc(), "the result of a thread is used");
    if (Kind != Sync::None || has(F, Trait::Aborts) || has(F, Trait::Asserts) ||
        has(F, Trait::InjectsFailure))
      return;
    Allocates |= Effect == External::Allocates || Effect == External::Resizes ||
                 Effect == External::Stateful;
    // The state of the library is shared too.
    if (has(F, Trait::OnStack) || nameOf(&F).contains("errno") ||
        (Effect == External::Stateful &&
         !llvm::all_of(Moments, std::mem_fn(&races::Moment::isAlone))))
      fail(Call.getExprLoc(), "a call of '" + nameOf(&F) + "'");
  }

  /// \p IsOfMain means that \p V lives until main returns.
  void checkLifetime(const VarDecl &V, bool IsOfMain) {
    // In a verification task, all threads end as soon as main returns.
    if (V.hasLocalStorage() &&
        (!IsOfMain || MainMayExit || Sets.Unit.CallsMain ||
         (Sets.MayOutliveMain && !IsTask)) &&
        Sets.Memory.escapes(Sets.Memory.of(V)))
      fail(V.getLocation(), "a thread may outlive '" + V.getName() + "'");
  }

  void findInterference(const races::Access &A) {
    const auto *Call = dyn_cast<CallExpr>(A.Operation);
    const auto *Store = dyn_cast<BinaryOperator>(A.Operation);
    const bool IsCreation = Call && races::syncOf(*Call) == Sync::Create;
    const bool IsPlain = A.LValue && isNumber(A.LValue->getType());
    const bool OnlyWrites =
        IsCreation || (Store && Store->getOpcode() == BO_Assign);
    // Two threads may each drop one of the two pointers to an allocation.
    ChangesPointers |= A.Writes && !IsCreation && !isFree(A) &&
                       !isa<DeclStmt>(A.Operation) &&
                       (!IsPlain || isInUnion(A.LValue));
    if (isFree(A) && Sets.mayRunInParallel(A))
      fail(A.Operation->getBeginLoc(), "shared memory may be freed");
    if (OnlyWrites || isa<DeclStmt>(A.Operation) ||
        (isFree(A) && Call->getType()->isVoidType()) ||
        llvm::none_of(Sets.Accesses, [&](const races::Access &Other) {
          return Other.Writes &&
                 Sets.Memory.mayOverlap(Other.Memory, A.Memory) &&
                 Sets.mayInterfere(Other, A);
        }))
      return;
    const VarDecl *V = A.Memory.Variable;
    const bool IsProtected =
        V && A.LValue && A.Memory.IsExact &&
        V->getMostRecentDecl()->isFileVarDecl() &&
        Context.hasSameUnqualifiedType(V->getType(), A.LValue->getType()) &&
        !Sets.mayRace(A);
    const void *Key = IsProtected ? static_cast<const void *>(V) : A.Operation;
    if (IsProtected)
      Protected[A.Thread].insert(V);
    else
      Unstable.insert(A.Operation);
    const bool IsNew = !Changes.count(Key);
    if (IsProtected && !IsNew)
      return;
    Change &Own = Changes[Key];
    if (!IsPlain && !(IsProtected && findAddresses(A, Own)))
      return fail(A.Operation->getBeginLoc(),
                  "another thread may change this pointer or aggregate");
    Own.Spread = std::max(Own.Spread, Bounds.spreadOf(A).value_or(Plan::Many));
    // An operation is rewritten once for all calling contexts.
    if (IsNew)
      Own.Range = Bounds.rangeOf(
          A.LValue, IsProtected ? A.Memory : Sets.Memory.of(A.LValue, {}));
    if (const auto By = IsProtected ? findGuard(Sets, *V) : std::nullopt)
      Guards[V] = *By;
  }
  /// Returns false unless \p Read reads a pointer that is only assigned constants.
  bool findAddresses(const races::Access &Read, Change &Into) {
    for (const races::Access &A : Sets.Accesses)
      if (A.Writes && Sets.Memory.mayOverlap(A.Memory, Read.Memory)) {
        const auto *Store = dyn_cast<BinaryOperator>(A.Operation);
        if (!Store || Store->getOpcode() != BO_Assign ||
            namedVariable(A.LValue) != Read.Memory.Variable)
          return false;
        Into.Addresses.insert(
            races::spellConstantAddress(Store->getRHS(), Context));
      }
    return Read.LValue->getType()->isPointerType() && !Into.Addresses.count("");
  }

  void addCandidates() {
    for (LockInvariant &Guess : guessLockInvariants(Sets, Guards)) {
      // A thread that writes one variable needs the current value of the other.
      if (Guess.Variables.size() > 1)
        for (races::ThreadId Thread : Guess.By.Threads)
          Protected[Thread].set_union(Guess.Variables);
      const std::string Switch = Fresh.fresh("enabled");
      Candidates.push_back(
          {std::move(Guess), Switch,
           helper("void", "void", c::statements("(void)$0;", Switch)).str()});
    }
  }

  void declareUnlessKnown(StringRef Name, QualType Parameter) {
    if (const FunctionDecl *F = functionNamed(Name, Context);
        F && hasOwnBody(*F))
      fail(F->getLocation(), "the program defines its own '" + Name + "'");
    Print.Prologue.push_back(
        prototype(Name, Context.VoidTy, Parameter, Fresh, Context));
  }
  /// Defines the function `Result Name(Parameters)` once, and returns its name.
  Code helper(const Code &Result, const Code &Parameters, const Code &Body) {
    std::string &Name = Helpers[c::list({Result, Parameters, Body}).str()];
    if (Name.empty()) {
      Name = Fresh.fresh("others");
      const Code Head = c::quote("static $0 $1($2)", Result, Name, Parameters);
      Print.Prologue.push_back(c::statement(Head).str());
      Print.Epilogue.push_back(c::statements("$0 { $1 }", Head, Body).str());
    }
    return Name;
  }
  Code anyValue(QualType T) {
    T = bare(T, Context);
    const std::string Name = "__VERIFIER_nondet_any_" + typeSuffix(T, Context);
    if (Helpers.try_emplace(Name).second)
      Print.Prologue.push_back(
          c::statements("extern $0 $1(void);", typeName(T, Context), Name)
              .str());
    return c::call(Name);
  }
  /// Returns a value that other threads may have stored in place of \p Old,
  /// which has type \p T. \p Key is that of Changes.
  Code changed(const Code &Old, QualType T, const void *Key) {
    const Code Type = typeName(bare(T, Context), Context);
    const Change &Own = Changes.at(Key);
    const Code Head = c::quote("$0 old", Type);
    if (Own.Spread == Plan::Many && !Own.Range)
      return c::call(
          helper(Type, Head, c::statements("return $0;", anyValue(T))), Old);
    const char *Within =
        "__VERIFIER_assume($1 <= $0); __VERIFIER_assume($0 <= $2);";
    Codes Steps = {
        c::statements("long long now = $0;", anyValue(Context.LongLongTy))};
    if (Own.Spread != Plan::Many)
      Steps.append({c::statements(Within, "now", c::quote("-$0", Own.Spread),
                                  Own.Spread),
                    "now += old;"});
    if (Own.Range)
      Steps.push_back(c::statements(Within, "now",
                                    std::to_string(Own.Range->first),
                                    std::to_string(Own.Range->second)));
    Steps.push_back("return (int)now;");
    return c::call(helper(Type, Head, c::paste(Steps)), Old);
  }

  /// Returns code that asserts the candidates whose guard satisfies \p Applies.
  Code assertInvariants(llvm::function_ref<bool(const Guard &)> Applies) {
    Codes Steps;
    // The test has a path of its own, so that it does not split the states.
    for (const Candidate &Each : Candidates)
      if (Applies(Each.By))
        Steps.push_back(c::statements(
            "if ($0 && $1) { if (!($2)) $3(); __VERIFIER_assume(0); }",
            Each.Switch, anyValue(Context.BoolTy), Each.Condition, Each.Probe));
    return c::call(helper("void", "void", c::paste(Steps)));
  }
  Code assertAllInvariants() {
    return assertInvariants([](const Guard &) { return true; });
  }
  static std::vector<races::Moment>
  withoutLocks(const std::set<races::ThreadId> &Threads) {
    static const races::ThreadState None;
    std::vector<races::Moment> All;
    for (races::ThreadId Thread : Threads)
      All.push_back({Thread, &None});
    return All;
  }
  /// Returns code that forgets the protected variables that other threads can
  /// change at \p Moments, except for the lock invariants.
  Code acquire(ArrayRef<races::Moment> Moments) {
    const auto IsOpen = [&](const Guard &By) {
      return llvm::any_of(Moments, [&](const races::Moment &At) {
        return By.Threads.count(At.Thread) && !Sets.owns(At, By.Lock);
      });
    };
    llvm::SetVector<const VarDecl *> All;
    for (const races::Moment &At : Moments)
      for (const VarDecl *V : Protected[At.Thread])
        if (!Guards.count(V) || !Sets.owns(At, Guards[V].Lock))
          All.insert(V);
    // The thread may hold a lock already, and have broken its invariant.
    Codes Steps = {c::statement(assertInvariants(IsOpen))};
    for (const VarDecl *V : All) {
      if (isNumber(V->getType()))
        Steps.push_back(c::statements("$0 = $1;", V->getName(),
                                      changed(V->getName(), V->getType(), V)));
      for (const std::string &Address : Changes.at(V).Addresses)
        Steps.push_back(c::statements("if ($0) $1 = $2;",
                                      anyValue(Context.BoolTy), V->getName(),
                                      Address));
    }
    for (const Candidate &Each : Candidates)
      if (IsOpen(Each.By))
        Steps.push_back(c::statements("if ($0 && !($1)) __VERIFIER_assume(0);",
                                      Each.Switch, Each.Condition));
    return c::call(helper("void", "void", c::paste(Steps)));
  }
  /// Returns the effect of \p Call, of the thread library, on the shared variables.
  Code synchronize(const CallExpr &Call) {
    std::vector<races::Moment> Moments = Sets.LibraryCalls[&Call];
    llvm::erase_if(Moments, std::mem_fn(&races::Moment::isAlone));
    std::set<races::ThreadId> Threads;
    for (const races::Moment &At : Moments)
      Threads.insert(At.Thread);
    switch (races::syncOf(Call)) {
    case Sync::Reset:
    case Sync::Other:
      return "(void)0";
    case Sync::Exit:
      return c::list({assertAllInvariants(), "_Exit(0)"});
    case Sync::EndAtomic:
      return assertInvariants([&](const Guard &By) {
        return !Moments.empty() && By.Lock == races::AtomicSection;
      });
    case Sync::Unlock:
      return assertInvariants([&](const Guard &By) {
        const races::Footprint Lock = Sets.Memory.at(Call.getArg(0), {});
        return !Moments.empty() && (!Lock.IsExact || By.Lock == Lock.address());
      });
    case Sync::Wait:
      return acquire(withoutLocks(Threads));
    default:
      return acquire(Moments);
    }
  }

  Code textOf(const Stmt *S) const {
    return c::parens(c::tokens(Tokens.rangeOf(S->getSourceRange())));
  }
  void replace(const Stmt *S, const Code &Text) {
    const TokenRange Range = Tokens.rangeOf(S->getSourceRange());
    if (Range.empty())
      return fail(S->getBeginLoc(), "an operation has no source text");
    Edits.replace(Range, Text);
  }

  void rewrite(const Stmt *S, bool IsOfMain = false) {
    if (!S || !Rewritten.insert(S).second)
      return;
    for (const Stmt *Child : S->children())
      rewrite(Child);
    if (isa<DeclStmt>(S)) {
      for (const VarDecl *V : variablesDeclaredBy(S))
        checkLifetime(*V, IsOfMain && !V->getType()->isVariableArrayType());
    } else if (const auto *Name = dyn_cast<DeclRefExpr>(S)) {
      if (const VarDecl *V = namedVariable(Name); V && V->getTLSKind())
        fail(S->getBeginLoc(), "a thread-local variable");
    } else if (const auto *Literal = dyn_cast<CompoundLiteralExpr>(S)) {
      if (Sets.Memory.escapes(Sets.Memory.of(Literal, {})))
        fail(S->getBeginLoc(), "a thread may outlive a compound literal");
    } else if (const auto *Call = dyn_cast<CallExpr>(S)) {
      if (Sets.LibraryCalls.count(Call))
        rewriteCall(*Call);
    } else if (Unstable.erase(S)) {
      rewriteRead(cast<Expr>(S));
    }
  }

  void rewriteRead(const Expr *E) {
    const Expr *Target = targetOf(E);
    if (!Target) {
      // The original read stays, because it may be invalid.
      const QualType T = Context.isPromotableBitField(const_cast<Expr *>(E));
      return replace(E, changed(textOf(E), T.isNull() ? E->getType() : T, E));
    }
    for (const Stmt *Operand : E->children())
      if (cast<Expr>(Operand)->HasSideEffects(Context) &&
          !namedVariable(cast<Expr>(Operand)))
        fail(E->getExprLoc(), "an update of shared memory has side effects");
    replace(E,
            c::quote("($0 = $1, $2)", textOf(Target),
                     changed(textOf(Target), Target->getType(), E), textOf(E)));
  }

  void rewriteCall(const CallExpr &Call) {
    const Sync Kind = races::syncOf(Call);
    if (Kind == Sync::None) {
      if (AlwaysAllocates && Call.getType()->isVoidPointerType() &&
          externalOf(*Call.getDirectCallee()) == External::Allocates)
        replace(&Call,
                c::call(helper("void *", "void *block",
                               "__VERIFIER_assume(block != 0); return block;"),
                        textOf(&Call)));
      return;
    }
    if (Kind == Sync::Create)
      return rewriteCreation(Call);
    Codes Steps;
    for (unsigned I = 0; I < Call.getNumArgs(); ++I) {
      const Expr *Argument = Call.getArg(I);
      const bool IsObject = Kind != Sync::Exit &&
                            Argument->getType()->isPointerType() &&
                            (I == 0 || Kind == Sync::Wait || !isNull(Argument));
      if (IsObject && (I == 0 || Kind == Sync::Wait))
        if (const VarDecl *V = Sets.Memory.at(Argument, {}).Variable;
            V && V->getType().isConstant(Context))
          fail(Argument->getExprLoc(), "a lock is constant");
      Steps.push_back(IsObject ? requireValid(Argument)
                               : c::cast("void", textOf(Argument)));
    }
    Steps.push_back(synchronize(Call));
    if (!Call.getType()->isVoidType())
      Steps.push_back(anyValue(Call.getType()));
    replace(&Call, c::parens(c::list(Steps)));
  }

  /// Returns code that evaluates \p Pointer and accesses what it points to.
  Code requireValid(const Expr *Pointer) {
    const QualType T = Pointer->getType()->getPointeeType();
    if (T.isNull() || T->isIncompleteType() || !isNameable(T))
      return fail(Pointer->getExprLoc(), "a lock of unknown type"), Code();
    if (const Expr *Object = pointeeOf(Pointer);
        Object && namedVariable(Object) &&
        Context.hasSameUnqualifiedType(Object->getType(), T))
      return "(void)0";
    return c::quote("({ $0 __transver_copy = *($0 *)$1; (void)0; })",
                    typeName(T, Context), textOf(Pointer));
  }

  void rewriteCreation(const CallExpr &Call) {
    const FunctionDecl *Routine = functionIn(Call.getArg(2));
    const QualType Id = Call.getArg(0)->getType()->getPointeeType();
    if (!Routine || Id.isNull() || !isNumber(Id) || !isNull(Call.getArg(1)))
      return fail(Call.getExprLoc(), "this form of 'pthread_create'");
    Routine = Routine->getDefinition();
    const Code Run = c::call(
        Routine->getName(),
        Routine->getNumParams() ? Codes{Code("__transver_argument")} : Codes());
    // The thread may start before its ID is stored, but that store interferes.
    const Code Start = helper(
        "int",
        c::quote("$0 *__transver_id, void *__transver_argument",
                 typeName(bare(Id, Context), Context)),
        c::statements("*__transver_id = $0; $4; if ($1) { $2; $3; $4; "
                      "_Exit(0); } return 0;",
                      anyValue(Id), anyValue(Context.BoolTy),
                      acquire(withoutLocks(Sets.Functions.lookup(Routine))),
                      Run, assertAllInvariants()));
    replace(&Call,
            c::call(Start, {textOf(Call.getArg(0)), textOf(Call.getArg(3))}));
  }

  ASTContext &Context;
  const TokenBuffer &Tokens;
  races::LockSets Sets;
  Counters Bounds{Sets};
  const bool IsTask, AlwaysAllocates;
  Names Fresh{Tokens};
  EditSet Edits;
  PrintOptions Print;
  llvm::StringMap<std::string> Helpers;
  /// For each thread, the variables that it reads without a race after another
  /// thread may have written them.
  std::map<races::ThreadId, llvm::SetVector<const VarDecl *>> Protected;
  /// The other loads and updates that may see the value of another thread.
  llvm::DenseSet<const Stmt *> Unstable;
  /// The keys are the protected variables and the unstable operations.
  std::map<const void *, Change> Changes;
  GuardMap Guards; ///< For protected variables.
  llvm::DenseSet<const Stmt *> Rewritten;
  bool Allocates = false, ChangesPointers = false;
  bool ExitsEarly = false, MainMayExit = false; ///< By pthread_exit.
};

struct ShapeConsumer : ASTConsumer {
  ShapeConsumer(shape::ShapeResult &Result, const shape::ShapeOptions &Opts)
      : Result(Result), Opts(Opts) {}

  void HandleTranslationUnit(ASTContext &Context) override {
    if (Context.getDiagnostics().hasErrorOccurred())
      return;
    dropTemporaries(Context);
    const HostedScope Hosted(Context);
    Result = shape::analyzeShapes(Context, Opts);
  }

  shape::ShapeResult &Result;
  const shape::ShapeOptions &Opts;
};

} // namespace

shape::ShapeResult analyzeEachThread(CompilerInstance &CI, StringRef Name,
                                     ASTContext &Unit,
                                     const TokenBuffer &Tokens,
                                     shape::ShapeOptions Opts) {
  ThreadAbstraction Abstraction(Unit, Tokens, Opts.AllocationsFail);
  if (!Abstraction.findsThreads())
    return shape::analyzeShapes(Unit, Opts);
  const std::string Text = Abstraction.run();
  shape::ShapeResult Refusal;
  Refusal.FailureReason = "unsupported with threads: " + Abstraction.Problem;
  if (!Abstraction.Problem.empty())
    return Refusal;
  Refusal.FailureReason += "the abstraction does not compile";
  Opts.CheckTermination = Opts.ExportInvariants = false;
  llvm::BitVector Enabled(Abstraction.Candidates.size());
  const auto Analyze = [&] {
    Codes Switches;
    for (size_t I = 0; I < Enabled.size(); ++I)
      Switches.push_back(c::statements("enum { $0 = $1 };",
                                       Abstraction.Candidates[I].Switch,
                                       int(Enabled.test(I))));
    shape::ShapeResult Result = Refusal;
    IgnoringDiagConsumer Quiet;
    parseText(
        CI, c::paste(Switches).str() + "\n" + Text, Name,
        [&](CompilerInstance &) {
          return std::make_unique<ShapeConsumer>(Result, Opts);
        },
        &Quiet);
    Abstraction.addAlarms(Result);
    return Result;
  };
  shape::ShapeResult Plain = Analyze(), Best;
  Abstraction.addAlarms(Best);
  const auto IsBetter = [&](const shape::ShapeResult &New) {
    return New.FailureReason.empty() &&
           (!Plain.FailureReason.empty() ||
            llvm::any_of(Plain.Alarms, [&](const auto &Alarm) {
              return Opts.wants(Alarm.first) && !New.Alarms.count(Alarm.first);
            }));
  };
  // Best is what the remaining candidates would prove if they were invariants.
  for (Enabled.set(); Enabled.any() && IsBetter(Best);) {
    Best = Analyze();
    const size_t Before = Enabled.count();
    for (size_t I = 0; I < Enabled.size(); ++I)
      if (Best.Alarms.count(shape::MayCall + Abstraction.Candidates[I].Probe))
        Enabled.reset(I);
    if (Enabled.count() == Before && IsBetter(Best))
      return Best;
  }
  return Plain;
}

} // namespace transver::threads
