//===- TimeSharing.cpp - Fair turns on a few cores ------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/support/TimeSharing.h"
#include "driver/support/Paths.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/MemoryBuffer.h"
#include "llvm/Support/Path.h"
#include "llvm/Support/Threading.h"
#include <chrono>
#include <cmath>
#include <csignal>
#include <mutex>
#include <optional>

using namespace llvm;

namespace transver {

void TimeSharing::set(int Id, double Weight) {
  // A newcomer has no claim to the time before it came.
  double Least = Clients.empty() ? 0 : HUGE_VAL;
  for (const Client &C : make_second_range(Clients))
    Least = std::min(Least, C.Used);
  Clients.try_emplace(Id, Client{Least}).first->second.Cost = 1 / Weight;
}

std::vector<int> TimeSharing::advance(double Now) {
  const double Elapsed = Now - std::exchange(Last, Now);
  std::vector<std::pair<double, int>> Queue;
  double Most = 0;
  for (auto &[Id, C] : Clients) {
    C.Used += C.IsRunning * Elapsed * C.Cost;
    Most = std::max(Most, C.Used);
    Queue.emplace_back(C.Used - C.IsRunning * Quantum, Id);
    C.IsRunning = false;
  }
  llvm::sort(Queue);
  Queue.resize(std::min<size_t>(Queue.size(), Jobs));
  std::vector<int> Running;
  for (const int Id : make_second_range(Queue)) {
    Clients[Id].IsRunning = true;
    // One client cannot use several cores, and must not save up its share.
    Clients[Id].Used = std::max(Clients[Id].Used, Most - 100 * Quantum);
    Running.push_back(Id);
  }
  return Running;
}

namespace {

/// Stops \p Root and its descendants, and returns them. A signal to the group
/// would miss the sandbox, which has its own session.
std::vector<int> suspendTree(int Root) {
  kill(Root, SIGSTOP);
  std::multimap<int, int> Children;
  for (const std::string &Dir : listDirectory("/proc"))
    if (int Id, Parent; to_integer(sys::path::filename(Dir), Id))
      // The file begins with `ID (NAME) STATE PARENT`.
      if (const auto Stat = MemoryBuffer::getFileAsStream(Dir + "/stat");
          Stat &&
          !(*Stat)->getBuffer().rsplit(')').second.substr(3).consumeInteger(
              10, Parent))
        Children.emplace(Parent, Id);
  std::vector<int> Tree = {Root};
  for (size_t I = 0; I < Tree.size(); ++I)
    for (const auto &Child : make_range(Children.equal_range(Tree[I])))
      kill(Tree.emplace_back(Child.second), SIGSTOP);
  return Tree;
}

struct JobTable {
  std::mutex Lock;
  std::optional<TimeSharing> Turns;
  std::map<int, std::vector<int>> Suspended; ///< Empty for a running process.

  void resume(int Process) {
    for (const int Id : std::exchange(Suspended[Process], {}))
      kill(Id, SIGCONT);
  }
  void reschedule(TimeSharing &By) {
    const std::chrono::duration<double> Now =
        std::chrono::steady_clock::now().time_since_epoch();
    const std::vector<int> Running = By.advance(Now.count());
    for (auto &[Process, Tree] : Suspended)
      if (is_contained(Running, Process))
        resume(Process);
      else if (Tree.empty())
        Tree = suspendTree(Process);
  }
} AllJobs;

} // namespace

JobLimit::JobLimit(unsigned Jobs) {
  if (Jobs < hardware_concurrency().compute_thread_count())
    AllJobs.Turns.emplace(Jobs);
}

JobLimit::~JobLimit() {
  assert(AllJobs.Suspended.empty() && "a process outlives its job limit");
  AllJobs.Turns.reset();
}

bool JobLimit::tick(int Process, int Nice) {
  const std::lock_guard<std::mutex> Held(AllJobs.Lock);
  if (std::optional<TimeSharing> &Turns = AllJobs.Turns) {
    Turns->set(Process, TimeSharing::weightOf(Nice));
    AllJobs.Suspended.try_emplace(Process);
    AllJobs.reschedule(*Turns);
    return !AllJobs.Suspended[Process].empty();
  }
  return false;
}

void JobLimit::release(int Process) {
  const std::lock_guard<std::mutex> Held(AllJobs.Lock);
  if (std::optional<TimeSharing> &Turns = AllJobs.Turns) {
    AllJobs.resume(Process);
    AllJobs.Suspended.erase(Process);
    Turns->remove(Process);
    AllJobs.reschedule(*Turns);
  }
}

} // namespace transver
