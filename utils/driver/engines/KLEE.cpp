//===- KLEE.cpp - Symbolic execution of bitcode ---------------------------===//
//
// KLEE reads bitcode of the LLVM that it was built with, and of older ones, so
// the program is compiled by a clang that is not newer.
//
//===----------------------------------------------------------------------===//

#include "Complaint.h"
#include "llvm/Support/FileSystem.h"

using namespace llvm;

namespace transver {
namespace {

std::string findKLEE() { return findProgram({"klee"}, "TRANSVER_KLEE"); }

/// The version behind `Before` in the output of `Program --version`, 0 if it
/// does not say.
unsigned majorVersion(StringRef Program, StringRef Before, Session &S) {
  S.run({Program.str(), "--version"}, {}, /*Seconds=*/10);
  unsigned Version = 0;
  StringRef Rest = StringRef(S.log()).split(Before).second;
  Rest.ltrim().consumeInteger(10, Version);
  return Version;
}

/// A clang whose bitcode is read by LLVM Version; empty if there is none.
std::string clangFor(unsigned Version, Session &S) {
  unsigned Ours = majorVersion(S.T.Clang, "clang version", S);
  if (!Version || (Ours && Ours <= Version))
    return S.T.Clang;
  std::string Suffix = std::to_string(Version);
  std::string Path = findProgram({"clang-" + Suffix});
  std::string Debian = "/usr/lib/llvm-" + Suffix + "/bin/clang";
  return !Path.empty()                  ? Path
         : sys::fs::can_execute(Debian) ? Debian
                                        : std::string();
}

Answer runKLEE(StringRef Program, Session &S) {
  unsigned Version = majorVersion(Program, "LLVM version", S);
  std::string Clang = clangFor(Version, S);
  if (Clang.empty())
    return Answer::failed(
        "klee reads bitcode of LLVM " + std::to_string(Version) +
        " and older; it needs clang-" + std::to_string(Version) + " on PATH");
  std::vector<std::string> Compile = {Clang, "-w",      "-g",
                                      "-O0", "-Xclang", "-disable-O0-optnone"};
  Compile.insert(Compile.end(), S.T.Flags.begin(), S.T.Flags.end());
  Compile.insert(Compile.end(), {"-x", "c", "-emit-llvm", "-c", S.T.Program,
                                 "-o", S.file("program.bc")});
  Ended Compiled = S.run(Compile);
  if (!Compiled.exitedWith(0))
    return S.ended("clang", Compiled);
  Ended E = S.run(
      // Else it executes the functions that it does not know.
      {Program.str(), "--external-calls=none", "--output-dir=" + S.file("out"),
       "--max-time=" + std::to_string(std::max(1, static_cast<int>(S.left()))) +
           "s",
       S.file("program.bc")});
  StringRef Log = S.log();
  if (Log.contains("ASSERTION FAIL"))
    return Answer::alarm();
  bool IsDone = E.exitedWith(0) && Log.contains("KLEE: done: completed paths");
  if (IsDone && Log.contains("KLEE: done: partially completed paths = 0") &&
      !Log.contains("WARNING") && !Log.contains("HaltTimer"))
    return Answer::proof();
  return IsDone ? Answer::unknown("klee has not completed all paths")
                : complaint("klee", E, Log);
}

} // namespace

const Engine KLEE = {"klee",
                     "symbolic execution",
                     findKLEE,
                     runKLEE,
                     "klee",
                     /*IsDefault=*/true,
                     /*Proves=*/true,
                     /*Tests=*/false,
                     /*Knows=*/"*",
                     /*SeesEnds=*/true};

} // namespace transver
