//===- CompareEmulator.cpp - A differential test of the emulator ----------===//
//
// usage: compare-emulator LIBRARY FUNCTION...
//
// Each function has the type `void (unsigned char data[256])`. For random data:
//
//   1. The emulator must compute the same bytes as the processor.
//   2. With some input bytes unknown, it may stop at an unknown branch. If it
//      does not, the processor must compute each byte that it calls known, for
//      other values of those inputs too.
//
//===----------------------------------------------------------------------===//

#include "hangs/machine/Machine.h"
#include "llvm/Support/Format.h"
#include <dlfcn.h>
#include <fcntl.h>
#include <random>
#include <unistd.h>

using namespace llvm;
using namespace transver::hangs;

namespace {

using Bytes = std::array<uint8_t, 256>;
using Function = void (*)(uint8_t *);
alignas(64) Bytes Data;

bool compare(Machine &M, StringRef Name, Function F) {
  std::mt19937 Random;
  // Small and extreme values make comparisons go both ways.
  const auto Draw = [&] { return Random() % 2 ? Random() : Random() % 3 - 1; };
  const uint64_t Address = reinterpret_cast<uint64_t>(Data.data());
  const State Start = M.save();
  unsigned Abstract = 0, UnknownBytes = 0;
  for (unsigned Trial = 0; Trial < 200; ++Trial) {
    Bytes Input;
    std::generate(Input.begin(), Input.end(), Draw);
    const unsigned Begin = Random() % 32,
                   End = Trial % 4 ? Begin + 1 + Random() % 4 : 0;
    M.restore(Start);
    for (unsigned I = 0; I < Input.size(); ++I)
      M.poke(Address + I, 1,
             {Input[I], Begin <= I && I < End ? Unknown : Known});
    M.enter(reinterpret_cast<uint64_t>(F), Value{Address});
    M.Budget = 10000000;
    if (const Event Stop = M.run(); Stop != Event::Left) {
      if (End && Event::UnknownBranch <= Stop && Stop <= Event::UnknownTarget)
        continue;
      outs() << Name << ": event " << int(Stop) << " in "
             << M.P.nameAt(M.state().PC) << " at";
      for (unsigned I = 0; I < 10; ++I)
        outs() << ' ' << format_hex(M.peek(M.state().PC + I, 1).Bits, 4);
      outs() << '\n';
      return false;
    }
    Abstract += End != 0;
    for (unsigned Variant = 0; Variant < (End ? 30 : 1); ++Variant) {
      Data = Input;
      for (unsigned I = Begin; I < End; ++I)
        Data[I] = Draw();
      F(Data.data());
      for (unsigned I = 0; I < Data.size(); ++I) {
        const Value Emulated = M.peek(Address + I, 1);
        UnknownBytes += Emulated.L && !Variant;
        if (Emulated.L ? !End : Emulated.Bits != Data[I]) {
          outs() << Name << ": wrong byte " << I << " in trial " << Trial
                 << '\n';
          return false;
        }
      }
    }
  }
  outs() << Name << ": agrees in " << Abstract << " abstract runs with "
         << UnknownBytes << " unknown bytes\n";
  return true;
}

} // namespace

int main(int Count, char **Arguments) {
  void *Library = Count > 2 ? dlopen(Arguments[1], RTLD_NOW) : nullptr;
  if (!Library || chdir("/proc/self"))
    return 2;
  alignas(64) static HangRequest Request;
  static char Stack[1 << 20];
  __builtin_ia32_fxsave(Request.ExtendedState);
  Request.WordSize = 8;
  Request.Registers[reg::SP / 8] = reinterpret_cast<uint64_t>(std::end(Stack));
  Request.ThreadPointer = pthread_self();
  bool Agrees = true;
  for (int I = 2; I < Count; ++I) {
    const auto F = reinterpret_cast<Function>(dlsym(Library, Arguments[I]));
    F(Data.data()); // Initializes the C library.
    Request.Memory = open("mem", O_RDONLY);
    Request.Maps = open("maps", O_RDONLY);
    Process P(Request, /*Input=*/-1);
    Machine M(P);
    Agrees &= compare(M, Arguments[I], F);
  }
  return !Agrees;
}
