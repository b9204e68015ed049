//===- BufferBounds.cpp - Indices that stay in what a pointer leads to ----===//

#include "analysis/value/Arguments.h"
#include "analysis/value/BufferBoundsState.h"
#include "support/Formats.h"
#include <queue>

using namespace clang;

namespace transver {

void PassedBounds::join(const PassedBounds &O) {
  if (Relations.size() != O.Relations.size())
    Relations.clear();
  for (size_t I = 0; I < Relations.size(); ++I)
    Relations[I] &= O.Relations[I];
  if (Behind.size() != O.Behind.size())
    Behind.clear();
  for (size_t I = 0; I < Behind.size(); ++I)
    Behind[I] = Behind[I].with(O.Behind[I]);
}

namespace extents {

Followed::Followed(const CFA &C, ASTContext &Context, const Valuation &Values,
                   const MemoryRules &Rules)
    : Context(Context), Values(Values), Rules(Rules) {
  const llvm::DenseSet<const VarDecl *> Arrays =
      privateArrays(C.Function->getBody());
  const auto Add = [&](const VarDecl *V) {
    V = V->getCanonicalDecl();
    const QualType T = V->getType();
    const auto *Array =
        dyn_cast_or_null<ConstantArrayType>(T->getAsArrayTypeUnsafe());
    const bool IsText = Array && Array->getElementType()->isCharType() &&
                        V->hasLocalStorage() &&
                        !Array->getElementType().isVolatileQualified();
    if (IsText ||
        (Values.isFollowed(*V) && T->isPointerType() && pointeeSizeOf(T, Context))) {
      if (ColumnOf.try_emplace(V, Pointers.size()).second)
        Pointers.push_back(V);
      if (IsText && Arrays.count(V))
        Private.insert(V);
    } else if (Values.isFollowed(*V) && T->isIntegralOrEnumerationType()) {
      Rows += RowOf.try_emplace(V, Rows).second;
    }
  };
  for (const ParmVarDecl *P : C.Function->parameters())
    Add(P);
  for (const VarDecl *V : Values.shared())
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
}

Extents::Extents(const CFA &C, ASTContext &Context, const Valuation &Values,
                 llvm::ArrayRef<std::optional<ValueState>> At,
                 const MemoryRules &Rules)
    : C(C), At(At),
      Vars(std::make_unique<Followed>(C, Context, Values, Rules)) {}

Extents::~Extents() = default;

/// Where E, which control comes to, starts.
Now Extents::before(const Edge &E, bool IsPassed) const {
  return {*Vars, *Reached[E.From], *At[E.From], IsPassed};
}

void Extents::run(const PassedBounds &From, bool IsStart) {
  constexpr size_t Most = 1 << 23;
  const size_t Size = Vars->Rows * (Vars->Pointers.size() + 1);
  Reached.assign(C.Locations.size(), std::nullopt);
  if (Vars->Rules.IsOpen || Vars->Pointers.empty() ||
      Size * C.Locations.size() > Most)
    return;
  State First = {Vars->Rows, std::vector<Bounds>(Size),
                 std::vector<Measure>(Vars->Pointers.size())};
  const auto Parameters = C.Function->parameters();
  const size_t Each = FirstNumber + Parameters.size();
  for (unsigned P = 0; P < Parameters.size(); ++P) {
    const auto Column = Vars->ColumnOf.find(Parameters[P]->getCanonicalDecl());
    if (Column == Vars->ColumnOf.end())
      continue;
    if (IsStart && P == 1) { // argv[argc] is there, too
      First.cell(Flags, Column->second) = Stays;
      First.cell(Zero, Column->second) = BelowSize;
      if (const int Row = Vars->rowOf(Parameters[0]); Row >= 0)
        First.cell(Row, Column->second) = BelowSize;
    }
    if (P < From.Behind.size()) {
      const Extent &Behind = From.Behind[P];
      Vars->setMeasure(Column->second,
                       {Behind.Room, 0, Behind.Length, {Whole::Earlier}},
                       First);
    }
    if (From.Relations.size() != Each * Parameters.size())
      continue;
    const uint8_t *Its = &From.Relations[P * Each];
    First.cell(Flags, Column->second) = Its[Flags];
    First.cell(Zero, Column->second) = Its[Zero];
    for (unsigned Other = 0; Other < Parameters.size(); ++Other)
      if (const int Row = Vars->rowOf(Parameters[Other]); Row >= 0)
        First.cell(Row, Column->second) = Its[FirstNumber + Other];
  }
  for (unsigned Column = 0; Column < Vars->Pointers.size(); ++Column)
    if (!Vars->Pointers[Column]->getType()->isPointerType())
      Vars->declare(Column, First);

  std::priority_queue<LocationId, std::vector<LocationId>, std::greater<>> Work;
  std::vector<bool> Waits(C.Locations.size());
  std::vector<uint8_t> Times(C.Locations.size()); ///< numbers became less
  const auto Reach = [&](LocationId L, const State &S) {
    if (!At[L])
      return;
    std::optional<State> &Old = Reached[L];
    bool IsNew = !Old;
    if (!Old)
      Old = S;
    for (size_t I = 0; I < Size; ++I) {
      Bounds &Its = Old->Relations[I];
      const Bounds Both = Its & S.Relations[I];
      IsNew |= Both != Its;
      Its = Both;
    }
    constexpr unsigned MaxTimes = 4; // a loop that counts goes on for long
    bool IsLess = false;
    for (size_t I = 0; I < Vars->Pointers.size(); ++I) {
      Measure &Its = Old->Numbers[I];
      const Measure Both = Its.with(S.Numbers[I]);
      if (Both == Its)
        continue;
      IsLess = true;
      Its = Times[L] < MaxTimes ? Both : Measure();
    }
    Times[L] += IsLess && Times[L] < MaxTimes;
    IsNew |= IsLess;
    if (!IsNew || Waits[L])
      return;
    Waits[L] = true;
    Work.push(L);
  };
  Reach(C.Entry, First);
  while (!Work.empty()) {
    const LocationId L = Work.top();
    Work.pop();
    Waits[L] = false;
    for (EdgeId Id : C.Locations[L].Out) {
      const Edge &E = C.Edges[Id];
      if (E.Op.K == Operation::Kind::Assume) {
        ValueState Narrowed = *At[L];
        if (!Vars->Values.apply(E, Narrowed))
          continue;
      }
      State After = *Reached[L];
      Step(before(E), After).apply(E);
      Reach(E.To, After);
    }
  }
}

void Extents::note(KnownValues &Known) const {
  llvm::DenseMap<const Expr *, bool> Inside, Measured, Valued;
  // Whether Pointer is an array in which all before an end has a value.
  const auto IsWholeAt = [&](const Expr *Pointer, const Edge &E) {
    const auto Its =
        Vars->ColumnOf.find(decayedArray(asPointer(Pointer, Vars->Context)));
    return Its != Vars->ColumnOf.end() &&
           knows(Reached[E.From]->cell(Flags, Its->second), IsWhole);
  };
  const auto Note = [](auto &Into, const Expr *E, bool Is) {
    const auto [At, IsNew] = Into.try_emplace(E, Is);
    At->second &= Is;
  };
  for (const Edge &E : C.Edges) {
    if (!Reached[E.From])
      continue;
    const Now N = before(E);
    if (E.Op.K == Operation::Kind::Call) {
      for (const Expr *Argument : cast<CallExpr>(E.Op.Node)->arguments())
        if (Argument->getType()->isPointerType()) {
          const Expr *Key =
              asPointer(Argument, Vars->Context)->IgnoreParenImpCasts();
          Note(Measured, Key, isText(*Argument, E));
          Note(Valued, Key, isText(*Argument, E) && IsWholeAt(Argument, E));
          const Extent Behind = N.measure(Argument).behind();
          const auto [At, IsNew] = Known.Behind.try_emplace(Key, Behind);
          At->second = At->second.with(Behind);
        }
      continue;
    }
    const auto *LValue =
        E.Op.K == Operation::Kind::Evaluate && !E.Op.IsPlaceOnly
            ? dyn_cast<Expr>(E.Op.Node)
            : nullptr;
    const auto *U = LValue ? dyn_cast<UnaryOperator>(LValue) : nullptr;
    if (LValue && (isa<ArraySubscriptExpr, MemberExpr>(LValue) ||
                   (U && U->getOpcode() == UO_Deref)))
      Note(Inside, LValue, N.isInside(LValue));
    if (const auto *Element = dyn_cast_or_null<ArraySubscriptExpr>(LValue);
        Element && Element->getType()->isCharType())
      Note(
          Valued, Element,
          IsWholeAt(Element->getBase(), E) && N.isNatural(Element->getIdx()) &&
              knows(N.at(Element->getBase(), Element->getIdx()), AtMostLength));
  }
  for (const auto &[E, Is] : Inside)
    if (Is)
      Known.Inside.insert(E);
  for (const auto &[E, Is] : Valued)
    if (Is)
      Known.Valued.insert(E);
  for (const auto &[E, Is] : Measured)
    if (Is)
      Known.Measured.insert(E);
}

bool Extents::isText(const Expr &Pointer, const Edge &E) const {
  if (!Reached[E.From] || !Pointer.getType()->isPointerType())
    return false;
  const Now N = before(E, /*IsPassed=*/true);
  if (Vars->isCall(asPointer(&Pointer, Vars->Context), Trait::ReturnsText))
    return true;
  return N.range(&Pointer).Low > 0 &&
         knows(N.at(&Pointer, nullptr), AtMostLength);
}

Wide Extents::most(const Expr &Number, const Edge &E) const {
  return Reached[E.From] ? before(E).most(&Number) : AnyValue.High;
}

bool Extents::isRight(const CallExpr &Call, const Edge &E) const {
  const FunctionDecl *F = libraryCallee(Call);
  if (!F || !Reached[E.From])
    return false;
  const Now N = before(E, /*IsPassed=*/true);
  if (!F->isVariadic())
    return N.copiesRight(Call);
  if (!has(*F, Trait::WritesText) || F->getNumParams() != 3 ||
      !Call.getArg(1)->getType()->isIntegerType() || printfMayWriteOrFail(Call))
    return false;
  return N.range(Call.getArg(0)).Low > 0 &&
         knows(N.at(Call.getArg(0), Call.getArg(1)), AtMostSize) &&
         llvm::all_of(llvm::drop_begin(Call.arguments(), 3),
                      [&](const Expr *Argument) {
                        return !Argument->getType()->isPointerType() ||
                               isText(*Argument, E);
                      });
}

PassedBounds Extents::passed(const CallExpr &Call, const Edge &E) const {
  const FunctionDecl *F = Call.getDirectCallee();
  if (!F || !Reached[E.From] || F->getNumParams() != Call.getNumArgs())
    return {};
  const Now N = before(E, /*IsPassed=*/true);
  PassedBounds Result;
  for (const Expr *Pointer : Call.arguments()) {
    const bool Is = Pointer->getType()->isPointerType();
    const bool IsNull = Is && N.range(Pointer).isNull();
    Result.Behind.push_back(Is ? N.measure(Pointer).behind() : Extent());
    const auto Add = [&](Bounds Its) {
      Result.Relations.push_back(IsNull ? Bounds(All) : Is ? Its : Bounds(0));
    };
    Add(Is ? N.flagsOf(Pointer) : 0);
    Add(Is ? N.at(Pointer, nullptr) : 0);
    for (const Expr *Number : Call.arguments())
      Add(Is && Number->getType()->isIntegralOrEnumerationType()
              ? N.at(Pointer, Number)
              : 0);
  }
  return Result;
}

} // namespace extents
} // namespace transver
