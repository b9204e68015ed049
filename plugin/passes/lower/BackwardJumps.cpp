//===- BackwardJumps.cpp - Sorting statements by control flow -------------===//
// SPDX-License-Identifier: Apache-2.0
//
// CBMC merges paths only at forward jumps, and unwinds every backward jump as a
// loop of its own. Generated code often jumps back merely to share statements,
// which then takes exponential time.
//
// This pass flattens the statements that contain labels, and prints them in a
// weak topological order (Bourdoncle, 1993). Each cycle then has one backward
// jump. The variables of flattened blocks move to the top of the function, and
// become indeterminate wherever their block is entered. A function is left
// unchanged unless all of these are scalars whose address is not taken.
//
//===----------------------------------------------------------------------===//

#include "passes/lower/Locals.h"
#include "passes/lower/Pass.h"
#include "support/Types.h"
#include "support/ast/Children.h"
#include "support/ast/Visitor.h"
#include "llvm/ADT/SCCIterator.h"

using namespace clang;

namespace transver::flat {
namespace {

/// A flattened block.
struct Scope {
  const Scope *Outer;
  std::vector<const VarDecl *> Variables;
};

/// A label, a branch, or a statement without labels.
struct Node {
  const Stmt *Statement = nullptr;
  /// Null if control cannot pass the statement.
  Node *Next = nullptr;
  /// If not null, Statement is a condition, and Next is its true successor.
  Node *Else = nullptr;
  /// The jumps that leave the statement, with their targets.
  SmallVector<std::pair<const Stmt *, Node *>, 1> Jumps;
  const Scope *In = nullptr;
  /// For a loop head, the node through which all backward jumps go.
  Node *Latch = nullptr;
  unsigned Position = 0;
  /// The successors in the subgraph that is being sorted.
  SmallVector<Node *, 2> Successors;
};

} // namespace
} // namespace transver::flat

template <> struct llvm::GraphTraits<transver::flat::Node *> {
  using NodeRef = transver::flat::Node *;
  using ChildIteratorType = NodeRef *;
  static NodeRef getEntryNode(NodeRef N) { return N; }
  static NodeRef *child_begin(NodeRef N) { return N->Successors.begin(); }
  static NodeRef *child_end(NodeRef N) { return N->Successors.end(); }
};

namespace transver::flat {
namespace {

/// The control-flow graph of a function body, after its leading declarations.
class Graph {
public:
  explicit Graph(const FunctionDecl &F);

  /// Whether the function is supported, and sorting removes backward jumps.
  bool isWorthSorting() const { return IsSupported && Cycles < BackwardJumps; }

  const CompoundStmt *const Body;
  const Stmt *First = nullptr; ///< The first statement of the graph.
  std::vector<Node *> Order;   ///< The reachable nodes, followed by the exit.
  std::deque<Scope> Scopes;

private:
  struct Context {
    Scope *In;
    Node *Break = nullptr, *Continue = nullptr;
  };
  bool findLabels(const Stmt *S);
  Node *create(const Stmt *S, Node *Next, const Scope *In) {
    Node &N = Nodes.emplace_back();
    N.Statement = S;
    N.Next = Next;
    N.In = In;
    return &N;
  }
  Context enter(Context C) {
    C.In = &Scopes.emplace_back(Scope{C.In, {}});
    return C;
  }
  /// Adds \p S, which is followed by \p Next, and returns its first node.
  Node *add(const Stmt *S, Node *Next, Context C);
  Node *addLoop(const Stmt *S, Node *Next, Context C);
  void addJumps(const Stmt *S, Node &From, Context C);
  void sort(Node *Head);

  std::deque<Node> Nodes;
  llvm::DenseSet<const Stmt *> HasLabel;
  llvm::DenseMap<const LabelDecl *, Node *> Labels;
  unsigned BackwardJumps = 0, Cycles = 0;
  bool IsSupported = true;
};

bool isMovable(const VarDecl *V) {
  if (!V || !V->hasLocalStorage() || V->hasAttrs() ||
      !V->getType()->isScalarType() || V->getType().hasQualifiers() ||
      V->getASTContext().isAlignmentRequired(V->getType()) ||
      isa_and_nonnull<InitListExpr>(V->getInit()))
    return false;
  QualType T = V->getType();
  while (T->isPointerType())
    T = T->getPointeeType();
  const TagDecl *Tag = T->getAsTagDecl();
  return T->isBuiltinType() || (Tag && Tag->getIdentifier() &&
                                Tag->isDefinedOutsideFunctionOrMethod());
}

Graph::Graph(const FunctionDecl &F) : Body(cast<CompoundStmt>(F.getBody())) {
  findLabels(Body);
  if (!isWorthSorting())
    return;
  const auto Rest =
      ArrayRef<Stmt *>(Body->body_begin(), Body->body_end())
          .drop_while([](const Stmt *S) { return isa<DeclStmt>(S); });
  const Context C = enter({nullptr});
  Node *const Exit = create(nullptr, nullptr, C.In), *Entry = Exit;
  for (const Stmt *S : llvm::reverse(Rest))
    Entry = add(First = S, Entry, C);
  Entry = create(nullptr, Entry, C.In);

  const Locals Variables(F);
  for (const Scope &S : Scopes)
    for (const VarDecl *V : S.Variables)
      IsSupported &= isMovable(V) && !Variables.AddressTaken.count(V);
  // A moved declaration must not separate a tag from its uses.
  for (const Decl *D : F.decls())
    IsSupported &= !isa<TagDecl>(D) && !mayHideExpression(D);
  if (!IsSupported)
    return;
  for (Node &N : Nodes) {
    N.Successors = {N.Else, N.Next};
    llvm::append_range(N.Successors, llvm::make_second_range(N.Jumps));
    llvm::erase_if(N.Successors, [&](Node *To) { return !To || To == Exit; });
  }
  sort(Entry);
  Order.push_back(Exit);
  for (unsigned I = 0; I < Order.size(); ++I)
    Order[I]->Position = I;
}

bool Graph::findLabels(const Stmt *S) {
  bool Found = false;
  if (const auto *Label = dyn_cast<LabelStmt>(S)) {
    Labels[Label->getDecl()] = create(nullptr, nullptr, nullptr);
    IsSupported &= !Label->getDecl()->isGnuLocal() &&
                   !Label->getDecl()->getName().contains("__CPROVER_ASYNC");
    Found = true;
  } else if (const auto *Goto = dyn_cast<GotoStmt>(S)) {
    BackwardJumps += Labels.count(Goto->getLabel());
  } else if (const auto *Attributed = dyn_cast<AttributedStmt>(S)) {
    // A loop that starts with a pragma has no token range.
    IsSupported &= isa<NullStmt>(Attributed->getSubStmt());
  } else if (isa<StmtExpr>(S)) {
    forEachIn(S, [&](const Stmt *Inner) {
      IsSupported &= !isa<GotoStmt, BreakStmt, ContinueStmt, LabelStmt>(Inner);
    });
  }
  IsSupported &= !isa<AddrLabelExpr, AsmStmt, CompoundLiteralExpr>(S);
  for (const Stmt *Child : S->children())
    Found |= Child && findLabels(Child);
  if (Found)
    HasLabel.insert(S);
  return Found;
}

void Graph::addJumps(const Stmt *S, Node &From, Context C) {
  if (!S || isa<Expr>(S))
    return;
  if (const auto *Goto = dyn_cast<GotoStmt>(S))
    From.Jumps.emplace_back(S, Labels.lookup(Goto->getLabel()));
  else if (isa<BreakStmt>(S) && C.Break)
    From.Jumps.emplace_back(S, C.Break);
  else if (isa<ContinueStmt>(S) && C.Continue)
    From.Jumps.emplace_back(S, C.Continue);
  else if (isa<SwitchStmt>(S))
    C.Break = nullptr;
  else if (isa<WhileStmt, DoStmt, ForStmt>(S))
    C.Break = C.Continue = nullptr;
  for (const Stmt *Child : S->children())
    addJumps(Child, From, C);
}

/// Whether control may pass \p S, which has no labels.
bool mayFallThrough(const Stmt *S) {
  if (const auto *If = dyn_cast<IfStmt>(S))
    return !If->getElse() || mayFallThrough(If->getThen()) ||
           mayFallThrough(If->getElse());
  if (const auto *Block = dyn_cast<CompoundStmt>(S))
    return llvm::all_of(Block->body(), mayFallThrough);
  return !isa<GotoStmt, BreakStmt, ContinueStmt, ReturnStmt>(S);
}

Node *Graph::add(const Stmt *S, Node *Next, Context C) {
  if (!S || isa<NullStmt>(S))
    return Next;
  if (!HasLabel.count(S)) {
    if (const auto *Group = dyn_cast<DeclStmt>(S))
      for (const Decl *D : Group->decls())
        C.In->Variables.push_back(dyn_cast<VarDecl>(D));
    Node *N = create(S, mayFallThrough(S) ? Next : nullptr, C.In);
    addJumps(S, *N, C);
    return N;
  }
  if (const auto *Label = dyn_cast<LabelStmt>(S)) {
    Node *N = Labels.lookup(Label->getDecl());
    N->In = C.In;
    N->Next = add(Label->getSubStmt(), Next, C);
    return N;
  }
  if (const auto *Block = dyn_cast<CompoundStmt>(S)) {
    C = enter(C);
    for (const Stmt *Each : llvm::reverse(Block->body()))
      Next = add(Each, Next, C);
    return Next;
  }
  if (const auto *If = dyn_cast<IfStmt>(S)) {
    Node *N = create(If->getCond(), add(If->getThen(), Next, C), C.In);
    N->Else = add(If->getElse(), Next, C);
    return N;
  }
  if (isa<WhileStmt, DoStmt, ForStmt>(S))
    return addLoop(S, Next, enter(C));
  IsSupported = false;
  return Next;
}

Node *Graph::addLoop(const Stmt *S, Node *Next, Context C) {
  ++BackwardJumps;
  Node *Test = create(controllingExpression(S), nullptr, C.In);
  if (Test->Statement)
    Test->Else = Next;
  if (const auto *For = dyn_cast<ForStmt>(S)) {
    Node *Step = add(For->getInc(), Test, C);
    Test->Next = add(For->getBody(), Step, {C.In, Next, Step});
    return add(For->getInit(), Test, C);
  }
  const auto *Do = dyn_cast<DoStmt>(S);
  Test->Next = add(Do ? Do->getBody() : cast<WhileStmt>(S)->getBody(), Test,
                   {C.In, Next, Test});
  return Do ? Test->Next : Test;
}

/// Appends the nodes that \p Head reaches to the order. No edge leads to it.
void Graph::sort(Node *Head) {
  std::vector<std::pair<std::vector<Node *>, bool>> Components;
  for (auto I = llvm::scc_begin(Head); !I.isAtEnd(); ++I)
    Components.emplace_back(*I, I.hasCycle());
  for (const auto &[Members, IsCycle] : llvm::reverse(Components)) {
    Node *const Root = Members.back();
    if (!IsCycle) {
      Order.push_back(Root);
      continue;
    }
    const llvm::DenseSet<Node *> Inner(Members.begin(), Members.end() - 1);
    for (Node *N : Members)
      llvm::erase_if(N->Successors, [&](Node *To) { return !Inner.count(To); });
    sort(Root);
    Order.push_back(Root->Latch = create(nullptr, Root, Root->In));
    ++Cycles;
  }
}

/// Replaces a function body by the sorted nodes of its graph.
class Writer : Visitor {
public:
  Writer(LoweredUnit &Unit, const Graph &G)
      : Unit(Unit), G(G), Labels(G.Order.size()),
        Unset(Unit.Fresh.fresh("unset")) {}
  void run();

private:
  bool VisitDeclRefExpr(DeclRefExpr *E) override {
    if (const std::string Name = Moved.lookup(E->getDecl()); !Name.empty())
      Unit.Edits.replace(Unit.rangeOf(*E), Name);
    return true;
  }
  Code source(const Stmt *S) const { return c::tokens(Unit.rangeOf(*S)); }
  Code declare(const VarDecl *V, const Code &Name) const {
    return c::statements(
        "$0 $1;",
        typeName(V->getType().getCanonicalType().getUnqualifiedType(),
                 Unit.Context),
        Name);
  }
  Code makeIndeterminate(const VarDecl *V) const {
    return c::statements("{ $0 $1 = $2; }", declare(V, Unset), Moved.lookup(V),
                         Unset);
  }
  Code jump(const Node &From, const Node *To, bool IsLast = false);
  Code statementOf(const Node &N);

  LoweredUnit &Unit;
  const Graph &G;
  std::vector<std::string> Labels; ///< By position; empty if unused.
  const std::string Unset;
  llvm::DenseMap<const Decl *, std::string> Moved;
};

/// Returns the statements for an edge. \p IsLast means that they end the node.
Code Writer::jump(const Node &From, const Node *To, bool IsLast) {
  Codes Steps;
  llvm::SmallPtrSet<const Scope *, 16> Active;
  for (const Scope *S = From.In; S; S = S->Outer)
    Active.insert(S);
  for (const Scope *S = To->In; !Active.count(S); S = S->Outer)
    for (const VarDecl *V : S->Variables)
      Steps.push_back(makeIndeterminate(V));
  if (To->Position <= From.Position && &From != To->Latch)
    To = To->Latch;
  assert(To && "only a loop head has backward edges");
  if (!IsLast || To->Position != From.Position + 1) {
    std::string &Label = Labels[To->Position];
    if (Label.empty())
      Label = Unit.Fresh.fresh("at");
    Steps.push_back(c::statements("goto $0;", Label));
  }
  return c::list(Steps, " ");
}

Code Writer::statementOf(const Node &N) {
  if (N.Else)
    return c::statements("if (!($0)) { $1 }", source(N.Statement),
                         jump(N, N.Else));
  if (const auto *Group = dyn_cast<DeclStmt>(N.Statement)) {
    Codes Steps;
    for (const Decl *D : Group->decls()) {
      const auto *V = cast<VarDecl>(D);
      Steps.push_back(V->hasInit() ? c::statements("$0 = $1;", Moved.lookup(V),
                                                   source(V->getInit()))
                                   : makeIndeterminate(V));
    }
    return c::list(Steps, " ");
  }
  // The range of a jump does not include its semicolon.
  for (const auto &[Jump, To] : N.Jumps)
    Unit.Edits.replace(Unit.rangeOf(*Jump),
                       c::quote("if (1) { $0 } else (void)0", jump(N, To)));
  return c::statements("$0;", source(N.Statement));
}

void Writer::run() {
  Codes Lines;
  for (const Scope &S : G.Scopes)
    for (const VarDecl *V : S.Variables)
      Lines.push_back(declare(V, Moved[V] = Unit.Fresh.fresh(V->getName())));
  TraverseStmt(const_cast<CompoundStmt *>(G.Body));
  Codes Texts;
  for (const Node *N : G.Order) {
    Codes Parts;
    if (N->Statement)
      Parts = {c::lineOf(Unit.rangeOf(*N->Statement).Begin), statementOf(*N)};
    if (N->Next)
      Parts.push_back(jump(*N, N->Next, /*IsLast=*/true));
    Texts.push_back(c::list(Parts, " "));
  }
  for (const auto &[Label, Text] : llvm::zip(Labels, Texts))
    Lines.push_back(Label.empty() ? Text
                                  : c::statements("$0:; $1", Label, Text));
  Unit.Edits.replace({Unit.rangeOf(*G.First).Begin, Unit.rangeOf(*G.Body).End},
                     c::statements("$0 }", c::list(Lines, " ")));
}

void forEachUnsorted(ASTContext &Context,
                     llvm::function_ref<void(const Graph &)> Do) {
  for (const FunctionDecl *F : definedFunctions(Context))
    if (const Graph G(*F); G.isWorthSorting())
      Do(G);
}

} // namespace
} // namespace transver::flat

bool transver::hasNeedlessBackwardJumps(ASTContext &Context) {
  bool Found = false;
  flat::forEachUnsorted(Context, [&](const flat::Graph &) { Found = true; });
  return Found;
}

void transver::sortStatements(LoweredUnit &Unit) {
  flat::forEachUnsorted(
      Unit.Context, [&](const flat::Graph &G) { flat::Writer(Unit, G).run(); });
}
