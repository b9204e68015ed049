//===- ResidualCode.h - Syntax tree of a specialized function ---*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Represents the body of a specialized function as edited statements of the
// program and jumps between them. Printing omits jumps to the next statement
// and unused labels, and turns jumps into `continue` and `break` where
// possible. The output thus keeps the program's structure wherever unfolding
// has preserved it.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_REDUCE_UNFOLD_RESIDUALCODE_H
#define TRANSVER_REDUCE_UNFOLD_RESIDUALCODE_H

#include "shared/code/Code.h"
#include <vector>

namespace transver {

struct ResidualCode;
using CodeList = std::vector<ResidualCode>;

/// Identifies a label in the residual code.
using CodeLabel = unsigned;

struct ResidualCode {
  enum class Kind {
    Text,  ///< Head is a complete statement.
    Ends,  ///< Head is a statement that does not fall through.
    Label, ///< Defines the label Target.
    Goto,  ///< Jumps to Target.
    /// Head is `if (...)` and Negated its negation. The branches are First and
    /// Second.
    If,
    /// Head is `while (...)` and First the body. `continue` jumps to Target.
    While,
    Do, ///< Like While, but Head is the trailing `while (...);`.
    /// A switch statement. Head is `switch (...)`, and Cases holds the code for
    /// each case label.
    Switch,
    /// The scope of a declaration. First holds the declaration and the code
    /// after it, and is printed in braces where that is necessary.
    Block,
  };
  explicit ResidualCode(Kind K, CodeLabel Target = 0) : K(K), Target(Target) {}
  explicit ResidualCode(Code Head, Kind K = Kind::Text)
      : K(K), Head(std::move(Head)) {}

  Kind K;
  Code Head, Negated;
  /// Attributes the code to its source line (c::lineOf), if it has one.
  Code Line;
  /// For Kind::Ends: true if the statement is the call that ends an already
  /// verified path.
  bool IsCut = false;
  CodeLabel Target = 0;
  /// For Kind::Block: the compound statement of the original program that
  /// contains the block's declaration. Blocks from the same compound statement
  /// can share one pair of braces.
  const void *Compound = nullptr;
  CodeList First, Second;
  /// For Kind::Switch: the text of each case label, paired with the code that
  /// runs for it.
  std::vector<std::pair<Code, CodeList>> Cases;
};

/// Returns true if \p List contains a jump to \p L.
bool mentions(const CodeList &List, CodeLabel L);

/// Returns true if a compiler may assume that control reaches the end of
/// \p List. The compiler does not know that the function which ends an already
/// verified path never returns.
bool mayFallOff(const CodeList &List);

/// Appends \p From to \p To.
void append(CodeList &To, CodeList From);

/// Prints \p List as C. Labels are named by \p LabelStem and a number.
Code writeCode(const CodeList &List, llvm::StringRef LabelStem);

} // namespace transver

#endif
