//===- Suppressions.h - Checks suppressed by the user -----------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A check can be suppressed by a `no_sanitize` attribute or by a rule
// (support/source/Ignored.h). Only sites that merely check are dropped; all
// others are needed to keep the automaton's state correct.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_DISCHARGE_SUPPRESSIONS_H
#define TRANSVER_WEAVE_DISCHARGE_SUPPRESSIONS_H

#include "product/Product.h"
#include "support/source/Ignored.h"

namespace transver {

/// Decides whether the user has suppressed a check, and records which
/// suppression rules were used.
class Suppressions {
public:
  /// \p Rules must outlive this object.
  Suppressions(const clang::ASTContext &Context,
               const std::vector<Ignored> &Rules)
      : SM(Context.getSourceManager()), Rules(Rules), IsUsed(Rules.size()) {}

  /// Returns true if the check \p S in \p F is suppressed for automaton \p A,
  /// whose user-visible name is \p Name.
  bool covers(const Site &S, const clang::FunctionDecl &F, const Automaton &A,
              llvm::StringRef Name);

  /// Calls \p Callback for each unused suppression rule that applies to a
  /// specific source line and mentions one of the properties in \p Names.
  void forEachUnused(llvm::ArrayRef<std::string> Names,
                     llvm::function_ref<void(const Ignored &)> Callback) const;

private:
  const clang::SourceManager &SM;
  const std::vector<Ignored> &Rules;
  std::vector<bool> IsUsed;
};

} // namespace transver

#endif
