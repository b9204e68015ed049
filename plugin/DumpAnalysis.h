//===- DumpAnalysis.h - The dump-analysis option ----------------*- C++ -*-===//

#ifndef TRANSVER_DUMPANALYSIS_H
#define TRANSVER_DUMPANALYSIS_H

#include "clang/AST/ASTContext.h"
#include "llvm/Support/Error.h"

namespace transver {

/// Runs the dataflow analysis called \p Name on \p Unit and prints its state at
/// each location. Fails if there is no such analysis.
llvm::Error dumpAnalysis(llvm::raw_ostream &OS, llvm::StringRef Name,
                         clang::ASTContext &Unit);

} // namespace transver

#endif
