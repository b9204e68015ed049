//===- Objects.cpp - Variables, literals and their initializers -----------===//

#include "analysis/shape/transfer/Objects.h"
#include "analysis/shape/transfer/Evaluate.h"
#include "analysis/shape/transfer/Memory.h"

using namespace clang;

namespace transver::shape {

static void initialise(Path &On, NodeId N, const Expr *Init);

static void initialiseArray(Path &On, NodeId N, const InitListExpr &List) {
  const Int Length = On.S[N].Length.Constant;
  const bool IsFlat = On.S[N].K == Node::Flat;
  constexpr unsigned MaxSingles = 600;
  if (!On.require(List.getNumInits() <= Length &&
                      (IsFlat || List.getNumInits() <= MaxSingles),
                  "a table is too long"))
    return;
  // Compute the exact range of the initializers, which may exclude 0.
  Range Given = Length > List.getNumInits() ? Range{0, 0} : Range::none();
  for (unsigned I = 0; I < List.getNumInits() && !On.isOver(); ++I) {
    const Expr *Init = List.getInit(I);
    if (!Init || isa<ImplicitValueInitExpr>(Init)) {
      Given = Given.hull({0, 0});
    } else if (IsFlat) {
      const Value V =
          store(On, Value::pointer(N, I), On.S[N].T, take(On, Init));
      Given =
          Given.hull(V.K == Value::Number ? On.known().range(V.N) : Range());
    } else {
      initialise(On, element(On, N, I), Init);
    }
  }
  if (IsFlat && !On.isOver())
    On.S.edit(N).Has.Values = Given;
}

/// Applies the initializer Init to N, which must be zeroed.
static void initialise(Path &On, NodeId N, const Expr *Init) {
  if (!Init || isa<ImplicitValueInitExpr>(Init) || On.isOver())
    return;
  const auto *List = dyn_cast<InitListExpr>(bare(Init));
  if (List && List->getSemanticForm())
    List = List->getSemanticForm();
  const Node &Own = On.S[N];
  if (const auto *Text = dyn_cast<StringLiteral>(bare(Init));
      Text && Own.K == Node::Flat)
    return spell(On, N, *Text);
  if (!List) {
    if (On.require(!Own.isArray(), "this initialiser is not followed"))
      store(On, Value::pointer(N), Own.T, take(On, Init));
    return;
  }
  if (!List->getNumInits())
    return;
  if (Own.K == Node::Cell || List->isTransparent() ||
      List->isStringLiteralInit())
    return initialise(On, N, List->getInit(0));
  if (Own.isArray())
    return initialiseArray(On, N, *List);
  if (const FieldDecl *Chosen = List->getInitializedFieldInUnion()) {
    const NodeId Member = Own.Members[Chosen->getFieldIndex()];
    change(On, Member);
    return initialise(On, Member, List->getInit(0));
  }
  unsigned Next = 0;
  for (const FieldDecl *Field : recordOf(Own.T)->fields())
    if (Next < List->getNumInits() &&
        (!Field->isBitField() || Field->getIdentifier()))
      initialise(On, On.S[N].Members[Field->getFieldIndex()],
                 List->getInit(Next++));
}

/// Returns true if S may read or write memory.
static bool usesMemory(const Stmt *S) {
  const auto *Cast = dyn_cast_or_null<CastExpr>(S);
  const auto *B = dyn_cast_or_null<BinaryOperator>(S);
  const auto *U = dyn_cast_or_null<UnaryOperator>(S);
  return S && (isa<CallExpr, StmtExpr>(S) || (B && B->isAssignmentOp()) ||
               (U && U->isIncrementDecrementOp()) ||
               (Cast && Cast->getCastKind() == CK_LValueToRValue) ||
               llvm::any_of(S->children(), usesMemory));
}

/// Binds Slot to the object New, which was initialized with Init. If the slot
/// already has an object, moves the contents there instead.
static Value bind(Path &On, unsigned Slot, NodeId New,
                  const Expr *Init = nullptr) {
  const Value *Old = On.S.top().find(Slot);
  if (!Old) {
    On.S.editTop().set(Slot, Value::pointer(New));
    return Value::pointer(New);
  }
  // Compiled code initializes an aggregate in place, so the initializer could
  // observe a partly overwritten object.
  const Value There = On.S.resolved(*Old);
  if (On.require(On.S[New].K == Node::Cell || !usesMemory(Init),
                 "an initialiser may use its own object"))
    assign(On, There.To, New);
  return There;
}

static NodeId makeInitialised(Path &On, QualType T, const Expr *Init,
                              const ValueDecl *Name) {
  const NodeId New = makeBlank(On, plain(T), Init != nullptr, Name);
  initialise(On, New, Init);
  return New;
}

Value objectOf(Path &On, const VarDecl &V) {
  const Frame &Own = V.hasGlobalStorage() ? On.S.frame(0) : On.S.top();
  const std::optional<unsigned> Slot = V.hasGlobalStorage()
                                           ? On.P.Statics.slotOf(V)
                                       : Own.Of ? Own.Of->variable(&V)
                                                : std::nullopt;
  if (const Value *Known = Slot ? Own.find(*Slot) : nullptr)
    return *Known;
  if (!On.require(Slot && !V.hasGlobalStorage(),
                  "nothing is known of '" + V.getName() + "'"))
    return Value::any();
  // The variable was dropped as dead, or a jump bypassed its declaration.
  return bind(On, *Slot, makeInitialised(On, V.getType(), nullptr, &V));
}

Value objectOf(Path &On, const StringLiteral &Literal) {
  const NodeId New = makeBlank(On, plain(Literal.getType()), false);
  if (!New)
    return Value::any();
  spell(On, New, Literal);
  Node &Own = On.S.edit(New);
  Own.Lives = Storage::Forever;
  Own.IsReadOnly = true;
  Own.Has.Literal = &Literal;
  return Value::pointer(New);
}

static bool isConstant(QualType T, const ASTContext &Context) {
  return Context.getBaseElementType(T).isConstQualified();
}

Value objectOf(Path &On, const CompoundLiteralExpr &Literal) {
  const Code *const Of = On.S.top().Of;
  const std::optional<unsigned> Slot =
      Of ? Of->variable(&Literal) : std::nullopt;
  const NodeId New =
      makeInitialised(On, Literal.getType(), Literal.getInitializer(), nullptr);
  if (!On.require(Slot || !Of, "this literal is not followed"))
    return Value::any();
  if (On.isOver())
    return Value::any();
  On.S.edit(New).IsReadOnly = isConstant(Literal.getType(), On.P.Context);
  return Slot ? bind(On, *Slot, New, Literal.getInitializer())
              : Value::pointer(New);
}

void declare(Path &On, const VarDecl &V) {
  const std::optional<unsigned> Slot = On.S.top().Of->variable(&V);
  if (!On.require(Slot && !V.hasAttr<CleanupAttr>() && !V.isConstexpr(),
                  "this variable is not followed"))
    return;
  const VariableArrayType *Varies =
      On.P.Context.getAsVariableArrayType(V.getType());
  if (!Varies) {
    const Value At =
        bind(On, *Slot, makeInitialised(On, V.getType(), V.getInit(), &V),
             V.getInit());
    if (isConstant(V.getType(), On.P.Context) && !On.isOver())
      On.S.edit(At.To).IsReadOnly = true;
    return;
  }
  const Type *const Element = plain(Varies->getElementType());
  const int64_t Size = On.P.sizeOf(Element);
  // The length in a typedef was evaluated earlier, and a backward jump would
  // end the array's lifetime. Neither is modeled.
  if (!On.require(Size && !V.getInit() && !On.S.top().Of->HasLabels &&
                      isa<VariableArrayType>(V.getType().IgnoreParens()),
                  "objects whose size varies are not followed"))
    return;
  const Value Length = take(On, Varies->getSizeExpr());
  if (!On.require(On.known().isWithin(Length.N, {0, MaxOnStack / Size}),
                  "an array may be too large for the stack"))
    return;
  leaveScopes(On, [&](unsigned Each) { return Each == *Slot; });
  bind(On, *Slot, makeArray(On, Element, Length.N, false));
}

void makeStatics(Path &On) {
  std::vector<std::pair<NodeId, const VarDecl *>> All;
  for (unsigned Slot = 0; Slot < On.P.Statics.All.size(); ++Slot) {
    const VarDecl *const Named = On.P.Statics.All[Slot];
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
    On.P.Where = V->getLocation();
    All.emplace_back(makeBlank(On, plain(V->getType()), true, Named), V);
    On.S.editFrame(0).set(Slot, Value::pointer(All.back().first));
  }
  for (const auto &[N, V] : All) {
    On.P.Where = V->getLocation();
    initialise(On, N, V->getInit());
    if (!On.isOver())
      On.S.edit(N).IsReadOnly = isConstant(V->getType(), On.P.Context);
  }
}

void leaveScopes(Path &On, llvm::function_ref<bool(unsigned Slot)> Ends) {
  for (size_t I = On.S.top().Slots.size(); I-- > 0;)
    if (const unsigned Slot = On.S.top().Slots[I].first;
        Slot < Code::Ghosts && Slot != Code::Result && Ends(Slot))
      kill(On, On.S.resolved(*On.S.editTop().take(Slot)).To);
}

} // namespace transver::shape
