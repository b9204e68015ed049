//===- CommandLine.cpp - Verifiers that are asked by a command ------------===//

#include "driver/engines/CommandLine.h"
#include "driver/engines/EngineError.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/Regex.h"

using namespace llvm;

namespace transver {
namespace {

const char Property[] = "CHECK( init(main()), LTL(G ! call(reach_error())) )\n";
const char Harness[] =
    "extern void __assert_fail(const char *, const char *, unsigned, const "
    "char *);\nextern void abort(void);\n"
    "void reach_error(void) { __assert_fail(\"0\", \"reach_error\", 0, "
    "\"reach_error\"); }\n"
    "void __VERIFIER_assume(int c) { if (!c) abort(); }\n";

/// The words of a command, in which `'…'` and `"…"` keep blanks.
std::vector<std::string> wordsOf(StringRef Command) {
  std::vector<std::string> Words;
  bool Inside = false;
  char Quote = 0;
  for (char C : Command) {
    if (!Quote && isSpace(C)) {
      Inside = false;
      continue;
    }
    if (!Inside)
      Words.emplace_back();
    Inside = true;
    if (Quote ? C == Quote : C == '\'' || C == '"')
      Quote = Quote ? 0 : C;
    else
      Words.back() += C;
  }
  return Words;
}

} // namespace

std::vector<std::string> commandOf(StringRef Line, Session &S,
                                   Answer &Failure) {
  if (!S.write("harness.c", Harness, Failure) ||
      !S.write("unreach-call.prp", Property, Failure))
    return {};
  (void)sys::fs::create_directory(S.file("out"));
  const std::pair<StringRef, std::string> Values[] = {
      {"{file}", S.T.Program},
      {"{harness}", S.file("harness.c")},
      {"{prp}", S.file("unreach-call.prp")},
      {"{out}", S.file("out")},
      {"{bits}", S.T.Is32 ? "32" : "64"},
      {"{model}", S.T.Is32 ? "ILP32" : "LP64"},
      {"{seconds}", std::to_string(std::max(1, static_cast<int>(S.left())))}};
  std::vector<std::string> Words = wordsOf(Line);
  for (std::string &Word : Words)
    for (const auto &[Name, Value] : Values)
      for (size_t At = Word.find(Name.str()); At != std::string::npos;
           At = Word.find(Name.str(), At + Value.size()))
        Word.replace(At, Name.size(), Value);
  if (Words.empty())
    Failure = Answer::failed("the engine's command is empty");
  return Words;
}

Answer readAnswer(StringRef Engine, const Session &S, const ProcessStatus &E,
                  StringRef True, StringRef False) {
  Regex IsTrue(True, Regex::IgnoreCase), IsFalse(False, Regex::IgnoreCase);
  SmallVector<StringRef, 64> Lines;
  StringRef(S.log()).split(Lines, '\n', -1, false);
  for (StringRef Line : llvm::reverse(Lines)) {
    if (IsFalse.match(Line))
      return Answer::alarm();
    if (IsTrue.match(Line))
      return Answer::proof();
  }
  return complaint(Engine, E, S.log());
}

} // namespace transver
