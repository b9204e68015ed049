//===- Suppressions.h - What the author wants to be left alone --*- C++ -*-===//
//
// By the compilers' `no_sanitize`, or by a rule (source/Ignored.h). Only sites that do
// nothing but judge are left out: an automaton has to see all else to stay right.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_DISCHARGE_SUPPRESSIONS_H
#define TRANSVER_WEAVE_DISCHARGE_SUPPRESSIONS_H

#include "product/Product.h"
#include "source/Ignored.h"

namespace transver {

class NotHere {
public:
  /// Rules have to stay.
  NotHere(const clang::ASTContext &Context, const std::vector<Ignored> &Rules)
      : SM(Context.getSourceManager()), Rules(Rules), IsUsed(Rules.size()) {}

  /// Whether A, which the user calls Name, is not to judge S in F.
  bool covers(const Site &S, const clang::FunctionDecl &F, const Automaton &A,
              llvm::StringRef Name);

  /// Calls Tell for each rule of a line that is about one of Names and that nothing
  /// stands there for.
  void forEachUnused(llvm::ArrayRef<std::string> Names,
                     llvm::function_ref<void(const Ignored &)> Tell) const;

private:
  const clang::SourceManager &SM;
  const std::vector<Ignored> &Rules;
  std::vector<bool> IsUsed;
};

} // namespace transver

#endif
