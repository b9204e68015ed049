//===- WitnessFileTest.cpp - Tests for the YAML witness reader ------------===//
// SPDX-License-Identifier: Apache-2.0

#include "shared/WitnessFile.h"
#include "gtest/gtest.h"

namespace transver::witness {
namespace {

TEST(WitnessFile, ReadsSegmentsWithKeysInAnyOrder) {
  const std::string Text = R"(
- content:
  - segment:
    - waypoint:
        type: branching
        action: avoid
        constraint: {value: "true"}
        location: {file_name: a.c, line: 5, column: 3}
    - waypoint: {type: target, action: follow, location: {line: 9}}
  - segment: []
  entry_type: violation_sequence
  metadata:
    task: {input_files: [a.c, b.c], input_file_hashes: {a.c: 12ab, c.c: 34}}
)";
  const File F = parse(Text);
  EXPECT_TRUE(F.SyntaxErrors.empty() && F.FormatErrors.empty());
  ASSERT_EQ(F.Entries.size(), 1u);
  const Entry &E = F.Entries[0];
  EXPECT_EQ(E.InputHashes, std::vector<std::string>{"12ab"});
  ASSERT_EQ(E.Segments.size(), 2u);
  ASSERT_EQ(E.Segments[0].size(), 2u);
  const Waypoint &W = E.Segments[0][0];
  EXPECT_EQ(W.Action.Text, "avoid");
  EXPECT_EQ(W.Constraint, "true");
  EXPECT_EQ(W.At.File, "a.c");
  EXPECT_EQ(W.At.Line, 5u);
  EXPECT_EQ(W.At.Column, 3u);
  EXPECT_EQ(W.Type.Begin, Text.find("branching"));
  EXPECT_EQ(E.Segments[0][1].At.Column, 0u);
}

TEST(WitnessFile, ReadsInvariantsInBlockScalars) {
  const File F = parse(R"(
- entry_type: invariant_set
  content:
  - invariant:
      type: loop_invariant
      format: c_expression
      location: {file_name: a.c, line: 4, function: main}
      value: |
        i <= n
)");
  ASSERT_EQ(F.Entries.size(), 1u);
  ASSERT_EQ(F.Entries[0].Invariants.size(), 1u);
  const Invariant &I = F.Entries[0].Invariants[0];
  EXPECT_EQ(I.Type, "loop_invariant");
  EXPECT_EQ(I.Value, "i <= n");
  EXPECT_EQ(I.At.Function, "main");
}

TEST(WitnessFile, LocatesFormatErrors) {
  const std::string Text =
      "- content: [{segment: [{waypoint: {location: {line: five}}}, other]}]";
  const File F = parse(Text);
  ASSERT_EQ(F.FormatErrors.size(), 2u);
  EXPECT_EQ(F.FormatErrors[0].Text, "expected a number");
  EXPECT_EQ(F.FormatErrors[0].Begin, Text.find("five"));
  EXPECT_EQ(F.FormatErrors[1].Text, "expected a waypoint");
  EXPECT_EQ(parse("a: b").FormatErrors.size(), 1u);
}

TEST(WitnessFile, RejectsInvalidYAML) {
  const File F = parse("- entry_type: \"open");
  EXPECT_FALSE(F.SyntaxErrors.empty());
  EXPECT_TRUE(F.Entries.empty());
}

TEST(WitnessFile, RejectsDeepNestingWithoutOverflowingTheStack) {
  EXPECT_EQ(parse(std::string(1000000, '[')).SyntaxErrors.size(), 1u);
}

} // namespace
} // namespace transver::witness
