//===- Waits.cpp - Clocks, sleeps, poll(), select() and epoll -------------===//
// SPDX-License-Identifier: Apache-2.0

#include "hangs/machine/Kernel.h"
#include <poll.h>
#include <sys/epoll.h>
#include <sys/syscall.h>

using namespace llvm;

namespace transver::hangs {

Event Kernel::readClock(long Number) {
  const Value Id = Number == SYS_clock_gettime ? argument(0, 4)
                                               : Value{CLOCK_REALTIME},
              To = argument(Number == SYS_clock_gettime);
  // A negative number is the clock of another process, which may end.
  if (Id.L || To.L || Id.Bits > CLOCK_BOOTTIME ||
      (Number == SYS_gettimeofday && argument(1).L))
    return Event::Waits;
  const auto [Entry, IsNew] = FrozenTimes.try_emplace(Id.Bits);
  if (IsNew)
    clock_gettime(Id.Bits, &Entry->second);
  Seen.ReadsClock = true;
  const Label L = M.isFrozen() ? Known : Unknown;
  const Value Seconds = {uint64_t(Entry->second.tv_sec), L};
  if (To.Bits)
    M.poke(To.Bits, 8, Seconds);
  if (To.Bits && Number != SYS_time)
    M.poke(To.Bits + 8, 8,
           {uint64_t(Entry->second.tv_nsec) /
                (Number == SYS_gettimeofday ? 1000 : 1),
            L});
  if (Number == SYS_gettimeofday && argument(1).Bits)
    M.poke(argument(1).Bits, 8, {0, L});
  return finish(Number == SYS_time ? Seconds : Value());
}

/// Other threads commonly end a sleeping loop through a plain variable.
Event Kernel::sleep(Value Rest) {
  if (M.isFrozen() || M.Others.HasThreads || Rest.L)
    return Event::Waits;
  Seen.Sleeps = true;
  if (Interrupts && Rest.Bits)
    M.fill(Rest, {0, Unknown}, {sizeof(timespec)});
  return finish({0, Interrupts ? Unknown : Known});
}

Event Kernel::sleep(Value Time, Value Rest) {
  const Value Seconds = M.peek(Time.Bits, 8), Part = M.peek(Time.Bits + 8, 8);
  if (Time.L || ((Seconds.L || Part.L) && !Interrupts))
    return Event::Waits;
  if (Seconds.L || Part.L ||
      (int64_t(Seconds.Bits) >= 0 && Part.Bits < 1000000000))
    return sleep(Rest);
  note({IdleCall::Refused, "nanosleep", std::nullopt, -EINVAL});
  return finish({uint64_t(-EINVAL)});
}

uint32_t Kernel::eventsOf(OpenFile &F, bool &IsLasting, unsigned Depth) {
  M.Budget -= Examined.insert(&F).second ? 2000 : 10;
  if (F.K != OpenFile::Epoll) {
    IsLasting &= mayUse(F, F.IsSettled);
    return F.Events;
  }
  IsLasting &= M.isFrozen();
  for (const auto &[Descriptor, I] : F.Interests)
    if (Depth < 4 && !(I.Events & EPOLLET) &&
        eventsOf(M.Files[M.Files.resolve(Descriptor, I)], IsLasting,
                 Depth + 1) &
            I.Events)
      return POLLIN | POLLRDNORM;
  return 0;
}

/// What one call of poll(), select() or epoll_wait() finds.
class Kernel::Wait {
public:
  Wait(Kernel &K, StringRef Name) : K(K), Name(Name) {}

  void setMilliseconds(Value Time) {
    IsKnown &= !Time.L;
    Timeout = int(Time.Bits) < 0 ? Forever : Time.Bits ? Some : Zero;
  }
  /// \p Time points to seconds and a fraction, which is below \p Unit.
  void setTime(Value Time, uint64_t Unit) {
    const Value Seconds = K.M.peek(Time.Bits, 8),
                Part = K.M.peek(Time.Bits + 8, 8);
    Rest = Time;
    Timeout = !Time.Bits ? Forever : Seconds.Bits || Part.Bits ? Some : Zero;
    IsKnown &= !Time.L && (!Time.Bits || (!Seconds.L && !Part.L));
    IsInvalid = Time.Bits && (int64_t(Seconds.Bits) < 0 || Part.Bits >= Unit);
  }

  /// Returns those of \p Wanted that \p Descriptor has.
  uint32_t test(Value Descriptor, uint32_t Wanted) {
    OpenFile *F = K.fileAt(Descriptor);
    IsKnown &= F != nullptr;
    const uint32_t Events = F ? K.eventsOf(*F, IsKnown) & Wanted : 0;
    // A reset would end a wait for nothing but that.
    IsKnown &=
        K.M.Budget > 0 && (K.M.isFrozen() || Events || !F ||
                           F->K != OpenFile::Socket || F->Events & POLLHUP);
    if (Events)
      Ready.push_back({IdleCall::Ready, Name, int(Descriptor.Bits), int(Events),
                       Timeout != Zero});
    return Events;
  }

  /// Returns nothing if the call succeeds, so that its results must be stored.
  std::optional<Event> fail(std::optional<int> BadDescriptor = std::nullopt) {
    if (!IsKnown || (Ready.empty() && Timeout == Forever && !IsInvalid))
      return Event::Waits;
    if (!IsInvalid && !BadDescriptor)
      return std::nullopt;
    const int Error = IsInvalid ? -EINVAL : -EBADF;
    K.note({IdleCall::Refused, Name, IsInvalid ? std::nullopt : BadDescriptor,
            Error});
    return K.finish({uint64_t(Error)});
  }

  Event finish(uint64_t Count) {
    Machine &M = K.M;
    if (Rest.Bits && Timeout == Some && !M.isFrozen())
      M.fill(Rest, {0, Count ? Unknown : Known}, {sizeof(timespec)});
    if (!Count && Timeout == Some)
      return K.sleep(Rest);
    for (const IdleCall &Call : Ready)
      K.note(Call);
    if (!Count)
      K.note({IdleCall::TimedOut, Name, std::nullopt, 0,
              any_of(M.state().Frames,
                     [](const Frame &F) { return F.IsInstrumented; })});
    return K.finish({Count});
  }

  bool IsKnown = true; ///< The arguments are, and the results may be used.

private:
  Kernel &K;
  const StringRef Name;
  enum { Zero, Some, Forever } Timeout = Forever;
  Value Rest; ///< Where the kernel stores the remaining time.
  bool IsInvalid = false;
  SmallVector<IdleCall, 4> Ready;
};

Event Kernel::poll(long Number) {
  Wait W(*this, Number == SYS_poll ? "poll" : "ppoll");
  if (Number == SYS_poll)
    W.setMilliseconds(argument(2, 4));
  else
    W.setTime(argument(2), 1000000000);
  const Value List = argument(0), Size = argument(1, 4);
  if (List.L || Size.L || Size.Bits > 1 << 16)
    return Event::Waits;
  SmallVector<uint16_t> Results;
  for (uint64_t N = 0; N < Size.Bits && W.IsKnown; ++N) {
    const Value Descriptor = M.peek(List.Bits + N * sizeof(pollfd), 4),
                Wanted = M.peek(List.Bits + N * sizeof(pollfd) + 4, 2);
    W.IsKnown &= !Descriptor.L && !Wanted.L;
    Results.push_back(
        int(Descriptor.Bits) < 0
            ? 0
            : W.test(Descriptor, Wanted.Bits | POLLHUP | POLLERR | POLLNVAL));
  }
  if (const std::optional<Event> Failure = W.fail())
    return *Failure;
  for (uint64_t N = 0; N < Size.Bits; ++N)
    if (!M.poke(List.Bits + N * sizeof(pollfd) + 6, 2, {Results[N]}))
      return Event::Unsupported;
  return W.finish(Results.size() - count(Results, 0));
}

Event Kernel::select(long Number) {
  // The C library implements select() by the other call, without a mask.
  Wait W(*this,
         Number == SYS_select || !argument(5).Bits ? "select" : "pselect");
  W.setTime(argument(4), Number == SYS_select ? 1000000 : 1000000000);
  const Value Size = argument(0, 4);
  if (Size.L || Size.Bits > 1 << 16)
    return Event::Waits;
  constexpr uint32_t Wanted[] = {POLLIN | POLLHUP | POLLERR, POLLOUT | POLLERR,
                                 POLLPRI};
  SmallVector<std::pair<uint64_t, uint64_t>> Results;
  std::optional<int> Bad;
  uint64_t Count = 0;
  for (unsigned Set = 0; Set < 3; ++Set) {
    const Value Bits = argument(1 + Set);
    W.IsKnown &= !Bits.L;
    for (uint64_t N = 0; Bits.Bits && N < Size.Bits && W.IsKnown; ++N) {
      if (N % 64 == 0)
        Results.emplace_back(Bits.Bits + N / 8, 0);
      const Value Byte = M.peek(Bits.Bits + N / 8, 1);
      W.IsKnown &= !Byte.L;
      const uint32_t Events =
          Byte.Bits >> N % 8 & 1 ? W.test({N}, Wanted[Set] | POLLNVAL) : 0;
      // The kernel ignores descriptors beyond its table, which has at least 64.
      W.IsKnown &= Events != POLLNVAL || N < 64 || M.isFrozen();
      if (Events == POLLNVAL)
        Bad = N;
      Results.back().second |= uint64_t(Events != 0) << N % 64;
      Count += Events != 0;
    }
  }
  if (const std::optional<Event> Failure = W.fail(Bad))
    return *Failure;
  for (const auto &[Address, Word] : Results)
    if (!M.poke(Address, 8, {Word}))
      return Event::Unsupported;
  return W.finish(Count);
}

Event Kernel::awaitEpoll(long Number) {
  const StringRef Name =
      Number == SYS_epoll_wait ? "epoll_wait" : "epoll_pwait";
  OpenFile *F = fileAt(argument(0, 4));
  if (F && F->K == OpenFile::Closed)
    return refuse(Name, &OpenFile::Read);
  const Value To = argument(1), Room = argument(2, 4);
  if (!F || F->K != OpenFile::Epoll || To.L || Room.L || int(Room.Bits) <= 0 ||
      !mayUse(*F, !F->HasHiddenInterest))
    return Event::Waits;
  Wait W(*this, Name);
  W.setMilliseconds(argument(3, 4));
  SmallVector<epoll_event> Results;
  for (auto &[Descriptor, I] : F->Interests) {
    // Only the kernel knows whether an edge has been reported.
    W.IsKnown &= !(I.Events & (EPOLLET | EPOLLONESHOT)) || M.isFrozen();
    const int Current = W.IsKnown ? M.Files.resolve(Descriptor, I) : -1;
    W.IsKnown &= Current >= 0 || M.isFrozen();
    if (Current < 0)
      continue;
    if (std::exchange(I.IsArmed, false) || !(I.Events & EPOLLET))
      if (const uint32_t Events = W.test({uint64_t(Current)}, I.Events)) {
        Results.push_back({Events, {}});
        Results.back().data.u64 = I.Data;
        if (I.Events & EPOLLONESHOT)
          I.Events = 0;
      }
  }
  // The order of several events is not known.
  W.IsKnown &= Results.size() < 2 || M.isFrozen();
  Results.resize(std::min<size_t>(Results.size(), Room.Bits));
  if (const std::optional<Event> Failure = W.fail())
    return *Failure;
  for (size_t N = 0; N < Results.size(); ++N)
    if (!store({To.Bits + N * sizeof(epoll_event)}, &Results[N],
               sizeof(epoll_event)))
      return Event::Unsupported;
  return W.finish(Results.size());
}

/// The interests are not part of a state, so restoring one does not undo this.
Event Kernel::controlEpoll() {
  OpenFile *F = fileAt(argument(0, 4));
  const OpenFile *Target = fileAt(argument(2, 4));
  if (!F || !Target || F->K != OpenFile::Epoll)
    return Event::Waits;
  const int Operation = argument(1, 4).Bits, Descriptor = argument(2, 4).Bits;
  const bool Exists = F->Interests.count(Descriptor);
  const int Error =
      Target->K == OpenFile::Closed                                   ? EBADF
      : Target->K == OpenFile::Regular || Target->K == OpenFile::Null ? EPERM
      : Operation == EPOLL_CTL_ADD ? (Exists ? EEXIST : 0)
      : Exists                     ? 0
                                   : ENOENT;
  if (!Error && Operation == EPOLL_CTL_DEL)
    F->Interests.erase(Descriptor);
  else if (!Error)
    F->Interests[Descriptor] = {
        uint32_t(M.peek(argument(3).Bits, 4).Bits) | EPOLLHUP | EPOLLERR,
        M.peek(argument(3).Bits + 4, 8).Bits, /*Inode=*/0, /*IsArmed=*/true};
  return finish({uint64_t(-Error)});
}

} // namespace transver::hangs
