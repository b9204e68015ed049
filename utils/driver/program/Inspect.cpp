//===- Inspect.cpp - Literals of a program --------------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/program/Inspect.h"
#include "shared/LineMarker.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace transver {

namespace {

/// Calls \p Do for each line of \p Text outside system headers.
void forOwnLines(StringRef Text, function_ref<void(StringRef)> Do) {
  bool InHeader = false;
  for (StringRef Line : split(Text, '\n')) {
    if (const std::optional<LineMarker> Marker = parseLineMarker(Line))
      InHeader = Marker->IsSystemHeader;
    else if (!InHeader)
      Do(Line);
  }
}

/// Adds the integer literals in \p Text, and their neighboring values, to
/// T.Constants. Scans only the lines that contain instrumentation if \p InWoven
/// is true, and only the other lines otherwise.
void findConstants(StringRef Text, bool InWoven, Task &T) {
  forOwnLines(Text, [&](StringRef Line) {
    if (Line.contains("__transver_") != InWoven)
      return;
    for (size_t I = 0; I < Line.size() && T.Constants.size() < 40;) {
      if (!isDigit(Line[I])) {
        // Skip digits within identifiers.
        bool IsWord = isAlpha(Line[I]) || Line[I] == '_';
        ++I;
        while (IsWord && I < Line.size() &&
               (isAlnum(Line[I]) || Line[I] == '_'))
          ++I;
        continue;
      }
      size_t End = I;
      while (End < Line.size() && isAlnum(Line[End]))
        ++End;
      long long Value;
      if (!Line.slice(I, End).rtrim("uUlL").getAsInteger(0, Value))
        for (uint64_t Bits : {uint64_t(Value), uint64_t(Value) + 1,
                              uint64_t(Value) - 1, -uint64_t(Value)}) {
          auto Near = static_cast<long long>(Bits);
          if (std::string Word = std::to_string(Near);
              (Near < -1 || Near > 2) && !is_contained(T.Constants, Word))
            T.Constants.push_back(Word);
        }
      I = End;
    }
  });
}

/// Collects the string and character literals outside system headers.
void findLiterals(StringRef Text, Task &T) {
  forOwnLines(Text, [&](StringRef Line) {
    for (size_t I = 0; I < Line.size() && T.Literals.size() < 200; ++I) {
      char Quote = Line[I];
      if (Quote != '"' && Quote != '\'')
        continue;
      size_t End = I + 1;
      while (End < Line.size() && Line[End] != Quote)
        End += Line[End] == '\\' ? 2 : 1;
      if (End >= Line.size())
        return;
      StringRef Literal = Line.slice(I, End + 1);
      std::string Word =
          Quote == '"' ? Literal.str() : "(char[]){" + Literal.str() + ", 0}";
      if (Literal.size() > 2 && Literal.size() < 80 &&
          !Literal.contains("transver") && !is_contained(T.Literals, Word))
        T.Literals.push_back(std::move(Word));
      I = End;
    }
  });
}

} // namespace

void collectLiterals(StringRef Text, Task &T) {
  findLiterals(Text, T);
  // The number of constants is limited, so scan the lines without
  // instrumentation first. Instrumented lines are scanned too, because they
  // also contain user code.
  findConstants(Text, /*InWoven=*/false, T);
  findConstants(Text, /*InWoven=*/true, T);
}

} // namespace transver
