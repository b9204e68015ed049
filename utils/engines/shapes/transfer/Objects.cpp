//===- Objects.cpp - Variables, literals and their initializers -----------===//
// SPDX-License-Identifier: Apache-2.0

#include "engines/shapes/transfer/Objects.h"
#include "engines/shapes/transfer/Evaluate.h"
#include "engines/shapes/transfer/MemoryAccess.h"
#include "support/ModelCode.h"
#include "support/ast/Attributes.h"
#include "support/ast/Children.h"

using namespace clang;

namespace transver::shape {

static void initialize(Path &Exec, NodeId N, const Expr *Init);

static void initializeArray(Path &Exec, NodeId N, const InitListExpr &List) {
  const Int Length = Exec.S[N].Length.Constant;
  const bool IsNumericArray = Exec.S[N].K == Node::NumericArray;
  constexpr unsigned MaxSingles = 600;
  if (!Exec.require(List.getNumInits() <= Length &&
                        (IsNumericArray || List.getNumInits() <= MaxSingles),
                    "an initializer list is too long"))
    return;
  // Compute the exact range of the initializers, which may exclude 0.
  Interval Given =
      Length > List.getNumInits() ? Interval{0, 0} : Interval::empty();
  for (unsigned I = 0; I < List.getNumInits() && !Exec.isOver(); ++I) {
    const Expr *Init = List.getInit(I);
    if (!Init || isa<ImplicitValueInitExpr>(stripParens(Init))) {
      Given = Given.join({0, 0});
    } else if (IsNumericArray) {
      const Value V = store(Exec, Value::pointer(N, I), Exec.S[N].T,
                            consumeValue(Exec, Init));
      Given = Given.join(V.K == Value::Number ? Exec.numbers().bounds(V.N)
                                              : Interval());
    } else {
      initialize(Exec, focusElement(Exec, N, I), Init);
    }
  }
  if (IsNumericArray && !Exec.isOver())
    Exec.S.edit(N).Elements.Values = Given;
}

/// Applies the initializer Init to N, which must be zeroed.
static void initialize(Path &Exec, NodeId N, const Expr *Init) {
  if (!Init || isa<ImplicitValueInitExpr>(stripParens(Init)) || Exec.isOver())
    return;
  const auto *List = dyn_cast<InitListExpr>(stripParens(Init));
  if (List && List->getSemanticForm())
    List = List->getSemanticForm();
  const Node &Obj = Exec.S[N];
  if (const auto *Text = dyn_cast<StringLiteral>(stripParens(Init));
      Text && Obj.K == Node::NumericArray)
    return initFromLiteral(Exec, N, *Text);
  if (!List) {
    if (Exec.require(!Obj.isArray(), "unsupported form of array initializer"))
      store(Exec, Value::pointer(N), Obj.T, consumeValue(Exec, Init));
    return;
  }
  if (!List->getNumInits())
    return;
  if (Obj.K == Node::Cell || List->isTransparent() ||
      List->isStringLiteralInit())
    return initialize(Exec, N, List->getInit(0));
  if (Obj.isArray())
    return initializeArray(Exec, N, *List);
  if (const FieldDecl *Chosen = List->getInitializedFieldInUnion()) {
    const NodeId Member = Obj.Members[Chosen->getFieldIndex()];
    prepareWrite(Exec, Member);
    return initialize(Exec, Member, List->getInit(0));
  }
  unsigned Next = 0;
  for (const FieldDecl *Field : recordOf(Obj.T)->fields())
    if (Next < List->getNumInits() &&
        (!Field->isBitField() || Field->getIdentifier()))
      initialize(Exec, Exec.S[N].Members[Field->getFieldIndex()],
                 List->getInit(Next++));
}

/// Returns true if S may read or write memory.
static bool usesMemory(const Stmt *S) {
  return anyIn(S, [](const Stmt *Each) {
    const auto *Cast = dyn_cast<CastExpr>(Each);
    return isa<CallExpr, StmtExpr>(Each) || targetOf(Each) ||
           (Cast && Cast->getCastKind() == CK_LValueToRValue);
  });
}

/// Makes \p New, which was initialized with \p Init, the object of the variable
/// in \p Slot, and returns a pointer to the variable. If the variable already
/// has an object, moves the contents of \p New into that object instead.
static Value bind(Path &Exec, unsigned Slot, NodeId New,
                  const Expr *Init = nullptr) {
  const Value *Old = Exec.S.top().find(Slot);
  if (!Old) {
    Exec.S.editTop().set(Slot, Value::pointer(New));
    return Value::pointer(New);
  }
  // Compiled code initializes an aggregate in place, so the initializer could
  // observe a partly overwritten object.
  const Value There = Exec.S.resolved(*Old);
  if (Exec.require(Exec.S[New].K == Node::Cell || !usesMemory(Init),
                   "an initializer may access the object that it initializes"))
    assign(Exec, There.To, New);
  return There;
}

static NodeId makeInitialized(Path &Exec, QualType T, const Expr *Init,
                              const ValueDecl *Name) {
  const NodeId New = makeBlank(Exec, canonicalType(T), Init != nullptr, Name);
  initialize(Exec, New, Init);
  return New;
}

Value objectOf(Path &Exec, const VarDecl &V) {
  const Frame &Own = V.hasGlobalStorage() ? Exec.S.frame(0) : Exec.S.top();
  const std::optional<unsigned> Slot = V.hasGlobalStorage()
                                           ? Exec.Ctx.Statics.slotOf(V)
                                       : Own.Func ? Own.Func->variable(&V)
                                                  : std::nullopt;
  if (const Value *Known = Slot ? Own.find(*Slot) : nullptr)
    return *Known;
  if (!Exec.require(Slot && !V.hasGlobalStorage(),
                    "no definition or model of '" + V.getName() + "'"))
    return Value::any();
  // The variable has no object, because it was dropped from the state as dead
  // or a jump bypassed its declaration. Create an uninitialized one.
  return bind(Exec, *Slot, makeInitialized(Exec, V.getType(), nullptr, &V));
}

Value objectOf(Path &Exec, const StringLiteral &Literal) {
  const NodeId New = makeBlank(Exec, canonicalType(Literal.getType()), false);
  if (!New)
    return Value::any();
  initFromLiteral(Exec, New, Literal);
  Node &Obj = Exec.S.edit(New);
  Obj.Lifetime = Storage::Immortal;
  Obj.IsReadOnly = true;
  Obj.Elements.Literal = &Literal;
  return Value::pointer(New);
}

static bool isConstant(QualType T, const ASTContext &Context) {
  return Context.getBaseElementType(T).isConstQualified();
}

Value objectOf(Path &Exec, const CompoundLiteralExpr &Literal) {
  const FunctionInfo *const Func = Exec.S.top().Func;
  const std::optional<unsigned> Slot =
      Func ? Func->variable(&Literal) : std::nullopt;
  const NodeId New = makeInitialized(Exec, Literal.getType(),
                                     Literal.getInitializer(), nullptr);
  if (!Exec.require(Slot || !Func, "unsupported form of compound literal"))
    return Value::any();
  Exec.S.edit(New).IsReadOnly = isConstant(Literal.getType(), Exec.Ctx.AST);
  return Slot ? bind(Exec, *Slot, New, Literal.getInitializer())
              : Value::pointer(New);
}

Int maxStackObject(const ASTContext &Context) {
  const auto IsInputOfProgram = [&](const Decl *D) {
    const auto *F = dyn_cast<FunctionDecl>(D);
    if (!F || !F->getName().contains("__VERIFIER_nondet_"))
      return false;
    const PresumedLoc Place =
        Context.getSourceManager().getPresumedLoc(F->getLocation());
    return Place.isValid() &&
           !StringRef(Place.getFilename()).contains(ModelPrefix);
  };
  if (llvm::none_of(Context.getTranslationUnitDecl()->decls(),
                    IsInputOfProgram))
    return MaxOnStack;
  return Context.getTypeSize(Context.VoidPtrTy) < 64 ? INT32_MAX : Int(1) << 40;
}

void declare(Path &Exec, const VarDecl &V) {
  const std::optional<unsigned> Slot = Exec.S.top().Func->variable(&V);
  if (!Exec.require(Slot && !cleanupOf(V) && !V.isConstexpr(),
                    "unsupported form of variable declaration"))
    return;
  const VariableArrayType *Varies =
      Exec.Ctx.AST.getAsVariableArrayType(V.getType());
  if (!Varies) {
    const Value At =
        bind(Exec, *Slot, makeInitialized(Exec, V.getType(), V.getInit(), &V),
             V.getInit());
    if (isConstant(V.getType(), Exec.Ctx.AST) && !Exec.isOver())
      Exec.S.edit(At.To).IsReadOnly = true;
    return;
  }
  const Type *const Element = canonicalType(Varies->getElementType());
  const int64_t Size = Exec.Ctx.sizeOf(Element);
  // Reject two cases that are not modeled: an array type from a typedef, whose
  // length was evaluated earlier, and a function with labels, in which a
  // backward jump could end the array's lifetime.
  if (!Exec.require(Size && !V.getInit() && !Exec.S.top().Func->HasLabels &&
                        isa<VariableArrayType>(V.getType().IgnoreParens()),
                    "unsupported use of a variable-size type"))
    return;
  const Value Length = consumeValue(Exec, Varies->getSizeExpr());
  if (!Exec.require(Exec.numbers().isWithin(
                        Length.N, {0, maxStackObject(Exec.Ctx.AST) / Size}),
                    "an array may be too large for the stack"))
    return;
  if (!Exec.S.top().Func->IsLibrary && !Exec.numbers().isNotZero(Length.N))
    Exec.reportAlarm(MayHaveInvalidOperand, "the length of an array may be 0");
  leaveScopes(Exec, [&](unsigned Each) { return Each == *Slot; });
  bind(Exec, *Slot, makeArray(Exec, Element, Length.N, false));
}

void makeStatics(Path &Exec) {
  std::vector<std::pair<NodeId, const VarDecl *>> All;
  for (unsigned Slot = 0; Slot < Exec.Ctx.Statics.All.size(); ++Slot) {
    const VarDecl *const Named = Exec.Ctx.Statics.All[Slot];
    const VarDecl *V = Named->getDefinition();
    for (const VarDecl *Each : Named->redecls())
      if (!V)
        V = Each->getActingDefinition();
    // Skip undefined and aliased variables. The analysis gives up if one is
    // used.
    if (!V || llvm::any_of(Named->redecls(), [](const VarDecl *Each) {
          return Each->hasAttr<AliasAttr>() || Each->hasAttr<AsmLabelAttr>();
        }))
      continue;
    Exec.Ctx.CurrentLoc = V->getLocation();
    All.emplace_back(makeBlank(Exec, canonicalType(V->getType()), true, Named),
                     V);
    Exec.S.editFrame(0).set(Slot, Value::pointer(All.back().first));
  }
  // An initializer may read the constants that are defined before it.
  llvm::sort(All, [&](const auto &A, const auto &B) {
    return Exec.Ctx.AST.getSourceManager().isBeforeInTranslationUnit(
        A.second->getLocation(), B.second->getLocation());
  });
  for (const auto &[N, V] : All) {
    Exec.Ctx.CurrentLoc = V->getLocation();
    initialize(Exec, N, V->getInit());
    if (!Exec.isOver())
      Exec.S.edit(N).IsReadOnly = isConstant(V->getType(), Exec.Ctx.AST);
  }
}

void leaveScopes(Path &Exec, llvm::function_ref<bool(unsigned Slot)> Ends) {
  for (size_t I = Exec.S.top().Slots.size(); I-- > 0;)
    if (const unsigned Slot = Exec.S.top().Slots[I].first;
        Slot < FunctionInfo::Ghosts && Slot != FunctionInfo::Result &&
        Ends(Slot))
      kill(Exec, Exec.S.resolved(*Exec.S.editTop().take(Slot)).To);
}

} // namespace transver::shape
