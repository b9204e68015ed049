//===- ResidualCode.h - Syntax tree of a specialized function ---*- C++ -*-===//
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

#include "code/Code.h"
#include "llvm/ADT/DenseSet.h"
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
    Do,     ///< Like While, but Head is the trailing `while (...);`.
    Switch, ///< Head is `switch (...)`; Cases holds the jumps.
    /// First begins with a declaration, and is put in braces if its scope
    /// matters.
    Block,
  };
  Kind K = Kind::Text;
  Code Head, Negated;
  /// Attributes the code to its source line (c::lineOf), if it has one.
  Code Line;
  /// For Kind::Ends: the statement cuts off an already verified path.
  bool IsCut = false;
  CodeLabel Target = 0;
  /// For a block: the compound statement that contains its declaration. Blocks
  /// from the same one can share braces.
  const void *Compound = nullptr;
  CodeList First, Second;
  /// For a switch: the text and the code of each label.
  std::vector<std::pair<Code, CodeList>> Cases;
};

/// Returns true if List contains a jump to L.
bool mentions(const CodeList &List, CodeLabel L);

/// Returns true if a compiler may assume that control reaches the end of List.
/// It does not know that the call that ends a path never returns.
bool mayFallOff(const CodeList &List);

/// Appends From to To.
void append(CodeList &To, CodeList From);

/// Prints List as C. Labels are named by LabelStem and a number.
Code writeCode(const CodeList &List, llvm::StringRef LabelStem);

} // namespace transver

#endif
