//===- Edits.h - Edits of a token sequence ----------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// An edit replaces a token range by code that may itself contain token ranges,
// which are printed with their own edits applied. One operation thus covers
// wrapping an expression, moving operands into temporaries, and inserting code
// around it. Edits nest as expressions do, and line layout is left to the
// printer.
//
// Woven statements use two further operations: inserting a line before a token
// and inserting text after one.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_SUPPORT_SOURCE_EDITS_H
#define TRANSVER_SUPPORT_SOURCE_EDITS_H

#include "shared/code/Code.h"
#include "support/source/TokenBuffer.h"
#include "llvm/ADT/ArrayRef.h"
#include "llvm/ADT/BitVector.h"
#include <deque>
#include <map>
#include <string>
#include <vector>

namespace transver {

class EditSet {
public:
  /// Replaces Range, which must be non-empty and properly nested with all other
  /// replaced ranges. Of two edits of the same range, the later is the outer
  /// one.
  void replace(TokenRange Range, const Code &New);

  /// Removes the replacement \p Which if it is the outermost replacement of
  /// exactly the tokens \p Range. Returns true if it was removed.
  bool take(TokenRange Range, const Code &Which);

  /// Whether exactly Range is replaced.
  bool isReplaced(TokenRange Range) const;

  /// Inserts a line before token At, or at the end of the unit. Lines for the
  /// same token appear in call order. With BeforePragmas the line also precedes
  /// the pragmas attached to the token, except that the unit's first Events
  /// pragmas and file changes (LayoutEvent) stay before it.
  void insertLine(TokenIndex At, const Code &Text, bool BeforePragmas = false,
                  unsigned Events = 0);

  /// Offers the lines before token \p At to \p Take, in order, and removes those for which it returns true.
  void takeLines(TokenIndex At,
                 llvm::function_ref<bool(const std::string &)> Take);

  /// Inserts Text after token At. Insertions appear in call order.
  void insertAfter(TokenIndex At, const Code &Text);

  /// Like insertAfter(), but on a line of its own.
  void insertLineAfter(TokenIndex At, const Code &Text);

  bool empty() const {
    return Replacements.empty() && Lines.empty() && After.empty();
  }

  /// Returns true if an edit starts at token At or text is inserted next to it.
  /// A fast filter for the three queries below.
  bool touches(TokenIndex At) const {
    return At < Touched.size() && Touched.test(At);
  }
  /// Returns the first token at or after At for which touches() holds, or the
  /// largest index.
  TokenIndex nextTouched(TokenIndex At) const {
    return At < Touched.size() ? Touched.find_first_in(At, Touched.size()) : -1;
  }

  struct Line {
    std::string Text;
    bool BeforePragmas;
    unsigned Events;
  };
  struct Tail {
    std::string Text;
    bool OwnLine;
  };
  /// The replacements that start at one token, innermost first.
  using Stack = std::vector<std::pair<TokenIndex /*End*/, Code>>;
  const Stack *startingAt(TokenIndex At) const;
  llvm::ArrayRef<Line> linesAt(TokenIndex At) const;
  llvm::ArrayRef<Tail> insertionsAfter(TokenIndex At) const;

private:
  void touch(TokenIndex At) {
    if (At >= Touched.size())
      Touched.resize(std::max<size_t>(At + 1, 2 * Touched.size()));
    Touched.set(At);
  }
  llvm::BitVector Touched;
  /// The replacements, indexed by the first token that they replace.
  llvm::DenseMap<TokenIndex, Stack> Replacements;
  llvm::DenseMap<TokenIndex, unsigned> LinesOf; ///< indices into Lines
  std::deque<llvm::SmallVector<Line, 1>> Lines;
  llvm::DenseMap<TokenIndex, std::vector<Tail>> After;
};

} // namespace transver

#endif
