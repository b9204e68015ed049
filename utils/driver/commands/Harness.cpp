//===- Harness.cpp - transver harness -------------------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/check/ListedUnit.h"
#include "driver/commands/Commands.h"
#include "driver/fuzzing/Seeds.h"
#include "driver/support/CompileCommands.h"
#include "driver/support/Paths.h"
#include "shared/OwnFiles.h"
#include "shared/Wildcards.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/FormatVariadic.h"
#include "llvm/Support/Path.h"

using namespace llvm;

namespace transver {

/// Writes the harness to \p Path, with includes that survive moving the
/// project.
static bool writeHarness(api::Harness H, StringRef Path) {
  SmallString<128> Absolute(Path);
  (void)sys::fs::make_absolute(Absolute);
  if (Path != "-")
    for (std::string &Header : H.Headers)
      Header = pathBetween(realPath(sys::path::parent_path(Absolute)), Header);
  return writeFile(Path, api::printHarness(H));
}

static std::string ossFuzzBuildScript(const Library &L, StringRef Dir) {
  std::string Flags, Sources, Libraries;
  std::vector<std::string> Words = L.buildArguments();
  for (std::string &Word : Words) {
    if (StringRef Path = Word; Path.consume_front("-I"))
      Word = "-I" + realPath(Path);
    if (const size_t At = Word.find(L.Root); At != std::string::npos)
      Word.replace(At, L.Root.size(), ".");
    (matchesAny(Word, "*.so *.so.* *.a") ? Libraries
     : Word[0] != '-'                    ? Sources
     : toLower(Word[1]) == 'l'           ? Libraries
                                         : Flags) += " " + shellWord(Word);
  }
  return formatv(R"(#!/bin/bash -eu
# {4}
# Runs in the project's top directory. OSS-Fuzz and ClusterFuzzLite set the variables.
here={0}
objects=()
for source in "$here/harness.c"{1}; do
  objects+=("$WORK/${{#objects[@]}.o")
  $CC $CFLAGS{2} -c "$source" -o "${{objects[-1]}"
done
$CXX $CXXFLAGS "${{objects[@]}" $LIB_FUZZING_ENGINE{3} -o "$OUT/harness"
cp "$here/harness.dict" "$OUT"
python3 -m zipfile -c "$OUT/harness_seed_corpus.zip" "$here"/seeds/*
)",
                 shellWord(Dir), Sources, Flags, Libraries, Signature);
}

static bool writeOSSFuzzProject(const Arguments &Args, const Library &L,
                                const std::string &Dir) {
  if (const std::error_code Failure =
          sys::fs::create_directories(Dir + "/seeds"))
    return reportFailure("cannot create '" + Dir + "': " + Failure.message());
  writeLibrarySeeds(Args, L, {Dir + "/seeds", Dir + "/seeds"});
  const std::string Inside = pathBetween(L.Root, realPath(Dir));
  const std::string Comment = "# " + std::string(Signature) + "\n";
  return writeHarness(L.Harness, Dir + "/harness.c") &&
         writeFile(Dir + "/harness.dict", Comment + makeDictionary(L)) &&
         writeFile(Dir + "/project.yaml", Comment + "language: c\n") &&
         writeFile(Dir + "/build.sh", ossFuzzBuildScript(L, Inside)) &&
         writeFile(Dir + "/Dockerfile",
                   Comment +
                       "FROM gcr.io/oss-fuzz-base/base-builder\nCOPY . "
                       "$SRC/project\nWORKDIR $SRC/project\nCOPY " +
                       Inside + "/build.sh $SRC/\n");
}

static int generateHarness(const Arguments &Given) {
  Arguments Args = Given;
  enableImplementation(Args);
  std::vector<std::string> Files = Args.Files;
  std::deque<ListedUnit> Units;
  if (!filesOfBuild(Args, Files))
    return 1;
  if (Files.empty())
    return fail("no input file, see 'transver harness --help'");
  // The index is only needed for the compiler's errors.
  const std::optional<Project> P = loadProject(Args);
  if (!P ||
      !listUnits(P->checkedSources(), Args.jobs(), /*Complains=*/true, Units) ||
      Units.empty())
    return 1;
  const std::optional<Library> L =
      loadLibrary(Args, *P, /*IsForSandbox=*/false, NoDeadline);
  if (!L)
    return 1;
  if (L->namesFuzzTarget())
    return fail("the input already defines LLVMFuzzerTestOneInput");
  if (L->Harness.Steps.empty())
    return fail(api::explainEmptyHarness(L->Harness));
  for (const auto &[Name, Reason] : L->Harness.Skipped)
    errs() << "transver: note: " << Name << " is not called: " << Reason
           << '\n';
  return Args.has(OSSFuzzOption.Name)
             ? !writeOSSFuzzProject(Args, *L,
                                    Args.get(OSSFuzzOption.Name).str())
             : !writeHarness(L->Harness, Args.get("-o", "-"));
}

const CommandInfo HarnessCommand = {
    "harness",
    "[OPTION]... FILE... [-- CLANG-FLAG...]",
    "Writes a C harness that calls a library, for fuzzers and verifiers.",
    ForHarness | ForProgram,
    /*ForwardsPluginArgs=*/false,
    generateHarness};

} // namespace transver
