//===- SymbolicExecutor.h - The function, executed on symbols ---*- C++ -*-===//
//
// The machine knows where control is, what memory holds, and writes the trace. A Frame
// (Frame.h) tells it what the instructions of one call do.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PRECOND_SYMBOLICEXECUTOR_H
#define TRANSVER_PRECOND_SYMBOLICEXECUTOR_H

#include "Memory.h"
#include "Solver.h"
#include "llvm/ADT/StringSet.h"

namespace transver::precond {

/// What is asked of all functions.
struct Question {
  llvm::StringSet<> Checks; ///< words of Checks.def
  bool MallocMayFail = false;
  /// The names of the library: who has no contract is not known to be harmless.
  llvm::StringSet<> Library;
  /// By function: a line (0: all), and the check that is not wanted there.
  std::multimap<const llvm::Function *, std::pair<unsigned, std::string>>
      Ignored;
  /// By function: a check that would miss something in its code, and what.
  std::multimap<const llvm::Function *, std::pair<std::string, std::string>>
      Unseen;
};

enum class Aim {
  Proof, ///< all calls are followed
  Faults, ///< only small ones, and those that are passed something that may be wrong
  ShortRuns, ///< no run passes the others; of each loop the first rounds, exactly
  LongRuns   ///< the same, through as many calls as can be afforded
};

/// What differs from one attempt at a function to the next.
struct Manner {
  Apart Taken = Apart::All;
  /// A loop is also unrolled if it takes the solver to see that its rounds are few, and a
  /// recursive function is followed until it passes on something that it has found.
  bool IsThorough = false;
  /// The calls that are Descents change memory.
  bool DescentsChange = false;
};

class Machine {
public:
  Machine(Project &Units, const Question &Q, const llvm::Function &Entry,
          Manner How, Deadline Until, Aim For)
      : Units(Units), Q(Q), Entry(Entry),
        Layout(Entry.getParent()->getDataLayout()),
        Store(Units, Layout, How.Taken), Until(Until), For(For), How(How) {}

  /// Whether the check Word is wanted here.
  bool asks(llvm::StringRef Word) const;
  void check(llvm::StringRef Word, Ref Condition, const llvm::Twine &Else);
  /// The same for what no caller is to blame for.
  void checkOwn(llvm::StringRef Word, Ref Condition, const llvm::Twine &Else);
  void fact(Ref Condition);
  /// Something happens that is not followed, if When holds.
  void doubt(const llvm::Twine &Why, Ref When = truth(true));
  /// Notes that some runs go on with If and others without.
  void branch(Ref If);
  /// No run goes on from here.
  void stop();
  /// Whether control can come here, as far as is known without invariants.
  bool isPossible();
  /// Nothing more is executed.
  void abandon(const llvm::Twine &Why);
  /// Runs Body for each object that Pointer may lead to, on the path on which it does.
  void forEachTarget(const Datum &Pointer,
                     llvm::function_ref<void(const Target &)> Body);

  /// Checks that Size bytes are there; nothing is asked for none.
  void use(const Datum &Pointer, Ref Size, bool Writes);
  Datum load(const Datum &Pointer, Scalar S);
  /// Lets E, whose place is filled in, happen to the Size bytes at Pointer.
  void write(const Datum &Pointer, Ref Size, Event E);
  void copy(const Datum &To, const Datum &From, Ref Size);
  /// Checks that these bytes have values.
  void needValues(const Datum &Pointer, Ref Size);
  /// The length of the text at Pointer; at most Most, unless that is null.
  Ref length(const Datum &Pointer, Ref Most);

  Datum allocate(Object::Kind What, Ref Size);
  /// IsBlock: by free(), and not by the library's own means.
  void release(const Datum &Pointer, bool IsBlock);
  /// What a function that is not followed may do with Pointer.
  void handOn(const Datum &Pointer, bool MayWrite);
  /// Checks that the blocks from the First on are freed, or can be found from outside or
  /// from Result, unless that is null: then they have to be freed.
  void checkBlocks(size_t First, const Datum *Result);

  Project &Units;
  const Question &Q;
  const llvm::Function &Entry;
  std::vector<Datum> Arguments; ///< of Entry
  const llvm::DataLayout &Layout;
  Memory Store;
  Trace Done;
  std::vector<Object *> Blocks;
  const Path *Where = Path::start(); ///< null: control does not come here
  const Site *At = nullptr;
  /// Unless it is empty, what is checked now is this need, as its author has stated it: of the
  /// call StatedFor; if that is null, of the function itself, and taken for granted.
  llvm::StringRef Stated;
  const Site *StatedFor = nullptr;
  /// How many more instructions there are for calls that are followed.
  int64_t Left = 0;
  const Deadline Until;
  const Aim For;
  const Manner How;
  /// Loops that are not unrolled, with the call of their function.
  std::set<std::pair<const llvm::Loop *, const llvm::Instruction *>> LongLoops;

private:
  /// The one that control is in; may be null.
  Loan *loan();
  Ref isHeld(Object *Block, const Datum &Result,
             std::vector<const Object *> &Asked);
  std::optional<Solver> Pruner;
};

/// Executes the function of M for all that it may be called with.
void execute(Machine &M);

} // namespace transver::precond

#endif
