//===- Modular.cpp - Thread-modular abstraction ---------------------------===//

#include "threads/Modular.h"
#include "Compat.h"
#include "analysis/races/LockSets.h"
#include "analysis/value/Memory.h"
#include "output/Object.h"
#include "output/ProgramFacts.h"
#include "source/Printer.h"
#include "source/Prologue.h"
#include "support/Children.h"
#include "support/HostedScope.h"
#include "support/ModelCode.h"
#include "support/Temporaries.h"
#include "support/Types.h"
#include "threads/Counters.h"
#include "threads/Plan.h"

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
    Print.Prologue = undefinitions(Tokens);
    declareUnlessKnown("__VERIFIER_assume", Context.IntTy);
    declareUnlessKnown("_Exit", Context.IntTy);
    for (const auto &[F, Threads] : Sets.Functions) {
      for (const ParmVarDecl *V : F->parameters())
        checkLifetime(*V, F->isMain());
      for (const Stmt *S : F->getBody()->children())
        rewrite(S, F->isMain() && isa<DeclStmt>(S));
      if (races::isAtomicFunction(*F))
        Edits.insertAfter(Tokens.indexOf(F->getBody()->getBeginLoc()),
                          c::statement(havoc(Threads)));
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

  std::string Problem;

private:
  void fail(SourceLocation At, const Twine &Reason) {
    const PresumedLoc Place = Context.getSourceManager().getPresumedLoc(At);
    if (Problem.empty())
      Problem = Place.isInvalid() ? Reason.str()
                                  : (Reason + " (" + Place.getFilename() + ":" +
                                     Twine(Place.getLine()) + ")")
                                        .str();
  }
  bool isNull(const Expr *E) const {
    return E->IgnoreParenCasts()->isNullPointerConstant(
        Context, Expr::NPC_NeverValueDependent);
  }
  static bool isNumber(QualType T) {
    return T->isIntegerType() || T->isRealFloatingType();
  }
  static bool isAlone(const races::Moment &At) {
    return At.Thread == races::MainThread && At.State->Started.empty();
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
    if (Kind != Sync::None || has(F, Trait::Aborts) || has(F, Trait::Asserts))
      return;
    Allocates |= Effect == External::Allocates || Effect == External::Resizes ||
                 Effect == External::Stateful;
    // The state of the library is shared too.
    if (has(F, Trait::OnStack) || nameOf(&F).contains("errno") ||
        (Effect == External::Stateful && !llvm::all_of(Moments, isAlone)))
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
    if (isFree(A) && mayRunInParallel(A))
      fail(A.Operation->getBeginLoc(), "shared memory may be freed");
    if (OnlyWrites || isa<DeclStmt>(A.Operation) ||
        (isFree(A) && Call->getType()->isVoidType()) ||
        llvm::none_of(Sets.Accesses, [&](const races::Access &Other) {
          return Other.Writes &&
                 Sets.Memory.mayOverlap(Other.Memory, A.Memory) &&
                 Sets.mayInterfere(Other, A);
        }))
      return;
    if (!IsPlain)
      return fail(A.Operation->getBeginLoc(),
                  "another thread may change this pointer or aggregate");
    const VarDecl *V = namedVariable(A.LValue);
    const bool IsProtected =
        V && V->getMostRecentDecl()->isFileVarDecl() && !Sets.mayRace(A);
    if (IsProtected)
      Protected[A.Thread].insert(V);
    else
      Unstable.insert(A.Operation);
    unsigned &Spread = IsProtected ? Spreads[V] : Spreads[A.Operation];
    Spread = std::max(Spread, Bounds.spreadOf(A).value_or(Plan::Many));
  }
  static bool isFree(const races::Access &A) {
    const auto *Call = dyn_cast<CallExpr>(A.Operation);
    return Call && (externalOf(*Call->getDirectCallee()) == External::Frees ||
                    externalOf(*Call->getDirectCallee()) == External::Resizes);
  }
  bool mayRunInParallel(const races::Moment &At) const {
    return At.Thread != races::MainThread ||
           llvm::any_of(Sets.Functions, [&](const auto &Function) {
             return llvm::any_of(Function.second, [&](races::ThreadId Other) {
               return Sets.areParallel(At, {Other, nullptr});
             });
           });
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
  QualType builtinTypeOf(QualType T) const {
    if (const auto *Enum = T->getAs<EnumType>())
      T = cast<EnumDecl>(Enum->getAsTagDecl())->getIntegerType();
    return T.getCanonicalType().getUnqualifiedType();
  }
  Code anyValue(QualType T) {
    T = builtinTypeOf(T);
    const std::string Name = "__VERIFIER_nondet_any_" + typeSuffix(T, Context);
    if (Helpers.try_emplace(Name).second)
      Print.Prologue.push_back(
          c::statements("extern $0 $1(void);", typeName(T, Context), Name)
              .str());
    return c::call(Name);
  }
  /// Returns a value that other threads may have stored in place of \p Old,
  /// which has type \p T. \p Key is that of Spreads.
  Code changed(const Code &Old, QualType T, const void *Key) {
    const Code Type = typeName(builtinTypeOf(T), Context);
    const unsigned Spread = Spreads.lookup(Key);
    const Code Body =
        Spread == Plan::Many
            ? c::statements("return $0;", anyValue(T))
            : c::statements(
                  "long long by = $0; __VERIFIER_assume(-$1 <= by); "
                  "__VERIFIER_assume(by <= $1); return (int)(old + by);",
                  anyValue(Context.LongLongTy), Spread);
    return c::call(helper(Type, c::quote("$0 old", Type), Body), Old);
  }
  /// Returns code that forgets the protected variables that \p Threads read.
  Code havoc(const std::set<races::ThreadId> &Threads) {
    llvm::SetVector<const VarDecl *> All;
    for (races::ThreadId Thread : Threads)
      All.set_union(Protected[Thread]);
    Codes Steps;
    for (const VarDecl *V : All)
      Steps.push_back(c::statements("$0 = $1;", V->getName(),
                                    changed(V->getName(), V->getType(), V)));
    return c::call(helper("void", "void", c::paste(Steps)));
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
    if (const auto *Declaration = dyn_cast<DeclStmt>(S)) {
      for (const Decl *D : Declaration->decls())
        if (const auto *V = dyn_cast<VarDecl>(D))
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
    if (Kind == Sync::Exit)
      Steps.push_back("_Exit(0)");
    std::set<races::ThreadId> Threads;
    if (Kind != Sync::Unlock && Kind != Sync::EndAtomic &&
        Kind != Sync::Reset && Kind != Sync::Other)
      for (const races::Moment &At : Sets.LibraryCalls[&Call])
        if (!isAlone(At))
          Threads.insert(At.Thread);
    Steps.push_back(havoc(Threads));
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
                 typeName(builtinTypeOf(Id), Context)),
        c::statements("*__transver_id = $0; if ($1) { $2; $3; _Exit(0); } "
                      "return 0;",
                      anyValue(Id), anyValue(Context.BoolTy),
                      havoc(Sets.Functions.lookup(Routine)), Run));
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
  /// By how much other threads may change a protected variable or the operand
  /// of an unstable operation, or Plan::Many.
  llvm::DenseMap<const void *, unsigned> Spreads;
  llvm::DenseSet<const Stmt *> Rewritten;
  bool Allocates = false, ChangesPointers = false;
  bool ExitsEarly = false, MainMayExit = false; ///< By pthread_exit.
};

struct ShapeConsumer : ASTConsumer {
  ShapeConsumer(shape::ShapeResult &Result, bool AllocationsFail)
      : Result(Result), AllocationsFail(AllocationsFail) {}

  void HandleTranslationUnit(ASTContext &Context) override {
    if (Context.getDiagnostics().hasErrorOccurred())
      return;
    dropTemporaries(Context);
    const HostedScope Hosted(Context);
    Result = shape::analyzeShapes(Context,
                                  {/*CheckTermination=*/false, AllocationsFail,
                                   /*ExportInvariants=*/false});
  }

  shape::ShapeResult &Result;
  const bool AllocationsFail;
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
  shape::ShapeResult Result;
  Result.FailureReason = "unsupported with threads: " + Abstraction.Problem;
  if (!Abstraction.Problem.empty())
    return Result;
  Result.FailureReason += "the abstraction does not compile";
  IgnoringDiagConsumer Quiet;
  parseText(
      CI, Text, Name,
      [&](CompilerInstance &) {
        return std::make_unique<ShapeConsumer>(Result, Opts.AllocationsFail);
      },
      &Quiet);
  Abstraction.addAlarms(Result);
  return Result;
}

} // namespace transver::threads
