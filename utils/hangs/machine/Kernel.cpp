//===- Kernel.cpp - Models of system calls --------------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "hangs/machine/Kernel.h"
#include "hangs/machine/CallModels.h"
#include <csignal>
#include <fcntl.h>
#include <linux/futex.h>
#include <poll.h>
#include <sys/ioctl.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

using namespace llvm;

namespace transver::hangs {

Value Kernel::argument(unsigned Index, uint16_t Size) const {
  constexpr uint16_t Wide[] = {reg::DI,  reg::SI, reg::DX,
                               reg::R10, reg::R8, reg::R9},
                     Narrow[] = {reg::BX, reg::CX, reg::DX,
                                 reg::SI, reg::DI, reg::BP};
  return M.get({(M.Word == 8 ? Wide : Narrow)[Index], Size ? Size : M.Word});
}

Event Kernel::finish(Value Result) {
  M.set(reg::AX, Result);
  return Event::None;
}

static Value errorResult(int Number) { return {uint64_t(-Number)}; }

bool Kernel::store(Value To, const void *Bytes, size_t Size) {
  static const Page AllKnown;
  return !To.L && (!To.Bits ||
                   M.write(To.Bits, Size, static_cast<const uint8_t *>(Bytes),
                           AllKnown.Labels));
}

OpenFile *Kernel::fileAt(Value Descriptor) {
  const Value Opened = M.get({reg::OpenedFile, 8});
  if (Descriptor.L || Opened.L)
    return nullptr;
  UsesDescriptors = true;
  return Opened.Bits && int(Descriptor.Bits) == M.Files.findFree()
             // NOLINTNEXTLINE(performance-no-int-to-ptr)
             ? reinterpret_cast<OpenFile *>(Opened.Bits)
             : &M.Files[Descriptor.Bits];
}

/// Another thread may get a free descriptor. It may register one with an epoll
/// instance, and so may a child.
bool Kernel::mayUse(const OpenFile &F, bool IsLasting) {
  if (M.isFrozen() || !IsLasting)
    return M.isFrozen();
  if (F.K == OpenFile::Epoll)
    return !M.Others.HasThreads && children().empty();
  return F.K != OpenFile::Closed || !M.Others.HasThreads;
}

const std::map<int, bool> &Kernel::children() {
  if (!Children)
    Children = M.P.children();
  return *Children;
}

void Kernel::note(IdleCall Call) {
  for (const Frame &F : M.state().Frames)
    if (&F == M.state().Frames.begin() || (&F)[-1].IsInstrumented)
      Call.ReturnAddress = F.ReturnAddress;
  if (Seen.Calls.size() < 64 && none_of(Seen.Calls, [&](const IdleCall &Old) {
        return Old.ReturnAddress == Call.ReturnAddress &&
               Old.Descriptor == Call.Descriptor;
      }))
    Seen.Calls.push_back(Call);
}

Event Kernel::refuse(StringRef Name, std::optional<Refusal> OpenFile::*Kind) {
  const OpenFile *F = fileAt(argument(0, 4));
  if (!F || !(F->*Kind))
    return Event::Waits;
  Refusal R = *(F->*Kind);
  if (isListed(Name, "recv* send*") && F->K != OpenFile::Closed) {
    const Value Flags = argument(Name.contains("msg") ? 2 : 3, 4);
    if (F->K != OpenFile::Socket || Flags.L ||
        Flags.Bits & (MSG_OOB | MSG_ERRQUEUE))
      return Event::Waits;
    if (R.Result == -EPIPE && Flags.Bits & MSG_NOSIGNAL)
      Kind = nullptr;
  }
  // Another thread may close a descriptor, and a handler may do anything.
  R.IsLasting &= R.Result != -EMFILE || !M.Others.HasThreads;
  if (R.Result == -EPIPE && Kind) {
    const uint64_t Handler = M.P.Request.Handlers[SIGPIPE];
    if (!Handler)
      return Event::Ends;
    R.IsLasting &= Handler == reinterpret_cast<uint64_t>(SIG_IGN);
  }
  if (!mayUse(*F, R.IsLasting))
    return Event::Waits;
  note({IdleCall::Refused, Name, int(argument(0, 4).Bits), R.Result});
  return finish({uint64_t(R.Result)});
}

//===-- Files -------------------------------------------------------------===//

bool Kernel::noteOutput(int Descriptor) {
  const OpenFile &F = M.Files[Descriptor];
  ++Seen.Outputs;
  Seen.WritesPipe |= F.K == OpenFile::Pipe;
  if (F.K == OpenFile::Regular)
    FilesWritten.insert(F.Inode);
  if (!F.TakesOutput ||
      (F.K == OpenFile::Regular && M.Mem.FilesRead.count(F.Inode)))
    return false;
  if (Descriptor >= 0)
    Seen.Written.insert(Descriptor);
  return M.isFrozen() || F.K == OpenFile::Regular || F.K == OpenFile::Null ||
         (F.K != OpenFile::Socket && !(F.Flags & O_NONBLOCK));
}

const OpenFile *Kernel::inputFile() {
  const OpenFile *F = fileAt(argument(0, 4));
  // Two descriptors may share one position.
  if (!F || F->K != OpenFile::Regular || !F->IsReadable ||
      F->Index >= reg::MaxFiles || FilesWritten.count(F->Inode) ||
      Readers.try_emplace(F->Inode, F).first->second != F)
    return nullptr;
  M.Mem.FilesRead.insert(F->Inode);
  return F;
}

static Slice distanceOf(const OpenFile &F) {
  return {uint16_t(reg::Positions + 8 * F.Index), 8};
}

Event Kernel::readFile(bool HasOffset) {
  const OpenFile *F = inputFile();
  const Value To = argument(1), Size = argument(2);
  if (!F && HasOffset)
    return Event::Waits;
  if (!F) {
    const OpenFile *Other = fileAt(argument(0, 4));
    if (Size.L || Size.Bits || !Other || !Other->IsReadable ||
        (Other->K != OpenFile::Pipe && Other->K != OpenFile::Socket))
      return refuse("read", &OpenFile::Read);
    note({IdleCall::Refused, "read", int(argument(0, 4).Bits)});
    return finish({}); // The buffer has no room.
  }
  const Value Distance = M.get(distanceOf(*F)),
              From = HasOffset ? argument(3)
                               : Value{F->Position + Distance.Bits, Distance.L};
  const uint64_t Left = F->Size - std::min(From.Bits, F->Size),
                 Count = std::min(Size.Bits, Left);
  if (From.L || (Left && (Size.L || To.L)) || int64_t(From.Bits) < 0)
    return Event::Unsupported;
  if ((M.Budget -= Count / 2) < 0)
    return Event::OutOfBudget;
  Page Data;
  for (uint64_t Done = 0; Done < Count; Done += PageSize)
    if (const ssize_t Part = std::min(PageSize, Count - Done);
        M.Files.call(
            *F, SYS_pread64,
            {{Data.Values, size_t(Part)}, Part, int64_t(From.Bits + Done)}) !=
            Part ||
        !M.write(To.Bits + Done, Part, Data.Values, Data.Labels))
      return Event::Unsupported;
  Seen.BytesRead += Count;
  if (!Count)
    note({IdleCall::Refused, "read", int(argument(0, 4).Bits)});
  if (HasOffset && M.OnAccess && Count) // Shows that the input advances.
    M.OnAccess(From.Bits | uint64_t(1) << 62, 1, false);
  if (!HasOffset)
    M.set(distanceOf(*F), {Distance.Bits + Count});
  return finish({Count});
}

Event Kernel::seekFile() {
  const OpenFile *F = fileAt(argument(0, 4));
  if (F && (F->K == OpenFile::Pipe || F->K == OpenFile::Socket))
    return finish(errorResult(ESPIPE));
  if (F && (F->K == OpenFile::Null || (M.isFrozen() && F->Flags & O_APPEND)))
    return finish({F->Size});
  if (!(F = inputFile()))
    return Event::Waits;
  const Value Distance = M.get(distanceOf(*F)), Offset = argument(1),
              Whence = argument(2, 4);
  if (Offset.L || Whence.L || Whence.Bits > SEEK_END ||
      (Distance.L && Whence.Bits == SEEK_CUR))
    return Event::Unsupported;
  const uint64_t Origins[] = {0, F->Position + Distance.Bits, F->Size};
  const int64_t To = Origins[Whence.Bits] + Offset.Bits;
  if (To >= int64_t(1) << 40) // The limit depends on the file system.
    return Event::Unsupported;
  if (To < 0)
    return finish(errorResult(EINVAL));
  M.set(distanceOf(*F), {To - F->Position});
  return finish({uint64_t(To)});
}

Event Kernel::writeFile(long Number) {
  const OpenFile *F = fileAt(argument(0, 4));
  if (F && F->K == OpenFile::Null && M.isFrozen() && Number == SYS_write &&
      !F->IsWritable)
    return finish(argument(2)); // The stand-in for a log.
  if (!F || F->Write || Number == SYS_sendmsg)
    return refuse(Number == SYS_write    ? "write"
                  : Number == SYS_writev ? "writev"
                  : Number == SYS_sendto ? "send"
                                         : "sendmsg",
                  &OpenFile::Write);
  Value Size = argument(2);
  if (Number == SYS_writev) {
    const Value Parts = argument(1), Count = argument(2, 4);
    if (Parts.L || Count.L || Count.Bits > IOV_MAX)
      return Event::Waits;
    Size = {};
    for (uint64_t N = 0; N < Count.Bits; ++N) {
      const Value Part = M.peek(Parts.Bits + 16 * N + 8, 8);
      Size = {Size.Bits + Part.Bits, Size.L || Part.L ? Unknown : Known};
    }
  }
  if (M.isFrozen() && !Size.L && !Size.Bits)
    return finish({});
  if ((Number == SYS_sendto && F->K != OpenFile::Socket) ||
      !noteOutput(argument(0, 4).Bits))
    return Event::Waits;
  return finish(M.library().Fails ? errorResult(ENOSPC) : Size);
}

Event Kernel::describeFile(Value To) {
  const OpenFile *F = fileAt(argument(0, 4));
  struct stat Status;
  if (!F || To.L || M.Files.call(*F, SYS_fstat, {&Status}))
    return Event::Waits;
  if (M.isFrozen() ||
      (M.Target.IsCall && (F->K == OpenFile::Null || inputFile())))
    return store(To, &Status, sizeof Status) ? finish({}) : Event::Waits;
  if ((!inputFile() && !(F->Read && F->Read->IsLasting && !F->Read->Result)) ||
      M.fill(To, {0, Unknown}, {sizeof Status}) != Event::None)
    return Event::Waits;
  // A program may wait for any other attribute to change.
  M.poke(To.Bits + offsetof(struct stat, st_mode), 4, {Status.st_mode});
  M.poke(To.Bits + offsetof(struct stat, st_size), 8, {F->Size});
  return finish({});
}

/// Returns the analyzer's path for what the program calls \p Path.
static std::optional<std::string> pathAt(Machine &M, Value Directory,
                                         Value Path) {
  std::optional<std::string> Text = M.readString(Path);
  if (Text && hasPrefix(*Text, "/"))
    return Text;
  if (Text && !Directory.L && int(Directory.Bits) == AT_FDCWD)
    return "cwd/" + *Text;
  return std::nullopt;
}

Event Kernel::describePath(Value Directory, Value Path, Value To,
                           bool Follows) {
  const std::optional<std::string> Name = pathAt(M, Directory, Path);
  struct stat Status;
  if (!M.isFrozen() || !Name)
    return Event::Waits;
  if ((Follows ? stat : lstat)(Name->c_str(), &Status))
    return finish(errorResult(errno));
  return store(To, &Status, sizeof Status) ? finish({}) : Event::Waits;
}

/// A loop that opens a file again and again usually waits for it to change. A
/// recursion does not. One file can be open at a time.
Event Kernel::openFile() {
  std::optional<std::string> Path = pathAt(M, argument(0, 4), argument(1));
  const Value Flags = argument(2, 4), Opened = M.get({reg::OpenedFile, 8});
  const bool IsLog = M.isFrozen() && Flags.Bits & O_APPEND;
  if ((!M.Target.IsCall && !M.isFrozen()) || !Path || Flags.L || Opened.L ||
      Opened.Bits ||
      (Flags.Bits & ~(O_CLOEXEC | O_NONBLOCK | O_NOCTTY) && !IsLog))
    return Event::Waits;
  if (M.Files.findFree() < 0)
    return finish(errorResult(EMFILE));
  if (IsLog)
    Path = "/dev/null";
  if (access(Path->c_str(), R_OK))
    return finish(errorResult(errno));
  const OpenFile *F = M.Files.open(*Path);
  if (!F)
    return Event::Waits;
  M.set({reg::OpenedFile, 8}, {reinterpret_cast<uint64_t>(F)});
  return finish({uint64_t(M.Files.findFree())});
}

Event Kernel::closeFile() {
  OpenFile *F = fileAt(argument(0, 4));
  if (!F || F->K == OpenFile::Closed)
    return refuse("close", &OpenFile::Read);
  if (reinterpret_cast<uint64_t>(F) != M.get({reg::OpenedFile, 8}).Bits) {
    // The stack may have run out while a file was open.
    if (!M.Target.IsCall || M.IsAbstract || F->IsWritable ||
        (F->K != OpenFile::Regular && F->K != OpenFile::Null))
      return Event::Waits;
    Readers.erase(F->Inode);
    *F = {};
    return finish({});
  }
  M.set({reg::OpenedFile, 8}, {});
  if (F->K == OpenFile::Regular && F->Index < reg::MaxFiles)
    M.set(distanceOf(*F), {});
  return finish({});
}

/// Performs the requests of ioctl() that only ask.
Event Kernel::controlFile() {
  const OpenFile *F = fileAt(argument(0, 4));
  const Value Request = argument(1, 4);
  constexpr size_t KernelTermiosSize = 36;
  const size_t Size = Request.Bits == FIONREAD     ? sizeof(int)
                      : Request.Bits == TIOCGWINSZ ? sizeof(winsize)
                      : Request.Bits == TCGETS     ? KernelTermiosSize
                                                   : 0;
  // A new stream asks whether its device is a terminal.
  if (!F || Request.L || !Size || F->K == OpenFile::Other ||
      (!M.isFrozen() && F->K != OpenFile::Null))
    return Event::Waits;
  char Result[64];
  if (const int64_t Error =
          M.Files.call(*F, SYS_ioctl, {int64_t(Request.Bits), &Result}))
    return finish({uint64_t(Error)});
  return store(argument(2), Result, Size) ? finish({}) : Event::Waits;
}

//===-- Processes ---------------------------------------------------------===//

Event Kernel::awaitChild() {
  const Value Wanted = argument(0, 4), Options = argument(2, 4);
  bool Exists = false, HasEnded = false;
  for (const auto [Id, IsZombie] : children())
    if (int(Wanted.Bits) <= 0 || int(Wanted.Bits) == Id) {
      Exists = true;
      HasEnded |= IsZombie;
    }
  // A tracer waits for other processes, and the first process adopts orphans.
  if (Wanted.L || Options.L || Options.Bits & __WALL || HasEnded ||
      (!M.isFrozen() && (M.Others.HasThreads || M.P.id() == 1)))
    return Event::Waits;
  if (Exists)
    return M.isFrozen() && Options.Bits & WNOHANG ? finish({}) : Event::Waits;
  note({IdleCall::Refused, "waitpid", std::nullopt, -ECHILD});
  return finish(errorResult(ECHILD));
}

/// These calls only ask, or change what does not matter while time stands still.
Event Kernel::emulateFrozen(long Number) {
  static const char Zeros[160] = {};
  const auto Clear = [&](unsigned Index, size_t Size) {
    return store(argument(Index), Zeros, Size) ? finish({}) : Event::Waits;
  };
  const OpenFile *F = Number == SYS_fcntl || Number == SYS_getsockopt
                          ? fileAt(argument(0, 4))
                          : nullptr;
  switch (Number) {
  case SYS_alarm:
  case SYS_fsync:
  case SYS_fdatasync:
  case SYS_madvise:
  case SYS_setsockopt:
  case SYS_timerfd_settime:
  case SYS_utimensat:
    return finish({});
  case SYS_getppid:
  case SYS_gettid:
    return finish({uint64_t(M.P.id())});
  case SYS_setitimer:
  case SYS_rt_sigaction:
    return Clear(2, 32);
  case SYS_getrusage:
    return Clear(1, 144);
  case SYS_times:
    return Clear(0, 32);
  case SYS_futex:
    return (argument(1, 4).Bits & FUTEX_CMD_MASK) == FUTEX_WAKE ? finish({})
                                                                : Event::Waits;
  case SYS_access:
    if (const auto Path = pathAt(M, {uint64_t(AT_FDCWD)}, argument(0)))
      return finish(
          errorResult(access(Path->c_str(), argument(1, 4).Bits) ? errno : 0));
    break;
  case SYS_fcntl:
    if (F && F->K == OpenFile::Closed)
      return finish(errorResult(EBADF));
    if (const uint64_t Command = argument(1, 4).Bits;
        F && F_GETFD <= Command && Command <= F_SETFL)
      return finish({Command == F_GETFL ? uint64_t(F->Flags) : 0});
    break;
  case SYS_getsockopt:
    if (F && F->K == OpenFile::Socket && !(F->Events & POLLERR) &&
        argument(1, 4).Bits == SOL_SOCKET && argument(2, 4).Bits == SO_ERROR)
      return Clear(3, sizeof(int));
    break;
  case SYS_epoll_ctl:
    return controlEpoll();
  }
  return Event::Waits;
}

Event Kernel::emulate(long Number) {
  switch (Number) {
  case SYS_read:
  case SYS_pread64:
    return readFile(/*HasOffset=*/Number == SYS_pread64);
  case SYS_readv:
    return refuse("readv", &OpenFile::Read);
  case SYS_recvfrom:
  case SYS_recvmsg:
    return receiveMessage(Number);
  case SYS_accept:
  case SYS_accept4:
    return refuse("accept", &OpenFile::Accept);
  case SYS_write:
  case SYS_writev:
  case SYS_sendto:
  case SYS_sendmsg:
    return writeFile(Number);
  case SYS_lseek:
    return seekFile();
  case SYS_fstat:
    return describeFile(argument(1));
  case SYS_newfstatat:
    return M.readString(argument(1)) == ""
               ? describeFile(argument(2))
               : describePath(argument(0, 4), argument(1), argument(2),
                              !(argument(3).Bits & AT_SYMLINK_NOFOLLOW));
  case SYS_openat:
    return openFile();
  case SYS_close:
    return closeFile();
  case SYS_ioctl:
    return controlFile();
  case SYS_wait4:
    return awaitChild();
  case SYS_getpid:
    return finish({uint64_t(M.P.id())});
  case SYS_getuid:
  case SYS_geteuid:
  case SYS_getgid:
  case SYS_getegid:
    return finish({uint64_t(syscall(Number))});
  case SYS_sched_yield:
    return M.Others.HasThreads ? Event::Waits : finish({});
  case SYS_rt_sigprocmask:
    // For sigsetjmp(). The analysis of handlers does not depend on the mask.
    if (argument(2).L)
      return Event::Waits;
    M.poke(argument(2).Bits, 8, {0, M.isFrozen() ? Known : Unknown});
    return finish({});
  case SYS_time:
  case SYS_gettimeofday:
  case SYS_clock_gettime:
    return readClock(Number);
  case SYS_nanosleep:
    return sleep(argument(0), argument(1));
  case SYS_clock_nanosleep:
    return argument(0, 4).L || argument(0, 4).Bits > CLOCK_MONOTONIC
               ? Event::Waits
               : sleep(argument(2), argument(3));
  case SYS_poll:
  case SYS_ppoll:
    return poll(Number);
  case SYS_select:
  case SYS_pselect6:
    return select(Number);
  case SYS_epoll_wait:
  case SYS_epoll_pwait:
    return awaitEpoll(Number);
  }
  return M.isFrozen() ? emulateFrozen(Number) : Event::Waits;
}

Event Kernel::receiveMessage(long Number) {
  const StringRef Name = Number == SYS_recvmsg ? "recvmsg" : "recv";
  const OpenFile *F = fileAt(argument(0, 4));
  if (M.isFrozen() && F && F->K == OpenFile::Socket && !F->Read &&
      !(F->Events & (POLLIN | POLLHUP | POLLERR)) &&
      argument(Number == SYS_recvmsg ? 2 : 3).Bits & MSG_DONTWAIT)
    return finish(errorResult(EAGAIN));
  // At the end of a stream, these calls also set some lengths and flags.
  if (F && F->Read && !F->Read->Result && !M.isFrozen()) {
    const Value To = argument(Number == SYS_recvmsg ? 1 : 5);
    if (To.L)
      return Event::Waits;
    for (const size_t Offset :
         {offsetof(msghdr, msg_namelen), offsetof(msghdr, msg_controllen),
          offsetof(msghdr, msg_flags)})
      if (To.Bits)
        M.poke(To.Bits + (Number == SYS_recvmsg ? Offset : 0), 4, {0, Unknown});
  }
  return refuse(Name, &OpenFile::Read);
}

Event Kernel::call() {
  constexpr std::pair<uint64_t, long> Narrow[] = {
      {1, SYS_exit},           {3, SYS_read},
      {4, SYS_write},          {27, SYS_alarm},
      {104, SYS_setitimer},    {114, SYS_wait4},
      {174, SYS_rt_sigaction}, {175, SYS_rt_sigprocmask},
      {252, SYS_exit_group}};
  const Value Given = M.get(reg::AX);
  long Number = Given.L || M.Word == 4 ? -1 : long(Given.Bits);
  for (const auto &[Its, Wide] : Narrow)
    if (!Given.L && M.Word == 4 && Given.Bits == Its)
      Number = Wide;
  if (Number == SYS_exit || Number == SYS_exit_group)
    return Event::Ends;
  if (!IsIgnored)
    return emulate(Number);
  constexpr long Harmless[] = {SYS_write,        SYS_wait4,
                               SYS_rt_sigaction, SYS_rt_sigprocmask,
                               SYS_setitimer,    SYS_alarm};
  // A handler may pass a result to the loop in a plain variable.
  const bool Reads = Number == SYS_read || Number == SYS_recvfrom;
  if (const Value To = argument(Number == SYS_waitid ? 2 : 1);
      (Reads || Number == SYS_wait4 || Number == SYS_waitid) && To.Bits)
    M.fill(To, {0, Unknown},
           Reads
               ? argument(2)
               : Value{Number == SYS_wait4 ? sizeof(int) : sizeof(siginfo_t)});
  Seen.Disrupts |= !is_contained(Harmless, Number);
  return finish({0, Unknown});
}

} // namespace transver::hangs
