//===- BufferBounds.cpp - Buffer bounds and string lengths ----------------===//
// SPDX-License-Identifier: Apache-2.0

#include "analysis/dataflow/Dataflow.h"
#include "analysis/value/BufferBoundsState.h"
#include "support/Formats.h"
#include "llvm/ADT/StringExtras.h"

using namespace clang;

namespace transver {

void PassedBounds::join(const PassedBounds &O) {
  if (Relations.size() != O.Relations.size())
    Relations.clear();
  for (size_t I = 0; I < Relations.size(); ++I)
    Relations[I] &= O.Relations[I];
  if (Extents.size() != O.Extents.size())
    Extents.clear();
  for (size_t I = 0; I < Extents.size(); ++I)
    Extents[I] = Extents[I].join(O.Extents[I]);
}

namespace bounds {

TrackedVars::TrackedVars(const CFA &C, ASTContext &Context,
                         const IntervalTransfer &Values,
                         const MemoryRules &Rules)
    : Context(Context), Values(Values), Rules(Rules) {
  const llvm::DenseSet<const VarDecl *> Arrays =
      privateArrays(C.Function->getBody());
  const auto Add = [&](const VarDecl *V) {
    V = V->getCanonicalDecl();
    const QualType T = V->getType();
    const auto *Array =
        dyn_cast_or_null<ConstantArrayType>(T->getAsArrayTypeUnsafe());
    const bool IsString = Array && Array->getElementType()->isCharType() &&
                          V->hasLocalStorage() &&
                          !Array->getElementType().isVolatileQualified();
    if (IsString || (Values.isTracked(*V) && T->isPointerType() &&
                     pointeeSizeOf(T, Context))) {
      if (ColumnOf.try_emplace(V, Pointers.size()).second)
        Pointers.push_back(V);
      if (IsString && Arrays.count(V))
        Private.insert(V);
    } else if (Values.isTracked(*V) && T->isIntegralOrEnumerationType()) {
      Rows += RowOf.try_emplace(V, Rows).second;
    }
  };
  for (const ParmVarDecl *P : C.Function->parameters())
    Add(P);
  for (const VarDecl *V : Values.trackedGlobals())
    if (V->getType()->isIntegralOrEnumerationType())
      Add(V);
  for (const Edge &E : C.Edges)
    if (E.Op.K == Operation::Kind::Declare) {
      Add(E.Op.Var);
      HasVariableLength |= E.Op.Var->getType()->isVariablyModifiedType();
    }
  if (const auto *Body = dyn_cast<CompoundStmt>(C.Function->getBody()))
    for (const Stmt *S : Body->body())
      if (const auto *D = dyn_cast<DeclStmt>(S))
        for (const Decl *Each : D->decls())
          if (const auto *V = dyn_cast<VarDecl>(Each))
            Outermost.insert(V->getCanonicalDecl());
  HasInnerObjects = mentionsInnerScope(C.Function->getBody());
}

BufferBounds::BufferBounds(const CFA &C, ASTContext &Context,
                           const IntervalTransfer &Values,
                           llvm::ArrayRef<std::optional<ValueState>> At,
                           const MemoryRules &Rules)
    : C(C), At(At),
      Vars(std::make_unique<TrackedVars>(C, Context, Values, Rules)) {}

BufferBounds::~BufferBounds() = default;

/// Returns an evaluator for the state before the reachable edge \p E.
Evaluator BufferBounds::before(const Edge &E, bool IsArgument) const {
  return {*Vars, *Reached[E.From], *At[E.From], IsArgument};
}

namespace {

/// The dataflow problem that BufferBounds solves.
class BoundsProblem {
public:
  using State = bounds::State;

  BoundsProblem(const TrackedVars &Vars,
                ArrayRef<std::optional<ValueState>> Intervals)
      : Vars(Vars), Intervals(Intervals), Weakenings(Intervals.size()) {}

  bool transfer(const Edge &E, State &S) const {
    if (!Intervals[E.To])
      return false;
    const ValueState &Values = *Intervals[E.From];
    if (E.Op.K == Operation::Kind::Assume)
      if (ValueState Copy = Values; !Vars.Values.apply(E, Copy))
        return false;
    if (E.Op.K != Operation::Kind::Blank) {
      const State Before = S;
      Transfer(Evaluator(Vars, Before, Values), S).apply(E);
    }
    return true;
  }

  bool join(State &Into, const State &From) const {
    const bool Changed = joinRelations(Into, From);
    return joinInfos(Into, From, /*DropUnstable=*/false) || Changed;
  }

  /// Joins \p From into \p Into and ensures termination. The relations form a
  /// finite lattice, but the constant bounds do not: the capacity of a pointer
  /// shrinks in each iteration of a loop that advances it. Bounds that keep
  /// changing are therefore dropped.
  bool widen(State &Into, const State &From, const dataflow::MergePoint &At) {
    constexpr unsigned Delay = 4;
    const bool Weakened = joinInfos(Into, From, Weakenings[At.Id] >= Delay);
    Weakenings[At.Id] += Weakened;
    return joinRelations(Into, From) || Weakened;
  }

  void print(raw_ostream &OS, const State &S) const;

private:
  static bool joinRelations(State &Into, const State &From) {
    assert(Into.Relations.size() == From.Relations.size() &&
           "states of different functions");
    bool Changed = false;
    for (size_t I = 0; I < Into.Relations.size(); ++I) {
      Changed |= !implies(From.Relations[I], Into.Relations[I]);
      Into.Relations[I] &= From.Relations[I];
    }
    return Changed;
  }

  static bool joinInfos(State &Into, const State &From, bool DropUnstable) {
    bool Changed = false;
    for (size_t I = 0; I < Into.Infos.size(); ++I) {
      const PointerInfo Joined = Into.Infos[I].join(From.Infos[I]);
      if (Joined == Into.Infos[I])
        continue;
      Into.Infos[I] = DropUnstable ? PointerInfo() : Joined;
      Changed = true;
    }
    return Changed;
  }

  const TrackedVars &Vars;
  const ArrayRef<std::optional<ValueState>> Intervals;
  /// For each location, how often a join has weakened its constant bounds
  /// (State::Infos).
  std::vector<unsigned> Weakenings;
};

/// Prints the strongest known relation between each integer and each pointer,
/// and the constant bounds of each pointer.
void BoundsProblem::print(raw_ostream &OS, const State &S) const {
  std::vector<StringRef> RowNames(Vars.Rows, "0");
  for (const auto &[V, Row] : Vars.RowOf)
    RowNames[Row] = V->getName();
  llvm::ListSeparator Separator;
  for (unsigned Column = 0; Column < Vars.Pointers.size(); ++Column) {
    const StringRef P = Vars.Pointers[Column]->getName();
    const PointerInfo &Info = S.Infos[Column];
    if (Info.Base.K == BaseObject::Null) {
      OS << Separator << P << " == null";
      continue;
    }
    for (unsigned Row = Zero; Row < Vars.Rows; ++Row) {
      const auto Print = [&](Bounds Relation, StringRef Prefix,
                             StringRef Suffix = ")") {
        if (!implies(S.cell(Row, Column), Relation))
          return false;
        OS << Separator << RowNames[Row] << Prefix << P << Suffix;
        return true;
      };
      if (Print(BelowLength, " < end(") || Print(AtMostLength, " <= end("))
        continue;
      const bool HasEnd = Print(AtMostLengthPlusOne, " <= end(", ") + 1");
      if (!Print(BelowSize, " < size(") && !HasEnd)
        Print(AtMostSize, " <= size(");
    }
    if (Info.Capacity)
      OS << Separator << "capacity(" << P << ") >= " << Info.Capacity;
    if (Info.isString())
      OS << Separator << "strlen(" << P << ") <= " << Info.Last;
  }
}

} // namespace

State BufferBounds::entryState(const PassedBounds &From, bool IsStart) const {
  const size_t Size = Vars->Rows * (Vars->Pointers.size() + 1);
  State First = {Vars->Rows, std::vector<Bounds>(Size),
                 std::vector<PointerInfo>(Vars->Pointers.size())};
  const auto Parameters = C.Function->parameters();
  const size_t Each = FirstNumber + Parameters.size();
  for (unsigned P = 0; P < Parameters.size(); ++P) {
    const auto Column = Vars->ColumnOf.find(Parameters[P]->getCanonicalDecl());
    if (Column == Vars->ColumnOf.end())
      continue;
    if (IsStart && P == 1) { // argv has argc + 1 elements.
      First.cell(Flags, Column->second) = NeverFreed;
      First.cell(Zero, Column->second) = BelowSize;
      if (const int Row = Vars->rowOf(Parameters[0]); Row >= 0)
        First.cell(Row, Column->second) = BelowSize;
    }
    if (P < From.Extents.size()) {
      const Extent &Extents = From.Extents[P];
      Vars->setPointerInfo(
          Column->second,
          {Extents.Capacity, 0, Extents.Length, {BaseObject::Preexisting}},
          First);
    }
    if (From.Relations.size() != Each * Parameters.size())
      continue;
    const uint8_t *Facts = &From.Relations[P * Each];
    First.cell(Flags, Column->second) = Facts[Flags];
    First.cell(Zero, Column->second) = Facts[Zero];
    for (unsigned Other = 0; Other < Parameters.size(); ++Other)
      if (const int Row = Vars->rowOf(Parameters[Other]); Row >= 0)
        First.cell(Row, Column->second) = Facts[FirstNumber + Other];
  }
  for (unsigned Column = 0; Column < Vars->Pointers.size(); ++Column)
    if (!Vars->Pointers[Column]->getType()->isPointerType())
      Vars->declare(Column, First);

  return First;
}

void BufferBounds::run(const PassedBounds &From, bool IsStart) {
  constexpr size_t MaxCells = 1 << 23;
  if (Vars->Rules.IsOpen || Vars->Pointers.empty() ||
      Vars->Rows * (Vars->Pointers.size() + 1) * C.Locations.size() >
          MaxCells) {
    Reached.assign(C.Locations.size(), std::nullopt);
    return;
  }
  BoundsProblem Problem(*Vars, At);
  Reached = dataflow::solve(C, Problem, entryState(From, IsStart));
}

void BufferBounds::print(raw_ostream &OS) const {
  if (Reached[C.Entry])
    dataflow::print(OS, C, BoundsProblem(*Vars, At), Reached);
}

void BufferBounds::record(KnownValues &Known) const {
  llvm::DenseMap<const Expr *, bool> InBounds, Strings, Initialized, Disjoint;
  // Whether Pointer is an array that is initialized up to its terminator.
  const auto IsInitializedAt = [&](const Expr *Pointer, const Edge &E) {
    const auto Facts =
        Vars->ColumnOf.find(decayedArray(asPointer(Pointer, Vars->Context)));
    return Facts != Vars->ColumnOf.end() &&
           implies(Reached[E.From]->cell(Flags, Facts->second), IsInitialized);
  };
  const auto Record = [](auto &Into, const Expr *E, bool Is) {
    const auto [At, IsNew] = Into.try_emplace(E, Is);
    At->second &= Is;
  };
  for (const Edge &E : C.Edges) {
    if (!Reached[E.From])
      continue;
    const Evaluator N = before(E);
    if (E.Op.K == Operation::Kind::Call) {
      for (const Expr *Argument : cast<CallExpr>(E.Op.Node)->arguments())
        if (Argument->getType()->isPointerType()) {
          const Expr *Key =
              asPointer(Argument, Vars->Context)->IgnoreParenImpCasts();
          Record(Strings, Key, isString(*Argument, E));
          Record(Initialized, Key,
                 isString(*Argument, E) && IsInitializedAt(Argument, E));
          const Extent Extents = N.pointerInfo(Argument).extent();
          const auto [At, IsNew] =
              Known.ArgumentExtents.try_emplace(Key, Extents);
          At->second = At->second.join(Extents);
        }
      if (const auto *Call = cast<CallExpr>(E.Op.Node);
          isCallOf(Call, Trait::CopiesPrefix) && Call->getNumArgs() > 1)
        Record(
            Disjoint, Call,
            !Call->getArg(0)->HasSideEffects(Vars->Context) &&
                !Call->getArg(1)->HasSideEffects(Vars->Context) &&
                N.pointerInfo(Call->getArg(0))
                    .Base.isDisjointFrom(N.pointerInfo(Call->getArg(1)).Base));
      continue;
    }
    const auto *LValue =
        E.Op.K == Operation::Kind::Evaluate && !E.Op.IsPlaceOnly
            ? dyn_cast<Expr>(E.Op.Node)
            : nullptr;
    const auto *U = LValue ? dyn_cast<UnaryOperator>(LValue) : nullptr;
    if (LValue && (isa<ArraySubscriptExpr, MemberExpr>(LValue) ||
                   (U && U->getOpcode() == UO_Deref)))
      Record(InBounds, LValue, N.isInBounds(LValue));
    if (const auto *Element = dyn_cast_or_null<ArraySubscriptExpr>(LValue);
        Element && Element->getType()->isCharType())
      Record(Initialized, Element,
             IsInitializedAt(Element->getBase(), E) &&
                 N.isNonNegative(Element->getIdx()) &&
                 implies(N.relationAt(Element->getBase(), Element->getIdx()),
                         AtMostLength));
  }
  for (const auto &[E, Is] : InBounds)
    if (Is)
      Known.InBounds.insert(E);
  for (const auto &[E, Is] : Initialized)
    if (Is)
      Known.Initialized.insert(E);
  for (const auto &[E, Is] : Disjoint)
    if (Is)
      Known.DisjointArguments.insert(E);
  for (const auto &[E, Is] : Strings)
    if (Is)
      Known.StringArguments.insert(E);
}

bool BufferBounds::isString(const Expr &Pointer, const Edge &E) const {
  if (!Reached[E.From] || !Pointer.getType()->isPointerType())
    return false;
  const Evaluator N = before(E, /*IsArgument=*/true);
  if (Vars->isCall(asPointer(&Pointer, Vars->Context), Trait::ReturnsString))
    return true;
  return N.range(&Pointer).Low > 0 &&
         implies(N.relationAt(&Pointer, nullptr), AtMostLength);
}

Wide BufferBounds::upperBound(const Expr &Number, const Edge &E) const {
  return Reached[E.From] ? before(E).upperBound(&Number) : AnyValue.High;
}

bool BufferBounds::isSafeCall(const CallExpr &Call, const Edge &E) const {
  const FunctionDecl *F = libraryCallee(Call);
  if (!F || !Reached[E.From])
    return false;
  const Evaluator N = before(E, /*IsArgument=*/true);
  if (!F->isVariadic())
    return N.isSafeCopy(Call);
  if (!has(*F, Trait::WritesString) || F->getNumParams() != 3 ||
      !Call.getArg(1)->getType()->isIntegerType() || printfMayWriteOrFail(Call))
    return false;
  return N.range(Call.getArg(0)).Low > 0 &&
         implies(N.relationAt(Call.getArg(0), Call.getArg(1)), AtMostSize) &&
         llvm::all_of(llvm::drop_begin(Call.arguments(), 3),
                      [&](const Expr *Argument) {
                        return !Argument->getType()->isPointerType() ||
                               isString(*Argument, E);
                      });
}

PassedBounds BufferBounds::argumentBounds(const CallExpr &Call,
                                          const Edge &E) const {
  const FunctionDecl *F = Call.getDirectCallee();
  if (!F || !Reached[E.From] || F->getNumParams() != Call.getNumArgs())
    return {};
  const Evaluator N = before(E, /*IsArgument=*/true);
  PassedBounds Result;
  for (const Expr *Pointer : Call.arguments()) {
    const bool Is = Pointer->getType()->isPointerType();
    const bool IsNull = Is && N.range(Pointer).isNull();
    Result.Extents.push_back(Is ? N.pointerInfo(Pointer).extent() : Extent());
    const auto Add = [&](Bounds Facts) {
      Result.Relations.push_back(IsNull ? Bounds(All) : Is ? Facts : Bounds(0));
    };
    Add(Is ? N.flagsOf(Pointer) : 0);
    Add(Is ? N.relationAt(Pointer, nullptr) : 0);
    for (const Expr *Number : Call.arguments())
      Add(Is && Number->getType()->isIntegralOrEnumerationType()
              ? N.relationAt(Pointer, Number)
              : 0);
  }
  return Result;
}

} // namespace bounds
} // namespace transver
