//===- FunctionChecker.h - The phases of checking functions -----*- C++ -*-===//

#ifndef TRANSVER_DRIVER_PROJECT_FUNCTIONCHECKER_H
#define TRANSVER_DRIVER_PROJECT_FUNCTIONCHECKER_H

#include "driver/project/RunCache.h"
#include "llvm/ADT/StringSet.h"

namespace transver {

/// The names of the reports of one function (CheckedFunction::Reports). A page
/// may also be named `page.PROPERTY.html`.
inline constexpr const char *OwnSARIF = "found.sarif", *OwnJUnit = "tests.xml",
                            *OwnPage = "page.html";

/// Records in \p F and its reports why it was not checked. \p S is IsError if
/// that is a failure.
void markUnchecked(CheckedFunction &F, Status S, const std::string &Reason);

/// Prints the results of functions and merges their reports.
class FunctionReporter {
public:
  explicit FunctionReporter(const Arguments &Args) : Args(Args) {}
  /// Determines the path of the HTML page that lists all functions, if --report
  /// requests one. Returns false after reporting an error.
  bool namePage();
  /// Prints \p Text at once. The summary does not repeat it.
  void print(const std::string &Text);
  /// Adds to the report files a violation that the fuzzer has found.
  void addFinding(const Arguments &Unit, const Result &Finding);
  /// Sorts \p All with violations first, prints the results and totals, and
  /// writes the requested files. Returns the exit status.
  int reportResult(std::vector<CheckedFunction> &All) const;

  RunRecord Record;
  /// The directory to which file names are relative, if not the current one.
  std::string SourceRoot;

protected:
  const Arguments &Args;

private:
  std::vector<Written> written(llvm::ArrayRef<CheckedFunction> All,
                               llvm::StringRef Name) const;
  llvm::json::Array pagesOf(const CheckedFunction &F,
                            llvm::StringSet<> &Taken) const;
  bool writeFiles(llvm::ArrayRef<CheckedFunction> All) const;

  /// The path of the HTML page that lists all functions, or empty.
  std::string Page;
};

/// Checks functions in two phases.
class FunctionChecker : public FunctionReporter {
public:
  /// \p First holds the arguments of any one translation unit. All work ends at \p End.
  FunctionChecker(const Arguments &Args, const Arguments &First,
                  Clock::time_point End = NoDeadline);
  Clock::time_point deadline() const { return End; }
  /// Produces the reports of each function in all formats, requested or not.
  void requestAllReports();

  /// Runs the `preconditions` engine until \p Deadline on the functions in \p All
  /// that await it, if the options allow that engine. A violation in one of \p
  /// Candidates is only a candidate bug. Returns false after an error.
  bool prove(const std::deque<ListedUnit> &Units,
             llvm::MutableArrayRef<CheckedFunction> All,
             Clock::time_point Deadline = NoDeadline,
             const llvm::StringSet<> &Candidates = {});
  /// Runs the portfolio on the functions in \p All that are not
  /// done. Running checks also end at \p Deadline. Returns false after an error.
  bool runPortfolio(llvm::MutableArrayRef<CheckedFunction> All,
                    Clock::time_point Deadline = NoDeadline);

  double SecondsPerFunction = 20;
  bool PrintsViolations = false; ///< Print each as soon as it is confirmed.

private:
  /// Takes over the prover's answer. Returns false after reporting an error.
  bool adopt(const FunctionAnswer &A, bool IsCandidate, CheckedFunction &F);
  /// Returns the key for the portfolio's result.
  CacheKey keyOf(const CheckedFunction &F) const;
  /// Returns a digest of where the code of \p F is, and of the wanted reports.
  std::string layoutOf(const CheckedFunction &F) const;
  void check(CheckedFunction &F, const std::string &Dir,
             Clock::time_point Deadline);

  const Clock::time_point End;
  bool HasOthers = true;
  std::vector<std::string> Options;
  CacheKey Common = CacheKey("function"); ///< The options and the installation.
  /// The requested report options, each with its file name for one function.
  std::vector<std::pair<llvm::StringRef, llvm::StringRef>> Wanted;
};

} // namespace transver

#endif
