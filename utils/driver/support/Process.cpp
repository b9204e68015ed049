//===- Process.cpp - Running other programs -------------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/support/Process.h"
#include "driver/support/Request.h"
#include "driver/support/TimeSharing.h"
#include "llvm/ADT/SmallString.h"
#include "llvm/ADT/Twine.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/JSON.h"
#include "llvm/Support/Path.h"
#include "llvm/Support/Program.h"
#include <cerrno>
#include <csignal>
#include <cstring>
#include <fcntl.h>
#include <fstream>
#include <poll.h>
#include <sys/file.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <thread>
#include <unistd.h>

using namespace llvm;

namespace transver {

static volatile std::sig_atomic_t ReceivedSignal = 0;

/// Reduces the scheduling weight of a process to a quarter.
constexpr int YieldNice = 6;

static void note(int Signal) { ReceivedSignal = Signal; }

int stopSignal() { return ReceivedSignal; }

static std::atomic<Clock::time_point> FinalDeadline{Clock::time_point::max()};

TimeLimitScope::TimeLimitScope(Clock::time_point End)
    : Previous(FinalDeadline) {
  FinalDeadline = std::min(Previous - Grace, End) + Grace;
}

TimeLimitScope::~TimeLimitScope() { FinalDeadline = Previous; }

static bool isCanceled(const Limits &Within) {
  return ReceivedSignal || (Within.Stop && *Within.Stop);
}

double secondsLeft(const Limits &Within) {
  const std::chrono::duration<double> Left =
      std::min(Within.Deadline, FinalDeadline.load()) - Clock::now();
  return isCanceled(Within) ? 0 : std::max(0.0, Left.count());
}

/// Returns a descriptor that becomes readable when \p Child exits, or -1.
static int watchExit([[maybe_unused]] pid_t Child) {
#ifdef SYS_pidfd_open
  return static_cast<int>(syscall(SYS_pidfd_open, Child, 0));
#else
  return -1;
#endif
}

/// Starts the program \p Argv in a new process group, and returns its ID or -1.
/// If the program cannot run, the child writes errno to \p Pipe and exits.
///
/// fork() would copy the page tables of a large project's index for each compiler,
/// and posix_spawn() cannot set limits. The child shares this process's memory, so
/// it may only make system calls.
// NOLINTBEGIN(clang-analyzer-*fork,bugprone-unsafe-functions)
LLVM_ATTRIBUTE_NOINLINE static pid_t
spawn(char *const *Argv, char *const *Environment, const char *Dir,
      const char *Log, uint64_t Memory, int Nice, int Pipe) {
  if (const pid_t Child = vfork())
    return Child;
  setpgid(0, 0);
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  for (int Signal : {SIGINT, SIGTERM, SIGHUP, SIGPIPE})
    signal(Signal, SIG_DFL);
  int In = open("/dev/null", O_RDONLY);
  int Out = open(Log, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
  if (In >= 0 && Out >= 0 && dup2(In, 0) >= 0 && dup2(Out, 1) >= 0 &&
      dup2(Out, 2) >= 0 && (!*Dir || chdir(Dir) == 0)) {
    setpriority(PRIO_PROCESS, 0, getpriority(PRIO_PROCESS, 0) + Nice);
    struct rlimit NoCore = {0, 0};
    setrlimit(RLIMIT_CORE, &NoCore);
    // A sanitized plugin reserves terabytes of address space.
    if (Memory && !LLVM_ADDRESS_SANITIZER_BUILD) {
      struct rlimit Most = {Memory, Memory};
      setrlimit(RLIMIT_AS, &Most);
    }
    execve(Argv[0], Argv, Environment);
  }
  int Error = errno;
  if (write(Pipe, &Error, sizeof Error) < 0)
    _exit(126);
  _exit(127);
}
// NOLINTEND(clang-analyzer-*fork,bugprone-unsafe-functions)

ProcessStatus runProcess(ArrayRef<std::string> Command, StringRef Dir,
                         StringRef Log, Limits Within,
                         ArrayRef<std::string> Environment) {
  const auto CutShort = [&] {
    return isCanceled(Within) ? ProcessStatus::How::Stopped
                              : ProcessStatus::How::TimedOut;
  };
  if (secondsLeft(Within) <= 0) {
    // The log may hold the output of an earlier process.
    if (sys::fs::is_regular_file(Log))
      (void)sys::fs::remove(Log);
    return {CutShort(), 0, {}};
  }
  std::vector<char *> Argv, Variables;
  for (const std::string &Arg : Command)
    Argv.push_back(const_cast<char *>(Arg.c_str()));
  Argv.push_back(nullptr);
  for (char **Old = environ; *Old; ++Old)
    if (none_of(Environment, [&](StringRef New) {
          return New.split('=').first == StringRef(*Old).split('=').first;
        }))
      Variables.push_back(*Old);
  for (const std::string &New : Environment)
    Variables.push_back(const_cast<char *>(New.c_str()));
  Variables.push_back(nullptr);
  std::string In = Dir.str(), Out = Log.str();

  int Pipe[2];
  if (pipe2(Pipe, O_CLOEXEC) < 0)
    return {ProcessStatus::How::NotRun, 0, std::strerror(errno)};
  const pid_t Child = spawn(Argv.data(), Variables.data(), In.c_str(),
                            Out.c_str(), Within.Memory, Within.Nice, Pipe[1]);
  int ForkError = errno;
  close(Pipe[1]);
  if (Child < 0) {
    close(Pipe[0]);
    return {ProcessStatus::How::NotRun, 0, std::strerror(ForkError)};
  }
  int Error = 0;
  ssize_t Got = read(Pipe[0], &Error, sizeof Error);
  close(Pipe[0]);

  std::optional<ProcessStatus::How> Interruption;
  int Status = 0;
  int Yielded = 0;
  pollfd Exit = {watchExit(Child), POLLIN, 0};
  for (int Pause = 1;; Pause = std::min(Pause * 2, 16)) {
    pid_t Done = waitpid(Child, &Status, WNOHANG);
    if (Done == Child || (Done < 0 && errno != EINTR))
      break;
    if (secondsLeft(Within) <= 0) {
      Interruption = CutShort();
      if (Within.ForwardsInterrupt && ReceivedSignal && !kill(Child, SIGTERM))
        poll(&Exit, 1, /*timeout=*/400);
      kill(-Child, SIGKILL);
      while (waitpid(Child, &Status, 0) < 0 && errno == EINTR)
        ;
      break;
    }
    const int Due =
        (Within.Yield && *Within.Yield) + (Clock::now() > Within.Overdue);
    for (; Yielded < Due; ++Yielded)
      setpriority(PRIO_PGRP, Child,
                  getpriority(PRIO_PROCESS, Child) + YieldNice);
    if (JobLimit::tick(Child, Within.Nice + Yielded * YieldNice) &&
        Within.Deadline < Within.Latest)
      Within.Deadline += std::chrono::milliseconds(Pause);
    poll(&Exit, 1, Pause);
  }
  JobLimit::release(Child);
  if (Exit.fd >= 0)
    close(Exit.fd);
  kill(-Child, SIGKILL); // Kill any remaining descendants.
  if (Got == sizeof Error)
    return {ProcessStatus::How::NotRun, 0, std::strerror(Error)};
  if (Interruption)
    return {*Interruption, 0, {}};
  if (WIFSIGNALED(Status))
    return {ProcessStatus::How::Killed, WTERMSIG(Status), {}};
  return {ProcessStatus::How::Exited, WEXITSTATUS(Status), {}};
}

std::string describe(const ProcessStatus &E) {
  switch (E.Termination) {
  case ProcessStatus::How::Exited:
    return "exit status " + std::to_string(E.Status);
  case ProcessStatus::How::Killed:
    return std::string("killed: ") + strsignal(E.Status);
  case ProcessStatus::How::TimedOut:
    return "out of time";
  case ProcessStatus::How::Stopped:
    return "stopped";
  case ProcessStatus::How::NotRun:
    return "cannot be run: " + E.Reason;
  }
  return {};
}

/// Set once a temporary directory has run out of space.
static std::atomic<bool> IsDiskFull;

static bool isFull(StringRef Dir) {
  const ErrorOr<sys::fs::space_info> Space = sys::fs::disk_space(Dir);
  return Space && Space->capacity && Space->available < 4096;
}

bool hasFilledDisk() { return IsDiskFull; }

std::error_code TemporaryDirectory::create() {
  SmallString<128> Parent;
  sys::path::system_temp_directory(/*ErasedOnReboot=*/true, Parent);
  (void)sys::fs::make_absolute(Parent);
  // Clang replaces each `%` in a temporary path, and options end at a colon or a comma.
  if (!json::isUTF8(Parent) ||
      Parent.find_first_of("%:,'\"\\ \t\n") != StringRef::npos)
    if (sys::fs::can_write(P_tmpdir) && sys::fs::is_directory(Parent))
      Parent = P_tmpdir;
  if (isFull(Parent)) {
    IsDiskFull = true;
    return std::make_error_code(std::errc::no_space_on_device);
  }
  std::string Made = (Parent.str().rtrim('/') + "/transver-XXXXXX").str();
  if (!mkdtemp(Made.data()))
    return {errno, std::generic_category()};
  Path = Made;
  return {};
}

bool TemporaryDirectory::createOrReport() {
  const std::error_code Error = create();
  return !Error || reportFailure("cannot create a temporary directory: " +
                                 Error.message());
}

static void removeTree(StringRef Path) {
  // Some disks need milliseconds to delete a file, and a corpus has thousands. That
  // must not delay the result.
  constexpr size_t MaxFiles = 500;
  size_t Count = 0;
  std::error_code Error;
  for (sys::fs::recursive_directory_iterator
           It(Path, Error, /*follow_symlinks=*/false),
       End;
       It != End && !Error && Count <= MaxFiles; It.increment(Error))
    ++Count;
  if (Count <= MaxFiles ||
      sys::ExecuteAndWait(
          "/bin/sh", {"sh", "-c", "rm -rf -- \"$0\" >/dev/null 2>&1 &", Path}))
    (void)sys::fs::remove_directories(Path);
}

TemporaryDirectory::~TemporaryDirectory() {
  if (Path.empty())
    return;
  if (isFull(Path))
    IsDiskFull = true;
  removeTree(Path);
}

std::string TemporaryDirectory::file(StringRef Name) const {
  SmallString<128> Full(Path);
  sys::path::append(Full, Name);
  return Full.str().str();
}

/// Removes the directories beside \p Own that killed runs have left. A run locks its
/// directory until it ends, and marks it once it has the lock.
static void removeAbandonedDirectories(const std::string &Own) {
  // Another kernel may share the file system, but not its locks.
  std::string Marker;
  if (!(std::ifstream("/proc/sys/kernel/random/boot_id") >> Marker))
    return;
  const auto Open = [](const std::string &Path) {
    return open(Path.c_str(), O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
  };
  static int Held = -1;
  close(std::exchange(Held, Open(Own)));
  if (!flock(Held, LOCK_EX))
    mkdirat(Held, Marker.c_str(), S_IRWXU);
  std::error_code Error;
  for (sys::fs::directory_iterator It(sys::path::parent_path(Own), Error), End;
       It != End && !Error; It.increment(Error)) {
    if (sys::path::filename(It->path()).split('-').first != "transver")
      continue;
    const int Other = Open(It->path());
    if (struct stat Status; !fstat(Other, &Status) &&
                            Status.st_uid == geteuid() &&
                            !flock(Other, LOCK_EX | LOCK_NB) &&
                            !unlinkat(Other, Marker.c_str(), AT_REMOVEDIR))
      removeTree(It->path());
    close(Other);
  }
}

static unsigned ScopeDepth = 0;

CleanupScope::CleanupScope() {
  struct sigaction Action = {};
  Action.sa_handler = note;
  for (int Signal : {SIGINT, SIGTERM, SIGHUP, SIGPIPE})
    sigaction(Signal, &Action, nullptr);
  if (const char *Previous = getenv("TMPDIR"))
    PreviousDir = Previous;
  if (Dir.create())
    return;
  if (!ScopeDepth++)
    removeAbandonedDirectories(Dir.path());
  for (const char *Name : {"TMPDIR", "TRANSVER_UNIT_CACHE"})
    setenv(Name, Dir.path().c_str(), /*overwrite=*/1);
}

CleanupScope::~CleanupScope() {
  ScopeDepth -= !Dir.path().empty();
  unsetenv("TRANSVER_UNIT_CACHE");
  if (PreviousDir)
    setenv("TMPDIR", PreviousDir->c_str(), /*overwrite=*/1);
  else
    unsetenv("TMPDIR");
}

void inParallel(size_t Count, unsigned Jobs, function_ref<void(size_t)> Body) {
  std::atomic<size_t> Next(0);
  std::vector<std::thread> Threads;
  while (Threads.size() < std::min<size_t>(Jobs, Count))
    Threads.emplace_back([&] {
      for (size_t Mine; !stopSignal() && (Mine = Next++) < Count;)
        Body(Mine);
    });
  for (std::thread &Thread : Threads)
    Thread.join();
}

} // namespace transver
