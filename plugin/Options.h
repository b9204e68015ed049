//===- Options.h - What the user asked the plugin for -----------*- C++ -*-===//
//
// The plugin's arguments are words: `property=NAME` (or just NAME), `output=FILE`,
// `emit=text|object`, … All of them are in shared/Options.def, with what they mean. Most
// fields of Options come from there: look for `SkipIsRemark` or `Blocks` in that file.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_OPTIONS_H
#define TRANSVER_OPTIONS_H

#include "automaton/Liveness.h"
#include "shared/Profile.h"
#include "source/Ignored.h"
#include "clang/Basic/Diagnostic.h"
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace transver {

enum class EmitKind { Text, Object };
enum class DumpKind {
  None,
  Text,
  Dot,
  Json,
  Functions, ///< the functions only (harness/List.h)
  Variables, ///< those that no pointer reaches (reduce/produce/PlainVariables.h)
  Facts      ///< output/ProgramFacts.h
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

/// How the rounds of loops are written (induction/LoopAbstraction.h).
enum class LoopAbstractionKind {
  None,    ///< as they are
  Induction,    ///< one from any state, for any verifier
  Search, ///< a sketch of the same, for whoever looks for a proof
  Exact,  ///< one that follows arrays, and leaves short loops as they are
  RecurrentSet, ///< one for closed sets
  Plain   ///< as they are, and nothing is woven: for CBMC to unwind
};

/// What the analysis of shapes is asked instead of a transformation (analysis/shape/ShapeAnalysis.h).
enum class ShapesKind { None, Safety, All };

/// What a bound of the world is in the text (weave/ModelBounds.h).
enum class BoundsKind { Open, Pass, Error };

/// How a path ends that the condition covers.
enum class CutKind { Assume, Abort, Exit };

struct Outline;

/// Which runs the residual program is without; one of three things says it.
struct Covered {
  std::string File; ///< condition=FILE: those that it covers
  std::string Base; ///< base=FILE: those that this earlier version has, too
  std::shared_ptr<const Outline> BaseOutline; ///< once it has been read
  unsigned Part = 0, Parts = 0;          ///< part=I/N: those of other parts

  bool empty() const { return File.empty() && Base.empty() && !Parts; }
  void clear() { *this = {}; }
};

/// The place of Value among the Values `a|b|c`; -1 if it is none of them.
constexpr int indexOfChoice(std::string_view Values, std::string_view Value) {
  for (int Place = 0;; ++Place) {
    const size_t End = Values.find('|');
    if (Values.substr(0, End) == Value)
      return Place;
    if (End == Values.npos)
      return -1;
    Values.remove_prefix(End + 1);
  }
}

struct Options {
  // Words that have one field, and nothing else to them.
#define CHOICE(TYPE, FIELD, W, VALUES, DEFAULT, FOR, HELP)                     \
  static_assert(indexOfChoice(VALUES, DEFAULT) >= 0);                             \
  TYPE FIELD = TYPE(indexOfChoice(VALUES, DEFAULT));
#define NUMBER(FIELD, W, VALUES, DEFAULT, LEAST, MOST, FOR, HELP)              \
  unsigned FIELD = DEFAULT;
#define TEXT(FIELD, W, VALUES, FOR, HELP) std::string FIELD;
#define LIST(FIELD, W, VALUES, FOR, HELP) std::vector<std::string> FIELD;
#include "shared/Options.def"

  // Words with a reader of their own.
  struct Source {
    bool IsFile = false; ///< a user's automaton file, else a built-in property
    std::string Name;
  };
  std::vector<Source> Automata;
  DumpKind DumpCfa = DumpKind::None;
  DumpKind DumpAutomaton = DumpKind::None;
  DumpKind DumpCondition = DumpKind::None;
  DumpKind DumpProduct = DumpKind::None;
  Profile Prof = Profile::SvComp;
  bool ProfileGiven = false;
  unsigned Avoids = 0; ///< avoid=WORD,...: and what the profile says
  /// explain=yes: where the program fails, the run-time part is told why.
  bool Explain = false;
  /// explain=branches: and TELL of a branch tells how the whole condition of a statement
  /// comes out, at that statement; of one that does not decide it, nothing.
  bool ExplainBranches = false;
  std::string Loops; ///< loops=function:NAME|line:N: only these; empty: all
  /// What the program's author says to be left alone: ignore=, and its comments.
  std::vector<Ignored> IgnoreRules;
  std::vector<StatedPrecondition> Preconditions; ///< requires=, and comments
  Covered Condition;              ///< not empty: make the residual program

  // What no word says: the compiler does, or an earlier stage.
  bool IsQuiet = false; ///< `-w`, which is not asked for warnings of our own
  /// What is asked of a text, if that is transformed once more (Stages.h).
  struct {
    bool ChecksReachability = false, ChecksTermination = true;
    Liveness Waiting;
    std::string Report; ///< of the first time
  } Woven;
  /// What one function does not reach has been left out: what an automaton speaks
  /// of was looked for before.
  bool IsPruned = false;
  /// No block is there but those that main keeps, so that none can be lost.
  bool CannotLeak = false;
  /// More `#undef` lines for the top of the output.
  std::vector<std::string> Undefinitions;

  bool isDump() const {
    return DumpCfa != DumpKind::None || DumpAutomaton != DumpKind::None ||
           !DumpAnalysis.empty() || isReducerDump() || !Findings.empty();
  }
  /// What is dumped needs the condition and the program.
  bool isReducerDump() const {
    return DumpCondition != DumpKind::None || DumpProduct != DumpKind::None;
  }
};

/// The folders in which property files replace or add to the built-in ones.
std::vector<std::string> propertyDirectories();

/// Reads the words; reports each mistake, with the nearest valid word, and
/// returns false if there was one.
bool parseOptions(const std::vector<std::string> &Args,
                  clang::DiagnosticsEngine &Diags, Options &Opts);

/// Reports an error that has no place in the program.
void error(clang::DiagnosticsEngine &Diags, const llvm::Twine &Text);

} // namespace transver

#endif
