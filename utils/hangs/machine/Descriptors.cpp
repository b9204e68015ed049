//===- Descriptors.cpp - The open files of the examined process -----------===//
// SPDX-License-Identifier: Apache-2.0

#include "hangs/machine/Descriptors.h"
#include "hangs/machine/Process.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/Path.h"
#include <cinttypes>
#include <fcntl.h>
#include <linux/magic.h>
#include <netdb.h>
#include <poll.h>
#include <sys/epoll.h>
#include <sys/ioctl.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>
#include <sys/vfs.h>
#include <unistd.h>

using namespace llvm;

namespace transver::hangs {

static std::string nameOf(const OpenFile &F) {
  char Name[200];
  const ssize_t Size =
      readlink(("/proc/self/fd/" + itostr(F.Own)).c_str(), Name, sizeof Name);
  std::string Text;
  raw_string_ostream Stream(Text);
  printEscapedString({Name, size_t(std::max<ssize_t>(Size, 0))}, Stream);
  return Text;
}

static int socketOption(const OpenFile &F, int Name) {
  int Value = 0;
  socklen_t Size = sizeof Value;
  getsockopt(F.Own, SOL_SOCKET, Name, &Value, &Size);
  return Value;
}

static bool hasNoData(const OpenFile &F) {
  int Count = 0;
  return !ioctl(F.Own, FIONREAD, &Count) && !Count;
}

Descriptors::Descriptors(const HangRequest &Request, int Input)
    : Request(Request) {
  // The listing includes its own descriptor.
  for (const std::string &Link : listDirectory("/proc/self/fd"))
    if (int Number; to_integer(sys::path::filename(Link), Number) &&
                    fcntl(Number, F_GETFD) >= 0)
      Inherited.insert(Number);
  for (const int Number : {Request.Memory, Request.Maps, Request.Output, Input})
    Inherited.erase(Number);
  StandardError = dup(STDERR_FILENO);
  if (Inherited.count(STDERR_FILENO) && Input >= 0) {
    const int Nowhere = ::open("/dev/null", O_WRONLY);
    dup2(Nowhere, STDERR_FILENO);
    close(Nowhere);
  }
}

OpenFile &Descriptors::operator[](int Descriptor) {
  const auto [Entry, IsNew] = Files.try_emplace(Descriptor);
  OpenFile &F = Entry->second;
  if (!IsNew || Descriptor >= Request.FirstLost)
    return F;
  if (Descriptor < 0 || !Inherited.count(Descriptor)) {
    F.K = OpenFile::Closed;
    F.Events = POLLNVAL;
    F.IsSettled = true;
    F.Read = F.Write = F.Accept = {-EBADF, true};
    return F;
  }
  F.Own = Descriptor == STDERR_FILENO ? StandardError : Descriptor;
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
      (F.Own = ::open(Path.c_str(), O_RDONLY)) >= 0)
    examine(F);
  return F.K == OpenFile::Other ? nullptr : &F;
}

void Descriptors::examine(OpenFile &F) {
  struct stat Status;
  struct statfs System;
  F.Flags = fcntl(F.Own, F_GETFL);
  if (fstat(F.Own, &Status) || fstatfs(F.Own, &System) || F.Flags & O_PATH)
    return;
  F.Inode = Status.st_ino;
  F.IsReadable = (F.Flags & O_ACCMODE) != O_WRONLY;
  F.IsWritable = (F.Flags & O_ACCMODE) != O_RDONLY;
  if (System.f_type == ANON_INODE_FS_MAGIC)
    F.K = nameOf(F) == "anon_inode:[eventpoll]" ? OpenFile::Epoll
                                                : OpenFile::Counter;
  else if (S_ISCHR(Status.st_mode))
    F.K = Status.st_rdev == makedev(1, 3) ? OpenFile::Null : OpenFile::Device;
  else if (S_ISFIFO(Status.st_mode))
    F.K = OpenFile::Pipe;
  else if (S_ISSOCK(Status.st_mode))
    F.K = OpenFile::Socket;
  // The kernel generates the files of a file system without blocks.
  else if (S_ISREG(Status.st_mode) &&
           (System.f_blocks || System.f_type == TMPFS_MAGIC))
    F.K = OpenFile::Regular;
  else if (S_ISDIR(Status.st_mode))
    F.Read = {-EISDIR, true};
  if (F.K == OpenFile::Epoll)
    readInterests(F);
  if (F.K == OpenFile::Other || F.K == OpenFile::Epoll)
    return;

  pollfd Query = {F.Own, ~(POLLNVAL | POLLREMOVE) & 0x2fff, 0};
  poll(&Query, 1, 0);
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
    F.Position = lseek(F.Own, 0, SEEK_CUR);
    F.Size = Status.st_size;
    F.IsSettled = true;
  } else if (F.K == OpenFile::Null) {
    F.Read = {0, F.IsSettled = true};
  } else if (F.K == OpenFile::Pipe && F.Events & (POLLHUP | POLLERR)) {
    // Another reader may take what is left.
    F.IsSettled = System.f_type == PIPEFS_MAGIC && !(F.Events & POLLIN);
    if (!(F.Events & POLLIN))
      F.Read = {0, F.IsSettled};
    F.Write = {-EPIPE, F.IsSettled};
  } else if (F.K == OpenFile::Device && IsHungUp) {
    // A terminal that has been hung up refuses even this request.
    if (winsize Size; ioctl(F.Own, TIOCGWINSZ, &Size) && errno == EIO) {
      F.Read = {0, F.IsSettled = true};
      F.Write = {-EIO, true};
    } else if (isatty(F.Own) && hasNoData(F)) {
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
  if (Type != SOCK_STREAM && Type != SOCK_SEQPACKET) {
    F.Accept = {-EOPNOTSUPP, true};
    F.TakesOutput = IsLocal; // As the system's log does.
    return;
  }
  F.Accept = {Request.LowestFree < 0 ? -EMFILE : -EINVAL, true};
  if (socketOption(F, SO_ACCEPTCONN)) {
    if (Request.LowestFree >= 0)
      F.Accept = F.Read;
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
  const std::string Text = readText("/proc/self/fdinfo/" + itostr(F.Own));
  for (const StringRef Line : split(Text, "\n")) {
    int Descriptor;
    Interest I;
    uint64_t Inode;
    if (sscanf(Line.str().c_str(),
               "tfd: %d events: %x data: %" SCNx64 " pos: %*d ino: %" SCNx64,
               &Descriptor, &I.Events, &I.Data, &Inode) != 4)
      continue;
    // A file stays registered under its old number while a duplicate is open.
    const auto IsIt = [&](int Number) {
      struct stat Status;
      return Inherited.count(Number) && !fstat(Number, &Status) &&
             Status.st_ino == Inode;
    };
    if (Descriptor != STDERR_FILENO && !IsIt(Descriptor)) {
      const auto Duplicate = find_if(Inherited, IsIt);
      Descriptor = Duplicate == Inherited.end() ? -1 : *Duplicate;
    }
    F.HasHiddenInterest |=
        Descriptor < 0 || !F.Interests.emplace(Descriptor, I).second;
  }
}

static std::string describeSocket(const OpenFile &F) {
  const bool Listens = socketOption(F, SO_ACCEPTCONN);
  sockaddr_storage Storage = {};
  auto *Address = reinterpret_cast<sockaddr *>(&Storage);
  socklen_t Size = sizeof Storage;
  char Host[NI_MAXHOST], Port[NI_MAXSERV];
  std::string Text = Listens ? "a listening socket" : "a socket";
  if (socketOption(F, SO_DOMAIN) == AF_UNIX)
    Text.insert(Text.size() - strlen("socket"), "local ");
  else if (!(Listens ? getsockname : getpeername)(F.Own, Address, &Size) &&
           !getnameinfo(Address, Size, Host, sizeof Host, Port, sizeof Port,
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
