//===- LibraryTableTest.cpp - Tests of the description of the C library ---===//
// SPDX-License-Identifier: Apache-2.0

#include "shared/LibraryTable.h"
#include "shared/Traits.h"
#include "gtest/gtest.h"

namespace transver {
namespace {

TEST(LibraryTable, PatternsCoverFamilies) {
  const LibraryTable Table("thread-library: pthread_* call_once\n");
  EXPECT_TRUE(Table.has("pthread_join", Trait::IsInThreadLibrary));
  EXPECT_TRUE(Table.has("call_once", Trait::IsInThreadLibrary));
  EXPECT_FALSE(Table.has("my_pthread_join", Trait::IsInThreadLibrary));
  EXPECT_FALSE(Table.has("pthread_join", Trait::Waits));
}

TEST(LibraryTable, UsersNameEachFunction) {
  LibraryTable Table("");
  EXPECT_TRUE(Table.add("no-capture: log_*\n").has_value());
  EXPECT_FALSE(Table.has("log_line", Trait::NoCapture));
}

TEST(LibraryTable, DecoratedNamesShareTheirRow) {
  EXPECT_TRUE(has("__builtin___memcpy_chk", External::Fills));
  EXPECT_TRUE(has("__isoc99_sscanf", Trait::Scans));
  EXPECT_TRUE(has("__builtin_expect", External::Pure));
  EXPECT_FALSE(has("expect", External::Pure));
}

} // namespace
} // namespace transver
