//===- TimeSharing.h - Fair turns on a few cores ----------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A fuzzer never ends by itself, and a verifier may not. If engines queued for a
// free job, they would starve each other. So all start at once, and `-j` suspends
// and resumes their processes. Each gets the same share of the time with any
// number of jobs. This is stride scheduling (Waldspurger and Weihl, 1995).
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_SUPPORT_TIMESHARING_H
#define TRANSVER_DRIVER_SUPPORT_TIMESHARING_H

#include <cmath>
#include <map>
#include <vector>

namespace transver {

/// Decides which clients run. It has no clock of its own, and is not
/// thread-safe. Times are in seconds.
class TimeSharing {
public:
  /// A client is preempted only when it is this far ahead of another.
  static constexpr double Quantum = 0.03;

  explicit TimeSharing(unsigned Jobs) : Jobs(Jobs) {}

  /// Adds a waiting client, or changes its share, which is in proportion to \p Weight.
  void set(int Id, double Weight);
  /// As in Linux, each step of \p Nice costs a fifth of the share.
  static double weightOf(int Nice) { return std::pow(0.8, Nice); }
  void remove(int Id) { Clients.erase(Id); }
  /// Charges the running clients up to \p Now, and returns those to run next.
  std::vector<int> advance(double Now);

private:
  struct Client {
    double Used = 0; ///< Its time so far, multiplied by Cost.
    double Cost = 1;
    bool IsRunning = false;
  };
  const unsigned Jobs;
  std::map<int, Client> Clients;
  double Last = 0;
};

/// While this object exists, the processes of runProcess() take turns so that
/// only \p Jobs of them run. If that is no fewer than the cores, it does
/// nothing. At most one object may exist at a time.
class JobLimit {
public:
  explicit JobLimit(unsigned Jobs);
  ~JobLimit();

  /// runProcess() calls these regularly, and when \p Process has ended. tick()
  /// returns true if the process is suspended.
  static bool tick(int Process, int Nice);
  static void release(int Process);
};

} // namespace transver

#endif
