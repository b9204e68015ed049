//===- Blocks.h - Ghost sets of memory blocks -------------------*- C++ -*-===//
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

#include "code/Fixed.h"
#include "weave/unit/UnitWeave.h"

namespace transver {

/// Returns true if \p Act, or any action of \p A, calls \p Keyword, a built-in
/// function of the automata language.
bool usesBuildingBlock(const Action &Act, llvm::StringRef Keyword);
bool usesBuildingBlock(const Automaton &A, llvm::StringRef Keyword);

/// Returns true if \p A checks for leaks with LOST.
bool checksLeaks(const Automaton &A);

class Arrays;

/// Generates the code that tracks sets of allocations (`BLOCKS`) for all
/// automata in a unit.
class Blocks {
public:
  explicit Blocks(UnitWeave &Unit) : Unit(Unit) {}

  /// Returns the C function that implements the building block \p Keyword (ADD,
  /// REMOVE, KEEP, HAS, WITHIN or LOST) for a set, defining it on first use.
  /// Returns empty code if the set's representation ignores that operation.
  Code function(unsigned Automaton, llvm::StringRef Set,
                llvm::StringRef Keyword);

  /// Returns, for each set that is checked for leaks, the function \p Keyword that
  /// registers a root of the reachability search (ROOT, PUSH) or pops a stack
  /// frame (LEAVE).
  llvm::ArrayRef<Code> rootFunctions(llvm::StringRef Keyword);

  /// Returns true if any automaton checks for leaks.
  bool anyChecksLeaks() const;

  /// A global variable that is a root of the reachability search.
  struct Global {
    std::string Name;
    uint64_t SizeInPointers; ///< Its size, in pointers.
  };

  /// Return the definitions for the top and the end of the output.
  Codes prologue();
  Codes epilogue(llvm::ArrayRef<Global> Globals);

  /// Returns true if the DO actions of \p A can be dropped, because the
  /// verifier or the allocator tracks the blocks and no condition reads a
  /// variable of \p A.
  bool canDropUpdates(const Automaton &A) const;

  /// Returns true if the run-time allocator implements the sets (Watched.h).
  bool isWatched() const { return Unit.Opts.IsPart; }

  /// Returns true if function() has been called.
  bool isUsed() const { return !Functions.empty(); }

  /// Returns true if leak checking tracks a single block instead of a table.
  bool tracksOneBlock() const;

  /// True if the program starts threads. Their local variables are not roots,
  /// so a leak can be reported only after they have exited, which is detectable
  /// only if threads are sequentialized.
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
  /// The array variables that the bounds check covers in addition if
  /// missesArrays() holds. May be null.
  Arrays *TrackedArrays = nullptr;

private:
  /// How a set is represented for a verifier.
  enum class Kind {
    OneGuess,
    OneBlock,
    EachBlock, ///< All blocks, including removed ones.
    Owned,     ///< One block, and whether a global points to it.
    Table,
    Known ///< No state: the verifier tests validity itself.
  };
  struct Set {
    unsigned Automaton;
    std::string Name, Stem;
    Kind K;
    bool Declared = false;
  };
  Kind kindOf(const Automaton &A) const;
  Set &get(unsigned Index, llvm::StringRef Name);
  /// Instantiates the section \p Part of the C template \p File (in
  /// weave/runtime) for set \p S. \p More fills additional placeholders.
  Codes linesOf(const c::Fixed &File, llvm::StringRef Part, const Set &S,
                llvm::ArrayRef<c::Substitution> More = {}) const;
  void declare(Set &S);
  Code define(Set &S, llvm::StringRef Keyword);

  UnitWeave &Unit;
  std::vector<Set> Sets;
  /// Caches the results of function(). There are few, so the search is linear.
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
