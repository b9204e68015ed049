//===- KLEE.cpp - Adapter for KLEE ----------------------------------------===//
//
// KLEE cannot read bitcode that is newer than the LLVM it was built with, so
// the program is compiled by a Clang of at most that version.
//
//===----------------------------------------------------------------------===//

#include "driver/engines/EngineError.h"
#include "llvm/Support/Endian.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/MemoryBuffer.h"
#include "llvm/Support/Path.h"
#include <bitset>

using namespace llvm;

namespace transver {
namespace {

/// Returns the number after \p Before in the output of `Program --version`, or
/// 0.
unsigned majorVersion(StringRef Program, StringRef Before, Session &S) {
  S.run({Program.str(), "--version"}, {}, /*Seconds=*/10);
  unsigned Version = 0;
  StringRef Rest = StringRef(S.log()).split(Before).second;
  Rest.ltrim().consumeInteger(10, Version);
  return Version;
}

/// Returns a Clang whose bitcode LLVM \p Version can read, or an empty string.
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

/// Reads the inputs from a .ktest file: `KTEST`, a version, the command line,
/// two numbers, and the symbolic objects in order, each as a name and bytes.
/// Numbers are 32-bit big-endian. Returns false if \p Bytes is malformed.
bool readTest(StringRef Bytes, std::vector<Input> &Inputs) {
  bool IsGood = Bytes.consume_front("KTEST");
  const auto Take = [&](size_t Count) {
    IsGood &= Bytes.size() >= Count;
    return std::exchange(Bytes, Bytes.substr(Count)).take_front(Count);
  };
  const auto Number = [&]() -> uint32_t {
    const StringRef Four = Take(4);
    return IsGood ? support::endian::read32be(Four.data()) : 0;
  };
  IsGood &= Number() >= 2;
  for (uint32_t NumArgs = Number(); IsGood && NumArgs; --NumArgs)
    Take(Number());
  Take(8);
  for (uint32_t Objects = Number(); IsGood && Objects; --Objects) {
    const StringRef Name = Take(Number()), Value = Take(Number()),
                    Type = typeOfNondet(Name == "memory" ? "uchar" : Name);
    std::string Bits;
    for (const unsigned char Byte : reverse(Value))
      Bits += std::bitset<8>(Byte).to_string();
    IsGood &= !Type.empty() && !Bits.empty();
    if (IsGood)
      Inputs.push_back({Type.str(), valueFromBits(Type, Bits.substr(7), Bits)});
  }
  return IsGood;
}

/// Reads KLEE's tests. The failing one supplies the inputs of the alarm \p A;
/// the others become the partial result.
void readTests(Session &S, Answer &A) {
  std::error_code Error;
  for (sys::fs::directory_iterator At(S.file("out"), Error), End;
       At != End && !Error; At.increment(Error)) {
    StringRef Stem = At->path();
    if (!Stem.consume_back(".ktest"))
      continue;
    const auto Buffer = MemoryBuffer::getFile(At->path());
    std::vector<Input> Inputs;
    if (!Buffer || !readTest((*Buffer)->getBuffer(), Inputs))
      continue;
    const std::string Name = (sys::path::filename(Stem) + ".inputs").str();
    if (sys::fs::exists(Stem + ".assert.err")) {
      A.Inputs = std::move(Inputs);
      A.HasInputs = true;
    } else if (Answer Failure; S.T.Options.IsFollowed &&
                               S.write(Name, replayText(Inputs), Failure)) {
      S.Done.Tests.push_back(S.file(Name));
    }
  }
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
  ProcessStatus Compiled = S.run(Compile);
  if (!Compiled.exitedWith(0))
    return S.ended("clang", Compiled);
  ProcessStatus E = S.run(
      // Forbid external calls, because KLEE would otherwise execute undefined
      // functions natively.
      {Program.str(), "--external-calls=none", "--output-dir=" + S.file("out"),
       "--exit-on-error-type=Assert", "--only-output-states-covering-new",
       // Leave time for writing the tests.
       "--max-time=" + std::to_string(std::max(1, int(S.left() * 0.8))) + "s",
       S.file("program.bc")});
  StringRef Log = S.log();
  Answer Alarm = Answer::alarm();
  readTests(S, Alarm);
  if (Log.contains("ASSERTION FAIL"))
    return Alarm;
  bool IsDone = E.exitedWith(0) && Log.contains("KLEE: done: completed paths");
  if (IsDone && Log.contains("KLEE: done: partially completed paths = 0") &&
      !Log.contains("WARNING") && !Log.contains("HaltTimer"))
    return Answer::proof();
  return IsDone ? Answer::unknown("klee did not explore all paths")
                : diagnoseFailure("klee", E, Log);
}

class KLEEEngine final : public Engine {
public:
  KLEEEngine() : Engine("klee", "symbolic execution") {
    Caps.Profile = "klee";
    Caps.DataModels = DataModelSupport::Any;
    Caps.ProvesTermination = true;
    Caps.HandlesImplicitCalls = true;
    Caps.HasPartialResults = true;
  }

  std::string locate() const override {
    return findProgram({"klee"}, "TRANSVER_KLEE");
  }
  Answer run(StringRef Executable, Session &S) const override {
    return runKLEE(Executable, S);
  }
};

} // namespace

const Engine &kleeEngine() { return engineSingleton<KLEEEngine>(); }

} // namespace transver
