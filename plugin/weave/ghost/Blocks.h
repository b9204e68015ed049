//===- Blocks.h - Sets of blocks of memory as C text ------------*- C++ -*-===//
//
// What `BLOCKS live;` of an automaton is in the output. A set of any size is
// never kept for a verifier if it is only asked whether it has a block: one
// address is guessed before anything is added, and only that one is followed.
// An assertion that HAS is true fails for some address if and only if it fails
// for a guess, so the answer for all others is "yes", and the cost does not
// grow with the number of blocks. (The guess is a prophecy variable.)
//
// WITHIN asks whether bytes lie in a block. It is enough to follow one block
// that is chosen where it is added, and after that for the place where it was.
//
// LOST asks for all blocks together: which of them are reached from variables,
// perhaps through others? Then the set is a table of bounded length; once it
// was full, nothing is claimed. See Roots.h for where the search begins. A table
// of length 1 is no search: one block is followed, and it counts as lost unless
// some variable of the unit points to it. Then silence still is a proof, and
// costs a hundredth; a violation has to be seen in a run.
//
// A program that is run neither guesses nor chooses. There the set has all
// blocks, and grows. For a program that is built in parts see Watched.h.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_GHOST_BLOCKS_H
#define TRANSVER_WEAVE_GHOST_BLOCKS_H

#include "code/Fixed.h"
#include "weave/unit/UnitWeave.h"

namespace transver {

/// Whether the building block Word is used in Act, or anywhere in A.
bool asks(const Action &Act, llvm::StringRef Word);
bool asks(const Automaton &A, llvm::StringRef Word);

/// Whether some operation of A asks LOST of one of its sets.
bool asksForLost(const Automaton &A);

class Arrays;

class Blocks {
public:
  explicit Blocks(UnitWeave &Unit) : Unit(Unit) {}

  /// The function behind a building block of a set: ADD, REMOVE, KEEP, HAS,
  /// WITHIN, LOST. What it needs is defined where it is used first.
  Code function(unsigned Automaton, llvm::StringRef Set, llvm::StringRef Word);

  /// The functions that note a place where the search for reached blocks begins
  /// (`root`, `push`), and the begin and the end of an activation (`enter`,
  /// `leave`).
  llvm::ArrayRef<Code> rootFunctions(llvm::StringRef Word);

  /// True if some set is asked whether a block is lost.
  bool anyLost() const;

  /// A variable that is reached without a pointer.
  struct Global {
    std::string Name;
    uint64_t Words; ///< how many pointers have room in it
  };

  /// Definitions for the top of the output, and for its end.
  Codes prologue();
  Codes epilogue(llvm::ArrayRef<Global> Globals);

  /// Nothing that A does changes what it finds: the verifier knows its blocks, and
  /// no condition reads a variable of its own.
  bool forgetsAll(const Automaton &A) const;

  /// The allocator answers for the sets (Watched.h).
  bool isWatched() const { return Unit.Opts.IsPart; }

  /// Whether function() was asked for one.
  bool isUsed() const { return !Functions.empty(); }

  /// One block is followed where all are asked for.
  bool followsOne() const;

  /// The program starts threads. What their variables hold is not known, so a block is
  /// lost only when they have ended, and only who lets them take turns knows that.
  bool HasThreads = false;
  bool takesTurns() const {
    return HasThreads && Unit.Opts.Avoids & AvoidThreads;
  }
  bool neverLoses() const {
    return HasThreads && !takesTurns() && !followsOne();
  }

  /// Whether a verifier follows one block of A's for WITHIN, and its sets are meant to be the
  /// program's memory.
  bool missesArrays(const Automaton &A) const;
  /// What WITHIN looks at then, too; may be null.
  Arrays *Beside = nullptr;

private:
  /// What a verifier follows of a set.
  enum class Kind {
    OneGuess,
    OneBlock,
    EachBlock, ///< those that are gone, too
    Owned,     ///< one block, and whether a variable points to it
    Table,
    Known ///< nothing: the verifier knows what WITHIN asks
  };
  struct Set {
    unsigned Automaton;
    std::string Name, Stem;
    Kind K;
    bool Declared = false;
  };
  Kind kindOf(const Automaton &A) const;
  Set &get(unsigned Index, llvm::StringRef Name);
  /// Part of File, one of runtime, for S. More are further holes.
  Codes linesOf(const c::Fixed &File, llvm::StringRef Part, const Set &S,
                llvm::ArrayRef<c::Word> More = {}) const;
  void declare(Set &S);
  Code define(Set &S, llvm::StringRef Word);

  UnitWeave &Unit;
  std::vector<Set> Sets;
  /// What has been defined: each site asks. They are few.
  struct Known {
    unsigned Automaton;
    std::string Set, Word;
    Code Function;
  };
  std::vector<Known> Functions;
  llvm::StringMap<Codes> RootFunctions; ///< by word
};

} // namespace transver

#endif
