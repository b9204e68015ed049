//===- LoopSlice.cpp - The objects that decide a loop ---------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "weave/shadow/LoopSlice.h"
#include "product/Access.h"
#include "support/Types.h"
#include "support/ast/Children.h"
#include "support/ast/LValue.h"
#include "clang/Basic/SourceManager.h"
#include <deque>

using namespace clang;

namespace transver {

bool isVisibleIn(const FunctionDecl &F, const ValueDecl &D) {
  const SourceManager &SM = F.getASTContext().getSourceManager();
  return !D.getType()->isIncompleteType() &&
         llvm::any_of(D.redecls(), [&](const Decl *Each) {
           return Each->getLexicalDeclContext()->isTranslationUnit() &&
                  !cast<ValueDecl>(Each)->getType()->isIncompleteType() &&
                  SM.isBeforeInTranslationUnit(Each->getBeginLoc(),
                                               F.getBeginLoc());
         });
}

bool canBeVisibleIn(const FunctionDecl &F, const VarDecl &V) {
  return isVisibleIn(F, V) ||
         (canDeclareEarlier(V) && !V.getType()->isIncompleteType());
}

namespace {

/// Decides whether an object behind a pointer exists at the check of a loop:
/// whether an access of it is available or anticipated there (Morel and
/// Renvoise, 1979). The loop's cycles must not change the pointers on its path.
class ValidityProver {
public:
  ValidityProver(const LoopCycles &Loop, const UnitEffects &Effects,
                 ObjectPath Base)
      : Loop(Loop), Effects(Effects), Base(std::move(Base)) {}

  bool isValidAtCheck() {
    return llvm::all_of(Loop.Checks, [&](LocationId L) {
      return isAvailable(L) || isAnticipated(Loop.Function, L);
    });
  }

  /// True if the function that \p Call names accesses the object in any case.
  bool isAccessedBy(const CallExpr &Call) {
    constexpr unsigned MaxDepth = 4;
    const FunctionDecl *F = Call.getDirectCallee();
    if (!F || Effects.isLibrary(F) || Effects.hiddenAt(Call) ||
        Depth == MaxDepth)
      return false;
    const unsigned I = Effects.graph().nodeOf(*F);
    Paths.bind(*F->getDefinition(), Call);
    ++Depth;
    const bool Accesses = isAnticipated(I, Effects.unit().get(I).Entry);
    --Depth;
    return Accesses;
  }

private:
  bool accesses(const Operation &Op) const {
    const auto *E = dyn_cast_or_null<Expr>(Op.Node);
    return Op.K == Operation::Kind::Evaluate && !Op.IsPlaceOnly && E &&
           E->isLValue() && Paths.locate(E).startsWith(Base);
  }

  bool isAnticipated(unsigned I, LocationId Start) {
    const CFA &C = Effects.unit().get(I);
    // False while a location is being visited, since a cycle may never end.
    llvm::DenseMap<LocationId, bool> Known;
    std::function<bool(LocationId)> From = [&](LocationId L) {
      if (const auto [Entry, IsNew] = Known.try_emplace(L); !IsNew)
        return Entry->second;
      const auto &Out = C.Locations[L].Out;
      if (!(Depth ? Effects.clearPaths(I) : Loop.Locations).test(L))
        return false;
      for (EdgeId E : Out) {
        const Operation &Op = C.Edges[E].Op;
        const CallExpr *Call = Effects.facts(I).edge(E).Call;
        if (Op.K == Operation::Kind::Declare)
          Paths.bind(*Op.Var, Op.Var->getInit());
        if (accesses(Op) || (Call && isAccessedBy(*Call)))
          continue;
        if (Effects.isBarrier(Effects.hiddenAt(I, E)) ||
            (Call && !surelyReturns(*Call)) || !From(C.Edges[E].To))
          return false;
      }
      return Known[L] = true;
    };
    return From(Start);
  }

  bool surelyReturns(const CallExpr &Call) const {
    const FunctionDecl *F = Call.getDirectCallee();
    return Effects.isLibrary(F) &&
           Effects.hiddenAt(Call).K != HiddenEffect::Kind::OtherUnit &&
           effectOfLibraryCall(Call) != External::NoReturn &&
           !has(*F, Trait::DiscardsExecutions);
  }

  /// True if \p E may free the object or change a pointer on its path.
  bool mayInvalidate(EdgeId E) const {
    const EdgeFacts F = Effects.facts(Loop.Function).edge(E);
    const Effect Its = Effects.ofEdge(Loop.Function, E);
    if (Its.Frees || Effects.hasBarrier(Its))
      return true;
    if (Loop.contains(Loop.C.Edges[E]))
      return false;
    const VarDecl *Written = F.Write ? F.Write->Var : nullptr;
    if (Written && Written->getCanonicalDecl() == Base.Root)
      return true;
    const bool IsPrivate = Base.Steps.size() == 1 &&
                           Base.Root->hasLocalStorage() &&
                           !Effects.isAddressTaken(Base.Root);
    return !IsPrivate && (Its.WritesMemory || Its.Mods.any() ||
                          (Written && Effects.isAddressTaken(Written)));
  }

  bool isAvailable(LocationId Start) {
    const CFA &C = Loop.C;
    llvm::DenseSet<LocationId> Seen = {Start};
    for (SmallVector<LocationId, 16> Work = {Start}; !Work.empty();)
      for (EdgeId Id : C.Locations[Work.pop_back_val()].In) {
        const Edge &E = C.Edges[Id];
        if (E.From == C.Entry || mayInvalidate(Id))
          return false;
        const bool IsAccess =
            E.Op.K == Operation::Kind::Call
                ? Loop.contains(E) && isAccessedBy(*cast<CallExpr>(E.Op.Node))
                : accesses(E.Op);
        if (!IsAccess && Seen.insert(E.From).second)
          Work.push_back(E.From);
      }
    return true;
  }

  const LoopCycles &Loop;
  const UnitEffects &Effects;
  const ObjectPath Base;
  PathResolver Paths{Effects};
  unsigned Depth = 0;
};

class LoopSlicer {
public:
  LoopSlicer(const LoopCycles &Loop, const UnitEffects &Effects,
             const Effect &Whole, LoopDependences Graph)
      : Loop(Loop), Effects(Effects), Whole(Whole), Graph(std::move(Graph)) {}

  LoopSlice run(bool HasLog);

private:
  /// What is known of the object that a path's last dereference yields.
  struct BaseInfo {
    ObjectPath Base;
    bool IsUsable = false;
    SmallVector<const Expr *, 1> ValidAfter = {};
  };

  bool isTemporary(const VarDecl &V) const;
  bool isTemporary(const ObjectPath &P) const {
    return P.isInVariable() && isTemporary(*P.Root);
  }
  bool isInScope(const VarDecl &V) const;
  bool mayChange(const ObjectPath &Pointer) const;
  const BaseInfo &baseOf(const ObjectPath &P);
  bool isNameable(const ObjectPath &P);
  /// True if the address of \p P can be taken whenever the check runs.
  bool isFixed(const ObjectPath &P) {
    return isNameable(P) && !P.isBitField() && baseOf(P).ValidAfter.empty();
  }
  bool isPlainArray(const ObjectPath &P) const;
  bool canWatch(const ObjectPath &P) {
    return (P.type()->isScalarType() || isPlainArray(P)) && !P.isBitField() &&
           isNameable(P);
  }
  const Expr *findGuardPosition(const LoopAccess &Read) const;
  void need(unsigned Node);
  void propagate(bool MayGuard);
  void addGuards();
  void save(const LoopAccess &Write, bool OnlyIfAliased);

  const LoopCycles &Loop;
  const UnitEffects &Effects;
  const ASTContext &Context = Effects.unit().Context;
  const Effect &Whole;
  const LoopDependences Graph;
  llvm::BitVector Needed{unsigned(Graph.Needs.size())};
  /// Pairs of a needed read and a write that a guard keeps apart.
  std::vector<std::pair<const LoopAccess *, const LoopAccess *>> Guards;
  std::deque<BaseInfo> Bases;
  LoopSlice Result;
};

} // namespace

/// True if each iteration has its own instance of \p V.
bool LoopSlicer::isTemporary(const VarDecl &V) const {
  return V.hasLocalStorage() &&
         (V.getDeclContext() != Loop.C.Function || Loop.Declared.count(&V));
}

bool LoopSlicer::isInScope(const VarDecl &V) const {
  if (!V.hasLocalStorage())
    return canBeVisibleIn(*Loop.C.Function, V);
  const Location &Head = Loop.C.Locations[Loop.Head];
  const SourceLocation Check =
      Head.Loop ? loopBody(Head.Loop)->getBeginLoc() : Head.Where;
  return !isTemporary(V) && Check.isValid() &&
         Context.getSourceManager().isBeforeInTranslationUnit(V.getLocation(),
                                                              Check);
}

bool LoopSlicer::mayChange(const ObjectPath &Pointer) const {
  return llvm::any_of(Graph.Writes, [&](const LoopAccess &Write) {
    const ObjectPath &P = Write.Object;
    if (isTemporary(P) || !mayOverlap(P, Pointer, Effects))
      return false;
    const QualType T = P.type();
    const bool IsMember = !P.Steps.empty() && P.Steps.back().Field;
    if (!T->isScalarType() || P.contains(Pointer))
      return true;
    if (!T->isPointerType())
      return !IsMember && !P.isInVariable() &&
             (T->isCharType() || Write.ByLibrary);
    const QualType To = T->getPointeeType();
    return !IsMember || To->isVoidType() ||
           Context.hasSameUnqualifiedType(To, Pointer.type()->getPointeeType());
  });
}

const LoopSlicer::BaseInfo &LoopSlicer::baseOf(const ObjectPath &P) {
  const ObjectPath Base = P.prefix(P.baseLength());
  for (const BaseInfo &Known : Bases)
    if (Known.Base == Base)
      return Known;
  BaseInfo &Info = Bases.emplace_back(BaseInfo{Base});
  if (!Base.Root || !isInScope(*Base.Root))
    return Info;
  for (size_t I = 0; I < Base.Steps.size(); ++I)
    if (Base.Steps[I].isDereference() &&
        (Base.prefix(I).type().isVolatileQualified() ||
         mayChange(Base.prefix(I))))
      return Info;
  ValidityProver Prover(Loop, Effects, Base);
  Info.IsUsable = Base.Steps.empty() || Prover.isValidAtCheck();
  if (Info.IsUsable || Whole.Frees || Effects.hasBarrier(Whole))
    return Info;
  // Nothing frees the object, so it exists from its first write on.
  for (const LoopAccess &Write : Graph.Writes) {
    if (!Base.contains(Write.Object))
      continue;
    const auto *Call = dyn_cast<CallExpr>(Write.Cause);
    if (Call && !Prover.isAccessedBy(*Call))
      return Info;
    Info.ValidAfter.push_back(Write.Cause);
  }
  Info.IsUsable = !Info.ValidAfter.empty();
  return Info;
}

/// True if \p P is an aligned array that has its declared length, and is either
/// in a variable or small enough to be copied.
bool LoopSlicer::isPlainArray(const ObjectPath &P) const {
  constexpr unsigned MaxBytes = 4096;
  const auto *Array = Context.getAsConstantArrayType(P.type());
  if (!Array || !isVisibleAtFileScope(P.type()) ||
      llvm::any_of(P.Steps, [&](const ObjectPath::Selector &Step) {
        return Step.Field &&
               Context.getDeclAlign(Step.Field) <
                   Context.getTypeAlignInChars(Array->getElementType());
      }))
    return false;
  if (P.isInVariable())
    return true;
  const FieldDecl *Field = P.Steps.back().Field;
  return Field && Context.getTypeSizeInChars(Array).getQuantity() <= MaxBytes &&
         (!isTrailing(*Field) ||
          (!Array->getElementType()->isCharType() && Array->getSize().ugt(1)));
}

bool LoopSlicer::isNameable(const ObjectPath &P) {
  const QualType T = P.type();
  // The size of a struct is not certain, because it may be allocated in part.
  if (!P.Root || !(P.isInVariable() || T->isScalarType() || isPlainArray(P)) ||
      T->isIncompleteType() || containsVolatile(T, Context))
    return false;
  if (!P.Steps.empty() &&
      (!isVisibleAtFileScope(T) ||
       (P.Steps.back().Field && !P.Steps.back().Field->getIdentifier())))
    return false;
  return baseOf(P).IsUsable;
}

/// Returns the operation before which \p Read can be guarded, or null.
const Expr *LoopSlicer::findGuardPosition(const LoopAccess &Read) const {
  const FunctionDecl &F = *Effects.unit().Functions[Read.Function].Decl;
  if (F.isInlined() && F.isExternallyVisible())
    return nullptr;
  if (Read.ByLibrary)
    return Read.ByLibrary->Extent == LibraryAccess::Size::Unknown ? nullptr
                                                                  : Read.Where;
  const Expr *E = stripMembers(Read.Where);
  if (const auto *Subscript = dyn_cast<ArraySubscriptExpr>(E)) {
    // The guard evaluates the base again, after the index.
    const bool IsStable = !Subscript->getBase()->HasSideEffects(Context) &&
                          !containsNode<CallExpr>(Subscript->getIdx());
    return IsStable ? E : nullptr;
  }
  return isa<MemberExpr, UnaryOperator>(E) ? E : nullptr;
}

void LoopSlicer::need(unsigned Node) {
  if (Needed.test(Node))
    return;
  Needed.set(Node);
  for (unsigned Next : Graph.Needs[Node])
    need(Next);
}

/// Makes each write needed that a needed read may observe. If \p MayGuard is
/// set, records a guard instead where possible.
void LoopSlicer::propagate(bool MayGuard) {
  std::vector<const LoopAccess *> Waiting;
  for (const LoopAccess &Read : Graph.Reads)
    Waiting.push_back(&Read);
  const auto Visit = [&](const LoopAccess *Read) {
    const ObjectPath &From = Read->Object;
    if (!Needed.test(Read->Value))
      return false;
    if (From.isInVariable() && !From.Root->hasLocalStorage() &&
        From.Root->getType().isConstant(Context))
      return true;
    for (const LoopAccess &Write : Graph.Writes) {
      const ObjectPath &To = Write.Object;
      if (Needed.test(Write.Value) || !mayOverlap(From, To, Effects))
        continue;
      // A fixed object is older than the variables of an iteration.
      if (!To.isInVariable() && isTemporary(From) && isNameable(To))
        continue;
      if (MayGuard && !From.contains(To) && !To.contains(From) &&
          canWatch(To) && (findGuardPosition(*Read) || isFixed(From)))
        Guards.push_back({Read, &Write});
      else
        need(Write.Value);
    }
    return true;
  };
  for (size_t Before = 0;
       std::exchange(Before, Waiting.size()) != Waiting.size();)
    llvm::erase_if(Waiting, Visit);
}

void LoopSlicer::addGuards() {
  for (const auto &[Read, Write] : Guards) {
    if (Needed.test(Write->Value))
      continue;
    if (!llvm::is_contained(Result.Watched, Write->Object))
      Result.Watched.push_back(
          {Write->Object, false, baseOf(Write->Object).ValidAfter});
    const Expr *Where = findGuardPosition(*Read);
    if (Where && !(Read->Object.IsExact && isFixed(Read->Object)))
      Result.Reads.push_back({Read->Function, Where, Read->ByLibrary});
    else if (!llvm::is_contained(Result.FixedReads, Read->Object))
      Result.FixedReads.push_back(Read->Object);
  }
}

void LoopSlicer::save(const LoopAccess &Write, bool OnlyIfAliased) {
  // A larger object is cheaper to log, if the size of the write is known.
  constexpr unsigned MaxCopiedBytes = 64;
  ObjectPath P = Write.Object;
  if (isTemporary(P) || !Write.Where)
    return;
  const bool IsByName = !Write.ByLibrary && baseVariable(Write.Where);
  if (IsByName && !isNameable(P))
    P = {P.Root};
  if (!IsByName &&
      !(isNameable(P) &&
        (P.type()->isScalarType() || (OnlyIfAliased && isPlainArray(P)) ||
         (Write.ByLibrary &&
          (Write.ByLibrary->Extent == LibraryAccess::Size::Unknown ||
           Context.getTypeSizeInChars(P.type()).getQuantity() <=
               MaxCopiedBytes))))) {
    Result.NeedsLog = true;
    return;
  }
  if (llvm::none_of(Result.Saved, [&](const SlicedObject &S) {
        return S.Object.contains(P);
      }))
    Result.Saved.push_back({P, OnlyIfAliased, baseOf(P).ValidAfter});
}

LoopSlice LoopSlicer::run(bool HasLog) {
  need(LoopDependences::Decides);
  // An invalid access may end the program.
  for (const LoopAccess &Access :
       llvm::concat<const LoopAccess>(Graph.Reads, Graph.Writes))
    if (!Needed.test(Access.Control) && !Access.Object.isInVariable() &&
        !isFixed(Access.Object))
      need(Access.Control);
  propagate(/*MayGuard=*/true);
  addGuards();
  const llvm::BitVector Always = Needed;
  if (!Result.Watched.empty())
    propagate(/*MayGuard=*/false);
  for (const bool OnlyIfAliased : {false, true})
    for (const LoopAccess &Write : Graph.Writes)
      if (Needed.test(Write.Value) && Always.test(Write.Value) != OnlyIfAliased)
        save(Write, OnlyIfAliased);
  for (const LoopAccess &Read : Graph.Reads) {
    const ObjectPath &P = Read.Object;
    if (!Needed.test(Read.Value))
      continue;
    if (P.isInVariable())
      Result.Deciding.insert(P.Root);
    Result.ReadsShared |= !P.isInVariable() || !P.Root->hasLocalStorage() ||
                          Effects.isAddressTaken(P.Root);
  }
  if (!HasLog && !Result.NeedsLog)
    return std::move(Result);
  for (const LoopAccess &Write : Graph.Writes)
    if (const ObjectPath &P = Write.Object;
        !Always.test(Write.Value) &&
        (!P.isInVariable() || Effects.isAddressTaken(P.Root)) && canWatch(P) &&
        !llvm::is_contained(Result.Unlogged, P))
      Result.Unlogged.push_back({P, false, baseOf(P).ValidAfter});
  return std::move(Result);
}

std::optional<LoopSlice> sliceLoop(const LoopCycles &Loop,
                                   const UnitEffects &Effects,
                                   const Effect &Whole, bool HasLog) {
  // An allocation may reuse an address, with other contents.
  if (Whole.Allocates && Whole.Frees)
    return std::nullopt;
  std::optional<LoopDependences> Graph =
      findDependences(Loop, Effects, Whole.Errno != nullptr);
  if (!Graph)
    return std::nullopt;
  return LoopSlicer(Loop, Effects, Whole, std::move(*Graph)).run(HasLog);
}

} // namespace transver
