//===- Candidates.cpp - Templates for clauses -----------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "passes/modular/Candidates.h"

using namespace clang;

namespace transver::modular {
namespace {

constexpr size_t MaxVariables = 8, MaxPaired = 5, MaxDifferences = 8,
                 MaxOutputs = 5, MaxResults = 5;

Clause either(const Clause &A, const Clause &B) {
  return {A.Code + " || " + B.Code, A.Text + " || " + B.Text};
}

/// A list without duplicates.
struct Clauses {
  std::vector<Clause> &All;
  llvm::StringSet<> Seen = {};

  void add(Clause C) {
    if (Seen.insert(C.Code).second)
      All.push_back(std::move(C));
  }
};

/// Writes linear forms over the places of a function as C that cannot overflow.
class Speller {
public:
  explicit Speller(const Function &F) : Places(F.Code.Places) {}

  Clause relation(const Linear &Left, StringRef Op, const Linear &Right) const {
    const Scalar Type = commonType(Left - Right * 2);
    return {sum(Left, Type, true) + " " + Op.str() + " " +
                sum(Right, Type, true),
            sum(Left, Type, false) + " " + Op.str() + " " +
                sum(Right, Type, false)};
  }

  /// Returns `Difference Op 0`, with the negative terms moved to the right.
  Clause sign(const Linear &Difference, StringRef Op) const {
    Linear Left, Right;
    for (const auto &[A, Factor] : Difference.Factors)
      (Factor > 0 ? Left : Right).Factors[A] = std::abs(Factor);
    if (Left.Factors.empty() ||
        (!Right.Factors.empty() && Difference.Constant > 0))
      Left.Constant = Difference.Constant;
    else
      Right.Constant = -Difference.Constant;
    return relation(Left, Op, Right);
  }

  Clause measure(const Linear &L) const {
    const Scalar Type = commonType(L);
    const std::string Code = sum(L, Type, true);
    Clause Own{Type.Stride     ? "above((i64)(" + Code + "))"
               : Type.IsSigned ? "above(" + Code + ")"
                               : Code,
               sum(L, Type, false)};
    if (Type.Stride || Type.IsSigned)
      Own.Domain = sign(L, ">=").Text;
    return Own;
  }

  /// Returns \p L modulo the range of \p Type.
  Clause residue(const Linear &L, Scalar Type) const {
    const std::string Bits = std::to_string(Type.Bits);
    return {"(u" + Bits + ")(" + sum(L, commonType(L), true) + ")",
            "(uint" + Bits + "_t)(" + sum(L, commonType(L), false) + ")"};
  }

  /// Returns the distance of a place from the least or the greatest value of its type.
  Clause distance(unsigned Index, bool ToMax) const {
    const Scalar Type = Places[Index].Type;
    const std::string Marker = Atom{Index}.marker();
    if (!ToMax && !Type.IsSigned)
      return {Marker, (Type.Stride ? "(uintptr_t)" : "") + Marker};
    const std::string Name =
        (Type.IsSigned ? "INT" : "UINT") + std::to_string(Type.Bits);
    const std::string Max =
        std::to_string(llvm::maxUIntN(Type.Bits - Type.IsSigned)) + "ull";
    if (!ToMax)
      return {Marker + " + " + Max + " + 1", Marker + " - " + Name + "_MIN"};
    return {Type.Bits == 64 && !Type.IsSigned ? "~" + Marker
                                              : Max + " - " + Marker,
            Type.Bits == 1 ? "!" + Marker
            : Type.Stride  ? "UINTPTR_MAX - (uintptr_t)" + Marker
                           : Name + "_MAX - " + Marker};
  }

  /// Returns true if \p L is small enough to be computed exactly or modulo 2^64.
  static bool isModest(const Linear &L) {
    constexpr int64_t MaxFactor = 1 << 16, MaxConstant = int64_t(1) << 62;
    return !L.Factors.empty() && L.Factors.size() <= 4 &&
           L.Constant < MaxConstant && L.Constant > -MaxConstant &&
           llvm::all_of(L.Factors, [](const auto &Each) {
             return Each.second < MaxFactor && Each.second > -MaxFactor;
           });
  }

private:
  /// Returns `i64` with Bits of 32 if no operand is wider.
  Scalar commonType(const Linear &L) const {
    Scalar Type = Int;
    for (const auto &[A, Factor] : L.Factors)
      if (const Scalar Own = Places[A.Place].Type;
          Own.Bits == 64 && (Type.IsSigned || Own.Stride))
        Type = Own;
    return Type;
  }

  std::string sum(const Linear &L, Scalar Type, bool IsCode) const {
    const bool IsSingle = L.Factors.size() + !!L.Constant == 1;
    const bool CountsBytes =
        L.Constant || llvm::any_of(L.Factors, [&](const auto &Each) {
          return !Places[Each.first.Place].Type.Stride;
        });
    std::string Text;
    const auto Append = [&](int64_t Factor, const std::string &Operand) {
      const std::string Size = std::to_string(std::abs(Factor));
      Text += Text.empty() ? (Factor < 0 ? "-" : "")
              : Factor < 0 ? " - "
                           : " + ";
      Text += Operand.empty() ? Size
              : Size == "1"   ? Operand
                              : Size + " * " + Operand;
    };
    for (const int Sign : {1, -1}) {
      for (const auto &[A, Factor] : L.Factors) {
        const Scalar Own = Places[A.Place].Type;
        const bool IsExact = IsSingle && Factor == 1;
        const char *Cast =
            !IsCode ? (Own.Stride > 1 && CountsBytes ? "(char *)" : "")
            : Type.Bits < 64
                ? (IsExact && (Own.IsSigned || Own.Bits < 32) ? "" : "(i64)")
            : (Own.Bits == 64 && !Own.IsSigned) || (IsExact && Type.IsSigned)
                ? ""
                : "(u64)";
        if (Factor * Sign > 0)
          Append(Factor, Cast + A.marker());
      }
      if (L.Constant && (L.Constant > 0) == (Sign > 0))
        Append(L.Constant, "");
    }
    if (IsCode && Type.Bits == 64 && Type.IsSigned &&
        StringRef(Text).contains("(u64)"))
      return "(i64)(" + Text + ")";
    return Text.empty() ? "0" : Text;
  }

  const std::vector<Place> &Places;
};

class Guesser : Speller {
public:
  explicit Guesser(const Function &F) : Speller(F), F(F), Code(F.Code) {}

  void addMeasures(Cycle &L) const {
    const std::vector<unsigned> Variables = variablesOf(L);
    Clauses To{L.Measures};
    const std::vector<Comparison> Tests = comparisonsOf(L, Variables, true);
    for (const Comparison &C : Tests)
      if (C.IsGuard || !C.IsEquation)
        To.add(measureIn(L, C.Difference));
    for (const Comparison &C : Tests)
      To.add(measureIn(L, C.Difference)),
          To.add(measureIn(L, C.Difference * -1));
    for (const unsigned X : Variables)
      To.add(distance(X, /*ToMax=*/true)), To.add(distance(X, /*ToMax=*/false));
    for (const Comparison &C : Tests) {
      // An iteration need not make progress if it is the last.
      if (C.IsGuard)
        for (const StringRef Op :
             {C.IsEquation ? "==" : ">", C.IsEquation ? "!=" : ">="}) {
          const Clause Holds = sign(C.Difference, Op);
          To.add({"(" + Holds.Code + ")", "(" + Holds.Text + " ? 1 : 0)"});
        }
      // A counter that steps by one meets its bound even if it wraps around.
      for (const unsigned X : Variables)
        if (const Scalar Type = typeOf(X);
            C.Difference.Factors.count({X}) && !Type.Stride && Type.Bits > 1)
          for (const int Sign : {1, -1})
            for (const int Offset : {0, -1})
              To.add(residue(C.Difference * Sign + Offset, Type));
    }
    forEachPair(Variables, [&](unsigned X, unsigned Y) {
      if (!typeOf(X).Stride)
        To.add(measure(now(X) + now(Y)));
    });
  }

  void addInvariants(Cycle &L) const {
    const std::vector<unsigned> Variables = variablesOf(L);
    Clauses To{L.Invariants};
    const auto Entry = [](unsigned X) { return now(X).at(Atom::OnLoopEntry); };
    const auto Stays = [&](unsigned X) {
      return relation(now(X), "==", Entry(X));
    };
    for (const unsigned X : Variables) {
      To.add(relation(now(X), ">=", Entry(X)));
      To.add(relation(now(X), "<=", Entry(X)));
      for (const Clause &Bound : boundsOf(now(X), typeOf(X)))
        To.add(Bound);
      if (const std::optional<Clause> Small = isSmall(now(X), typeOf(X)))
        To.add(either(Stays(X), *Small));
    }
    for (const Comparison &C : comparisonsOf(L, Variables, false)) {
      for (const char *Op : {">=", ">", "<=", "<"})
        To.add(sign(C.Difference, Op));
      To.add(sign(C.Difference + 1, ">="));
      for (const unsigned X : Variables) {
        if (!C.Difference.Factors.count({X}))
          continue;
        // The loop may be skipped with a value that is already past the bound.
        for (const char *Op : {">=", ">", "<="})
          To.add(either(Stays(X), sign(C.Difference, Op)));
        for (const int64_t Step : {int64_t(2), int64_t(4), typeOf(X).Stride})
          if (C.IsEquation && C.IsGuard && Step > 1 && typeOf(X).Bits > 1) {
            const Clause Gap = residue(C.Difference, typeOf(X));
            const std::string Divides = " % " + std::to_string(Step) + " == 0";
            To.add({Gap.Code + Divides, Gap.Text + Divides});
          }
      }
    }
    forEachPair(Variables, [&](unsigned X, unsigned Y) {
      for (const char *Op : {">=", "<=", ">", "<"})
        To.add(relation(now(X), Op, now(Y)));
    });
    for (const unsigned X : ArrayRef<unsigned>(Variables).take_front(MaxPaired))
      for (const unsigned Y :
           ArrayRef<unsigned>(Variables).take_front(MaxPaired)) {
        if (X == Y)
          continue;
        // If the loop has changed anything, then X has moved.
        for (const char *Op : {">", "<"})
          To.add(either(relation(now(X), Op, Entry(X)), Stays(Y)));
        if (X > Y || typeOf(X).Bits == 1 || typeOf(Y).Bits == 1)
          continue;
        const Linear A = (now(X) - Entry(X)) *
                         std::max<int64_t>(typeOf(Y).Stride, 1),
                     B = (now(Y) - Entry(Y)) *
                         std::max<int64_t>(typeOf(X).Stride, 1);
        for (const Linear &Moved : {A + B, A - B})
          if (isModest(Moved))
            To.add(sign(Moved, "=="));
      }
    addGuarded(L.Invariants);
  }

  void addPostconditions(std::vector<Clause> &Ensures) const {
    Clauses To{Ensures};
    To.add({"0", "0"});
    const std::vector<Clause> Otherwise = negatedOutcomes();
    const auto AddForOutcomes = [&](const Clause &C) {
      To.add(C);
      for (const Clause &Unless : Otherwise)
        To.add(either(Unless, C));
    };
    const std::vector<unsigned> Inputs = numericInputs();
    size_t Outputs = 0;
    for (const auto &[Index, Cell] : llvm::zip(Code.Cells, F.Face.Cells)) {
      const unsigned X = Index;
      // Of many cells that may be havocked, none is likely to be restored.
      if (!Cell.IsWritten ||
          (Cell.IsErratic && Code.Cells.size() > MaxOutputs) ||
          ++Outputs > MaxOutputs)
        continue;
      for (const char *Op : {">=", ">", "<=", "<", "=="})
        AddForOutcomes(relation(now(X), Op, old(X)));
      const Clause Stays = relation(now(X), "==", old(X));
      if (const std::optional<Clause> Small = isSmall(now(X), typeOf(X)))
        To.add(either(Stays, *Small)), AddForOutcomes(*Small);
      for (const unsigned Y : Inputs) {
        if (X == Y || !areComparable(X, Y))
          continue;
        To.add(either(Stays, relation(now(X), "<=", old(Y))));
        AddForOutcomes(either(relation(old(X), ">=", old(Y)),
                              relation(now(X), ">", old(X))));
      }
    }
    if (Code.Result && typeOf(*Code.Result).Bits > 1) {
      const unsigned R = *Code.Result;
      for (const Clause &Bound : boundsOf(now(R), typeOf(R)))
        To.add(Bound);
      const Clause Fails =
          relation(now(R), typeOf(R).IsSigned ? "<" : "==", {});
      for (const unsigned Y : Inputs)
        if (!typeOf(Y).Stride == !typeOf(R).Stride)
          for (const char *Op : {">=", ">", "<=", "<"}) {
            To.add(relation(now(R), Op, old(Y)));
            To.add(either(Fails, relation(now(R), Op, old(Y))));
          }
      for (const Linear &Gap : inputDifferences()) {
        const Linear Before = Gap.at(Atom::OnCall);
        if (typeOf(R).Stride || Gap.Factors.size() < 2)
          continue;
        for (const int Sign : {1, -1})
          To.add(either(either(Fails, sign(Before * Sign, "<")),
                        sign(Before * Sign - now(R), ">=")));
      }
    }
    addGuarded(Ensures);
  }

  void addPreconditions(std::vector<Clause> &Requires) const {
    Clauses To{Requires};
    if (Code.Places[*Code.Apart].IsTracked)
      To.add({Atom{*Code.Apart}.marker(), Atom{*Code.Apart}.marker()});
    const std::vector<unsigned> Inputs = numericInputs();
    for (const unsigned X : Inputs)
      for (const Clause &Bound : boundsOf(now(X), typeOf(X)))
        To.add(Bound);
    for (const Linear &Gap : inputDifferences())
      for (const char *Op : {">=", ">", "<=", "<"})
        To.add(sign(Gap, Op));
    forEachPair(Inputs, [&](unsigned X, unsigned Y) {
      for (const char *Op : {">=", "<=", ">", "<"})
        To.add(relation(now(X), Op, now(Y)));
    });
  }

  /// Returns measures for a recursion, with keys that match those of other functions.
  std::vector<std::pair<std::string, Clause>> recursionMeasures() const {
    std::vector<std::pair<std::string, Clause>> All;
    const auto Add = [&](const Clause &C) {
      All.emplace_back(
          resolve(C.Text, [&](Atom A) { return Code.Places[A.Place].Name; }),
          C);
    };
    for (const Linear &Gap : inputDifferences())
      Add(measure(Gap)), Add(measure(Gap * -1));
    const std::vector<unsigned> Inputs = numericInputs();
    for (const unsigned X : Inputs)
      Add(distance(X, /*ToMax=*/false)), Add(distance(X, /*ToMax=*/true));
    forEachPair(Inputs, [&](unsigned X, unsigned Y) {
      Add(measure(now(X) - now(Y))), Add(measure(now(Y) - now(X)));
      if (!typeOf(X).Stride)
        Add(measure(now(X) + now(Y)));
    });
    for (size_t I = 0; F.Component.size() > 1 && I < Inputs.size(); ++I)
      for (const bool ToMax : {false, true})
        All.emplace_back("#" + std::to_string(2 * I + ToMax),
                         distance(Inputs[I], ToMax));
    return All;
  }

private:
  static Linear now(unsigned X) { return Linear::of({X}); }
  static Linear old(unsigned X) { return Linear::of({X, Atom::OnCall}); }
  Scalar typeOf(unsigned X) const { return Code.Places[X].Type; }

  /// Like measure(). If one operand alone changes, the code orders the states in the same
  /// way without a subtraction, which is far easier for a SAT solver.
  Clause measureIn(const Cycle &L, const Linear &Gap) const {
    SmallVector<std::pair<Atom, int64_t>> Moving;
    llvm::copy_if(
        Gap.Factors, std::back_inserter(Moving),
        [&](const auto &Each) { return L.Modified.count(Each.first.Place); });
    Clause Own = measure(Gap);
    if (Moving.size() != 1 || (Gap.Factors.size() == 1 && !Gap.Constant))
      return Own;
    const auto [X, Factor] = Moving[0];
    const Clause Left = sign(Gap, ">=");
    Own.Code =
        "(" + Left.Code + " ? " + distance(X.Place, Factor < 0).Code + " : 0)";
    Own.Domain = Left.Text;
    Own.MayWrap = !typeOf(X.Place).IsSigned && !typeOf(X.Place).Stride &&
                  typeOf(X.Place).Bits > 16;
    return Own;
  }

  bool areComparable(unsigned X, unsigned Y) const {
    return !typeOf(X).Stride == !typeOf(Y).Stride && typeOf(X).Bits > 8 &&
           typeOf(Y).Bits > 8;
  }

  void forEachPair(ArrayRef<unsigned> All,
                   llvm::function_ref<void(unsigned, unsigned)> Visit) const {
    for (size_t I = 0; I < std::min(All.size(), MaxPaired); ++I)
      for (size_t J = 0; J < I; ++J)
        if (areComparable(All[J], All[I]))
          Visit(All[J], All[I]);
  }

  /// Returns that a cursor is far from wrapping around.
  std::optional<Clause> isSmall(const Linear &X, Scalar Type) const {
    if (Type.Bits < 32 || (Type.Stride && Type.Bits < 64))
      return std::nullopt;
    const int64_t Bound = Type.Bits == 64 ? int64_t(1) << 61
                          : Type.IsSigned ? 0x60000000
                                          : 0xc0000000;
    Clause Small = relation(X, "<=", {{}, Bound});
    Small.Text = (Type.Stride ? "(uintptr_t)" : "") +
                 X.Factors.begin()->first.marker() + " <= 0x" +
                 llvm::utohexstr(Bound, /*LowerCase=*/true);
    return Small;
  }

  std::vector<Clause> boundsOf(const Linear &X, Scalar Type) const {
    std::vector<Clause> All = {relation(X, ">", {})};
    if (Type.IsSigned)
      All.insert(All.begin(),
                 {relation(X, ">=", {}), relation(X, ">=", {{}, -1})});
    if (const std::optional<Clause> Small = isSmall(X, Type))
      All.push_back(*Small);
    if (!Type.Stride && Type.Bits > 8)
      All.insert(All.end(),
                 {relation(X, ">", {{}, 1}), relation(X, "<=", {{}, 255})});
    return All;
  }

  /// Returns the negation of each kind of result that a caller may test for.
  std::vector<Clause> negatedOutcomes() const {
    if (!Code.Result)
      return {};
    const Linear R = now(*Code.Result);
    const Scalar Type = typeOf(*Code.Result);
    std::vector<Clause> All = {relation(R, "==", {}), relation(R, "!=", {})};
    if (Type.IsSigned)
      All.insert(All.end(), {relation(R, "<", {}), relation(R, "<=", {})});
    for (const int64_t N : Code.Returned)
      if (N && Type.Bits > 1 && !Type.Stride && N > INT32_MIN &&
          All.size() <= MaxResults)
        All.insert(All.end(),
                   {relation(R, "!=", {{}, N}), relation(R, "==", {{}, N})});
    return All;
  }

  /// Adds the variants of the guesses that hold only if the arguments do not overlap.
  void addGuarded(std::vector<Clause> &All) const {
    const std::string Overlaps = "!" + Atom{*Code.Apart}.marker();
    for (size_t I = 0, End = All.size();
         Code.Places[*Code.Apart].IsTracked && I < End; ++I)
      if (All[I].From == Clause::Guess)
        All.push_back(either({Overlaps, Overlaps}, All[I]));
  }

  bool isLive(unsigned X, const Cycle &L) const {
    const Place &Own = Code.Places[X];
    return Own.IsTracked && Own.Is != Place::Temporary &&
           !llvm::is_contained(Own.LocalTo, &L - F.Loops.data());
  }

  std::vector<unsigned> variablesOf(const Cycle &L) const {
    std::vector<unsigned> All;
    llvm::copy_if(L.Modified, std::back_inserter(All),
                  [&](unsigned X) { return isLive(X, L); });
    const auto Score = [&](unsigned X) {
      const Place &Own = Code.Places[X];
      const bool IsTested =
          llvm::any_of(Code.Comparisons, [&](const Comparison &C) {
            return C.IsGuard && !C.Loops.empty() &&
                   &F.Loops[C.Loops.back()] == &L &&
                   C.Difference.Factors.count({X});
          });
      return std::tuple(IsTested, Own.IsStepped, Own.IsAssigned, Own.Weight,
                        ~X);
    };
    llvm::sort(All,
               [&](unsigned A, unsigned B) { return Score(A) > Score(B); });
    All.resize(std::min(All.size(), MaxVariables));
    return All;
  }

  /// Returns \p Form over the places that satisfy \p IsVisible, by using the initializers of others.
  std::optional<Linear> express(const Linear &Form,
                                llvm::function_ref<bool(unsigned)> IsVisible,
                                unsigned Depth = 3) const {
    Linear Sum{{}, Form.Constant};
    for (const auto &[A, Factor] : Form.Factors) {
      const std::optional<Linear> &Initial = Code.Places[A.Place].Initial;
      const std::optional<Linear> Part =
          IsVisible(A.Place) ? Linear::of(A)
          : Initial && Depth ? express(*Initial, IsVisible, Depth - 1)
                             : std::nullopt;
      if (!Part)
        return std::nullopt;
      Sum = Sum + *Part * Factor;
    }
    return Sum;
  }

  /// Returns the comparisons of \p Variables: those in the guard of \p L, in its body, and elsewhere.
  std::vector<Comparison> comparisonsOf(const Cycle &L,
                                        ArrayRef<unsigned> Variables,
                                        bool OnlyInside) const {
    const unsigned Index = &L - F.Loops.data();
    std::vector<Comparison> All;
    for (int Distance = 0; Distance < 3 - OnlyInside; ++Distance)
      for (const Comparison &C : Code.Comparisons) {
        const bool IsGuard =
            C.IsGuard && !C.Loops.empty() && C.Loops.back() == Index;
        if (All.size() == MaxDifferences ||
            Distance != (IsGuard                              ? 0
                         : llvm::is_contained(C.Loops, Index) ? 1
                                                              : 2))
          continue;
        const std::optional<Linear> Gap =
            express(C.Difference, [&](unsigned X) { return isLive(X, L); });
        if (Gap && isModest(*Gap) &&
            llvm::any_of(Variables,
                         [&](unsigned X) {
                           return Gap->Factors.count({X}) &&
                                  (IsGuard || Code.Places[X].IsAssigned);
                         }) &&
            llvm::none_of(All, [&](const Comparison &Old) {
              return Old.Difference == *Gap;
            }))
          All.push_back({*Gap, C.IsEquation, {}, IsGuard});
      }
    return All;
  }

  std::vector<unsigned> numericInputs() const {
    std::vector<unsigned> All = Code.inputs();
    llvm::erase_if(All, [&](unsigned X) { return typeOf(X).Bits == 1; });
    Code.keepWeightiest(All, MaxVariables);
    return All;
  }

  std::vector<Linear> inputDifferences() const {
    const std::vector<unsigned> Inputs = numericInputs();
    std::vector<Linear> All;
    for (const Comparison &C : Code.Comparisons)
      if (const std::optional<Linear> Gap = express(
              C.Difference,
              [&](unsigned X) { return llvm::is_contained(Inputs, X); });
          Gap && isModest(*Gap) && All.size() < MaxDifferences &&
          !llvm::is_contained(All, *Gap))
        All.push_back(*Gap);
    return All;
  }

  const Function &F;
  const Function::Body &Code;
};

} // namespace

static bool hasOption(ArrayRef<Clause> All) {
  return llvm::any_of(All,
                      [](const Clause &C) { return C.From == Clause::Option; });
}

/// Returns false if \p L ends at once, or else only at an invalid access. That counts as a hang.
static bool hasMovingExit(const Function &F, const Cycle &L) {
  std::vector<bool> Tests;
  bool Jumps = false, Varies = false;
  for (const Node &N : F.Code.nodesOf(&L - F.Loops.data())) {
    if (N.Is == Node::If || N.Is == Node::Switch) {
      bool Own = StringRef(N.Text).contains("any_") ||
                 StringRef(N.Text).contains("between(");
      forEachAtom(N.Text, [&](Atom A) {
        Own |= !F.Code.Places[A.Place].IsTracked || L.Modified.count(A.Place);
      });
      Tests.push_back(Own);
      Varies |= Own;
    }
    if (N.Is == Node::End && !Tests.empty())
      Tests.pop_back();
    if ((N.Is == Node::Back && &F.Loops[N.Index] == &L &&
         llvm::is_contained(Tests, true)) ||
        (N.Is == Node::Invoke && F.Code.Calls[N.Index].Callee->Face.MayStop))
      return true;
    Jumps |= N.Is == Node::Jump || N.Is == Node::Stop ||
             (N.Is == Node::Back && &F.Loops[N.Index] != &L &&
              llvm::is_contained(L.Outer, N.Index));
  }
  return Jumps && Varies;
}

void guessClauses(Program &P, Function &F) {
  const Guesser Templates(F);
  F.SmallArrays.Id = P.NextId++;
  const auto Number = [&](std::vector<Clause> &All) {
    for (Clause &C : All)
      C.Id = P.NextId++;
  };
  for (Cycle &L : F.Loops) {
    L.Id = P.NextId++;
    if (L.IsIrregular || F.IsOpaque)
      continue;
    if (!hasOption(L.Measures) && hasMovingExit(F, L))
      Templates.addMeasures(L);
    Templates.addInvariants(L);
    Number(L.Invariants);
  }
  if (F.IsInlined || F.IsOpaque)
    return;
  Templates.addPostconditions(F.Ensures);
  if (!F.IsOpen)
    Templates.addPreconditions(F.Requires);
  Number(F.Ensures), Number(F.Requires);
}

void guessRecursionMeasures(ArrayRef<Function *> Component) {
  constexpr size_t MaxMembers = 12;
  size_t Given = 0;
  for (const Function *F : Component)
    Given = std::max(Given, F->Recursion.Measures.size());
  for (Function *F : Component)
    F->Recursion.Measures.resize(Given, {"0", "0", Clause::Option});
  if (Component.size() > MaxMembers)
    return;
  std::vector<llvm::StringMap<Clause>> Own;
  std::vector<std::string> Keys;
  for (const Function *F : Component) {
    Own.emplace_back();
    for (const auto &[Key, C] : Guesser(*F).recursionMeasures())
      if (Own.back().try_emplace(Key, C).second && F == Component[0] && !Given)
        Keys.push_back(Key);
  }
  for (const std::string &Key : Keys)
    if (llvm::all_of(Own, [&](const auto &Each) { return Each.count(Key); }))
      for (size_t I = 0; I < Component.size(); ++I)
        Component[I]->Recursion.Measures.push_back(Own[I][Key]);
  // Between two calls that make progress, the functions are called in some order.
  for (const Function *Left : Component.drop_front(Component.size() == 1))
    for (Function *F : Component)
      F->Recursion.Measures.push_back(
          {F == Left ? "1" : "0", F == Left ? "1" : "0"});
}

} // namespace transver::modular
