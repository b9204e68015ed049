//===- Main.cpp - Entry point of the loop prover --------------------------===//
// SPDX-License-Identifier: Apache-2.0
//
// `transver check` runs `transver-loop-prover REQUEST ANSWER`; see
// driver/result/LoopProtocol.h. Each subdirectory depends only on those above it:
//
//   term/      terms and the solver interface
//   ir/        the LLVM modules and their C types
//   analysis/  the termination of each loop on its own
//
//===----------------------------------------------------------------------===//

#include "driver/support/Clang.h"
#include "driver/support/Files.h"
#include "engines/loops/analysis/Survey.h"
#include "llvm/Support/MemoryBuffer.h"
#include <sys/resource.h>

using namespace llvm;
using namespace transver;

int main(int Argc, char **Argv) {
  // Terms can be deeply nested, and are processed recursively.
  if (rlimit Stack; !getrlimit(RLIMIT_STACK, &Stack)) {
    Stack.rlim_cur = std::min<rlim_t>(Stack.rlim_max, 120 << 20);
    setrlimit(RLIMIT_STACK, &Stack);
  }
  const auto Text = MemoryBuffer::getFile(Argc == 3 ? Argv[1] : "");
  const auto Request =
      deserialize<LoopRequest>(Text ? (*Text)->getBuffer() : "");
  if (!Request) {
    errs() << "transver-loop-prover: internal tool; run 'transver check "
              "--engine loops'\n";
    return 2;
  }
  DriverPath = Request->Driver;
  auto Answers = loops::surveyLoops(*Request, Argv[2]);
  if (!Answers) {
    errs() << "error: " << toString(Answers.takeError()) << '\n';
    return 1;
  }
  return bool(writeWholeFile(Argv[2], serialize(*Answers)));
}
