//===- Edits.h - Edits of a token sequence ----------------------*- C++ -*-===//
//
// An edit replaces a range of tokens by code, in which ranges of tokens may stand
// again; these are printed with their own edits applied. So wrapping an
// expression, moving operands into temporaries and inserting before or after it
// are one operation, edits nest as the expressions do, and the printer alone
// decides about lines.
//
// Beside the replacements, whole lines can be inserted before a token and text
// behind one; these are the statements of the weave.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_SOURCE_EDITS_H
#define TRANSVER_SOURCE_EDITS_H

#include "code/Code.h"
#include "source/TokenBuffer.h"
#include "llvm/ADT/ArrayRef.h"
#include "llvm/ADT/BitVector.h"
#include <deque>
#include <map>
#include <string>
#include <vector>

namespace transver {

class EditSet {
public:
  /// Replaces Range, which must not be empty and must nest with all others:
  /// disjoint, inside or around. Of two edits of the same range the later one
  /// is outside.
  void replace(TokenRange Range, const Code &New);

  /// Takes Which out again, if it is the outermost replacement of exactly Range.
  bool take(TokenRange Range, const Code &Which);

  /// Whether exactly Range is replaced.
  bool isReplaced(TokenRange Range) const;

  /// Inserts a line of its own before token At (or at the end). Lines for the
  /// same token come in the order of the calls. BeforePragmas: also before the
  /// pragmas that stand right before the token, for a statement that they
  /// belong to; but behind the first Events of the unit.
  void insertLine(TokenIndex At, const Code &Text, bool BeforePragmas = false,
                  unsigned Events = 0);

  /// Inserts Text behind token At, in the order of the calls.
  void insertAfter(TokenIndex At, const Code &Text);

  /// Inserts a line of its own behind token At, in order with insertAfter.
  void insertLineAfter(TokenIndex At, const Code &Text);

  bool empty() const {
    return Replacements.empty() && Lines.empty() && After.empty();
  }

  /// False if no edit starts at token At and nothing is inserted before or
  /// behind it. (Most tokens are like that, and this is cheaper than the three
  /// questions below.)
  bool touches(TokenIndex At) const {
    return At < Touched.size() && Touched.test(At);
  }
  /// The first token from At on that it touches; the largest index if none.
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
  /// The edits that start at At, outermost first.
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
  /// By first token, innermost first: a later edit of the same start is never
  /// smaller.
  llvm::DenseMap<TokenIndex, Stack> Replacements;
  llvm::DenseMap<TokenIndex, unsigned> LinesOf; ///< as an index into Lines
  std::deque<llvm::SmallVector<Line, 1>> Lines;
  llvm::DenseMap<TokenIndex, std::vector<Tail>> After;
};

} // namespace transver

#endif
