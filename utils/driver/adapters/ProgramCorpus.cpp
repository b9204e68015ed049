//===- ProgramCorpus.cpp - The corpus of a fuzzed program -----------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/adapters/ProgramCorpus.h"
#include "driver/adapters/Reached.h"
#include "driver/execution/Corpus.h"
#include "driver/execution/Samples.h"
#include "shared/LibraryTable.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/Path.h"

using namespace llvm;

namespace transver {

/// Returns where the corpus is kept between runs, or an empty string.
static std::string savedCorpusDirectory(const Session &S) {
  // A run with a work limit should not depend on earlier runs.
  if (S.T.Options.SourceFiles.empty() ||
      S.workLimits().Runs != WorkLimits::Unlimited)
    return "";
  return cacheDirectoryFor("programs", S.T.Options.SourceFiles);
}

/// Returns true if the program may read arguments, standard input or files.
static bool readsExternalInput(const Session &S) {
  if (S.T.Facts.UsesMainParameters)
    return true;
  Expected<std::set<std::string>> Used =
      findReachableExternals(S.file("program.o"));
  if (!Used)
    return consumeError(Used.takeError()), false;
  return any_of(*Used, [](StringRef Name) {
    return has(Name, Trait::TakesExternalInput);
  });
}

/// Encodes an execution, as runtime/fuzz/program/input.h specifies, in
/// which standard input and every file contain \p Sample. If \p HasArgument,
/// the only argument is the name of a file.
static std::string encodeProgramSample(StringRef Sample, bool HasArgument) {
  constexpr char PartSeparator = 0x1d, SinglePart = 64;
  std::string Input = {char(HasArgument),
                       Sample.contains(PartSeparator) ? SinglePart : '\0',
                       '\0'};
  if (HasArgument)
    Input += std::string("input") + '\0';
  return Input + Sample.take_front(MaxUsualInputBytes - Input.size()).str();
}

static void writeProgramSamples(const Task &T, StringRef Dir) {
  SampleSearch Search;
  if (!T.Options.SourceFiles.empty())
    Search.Root = projectRoot(T.Options.SourceFiles);
  Search.CorpusDirs = T.Options.CorpusDirs;
  Search.OnlyDirectories = true;
  Search.MaxBytesRead = 16 << 20;
  for (const SampleInput &Each : collectSamples(Search)) {
    writeCorpusFile(Dir, encodeProgramSample(Each.Data, /*HasArgument=*/false));
    if (T.Facts.UsesMainParameters)
      writeCorpusFile(Dir,
                      encodeProgramSample(Each.Data, /*HasArgument=*/true));
  }
}

bool writeProgramSeeds(Session &S, Answer &Failure) {
  const std::string Dir = S.file("seeds");
  if (sys::fs::exists(Dir))
    return true;
  (void)sys::fs::create_directory(Dir);
  if (readsExternalInput(S))
    writeProgramSamples(S.T, Dir);
  if (const std::string Saved = savedCorpusDirectory(S); !Saved.empty())
    copyCorpus(Saved, Dir, MaxProgramInputBytes);
  // One input of zero bytes, one that makes every Boolean choice true, and one
  // that selects special values.
  std::string Zeros(64, '\0'), Yes(64, '\1'), Mixed;
  for (char C = 0; C < 64; ++C)
    Mixed += C;
  return S.write("seeds/zeros", Zeros, Failure) &&
         S.write("seeds/yes", Yes, Failure) &&
         S.write("seeds/mixed", Mixed, Failure);
}

void keepProgramCorpus(const Session &S, StringRef Dir) {
  constexpr size_t MaxInputs = 2000, MaxPrograms = 100;
  const std::string Saved = savedCorpusDirectory(S);
  if (Saved.empty())
    return;
  copyCorpus(Dir, Saved, MaxProgramInputBytes);
  keepNewestEntries(Saved, MaxInputs);
  keepNewestEntries(sys::path::parent_path(Saved), MaxPrograms);
}

} // namespace transver
