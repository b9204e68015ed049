//===- ProofCache.cpp - Proofs of earlier runs ----------------------------===//

#include "driver/project/ProofCache.h"
#include "driver/project/PluginOptions.h"
#include "driver/support/Clang.h"
#include "driver/support/Files.h"
#include "driver/support/Paths.h"
#include "shared/LineMarker.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FileSystem.h"
#include <sys/stat.h>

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

ProofCache::ProofCache(const Arguments &Args, const CheckOptions &Options)
    : Source(Args) {
  std::vector<std::string> Rules;
  if (!isCacheable(Args, Options) || !addProjectOptions(Args, Rules))
    return;
  Key.emplace("proofs")
      .addAll(Rules)
      .addAll(Args.ClangFlags)
      .addAll(Args.Files)
      .add(realPath("."))
      .addProgram(Source.Clang);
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
  if (!IsComplete) {
    Key.reset();
    return;
  }
  json::Object Entry = readCachedObject(*Key);
  if (Entry.empty())
    return;
  digestProgram();
  if (json::Object *Known = Entry.getObject(Digest))
    for (auto &Each : *Known)
      Proofs.emplace(Each.first.str(), std::move(Each.second));
}

std::optional<Verdict>
ProofCache::lookup(StringRef Property, ArrayRef<std::string> Violated) const {
  const auto Entry = Proofs.find(Property.str());
  if (Entry == Proofs.end())
    return std::nullopt;
  Verdict V;
  std::vector<std::string> Excluded;
  json::Path::Root Root;
  json::ObjectMapper Fields(Entry->second, Root);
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
  // After an interrupt, it would be too late to run the preprocessor.
  digestProgram();
  Proofs.insert_or_assign(V.Property,
                          json::Object{{"engine", V.Engine},
                                       {"notes", V.Notes},
                                       {"assumes", V.Assumes},
                                       {"sites", V.Sites},
                                       {"excluded", Violated.vec()}});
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
  json::Object All;
  for (const auto &[Property, Proof] : Proofs)
    All[Property] = Proof;
  writeCachedObject(*Key, json::Object{{Digest, std::move(All)}});
}

} // namespace transver
