//===- Sequentialize.cpp - Lazy sequentialization of threads --------------===//
// SPDX-License-Identifier: Apache-2.0
//
// Produces a sequential program whose executions are the interleavings of a
// multithreaded one under sequential consistency (Inverso et al., "Bounded
// model checking of multi-threaded C programs via lazy sequentialization", CAV
// 2014). Each thread becomes a function that can be suspended and resumed
// (Resumable.h) wherever another thread could observe the difference (Plan.h).
// A new main schedules the threads round-robin:
//
//     for (;;) {
//       if (takes_turn(1)) {
//         begin_turn(1); end_turn(count(thread[1].argument));
//       }
//       if (takes_turn(0)) {
//         begin_turn(0); status = main_thread(); if (!away) return status;
//       }
//     }
//
// The running thread is a constant at each call, so a bounded model checker
// sees separate variables for each thread, and its unwinding bound for this
// loop is the number of rounds. turns.c implements <pthread.h> for the result.
//
//===----------------------------------------------------------------------===//

#include "passes/lower/Pass.h"
#include "passes/threads/Resumable.h"
#include "shared/code/Fixed.h"
#include "support/Compat.h"
#include "support/Library.h"
#include "support/ModelCode.h"
#include "support/Reached.h"
#include "support/Types.h"
#include "support/ast/Children.h"
#include "support/ast/Visitor.h"

using namespace clang;

namespace transver {
namespace threads {

static constexpr c::Fixed TurnsText{
#include "transver/turns.inc"
};

StringRef runtimeText() {
  return StringRef(TurnsText.Text).split("/*- paragraphs */\n").second;
}

void Spelling::set(SourceLocation Loc, const Code &Text) {
  if (const TokenIndex At = Unit.Tokens.indexOf(Loc); At < Unit.Tokens.size())
    Tokens[At] = Text.str();
}

void Spelling::set(TokenRange Range, const Code &Text) {
  for (TokenIndex At = Range.Begin; At < Range.End; ++At)
    Tokens[At] = At == Range.Begin ? Text.str() : " ";
}

std::string Spelling::of(TokenRange Range) const {
  return Unit.Tokens.text(Range, [&](TokenIndex At) {
    const auto Found = Tokens.find(At);
    return Found == Tokens.end() ? nullptr : &Found->second;
  });
}

void Spelling::name(const Decl *D) {
  const auto *Tag = dyn_cast_or_null<TagDecl>(D);
  const auto *Record = dyn_cast_or_null<RecordDecl>(D);
  if (!Tag || Tag->getIdentifier() || Tag->getTypedefNameForAnonDecl() ||
      (Record && Record->isAnonymousStructOrUnion()))
    return;
  const std::string Name = Unit.Fresh.fresh("tag");
  set(Tag->getBraceRange().getBegin(), c::quote("$0 {", Name));
  // Modifying the AST is safe: from here on, only the type printer reads it.
  const_cast<TagDecl *>(Tag)->setDeclName(&Unit.Context.Idents.get(Name));
}

Code Spelling::declare(QualType T, Code Name) {
  ASTContext &Context = Unit.Context;
  for (; const auto *Array = Context.getAsVariableArrayType(T);
       T = Array->getElementType())
    Name = c::quote(
        "$0[$1]", Name,
        Array->getSizeExpr()->EvaluateKnownConstInt(Context).getZExtValue());
  Qualifiers Dropped;
  T = Context.getUnqualifiedArrayType(T.getCanonicalType(), Dropped);
  name(namedBy(T));
  PrintingPolicy Policy = Context.getPrintingPolicy();
  Policy.Bool = false;
  std::string Declared = Name.str();
  T.getAsStringInternal(Declared, Policy);
  return Declared;
}

namespace {

class Sequencer : public Visitor {
public:
  explicit Sequencer(LoweredUnit &Unit)
      : Unit(Unit), Context(Unit.Context), P(Unit), Spelled(Unit) {}

  void run() {
    if (Context.getDiagnostics().hasErrorOccurred())
      return;
    for (MainName = "main_thread"; Unit.Fresh.isUsed(MainName);)
      MainName += '_';
    IsSequentialized = P.Main && P.Main->IsVisible;
    TraverseDecl(Context.getTranslationUnitDecl());
    for (const CallExpr *Call : P.Primitives)
      Spelled.set(Call->getCallee()->IgnoreParenCasts()->getExprLoc(),
                  Used.emplace_back("__transver_" + primitiveOf(*Call).str()));
    for (const Plan::Start &S : P.Starts)
      writeStart(S);
    if (functionNamed(IsAlone, Context))
      Used.push_back(IsAlone);
    if (IsForTesters && IsSequentialized)
      Unit.keep(P.Main->Decl->getLocation(), "the scheduler is for testers",
                "it omits some schedules", Unlowered::Unsound);
    if (Unit.Opts.WaitsAreErrors)
      reportBlockingModels();
    bool UsesHeap = false;
    std::vector<TokenRange> Bodies;
    for (const auto &[Decl, F] : P.Functions)
      if (F->Resumes) {
        UsesHeap |= makeResumable(Unit, P, *F, Spelled);
        Bodies.push_back(Unit.rangeOf(*Decl->getBody()));
      }
    if (IsSequentialized)
      writeMain();
    for (const auto &[At, Text] : Spelled.Tokens)
      if (llvm::none_of(Bodies, [At = At](TokenRange Body) {
            return Body.Begin <= At && At < Body.End;
          }))
        Unit.Edits.replace({At, At + 1}, Text);
    if (!Spelled.Tokens.empty())
      writeRuntime(UsesHeap);
  }

  bool VisitFunctionDecl(FunctionDecl *F) override {
    if (F->isMain() && IsSequentialized)
      Spelled.set(F->getLocation(), MainName);
    renameIfAtomic(*F, F->getLocation());
    if (!F->hasAttrs() && !F->isNoReturn())
      return true;
    // Remove the attributes `noreturn`, `pure` and `const`, which no longer
    // hold: a sequentialized function returns when its thread is suspended, and
    // its result depends on the running thread.
    const auto Its = P.Functions.find(F->getDefinition());
    if (Its == P.Functions.end() || !IsSequentialized)
      return true;
    const TokenBuffer &Tokens = Unit.Tokens;
    TokenIndex At = Tokens.indexOf(F->getLocation());
    while (At && At < Tokens.size() &&
           !Tokens[At - 1].isOneOf(tok::semi, tok::l_brace, tok::r_brace))
      --At;
    for (bool InAttribute = false;
         At < Tokens.size() && !Tokens[At].isOneOf(tok::semi, tok::l_brace);
         ++At) {
      const std::string Word = StringRef(Tokens.spelling(At)).trim('_').str();
      InAttribute =
          Word == "attribute" ||
          (InAttribute && !(Word == ")" && Tokens[At - 1].is(tok::r_paren)));
      if ((Its->second->Resumes &&
           StringRef(Word).equals_insensitive("noreturn")) ||
          (InAttribute && (Word == "pure" || Word == "const")))
        Spelled.Tokens[At] = " ";
    }
    return true;
  }

  /// Turns a thread-local variable into an array with one element per thread.
  bool VisitVarDecl(VarDecl *V) override {
    if (!V->getTLSKind())
      return true;
    TokenIndex At = Unit.Tokens.indexOf(V->getLocation());
    Spelled.set(V->getLocation(),
                c::quote("$0[__transver_threads]", V->getName()));
    while (At &&
           !Unit.Tokens[At].isOneOf(tok::kw__Thread_local, tok::kw_thread_local,
                                    tok::kw___thread))
      --At;
    Spelled.Tokens[At] = " ";
    if (V->isReferenced() && !V->hasDefinition())
      refuse(Unit, V->getLocation(),
             "thread-local variable is defined in another unit");
    if (V->getInit() && V->getTypeSourceInfo()->getType()->isIncompleteType())
      refuse(Unit, V->getLocation(), "thread-local array has no explicit size");
    if (P.escapes(V->getCanonicalDecl()) && !isModelCode(*V) &&
        functionNamed(ValidMemory, Context))
      Unit.keep(V->getLocation(),
                "the address of this thread-local variable escapes",
                "the per-thread copies are merged into one object whose "
                "lifetime never ends",
                Unlowered::Unsound);
    if (const Expr *Init = V->getInit()) {
      const TokenRange Range = Unit.rangeOf(*Init);
      Spelled.set(Range, c::quote("{$0}", c::list(Codes(P.Threads,
                                                        Spelled.of(Range)))));
    }
    return true;
  }

  bool VisitDeclRefExpr(DeclRefExpr *E) override {
    const auto *V = dyn_cast<VarDecl>(E->getDecl());
    const auto *F = dyn_cast<FunctionDecl>(E->getDecl());
    if (V && V->getTLSKind())
      Spelled.set(E->getLocation(),
                  c::quote("$0[__transver_self]", V->getName()));
    if (F && F->isMain() && IsSequentialized)
      Spelled.set(E->getLocation(), MainName);
    if (F)
      renameIfAtomic(*F, E->getLocation());
    return true;
  }

private:
  /// Hides the name of an atomic function from verifiers, which would open an
  /// atomic section of their own.
  void renameIfAtomic(const FunctionDecl &F, SourceLocation At) {
    if (StringRef Name = nameOf(&F); IsSequentialized && hasOwnBody(F) &&
                                     Name.consume_front("__VERIFIER_atomic_"))
      Spelled.set(At, "__sequential_atomic_" + Name.str());
  }

  /// Reports calls of library models that implement blocking by assuming that
  /// their wait is over. Deadlock detection cannot see that such a call blocks.
  void reportBlockingModels() {
    for (const auto &[Decl, F] : P.Functions)
      for (const Plan::Call &C : F->Calls)
        for (const Plan::Function *G : C.Targets)
          if (StringRef Name = nameOf(G->Decl);
              Name.consume_front("__model_"),
              isModelCode(*G->Decl) &&
                  (has(Name, Trait::Waits) || has(Name, Trait::OrdersThreads)))
            Unit.keep(C.E->getBeginLoc(), "'" + Name + "' may block forever",
                      "executions that block here are not checked",
                      Unlowered::Unsound);
  }

  /// Replaces a call of pthread_create by a function that is specialized for
  /// the thread numbers reserved for this call.
  void writeStart(const Plan::Start &S) {
    const std::string Name = Unit.Fresh.fresh("create");
    Spelled.set(S.E->getCallee()->IgnoreParenCasts()->getExprLoc(), Name);
    Codes Any;
    for (unsigned T = S.First; T < S.First + S.Count; ++T)
      Any.push_back(c::quote("__transver_start($0, id, f, argument)", T));
    if (S.Count)
      Used.push_back("__transver_start");
    if (IsForTesters)
      Used.push_back("__transver_start_idle");
    Any.push_back(IsForTesters ? "__transver_start_idle(id)" : "0");
    Own.push_back(
        c::statements("static int $0(void *id, const void *attributes, void "
                      "*(*f)(void *), void *argument) "
                      "{ (void)attributes; __VERIFIER_assume($1); return 0; }",
                      Name, c::list(Any, " || ")));
  }

  /// Returns the call that resumes thread \p T and yields its result.
  Code callOf(const Plan::Start &S, unsigned T) {
    const Code Argument = c::quote("__transver_thread[$0].argument", T);
    if (!S.IsNamed)
      return c::quote("__transver_thread[$0].start($1)", T, Argument);
    if (S.Targets.empty())
      return refuse(Unit, S.E->getArg(2)->getExprLoc(),
                    "the start routine has no body"),
             Code();
    // The start routine may have been cast from a different type.
    const FunctionDecl &F = *S.Targets[0]->Decl;
    const Code Callee = Spelled.at(F.getLocation());
    Codes Arguments;
    for (const ParmVarDecl *V : F.parameters())
      Arguments.push_back(
          c::quote(V->getType()->isPointerType() ? "($0)$1" : "($0)(long)$1",
                   Spelled.declare(V->getType(), {}), Argument));
    const QualType Result = F.getReturnType();
    return c::quote(Result->isPointerType()   ? "(void *)$0"
                    : Result->isIntegerType() ? "(void *)(long)$0"
                                              : "($0, (void *)0)",
                    c::call(Callee, Arguments));
  }

  /// Refuses a program that observes a state of threads that turns.c lacks.
  /// \p AnyThreadExits means that any thread may run the exit handlers.
  void refuseUnmodeledState(bool AnyThreadExits) {
    const SourceLocation At = P.Main->Decl->getLocation();
    if (namesAny(Context, Trait::ChangesRoundingMode))
      refuse(Unit, At, "each thread has its own rounding mode");
    for (const auto &[Decl, F] : P.Functions)
      if (F->Exits && nameOf(Decl) == "__model_once")
        refuse(Unit, At, "a thread may exit within pthread_once");
    const auto IdentifiesThread = [](const Decl *D) {
      if (const auto *V = dyn_cast<VarDecl>(D))
        return V->getTLSKind() &&
               !compat::startsWith(V->getName(), "__transver_");
      return anyIn(D->getBody(), [](const Stmt *S) {
        return isa<CallExpr>(S) &&
               has(primitiveOf(*cast<CallExpr>(S)), Trait::IdentifiesThread);
      });
    };
    for (const FunctionDecl *Handler : P.takenFunctions())
      if (AnyThreadExits && Handler->getReturnType()->isVoidType() &&
          Handler->hasBody(Handler) &&
          llvm::any_of(reachedFrom(*Handler), IdentifiesThread))
        refuse(Unit, Handler->getLocation(),
               "an exit handler may depend on which thread ends last");
  }

  void writeMain() {
    const FunctionDecl &Main = *P.Main->Decl;
    Codes Parameters, Arguments;
    for (const ParmVarDecl *V : Main.parameters()) {
      Arguments.push_back(Unit.Fresh.fresh("given"));
      Parameters.push_back(Spelled.declare(V->getType(), Arguments.back()));
    }
    const Code Call = c::call(MainName, Arguments);
    const Code Turn =
        c::statements("$0; if (!__transver_away) return __transver_status; "
                      "__transver_end_turn(0);",
                      Main.getReturnType()->isVoidType()
                          ? Call
                          : c::assign("__transver_status", Call));
    const auto AsOne = [](bool IsAtomic) {
      return IsAtomic ? "__transver_atomic++; " : "";
    };
    Codes Others;
    for (const Plan::Start &S : P.Starts)
      for (unsigned T = S.First; T < S.First + S.Count; ++T) {
        const bool IsAtomic = llvm::any_of(
            S.Targets, [](const Plan::Function *F) { return F->IsAtomic; });
        // Reset the atomic-section counter after the thread has run, because
        // the thread may have ended inside an atomic section.
        Others.push_back(c::statements(
            "    if (__transver_takes_turn($0)) { __transver_begin_turn($0); "
            "$1__transver_end_turn($2); __transver_atomic = 0; }\n",
            T, AsOne(IsAtomic), callOf(S, T)));
      }
    // The scheduler loop in the generated main is left only if the program's
    // main has called pthread_exit. The exit handlers must run after the loop
    // in that case.
    const Code Last =
        P.Main->Exits && functionNamed(RunHandlersFunction, Context)
            ? c::statements("  __transver_self = 0; $0(0);\n",
                            RunHandlersFunction)
            : Code();
    if (P.Threads > 1)
      refuseUnmodeledState(/*AnyThreadExits=*/!Last.empty());
    Unit.Epilogue.push_back(c::statements(
        "# 1 \"<turns>\"\n"
        "int main($0) {\n"
        "  int __transver_status = 0;\n"
        "  $1$2\n"
        "  while (__transver_living) {\n"
        "    __transver_moved = 0;\n"
        "$3"
        "    if (__transver_takes_turn(0)) { __transver_begin_turn(0); $2 }\n"
        "    __VERIFIER_assume(__transver_moved || __transver_tested);\n"
        "  }\n"
        "$4"
        "  return 0; }",
        Parameters.empty() ? "void" : c::list(Parameters),
        AsOne(P.Main->IsAtomic), Turn, c::paste(Others), Last));
    Used.insert(Used.end(), {"__transver_takes_turn", "__transver_begin_turn",
                             "__transver_end_turn", "__transver_yields"});
    if (IsForTesters)
      Used.insert(Used.end(), {"__transver_waits", "__transver_is_locked",
                               "__transver_is_running"});
  }

  /// Returns the index of the `int` in pthread_mutex_t that holds the mutex
  /// kind, or 0 if there is none.
  unsigned mutexKindIndex() const {
    const unsigned Place = Context.getTypeSize(Context.VoidPtrTy) == 64 ? 4 : 3;
    for (const NamedDecl *D : lookupGlobal("pthread_mutex_t", Context))
      if (const auto *T = dyn_cast<TypedefNameDecl>(D);
          T && !T->getUnderlyingType()->isIncompleteType() &&
          Context.getTypeSize(T->getUnderlyingType()) >
              Place * Context.getTypeSize(Context.IntTy))
        return Place;
    return 0;
  }

  void writeRuntime(bool UsesHeap) {
    const auto Declare = [&](StringRef Name, QualType Result, QualType Takes) {
      Unit.Prologue.push_back(
          prototype(Name, Result, Takes, Unit.Fresh, Context));
      const FunctionDecl *F = functionNamed(Name, Context);
      if (F && hasOwnBody(*F) && Name != "__VERIFIER_assume")
        refuse(Unit, F->getLocation(),
               "the program defines its own '" + Name + "'");
    };
    Declare("__VERIFIER_nondet_bool", Context.BoolTy, Context.VoidTy);
    Declare("__VERIFIER_assume", Context.VoidTy, Context.IntTy);
    if (UsesHeap) {
      Declare("malloc", Context.VoidPtrTy,
              QualType(Context.getSizeType()).getCanonicalType());
      Declare("free", Context.VoidTy, Context.VoidPtrTy);
    }
    SmallVector<StringRef, 64> Paragraphs;
    runtimeText().split(Paragraphs, "\n\n");
    const auto IsUsed = [&](StringRef Name) {
      return llvm::any_of(Used,
                          [&](StringRef By) { return By.contains(Name); });
    };
    Codes Lines = Own;
    for (StringRef Paragraph : llvm::reverse(Paragraphs)) {
      const StringRef Head =
          Paragraph.split("static ").second.split('\n').first;
      if (Head.contains('(') &&
          !IsUsed(Head.split('(').first.rsplit(' ').second))
        continue;
      Lines.insert(Lines.begin(), Paragraph.trim());
      Used.push_back(Paragraph.str());
    }
    const bool ChecksDeadlock = Unit.Opts.WaitsAreErrors;
    Unit.Prologue.append(
        {"# 1 \"<turns>\"",
         TurnsText.part("numbers", {{"THREADS", P.Threads},
                                    {"KIND", mutexKindIndex()},
                                    {"TESTED", int(IsForTesters)},
                                    {"WARY", int(ChecksDeadlock)}})});
    if (IsUsed("__transver_may_hang()")) {
      if (ChecksDeadlock)
        Unit.Prologue.push_back("extern void reach_error(void);");
      Unit.Prologue.push_back(TurnsText.part(
          "may_hang", {{"HANG", ChecksDeadlock ? " reach_error(); " : ""}}));
    }
    Unit.Prologue.append(Lines);
  }

  LoweredUnit &Unit;
  ASTContext &Context;
  const Plan P;
  Spelling Spelled;
  const bool IsForTesters = Unit.Opts.Avoids & AvoidBlocking;
  bool IsSequentialized = false;
  std::string MainName;
  Codes Own; ///< Functions to emit after those of turns.c.
  /// The runtime function names that the generated code uses, and the source of
  /// the parts of turns.c selected so far. A function of turns.c is emitted
  /// only if one of these strings mentions its name.
  std::vector<std::string> Used;
};

} // namespace
} // namespace threads

void sequentializeThreads(LoweredUnit &Unit) { threads::Sequencer(Unit).run(); }

} // namespace transver
