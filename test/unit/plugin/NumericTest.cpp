//===- NumericTest.cpp - Tests for the polyhedra domain -------------------===//
// SPDX-License-Identifier: Apache-2.0
//
// Checks the simplex, entailment and the hull against Z3 on random systems of
// constraints. The seed is fixed, so every run tests the same systems.
//
//===----------------------------------------------------------------------===//

#include "engines/shapes/numeric/Hull.h"
#include "llvm/ADT/STLExtras.h"
#include "gtest/gtest.h"
#include <random>
#include <z3.h>

namespace transver::linear {
namespace {

/// A term or formula in SMT-LIB syntax.
using SMT = std::string;
/// Maps a symbol to the term that stands for it.
using Naming = llvm::function_ref<SMT(Symbol)>;

SMT variable(Symbol S) { return "s" + std::to_string(S); }

SMT negate(const SMT &Formula) { return "(not " + Formula + ")"; }

SMT binary(const char *Operator, const SMT &A, const SMT &B) {
  return std::string("(") + Operator + " " + A + " " + B + ")";
}

SMT numeral(Int N) {
  if (N < 0)
    return "(- " + numeral(-N) + ")";
  return (N < 10 ? "" : numeral(N / 10)) + static_cast<char>('0' + N % 10);
}

SMT toSMT(const LinearExpr &L, Naming Name = variable) {
  SMT Sum = numeral(L.Constant);
  for (const Term &T : L.Terms)
    Sum = binary("+", Sum, binary("*", numeral(T.Coeff), Name(T.S)));
  return Sum;
}

SMT within(const SMT &Value, Interval Bounds) {
  return binary(
      "and",
      Bounds.Lo > -Infinite ? binary("<=", numeral(Bounds.Lo), Value) : "true",
      Bounds.Hi < Infinite ? binary("<=", Value, numeral(Bounds.Hi)) : "true");
}

SMT toSMT(llvm::ArrayRef<BoundedSymbol> Symbols,
          llvm::ArrayRef<Constraint> Constraints, Naming Name = variable) {
  SMT All = "(and true";
  for (const BoundedSymbol &B : Symbols)
    All += within(Name(B.S), B.Bounds) +
           (B.IsNotZero ? negate(binary("=", Name(B.S), "0")) : "");
  for (const Constraint &C : Constraints)
    All += within(toSMT({C.Terms, 0}, Name), C.Bounds);
  return All + ")";
}

SMT toSMT(const Polyhedron &P, Naming Name = variable) {
  return P.isEmpty() ? "false" : toSMT(P.symbols(), P.constraints(), Name);
}

/// A polyhedron, and independently of it the exact assumptions it was given.
struct System {
  Polyhedron P;
  SMT Formula = "true";

  void add(const SMT &Conjunct) { Formula = binary("and", Formula, Conjunct); }
  void assume(const LinearExpr &L, Interval Bounds) {
    P.assume(L, Bounds);
    add(within(toSMT(L), Bounds));
  }
};

/// Generates systems over four symbols, and decides formulas over them.
class NumericTest : public testing::Test {
protected:
  explicit NumericTest(const char *Sort = "Int") {
    const Z3_config Config = Z3_mk_config();
    Context = Z3_mk_context(Config);
    Z3_del_config(Config);
    for (Symbol &S : Symbols) {
      S = newSymbol();
      run("(declare-const " + variable(S) + " " + Sort + ")");
    }
  }
  ~NumericTest() override { Z3_del_context(Context); }
  void TearDown() override { EXPECT_FALSE(hasOverflowed()); }

  bool isSatisfiable(const SMT &Formula) {
    const std::string Result =
        run("(push) (assert " + Formula + ") (check-sat) (pop)");
    EXPECT_TRUE(Result == "sat\n" || Result == "unsat\n") << Result;
    return Result == "sat\n";
  }

  testing::AssertionResult entails(const SMT &Premise, const SMT &Conclusion) {
    if (!isSatisfiable(binary("and", Premise, negate(Conclusion))))
      return testing::AssertionSuccess();
    return testing::AssertionFailure() << Premise << "\ndoes not entail\n"
                                       << Conclusion;
  }

  /// Unlike std::uniform_int_distribution, this is the same in every library.
  int pick(int Lo, int Hi) { return Lo + int(Random() % (Hi - Lo + 1)); }

  LinearExpr randomExpr(int MaxCoeff = 3) {
    LinearExpr L = pick(-4, 4);
    for (Symbol S : Symbols)
      if (pick(0, 2))
        L.add(LinearExpr::symbol(S), pick(-MaxCoeff, MaxCoeff));
    return L;
  }

  /// Returns a half-line, a finite interval or a single point.
  Interval randomBounds() {
    const Int Lo = pick(-9, 3), Hi = Lo + pick(0, 12);
    const Interval All[] = {
        {Lo, Infinite}, {-Infinite, Hi}, {Lo, Hi}, {Hi, Hi}};
    return All[pick(0, 3)];
  }

  System randomSystem() {
    System New;
    for (Symbol S : Symbols) {
      const Interval Bounds = {pick(-12, 0), pick(1, 12)};
      New.P.declare(S, Bounds);
      New.add(within(variable(S), Bounds));
    }
    for (int Left = pick(1, 4); Left; --Left) {
      const LinearExpr L = randomExpr(pick(1, 3));
      New.assume(L, randomBounds());
    }
    if (!pick(0, 2)) {
      const Symbol S = Symbols[pick(0, 3)];
      New.P.assumeNotZero(LinearExpr::symbol(S));
      New.add(negate(binary("=", variable(S), "0")));
    }
    return New;
  }

  Polyhedron randomNonempty() {
    for (;;)
      if (const System S = randomSystem(); !S.P.isEmpty())
        return S.P;
  }

  Symbol Symbols[4];

private:
  std::string run(const std::string &Commands) {
    return Z3_eval_smtlib2_string(Context, Commands.c_str());
  }

  Z3_context Context;
  std::mt19937 Random{1};
};

struct SimplexTest : NumericTest {
  SimplexTest() : NumericTest("Real") {}
};

TEST_F(SimplexTest, FindsTheRationalOptimum) {
  unsigned Feasible = 0, Infeasible = 0;
  for (unsigned I = 0; I < 150; ++I) {
    // Some symbols have the range of size_t.
    std::vector<BoundedSymbol> Bounded;
    for (Symbol S : Symbols)
      Bounded.push_back(
          {S, {pick(-6, 0), pick(0, 3) ? pick(0, 6) : (Int(1) << 64) - 1}});
    std::vector<Constraint> Constraints;
    for (int Left = pick(1, 6); Left; --Left)
      if (const LinearExpr L = randomExpr(); L.coefficientGCD() == 1)
        Constraints.push_back(
            {(L.Terms[0].Coeff > 0 ? L : -L).Terms, randomBounds()});

    const SMT Formula = toSMT(Bounded, Constraints);
    SCOPED_TRACE(Formula);
    Simplex Solver(Bounded, Constraints);
    ASSERT_EQ(Solver.isEmpty(), !isSatisfiable(Formula));
    ++(Solver.isEmpty() ? Infeasible : Feasible);
    // Later objectives start from the tableau that earlier ones left.
    for (unsigned J = 0; J < 3 && !Solver.isEmpty(); ++J) {
      const TermList Terms = randomExpr().Terms;
      const SMT Objective = toSMT({Terms, 0});
      const std::optional<Int> Max = Solver.maximize(Terms, Infinite);
      ASSERT_TRUE(Max.has_value());
      ASSERT_TRUE(entails(Formula, binary("<", Objective, numeral(*Max + 1))));
      ASSERT_FALSE(entails(Formula, binary("<", Objective, numeral(*Max))));
    }
  }
  EXPECT_GT(Feasible, 50u);
  EXPECT_GT(Infeasible, 10u);
}

using PolyhedronTest = NumericTest;

TEST_F(PolyhedronTest, AssumeKeepsEverySolution) {
  for (unsigned I = 0; I < 150; ++I) {
    const System S = randomSystem();
    ASSERT_TRUE(entails(S.Formula, toSMT(S.P)));
  }
}

TEST_F(PolyhedronTest, EntailmentIsSound) {
  unsigned Relational = 0;
  for (unsigned I = 0; I < 100; ++I) {
    const System S = randomSystem();
    if (S.P.isEmpty())
      continue;
    const LinearExpr L = randomExpr() * pick(1, 3);
    const Interval Bounds = S.P.bounds(L);
    ASSERT_TRUE(entails(S.Formula, within(toSMT(L), Bounds)));
    ASSERT_TRUE(S.P.isAtMost(L, Bounds.Hi));
    Relational += Bounds.Hi < S.P.evalInterval(L).Hi;

    // An unsound answer shows at the least bound that can be proved.
    Int Least = Bounds.Hi;
    while (Least >= Bounds.Lo && S.P.isAtMost(L, Least - 1))
      --Least;
    ASSERT_TRUE(entails(S.Formula, binary("<=", toSMT(L), numeral(Least))));
  }
  EXPECT_GT(Relational, 20u);
}

TEST_F(PolyhedronTest, EntailmentRoundsToIntegers) {
  Polyhedron P;
  const LinearExpr N = P.fresh({0, 100}), Half = P.fresh({0, 100});
  P.assume(N - Half * 2, {0, 0});
  P.assume(N, {1, Infinite});
  EXPECT_TRUE(P.isAtMost(1, Half));
  EXPECT_FALSE(P.isAtMost(2, Half));
}

TEST_F(PolyhedronTest, ProjectionKeepsEverySolution) {
  for (unsigned I = 0; I < 100; ++I) {
    const Polyhedron Before = randomNonempty();
    const Symbol Dropped = Symbols[pick(0, 3)];
    Polyhedron After = Before;
    After.project([&](Symbol S) { return S != Dropped; });
    ASSERT_FALSE(After.find(Dropped));
    ASSERT_TRUE(entails(toSMT(Before), toSMT(After)));
  }
}

struct HullTest : NumericTest {
  /// Returns positions that are unchanged, incremented or unrelated.
  std::vector<ValuePair> randomPairs() {
    std::vector<ValuePair> Pairs;
    for (Symbol S : Symbols) {
      const LinearExpr Old =
          pick(0, 3) ? LinearExpr::symbol(S) : LinearExpr(pick(0, 2));
      const LinearExpr New[] = {Old, Old + 1, Old + pick(-3, 3), randomExpr(1)};
      Pairs.push_back({Old, New[pick(0, 3)], {-100, -1, 0, 1, 20, 100}});
    }
    return Pairs;
  }

  /// Checks that General, with each symbol replaced by Witness, holds in all of
  /// Specific and has the same values at each position.
  testing::AssertionResult covers(const Polyhedron &General,
                                  const Polyhedron &Specific,
                                  llvm::ArrayRef<ValuePair> Pairs,
                                  Naming Witness) {
    SMT Claim = toSMT(General, Witness);
    for (const ValuePair &P : Pairs)
      Claim = binary("and", Claim,
                     binary("=", toSMT(P.Old, Witness), toSMT(P.New)));
    return entails(toSMT(Specific), Claim);
  }
};

TEST_F(HullTest, CoversBothStates) {
  unsigned Constraints = 0;
  for (unsigned I = 0; I < 100; ++I) {
    const Polyhedron Old = randomNonempty(),
                     New = pick(0, 1) ? Old : randomNonempty();
    const std::vector<ValuePair> Pairs = randomPairs();
    std::vector<LinearExpr> Values;
    const Polyhedron Hull = hull(Old, New, Pairs, Widening(I % 4), Values);
    Constraints += Hull.constraints().size();

    for (const bool IsOld : {true, false}) {
      std::vector<ValuePair> Side;
      for (size_t J = 0; J < Pairs.size(); ++J)
        Side.push_back({Values[J], IsOld ? Pairs[J].Old : Pairs[J].New, {}});
      // A symbol of the hull is either unchanged or the value of a position.
      const auto Witness = [&](Symbol S) {
        for (const ValuePair &P : Side)
          if (!Old.find(S) && P.Old == LinearExpr::symbol(S))
            return toSMT(P.New);
        return variable(S);
      };
      ASSERT_TRUE(covers(Hull, IsOld ? Old : New, Side, Witness));
    }
  }
  EXPECT_GT(Constraints, 100u);
}

TEST_F(HullTest, InclusionIsSound) {
  unsigned Included = 0, Excluded = 0;
  for (unsigned I = 0; I < 150; ++I) {
    // Compare a polyhedron with a part of it, in either direction.
    Polyhedron Old = randomNonempty(), New = Old;
    const LinearExpr L = randomExpr();
    (pick(0, 1) ? Old : New).assume(L, randomBounds());
    if (Old.isEmpty() || New.isEmpty())
      continue;
    std::vector<ValuePair> Pairs;
    for (Symbol S : Symbols)
      Pairs.push_back(
          {LinearExpr::symbol(S), LinearExpr::symbol(S) + !pick(0, 15), {}});

    const std::optional<Substitution> Values = includes(Old, New, Pairs);
    ++(Values ? Included : Excluded);
    if (Values) {
      ASSERT_TRUE(covers(Old, New, Pairs,
                         [&](Symbol S) { return toSMT(Values->lookup(S)); }));
    }
  }
  EXPECT_GT(Included, 20u);
  EXPECT_GT(Excluded, 20u);
}

TEST_F(HullTest, FindsTheInvariantOfACountingLoop) {
  // Join `i = 0, left = n` with `i = 1, left = n - 1, n >= 1`.
  Polyhedron Old;
  const LinearExpr N = Old.fresh({0, 1000});
  Polyhedron New = Old;
  New.assume(N, {1, Infinite});
  std::vector<LinearExpr> Values;
  const Polyhedron Hull =
      hull(Old, New, {{N, N, {}}, {0, 1, {}}, {N, N - 1, {}}}, Widening::None,
           Values);
  EXPECT_TRUE(Hull.isEqual(Values[1] + Values[2], N));
  EXPECT_TRUE(Hull.isAtMost(Values[1], N));
}

} // namespace
} // namespace transver::linear
