//===- CorpusTest.cpp - Tests for keeping a corpus ------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/execution/Corpus.h"
#include "driver/support/Paths.h"
#include "driver/support/Process.h"
#include "llvm/Support/FileSystem.h"
#include "gtest/gtest.h"
#include <set>

namespace transver {
namespace {

TEST(CorpusMirror, FollowsAReplacementAndKeepsEarlierInputs) {
  TemporaryDirectory From, To;
  ASSERT_FALSE(From.create() || To.create());
  writeCorpusFile(To.path(), "earlier");
  writeCorpusFile(From.path(), "long input");
  CorpusMirror Mirror(From.path(), To.path(), 100);
  Mirror.update();
  ASSERT_EQ(listDirectory(To.path()).size(), 2u);
  ASSERT_FALSE(llvm::sys::fs::remove(listDirectory(From.path())[0]));
  writeCorpusFile(From.path(), "reduced");
  Mirror.update();
  Mirror.update();
  std::set<std::string> Kept;
  for (const std::string &File : listDirectory(To.path()))
    Kept.insert(readRegularFile(File));
  EXPECT_EQ(Kept, std::set<std::string>({"earlier", "reduced"}));
}

} // namespace
} // namespace transver
