//===- Descriptors.cpp - The open files of the examined process -----------===//
// SPDX-License-Identifier: Apache-2.0

#include "hangs/machine/Descriptors.h"
#include "llvm/ADT/StringExtras.h"
#include <cinttypes>
#include <fcntl.h>
#include <linux/magic.h>
#include <netdb.h>
#include <poll.h>
#include <sys/epoll.h>
#include <sys/ioctl.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/sysmacros.h>
#include <unistd.h>

using namespace llvm;

namespace transver::hangs {

/// Returns the number that the program has for a system call of x86-64.
static long numberFor(const Process &P, long Number) {
  constexpr std::pair<long, long> Narrow[] = {
      {SYS_lseek, 19},        {SYS_ioctl, 54},        {SYS_fcntl, 55},
      {SYS_readlink, 85},     {SYS_poll, 168},        {SYS_pread64, 180},
      {SYS_fstatfs, 269},     {SYS_prlimit64, 340},   {SYS_getsockopt, 365},
      {SYS_getsockname, 367}, {SYS_getpeername, 368}, {SYS_statx, 383}};
  for (const auto &[Wide, Its] : Narrow)
    if (P.Request.WordSize == 4 && Number == Wide)
      return Its;
  return Number;
}

int64_t Descriptors::call(const OpenFile &F, long Number,
                          std::initializer_list<Argument> Others) {
  SmallVector<Argument, 5> All = {F.Number};
  All.append(Others);
  All.resize(5, 0);
  if (!F.IsOwn)
    return P.call(numberFor(P, Number), All);
  const long Result = syscall(Number, All[0].Bits, All[1].Bits, All[2].Bits,
                              All[3].Bits, All[4].Bits);
  return Result < 0 ? -errno : Result;
}

int Descriptors::findFree() {
  rlimit Limit = {};
  if (Free)
    return *Free;
  P.call(numberFor(P, SYS_prlimit64), {0, RLIMIT_NOFILE, 0, &Limit});
  for (int Number = std::min<rlim_t>(Limit.rlim_cur, INT_MAX); Number--;)
    if (P.call(numberFor(P, SYS_fcntl), {Number, F_GETFD}) == -EBADF)
      return *(Free = Number);
  return *(Free = -EMFILE);
}

std::string Descriptors::nameOf(const OpenFile &F) {
  char Name[200];
  std::string Link = "/proc/self/fd/" + itostr(F.Number), Text;
  const int64_t Size =
      P.call(numberFor(P, SYS_readlink),
             {{Link.data(), Link.size() + 1}, &Name, sizeof Name});
  raw_string_ostream Stream(Text);
  printEscapedString({Name, size_t(std::max<int64_t>(Size, 0))}, Stream);
  return Text;
}

/// Returns -1 if the option is not known.
int Descriptors::socketOption(const OpenFile &F, int Name) {
  int Value = -1;
  socklen_t Size = sizeof Value;
  call(F, SYS_getsockopt, {SOL_SOCKET, Name, &Value, &Size});
  return Value;
}

bool Descriptors::hasNoData(const OpenFile &F) {
  int Count = 0;
  return !call(F, SYS_ioctl, {FIONREAD, &Count}) && !Count;
}

OpenFile &Descriptors::operator[](int Descriptor) {
  const auto [Entry, IsNew] = Files.try_emplace(Descriptor);
  OpenFile &F = Entry->second;
  if (!IsNew)
    return F;
  F.Number = Descriptor;
  examine(F);
  F.TakesOutput |= F.K == OpenFile::Socket && Descriptor <= STDERR_FILENO;
  F.TakesOutput &= !F.Write;
  return F;
}

OpenFile *Descriptors::open(const std::string &Path) {
  const auto [Entry, IsNew] = Opened.try_emplace(Path);
  OpenFile &F = Entry->second;
  // Opening a device or a FIFO has effects.
  if (struct stat Status;
      IsNew && !stat(Path.c_str(), &Status) &&
      (S_ISREG(Status.st_mode) || Status.st_rdev == makedev(1, 3)) &&
      (F.Number = ::open(Path.c_str(), O_RDONLY)) >= 0) {
    F.IsOwn = true;
    examine(F);
  }
  return F.K == OpenFile::Other ? nullptr : &F;
}

/// Sets the kind of \p F and what does not change. Returns the file system.
uint32_t Descriptors::classify(OpenFile &F) {
  struct statx Status;
  char NoPath = 0;
  if ((F.Flags = call(F, SYS_fcntl, {F_GETFL})) == -EBADF) {
    F.K = OpenFile::Closed;
    F.Events = POLLNVAL;
    F.IsSettled = true;
    F.Read = F.Write = F.Accept = {-EBADF, true};
  }
  if (F.Flags < 0 || F.Flags & O_PATH ||
      call(F, SYS_statx, {&NoPath, AT_EMPTY_PATH, STATX_BASIC_STATS, &Status}))
    return 0;
  F.Inode = Status.stx_ino;
  F.Size = Status.stx_size;
  F.IsReadable = (F.Flags & O_ACCMODE) != O_WRONLY;
  F.IsWritable = (F.Flags & O_ACCMODE) != O_RDONLY;
  // The type is the first member of struct statfs. The blocks follow two words.
  uint64_t System[16] = {};
  constexpr int NarrowSize = 84;
  const bool IsNarrow = P.Request.WordSize == 4 && !F.IsOwn;
  if (IsNarrow)
    call(F, SYS_fstatfs, {NarrowSize, &System});
  else if (!S_ISSOCK(Status.stx_mode))
    call(F, SYS_fstatfs, {&System});
  const uint32_t Type = System[0];
  if (Type == ANON_INODE_FS_MAGIC)
    F.K = nameOf(F) == "anon_inode:[eventpoll]" ? OpenFile::Epoll
                                                : OpenFile::Counter;
  else if (S_ISCHR(Status.stx_mode))
    F.K = Status.stx_rdev_major == 1 && Status.stx_rdev_minor == 3
              ? OpenFile::Null
              : OpenFile::Device;
  else if (S_ISFIFO(Status.stx_mode))
    F.K = OpenFile::Pipe;
  else if (S_ISSOCK(Status.stx_mode))
    F.K = OpenFile::Socket;
  // The kernel generates the files of a file system without blocks.
  else if (S_ISREG(Status.stx_mode) &&
           (System[IsNarrow ? 1 : 2] || Type == TMPFS_MAGIC))
    F.K = OpenFile::Regular;
  else if (S_ISDIR(Status.stx_mode))
    F.Read = {-EISDIR, true};
  return Type;
}

void Descriptors::examine(OpenFile &F) {
  const uint32_t FileSystem = classify(F);
  if (F.K == OpenFile::Epoll)
    readInterests(F);
  if (F.K == OpenFile::Other || F.K == OpenFile::Closed ||
      F.K == OpenFile::Epoll)
    return;

  // A regular file is always ready, and so is /dev/null.
  constexpr short Always = POLLIN | POLLRDNORM | POLLOUT | POLLWRNORM;
  pollfd Query = {F.Number, Always | POLLPRI | POLLRDHUP, Always};
  if (F.K != OpenFile::Regular && F.K != OpenFile::Null &&
      P.call(numberFor(P, SYS_poll), {&Query, 1, 0}) < 0) {
    F.K = OpenFile::Other;
    return;
  }
  F.Events = Query.revents;
  const bool IsHungUp = F.Events & POLLHUP;
  if (F.Flags & O_NONBLOCK && !(F.Events & (POLLIN | POLLHUP | POLLERR)))
    F.Read = {-EAGAIN, false};
  if (F.Flags & O_NONBLOCK && !(F.Events & (POLLOUT | POLLHUP | POLLERR)))
    F.Write = {-EAGAIN, false};
  F.Accept = {-ENOTSOCK, true};
  F.TakesOutput = F.K != OpenFile::Socket && F.K != OpenFile::Counter;
  if (F.K == OpenFile::Regular) {
    F.Index = RegularFiles++;
    F.Position = call(F, SYS_lseek, {0, SEEK_CUR});
    F.IsSettled = true;
  } else if (F.K == OpenFile::Null) {
    F.Read = {0, F.IsSettled = true};
  } else if (F.K == OpenFile::Pipe && F.Events & (POLLHUP | POLLERR)) {
    // Another reader may take what is left.
    F.IsSettled = FileSystem == PIPEFS_MAGIC && !(F.Events & POLLIN);
    if (!(F.Events & POLLIN))
      F.Read = {0, F.IsSettled};
    F.Write = {-EPIPE, F.IsSettled};
  } else if (F.K == OpenFile::Device && IsHungUp) {
    // A terminal that has been hung up refuses even this request.
    if (winsize Size; call(F, SYS_ioctl, {TIOCGWINSZ, &Size}) == -EIO) {
      F.Read = {0, F.IsSettled = true};
      F.Write = {-EIO, true};
    } else if (hasNoData(F)) {
      F.Read = {-EIO, false};
    }
  } else if (F.K == OpenFile::Socket) {
    examineSocket(F);
  }
  if (!F.IsReadable)
    F.Read = {-EBADF, true};
  if (!F.IsWritable)
    F.Write = {-EBADF, true};
}

void Descriptors::examineSocket(OpenFile &F) {
  const bool IsLocal = socketOption(F, SO_DOMAIN) == AF_UNIX;
  const int Type = socketOption(F, SO_TYPE);
  if (Type < 0)
    return F.Accept.reset();
  if (Type != SOCK_STREAM && Type != SOCK_SEQPACKET) {
    F.Accept = {-EOPNOTSUPP, true};
    F.TakesOutput = IsLocal; // As the system's log does.
    return;
  }
  F.Accept = {-EINVAL, true};
  if (socketOption(F, SO_ACCEPTCONN) > 0) {
    F.Accept = findFree() < 0 ? Refusal{-EMFILE, true} : F.Read;
    F.Read = {IsLocal ? -EINVAL : -ENOTCONN, true};
    return;
  }
  // Asking for a pending error would clear it, and so would these calls.
  if (F.Events & POLLERR)
    return;
  if (F.Events & POLLRDHUP && Type == SOCK_STREAM && hasNoData(F)) {
    F.Read = {0, true};
    // A local peer that has only shut down its side may still close it.
    F.IsSettled = F.Events & POLLHUP || (!IsLocal && F.Events & POLLOUT);
  }
  if (F.Events & POLLHUP && F.Events & POLLRDHUP)
    F.Write = {-EPIPE, true};
  else if (F.Events & POLLHUP)
    F.Read = {IsLocal ? -EINVAL : -ENOTCONN, false};
}

void Descriptors::readInterests(OpenFile &F) {
  std::string Path = "/proc/" + itostr(P.id()) + "/fdinfo/" + itostr(F.Number),
              Text = readText(Path);
  // Without its privileges, only the program itself may read that. Another thread
  // could notice the descriptor.
  if (Text.empty() && P.Request.WordSize == 8 && !P.countActiveThreads()) {
    const int64_t Info =
        P.call(SYS_open, {{Path.data(), Path.size() + 1}, O_RDONLY});
    char Part[8192];
    for (int64_t Size;
         (Size = P.call(SYS_read, {Info, &Part, sizeof Part})) > 0;)
      Text.append(Part, Size);
    P.call(SYS_close, {Info});
  }
  F.HasHiddenInterest = Text.empty();
  for (const StringRef Line : split(Text, "\n")) {
    int Descriptor;
    Interest I;
    // NOLINTNEXTLINE(bugprone-unchecked-string-to-number-conversion)
    if (sscanf(Line.str().c_str(),
               "tfd: %d events: %x data: %" SCNx64 " pos: %*d ino: %" SCNx64,
               &Descriptor, &I.Events, &I.Data, &I.Inode) != 4)
      continue;
    F.HasHiddenInterest |= !F.Interests.emplace(Descriptor, I).second;
  }
}

int Descriptors::resolve(int Descriptor, const Interest &I) {
  constexpr int MaxDuplicate = 64;
  if (!I.Inode || (*this)[Descriptor].Inode == I.Inode)
    return Descriptor;
  for (int Duplicate = 0; Duplicate < MaxDuplicate; ++Duplicate)
    if ((*this)[Duplicate].Inode == I.Inode &&
        (*this)[Duplicate].K != OpenFile::Epoll)
      return Duplicate;
  return -1;
}

std::string Descriptors::describeSocket(const OpenFile &F) {
  const bool Listens = socketOption(F, SO_ACCEPTCONN) > 0;
  sockaddr_storage Address = {};
  socklen_t Size = sizeof Address;
  char Host[NI_MAXHOST], Port[NI_MAXSERV];
  std::string Text = Listens ? "a listening socket" : "a socket";
  if (socketOption(F, SO_DOMAIN) == AF_UNIX)
    Text.insert(Text.size() - strlen("socket"), "local ");
  else if (!call(F, Listens ? SYS_getsockname : SYS_getpeername,
                 {&Address, &Size}) &&
           !getnameinfo(reinterpret_cast<sockaddr *>(&Address), Size, Host,
                        sizeof Host, Port, sizeof Port,
                        NI_NUMERICHOST | NI_NUMERICSERV))
    Text +=
        (Twine(Listens ? " on " : " connected to ") + Host + " port " + Port)
            .str();
  return Text + (F.Events & POLLERR     ? " with a pending error"
                 : F.Events & POLLRDHUP ? " whose peer has closed it"
                 : F.Events & POLLHUP   ? " that is not connected"
                                        : "");
}

std::string Descriptors::describe(int Descriptor) {
  const OpenFile &F = (*this)[Descriptor];
  if (F.K == OpenFile::Closed)
    return "not open";
  if (F.K == OpenFile::Socket)
    return describeSocket(F);
  const std::string Name = nameOf(F);
  if (F.K == OpenFile::Pipe)
    return (hasPrefix(Name, "/") ? "the FIFO " + Name : "a pipe") +
           (F.Events & POLLHUP   ? " without a writer"
            : F.Events & POLLERR ? " without a reader"
                                 : "");
  if (hasPrefix(Name, "anon_inode:"))
    return StringRef(Name).split(':').second.trim("[]").str();
  return Name + (F.Events & POLLHUP ? ", which has hung up" : "");
}

} // namespace transver::hangs
