//===- ProjectTest.cpp - Tests of reading projects and their changes ------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/execution/Samples.h"
#include "driver/fuzzing/Workers.h"
#include "driver/project/Change.h"
#include "driver/project/SourceScan.h"
#include "driver/support/CompileCache.h"
#include "driver/support/TimeSharing.h"
#include "harness/api/Names.h"
#include "shared/Wildcards.h"
#include "gtest/gtest.h"

namespace transver {
namespace {

using Words = std::vector<std::string>;

TEST(Patterns, PartsDoNotOverlap) {
  EXPECT_TRUE(matchesAny("abab", "a*b*ab"));
  EXPECT_TRUE(matchesAny("", "**"));
  EXPECT_FALSE(matchesAny("aba", "ab*ba"));
  EXPECT_FALSE(matchesAny("abab", "a*ba*ab"));
}

TEST(Patterns, ManyStarsDoNotBacktrack) {
  EXPECT_FALSE(matchesAny(std::string(99, 'a'), std::string(99, '*') + "b*"));
}

TEST(CompileCache, ReadsEscapedPrerequisites) {
  EXPECT_EQ(parseDependencyFile("output: a.c b\\ c.h \\\n  d$$\\#.h\ne.h:\n"),
            (Words{"a.c", "b c.h", "d$#.h"}));
}

TEST(CompileCache, FindsHeadersInConditionsAndMacros) {
  const auto Names = headerNamesIn(
      "#if A < 1 && \\\n __has_include(<a/b>)\n#define C \"c.h\"\nf(\"d.h\");");
  EXPECT_TRUE(llvm::is_contained(Names, "a/b"));
  EXPECT_TRUE(llvm::is_contained(Names, "c.h"));
  EXPECT_FALSE(llvm::is_contained(Names, "d.h"));
}

TEST(SourceScan, TellsDefinitionsFromUses) {
  EXPECT_TRUE(mayDefine("int\nmain (void)\n{", "main"));
  EXPECT_TRUE(mayDefine("main(n) int n; {", "main"));
  EXPECT_FALSE(
      mayDefine("int main(void); void domain(void) { main(); }", "main"));
}

TEST(SourceScan, FindsTheBranchThatAsserts) {
  EXPECT_EQ(assertionSwitches("#ifndef X_DEBUG\n#define ok(c)\n#else\n#define "
                              "ok(c) \\\n assert(c)\n#endif\n"),
            Words{"X_DEBUG"});
  EXPECT_EQ(assertionSwitches("#ifdef X_DEBUG\n#define ok(c)\n#else\n#define "
                              "ok(c) assert(c)\n#endif\n"),
            Words{});
  EXPECT_EQ(assertionSwitches("#if defined(WIN32)\n#define ok(c) assert(c)\n"),
            Words{});
}

TEST(SourceScan, AvoidsTheBranchThatStubsAssert) {
  EXPECT_EQ(
      assertionSwitches(
          "#ifndef DEBUG_H\n#if (X_DEBUG>=1)\n#include <assert.h>\n#else\n"
          "#define assert(c) 0 /* no assert */\n#endif\n"),
      Words{"X_DEBUG"});
}

TEST(Samples, DecodesOnlyUuencodedFiles) {
  EXPECT_EQ(uudecode("begin 644 a\n#0V%T\n`\nend\n"), "Cat");
  EXPECT_EQ(uudecode("begin x := 1 end"), "begin x := 1 end");
}

TEST(Change, AnAddedLineIsNoFileName) {
  const auto Files =
      parseDiff("diff --git a a\n+++ a\n@@ -1 +1 @@\n+++ i;\n@@ -8,2 +7,0 @@\n",
                {"M\0a\0", 4})
          .Files;
  ASSERT_EQ(Files.size(), 1u);
  EXPECT_EQ(Files.at("a").at(1).First, 7u);
  EXPECT_EQ(Files.at("a").at(1).Last, 8u);
}

TEST(Change, RelocatesOnlyPaths) {
  const Compilation Moved =
      relocate({{"a.c"}, {"-Ib", "-iquote", "c", "-Dd/e"}, "", ""},
               [](llvm::StringRef Path) { return "/" + Path.str(); });
  EXPECT_EQ(Moved.Files, Words{"/a.c"});
  EXPECT_EQ(Moved.ClangFlags, (Words{"-I/b", "-iquote", "/c", "-Dd/e"}));
}

TEST(Workers, TheChangeIsFavoredButNobodyStarves) {
  api::Harness H;
  H.addEntryPoint(api::EntryKind::FuzzTarget, "a");
  H.addEntryPoint(api::EntryKind::Program, "b");
  std::vector<FuzzWorker> Workers = planWorkers(H, /*Jobs=*/1);
  ASSERT_EQ(Workers.size(), 2u);
  CampaignWorker Reported[2] = {};
  Reported[1].Executions = 1;
  Reported[1].Proximity = CampaignChangedLine;
  TimeSharing Sharing(/*Jobs=*/1);
  unsigned Turns = 0;
  for (unsigned I = 0; I < 1000; ++I) {
    for (const int Id : {0, 1})
      Sharing.set(Id, Workers[Id].weight(Reported[Id]));
    const int Running = Sharing.advance(0.1 * I).at(0);
    Workers[Running].update(Reported[Running], 0.1);
    Turns += Running;
  }
  EXPECT_GT(Turns, 800u);
  EXPECT_LT(Turns, 980u);
}

} // namespace
} // namespace transver
