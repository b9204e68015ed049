//===- Input.h - Reading files that may be compressed -----------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_OUTPUT_INPUT_H
#define TRANSVER_OUTPUT_INPUT_H

#include "automaton/Parser.h"
#include "clang/Basic/SourceManager.h"
#include "llvm/Support/Error.h"
#include "llvm/Support/MemoryBuffer.h"
#include <memory>
#include <string>

namespace transver {

/// Reads the file at Path, decompressing it if it is in gzip format.
llvm::Expected<std::unique_ptr<llvm::MemoryBuffer>>
readInput(const std::string &Path);

/// Returns a location of \p SM for the start of \p Range in an automaton.
clang::SourceLocation locate(const SourceText &Text, TextRange Range,
                             clang::SourceManager &SM);

/// Reports an automaton's diagnostics through Clang's engine, so that they are
/// formatted and counted like Clang's own.
void showMessages(const SourceText &Text,
                  llvm::ArrayRef<AutomatonDiagnostic> Messages,
                  clang::DiagnosticsEngine &Diags, clang::SourceManager &SM);

} // namespace transver

#endif
