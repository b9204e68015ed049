//===- ResultTest.cpp - Tests for results and their reports ---------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/report/Reports.h"
#include "llvm/Support/FormatVariadic.h"
#include "gtest/gtest.h"

namespace transver {

namespace {

TargetResult targetWith(std::initializer_list<Status> Statuses) {
  TargetResult Target;
  for (const Status S : Statuses) {
    PropertyResult &R = Target.Properties.emplace_back();
    R.Property = "p" + llvm::utostr(Target.Properties.size());
    R.S = S;
  }
  return Target;
}

TEST(Result, IsProvedOnlyIfEveryPropertyIs) {
  EXPECT_EQ(targetWith({}).status(), IsUnknown);
  EXPECT_EQ(targetWith({IsTrue, IsTrue}).status(), IsTrue);
  EXPECT_EQ(targetWith({IsTrue, IsUnknown}).status(), IsUnknown);
  EXPECT_EQ(targetWith({IsTrue, IsError}).status(), IsUnknown);
  EXPECT_EQ(targetWith({IsError, IsFalse, IsTrue}).status(), IsFalse);
}

TEST(Result, SurvivesSerialization) {
  TargetResult Target = targetWith({IsFalse});
  Target.File = std::string("\xff\0.c", 4);
  Target.CoveredPercent = 0;
  Target.addViolation(Target.Properties[0]);
  const TargetResult Copy =
      deserialize<TargetResult>(serialize(Target)).value_or(TargetResult());
  EXPECT_EQ(Copy.File, Target.File);
  EXPECT_EQ(Copy.CoveredPercent, 0u);
  EXPECT_EQ(Copy.violations().size(), 2u);
}

TEST(Result, MissingFieldIsNoProof) {
  std::string Text = serialize(targetWith({IsFalse}));
  Text.replace(Text.find("\"S\""), 3, "\"X\"");
  EXPECT_FALSE(deserialize<TargetResult>(Text));
}

TEST(Result, DetailReachesEveryReport) {
  for (const Status S : {IsTrue, IsFalse, IsUnknown}) {
    TargetResult Target = targetWith({S});
    PropertyResult &R = Target.Properties[0];
    R.NextStep = "needle";
    std::string Text;
    llvm::raw_string_ostream OS(Text);
    printResult({}, R, OS);
    const auto Print = [](const llvm::json::Value &V) {
      return llvm::formatv("{0}", V).str();
    };
    for (const std::string &Report :
         {Text, Print(asJSON(R)), Print(asJSON(Target)),
          Print(asJSON(R, /*IsForPage=*/true)["details"]), asJUnit({}, Target)})
      EXPECT_NE(Report.find("needle"), std::string::npos) << Report;
    EXPECT_EQ(asSARIF({}, Target).find("needle") != std::string::npos,
              S == IsFalse || S == IsError);
  }
}

} // namespace

} // namespace transver
