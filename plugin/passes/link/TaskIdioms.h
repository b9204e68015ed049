//===- TaskIdioms.h - Idioms of verification tasks --------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Programs that were generated for verifiers are preprocessed, follow GCC's
// dialect, and have never been linked. These functions let every engine read
// and execute them.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PASSES_LINK_TASKIDIOMS_H
#define TRANSVER_PASSES_LINK_TASKIDIOMS_H

#include "passes/link/Rewrites.h"

namespace transver {

/// While this object exists, visitors of the unit skip its unreachable
/// declarations.
class ReachableScope {
public:
  explicit ReachableScope(clang::ASTContext &Context, bool IsEnabled = true);
  ~ReachableScope();
  ReachableScope(const ReachableScope &) = delete;
  ReachableScope &operator=(const ReachableScope &) = delete;

private:
  clang::ASTContext &Context;
  const std::vector<clang::Decl *> Outer;
};

/// Whether the unit declares one of SV-COMP's functions.
bool isWrittenForVerifiers(const clang::ASTContext &Context);

/// Whether the unit is a verification task that should be reduced to what main
/// can reach, because it has many unused declarations outside system headers.
bool isWorthPruning(clang::ASTContext &Context);

/// Whether the host's C library defines \p Name.
bool isInHostLibrary(llvm::StringRef Name);

/// Replaces assembly without instructions by the evaluation of its operands,
/// makes a lone inline definition external, and completes the parameters of
/// callbacks. Gives undeclared input functions their conventional declarations.
void normalizeDialect(RewrittenUnit &Unit);

/// Makes the program exit where it would idle forever, as in `l: goto l;`, so
/// that checks at the exit cover these executions. Does nothing if threads or
/// handlers could still run.
void exitAtIdleLoops(RewrittenUnit &Unit);

/// For executing a verification task: abandons the execution at assembly that
/// compiles or runs only in a kernel.
void trapKernelAssembly(RewrittenUnit &Unit);

/// Returns a substitute `__model_fallback_NAME` for each undefined symbol of a
/// verification task: zeros for a variable, and a trap for a function. The
/// driver links it if no library has the symbol. Unless \p IsExecuted, the
/// substitutes are only declared. One whose size is a guess is called
/// `__model_unsized_NAME`.
std::string emitFallbacks(clang::ASTContext &Context, bool IsExecuted);

} // namespace transver

#endif
