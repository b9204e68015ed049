//===- Notes.cpp - Log updates for writes and calls -----------------------===//

#include "shadow/Plan.h"
#include "support/Types.h"
#include "clang/AST/Attr.h"

using namespace clang;

namespace transver {

NotePlan::NotePlan(UnitCFAs &Unit, const UnitEffects &Effects,
                   const PlanOptions &Opts)
    : UsesLog(Opts.WholeProgram),
      WholeFunctions(Unit.Functions.size(), Opts.WholeProgram), Unit(Unit),
      Effects(Effects), Opts(Opts), LoggedCallees(Effects.graph().size()) {}

void NotePlan::addCallees(unsigned I, EdgeId E) {
  EdgeFacts F = Effects.facts(I).edge(E);
  if (!F.Call)
    return;
  const CallGraph &Graph = Effects.graph();
  const CallGraph::Node Callee = Graph.nodeOf(*F.Call);
  if (LoggedCallees.test(Callee))
    return;
  LoggedCallees |= Graph.reachableFrom(Callee, LoggedCallees);
  llvm::BitVector Functions = LoggedCallees;
  Functions.resize(Graph.numFunctions());
  WholeFunctions |= Functions;
}

bool NotePlan::isLogged(unsigned I, const VarDecl *V) const {
  return UsesLog && (WholeFunctions.test(I) || Regions.count(I)) &&
         V->hasLocalStorage() && V->getIdentifier() &&
         Effects.isAddressTaken(V) && V->getStorageClass() != SC_Register &&
         !V->getType()->isVariablyModifiedType() &&
         !containsVolatile(V->getType(), Unit.Context);
}

bool NotePlan::hasNotes(unsigned I) const {
  return Flagged.count(I) || Mirrored.count(I) ||
         (UsesLog && (WholeFunctions.test(I) || Regions.count(I)));
}

std::vector<NoteAt> NotePlan::notes(unsigned I) {
  std::vector<NoteAt> Notes;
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
  if (!UsesLog)
    return Notes;
  auto Region = Regions.find(I);
  for (EdgeId E = 0; E < C.Edges.size(); ++E)
    if (WholeFunctions.test(I) ||
        (Region != Regions.end() && Region->second.test(C.Edges[E].From)))
      note(I, E, Notes);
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

/// True if external code may call function I. External code is assumed never to
/// call main.
bool NotePlan::isEntered(unsigned I) const {
  return !Unit.Functions[I].Decl->isMain() &&
         Unit.calls().isEnteredFromOutside(I);
}

/// Adds the log updates at edge E that are needed by instrumented loops and
/// functions in other units.
void NotePlan::noteWholeProgram(unsigned I, EdgeId E,
                                std::vector<NoteAt> &Into) {
  auto Add = [&](bool Before, Note NoteKind, const Expr *Subject = nullptr) {
    Into.push_back({E, Before, NoteKind, Subject, nullptr});
  };
  EdgeFacts F = Effects.facts(I).edge(E);
  if (Unit.get(I).Edges[E].Op.K == Operation::Kind::FunctionEntry) {
    if (isEntered(I))
      Add(false, Note::Enter);
    if (Effects.usesOwnAddresses(I))
      Add(false, Note::OwnAddresses);
  }
  if (F.IsAsm || F.KeepsLiteral || F.HasCleanup || F.ReadsVolatile)
    Add(true, Note::Invalidate);
  if (const WriteFact *W = F.Write;
      W && W->LValue && W->Var && !W->Var->hasLocalStorage() &&
      !Hidden.count(W->Var->getCanonicalDecl()) &&
      !Effects.isAddressTaken(W->Var) && Effects.isRead(W->Var)) {
    Note NoteKind = noteOfWrite(W->LValue);
    Add(true,
        NoteKind == Note::Write        ? Note::WriteWide
        : NoteKind == Note::WriteBytes ? Note::WriteBytesWide
                                       : NoteKind,
        W->LValue);
  }
}

void NotePlan::note(unsigned I, EdgeId E, std::vector<NoteAt> &Into) {
  if (Opts.WholeProgram)
    noteWholeProgram(I, E, Into);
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
  if (!F.Call)
    return;
  const FunctionDecl *Callee = F.Call->getDirectCallee();
  auto Add = [&](bool Before, Note NoteKind) {
    Into.push_back({E, Before, NoteKind, F.Call, nullptr});
  };
  if (Opts.WholeProgram && Callee && has(*Callee, Trait::StartsAsyncCode))
    Add(true, Note::StartsThreads);
  // Invalidate the write log before exit(), so that an exit handler does not
  // compare its state with one that was saved before the call.
  if (Opts.WholeProgram && Callee && has(*Callee, Trait::RunsExitHandlers))
    return Add(true, Note::Invalidate);
  // The log update for a call into another unit refers to the callee. That is
  // impossible before the call if the callee is declared implicitly, so
  // invalidate the log instead.
  if (Opts.WholeProgram && Effects.callsOut(F.Call))
    return Add(true, Callee && Callee->isImplicit() ? Note::Invalidate
                                                    : Note::CallOut);
  switch (Effects.externalOfCall(F.Call)) {
  case External::Pure:
  case External::Output:
  case External::Fresh:
  case External::NoReturn:
    return;
  case External::Allocates: {
    if (!Callee)
      return;
    // Without a prototype, the call may have the wrong arguments.
    if (!F.Call->getType()->isPointerType() ||
        F.Call->getNumArgs() < (has(*Callee, Trait::SizedByBoth) ? 2u : 1u))
      return Add(true, Note::Invalidate);
    // A log update after a call is attached to the call's return edge.
    const CFA &C = Unit.get(I);
    for (EdgeId Back : C.Locations[C.Edges[E].To].Out)
      if (C.Edges[Back].Op.K == Operation::Kind::Return)
        Into.push_back({Back, false, Note::Allocated, F.Call, nullptr});
    return;
  }
  case External::Frees:
    return Add(true, F.Call->getNumArgs() ? Note::Free : Note::Invalidate);
  case External::Fills:
    return Add(true,
               F.Call->getNumArgs() >= 3 ? Note::Bytes : Note::Invalidate);
  case External::CopiesString:
    return Add(true,
               F.Call->getNumArgs() == 2 ? Note::CopyString : Note::Invalidate);
  case External::Stateful:
    if (Opts.Repeats)
      return;
    return Add(true, Note::Invalidate);
  case External::Resizes:
  case External::Jumps:
    return Add(true, Note::Invalidate);
  }
}

} // namespace transver
