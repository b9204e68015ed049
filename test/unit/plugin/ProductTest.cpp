//===- ProductTest.cpp - Tests for the product with an automaton ----------===//
// SPDX-License-Identifier: Apache-2.0

#include "Parsing.h"
#include "gtest/gtest.h"

namespace transver {

namespace {

/// Returns the states that react at each site, and `?` if the site is dynamic.
std::string sitesOf(const std::string &Source) {
  const TestAutomaton Lock("STATE A : MATCH {lock()} -> GOTO B; STATE B : "
                           "MATCH {unlock()} -> GOTO A;");
  const Automaton &A = Lock.Parsed.Automata.at(0);
  std::string Text;
  withUnit("void lock(void), unlock(void); int x;" + Source, [&](UnitCFAs &Unit,
                                                                 auto &) {
    buildProduct(
        Unit, Observation{&A}, [](auto &) {}, [](unsigned) { return true; },
        [&](const CFA &, std::vector<Site> &Sites) {
          for (const Site &S : Sites) {
            for (const Reaction &R : S.Reactions)
              for (const unsigned Q : R.States)
                Text += A.States[Q].Name;
            Text += S.Dynamic ? "? " : " ";
          }
        });
  });
  return Text;
}

TEST(Product, OnlyReachableStatesReact) {
  EXPECT_EQ(sitesOf("int main() { unlock(); lock(); lock(); unlock(); }"),
            "A B ");
}

TEST(Product, JoinMakesASiteDynamic) {
  EXPECT_EQ(sitesOf("int main() { if (x) lock(); unlock(); }"), "A B? ");
}

TEST(Product, StatesFlowAlongBackEdges) {
  EXPECT_EQ(sitesOf("int main() { while (x) lock(); }"), "A? ");
}

TEST(Product, StatesReturnFromRecursiveCalls) {
  EXPECT_EQ(sitesOf("static void take(void) { if (x--) take(); else lock(); }"
                    "int main() { take(); unlock(); }"),
            "A B ");
}

} // namespace

} // namespace transver
