//===- FunctionChecker.h - The phases of checking functions -----*- C++ -*-===//

#ifndef TRANSVER_DRIVER_PROJECT_FUNCTIONCHECKER_H
#define TRANSVER_DRIVER_PROJECT_FUNCTIONCHECKER_H

#include "driver/project/Functions.h"
#include "driver/report/MergeReports.h"
#include <set>

namespace transver {

/// Checks functions in two phases and reports the results. The report files of
/// each function (CheckedFunction::Files) live as long as this object.
class FunctionChecker {
public:
  /// Creates a checker that only reports results.
  explicit FunctionChecker(const Arguments &Args) : Args(Args) {}
  /// Creates a checker that can check functions. \p First holds the arguments
  /// of any one translation unit, and is used to locate the project's
  /// `.transver` file.
  FunctionChecker(const Arguments &Args, const Arguments &First);
  /// Determines the path of the HTML page that lists all functions, if --report
  /// requests one. Returns false after reporting an error.
  bool namePage();

  /// Runs the `preconditions` engine on \p All until \p Deadline, if the
  /// options allow that engine. Returns false after an error or a signal.
  bool prove(const std::deque<ListedUnit> &Units,
             llvm::MutableArrayRef<CheckedFunction> All,
             Clock::time_point Deadline = NoDeadline);
  /// Runs the portfolio on the functions in \p All that are not
  /// done. Running checks also end at \p Deadline. Returns false after an error
  /// or a signal.
  bool runPortfolio(llvm::MutableArrayRef<CheckedFunction> All,
                    Clock::time_point Deadline = NoDeadline);
  /// Adds to the report files a violation that was found outside these phases.
  void addFinding(const Arguments &Unit, llvm::StringRef Function,
                  const Result &Finding);
  /// Prints and writes the results in \p All; implements reportFunctions().
  int reportResult(std::vector<CheckedFunction> &All) const;

private:
  /// Returns a new directory that lives as long as this object, or null after
  /// reporting an error.
  const TemporaryDirectory *createDirectory();
  double secondsPerFunction() const;
  void check(CheckedFunction &F, llvm::StringRef Dir,
             Clock::time_point Deadline);
  std::vector<Written> written(llvm::ArrayRef<CheckedFunction> All,
                               llvm::StringRef Name) const;
  llvm::json::Array pagesOf(const CheckedFunction &F,
                            std::set<std::string> &Taken) const;
  bool writeFiles(llvm::ArrayRef<CheckedFunction> All) const;
  void showProgress(size_t Done, size_t Of) const;

  const Arguments &Args;
  bool HasOthers = true;
  std::vector<std::string> Options;
  std::string Same; ///< A hash of the options and the installation.
  std::string CacheDir;
  /// The requested report options, each with its file name for one function.
  std::vector<std::pair<llvm::StringRef, llvm::StringRef>> Wanted;
  /// A hash of the current directory.
  std::string Here;
  std::deque<TemporaryDirectory> Directories;
  /// The reports of addFinding(), by the name of their file for one function.
  llvm::StringMap<std::vector<Written>> Findings;
  /// The path of the HTML page that lists all functions, or empty.
  std::string Page;
};

} // namespace transver

#endif
