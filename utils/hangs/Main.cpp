//===- Main.cpp - transver-hang-analyzer ----------------------------------===//
// SPDX-License-Identifier: Apache-2.0
//
// Answers one HangRequest of a monitored program (runtime/hangs/probe.c). The
// argument is the descriptor from which it is read. README.md has an overview.
//
//===----------------------------------------------------------------------===//

#include "hangs/analysis/Outside.h"
#include "hangs/report/Describe.h"
#include "llvm/Support/raw_ostream.h"
#include <csignal>
#include <sys/resource.h>
#include <unistd.h>

using namespace llvm;
using namespace transver::hangs;

static Description answerForLoop(Machine &M, HangReply &Reply) {
  const HangRequest &Request = M.P.Request;
  HangLoop Loop;
  if (!M.P.read(Request.Loop, &Loop, sizeof Loop))
    return {};
  M.Target = {Request.PC, /*IsCall=*/false,  Loop.First,
              Loop.Last,  Loop.HasExit != 0, Loop.IsRecursion != 0};
  const LoopResult Result = examineLoop(M, Request.Budget);
  Reply.Verdict = Result.Verdict;
  Reply.PC = Request.PC;
  Reply.SP = Result.Start.sp();
  for (const auto [Begin, End] : Result.Watched)
    Reply.Watched[Reply.WatchedCount++] = {Begin, End - Begin};
  if (Result.Verdict != HangInfinite && !Request.DescribesProgress &&
      !(Result.Verdict == HangNoProgress && Request.MayWarn))
    return {};
  std::string Location;
  uint64_t At = Request.Loop + offsetof(HangLoop, Location) + Loop.Location;
  for (char C = M.peek(At, 1).Bits; C; C = M.peek(++At, 1).Bits)
    Location += C;
  return describeLoop(M, Result, Location);
}

static Description answer(Machine &M, HangReply &Reply) {
  if (M.P.Request.Question == HangAtSample)
    return describeSample(M);
  findInterference(M);
  if (M.P.Request.Question == HangAtLoop)
    return answerForLoop(M, Reply);
  const RecursionResult Result = examineRecursion(M, M.P.Request.Budget);
  if (Result.Cycle.empty())
    return {};
  Reply.Verdict = Result.IsInfinite ? HangInfinite : HangDeepRecursion;
  Reply.PC = Result.Cycle[0].ReturnAddress;
  return describeRecursion(M, Result);
}

int main(int Count, char **Arguments) {
  static HangRequest Request;
  int Input;
  if (Count != 2 || StringRef(Arguments[1]).getAsInteger(16, Input) ||
      !receive(Input, &Request, sizeof Request)) {
    errs() << "transver-hang-analyzer: only monitored programs run this\n";
    return EXIT_FAILURE;
  }
  // Leave no traces, and ignore the signals that are meant for the program.
  const rlimit NoCore = {0, 0};
  setrlimit(RLIMIT_CORE, &NoCore);
  sigset_t Blocked;
  sigfillset(&Blocked);
  sigdelset(&Blocked, SIGFPE);
  sigprocmask(SIG_SETMASK, &Blocked, nullptr);

  Process P(Request, Input);
  Machine M(P);
  static HangReply Reply;
  const Description D = answer(M, Reply);
  D.Location.copy(Reply.Location, sizeof Reply.Location - 1);
  D.Message.copy(Reply.Message, sizeof Reply.Message - 1);
  D.Details.copy(Reply.Details, sizeof Reply.Details - 1);
  const HangQuery End = {HangReplies, 0, {}};
  _Exit(write(Request.Output, &End, sizeof End) != sizeof End ||
        write(Request.Output, &Reply, sizeof Reply) != sizeof Reply);
}
