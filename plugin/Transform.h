//===- Transform.h - The transformation pipeline ----------------*- C++ -*-===//
//
// The pipeline builds control-flow automata from the AST, forms their product
// with the property automata, computes edits of the token sequence and prints
// the result. Each step has its own directory; this file only runs them in
// order.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_TRANSFORM_H
#define TRANSVER_TRANSFORM_H

#include "Options.h"
#include "automaton/Parser.h"
#include "bind/ProgramNames.h"
#include "source/TokenBuffer.h"
#include "weave/Weave.h"
#include "clang/AST/ASTContext.h"
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace transver {

/// The automata of one transformation, with their source text.
struct LoadedAutomata {
  struct Entry {
    std::string Property; ///< name of the built-in property; empty for a file
    SourceText Text;
    ParsedAutomata Parsed;
    /// Parsed may still mention the program's macros (Binding.h).
    bool IsUnbound = false;
  };
  std::vector<std::unique_ptr<Entry>> Entries;
  /// The names of the original translation units (Binding.h).
  ProgramNames Names;

  /// The options of the second stage, if there is one (Stages.h).
  std::optional<Options> Then;
  std::shared_ptr<LoadedAutomata> SecondStageAutomata;

  /// Returns the files that the automata were read from.
  std::vector<std::string> files() const;

  /// Returns all automata in command-line order.
  std::vector<WovenAutomaton> all() const;
};

/// Reads and parses the automata that Opts names, and reports their diagnostics
/// through Diags. Returns false after an error.
bool loadAutomata(const Options &Opts, clang::DiagnosticsEngine &Diags,
                  clang::SourceManager &SM, LoadedAutomata &Into);

/// The result of transforming one translation unit.
struct Transformed {
  std::string Text;   ///< the output program, or the dumps
  std::string Report; ///< JSON; empty unless requested
  /// The C constructs that lowering still has to eliminate from Text, as a bit
  /// mask of Avoided values.
  unsigned Avoids = 0;
  /// True if nothing was instrumented, so that Text is equivalent to the input.
  bool Unchanged = false;
  /// The offset in Text of each input token. The offsets are computed only if
  /// the caller requests them by initializing this field to an empty vector.
  std::optional<std::vector<size_t>> Offsets;
};

/// Runs the pipeline on a translation unit that parsed without errors.
/// Tokens.finish() must have been called. If Opts requests dumps, they replace
/// the transformation. Returns false after reporting an error.
bool transform(clang::ASTContext &Context, const TokenBuffer &Tokens,
               const LoadedAutomata &Automata, const Options &Opts,
               llvm::StringRef InputName, Transformed &Result);

} // namespace transver

#endif
