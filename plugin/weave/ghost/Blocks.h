//===- Blocks.h - Ghost sets of memory blocks -------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Implements an automaton's `BLOCKS` declarations. A verifier cannot handle an
// unbounded set, so the representation depends on the queries that are used.
//
// HAS: only one address is tracked, guessed before the first insertion (a
// prophecy variable). HAS is true of all other addresses. An assertion of HAS
// fails for some address if and only if it fails for some guess, and the cost
// does not grow with the number of blocks.
//
// WITHIN: only one block is tracked, chosen nondeterministically when it is
// added. Its address range is still tracked after it is removed.
//
// LOST: reachability from variables (Roots.h) involves all blocks, so the set
// is a bounded table. After the table overflows, no leak is reported. With a
// table size of 1, a single block is tracked and counts as leaked unless a
// global variable points to it. That is sound and about a hundred times
// cheaper, but a violation must be confirmed by executing the program.
//
// The native profile has no nondeterminism, so it keeps all blocks in a growing
// set. For separately compiled programs, see Watched.h.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_GHOST_BLOCKS_H
#define TRANSVER_WEAVE_GHOST_BLOCKS_H

#include "shared/code/Fixed.h"
#include "weave/unit/UnitWeave.h"

namespace transver {

/// Returns true if \p Act, or any action of \p A, calls \p Keyword, a built-in
/// function of the automata language.
bool usesBuildingBlock(const Action &Act, llvm::StringRef Keyword);
bool usesBuildingBlock(const Automaton &A, llvm::StringRef Keyword);

/// Returns true if automaton \p A checks for memory leaks, that is, it uses the
/// built-in function LOST.
bool checksLeaks(const Automaton &A);

class Arrays;

/// Generates the code that tracks sets of allocations (`BLOCKS`) for all
/// automata in a unit.
class Blocks {
public:
  explicit Blocks(UnitWeave &Unit) : Unit(Unit) {}

  /// Returns the name of the C function that implements the operation \p
  /// Keyword (ADD, REMOVE, KEEP, HAS, WITHIN or LOST) on \p Set, a set of
  /// memory blocks of the given automaton. Defines the function on first use.
  /// Returns empty code if the set's representation needs no code for that
  /// operation.
  Code function(unsigned Automaton, llvm::StringRef Set,
                llvm::StringRef Keyword);

  /// Returns, for each set of memory blocks that is checked for leaks, the C
  /// function that implements \p Keyword. ROOT registers a static variable and
  /// PUSH a local variable as a root, from which the leak check searches for
  /// reachable blocks. LEAVE unregisters the local variables of a returning
  /// function.
  llvm::ArrayRef<Code> rootFunctions(llvm::StringRef Keyword);

  /// A global variable from which the leak check searches for reachable blocks.
  struct Global {
    std::string Name;
    /// The size of the variable divided by the size of a pointer.
    uint64_t SizeInPointers;
  };

  /// Return the definitions for the top and the end of the output.
  Codes prologue();
  Codes epilogue(llvm::ArrayRef<Global> Globals);

  /// Returns true if the instrumentation can omit the DO actions of \p A, which
  /// update its variables and sets. This is the case if the verifier or the
  /// sanitizer tracks the memory blocks itself and no condition reads
  /// a variable of \p A.
  bool canDropUpdates(const Automaton &A) const;

  /// Returns true if AddressSanitizer implements the sets (Watched.h).
  bool isWatched() const { return Unit.Opts.IsPart; }

  /// Returns true if leak checking tracks a single block instead of a table.
  bool tracksOneBlock() const;

  /// True if the program starts threads. The leak check does not search the
  /// local variables of threads for pointers, so it can report a leak only
  /// after all threads have exited. That moment can be detected only if the
  /// threads are translated to sequential code.
  bool HasThreads = false;
  bool isSequentialized() const {
    return HasThreads && Unit.Opts.Avoids & AvoidThreads;
  }
  bool neverReportsLeaks() const {
    return HasThreads && !isSequentialized() && !tracksOneBlock();
  }

  /// Returns true if \p A is meant to check all memory accesses, but its bounds
  /// check (WITHIN) tracks one heap block and so misses array variables.
  bool missesArrays(const Automaton &A) const;
  /// The array variables whose bounds are checked in addition to heap blocks,
  /// for automata that satisfy missesArrays(). May be null.
  Arrays *TrackedArrays = nullptr;

private:
  /// How a set of memory blocks is represented in the output for a verifier.
  enum class Kind {
    OneGuess,
    OneBlock,
    EachBlock, ///< Tracks all blocks, even removed ones.
    /// Tracks one block, and whether a global variable points to it.
    Owned,
    Table,
    /// Tracks nothing, because the verifier can test pointer validity itself.
    Known
  };
  struct Set {
    unsigned Automaton;
    std::string Name, Stem;
    Kind K;
    bool Declared = false;
    /// The reach of the leak search in an allocation, and in a variable.
    unsigned BlockStrides = 1, VariableStrides = 1;
  };
  Kind kindOf(const Automaton &A) const;
  Set &get(unsigned Index, llvm::StringRef Name);
  /// Instantiates the section \p Part of the C template \p File (in
  /// weave/runtime) for set \p S. \p More fills additional placeholders.
  Codes linesOf(const c::Fixed &File, llvm::StringRef Part, const Set &S,
                llvm::ArrayRef<c::Substitution> More = {}) const;
  /// Returns the code that searches \p G for pointers into the blocks of \p S.
  Code scan(const Set &S, const Global &G) const;
  void declare(Set &S);
  Code define(Set &S, llvm::StringRef Keyword);

  UnitWeave &Unit;
  std::vector<Set> Sets;
  /// A cached result of function(). There are few of them, so they are searched
  /// linearly.
  struct Known {
    unsigned Automaton;
    std::string Set, Keyword;
    Code Function;
  };
  std::vector<Known> Functions;
  llvm::StringMap<Codes> RootFunctions; ///< Caches rootFunctions().
};

} // namespace transver

#endif
