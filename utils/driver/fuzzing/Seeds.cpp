//===- Seeds.cpp - The initial corpus and dictionary ----------------------===//

#include "driver/fuzzing/Seeds.h"
#include "api/Names.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/Path.h"
#include "llvm/Support/SHA1.h"
#include <set>

using namespace llvm;

namespace transver {

namespace {

constexpr size_t MaxSampleBytes = 8192, MaxSamples = 400, MaxSeeds = 1600,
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
  std::set<std::string> Files, Literals;
  size_t Scanned = 0;
  /// The names of the library's files. A library called `xmlparse` reads
  /// `*.xml`.
  std::string LibraryNames;

  void visit(const std::string &Path, bool IsTest, unsigned Depth) {
    const StringRef Name = sys::path::filename(Path);
    if (++Scanned > MaxScannedFiles ||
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
              StringRef(LibraryNames).contains_insensitive(Extension);
    if (uint64_t Size;
        !IsTest || sys::fs::file_size(Path, Size) || Size > (1 << 20))
      return;
    const std::string Text = readRegularFile(Path);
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

std::string encodeCalls(ArrayRef<const api::Step *> Calls,
                        function_ref<InputField(const api::Draw &)> FieldOf) {
  std::string Input;
  const auto Append = [&](uint64_t Number, unsigned Bytes) {
    for (unsigned I = 0; I < Bytes; ++I)
      Input += char(Number >> 8 * I);
  };
  for (const api::Step *S : Calls) {
    Input += S->Name;
    Append(0, 4);
    for (const api::Draw &D : S->Draws) {
      if (!D.Field)
        continue;
      const InputField Field = FieldOf(D);
      Append(Field.Number, 8);
      if (D.Field != 'd')
        continue;
      Append(Field.Data.size(), 2);
      Input += Field.Data;
    }
  }
  return Input;
}

void writeCorpusFile(StringRef Dir, StringRef Input) {
  std::error_code Error;
  raw_fd_ostream OS(
      (Dir + "/" +
       toHex(SHA1::hash(arrayRefFromStringRef(Input)), /*LowerCase=*/true))
          .str(),
      Error, sys::fs::CD_CreateNew);
  if (Error)
    return;
  OS << Input;
  OS.close();
  OS.clear_error(); // Any bytes are a valid input.
}

void writeLibrarySeeds(const Arguments &Args, const Library &L, StringRef Dir) {
  SampleCollector Collected;
  for (const std::string &Header : L.Harness.Headers)
    Collected.LibraryNames += sys::path::stem(Header).str() + " ";
  Collected.visit(L.Root, /*IsTest=*/false, 0);
  std::vector<std::string> Samples;
  appendSelection(Samples, Collected.Files);
  appendSelection(Samples, Collected.Literals);
  for (const auto &[Option, Value] : Args.Options)
    if (Option == CorpusOption.Name)
      for (const std::string &File : listDirectory(realPath(Value)))
        Samples.push_back(readRegularFile(File).substr(0, UINT16_MAX));

  const auto Write = [&](const api::Step &S, ArrayRef<std::string> Data) {
    const std::vector<const api::Step *> Calls = L.Harness.sequenceFor(S);
    for (const std::string &Sample : Data)
      writeCorpusFile(Dir, encodeCalls(Calls, [&](const api::Draw &) {
                        return InputField{0, Sample};
                      }));
  };
  const api::CallGraph Graph(L.Interface);
  std::multimap<size_t, const api::Step *, std::greater<>> Readers;
  for (const api::Step &S : L.Harness.Steps) {
    Write(S, {"a"});
    if (any_of(S.Draws, [](const api::Draw &D) {
          return D.Field == 'd' && D.K == api::Draw::Kind::Buffer;
        }))
      Readers.insert({Graph.reachableFrom(S.Function).size(), &S});
  }
  size_t Written = 0;
  for (auto It = Readers.begin(); It != Readers.end() && Written < MaxSeeds;
       ++It, Written += Samples.size())
    Write(*It->second, Samples);
}

std::string makeDictionary(const Library &L) {
  // The last entries are boundary cases of numbers and of UTF-8.
  std::set<std::string> Files,
      Words = {"2147483648", "9999999999999999999", "\xc3\xa9",
               "\xcc\x81",   "\xe2\x82\xac",        "\xf0\x9f\x98\x80"};
  for (const api::Function &F : L.Interface.Functions)
    if (Files.insert(F.File).second)
      for (const std::string &Literal : literalsIn(readRegularFile(F.File)))
        if (!Literal.empty() && Literal.size() <= 32 && count(Literal, ' ') < 2)
          Words.insert(Literal);
  std::string Text;
  for (const std::string &Word : Words) {
    Text += '"';
    for (const char &C : Word)
      Text += isPrint(C) && C != '"' && C != '\\'
                  ? std::string(1, C)
                  : "\\x" + toHex(StringRef(&C, 1));
    Text += "\"\n";
  }
  return Text;
}

} // namespace transver
