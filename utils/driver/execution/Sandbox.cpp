//===- Sandbox.cpp - Isolating the user's program -------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/execution/Sandbox.h"
#include "driver/execution/HangDetector.h"
#include "driver/support/Clang.h"
#include "driver/support/Limits.h"
#include "driver/support/Paths.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/MemoryBuffer.h"
#include "llvm/Support/Path.h"
#include "llvm/Support/Program.h"
#include <cstdlib>
#include <unistd.h>

using namespace llvm;

namespace transver {
namespace {

/// The size limit for each file, and for each temporary file system.
constexpr uint64_t MaxBytes = 256 << 20;
/// The limit on processes and threads.
constexpr unsigned MaxTasks = 256;
/// The ID of the user `nobody`, used when the driver runs as root.
const char NobodyId[] = "65534";
/// The parts of the system that the program may read.
const StringRef SystemPaths[] = {"/usr",
                                 "/bin",
                                 "/sbin",
                                 "/lib",
                                 "/lib32",
                                 "/lib64",
                                 "/libx32",
                                 "/nix/store",
                                 "/gnu/store",
                                 "/etc/alternatives",
                                 "/etc/group",
                                 "/etc/hosts",
                                 "/etc/ld.so.cache",
                                 "/etc/localtime",
                                 "/etc/nsswitch.conf",
                                 "/etc/passwd",
                                 "/etc/protocols",
                                 "/etc/services"};
const char SearchPath[] = "PATH=/usr/local/bin:/usr/bin:/bin";

/// The programs and features available for building the sandbox.
struct Tools {
  std::string Bubblewrap, Prlimit, Setpriv;
  /// The path of transver-sandbox, if it is used instead of bubblewrap.
  std::string Landlock;
  bool HasSizes = true; ///< tmpfs size limits (bubblewrap 0.7 and later).
  bool IsOff = false;   ///< Disabled by the user.
  std::string Reason;   ///< If not empty, why no sandbox is available.
};

void add(std::vector<std::string> &To, std::initializer_list<StringRef> Items) {
  for (StringRef Arg : Items)
    To.push_back(Arg.str());
}

/// Mounts an empty, world-writable file system at \p Dir.
void addTemporary(std::vector<std::string> &To, const Tools &With,
                  StringRef Dir) {
  add(To, {"--perms", "1777"});
  if (With.HasSizes)
    add(To, {"--size", std::to_string(MaxBytes)});
  add(To, {"--tmpfs", Dir});
}

/// Makes the file or directory \p Path readable.
void addReadOnly(std::vector<std::string> &To, StringRef Path) {
  // Create the parent directories explicitly, because those that bubblewrap
  // creates implicitly are accessible only to their owner.
  std::vector<StringRef> Above;
  for (StringRef Dir = sys::path::parent_path(Path);
       Dir.size() > 1 && Dir != "/tmp"; Dir = sys::path::parent_path(Dir))
    Above.push_back(Dir);
  for (StringRef Dir : llvm::reverse(Above))
    add(To, {"--perms", "0755", "--dir", Dir});
  add(To, {"--ro-bind", Path, Path});
}

/// Returns Files.ReadOnly, and what programs need that is not part of the
/// system: the hang analyzer, and the libraries and the symbolizer of a Clang
/// such as conda's.
std::vector<std::string> readablePaths(const Shown &Files) {
  const std::string Clang = builtForClang();
  StringRef Prefix = sys::path::parent_path(sys::path::parent_path(Clang));
  std::vector<std::string> Paths = Files.ReadOnly;
  if (hasHangDetector())
    Paths.insert(Paths.end(), {realPath(hangAnalyzerPath()),
                               realPath(besideDriver("libtransver_hangs.so"))});
  erase_if(Paths, [](StringRef Path) { return Path.consume_front("/usr/"); });
  if (!is_contained(ArrayRef<StringRef>({"", "usr", "nix", "gnu"}),
                    Prefix.ltrim('/').split('/').first))
    for (const char *Part : {"/lib", "/bin/llvm-symbolizer"})
      if (sys::fs::exists(Prefix + Part))
        Paths.push_back((Prefix + Part).str());
  return Paths;
}

/// Returns the sandbox's limit on processes and threads (RLIMIT_NPROC). Older
/// kernels count all tasks of the user against this limit, so the number of
/// existing tasks is added.
std::string mostTasks() {
  unsigned There = 0;
  if (auto Load = MemoryBuffer::getFileAsStream("/proc/loadavg"))
    (*Load)->getBuffer().split('/').second.split(' ').first.getAsInteger(10,
                                                                         There);
  return std::to_string(There + MaxTasks);
}

/// Returns the command line for transver-sandbox (utils/sandbox).
std::vector<std::string> buildLandlockCommand(const Tools &With,
                                              ArrayRef<std::string> Command,
                                              ArrayRef<std::string> Environment,
                                              const Shown &Files) {
  std::vector<std::string> Line = {With.Landlock};
  add(Line, {"--max-bytes", std::to_string(MaxBytes), "--max-tasks",
             mostTasks(), "--env", SearchPath, "--env", "LC_ALL=C"});
  for (StringRef Variable : Environment)
    add(Line, {"--env", Variable});
  for (StringRef System : SystemPaths)
    add(Line, {"--read", System});
  for (const std::string &Path : readablePaths(Files))
    add(Line, {"--read", Path});
  for (StringRef Device :
       {"/dev/null", "/dev/zero", "/dev/full", "/dev/random", "/dev/urandom"})
    add(Line, {"--write", Device});
  add(Line,
      {"--read", "/proc", "--read", Files.Dir, "--write", Files.Writable});
  for (StringRef Path : Files.Shared)
    add(Line, {"--write", Path});
  Line.push_back("--");
  append_range(Line, Command);
  return Line;
}

std::vector<std::string> buildSandboxCommand(const Tools &With,
                                             ArrayRef<std::string> Command,
                                             ArrayRef<std::string> Environment,
                                             const Shown &Files) {
  if (!With.Landlock.empty())
    return buildLandlockCommand(With, Command, Environment, Files);
  bool IsRoot = geteuid() == 0;
  std::vector<std::string> Line = {With.Bubblewrap};
  add(Line, {"--unshare-ipc", "--unshare-pid", "--unshare-net", "--unshare-uts",
             "--unshare-cgroup-try", "--hostname", "sandbox",
             "--die-with-parent", "--new-session", "--clearenv"});
  // If the driver runs as root, keep the capabilities needed to switch to
  // another user inside the sandbox. Even without capabilities, root can access
  // the files it owns and is exempt from some limits.
  if (IsRoot)
    add(Line, {"--cap-drop", "ALL", "--cap-add", "CAP_SETUID", "--cap-add",
               "CAP_SETGID"});
  else
    add(Line, {"--unshare-user"});
  std::vector<StringRef> Variables = {SearchPath, "LC_ALL=C", "HOME=/tmp/home",
                                      "TMPDIR=/tmp"};
  append_range(Variables, Environment);
  for (StringRef Variable : Variables)
    add(Line,
        {"--setenv", Variable.split('=').first, Variable.split('=').second});
  for (StringRef System : SystemPaths)
    add(Line, {"--ro-bind-try", System, System});
  add(Line, {"--proc", "/proc", "--dev", "/dev"});
  addTemporary(Line, With, "/dev/shm");
  addTemporary(Line, With, "/tmp");
  add(Line, {"--perms", "0777", "--dir", "/tmp/home"});
  for (const std::string &Path : readablePaths(Files))
    addReadOnly(Line, Path);
  if (!Files.Dir.empty()) {
    addReadOnly(Line, Files.Dir);
    if (!Files.Writable.empty())
      add(Line, {"--bind", Files.Writable, Files.Writable});
    for (const std::string &Path : Files.Shared)
      add(Line, {"--bind", Path, Path});
  }
  add(Line, {"--chdir", "/tmp/home", "--remount-ro", "/", "--"});
  if (IsRoot)
    add(Line, {With.Setpriv, "--reuid", NobodyId, "--regid", NobodyId,
               "--clear-groups", "--inh-caps=-all", "--"});
  add(Line, {With.Prlimit, "--nproc=" + mostTasks(),
             "--fsize=" + std::to_string(MaxBytes), "--nofile=1024", "--"});
  Line.insert(Line.end(), Command.begin(), Command.end());
  return Line;
}

std::string pathOf(StringRef Program) {
  ErrorOr<std::string> Found = sys::findProgramByName(Program);
  return Found ? *Found : "";
}

/// Returns true if a trivial program runs in the sandbox. Otherwise sets \p
/// Reason to the sandbox's error.
bool works(const Tools &With, std::string &Reason) {
  TemporaryDirectory Own;
  std::string Log = Own.create() ? "/dev/null" : Own.file("log");
  ProcessStatus E =
      runProcess(buildSandboxCommand(With, {"/bin/sh", "-c", ":"}, {}, {}), "",
                 Log, {after(10)});
  if (auto Text = MemoryBuffer::getFile(Log))
    Reason = (*Text)->getBuffer().split('\n').first.str();
  if (Reason.empty())
    Reason = describe(E);
  return E.exitedWith(0);
}

Tools findBubblewrap() {
  Tools Found;
  Found.Bubblewrap = pathOf("bwrap");
  Found.Prlimit = pathOf("prlimit");
  Found.Setpriv = pathOf("setpriv");
  if (Found.Bubblewrap.empty())
    Found.Reason = "install bubblewrap";
  else if (Found.Prlimit.empty() || Found.Setpriv.empty())
    Found.Reason = "install util-linux (prlimit, setpriv)";
  if (!Found.Reason.empty())
    return Found;
  std::string Complaint;
  for (bool HasSizes : {true, false}) {
    Found.HasSizes = HasSizes;
    if (works(Found, Complaint))
      return Found;
  }
  Found.Reason = "bubblewrap does not work here (" + Complaint + ")";
  return Found;
}

Tools findLandlock() {
  Tools Found;
  Found.Landlock = besideDriver("transver-sandbox");
  if (!sys::fs::can_execute(Found.Landlock))
    Found.Reason = "Landlock needs a build of TransVer with libseccomp";
  else if (std::string Complaint; !works(Found, Complaint))
    Found.Reason = "Landlock does not work here (" + Complaint + ")";
  return Found;
}

Tools findTools() {
  const char *Variable = std::getenv("TRANSVER_SANDBOX");
  const StringRef Wanted = Variable ? Variable : "";
  if (Wanted == "bubblewrap")
    return findBubblewrap();
  if (Wanted == "landlock")
    return findLandlock();
  if (!Wanted.empty()) {
    Tools Neither;
    Neither.IsOff = Wanted == "none";
    if (!Neither.IsOff)
      Neither.Reason =
          "'" + Wanted.str() + "' is not 'bubblewrap', 'landlock' or 'none'";
    return Neither;
  }
  Tools Preferred = findBubblewrap();
  if (Preferred.Reason.empty())
    return Preferred;
  Tools Fallback = findLandlock();
  if (!Fallback.Reason.empty())
    Fallback.Reason = Preferred.Reason + "; " + Fallback.Reason;
  return Fallback;
}

const Tools &tools() {
  static const Tools Found = [] {
    Tools Found = findTools();
    if (!Found.Reason.empty())
      Found.Reason =
          "cannot run the program because no sandbox is available: " +
          Found.Reason + " (or see TRANSVER_SANDBOX in the manual)";
    return Found;
  }();
  return Found;
}

/// Recursively changes the owner of Files.Dir to the user `nobody`.
void give(const Shown &Files) {
  uid_t UserId = 65534;
  (void)lchown(Files.Dir.c_str(), UserId, UserId);
  std::error_code Error;
  for (sys::fs::recursive_directory_iterator
           It(Files.Dir, Error, /*follow_symlinks=*/false),
       End;
       It != End && !Error; It.increment(Error)) {
    (void)lchown(It->path().c_str(), UserId, UserId);
    // A running program could swap a subdirectory for a link to any other.
    if (is_contained(Files.Shared, It->path()))
      It.no_push();
  }
}

} // namespace

const std::string &getSandboxError() { return tools().Reason; }

std::string describeSandbox() {
  if (isSandboxOff() || !getSandboxError().empty())
    return "none; " + (isSandboxOff() ? "TRANSVER_SANDBOX disables it"
                                      : getSandboxError());
  return tools().Landlock.empty() ? "bubblewrap" : "Landlock";
}

bool isSandboxOff() { return tools().IsOff; }

std::vector<std::string> inSandbox(ArrayRef<std::string> Command,
                                   ArrayRef<std::string> Environment,
                                   const Shown &Files) {
  if (geteuid() == 0 && tools().Landlock.empty())
    give(Files);
  return buildSandboxCommand(tools(), Command, Environment, Files);
}

} // namespace transver
