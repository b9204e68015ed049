//===- Origins.h - From generated code back to the automaton ----*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// The C in an automaton has no types until it is woven, so its type errors show
// when Clang parses the output. To tell the user where they are, the unit is then
// woven once more, with comments around the code of each condition and statement
// (frontend/Blame.cpp). The marked text is only parsed, never written.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_ORIGINS_H
#define TRANSVER_WEAVE_ORIGINS_H

#include "automaton/Parser.h"
#include "shared/code/Code.h"
#include "clang/Basic/Diagnostic.h"
#include <optional>

namespace transver {

struct Firing;

/// A piece of C in a user's automaton, and the operation for which it is woven.
struct Origin {
  const SourceText *Text;
  TextRange Range;
  std::string Automaton;
  clang::SourceLocation Site; ///< Invalid for a declaration.

  /// Reports \p Message in the automaton, with a note at the site.
  void report(clang::DiagnosticsEngine &Diags,
              clang::DiagnosticsEngine::Level Level,
              llvm::StringRef Message) const;
};

/// The origins of the marked parts of a generated text. Marks do not nest.
class OriginMarks {
public:
  /// Returns the comment that begins the code for \p From.
  std::string begin(Origin From);
  static constexpr char End[] = "/*transver-origin:*/";

  /// Returns the origin of the code that follows \p Before, or null.
  const Origin *originAfter(llvm::StringRef Before) const;

private:
  std::vector<Origin> Origins;
};

/// Returns the origin of \p Range, or nothing for a built-in automaton.
std::optional<Origin> originOf(const Firing &F, TextRange Range);

/// These return \p Text, the code for \p Range, with marks if the weave sets
/// them.
Code markCondition(const Firing &F, TextRange Range, const Code &Text);
Code markEffect(const Firing &F, TextRange Range, const Code &Text);

} // namespace transver

#endif
