//===- ResidualCode.h - Residual code as a tree -----------------*- C++ -*-===//
//
// The body of a specialised function before it is text: statements of the
// program with their edits, and jumps between them. Jumps to what comes next
// anyway are left out, those to the next round or behind a loop are `continue`
// and `break`, and only labels that are still jumped to are written, so that
// the text has the program's structure wherever the unfolding left it.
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

/// A label of the residual code.
using CodeLabel = unsigned;

struct ResidualCode {
  enum class Kind {
    Text,  ///< Head: a whole statement
    Ends,  ///< Head: a statement behind which control does not go on
    Label, ///< Target stands here
    Goto,  ///< to Target
    If, ///< Head: `if (…)`; Negated: the same for the opposite. First, Second
    While,  ///< Head: `while (…)`; First; `continue` leads to Target
    Do,     ///< First; Head: `while (…);`; `continue` leads to Target
    Switch, ///< Head: `switch (…)`; Cases, each with its jump
    Block,  ///< First, which begins with a declaration; in braces where that
            ///< matters
  };
  Kind K = Kind::Text;
  Code Head, Negated;
  Code Line;          ///< c::lineOf, if it stands on a line of the program
  bool IsCut = false; ///< of what ends: the call that ends a path
  CodeLabel Target = 0;
  /// Of a block: the compound statement that its declaration stands in. Two of
  /// the same one can share braces.
  const void *Compound = nullptr;
  CodeList First, Second;
  /// Of a switch: the label as text, and what it does.
  std::vector<std::pair<Code, CodeList>> Cases;
};

/// Whether something in List jumps to L.
bool mentions(const CodeList &List, CodeLabel L);

/// Whether control may reach the end of List, as a compiler thinks that has not
/// heard of cuts.
bool mayFallOff(const CodeList &List);

/// Appends From to To.
void append(CodeList &To, CodeList From);

/// List as C. LabelStem and a number name the labels.
Code writeCode(const CodeList &List, llvm::StringRef LabelStem);

} // namespace transver

#endif
