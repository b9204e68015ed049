//===- Seeds.cpp - The initial corpus and dictionary ----------------------===//

#include "driver/fuzzing/Seeds.h"
#include "driver/execution/Corpus.h"
#include "driver/execution/Samples.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/Path.h"
#include <set>

using namespace llvm;

namespace transver {

/// Encodes \p Calls as utils/runtime/fuzz/harness/harness-input.h specifies.
/// All numbers are zero, and all buffers hold \p Data.
static std::string encodeCalls(ArrayRef<const api::Step *> Calls,
                               StringRef Data) {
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
      Append(0, 8);
      if (D.Field != 'd')
        continue;
      Append(Data.size(), 2);
      Input += Data;
    }
  }
  return Input;
}

void writeLibrarySeeds(const CheckRequest &Request, const Library &L,
                       StringRef Dir) {
  constexpr size_t MaxSeeds = 1600;
  SampleSearch Search;
  Search.Root = L.Root;
  Search.CorpusDirs = Request.CorpusDirs;
  for (const std::string &Header : L.Harness.Headers)
    Search.LibraryNames += sys::path::stem(Header).str() + " ";
  const std::vector<std::string> Samples = collectSamples(Search);

  const auto Write = [&](const api::Step &S, ArrayRef<std::string> Data) {
    const std::vector<const api::Step *> Calls = L.Harness.sequenceFor(S);
    for (const std::string &Sample : Data)
      writeCorpusFile(Dir, encodeCalls(Calls, Sample));
  };
  const api::CallGraph Graph(L.Interface);
  std::multimap<size_t, const api::Step *, std::greater<>> Readers;
  for (const api::Step &S : L.Harness.Steps) {
    Write(S, {"a"});
    // Prefer a parser to its wrapper that reads a file, which is slower.
    if (const auto Data =
            find_if(S.Draws, [](const api::Draw &D) { return D.Field == 'd'; });
        Data != S.Draws.end())
      Readers.insert({Graph.reachableFrom(S.Function).size() /
                          (Data->K == api::Draw::Kind::Buffer ? 1 : 2),
                      &S});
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
