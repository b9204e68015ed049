//===- LoopDetectionTest.cpp - Tests for the loop heads of a CFA ----------===//
// SPDX-License-Identifier: Apache-2.0

#include "Parsing.h"
#include "gtest/gtest.h"

namespace transver {

namespace {

/// Returns the label or statement, and the depth, of each loop head.
std::string headsOf(const std::string &Body) {
  std::string Heads;
  withUnit("void f(int x) {" + Body + "}", [&](UnitCFAs &Unit, auto &) {
    for (const Location &L : Unit.get(0).Locations)
      if (L.IsLoopHead)
        Heads += (L.Loop    ? L.Loop->getStmtClassName()
                  : L.Label ? L.Label->getNameAsString()
                            : "?") +
                 ":" + std::to_string(L.LoopDepth) + " ";
  });
  return Heads;
}

TEST(LoopDetection, NestedLoopsHaveTheirOwnHeads) {
  EXPECT_EQ(headsOf("while (x) for (; x > 1; x--); do x++; while (x);"),
            "WhileStmt:0 ForStmt:1 DoStmt:0 ");
}

TEST(LoopDetection, StatementWithoutCycleIsNoLoop) {
  EXPECT_EQ(headsOf("do x++; while (0); while (x) break;"), "");
}

TEST(LoopDetection, IrreducibleLoopStartsAtItsFirstLabel) {
  EXPECT_EQ(headsOf("if (x) goto b; a: x++; b: if (x) goto a;"), "a:0 ");
}

TEST(LoopDetection, DuffsDeviceStartsAtItsStatement) {
  EXPECT_EQ(
      headsOf("switch (x) { case 0: do { x++; case 1: x++; } while (x); }"),
      "DoStmt:0 ");
}

TEST(LoopDetection, EachComputedTargetIsAHead) {
  EXPECT_EQ(headsOf("void *to[] = {&&a, &&b}; a: x++; b: goto *to[x & 1];"),
            "a:0 b:0 ");
}

} // namespace

} // namespace transver
