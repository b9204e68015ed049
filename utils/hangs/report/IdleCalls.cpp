//===- IdleCalls.cpp - Explaining system calls that bring nothing ---------===//
// SPDX-License-Identifier: Apache-2.0

#include "hangs/report/IdleCalls.h"
#include "hangs/analysis/Spin.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/Path.h"
#include <poll.h>

using namespace llvm;

namespace transver::hangs {

static std::string printResult(const IdleCall &Call) {
  if (Call.K == IdleCall::TimedOut)
    return "has a timeout of zero";
  if (Call.K == IdleCall::Refused)
    return Call.Result
               ? "fails with " + std::string(strerrorname_np(-Call.Result))
               : "returns 0";
  if (Call.Name.contains("select"))
    return "returns at once";
  constexpr std::pair<int, const char *> Events[] = {
      {POLLIN, "IN"},    {POLLPRI, "PRI"}, {POLLOUT, "OUT"},
      {POLLERR, "ERR"},  {POLLHUP, "HUP"}, {POLLRDHUP, "RDHUP"},
      {POLLNVAL, "NVAL"}};
  std::vector<std::string> Names;
  for (const auto &[Bit, Name] : Events)
    if (Call.Result & Bit)
      Names.push_back((Call.Name.contains("epoll") ? "EPOLL" : "POLL") +
                      std::string(Name));
  return "returns " + (Names.empty() ? "an event" : join(Names, "|"));
}

static std::string printIdleCall(Machine &M, const IdleCall &Call) {
  const std::string Text = Call.Name.str() + "() " + printResult(Call);
  return !Call.Descriptor
             ? Text
             : Text + " for descriptor " + itostr(*Call.Descriptor) + " (" +
                   M.Files.describe(*Call.Descriptor) + ")";
}

std::string describeCause(Machine &M) {
  const IdleCall *Cause = findCause(M);
  if (!Cause)
    return "";
  StringRef Remedy = "does not read or close it";
  if (Cause->K == IdleCall::TimedOut)
    Remedy = "never blocks";
  else if (Cause->K == IdleCall::Refused)
    Remedy = "calls it again";
  else if (Cause->Result & POLLNVAL)
    Remedy = "goes on polling it";
  else if (Cause->Result == POLLOUT)
    Remedy = "writes nothing to it";
  return printIdleCall(M, *Cause) + ", and the loop " + Remedy.str();
}

std::string listIdleCalls(Machine &M, DebugInfo &Info) {
  constexpr size_t MaxCalls = 12;
  const ArrayRef<IdleCall> Calls = M.kernel().Seen.Calls;
  std::string Text =
      Calls.empty() ? "" : "  the system calls that bring nothing:\n";
  for (const IdleCall &Call : Calls.take_front(MaxCalls)) {
    const SourceLine &At = Info.lineAt(Call.ReturnAddress - 1);
    Text += "    " +
            (At.Line ? sys::path::filename(At.str()).str() + ": " : "") +
            printIdleCall(M, Call) + "\n";
  }
  return Text + (Calls.size() > MaxCalls ? "    and more\n" : "");
}

} // namespace transver::hangs
