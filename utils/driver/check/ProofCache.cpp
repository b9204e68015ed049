//===- ProofCache.cpp - Proofs of earlier runs ----------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/check/ProofCache.h"
#include "driver/check/PluginOptions.h"
#include "driver/program/ExcludedExecutions.h"
#include "driver/project/ProjectFile.h"
#include "driver/support/Clang.h"
#include "driver/support/Files.h"
#include "driver/support/Paths.h"
#include "shared/LineMarker.h"
#include "shared/sketch/Guesses.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FileSystem.h"
#include <sys/stat.h>

using namespace llvm;

namespace transver {

/// Returns true if the verdict depends only on what the key covers, and the
/// output only on what an entry holds.
static bool isCacheable(const CheckRequest &Request) {
  const OutputRequest &Output = Request.Output;
  return Request.Work.areAbsent() && Output.Witnesses.empty() &&
         !Output.NeedsPages && Output.Test.empty() && !Request.hasEntry() &&
         Request.EngineCommands.empty() && Request.Clang.empty() &&
         none_of(Request.PluginArgs, excludesExecutions) &&
         !getenv("TRANSVER_AUTOMATA") && !getenv(GuessesVariable) &&
         all_of(Request.namedFiles(),
                [](StringRef File) {
                  return sys::fs::is_regular_file(File) &&
                         !StringRef(readRegularFile(realPath(File)))
                              .contains("include");
                }) &&
         none_of(Request.ClangFlags,
                 [](StringRef Flag) {
                   return Flag.consume_front("@") || Flag == "-P";
                 }) &&
         all_of(Request.Files,
                [](StringRef File) { return sys::fs::is_regular_file(File); });
}

void ProofCache::digestProgram() {
  TemporaryDirectory Dir;
  if (!Key || !Digest.empty() || Dir.create())
    return;
  CacheKey Contents("program");
  for (const std::string &File : Source.Files) {
    std::vector<std::string> Command = lenientFlags(Source.ClangFlags);
    Command.insert(Command.begin(), findProgram({Source.Clang}));
    Command.insert(Command.end(), {"-w", "-E", "-dD", "-x", "c", File, "-o",
                                   Dir.file("unit.i")});
    if (!runProcess(Command, "", Dir.file("log"), {after(10)}).exitedWith(0))
      return;
    const std::string Text = readRegularFile(Dir.file("unit.i"));
    Contents.add(Text);
    // Comments may suppress checks, so the files themselves count too.
    Files.insert(File);
    for (StringRef Line : split(Text, '\n'))
      if (const auto Marker = parseLineMarker(Line);
          Marker && Marker->EntersFile)
        Files.insert(Marker->file());
  }
  for (const std::string &File : Files)
    if (sys::fs::is_regular_file(File))
      Contents.add(File).add(hashOfFile(File).value_or(""));
  Digest = Contents.str();
}

ProofCache::ProofCache(const CheckRequest &Request, const CheckOptions &Options)
    : Source(Request) {
  std::vector<std::string> Rules;
  if (!isCacheable(Request) || !addProjectOptions(Request, Rules))
    return;
  Key.emplace("proofs")
      .add(Request.key())
      .addAll(Rules)
      .addAll(Request.ClangFlags)
      .addAll(Request.Files)
      .add(realPath("."))
      .addProgram(Source.Clang);
  Files.insert(Request.ClangFlags.begin(), Request.ClangFlags.end());
  for (const EngineInstance &E : Options.Engines)
    Key->add(E.Name).add(E.Program);
  for (const std::string &File : Request.namedFiles())
    Files.insert(File);
  auto Entry = deserialize<std::pair<std::string, std::vector<Proof>>>(
      readCache(*Key).value_or(""));
  if (!Entry)
    return;
  digestProgram();
  if (Entry->first == Digest)
    Proofs = std::move(Entry->second);
}

std::optional<Verdict>
ProofCache::lookup(StringRef Property, ArrayRef<std::string> Violated) const {
  for (const auto &[Known, Excluded] : Proofs) {
    if (Known.Property != Property || any_of(Excluded, [&](StringRef Name) {
          return !is_contained(Violated, Name);
        }))
      continue;
    Verdict V;
    V.PropertyResult::operator=(Known);
    V.Notes.push_back("the proof is from an earlier run");
    return V;
  }
  return std::nullopt;
}

void ProofCache::erase(StringRef Property) {
  erase_if(Proofs,
           [&](const Proof &P) { return P.first.Property == Property; });
}

void ProofCache::insert(const Verdict &V, ArrayRef<std::string> Violated) {
  assert(V.S == IsTrue && "only proofs are cached");
  // After an interrupt, it would be too late to run the preprocessor.
  digestProgram();
  erase(V.Property);
  Proofs.emplace_back(V, Violated);
}

void ProofCache::save() {
  // Unlike the modification time, the change time cannot be set back.
  const auto HasChanged = [&](const std::string &File) {
    struct stat Status;
    return !stat(File.c_str(), &Status) && S_ISREG(Status.st_mode) &&
           sys::toTimePoint(Status.st_ctim.tv_sec, Status.st_ctim.tv_nsec) >=
               Start;
  };
  if (Digest.empty() || any_of(Files, HasChanged))
    return;
  writeCache(*Key, serialize(std::pair(Digest, Proofs)));
}

} // namespace transver
