//===- Samples.cpp - Sample inputs in a project ---------------------------===//

#include "driver/execution/Samples.h"
#include "driver/support/Paths.h"
#include "harness/api/Names.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/Path.h"
#include <set>

using namespace llvm;

namespace transver {

namespace {

constexpr size_t MaxSampleBytes = 8192, MaxSamples = 400,
                 MaxScannedFiles = 5000;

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
  std::set<std::string> Files = {}, Literals = {};
  uint64_t Scanned = 0, BytesRead = 0;

  void visit(const std::string &Path, bool IsTest, unsigned Depth) {
    const StringRef Name = sys::path::filename(Path);
    if (Search.OnlyDirectories && Depth && !IsTest && Name.contains('.'))
      return;
    if (++Scanned > MaxScannedFiles || BytesRead > Search.MaxBytesRead ||
        api::matches(Name, ".* CMake* Makefile* README* LICENSE* *.o *.a *.so "
                           "*.sh *.py *.rb *.am *.cmake"))
      return;
    IsTest |= Depth && isTestName(Name);
    if (sys::fs::is_directory(Path)) {
      if (IsTest || Depth < 2)
        for (const std::string &Entry : listDirectory(Path))
          visit(Entry, IsTest, Depth + 1);
      return;
    }
    const StringRef Extension = Name.rsplit('.').second;
    IsTest |= Extension.size() > 1 && Name != "compile_commands.json" &&
              StringRef(Search.LibraryNames).contains_insensitive(Extension);
    if (uint64_t Size;
        !IsTest || sys::fs::file_size(Path, Size) || Size > (1 << 20))
      return;
    const std::string Text = readRegularFile(Path);
    BytesRead += Text.size();
    if (!api::matches(Name, "*.c *.h *.cc *.cpp *.inc"))
      return void(Files.insert(Text.substr(0, MaxSampleBytes)));
    for (const std::string &Literal : literalsIn(Text))
      if (Literal.size() > 2)
        Literals.insert(Literal.substr(0, MaxSampleBytes));
  }
};

/// Appends an evenly spread selection of \p From.
void appendSelection(std::vector<std::string> &To,
                     const std::set<std::string> &From) {
  size_t Index = 0;
  copy_if(From, std::back_inserter(To), [&](const std::string &) {
    return Index++ % (From.size() / MaxSamples + 1) == 0;
  });
}

} // namespace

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
          api::matches(sys::path::filename(Root), "src source lib include")))
    Root = sys::path::parent_path(Root).str();
  return Root;
}

std::vector<std::string> collectSamples(const SampleSearch &Search) {
  SampleCollector Collected{Search};
  if (!Search.Root.empty())
    Collected.visit(Search.Root, /*IsTest=*/false, 0);
  std::vector<std::string> Samples;
  appendSelection(Samples, Collected.Files);
  appendSelection(Samples, Collected.Literals);
  for (const std::string &Dir : Search.CorpusDirs)
    for (const std::string &File : listDirectory(realPath(Dir)))
      Samples.push_back(readRegularFile(File).substr(0, UINT16_MAX));
  return Samples;
}

} // namespace transver
