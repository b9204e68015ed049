//===- Text.h - Results on the terminal -------------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_DRIVER_REPORT_TEXT_H
#define TRANSVER_DRIVER_REPORT_TEXT_H

#include "driver/result/Result.h"
#include <set>

namespace transver {

/// Returns `proved`, `violated(PROPERTY)`, `unknown` or `error`.
std::string headline(const PropertyResult &R,
                     bool UsesCompetitionWords = false);

/// Prints \p R in full.
void printResult(const CheckRequest &Request, const PropertyResult &R,
                 llvm::raw_ostream &OS);

/// Prints a line for each kind of fault that the default properties find.
void printSummary(const CheckRequest &Request, const TargetResult &Target);

/// Prints the violation \p R that a sequence of calls of a library causes.
void printLibraryBug(const PropertyResult &R);

/// Prints the results of functions, one line each.
class FunctionPrinter {
public:
  /// Prints the line of \p F, unless it has been printed before.
  void print(const TargetResult &F);
  /// Prints the totals of \p All, and the lines that \p Request asks for.
  void printAll(const CheckRequest &Request, llvm::ArrayRef<TargetResult> All);

  /// Prints the loops of \p All if they are analyzed. A later call prints only their
  /// counts, if those have changed.
  void printLoopsOf(const CheckRequest &Request,
                    llvm::ArrayRef<TargetResult> All);

private:
  bool HasLoops = false;
  std::set<std::string> Printed;
};

} // namespace transver

#endif
