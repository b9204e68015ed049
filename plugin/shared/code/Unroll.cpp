//===- Unroll.cpp - Helpers without loops ---------------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "shared/code/Unroll.h"
#include "llvm/ADT/Twine.h"
#include "llvm/Support/Regex.h"

using namespace llvm;

namespace transver::c {

/// Returns the statement with which \p Text starts. It has no `else`.
static StringRef firstStatement(StringRef Text) {
  int Depth = 0;
  for (size_t I = 0; I < Text.size(); ++I) {
    Depth +=
        (Text[I] == '(' || Text[I] == '{') - (Text[I] == ')' || Text[I] == '}');
    if (!Depth && (Text[I] == ';' || Text[I] == '}'))
      return Text.take_front(I + 1);
  }
  return Text;
}

Code unroll(const Code &Text, uint64_t Max) {
  if (Max > MaxUnrolled)
    return Text;
  static const Regex Head(
      "for \\((i[0-9]*) = 0; i[0-9]* < ([^;]*); i[0-9]*\\+\\+\\) ");
  std::string Result = Text.str();
  for (SmallVector<StringRef, 3> Parts; Head.match(Result, &Parts);) {
    uint64_t Bound;
    if (Parts[2].getAsInteger(10, Bound) || Bound > Max)
      Bound = Max;
    unsigned Copies = 4;
    while (Copies < Bound)
      Copies *= 4;
    const size_t Begin = Parts[0].data() - Result.data();
    const StringRef Body =
        firstStatement(StringRef(Result).substr(Begin + Parts[0].size()));
    const size_t Size = Parts[0].size() + Body.size();
    const std::string Use = ("__transver_for" + Twine(Copies) + "(" + Parts[1] +
                             ", " + Parts[2] + ", " + Body + ");")
                                .str();
    // The macro and its semicolon are two statements.
    const StringRef Rest = StringRef(Result).substr(Begin + Size).ltrim();
    const bool MayPrecedeElse = Rest.empty() || Rest.take_front(4) == "else";
    Result.replace(Begin, Size, MayPrecedeElse ? "{ " + Use + " }" : Use);
  }
  return statements("$0", Result);
}

std::vector<std::pair<std::string, std::string>>
unrollingMacros(StringRef Text) {
  std::vector<std::pair<std::string, std::string>> Macros;
  if (!Text.contains("__transver_for"))
    return Macros;
  std::string Steps = "if (i < (n)) { __VA_ARGS__ } i++;";
  for (unsigned Copies = 4; Copies <= MaxUnrolled; Copies *= 4) {
    Steps = "__transver_x4(" + Steps + ")";
    if (const std::string Name =
            "__transver_for" + std::to_string(Copies) + "(";
        Text.contains(Name))
      Macros.push_back({Name + "i, n, ...)", "{ i = 0; " + Steps + " }"});
  }
  if (!Macros.empty())
    Macros.push_back({"__transver_x4(...)",
                      "__VA_ARGS__ __VA_ARGS__ __VA_ARGS__ __VA_ARGS__"});
  if (Text.contains(LimitMacro))
    Macros.push_back({LimitMacro + std::string("()"), "(void)0"});
  return Macros;
}

} // namespace transver::c
