//===- Seeds.cpp - The initial corpus and dictionary ----------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/fuzzing/Seeds.h"
#include "driver/execution/Corpus.h"
#include "driver/execution/Samples.h"
#include "driver/fuzzing/TestCommands.h"
#include "driver/project/SourceScan.h"
#include "driver/support/Files.h"
#include "harness/api/Names.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/Path.h"
#include <set>

using namespace llvm;

namespace transver {

/// The number that selects null for a pointer that may be null.
static constexpr int64_t UseNull = 0xff;

/// Encodes a call of \p S as utils/runtime/fuzz/harness/harness-input.h specifies.
/// \p Value returns the number and the data of each draw.
static std::string encodeCall(
    const api::Step &S,
    function_ref<std::pair<int64_t, std::string>(const api::Draw &)> Value) {
  std::string Input = S.Name;
  const auto Append = [&](uint64_t Number, unsigned Bytes) {
    for (unsigned I = 0; I < Bytes; ++I)
      Input += char(Number >> 8 * I);
  };
  Append(0, 5);
  for (const api::Draw &D : S.Draws) {
    if (!D.Field)
      continue;
    const auto [Number, Data] = Value(D);
    Append(Number, 8);
    if (D.Field != 'd')
      continue;
    Append(std::min<size_t>(Data.size(), UINT16_MAX), 2);
    Input += Data.substr(0, UINT16_MAX);
  }
  return Input;
}

/// All numbers are zero, and all buffers hold \p Data. With \p OmitsOptional, they
/// are null where that is allowed.
static std::string encodeCalls(ArrayRef<const api::Step *> Calls,
                               const std::string &Data,
                               bool OmitsOptional = false) {
  std::string Input;
  for (const api::Step *S : Calls)
    Input += encodeCall(*S, [&](const api::Draw &D) {
      return std::pair(OmitsOptional && D.Field == 'd' ? UseNull : 0, Data);
    });
  return Input;
}

/// Encodes the first calls of \p Example with their constants. Other buffers hold
/// \p Data. Objects that come from a test's fixture are constructed.
static std::string encodeExample(const api::Harness &H,
                                 ArrayRef<api::CallSite> Example,
                                 const std::string &Data) {
  constexpr size_t MaxCalls = 24;
  std::string Input;
  std::set<unsigned> Available;
  for (const api::CallSite &Call : Example.take_front(MaxCalls)) {
    const api::Step *S = H.findStep(Call.Callee);
    if (!S)
      continue;
    if (count_if(S->Needs,
                 [&](unsigned Type) { return Available.insert(Type).second; }))
      Input += encodeCalls(
          ArrayRef<const api::Step *>(H.sequenceFor(*S)).drop_back(), Data);
    for (const api::Product &P : S->Products)
      Available.insert(P.Type);
    Input += encodeCall(*S, [&](const api::Draw &D) {
      StringRef Argument = D.Parameter < Call.Arguments.size()
                               ? StringRef(Call.Arguments[D.Parameter])
                               : "";
      int64_t Number = 0;
      if (to_integer(Argument, Number) && D.K != api::Draw::Kind::Number)
        Number = UseNull;
      const bool IsString =
          D.K == api::Draw::Kind::Buffer && Argument.consume_front("\"");
      return std::pair(Number, IsString ? fromHex(Argument) : Data);
    });
  }
  return Input;
}

static SampleSearch searchFor(const CheckRequest &Request, const Library &L) {
  SampleSearch Search;
  Search.Root = L.Root;
  Search.CorpusDirs = Request.CorpusDirs;
  Search.SplitsText = true;
  Search.Topic = L.Topic;
  for (const std::string &Header : L.Harness.Headers)
    Search.LibraryNames += sys::path::stem(Header).str() + " ";
  for (const api::Step &S : L.Harness.Steps)
    if (S.Entry == api::EntryKind::Program)
      Search.LibraryNames += S.Function + " ";
  return Search;
}

void writeLibrarySeeds(const CheckRequest &Request, const Library &L,
                       const SeedDirs &Dirs) {
  constexpr size_t MaxSeeds = 1600;
  if (L.Harness.Steps.size() == L.EntryUnits.size())
    return;
  const std::vector<SampleInput> Samples =
      collectSamples(searchFor(Request, L));
  for (const api::Usage::Sequence &Example :
       L.Usage.examples().take_front(MaxSeeds))
    writeCorpusFile(Dirs.Others, encodeExample(L.Harness, Example, "a"));

  const auto Write = [&](const api::Step &S, ArrayRef<SampleInput> Data,
                         bool MayBeFirst) {
    const std::vector<const api::Step *> Calls = L.Harness.sequenceFor(S);
    const ArrayRef<const api::Step *> Setup =
        ArrayRef<const api::Step *>(Calls).drop_back();
    for (const SampleInput &Sample : Data) {
      const StringRef Dir =
          MayBeFirst ? Dirs.of(Sample) : StringRef(Dirs.Others);
      writeCorpusFile(Dir, encodeCalls(Calls, Sample.Data));
      // The constructor of a parser may reject the sample as a name or an option.
      if (S.IsParser)
        writeCorpusFile(
            Dir, encodeCalls(Setup, Sample.Data, /*OmitsOptional=*/true) +
                     encodeCalls(&S, Sample.Data));
    }
  };
  std::multimap<size_t, const api::Step *, std::greater<>> Readers;
  for (const api::Step &S : L.Harness.Steps) {
    if (S.Entry != api::EntryKind::None)
      continue;
    Write(S, SampleInput{"a", ""}, /*MayBeFirst=*/false);
    // Prefer a parser to its wrapper that reads a file, which is slower.
    if (const auto Data =
            find_if(S.Draws, [](const api::Draw &D) { return D.Field == 'd'; });
        Data != S.Draws.end())
      Readers.insert(
          {S.DataReach / (Data->K == api::Draw::Kind::Buffer ? 1 : 2), &S});
  }
  size_t Written = 0;
  for (auto It = Readers.begin(); It != Readers.end() && Written < MaxSeeds;
       ++It, Written += Samples.size())
    Write(*It->second, Samples, /*MayBeFirst=*/Written <= Samples.size());
}

std::vector<SampleInput> collectEntrySamples(const CheckRequest &Request,
                                             const Library &L) {
  SampleSearch Search = searchFor(Request, L);
  Search.MaxCount = 2000;
  Search.MaxBytes = 24 << 10;
  return L.EntryUnits.empty() ? std::vector<SampleInput>()
                              : collectSamples(Search);
}

void writeProbes(const Library &L, const std::string &Entry,
                 ArrayRef<SampleInput> Samples, const std::string &Dir) {
  (void)sys::fs::create_directories(Dir);
  std::string Options;
  for (const char Letter :
       StringRef("vdxtlrfinepcabghjkmoqsuwyzABCDEFGHIJKLMNOPQRSTUVWXYZ"))
    Options += {'-', Letter, ' '};
  for (const size_t Unit : L.EntryUnits.at(Entry))
    if (const std::string Text = readTrustedFile(L.Units[Unit].file());
        mayDefine(Text, "main"))
      for (const std::string &Word : literalsIn(Text))
        if (Word.size() > 2 && all_of(Word, [](char C) {
              return C == '-' || (isAlpha(C) && C == toLower(C));
            }))
          Options += Word + " ";
  (void)writeWholeFile(Dir + "/options", Options);

  // The most common kinds of files are probably inputs and expected outputs.
  std::map<StringRef, std::vector<StringRef>> ByExtension;
  for (const SampleInput &Each : Samples)
    ByExtension[sys::path::extension(Each.Path)].push_back(Each.Data);
  ByExtension[""].push_back("a 1\n");
  std::multimap<size_t, ArrayRef<StringRef>, std::greater<>> Kinds;
  for (const std::vector<StringRef> &Files : make_second_range(ByExtension))
    Kinds.emplace(Files.size(), Files);
  constexpr size_t ProbeCount = 12, MaxKinds = 3;
  for (size_t I = 0; I < ProbeCount; ++I) {
    const ArrayRef<StringRef> Files =
        std::next(Kinds.begin(), I % std::min(MaxKinds, Kinds.size()))->second;
    (void)writeWholeFile(
        Dir + "/" + utostr(I),
        Files[(I + ProbeCount / 2) % ProbeCount * Files.size() / ProbeCount]);
  }
}

/// Writes seeds that run the program \p S as its tests do, each on a few \p Samples.
static void writeTestCommands(const Library &L, const api::Step &S,
                              ArrayRef<SampleInput> Samples,
                              const SeedDirs &Dirs) {
  constexpr size_t SamplesPerCommand = 3;
  size_t Turn = 0;
  for (const auto &Command : findTestCommands(L.Root, S.Function)) {
    std::vector<const SampleInput *> Fitting;
    for (const bool MustMatch : {true, false})
      if (Fitting.empty())
        copy_if(make_pointer_range(Samples), std::back_inserter(Fitting),
                [&](const SampleInput *Each) {
                  return !MustMatch ||
                         (!Each->Path.empty() &&
                          sys::path::extension(Each->Path) == Command.second);
                });
    for (size_t I = 0; I < SamplesPerCommand; ++I) {
      const std::string Data =
          Fitting.empty() ? "a 1\n" : Fitting[Turn++ % Fitting.size()]->Data;
      writeCorpusFile(Dirs.Others, encodeCall(S, [&](const api::Draw &D) {
                        return std::pair(
                            0, &D == S.Draws.data() ? Data : Command.first);
                      }));
    }
  }
}

void writeEntrySeeds(const Library &L, api::EntryKind Kind,
                     ArrayRef<SampleInput> Samples,
                     const StringMap<std::string> &CommandLines,
                     const SeedDirs &Dirs) {
  StringMap<unsigned> WordCounts;
  std::vector<const api::Step *> Steps;
  for (const api::Step &S : L.Harness.Steps)
    if (S.Entry == Kind) {
      for (const std::string &Word : api::wordsOf(S.Function))
        ++WordCounts[Word];
      writeCorpusFile(Dirs.Others, encodeCalls(&S, "@@"));
      if (Kind == api::EntryKind::Program && L.IsWholeBuild &&
          !L.isExample(S.Name))
        writeTestCommands(L, S, Samples, Dirs);
      if (S.Entry == api::EntryKind::FuzzTarget || CommandLines.count(S.Name))
        Steps.push_back(&S);
    }
  // Dozens of targets cannot each run thousands of samples.
  constexpr size_t MaxSeeds = 4000;
  for (size_t J = 0; J < Steps.size(); ++J) {
    const api::Step &S = *Steps[J];
    std::vector<std::string> Own = api::wordsOf(S.Function);
    erase_if(Own,
             [&](const std::string &Word) { return WordCounts[Word] > 2; });
    const size_t Stride =
        std::min(Steps.size(), 1 + Samples.size() * Steps.size() / MaxSeeds);
    for (size_t I = 0; I < Samples.size(); ++I)
      if (const SampleInput &Each = Samples[I];
          (I + J) % Stride == 0 || Each.IsOnTopic ||
          (!Each.Path.empty() && (Own.empty() || Steps.size() <= 2 ||
                                  api::mentions(Each.Path, join(Own, " ")))))
        writeCorpusFile(Dirs.of(Each), encodeCall(S, [&](const api::Draw &D) {
                          return std::pair(0,
                                           &D == S.Draws.data()
                                               ? Each.Data
                                               : CommandLines.lookup(S.Name));
                        }));
  }
}

std::string makeDictionary(const Library &L) {
  // The last entries are boundary cases of numbers and of UTF-8.
  std::set<std::string> Files,
      Words = {"2147483648", "9999999999999999999", "\xc3\xa9",
               "\xcc\x81",   "\xe2\x82\xac",        "\xf0\x9f\x98\x80"};
  for (const api::Function &F : L.Interface.Functions)
    Files.insert(F.File);
  for (const ProjectUnit &U : L.Units)
    Files.insert(realPath(U.file()));
  for (const std::string &File : Files)
    for (const std::string &Literal : literalsIn(readRegularFile(File)))
      if (!Literal.empty() && Literal.size() <= 32 && count(Literal, ' ') < 2)
        Words.insert(Literal);
  std::vector<std::string> All;
  for (const std::string &File :
       L.IsWholeBuild ? filesBelow(L.Root) : std::vector<std::string>())
    if (const std::string Text =
            sys::path::extension(File) == ".dict" ? readRegularFile(File) : "";
        !Text.empty())
      for (const StringRef Line : split(Text, '\n'))
        if (Line.ltrim().take_front() != "#")
          copy_if(literalsIn(Line), std::back_inserter(All),
                  [](StringRef Word) { return !Word.empty(); });
  // libFuzzer draws uniformly, and the maintainers' words are the better ones.
  for (size_t I = 0; !All.empty() && All.size() < Words.size(); ++I)
    All.push_back(All[I]);
  append_range(All, Words);
  std::string Text;
  for (const std::string &Word : All) {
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
