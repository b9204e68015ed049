//===- TestCommands.cpp - How the tests run a program ---------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/fuzzing/TestCommands.h"
#include "driver/execution/Samples.h"
#include "driver/support/Files.h"
#include "driver/support/Paths.h"
#include "shared/Wildcards.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/Path.h"

using namespace llvm;

namespace transver {

/// Adds the command whose arguments start \p Rest.
static void addCommand(StringRef Rest, TestCommands &Found) {
  constexpr size_t MaxBytes = 200;
  SmallVector<StringRef> Words;
  SplitString(Rest.take_front(MaxBytes).take_until(
                  [](char C) { return StringRef("|;&>`\n").contains(C); }),
              Words);
  std::vector<StringRef> Arguments;
  StringRef Extension;
  for (StringRef Word : Words) {
    Word = Word.trim("\"'\\<");
    if (Word.empty() || Word == "2")
      continue;
    const StringRef Own = sys::path::extension(Word);
    const bool IsFile =
        Word[0] == '$' || (Word[0] != '-' && Own.size() > 1 && isAlpha(Own[1]));
    const bool IsOutput =
        !Arguments.empty() && matchesAny(Arguments.back(), "-o --output");
    if (IsFile && !IsOutput)
      Extension = Own;
    Arguments.push_back(IsOutput ? "output" : IsFile ? "@@" : Word);
  }
  if (any_of(Arguments, [](StringRef Word) { return matchesAny(Word, "-*"); }))
    Found.emplace(join(Arguments, " "), Extension);
}

TestCommands findTestCommands(const std::string &Root, StringRef Program) {
  constexpr size_t MaxCommands = 200, MaxFiles = 2000, MaxBytes = 256 << 10;
  TestCommands Found;
  size_t Count = 0;
  for (const std::string &File : filesBelow(Root)) {
    if (!isTestName(relativeTo(Root, File)) ||
        matchesAny(File, "*.c *.h *.o") || ++Count > MaxFiles)
      continue;
    const std::string Text = readRegularFile(File, MaxBytes);
    // A script often has the program's path in a variable of that name.
    const std::string Lower = StringRef(Text).lower(), Name = Program.lower();
    for (size_t At = 0; Found.size() < MaxCommands &&
                        (At = Lower.find(Name, At)) != std::string::npos;
         ++At)
      if (StringRef Rest =
              StringRef(Text).substr(At + Name.size()).ltrim("})\"");
          (!At || !isAlnum(Text[At - 1])) && Rest.consume_front(" "))
        addCommand(Rest, Found);
  }
  return Found;
}

} // namespace transver
