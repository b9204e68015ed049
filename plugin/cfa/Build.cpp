//===- Build.cpp - The graph under construction ---------------------------===//
// SPDX-License-Identifier: Apache-2.0
//
// The CFA does not represent calls made by `__attribute__((cleanup))`, which
// have no AST node, or the copies made by `_Atomic` operators and OpenMP data
// clauses.
//
//===----------------------------------------------------------------------===//

#include "cfa/Builder.h"
#include <numeric>

using namespace clang;
using namespace transver;

namespace {

/// Returns the location to report for S. Unlike getBeginLoc(), this takes
/// constant time on long operator chains.
SourceLocation locationOf(const Stmt *S) {
  if (!S)
    return SourceLocation();
  if (const auto *O = dyn_cast<AbstractConditionalOperator>(S))
    return O->getQuestionLoc();
  if (const auto *C = dyn_cast<CallExpr>(S))
    return C->getCallee()->getExprLoc();
  if (const auto *A = dyn_cast<AsmStmt>(S))
    return A->getAsmLoc();
  if (const auto *E = dyn_cast<Expr>(S))
    return E->getExprLoc();
  return S->getBeginLoc();
}

/// Returns a generous estimate of the number of CFA locations for the function
/// body \p Body, for reserving memory. Overestimating is cheap because unused
/// capacity is never touched, whereas reallocation is expensive.
size_t usualLocations(const Stmt &Body) {
  constexpr size_t Least = 512, Most = 1 << 16, Characters = 4;
  SourceLocation Begin = Body.getBeginLoc(), End = Body.getEndLoc();
  if (!Begin.isFileID() || !End.isFileID() || End < Begin)
    return Least;
  size_t Length = End.getRawEncoding() - Begin.getRawEncoding();
  return std::clamp(Length / Characters, Least, Most);
}

[[maybe_unused]] bool isWellFormed(const CFA &C) {
  for (LocationId L = 0; L < C.Locations.size(); ++L)
    if (llvm::any_of(C.Locations[L].Out,
                     [&](EdgeId E) { return C.Edges[E].From != L; }) ||
        llvm::any_of(C.Locations[L].In,
                     [&](EdgeId E) { return C.Edges[E].To != L; }))
      return false;
  return C.Locations[C.Entry].Out.size() == 1 &&
         llvm::all_of(C.Edges, [&](const Edge &E) {
           return (E.From == C.Entry) ==
                      (E.Op.K == Operation::Kind::FunctionEntry) &&
                  (E.Op.K != Operation::Kind::FunctionReturn || E.To == C.Exit);
         });
}

} // namespace

//===----------------------------------------------------------------------===//
// Locations and edges
//===----------------------------------------------------------------------===//

CFADraft::CFADraft(const FunctionDecl &F, bool NotesPlaces, CFA *Old,
                   size_t Capacity)
    : G(std::make_unique<CFA>()), NotesPlaces(NotesPlaces) {
  G->Function = &F;
  if (Old) {
    Old->Locations.clear();
    Old->Edges.clear();
    G->Locations = std::move(Old->Locations);
    G->Edges = std::move(Old->Edges);
  }
  G->Locations.reserve(Capacity);
  G->Edges.reserve(Capacity);
  Forest.Innermost.reserve(Capacity);
  Cur = G->Entry = newLocation();
  G->Exit = newLocation();
}

LocationId CFADraft::newLocation() {
  G->Locations.emplace_back();
  Forest.Innermost.push_back(CurrentLoop);
  return G->Locations.size() - 1;
}

void CFADraft::moveTo(LocationId L) {
  Cur = L;
  Forest.Innermost[L] = CurrentLoop;
}

void CFADraft::connect(LocationId From, LocationId To, Operation Op) {
  EdgeId Id = G->Edges.size();
  G->Edges.push_back({From, To, Op, Statement});
  Location &L = G->Locations[From];
  L.Out.push_back(Id);
  G->Locations[To].In.push_back(Id);
  if (L.Where.isInvalid())
    L.Where = locationOf(Op.Node);
}

void CFADraft::markPlace(SourceLocation Where) {
  Location &L = G->Locations[Cur];
  if (L.Where.isInvalid())
    L.Where = Where;
}

void CFADraft::step(Operation Op) {
  LocationId Next = newLocation();
  connect(Cur, Next, Op);
  Cur = Next;
}

LocationId CFADraft::enterLoop(const Stmt *S) {
  unsigned Parent = CurrentLoop;
  CurrentLoop = Forest.Loops.size();
  LocationId Head = newLocation();
  Forest.Loops.push_back({Head, Parent});
  Heads[S] = Head;
  G->Locations[Head].Loop = S;
  G->Locations[Head].Where = S->getBeginLoc();
  notePlace(S, ControlPoint::Kind::Head, Head);
  link(Head);
  moveTo(Head);
  return Head;
}

void CFADraft::leaveLoop() {
  CurrentLoop = Forest.Loops[CurrentLoop].Parent;
  moveTo(Cur);
}

LocationId CFADraft::labelLocation(const Stmt *Label) {
  auto [Found, IsNew] = Labels.try_emplace(Label, 0);
  if (IsNew) {
    Found->second = newLocation();
    if (const auto *L = dyn_cast<LabelStmt>(Label))
      G->Locations[Found->second].Label = L->getDecl();
  }
  return Found->second;
}

//===----------------------------------------------------------------------===//
// Simplification
//===----------------------------------------------------------------------===//

bool CFADraft::isKept(const Location &Loc, LocationId L) const {
  if (L == G->Entry || L == G->Exit || L == Other || Loc.Label ||
      Loc.IsLoopHead || L == Dispatch || Loc.Out.size() != 1)
    return true;
  const Edge &E = G->Edges[Loc.Out[0]];
  return E.Op.K != Operation::Kind::Blank || E.To == Dispatch;
}

bool CFADraft::isEntered(LocationId L) const {
  llvm::SmallVector<LocationId, 8> Work = {L};
  llvm::DenseSet<LocationId> Seen;
  while (!Work.empty()) {
    LocationId At = Work.pop_back_val();
    if (!Seen.insert(At).second)
      continue;
    for (EdgeId In : G->Locations[At].In) {
      LocationId From = G->Edges[In].From;
      if (isKept(G->Locations[From], From))
        return true;
      Work.push_back(From);
    }
  }
  return false;
}

/// Merges each location whose only outgoing edge is blank with that edge's
/// target, drops isolated locations, and numbers the rest in source order.
/// Labels and loop heads are kept, because automata can refer to them.
void CFADraft::simplify() {
  llvm::SmallVector<Location, 0> Old = std::move(G->Locations);
  std::vector<LocationId> Target(Old.size());
  std::iota(Target.begin(), Target.end(), 0);
  auto Resolve = [&](LocationId L) {
    LocationId Root = L;
    while (Target[Root] != Root)
      Root = Target[Root];
    while (Target[L] != Root)
      L = std::exchange(Target[L], Root);
    return Root;
  };
  // Contracting a cycle of blank edges leaves one location, which is the loop
  // head if loop heads have been computed.
  for (LocationId L = 0; L < Old.size(); ++L)
    if (!isKept(Old[L], L))
      Target[L] = Resolve(G->Edges[Old[L].Out[0]].To);
  std::vector<Edge> OldEdges = std::move(G->Edges);
  G->Locations.clear();
  G->Edges.clear();

  std::vector<bool> Entered(Old.size());
  for (const Edge &E : OldEdges)
    if (Target[E.From] == E.From)
      Entered[Resolve(E.To)] = true;

  // Number each location at its first outgoing edge, so that a dump reads like
  // the program, or at its first incoming edge if it has none. The exit is
  // last.
  auto IsKept = [&](LocationId L) { return Target[L] == L; };
  LocationId Kept = 0;
  for (LocationId L = 0; L < Old.size(); ++L)
    Kept += IsKept(L);
  G->Locations.reserve(Kept);
  G->Edges.reserve(
      llvm::count_if(OldEdges, [&](const Edge &E) { return IsKept(E.From); }));
  constexpr LocationId Unnumbered = ~0u;
  std::vector<LocationId> Number(Old.size(), Unnumbered);
  auto Renumber = [&](LocationId L) {
    if (Number[L] != Unnumbered)
      return;
    Number[L] = G->Locations.size();
    if (Old[L].Where.isInvalid() && Old[L].Out.size() == 1)
      Old[L].Where = Old[Resolve(OldEdges[Old[L].Out[0]].To)].Where;
    static_cast<LocationInfo &>(G->Locations.emplace_back()) = Old[L];
  };
  for (const Edge &E : OldEdges) {
    if (Target[E.From] != E.From)
      continue;
    // Drop the implicit return if control cannot fall off the end.
    if (E.Op.K == Operation::Kind::FunctionReturn && !E.Op.Node &&
        !Entered[E.From])
      continue;
    LocationId To = Resolve(E.To);
    Renumber(E.From);
    if (To != G->Exit && Old[To].Out.empty())
      Renumber(To);
    G->Edges.push_back({E.From, To, E.Op, E.Statement});
  }
  for (const Edge &E : G->Edges)
    if (E.To != G->Exit)
      Renumber(E.To);
  if (Other != NoLocation) {
    Renumber(Other);
    Other = Number[Other];
  }
  Renumber(G->Exit);
  // An unreachable control point gets a location of its own.
  for (auto &[Where, L] : G->Places) {
    L = Resolve(L);
    if (Number[L] == Unnumbered)
      Renumber(L);
    L = Number[L];
  }

  G->Entry = Number[G->Entry];
  G->Exit = Number[G->Exit];
  for (EdgeId Id = 0; Id < G->Edges.size(); ++Id) {
    Edge &E = G->Edges[Id];
    E.From = Number[E.From];
    E.To = Number[E.To];
    G->Locations[E.From].Out.push_back(Id);
    G->Locations[E.To].In.push_back(Id);
  }
}

//===----------------------------------------------------------------------===//
// Interface
//===----------------------------------------------------------------------===//

std::unique_ptr<CFA> CFA::build(const FunctionDecl &F, ASTContext &Context,
                                CFADetail Wanted, std::unique_ptr<CFA> Old,
                                Flow *Known) {
  const Stmt *Body = F.getBody();
  assert(Body && "only a definition has a CFA");
  CFADraft Draft(F, Wanted.Places, Old.get(), usualLocations(*Body));
  CFA &G = *Draft.G;
  G.Locations[G.Entry].Where = F.getLocation();
  G.Locations[G.Exit].Where = Body->getEndLoc();
  Flow Own, &Control = Known ? *Known : Own;
  StatementEdges Walk(Draft, Control, Context, Wanted);

  Draft.step({Operation::Kind::FunctionEntry});
  for (const ParmVarDecl *P : F.parameters())
    Walk.Values.bounds(P->getOriginalType());
  Walk.body(Body);
  Draft.markPlace(Body->getEndLoc());
  const LocationId End = Draft.Cur;
  Draft.notePlace(nullptr, ControlPoint::Kind::End, End);
  if (Wanted.Joins)
    Draft.connect(End, G.Exit, {Operation::Kind::FunctionReturn});
  Walk.Blocks.connectBlocks();
  if (Wanted.Loops)
    findLoopHeads(Draft, Context);
  if (Wanted.Joins)
    Draft.simplify();
  else if (Draft.isEntered(End))
    Draft.connect(End, G.Exit, {Operation::Kind::FunctionReturn});
  // Do not cache control-flow information that was combined from several Clang
  // CFGs, because a later build would not know where each CFG starts.
  if (Control.Parts > 1)
    Control = Flow();
  assert(isWellFormed(G) && "the CFA breaks an invariant of CFA.h");
  return std::move(Draft.G);
}

CFA::Part CFA::buildPart(const FunctionDecl &F, const Expr *E,
                         const Stmt *Whole, bool IsCondition,
                         ASTContext &Context) {
  CFADraft Draft(F, /*NotesPlaces=*/false);
  Flow Control;
  StatementEdges Walk(Draft, Control, Context, CFADetail());
  Draft.Statement = Whole;
  if (E && IsCondition) {
    Draft.Other = Draft.newLocation();
    Walk.Values.condition(E, Draft.G->Exit, Draft.Other);
  } else {
    if (E)
      Walk.Values.value(E);
    else if (const auto *D = dyn_cast<DeclStmt>(Whole))
      Walk.declaration(D);
    else
      Walk.statement(Whole);
    Draft.link(Draft.G->Exit);
  }
  Walk.Blocks.connectBlocks();
  findLoopHeads(Draft, Context);
  Draft.simplify();
  return {std::move(Draft.G), Draft.Other == NoLocation ? 0 : Draft.Other};
}
