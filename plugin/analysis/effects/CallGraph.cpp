//===- CallGraph.cpp - The call graph of a translation unit ---------------===//
// SPDX-License-Identifier: Apache-2.0

#include "analysis/effects/CallGraph.h"
#include "support/Library.h"
#include "support/ast/Attributes.h"
#include "support/ast/Children.h"
#include "clang/AST/Attr.h"
#include "clang/Basic/CharInfo.h"
#include "llvm/ADT/SCCIterator.h"

using namespace clang;

namespace transver {
namespace {

/// A node in the form that llvm::scc_iterator needs.
struct SCCNode {
  llvm::SmallVector<const SCCNode *, 4> Successors;
};

} // namespace
} // namespace transver

template <> struct llvm::GraphTraits<const transver::SCCNode *> {
  using NodeRef = const transver::SCCNode *;
  using ChildIteratorType = const NodeRef *;
  static NodeRef getEntryNode(NodeRef Root) { return Root; }
  static ChildIteratorType child_begin(NodeRef N) {
    return N->Successors.begin();
  }
  static ChildIteratorType child_end(NodeRef N) { return N->Successors.end(); }
};

namespace transver {

/// Returns the name of F in the object file.
static StringRef symbolOf(const FunctionDecl &F) {
  if (const auto *Label = findAttribute<AsmLabelAttr>(F))
    return Label->getLabel();
  return F.getIdentifier() ? F.getName() : "";
}

/// Returns the nodes that can be reached from Roots along Edges without
/// entering Barriers.
static llvm::BitVector
searchGraph(ArrayRef<SmallVector<CallGraph::Node, 4>> Edges,
            ArrayRef<CallGraph::Node> Roots, const llvm::BitVector &Barriers) {
  llvm::BitVector Seen(Edges.size());
  std::vector<CallGraph::Node> Worklist = Roots.vec();
  while (!Worklist.empty()) {
    const CallGraph::Node N = Worklist.back();
    Worklist.pop_back();
    if (Seen.test(N) || (N < Barriers.size() && Barriers.test(N)))
      continue;
    Seen.set(N);
    llvm::append_range(Worklist, Edges[N]);
  }
  return Seen;
}

const CallGraph &CallGraph::get(UnitCFAs &Unit) {
  if (!Unit.Graph)
    Unit.Graph.reset(new CallGraph(Unit));
  return *Unit.Graph;
}

CallGraph::CallGraph(UnitCFAs &Unit) : Unit(Unit), Targets(Unit.calls()) {
  addFunctions();
  addExternalCallees();
  addPointerCallees(Targets.takenFunctions(), /*WithinThread=*/false);
  findComponents();
}

CallGraph::CallGraph(UnitCFAs &Unit,
                     ArrayRef<const FunctionDecl *> PointerTargets)
    : Unit(Unit), Targets(Unit.calls()) {
  addFunctions();
  addPointerCallees(PointerTargets, /*WithinThread=*/true);
  findComponents();
}

//===----------------------------------------------------------------------===//
// Resolving callees
//===----------------------------------------------------------------------===//

CallGraph::Node CallGraph::nodeOf(const FunctionDecl &F) const {
  const auto [Entry, IsNew] = NodeOfDecl.try_emplace(F.getCanonicalDecl());
  if (IsNew)
    Entry->second = resolve(F);
  return Entry->second;
}

CallGraph::Node CallGraph::nodeOf(const CallExpr &Call) const {
  if (const FunctionDecl *F = Call.getDirectCallee())
    return nodeOf(*F);
  const auto *Named =
      declOf<FunctionDecl>(Call.getCallee()->IgnoreParenCasts());
  if (Named && !CallTargets::acceptsArguments(*Named, Call.getNumArgs()))
    return nodeOf(*Named);
  return pointerNode(Call.getNumArgs());
}

CallGraph::Node CallGraph::resolve(const FunctionDecl &F) const {
  const FunctionDecl *Current = &F;
  // The bound ends a cycle of aliases, which only code generation rejects.
  for (unsigned Steps = 0; Steps <= Symbols.size(); ++Steps) {
    if (const FunctionDecl * Definition; Current->hasBody(Definition))
      return Unit.indexOf(*Definition);
    if (findAttribute<IFuncAttr>(*Current))
      break;
    const auto *Alias = findAttribute<AliasAttr>(*Current);
    Current = Symbols.lookup(Alias ? Alias->getAliasee() : symbolOf(*Current));
    if (!Current)
      return Alias || mayCallBack(F) ? externalNode() : libraryNode();
  }
  return externalNode();
}

/// True if F, which is defined outside the unit, may run code of the unit.
bool CallGraph::mayCallBack(const FunctionDecl &F) const {
  if (!CallTargets::mayCallBack(F))
    return false;
  if (!F.getIdentifier() ||
      llvm::any_of(F.parameters(), [](const ParmVarDecl *P) {
        return P->getType()->isFunctionPointerType();
      }))
    return true;
  switch (externalOf(F)) {
  // A function that the library table does not list is classified as NoReturn
  // merely for having that attribute, so it may still call back.
  case External::NoReturn:
    return !isNamed(F.getName());
  case External::Stateful:
    // A function of the C library that retains no pointers can call only its
    // arguments, unless another unit replaces it.
    return !has(F, Trait::NoCapture) || !F.hasPrototype() || Targets.isPart() ||
           isUserSpecified(F.getName());
  default:
    return false;
  }
}

SmallVector<CallGraph::Node, 2> CallGraph::implicitCallees(unsigned I) const {
  SmallVector<Node, 2> Result;
  const CallTargets::Sites &Sites = Targets.sitesIn(I);
  for (const FunctionDecl *Cleanup : Sites.Cleanups)
    Result.push_back(nodeOf(*Cleanup));
  for (const AsmStmt *Asm : Sites.Assembly) {
    const std::string Template = Asm->generateAsmString(Unit.Context);
    StringRef Rest = StringRef(Template).trim();
    if (!Rest.empty()) // An empty template is only a compiler barrier.
      Result.push_back(externalNode());
    while (!Rest.empty()) {
      const StringRef Word =
          Rest.take_while([](char C) { return isAsciiIdentifierContinue(C); });
      if (const FunctionDecl *Named = Symbols.lookup(Word))
        Result.push_back(nodeOf(*Named));
      Rest = Rest.substr(Word.size() + 1);
    }
  }
  return Result;
}

std::vector<unsigned> CallGraph::definitionsOf(Node N) const {
  if (isFunction(N))
    return {N};
  std::vector<unsigned> Result;
  if (N >= firstPointerNode())
    llvm::copy_if(Callees[N], std::back_inserter(Result),
                  [&](Node Callee) { return isFunction(Callee); });
  return Result;
}

//===----------------------------------------------------------------------===//
// Construction
//===----------------------------------------------------------------------===//

/// Adds a call edge unless it exists. All edges from one node must be added
/// consecutively, because only the last caller of \p To is checked.
void CallGraph::addEdge(Node From, Node To) {
  if (!Callers[To].empty() && Callers[To].back() == From)
    return;
  Callees[From].push_back(To);
  Callers[To].push_back(From);
}

/// Creates all nodes, and the edges from the function definitions.
void CallGraph::addFunctions() {
  unsigned MaxParams = 0;
  for (const FunctionDecl *F : fileScopeDecls<FunctionDecl>(Unit.Context)) {
    if (!F->getIdentifier())
      continue;
    MaxParams = std::max(MaxParams, F->getNumParams());
    // An inline definition, such as a _FORTIFY_SOURCE wrapper, emits no symbol.
    if (F->doesThisDeclarationHaveABody()
            ? !F->isInlined() || !F->isExternallyVisible() ||
                  F->isInlineDefinitionExternallyVisible()
            : F->hasAttr<AliasAttr>() || F->hasAttr<IFuncAttr>())
      Symbols[symbolOf(*F)] = F;
  }
  // Calls through function pointers target a synthetic node chosen by their
  // argument count: one for each of 0..MaxParams, and one for all larger counts.
  Callees.resize(firstPointerNode() + MaxParams + 2);
  Callers.resize(size());

  for (unsigned I = 0; I < numFunctions(); ++I) {
    // Caches the function's node, so that declarationsIn() finds it.
    nodeOf(*Unit.Functions[I].Decl);
    for (const CallExpr *Call : Targets.sitesIn(I).Calls)
      addEdge(I, nodeOf(*Call));
    for (Node Callee : implicitCallees(I))
      addEdge(I, Callee);
    // The linker may replace a weak definition by one from another unit.
    if (Targets.isPart() && Unit.Functions[I].Decl->isWeak())
      addEdge(I, externalNode());
  }
}

void CallGraph::addExternalCallees() {
  const auto Add = [&](Node N) {
    if (isFunction(N))
      addEdge(externalNode(), N);
  };
  for (unsigned I : Targets.calledBack())
    Add(I);
  for (const FunctionDecl *F : Targets.takenExternals())
    Add(nodeOf(*F));
  bool HasAssembly = false;
  for (const Decl *D : Unit.Context.getTranslationUnitDecl()->decls()) {
    HasAssembly |= isa<FileScopeAsmDecl>(D);
    if (const auto *F = dyn_cast<FunctionDecl>(D); F && !Targets.hasMain() &&
                                                   F->hasAttr<AliasAttr>() &&
                                                   F->isExternallyVisible())
      Add(nodeOf(*F));
  }
  for (unsigned I = 0; HasAssembly && I < numFunctions(); ++I)
    Add(I);
}

void CallGraph::addPointerCallees(ArrayRef<const FunctionDecl *> Taken,
                                  bool WithinThread) {
  for (Node N = firstPointerNode(); N < size(); ++N) {
    const unsigned NumArgs = N - firstPointerNode();
    for (const FunctionDecl *F : Taken) {
      const Node Callee = nodeOf(*F);
      const FunctionDecl &Signature =
          F->hasBody() ? *Unit.Functions[Callee].Decl : *F;
      if (WithinThread ? Signature.getNumParams() <= NumArgs
                       : CallTargets::acceptsArguments(Signature, NumArgs))
        addEdge(N, Callee);
    }
    if (!WithinThread && !Targets.hasMain())
      addEdge(N, externalNode());
  }
}

void CallGraph::findComponents() {
  // scc_iterator needs one entry from which all nodes can be reached.
  std::vector<SCCNode> Nodes(size() + 1);
  for (Node N = 0; N < size(); ++N) {
    Nodes.back().Successors.push_back(&Nodes[N]);
    for (Node Callee : Callees[N])
      Nodes[N].Successors.push_back(&Nodes[Callee]);
  }
  ComponentOf.resize(size());
  Recursive.resize(size());
  const SCCNode *const Root = &Nodes.back();
  for (auto SCC = llvm::scc_begin(Root); (*SCC).front() != Root; ++SCC) {
    const bool HasCycle = SCC.hasCycle();
    Components.emplace_back();
    for (const SCCNode *Member : *SCC) {
      const Node N = Member - Nodes.data();
      Components.back().push_back(N);
      ComponentOf[N] = Components.size() - 1;
      Recursive[N] = HasCycle;
    }
  }
}

//===----------------------------------------------------------------------===//
// Reachability
//===----------------------------------------------------------------------===//

llvm::BitVector
CallGraph::reachableFrom(ArrayRef<Node> Roots,
                         const llvm::BitVector &Barriers) const {
  return searchGraph(Callees, Roots, Barriers);
}

llvm::BitVector CallGraph::reaching(ArrayRef<Node> Targets) const {
  return searchGraph(Callers, Targets, llvm::BitVector());
}

llvm::DenseSet<const FunctionDecl *>
CallGraph::declarationsIn(const llvm::BitVector &Nodes) const {
  llvm::DenseSet<const FunctionDecl *> Result;
  for (const auto &Entry : NodeOfDecl)
    if (Nodes.test(Entry.second))
      Result.insert(Entry.first);
  return Result;
}

} // namespace transver
