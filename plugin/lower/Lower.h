//===- Lower.h - Lowering a woven unit for a verifier -----------*- C++ -*-===//

#ifndef TRANSVER_LOWER_LOWER_H
#define TRANSVER_LOWER_LOWER_H

#include "lower/Pass.h"
#include "clang/Frontend/CompilerInstance.h"

namespace transver {

/// Clears the bits of \p Avoids for rare constructs that the unit does not
/// contain. This saves one parse per skipped pass.
unsigned dropAbsentConstructs(unsigned Avoids, clang::ASTContext &Context);

/// Rewrites \p Text, a woven unit with line markers, without the constructs
/// that \p Opts excludes. \p Name is the name of its main file. Constructs that
/// could not be lowered are added to \p Left. Returns false if a parse fails;
/// the diagnostics go to \p Listener.
bool lower(clang::CompilerInstance &CI, llvm::StringRef Name,
           const Options &Opts, std::string &Text, std::vector<Unlowered> &Left,
           clang::DiagnosticConsumer &Listener);

/// Adds the profile and the constructs that were not lowered to the JSON \p
/// Report, and withdraws its soundness claims if one of them requires that.
void addToReport(std::string &Report, llvm::StringRef Profile,
                 const std::vector<Unlowered> &Left);

} // namespace transver

#endif
