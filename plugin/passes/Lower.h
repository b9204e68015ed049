//===- Lower.h - Lowering a woven unit for a verifier -----------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_PASSES_LOWER_H
#define TRANSVER_PASSES_LOWER_H

#include "passes/lower/Pass.h"
#include "clang/Frontend/CompilerInstance.h"

namespace transver {

/// Returns \p Avoids, the bit set of constructs to lower, without the bits for
/// rarely used constructs that the translation unit does not contain. Each
/// lowering pass that is skipped this way saves one parse of the unit.
unsigned dropAbsentConstructs(unsigned Avoids, clang::ASTContext &Context);

/// Rewrites \p Text, the source of an instrumented translation unit with line
/// markers, so that it no longer uses the constructs listed in Opts.Avoids. \p
/// Name is the name of the unit's main file. Constructs that could not be
/// replaced are added to \p Left. Returns false if a parse fails; the
/// diagnostics go to \p Listener. If \p Offsets holds offsets of tokens in \p
/// Text (PrintOptions::Offsets), they are updated.
bool lower(clang::CompilerInstance &CI, llvm::StringRef Name,
           const Options &Opts, std::string &Text, std::vector<Unlowered> &Left,
           clang::DiagnosticConsumer &Listener,
           std::vector<size_t> *Offsets = nullptr);

/// Adds the name of the output profile in \p Opts and the constructs that could
/// not be lowered, \p Left, to the JSON \p Report. If one of those constructs
/// may hide a violation, marks every automaton in the report as unsound.
void addToReport(std::string &Report, const Options &Opts,
                 const std::vector<Unlowered> &Left);

} // namespace transver

#endif
