//===- Samples.cpp - Sample inputs in a project ---------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/execution/Samples.h"
#include "driver/support/Limits.h"
#include "driver/support/Paths.h"
#include "harness/api/Names.h"
#include "shared/Wildcards.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/Path.h"
#include "llvm/Support/Program.h"
#include <cmath>
#include <map>

using namespace llvm;

namespace transver {

namespace {

constexpr size_t MaxScannedFiles = 10000, MaxScannedBytes = 1 << 20;

/// Maps SampleInput::Data to SampleInput::Path.
using SampleSet = std::map<std::string, std::string>;

/// Consumes an escape sequence after its backslash.
char takeEscape(StringRef &Text) {
  const bool IsHex = Text.consume_front("x");
  const StringRef Digits =
      Text.take_front(IsHex ? 2 : 3).take_while(IsHex ? isHexDigit : isDigit);
  if (unsigned Value; !Digits.getAsInteger(IsHex ? 16 : 8, Value)) {
    Text = Text.drop_front(Digits.size());
    return char(Value);
  }
  const char Letter = Text.empty() ? '\\' : Text.front();
  Text = Text.substr(1);
  const size_t Index = StringRef("abfnrtv").find(Letter);
  return Index == StringRef::npos ? Letter : "\a\b\f\n\r\t\v"[Index];
}

struct SampleCollector {
  const SampleSearch &Search;
  SampleSet Corpus = {}, Files = {}, Paragraphs = {}, Statements = {},
            Literals = {};
  uint64_t Scanned = 0, BytesRead = 0;

  /// A test script may need a framework that the sandbox lacks, but its lines and
  /// indented blocks often run alone. They are also far cheaper to mutate.
  void addStatements(StringRef Text) {
    constexpr size_t MinBytes = 8, MaxBytes = 400, MaxCount = 100000;
    const auto Add = [&](StringRef Part) {
      if (MinBytes <= Part.size() && Part.size() <= MaxBytes &&
          Statements.size() < MaxCount)
        Statements.emplace(Part.trim().str() + "\n", "");
    };
    const char *BlockBegin = Text.begin();
    for (const StringRef Line : split(Text, '\n')) {
      if (Line.contains('(') || Line.trim().contains(' '))
        Add(Line);
      if (Line.empty() || isSpace(Line[0]))
        continue;
      Add(StringRef(BlockBegin, Line.begin() - BlockBegin));
      BlockBegin = Line.end();
    }
  }

  void addFile(StringRef Path, StringRef Text) {
    const std::string Name = relativeTo(Search.Root, Path);
    (api::mentions(Name, "corp* seed*") ? Corpus : Files)
        .emplace(Text.take_front(Search.MaxBytes), Name);
    if (!Search.SplitsText || Text.contains('\0'))
      return;
    addStatements(Text);
    if (Text.size() < 2048)
      return;
    // A truncated script is a syntax error, but many of its paragraphs are not.
    for (size_t Begin = 0, End = 0;
         (End = Text.find("\n\n", End + 1)) < Text.size() - 2;)
      if (!isSpace(Text[End + 2]))
        Paragraphs.emplace(Text.slice(std::exchange(Begin, End), End)
                               .take_front(Search.MaxBytes),
                           "");
  }

  /// OSS-Fuzz expects a corpus as a ZIP file.
  void addArchive(const std::string &Path) {
    const ErrorOr<std::string> Unzip = sys::findProgramByName("unzip");
    TemporaryDirectory Dir;
    if (!Unzip || Dir.create())
      return;
    runProcess({*Unzip, "-qjn", Path}, Dir.path(), "/dev/null", {after(2)});
    for (const std::string &File : listDirectory(Dir.path()))
      addFile(Path + "/" + sys::path::filename(File).str(),
              readRegularFile(File));
  }

  void visit(const std::string &Path, bool IsTest, unsigned Depth) {
    const StringRef Name = sys::path::filename(Path);
    if (Search.OnlyDirectories && Depth && !IsTest && Name.contains('.'))
      return;
    Scanned += IsTest || Search.OnlyDirectories || !Name.contains('.');
    if (Scanned > MaxScannedFiles || BytesRead > Search.MaxBytesRead ||
        matchesAny(Name, ".* CMake* Makefile* README* LICENSE* *.o *.a *.so "
                         "*.sh *.py *.rb *.am *.cmake *.dict *.options"))
      return;
    IsTest |= Depth && isTestName(Name);
    if (sys::fs::is_directory(Path)) {
      // A repository may hold several projects, each with its tests.
      if (IsTest || Depth < (Search.OnlyDirectories ? 2 : 3))
        for (const std::string &Entry : listDirectory(Path))
          visit(Entry, IsTest, Depth + 1);
      return;
    }
    const StringRef Extension = Name.rsplit('.').second;
    IsTest |= Extension.size() > 1 && Name != "compile_commands.json" &&
              StringRef(Search.LibraryNames).contains_insensitive(Extension);
    if (matchesAny(Name, "*corpus.zip *seeds.zip"))
      return addArchive(Path);
    uint64_t Size;
    if (!IsTest || sys::fs::file_size(Path, Size))
      return;
    // The start of a large sample has its headers. An executable is a built test.
    const bool IsLarge = Size > MaxScannedBytes;
    const std::string Text =
        readRegularFile(Path, IsLarge ? Search.MaxBytes : Size);
    if (IsLarge && Text.find("\177ELF") == 0)
      return;
    BytesRead += Text.size();
    // The encoding may be a format that the project reads.
    if (Extension == "uu" && Text.size() < 256)
      addFile(Path, Text);
    if (!matchesAny(Name, "*.c *.h *.cc *.cpp *.inc"))
      return addFile(StringRef(Path).rsplit(".uu").first, uudecode(Text));
    for (const std::string &Literal : literalsIn(Text))
      if (Literal.size() > 2)
        Literals.emplace(Literal.substr(0, Search.MaxBytes), "");
  }
};

} // namespace

std::string uudecode(StringRef Text) {
  const size_t Begin = Text.take_front(512).find("begin ");
  if (Begin == StringRef::npos ||
      Text.substr(Begin + 6).take_while(isDigit).size() < 3)
    return Text.str();
  std::string Data;
  for (const StringRef Line :
       drop_begin(split(Text.substr(Begin).split("\nend").first, '\n'))) {
    const auto Digit = [&](size_t I) {
      return I < Line.size() ? unsigned(Line[I] - ' ') % 64 : 0;
    };
    for (size_t I = 0; I < Digit(0); ++I) {
      const size_t At = 1 + I * 8 / 6;
      Data += char((Digit(At) << 6 | Digit(At + 1)) >> (4 - I * 8 % 6));
    }
  }
  return Data;
}

std::vector<std::string> literalsIn(StringRef Source) {
  std::vector<std::string> Literals;
  for (bool FollowsString = false;
       !(Source = Source.ltrim(" \t\r\n\\")).empty();) {
    const bool IsBlockComment = Source.consume_front("/*");
    if (IsBlockComment || Source.consume_front("//") ||
        Source.consume_front("#include")) {
      Source = Source.split(IsBlockComment ? "*/" : "\n").second;
      continue;
    }
    const char Quote = Source.front();
    Source = Source.drop_front();
    if (Quote == '\'' || (Quote == '"' && !FollowsString))
      Literals.emplace_back();
    FollowsString = Quote == '"';
    while ((Quote == '"' || Quote == '\'') && !Source.empty()) {
      const char Next = Source.front();
      Source = Source.drop_front();
      if (Next == Quote || Next == '\n')
        break;
      Literals.back() += Next == '\\' ? takeEscape(Source) : Next;
    }
  }
  return Literals;
}

bool isTestName(StringRef Name) {
  return api::mentions(Name, "test* *test *tests example* sample* demo* bench* "
                             "fuzz* corpus seeds fixtures");
}

std::string projectRoot(ArrayRef<std::string> Files) {
  std::string Root = realPath(Files.front());
  const auto IsOutside = [&](StringRef File) {
    return sys::path::is_absolute(relativeTo(Root, realPath(File)));
  };
  while (sys::path::has_parent_path(Root) &&
         (any_of(Files, IsOutside) ||
          matchesAny(sys::path::filename(Root), "src source lib include")))
    Root = sys::path::parent_path(Root).str();
  return Root;
}

std::vector<size_t> findRelated(ArrayRef<SampleInput> Texts, StringRef Topic,
                                size_t Count) {
  constexpr size_t MaxWords = 40;
  std::map<std::string, std::vector<size_t>> Mentioning;
  for (const std::string &Word : api::wordsOf(Topic))
    if (Word.size() > 2 && Mentioning.size() < MaxWords)
      Mentioning.try_emplace(Word);
  for (size_t I = 0; I < Texts.size() && !Mentioning.empty(); ++I) {
    const std::string Text =
        StringRef(Texts[I].Path + " " + Texts[I].Data).lower();
    for (auto &[Word, Found] : Mentioning)
      if (StringRef(Text).contains(Word))
        Found.push_back(I);
  }
  std::map<size_t, double> Scores;
  for (const auto &[Word, Found] : Mentioning)
    for (const size_t I : Found)
      Scores[I] += std::log(double(Texts.size()) / double(Found.size())) *
                   (api::mentions(Texts[I].Path, Word) ? 2 : 1);
  std::vector<size_t> Best;
  append_range(Best, make_first_range(Scores));
  llvm::sort(Best, [&](size_t A, size_t B) {
    return std::tuple(-Scores[A], Texts[A].Data.size(), A) <
           std::tuple(-Scores[B], Texts[B].Data.size(), B);
  });
  Best.resize(std::min(Best.size(), Count));
  return Best;
}

std::vector<SampleInput> collectSamples(const SampleSearch &Search) {
  SampleCollector Collected{Search};
  if (!Search.Root.empty())
    Collected.visit(Search.Root, /*IsTest=*/false, 0);
  std::vector<SampleInput> Samples;
  for (const SampleSet *Set :
       {&Collected.Corpus, &Collected.Files, &Collected.Paragraphs,
        &Collected.Statements, &Collected.Literals}) {
    constexpr size_t MaxOnTopic = 24;
    std::vector<SampleInput> All;
    for (const auto &[Data, Path] : *Set)
      All.push_back({Data, Path});
    for (const size_t I : findRelated(All, Search.Topic, MaxOnTopic))
      All[I].IsOnTopic = true;
    const size_t Stride =
        All.size() * (Set == &Collected.Statements ? 8 : 1) / Search.MaxCount +
        1;
    for (size_t I = 0; I < All.size(); ++I)
      if (All[I].IsOnTopic || I % Stride == 0)
        Samples.push_back(std::move(All[I]));
  }
  for (const std::string &Dir : Search.CorpusDirs)
    for (const std::string &File : listDirectory(realPath(Dir)))
      Samples.push_back({readRegularFile(File).substr(0, UINT16_MAX), File});
  return Samples;
}

} // namespace transver
