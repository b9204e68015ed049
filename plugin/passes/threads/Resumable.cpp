//===- Resumable.cpp - Turning a function into a coroutine ----------------===//
// SPDX-License-Identifier: Apache-2.0

#include "passes/threads/Resumable.h"
#include "cfa/EvaluationOrder.h"
#include "passes/threads/Frame.h"
#include "support/Compat.h"
#include "support/Library.h"
#include "support/ModelCode.h"
#include "support/ast/Children.h"
#include "support/ast/LValue.h"
#include "support/ast/Visitor.h"

using namespace clang;

namespace transver::threads {
namespace {

class Writer : public Frame, public Visitor {
public:
  Writer(LoweredUnit &Unit, const Plan &P, const Plan::Function &F,
         Spelling &Spelled)
      : Frame(Unit, P, F, Spelled) {}

  void run() {
    const auto *Body = cast<CompoundStmt>(F.Decl->getBody());
    for (const ParmVarDecl *V : F.Decl->parameters())
      nameOf(*V);
    TraverseStmt(const_cast<CompoundStmt *>(Body));
    const QualType Result = F.Decl->getReturnType();
    const TokenRange All = Unit.rangeOf(*Body);
    Out.At = All.Begin;
    Out.add(c::quote("{ static unsigned __transver_pc[$0];", Each));
    if (!Result->isVoidType()) {
      Out.add(c::statements("static $0;",
                            Spelled.declare(Result, "__transver_none")));
      Out.Leave = c::statements("return __transver_none;");
    }
    const size_t Dispatch = Out.size();
    Scopes.push_back({All, {}, 0});
    for (const ParmVarDecl *V : F.Decl->parameters())
      if (V->isReferenced()) {
        declare(V, V->getType(), nameOf(*V));
        initialize(V, V->getType(), nameOf(*V), V->getName(), /*IsList=*/false);
      }
    unsigned Top = 0;
    for (const Stmt *S : Body->body()) {
      Out.IsActive = Top++ >= F.Begin;
      Scopes.back().Statement = Out.size();
      statement(S);
    }
    Out.At = All.End - 1;
    leave(Out.Leave);
    Out.add("}");
    Out.At = All.Begin;
    Out.insert(Dispatch, Out.dispatch());
    Unit.Edits.replace(All, Out.text());
  }

  bool VisitNamedDecl(NamedDecl *D) override { return Spelled.name(D), true; }
  bool VisitDeclRefExpr(DeclRefExpr *E) override {
    if (const VarDecl *V = namedVariable(E);
        V && V->hasLocalStorage() && Spelled.at(E->getLocation()) != " ")
      Spelled.set(E->getLocation(),
                  lengthOf(*V) ? threadCopyOf(nameOf(*V)) : use(V, nameOf(*V)));
    return true;
  }
  bool VisitUnaryExprOrTypeTraitExpr(UnaryExprOrTypeTraitExpr *E) override {
    const VarDecl *V =
        E->isArgumentType() ? nullptr : namedVariable(E->getArgumentExpr());
    if (V && lengthOf(*V) && E->getKind() == UETT_SizeOf)
      Spelled.set(Unit.rangeOf(*E), threadCopyOf(nameOf(*V) + "_size"));
    return true;
  }

private:
  /// The target of `continue`.
  struct Target {
    size_t Scopes;
    Code Label;
  };

  Code text(const Stmt *S) const { return Spelled.of(Unit.rangeOf(*S)); }

  /// Declares a variable-length array as a pointer to heap memory and a size.
  void declareBlock(const VarDecl &V) {
    const Code Name = nameOf(V), Block = threadCopyOf(Name),
               Size = nameOf(V) + "_size",
               Length = c::parens(value(lengthOf(V)));
    Out.add(c::statements(
        "$0 $1 $2 = $3 * sizeof *$4; $5",
        forEach(V.getType()->getAsArrayTypeUnsafe()->getElementType(), Name,
                /*IsPointer=*/true),
        forEach(QualType(Unit.Context.getSizeType()).getCanonicalType(), Size),
        threadCopyOf(Size), Length, Block, allocate(Block, Length)));
    UsesHeap = true;
    Scopes.back().Blocks.push_back(Block);
  }

  // Translation of expressions. Each of the following functions emits the side
  // effects of an expression as statements. It returns a side-effect-free
  // expression for the value, which no other thread can change.

  /// True if \p S must be split into statements: it has a side effect or a load
  /// that may be shared.
  bool needsSplitting(const Stmt *S) {
    if (!S || isa<UnaryExprOrTypeTraitExpr>(S))
      return false;
    if (const auto Known = NeedsSplitting.find(S);
        Known != NeedsSplitting.end())
      return Known->second;
    const auto *List = dyn_cast<InitListExpr>(S);
    const bool Has = isa<CallExpr, StmtExpr, AtomicExpr>(S) || targetOf(S) ||
                     isOnHeap(S) || loaded(S) || !markOf(S).empty() ||
                     (List && List->getSemanticForm()
                          ? needsSplitting(List->getSemanticForm())
                          : llvm::any_of(S->children(), [&](const Stmt *Part) {
                              return needsSplitting(Part);
                            }));
    return NeedsSplitting[S] = Has;
  }
  /// If \p S loads from an lvalue that other code could change, returns that
  /// lvalue. Returns null if \p S is not a load, or if only the current call of
  /// this function can change the lvalue.
  const Expr *loaded(const Stmt *S) const {
    const auto *Cast = dyn_cast<ImplicitCastExpr>(S);
    if (!Cast || Cast->getCastKind() != CK_LValueToRValue)
      return nullptr;
    const auto [Root, Pointer] = rootOf(Cast->getSubExpr());
    const VarDecl *V = namedVariable(Root);
    return Pointer || (V && (!V->hasLocalStorage() || isOnHeap(V))) ||
                   isOnHeap(Root) ||
                   Cast->getSubExpr()->getType().isVolatileQualified()
               ? Cast->getSubExpr()
               : nullptr;
  }

  /// Adds to \p All the operands of \p S for which needsSplitting() holds,
  /// keyed by the index of their first token.
  void operandsOf(const Stmt *S, std::map<TokenIndex, const Expr *> &All) {
    if (const auto *List = dyn_cast<InitListExpr>(S);
        List && List->getSemanticForm())
      S = List->getSemanticForm();
    for (const Stmt *Part : S->children()) {
      const auto *M = dyn_cast_or_null<MemberExpr>(Part);
      if (!needsSplitting(Part))
        continue;
      if (isa<InitListExpr, DesignatedInitUpdateExpr>(Part) ||
          (M && !M->getMemberDecl()->getIdentifier()))
        operandsOf(Part, All);
      else
        All[Unit.rangeOf(*Part).Begin] = cast<Expr>(Part);
    }
  }
  /// Returns the tokens of \p E with its operands replaced by their values.
  Code withOperands(const Expr *E) {
    std::map<TokenIndex, const Expr *> Operands;
    operandsOf(E, Operands);
    TokenRange Rest = Unit.rangeOf(*E);
    Codes Parts;
    for (const auto &[Begin, Operand] : Operands) {
      Parts.push_back(Spelled.of({Rest.Begin, Begin}));
      Parts.push_back(value(Operand));
      Rest.Begin = Unit.rangeOf(*Operand).End;
    }
    Parts.push_back(Spelled.of(Rest));
    return c::list(Parts, " ");
  }

  Code value(const Expr *E, bool IsUsed = true) {
    if (!needsSplitting(E))
      return text(E);
    if (!markOf(E).empty())
      return react(E), Nothing;
    if (const Expr *Inner = E->IgnoreParens(); Inner != E)
      return c::parens(value(Inner, IsUsed));
    if (const Expr *Object = loaded(E))
      return perform(E, value(Object), stepKindOf(Object), true);
    if (const auto *Cast = dyn_cast<CastExpr>(E)) {
      if (Cast->getType()->isVoidType())
        return value(Cast->getSubExpr(), false), Nothing;
      if (isa<ImplicitCastExpr>(Cast))
        return value(Cast->getSubExpr(), IsUsed);
    }
    if (const auto *Full = dyn_cast<FullExpr>(E))
      return value(Full->getSubExpr(), IsUsed);
    const auto *B = dyn_cast<BinaryOperator>(E);
    const auto *U = dyn_cast<UnaryOperator>(E);
    if (B && B->isCommaOp())
      return value(B->getLHS(), false), value(B->getRHS(), IsUsed);
    if (B && B->isLogicalOp() && needsSplitting(B->getRHS()))
      return logical(B);
    if (B && B->isAssignmentOp())
      return assignment(B, IsUsed);
    if (U && U->isIncrementDecrementOp())
      return update(U, U->getSubExpr(), value(U->getSubExpr()),
                    U->isIncrementOp() ? "+" : "-", "1", IsUsed);
    if (const auto *C = dyn_cast<AbstractConditionalOperator>(E))
      return conditional(C, IsUsed);
    if (const auto *Call = dyn_cast<CallExpr>(E))
      return call(Call, IsUsed);
    if (isa<AtomicExpr>(E))
      return perform(E, withOperands(E), StepKind::Visible, IsUsed);
    if (const auto *Block = dyn_cast<StmtExpr>(E)) {
      IsUsed &= !E->getType()->isVoidType();
      const Code Result = IsUsed ? temporary(E) : Nothing;
      block(Block->getSubStmt(), IsUsed ? Result : Code());
      return Result;
    }
    if (const auto *Literal = dyn_cast<CompoundLiteralExpr>(E);
        Literal && isOnHeap(E)) {
      const std::string Name = Unit.Fresh.fresh("literal");
      const Code Init = value(Literal->getInitializer());
      declare(E, E->getType(), Name, /*IsAhead=*/true);
      initialize(E, E->getType(), Name, Init,
                 isa<InitListExpr>(Literal->getInitializer()));
      return use(E, Name);
    }
    return withOperands(E);
  }

  void react(const Stmt *S) {
    const StringRef Mark = markOf(S);
    if (Mark != StepInvisible)
      Out.turn();
    Out.step(isa<Expr>(S) ? c::statement(text(S)) : text(S),
             Mark == StepWrites ? StepKind::Visible : StepKind::Invisible);
  }

  Code logical(const BinaryOperator *B) {
    const Code Left = value(B->getLHS()), Result = temporary(B);
    Out.control(c::quote(B->getOpcode() == BO_LOr ? "if (!($0 = !!($1))) {"
                                                  : "if (($0 = !!($1))) {",
                         Result, Left));
    Out.add(c::statements("$0 = !!($1);", Result, value(B->getRHS())));
    Out.control("}");
    return Result;
  }

  Code conditional(const AbstractConditionalOperator *C, bool IsUsed) {
    const auto *Short = dyn_cast<BinaryConditionalOperator>(C);
    const Code Test = value(Short ? Short->getCommon() : C->getCond());
    IsUsed &= !C->getType()->isVoidType();
    const Code Result = IsUsed ? temporary(C) : Nothing;
    const auto Give = [&](const Code &Value) {
      Out.add(IsUsed ? c::statements("$0 = ($1);", Result, Value) : Code());
    };
    Out.control(c::quote("if ($0) {", Test));
    Give(Short ? Test : value(C->getTrueExpr(), IsUsed));
    Out.control("} else {");
    Give(value(C->getFalseExpr(), IsUsed));
    Out.control("}");
    return Result;
  }

  Code assignment(const BinaryOperator *B, bool IsUsed) {
    Code Left = takesRightFirst(*B) ? Code() : value(B->getLHS());
    const Code Right = c::parens(value(B->getRHS()));
    if (Left.empty())
      Left = value(B->getLHS());
    if (B->isCompoundAssignmentOp())
      return update(B, B->getLHS(), Left, B->getOpcodeStr().drop_back(), Right,
                    IsUsed);
    return perform(B, c::assign(Left, Right), stepKindOf(B->getLHS()), IsUsed);
  }

  /// Translates `Object Op= By`, `++` or `--` into a separate load and store,
  /// unless the object is atomic or not shared.
  Code update(const Expr *E, const Expr *Object, const Code &Left,
              const Code &Op, const Code &By, bool IsUsed) {
    const auto *U = dyn_cast<UnaryOperator>(E);
    const StepKind How = stepKindOf(Object);
    if (How == StepKind::Invisible || Object->getType()->isAtomicType())
      return perform(E,
                     c::quote(!U               ? "$0 $1= $2"
                              : U->isPostfix() ? "($0)$1$1"
                                               : "$1$1($0)",
                              Left, Op, By),
                     How, IsUsed);
    const Code Old = perform(Object, Left, How, true);
    const bool GivesOld = U && U->isPostfix();
    const Code New = perform(E, c::quote("$0 = $1 $2 $3", Left, Old, Op, By),
                             How, IsUsed && !GivesOld);
    return GivesOld ? Old : New;
  }

  Code call(const CallExpr *E, bool IsUsed) {
    const StringRef Primitive = primitiveOf(*E);
    const StepKind How = IsLibrary && Primitive.empty() && !P.isAtomic(*E)
                             ? StepKind::Invisible
                             : P.stepKindOf(*E);
    if (has(Primitive, Trait::WaitsOnCondition) && E->getNumArgs() == 2) {
      value(E->getArg(0), false);
      const Code Mutex = value(E->getArg(1));
      const Code Error =
          perform(E, c::call("__transver_pthread_mutex_unlock", Mutex), How,
                  /*IsUsed=*/true);
      if (Unit.Opts.Avoids & AvoidBlocking)
        Out.wait(
            c::quote("!__transver_away || __transver_is_locked($0)", Mutex));
      return perform(
          E,
          c::quote("$0 ? $0 : __transver_pthread_mutex_lock($1)", Error, Mutex),
          How, IsUsed);
    }
    if (const bool Joins = has(Primitive, Trait::JoinsPthread);
        Unit.Opts.Avoids & AvoidBlocking && E->getNumArgs() &&
        (Joins || has(Primitive, Trait::LocksMutex))) {
      Codes Arguments;
      for (const Expr *Argument : E->arguments())
        Arguments.push_back(value(Argument));
      Out.wait(c::call(Joins ? "__transver_is_running" : "__transver_is_locked",
                       Arguments[0]));
      return perform(E, c::call(text(E->getCallee()), Arguments), How, IsUsed);
    }
    const Code Text = withOperands(E);
    if (Primitive.empty() || P.resumes(*E))
      Out.turn();
    if (P.isAtomic(*E))
      Out.add("__transver_atomic++;");
    if (!P.resumes(*E)) {
      const Code Result = perform(E, Text, How, IsUsed);
      return Out.add(P.isAtomic(*E) ? "__transver_atomic--;" : ""), Result;
    }
    IsUsed &= !E->getType()->isVoidType();
    const Code Result = IsUsed ? temporary(E) : Nothing;
    Out.resumable(IsUsed ? c::assign(Result, Text) : Text,
                  F.Exits ? release(0) : Code(), How);
    return Result;
  }

  // Statements.

  /// Emits \p S as a block with its own scope. If \p Result is not empty, the
  /// value of the block's last statement is assigned to \p Result.
  void block(const Stmt *S, const Code &Result = {}) {
    const auto *Block = dyn_cast<CompoundStmt>(S);
    Out.add("{");
    Scopes.push_back({Unit.rangeOf(*S), {}, Out.size()});
    if (!Block || !markOf(S).empty())
      statement(S);
    else
      for (const Stmt *Each : Block->body()) {
        Scopes.back().Statement = Out.size();
        statement(Each, Each == Block->body_back() ? Result : Code());
      }
    endBlock();
  }
  void endBlock() {
    endScopes(Scopes.size() - 1);
    Scopes.pop_back();
    Out.add("}");
  }

  void declaration(const DeclStmt *S) {
    if (llvm::none_of(S->decls(), [](const Decl *D) {
          return isa<VarDecl>(D) && cast<VarDecl>(D)->hasLocalStorage();
        }))
      return Out.add(text(S));
    for (const Decl *D : S->decls())
      if (const auto *V = dyn_cast<VarDecl>(D); V && lengthOf(*V)) {
        declareBlock(*V);
      } else if (V) {
        declare(V, V->getType(), nameOf(*V));
        const Expr *Init = V->getInit();
        initialize(V, V->getType(), nameOf(*V), Init ? value(Init) : Code(),
                   Init && isa<InitListExpr>(Init->IgnoreImplicit()));
      } else if (const auto *G = dyn_cast<FunctionDecl>(D)) {
        Out.add(c::statement(Spelled.declare(G->getType(), G->getName())));
      } else if (const auto *Tag = dyn_cast<TagDecl>(D)) {
        // Extend the range of the struct, union or enum declaration to include
        // its trailing attributes.
        TokenRange Range = Unit.rangeOf(*Tag);
        for (unsigned Open = 0;
             Open || Unit.Tokens[Range.End].is(tok::kw___attribute) ||
             Unit.Tokens[Range.End - 1].is(tok::kw___attribute);
             ++Range.End)
          Open += Unit.Tokens[Range.End].is(tok::l_paren) -
                  Unit.Tokens[Range.End].is(tok::r_paren);
        Out.add(c::statements("$0;", Spelled.of(Range)));
      }
  }

  /// Returns true if \p S has no lasting side effect, so that a loop consisting
  /// of such code is a busy-wait loop.
  bool onlySpins(const Stmt *S) const {
    if (!S || !markOf(S).empty())
      return !S || markOf(S) == StepReads;
    const Expr *Written = targetOf(S);
    const auto *Call = dyn_cast<CallExpr>(S);
    const auto *Atomic = dyn_cast<AtomicExpr>(S);
    const auto IsHeld = [](const Decl *D) {
      return isa_and_nonnull<VarDecl>(D) &&
             compat::startsWith(cast<VarDecl>(D)->getName(), "__transver_t") &&
             cast<VarDecl>(D)->hasLocalStorage();
    };
    if (const auto *D = dyn_cast<DeclStmt>(S))
      return llvm::all_of(D->decls(), IsHeld);
    return (isa<Expr, CompoundStmt, NullStmt>(S) && !isa<StmtExpr>(S)) &&
           (!Written ||
            (isa<BinaryOperator>(S) && IsHeld(namedVariable(Written)))) &&
           (!Atomic || Atomic->getOp() == AtomicExpr::AO__c11_atomic_load ||
            Atomic->getOp() == AtomicExpr::AO__atomic_load_n) &&
           (!Call ||
            (has(primitiveOf(*Call), Trait::WaitsOnCondition) &&
             !P.ObservesLocks) ||
            has(primitiveOf(*Call), Trait::YieldsProcessor)) &&
           llvm::all_of(S->children(),
                        [&](const Stmt *Part) { return onlySpins(Part); });
  }

  void loop(const Stmt *S, const Stmt *First, const Expr *Test,
            const Stmt *Body, const Expr *Next) {
    const TokenIndex Head = Out.At;
    Out.add("{");
    Scopes.push_back({Unit.rangeOf(*S), {}, Out.size()});
    statement(First);
    // One iteration of a spin loop is enough; assuming the exit condition
    // spares the verifier from unwinding it.
    const bool Waits = !(Unit.Opts.Avoids & AvoidBlocking) && Test && !Next &&
                       onlySpins(Test) && onlySpins(Body),
               IsDo = isa<DoStmt>(S);
    const auto EmitTest = [&](const char *Form) {
      Out.At = Unit.rangeOf(*Test).Begin;
      Out.control(c::statements(Form, value(Test)));
    };
    Out.control(Waits ? "do {" : "for (;;) {");
    Breaks.push_back(Scopes.size());
    Continues.push_back({Scopes.size(), ""});
    if (Test && !IsDo)
      EmitTest("if (!($0)) break;");
    block(Body);
    // A check in the body must also see what other threads did during the wait.
    if (Waits &&
        anyIn(Body, [](const Stmt *Each) { return !markOf(Each).empty(); })) {
      EmitTest("if (!($0)) break;");
      block(Body);
    }
    if (!Continues.back().Label.empty())
      Out.control(c::statements("$0: ;", Continues.back().Label));
    Continues.pop_back();
    statement(Next);
    if (Waits)
      EmitTest("__VERIFIER_assume(!($0));");
    else if (IsDo)
      EmitTest("if (!($0)) break;");
    Breaks.pop_back();
    Out.At = Head;
    Out.control(Waits ? "} while (0);" : "}");
    endBlock();
  }

  void jump(size_t Staying, const Code &Text) {
    endScopes(Staying);
    Out.control(Text);
  }

  /// Emits the label or case label \p S and its statement \p Inner. A jump to
  /// the label may bypass the declarations of heap-allocated variables, so
  /// variables that have no storage yet are allocated after the label.
  void label(const Stmt *S, const Stmt *Inner, const Code &Result) {
    Out.control(c::statements(
        "$0 ;", Spelled.of({Out.At, Unit.rangeOf(*Inner).Begin})));
    for (const Scope &Open :
         llvm::drop_begin(Scopes, isa<SwitchCase>(S) ? Switches.back() : 0))
      for (const Code &Block : Open.Blocks)
        Out.add(c::statements("if (!$0) $1", Block, allocate(Block)));
    statement(Inner, Result);
  }

  void statement(const Stmt *S, const Code &Result = {}) {
    if (!S)
      return;
    Out.At = Unit.rangeOf(*S).Begin;
    if (!markOf(S).empty()) {
      react(S);
    } else if (const auto *E = dyn_cast<Expr>(S)) {
      const Code Value = value(E, !Result.empty());
      Out.add(Result.empty() ? Code()
                             : c::statements("$0 = ($1);", Result, Value));
    } else if (isa<CompoundStmt>(S)) {
      block(S);
    } else if (const auto *D = dyn_cast<DeclStmt>(S)) {
      declaration(D);
    } else if (const auto *If = dyn_cast<IfStmt>(S)) {
      Out.control(c::quote("if ($0) {", value(If->getCond())));
      block(If->getThen());
      if (If->getElse())
        Out.control("} else {"), block(If->getElse());
      Out.control("}");
    } else if (const auto *While = dyn_cast<WhileStmt>(S)) {
      loop(S, nullptr, While->getCond(), While->getBody(), nullptr);
    } else if (const auto *Do = dyn_cast<DoStmt>(S)) {
      loop(S, nullptr, Do->getCond(), Do->getBody(), nullptr);
    } else if (const auto *For = dyn_cast<ForStmt>(S)) {
      loop(S, For->getInit(), For->getCond(), For->getBody(), For->getInc());
    } else if (const auto *Switch = dyn_cast<SwitchStmt>(S)) {
      Out.control(c::quote("switch ($0) {", value(Switch->getCond())));
      Breaks.push_back(Scopes.size());
      Switches.push_back(Scopes.size());
      block(Switch->getBody());
      Switches.pop_back();
      Breaks.pop_back();
      Out.control("}");
    } else if (isa<LabelStmt, SwitchCase>(S)) {
      label(S, labeledStmt(S), Result);
    } else if (const auto *Goto = dyn_cast<GotoStmt>(S)) {
      const TokenIndex To = Unit.rangeOf(*Goto->getLabel()->getStmt()).Begin;
      jump(llvm::count_if(Scopes,
                          [&](const Scope &Open) {
                            return Open.Tokens.Begin <= To &&
                                   To < Open.Tokens.End;
                          }),
           c::statement(text(S)));
    } else if (isa<BreakStmt>(S)) {
      jump(Breaks.back(), "break;");
    } else if (isa<ContinueStmt>(S)) {
      if (Continues.back().Label.empty())
        Continues.back().Label = Unit.Fresh.fresh("next");
      jump(Continues.back().Scopes,
           c::statements("goto $0;", Continues.back().Label));
    } else if (const auto *Return = dyn_cast<ReturnStmt>(S)) {
      const Expr *Its = Return->getRetValue();
      const bool HasValue = Its && !F.Decl->getReturnType()->isVoidType();
      Code Value = Its ? value(Its, HasValue) : Code();
      if (HasValue && !release(0).empty())
        Value = perform(Its, Value, StepKind::Invisible, true);
      leave(HasValue ? c::statements("return $0;", Value) : Out.Leave);
    } else if (const auto *Attributed = dyn_cast<AttributedStmt>(S)) {
      statement(Attributed->getSubStmt(), Result);
    } else if (!isa<NullStmt>(S)) {
      Out.control(c::statement(text(S)));
    }
  }

  std::vector<Target> Continues;
  /// The scope depth of each target of `break`, and of each open switch.
  std::vector<size_t> Breaks, Switches;
  llvm::DenseMap<const Stmt *, bool> NeedsSplitting;
};

} // namespace

bool makeResumable(LoweredUnit &Unit, const Plan &P, const Plan::Function &F,
                   Spelling &Spelled) {
  Writer W(Unit, P, F, Spelled);
  W.run();
  return W.UsesHeap;
}

} // namespace transver::threads
