//===- ProofCache.cpp - Proofs of earlier runs ----------------------------===//

#include "driver/project/ProofCache.h"
#include "driver/project/PluginOptions.h"
#include "driver/support/Clang.h"
#include "driver/support/Paths.h"
#include "shared/LineMarker.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FileSystem.h"

using namespace llvm;

namespace transver {

/// Returns true if the verdict depends only on what the key covers, and the
/// output only on what an entry holds.
static bool isCacheable(const Arguments &Args, const CheckOptions &Options) {
  const StringRef Excluded[] = {
      "--witness",        "--report", "--write-test", "--entry",
      "--engine-command", "--base",   "--condition",  "--clang"};
  return Options.Limits.Work.areAbsent() && Args.PluginArgs.empty() &&
         !getenv("TRANSVER_AUTOMATA") &&
         none_of(Excluded, [&](StringRef Name) { return Args.has(Name); }) &&
         none_of(Args.ClangFlags,
                 [](StringRef Flag) {
                   return Flag.consume_front("@") || Flag == "-P";
                 }) &&
         all_of(Args.Files,
                [](StringRef File) { return sys::fs::is_regular_file(File); });
}

bool ProofCache::addUnit(const ProgramOptions &Source,
                         const std::string &File) {
  TemporaryDirectory Dir;
  if (Dir.create())
    return false;
  std::vector<std::string> Command = lenientFlags(Source.ClangFlags);
  Command.insert(Command.begin(), findProgram({Source.Clang}));
  Command.insert(Command.end(), {"-w", "-E", "-dD", "-x", "c", File, "-o",
                                 Dir.file("unit.i")});
  if (!runProcess(Command, "", Dir.file("log"), {after(10)}).exitedWith(0))
    return false;
  const std::string Text = readRegularFile(Dir.file("unit.i"));
  Key->add(Text);
  // Comments may suppress checks, so the files themselves count too.
  Files.insert(File);
  for (StringRef Line : split(Text, '\n'))
    if (const auto Marker = parseLineMarker(Line); Marker && Marker->EntersFile)
      Files.insert(Marker->file());
  return !Text.empty();
}

std::string ProofCache::stampOfFiles() const {
  CacheKey Times("stamp");
  for (const std::string &File : Files)
    if (sys::fs::is_regular_file(File))
      Times.addProgram(File);
  return Times.str();
}

ProofCache::ProofCache(const Arguments &Args, const CheckOptions &Options) {
  std::vector<std::string> Rules;
  if (!isCacheable(Args, Options) || !addProjectOptions(Args, Rules))
    return;
  Key.emplace("proofs")
      .addAll(Rules)
      .addAll(Args.ClangFlags)
      .addAll(Args.Files);
  Files.insert(Args.ClangFlags.begin(), Args.ClangFlags.end());
  for (const EngineInstance &E : Options.Engines)
    Key->add(E.Name).add(E.Program);
  const StringRef Irrelevant[] = {"--timelimit", "--memlimit", "-j",
                                  "--seed",      "--corpus",   "--json",
                                  "--sarif",     "--junit",    "-p"};
  bool IsComplete = true;
  for (const auto &[Name, Value] : Args.Options) {
    if (is_contained(Irrelevant, Name))
      continue;
    Key->add(Name).add(Value);
    Files.insert(Value);
    IsComplete &=
        (!sys::fs::exists(Value) || sys::fs::is_regular_file(Value)) &&
        !StringRef(readRegularFile(realPath(Value))).contains("include");
  }
  const ProgramOptions Source(Args);
  for (const std::string &File : Args.Files)
    IsComplete = IsComplete && addUnit(Source, File);
  if (!IsComplete) {
    Key.reset();
    return;
  }
  Stamp = stampOfFiles();
  for (const std::string &File : Files)
    Key->add(readRegularFile(realPath(File)));
  Proofs = readCachedObject(*Key);
}

std::optional<Verdict>
ProofCache::lookup(StringRef Property, ArrayRef<std::string> Violated) const {
  const json::Value *Entry = Proofs.get(Property);
  if (!Entry)
    return std::nullopt;
  Verdict V;
  std::vector<std::string> Excluded;
  json::Path::Root Root;
  json::ObjectMapper Fields(*Entry, Root);
  if (!Fields || !Fields.map("engine", V.Engine) ||
      !Fields.map("notes", V.Notes) || !Fields.map("assumes", V.Assumes) ||
      !Fields.map("sites", V.Sites) || !Fields.map("excluded", Excluded) ||
      any_of(Excluded,
             [&](StringRef Name) { return !is_contained(Violated, Name); }))
    return std::nullopt;
  V.S = IsTrue;
  V.Property = Property.str();
  V.Notes.push_back("the proof is from an earlier run");
  return V;
}

void ProofCache::insert(const Verdict &V, ArrayRef<std::string> Violated) {
  assert(V.S == IsTrue && "only proofs are cached");
  Proofs[V.Property] = json::Object{{"engine", V.Engine},
                                    {"notes", V.Notes},
                                    {"assumes", V.Assumes},
                                    {"sites", V.Sites},
                                    {"excluded", Violated.vec()}};
}

void ProofCache::save() const {
  if (Key && Stamp == stampOfFiles())
    writeCachedObject(*Key, Proofs);
}

} // namespace transver
