//===- ReachingInputs.cpp - The inputs that reach each function -----------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/fuzzing/ReachingInputs.h"
#include "driver/execution/Corpus.h"
#include "driver/support/Files.h"
#include "driver/support/Paths.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/ADT/StringSet.h"
#include <set>

using namespace llvm;

namespace transver {

void keepReachingInputs(const BlockLines &Blocks, const CampaignState &State,
                        StringRef Dir, const std::string &Corpus) {
  std::map<uint32_t, std::string> Names;
  std::set<std::string> Entries;
  StringSet<> Reached;
  for (unsigned Block = 0; Block < Blocks.size(); ++Block) {
    const uint32_t Input = State.FirstInput[Block];
    if (!Input)
      continue;
    std::string &Name = Names[Input];
    if (Name.empty())
      Name = writeCorpusFile(
          Corpus, readRegularFile(Dir + "/" + Twine(Input) + ".reaching"));
    Reached.insert(Blocks.functionOf(Block));
    Entries.insert(Blocks.functionOf(Block) + " " + Name);
  }
  // A short run does not get to all of the corpus.
  const std::string Old = readRegularFile(Corpus + "-index");
  for (const StringRef Line : split(Old, '\n'))
    if (!Line.empty() && !Reached.count(Line.split(' ').first))
      Entries.insert(Line.str());
  (void)writeWholeFile(Corpus + "-index", join(Entries, "\n"));
}

void copyReachingInputs(const BlockLines &Blocks, const CampaignState &State,
                        const std::string &Corpus, StringRef Dir) {
  constexpr size_t MaxInputs = 256;
  StringSet<> Changed, Copied;
  for (unsigned Block = 0; Block < Blocks.size(); ++Block)
    if (State.Proximity[Block] >= CampaignChangedFunction)
      Changed.insert(Blocks.functionOf(Block));
  const std::string Index = readRegularFile(Corpus + "-index");
  for (const StringRef Line : split(Index, '\n'))
    if (const auto [Function, Name] = Line.split(' ');
        Changed.count(Function) && all_of(Name, isHexDigit) &&
        Copied.size() < MaxInputs && Copied.insert(Name).second)
      writeCorpusFile(Dir, readRegularFile(Corpus + "/" + Name));
}

} // namespace transver
