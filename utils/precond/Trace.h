//===- Trace.h - All runs of a function at once -----------------*- C++ -*-===//
//
// The function is executed once, on symbols, along all its branches; where they meet,
// their values become choices. What is left is a list of steps, each with the path on
// which it happens: things that are known from there on, and things that have to hold.
// Of a loop it has one round, from any state.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PRECOND_TRACE_H
#define TRANSVER_PRECOND_TRACE_H

#include "Term.h"
#include "llvm/ADT/StringRef.h"
#include <deque>
#include <map>
#include <optional>
#include <set>

namespace llvm {
class Function;
class Instruction;
}

namespace transver::precond {

/// The conditions under which control comes somewhere, in the order of its branches. Each
/// is made once; null is a path that nobody takes.
struct Path {
  const Path *Before = nullptr;
  Ref Last = truth(true);
  Ref Condition = truth(true); ///< all of them
  unsigned Depth = 0;

  static const Path *start();
  const Path *then(Ref Next) const;
  bool has(Ref Literal) const;
  bool beginsWith(const Path *Other) const;
  /// What has to hold besides Known if control came this way before.
  Ref given(const Path *Known) const;
  std::vector<Ref> literals() const;
};
const Path *commonStart(const Path *A, const Path *B);

/// An operation, and the calls that lead to it.
struct Site {
  const llvm::Instruction *At = nullptr;
  const Site *Caller = nullptr;
  const Path *On = nullptr; ///< when it begins

  /// The operation of the function itself that it is a part of.
  const Site *outermost() const { return Caller ? Caller->outermost() : this; }
};

#define CHECK(NAME, WORD) inline constexpr llvm::StringLiteral NAME = WORD;
#include "shared/Checks.def"

/// Messages for the failures of MayMisuse that the driver must distinguish. A
/// finding with one of them has a "fault" field (see told() in Faults.h).
inline constexpr llvm::StringLiteral NullUse = "a null pointer is used",
                                     NullCall = "a null pointer is called",
                                     FreedUse = "memory is used that is freed",
                                     FreedArgument =
                                         "memory is handed on that is freed",
                                     DoubleFree = "memory is freed again";

/// A number that a loop changes.
struct Changed {
  Ref Head;        ///< the symbol for it in this round
  Ref Entry, Next; ///< in the first, and in the next
  /// It counts the steps of a pointer, and has no bounds of its own.
  bool IsOffset = false;
  /// It is the address of a node: only whether it is null means something.
  bool IsAddress = false;
  Int Unit = 1; ///< the elements that one step of an offset is
};

struct Round {
  unsigned Birth = 0; ///< of the first symbol that belongs to it
  std::vector<Changed> Numbers;
  const Path *Back = nullptr; ///< to the next round
  /// If this holds it ends, since it walks along a list; may be null.
  Ref ListEnds = nullptr;
  bool HasToEnd = true;
  size_t Length = 0; ///< steps from its beginning to its end
};

struct Step {
  enum Kind {
    Fact,
    Check, ///< has to hold, and is a fact from then on
    Doubt, ///< something that is not followed: the path has to be impossible
    Begin, ///< of Loop
    End
  } What;
  const Path *Where;
  Ref Condition = truth(true);
  const Site *At = nullptr;
  std::string Word = {}; ///< of a check: which one (Checks.def)
  /// What is wrong if a check does not hold; why a doubt is one.
  std::string Else = {};
  const Round *Loop = nullptr;
  /// Of a check: no caller is to blame if it fails, as where a block is freed twice.
  bool IsOwn = false;
  /// Of an access to an object that is made here: by how much it is too long.
  Ref Bound = nullptr;
  const Object *Into = nullptr; ///< that object
  /// Of an access that may be to one of several objects: the path to all; may be null.
  const Path *Whole = nullptr;
};

/// A call of the function itself that names no length: the callee decides how far it goes.
struct Loan {
  /// Where it has just branched, other than at the test of a loop.
  std::vector<const Path *> Branches;
  /// Where it reads or writes objects that are made here.
  std::vector<std::pair<const Object *, const Path *>> Uses;
};

struct Trace {
  std::vector<Step> Steps;
  std::deque<Round> Rounds;
  std::deque<Site> Sites;
  std::map<const Site *, Loan> Loans;
  const Path *Returns = nullptr;
  std::optional<Step> Abandoned; ///< why the steps end before the function does
  bool LeavesOutCall = false;
  /// The recursive functions whose needs stand for a call of them (Descent.h), with these needs.
  std::vector<std::pair<const llvm::Function *, Ref>> Descents;
  /// What all this takes for granted, in words.
  std::set<std::string> Assumes;
  /// Whether one of Assumes guesses the behavior of a callee, as opposed to
  /// restricting the environment. --strict rejects such proofs.
  bool GuessesCallee = false;
  /// Of hooks that are taken to free a block: which of their pointers that is.
  std::map<const Object *, size_t> BlockOfHook;
  /// The functions that are called and have no body anywhere.
  std::set<std::string> Unknown;
  /// The operations that their author wants left alone.
  std::set<const llvm::Instruction *> Ignored;
};

} // namespace transver::precond

#endif
