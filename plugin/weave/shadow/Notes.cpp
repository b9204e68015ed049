//===- Notes.cpp - Log updates for writes and calls -----------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "support/Types.h"
#include "weave/shadow/Plan.h"
#include "clang/AST/Attr.h"

using namespace clang;

namespace transver {

void NotePlan::extend(Scopes &All, unsigned I, ArrayRef<EdgeId> Edges) {
  All[I].Edges.resize(Effects.facts(I).size());
  for (EdgeId E : Edges) {
    All[I].Edges.set(E);
    const CallExpr *Call = Effects.facts(I).edge(E).Call;
    if (!Call || Effects.isBarrier(I, E))
      continue;
    const CallGraph::Node Callee = Effects.graph().nodeOf(*Call);
    for (unsigned Next : Callee == Effects.graph().externalNode()
                             ? Effects.calleesOf(Callee)
                             : Effects.graph().definitionsOf(Callee))
      if (!Effects.isLibrary(Unit.Functions[Next].Decl) &&
          (&All == &Logged || !Effects.of(Next).Hidden.empty()))
        extend(All, Next);
  }
}

void NotePlan::extend(Scopes &All, unsigned I) {
  if (std::exchange(All[I].HasEntry, true))
    return;
  const CFA &C = Unit.get(I);
  if (Effects.hasHiddenConstruct(I))
    return extend(All, I, C.Locations[C.Entry].Out);
  std::vector<EdgeId> Edges;
  const llvm::BitVector Reached =
      Effects.reachedBeforeBarrier(I, C.Entry, nullptr);
  for (LocationId L : Reached.set_bits())
    for (EdgeId E : C.Locations[L].Out)
      if (Effects.clearPaths(I).test(L) ||
          (&All == &Discarding && Effects.isBarrier(I, E)))
        Edges.push_back(E);
  extend(All, I, Edges);
}

void NotePlan::observe(const Place &P, unsigned I, ArrayRef<EdgeId> Edges) {
  UsesLog |= P.UsesLog;
  if (P.UsesLog)
    extend(Logged, I, Edges);
  if (P.MayDiscard)
    extend(Discarding, I, Edges);
}

void NotePlan::observe(const Place &P, unsigned I) {
  UsesLog |= P.UsesLog;
  if (P.UsesLog)
    extend(Logged, I);
  if (P.MayDiscard)
    extend(Discarding, I);
}

void NotePlan::add(unsigned I, NoteAt N) {
  const auto Key = [](const NoteAt &X) {
    return std::make_tuple(X.NoteKind, X.Subject, X.Owner,
                           X.ByLibrary ? X.ByLibrary->Pointer : nullptr);
  };
  if (llvm::any_of(Added[I],
                   [&](const NoteAt &Old) { return Key(Old) == Key(N); }))
    return;
  const CFA &C = Unit.get(I);
  for (N.Edge = 0; N.Edge < C.Edges.size(); ++N.Edge)
    if (const Operation &Op = C.Edges[N.Edge].Op;
        Op.Node == N.Subject &&
        (Op.K == Operation::Kind::Evaluate || Op.K == Operation::Kind::Call))
      return Added[I].push_back(N);
}

bool NotePlan::isLogged(unsigned I, const VarDecl *V) const {
  return Logged.count(I) && V->hasLocalStorage() && V->getIdentifier() &&
         Effects.isAddressTaken(V) && V->getStorageClass() != SC_Register &&
         !V->getType()->isVariablyModifiedType() &&
         !containsVolatile(V->getType(), Unit.Context);
}

bool NotePlan::hasNotes(unsigned I) const {
  return Flagged.count(I) || Mirrored.count(I) || Logged.count(I) ||
         Discarding.count(I) || Added.count(I);
}

std::vector<NoteAt> NotePlan::notes(unsigned I) {
  std::vector<NoteAt> Notes = Added.lookup(I);
  if (!hasNotes(I))
    return Notes;
  const CFA &C = Unit.get(I);
  for (const VarDecl *V : Flagged.lookup(I))
    for (EdgeId E = 0; E < C.Edges.size(); ++E)
      if (const WriteFact *W = Effects.facts(I).edge(E).Write; W && W->Var == V)
        Notes.push_back({E, false,
                         W->LValue ? Note::Assigned : Note::Uninitialized,
                         nullptr, V});
  for (const VarDecl *V : Mirrored.lookup(I))
    for (EdgeId E = 0; E < C.Edges.size(); ++E)
      if (const WriteFact *W = Effects.facts(I).edge(E).Write;
          W && W->Var == V && (W->LValue || V->getInit()))
        Notes.push_back(
            {E, false, Note::Mirror,
             W->LValue ? cast<Expr>(C.Edges[E].Op.Node) : V->getInit(), V});
  const llvm::BitVector Writes = Logged.lookup(I).Edges,
                        Barriers = Discarding.lookup(I).Edges;
  for (EdgeId E : Barriers.set_bits())
    noteHiddenEffect(I, E, Notes);
  for (EdgeId E : Writes.set_bits())
    noteWrites(I, E, Notes);
  return Notes;
}

/// Returns the kind of write-log update that must precede a write to \p LValue.
Note NotePlan::noteOfWrite(const Expr *LValue) const {
  const ASTContext &Context = Unit.Context;
  QualType T = LValue->getType();
  if (!LValue->isLValue() || containsVolatile(T, Context) ||
      LValue->refersToVectorElement())
    return Note::Invalidate;
  if (LValue->refersToBitField()) {
    // Log the bytes of the enclosing struct.
    const auto *Member = dyn_cast<MemberExpr>(LValue->IgnoreParens());
    return Member && !Member->getBase()->HasSideEffects(Context)
               ? Note::WriteBytes
               : Note::Invalidate;
  }
  if (!T->isScalarType())
    return T->isIncompleteType() ? Note::Invalidate : Note::WriteBytes;
  // A packed member or an underaligned type must be accessed bytewise.
  bool Aligned = Context.getTypeAlign(T) >=
                 Context.getTypeAlign(Context.getCanonicalType(T));
  for (const Expr *E = LValue->IgnoreParens(); Aligned;) {
    const auto *Member = dyn_cast<MemberExpr>(E);
    if (!Member)
      break;
    const auto *Field = dyn_cast<FieldDecl>(Member->getMemberDecl());
    if (Field && (Field->getParent()->hasAttr<PackedAttr>() ||
                  Field->hasAttr<PackedAttr>() ||
                  Field->getParent()->hasAttr<MaxFieldAlignmentAttr>()))
      Aligned = false;
    if (Member->isArrow())
      break;
    E = Member->getBase()->IgnoreParens();
  }
  return Aligned ? Note::Write : Note::WriteBytes;
}

/// Attaches a note to the edge on which the call at \p Call returns.
void NotePlan::noteReturn(unsigned I, EdgeId Call, Note NoteKind,
                          std::vector<NoteAt> &Into) {
  const CFA &C = Unit.get(I);
  for (EdgeId Back : C.Locations[C.Edges[Call].To].Out)
    if (C.Edges[Back].Op.K == Operation::Kind::Return)
      Into.push_back({Back, false, NoteKind, Effects.facts(I).edge(Call).Call});
}

void NotePlan::noteHiddenEffect(unsigned I, EdgeId E,
                                std::vector<NoteAt> &Into) {
  const HiddenEffect::Kind K = Effects.hiddenAt(I, E).K;
  if (Effects.isBarrier(I, E))
    Into.push_back({E, true, Note::Discard});
  else if (K == HiddenEffect::Kind::Read)
    noteReturn(I, E, Note::Read, Into);
  else if (K == HiddenEffect::Kind::EndOfFileTest)
    noteReturn(I, E, Note::EndOfFileTest, Into);
  else if (Unit.get(I).Edges[E].Op.K == Operation::Kind::FunctionEntry &&
           Effects.hasHiddenConstruct(I))
    Into.push_back({E, false, Note::Discard});
}

void NotePlan::noteWrites(unsigned I, EdgeId E, std::vector<NoteAt> &Into) {
  const Operation &Op = Unit.get(I).Edges[E].Op;
  if (Op.K == Operation::Kind::FunctionReturn && Op.Node &&
      llvm::any_of(Effects.facts(I).AddressTaken,
                   [&](const VarDecl *V) { return isLogged(I, V); }))
    Into.push_back({E, true, Note::Leave, nullptr, nullptr});
  EdgeFacts F = Effects.facts(I).edge(E);
  if (const WriteFact *W = F.Write;
      W && W->LValue &&
      // A named write is logged too if the variable may be accessed through a
      // pointer.
      (!W->Var || Hidden.count(W->Var->getCanonicalDecl()) ||
       Effects.isAddressTaken(W->Var))) {
    Into.push_back({E, true, noteOfWrite(W->LValue), W->LValue, nullptr});
  }
  if (F.Call && Effects.isLibrary(F.Call->getDirectCallee()) &&
      !Effects.isBarrier(I, E))
    noteLibraryWrites(I, E, Into);
}

void NotePlan::noteLibraryWrites(unsigned I, EdgeId E,
                                 std::vector<NoteAt> &Into) {
  const CallExpr &Call = *Effects.facts(I).edge(E).Call;
  // Without a prototype, the call may have the wrong arguments.
  const auto Add = [&](bool IsWellFormed, Note NoteKind) {
    Into.push_back(
        {E, true, IsWellFormed ? NoteKind : Note::Invalidate, &Call});
  };
  if (Effects.hiddenAt(Call).K == HiddenEffect::Kind::OtherUnit)
    return Add(true, Note::OtherUnit);
  switch (effectOfLibraryCall(Call)) {
  case External::Allocates:
    if (!Call.getType()->isPointerType() ||
        Call.getNumArgs() <
            (has(*Call.getDirectCallee(), Trait::SizedByBoth) ? 2u : 1u))
      return Add(false, Note::Allocated);
    return noteReturn(I, E, Note::Allocated, Into);
  case External::Frees:
    return Add(Call.getNumArgs(), Note::Free);
  case External::CopiesString:
    return Add(Call.getNumArgs() == 2, Note::CopyString);
  default:
    break;
  }
  if (Effects.hiddenAt(Call).K == HiddenEffect::Kind::Stateful)
    return;
  for (const LibraryAccess &Access : accessesOfLibraryCall(Call))
    if (Access.IsWrite) {
      const Expr *Array = Access.Pointer->IgnoreParenImpCasts();
      Add(Access.Extent != LibraryAccess::Size::Unknown ||
              (isa<DeclRefExpr>(Array) &&
               Array->getType()->isConstantArrayType()),
          Note::LibraryWrite);
      Into.back().ByLibrary = Access;
    }
}

} // namespace transver
