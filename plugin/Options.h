//===- Options.h - What the user asked the plugin for -----------*- C++ -*-===//
//
// The plugin's arguments are words: `property=NAME` (or just NAME),
// `automaton=FILE`, `output=FILE`, `emit=text|object`, … They are the same
// words that the driver's options have. The properties are those that are built
// in, and the files in the folders of propertyFolders().
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_OPTIONS_H
#define TRANSVER_OPTIONS_H

#include "automaton/Liveness.h"
#include "output/Profile.h"
#include "source/Ignored.h"
#include "clang/Basic/Diagnostic.h"
#include <memory>
#include <string>
#include <vector>

namespace transver {

enum class EmitKind { Text, Object };
enum class DumpKind {
  None,
  Text,
  Dot,
  Json,
  Functions, ///< the functions only (entry/List.h)
  Variables  ///< those that no pointer reaches (reduce/PlainVariables.h)
};

/// How the residual program is written (docs/reducers.md).
enum class ReducerKind {
  Identity,
  Product,
  Ghost,
  FoldLocation,
  FoldLoops,
  FoldBound,
  FoldContext,
  FoldExceptLoops
};

/// How the rounds of loops are written (rounds/OneRound.h).
enum class RoundsKind {
  All,    ///< as they are
  One,    ///< one from any state, for any verifier
  Search, ///< a sketch of the same, for whoever looks for a proof
  Exact,  ///< one that follows arrays, and leaves short loops as they are
  Closed, ///< one for closed sets
  Plain   ///< as they are, and nothing is woven: for CBMC to unwind
};

/// What the analysis of shapes is asked instead of a transformation (shape/Shapes.h).
enum class ShapesKind { None, Safety, All };

/// How a path ends that the condition covers.
/// What a bound of the world is in the text (weave/WorldBounds.h).
enum class BoundsKind { Open, Pass, Error };

enum class CutKind { Assume, Abort, Exit };

struct Outline;

/// Which runs the residual program is without; one of three things says it.
struct Covered {
  std::string File; ///< condition=FILE: those that it covers
  std::string Base; ///< base=FILE: those that this earlier version has, too
  std::shared_ptr<const Outline> OfBase; ///< once it has been read
  unsigned Part = 0, Parts = 0;          ///< part=I/N: those of other parts

  bool empty() const { return File.empty() && Base.empty() && !Parts; }
  void clear() { *this = {}; }
};

struct Options {
  struct Source {
    bool IsFile = false; ///< a user's automaton file, else a built-in property
    std::string Name;
  };
  std::vector<Source> Automata;
  /// assume=NAME: this one of the properties holds. Where it does not, the path
  /// ends, and the others are not asked what comes behind.
  std::vector<std::string> Assumed;
  /// Empty: beside clang's own output, and for dumps standard output, which is
  /// "-".
  std::string Output;
  std::string Report; ///< empty: none
  EmitKind Emit = EmitKind::Text;
  DumpKind DumpCfa = DumpKind::None;
  DumpKind DumpAutomaton = DumpKind::None;
  DumpKind DumpCondition = DumpKind::None;
  DumpKind DumpProduct = DumpKind::None;
  Profile Prof = Profile::SvComp;
  bool ProfileGiven = false;
  unsigned Avoids = 0; ///< avoid=WORD,...: and what the profile says
  bool SkipIsRemark =
      false; ///< skip=remark: what cannot be woven exactly is a remark (D7)
  bool LineMarkers = true;
  /// explain=yes: where the program fails, the run-time part is told why.
  bool Explain = false;
  /// explain=ways: and TELL of a branch tells how the whole condition of a statement
  /// comes out, at that statement; of one that does not decide it, nothing.
  bool TellsWays = false;
  bool AllRemarks = false; ///< remarks=all: one for each place of an instance
  // What instances FOR EACH LOOP and FUNCTION look like.
  bool SaveElse = false; ///< save=else: a state is saved or compared, not both
  std::string Loops;     ///< loops=function:NAME|line:N: only these; empty: all
  unsigned Blocks = 16;  ///< blocks=N: the length of a table of blocks
  /// waits=error: of avoid=threads, the error is also reached where threads may wait for
  /// ever, so that silence says that all runs end.
  bool WaitsAreErrors = false;
  /// threads=N: of avoid=threads, the most that one call starts; 0: as many as it says.
  unsigned Threads = 0;
  bool IsQuiet = false;  ///< `-w`, which is not asked for warnings of our own
  /// What the program's author says to be left alone: ignore=, and its comments.
  std::vector<Ignored> NotHere;
  std::vector<StatedNeed> Stated; ///< needs=, and comments
  /// choices=none: all blocks are followed where a verifier may choose one, for who
  /// runs the program with inputs that have no such choice.
  bool ChoosesNothing = false;
  /// other-blocks=some: what is in no set may be a block all the same, since the
  /// library allocates unseen. For who runs the program with the real one.
  bool OthersAllocate = false;
  /// allocations=may-fail: a block that realloc() leaves alone may be lost.
  bool AllocationsFail = false;
  /// valid=asked: the text asks for valid memory by ValidMemory (output/Profile.h),
  /// whoever reads it.
  bool AsksValid = false;
  /// values=followed: an operation is not woven either if the values that its
  /// operands can have there keep it from going wrong (shadow/Values.h).
  bool FollowsValues = false;
  BoundsKind Bounds = BoundsKind::Open; ///< bounds=open|pass|error
  unsigned LogCells = 4; ///< log=N: cells of the log of memory for each write
  bool FullLogIsError =
      false; ///< full-log=error: so that silence is a proof all the same
  bool SharedShadow =
      false; ///< shared-shadow=yes: all instances have the same copies
  bool ShadowAll =
      false; ///< shadow=all: all that is used, not only what decides
  bool EnvironmentRepeats = false; ///< stateful functions may answer as before
  bool Unfair = false; ///< fairness=none: threads and handlers may never run
  std::string Rank; ///< rank=EXPRESSION: what RANK in an automaton stands for
  /// function=NAME, label=NAME: what FUNCTION_NAME and LABEL_NAME in an
  /// automaton stand for. (OLD_NAME is __VERIFIER_error if neither is given.)
  std::string Function, Label;
  unsigned Goal = 0; ///< goal=N: only this GOAL, as an error; 0: all of them
  bool ShiftIsValue =
      false; ///< shift=value: FITS of a shift looks at its value only

  ShapesKind Shapes = ShapesKind::None;
  /// invariants=yes: the report, or that analysis, tells what it knows of loops
  /// (support/Heads.h).
  bool TellsInvariants = false;
  RoundsKind Rounds = RoundsKind::All;
  std::vector<std::string> Candidates; ///< candidate=… (rounds/Candidates.h)
  /// What is asked of a text, if that is transformed once more (Stages.h).
  struct {
    bool AsksError = false, AsksEnd = true;
    Liveness Waiting;
    std::string Report; ///< of the first time
  } Woven;

  std::string Library;       ///< library=FILE: more functions outside the unit
  bool AbortIgnored = false; ///< abort=ignore: a path that aborts does not end

  /// program=parts: the unit is one of several; automata are shared with them.
  bool IsPart = false;
  bool LeavesOthers = false; ///< other-languages=plain: only C is transformed
  bool FallsBack = false;    ///< on-error=plain, with emit=object
  std::vector<std::string> With; ///< with=FILE: the program's other units
  /// What one function does not reach has been left out: what an automaton speaks
  /// of was looked for before.
  bool IsPared = false;
  /// No block is there but those that main keeps, so that none can be lost.
  bool LosesNothing = false;
  /// More `#undef` lines for the top of the output.
  std::vector<std::string> Undefinitions;

  Covered Condition; ///< not empty: make the residual program
  ReducerKind Reducer = ReducerKind::Product;
  CutKind Cut = CutKind::Assume;
  /// findings=FILE: instead of the program, the condition of what FILE says
  /// that a verifier or a test suite has done (reduce/Findings.h).
  std::string Findings;
  /// proved=FILE: the program assumes the invariants of such a file (reduce/Invariants.h).
  std::string Proved;
  unsigned FoldBound = 2; ///< bound=K: of reducer=fold-bound
  bool Stats = false;     ///< stats=yes: the sizes, on the standard error

  bool isDump() const {
    return DumpCfa != DumpKind::None || DumpAutomaton != DumpKind::None ||
           isReducerDump() || !Findings.empty();
  }
  /// What is dumped needs the condition and the program.
  bool isReducerDump() const {
    return DumpCondition != DumpKind::None || DumpProduct != DumpKind::None;
  }
};

/// The folders in which property files replace or add to the built-in ones.
std::vector<std::string> propertyFolders();

/// Reads the words; reports each mistake, with the nearest valid word, and
/// returns false if there was one.
bool parseOptions(const std::vector<std::string> &Words,
                  clang::DiagnosticsEngine &Diags, Options &Opts);

/// Reports an error that has no place in the program.
void error(clang::DiagnosticsEngine &Diags, const llvm::Twine &Text);

} // namespace transver

#endif
