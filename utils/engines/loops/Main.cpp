//===- Main.cpp - Entry point of the loop prover --------------------------===//
// SPDX-License-Identifier: Apache-2.0
//
// `transver check` runs `transver-loop-prover REQUEST ANSWER`; see
// driver/result/LoopProtocol.h. Each subdirectory depends only on those above it:
//
//   term/      terms and the solver interface
//   ir/        the LLVM modules and their C types
//   analysis/  the termination of each loop on its own
//   choose/    the clauses for the plugin's output (shared/sketch/ClauseProtocol.h)
//
//===----------------------------------------------------------------------===//

#include "driver/support/Clang.h"
#include "driver/support/Files.h"
#include "engines/loops/analysis/Survey.h"
#include "engines/loops/choose/Choose.h"
#include "llvm/Support/MemoryBuffer.h"
#include <sys/resource.h>

using namespace llvm;
using namespace transver;

/// Answers the request in the file \p From.
template <typename Request, typename Function>
static int answer(const char *From, const char *To, Function Compute) {
  const auto Text = MemoryBuffer::getFile(From);
  const auto Read = deserialize<Request>(Text ? (*Text)->getBuffer() : "");
  if (!Read) {
    errs() << "transver-loop-prover: internal tool; run 'transver check "
              "--engine loops'\n";
    return 2;
  }
  auto Answer = Compute(*Read);
  if (!Answer) {
    errs() << "error: " << toString(Answer.takeError()) << '\n';
    return 1;
  }
  return bool(writeWholeFile(To, serialize(*Answer)));
}

int main(int Argc, char **Argv) {
  // Terms can be deeply nested, and are processed recursively.
  if (rlimit Stack; !getrlimit(RLIMIT_STACK, &Stack)) {
    Stack.rlim_cur = std::min<rlim_t>(Stack.rlim_max, 120 << 20);
    setrlimit(RLIMIT_STACK, &Stack);
  }
  if (Argc == 4 && StringRef(Argv[1]) == "--choose")
    return answer<ClauseRequest>(Argv[2], Argv[3], loops::chooseClauses);
  const char *To = Argv[Argc - 1];
  return answer<LoopRequest>(Argc == 3 ? Argv[1] : "", To,
                             [&](const LoopRequest &Request) {
                               DriverPath = Request.Driver;
                               return loops::surveyLoops(Request, To);
                             });
}
