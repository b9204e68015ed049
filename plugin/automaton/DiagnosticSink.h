//===- DiagnosticSink.h - Collects diagnostics about automata ---*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// All parts of the parser report to one sink. It emits at most MaxErrors
// errors, at most one error per location (so that a lexical error is not
// repeated as a syntax error), and no note whose error was dropped.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_AUTOMATON_DIAGNOSTICSINK_H
#define TRANSVER_AUTOMATON_DIAGNOSTICSINK_H

#include "automaton/Parser.h"
#include "llvm/ADT/ArrayRef.h"
#include "llvm/ADT/Twine.h"

namespace transver {

/// The result of a parser function that has reported an error: false or null.
struct ParseFailure {
  operator bool() const { return false; }
  template <typename T> operator std::unique_ptr<T>() const { return nullptr; }
};

class DiagnosticSink {
public:
  static constexpr unsigned MaxErrors = 20;

  explicit DiagnosticSink(std::vector<AutomatonDiagnostic> &Out) : Out(Out) {}

  ParseFailure error(TextRange Range, const llvm::Twine &Message,
                     llvm::StringRef FixIt = "");
  /// Reports an error that suggests \p Nearest, unless that is empty.
  ParseFailure misspelled(TextRange Range, const llvm::Twine &Message,
                          llvm::StringRef Nearest);
  void warning(TextRange Range, const llvm::Twine &Message);
  /// Attaches a note to the latest error or warning, unless that was dropped.
  void note(TextRange Range, const llvm::Twine &Message);

  /// Returns true if the error limit is exceeded; later diagnostics are
  /// dropped.
  bool full() const { return Errors > MaxErrors; }

  /// A checkpoint for tentative parsing. rollback() discards later diagnostics.
  struct Mark {
    size_t Size;
    unsigned Errors;
    TextRange LastError;
  };
  Mark mark() const { return {Out.size(), Errors, LastError}; }
  void rollback(const Mark &M);

private:
  std::vector<AutomatonDiagnostic> &Out;
  unsigned Errors = 0;
  bool LastDropped = true;
  TextRange LastError = {~0u, 0, 0};
};

/// Returns the candidate closest to Word, ignoring case, or an empty string if
/// none is close.
llvm::StringRef nearestWord(llvm::StringRef Word,
                            llvm::ArrayRef<llvm::StringRef> Candidates);

/// Returns `; did you mean 'X'?`, or an empty string if Nearest is empty.
std::string didYouMean(llvm::StringRef Nearest);

} // namespace transver

#endif
