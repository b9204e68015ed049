//===- SameProgram.cpp - Does the build compile what Clang reads? ---------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/project/SameProgram.h"
#include "driver/support/Clang.h"
#include "driver/support/Files.h"
#include "driver/support/Limits.h"
#include "driver/support/Paths.h"
#include "shared/LineMarker.h"
#include "shared/Wildcards.h"
#include "clang/Basic/LangOptions.h"
#include "clang/Lex/Lexer.h"
#include "llvm/ADT/StringMap.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/Program.h"
#include <future>
#include <map>
#include <mutex>

using namespace llvm;

namespace transver {
namespace {

/// Keywords that only help the optimizer or silence a warning.
constexpr char HintKeywords[] =
    "__extension__ restrict __restrict __restrict__ inline __inline __inline__ "
    "_Noreturn _Nonnull _Nullable";
/// The attributes that change what a program does.
constexpr char EssentialAttributes[] =
    "*packed* *aligned* *cleanup* mode __mode__ *vector* *structor* *weak* "
    "alias "
    "__alias__ *ifunc* *section* *_struct* *storage_order* *transparent_union*";
/// The macros by which an expression can tell compilers apart.
constexpr char VersionMacros[] =
    "__GNUC__ __GNUC_MINOR__ __GNUC_PATCHLEVEL__ __VERSION__ __clang_major__ "
    "__clang_minor__ __clang_patchlevel__ __clang_version__";
/// Macros whose values differ between two runs, or with the spelling of a path.
const std::vector<std::string> FixedMacros = {
    "-w", "-D__FILE__=\"\"", "-D__BASE_FILE__=\"\"", "-D__TIME__=\"\"",
    "-D__DATE__=\"\""};

/// A token of the project's own files. It refers to a preprocessor's output.
struct SourceToken {
  StringRef Text;
  LineMarker Place;
};
using SourceTokens = std::vector<SourceToken>;

bool isPredefined(const LineMarker &Marker) {
  return Marker.IsSystemHeader || Marker.QuotedFile == "\"<built-in>\"";
}

/// Returns the project's part of \p Output, which has its directives. Each system
/// header is replaced by the directive that has included it. Only the project's part
/// sees the version of the build's compiler.
std::string withoutSystemHeaders(StringRef Output) {
  std::string Text, ToBuild, ToClang;
  StringRef Include;
  bool IsOwn = true;
  for (const StringRef Line : split(Output, '\n')) {
    if (std::optional<LineMarker> Marker = parseLineMarker(Line)) {
      if (Marker->EntersFile && IsOwn && Marker->IsSystemHeader)
        Text += ToClang + Include.str() + "\n" + ToBuild;
      if (Marker->EntersFile)
        Include = "";
      IsOwn = !isPredefined(*Marker);
      if (IsOwn && Marker->Line)
        Text += "#line " + utostr(Marker->Line) + " " +
                Marker->QuotedFile.str() + "\n";
    } else if (IsOwn && Line.take_front(strlen("#include")) == "#include") {
      Include = Line;
      Text += '\n';
    } else if (IsOwn) {
      Text += Line.str() + "\n";
    } else if (const std::string Name =
                   Line.split(' ').second.split(' ').first.str();
               Line.split(' ').first == "#define" &&
               matchesAny(Name, VersionMacros)) {
      const std::string Switch =
          "#pragma push_macro(\"" + Name + "\")\n" + Line.str() + "\n";
      Text += Switch;
      ToBuild += Switch;
      ToClang += "#pragma pop_macro(\"" + Name + "\")\n";
    }
  }
  return Text;
}

/// Returns the tokens of the preprocessed \p Output that are not in system headers.
SourceTokens lexOwnCode(const std::string &Output) {
  SourceTokens Tokens;
  LineMarker Place;
  const clang::LangOptions Language;
  for (const StringRef Line : split(Output, '\n')) {
    if (const std::optional<LineMarker> Marker = parseLineMarker(Line)) {
      Place = *Marker;
      continue;
    }
    if (!isPredefined(Place) &&
        (!matchesAny(Line.ltrim(), "#*") || Line.contains("pack"))) {
      const std::string Copy = Line.str();
      clang::Lexer Lexer({}, Language, Copy.c_str(), Copy.c_str(),
                         Copy.c_str() + Copy.size());
      for (clang::Token T; Lexer.LexFromRawLexer(T), T.isNot(clang::tok::eof);)
        Tokens.push_back({Line.take_front(Lexer.getCurrentBufferOffset())
                              .take_back(T.getLength()),
                          Place});
    }
    ++Place.Line;
  }
  return Tokens;
}

/// Returns the tokens from the bracket at the front of \p Tokens to its partner.
ArrayRef<SourceToken> bracketed(ArrayRef<SourceToken> Tokens) {
  size_t Count = 0;
  for (int Depth = 0; Count < Tokens.size() && (Depth > 0 || !Count); ++Count) {
    const StringRef Text = Tokens[Count].Text;
    Depth += (Text == "(" || Text == "[" || Text == "{") -
             (Text == ")" || Text == "]" || Text == "}");
  }
  return Tokens.take_front(Count);
}

/// Returns true if \p Tokens begin with the space-separated \p Words, and removes those.
bool consumeWords(ArrayRef<SourceToken> &Tokens, StringRef Words) {
  ArrayRef<SourceToken> Rest = Tokens;
  for (const StringRef Word : split(Words, ' ')) {
    if (Rest.empty() || Rest[0].Text != Word)
      return false;
    Rest = Rest.drop_front();
  }
  Tokens = Rest;
  return true;
}

/// Removes the hint at the front of \p Tokens. Returns false if there is none.
bool consumeHint(ArrayRef<SourceToken> &Tokens) {
  ArrayRef<SourceToken> Attribute = Tokens;
  if (ArrayRef<SourceToken> Standard = Tokens;
      consumeWords(Standard, "[ [") ||
      consumeWords(Attribute, "__attribute__")) {
    const ArrayRef<SourceToken> List = bracketed(Attribute);
    if (any_of(List, [](const SourceToken &T) {
          return matchesAny(T.Text, EssentialAttributes);
        }))
      return false;
    Tokens = Attribute.drop_front(List.size());
    return true;
  }
  static const auto Hints = to_vector<16>(split(HintKeywords, ' '));
  if (is_contained(Hints, Tokens[0].Text))
    return Tokens = Tokens.drop_front(), true;
  // Empty statements, which stand in for the attribute `fallthrough`.
  return consumeWords(Tokens, "do { } while ( 0 )") ||
         consumeWords(Tokens, "( ( void ) 0 )");
}

SourceTokens withoutHints(ArrayRef<SourceToken> Tokens) {
  SourceTokens Rest;
  while (!Tokens.empty())
    if (!consumeHint(Tokens)) {
      Rest.push_back(Tokens[0]);
      Tokens = Tokens.drop_front();
    }
  return Rest;
}

/// Removes the static functions that nothing names, as most in a header are.
SourceTokens withoutUnusedFunctions(ArrayRef<SourceToken> Tokens) {
  StringMap<unsigned> Mentions;
  for (const SourceToken &T : Tokens)
    ++Mentions[T.Text];
  SourceTokens Rest;
  while (!Tokens.empty()) {
    const size_t Head = Tokens[0].Text != "static"
                            ? 0
                            : Tokens
                                  .take_until([](const SourceToken &T) {
                                    return T.Text == "(" || T.Text == ";";
                                  })
                                  .size();
    if (Head && Mentions[Tokens[Head - 1].Text] == 1 &&
        Tokens[Head - 1].Text != "__attribute__") {
      const ArrayRef<SourceToken> Body =
          Tokens.drop_front(Head + bracketed(Tokens.drop_front(Head)).size());
      if (!Body.empty() && Body[0].Text == "{") {
        Tokens = Body.drop_front(bracketed(Body).size());
        continue;
      }
    }
    Rest.push_back(Tokens[0]);
    Tokens = Tokens.drop_front();
  }
  return Rest;
}

/// Returns where the preprocessed \p Ours first differs from \p Theirs.
std::optional<LineMarker> firstDifference(const std::string &Ours,
                                          const std::string &Theirs) {
  const SourceTokens A = withoutUnusedFunctions(withoutHints(lexOwnCode(Ours))),
                     B = withoutUnusedFunctions(
                         withoutHints(lexOwnCode(Theirs)));
  const auto [InA, InB] =
      std::mismatch(A.begin(), A.end(), B.begin(), B.end(),
                    [](const SourceToken &X, const SourceToken &Y) {
                      return X.Text == Y.Text;
                    });
  if (InA == A.end() && InB == B.end())
    return std::nullopt;
  return InA != A.end() ? InA->Place
         : A.empty()    ? LineMarker()
                        : A.back().Place;
}

std::optional<BuildDifference> compareWithBuild(const BuildCommand &Build,
                                                const std::string &NamedClang) {
  const std::string &File = Build.File;
  const Compilation Source = {{File}, Build.ClangFlags, NamedClang, ""};
  const ErrorOr<std::string> Compiler = sys::findProgramByName(Build.Words[0]);
  if (!Compiler || !sys::fs::can_execute(*Compiler))
    return std::nullopt;
  TemporaryDirectory Dir;
  std::string Clang;
  if (!Dir.createOrReport() || !findClang(clangPath(Source.Clang), Clang))
    return BuildDifference{File, 1, "it was not compared with the build"};
  std::string Problem;
  const auto Preprocess = [&](std::vector<std::string> Command,
                              ArrayRef<std::string> More, StringRef In) {
    append_range(Command, FixedMacros);
    append_range(Command, More);
    Command.insert(Command.end(), {"-E", "-o", Dir.file("output")});
    const ProcessStatus E = runProcess(Command, In, Dir.file("log"),
                                       Limits{after(120)}, {"LC_ALL=C"});
    if (!E.exitedWith(0) && Problem.empty())
      Problem = describe(E) + " of '" + Command[0] + "'";
    return E.exitedWith(0) ? readTrustedFile(Dir.file("output")) : "";
  };
  std::vector<std::string> Own = Build.Words,
                           Ours = lenientFlags(Source.ClangFlags),
                           Again = flagsForOutput(Source);
  Own[0] = *Compiler;
  Ours.insert(Ours.begin(), Clang);
  Again.insert(Again.begin(), Clang);
  const std::string Read = Preprocess(Ours, {File}, "");
  const std::string Selected =
      Preprocess(Own, {"-fdirectives-only", "-dD", "-dI"}, Build.Directory);
  if (const std::error_code Failure = writeWholeFile(
          Dir.file("selected.c"), withoutSystemHeaders(Selected)))
    Problem = Failure.message();
  const std::string Built = Preprocess(Again, {Dir.file("selected.c")}, "");
  const std::optional<LineMarker> At = firstDifference(Read, Built);
  if (!At && Problem.empty())
    return std::nullopt;
  // An old Clang lacks that option, but then its system headers are like ours.
  if (const std::string Plain = Preprocess(Own, {}, Build.Directory);
      !Read.empty() && !Plain.empty() && !firstDifference(Read, Plain))
    return std::nullopt;
  if (!Problem.empty())
    return BuildDifference{
        File, 1, "it could not be compared with the build: " + Problem};
  return BuildDifference{At->Line ? At->file() : File, std::max(At->Line, 1u),
                         "the build compiles other code here than Clang reads"};
}

} // namespace

std::optional<BuildDifference> findBuildDifference(const Compilation &Source) {
  static std::mutex Lock;
  static std::map<std::string,
                  std::shared_future<std::optional<BuildDifference>>>
      Known;
  for (const BuildCommand &Build : Source.Build) {
    std::unique_lock<std::mutex> Held(Lock);
    auto &Entry = Known[serialize(Build)];
    if (!Entry.valid())
      Entry = std::async(std::launch::deferred, compareWithBuild, Build,
                         Source.Clang);
    const auto Result = Entry;
    Held.unlock();
    if (Result.get())
      return Result.get();
  }
  return std::nullopt;
}

} // namespace transver
